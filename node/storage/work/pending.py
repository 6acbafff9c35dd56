"""Work that a commit stores and a host must finish: reminders, jobs and outbox entries.

All are rows of the journal's reminders table. A running actor has a copy of its rows in a
`PendingWork`, which applies the changes of its commits, and drives each row through the life cycle
of `life_cycle.py`. A subclass of `WorkItem` says what a row does.

An actor may have very many reminders. So they share one timer, and whatever must visit them all
does that in slices, between which the event loop runs.
"""

import asyncio
import functools
import logging
import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import chain, islice
from math import inf
from typing import Any, ClassVar, Protocol

from node.actors.cell import Cell
from node.actors.gating.authority import ALWAYS
from node.actors.supervision import describe
from node.errors import MessageError
from node.journal.store import DELAY_MAX_S, Hold, Kind, Name, Reminder, RowKind
from node.storage.commits.client import JournalClient
from node.storage.commits.transaction import StoredMessage, Transaction
from node.storage.commits.writer import StreamWriter
from node.storage.stop_marks import stop_in
from node.storage.work import withholding
from node.storage.work.alarms import UNDER_WAY_MAX, Alarms
from node.storage.work.attempts import Attempts, Record, read_record
from node.storage.work.blocks import Block
from node.storage.work.inbox import Inbox
from node.storage.work.life_cycle import NEW, Phase, Rules, Status
from node.storage.work.row_index import RowIndex, reminder_size
from node.storage.work.tables import WorkTables

KEY_MAX = 256
DELETE_AFTER_S = 0.25  # unless a commit that changes other rows comes sooner
SLICE = 1000  # rows
WATCH_S = 10.0
AFTER_HOLD_S = 0.05  # a timer that rang early would release only some, out of order
_TIMER_MAX_S = 86_400.0  # a longer wait is made of several timers
_RULES = Rules()
_NO_ROWS: Mapping[bytes, WorkItem] = frozendict()
_NO_KEYS: Mapping[bytes, bool] = frozendict()
_NO_ALARMS = Alarms()


class Queues(Protocol):
    """The outbox of an instance. `OutboxQueues` implements and documents it."""

    sending: int

    def close(self, *, comes_back: bool) -> None: ...


def encode_key(key: str, what: str = "reminder", noun: str = "key") -> bytes:
    """Validate the key of a reminder or job, and return it in UTF-8."""
    if not isinstance(key, str):
        raise TypeError(f"invalid {what} {noun} {key!r:.80}: expected a string")
    if not 0 < len(key) <= KEY_MAX:
        raise ValueError(f"invalid {what} {noun} {key!r:.80}: expected 1 to {KEY_MAX} characters")
    return key.encode("utf-8", "surrogatepass")


def prefix_of(key: bytes) -> bytes:
    """Return the part of a row's key that tells its kind. No UTF-8 string starts with 0xff."""
    return key[:2] if key[:1] == b"\xff" else b""


