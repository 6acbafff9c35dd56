"""The row of a job: how it is added, begins attempts and ends, and what a failed job leaves.

A job ends in one commit, which replaces its row with the row of its `JobEnded`. That commit is
made between two messages, so it cannot conflict with a handler that cancels the job.
"""

import asyncio
import contextlib
import functools
import logging
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any, cast
from weakref import ref

from node.actors.calls.ask import Asker
from node.actors.calls.job_requests import is_from_job
from node.actors.parts import State
from node.actors.pipe import Pipe
from node.actors.reporting.figures import INTERRUPTED, outcome_of
from node.actors.supervision import StopCause, describe, failure_for_asker
from node.errors import ActorFailedError, MessageError, TenureError
from node.jobs.actor_work import ActorWork
from node.jobs.api import JOB_RULES, Declared, JobOutcome
from node.jobs.attempt import Attempt, Fate
from node.jobs.awaiting.outcomes import Starter, note_start
from node.jobs.conclusion import attempt_ended, conclude, fail_if_blocked
from node.jobs.declarations import (
    declared_for,
    is_exclusive_row,
    why_no_method,
)
from node.jobs.ended import QUEUE_PREFIX, EndedEntry, keep_outcome, unblock_queue
from node.jobs.runner import continue_attempt, start_attempt
from node.jobs.steps.log import STARTER, StepLog
from node.jobs.steps.progress import Progress
from node.jobs.steps.step import StepKind, sole_refusal
from node.jobs.waiting.resting_row import Rest, recheck
from node.journal.store import Kind, Reminder
from node.serialization.domain_errors import DomainError
from node.serialization.messages import message_class
from node.storage.commits.transaction import Transaction
from node.storage.due.slots import Slot
from node.storage.errors import PersistError
from node.storage.formats.job_rows import JOB_PREFIX, PLAIN, WITH_STEPS, WITH_WAITS, JobRow
from node.storage.receipts.run_keys import RUN_ID_BYTES, hold_of
from node.storage.work import payloads
from node.storage.work.life_cycle import NEW, Phase, Rules, Status
from node.storage.work.pending import WorkItem
from node.storage.work.withholding import bind_to_contact

JOBS_MAX = 1000
RESUMABLE_S = 7 * 86_400.0
RESUMABLE_MAX = 100  # per actor
# An interruption uses no attempt, so the member warns after this many without an advance.
INTERRUPTIONS_WARNED = 3
_FAILED = "failed"
_HIDDEN = b"\xff"  # no UTF-8 string starts with it


