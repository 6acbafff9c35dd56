"""The production `Environment`. `node.testkit` has the simulated one."""

import asyncio
import logging
import os
import random
import select
import sys
from collections.abc import Callable
from pathlib import Path

from gossip.membership import NodeId
from lease.host_clock import boot_time_s, clock_identity
from node.control.discovery.state_dir import (
    FileStateStore,
    MemoryStateStore,
    check_state_dir,
    state_key,
)
from node.control.environment.interface import (
    Environment,
    HostFacts,
    ProcessWatch,
    StateStore,
)
from node.control.environment.process_poll import PollingWatch, stat_path
from node.network.zeromq.binding import Bind
from node.network.zeromq.limits import TransportLimits
from node.network.zeromq.transport import FRAME_BYTES_MAX, ZmqTransport

log = logging.getLogger(__name__)


def host_facts() -> HostFacts:
    """Return the kernel's identifiers for this process.

    If one is unavailable (macOS, a hidden /proc), all but the pid are empty. Empty facts never
    match those of another process.
    """
    pid = os.getpid()
    boot_id = clock_identity()  # start times can be compared only on one clock
    try:
        net_ns = os.stat("/proc/self/ns/net").st_ino
        pid_ns = os.stat("/proc/self/ns/pid").st_ino
    except OSError:
        boot_id = ""
    start_ticks = start_ticks_of(pid)
    if not boot_id or start_ticks is None:
        return HostFacts(boot_id="", net_ns=0, pid_ns=0, pid=pid, start_ticks=0)
    return HostFacts(
        boot_id=boot_id, net_ns=net_ns, pid_ns=pid_ns, pid=pid, start_ticks=start_ticks
    )


def start_ticks_of(pid: int) -> int | None:
    """Return the start time of a process in clock ticks since boot, or None if it is unreadable.

    Fields are counted from the last parenthesis, because the command name may contain any
    character.
    """
    try:
        stat = Path(stat_path(pid)).read_bytes()
        return int(stat[stat.rindex(b")") + 1 :].split()[19])
    except OSError, ValueError, IndexError:
        return None


class PidfdWatch:
    """A `ProcessWatch` that uses pidfds, which become readable when the process exits.

    A zombie counts as exited. `fallback` watches the processes for which no pidfd can be opened.
    """

    def __init__(
        self, loop: asyncio.AbstractEventLoop, fallback: ProcessWatch | None = None
    ) -> None:
        self._loop = loop
        self._fallback = fallback
        self._descriptors: dict[NodeId, int] = {}
        self._ended: dict[NodeId, asyncio.Handle] = {}

    def watch(self, peer: NodeId, pid: int, start_ticks: int, ended: Callable[[], None]) -> bool:
        """Call `ended` once, from the loop, after the process has exited.

        A start time other than `start_ticks` means that the pid was reused, which counts as an
        exit. Returns False, and never calls `ended`, if neither a pidfd nor the fallback can watch
        the process, or its start time cannot be read. A second watch of a peer replaces the first.
        """
        self.unwatch(peer)
        if sys.platform != "linux" or pid <= 0 or start_ticks <= 0:
            return False
        try:
            descriptor = os.pidfd_open(pid)
        except ProcessLookupError:
            self._end_soon(peer, ended)
            return True
        except (AttributeError, OSError) as error:  # some Python builds lack the function
            log.debug("cannot open a pidfd", extra={"pid": pid, "error": str(error)})
            fallback = self._fallback
            return fallback is not None and fallback.watch(peer, pid, start_ticks, ended)
        # Read this after opening the pidfd, which stays bound to one process.
        found_ticks = start_ticks_of(pid)
        if _is_readable(descriptor) or (found_ticks is not None and found_ticks != start_ticks):
            os.close(descriptor)
            self._end_soon(peer, ended)
            return True
        if found_ticks is None:
            os.close(descriptor)
            return False
        self._descriptors[peer] = descriptor
        self._loop.add_reader(descriptor, self._on_readable, peer, ended)
        return True

    def unwatch(self, peer: NodeId) -> None:
        """Stop watching; unknown peers are ignored."""
        if self._fallback is not None:
            self._fallback.unwatch(peer)
        descriptor = self._descriptors.pop(peer, None)
        if descriptor is not None:
            self._loop.remove_reader(descriptor)
            os.close(descriptor)
        handle = self._ended.pop(peer, None)
        if handle is not None:
            handle.cancel()

    def close(self) -> None:
        """Stop watching all peers."""
        if self._fallback is not None:
            self._fallback.close()
        for peer in [*self._descriptors, *self._ended]:
            self.unwatch(peer)

    def _on_readable(self, peer: NodeId, ended: Callable[[], None]) -> None:
        self.unwatch(peer)
        ended()

    def _end_soon(self, peer: NodeId, ended: Callable[[], None]) -> None:
        self._ended[peer] = self._loop.call_soon(self._on_readable, peer, ended)


def _is_readable(descriptor: int) -> bool:
    poll = select.poll()
    poll.register(descriptor, select.POLLIN)
    return bool(poll.poll(0))


def real_environment(
    *,
    loop: asyncio.AbstractEventLoop,
    host: str = "127.0.0.1",
    port: int | None = None,
    data_port: int = 0,
    insecure: bool = False,
    keys: str | Path | None = None,
    cluster_key: str | Path | None = None,
    bind_host: str | None = None,
    bind_port: int | None = None,
    bind_data_port: int | None = None,
    frame_bytes_max: int = FRAME_BYTES_MAX,
    limits: TransportLimits | None = None,
    state_dir: str | Path | None = None,
    cluster_name: str = "",
) -> Environment:
    """Build the environment of a node on this machine, without binding any socket.

    Without `port` the system is local and has no transport. Without `state_dir` the member list is
    kept in memory. `keys` is the node's key directory and `cluster_key` its cluster key file.
    Raises `SettingsError` for an invalid host or port, an unwritable state directory or unusable
    keys.
    """
    transport = None
    if port is not None:
        directory = shared = None
        if keys is not None:
            from node.network.transport.keys import KeyDirectory

            directory = KeyDirectory(keys)
        if cluster_key is not None:
            from node.network.transport.cluster_key import ClusterKey

            shared = ClusterKey(cluster_key)
        transport = ZmqTransport(
            host,
            port,
            data_port,
            loop=loop,
            insecure=insecure,
            keys=directory,
            cluster_key=shared,
            bind=Bind(bind_host, bind_port, bind_data_port),
            frame_bytes_max=frame_bytes_max,
            limits=limits,
        )
    state: StateStore = MemoryStateStore()
    if state_dir is not None:
        check_state_dir(state_dir)
    if state_dir is not None and transport is not None:
        state = FileStateStore(
            state_dir, lambda: state_key(cluster_name, host, port or 0, transport.control_port)
        )
    return Environment(
        clock=boot_time_s,
        rng=random.Random(),
        transport=transport,
        processes=PidfdWatch(loop, PollingWatch(loop)),
        state=state,
        host=host_facts(),
        is_real_time=True,
    )
