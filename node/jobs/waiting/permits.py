"""Let a step wait for a permit, and tell its issuer whether the job still needs that.

Each run of a step's function asks first, so a permit can safely be taken back whenever that
function is not running. The log has only the time of the next request, and no outcome. A limited
step is therefore stored like any other, and waiting does not count as an advance of its job.

The *issuer* is the limit's ledger, an entity that stores the permits and the *places* in its queue.
Both outlive a crash of the job's member. A step that gets only a place waits, and its job may rest.
The issuer sends `NeedsPermit` to wake that step, and to find permits that no job will return.

`Permit` is the step's side. `serve_needs_permit` answers the issuer, also without an attempt.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from math import inf
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol, cast

import msgpack

from node.actors.calls.ask import Asker
from node.actors.calls.execution import cancel_caller
from node.actors.supervision import describe
from node.errors import TenureError
from node.jobs.actor_work import ActorWork
from node.jobs.awaiting.run_result import PAUSE_MAX_S, PAUSE_PART, PAUSE_S, serve_with_log
from node.jobs.replay.order import Asked, Begun
from node.jobs.steps.labels import WITHIN, steps_around
from node.jobs.steps.log import QUEUED, WATCHED
from node.jobs.waiting.nested_rates import Beginning, check_outer_rates
from node.jobs.waiting.rest_review import LISTED_MAX
from node.jobs.waiting.waits import REPLAY_S
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.storage.commits.transaction import Transaction
from node.storage.formats.job_rows import WITH_WAITS, Waiting
from node.storage.work.life_cycle import Phase

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.entry import JobEntry
    from node.jobs.steps.step import Step

ASK_AGAIN_S = 600.0  # at first; a deploy may have removed the limit, which then wakes no step
RETURN_S = 5.0  # for which a permit is kept for an attempt that is on its way to the step
REACTION_S = 0.1  # after which a job has usually caught a step's exception, or has failed
# Background queues, so that a step does not wait behind a burst of its own job at every await.
ASKING_LANE, HOLDING_LANE = "asks for a permit", "holds a permit"


@message("tenure.job.needs-permit", read_only=True)
class NeedsPermit(Ask[bool | None]):
    """Asks whether a step still needs its permit or place, and wakes it if that `is_granted`.

    With `unless_blocked`, a step that waits for another permit or for a job also replies False.

    While the permit `is_fresh`, a job that fails before its step replies True. A faulty release
    would otherwise pass one permit through the whole queue at once, and fail every job in it.

    A step that is held back replies None if the issuer `may_defer`: it needs its place, but no
    permit until it asks again. Otherwise it replies False.
    """

    row_key: bytes
    wait: str  # the step's label, followed by the name of the issuer
    is_granted: bool
    unless_blocked: bool = False
    is_fresh: bool = False
    may_defer: bool = False


class Issuer(Protocol):
    """The source of one step's permit. `node.services.limits.requests` implements and documents
    it."""

    name: str
    limit_name: str  # without a key
    has_rate: bool

    async def enter(self, row_key: bytes, wait: str, *, is_resumed: bool, is_new: bool) -> bool: ...
    def hurry(self) -> None: ...
    def leave(self, row_key: bytes, wait: str, *, is_done: bool) -> None: ...


class _Queued(NamedTuple):
    """The Unix times of a wait for a permit. They are part of the journal's format."""

    since: float = 0.0  # the first request, or 0 if the step has never had to wait
    asked_at: float = 0.0  # the latest request
    ask_at: float = 0.0  # the next request, or 0 once the step was woken or has lost its place

    @property
    def has_place(self) -> bool:
        return self.ask_at > 0

    @property
    def was_woken(self) -> bool:
        return self.since > 0 and not self.has_place

    @classmethod
    def read(cls, job: JobEntry, wait: str) -> _Queued:
        logged = job.log.get(QUEUED + wait.encode())
        return cls() if logged is None else cls(*msgpack.unpackb(logged.outcome))

    def write(self, job: JobEntry, wait: str, transaction: Transaction) -> None:
        job.log.set(transaction, QUEUED + wait.encode(), msgpack.packb(self))


