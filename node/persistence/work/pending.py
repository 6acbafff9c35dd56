"""Work that a commit stores and a host must finish: reminders, jobs and outbox entries.

All are rows of the journal's reminders table. A running actor has a copy of its rows in a
`PendingWork`, which applies the changes of its commits, starts each row when it is due, repeats it
after a failure, and postpones it if it ends its hosts. A `WorkItem` says what a row does.
"""

from __future__ import annotations

import asyncio
import functools
import logging
import zlib
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import ClassVar, NamedTuple, Protocol

from lease.backoff import doubled_s
from node.actors.cell import Cell
from node.journal.store import DELAY_MAX_S, Kind, Name, Reminder
from node.persistence.commits.transaction import StoredMessage, Transaction
from node.persistence.commits.writer import StreamWriter
from node.persistence.work.attempts import Attempts, Counts, Member
from node.persistence.work.inbox import Inbox
from node.persistence.work.threads import JobThreads

KEY_MAX = 256
BACKOFF_S, BACKOFF_MAX_S = 1.0, 60.0
POSTPONED_S, POSTPONED_MAX_S = 120.0, 1800.0
DELETE_AFTER_S = 0.25  # unless a commit that changes other rows comes sooner
WATCH_S = 10.0
_TIMER_MAX_S = 86_400.0  # a longer wait is made of several timers
_NO_ROWS: Mapping[bytes, WorkItem] = {}


class WorkHost(Member, Protocol):
    """What the stored work of a member shares. `Persistence` implements and documents it."""

    is_simulated: bool
    numbers: Iterator[int]
    threads: JobThreads
    working: dict[PendingWork, None]

    def rewind(self, type_name: str) -> None: ...


class Queues(Protocol):
    """The outbox of an instance. `OutboxQueues` implements and documents it."""

    sending: int

    def close(self) -> None: ...


def encode_key(key: str, what: str = "reminder") -> bytes:
    """Validate the key of a reminder or job, and return it in UTF-8."""
    if not isinstance(key, str):
        raise TypeError(f"invalid {what} key {key!r:.80}: expected a string")
    if not 0 < len(key) <= KEY_MAX:
        raise ValueError(f"invalid {what} key {key!r:.80}: expected 1 to {KEY_MAX} characters")
    return key.encode("utf-8", "surrogatepass")


def prefix_of(key: bytes) -> bytes:
    """Return the part of a row's key that tells its kind. No UTF-8 string starts with 0xff."""
    return key[:2] if key[:1] == b"\xff" else b""


@dataclass(slots=True, eq=False)
class WorkItem(StoredMessage):
    """One row. It is also the mailbox item that delivers it. `due` is in loop time."""

    PREFIX: ClassVar[bytes]
    WHAT: ClassVar[str]
    HOSTS_LOST_MAX: ClassVar[int] = 2  # it is postponed once it has lost this many in a row

    work: PendingWork
    key: bytes
    kind: Kind
    data: bytes
    due: float
    timer: asyncio.TimerHandle | None = field(default=None, kw_only=True)
    counts: Counts | None = field(default=Counts(), kw_only=True)  # None until looked up
    has_record: bool = field(default=False, kw_only=True)  # of an attempt in progress

    @property
    def label(self) -> str:
        """Its key or its recipient, for people."""
        raise NotImplementedError

    @property
    def is_current(self) -> bool:
        """Whether it has not been replaced or deleted, and its instance has not ended."""
        return self.work.rows(self.PREFIX).get(self.key) is self

    @property
    def is_suspect(self) -> bool:
        """Whether it has lost so many members that it must not run again soon."""
        return self.counts is not None and self.counts.lost >= self.HOSTS_LOST_MAX

    def added(self, transaction: Transaction | None) -> None:
        """React to entering the pending work, by a transaction or else by a recovery."""
        self.work.arm(self)

    def removed(self, transaction: Transaction) -> None:
        """React to being replaced or deleted."""

    def fire(self) -> None:
        """Start an attempt, whose record is durable."""
        self.work.cell.push(self)

    def halt(self) -> None:
        """End the attempt in progress, which this member has survived."""
        self.work.end_attempt(self, Counts())


