"""The real world: the system's clock, the kernel's word on processes, files, ZeroMQ.

Decides nothing about the cluster; the counterpart in virtual time is `node.testkit`. Built by
`node.system.actor_system`. Nothing here ends the process.
"""

from __future__ import annotations

import asyncio
import functools
import logging
import os
import random
import select
import sys
import time
from collections.abc import Callable
from pathlib import Path

from gossip.membership import NodeId
from node.discovery.state_dir import FileStateStore as FileStateStore
from node.discovery.state_dir import MemoryStateStore as MemoryStateStore
from node.discovery.state_dir import check_state_dir as check_state_dir
from node.discovery.state_dir import state_key
from node.environment.interface import Environment, HostFacts, ProcessWatch, StateStore
from node.environment.process_poll import PollingWatch
from node.transport.zeromq.transport import FRAME_BYTES_MAX, TransportLimits, ZmqTransport

log = logging.getLogger(__name__)

# macOS has no clock that counts sleep as well as Linux's; its monotonic one is the nearest.
_CLOCK: int = getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC)


# Seconds since boot, sleep included. Each ask reads it, so no function of ours stands between.
boot_time_s: Callable[[], float] = functools.partial(time.clock_gettime, _CLOCK)


def host_facts() -> HostFacts:
    """What the kernel says of this process.

    Where a fact cannot be read (macOS, a hidden /proc) all but the pid are empty, and empty facts
    are never evidence: no other process can be told to run on the same kernel.
    """
    pid = os.getpid()
    try:
        boot_id = Path("/proc/sys/kernel/random/boot_id").read_text("ascii").strip()
        # Start times of processes are told in the reader's time namespace: what runs in another
        # one must not be compared, so for us it runs on another kernel.
        time_ns = Path("/proc/self/ns/time")
        if time_ns.exists():
            boot_id = f"{boot_id}/{time_ns.stat().st_ino}"
        net_ns = os.stat("/proc/self/ns/net").st_ino
        pid_ns = os.stat("/proc/self/ns/pid").st_ino
    except (OSError, UnicodeError):
        boot_id = ""
    start_ticks = start_ticks_of(pid)
    if not boot_id or start_ticks is None:
        return HostFacts(boot_id="", net_ns=0, pid_ns=0, pid=pid, start_ticks=0)
    return HostFacts(
        boot_id=boot_id, net_ns=net_ns, pid_ns=pid_ns, pid=pid, start_ticks=start_ticks
    )


def start_ticks_of(pid: int) -> int | None:
    """When a process started, in clock ticks since boot; None when it cannot be read.

    A process's name, the second field, may hold spaces and parentheses: what counts begins after
    the last one.
    """
    try:
        stat = Path(f"/proc/{pid}/stat").read_bytes()
        return int(stat[stat.rindex(b")") + 1 :].split()[19])
    except (OSError, ValueError, IndexError):
        return None


class PidfdWatch:
    """`ProcessWatch` by pidfd: the descriptor becomes readable when the process has ended.

    That is so for a zombie as well: a process nobody has reaped does nothing any more.
    `fallback` watches the processes for which no pidfd can be opened.
    """

    def __init__(
        self, loop: asyncio.AbstractEventLoop, fallback: ProcessWatch | None = None
    ) -> None:
        self._loop = loop
        self._fallback = fallback
        self._descriptors: dict[NodeId, int] = {}
        self._ended: dict[NodeId, asyncio.Handle] = {}

    def watch(self, peer: NodeId, pid: int, start_ticks: int, ended: Callable[[], None]) -> bool:
        """Call `ended` once, from the loop, when the process is gone or is so already.

        A process that started at another instant than `start_ticks` is another one: ours is gone.
        Returns False, and never calls `ended`, if neither a pidfd nor the fallback can watch the
        process, or its start time cannot be read. A second watch of a peer replaces the first.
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
        # Read after the descriptor was opened: from here on the pid cannot become another's.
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
        """Stop watching all."""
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
    frame_bytes_max: int = FRAME_BYTES_MAX,
    limits: TransportLimits | None = None,
    state_dir: str | Path | None = None,
    cluster_name: str = "",
) -> Environment:
    """The environment of a node on this machine; nothing is bound or read yet.

    `port` None: a purely local system without sockets. `state_dir` None: members are remembered
    in memory only. `keys`: the directory of a node's keys; only nodes whose keys it trusts can
    connect. Raises `SettingsError` for a wrong host or port, for a state directory that cannot be
    written in, and for keys that cannot be used.
    """
    transport = None
    if port is not None:
        directory = None
        if keys is not None:
            from node.transport.keys import KeyDirectory

            directory = KeyDirectory(keys)
        transport = ZmqTransport(
            host,
            port,
            data_port,
            loop=loop,
            insecure=insecure,
            keys=directory,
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
    )