def _step_of(wait: str) -> str:
    """Return the label of the limited step that a wait for a permit belongs to."""
    return next(steps_around(wait))


class Permit:
    """One run of a limited step, from its request until its function has ended."""

    def __init__(self, step: Step, issuer: Issuer) -> None:
        self._step = step
        self._issuer = issuer
        self._job = step.attempt.entry
        self._runtime = self._job.work.runtime
        self._wait = f"{step.label} {WITHIN} {issuer.name}"
        self._task = cast("asyncio.Task[Any]", asyncio.current_task())
        self._is_woken = False  # the issuer has woken the step since its latest request

    async def run(self, function: Callable[[], Awaitable[bytes]]) -> bytes:
        """Wait for the permit, call the step's function, and free the permit unless that raises."""
        permits, key = self._job.work.job_tables.permits, (self._job.key, self._wait)
        await check_outer_rates(self._step, self._issuer.limit_name)
        # An earlier attempt may still run the step. Its end has no event if it is abandoned.
        while key in permits and permits[key].is_in_use():  # noqa: ASYNC110
            await asyncio.sleep(REACTION_S)
        permits[key] = self
        try:
            await self._await_permit()
            outcome = await function()
            if await self._is_interrupted():
                await self._await_permit()
                outcome = await function()
        except Exception, asyncio.CancelledError:
            context = self._runtime.context.copy()
            self._runtime.loop.call_later(REACTION_S, self._leave_unless_needed, context=context)
            raise
        finally:
            self._leave_lane()
            if permits.get(key) is self:
                del permits[key]
        self._issuer.leave(*key, is_done=True)
        return outcome

    async def _is_interrupted(self) -> bool:
        """Return whether `World(interrupt=True)` repeats the step: once, as a repeat may rest."""
        step, interrupter = self._step, self._runtime.interrupter
        if interrupter is None or step.has_waited or not step.attempt.is_current:
            return False
        is_first = interrupter.stops_job(step.key, self._job.work.now() - step.began_at, 0, "end")
        await asyncio.sleep(interrupter.pause_s(step.key) if is_first else 0)
        return is_first

    def is_in_use(self) -> bool:
        """Return whether the step's task still runs. Cancel one that has outlived its attempt."""
        if self._step.attempt.has_ended and not self._task.cancelling():
            self._task.cancel()
        return not self._task.done()

    @property
    def is_awaited(self) -> bool:
        """Whether the step's function has yet to be called."""
        return self._step.is_queued

    def wake(self) -> None:
        """Make the waiting step ask its issuer again."""
        self._is_woken = True
        self._enter_lane(HOLDING_LANE)
        self._issuer.hurry()
        self._step.attempt.waits.wake(self._wait)

    def _enter_lane(self, lane: str) -> None:
        self._runtime.resumptions.enter_lane(self._job.work.cell, self, lane)

    def _leave_lane(self) -> None:
        self._runtime.resumptions.leave_lane(self._job.work.cell, self)

    def _leave_unless_needed(self) -> None:
        """Have the issuer check a failed step's permit now, unless a retry will use it."""
        work = self._job.work
        question = NeedsPermit(self._job.key, self._wait, is_granted=not self._step.is_queued)
        if work.cell.closed:
            return
        if not _is_needed(work, question) or _would_stay_unused(work, question):
            self._issuer.leave(self._job.key, self._wait, is_done=False)

    async def _await_permit(self) -> None:
        """Alternate between asking and waiting, until the step may call its function."""
        step, attempt = self._step, self._step.attempt
        step.is_queued = True
        while True:
            queued = _Queued.read(self._job, self._wait)
            if not self._is_time_to_ask(queued):
                await self._pause(queued)
            elif await self._take_permit(queued):
                break
            elif not attempt.is_current:  # nothing would wake the step
                await cancel_caller()
        if attempt.is_superseded:
            await cancel_caller()
        self._begin_work()

    def _is_time_to_ask(self, queued: _Queued) -> bool:
        is_retried_by_operator = queued.asked_at < self._job.retried_at
        return queued.ask_at <= self._runtime.wall_clock() + REACTION_S or is_retried_by_operator

    async def _pause(self, queued: _Queued) -> None:
        waits = self._step.attempt.waits
        self._leave_lane()
        waits.enclose(self._step.label)
        await waits.pause(Waiting(self._wait, False, queued.since, None), queued.ask_at)

    async def _take_permit(self, queued: _Queued) -> bool:
        """Ask once, and return whether the step has its permit and may use it."""
        attempt = self._step.attempt
        await attempt.ending.hold_new_step()
        self._enter_lane(HOLDING_LANE if queued.was_woken else ASKING_LANE)
        with attempt.waits.asking():
            is_granted = await self._ask(queued.since or self._runtime.wall_clock())
            # A stored timeout may be about to cancel the step. A job that has then turned to
            # another provider must not also call this one.
            if is_granted and attempt.timers.has_expiries:
                await attempt.order.hold(self._step.label)
        if is_granted and attempt.ending.has_begun:  # the attempt may begin no further step
            self._issuer.leave(self._job.key, self._wait, is_done=False)
            return False
        return is_granted

    def _begin_work(self) -> None:
        """Note that the step is no longer a wait, so that the job's `timeout_s` counts from now."""
        step, attempt = self._step, self._step.attempt
        attempt.order.begun[step.label] = Begun.WORK
        self._enter_lane(HOLDING_LANE)
        step.is_queued = False
        step.began_at = self._job.work.now()
        if self._issuer.has_rate:
            step.beginning = Beginning(self._issuer.limit_name, self._runtime)

    async def _ask(self, since: float) -> bool:
        """Ask for the permit, and return whether it is granted. If not, store when to ask again."""
        attempt, job, label = self._step.attempt, self._job, self._step.label
        await attempt.waits.continued(label)
        if job.status.is_idle:
            await attempt.store(job.end_idleness)
        self._is_woken = False
        now = self._runtime.wall_clock()
        pause_s = min(max(ASK_AGAIN_S, now - since), REPLAY_S)
        try:
            # A step that has rested at a wait within it still has its permit.
            is_resumed = attempt.is_replay and attempt.waits.is_outer(label)
            is_new = not (is_resumed or _Queued.read(job, self._wait).was_woken)
            if await self._issuer.enter(job.key, self._wait, is_resumed=is_resumed, is_new=is_new):
                return True
        except TenureError as error:
            text = "a step cannot reach its limit, and will ask again"
            self._runtime.log(text, job.work.cell.path, key=job.label, error=describe(error))
            pause_s = min(max(PAUSE_S, PAUSE_PART * (now - since)), PAUSE_MAX_S)

        def queue(transaction: Transaction) -> None:
            if job.form != WITH_WAITS:
                job.require(WITH_WAITS, transaction)
            ask_at = 0.0 if self._is_woken else now + pause_s  # a grant can overtake the reply
            _Queued(since, now, ask_at).write(job, self._wait, transaction)

        await attempt.store(queue)
        return False


