"""Decide what follows an attempt: the job ends, is retried, or is parked."""

from __future__ import annotations

import functools
from typing import TYPE_CHECKING

from node.actors.events import ActorFailed
from node.actors.reporting.figures import REFUSED
from node.actors.supervision import describe, failure_for_asker, failure_text
from node.errors import AuthorityLostError, MessageError, TenureError
from node.jobs.api import JobOutcome
from node.jobs.attempt import Attempt
from node.jobs.awaiting.result_queries import schema_of_job
from node.jobs.forms import results
from node.jobs.replay import excuses
from node.jobs.steps.step import sole_refusal
from node.serialization.domain_errors import DomainError
from node.storage.work import payloads
from node.storage.work.life_cycle import EXCUSED, Phase

if TYPE_CHECKING:
    from node.jobs.entry import JobEntry
    from node.storage.commits.transaction import Transaction

_NOT_RETRIED = "a job has failed, and another attempt would fail too"
_UNCAUGHT = "a job has failed, because it has not caught a refusal after its earlier steps"
_NOT_RESUMABLE = "a job that has failed would fail again if it were resumed"


def attempt_ended(job: JobEntry, attempt: Attempt, interruption: Exception | None) -> None:
    """Between two messages, conclude an attempt, or arm the job if it was only interrupted."""
    if attempt is not job.attempt:
        return
    if attempt.outcome is None and not isinstance(interruption, AuthorityLostError | None):
        attempt.outcome = None, interruption
    fail_if_blocked(job)
    if attempt.outcome is None:  # it has lost its authority, which uses no attempt
        job.forget_attempt()
        job.work.arm(job)
    else:
        conclude(job, *attempt.outcome)


def fail_if_blocked(job: JobEntry) -> None:
    """Give an ending attempt an error if it has caused its own interruption; see `blocking.py`."""
    attempt = job.attempt
    block, job.block = job.block, None
    if attempt and attempt.outcome is None and block and not block.is_stored(job.log.stored):
        attempt.outcome = None, TimeoutError(block.text)


def conclude(job: JobEntry, result: object, error: BaseException | None) -> None:
    """End, park or retry the job, according to its attempt's result or error."""
    attempt = job.attempt
    assert attempt is not None
    job.rest.end()
    job.forget_attempt()
    is_excused = error is not None and excuses.is_excused(job, attempt)
    job.has_bug &= not is_excused  # a rollback may remove a bug that only a replay meets
    if error is not None and attempt.refusals.is_uncaught:
        _show_refusal(job, sole_refusal(error))
        job.fail_resumably(_UNCAUGHT, sole_refusal(error))
        return
    if error is None or isinstance(sole_refusal(error), DomainError) or job.has_bug:
        _commit_end(job, *final_outcome(job, result, error))
        return
    if attempt.unstorable:  # the same code would repeat the step's effect in vain
        why = str(next(iter(attempt.unstorable.values())))
        attempt.hold(why)
        _report_failure(job, error)
        job.work.park(job, describe(MessageError(why)))
        return
    if attempt.unreadable:
        job.work.park(job, attempt.unreadable)
        return
    if attempt.undone:
        _stop_after_undo(job, attempt, error)
        return
    is_untried = attempt.drop_failures(error, is_excused=is_excused)
    # An untried step uses no attempt. A job that blocks gets its failures only in replays, though.
    if is_untried and job.origin not in job.work.tables.blockers:
        job.work.interrupted(job)
        job.work.arm(job)
        return
    _report_failure(job, error)
    attempt.warn_of_steps(error)
    if is_excused:
        _excuse(job, attempt, error)
    else:
        job.work.failed(job, describe(error), cause=error)
    if job.is_current:
        attempt.warn_of_undo(error)


def _stop_after_undo(job: JobEntry, attempt: Attempt, error: BaseException) -> None:
    """Park a job, or fail it if no retry would follow. All its failures stay stored."""
    _report_failure(job, error)
    if is_last_attempt(job):
        job.work.failed(job, describe(error), cause=error)
        job.work.runtime.log(
            _NOT_RESUMABLE, job.work.cell.path, key=job.label, error=attempt.undone
        )
    else:
        attempt.hold(attempt.undone)
        job.work.park(job, attempt.undone)


def _excuse(job: JobEntry, attempt: Attempt, error: BaseException) -> None:
    """Keep a job whose replay has failed, until its excuse is over."""
    text, until = EXCUSED + describe(error), excuses.excused_until(job, attempt)
    if until <= job.work.runtime.wall_clock():
        job.status = job.status.exhausted(job.rules)
    elif not attempt.has_worked:
        # The next rest gives the other attempts back, unless it is a wait for a permit.
        if is_last_attempt(job) or job.log.awaits_permit:
            job.status = job.status.spared()
    elif is_last_attempt(job):  # a new step must not run more often than the job allows
        job.work.job_tables.held[job.key] = text, until
        job.work.park(job, describe(MessageError(text)))
        return
    job.work.failed(job, text, cause=error)


def final_outcome(
    job: JobEntry, result: object, error: BaseException | None, staged_in: Transaction | None = None
) -> tuple[JobOutcome, bytes]:
    """Return the job's outcome and encoded answer after its last attempt. Report any error.

    `staged_in` is the transaction of a handler that ends the job. If that handler fails, the job
    is concluded again, so the log line waits for the commit.
    """
    if error is None:
        try:
            return "done", results.encode(result, schema_of_job(job.kind))
        except TenureError as unstorable:  # another attempt would repeat the work in vain
            error = unstorable
    error = sole_refusal(error)
    if isinstance(error, DomainError):
        _show_refusal(job, error)
    else:
        _report_failure(job, error)
        if staged_in is None:
            job.log_failure(_NOT_RETRIED, error)
        else:
            staged_in.emit(functools.partial(job.log_failure, _NOT_RETRIED, error))
    return "failed", payloads.encode_error(failure_for_asker(error))


def is_last_attempt(job: JobEntry) -> bool:
    """Return whether a failure of the running attempt would leave the job without attempts."""
    return job.status.failed(job.rules, "", 0.0, 0.0).phase is Phase.ENDED


def _show_refusal(job: JobEntry, error: BaseException) -> None:
    """List the job's `DomainError` among the recent failures, without an event or alert."""
    cell, during = job.work.cell, f"job {job.label}"
    event = ActorFailed(cell.path, during, type(error).__name__, failure_text(error), REFUSED)
    if (record := cell.runtime.diagnostics.record_failure) is not None:
        cell.runtime.diagnostics.isolate(record, event, error, _activity(job))


def _report_failure(job: JobEntry, error: BaseException) -> None:
    cell = job.work.cell
    cell.runtime.actor_failed(cell, error, f"job {job.label}", "resume", _activity(job))


def _activity(job: JobEntry) -> str:
    """Failures are counted by the job's method, because each run may have its own key."""
    return f"job {job.kind.name.rpartition('.')[2]}"


def _commit_end(job: JobEntry, outcome: JobOutcome, answer: bytes) -> None:
    notice = job.notice(outcome, answer)
    job.work.write({job.key: None, notice.key: notice})
