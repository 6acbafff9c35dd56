"""Jobs: rows whose coroutine runs beside the mailbox until one attempt ends.

An attempt is a pipe of the actor, so it is gated, prevents passivation and ends with its instance.
A job ends in one commit, which replaces its row with the row of its `JobEnded`. That commit is
made between two messages, so it cannot conflict with a handler that cancels the job.
"""

from __future__ import annotations

import asyncio
import functools
import inspect
import logging
from collections.abc import Iterable
from dataclasses import dataclass
from hashlib import blake2b
from typing import Any, Protocol, cast, get_args

from node.actors.authority import is_loss
from node.actors.parts import State
from node.actors.pipe import Pipe
from node.actors.retrying import JOB_REQUEST, job_request
from node.actors.supervision import StopCause, describe, failure_for_asker
from node.errors import ActorFailedError, AuthorityLostError, MessageError, TenureError
from node.journal.store import Kind, Reminder
from node.persistence import records
from node.persistence.commits.transaction import COMMIT_BYTES_MAX, Transaction
from node.persistence.errors import PersistError
from node.persistence.receipts.run_keys import JOB_PREFIX, RUN_ID_BYTES, run_key
from node.persistence.state_forms import form_of
from node.persistence.work import payloads
from node.persistence.work.life_cycle import NEW, Phase, Rules
from node.persistence.work.pending import MessageEntry, PendingWork, WorkItem, encode_key
from node.persistence.work.runs import JOB_RULES, Declared, JobEnded, JobOutcome, Run
from node.persistence.work.slots import Slot, Slots
from node.persistence.work.state_watch import StateOwner, WatchedPipe
from node.serialization.definitions import nearest_base
from node.serialization.domain_errors import DomainError
from node.serialization.messages import message_class

JOBS_MAX = 1000
QUEUE_PREFIX = b"\xffQ"
_COUNTERS = {"done": "jobs: done", "cancelled": "jobs: cancelled", "failed": "jobs: failed"}


class Queue(Protocol):
    """The jobs that wait for a key. `QueueEntry` implements and documents it."""

    def unblock(self, transaction: Transaction) -> None: ...


