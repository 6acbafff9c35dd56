"""The processor time of a simulated process, which `Stage.limit_cpu` turns on.

Control frames and new control links cost time, during which the event loop runs nothing else. As in
the ZeroMQ transport, a turn of the loop reads a limited number of frames, and the application and
the timers run between turns. The costs were measured with CURVE on a slow virtual machine.
"""

import math
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass

from node.testkit.loop import SimLoop
from node.testkit.timeline import Timeline

FRAME_S, BYTE_S = 140e-6, 1e-6  # to send or to read
WAKE_S = 230e-6
DIAL_S = 2500e-6  # at each end
FRAMES_PER_TURN = 64
LOAD_TURN_S = 0.003
LOAD_KEPT_S = 5.0  # the application gives up work that has waited longer


@dataclass(frozen=True, slots=True)
class CpuLimit:
    """A process may use `share` of a core, and its application asks for `load` of a core."""

    share: float
    load: float

    def __post_init__(self) -> None:
        if not (self.share > 0 and 0 <= self.load < math.inf):
            raise ValueError(
                f"invalid share={self.share} or load={self.load}: expected parts of a core, such "
                "as share=0.25 and load=0.2; share must be positive"
            )


class Processor:
    """The queue of one process. `frames` counts the control frames that it has sent and read."""

    def __init__(self, timeline: Timeline, loop: SimLoop, limit: CpuLimit) -> None:
        self.limit = limit
        self.frames = 0
        self._timeline = timeline
        self._loop = loop
        self._unread: deque[tuple[int, Callable[[], None]]] = deque()
        self._owed_s = 0.0  # for sends and dials since the last turn
        self._load_s = 0.0  # the application's waiting work
        self._idle_since: float | None = timeline.now

    def arrived(self, size: int, read: Callable[[], None]) -> None:
        """Queue a frame of `size` bytes, and call `read` on the loop once it is paid for."""
        self._unread.append((size, read))
        self._wake()

    def sent(self, size: int) -> None:
        """Charge for a frame of `size` bytes."""
        self.frames += 1
        self._owed_s += FRAME_S + size * BYTE_S
        self._wake()

    def connected(self) -> None:
        """Charge for one end of a new link."""
        self._owed_s += DIAL_S
        self._wake()

    def _wake(self) -> None:
        if self._idle_since is not None:
            now = self._timeline.now
            if now > self._idle_since:
                self._add_load((self.limit.load - self.limit.share) * (now - self._idle_since))
            self._idle_since = None
            self._timeline.at(now, self._begin_turn)

    def _add_load(self, work_s: float) -> None:
        self._load_s = min(max(0.0, self._load_s + work_s), LOAD_KEPT_S * self.limit.load)

    def _begin_turn(self) -> None:
        now, loop, unread = self._timeline.now, self._loop, self._unread
        if loop.resume_at == math.inf or not (unread or self._owed_s):
            self._idle_since = now
            return
        if loop.paused_until > now:
            self._timeline.at(loop.paused_until, self._begin_turn)
            return
        batch = [unread.popleft() for _ in range(min(FRAMES_PER_TURN, len(unread)))]
        read_s = sum(FRAME_S + size * BYTE_S for size, _ in batch) + (WAKE_S if batch else 0.0)
        load_s = min(self._load_s, LOAD_TURN_S)
        took_s = (self._owed_s + read_s + load_s) / self.limit.share
        self._add_load(self.limit.load * took_s - load_s)
        self._owed_s = 0.0
        self.frames += len(batch)
        self._timeline.at(now + took_s, self._end_turn, batch)
        loop.occupy(now + took_s)

    def _end_turn(self, batch: list[tuple[int, Callable[[], None]]]) -> None:
        def read_all() -> None:
            for _, read in batch:
                read()

        if self._loop.resume_at < math.inf:
            self._loop.interrupt(read_all)  # this also runs the timers that are due
        self._timeline.at(self._timeline.now, self._begin_turn)
