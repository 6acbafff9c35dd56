"""The steps that wait for the actor's state, for a time or for another job.

A wait is a step whose function, such as `Waits.until`, suspends in `Waits.pause`. The wait is then
*open*. Its timer wakes it, or a commit that makes its condition true (`Waits.capture`).

An attempt whose tasks all wait *rests*: it gives up its record and its slot, and its row becomes
due at the first deadline. Its coroutine stays for as long as the instance does, without keeping
that in memory. The next instance replays the job before its first command, and that attempt rests
from its start. The command runs once the replay has *arrived* at the job's waits. So commands meet
the same open waits in both cases.

A resting attempt runs no step and calls no command. The commit that ends one of its waits also
makes its row due, and it *continues* once it has a slot and a record again.
"""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import weakref
from collections.abc import Callable, Iterable, Iterator
from contextvars import Context
from functools import partial
from math import inf
from typing import TYPE_CHECKING, Any, cast

from node.actors.calls.execution import EXECUTION, cancel_caller
from node.base.interpreter import SCALARS
from node.jobs.forms import results
from node.jobs.steps.labels import steps_around
from node.jobs.steps.log import QUEUED
from node.jobs.waiting import deadlines
from node.jobs.waiting.deadlines import Deadline
from node.jobs.waiting.idle_tasks import JobTasks, Task
from node.jobs.waiting.open_waits import Condition, OpenWaits, Wait
from node.storage.commits.transaction import Transaction
from node.storage.formats.job_rows import WITH_WAITS, Waiting
from node.storage.work.pending import AFTER_HOLD_S

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.steps.step import Step

REPLAY_S = 86_400.0  # the longest rest: a deploy may have changed the condition or the timeout
PAUSE_MIN_S = 0.001


