"""Run one attempt of a job: call its method in a task or a thread, and enforce `timeout_s`.

An attempt is a pipe of the actor, so it is gated, prevents passivation and ends with its instance.
"""

from __future__ import annotations

import asyncio
import functools
import inspect
from collections.abc import Awaitable, Callable, Iterable
from typing import TYPE_CHECKING, Any, cast
from weakref import WeakValueDictionary

from node.actors.calls.execution import EXECUTION, cancel_caller
from node.actors.gating.authority import is_loss
from node.actors.parts import State
from node.jobs import threads
from node.jobs.api import Declared, Run
from node.jobs.attempt import Attempt, Fate
from node.jobs.conclusion import attempt_ended, is_last_attempt
from node.jobs.mistakes.state_watch import JobPipe, StateOwner, WatchedPipe
from node.jobs.replay.excuses import is_excused
from node.jobs.replay.timers import note_timers
from node.jobs.steps.step import sole_refusal
from node.serialization.domain_errors import DomainError
from node.storage.errors import PersistError
from node.storage.formats.job_rows import JOB_PREFIX

if TYPE_CHECKING:
    from node.jobs.entry import JobEntry


def start_attempt(
    job: JobEntry, declared: Declared, request: object, *, is_resting: bool = False
) -> None:
    """Run the job's method as a new attempt. Call this in a copy of the actor's context."""
    cell, returned = job.work.cell, job.work.returned
    if returned and (earlier := returned.pop(job.name, None)) is not None:
        earlier.supersede()
    method = getattr(cell.actor, declared.name)
    name = getattr(method, "__qualname__", declared.name).rpartition("<locals>.")[2]
    attempt = job.attempt = Attempt(job, name, is_blocking=declared.is_blocking)
    attempt.waits.is_resting = is_resting
    attempt.is_replay = bool(job.rest.waiting)
    if not declared.is_blocking:
        note_timers(cell.runtime.loop)
    job.started_at = job.work.now()
    EXECUTION.set(attempt)
    coroutine: Any = _run_method(job, method, request, attempt)
    coroutine.__qualname__ = f"{cell.cls.__qualname__}.{declared.name}"
    ended = functools.partial(attempt_ended, job, attempt)
    if getattr(cell.cls, "_tenure_watches_jobs", False) and not declared.is_blocking:
        changed = functools.partial(_fail_for_state_change, job, attempt)
        job.pipe = WatchedPipe(cell, coroutine, ended, changed)
    else:
        job.pipe = JobPipe(cell, coroutine, ended, ended)
    cell.ensure_dependents().pipes[job.pipe] = None
    job.pipe.is_resting = is_resting
    if attempt.is_replay:
        attempt.review.soon()
    if not is_resting:
        cell.runtime.count("jobs: attempts")
        job.rest.end()
        job.work.watch(job)


def continue_attempt(job: JobEntry, attempt: Attempt) -> None:
    """Let a resting attempt work again, now that it has a slot and a record."""
    assert job.pipe is not None
    job.rest.end()
    job.pipe.is_resting = False
    job.started_at = job.work.now()
    attempt.waits.go_on()
    _take_slot(job, attempt)
    job.work.watch(job)


