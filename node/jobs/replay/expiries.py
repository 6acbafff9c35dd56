"""The stored expiries of a job's timers. They are part of the journal's format.

The values `expiry 0`, `expiry 1` and so on of the `StepLog` end at the first empty one. Each is
`[after, step, wait, is pause, delay, place, places]`. `batch` and `follows_wait` are appended to
`after`, if either is set.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from itertools import takewhile
from math import inf

import msgpack

from node.jobs.steps.labels import steps_around
from node.jobs.steps.log import EXPIRY, Rank, StepLog
from node.storage.commits.transaction import Transaction


@dataclass(frozen=True, slots=True, eq=False)
class Expiry:
    """A timer that has fired."""

    after: Rank  # of the last outcome that the job had got
    step: str  # whose function has set the timer, or ""
    wait: str  # the wait or step that the job awaited
    is_pause: bool
    delay_s: float
    place: int | None  # among the timeouts around that wait, if it is one of them
    places: int
    batch: int = 0  # the same in all expiries that have fired together, or 0
    follows_wait: bool = False  # that wait had ended, but the job was still within the timeout

    @property
    def rank(self) -> Rank:
        """A rank between `after` and that of the next outcome."""
        place, failure_number = self.after
        return (place + 1, 0) if failure_number == inf else (place, failure_number + 0.5)

    def encode(self) -> bytes:
        """Return the stored form."""
        more = (self.batch, self.follows_wait) if self.batch or self.follows_wait else ()
        fields = self.step, self.wait, self.is_pause, self.delay_s, self.place, self.places
        return bytes(msgpack.packb([[*self.after, *more], *fields]))

    @classmethod
    def decode(cls, data: bytes) -> Expiry:
        """Reverse `encode`."""
        after, *fields = msgpack.unpackb(data, use_list=False)
        return cls(after[:2], *fields[:6], *after[2:4])


class Expiries:
    """The expiries of a job. One is *owed* until the running code has met it again."""

    __slots__ = ("_by_wait", "_last_batch", "_log", "_numbers", "owed")

    def __init__(self, log: StepLog) -> None:
        self.owed: dict[Expiry, None] = {}  # sorted by `after`
        self._by_wait: dict[str, dict[Expiry, None]] = {}  # the same ones
        self._log = log
        self._numbers: dict[Expiry, int] = {}  # all that are stored
        self._last_batch = 0

    def __len__(self) -> int:
        return len(self._numbers)

    def is_last(self, expiry: Expiry) -> bool:
        """Return whether an expiry is stored, and no other is stored after it."""
        return self._numbers.get(expiry) == len(self) - 1

    def has_any(self, wait: str) -> bool:
        """Return whether a timeout around this wait or step is stored."""
        return any(each.wait == wait for each in self._numbers)

    def load(self) -> None:
        """Read the expiries of earlier attempts."""
        log = self._log
        while (logged := log.get(EXPIRY % len(self))) and logged.outcome:
            self._numbers[Expiry.decode(logged.outcome)] = len(self)
        if self._numbers:
            self._last_batch = max(each.batch for each in self._numbers)
            # The function of a stored step does not run again.
            self.owe(e for e in self._numbers if not any(map(log.get, steps_around(e.wait))))

    def owe(self, expiries: Iterable[Expiry]) -> None:
        """Let those of the expiries fire again that are still stored."""
        owed = {*self.owed, *expiries}.intersection(self._numbers)
        self.owed = dict.fromkeys(sorted(owed, key=lambda e: (e.after, self._numbers[e])))
        self._by_wait = {}
        for each in self.owed:
            self._by_wait.setdefault(each.wait, {})[each] = None

    def settle(self, expiry: Expiry) -> None:
        """Note that an expiry has fired again, or that the job has gone past it."""
        self.owed.pop(expiry, None)
        self._by_wait.get(expiry.wait, {}).pop(expiry, None)

    def next_of(self, wait: str) -> Expiry | None:
        """Return the first owed expiry of a wait or step."""
        return next(iter(self._by_wait.get(wait, ())), None)

    def before(self, rank: Rank) -> Iterator[Expiry]:
        """Yield the owed expiries that precede an outcome."""
        return takewhile(lambda each: each.after < rank, self.owed)

    def new_batch(self) -> int:
        """Return a value for `Expiry.batch` that no stored expiry has."""
        self._last_batch += 1
        return self._last_batch

    def add(self, expiries: Iterable[Expiry], transaction: Transaction) -> None:
        """Store expiries in a transaction that is certain to be submitted."""
        for each in expiries:
            self._log.set(transaction, EXPIRY % len(self), each.encode())
            self._numbers[each] = len(self)

    def drop(self, dropped: Collection[Expiry], transaction: Transaction) -> None:
        """Delete expiries in a transaction that is certain to be submitted."""
        count, stored = len(self), list(self._numbers)
        first = min((self._numbers.get(each, count) for each in dropped), default=count)
        for each in stored[first:]:
            del self._numbers[each]
        # The first empty value ends the expiries, so the later ones move up.
        self.add((each for each in stored[first:] if each not in dropped), transaction)
        for number in range(len(self), count):
            self._log.set(transaction, EXPIRY % number, b"")
        for each in dropped:
            self.settle(each)
