"""Choose where `World(interrupt=True)` interrupts handlers and jobs, and account for that time.

Each is interrupted a bounded number of times, so correct code still finishes.
"""

import random
from collections import Counter
from collections.abc import Callable
from itertools import accumulate, takewhile

from node.actors.calls.execution import EXECUTION
from node.base import interpreter

# The effects between two interruptions of a job. Its first ones are all tried.
GAPS_MAX = (1, 1, 4, 16)
EARLY_S = 5.0  # later, code is stopped only at its end, which keeps tests short
PAUSE_S, CLOCK_PAUSE_S = 0.002, 1.0
READERS_MAX = 3  # for each line that reads the clock, so that the pauses add up to little
FIRST_CALLS = 3  # of each handler of an actor, for which its hooks may run again
STRETCH_MAX = 10  # of a timeout, which must still end a hang beside code that keeps repeating


class Interruptions:
    """Implements `node.actors.calls.execution.Interrupter` for all members of a world."""

    def __init__(self, seed: int, clock: Callable[[], float]) -> None:
        self._rng = random.Random(f"interruptions {seed}")
        self._clock = clock
        self._passed: set[tuple[str, str]] = set()
        self._points: dict[str, list[int]] = {}  # by job, the numbers of effects still to stop at
        self._first: dict[tuple[str, str], set[str]] = {}  # executions, by actor and handler
        self._readers: set[str] = set()  # the executions that must read another time
        self._reads: Counter[tuple[str, str, int]] = Counter()  # those by method and line
        self._pauses_s: dict[str, float] = {}  # by execution, after its last interruption
        self._wasted: list[tuple[float, float]] = []  # disjoint periods, in order

    def stops_handler(self, key: str, ran_s: float, *, is_end: bool) -> bool:
        """Stop it after one of its calls at most, and before its commit or refusal."""
        is_chosen = is_end or (ran_s < EARLY_S and self._rng.random() < 0.5)
        return is_chosen and self._stops_once(key, ran_s, "end" if is_end else "call")

    def stops_job(self, key: str, ran_s: float, effects: int, once: str) -> bool:
        """Let each attempt get further than the last, and stop the first at the point `once`."""
        if once:
            return self._stops_once(key, ran_s, once)
        if key not in self._points:
            self._points[key] = list(accumulate(self._rng.randint(1, gap) for gap in GAPS_MAX))
        points = self._points[key]
        if not points or effects < points[0] or (ran_s > EARLY_S and effects > 1):
            return False
        del points[0]
        self.repeats(key, ran_s, is_end=False)
        return True

    def _stops_once(self, key: str, ran_s: float, point: str) -> bool:
        if (key, point) in self._passed:
            return False
        self._passed.add((key, point))
        self.repeats(key, ran_s, is_end=point == "end")
        return True

    def is_among_first(self, key: str, path: str, name: str) -> bool:
        """Return whether an execution is one of the first that ask, of its actor's handler."""
        first = self._first.setdefault((path, name), set())
        if len(first) < FIRST_CALLS:
            first.add(key)
        return key in first

    def clock_was_read(self) -> None:
        """Note that the caller of a `Context` has asked for the time."""
        execution = EXECUTION.get()
        if execution is None or execution.key in self._readers:
            return
        caller = interpreter.caller(depth=2)
        place = execution.name, caller.file, caller.line
        if self._reads[place] < READERS_MAX:
            self._reads[place] += 1
            self._readers.add(execution.key)

    def pause_s(self, key: str) -> float:
        """Return the time before code runs again."""
        return self._pauses_s.get(key, PAUSE_S)

    def repeats(self, key: str, ran_s: float, *, is_end: bool) -> None:
        """Note that code has run in vain. If it reads the clock, its last run is a second later."""
        self._pauses_s[key] = CLOCK_PAUSE_S if is_end and key in self._readers else PAUSE_S
        start, end = self._clock() - ran_s, self._clock() + self.pause_s(key)
        while self._wasted and self._wasted[-1][1] >= start:
            earlier = self._wasted.pop()
            start, end = min(start, earlier[0]), max(end, earlier[1])
        self._wasted.append((start, end))

    def left_s(self, waited_s: float, timeout_s: float) -> float:
        """Return what is left of a timeout, not counting the time in which any code ran in vain."""
        began_at = self._clock() - waited_s
        periods = takewhile(lambda each: each[1] > began_at, reversed(self._wasted))
        wasted_s = sum(end - max(start, began_at) for start, end in periods)
        left_s = min(timeout_s + wasted_s, STRETCH_MAX * timeout_s) - waited_s
        return left_s if left_s >= PAUSE_S / 2 else 0.0
