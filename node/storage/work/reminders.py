"""Reminders: rows that deliver a message to their own actor, once or repeatedly.

An entity that is started for a due reminder runs `pre_start` first, which often sets that reminder
again. Whatever it sets, the due run still takes place. If it changes a cron schedule, the stored
run and its twin (see `schedules.py`) are one run.
"""

import asyncio
from dataclasses import dataclass
from datetime import datetime
from itertools import batched

from node.actors.calls.addressed import Addressed
from node.actors.parts import State
from node.errors import MessageError
from node.journal.store import DELAY_MAX_S, INTERVAL_MIN_S, Reminder
from node.serialization.domain_errors import DomainError
from node.serialization.messages import message_class
from node.storage.commits.transaction import Transaction
from node.storage.errors import PersistError, over_limit
from node.storage.formats import records
from node.storage.formats.declared_runs import DECLARED_RUN, DeclaredRun
from node.storage.formats.schedule_marks import Setter, setter_of, with_setter
from node.storage.work.begun import BegunEntry
from node.storage.work.life_cycle import NEW, POSTPONED_MAX_S, Phase, Status
from node.storage.work.pending import SLICE, MessageEntry, PendingWork, WorkItem
from node.storage.work.row_index import reminder_size
from node.storage.work.schedules import Schedule, stored_schedule

# These are the limits of a map, so that each of its entries may have a reminder.
REMINDERS_MAX = 250_000
BYTES_MAX = 128 << 20
CLOCK_CHECK_S = 10.0  # while a run waits for a late clock, which may be corrected at any time


