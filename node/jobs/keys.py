"""What handlers and callers do with the job under a key: start, cancel, check and await it."""

import functools

from node.actors.calls.ask import Asker
from node.actors.parts import State
from node.errors import MessageError
from node.jobs.actor_work import ActorWork
from node.jobs.api import JobOutcome
from node.jobs.awaiting.result_queries import ResultWaiters
from node.jobs.awaiting.run_result import Watch, serve_ended, serve_watch
from node.jobs.awaiting.watcher_rows import Ended
from node.jobs.conclusion import final_outcome
from node.jobs.declarations import encode_request
from node.jobs.ended import EndedEntry, is_taken, queue_key
from node.jobs.entry import (
    JobEntry,
    check_count,
    failed_jobs,
    find_job,
    new_job,
    starter_of,
)
from node.jobs.waiting.permits import NeedsPermit, serve_needs_permit
from node.journal.store import Kind
from node.serialization import zones
from node.storage.commits.transaction import Transaction
from node.storage.errors import PersistError
from node.storage.work import payloads
from node.storage.work.life_cycle import Status
from node.storage.work.pending import encode_key

_CANCELLED: tuple[JobOutcome, bytes] = "cancelled", payloads.encode_result(None)


def start_job(work: ActorWork, transaction: Transaction, key: str, request: object) -> None:
    """Add a job to the transaction."""
    _stage_start(work, transaction, key, *encode_request(work, request))


def _stage_start(
    work: ActorWork, transaction: Transaction, key: str, kind: Kind, payload: bytes
) -> None:
    """Stage a new job under `key` and end the old one, unless the old one `_continues`."""
    name = encode_key(key, "job")
    old = find_job(work, transaction, name)
    has_queue = work.get(queue_key(name), transaction) is not None
    is_replaced = old is not None and old.has_finished and not has_queue
    if old is not None and not is_replaced and _continues(old, transaction, key, kind, payload):
        return
    if old is None and has_queue:
        raise PersistError(
            f"jobs are waiting under the key {key!r}, and this one would overtake them; use "
            f"jobs.enqueue, or another key"
        )
    if old is None:
        check_count(work, transaction)
    job = new_job(work, name, kind, payload, starter_of(transaction))
    work.stage(transaction, job.key, job)
    _discard_failed(work, transaction, name)
    if old is not None:
        outcome = old.attempt.outcome if old.attempt else None
        end = _CANCELLED if outcome is None else final_outcome(old, *outcome, transaction)
        _stage_end(old, transaction, *end)


def _continues(
    old: JobEntry, transaction: Transaction, key: str, kind: Kind, payload: bytes
) -> bool:
    """Return whether `old` goes on in place of a new job under its key. Raises `PersistError`."""
    work = old.work
    is_stored_at_start = work.cell.state is State.STARTING and old.is_current

    def start_if_finished() -> None:
        if old.has_finished and work.get(old.key, transaction) is old:
            _stage_start(work, transaction, key, kind, payload)

    try:
        if zones.is_same(old.request, payloads.decode_message(kind, payload)):
            if transaction.coroutine is not None:  # the job may return while the handler awaits
                transaction.deferred = [*(transaction.deferred or ()), start_if_finished]
            return True
    except MessageError:  # it is parked
        if is_stored_at_start:  # an error would keep the actor from answering
            return True
    if not is_stored_at_start:
        raise PersistError(
            f"the job {key!r} is active with another request; check jobs.is_active, cancel it "
            f"first, or use another key"
        )
    # A deploy has changed what `pre_start` starts. No attempt runs before that returns.
    if old.kind.name != kind.name:
        return False
    transaction.reserve(max(0, len(payload) - len(old.data)))
    work.stage(transaction, old.key, old)
    old.set_request(kind, payload)
    return True


def cancel_job(work: ActorWork, transaction: Transaction, key: str) -> bool:
    """Add the end of a job to the transaction, and return whether there was one."""
    name = encode_key(key, "job")
    entry = find_job(work, transaction, name)
    if entry is None:
        _discard_failed(work, transaction, name)
    else:
        _stage_end(entry, transaction, *_CANCELLED)
    return entry is not None


def resume_job(work: ActorWork, transaction: Transaction, key: str) -> bool:
    """Add the next attempt of a failed job to the transaction, and return whether there was one."""
    name = encode_key(key, "job")
    if not (failed := failed_jobs(work, transaction, name)):
        return False
    if is_taken(work, transaction, name):
        raise PersistError(
            f"the key {key!r} has another job, or a JobEnded that is not handled yet; resume its "
            f"failed job in the handler of JobEnded, or once jobs.is_active is false"
        )
    check_count(work, transaction)
    job = failed[-1].resumed()
    work.stage(transaction, job.key, None)
    work.stage_uncounted(transaction, job.key, job)  # so that one with a large request can resume
    return True


def _discard_failed(work: ActorWork, transaction: Transaction, name: bytes) -> None:
    for each in failed_jobs(work, transaction, name):
        work.stage(transaction, each.key, None)


def _stage_end(
    entry: JobEntry, transaction: Transaction, outcome: JobOutcome, answer: bytes
) -> None:
    notice = entry.notice(outcome, answer)
    entry.work.stage(transaction, entry.key, None)
    # Not counted towards the limit, so that a job with a large request can be cancelled.
    entry.work.stage_uncounted(transaction, notice.key, notice)


def is_active(work: ActorWork, transaction: Transaction | None, key: str) -> bool:
    """Return whether a job has not ended, or an earlier `JobEnded` of it is yet to be handled."""
    name, ended = encode_key(key, "job"), work.rows(EndedEntry.PREFIX)
    if work.get(queue_key(name), transaction):
        return True
    rows = work.named(name, transaction)
    return any(type(each) is JobEntry or each.key in ended for each in rows)


def _has_job_or_queue(work: ActorWork, name: bytes) -> bool:
    return bool(find_job(work, None, name) or work.get(queue_key(name), None))


def _status_of(work: ActorWork, name: bytes) -> Status | None:
    job = find_job(work, None, name)
    return None if job is None else job.status


def is_about_jobs(query: object) -> bool:
    """Return whether `serve` takes a query, in place of a handler."""
    return hasattr(query, "_tenure_job") or type(query) in (Watch, Ended, NeedsPermit)


def serve(work: ActorWork, query: object, asker: Asker) -> None:
    """Answer a proxy's `JOB.result(key)` once there is an outcome, or a message about a wait."""
    if isinstance(query, Watch):
        serve_watch(work, query, asker, is_pending=_has_job_or_queue(work, query.name))
    elif isinstance(query, Ended):
        serve_ended(work, query, asker)
    elif isinstance(query, NeedsPermit):
        serve_needs_permit(work, query, asker)
    else:
        work.waiters = work.waiters or ResultWaiters(
            work, functools.partial(_has_job_or_queue, work), functools.partial(_status_of, work)
        )
        work.waiters.add(query, asker)
