"""The steps that wait for the actor's state, for a time or for another job.

An attempt whose tasks all wait *rests*: it gives up its record and its slot, and its row becomes
due at the first deadline. Its coroutine stays for as long as the instance does, without keeping
that in memory. The next instance replays the job before its first command, and that attempt rests
from its start. So commands meet the same open waits in both cases.

A resting attempt has no effect. The commit that ends one of its waits also makes its row due, and
it *continues* once it has a slot and a record again.
"""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import weakref
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from math import inf
from typing import TYPE_CHECKING, Any, NamedTuple, cast

import msgpack

from node.actors.calls.execution import EXECUTION, cancel_caller
from node.persistence.commits.transaction import Transaction
from node.persistence.formats.job_rows import WITH_WAITS, Waiting
from node.persistence.work.job import results
from node.persistence.work.job.beside import Started, Task, all_wait
from node.persistence.work.job.step_log import LOST, WAIT, WITHIN

if TYPE_CHECKING:
    from node.persistence.work.job.executions import Attempt, Step

REPLAY_S = 86_400.0  # a deploy may have changed the condition or the timeout
ARRIVAL_S = 1.0  # for which commands wait while a job is replayed
REVIEW_S, REVIEW_MAX_S = 0.001, 10.0  # between two looks at an attempt that cannot rest yet
WARN_AFTER_S = 30.0
SAME_TIME_S = 2.0  # allows for a delay that the job has rounded
LISTED_MAX = 8  # waits in a row

Condition = Callable[[], Any]


class Deadline(NamedTuple):
    """`at` is the Unix time that the job has asked for: as such, or as `delay_s` from then."""

    at: float
    delay_s: float | None


@dataclass(slots=True, eq=False)
class Wait:
    """An open wait. It is checked again at `check_at`, which like `listed` has Unix times."""

    listed: Waiting
    condition: Condition | None
    check_at: float
    woken: asyncio.Future[None]

    def wake(self) -> None:
        """Let its step check again."""
        if not self.woken.done():
            self.woken.set_result(None)