@dataclass(slots=True, eq=False)
class JobEntry(WorkItem):
    """A job that has not ended. Its row's key is random, and `name` is the user's key."""

    PREFIX = JOB_PREFIX
    WHAT = "a job"

    name: bytes
    run: Run | None = None  # the attempt that counts
    pipe: Pipe | None = None
    started_at: float = 0.0  # of that attempt
    deadline: asyncio.TimerHandle | None = None  # of its `timeout_s`
    has_changed_state: bool = False  # a bug, which another attempt would repeat
    slot: Slot | None = None  # under `running_max`, until its attempt takes it over

    @classmethod
    def read(cls, work: PendingWork, key: bytes, row: Reminder, due: float) -> JobEntry:
        """Build the entry of a stored row."""
        return cls(work, key, row.kind, row.data, due, payloads.first_part(row.data, b""))

    def check(self) -> None:
        """Read the request, and find its method."""
        request = self.request
        if self.declared is None:
            raise MessageError(f"the actor has no @job method for {type(request).__name__}")

    @property
    def label(self) -> str:
        return self.name.decode(errors="replace")

    @property
    def payload(self) -> bytes:
        """The serialized request."""
        return cast(bytes, payloads.split(self.data, bytes, bytes)[1])

    @property
    def request(self) -> object:
        """A new copy of the request."""
        return payloads.decode_message(self.kind, self.payload)

    @property
    def declared(self) -> Declared | None:
        """Its `@job`, unless this version of the actor has none."""
        return _declared(self.work.cell.cls, message_class(self.kind.name) or object)

    @property
    def drain_s(self) -> float:
        """How long a leave waits for it."""
        declared = self.declared
        return 0.0 if declared is None else declared.drain_s

    @property
    def rules(self) -> Rules:
        """Those of its `@job`."""
        declared = self.declared
        return JOB_RULES if declared is None else declared.rules

    def mark(self) -> bytes:
        """Return a digest of the actor's state, from which the next attempt starts."""
        actor, claim = self.work.cell.actor, self.work.writer.claim
        state = getattr(actor, "state", None)
        cls: type = type(actor)
        state_type: type = type(state)
        try:
            data = b"" if state is None else form_of(cls, state_type).dump(state)
        except MessageError:
            data = b""
        if not data and claim is not None:  # any event may have changed such a state
            data = str(claim.seq).encode()
        return blake2b(data, digest_size=8).digest()

    def added(self, transaction: Transaction | None) -> None:
        """Record the first attempt in the same commit, unless it has to wait or to be parked."""
        if transaction is None or self.status is not NEW or not self.may_begin():
            self.work.arm(self)
        else:
            self.work.begin_attempt(self, transaction)

    def may_begin(self) -> bool:
        """Take a slot, or wait for one. That precedes the record, so a crash uses no attempt."""
        declared, work = self.declared, self.work
        if work.writer.is_stand_in:
            return False
        if declared is None or declared.running_max is None:
            return True
        if self.slot is None:
            method, by_method = getattr(work.cell.cls, declared.name), work.persistence.slots
            if method not in by_method:
                by_method[method] = Slots(declared.running_max)
            self.slot = by_method[method].request(work, functools.partial(work.arm, self))
            if not self.slot.is_granted:
                self._wait_for_slot()
        return self.slot.is_granted

    def _wait_for_slot(self) -> None:
        """The record of an interrupted attempt still names its member, whose loss would count."""
        self.work.cell.runtime.count("jobs: throttled")
        if self.has_record:
            self.work.interrupted(self)
        elif self.status is not NEW:
            transaction = Transaction(self.work.cell)
            self.work.record(transaction, self)
            self.work.writer.submit(transaction)

    @property
    def is_throttled(self) -> bool:
        """Whether it is due, and waits for a slot."""
        return self.slot is not None and not self.slot.is_granted

    def removed(self, transaction: Transaction, successor: WorkItem | None) -> None:
        """Drop the attempt's messages from now on, and cancel it after the commit."""
        if self.pipe is not None:
            transaction.emit(self.pipe.end)
        self._forget_attempt()
        _unblock_queue(self.work, transaction, self.name)

    def _release_slot(self) -> None:
        slot, self.slot = self.slot, None
        if slot is not None:
            slot.release()

    def _forget_attempt(self) -> None:
        self._release_slot()
        if self.deadline is not None:
            self.deadline.cancel()
        self.run = self.pipe = self.deadline = None

    def restart(self) -> None:
        """Cancel the running attempt without counting it, and begin another."""
        if self.pipe is not None:
            self.pipe.end()
        self._forget_attempt()
        self.work.arm(self)

    def fire(self) -> None:
        """Start an attempt now, or else after `pre_start`."""
        if self.work.cell.state is State.RUNNING and self.has_record:
            self.open()
        else:
            self._release_slot()  # a slow start must not hold up the jobs of other actors
            self.work.cell.push(self)

    def open(self) -> None:
        """Start an attempt, or do what must happen between two messages."""
        cell, declared = self.work.cell, self.declared
        if not self.is_current or cell.closed or declared is None:
            return
        if self.run is not None:
            if self.run._is_aborted:
                self._attempt_ended(self.run, None)
        elif self.has_record:
            if self.may_begin():
                cell.variables.copy().run(self._start, declared, self.request)
        elif self.status.phase is Phase.ENDED:
            why = self.status.error or "it has no attempts left"
            error = ActorFailedError("PersistError", why)
            if self.status.lost:
                why = "the member that ran the last attempt of this job was lost"
                error = ActorFailedError("HostLostError", why)
            text = "a job has failed, because it has no attempts left"
            cell.runtime.log(text, cell.path, level=logging.ERROR, key=self.label, error=why)
            # Its `JobEnded` may be what has ended the members, so it needs a record of its own.
            self._end("failed", payloads.encode_error(error), is_urgent=False)

    def give_up(self, cause: BaseException | None) -> None:
        """End the job as failed."""
        if cause is None:
            self.work.cell.push(self)
        else:
            self._end("failed", payloads.encode_error(failure_for_asker(cause)))

    def _start(self, declared: Declared, request: object) -> None:
        cell, claim, run_id = self.work.cell, self.work.writer.claim, self.key[len(JOB_PREFIX) :]
        assert claim is not None
        key, attempt = run_key(claim.head.id, run_id), self.status.attempt
        run = self.run = Run(self, key, attempt, is_blocking=declared.is_blocking)
        self.started_at = self.work.now()
        JOB_REQUEST.set(job_request(run_id))
        coroutine: Any = self._attempt(getattr(cell.actor, declared.name), request, run)
        coroutine.__qualname__ = f"{cell.cls.__qualname__}.{declared.name}"
        ended = functools.partial(self._attempt_ended, run)
        if getattr(cell.cls, "_tenure_watches_jobs", False) and not declared.is_blocking:
            changed = functools.partial(self._changed_state, run)
            self.pipe = WatchedPipe(cell, coroutine, ended, changed)
        else:
            self.pipe = Pipe(cell, coroutine, ended, ended)
        cell.ensure_dependents().pipes[self.pipe] = None
        cell.runtime.count("jobs: attempts")
        self.work.watch(self)

    async def _attempt(self, method: Any, request: object, run: Run) -> None:
        call, persistence = functools.partial(method, request, run), self.work.persistence
        needs_thread = run._is_blocking and not persistence.is_simulated
        slot: Slot | None = None  # held until the code ends, even if it ignores its cancellation

        def begin() -> None:
            nonlocal slot
            if run is self.run:
                slot, self.slot = self.slot, None
                self._limit_time(run)

        def end() -> None:
            if slot is not None:
                slot.release()

        try:
            if needs_thread:
                result = await persistence.threads.run(call, begin, end, self.work.cell.path)
            else:
                begin()
                result = call()
            if inspect.isawaitable(result):
                result = await result
            run._outcome = run._outcome or (result, None)
        except (asyncio.CancelledError, KeyboardInterrupt):
            raise
        except BaseException as error:
            cell, pipe = self.work.cell, self.pipe
            if run is not self.run or pipe is None or run._outcome is not None:
                return
            if pipe.driven is None:  # it ignored its cancellation, and its pipe reports no end
                if cell.state is State.RUNNING:
                    self._attempt_ended(run, None)
            elif pipe.is_lost and is_loss(error):
                raise
            elif cell.authority is None or cell.authority.is_open:
                run._outcome = None, error
        finally:
            if not needs_thread:
                end()

    def _limit_time(self, run: Run) -> None:
        timeout_s = self.declared and self.declared.timeout_s
        if timeout_s is not None:
            loop = self.work.cell.runtime.loop
            self.deadline = loop.call_later(timeout_s, self._time_out, run, timeout_s)

    def _time_out(self, run: Run, timeout_s: float) -> None:
        """Give the attempt its outcome now, because it may ignore its cancellation."""
        if self.pipe is not None and not self.pipe.is_done and run._outcome is None:
            text = f"the attempt took more than timeout_s={timeout_s:g}"
            run._outcome = None, TimeoutError(text)
            run._is_aborted = True
            self.pipe.end()
            self.work.cell.push(self)

    def _changed_state(self, run: Run, state: StateOwner) -> None:
        """Undo the change and fail the job, even if the same step has returned a result."""
        if run.is_cancelled or self.pipe is None:
            return
        jobs = cast("Iterable[JobEntry]", self.work.rows(JOB_PREFIX).values())
        if any(each.run is not None and each.run._is_blocking for each in jobs):
            return  # its thread may have made the change during this step
        state.undo_change()
        text = (
            f"the job {self.label!r} changed self.state, which was undone because only a command "
            f"can store a change; make it in a @command, and call that with "
            f"await run.commit(self.METHOD.message(...))"
        )
        run._outcome = None, PersistError(text)
        run._is_aborted = True
        self.has_changed_state = True
        self.work.cell.runtime.loop.call_soon(self.pipe.end)  # its task is still running
        self.work.cell.push(self)

    def _attempt_ended(self, run: Run, interruption: Exception | None) -> None:
        """Act on the end of an attempt. It runs between two messages."""
        if run is not self.run:
            return
        if run._outcome is None and not isinstance(interruption, AuthorityLostError | None):
            run._outcome = None, interruption
        if run._outcome is None:  # it has lost its authority, which uses no attempt
            self._forget_attempt()
            self.work.arm(self)
        else:
            self._conclude(*run._outcome)

    def _conclude(self, result: object, error: BaseException | None) -> None:
        cell = self.work.cell
        self._forget_attempt()
        if error is None:
            try:
                self._end("done", _encode_result(result))
                return
            except TenureError as unstorable:  # another attempt would repeat the work in vain
                error, is_final = unstorable, True
        else:
            error = _sole_refusal(error)
            is_final = isinstance(error, DomainError) or self.has_changed_state
        if not isinstance(error, DomainError):
            cell.runtime.actor_failed(cell, error, f"job {self.label}", "resume")
        if is_final:
            self.give_up(error)
        else:
            self.work.failed(self, describe(error), cause=error)

    def _end(self, outcome: JobOutcome, answer: bytes, *, is_urgent: bool = True) -> None:
        notice = self.notice(outcome, answer)
        notice.is_urgent = is_urgent
        self.work.write({self.key: None, notice.key: notice})

    def notice(self, outcome: JobOutcome, answer: bytes) -> EndedEntry:
        """Return the row that replaces this one when the job ends."""
        key = EndedEntry.PREFIX + self.key[len(JOB_PREFIX) :]
        data = payloads.join(self.name, outcome, answer, payloads.last_part(self.data))
        return EndedEntry(self.work, key, self.kind, data, self.work.now(), self.name, outcome)

    def progressed(self, transaction: Transaction, *, is_certain: bool) -> None:
        """Note progress, in the transaction of a `Run.commit`."""
        status = self.status.progressed(self.work.now() - self.started_at, is_certain=is_certain)
        self.work.progressed(self, transaction, status)

    def halt(self) -> None:
        """End the attempt. It counts only if it has an outcome, or has made the instance fail."""
        run, cell = self.run, self.work.cell
        reason = cell.lifecycle.stop_reason
        has_failed = reason is None or reason.cause is StopCause.FAILED
        if run is not None and run._outcome is not None:
            self._conclude(*run._outcome)
        elif run is not None and run._blame is not None and has_failed:
            self._conclude(None, PersistError(f"a handler of run.commit failed: {run._blame!r}"))
        else:
            self._forget_attempt()
            self.work.interrupted(self)


