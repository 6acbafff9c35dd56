"""Choose where `World(interrupt=True)` interrupts handlers and jobs.

Each is interrupted a bounded number of times, so correct code still finishes.
"""

from __future__ import annotations

import random
from collections import defaultdict
from itertools import accumulate

GAPS_MAX = (
    1,
    1,
    4,
    16,
)  # of effects between two interruptions of a job, whose first ones matter most
STEPS_MAX = 32  # of one job


class Interruptions:
    """Implements `node.actors.execution.Interrupter` for all members of a world."""

    def __init__(self, seed: int) -> None:
        self._rng = random.Random(f"interruptions {seed}")
        self._passed: set[tuple[str, bool]] = set()
        self._points: dict[str, list[int]] = {}  # by job, the numbers of effects still to stop at
        self._steps: defaultdict[str, set[str]] = defaultdict(set)

    def stops_handler(self, key: str, *, is_end: bool) -> bool:
        """Stop it after one of its calls at most, and before its commit."""
        return (is_end or self._rng.random() < 0.5) and self._is_first(key, is_end=is_end)

    def stops_job(self, key: str, effects: int, *, is_end: bool) -> bool:
        """Let each attempt get further than the last, and stop the first one that returns."""
        if is_end:
            return self._is_first(key, is_end=True)
        if key not in self._points:
            self._points[key] = list(accumulate(self._rng.randint(1, gap) for gap in GAPS_MAX))
        points = self._points[key]
        if not points or effects < points[0]:
            return False
        del points[0]
        return True

    def stops_step(self, key: str, name: str) -> bool:
        """Stop each step once, before its result is stored."""
        stopped = self._steps[key]
        if name in stopped or len(stopped) >= STEPS_MAX:
            return False
        stopped.add(name)
        return True

    def _is_first(self, key: str, *, is_end: bool) -> bool:
        is_first = (key, is_end) not in self._passed
        self._passed.add((key, is_end))
        return is_first
