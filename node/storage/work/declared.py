"""The schedules that a class declares with `@command(cron=…)` or `@command(every_s=…)`.

An actor that exists has one repeating reminder for each of them. Its start and the commit that
creates it establish that, and `self.reminders` cannot change it. The row holds a `DeclaredRun`,
which only code with that declaration turns into a call.

Other code skips the row's runs, but keeps it for `KEPT_S`: after a rollback, nothing else would
start a passivated entity. A row keeps its key through a takeover, because the record of its
attempts and a begun command refer to that, and so does the code that a rollback brings back.
"""

import itertools
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import cast

from node.actors.calls.addressed import Addressed
from node.actors.calls.ask import Asker
from node.serialization.messages import message
from node.serialization.registry import Ask, wire_name
from node.storage.commits.transaction import Transaction
from node.storage.errors import PersistError
from node.storage.formats import records
from node.storage.formats.declared_runs import Declared, DeclaredRun
from node.storage.work import schedules
from node.storage.work.attempts import Attempts, read_record
from node.storage.work.life_cycle import NEW, Status
from node.storage.work.pending import PendingWork
from node.storage.work.reminders import ReminderEntry, changed_repetition
from node.storage.work.schedules import Schedule

KEPT_S = 7 * 86_400.0
_PRIVATE = b"\xfe"  # no UTF-8 string starts with it, so no key of the application does


@message("tenure.reschedule", read_only=True)
class Reschedule(Ask[list[str]]):
    """Starts an actor, which replies with its declared commands once their rows are durable."""


def declared_by(cls: type | None) -> Mapping[str, Declared]:
    """Return the schedules of an actor class, by the wire names of their commands."""
    return cast("Mapping[str, Declared]", getattr(cls, "_tenure_schedules", {}))


def is_for_declaration(entry: ReminderEntry) -> bool:
    """Return whether a stored reminder is a declared schedule, or one that this code takes over."""
    if not entry.repeats:
        return False
    declared = declared_by(entry.work.cell.cls).get(entry.kind.name)
    return entry.declared_run is not None if declared is None else entry.has(declared.call())