@dataclass(slots=True, eq=False)
class EndedEntry(MessageEntry):
    """The `JobEnded` of a job, until a handler has committed it."""

    PREFIX = b"\xffE"
    WHAT = "the end of a job"
    EXTRA_BYTES = COMMIT_BYTES_MAX  # a full state must not keep a job from ending

    name: bytes
    outcome: str
    is_urgent: bool = True

    @classmethod
    def read(cls, work: PendingWork, key: bytes, row: Reminder, due: float) -> EndedEntry:
        """Build the entry of a stored row."""
        try:
            outcome = payloads.split(row.data, bytes, str, bytes, bytes)[1]
        except MessageError:
            outcome = "unknown"
        return cls(work, key, row.kind, row.data, due, payloads.first_part(row.data, b""), outcome)

    def check(self) -> None:
        """Read the message, if the actor wants it."""
        if self.work.cell.handler_for(JobEnded) is not None:
            self.content()

    @property
    def label(self) -> str:
        return self.name.decode(errors="replace")

    def content(self) -> JobEnded:
        _, outcome, answer, payload = payloads.split(self.data, bytes, str, bytes, bytes)
        if outcome not in get_args(JobOutcome):
            raise MessageError(f"unknown outcome {outcome!r}")
        key = self.name.decode("utf-8", "surrogatepass")
        request = payloads.decode_message(self.kind, payload)
        return JobEnded(key, request, outcome, *payloads.decode_outcome(answer))

    def added(self, transaction: Transaction | None) -> None:
        """Go ahead of the waiting messages, so that none of them sees the job as inactive before
        the actor knows of its end. If this ends the member, the job's own record counts that."""
        cell = self.work.cell
        if transaction is not None:
            cell.runtime.count(_COUNTERS[self.outcome])
        if transaction is None or not self.is_urgent:
            self.work.arm(self)
        elif cell.state in (State.RUNNING, State.STARTING):
            mailbox = cell.ensure_mailbox()
            others = (at for at, item in enumerate(mailbox) if type(item) is not EndedEntry)
            mailbox.insert(next(others, len(mailbox)), self)
            cell.wake()

    def removed(self, transaction: Transaction, successor: WorkItem | None) -> None:
        """Let the next job under its key start."""
        _unblock_queue(self.work, transaction, self.name)

    def open(self) -> object:
        """See `StoredMessage`. An actor need not handle `JobEnded`."""
        if self.is_current and self.work.cell.handler_for(JobEnded) is None:
            self.work.write({self.key: None})
        return MessageEntry.open(self)