@dataclass(slots=True, eq=False)
class ReminderEntry(MessageEntry):
    """One reminder. Its key is the user's."""

    PREFIX = b""
    WHAT = "a reminder"

    interval_s: float | None
    schedule: Schedule | None = None
    # What `pre_start` has set while this was due. It is not stored, because each start sets it.
    successor: ReminderEntry | None = None

    @classmethod
    def read(cls, work: PendingWork, key: bytes, row: Reminder, due: float) -> ReminderEntry:
        """Build the entry of a stored row. One without a readable timing fails its `check`."""
        try:
            interval_s, schedule = records.reminder_interval(row.data), stored_schedule(row.data)
        except MessageError:
            return cls(work, key, row.kind, row.data, due, None)
        return cls(work, key, row.kind, row.data, due, interval_s, schedule)

    def check(self) -> None:
        """Raise `MessageError` unless the message can be read and the time zone is known."""
        self.content()
        if (schedule := stored_schedule(self.data)) is not None:
            schedule.check()

    @property
    def label(self) -> str:
        if run := self.declared_run:
            return run.command.rpartition(".")[2]
        return self.key.decode(errors="replace")

    @property
    def has_timer(self) -> bool:
        return True

    @property
    def declared_run(self) -> DeclaredRun | None:
        """Its message, if it is the readable row of a declared schedule; see `declared.py`."""
        try:
            content = self.content() if self.kind.name == DECLARED_RUN else None
        except MessageError:
            return None
        return content if isinstance(content, DeclaredRun) else None

    @property
    def repeats(self) -> bool:
        """Whether the reminder was set with `every` or `cron`."""
        return self.interval_s is not None or bool(self.schedule and self.schedule.expression)

    @property
    def setter(self) -> Setter:
        """Which code has set the reminder, if it repeats."""
        return setter_of(self.kind)

    @property
    def is_due(self) -> bool:
        """Whether the time of its next run has come."""
        if self.schedule is not None and self.schedule.at <= self.work.runtime.wall_clock():
            return True  # also if it is postponed
        return self.status.is_postponed or self.due <= self.work.now()

    @property
    def is_held(self) -> bool:
        """Whether timers are held. A begun command's reminder is exempt: it blocks its actor."""
        row = self.work.get(BegunEntry.PREFIX, None)
        has_begun = isinstance(row, BegunEntry) and row.begun and row.begun.own_key == self.key
        return self.work.runtime.held_s() > 0 and not has_begun

    @property
    def is_deliverable(self) -> bool:
        """Whether this code can read its message, and has a handler for that."""
        try:
            self.check()
        except MessageError:
            return False
        return self.work.cell.handler_for(type(self.content())) is not None

    def content(self) -> object:
        return records.decode_reminder(self.kind, self.data)[0]

    @property
    def origin(self) -> bytes:
        return self.status.run_id and b"r" + self.status.run_id

    def may_begin(self) -> bool:
        """Let a run's first attempt wait until this member's time of day has reached it.

        A later attempt must not wait, because other commands would overtake a begun one.
        """
        if self.schedule is None or self.status.run_id:
            return True
        early_s = round(self.schedule.at - self.work.runtime.wall_clock(), 6)  # as a `datetime`
        if early_s <= 0:
            return True
        self.retry_at = self.work.now() + min(early_s, CLOCK_CHECK_S)
        self.work.arm(self)
        return False

    def started(self) -> Status:
        """Return the status for an attempt, with a random id if this run has none yet. The id
        is stored with the status, and not in the row."""
        run_id = self.status.run_id or self.work.runtime.rng.randbytes(12)
        return self.status.started(self.rules)._replace(run_id=run_id)

    def method_call(self) -> object:
        """Return the message if it is a method's call, which may have a key, and else None."""
        try:
            is_call = issubclass(message_class(self.kind.name) or object, Addressed)
            return self.content() if is_call else None
        except MessageError:
            return None  # `open` parks it

    def has(self, message: object) -> bool:
        """Return whether the reminder's message can be read, and is equal to `message`."""
        try:
            return self.content() == message
        except MessageError:
            return False

    def following(self) -> WorkItem | None:
        """Return the next run. Runs that were missed become one."""
        if self.successor is not None:
            return self.successor
        if self.schedule is not None:
            run = self.schedule.following(self.work.runtime.wall_clock())
            return None if run is None else self._entry_of(run)
        if (interval_s := self.interval_s) is None:
            return None
        now = self.work.now()
        due = self.due + interval_s if self.due + interval_s > now else now + interval_s
        return ReminderEntry(self.work, self.key, self.kind, self.data, due, interval_s)

    def _entry_of(self, run: Schedule) -> ReminderEntry:
        return _entry_for(self.work, self.key, run, self.content(), self.setter)

    def removed(self, transaction: Transaction, successor: WorkItem | None) -> None:
        """Clear the attempt record, which would count against the next reminder under this key."""
        is_delivered = transaction.stored is self
        is_continued = successor is not None and not (successor.is_known or is_delivered)
        if not is_continued and (self.status is not NEW or not self.is_known):
            self.status = NEW
            self.work.record(transaction, self)

    def put_back(self, transaction: Transaction | None, why: str) -> None:
        if transaction is None:
            text = "a reminder has no handler and stays due; add one, or cancel the reminder"
            self.work.runtime.log(text, self.work.cell.path, key=self.label)
        MessageEntry.put_back(self, transaction, why)
        if transaction is not None and isinstance(transaction.error, DomainError):
            self._skip_if_overtaken(why)

    def _skip_if_overtaken(self, why: str) -> None:
        """Replace a refused cron run with the next one, if that is due.

        Until then the refusal may end. Any other exception keeps its run, so that the handler can
        catch up from `due_at`.
        """
        if self.schedule is None or not self.is_current:
            return
        runtime = self.work.runtime
        if (run := self.schedule.overtaken_by(runtime.wall_clock())) is None:
            return
        runtime.log(
            "a schedule's run is skipped, because it was refused until the next one was due",
            self.work.cell.path,
            key=self.label,
            due_at=self.schedule.due_at.isoformat(),
            error=why,
        )
        self.work.write({self.key: self.successor or self._entry_of(run)})


async def find_postponed(work: PendingWork) -> None:
    """Read the records of the reminders that may be postponed, before `pre_start` sets them again.

    A postponement moves the due time, so only its record shows that a run is owed.
    """
    now = work.now()
    for some in batched([*work.rows(b"").values()], SLICE, strict=False):
        soon = [each for each in some if 0 < each.due - now <= POSTPONED_MAX_S]
        if unknown := [each for each in soon if not each.is_known]:
            await work.look_up(unknown)
        elif len(some) == SLICE:
            await asyncio.sleep(0)


