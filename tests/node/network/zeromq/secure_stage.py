"""Fixtures for security tests: key directories, transports, raw CURVE peers and a proxy."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Iterator, Sequence
from pathlib import Path
from types import TracebackType
from typing import NamedTuple

import zmq

from bench.harness.ports import free_ports
from bench.harness.relays import Gate, Relays
from gossip.membership import NodeId
from node.network.transport.keys import (
    PUBLIC_FILE,
    TRUSTED_FILE,
    KeyDirectory,
    KeyPair,
    TrustedKey,
    generate,
    new_pair,
    parse_trusted,
)
from node.network.transport.lanes import Lane
from node.network.zeromq.limits import TransportLimits
from node.network.zeromq.transport import ZmqTransport
from tests.node.network.zeromq.stage import HOST, WAIT_S, RecordingInbox
from tests.support.patience import PATIENT_LIMITS
from tests.support.waiting import until

POLL_S = 0.01
OLD = "0ld5ecret0123456789abcdefghijklmnopqrstuvwxyzABC"
NEW = "new5ecretZYXWVUTSRQPONMLKJIHGFEDCBA9876543210zyx"


def mount_secret(mount: Path, *lines: str) -> Path:
    """Create or update a cluster key as a kubelet does: mode 0440, behind two symbolic links."""
    mount.mkdir(exist_ok=True)
    version = mount / f"..{len(list(mount.iterdir()))}"
    version.mkdir()
    (version / "key").write_text("\n".join(lines))
    (version / "key").chmod(0o440)
    (mount / "..next").symlink_to(version.name)
    (mount / "..next").replace(mount / "..data")
    if not (mount / "key").is_symlink():
        (mount / "key").symlink_to("..data/key")
    return mount / "key"


def key_directory(directory: Path, *, port: int = 0, name: str = "") -> Path:
    """Create a key directory. With `port`, its key is pinned to 127.0.0.1:port."""
    generate(directory, address=f"{HOST}:{port}" if port else "", name=name)
    return directory


def public_line(directory: Path) -> str:
    """Return the line in `public`."""
    return (directory / PUBLIC_FILE).read_text().strip()


def trust(directory: Path, lines: Sequence[str]) -> None:
    """Replace the trusted keys atomically."""
    part = directory / "trusted.part"
    part.write_text("".join(f"{line}\n" for line in lines))
    part.chmod(0o644)
    part.rename(directory / TRUSTED_FILE)


def trust_each_other(directories: Sequence[Path]) -> None:
    """Make all directories trust each other."""
    lines = [public_line(directory) for directory in directories]
    for directory in directories:
        trust(directory, lines)


def line_of(pair: KeyPair, port: int = 0) -> str:
    """The line of a pair that has no directory."""
    return f"{pair.public.hex()} {HOST}:{port}" if port else pair.public.hex()


def trusted_key(key: bytes, port: int = 0, host: str = HOST) -> TrustedKey:
    """A line of `trusted` as it is read."""
    return TrustedKey(key, host, port) if port else TrustedKey(key)


class Keyed(NamedTuple):
    """An open transport with keys, and its recorded events."""

    id: NodeId
    transport: ZmqTransport
    inbox: RecordingInbox
    keys: KeyDirectory | None

    async def trusts(self, *lines: str) -> None:
        """Trust only its own line and these, and wait for the reload."""
        keys = self.keys
        assert keys is not None
        directory = keys.trusted_path.parent
        lines = (public_line(directory), *lines)
        trust(directory, lines)
        wanted = parse_trusted("\n".join(lines))
        await until(lambda: keys.trusted == wanted)

    @property
    def line(self) -> str:
        """Its line for `trusted`."""
        assert self.keys is not None
        return public_line(self.keys.trusted_path.parent)


class KeyedStage:
    """Opens transports with keys and raw CURVE clients, and closes them all at the end."""

    def __init__(self, directory: Path) -> None:
        self._directory = directory
        self._transports: list[ZmqTransport] = []
        self._dealers: list[tuple[zmq.Socket[bytes], zmq.Socket[bytes]]] = []
        self._context: zmq.Context[zmq.Socket[bytes]] = zmq.Context()

    async def __aenter__(self) -> KeyedStage:
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        for dealer, monitor in self._dealers:
            dealer.disable_monitor()
            monitor.close(0)
            dealer.close(0)
        self._context.destroy(0)
        for transport in self._transports:
            await transport.close()

    def directories(self, *names: str) -> tuple[list[Path], list[int]]:
        """Create a free port and a mutually trusted key directory for each name."""
        ports = free_ports(len(names))
        made = [
            key_directory(self._directory / name, port=port, name=name)
            for name, port in zip(names, ports, strict=True)
        ]
        trust_each_other(made)
        return made, ports

    async def node(
        self,
        directory: Path | None,
        port: int,
        uid: int,
        *,
        limits: TransportLimits = PATIENT_LIMITS,
        inbox: RecordingInbox | None = None,
    ) -> Keyed:
        """A bound and opened transport; without keys when there is no directory."""
        keys = None if directory is None else KeyDirectory(directory)
        transport = ZmqTransport(
            HOST,
            port,
            loop=asyncio.get_running_loop(),
            keys=keys,
            limits=limits,
        )
        self._transports.append(transport)
        await transport.bind()
        inbox = inbox or RecordingInbox()
        self_id = NodeId(HOST, transport.control_port, uid)
        transport.open(self_id, inbox)
        return Keyed(self_id, transport, inbox, keys)

    async def pair(self) -> tuple[Keyed, Keyed]:
        """Two nodes that trust each other."""
        (first, second), (port, other) = self.directories("a", "b")
        return await self.node(first, port, 11), await self.node(second, other, 12)

    def dealer(
        self, port: int, *, own: KeyPair | None, server: bytes | None, options: dict | None = None
    ) -> tuple[zmq.Socket[bytes], zmq.Socket[bytes]]:
        """A bare client of a port with these keys, and its monitor."""
        dealer = self._context.socket(zmq.DEALER)
        dealer.setsockopt(zmq.LINGER, 0)
        dealer.setsockopt(zmq.RECONNECT_IVL, -1)
        for option, value in (options or {}).items():
            dealer.setsockopt(option, value)
        if own is not None and server is not None:
            dealer.setsockopt(zmq.CURVE_PUBLICKEY, own.public)
            dealer.setsockopt(zmq.CURVE_SECRETKEY, own.secret)
            dealer.setsockopt(zmq.CURVE_SERVERKEY, server)
        monitor = dealer.get_monitor_socket()
        self._dealers.append((dealer, monitor))
        dealer.connect(f"tcp://{HOST}:{port}")
        return dealer, monitor


def say(dealer: zmq.Socket[bytes], frame: bytes) -> None:
    """Send, if the connection has not ended yet."""
    with contextlib.suppress(zmq.Again):
        dealer.send(frame, zmq.NOBLOCK)


async def until_fault(node: Keyed, peer: NodeId) -> None:
    """Send to `peer` until the node reports a dial fault."""

    def faulty() -> bool:
        node.transport.send_control(peer, b"x")
        return peer.address in node.transport.dial_faults()

    await until(faulty)


async def until_event(monitor: zmq.Socket[bytes], mask: int) -> tuple[int, int]:
    """Return the first matching monitor event and its value."""
    async with asyncio.timeout(WAIT_S):
        while True:
            try:
                packed = monitor.recv_multipart(zmq.NOBLOCK)[0]
            except zmq.Again:
                await asyncio.sleep(POLL_S)
                continue
            event, value = int.from_bytes(packed[:2], "little"), packed[2:6]
            if event & mask:
                return event, int.from_bytes(value, "little")


class Proxy:
    """A TCP relay between a client and a server that keeps what the client sent, per connection."""

    def __init__(self, port: int) -> None:
        self._port = port
        self.port = 0
        self.recorded: list[bytearray] = []
        self._relays = Relays()

    async def __aenter__(self) -> Proxy:
        self.port = await self._relays.listen((HOST, 0), (HOST, self._port), self._gates)
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self._relays.close()

    def _gates(self) -> tuple[Gate, Gate]:
        record = bytearray()
        self.recorded.append(record)

        async def keep(data: bytes) -> None:
            record.extend(data)

        async def pass_on(_: bytes) -> None:
            """The answers are not kept."""

        return keep, pass_on


def stranger() -> KeyPair:
    """An untrusted key pair."""
    return new_pair()


def lanes(node: Keyed) -> Iterator[tuple[Lane, int]]:
    """Both lanes of a node with their ports."""
    yield Lane.CONTROL, node.transport.control_port
    yield Lane.DATA, node.transport.data_port