@dataclass(slots=True, eq=False)
class WorkItem(StoredMessage):
    """One row. It is also the mailbox item that delivers it. `due` is in loop time."""

    PREFIX: ClassVar[bytes]
    WHAT: ClassVar[str]

    work: PendingWork
    key: bytes
    kind: Kind
    data: bytes
    due: float
    status: Status = field(default=NEW, kw_only=True)
    is_known: bool = field(default=True, kw_only=True)  # `status` is not behind the stored record
    is_withheld: bool = field(default=False, kw_only=True)  # until `PendingWork.release`
    is_cleared: bool = field(default=False, kw_only=True)  # the row did not crash its host
    retry_at: float = field(default=0.0, kw_only=True)  # the end of a backoff
    block: Block | None = field(default=None, kw_only=True)  # see `blocks.py`
    timer: asyncio.TimerHandle | None = field(default=None, kw_only=True)  # not of a reminder
    turn: object = field(default=None, kw_only=True)  # its place in the queue of `Turns`

    @property
    def label(self) -> str:
        """The user's key for the row, or the recipient's path, as logs and operators see it."""
        raise NotImplementedError

    @property
    def group(self) -> bytes:
        """The prefix under which `PendingWork.count` counts the row."""
        return prefix_of(self.key)

    @property
    def user_key(self) -> bytes | None:
        """The user's key of the job that the row belongs to, by which `PendingWork.named` finds
        it. It must not change."""
        return None

    @property
    def row_kind(self) -> RowKind:
        """The row's prefix and message class. Due rows of one kind share a queue."""
        return RowKind(prefix_of(self.key), self.kind.name)

    @property
    def rules(self) -> Rules:
        """The limits on the row's attempts, and the delays between them."""
        return _RULES

    @property
    def is_exclusive(self) -> bool:
        """Whether the row's attempts must not overlap with those of another instance."""
        return False

    @property
    def is_current(self) -> bool:
        """Whether the row has not been replaced or deleted, and its instance has not ended."""
        return self.work._rows.get(prefix_of(self.key), _NO_ROWS).get(self.key) is self

    @property
    def has_record(self) -> bool:
        """Whether this member has recorded an attempt that has not ended.

        The record of a job that waits for a thread says that it is still due.
        """
        return self.status.phase is Phase.RUNNING

    @property
    def next_at(self) -> float:
        """The loop time of the row's next attempt: its due time, or the end of its backoff."""
        return max(self.due, self.retry_at)

    @property
    def has_timer(self) -> bool:
        """Whether the row was ever armed. One that waits behind another row was not."""
        return self.timer is not None

    @property
    def is_starting(self) -> bool:
        """Whether the row is about to begin an attempt if due, which keeps its entity in memory."""
        is_armed = self.has_timer or not self.is_known
        return is_armed and self.status.phase not in (Phase.RUNNING, Phase.PARKED)

    @property
    def is_held(self) -> bool:
        """Whether `hold_timers_until` keeps the row from being attempted."""
        return False

    @property
    def awaits_operator(self) -> bool:
        """Whether the row stays parked, although this code can read it, until it is retried."""
        return False

    @property
    def may_rest(self) -> bool:
        """Whether the entity may passivate although this row is due and `is_starting`."""
        return False

    def may_begin(self) -> bool:
        """Return whether an attempt may begin now. If not, the row arms itself once one may."""
        return True

    def check(self) -> None:
        """Raise `MessageError` unless this code can read and run the row, which is then parked."""
        raise NotImplementedError

    @property
    def origin(self) -> bytes:
        return b"w" + self.key

    def holder(self, stream: int) -> Hold:
        return Hold(stream, self.key)

    def started(self) -> Status:
        """Return the status that the row has once its next attempt begins."""
        return self.status.started(self.rules)

    def added(self, transaction: Transaction | None) -> None:
        """React to the row being added by `transaction`, or loaded by a recovery if that is
        None."""
        self.work.arm(self)

    def removed(self, transaction: Transaction, successor: WorkItem | None) -> None:
        """React to the row being replaced with `successor`, or deleted if that is None."""

    def attempt_begins(self, transaction: Transaction) -> None:
        """Add what else this kind of row must store to the commit that records an attempt."""

    def withheld(self) -> None:
        """React to the row being due while this instance may not attempt it; see `withholding`."""

    def fire(self) -> None:
        """Start an attempt, whose record is durable."""
        self.work.cell.push(self)

    def halt(self) -> None:
        """End the attempt in progress, because the instance ends."""
        self.work.interrupted(self)

    def give_up(self, cause: BaseException | None) -> None:
        """End an item that has used its attempts. Without `cause`, the last one has not raised."""
        raise NotImplementedError