def start_job(work: PendingWork, transaction: Transaction, key: str, request: object) -> None:
    """Add a job to the transaction."""
    name, cell = encode_key(key, "job"), work.cell
    kind, payload = encode_request(work, request)
    if old := find_job(work, transaction, name):
        try:
            if old.request == payloads.decode_message(kind, payload):
                return
        except MessageError:  # it is parked
            if cell.state is State.STARTING:  # an error would keep the actor from answering
                return
        raise PersistError(
            f"the job {key!r} is active with another request; check jobs.is_active, cancel it "
            f"first, or use another key"
        )
    if work.get(queue_key(name), transaction):
        raise PersistError(
            f"jobs are waiting under the key {key!r}, and this one would overtake them; use "
            f"jobs.enqueue, or another key"
        )
    check_count(work, transaction)
    job = new_job(work, name, kind, payload)
    work.stage(transaction, job.key, job)


def encode_request(work: PendingWork, request: object) -> tuple[Kind, bytes]:
    """Serialize a job's request. Raises `PersistError` if the actor has no job for it."""
    encoded, cls = records.encode_message(request), work.cell.cls
    if _declared(cls, type(request)) is None:
        raise PersistError(
            f"{cls.__qualname__} has no job for {type(request).__name__}; decorate a method "
            f"with @job({type(request).__name__})"
        )
    return encoded