@dataclass(slots=True, eq=False, repr=False)
class DeclaredSchedules:
    """Keeps the rows of one instance in line with `_declared`, which is by wire name."""

    _work: Callable[[], PendingWork]
    _declared: Mapping[str, Declared]
    # These include the keys of all rows that are declared, or that a declaration takes over.
    _keys: dict[bytes, None]
    # The stored statuses from before this instance, of the rows that its start may change.
    _statuses: dict[bytes, Status] = field(default_factory=dict)
    is_complete: bool = False  # each declaration has its row

    async def read_attempts(self) -> None:
        """Find the runs that an earlier instance has begun. This instance must have begun none."""
        if keys := [each.key for each in self._rows(None) if not self._is_up_to_date(each)]:
            work = self._work()
            found = await Attempts(work.tables.member, work.writer).look_up(keys)
            statuses = (read_record(each).status for each in found)
            self._statuses = dict(zip(keys, statuses, strict=True))

    def _rows(self, transaction: Transaction | None) -> Iterator[ReminderEntry]:
        for key in list(self._keys):
            entry = self._work().get(key, transaction)
            if isinstance(entry, ReminderEntry) and is_for_declaration(entry):
                yield entry

    def _is_up_to_date(self, entry: ReminderEntry) -> bool:
        run = entry.declared_run
        declared = None if run is None or run.skipped_since else self._declared.get(run.command)
        return declared is not None and _is_on_time(entry, declared)

    # The start, and the commit that creates the actor

    def update(self, transaction: Transaction, *, exists: bool) -> None:
        """Give each declaration the stored schedule of its command, or a new one if it `exists`."""
        if not self._declared:
            self.is_complete = True
            return
        rows = list(self._rows(transaction))
        missing = [name for name in self._declared if not self._take_over(transaction, name, rows)]
        self.is_complete = not missing
        undeclared = [each for each in rows if self._is_undeclared(each)]
        for name in missing:
            declared = self._declared[name]
            # Its command may have been renamed. Any other with these times has the same next run.
            if old := next((each for each in undeclared if _has_timing(each, declared)), None):
                undeclared.remove(old)
                self._stage(transaction, self._changed(old, name))
            elif exists:
                key = self._free_key(transaction, name)
                self._stage(transaction, self._new(key, name, self._work().runtime.wall_clock()))

    def _is_undeclared(self, entry: ReminderEntry) -> bool:
        run = entry.declared_run
        return run is not None and run.command not in self._declared

    def _take_over(self, transaction: Transaction, name: str, rows: list[ReminderEntry]) -> bool:
        """Make one declared row of a command's schedules. Return False if it has none."""
        declared = self._declared[name]
        # Both kinds exist only after release 0.14, which has run its own row and parked the other.
        plain = [each for each in rows if each.kind.name == name]
        plain.sort(key=lambda each: (not _has_timing(each, declared), each.due))
        own = [each for each in rows if (run := each.declared_run) and run.command == name]
        if not (plain or own):
            return False
        old, *others = plain + own
        for other in others:
            self._work().stage(transaction, other.key, None)
        if not self._is_up_to_date(old):
            self._stage(transaction, self._changed(old, name))
        return True

    def _new(self, key: bytes, name: str, after: float) -> ReminderEntry:
        """Return a declaration's row, with the first run that follows the Unix time `after`."""
        declared = self._declared[name]
        run = DeclaredRun(name, None)
        if declared.cron is not None:
            return self._at(key, run, schedules.recurring(declared.cron, declared.zone, after))
        assert declared.every_s is not None
        work = self._work()
        due = work.now() + (after - work.runtime.wall_clock()) + declared.every_s
        return _entry(work, key, run, due, declared.every_s, None)

    def _at(self, key: bytes, run: DeclaredRun, schedule: Schedule) -> ReminderEntry:
        work = self._work()
        delay_s = max(0.0, schedule.at - work.runtime.wall_clock())
        return _entry(work, key, run, work.now() + delay_s, None, schedule)

    def _changed(self, old: ReminderEntry, name: str) -> ReminderEntry:
        """Return a declaration's row in place of `old`, with the same period's run as its next.

        A run keeps a former time only once it has begun, because its `due_at` may be a key by then.
        """
        declared = self._declared[name]
        work = old.work
        run = DeclaredRun(name, None)
        now = work.runtime.wall_clock()
        if _is_on_time(old, declared) or self._statuses.get(old.key, NEW).run_id:
            return changed_repetition(old, self._new(old.key, name, now), run, is_starting=True)
        at = now + (old.due - work.now()) if old.schedule is None else old.schedule.at
        if declared.cron is None:
            last = at - cast(float, old.interval_s) if old.schedule is None else old.schedule.last()
            return self._new(old.key, name, now if last is None else last)
        schedule = schedules.recurring(declared.cron, declared.zone, min(now, at - 1))
        if old.schedule is not None:
            return self._at(old.key, run, schedule.in_place_of(old.schedule))
        assert old.interval_s is not None
        return self._at(old.key, run, schedule.in_place_of_interval(at, old.interval_s))

    def _free_key(self, transaction: Transaction, name: str) -> bytes:
        """A renamed command still has the key of its former name."""
        keys = (_PRIVATE * count + name.encode() for count in itertools.count(1))
        return next(key for key in keys if self._work().get(key, transaction) is None)

    def _stage(self, transaction: Transaction, entry: ReminderEntry) -> None:
        transaction.limit += len(entry.key) + len(entry.data)  # it is not the handler's
        entry.work.stage(transaction, entry.key, entry)
        self._keys[entry.key] = None

    # A due run

    def call_for(self, entry: ReminderEntry, run: DeclaredRun) -> object:
        """Return the call of a row that is due. Without its declaration, skip the run: None."""
        if declared := self._declared.get(run.command):
            return declared.call()
        work = entry.work
        now = work.runtime.wall_clock()
        since = run.skipped_since or now
        following = cast("ReminderEntry | None", entry.following())
        if following is None or now - since >= KEPT_S:
            work.write({entry.key: None})
            return None
        schedule = following.schedule
        if schedule is not None and entry.schedule is not None:
            schedule = schedule._replace(ran_at=entry.schedule.last_run())
        skipped = DeclaredRun(run.command, since)
        kept = _entry(work, entry.key, skipped, following.due, entry.interval_s, schedule)
        work.write({entry.key: kept})
        return None

    # `self.reminders`

    def owns(self, transaction: Transaction | None, key: bytes) -> bool:
        """Return whether a key of the application has a row that a declaration has taken over."""
        entry = self._work().get(key, transaction) if key in self._keys else None
        return isinstance(entry, ReminderEntry) and entry.declared_run is not None

    def make_way(
        self, transaction: Transaction, key: bytes, content: object, *, repeats: bool
    ) -> None:
        """Prepare for the application to set a reminder. Raises `PersistError`.

        A schedule for a command that is no longer declared continues that command's row.
        """
        is_call = repeats and isinstance(content, Addressed) and _has_no_arguments(content)
        name = wire_name(type(content)) if is_call else None
        if name in self._declared:
            raise PersistError(
                f"{type(content).__name__} declares its own schedule, so a second one would double "
                f"its runs: delete the line that sets {key.decode(errors='replace')!r}, or let "
                f"that schedule call another command"
            )
        runs = {each.key: run for each in self._rows(transaction) if (run := each.declared_run)}
        if key in runs and runs[key].command != name:
            self._move(transaction, key, self._free_key(transaction, runs[key].command))
        former = next((each for each in runs if runs[each].command == name), key)
        if former == key:
            return
        if self._work().get(key, transaction) is None:
            self._move(transaction, former, key)
        else:
            self._work().stage(transaction, former, None)

    def _move(self, transaction: Transaction, former: bytes, key: bytes) -> None:
        """Give a row another key. A run that has begun keeps its id, and so its calls' keys."""
        work = self._work()
        old = cast(ReminderEntry, work.get(former, transaction))
        new = ReminderEntry(work, key, old.kind, old.data, old.due, old.interval_s, old.schedule)
        status = old.status if old.is_known else self._statuses.get(former, old.status)
        work.stage(transaction, former, None)
        self._stage(transaction, new)
        if status.run_id:
            new.status = status.interrupted()
            work.record(transaction, new)