def set_reminder(
    work: PendingWork,
    transaction: Transaction,
    key: bytes,
    delay_s: float,
    interval_s: float | None,
    message: object,
) -> None:
    """Add a reminder to the transaction."""
    least = 0.0 if interval_s is None else INTERVAL_MIN_S
    if not isinstance(delay_s, int | float) or not least <= delay_s <= DELAY_MAX_S:
        raise ValueError(
            f"reminder {key.decode(errors='replace')!r}: invalid delay {delay_s!r}: expected "
            f"{least:g} to {DELAY_MAX_S:g} seconds"
        )
    interval_s = None if interval_s is None else float(interval_s)
    kind, data = records.encode_reminder(message, interval_s)
    entry = ReminderEntry(work, key, kind, data, work.now() + delay_s, interval_s)
    _set(transaction, entry, message)


def schedule_reminder(
    work: PendingWork, transaction: Transaction, key: bytes, schedule: Schedule, message: object
) -> None:
    """Add a reminder of `at` or `cron` to the transaction."""
    _set(transaction, _entry_for(work, key, schedule, message), message)


def _set(transaction: Transaction, new: ReminderEntry, message: object) -> None:
    """Stage a reminder in place of the one under its key, without losing a run that is owed."""
    work = new.work
    old, is_starting = work.get(new.key, transaction), work.cell.state is State.STARTING
    if new.repeats:
        new.kind = with_setter(new.kind, Setter.START if is_starting else Setter.HANDLER)
    if is_starting:
        work.mention(new.key, is_set=True)
    _check_limits(transaction, old, new)
    if not isinstance(old, ReminderEntry):
        work.stage(transaction, new.key, new)
    elif _repeats_unchanged(old, new, message):
        old.successor = None
        # The row is written only to note that a handler, and not just `pre_start`, wants it.
        if new.setter is Setter.HANDLER and old.setter is not Setter.HANDLER:
            work.stage(transaction, new.key, _with_run_of(old, new, message))
    elif old.repeats and new.repeats:
        changed = changed_repetition(old, new, message, is_starting=is_starting)
        work.stage(transaction, new.key, changed)
    elif is_starting and _is_owed(old):
        _set_behind_owed_run(transaction, old, new, message)
    else:
        work.stage(transaction, new.key, new)


def _is_owed(old: ReminderEntry) -> bool:
    """Return whether a reminder is due, and was set before the current transaction."""
    # A declared row is staged only to give it another key.
    return (old.is_current or old.declared_run is not None) and old.is_due


def _is_same_cron(old: ReminderEntry, new: ReminderEntry) -> bool:
    return new.schedule is not None and new.schedule.repeats_like(old.schedule)


def _repeats_unchanged(old: ReminderEntry, new: ReminderEntry, message: object) -> bool:
    """Return whether both reminders repeat, with the same timing and the same message."""
    if not (old.repeats and new.repeats):
        return False
    is_same_interval = new.interval_s is not None and new.interval_s == old.interval_s
    return (_is_same_cron(old, new) or is_same_interval) and old.has(message)


def changed_repetition(
    old: ReminderEntry, new: ReminderEntry, message: object, *, is_starting: bool
) -> ReminderEntry:
    """Return the row of a repeating reminder that gets another timing or another message."""
    if _is_same_cron(old, new):
        return _with_run_of(old, new, message)
    twin = None
    if is_starting and old.schedule is not None and new.schedule is not None:
        twin = new.schedule.twin_of(old.schedule)
    is_twin_missed = twin is not None and twin <= new.work.runtime.wall_clock()
    if _is_owed(old) or is_twin_missed:
        # Moving the run to its twin would change its `due_at`, and a rollback could lose it.
        return _with_run_of(old, new, message, twin)
    return _after_last_run(old, new, message) if is_starting else new


def _after_last_run(old: ReminderEntry, new: ReminderEntry, message: object) -> ReminderEntry:
    """Return `new` so that a deploy neither repeats the last run of `old`, nor restarts a wait."""
    work = new.work
    offset_s = work.runtime.wall_clock() - work.now()
    if new.schedule is not None:
        if old.schedule is not None:
            run = new.schedule.after_run_of(old.schedule)
        else:
            assert old.interval_s is not None
            run = new.schedule.in_place_of_interval(old.due + offset_s, old.interval_s)
        return _entry_for(work, new.key, run, message, new.setter)
    assert new.interval_s is not None
    if old.interval_s is not None:
        new.due = old.due - old.interval_s + new.interval_s
    elif old.schedule is not None and (last := old.schedule.last()) is not None:
        new.due = last - offset_s + new.interval_s
    return new


