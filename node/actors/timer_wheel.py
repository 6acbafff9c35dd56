"""The timeouts of all asks of a runtime, served by one event loop timer.

An entry never expires early. If the loop is on time, it expires at most 10 ms or 1 % of its timeout
late, whichever is more. Entries with similar deadlines share a bucket, so adding and removing one
costs two dict operations. The timer is not rearmed once all buckets are empty.
"""

import asyncio
import contextvars
import heapq
import math
from collections.abc import Callable
from typing import Protocol

GRAIN_MIN_S = 2.0**-7  # 7.8 ms; grains are powers of two, so deadlines are exact floats
PARTS_MIN = 110  # a grain above the minimum is at most a timeout divided by this
REARM_MIN_S = 0.001  # uvloop's timers may come half a millisecond early


class Entry(Protocol):
    """An object with a timeout."""

    bucket: Bucket | None  # set by the wheel

    def expire(self) -> None:
        """Handle the timeout. Called once, on the loop's thread, and must not raise."""


Bucket = dict[Entry, None]


class TimerWheel:
    """Entries grouped by their deadline on `clock`, in seconds."""

    def __init__(self, loop: asyncio.AbstractEventLoop, clock: Callable[[], float]) -> None:
        self._loop = loop
        self._clock = clock
        self._context = contextvars.Context()  # an asker's context must not be kept alive
        self._buckets: dict[float, Bucket] = {}
        self._deadlines: list[float] = []  # the keys of the buckets, as a heap
        self._armed_for = math.inf
        self._timer: asyncio.TimerHandle | None = None
        self._timeout_s = 0.0  # the last timeout, cached with its grain and bucket
        self._grain_s = GRAIN_MIN_S
        self._bucket: Bucket = {}  # valid for that timeout until `_same_until`
        self._same_until = -math.inf

    @property
    def is_armed(self) -> bool:
        """True while the wheel has a loop timer."""
        return self._timer is not None

    def __len__(self) -> int:
        return sum(map(len, self._buckets.values()))

    def entries(self) -> list[Entry]:
        """Return the entries that have not expired."""
        return [entry for bucket in self._buckets.values() for entry in bucket]

    def add(self, entry: Entry, timeout_s: float) -> float:
        """Call `entry.expire()` after `timeout_s` seconds, unless the entry is removed first.

        Returns the current time, which saves the caller a clock read.
        """
        now = self._clock()
        if timeout_s == self._timeout_s and now < self._same_until:
            bucket = self._bucket
        else:
            bucket = self._find_bucket(now, timeout_s)
        bucket[entry] = None
        entry.bucket = bucket
        return now

    def _find_bucket(self, now: float, timeout_s: float) -> Bucket:
        """Find or create the bucket for this timeout, and cache it."""
        if timeout_s != self._timeout_s:
            self._timeout_s = timeout_s
            self._grain_s = grain_s(timeout_s)
        grain = self._grain_s
        due = ((now + timeout_s) // grain + 1.0) * grain
        bucket = self._buckets.get(due)
        if bucket is None:
            bucket = self._buckets[due] = {}
            heapq.heappush(self._deadlines, due)
            if due < self._armed_for:
                self._arm(due)
        self._bucket = bucket
        self._same_until = due - timeout_s - grain * 1e-6
        return bucket

    def remove(self, entry: Entry) -> None:
        """Remove an entry, if it is still in the wheel."""
        if entry.bucket is not None:
            entry.bucket.pop(entry, None)
            entry.bucket = None

    def _arm(self, due: float) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._armed_for = due
        delay_s = max(due - self._clock(), REARM_MIN_S)
        self._timer = self._loop.call_later(delay_s, self._fire, context=self._context)

    def _fire(self) -> None:
        self._timer = None
        self._armed_for = math.inf
        now = self._clock()
        deadlines, buckets = self._deadlines, self._buckets
        while deadlines and (deadlines[0] <= now or not buckets[deadlines[0]]):
            bucket = buckets.pop(heapq.heappop(deadlines))
            if bucket is self._bucket:
                self._same_until = -math.inf
            for entry in tuple(bucket):
                if entry in bucket:  # an earlier entry may have removed it
                    del bucket[entry]
                    entry.bucket = None
                    entry.expire()
        if deadlines and deadlines[0] < self._armed_for:
            self._arm(deadlines[0])


def grain_s(timeout_s: float) -> float:
    """Return the bucket width for this timeout, which bounds how late it expires."""
    if timeout_s <= GRAIN_MIN_S * PARTS_MIN:
        return GRAIN_MIN_S
    exponent = math.frexp(timeout_s / PARTS_MIN)[1]
    return math.ldexp(0.5, exponent)
