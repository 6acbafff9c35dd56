"""When each of one actor's reminders is attempted next, as a pure data structure.

A reminder is *armed* until its time comes, then *under way* until it is armed again or deleted, or
else *withheld*. No operation visits the armed ones, however many they are.
"""

from bisect import bisect_left, insort
from collections.abc import Iterator
from itertools import chain
from math import inf
from operator import itemgetter

UNDER_WAY_MAX = 100
"""Further due reminders stay armed. Each takes a commit, for which a caller behind it waits."""
CHUNK_MAX = 1024

Alarm = tuple[float, int, bytes]  # the time, a serial number and the reminder's key
_LAST = itemgetter(-1)


class Alarms:
    """The armed reminders in order of time, and the keys of the others.

    A heap would keep the alarms of cancelled reminders, and could not list the next few in order.
    """

    __slots__ = ("_armed", "_chunks", "_serial", "delayed", "under_way", "withheld")

    def __init__(self) -> None:
        self.under_way: dict[bytes, None] = {}
        self.withheld: dict[bytes, None] = {}
        self.delayed: dict[bytes, None] = {}  # armed for later than they are due, as in a backoff
        self._armed: dict[bytes, Alarm] = {}
        self._chunks: list[list[Alarm]] = []  # sorted, and none is empty
        self._serial = 0

    @property
    def next_at(self) -> float:
        """The time of the first alarm, or infinity."""
        return self._chunks[0][0][0] if self._chunks else inf

    @property
    def room(self) -> int:
        """How many more reminders may be under way."""
        return max(0, UNDER_WAY_MAX - len(self.under_way))

    def until(self, time: float) -> Iterator[bytes]:
        """Yield the armed keys up to a time, in order. Nothing may change meanwhile."""
        for at, _, key in chain.from_iterable(self._chunks):
            if at > time:
                return
            yield key

    def arm(self, key: bytes, at: float, *, is_delayed: bool) -> None:
        """Set a reminder's alarm. Those with the same time ring in the order of these calls."""
        self.remove(key)
        if is_delayed:
            self.delayed[key] = None
        self._serial += 1
        alarm = self._armed[key] = at, self._serial, key
        chunks = self._chunks
        if not chunks:
            chunks.append([alarm])
            return
        place = min(bisect_left(chunks, alarm, key=_LAST), len(chunks) - 1)
        chunk = chunks[place]
        insort(chunk, alarm)
        if len(chunk) > CHUNK_MAX:
            chunks[place : place + 1] = chunk[: CHUNK_MAX // 2], chunk[CHUNK_MAX // 2 :]

    def take(self, key: bytes) -> None:
        """Note that a reminder is under way."""
        self.remove(key)
        self.under_way[key] = None

    def withhold(self, key: bytes) -> None:
        """Note that a reminder waits for a release, and holds up no other."""
        self.remove(key)
        self.withheld[key] = None

    def remove(self, key: bytes) -> None:
        """Forget a reminder, if it is known."""
        if (alarm := self._armed.pop(key, None)) is None:
            self.under_way.pop(key, None)
            self.withheld.pop(key, None)
            return
        self.delayed.pop(key, None)
        place = bisect_left(self._chunks, alarm, key=_LAST)
        chunk = self._chunks[place]
        del chunk[bisect_left(chunk, alarm)]
        if not chunk:
            del self._chunks[place]