@dataclass(slots=True, eq=False, weakref_slot=True)
class JobEntry(WorkItem):
    """A job that has not ended. Its row's key is random, and `name` is the user's key."""

    PREFIX = JOB_PREFIX
    WHAT = "a job"
    IS_ACTIVE = True

    work: ActorWork
    name: bytes
    attempt: Attempt | None = None  # the attempt that counts
    pipe: Pipe | None = None
    started_at: float = 0.0  # of that attempt, or when it last ended a rest
    stored_at: float = 0.0  # when the job last stored a step or a commit
    deadline: asyncio.TimerHandle | None = None  # the timer of `timeout_s`
    has_bug: bool = False  # the job's code has a mistake that another attempt would repeat
    slot: Slot | None = None  # under `running_max`, until its attempt takes it over
    has_thread: bool = False  # reserved with its record, until its attempt takes it over
    may_repeat_unstorable: bool = False  # after an operator's retry; see `note_unstorable`
    may_leave_path: bool = False  # once, after a forced retry; see `stored_path.py` and `undos.py`
    retried_at: float = 0.0  # the Unix time at which an operator has had its waits checked
    form: str = PLAIN  # of its stored row
    durable_form: str = PLAIN  # the latest form that the journal has confirmed
    rest: Rest = field(init=False)
    starter: bytes = b""  # the key of another job's call that has started this one
    is_child: bool = False  # a call or commit of a job has started this one in this instance
    log: StepLog = field(kw_only=True)

    def __post_init__(self) -> None:
        self.rest = Rest(ref(self))

    @classmethod
    def read(cls, work: ActorWork, key: bytes, row: Reminder, due: float) -> JobEntry:
        """Build the entry of a stored row."""
        name, log = payloads.first_part(row.data, b""), StepLog(key, is_loaded=False)
        if name.startswith(_HIDDEN):
            return FailedJob(work, key, row.kind, row.data, due, name, log=log)
        entry = cls(work, key, row.kind, row.data, due, name, log=log)
        with contextlib.suppress(MessageError):  # `check` reports it
            _, entry.form, entry.rest.waiting, _ = JobRow.read(row.data)
        return entry

    def check(self) -> None:
        """Raise `MessageError` if the request is unreadable, has no method, or the job is held."""
        if why := why_no_method(self.work.cell.cls, self.request):
            raise MessageError(why)
        why, until = self.work.job_tables.held.get(self.key, ("", 0.0))
        if self.work.runtime.wall_clock() < until:
            raise MessageError(why)

    def started(self) -> Status:
        """A job whose hold is over ends, because its step has run as often as it may."""
        was_held = self.awaits_operator and self.status.is_excused
        return (self.status.exhausted(self.rules) if was_held else self.status).started(self.rules)

    @property
    def label(self) -> str:
        return self.name.decode(errors="replace")

    @property
    def user_key(self) -> bytes:
        return self.name

    @property
    def payload(self) -> bytes:
        """The serialized request."""
        return JobRow.read(self.data).payload

    @property
    def request(self) -> object:
        """A new copy of the request."""
        return payloads.decode_message(self.kind, self.payload)

    @property
    def declared(self) -> Declared | None:
        """The options of the job's `@job`, or None if this code has no method for the request."""
        return declared_for(self.work.cell.cls, message_class(self.kind.name) or object)

    @property
    def drain_s(self) -> float:
        """How long a drain waits for this job, and an ending attempt for its steps."""
        declared = self.declared
        return 0.0 if declared is None else declared.drain_s

    @property
    def rules(self) -> Rules:
        """The attempts and backoff that the job's `@job` declares."""
        declared = self.declared
        return JOB_RULES if declared is None else declared.rules

    @property
    def is_exclusive(self) -> bool:
        return is_exclusive_row(self.work.cell.cls, self.key, self.kind)

    @property
    def awaits_operator(self) -> bool:
        return self.key in self.work.job_tables.held

    @property
    def has_finished(self) -> bool:
        """Whether the job's method has returned or refused, and only that commit is missing."""
        outcome = self.attempt.outcome if self.attempt else None
        if outcome is None:
            return False
        return outcome[1] is None or isinstance(sole_refusal(outcome[1]), DomainError)

    @property
    def callers(self) -> list[Asker]:
        """The callers that await `JOB.result` for this job's key."""
        return [] if self.work.waiters is None else self.work.waiters.callers_of(self.name)

    @property
    def is_held_back(self) -> bool:
        """Whether the job can begin no step until it has moved or is retried."""
        if self.has_record:
            return self.attempt is not None and self.attempt.ending.has_begun
        return not self.work.job_tables.drains.admits(self)

    def set_request(self, kind: Kind, payload: bytes) -> None:
        """Encode the row again in memory with this request. Its key, status and steps stay."""
        self.kind = kind
        self.data = JobRow(self.name, self.form, self.rest.waiting, payload).encode()

    def require(self, form: str, transaction: Transaction) -> None:
        """Store the row in the form for steps or for waits, before a step has an effect."""
        self.work.job_tables.with_steps.add(self.kind.name)
        if self.form != WITH_WAITS:
            self.form = form
        if self.form == WITH_WAITS:
            self.rest.enlist()
        self.set_request(self.kind, self.payload)
        transaction.work_changes = {self.key: self}
        transaction.size += len(self.data)
        transaction.emit(functools.partial(setattr, self, "durable_form", self.form))
        self.work.commit(transaction)

    def added(self, transaction: Transaction | None) -> None:
        """Record the first attempt in the same commit, unless it has to wait or to be parked."""
        work, self.durable_form = self.work, self.form
        if self.form == WITH_WAITS:
            self.rest.enlist()
            work.must_replay |= bool(self.rest.waiting)
        if transaction and self.starter:
            self.log.add(transaction, STARTER, self.starter)
            note_start(transaction, self.name, self.starter)
        if transaction is not None:
            self.is_child = type(transaction.stored) is Progress or is_from_job(transaction.asker)
        must_wait = self.status is not NEW or work.withholds(self)
        if transaction is None or must_wait or not self.may_begin():
            work.arm(self)
        else:
            work.begin_attempt(self, transaction)

    @property
    def starter_hold(self) -> Starter:
        """The row of the job that has started this one, which keeps the outcome from expiring."""
        if not self.log.is_loaded:
            return "unknown"
        logged = self.log.get(STARTER)
        return logged and hold_of(logged.outcome)

    def may_begin(self) -> bool:
        """Request a `running_max` slot if the job needs one, and return whether the job may run.
        The slot precedes the record, so that a crash while the job waits uses no attempt."""
        declared, work = self.declared, self.work
        if not self.has_record and not work.job_tables.drains.admits(self):
            self._hold_back()
            return False
        if work.writer.has_stand_ins and self.is_exclusive:
            bind_to_contact(work.writer)
        if declared is None or declared.running_max is None:
            return True
        if self.slot is None:
            slots = work.job_tables.slots_of(work.cell.cls, self.row_kind)
            assert slots is not None
            self.slot = slots.request(work.name, self.next_at, functools.partial(work.arm, self))
            if not self.slot.is_granted:
                work.runtime.count("jobs: throttled")
                self._record_wait()
        return self.slot.is_granted

    def attempt_begins(self, transaction: Transaction) -> None:
        self.rest.store_end(transaction)
        self.work.job_tables.drains.began(self)
        # An attempt that continues after a rest is a coroutine, and takes no further thread.
        if self.needs_thread and self.has_record and self.attempt is None:
            self._reserve_thread(transaction)

    @property
    def needs_thread(self) -> bool:
        """Whether the job's method is called in a thread."""
        declared = self.declared
        return bool(declared and declared.is_blocking) and not self.work.job_tables.is_simulated

    def _reserve_thread(self, transaction: Transaction) -> None:
        """Take a free thread with the record, or else store the job as due until it has one.

        In memory the job runs either way, so that it keeps its entity, and a drain waits for it.
        """
        work = self.work
        # A slow start must not hold up the jobs of other actors.
        if not self.has_thread and work.cell.state is State.RUNNING:
            self.has_thread = work.job_tables.threads.reserve()
        if not self.has_thread:
            work.record_as_due(transaction, self)

    def _hold_back(self) -> None:
        """Leave the due job to its next host."""
        drains = self.work.job_tables.drains
        drains.hold_back(self)
        # A `Backlog` passes over a withheld job, which lets the jobs of other shards use the
        # slots. On a leaving member, it would load all throttled entities in vain.
        self.is_withheld = drains.leave is None
        self._release_reserved()
        self._record_wait()

    def _record_wait(self) -> None:
        """Record that the due job is not running, so that no lost member counts against it."""
        if self.has_record:
            self.work.interrupted(self)
        elif self.status is not NEW:
            transaction = Transaction(self.work.cell)
            self.work.record(transaction, self)
            self.work.writer.submit(transaction)

    @property
    def is_throttled(self) -> bool:
        """Whether the job is due, and waits for a slot of `running_max`."""
        return self.slot is not None and not self.slot.is_granted

    @property
    def may_rest(self) -> bool:
        """Whether the entity may passivate: the job's slot is far off, and no caller awaits it."""
        if self.slot is None or self.slot.is_near:
            return False
        # Otherwise, the poller could not start the entity in time for its turn.
        knows_kinds = self.work.tables.poller.knows_kinds
        waiters = self.work.waiters
        return knows_kinds and (waiters is None or waiters.is_empty)

    def removed(self, transaction: Transaction, successor: WorkItem | None) -> None:
        """Drop the attempt's messages from now on, and cancel it after the commit."""
        if self.pipe is not None and self.attempt is not None:
            self.attempt.decide(Fate.CANCELLED)
            transaction.emit(self.pipe.end, self.attempt.supersede)
        self.forget_attempt()
        self.work.job_tables.held.pop(self.key, None)
        self.work.with_waits.pop(self, None)
        self.work.with_conditions.pop(self, None)
        if successor is not None:  # a `FailedJob` takes over its steps
            return
        if self._notice_key not in (transaction.work_changes or ()):  # an operator discards it
            keep_outcome(self, transaction, None)
        self.log.delete(transaction)
        unblock_queue(self.work, transaction, self.name)

    def _release_reserved(self) -> None:
        slot, self.slot = self.slot, None
        if slot is not None:
            slot.release()
        if self.has_thread:
            self.has_thread = False
            self.work.job_tables.threads.release()

    def forget_attempt(self) -> None:
        """Detach the current attempt, if any, so that it can store nothing more."""
        self._release_reserved()
        if self.deadline is not None:
            self.deadline.cancel()
        if self.attempt is not None:
            self._add_end_to_figures(self.attempt)
            self.attempt.decide(Fate.SUPERSEDED)
            self.attempt.waits.close(is_cancelled=self.attempt.fate is Fate.CANCELLED)
            self.attempt.order.close()
            self.work.must_replay |= bool(self.rest.waiting) and self.is_current
        self.attempt = self.pipe = self.deadline = None

    def _add_end_to_figures(self, attempt: Attempt) -> None:
        if attempt.outcome is not None:
            error = attempt.outcome[1]
            self.count_run(attempt, outcome_of(error and sole_refusal(error)))
        elif not attempt.waits.is_resting:
            self.count_run(attempt, INTERRUPTED)

    def count_run(self, attempt: Attempt, outcome: str) -> None:
        """Add the time since the attempt began or last rested to the figures."""
        cell, name = self.work.cell, attempt.name.rpartition(".")[2]
        took_s = 0.0 if attempt.waits.is_resting else self.work.now() - self.started_at
        label = cast(Any, cell.executor).type_label
        cell.runtime.figures.worked(label, name, outcome, took_s, cell.runtime.clock())

    @property
    def step_s(self) -> float:
        """For how long the job has worked without storing a step or a commit; 0 while it waits."""
        if self.attempt is None or self.attempt.waits.is_resting:
            return 0.0
        steps = self.attempt.running.values()
        has_wait = any(each.kind is StepKind.WAIT or each.is_queued for each in steps)
        if has_wait and all(each.has_waited for each in steps):
            return 0.0
        return self.work.now() - max(self.started_at, self.stored_at)

    def restart(self) -> None:
        """Cancel the running attempt without counting it, and begin another."""
        if self.pipe is not None:
            self.pipe.end()
        self.rest.end()
        self.forget_attempt()
        self.work.arm(self)

    def fire(self) -> None:
        """Start an attempt now, or else after `pre_start`."""
        if self.work.cell.state is State.RUNNING and self.has_record:
            self.open()
        else:
            self._release_reserved()  # a slow start must not hold up the jobs of other actors
            self.work.cell.push(self)

    def open(self) -> None:
        """Start or continue an attempt, conclude an aborted one, or fail a job without attempts."""
        cell, declared = self.work.cell, self.declared
        if not self.is_current or cell.closed or declared is None:
            return
        if self.attempt is not None:
            if self.attempt.is_aborted:
                attempt_ended(self, self.attempt, None)
            elif self.attempt.waits.is_resting and self.has_record and self.may_begin():
                continue_attempt(self, self.attempt)
        elif self.has_record:
            if self.may_begin():
                cell.variables.copy().run(start_attempt, self, declared, self.request)
        elif self.status.phase is Phase.ENDED:
            why = self.status.error or "it has no attempts left"
            error = ActorFailedError("PersistError", why)
            if self.status.lost:
                why = "the member that ran the last attempt of this job was lost"
                error = ActorFailedError("HostLostError", why)
            text = "a job has failed, because it has no attempts left"
            cell.runtime.log(text, cell.path, level=logging.ERROR, key=self.label, error=why)
            # Its `JobEnded` may be what has ended the members, so it needs a record of its own.
            self._end_resumably(error, is_urgent=False)

    def give_up(self, cause: BaseException | None) -> None:
        """End the job as failed."""
        if cause is None:
            self.work.cell.push(self)
        else:
            self.fail_resumably("a job has failed in its last attempt", cause)

    def fail_resumably(self, text: str, cause: BaseException) -> None:
        """Log `text`, and end the job as failed."""
        self.log_failure(text, cause)
        self._end_resumably(failure_for_asker(cause), is_urgent=True)

    def log_failure(self, text: str, cause: BaseException) -> None:
        """Warn that the job has failed for good.

        Jobs fail in bursts, so as an ERROR this line would let a mail handler stall the member.
        """
        cell = self.work.cell
        cell.runtime.diagnostics.log_failure(
            text, cell.path, cause, key=self.label, error=describe(cause), type=self.kind.name
        )

    def abort(self, attempt: Attempt, error: TenureError, fate: Fate) -> None:
        """Fail the current attempt with `error` and cancel it, so that its code cannot catch
        that."""
        assert self.pipe is not None
        attempt.outcome = None, error
        attempt.is_aborted = True
        attempt.decide(fate)
        self.work.runtime.loop.call_soon(self.pipe.end)  # its task is still running
        self.work.cell.push(self)

    def _end_resumably(self, error: TenureError, *, is_urgent: bool) -> None:
        """End the job as failed, and keep its steps in a `FailedJob` for `jobs.resume`."""
        work, notice = self.work, self.notice("failed", payloads.encode_error(error))
        notice.is_urgent = is_urgent
        work.runtime.count("jobs: gave up")
        # The handler of its next `JobEnded` needs another `current_key`.
        notice.key += work.runtime.rng.randbytes(RUN_ID_BYTES)
        surplus = _failed_among(work.rows(JOB_PREFIX).values())[: 1 - RESUMABLE_MAX]
        for each in surplus:
            text = "a failed job can no longer be resumed, because its actor has too many"
            work.runtime.log(text, work.cell.path, key=each.label, limit=RESUMABLE_MAX)
        changes = dict[bytes, WorkItem | None].fromkeys(each.key for each in surplus)
        work.write(changes | {self.key: FailedJob.of(self, error), notice.key: notice})

    @property
    def _notice_key(self) -> bytes:
        return EndedEntry.PREFIX + self.key[len(JOB_PREFIX) :]

    def notice(self, outcome: JobOutcome, answer: bytes) -> EndedEntry:
        """Return the row of the `JobEnded` that replaces this row when the job ends."""
        key = self._notice_key
        data = payloads.join(self.name, outcome, answer, payloads.last_part(self.data))
        now, hold = self.work.now(), self.starter_hold
        return EndedEntry(self.work, key, self.kind, data, now, self.name, outcome, hold)

    def progressed(
        self, transaction: Transaction, change: int, *, is_progress: bool = True
    ) -> None:
        """Record the `change` of a step or a `Run.commit`, which may give the job attempts back."""
        self.stored_at = self.work.now()
        status = self.status.idled(None).changed(change)
        if is_progress:
            status = status.progressed(self.work.now() - self.started_at)
        if status.interruptions and is_progress:
            status = status._replace(interruptions=0)
        self.work.progressed(self, transaction, status)

    def set_idle(self, idle_s: float | None) -> None:
        """Record for how long an attempt that cannot rest has only waited, or that it works."""
        if (status := self.status.idled(idle_s)) != self.status:
            transaction = Transaction(self.work.cell)
            self.work.progressed(self, transaction, status)
            self.work.writer.submit(transaction)

    def end_idleness(self, transaction: Transaction) -> None:
        """Record that the attempt works again, so that a crash from now on uses an attempt."""
        self.work.progressed(self, transaction, self.status.idled(None))

    def rows_deleted(self, transaction: Transaction | None) -> None:
        """Check the waits of all the actor's jobs, because the runtime has deleted some rows."""
        recheck(self.work, transaction)

    def halt(self) -> None:
        """End the attempt with its instance. It counts only with an outcome, or as the cause."""
        attempt, cell = self.attempt, self.work.cell
        reason = cell.lifecycle.stop_reason
        has_failed = reason is None or reason.cause is StopCause.FAILED
        fail_if_blocked(self)
        if attempt is not None and attempt.outcome is not None:
            conclude(self, *attempt.outcome)
        elif attempt is not None and attempt.blame is not None and has_failed:
            conclude(self, None, PersistError(f"a handler of run.commit failed: {attempt.blame!r}"))
        else:
            if attempt is not None and self.has_record:
                self.status = self.status._replace(interruptions=self.status.interruptions + 1)
                if self.status.interruptions >= INTERRUPTIONS_WARNED:
                    attempt.warn_of_interruptions()
            self.forget_attempt()
            self.work.interrupted(self)


