"""Add a handler's commit to the history of its actor, with the call and what has caused it."""

from __future__ import annotations

from node.actors.calls.job_requests import is_from_job
from node.actors.mailbox import TimerTick
from node.errors import MessageError
from node.journal.store import Event
from node.persistence.commits.transaction import COMMIT_BYTES_MAX, Transaction
from node.persistence.formats import records
from node.persistence.state.history import Recorder
from node.persistence.state.maps.stored import SUMMARY
from node.persistence.work.inbox import Arrival
from node.persistence.work.job.ended import EndedEntry
from node.persistence.work.job.progress import Progress
from node.persistence.work.outbox import RefusedEntry
from node.persistence.work.pending import WorkItem
from node.persistence.work.reminders import ReminderEntry

CALL_BYTES_MAX = 64 << 10
_CAUSES: dict[type, str] = {
    ReminderEntry: "reminder",
    Progress: "job",
    EndedEntry: "job",
    Arrival: "outbox",
    RefusedEntry: "outbox",
}


def call_of(message: object) -> Event | None:
    """Return the stored form of a message, unless only its name can be kept."""
    try:
        call = records.encode_message(message)
    except (MessageError, RecursionError):  # it need not be registered, and may hold a ref
        return None
    return call if len(call[1]) <= CALL_BYTES_MAX else None


def record(recorder: Recorder, transaction: Transaction, message: object) -> None:
    """For a transaction that is certain to be submitted, which this must not fail."""
    policy, extras = transaction.policy, transaction.extras
    changes_map = extras is not None and SUMMARY in extras.values
    if not (transaction.events or changes_map) or (extras is not None and extras.erases):
        return
    call, name = transaction.call, ""
    if call is None:
        name = "pre_start" if message is None else type(message).__name__
    entries, more_entries, room = [], 0, COMMIT_BYTES_MAX
    for key, old, new in policy.changed_entries() if changes_map else ():
        if old == new:
            continue
        room -= len(key) + len(old or b"") + len(new or b"")
        if room >= 0:
            entries.append((key, old, new))
        else:
            more_entries += 1
    stored, state = transaction.stored, (policy.form.kind, policy.data)
    detail = stored.label.encode(errors="replace").decode() if isinstance(stored, WorkItem) else ""
    origin, events = (_cause_of(transaction, message), detail, name), len(transaction.events)
    extras = transaction.ensure_extras()
    size = recorder.add(extras, events, origin, call, state, entries, more_entries)
    transaction.limit += size
    transaction.size += size


def _cause_of(transaction: Transaction, message: object) -> str:
    if transaction.stored is not None:
        return _CAUSES.get(type(transaction.stored), "runtime")
    if message is None:
        return "start"
    if type(transaction.item) is TimerTick:
        return "timer"
    return "job" if is_from_job(transaction.asker) else "client"