class Waits:
    """The waits of one attempt, and whether it rests."""

    def __init__(self, attempt: Attempt) -> None:
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._entry = attempt.entry
        self._work = attempt.work
        self._log = attempt.log
        self._runtime = attempt.work.runtime

        # The rest
        self.is_resting = False
        self.has_arrived = False  # the replay is over: it has reached the waits, or new work
        self._gated: list[asyncio.Future[None]] = []  # what the tasks in `continued` await
        self._rested_at = attempt.entry.rest.waiting  # the waits in the row when the attempt began

        # The waits and steps, by label. One is *awaited* from its call until its outcome passes the
        # gate.
        self.open = OpenWaits()
        self.awaited: dict[str, dict[int, int]] = {}  # each with the `Order.lineage` of its task
        self.steps: set[str] = set()  # those in `awaited` that are not waits
        self.by_task: dict[int, dict[str, None]] = {}  # `awaited`, by each task in their lineages
        self.reached: set[str] = set()  # the waits that were open, or had an outcome
        self._has_left_skipped = False  # `leave` looks for those once per attempt
        self.cancelled: set[str] = set()  # since the last rest, unless the job has asked again

        # The steps and tasks, which prevent a rest unless they only wait
        self.queued: set[str] = set()  # the running steps that wait for a permit
        self._working: set[str] = set()  # the running steps for which `has_waited` is false
        self._outer: set[str] = set()  # the steps around a wait that has begun
        self.root: dict[Task, object] = {}  # the task and the coroutine of the job's method
        self._tasks = JobTasks()

        # The job's `timeout_s`, which limits the work between two waits
        self.woken_at = -inf  # the loop time at which the job last waited
        self._asks = 0  # how many steps are in `asking`

    @property
    def _attempt(self) -> Attempt:
        return cast("Attempt", self._owner())

    def begin(self) -> None:
        """Note that the current task runs the job's method."""
        task, pipe = asyncio.current_task(), self._entry.pipe
        assert task is not None
        self.root = {task: pipe and pipe.driven}
        self._tasks.add(task, self.root[task])
        self._attempt.timers.load()
        if self._entry.form == WITH_WAITS:
            self._recall_stored_waits()

    def _recall_stored_waits(self) -> None:
        log = self._log
        limited_steps = [next(steps_around(each)) for each in log.waits(QUEUED)]
        for label in (*log.waits(), *limited_steps):
            if log.get(label) is None:
                self.enclose(label)
        for each in self._rested_at:  # data of release 0.7 has a moved deadline only in the row
            deadlines.store_latest(self._attempt, each.step, each.until or inf)

    def enclose(self, label: str) -> None:
        """Note that the steps around this one have a wait within them."""
        self._outer.update(steps_around(label))
        self._working.difference_update(steps_around(label))

    def step_changed(self, step: Step) -> None:
        """Note whether a running step works or waits."""
        if step.has_waited:
            self._working.discard(step.label)
        else:
            self._working.add(step.label)

    def add_awaited(self, label: str, *, is_wait: bool) -> None:
        """Note that the current task asks for a wait or another step."""
        tasks = self.awaited[label] = self._attempt.order.lineage()
        if not is_wait:
            self.steps.add(label)
        for task in tasks:
            self.by_task.setdefault(task, {})[label] = None

    def remove_awaited(self, label: str) -> None:
        """Note that the job has the outcome of a wait or another step, or has cancelled it."""
        self.steps.discard(label)
        for task in self.awaited.pop(label, ()):
            labels = self.by_task[task]
            labels.pop(label, None)
            if not labels:
                del self.by_task[task]

    @property
    def latest_wait(self) -> str:
        """The awaited wait that the job has asked for last, or "" if there is none."""
        if len(self.awaited) == len(self.steps):
            return ""
        return next(each for each in reversed(self.awaited) if each not in self.steps)

    def step_ended(self, step: Step) -> None:
        """Forget a step and the tasks that it has left, which refer to it."""
        self._working.discard(step.label)
        self.queued.discard(step.label)
        self._tasks.abandon(step.tasks)
        step.tasks.clear()

    def end(self) -> None:
        """Forget the tasks and timers of a method that has ended. They refer to its attempt."""
        self.root = {}
        self._tasks.clear()
        self._attempt.timers.clear()

    def close(self, *, is_cancelled: bool) -> None:
        """End the waits of an attempt that no longer counts.

        The waits of one that `is_cancelled` stay open. Its `finally` blocks have effects, so they
        must not run before the cancellation is durable. `JobEntry.removed` then ends its task.
        """
        self.arrive()
        self._attempt.review.cancel()
        if not is_cancelled:
            for future in [*self._gated, *(wait.woken for wait in self.open.by_label.values())]:
                future.cancel()

    def leave(self) -> None:
        """Store that the job has left the waits that it has skipped or cancelled, because it rests
        at another or has ended one. A wait that opens after all gets its deadline back."""
        if not self._has_left_skipped:
            self._has_left_skipped = True
            asked = self._attempt.order.asked
            self.cancelled |= {w for w, step in self._log.unfinished_waits() if step not in asked}
        for label in sorted(self.cancelled.difference(self.awaited)):
            deadlines.store_latest(self._attempt, label, deadlines.LEFT)
        self.cancelled.clear()

    # The function of a step

    async def until(self, condition: Condition | None, deadline: Deadline) -> Any:
        """Return the first true value of `condition`, or None at the deadline."""
        label = cast("Step", EXECUTION.get()).label
        while self._log.get(label) is None:  # a commit stores the value that it has caused
            if condition is not None and (value := _evaluate(condition)):
                return value
            since, until = deadlines.times_of(self._attempt, label, deadline)
            at = inf if until is None else until
            if self._runtime.held_s():  # an operator holds all timers, as after a restore
                at = max(at, self._runtime.held_until + AFTER_HOLD_S)
            elif at <= self._runtime.wall_clock():
                break
            self._attempt.warnings.check_wait(
                label, condition, deadline.until, self._work.cell.actor
            )
            follows = deadline.asked if callable(deadline.until) else None
            listed = Waiting(label, bool(condition or follows), since, until)
            await self.pause(listed, at, condition, follows)
        return None

    def since(self, label: str) -> float:
        """Return when a wait without a deadline first began, and store that time if it is new."""
        return deadlines.times_of(self._attempt, label, Deadline(None, None, 0.0))[0]

    async def pause(
        self,
        listed: Waiting,
        at: float,
        condition: Condition | None = None,
        follows: Callable[[], float | None] | None = None,
    ) -> None:
        """Keep a wait open until the Unix time `at`, or until something else may have ended it."""
        runtime, label = self._runtime, listed.step
        if not self._attempt.is_current:  # nothing would wake it
            await cancel_caller()
        wait = Wait(listed, condition, at, runtime.loop.create_future(), follows)
        self.open.add(wait)
        if listed.has_condition:
            self._work.with_conditions[self._entry] = None
        self.reached.add(label)
        deadlines.store_latest(self._attempt, label, listed.until or inf)
        left_s = min(max(at - runtime.wall_clock(), PAUSE_MIN_S), REPLAY_S)
        if at == runtime.held_until + AFTER_HOLD_S:
            # A hold on timers ends many waits at once, which must keep the order of deadlines.
            ring = partial(self.open.wake_until, at)
        else:
            ring = partial(self.open.wake, wait)
        timer = runtime.loop.call_later(left_s, ring, context=runtime.context.copy())
        self._attempt.review.soon()
        try:
            await wait.woken
        finally:
            timer.cancel()
            self.open.discard(wait)
        self.woken_at = runtime.loop.time()

    @contextlib.contextmanager
    def asking(self) -> Iterator[None]:
        """Keep the time in which a step asks for an outcome or a permit from counting as work."""
        self._asks += 1
        try:
            yield
        finally:
            self._asks -= 1
            self.woken_at = self._runtime.loop.time()

    @property
    def worked_s(self) -> float:
        """The seconds that count towards `timeout_s`: since the last wait, or of the oldest
        step."""
        now, steps = self._runtime.loop.time(), self._attempt.running.values()
        if self.is_waiting or self.is_idle:
            return 0.0
        began = [step.began_at for step in steps if not step.has_waited]
        return now - min([now if self._asks else self.woken_at, *began])

    def capture(self, transaction: Transaction, now: float) -> None:
        """End each wait whose condition now holds, and store its value in the handler's commit.

        So the job gets the value even if the member crashes next, or a later command undoes the
        change. A wait that is woken without an outcome evaluates its functions again by itself.
        """
        entry = self._entry
        for label, wait in self.open.with_condition.items():
            if wait.check_at <= now or entry.log.get(label):
                continue  # the command comes after the deadline, or after the outcome
            try:
                if wait.condition is not None and (value := _evaluate(wait.condition)):
                    outcome = results.encode_step(value, results.schema_of_result(wait.condition))
                elif wait.follows is not None and wait.follows() != wait.listed.until:
                    outcome = None  # the command has moved the deadline
                else:
                    continue
            except Exception:  # noqa: BLE001 - user code, which then raises it in its job
                outcome = None
            if transaction.policy.restore(entry.work.cell.actor):
                outcome = None  # the condition has changed the state, which also fails its job
            if outcome is not None:
                entry.log.add(transaction, label, outcome)
            entry.rest.rouse(transaction)
            self.open.wake(wait)

    # Resting

    async def continued(self, step: str = "") -> None:
        """Before an effect, make a resting job due and wait until it has a slot and a record."""
        if self._entry.form != WITH_WAITS:
            return
        if step and not self.has_arrived and self.is_outer(step):
            return  # the replay must enter this step to get back to the wait within it
        self.arrive()
        if self.is_resting and self._attempt.is_current:
            self._entry.rest.rouse(None)
            self._gated.append(self._runtime.loop.create_future())
            await self._gated[-1]

    def is_outer(self, step: str) -> bool:
        """Return whether a wait has begun within a step."""
        return step in self._outer

    def go_on(self) -> None:
        """End the rest and wake the tasks in `continued`: the job has a slot and a record again."""
        self.is_resting = False
        gated, self._gated = self._gated, []
        for future in gated:
            if not future.done():
                future.set_result(None)
        self.open.wake_until(self._runtime.wall_clock())  # timers are late if that clock has jumped
        self._attempt.review.soon()

    def wake(self, label: str) -> None:
        """Let the wait with this label check again, if it is open."""
        if wait := self.open.by_label.get(label):
            self.open.wake(wait)

    def arrive(self) -> None:
        """Note that the replay is over, and let the commands that have waited for it run."""
        if not self.has_arrived:
            self.has_arrived = True
            self._work.writer.resume()

    # The job's tasks

    def started(self, item: Any, when: float | None, step: Step | None) -> None:
        """Track a task or timer that a task of the job has started, and end any rest."""
        if not self.root or asyncio.current_task(self._runtime.loop) is None:
            return
        if when is not None:
            self._attempt.timers.add(item, step)
        else:
            self._add_task(item, step)
            self._attempt.order.add_task(item, step)
            self._attempt.joins.started(item)
            self._attempt.undos.task_started(item)
        if self.has_arrived:  # if the job rests, something other than a wait has woken it
            self._entry.rest.rouse(None)

    def coroutine_of(self, task: Task) -> object:
        """Return the job's code that a task runs. The method's own task has a pipe around it."""
        return self.root.get(task) or task.get_coro()

    def _add_task(self, task: Task, step: Step | None) -> None:
        if task.done():
            return  # an eager task can finish before it is added
        if step is not None:
            if self._attempt.running.get(step.label) is not step:
                return  # a task that a finished step has left does not keep the job in memory
            step.tasks.add(task)
            task.add_done_callback(step.tasks.discard, context=Context())
        self._tasks.add(task, task.get_coro())

    @property
    def is_waiting(self) -> bool:
        """Whether all running steps are waits, and no code outside steps works beside them."""
        if not self.has_only_waits or self.open.woken:
            return False
        return self._tasks.all_wait(self.open.futures, self._work.cell.actor)

    @property
    def has_only_waits(self) -> bool:
        """Whether a wait is open and no step works, whatever the code outside steps does."""
        return bool(self.open) and not self._working

    @property
    def is_idle(self) -> bool:
        """Like `is_waiting`, but other tasks may also await events, locks and queues."""
        return self.has_only_waits and self._tasks.all_idle(self.open.futures)

    @property
    def has_task_at_semaphore(self) -> bool:
        """Whether a task waits for a semaphore, which other jobs may share after all."""
        return self._tasks.await_semaphore

    def are_idle(self, gates: Iterable[object]) -> bool:
        """Like `is_stuck`, but tasks may also await events, locks and queues."""
        return self._tasks.all_idle({*gates, *self.open.futures})

    def is_stuck(self, gates: Iterable[object]) -> bool:
        """Return whether all the job's tasks await a wait, one of `gates`, or each other."""
        return self._tasks.all_await({*gates, *self.open.futures}, self._work.cell.actor)


def _evaluate(condition: Condition) -> Any:
    value = condition()
    if type(value) not in SCALARS and inspect.isawaitable(value):
        if inspect.iscoroutine(value):
            value.close()
        raise TypeError(
            "the condition of run.wait must read the actor's state, and cannot be async; let a "
            "command store what it waits for"
        )
    return value
