"""Give a job its outcomes in the order in which they were stored.

A job that races two steps, as with `asyncio.wait(..., return_when=FIRST_COMPLETED)`, must see the
same winner in every attempt. But in a replay both outcomes are ready at once. So each outcome waits
at a *gate*, in a first run as in a replay. `Order._decide` applies these rules:

1. Outcomes pass one at a time, by their `Rank`, which is their place in the log.
2. The next one passes once the job has *reacted* to the last, for example by cancelling the loser.
   The callbacks between two tasks cannot be observed, so a reaction counts as over once no task or
   step of the job has begun or ended for `QUIET_TICKS` iterations of the loop.
3. A *new* step, which has no outcome, begins only when no stored outcome can pass. So a loser that
   was cancelled in the first run is cancelled again before its function is called.
4. A stored step that the job has not asked for is *missing*, and holds up the later outcomes.
   The gate skips it if the job does not owe it, or cannot reach it yet (`stored_path.py`).
5. The expiry of a timer passes like an outcome (`timers.py`).

Rule 2 is costly on a busy member, so a backlog passes as one *batch*, whose size is stored too.
Only sibling tasks share a batch, because the run queue may reorder the reactions of others.
A job with only one task has no races, and normally bypasses the gate.
"""

from __future__ import annotations

import asyncio
import bisect
import enum
import functools
import weakref
from collections.abc import Callable
from contextvars import Context
from math import inf
from typing import TYPE_CHECKING, NamedTuple, cast

import msgpack

from node.actors.calls.execution import cancel_caller
from node.jobs.replay.overdue import OverdueTimeouts, despite_anyio_deadline
from node.jobs.steps.log import AHEAD, BATCH, Rank
from node.storage.commits.transaction import Transaction

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.steps.step import Step
    from node.jobs.waiting.idle_tasks import Task

BATCH_MIN = 8  # outcomes or timers; a shorter backlog is not worth the commit of a batch
QUIET_TICKS = 8
TICKS_MAX = 256  # ends the reaction of a job that keeps starting tasks
POLL_S = 0.05  # between two decisions while a step is missing


class Asked(enum.Enum):
    """The state of a step that the job's code has asked for."""

    AWAITED = enum.auto()
    ENDED = enum.auto()  # the job has got its outcome, or has cancelled it


class Begun(enum.Enum):
    """As what a step has begun. A limited step is a wait until it has its permit."""

    WAIT = enum.auto()
    WORK = enum.auto()


class _Queued(NamedTuple):
    """An outcome at the gate."""

    rank: Rank
    label: str
    group: int  # the id of its task's parent, or 0 if it must pass alone
    tasks: dict[int, int]  # the `Order.lineage` of its task
    passed: asyncio.Future[None]  # what its task awaits