@dataclass(slots=True, eq=False)
class FailedJob(JobEntry):
    """A job that has used its attempts, until it is resumed or its row is due.

    It keeps the job's row, which holds the receipts of its calls. The data is
    `[0xff and the name, "failed", its form, request]`, so the user's key is free. An earlier
    release parks the row, and finds the key free too.
    """

    IS_ACTIVE = False

    @property
    def group(self) -> bytes:
        """A failed job does not count towards the limit on jobs."""
        return _HIDDEN

    @classmethod
    def of(cls, job: JobEntry, error: TenureError) -> FailedJob:
        """Return the row that replaces a job."""
        work, name = job.work, _HIDDEN + job.name
        data = payloads.join(name, _FAILED, job.form, job.payload)
        # Only a row with an error is listed, and a refusal may have no text.
        text = describe(error) if isinstance(error, DomainError) else str(error)
        status = job.status.ended(text, work.runtime.wall_clock())
        log, due = StepLog(job.key, is_loaded=False), work.now() + RESUMABLE_S
        return cls(work, job.key, job.kind, data, due, name, log=log, status=status)

    def resumed(self) -> JobEntry:
        """Return the row that replaces this one, with all its attempts. Raises `MessageError`."""
        _, _, form, payload = payloads.split(self.data, bytes, str, str, bytes)
        work = self.work
        job = JobEntry(work, self.key, self.kind, b"", work.now(), self.user_key, log=self.log)
        job.form = form
        job.set_request(self.kind, payload)
        job.status = job.status.due()  # unlike a new one, it is checked and may be parked
        return job

    @property
    def user_key(self) -> bytes:
        """The key that the user has started the job with."""
        return self.name.removeprefix(_HIDDEN)

    @property
    def label(self) -> str:
        return self.user_key.decode(errors="replace")

    @property
    def is_exclusive(self) -> bool:
        return False

    def check(self) -> None:
        """Accept the row always, because expiring needs none of the job's code."""

    def added(self, transaction: Transaction | None) -> None:
        """Arm the row's expiry, and mark the entity so that operators find it while passivated."""
        work = self.work
        if transaction is not None:
            work.record(transaction, self)
            mark = functools.partial(work.tables.mark_failing, work.name)
            mark()  # a crash could follow the commit, and nothing would start the entity again
            transaction.emit(mark)  # a sweep could have preceded the commit
        work.arm(self)

    def may_begin(self) -> bool:
        """Queue the expiry and return False. A suspended handler may be resuming the job."""
        self.work.cell.push(self)
        return False

    def open(self) -> None:
        """Delete the row, because the time for resuming the job is over."""
        if self.is_current and not self.work.cell.closed:
            self.work.write({self.key: None})

    def removed(self, transaction: Transaction, successor: WorkItem | None) -> None:
        """Delete the job's steps, unless `successor` resumes the job."""
        if successor is not None:
            self.work.record(transaction, successor)
            self.work.runtime.count("jobs: resumed")
        else:
            self.log.delete(transaction)


