"""A client that keeps adding to a contestant's durable counter, and times each call."""

from __future__ import annotations

import threading
from collections.abc import Callable

from bench.harness.facts import boottime_s

INTERVAL_S = 0.1


class Caller:
    """Calls `add` on a thread until `stop`, or until a call fails or returns a wrong count."""

    def __init__(self, add: Callable[[], int]) -> None:
        self._add = add
        self._calls: list[tuple[float, float]] = []
        self._failure: str | None = None
        self._stops = threading.Event()
        threading.Thread(target=self._run, daemon=True).start()

    def _run(self) -> None:
        while not self._stops.wait(INTERVAL_S):
            began_s = boottime_s()
            try:
                count = self._add()
            except Exception as error:  # noqa: BLE001
                self._failure = f"a call failed: {error!r}"
                return
            if count != len(self._calls) + 1:
                self._failure = f"call {len(self._calls) + 1} returned the count {count}"
                return
            self._calls.append((began_s, boottime_s()))

    def has_reply_after(self, at_s: float) -> bool:
        """Return whether a call has ended since `at_s`. Raises `RuntimeError` after a bad call."""
        if self._failure is not None:
            raise RuntimeError(self._failure)
        return bool(self._calls) and self._calls[-1][1] > at_s

    def longest_s(self, since_s: float) -> float:
        """Return the longest call that ended since then, including one that was in flight."""
        return max(ended_s - began_s for began_s, ended_s in self._calls if ended_s > since_s)

    def stop(self) -> None:
        self._stops.set()