class Waits:
    """The waits of one attempt, and whether it rests."""

    def __init__(self, attempt: Attempt) -> None:
        self.is_resting = False
        self.has_arrived = False  # at its waits, or at something that no replay does
        self.open: dict[str, Wait] = {}  # by the label of their step
        self.cancelled: set[str] = set()  # the labels of waits, until they are tried again
        self._tried: set[str] = set()  # of the waits that have lost a race
        self._held: set[str] = set()  # those of them that are in `hold`
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._entry = attempt.entry
        self._runtime = attempt.entry.work.cell.runtime
        self._root: dict[Task, object] = {}
        self._started = Started()  # outside its steps
        self._outer: set[str] = set()  # the steps around a wait that has begun
        self._gated: list[asyncio.Future[None]] = []  # in `continued`
        self._review: asyncio.TimerHandle | None = None
        self._review_s = 0.0
        self._asks = 0
        self._woken_at = -inf
        self._changed_at = self._runtime.loop.time()

    @property
    def _attempt(self) -> Attempt:
        return cast("Attempt", self._owner())

    def begin(self) -> None:
        """Note that the current task runs the job's method."""
        task, pipe = asyncio.current_task(), self._entry.pipe
        assert task is not None
        self._root = {task: pipe and pipe.driven}
        for label in self._entry.log.open_waits() if self._entry.form == WITH_WAITS else ():
            self._note_outer(label)

    def end(self) -> None:
        """Forget the tasks and timers of a method that has ended. They refer to its attempt."""
        self._root = {}
        self._started = Started()

    def close(self, *, is_cancelled: bool) -> None:
        """End the waits of an attempt that no longer counts.

        The clean-up of one that `is_cancelled` has effects, so it must not begin before that is
        durable. Its pipe is then cancelled.
        """
        self._arrive()
        if self._review is not None:
            self._review.cancel()
        for future in (
            () if is_cancelled else [*self._gated, *(w.woken for w in self.open.values())]
        ):
            future.cancel()

    async def hold(self, label: str) -> None:
        """Let a wait that has lost a race lose it again, although it may have ended since.

        The replay cancels it before all its tasks wait. If it does not, its code has changed.
        """
        self.cancelled.discard(label)
        if label in self._tried or self._entry.log.get(LOST + label.encode()) is None:
            return
        self._tried.add(label)
        self._held.add(label)
        try:
            while label in self._held:
                await self.pause(Waiting(label, False, self.since(label), None), inf)
        finally:
            self._held.discard(label)

    # The function of a step

    async def until(self, condition: Condition | None, deadline: Deadline | None) -> Any:
        """Return the first true value of `condition`, or None at the deadline."""
        label = cast("Step", EXECUTION.get()).label
        while self._entry.log.get(label) is None:  # a commit stores the value that it has caused
            if condition is not None and (value := _evaluate(condition)):
                return value
            since, first_at = self._start_of(label, deadline and deadline.at)
            until = deadline and _time_of(deadline, since, first_at)
            if until is not None and until <= self._runtime.wall_clock():
                break
            listed = Waiting(label, condition is not None, since, until)
            await self.pause(listed, inf if until is None else until, condition)
        return None

    def since(self, label: str) -> float:
        """Return when a wait without a deadline first began."""
        return self._start_of(label, None)[0]

    def _start_of(self, label: str, at: float | None) -> tuple[float, float | None]:
        """Return a wait's first start and deadline. Later commits follow the one with these."""
        key, work = WAIT + label.encode(), self._entry.work
        if (logged := self._entry.log.get(key)) is not None:
            since, first_at = msgpack.unpackb(logged.outcome)
            return since, first_at
        now = self._runtime.wall_clock()
        self._note_outer(label)
        if self._attempt.is_current:
            transaction = Transaction(work.cell)
            self._entry.log.add(transaction, key, msgpack.packb([now, at]))
            work.writer.submit(transaction)
        return now, at

    async def pause(self, listed: Waiting, at: float, condition: Condition | None = None) -> None:
        """Keep a wait open until the Unix time `at`, or until something else may have ended it."""
        runtime, label = self._runtime, listed.step
        if not self._attempt.is_current:  # nothing would wake it
            await cancel_caller()
        wait = self.open[label] = Wait(listed, condition, at, runtime.loop.create_future())
        left_s = min(max(at - runtime.wall_clock(), REVIEW_S), REPLAY_S)
        timer = runtime.loop.call_later(left_s, wait.wake, context=runtime.context.copy())
        self.review_soon()
        try:
            await wait.woken
        finally:
            timer.cancel()
            if self.open.get(label) is wait:  # the next try may precede the cancellation of this
                del self.open[label]
        self._woken_at = runtime.loop.time()

    @contextlib.contextmanager
    def asking(self) -> Iterator[None]:
        """Count the time as waiting in which a step asks for the job that it awaits."""
        self._asks += 1
        try:
            yield
        finally:
            self._asks -= 1
            self._woken_at = self._runtime.loop.time()

    @property
    def worked_s(self) -> float:
        """For how long it has worked since a wait. One beside a step does not interrupt that."""
        now, steps = self._runtime.loop.time(), self._attempt.running.values()
        if self.is_waiting:
            return 0.0
        began = [step.began_at for step in steps if not step.has_waited]
        return now - min([now if self._asks else self._woken_at, *began])

    def capture(self, transaction: Transaction) -> None:
        """Add the values of the conditions that a handler has met to its transaction."""
        entry, now = self._entry, self._runtime.wall_clock()
        for label, wait in self.open.items():
            if wait.condition is None or wait.check_at <= now or entry.log.get(label):
                continue
            try:
                if not (value := _evaluate(wait.condition)):
                    continue
                outcome = results.encode_step(value, results.schema_of_result(wait.condition))
            except Exception:  # noqa: BLE001 - user code, which then raises it in its job
                outcome = None
            if transaction.policy.restore(entry.work.cell.actor):
                outcome = None  # it has changed the state, which fails its job in the same way
            if outcome is not None:
                entry.log.add(transaction, label, outcome)
            entry.rest.rouse(transaction)
            wait.wake()

    # Resting

    async def continued(self, step: str = "") -> None:
        """Return once the attempt may have an effect. A step around a wait is replayed too."""
        if self._entry.form != WITH_WAITS or (
            step and not self.has_arrived and self.is_outer(step)
        ):
            return
        self._arrive()
        if self.is_resting and self._attempt.is_current:
            self._entry.rest.rouse(None)
            self._gated.append(self._runtime.loop.create_future())
            await self._gated[-1]

    def is_outer(self, step: str) -> bool:
        """Return whether a wait has begun within a step."""
        return step in self._outer

    def _note_outer(self, label: str) -> None:
        while label := label.rpartition(f" {WITHIN} ")[0]:
            self._outer.add(label)

    def go_on(self) -> None:
        """Continue, because the job has a slot and a record again."""
        self.is_resting = False
        gated, self._gated = self._gated, []
        for future in gated:
            if not future.done():
                future.set_result(None)
        now = self._runtime.wall_clock()
        for wait in self.open.values():
            if wait.check_at <= now:  # its timer is late if the time of day has jumped
                wait.wake()
        self.review_soon()

    def _arrive(self) -> None:
        if not self.has_arrived:
            self.has_arrived = True
            self._entry.work.writer.resume()

    def started(self, item: Any, when: float | None, step: Step | None) -> None:
        """Note a task or timer. Callbacks inherit the context too, and do not count."""
        loop = self._runtime.loop
        if self._root and asyncio.current_task(loop) is not None:
            (self._started if step is None else step.own).add(item, when, loop.time())
            if self.has_arrived:  # if it rests, something other than a wait has woken it
                self._entry.rest.rouse(None)

    def _scopes(self) -> list[Started]:
        """What a finished step has left behind, such as a connection pool, is not the job's."""
        return [self._started, *(step.own for step in self._attempt.running.values())]

    @property
    def is_waiting(self) -> bool:
        """Whether all its tasks are in a wait, or wait for each other."""
        if not self.open:
            return False
        tasks = {task: task.get_coro() for each in self._scopes() for task in each.tasks()}
        futures = {wait.woken for wait in self.open.values()}
        return all_wait(self._root | tasks, futures, self._entry.work.cell.actor)

    def review_soon(self) -> None:
        """Check whether the attempt can rest, once its tasks have run."""
        self._changed_at = self._runtime.loop.time()
        if self._review is None or self._review_s:
            self._review_after(0.0)

    def _review_after(self, delay_s: float) -> None:
        if self._review is not None:
            self._review.cancel()
        runtime, self._review_s = self._runtime, delay_s
        context = runtime.context.copy()
        self._review = runtime.loop.call_later(delay_s, self._check, self._attempt, context=context)

    def _check(self, attempt: Attempt) -> None:
        self._review = None
        now = self._runtime.loop.time()
        if attempt.has_ended or not attempt.is_current:
            self._arrive()
            return
        is_waiting = self.is_waiting
        if is_waiting and not any(each.has_timer(now) for each in self._scopes()):
            if self._held:
                self._release()
            else:
                self._arrive()
                self._rest()
            return
        if is_waiting or now - self._changed_at >= ARRIVAL_S:
            self._arrive()
            self._entry.rest.rouse(None)
        if self.open and not self.is_resting and now - self._changed_at >= WARN_AFTER_S:
            self._warn(has_only_timer=is_waiting)
        if self.open or not self.has_arrived:
            longest_s = REVIEW_MAX_S if self.has_arrived else ARRIVAL_S / 10
            self._review_after(min(max(2 * self._review_s, REVIEW_S), longest_s))

    def _release(self) -> None:
        for label in sorted(self._held):
            self.open[label].wake()
        self._held.clear()
        self.review_soon()

    def _rest(self) -> None:
        transaction = Transaction(self._entry.work.cell)
        for label in sorted(self.cancelled):
            self._entry.log.add(transaction, LOST + label.encode(), b"")
        self.cancelled.clear()
        if transaction.size:
            self._entry.work.writer.submit(transaction)
        waits = sorted(self.open.values(), key=lambda w: (not w.condition, w.check_at))
        left_s = min(each.check_at for each in waits) - self._runtime.wall_clock()
        self._entry.rest.begin(
            tuple(each.listed for each in waits[:LISTED_MAX]), min(left_s, REPLAY_S)
        )

    def _warn(self, *, has_only_timer: bool) -> None:
        """A running step beside a wait is ordinary work, and the job rests after it."""
        labels = [f"{label} {WITHIN} " for label in self.open]
        steps = (f"{label} {WITHIN} " for label in self._attempt.running)
        if has_only_timer:
            why = "a timeout or another timer is pending; pass timeout_s to the wait instead"
        elif all(any(label.startswith(step) for label in labels) for step in steps):
            why = "its other code still runs; make that code a step, and its pauses run.sleep"
        else:
            return
        self._attempt.warn(
            f"stays in memory while it waits, where a crash uses an attempt, because {why}"
        )


def _time_of(deadline: Deadline, since: float, first_at: float | None) -> float:
    """A delay counts from the first start, unless it is the time left until the first deadline."""
    if deadline.delay_s is None:
        return deadline.at
    is_time_left = first_at is not None and abs(deadline.at - first_at) <= SAME_TIME_S
    return cast(float, first_at) if is_time_left else since + deadline.delay_s


def _evaluate(condition: Condition) -> Any:
    value = condition()
    if inspect.isawaitable(value):
        if inspect.iscoroutine(value):
            value.close()
        raise TypeError(
            "the condition of run.wait must read the actor's state, and cannot be async; let a "
            "command store what it waits for"
        )
    return value