class Failure(NamedTuple):
    """The consecutive failures of a row in this process, and the time of its next attempt."""

    times: int
    retry_at: float
    error: str


class PendingWork:
    """An actor's rows. It outlives the instances, so that a failing row keeps its backoff."""

    __slots__ = (
        "_attempts",
        "_deleted",
        "_rows",
        "failures",
        "inbox",
        "name",
        "persistence",
        "queues",
        "writer",
    )

    def __init__(self, persistence: WorkHost, name: Name, writer: StreamWriter) -> None:
        self.persistence = persistence
        self.name = name
        self.writer = writer
        self.failures: dict[bytes, Failure] = {}
        self.queues: Queues | None = None  # of the outbox, while it has entries
        self.inbox: Inbox | None = None  # from the instance's first post
        self._attempts = Attempts(persistence, writer)
        self._deleted: list[bytes] | None = None  # the keys that wait for a commit to delete them
        self._rows: dict[bytes, dict[bytes, WorkItem]] = {}  # by prefix and key; none is empty

    @property
    def cell(self) -> Cell:
        """The actor."""
        return self.writer.cell

    def now(self) -> float:
        """Return the loop's time."""
        return self.cell.runtime.loop.time()

    def rows(self, prefix: bytes) -> Mapping[bytes, WorkItem]:
        """Return the rows of one kind by key, oldest first."""
        return self._rows.get(prefix, _NO_ROWS)

    def get(self, key: bytes, transaction: Transaction | None) -> WorkItem | None:
        """Return the row under `key`, as it will be after the transaction."""
        if transaction is not None and transaction.work_changes and key in transaction.work_changes:
            changed: WorkItem | None = transaction.work_changes[key]
            return changed
        return self.rows(prefix_of(key)).get(key)

    def after(self, prefix: bytes, transaction: Transaction | None) -> list[WorkItem]:
        """Return the rows of one kind, as they will be after the transaction."""
        rows = {**self.rows(prefix), **((transaction and transaction.work_changes) or {})}
        return [each for each in rows.values() if each is not None and prefix == each.PREFIX]

    def has_due(self, within_s: float) -> bool:
        """Return whether any row is due now or within `within_s`."""
        soon, groups = self.now() + within_s, self._rows.values()
        return bool(self._deleted) or any(e.due <= soon for rows in groups for e in rows.values())

    # Instances

    def load(self, entries: list[WorkItem]) -> None:
        """Take over the rows that a recovery has read."""
        for entry in entries:
            entry.counts = None
            self._rows.setdefault(entry.PREFIX, {})[entry.key] = entry
        # The keys of jobs and outbox entries decide their order, and the due time that of others.
        for entry in sorted(entries, key=lambda each: (0 if each.PREFIX else each.due, each.key)):
            entry.added(None)
        self.failures = {key: each for key, each in self.failures.items() if self.get(key, None)}
        self._list()

    def clear(self) -> None:
        """Forget the rows of an instance that ends, and leave those that are due to the poller."""
        if self.queues is not None:
            self.queues.close()
        if self.inbox is not None:
            self.inbox.cancel()
            self.inbox = None
        for entry in [each for rows in self._rows.values() for each in rows.values()]:
            entry.halt()
        if self._deleted:
            self.write({})
        for rows in self._rows.values():
            for entry in rows.values():
                _disarm(entry)
        if self.has_due(0.0):
            self.persistence.rewind(self.name.type_name)
        self._rows = {}
        self._list()

    def _list(self) -> None:
        """Be listed for metrics and for a leave, except with nothing but healthy reminders."""
        if len(self._rows) > (b"" in self._rows) or (self._rows and self.failures):
            self.persistence.working[self] = None
        else:
            self.persistence.working.pop(self, None)

    # Changes

    def stage(self, transaction: Transaction, key: bytes, entry: WorkItem | None) -> None:
        """Add a row or a deletion to a handler's transaction. Raises `PersistError`."""
        transaction.reserve(len(key) + (0 if entry is None else len(entry.data)))
        if transaction.work_changes is None:
            transaction.work_changes = {}
        transaction.work_changes[key] = entry

    def write(
        self, changes: dict[bytes, WorkItem | None], then: Callable[[], None] | None = None
    ) -> None:
        """Commit changes that belong to no message, and call back once they are durable."""
        transaction = self._own_transaction(changes)
        if then is not None:
            transaction.emit(then)
        self.writer.submit(transaction)

    def _own_transaction(self, changes: dict[bytes, WorkItem | None]) -> Transaction:
        transaction = Transaction(self.cell)
        transaction.work_changes = changes
        transaction.size = sum(len(each.data if each else key) for key, each in changes.items())
        self.commit(transaction)
        return transaction

    def delete_soon(self, entry: WorkItem) -> None:
        """Forget a row whose repetition is harmless, and let a later commit delete it."""
        rows = self._rows[entry.PREFIX]
        del rows[entry.key]
        self.failures.pop(entry.key, None)
        _disarm(entry)
        if not rows:
            del self._rows[entry.PREFIX]
            self._list()
        if self._deleted is None:
            self._deleted = []
            self.cell.runtime.loop.call_later(DELETE_AFTER_S, self._delete)
        self._deleted.append(entry.key)

    def _delete(self) -> None:
        if not self._deleted:
            self._deleted = None
        elif self.writer.is_awaited:  # more commits would keep the next message waiting
            self.cell.runtime.loop.call_later(DELETE_AFTER_S, self._delete)
        else:
            self.write({})
            self._deleted = None

    def commit(self, transaction: Transaction) -> None:
        """Apply the changes of a handler that has returned, and put them into stored form."""
        now = self.now()
        # The entity's shard is the remainder of this hash, whatever the number of shards.
        shard = zlib.crc32(self.name.entity_id)
        stored = transaction.work_rows = dict[bytes, Reminder | None]()
        if self._deleted:
            stored.update(dict.fromkeys(self._deleted))
            transaction.size += len(self._deleted)
            self._deleted.clear()
        for key, entry in (transaction.work_changes or {}).items():
            prefix = prefix_of(key)
            rows = self._rows.setdefault(prefix, {})
            old, stored[key] = rows.pop(key, None), None
            if old is not None and old is not entry:
                self.failures.pop(key, None)
                _disarm(old)
                old.removed(transaction)
            if entry is not None:
                delay_s = min(max(0.0, entry.due - now), DELAY_MAX_S)
                stored[key] = Reminder(entry.kind, entry.data, delay_s, shard)
                rows[key] = entry
                if old is not entry:
                    entry.added(transaction)
            elif not rows:
                del self._rows[prefix]
        self._list()

    # Attempts

    def arm(self, entry: WorkItem) -> None:
        """Make an attempt when the row is due and its backoff is over."""
        _disarm(entry)
        failure, loop = self.failures.get(entry.key), self.cell.runtime.loop
        due = entry.due if failure is None else max(entry.due, failure.retry_at)
        delay_s = max(0.0, due - loop.time())
        if delay_s > _TIMER_MAX_S:
            entry.timer = loop.call_later(_TIMER_MAX_S, self.arm, entry)
        else:
            entry.timer = loop.call_later(delay_s, self._attempt, entry)

    def _attempt(self, entry: WorkItem) -> None:
        if entry.counts is None:
            self._attempts.look_up(entry.key, functools.partial(self._looked_up, entry))
        else:
            transaction = Transaction(self.cell)
            self.begin_attempt(entry, transaction)
            self.writer.submit(transaction)

    def _looked_up(self, entry: WorkItem, counts: Counts, is_new: bool) -> None:
        if entry.is_current:
            entry.counts = counts
            if is_new and entry.is_suspect:
                self.postpone(entry)
            else:
                self._attempt(entry)

    def begin_attempt(self, entry: WorkItem, transaction: Transaction) -> None:
        """Fire a row once the transaction, with the record of this attempt, is durable."""
        self.record(transaction, entry, is_running=True)
        transaction.emit(entry.fire)

    def record(self, transaction: Transaction, entry: WorkItem, *, is_running: bool) -> None:
        """Store a row's counts, and whether this member is making an attempt."""
        entry.has_record = is_running
        self._attempts.write(transaction, entry.key, entry.counts or Counts(), is_running)

    def watch(self, entry: WorkItem) -> None:
        """Notice an erasure by another process during an attempt, which may never commit."""

        def again() -> None:
            if entry.timer is timer and entry.is_current:
                self.watch(entry)

        loop = self.cell.runtime.loop
        timer = entry.timer = loop.call_later(WATCH_S, self._attempts.confirm, entry.key, again)

    def end_attempt(self, entry: WorkItem, counts: Counts) -> None:
        """Record that an attempt has ended and the row stays."""
        if entry.has_record:
            entry.counts, transaction = counts, Transaction(self.cell)
            self.record(transaction, entry, is_running=False)
            self.writer.submit(transaction)

    def failed(self, entry: WorkItem, error: str, *, waited_s: float = 0.0) -> None:
        """Try a row again after a backoff, of which `waited_s` have passed."""
        failure = self.failures.get(entry.key)
        times = 0 if failure is None else failure.times
        retry_at = self.now() + doubled_s(BACKOFF_S, times, BACKOFF_MAX_S) - waited_s
        self.failures[entry.key] = Failure(times + 1, retry_at, error)
        self._list()
        if entry.is_current:
            entry.halt()
            self.arm(entry)

    def postpone(self, entry: WorkItem) -> None:
        """Move a row's due time in the journal, so that the wait survives this instance."""
        assert entry.counts is not None
        lost, runtime = entry.counts.lost, self.cell.runtime
        delay_s = doubled_s(POSTPONED_S, lost - entry.HOSTS_LOST_MAX, POSTPONED_MAX_S)
        entry.due = self.now() + delay_s
        self.failures[entry.key] = Failure(lost, entry.due, f"postponed: it lost {lost} members")
        transaction = self._own_transaction({entry.key: entry})
        self.record(transaction, entry, is_running=False)
        self.writer.submit(transaction)
        self.arm(entry)
        runtime.count("journal: reminders postponed")
        runtime.log(
            f"{entry.WHAT} is postponed, because the members that delivered it were lost; check "
            f"whether its handler blocks the event loop or ends the process",
            str(self.name),
            level=logging.ERROR,
            key=entry.label,
            type=entry.kind.name,
            members_lost=lost,
            delay_s=delay_s,
        )


def _disarm(entry: WorkItem) -> None:
    if entry.timer is not None:
        entry.timer.cancel()


@dataclass(slots=True, eq=False)
class MessageEntry(WorkItem):
    """A row whose message is delivered to the actor until one delivery commits."""

    def content(self) -> object:
        """Return its message. Raises `MessageError`."""
        raise NotImplementedError

    def following(self) -> WorkItem | None:
        """Return the row that replaces this one once it has been delivered."""
        return None

    def open(self) -> object:
        """See `StoredMessage`."""
        return self.content() if self.is_current else None

    def begin(self, transaction: Transaction) -> None:
        """See `StoredMessage`."""
        self.work.stage(transaction, self.key, self.following())

    def put_back(self, transaction: Transaction | None, why: str) -> None:
        """See `StoredMessage`."""
        if transaction is not None and transaction.work_changes is not None:
            transaction.work_changes.pop(self.key, None)
        self.work.failed(self, why)