def answer_reschedule(work: PendingWork, asker: Asker) -> None:
    """Reply behind the commit of the actor's start."""
    check = Transaction(work.cell, None, asker, True)
    check.answer(sorted(declared_by(work.cell.cls)))
    work.writer.submit(check)


def _has_timing(entry: ReminderEntry, declared: Declared) -> bool:
    if entry.schedule is None:
        return entry.interval_s == declared.every_s
    return (entry.schedule.expression, entry.schedule.zone) == (declared.cron, declared.zone)


def _is_on_time(entry: ReminderEntry, declared: Declared) -> bool:
    """`pre_start` may have changed the timing, and kept the next run at a former time."""
    is_kept = entry.schedule is not None and entry.schedule.counts_as is not None
    return _has_timing(entry, declared) and not is_kept


def _has_no_arguments(call: object) -> bool:
    """Return whether a method's call is the one that a declaration would make."""
    try:
        return (call == type(call)()) is True
    except TypeError, ValueError:
        return False


def _entry(
    work: PendingWork,
    key: bytes,
    run: DeclaredRun,
    due: float,
    interval_s: float | None,
    schedule: Schedule | None,
) -> ReminderEntry:
    stored = () if schedule is None else (schedule.stored,)
    kind, data = records.encode_reminder(run, interval_s, *stored)
    return ReminderEntry(work, key, kind, data, due, interval_s, schedule)
