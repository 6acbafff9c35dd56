"""Add a handler's commit to the history of its actor, with the call and what has caused it."""

from node.actors.calls.job_requests import is_from_job
from node.actors.mailbox import TimerTick
from node.errors import MessageError
from node.jobs.ended import EndedEntry
from node.jobs.steps.progress import Progress
from node.journal.store import Event
from node.storage.commits.transaction import COMMIT_BYTES_MAX, Transaction
from node.storage.formats import records
from node.storage.maps.stored import SUMMARY
from node.storage.state.history import Recorder
from node.storage.work.inbox import Arrival
from node.storage.work.outbox import RefusedEntry
from node.storage.work.pending import WorkItem
from node.storage.work.reminders import ReminderEntry

# A change of a map has the entry's key, its old value and its new value.
_EntryChange = tuple[bytes, bytes | None, bytes | None]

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
    except MessageError, RecursionError:
        # A local message need not be registered, and may hold a ref.
        return None
    return call if len(call[1]) <= CALL_BYTES_MAX else None


def record(recorder: Recorder, transaction: Transaction, message: object) -> None:
    """Add the record to a transaction that is certain to be submitted. This must not fail."""
    if transaction.extras is not None and transaction.extras.erases:
        return
    if not (transaction.events or _changes_map(transaction)):
        return
    entries, more_entries = _changed_entries(transaction)
    state = (transaction.policy.form.kind, transaction.policy.data)
    origin = (
        _cause_of(transaction, message),
        _label_of(transaction),
        _name_of(transaction, message),
    )
    events = len(transaction.events)
    extras = transaction.ensure_extras()
    size = recorder.add(extras, events, origin, transaction.call, state, entries, more_entries)
    # The record does not count towards the message's limit.
    transaction.limit += size
    transaction.size += size


def _changes_map(transaction: Transaction) -> bool:
    return transaction.extras is not None and SUMMARY in transaction.extras.values


def _changed_entries(transaction: Transaction) -> tuple[list[_EntryChange], int]:
    """Return the changes of the map that fit into a record, and the number of the others."""
    if not _changes_map(transaction):
        return [], 0
    entries = []
    more_entries = 0
    free_bytes = COMMIT_BYTES_MAX
    for key, old, new in transaction.policy.changed_entries():
        if old == new:
            continue
        free_bytes -= len(key) + len(old or b"") + len(new or b"")
        if free_bytes >= 0:
            entries.append((key, old, new))
        else:
            more_entries += 1
    return entries, more_entries


def _name_of(transaction: Transaction, message: object) -> str:
    """Return the name that takes the place of a call which is not stored."""
    if transaction.call is not None:
        return ""
    return "pre_start" if message is None else type(message).__name__


def _label_of(transaction: Transaction) -> str:
    """Return the label of the stored work that has sent the message, as valid Unicode."""
    if not isinstance(transaction.stored, WorkItem):
        return ""
    return transaction.stored.label.encode(errors="replace").decode()


def _cause_of(transaction: Transaction, message: object) -> str:
    if transaction.stored is not None:
        return _CAUSES.get(type(transaction.stored), "runtime")
    if message is None:
        return "start"
    if type(transaction.item) is TimerTick:
        return "timer"
    return "job" if is_from_job(transaction.asker) else "client"