def check_count(work: PendingWork, transaction: Transaction) -> None:
    """Raise `PersistError` if the actor cannot have another job or queue."""
    count = len(work.after(JOB_PREFIX, transaction)) + len(work.after(QUEUE_PREFIX, transaction))
    if count + len(work.rows(EndedEntry.PREFIX)) >= JOBS_MAX:
        raise PersistError(
            f"this actor has {JOBS_MAX} jobs, which is the limit; let them wait under fewer keys "
            f"with jobs.enqueue, or use more entities"
        )


def new_job(work: PendingWork, name: bytes, kind: Kind, payload: bytes) -> JobEntry:
    """Return the row of a job that is due."""
    row_key = JOB_PREFIX + work.cell.runtime.rng.randbytes(RUN_ID_BYTES)
    return JobEntry(work, row_key, kind, payloads.join(name, payload), work.now(), name)


def find_job(work: PendingWork, transaction: Transaction | None, name: bytes) -> JobEntry | None:
    """Return the job under a user's key, as it will be after the transaction."""
    jobs = cast("list[JobEntry]", work.after(JOB_PREFIX, transaction))
    return next((each for each in jobs if each.name == name), None)


def queue_key(name: bytes) -> bytes:
    """Return the key of a queue's row. The user's key may be too long to be part of it."""
    return QUEUE_PREFIX + blake2b(name, digest_size=16).digest()


