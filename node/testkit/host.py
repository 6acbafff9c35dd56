"""A simulated host: its clock, boot id and process table."""

import random
from collections.abc import Callable
from dataclasses import dataclass, field

from gossip.membership import NodeId
from node.control.discovery.state_dir import MemoryStateStore
from node.control.environment.interface import HostFacts
from node.testkit.loop import SimClock, SimLoop
from node.testkit.timeline import Timeline

END_KNOWN_AFTER_S = 0.0001
# The initial namespaces have the same inode on every Linux host. Nodes must not mistake that for
# sharing a host.
FIRST_NET_NS = 4_026_531_840
FIRST_PID_NS = 4_026_531_836
_FIRST_PID = 1000


@dataclass(slots=True)
class _Process:
    start_ticks: int
    ended: dict[tuple[SimLoop, NodeId], Callable[[], None]] = field(default_factory=dict)


class SimHost:
    """One kernel, shared by its nodes. `wall_offset_s` is the error of its wall clock."""

    def __init__(self, address: str, clock: SimClock, rng: random.Random) -> None:
        self.address = address
        self.clock = clock
        self.wall_offset_s = 0.0
        self.boot_id = ""
        self._rng = rng
        self._processes: dict[int, _Process] = {}
        self._next_pid = _FIRST_PID
        self.boot()

    def boot(self) -> None:
        """Reboot: draw a new boot id and drop all processes without notifying their watchers."""
        bits = f"{self._rng.getrandbits(128):032x}"
        self.boot_id = f"{bits[:8]}-{bits[8:12]}-{bits[12:16]}-{bits[16:20]}-{bits[20:]}"
        self._processes.clear()
        self._next_pid = _FIRST_PID

    def start_process(self, now: float) -> HostFacts:
        """Start a process and return the facts that it can read about itself."""
        pid, self._next_pid = self._next_pid, self._next_pid + 1
        process = self._processes[pid] = _Process(int(self.clock.reading(now) * 100))
        return HostFacts(self.boot_id, FIRST_NET_NS, FIRST_PID_NS, pid, process.start_ticks)

    def end_process(self, pid: int, timeline: Timeline) -> None:
        """End a process and notify its watchers after `END_KNOWN_AFTER_S`."""
        process = self._processes.pop(pid, None)
        if process is not None:
            for (loop, _), ended in process.ended.items():
                timeline.at(timeline.now + END_KNOWN_AFTER_S, loop.call_soon, ended)

    def process(self, pid: int, start_ticks: int) -> _Process | None:
        """Return the running process with this pid and start time, or None."""
        process = self._processes.get(pid)
        return process if process is not None and process.start_ticks == start_ticks else None


class SimProcessWatch:
    """A simulated `ProcessWatch`. Like the real one, it reports another host's pid as ended."""

    def __init__(self, host: SimHost, loop: SimLoop) -> None:
        self._host = host
        self._loop = loop
        self._watched: dict[NodeId, tuple[int, int]] = {}

    def watch(self, peer: NodeId, pid: int, start_ticks: int, ended: Callable[[], None]) -> bool:
        """Call `ended` once the process is gone."""
        self._watched[peer] = (pid, start_ticks)
        process = self._host.process(pid, start_ticks)

        def report() -> None:
            # The peer may have been unwatched since the notification was queued.
            if self._watched.get(peer) == (pid, start_ticks):
                del self._watched[peer]
                ended()

        if process is None:
            self._loop.call_soon(report)
        else:
            process.ended[self._loop, peer] = report
        return True

    def unwatch(self, peer: NodeId) -> None:
        """Stop watching; unknown peers are ignored."""
        watched = self._watched.pop(peer, None)
        if watched is not None:
            process = self._host.process(*watched)
            if process is not None:
                process.ended.pop((self._loop, peer), None)

    def close(self) -> None:
        """Stop watching all peers."""
        for peer in list(self._watched):
            self.unwatch(peer)


class SimStateStore(MemoryStateStore):
    """A node's state directory, which survives restarts."""

    @property
    def addresses(self) -> tuple[str, ...]:
        """The `host:port` of each remembered member."""
        return self.load()