class PendingWork:
    """An actor's rows. It outlives the instances, so that a failing row keeps its backoff.

    The subclass in `node.jobs.actor_work` adds what only jobs need.
    """

    __slots__ = (
        "_alarms",
        "_attempts",
        "_deleted",
        "_hold_timer",
        "_index",
        "_ring_at",
        "_rows",
        "_timer",
        "_version",
        "declared_keys",
        "failing",
        "has_orphans",
        "has_seen_existence",
        "inbox",
        "mentioned",
        "name",
        "queues",
        "reminder_bytes",
        "runtime",
        "tables",
        "unclaimed",
        "writer",
    )

    def __init__(self, tables: WorkTables, name: Name, writer: StreamWriter) -> None:
        self.tables = tables
        self.name = name
        self.writer = writer
        self.runtime = writer.cell.runtime
        self.failing: dict[bytes, WorkItem] = {}  # the rows whose status has an error
        self.queues: Queues | None = None  # of the outbox, while it has entries
        self.inbox: Inbox | None = None  # created for the first post that the instance gets
        # These are the keys of the reminders that `pre_start` has set (True) or only read (False).
        self.mentioned = _NO_KEYS
        # These are the keys of the loaded schedules that no handler has set.
        self.unclaimed: list[bytes] | None = None
        self.declared_keys: tuple[bytes, ...] = ()  # of the loaded rows; see `declared.py`
        self.reminder_bytes = 0
        self.has_seen_existence = False  # `pre_start` has found `self.exists` true
        self.has_orphans = False
        self._attempts = Attempts(tables.member, writer)
        self._deleted: list[bytes] | None = None  # the keys that wait for a commit to delete them
        self._rows: dict[bytes, dict[bytes, WorkItem]] = {}  # by prefix and key; none is empty
        self._index: RowIndex | None = None  # of `_rows` but the reminders, once they were searched
        self._alarms = _NO_ALARMS  # until the instance has a reminder
        self._timer: asyncio.TimerHandle | None = None  # of the first alarm
        self._ring_at = inf  # the time of that timer
        self._hold_timer: asyncio.TimerHandle | None = None  # for the end of a hold on timers
        self._version = 0  # grows with each change of `_rows`

    def __iter__(self) -> Iterator[WorkItem]:
        return (entry for rows in self._rows.values() for entry in rows.values())

    def others(self) -> Iterator[WorkItem]:
        """Iterate over the rows that are not reminders."""
        return (entry for prefix, rows in self._rows.items() if prefix for entry in rows.values())

    def _reminders(self, *keys: Iterable[bytes]) -> Iterator[WorkItem]:
        return map(self.rows(b"").__getitem__, chain(*keys))

    def _near(self, time: float) -> Iterator[WorkItem]:
        """Iterate over all rows except the reminders that only wait for a later time."""
        alarms = self._alarms
        keys = alarms.under_way, alarms.until(time), alarms.delayed, alarms.withheld
        return chain(self.others(), self._reminders(*keys))

    def next_due(self) -> tuple[list[WorkItem], bool]:
        """Return the due rows that may begin now, and whether more reminders wait behind them."""
        now = self.now()
        alarms = self._alarms
        keys = chain(alarms.under_way, alarms.until(now), alarms.delayed, alarms.withheld)
        first = self._reminders(dict.fromkeys(islice(keys, UNDER_WAY_MAX)))
        rows = [each for each in chain(self.others(), first) if each.due <= now]
        return rows, next(keys, None) is not None

    @property
    def cell(self) -> Cell:
        """The cell of the actor that owns the rows."""
        return self.writer.cell

    @property
    def client(self) -> JournalClient:
        """The member's connection to the journal."""
        return self.tables.member.client

    def now(self) -> float:
        """Return the loop's time."""
        return self.runtime.loop.time()

    def rows(self, prefix: bytes) -> Mapping[bytes, WorkItem]:
        """Return the rows of one kind by key, oldest first."""
        return self._rows.get(prefix, _NO_ROWS)

    def get(self, key: bytes, transaction: Transaction | None) -> WorkItem | None:
        """Return the row under `key`, as it will be after the transaction."""
        if transaction is not None and transaction.work_changes and key in transaction.work_changes:
            changed: WorkItem | None = transaction.work_changes[key]
            return changed
        return self.rows(prefix_of(key)).get(key)

    def named(self, name: bytes, transaction: Transaction | None) -> list[WorkItem]:
        """Return the rows with this `user_key`, as they will be after the transaction."""
        keys = self._stored_index().keys.get(name, ()) if self._rows else ()
        if transaction is not None and transaction.work_changes:
            keys += self._staged_index(transaction).keys.get(name, ())
        if not keys:
            return []
        rows = (self.get(key, transaction) for key in dict.fromkeys(keys))
        return [row for row in rows if row is not None and row.user_key == name]

    def count(self, transaction: Transaction, *groups: bytes) -> int:
        """Return the number of rows in these groups after the transaction."""
        indexes = [self._stored_index()] if self._rows else []
        if transaction.work_changes:
            indexes.append(self._current_staged_index(transaction))
        reminders = len(self.rows(b"")) if b"" in groups else 0
        return reminders + sum(index.counts.get(group, 0) for index in indexes for group in groups)

    def reminder_bytes_after(self, transaction: Transaction) -> int:
        """Return the size of the reminders after the transaction."""
        return self.reminder_bytes + self._current_staged_index(transaction).reminder_bytes

    def mention(self, key: bytes, *, is_set: bool) -> None:
        """Note that `pre_start` has set a reminder, or has read it."""
        if self.mentioned is _NO_KEYS:
            self.mentioned = {}
        assert isinstance(self.mentioned, dict)
        self.mentioned[key] = is_set or self.mentioned.get(key, False)

    def _current_staged_index(self, transaction: Transaction) -> RowIndex:
        if self._staged_index(transaction).version != self._version:
            transaction.work_index = None  # rows have changed while the handler awaited
        return self._staged_index(transaction)

    def _stored_index(self) -> RowIndex:
        if self._index is None:
            self._index = RowIndex()
            for entry in self.others():
                self._index.replace(None, entry)
        return self._index

    def _staged_index(self, transaction: Transaction) -> RowIndex:
        index: RowIndex | None = transaction.work_index
        if index is None:
            index = transaction.work_index = RowIndex(self._version)
            for key, entry in (transaction.work_changes or {}).items():
                index.replace(self.get(key, None), entry)
        return index

    def _note_change(self, old: WorkItem | None, new: WorkItem | None) -> None:
        self._version += 1
        if (row := old or new) is None:
            return
        if not prefix_of(row.key):
            self.reminder_bytes += reminder_size(new) - reminder_size(old)
        elif self._index is not None:
            self._index.replace(old, new)

    def has_due(self, within_s: float) -> bool:
        """Return whether any row is due now or within `within_s`."""
        soon = self.now() + within_s
        return bool(self._deleted) or any(entry.due <= soon for entry in self._near(soon))

    @property
    def is_starting(self) -> bool:
        """Whether a due row is about to begin an attempt, which a passivation would put off."""
        now = self.now()
        alarms = self._alarms
        # An idle actor is checked often, and most have nothing but a reminder for later.
        if len(self._rows) == (b"" in self._rows) and alarms.next_at > now and not alarms.under_way:
            return False
        return any(
            entry.next_at <= now and entry.is_starting and not (entry.is_withheld or entry.may_rest)
            for entry in chain(self.others(), self._reminders(alarms.until(now), alarms.under_way))
        )

    # Instances

    def load_reminders(self, entries: Sequence[WorkItem]) -> None:
        """Take over a slice of the reminders that a recovery has read. None rings before `load`."""
        self._ring_at = -inf
        for entry in entries:
            self._adopt(entry)
            self.arm(entry)

    def _adopt(self, entry: WorkItem) -> None:
        entry.is_known = False
        self._note_change(self.get(entry.key, None), entry)
        self._rows.setdefault(prefix_of(entry.key), {})[entry.key] = entry
        old = self.failing.pop(entry.key, None)
        if old is not None and old.status.phase is Phase.BACKING_OFF and old.data == entry.data:
            entry.retry_at = old.retry_at
            self._set_status(entry, old.status)
        # The other reminders of a large actor are decoded, and perhaps parked, once they are due.
        is_checked = prefix_of(entry.key) or len(self.rows(b"")) <= SLICE
        if is_checked and (why := _why_unreadable(entry)):
            self._set_status(entry, self._parked(entry, why))

    def load(self, entries: list[WorkItem]) -> None:
        """Take over the other rows of a recovery, after its reminders, and begin to work."""
        for entry in entries:
            self._adopt(entry)
        self.failing = {key: each for key, each in self.failing.items() if each.is_current}
        # The keys of jobs and outbox entries decide their order.
        for entry in sorted(entries, key=lambda e: e.key):
            entry.added(None)
        self._stop_timer()
        self._set_timer()
        self._update_working()
        # The due time of a job or outbox row moves only for a stored wait, which should be shown.
        now = self.now()
        waits = [e for e in entries if e.due > now and not e.is_known]
        if waits := [each for each in waits if each.timer and not each.status.error]:
            self.look_up(waits)

    def clear(self, *, comes_back: bool) -> None:
        """Forget the rows of an instance that ends, and leave those that are due to the poller."""
        if self.queues is not None:
            self.queues.close(comes_back=comes_back)
        if self.inbox is not None:
            self.inbox.cancel()
            self.inbox = None
        self._halt()
        if self._deleted:
            self.write({})
        # The poller's regular scan finds a kind of reminder that is not among the next ones.
        for entry in self.next_due()[0]:
            self.tables.poller.rewind(self.name.type_name, entry.row_kind)
        for entry in self.others():
            _disarm(entry)
        self._drop_reminders()
        self._rows = {}
        self._index = None
        self._version += 1
        self.mentioned = _NO_KEYS
        self.has_seen_existence = False
        self.has_orphans = False
        self._update_working()

    def _halt(self) -> None:
        """End all that is in progress, while the rows are still known."""
        alarms = self._alarms
        # Only a reminder that is under way or backs off has anything to record.
        for entry in [*self._reminders(alarms.under_way, alarms.delayed), *self.others()]:
            entry.halt()

    def erase_reminders(self) -> None:
        """Forget all reminders at once, because a commit deletes them as one range."""
        self._drop_reminders()
        self.failing = {key: each for key, each in self.failing.items() if prefix_of(key)}
        self._update_working()

    def _drop_reminders(self) -> None:
        self._stop_timer()
        if self._hold_timer is not None:
            self._hold_timer.cancel()
            self._hold_timer = None
        rows = self._rows.pop(b"", {})
        if len(rows) > SLICE:
            self._free(rows, self._alarms)
        self._alarms = _NO_ALARMS
        self._version += 1
        self.reminder_bytes = 0
        self.unclaimed = None
        self.declared_keys = ()

    def _free(self, rows: dict[bytes, WorkItem], alarms: Alarms) -> None:
        """Release dropped reminders in slices, because even that would block the loop."""
        for _ in range(min(SLICE, len(rows))):
            alarms.remove(rows.popitem()[0])
        if rows:
            self.runtime.loop.call_soon(
                self._free, rows, alarms, context=self.runtime.context.copy()
            )

    def note_orphan(self) -> None:
        """Have searches look at this instance, because its start has found an orphaned schedule."""
        self.has_orphans = True
        self._update_working()

    def _update_working(self) -> None:
        """Keep this actor in the member's `working` while it has more than healthy reminders."""
        has_trouble = self.failing or self.has_orphans
        if len(self._rows) > (b"" in self._rows) or (self._rows and has_trouble):
            self.tables.working[self] = None
        else:
            self.tables.working.pop(self, None)

    # Changes

    def stage(self, transaction: Transaction, key: bytes, entry: WorkItem | None) -> None:
        """Add a row or a deletion to a handler's transaction. Raises `PersistError`."""
        transaction.reserve(len(key) + (0 if entry is None else len(entry.data)))
        self.stage_uncounted(transaction, key, entry)

    def stage_uncounted(self, transaction: Transaction, key: bytes, entry: WorkItem | None) -> None:
        """Like `stage`, but the row does not count towards the size of the commit."""
        if transaction.work_changes is None:
            transaction.work_changes = {}
        if transaction.work_index is not None:
            transaction.work_index.replace(self.get(key, transaction), entry)
        transaction.work_changes[key] = entry

    def write(
        self, changes: dict[bytes, WorkItem | None], then: Callable[[], None] | None = None
    ) -> None:
        """Commit changes that belong to no message, and call back once they are durable."""
        transaction = self._own_transaction(changes)
        if then is not None:
            transaction.emit(then)
        self.writer.submit(transaction)
        if None in changes.values():
            self._recheck_waits(None)

    def consume(self, entry: WorkItem) -> None:
        """Delete a row between two messages. The waits that this satisfies end in that commit."""
        transaction = self._own_transaction({entry.key: None})
        self._recheck_waits(transaction)
        self.writer.submit(transaction)

    def _recheck_waits(self, transaction: Transaction | None) -> None:
        """Let whatever waits for a change know that the runtime has deleted some rows."""

    def _own_transaction(self, changes: dict[bytes, WorkItem | None]) -> Transaction:
        """Apply changes that belong to no message, and return their transaction to submit."""
        transaction = Transaction(self.cell)
        transaction.work_changes = changes
        transaction.size = sum(len(each.data if each else key) for key, each in changes.items())
        self.commit(transaction)
        return transaction

    def delete_soon(self, entry: WorkItem) -> None:
        """Forget a row whose repetition is harmless, and let a later commit delete it."""
        rows = self._rows[entry.PREFIX]
        self._note_change(rows.pop(entry.key), None)
        self.failing.pop(entry.key, None)
        _disarm(entry)
        if not rows:
            del self._rows[entry.PREFIX]
            self._update_working()
        if self._deleted is None:
            self._deleted = []
            self.runtime.loop.call_later(DELETE_AFTER_S, self._flush_deletions)
        self._deleted.append(entry.key)
        self._recheck_waits(None)

    def _flush_deletions(self) -> None:
        if not self._deleted:
            self._deleted = None
        elif self.writer.is_awaited:  # more commits would keep the next message waiting
            self.runtime.loop.call_later(DELETE_AFTER_S, self._flush_deletions)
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
            old = rows.pop(key, None)
            self._note_change(old, None)
            stored[key] = None
            if old is not None and old is not entry:
                self.failing.pop(key, None)
                _disarm(old)
                if not prefix:
                    self._alarms.remove(key)
                old.removed(transaction, entry)
            if entry is not None:
                delay_s = min(max(0.0, entry.due - now), DELAY_MAX_S)
                stored[key] = Reminder(entry.kind, entry.data, delay_s, shard)
                rows[key] = entry
                self._note_change(None, entry)
                if old is not entry:
                    if entry.status.error:
                        self.failing[key] = entry
                    entry.added(transaction)
            elif not rows:
                del self._rows[prefix]
        if not self._rows:
            self._index = None
        self._set_timer()
        self._update_working()

    def make_due(self, entry: WorkItem, transaction: Transaction) -> None:
        """Store a row as due now, in a transaction that `commit` is applying, or never will."""
        if transaction.work_rows is None:
            transaction.work_rows = {}
        entry.due = self.now()
        shard = zlib.crc32(self.name.entity_id)
        transaction.work_rows[entry.key] = Reminder(entry.kind, entry.data, 0.0, shard)

    # The life cycle

    def arm(self, entry: WorkItem) -> None:
        """Set the row's timer, so that it is attempted once it is due and its backoff is over."""
        _disarm(entry)
        entry.is_withheld = False
        if not prefix_of(entry.key):
            self._arm_reminder(entry)
            return
        loop = self.runtime.loop
        delay_s = max(0.0, entry.next_at - loop.time())
        if delay_s > _TIMER_MAX_S:
            entry.timer = loop.call_later(_TIMER_MAX_S, self.arm, entry)
        else:
            entry.timer = loop.call_later(delay_s, self._wait_for_turn, entry)

    def _arm_reminder(self, entry: WorkItem) -> None:
        if not entry.is_current:
            return
        if self._alarms is _NO_ALARMS:
            self._alarms = Alarms()
        self._alarms.arm(entry.key, entry.next_at, is_delayed=entry.retry_at > entry.due)
        self._set_timer()

    def _take(self, entry: WorkItem) -> None:
        """Take a row off its timer, because something else leads to its next attempt."""
        _disarm(entry)
        if not prefix_of(entry.key) and entry.is_current:
            self._alarms.take(entry.key)

    def _set_timer(self) -> None:
        """Let the reminders' timer ring by the first alarm. To ring early is harmless."""
        alarms = self._alarms
        at = alarms.next_at
        if at == inf and self._timer is not None:
            self._stop_timer()
        if at >= self._ring_at or not alarms.room:
            return
        self._stop_timer()
        now = self.now()
        self._ring_at = min(at, now + _TIMER_MAX_S)
        context = self.runtime.context.copy()  # not that of the handler that has set one of them
        delay_s = max(0.0, self._ring_at - now)
        self._timer = self.runtime.loop.call_later(delay_s, self._ring, context=context)

    def _stop_timer(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = None
        self._ring_at = inf

    def _ring(self) -> None:
        """Queue the due reminders for their turns, as far as there is room."""
        until = max(self.now(), self._ring_at)  # the loop's clock is coarser than an alarm
        self._stop_timer()
        alarms = self._alarms
        due = list(self._reminders(islice(alarms.until(until), alarms.room)))
        for entry in due:
            alarms.take(entry.key)
        for entry in due:
            self._wait_for_turn(entry)
        self._set_timer()

    def hurry(self, entry: WorkItem) -> None:
        """Make an attempt now, because callers wait for it: after no backoff, and out of turn."""
        self._take(entry)
        entry.retry_at = 0.0
        self._become_due(entry)

    def withholds(self, entry: WorkItem) -> bool:
        """Set and return `is_withheld`: whether a hold on timers or `withholding` delays a row."""
        if self.runtime.dry_run is not None:
            entry.is_withheld = True
        elif entry.is_held:
            entry.is_withheld = True
            if self._hold_timer is None:
                held_s = min(self.runtime.held_s() + AFTER_HOLD_S, _TIMER_MAX_S)
                self._hold_timer = self.runtime.loop.call_later(held_s, self._end_hold)
        else:
            due = inf if entry.is_cleared else entry.due
            entry.is_withheld = self.writer.has_stand_ins and withholding.is_withheld(
                self.writer, due, self.release, is_exclusive=entry.is_exclusive
            )
        if entry.is_withheld:
            self._withhold(entry)
        return entry.is_withheld

    def _withhold(self, entry: WorkItem) -> None:
        entry.is_withheld = True
        if not prefix_of(entry.key) and entry.is_current:
            self._alarms.withhold(entry.key)
            self._set_timer()

    def _end_hold(self) -> None:
        self._hold_timer = None
        self.release()

    def release(self) -> None:
        """Arm the withheld rows again, because this instance may now be allowed to attempt them."""
        withheld = (each for each in self.others() if each.is_withheld)
        for entry in sorted(withheld, key=lambda e: e.next_at):
            self.arm(entry)
        self._release_reminders(iter([*self._alarms.withheld]))

    def _release_reminders(self, keys: Iterator[bytes]) -> None:
        """They were withheld in order of time, so an earlier slice has the earlier ones."""
        first = list(islice(keys, SLICE))
        for entry in self._reminders([key for key in first if key in self._alarms.withheld]):
            self.arm(entry)
        if len(first) == SLICE:
            self.runtime.loop.call_soon(self._release_reminders, keys)

    def _wait_for_turn(self, entry: WorkItem) -> None:
        """Queue a row whose timer has expired behind the member's other due work of its kind."""
        turn = entry.turn = object()

        def begin() -> None:
            if entry.turn is turn and entry.is_current:
                self._become_due(entry)

        def is_done(is_slow: bool) -> bool:
            if is_slow or entry.is_held or not entry.is_current:
                return True
            cell = self.cell
            has_turn = bool(cell.mailbox) and cell.current is None
            is_queued = has_turn or cell.runtime.resumptions.has(cell)
            return entry.is_known and self.writer.is_settled and not is_queued

        self.tables.turns.take(self.name, entry.row_kind, begin, is_done)

    def _become_due(self, entry: WorkItem) -> None:
        """Attempt a row whose turn has come, unless it is withheld or its record must be read."""
        if self.withholds(entry):
            entry.withheld()
        elif not entry.is_known:
            self.look_up([entry])
        elif entry.status is NEW:  # this code has made it
            self._begin(entry)
        else:
            self._begin_or_park(entry)

    def look_up(self, entries: Sequence[WorkItem]) -> asyncio.Future[list[Any]]:
        """Read the records of loaded rows, and then start those that are due."""
        for entry in entries:
            self._take(entry)
        lookup = self._attempts.look_up([entry.key for entry in entries])
        lookup.add_done_callback(functools.partial(self._apply_records, entries))
        return lookup

    def _apply_records(
        self, entries: Sequence[WorkItem], lookup: asyncio.Future[list[Any]]
    ) -> None:
        if lookup.cancelled():
            return
        for entry, found in zip(entries, lookup.result(), strict=True):
            if entry.is_current and not entry.is_known:
                entry.is_known = True
                self._resume(entry, read_record(found))

    def _resume(self, entry: WorkItem, record: Record) -> None:
        """Adopt an earlier instance's record, count its member if lost, and schedule the row."""
        status = record.status
        is_lost = functools.partial(withholding.counts_as_lost, self.tables.member, self.writer)
        # Without downing, the two sides of a partition take each other for lost, in turns.
        # So do members that a row blocks in turns, and each of those knows that it is the cause.
        self._set_status(entry, status)  # the status has the origin of a reminder
        may_acquit = status.lost and entry.origin not in self.tables.blockers
        if may_acquit and status.blamed and not is_lost(status.blamed):
            status = status.acquitted()
        if status.phase is Phase.RUNNING:
            status = status.interrupted()
        self._set_status(entry, status)
        was_lost = bool(record.uid) and is_lost(record.uid)
        is_suspect = was_lost and not withholding.may_blame(
            self.writer, status, entry.rules, record.uid
        )
        if is_suspect or self.withholds(entry):
            self._withhold(entry)
            entry.is_known = False  # its record has yet to be judged
        elif was_lost:
            self.lost(entry, record.uid)
        elif entry.next_at > self.now():
            self.arm(entry)
        else:
            self._begin_or_park(entry)

    def _begin_or_park(self, entry: WorkItem) -> None:
        if why := _why_unreadable(entry):
            self.park(entry, why)
        else:
            self._begin(entry)

    def _begin(self, entry: WorkItem) -> None:
        """Begin an attempt with a commit of its own, if the row `may_begin`."""
        self._set_status(entry, entry.status.due())
        if not entry.may_begin():
            return
        transaction = Transaction(self.cell)
        self.begin_attempt(entry, transaction)
        self.writer.submit(transaction)

    def begin_attempt(self, entry: WorkItem, transaction: Transaction) -> None:
        """Fire a row once the transaction, with the record of this attempt, is durable."""
        entry.block = None
        self._set_status(entry, entry.started())
        self.record(transaction, entry)
        entry.attempt_begins(transaction)
        transaction.emit(entry.fire)

    def record(self, transaction: Transaction, entry: WorkItem) -> None:
        """Store a row's status, and whether this member is making an attempt."""
        self._attempts.write(transaction, entry.key, entry.status)

    def record_as_due(self, transaction: Transaction, entry: WorkItem) -> None:
        """Store a row whose attempt has yet to run its code, so that a crash uses no attempt."""
        self._attempts.write(transaction, entry.key, entry.status.interrupted())

    def watch(self, entry: WorkItem) -> None:
        """Check periodically during an attempt that no other process has erased the actor."""

        def again() -> None:
            if entry.timer is timer and entry.is_current:
                self.watch(entry)

        loop = self.runtime.loop
        timer = entry.timer = loop.call_later(WATCH_S, self._attempts.confirm, entry.key, again)

    def progressed(self, entry: WorkItem, transaction: Transaction, status: Status) -> None:
        """Store the status of a running attempt with a commit of its progress."""
        if status != entry.status:
            self._set_status(entry, status)
            self.record(transaction, entry)

    def rest(self, entry: WorkItem, *, keeps_failures: bool) -> None:
        """Store and arm a resting job's row with its new due time, and without a running
        attempt."""
        entry.is_known |= not keeps_failures
        self._set_status(entry, entry.status.rested(keeps_failures=keeps_failures))
        transaction = self._own_transaction({entry.key: entry})
        if entry.is_known:
            self.record(transaction, entry)
        self.writer.submit(transaction)
        self.arm(entry)

    def interrupted(self, entry: WorkItem) -> None:
        """Record that the row's attempt, if one is running, has ended without being counted."""
        if entry.has_record:
            self._store(entry, entry.status.interrupted())

    def failed(
        self,
        entry: WorkItem,
        error: str,
        *,
        cause: BaseException | None = None,
        waited_s: float = 0.0,
    ) -> None:
        """Try a row again after a backoff, of which `waited_s` have passed, or give it up."""
        if entry.is_current:
            runtime = self.runtime
            now, spread = runtime.wall_clock(), runtime.rng.random()
            status = entry.status.failed(entry.rules, error, now, spread)
            self._enter(entry, status._replace(wait_s=status.wait_s - waited_s), cause)

    def yield_to_jobs(self, entry: WorkItem) -> None:
        """Let a row whose failure restarts the actor wait for as long as it has been failing.

        The waits then double without a limit, so that any job fits between two attempts in the end.
        """
        if entry.status.phase is Phase.BACKING_OFF:
            failing_s = self.runtime.wall_clock() - entry.status.since
            entry.retry_at = max(entry.retry_at, self.now() + failing_s)

    def lost(self, entry: WorkItem, uid: int, count: int = 1) -> None:
        """Count the members lost during an attempt, and retry, postpone or give up the row."""
        runtime = self.runtime
        now, spread = runtime.wall_clock(), runtime.rng.random()
        status = entry.status.was_lost(entry.rules, uid, now, spread, count)
        self._enter(entry, status)
        if status.phase is Phase.BACKING_OFF:
            runtime.count("journal: reminders postponed")
            runtime.log(
                f"{entry.WHAT} is postponed, because the members that delivered it were lost; "
                f"check whether its handler or pre_start blocks the event loop or ends the process",
                str(self.name),
                level=logging.ERROR,
                key=entry.label,
                type=entry.kind.name,
                members_lost=status.lost,
                delay_s=status.wait_s,
            )

    def blocked(self, entry: WorkItem, why: str) -> None:
        """Store that a row's failed handler has blocked the event loop until the lease ended."""
        runtime = self.runtime
        status = entry.status.blocked(entry.rules, why, runtime.wall_clock())
        entry.retry_at = self.now() + status.wait_s
        self._store(entry, status)
        if status.is_postponed:
            runtime.count("journal: reminders postponed")
            runtime.log(
                f"{entry.WHAT} is postponed, because its handler blocks the event loop",
                str(self.name),
                level=logging.ERROR,
                key=entry.label,
                error=why,
                delay_s=status.wait_s,
            )

    def park(self, entry: WorkItem, why: str) -> None:
        """Keep a due row that this code cannot read or run, and check it from time to time."""
        self._enter(entry, self._parked(entry, why))

    def _parked(self, entry: WorkItem, why: str) -> Status:
        """Return a row's status as parked, and log that unless the row was parked already."""
        runtime = self.runtime
        if entry.status.phase is not Phase.PARKED:
            runtime.count("journal: work parked")
            text = "stored work is parked, because this code cannot read it"
            if entry.awaits_operator:
                text = (
                    "stored work is parked, because another attempt would repeat a step or go wrong"
                )
            runtime.log(text, self.cell.path, key=entry.label, type=entry.kind.name, error=why)
        return entry.status.parked(why, runtime.wall_clock())

    def _enter(self, entry: WorkItem, status: Status, cause: BaseException | None = None) -> None:
        """Set the status that follows an attempt, and give up, retry or back off as it says."""
        if status.phase is Phase.ENDED:
            self._set_status(entry, status)
            entry.give_up(cause)
        elif status.phase is Phase.DUE:
            self._set_status(entry, status)
            self._begin_or_park(entry)
        else:
            entry.retry_at = self.now() + status.wait_s
            self._store(entry, status)
            self.arm(entry)

    def _store(self, entry: WorkItem, status: Status) -> None:
        """Set and commit a row's status. A long backoff also moves the stored due time."""
        # Checking a parked row again must not cost a commit. The slices leave out `wait_s`.
        is_stored = status.phase is Phase.PARKED and status[:-1] == entry.status[:-1]
        self._set_status(entry, status)
        if is_stored:
            return
        if status.is_wait_stored(entry.rules):
            entry.due = entry.retry_at
            transaction = self._own_transaction({entry.key: entry})
            transaction.emit(functools.partial(self.tables.mark_failing, self.name))
        else:
            transaction = Transaction(self.cell)
        self.record(transaction, entry)
        self.writer.submit(transaction)

    def _set_status(self, entry: WorkItem, status: Status) -> None:
        entry.status = status
        if status.error:
            self.failing[entry.key] = entry
            self._update_working()
            if stop_in(status.error):
                self.tables.note_stop(self.name)
        elif entry.key in self.failing:
            del self.failing[entry.key]
            self._update_working()


def _why_unreadable(entry: WorkItem) -> str:
    try:
        entry.check()
    except MessageError as error:
        return describe(error)
    return ""


def _disarm(entry: WorkItem) -> None:
    entry.turn = None
    if entry.timer is not None:
        entry.timer.cancel()


@dataclass(slots=True, eq=False)
class MessageEntry(WorkItem):
    """A row whose message is delivered to the actor until one delivery commits."""

    EXTRA_BYTES: ClassVar[int] = 0  # by which its handler's commit may exceed the usual limit

    def content(self) -> object:
        """Decode and return the row's message. Raises `MessageError`."""
        raise NotImplementedError

    def check(self) -> None:
        """Raise `MessageError` unless the row's message can be decoded."""
        self.content()

    def following(self) -> WorkItem | None:
        """Return the row that replaces this one once it has been delivered."""
        return None

    def open(self) -> object:
        """Return the message to handle, or None if the row was replaced or has to be parked."""
        try:
            return self.content() if self.is_current else None
        except MessageError as error:
            self.work.park(self, describe(error))
            return None

    def begin(self, transaction: Transaction) -> None:
        """Delete the row, or store its next run, in the handler's commit."""
        transaction.limit += self.EXTRA_BYTES
        self.work.stage(transaction, self.key, self.following())

    def halt(self) -> None:
        """Count a block that has cost the lease, because the ordinary backoff ends with that."""
        authority = self.work.cell.authority or ALWAYS
        if self.block and authority._is_lease_lost and self.status.phase is Phase.BACKING_OFF:
            self.work.blocked(self, self.block.text)
        else:
            self.work.interrupted(self)

    def put_back(self, transaction: Transaction | None, why: str) -> None:
        if transaction is not None and transaction.work_changes is not None:
            transaction.work_changes.pop(self.key, None)
            transaction.work_index = None
        self.work.failed(self, why)