def is_taken(work: PendingWork, transaction: Transaction | None, name: bytes) -> bool:
    """Return whether a user's key has a job or a `JobEnded` after the transaction."""
    rows = work.after(JOB_PREFIX, transaction) + work.after(EndedEntry.PREFIX, transaction)
    return any(cast("JobEntry | EndedEntry", each).name == name for each in rows)


def _unblock_queue(work: PendingWork, transaction: Transaction, name: bytes) -> None:
    if not work.rows(QUEUE_PREFIX):
        return
    key = queue_key(name)
    queue = work.rows(QUEUE_PREFIX).get(key)
    is_replaced = key in (transaction.work_changes or ())  # by a row that knows of this change
    if queue is not None and not is_replaced and not is_taken(work, transaction, name):
        cast(Queue, queue).unblock(transaction)


def cancel_job(work: PendingWork, transaction: Transaction, key: str) -> bool:
    """Add the end of a job to the transaction, and return whether there was one."""
    entry = find_job(work, transaction, encode_key(key, "job"))
    if entry is None:
        return False
    notice = entry.notice("cancelled", payloads.encode_result(None))
    work.stage(transaction, entry.key, None)
    assert transaction.work_changes is not None
    # Not counted towards the limit, so that a job with a large request can be cancelled.
    transaction.work_changes[notice.key] = notice
    return True


def is_active(work: PendingWork, transaction: Transaction | None, key: str) -> bool:
    """Return whether a job has not ended, or an earlier `JobEnded` of it is yet to be handled."""
    name, ended = encode_key(key, "job"), work.rows(EndedEntry.PREFIX)
    if work.get(queue_key(name), transaction):
        return True
    rows = work.after(JOB_PREFIX, transaction)
    rows += [each for each in ended.values() if work.get(each.key, transaction)]
    return any(cast("JobEntry | EndedEntry", each).name == name for each in rows)


def has_running_job(work: PendingWork | None) -> bool:
    """Return whether a restart of the actor would interrupt a job."""
    return work is not None and any(job.has_record for job in work.rows(JOB_PREFIX).values())


def longest_drain_s(work: PendingWork) -> float:
    """Return how long a leave should wait for the actor's running jobs."""
    jobs = cast("Iterable[JobEntry]", work.rows(JOB_PREFIX).values())
    return max((each.drain_s for each in jobs if each.has_record), default=0.0)


def _declared(cls: Any, request: type) -> Declared | None:
    jobs: dict[type, Declared] = cls._tenure_jobs
    base = nearest_base(request, jobs)
    return None if base is None else jobs[base]


def _encode_result(result: object) -> bytes:
    data = payloads.encode_result(result)
    if len(data) > COMMIT_BYTES_MAX:
        raise PersistError(
            f"the job's result has {len(data)} bytes, and the limit is {COMMIT_BYTES_MAX}; store "
            f"large data elsewhere and return a reference to it"
        )
    return data


def _sole_refusal(error: BaseException) -> BaseException:
    """Take a task group that was only refused for its first refusal."""
    if isinstance(error, BaseExceptionGroup) and error.split(DomainError)[1] is None:
        return _sole_refusal(error.exceptions[0])
    return error