def _set_behind_owed_run(
    transaction: Transaction, old: ReminderEntry, new: ReminderEntry, message: object
) -> None:
    """Let `pre_start` set a reminder whose due run may be the reason for this start."""
    is_same_time = old.schedule and new.schedule and old.schedule.at == new.schedule.at
    is_same_run = is_same_time or (new.is_due and old.has(message))
    if is_same_run:
        new.work.stage(transaction, new.key, _with_run_of(old, new, message))
    elif old.is_deliverable:
        old.successor = new
    else:
        new.work.stage(transaction, new.key, new)


def _with_run_of(
    old: ReminderEntry, new: ReminderEntry, message: object, twin: float | None = None
) -> ReminderEntry:
    """Return `new` with the next run of `old`, and with the failures and losses of that run.

    `twin` is the time of a changed cron schedule that this run uses up.
    """
    work, schedule = new.work, new.schedule
    if schedule is not None and schedule.expression is not None:
        if schedule.repeats_like(old.schedule):
            assert old.schedule is not None
            schedule = old.schedule
        elif old.schedule is not None:
            schedule = schedule.with_run_of(old.schedule, twin)
        else:
            schedule = schedule.moved_to(work.runtime.wall_clock() - (work.now() - old.due))
        new = _entry_for(work, new.key, schedule, message, new.setter)
    new.due = old.due
    new.is_known = False  # the record stays
    if old.status.phase is Phase.BACKING_OFF:
        new.status = old.status
        new.retry_at = old.retry_at
    return new


def _entry_for(
    work: PendingWork,
    key: bytes,
    schedule: Schedule,
    message: object,
    setter: Setter = Setter.UNKNOWN,
) -> ReminderEntry:
    delay_s = schedule.at - work.runtime.wall_clock()
    if delay_s > DELAY_MAX_S:
        raise ValueError(f"invalid when={schedule.due_at}: it is more than 3,000 years from now")
    kind, data = records.encode_reminder(message, None, schedule.stored)
    kind = with_setter(kind, setter)
    return ReminderEntry(work, key, kind, data, work.now() + max(0.0, delay_s), None, schedule)


def due_at(transaction: Transaction | None) -> datetime:
    """Return the scheduled time of the reminder that `transaction` delivers."""
    entry = None if transaction is None else transaction.stored
    if not isinstance(entry, ReminderEntry) or entry.schedule is None:
        raise PersistError(
            "reminders.due_at is only known in the handler of a reminder that was set with at() or "
            "cron(); pass it on in a message if a job or another handler needs it"
        )
    return entry.schedule.due_at


def has_reminder(work: PendingWork, transaction: Transaction | None, key: bytes) -> bool:
    """Return whether a reminder exists. If `pre_start` asks that, the reminder is not orphaned."""
    if work.get(key, transaction) is None:
        return False
    if work.cell.state is State.STARTING:
        work.mention(key, is_set=False)
    return True


def cancel_reminder(work: PendingWork, transaction: Transaction, key: bytes) -> None:
    """Add the deletion of a reminder to the transaction."""
    if work.get(key, transaction) is not None:
        work.stage(transaction, key, None)


def _check_limits(transaction: Transaction, old: WorkItem | None, new: ReminderEntry) -> None:
    """Refuse only what adds to the reminders. The first checks spare most commands an index."""
    work = new.work
    count = len(work.rows(b"")) + len(transaction.work_changes or ())
    if old is None and count >= REMINDERS_MAX and work.count(transaction, b"") >= REMINDERS_MAX:
        raise over_limit(
            f"this actor has {REMINDERS_MAX} reminders, which is the limit; cancel some, or "
            f"spread them over more entities"
        )
    growth = reminder_size(new) - reminder_size(old)
    if growth <= 0 or work.reminder_bytes + transaction.size + growth <= BYTES_MAX:
        return
    if (size := work.reminder_bytes_after(transaction) + growth) > BYTES_MAX:
        raise over_limit(
            f"this actor's reminders would have {size} bytes, and the limit is {BYTES_MAX}; pass "
            f"them ids instead of data, or spread them over more entities"
        )
