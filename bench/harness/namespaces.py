"""Private Linux network namespaces with packet loss and one-way partitions. Requires root."""

from __future__ import annotations

import fcntl
import os
import shutil
import socket
import struct
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple, Self

from lease.libc import load_libc

CLONE_NEWNET = 0x40000000
SIOCGIFFLAGS, SIOCSIFFLAGS, IFF_UP = 0x8913, 0x8914, 0x1
COMMAND_TIMEOUT_S = 60.0
UNUSED_MAC = "02:00:00:ff:ff:ff"
DEAD_GATEWAY, DEAD_TABLE = "10.231.7.254", "100"  # what is routed there vanishes on the bridge


class NotPossibleError(Exception):
    """This machine cannot inject the fault. The message says what is missing."""


class Traffic(NamedTuple):
    """Totals for `lo`, including IP and Ethernet headers and TCP acknowledgements."""

    byte_count: int
    packets: int


def can_make_networks() -> bool:
    """Return whether this process is root on Linux, and `ip` is installed."""
    return bool(sys.platform == "linux" and os.geteuid() == 0 and shutil.which("ip"))


@contextmanager
def own_network() -> Iterator[bool]:
    """Move this thread and its future children into a namespace that has only `lo`.

    Yields False and changes nothing if that is not permitted.
    """
    if sys.platform != "linux":
        yield False
        return
    import ctypes

    try:
        before = os.open("/proc/thread-self/ns/net", os.O_RDONLY | os.O_CLOEXEC)
    except OSError:
        yield False
        return
    try:
        libc = load_libc()
        if libc.unshare(CLONE_NEWNET) != 0:
            yield False
            return
        try:
            _bring_up("lo")
            yield True
        finally:
            if libc.setns(before, CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), "cannot return to the original network namespace")
    finally:
        os.close(before)


def _bring_up(interface: str) -> None:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as any_socket:
        request = struct.pack("16sH14x", interface.encode(), 0)
        answer = fcntl.ioctl(any_socket, SIOCGIFFLAGS, request)
        flags = struct.unpack("16sH14x", answer)[1]
        request = struct.pack("16sH14x", interface.encode(), flags | IFF_UP)
        fcntl.ioctl(any_socket, SIOCSIFFLAGS, request)


def traffic() -> Traffic:
    """Read the counters of `lo`. Raises `NotPossibleError` if they are unavailable."""
    try:
        lines = Path("/proc/thread-self/net/dev").read_text().splitlines()
    except OSError as error:
        raise NotPossibleError(f"traffic counters require Linux: {error}") from error
    for line in lines:
        name, _, numbers = line.partition(":")
        if name.strip() == "lo":
            received = numbers.split()
            return Traffic(int(received[0]), int(received[1]))
    raise NotPossibleError("this network has no lo")


class Hosts:
    """A context manager for emulated hosts: network namespaces on one bridge.

    Raises `NotPossibleError` if the namespaces cannot be created.
    """

    def __init__(self, count: int) -> None:
        tag = f"tn{os.getpid()}"
        self._switch = f"{tag}s"
        self._names = [f"{tag}h{number}" for number in range(count)]
        self.addresses = [f"10.231.7.{10 + number}" for number in range(count)]

    def __enter__(self) -> Self:
        try:
            _run(("ip", "netns", "add", self._switch))
            self._on(self._switch, "link", "add", "br0", "type", "bridge")
            self._on(self._switch, "link", "set", "br0", "up")
            for number, (name, address) in enumerate(zip(self._names, self.addresses, strict=True)):
                port = f"p{number}"
                _run(("ip", "netns", "add", name))
                self._on(name, "link", "set", "lo", "up")
                peer = ("type", "veth", "peer", "name", "eth0", "netns", name)
                self._on(self._switch, "link", "add", port, *peer)
                self._on(self._switch, "link", "set", port, "master", "br0", "up")
                self._on(name, "addr", "add", f"{address}/24", "dev", "eth0")
                self._on(name, "link", "set", "eth0", "up")
        except BaseException:
            self.close()
            raise
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def prefix(self, host: int) -> tuple[str, ...]:
        """Return the command prefix that runs a program on a host."""
        return ("ip", "netns", "exec", self._names[host])

    @contextmanager
    def inside(self, host: int) -> Iterator[None]:
        """Move this thread into a host's namespace for the duration of the block."""
        import ctypes

        libc = load_libc()
        before = os.open("/proc/thread-self/ns/net", os.O_RDONLY | os.O_CLOEXEC)
        there = os.open(f"/run/netns/{self._names[host]}", os.O_RDONLY | os.O_CLOEXEC)
        try:
            if libc.setns(there, CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), "cannot enter the network of a host")
            try:
                yield
            finally:
                if libc.setns(before, CLONE_NEWNET) != 0:
                    raise OSError(
                        ctypes.get_errno(), "cannot return to the original network namespace"
                    )
        finally:
            os.close(there)
            os.close(before)

    def cut(self, source: int, target: int) -> None:
        """Silently drop packets from `source` to `target` by giving `source` a wrong MAC
        address."""
        neighbour = (self.addresses[target], "lladdr", UNUSED_MAC, "dev", "eth0")
        self._on(self._names[source], "neigh", "replace", *neighbour, "nud", "permanent")

    def heal(self, source: int, target: int) -> None:
        self._on(self._names[source], "neigh", "del", self.addresses[target], "dev", "eth0")

    @contextmanager
    def firewall(self, source: int, target: int, ports: range) -> Iterator[None]:
        """Silently drop what `source` sends to these ports. `target` can still connect to it."""
        name, span = self._names[source], f"{ports[0]}-{ports[-1]}"
        gateway = (DEAD_GATEWAY, "lladdr", UNUSED_MAC, "dev", "eth0", "nud", "permanent")
        rule = ("to", self.addresses[target], "ipproto", "tcp", "dport", span, "table", DEAD_TABLE)
        self._on(name, "neigh", "replace", *gateway)
        self._on(name, "route", "replace", "default", "via", DEAD_GATEWAY, "table", DEAD_TABLE)
        self._on(name, "rule", "add", *rule)
        yield
        self._on(name, "rule", "del", *rule)

    @contextmanager
    def intercept(self, source: int, target: int) -> Iterator[None]:
        """Let `source` answer for `target`: it refuses connections, unless something listens."""
        address = (f"{self.addresses[target]}/32", "dev", "lo")
        self._on(self._names[source], "addr", "add", *address)
        yield
        self._on(self._names[source], "addr", "del", *address)

    def plug(self, host: int, *, connected: bool) -> None:
        """Connect a host to the bridge, or disconnect it without any notice to its peers."""
        self._on(self._switch, "link", "set", f"p{host}", "up" if connected else "down")

    def close(self) -> None:
        for name in (*self._names, self._switch):
            if Path("/run/netns", name).exists():
                _run(("ip", "netns", "del", name))

    def _on(self, host: str, *command: str) -> None:
        _run(("ip", "-n", host, *command))


def _run(command: Sequence[str]) -> None:
    try:
        done = subprocess.run(
            command, capture_output=True, text=True, timeout=COMMAND_TIMEOUT_S, check=False
        )
    except (OSError, subprocess.SubprocessError) as error:
        raise NotPossibleError(f"{' '.join(command)}: {error}") from error
    if done.returncode:
        raise NotPossibleError(f"{' '.join(command)}: {done.stderr.strip()}")