def check_count(work: ActorWork, transaction: Transaction) -> None:
    """Raise `PersistError` if the actor cannot have another job or queue."""
    count = work.count(transaction, JOB_PREFIX, QUEUE_PREFIX)
    if count + len(work.rows(EndedEntry.PREFIX)) >= JOBS_MAX:
        raise PersistError(
            f"this actor has {JOBS_MAX} jobs, which is the limit; let them wait under fewer keys "
            f"with jobs.enqueue, or use more entities"
        )


def starter_of(transaction: Transaction) -> bytes:
    """Return the idempotency key of the call being handled if a job has made it, else b""."""
    key = b"" if transaction.key is None else transaction.key[0]
    return key if hold_of(key) else b""


def new_job(
    work: ActorWork, name: bytes, kind: Kind, payload: bytes, starter: bytes = b""
) -> JobEntry:
    """Return the row of a new job, which is due now and has a random run id."""
    row_key = JOB_PREFIX + work.runtime.rng.randbytes(RUN_ID_BYTES)
    job = JobEntry(work, row_key, kind, b"", work.now(), name, log=StepLog(row_key, is_loaded=True))
    job.starter = starter
    if kind.name in work.job_tables.with_steps:
        job.form = WITH_STEPS  # which saves it a commit
    job.set_request(kind, payload)
    return job


def find_job(work: ActorWork, transaction: Transaction | None, name: bytes) -> JobEntry | None:
    """Return the job under a user's key, as it will be after the transaction."""
    return next((each for each in work.named(name, transaction) if type(each) is JobEntry), None)


def failed_jobs(work: ActorWork, transaction: Transaction, name: bytes) -> list[FailedJob]:
    """Return the failed jobs under a user's key after the transaction, oldest first."""
    return _failed_among(work.named(name, transaction))


def _failed_among(rows: Iterable[WorkItem]) -> list[FailedJob]:
    return sorted((each for each in rows if isinstance(each, FailedJob)), key=lambda j: j.due)