# The issuer's question


def serve_needs_permit(work: ActorWork, question: NeedsPermit, asker: Asker) -> None:
    """Answer an issuer. A step that gets its permit or loses its place has to ask again."""

    def answer(job: JobEntry | None, transaction: Transaction) -> bool | None:
        is_needed = _is_needed(work, question)
        if job is not None and question.unless_blocked:
            return is_needed and not _is_blocked(job, _step_of(question.wait))
        if job is not None and (question.is_granted or not is_needed):
            _wake_step(job, question.wait, transaction)
        if is_needed and _would_stay_unused(work, question):
            return None if question.may_defer else False
        return is_needed

    serve_with_log(work, question.row_key, asker, answer)


def _wake_step(job: JobEntry, wait: str, transaction: Transaction) -> None:
    """Make a step ask again. That is stored with the reply, so a crash loses no wake-up."""
    if (queued := _Queued.read(job, wait)).has_place:
        queued._replace(ask_at=0.0).write(job, wait, transaction)
        job.rest.rouse(transaction)
    if permit := job.work.job_tables.permits.get((job.key, wait)):
        permit.wake()


def _is_needed(work: ActorWork, question: NeedsPermit) -> bool:
    """Return whether a step is running or waiting, or is expected to ask again."""
    permit = work.job_tables.permits.get((question.row_key, question.wait))
    if permit is not None and permit.is_in_use():
        return True
    job = cast("JobEntry | None", work.get(question.row_key, None))
    label = _step_of(question.wait)
    if job is None:
        return False
    if question.is_fresh and _fails_before_its_steps(job):
        return True
    if not job.IS_ACTIVE or job.status.phase is Phase.PARKED or job.log.get(label):
        return False  # the job cannot run, or the step is done
    return _will_ask_again(job, label, question)


