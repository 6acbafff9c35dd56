"""Choose where `World(interrupt=True)` interrupts handlers and jobs.

Each is interrupted a bounded number of times, so correct code still finishes.
"""

from __future__ import annotations

import random
from itertools import accumulate

# The effects between two interruptions of a job. Its first ones are all tried.
GAPS_MAX = (1, 1, 4, 16)
EARLY_S = 5.0  # later, code is stopped only at its end, so that callers do not time out


class Interruptions:
    """Implements `node.actors.calls.execution.Interrupter` for all members of a world."""

    pause_s = 0.002

    def __init__(self, seed: int) -> None:
        self._rng = random.Random(f"interruptions {seed}")
        self._passed: set[tuple[str, bool]] = set()
        self._points: dict[str, list[int]] = {}  # by job, the numbers of effects still to stop at

    def stops_handler(self, key: str, ran_s: float, *, is_end: bool) -> bool:
        """Stop it after one of its calls at most, and before its commit."""
        is_chosen = is_end or (ran_s < EARLY_S and self._rng.random() < 0.5)
        return is_chosen and self._is_first(key, is_end=is_end)

    def stops_job(self, key: str, ran_s: float, effects: int, *, is_end: bool) -> bool:
        """Let each attempt get further than the last, and stop the first one that returns."""
        if is_end:
            return self._is_first(key, is_end=True)
        if key not in self._points:
            self._points[key] = list(accumulate(self._rng.randint(1, gap) for gap in GAPS_MAX))
        points = self._points[key]
        if not points or effects < points[0] or (ran_s > EARLY_S and effects > 1):
            return False
        del points[0]
        return True

    def _is_first(self, key: str, *, is_end: bool) -> bool:
        is_first = (key, is_end) not in self._passed
        self._passed.add((key, is_end))
        return is_first