async def _run_method(job: JobEntry, method: Any, request: object, attempt: Attempt) -> None:
    """Load the stored steps, run the job's method, and set `attempt.outcome`."""
    call = functools.partial(method, request, Run(attempt, job.status.attempt))
    if (dry_run := job.work.runtime.dry_run) is not None:
        call = functools.partial(dry_run.call_method, call)
    needs_thread = job.needs_thread
    begin, end = functools.partial(_take_slot, job, attempt), attempt.release_slot
    try:
        if not job.log.is_loaded:
            await _load_log(job, attempt)
        attempt.path.begin()
        try:
            if needs_thread:
                owner = threads.Owner(job.work.cell.path, job.label, job.kind.name)
                await _take_thread(job, attempt)
                wait = functools.partial(_wait_as_due, job, attempt)
                result = await job.work.job_tables.threads.run(call, begin, end, owner, wait)
            else:
                begin()
                attempt.waits.begin()
                result = call()
            if inspect.isawaitable(result):
                result = await result
            attempt.check_awaited()
        except Exception as error:
            await attempt.path.check_end(error)
            if isinstance(refusal := sole_refusal(error), DomainError):
                attempt.refusals.ends_job(refusal)
                await attempt.checkpoint(once="end")
            elif attempt.is_running() and (undo := attempt.undos.passed_by(error)):
                attempt.undone = undo.why
            raise
        await attempt.path.check_end(None)
        await attempt.checkpoint(once="end")
        _note_return(job, attempt, result)
    except asyncio.CancelledError, KeyboardInterrupt:
        raise
    except BaseException as error:
        pipe = job.pipe
        if attempt is not job.attempt or pipe is None or attempt.outcome is not None:
            return  # the attempt was over before its code raised
        if pipe.driven is None:
            _end_abandoned(job, attempt)
        elif pipe.is_lost and is_loss(error):
            raise  # the pipe reports the loss of authority, which uses no attempt
        else:
            _note_failure(job, attempt, error)
    finally:
        attempt.decide(Fate.SUPERSEDED)
        attempt.has_ended = True
        attempt.unawaited = None
        attempt.waits.end()
        attempt.ending.release_steps()
        attempt.path.wake()
        attempt.undos.clear()
        if not needs_thread:
            end()


async def _take_thread(job: JobEntry, attempt: Attempt) -> None:
    """Take the job's reserved thread, or wait for one and only then store the job as running."""
    if job.has_thread and attempt is job.attempt:
        job.has_thread = False
        return
    work = job.work
    await work.job_tables.threads.acquire()
    try:
        await _store_as_running(job, attempt)
    except BaseException:
        work.job_tables.threads.release()
        raise


async def _wait_as_due(
    job: JobEntry, attempt: Attempt, started: Callable[[], Awaitable[None]]
) -> None:
    """Wait out a shortage of threads, so that a crash during it uses no attempt either."""
    if job.has_record:
        await attempt.store(lambda transaction: job.work.record_as_due(transaction, job))
    await started()
    await _store_as_running(job, attempt)


async def _store_as_running(job: JobEntry, attempt: Attempt) -> None:
    if job.has_record:
        await attempt.store(lambda transaction: job.work.record(transaction, job))
    if not attempt.is_current:  # It may have stored nothing, so a crash would not count.
        await cancel_caller()


async def _load_log(job: JobEntry, attempt: Attempt) -> None:
    """Read the steps that earlier instances have stored."""
    await job.log.load(job.work)
    # A later instance may have ended the job and deleted its steps, which would then all run
    # again. An empty commit proves that this instance still had the stream after the read.
    if job.form and not attempt.waits.is_resting:
        await attempt.store(lambda _: None)


def _end_abandoned(job: JobEntry, attempt: Attempt) -> None:
    """End an attempt whose code has ignored its cancellation, so that its pipe reports no end."""
    if job.work.cell.state is State.RUNNING:
        attempt_ended(job, attempt, None)


def _note_failure(job: JobEntry, attempt: Attempt, error: BaseException) -> None:
    """Make the method's exception the outcome."""
    authority = job.work.cell.authority
    if authority is not None and not authority.is_open:
        return  # the lack of authority may be the cause, so the attempt counts as interrupted
    attempt.outcome = None, error


def _note_return(job: JobEntry, attempt: Attempt, result: object) -> None:
    """Note the method's result. Its remaining tasks count until its key gets another job."""
    attempt.outcome = attempt.outcome or (result, None)
    if attempt.fate is Fate.RUNNING:
        attempt.decide(Fate.RETURNED)
        if job.work.returned is None:
            job.work.returned = WeakValueDictionary()
        job.work.returned[job.name] = attempt


