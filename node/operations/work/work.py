"""Describe an actor's reminders, jobs and outbox: from memory if it runs, or from the journal."""

from __future__ import annotations

from itertools import islice
from typing import TYPE_CHECKING, Literal, cast

from node.base import interpreter
from node.jobs import threads
from node.jobs.ended import EndedEntry
from node.jobs.entry import JobEntry
from node.jobs.queues import QueueEntry
from node.journal.errors import JournalDamagedError
from node.journal.store import Head, Journal, Reminder
from node.operations.inspection.actor_inquiries import CurrentStep, StreamReply, WorkLists, WorkRow
from node.operations.inspection.preview import preview
from node.operations.inspection.stored import MESSAGE_BYTES
from node.operations.reports.texts import PATH_MAX, error_class, short
from node.persistence.work.rows import describe_row, read_row
from node.storage.work.attempts import read_record, record_key
from node.storage.work.kept_refusals import KeptRefusal
from node.storage.work.life_cycle import Phase, Status
from node.storage.work.outbox import OutboxEntry, RefusedEntry
from node.storage.work.pending import WorkItem, prefix_of
from node.storage.work.reminders import ReminderEntry

if TYPE_CHECKING:
    from node.jobs.actor_work import ActorWork
    from node.storage.work.pending import PendingWork

# A list ends with the row that brings it to this size.
DECODED_BYTES_MAX = 1 << 20
PLACES_MAX = 6
_RUNTIME = ("node.actors.", "node.jobs.", "node.persistence.", "node.storage.")
LISTS: dict[Literal["reminders", "jobs", "outbox"], tuple[bytes, ...]] = {
    "reminders": (ReminderEntry.PREFIX,),
    "jobs": (JobEntry.PREFIX, EndedEntry.PREFIX, QueueEntry.PREFIX),
    "outbox": (RefusedEntry.PREFIX, OutboxEntry.PREFIX, KeptRefusal.PREFIX),
}


def running_work(book: PendingWork, rows_max: int, *, is_private: bool) -> WorkLists:
    """Return the first rows of each list. Those that are failing come first."""
    found: WorkLists = {}
    now = book.now()
    for name, prefixes in LISTS.items():
        tables = [book.rows(prefix) for prefix in prefixes]
        keys = [key for key in islice(book.failing, 1000) if prefix_of(key) in prefixes]
        keys += [key for table in tables for key in islice(table, rows_max)]
        entries = [entry for key in dict.fromkeys(keys) if (entry := book.get(key, None))]
        rows = []
        for entry in entries[: _fitting([entry.data for entry in entries], rows_max)]:
            row = _row(entry.key, Reminder(entry.kind, entry.data, entry.next_at - now), is_private)
            if isinstance(entry, JobEntry) and entry.attempt is not None:
                row["status"] = "running"
                row["awaits"] = awaited_at(entry.pipe and entry.pipe.driven)
            elif isinstance(entry, JobEntry) and entry.is_throttled:
                row["status"] = "throttled"
            row |= step_of(entry, now, book.cell.runtime.wall_clock(), is_private=is_private)
            rows.append(row | _trouble(entry.status, is_private))
        found[name] = {"count": sum(map(len, tables)), "rows": rows}
    return found


async def stored_work(
    journal: Journal, head: Head, rows_max: int, time_s: float, *, is_private: bool
) -> StreamReply:
    """Like `running_work`, from the journal. `time_s` is the Unix time."""
    prefixes = [prefix for group in LISTS.values() for prefix in group]
    ranges = [(p, p[:1] + bytes([p[1] + 1]) if p else b"\xff") for p in prefixes]
    try:
        pages = await journal.first_reminders(head, ranges, rows_max)
    except JournalDamagedError as error:
        return {"problem": str(error)}
    found: StreamReply = {}
    by_prefix = dict(zip(prefixes, pages, strict=True))
    for name, group in LISTS.items():
        stored = {key: row for prefix in group for key, row in by_prefix[prefix][1].items()}
        keys = sorted(stored)
        keys = keys[: _fitting([stored[key].data for key in keys], rows_max)]
        records = await journal.receipts([(head, record_key(key)) for key in keys]) if keys else []
        rows = []
        for key, record in zip(keys, records, strict=True):
            item = read_row(cast("ActorWork", None), key, stored[key], stored[key].delay_s)
            row = _row(key, stored[key], is_private)
            row |= step_of(item, 0.0, time_s, is_private=is_private)
            rows.append(row | _trouble(read_record(record).status, is_private))
        found[name] = {"count": sum(by_prefix[prefix][0] for prefix in group), "rows": rows}
    return found


def step_of(item: WorkItem, now: float, time_s: float, *, is_private: bool) -> WorkRow:
    """Return the `step` that a job is in, and the `status` of one that only waits.

    `now` is on the clock of its due time, and `time_s` is the Unix time.
    """
    if not isinstance(item, JobEntry):
        return {}

    def described(name: str, since: float, until: float | None) -> CurrentStep:
        return {
            "name": short(name, PATH_MAX) if is_private else None,
            "for_s": round(time_s - since, 3),
            "left_s": until and round(until - time_s, 3),
        }

    if (wait := item.rest.current_wait(now)) is not None:
        return {
            "status": "waiting",
            "awaits": [],
            "step": described(wait.step, wait.since, wait.until),
        }
    if item.attempt is not None and item.attempt.running:
        step = next(reversed(item.attempt.running.values()))
        return {"step": described(step.label, step.since, None)}
    return {}


def awaited_at(coroutine: object) -> list[str]:
    """Return where a coroutine is suspended, from its outermost call that is not the runtime's."""
    places = []
    for module, function, _, line in interpreter.suspended_at(coroutine):
        if module == threads.__name__:
            return ["a thread"]
        if not module.startswith(_RUNTIME):
            places.append(short(f"{module}:{line} in {function}"))
    return places[:PLACES_MAX]


def _trouble(status: Status, is_private: bool) -> WorkRow:
    found: WorkRow = {"failures": status.failures + status.lost}
    if status.error:
        found["error"] = short(status.error) if is_private else error_class(status.error)
    if status.phase is Phase.PARKED:
        found["status"] = "parked"
    return found


def _fitting(rows: list[bytes], rows_max: int) -> int:
    """Return how many of the first rows may be decoded."""
    left = DECODED_BYTES_MAX
    for count, data in enumerate(rows[:rows_max], 1):
        left -= len(data)
        if left <= 0:
            return count
    return rows_max


def _row(key: bytes, stored: Reminder, is_private: bool) -> WorkRow:
    found = describe_row(key, stored)
    row: WorkRow = {"key": short(found["key"], PATH_MAX), "status": found["state"]}
    row |= {"due_in_s": round(stored.delay_s, 3), "message": found["type"], "failures": 0}
    if "waiting" in found:
        row |= {"waiting": found["waiting"], "due_in_s": 0.0}
    elif is_private:
        unreadable = found["error"] and f"<unreadable: {found['error']}>"
        row["data"] = preview(unreadable or found["message"], MESSAGE_BYTES)
    return row