def _fails_before_its_steps(job: JobEntry) -> bool:
    is_failing = not job.IS_ACTIVE or job.status.phase in (Phase.BACKING_OFF, Phase.PARKED)
    return is_failing and job.log.has_missed_permits


def _will_ask_again(job: JobEntry, label: str, question: NeedsPermit) -> bool:
    """Judge an unfinished step that no task runs now, by what its job is doing."""
    attempt = job.attempt
    if attempt is not None and not (attempt.has_ended or attempt.is_catching_up):
        return _is_needed_by_attempt(attempt, label)
    if job.rest.waiting:
        return _is_needed_at_rest(job, label, question)
    return _is_needed_by_next_attempt(job, label, question)


def _is_needed_by_attempt(attempt: Attempt, label: str) -> bool:
    if label in attempt.order.storing:
        return True  # the step has failed, and the job may try it again once it knows that
    if attempt.order.asked.get(label) is Asked.ENDED or attempt.waits.is_resting:
        return False  # the job has gone on without the step
    return attempt.work.now() < attempt.entry.started_at + RETURN_S


def _is_needed_at_rest(job: JobEntry, label: str, question: NeedsPermit) -> bool:
    if job.next_at <= job.work.now() or _Queued.read(job, question.wait).has_place:
        return True
    # A step keeps its permit through a wait within it, such as a `run.sleep`.
    listed = job.rest.waiting
    may_be_unlisted = len(listed) == LISTED_MAX and label in job.log.outer_steps
    return may_be_unlisted or any(label in steps_around(each.step) for each in listed)


def _is_needed_by_next_attempt(job: JobEntry, label: str, question: NeedsPermit) -> bool:
    if job.next_at <= job.work.now() + RETURN_S:
        return True  # the job is due, as after a crash, or its backoff is short
    # A long backoff keeps a place, but no permit. However, a retry skips the stored inner steps,
    # so no other job's step may come between those and the rest.
    has_only_place = _Queued.read(job, question.wait).has_place and not question.is_granted
    return job.log.has_steps_within(label) or has_only_place


def _would_stay_unused(work: ActorWork, question: NeedsPermit) -> bool:
    """Return whether a granted permit's step is held back, and has no begun work to protect."""
    job = cast("JobEntry | None", work.get(question.row_key, None))
    if job is None or not question.is_granted or not job.is_held_back:
        return False
    permit = work.job_tables.permits.get((question.row_key, question.wait))
    if permit is not None and permit.is_in_use() and not permit.is_awaited:
        return False  # the step's function is running
    return not _has_begun_inner_step(job, _step_of(question.wait))


def _has_begun_inner_step(job: JobEntry, label: str) -> bool:
    queued = map(_step_of, job.log.waits(QUEUED))
    return label in job.log.outer_steps or any(label in steps_around(each) for each in queued)


def _is_blocked(job: JobEntry, label: str) -> bool:
    """Return whether the log has an open wait for a permit or a job within the step `label`."""
    log, attempt = job.log, job.attempt
    if attempt is not None and label in attempt.running and not attempt.waits.is_outer(label):
        return False  # this spares a job with many plain steps the scan of its log
    within = f"{label} {WITHIN} "
    waits = (each for each in log.waits(QUEUED) if each.startswith(within))
    queued = (_step_of(each) for each in waits if _Queued.read(job, each).has_place)
    inner = (each for each in (*queued, *log.waits(WATCHED)) if each.startswith(within))
    return any(not (log.get(each) or log.deadline_of(each) == -inf) for each in inner)