def _take_slot(job: JobEntry, attempt: Attempt) -> None:
    """Pass the job's slot to an attempt that begins to work, and start its `timeout_s`."""
    if attempt is job.attempt and not attempt.waits.is_resting:
        attempt.slot = attempt.slot or job.slot
        job.slot = None
        renew_time_limit(job, attempt)


def renew_time_limit(job: JobEntry, attempt: Attempt) -> None:
    """Restart the timer of `timeout_s`, or just stop it if the attempt rests."""
    if attempt is not job.attempt:
        return
    if job.deadline is not None:
        job.deadline.cancel()
    timeout_s = job.declared and job.declared.timeout_s
    if timeout_s is not None and not attempt.waits.is_resting:
        interrupter = job.work.runtime.interrupter
        began_at = job.work.now()
        # An outage of the membership record's store must not use an attempt. It stalls the
        # journal and the job for a while before the loss of contact cancels the attempt.
        gate = job.work.runtime.gate
        stalled_before_s = gate.stalled_s()

        def check() -> None:
            ran_s = job.work.now() - began_at
            limit_s = timeout_s + gate.stalled_s() - stalled_before_s
            left_s = interrupter and interrupter.left_s(ran_s, timeout_s)
            left_s = left_s or round(limit_s - min(ran_s, attempt.waits.worked_s), 3)
            if left_s > 0:
                job.deadline = loop.call_later(left_s, check, context=context)
            else:
                _time_out(job, attempt, timeout_s)

        loop, context = job.work.runtime.loop, job.work.runtime.context.copy()
        job.deadline = loop.call_later(timeout_s, check, context=context)


def _time_out(job: JobEntry, attempt: Attempt, timeout_s: float) -> None:
    """Fail an attempt with `TimeoutError` at once, because it may ignore its cancellation."""
    if job.pipe is not None and not job.pipe.is_done and attempt.outcome is None:
        text = f"the attempt took more than timeout_s={timeout_s:g}"
        attempt.outcome = None, TimeoutError(text)
        attempt.is_aborted = True
        is_last = is_last_attempt(job) and not is_excused(job, attempt)
        attempt.decide(Fate.CANCELLED if is_last else Fate.SUPERSEDED)
        job.pipe.end()
        job.work.cell.push(job)
        if job.needs_thread:
            job.work.runtime.loop.call_later(threads.REPORT_S, _warn_of_kept_slot, job, attempt)


def _warn_of_kept_slot(job: JobEntry, attempt: Attempt) -> None:
    """Until a timed-out thread returns, report it whenever jobs wait for its slot."""
    if attempt.slot is None:
        return
    job.work.runtime.loop.call_later(threads.REPORT_S, _warn_of_kept_slot, job, attempt)
    if attempt.slot.is_wanted:
        job.work.runtime.log(
            "jobs are waiting, while the thread of a timed-out attempt keeps its slot of "
            "running_max; give its blocking calls a timeout",
            job.work.cell.path,
            key=job.label,
            type=job.kind.name,
        )


def _fail_for_state_change(job: JobEntry, attempt: Attempt, state: StateOwner) -> None:
    """Undo the job's change of `self.state` and fail the job, even if it has just returned."""
    if not attempt.is_current or job.pipe is None:
        return
    jobs = cast("Iterable[JobEntry]", job.work.rows(JOB_PREFIX).values())
    if any(each.attempt is not None and each.attempt.is_blocking for each in jobs):
        return  # that job's thread may have made the change meanwhile
    state.undo_change()
    text = (
        f"the job {job.label!r} changed self.state, which was undone because only a command "
        f"can store a change; make it in a @command, and call that with "
        f"await run.commit(self.METHOD.message(...))"
    )
    job.has_bug = True
    job.abort(attempt, PersistError(text), Fate.CANCELLED)