class Order:
    """The gate of one attempt, which passes outcomes to the job's code by their `Rank`."""

    def __init__(self, attempt: Attempt) -> None:
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._log = attempt.log
        self._runtime = attempt.work.runtime

        # What the job has done in this attempt
        self.asked: dict[str, Asked] = {}  # by label
        self.begun: dict[str, Begun] = {}  # by label; a step that is only replayed is absent
        self.storing: dict[str, Rank] = {}  # by label, the failures that are not durable yet
        self._parents: dict[int, int] = {}  # by the id of each running task, that of its creator

        # What waits at the gate
        self._queue: list[_Queued] = []  # sorted by rank
        self._held: dict[asyncio.Future[None], float] = {}  # new steps, with their first deadlines

        # How far the job has come in the log
        self._has_caught_up = False  # no stored outcome is left that could cancel a new step
        self._last: Rank = (0, -1)  # the rank of the outcome that has passed last
        self._count = 0  # how many of the stored steps have passed, or were skipped
        self._count_at_skip = 0  # `_count` before steps were last skipped

        # When the gate decides next
        self.is_busy = False  # the job is reacting, or a decision is being stored
        self.is_reacting = False  # an outcome has passed since the last decision
        self._ticks_left = 0  # the quiet iterations that would end the reaction
        self._poll: asyncio.TimerHandle | None = None  # set while the gate awaits a missing step

    @property
    def _attempt(self) -> Attempt:
        return cast("Attempt", self._owner())

    @property
    def is_stuck(self) -> bool:
        """Whether only the gate or a wait can resume the job."""
        return self._attempt.waits.is_stuck(self._gates)

    @property
    def is_idle(self) -> bool:
        """Like `is_stuck`, but tasks may also await events, locks and queues."""
        return self._attempt.waits.are_idle(self._gates)

    @property
    def _gates(self) -> list[asyncio.Future[None]]:
        return [*self._held, *(each.passed for each in self._queue), *self._attempt.path.held]

    @property
    def has_tasks(self) -> bool:
        """Whether the job has other tasks than that of its method."""
        return bool(self._parents)

    @property
    def is_passing(self) -> bool:
        """Whether the job reacts to an outcome, or the gate has one for it."""
        return self.is_busy or bool(self._queue or self._held or self.storing)

    @property
    def has_asked_for_all(self) -> bool:
        """Whether the job has asked for every stored step that it can reach."""
        log = self._log
        return all(each in self.asked or log.is_enclosed(each) for each in log.names.values())

    @property
    def _next_rank(self) -> Rank:
        """The rank of the next step to be stored, which follows all stored outcomes."""
        return self._log.steps, inf

    def _is_replayed(self, label: str) -> bool:
        """Return whether a step's outcome comes from the log instead of its function."""
        return label not in self.begun

    def delays(self, task: int) -> bool:
        """Return whether a replay holds back an outcome for a task, or for one below it."""
        held = (each for each in self._queue if self._poll or self._is_replayed(each.label))
        return any(task in each.tasks for each in held)

    def _may_bypass(self, rank: Rank) -> bool:
        """Return whether nothing races with an outcome, or its attempt no longer counts."""
        attempt = self._attempt
        if not attempt.is_current:
            return True
        if self._parents or self.is_busy or attempt.timers.may_precede(rank):
            return False
        # An eager task runs before `add_task` has put it in `_parents`.
        return asyncio.current_task() in attempt.waits.root

    # What the job does

    def add_task(self, task: Task, step: Step | None) -> None:
        """Follow a task of the job, or of a step's function."""
        scope = None if step is None else step.inner

        def changed() -> None:
            # The tasks of a step without inner steps, such as an HTTP client's, get no outcomes.
            if scope is None or scope.names or scope.failed:
                self.stir()

        def ended(task: Task) -> None:
            if (attempt := self._owner()) is not None:
                attempt.timers.task_ended(task)
            self._parents.pop(id(task), None)
            changed()

        self._parents[id(task)] = id(asyncio.current_task())
        changed()
        task.add_done_callback(ended, context=Context())

    def lineage(self, task: int = 0) -> dict[int, int]:
        """Return the ids of a task, of its creator and so on, with their distances. The default is
        the current task."""
        found, task = dict[int, int](), task or id(asyncio.current_task())
        while task not in found:
            found[task] = len(found)
            task = self._parents.get(task, task)
        return found

    async def await_timeouts(self, label: str) -> None:
        """Return when no stored timeout is about to cancel a new step (rule 5)."""
        timers = self._attempt.timers
        if not timers.has_expiries or label in self._log.outer_steps:
            return  # only the function of an outer step can ask for the stored steps within it
        if (expiry := timers.expiries.next_of(label)) and not expiry.follows_wait:
            await self.turn(label, expiry.rank)
        await self.hold(label)

    async def begin(self, label: str, begun: Begun) -> None:
        """Return when a new step may call its function (rule 3)."""
        self._has_caught_up = self._has_caught_up or not self._log.has_outcomes
        if self._must_hold(label):
            await self.hold(label)
        self.begun[label] = begun

    def _must_hold(self, label: str) -> bool:
        if self._may_bypass(self._next_rank):
            return False
        if label in self._log.outer_steps:
            return False  # only its function can ask for the stored steps within it
        # A new step must not overtake those that are still held.
        return not self._has_caught_up or bool(self._held)

    async def hold(self, label: str) -> None:
        """Hold a step until the job has reacted to all that is stored, or is being stored."""
        released = self._runtime.loop.create_future()
        self._held[released] = self._log.times_of(label)[1] or 0.0
        self.stir()
        try:
            await released
        finally:
            del self._held[released]
        if self._attempt.is_superseded:
            await cancel_caller()

    async def turn(self, label: str, rank: Rank, *, may_batch: bool = False) -> None:
        """Return when the job may get the stored outcome of a step (rules 1 and 2)."""
        self._note_late_step(rank)
        if self._may_bypass(rank):
            self._advance(rank)
            return
        group = self._parents.get(id(asyncio.current_task()), 0) if may_batch else 0
        own = _Queued(rank, label, group, self.lineage(), self._runtime.loop.create_future())
        if self._is_replayed(label):
            await self._wait_despite_overdue_timeouts(own)
        else:
            await self._wait_at_gate(own)

    def _note_late_step(self, rank: Rank) -> None:
        """Go back in the log if the job asks for a step that the gate has skipped.

        That happens if a deploy has put a new step first, whose outcome ranks behind all others.
        """
        if rank[0] < self._count:
            self._count = min(self._count_at_skip, rank[0])

    async def _wait_despite_overdue_timeouts(self, own: _Queued) -> None:
        overdue = OverdueTimeouts(self._attempt)
        overdue.count_soon(own.passed)
        try:
            with despite_anyio_deadline():
                await self._wait_at_gate(own)
        except asyncio.CancelledError as error:
            if not overdue.have_caused(error):
                raise
            await self._wait_at_gate(own._replace(passed=self._runtime.loop.create_future()))
            overdue.fire_again()

    async def _wait_at_gate(self, own: _Queued) -> None:
        bisect.insort(self._queue, own, key=lambda each: each.rank)
        # A replayed outcome is ready at once, so the other tasks need time to ask for theirs.
        self.stir(QUIET_TICKS if self._is_replayed(own.label) else 0)
        try:
            await own.passed
        finally:
            if own.passed.cancelled() and own in self._queue:
                self._queue.remove(own)

    def ended(self, label: str) -> None:
        """Note that the job has got a step's outcome, or has cancelled the step."""
        self.asked[label] = Asked.ENDED
        if self._parents:
            self.stir()

    # The job's reaction (rule 2)

    def stir(self, ticks: int = QUIET_TICKS) -> None:
        """Schedule the decision on what passes next, for after `ticks` quiet loop iterations."""
        self._ticks_left = max(self._ticks_left, ticks)
        if not self.is_busy:
            self.is_busy = True
            self._tick_soon(TICKS_MAX)

    def _tick_soon(self, budget: int) -> None:
        self._runtime.loop.call_soon(self._tick, budget, context=self._runtime.context.copy())

    def _tick(self, budget: int) -> None:
        """Count one loop iteration, and decide once the job is quiet or `budget` is used up."""
        if (attempt := self._owner()) is None:
            return
        cell, resumptions = attempt.work.cell, self._runtime.resumptions
        self._ticks_left -= 1
        if self._ticks_left < 0 or not budget or not attempt.is_current:
            self.is_busy = False
            self._decide(attempt)
        elif resumptions.has(cell):  # stay behind the tasks that a busy member has put off
            resumptions.add(cell, attempt.background_key, lambda: self._tick_soon(budget - 1))
        else:
            self._tick_soon(budget - 1)

    def close(self) -> None:
        """Release all steps of an attempt that no longer counts."""
        if self._queue or self._held or self.is_busy:
            self._tick_soon(0)

    # The decision

    def _decide(self, attempt: Attempt) -> None:
        """Let the next timer, outcome or new step pass, or wait for a missing step, or skip it."""
        self.is_reacting = False
        if self._poll is not None:
            self._poll.cancel()
            self._poll = None
        if not attempt.is_current:
            self._release_all(attempt)
            return
        rank = self._queue[0].rank if self._queue else self._next_rank
        missing = self._find_missing(rank[0])
        next_in_log = min(rank, (self._count, inf)) if missing else rank
        missing = attempt.path.failure_before(next_in_log) or missing

        if attempt.timers.repeat_expiry(next_in_log):
            self.stir()  # a timeout had fired at this point, and the job reacts to it again
        elif self._is_storing_before(rank):
            pass  # that failure stirs the gate when it is durable
        elif self._queue and not missing:
            self._pass_first()
        elif attempt.timers.repeat_early():
            self.stir()
        elif missing and self._parents and attempt.timers.sleeps.skip_one(missing):
            attempt.path.moved()
            self.stir()
        elif self._holds_new_step:
            self._has_caught_up = not missing
            self._release_new_steps()
        elif attempt.timers.due:
            attempt.timers.expire(self._last, may_batch=len(attempt.timers.due) >= BATCH_MIN)
        elif not self._queue:
            attempt.review.gate_is_quiet()
        elif self._waits_for(attempt, missing):
            context = self._runtime.context.copy()
            delay_s = attempt.path.poll_s
            self._poll = self._runtime.loop.call_later(delay_s, self.stir, 0, context=context)
        else:
            self._pass_despite_missing(missing)

    def _release_all(self, attempt: Attempt) -> None:
        attempt.timers.fire_due()
        wake_all([each.passed for each in self._queue])
        # The new steps of a cancelled job stay held until they are cancelled; see `Waits.close`.
        if attempt.has_returned or attempt.is_superseded:
            wake_all(list(self._held))
        self._queue.clear()

    def _is_storing_before(self, rank: Rank) -> bool:
        return any(each < rank for each in self.storing.values())

    @property
    def _holds_new_step(self) -> bool:
        return not all(each.done() for each in self._held)

    def _release_new_steps(self) -> None:
        """Let the held steps begin. Waits that an outage has made overdue end by deadline."""
        wake_all(sorted(self._held, key=self._held.__getitem__))
        self.stir()

    # Missing steps (rule 4)

    def _find_missing(self, count: int) -> str:
        """Move `_count` to the first of `count` stored steps that the job has yet to get. Return
        its label, or "" if there is none."""
        while self._count < count:
            label = self._log.names.get(self._count + 1, "")
            if label and self._is_owed(label):
                return label
            self._count += 1
        return ""

    def _is_owed(self, label: str) -> bool:
        """Return whether the job awaits a stored step, or can be expected to ask for it."""
        if label in self.asked:
            return self.asked[label] is Asked.AWAITED
        return not self._log.is_enclosed(label)

    def _waits_for(self, attempt: Attempt, missing: str) -> bool:
        if missing in attempt.running:
            return True  # its outcome is on the way to the gate
        return attempt.path.expects(missing) and attempt.path.may_get_on()

    def _pass_despite_missing(self, missing: str) -> None:
        """Pass the outcome of a step that a deploy has added, or else skip the missing step.

        A deploy may have put a step before the missing one, in the same task. The added step ranks
        last, but must pass first for that task to keep its place in a race. The mark `AHEAD` lets
        it do so, in this attempt and in all later ones.
        """
        for index, each in enumerate(self._queue):
            mark = AHEAD + each.label.encode()
            if self._log.get(mark):
                wake_all([self._queue.pop(index).passed])
                self.stir()
                return
            if self._is_replayed(each.label):
                continue
            if index == 0:
                self._skip_missing()  # the step overtakes no queued outcome, so it needs no mark
            else:
                self._store_mark(mark, b"")  # the next decision finds the mark
            return
        self._attempt.path.skip_waits([missing])
        self._skip_missing()

    def _skip_missing(self) -> None:
        """Pass the first queued outcome, or an expiry that precedes it."""
        if self._attempt.timers.repeat_expiry(self._queue[0].rank):
            self.stir()
        else:
            self._pass_first()

    # Passing

    def _pass_first(self) -> None:
        """Give the job the first queued outcome, or its batch. A new batch is stored first."""
        first = self._queue[0]
        mark = BATCH + first.label.encode()
        if first.group and (batch := self._log.get(mark)):
            self._pass(self._batch_size(msgpack.unpackb(batch.outcome)))
        elif not self._is_replayed(first.label) and self._batch_size(BATCH_MIN) == BATCH_MIN:
            self._store_mark(mark, msgpack.packb(self._batch_size(len(self._queue))))
        else:
            self._pass(1)

    def _pass(self, size: int) -> None:
        first = self._queue[0]
        if self._is_replayed(first.label):  # the job's `timeout_s` does not count a replay
            self._attempt.waits.woken_at = self._runtime.loop.time()
        self._attempt.timers.drop_expiries(first.rank)
        self._advance(first.rank)
        self._last = self._queue[size - 1].rank
        wake_all([each.passed for each in self._queue[:size]])
        del self._queue[:size]
        self.is_reacting = True
        self.stir()

    def _batch_size(self, limit: int) -> int:
        """Return how many of the first `limit` outcomes may pass together."""
        first, queued = self._queue[0], self._queue[:limit]
        next_failure = min((rank[0] for rank in self.storing.values()), default=inf)
        for size, each in enumerate(queued):
            place = each.rank[0]
            is_sibling = each.group != 0 and each.group == first.group
            is_consecutive = place == first.rank[0] + size and place < next_failure
            if not (is_sibling and is_consecutive):
                return size
        return len(queued)

    def _advance(self, rank: Rank) -> None:
        """Note that the outcome at `rank` passes, which skips any missing steps before it."""
        if self._find_missing(rank[0]):
            self._count_at_skip = self._count
            self._count = rank[0]
        self._last = rank

    def _store_mark(self, mark: bytes, data: bytes) -> None:
        self.store(functools.partial(self._log.set, label=mark, outcome=data))

    def store(
        self, fill: Callable[[Transaction], None], then: Callable[[], None] = lambda: None
    ) -> None:
        """Log a decision on the order, keep the gate shut until it is durable, and call `then`."""

        def go_on() -> None:
            self.is_busy = False
            then()
            self.stir(0)

        writer = self._attempt.work.writer
        self.is_busy = True
        transaction = Transaction(writer.cell)
        fill(transaction)
        transaction.emit(go_on)
        writer.submit(transaction)


def wake_all(futures: list[asyncio.Future[None]]) -> None:
    """Resume the tasks that still await these futures."""
    for future in futures:
        if not future.done():
            future.set_result(None)
