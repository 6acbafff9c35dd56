"""The timers that a job's code sets, such as that of `asyncio.timeout`.

A timeout around a step is an outcome too, and so is a timeout or long sleep that ends during a
wait. Its expiry is stored before it fires, and a replay fires it at the same point. A timer has no
name. A timeout is recognized by its place among those around the step or wait, as far as their
number allows, and any other timer by its delay. A timeout that expires between two steps within it
belongs to the earlier one.

A backlog of timeouts shares one commit. They then fire together, also in a replay, because the
job's reaction to one could otherwise cancel another that is already stored.

A timeout around an SQL step is late until that step holds its commit back, or has ended.

No other timer is stored. So each attempt restarts a timeout that had not expired, and repeats a
plain `asyncio.sleep`, unless `sleeps.py` skips it.
"""

from __future__ import annotations

import asyncio
import contextvars
import functools
import weakref
from collections import Counter, deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from math import inf
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from node.actors.calls.execution import EXECUTION
from node.actors.gating import task_timeouts
from node.actors.gating.hook import TaskHook
from node.base import interpreter
from node.jobs.replay.expiries import Expiries, Expiry
from node.jobs.replay.sleeps import Sleeps
from node.jobs.replay.step_timeouts import StepTimeouts
from node.jobs.steps.failures import TRIES_MAX
from node.jobs.steps.labels import steps_around
from node.jobs.steps.log import Rank
from node.storage.commits.transaction import Transaction

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.steps.step import Step
    from node.jobs.waiting.idle_tasks import Task

ENDED_MAX = 10_000
BATCH_MAX = 5_000  # expiries in one commit
STORED_PAUSE_S = 5.0  # a shorter sleep is repeated, which saves its commit
SAME_DELAY_S = 0.25  # the clock advances while a timeout computes its deadline
HELD_LONGER_S = 1.0  # than the deadline of a wait, which also comes first after an outage
LATE_S = 0.25  # after which an SQL step is asked again whether it may time out
_KNOWN = "asyncio.", "anyio.", task_timeouts.__name__  # their timers are safe to fire early
_INSTALLED = "_tenure_notes_timers"


def note_timers(loop: asyncio.AbstractEventLoop) -> None:
    """Report a loop's tasks and timers to the job that starts them, from now on.

    The runtime's own timers have a context of their own.
    """
    if _INSTALLED in vars(loop):
        return
    TaskHook.of(loop)

    def set_tracked_timer(plain: Callable[..., Any], time: float, callback: Any, args: Any) -> Any:
        execution = EXECUTION.get()
        if execution is None or not hasattr(execution, "timers"):
            return plain(time, callback, *args)
        when = time if plain is plain_at else loop.time() + time
        timer = Timer(callback, args, contextvars.copy_context(), when, when - loop.time())
        caller = interpreter.caller(depth=2)
        timer.is_pause = caller.is_sleep
        timer.is_known = caller.module.startswith(_KNOWN)
        call = (execution.timers.ring, timer) if timer.is_known else (callback, *args)
        timer.handle = plain(time, *call, context=timer.context.copy())
        execution.started(timer, when)
        return timer.handle

    def call_at(when: float, callback: Any, *args: Any, context: Any = None) -> Any:
        if context is None:
            return set_tracked_timer(plain_at, when, callback, args)
        return plain_at(when, callback, *args, context=context)

    def call_later(delay: float, callback: Any, *args: Any, context: Any = None) -> Any:
        if context is None:
            return set_tracked_timer(plain_later, delay, callback, args)
        return plain_later(delay, callback, *args, context=context)

    plain_at, plain_later = loop.call_at, loop.call_later
    vars(loop).update({_INSTALLED: True, "call_at": call_at, "call_later": call_later})


class Position(NamedTuple):
    """Where a timer was, as in `Expiry`."""

    wait: str
    place: int | None
    places: int


class NextTry(NamedTuple):
    """The stored try that follows a replayed failure."""

    step: str
    rank: Rank


@dataclass(slots=True, eq=False, repr=False)
class Timer:
    """One timer that a job's code has set. `when` is a loop time."""

    callback: Callable[..., object]
    args: tuple[object, ...]
    context: contextvars.Context
    when: float
    delay_s: float
    handle: asyncio.Handle | None = None  # until it fires
    step: str | None = None  # "" outside steps; None if no task of the job has set it
    task: int = 0  # the id of that task
    is_pause: bool = False  # an `asyncio.sleep`, unless that is a task of its own
    is_known: bool = False  # it fires through `Timers.ring`
    is_due: bool = False  # it fires once its expiry is stored
    last_step: Position | None = None  # the step or wait within this timeout that ended last

    @property
    def is_timeout(self) -> bool:
        """Whether this is a timeout of asyncio or anyio, which may end the job's wait for a
        step."""
        return self.is_known and not self.is_pause

    @property
    def is_outcome(self) -> bool:
        """Whether the timer's expiry during a wait is stored: it is a timeout or a long sleep."""
        return self.is_timeout or (self.is_pause and round(self.delay_s, 1) >= STORED_PAUSE_S)

    @property
    def is_pending(self) -> bool:
        """Whether the timer has neither fired nor been cancelled."""
        if self.handle is None or self.handle.cancelled():
            return False
        return self.is_known or self.when >= asyncio.get_running_loop().time()

    @property
    def subject(self) -> Any:
        """The timeout object or the future that the timer ends."""
        return interpreter.ended_by(self.callback, self.args, default=self)

    def is_inside(self, step: str) -> bool:
        """Return whether the function of this step, or of one within it, has set the timer."""
        return bool(self.step) and (step == self.step or step in steps_around(self.step or ""))

    def resembles(self, expiry: Expiry) -> bool:
        """Return whether an expiry has the timer's kind, step and delay."""
        is_near = abs(self.delay_s - expiry.delay_s) <= min(SAME_DELAY_S, expiry.delay_s / 4)
        return is_near and (self.step, self.is_pause) == (expiry.step, expiry.is_pause)

    def fire(self) -> None:
        """Run the timer's callback now, unless the timer has fired or was cancelled."""
        handle, self.handle = self.handle, None
        if handle is None or handle.cancelled():
            return
        if type(self.subject).__name__ == "CancelScope":  # anyio's callback checks the clock
            self.subject.deadline = -inf
        else:
            self.context.run(self.callback, *self.args)


def _at_place(timeouts: list[Timer], expiry: Expiry) -> Timer | None:
    """Return the timeout at an expiry's place, or None if only its delay can identify it.

    A replay is faster, so a creator of the task may still be in a timeout that had ended. Further
    timeouts therefore count as outer ones, unless the delay shows otherwise.
    """
    if expiry.place is None or len(timeouts) < expiry.places:
        return None
    timer = timeouts[expiry.place - expiry.places]
    if len(timeouts) == expiry.places or timer.resembles(expiry):
        return timer
    return None if any(each.resembles(expiry) for each in timeouts) else timer


class Timers:
    """The timers of one attempt."""

    def __init__(self, attempt: Attempt) -> None:
        self.due: deque[Timer] = deque()  # expired timers that wait at the gate of `Order`
        self.retrying: dict[object, NextTry] = {}  # by the task that has got the failure
        self.expiries = Expiries(attempt.log)
        self.has_expiries = False  # this attempt or an earlier one has stored one
        self.around_steps = StepTimeouts()
        self.sleeps = Sleeps(attempt.log)
        self.fired_after: dict[Expiry, int] = {}  # each with `Waivers.requests` at that time
        self._owner = weakref.ref(attempt)  # a cycle would keep a passivated actor in memory
        self._log = attempt.log
        self._runtime = attempt.work.runtime
        self._root = 0  # the id of the method's task
        self._timers: dict[int, Timer] = {}  # by the id of their subject, oldest first
        self._timeouts: dict[int, dict[int, Timer]] = {}  # the timeouts among them, by task
        self._left: dict[str, list[Timer]] = {}  # the timeouts around an ended step with an expiry
        self._held: list[Timer] = []  # in the order in which they rang
        self._late: dict[Timer, asyncio.Handle] = {}  # they wait for the outcome of an SQL step
        self._limit = 16  # the number of timers above which `_forget_ended` acts
        self._last: Expiry | None = None  # of the last timeout, if that has raced with a wait
        self._since_step: Counter[tuple[str, int]] = Counter()  # new expiries, by wait and delay

    @property
    def _attempt(self) -> Attempt:
        return cast("Attempt", self._owner())

    def load(self) -> None:
        """Read the expiries of earlier attempts. Call this in the method's task."""
        self._root = id(asyncio.current_task())
        self.expiries.load()
        self.has_expiries = bool(self.expiries)

    def clear(self) -> None:
        """Forget the timers and tasks, which refer to the attempt."""
        self._timers.clear()
        self._timeouts.clear()
        self._left.clear()
        self.retrying.clear()
        self.sleeps.clear()

    # What the job does

    def add(self, timer: Timer, step: Step | None) -> None:
        """Note a timer that the current task has set."""
        task, key = cast(Any, asyncio.current_task()), id(timer.subject)
        timer.step = "" if step is None else step.label
        timer.task = id(task)
        timer.is_pause = timer.is_pause and not interpreter.only_sleeps(task)
        if (earlier := self._timers.get(key)) and (earlier.is_pending or not earlier.handle):
            key = id(timer)
        elif earlier:  # the run queue has paused this timeout, or the job has moved it
            timer.step = earlier.step
            timer.task = earlier.task
            timer.delay_s = earlier.delay_s
            timer.last_step = earlier.last_step
        self._index(key, timer)
        if len(self._timers) > self._limit:
            self._forget_ended()
        is_between_steps = timer.is_pause and self._is_around_steps(timer)
        if is_between_steps and task in self.retrying:
            self._skip_pause_of_retry(timer, self.retrying.pop(task).step)
        elif is_between_steps:
            self.sleeps.add(timer)
        if self.expiries.owed or (is_between_steps and self._attempt.path.owed):
            self._attempt.order.stir()

    def _index(self, key: int, timer: Timer) -> None:
        self._timers[key] = timer
        if timer.is_timeout:
            self._timeouts.setdefault(timer.task, {})[key] = timer

    def _forget_ended(self) -> None:
        """Drop the timers that have ended, each time that the number of timers has doubled."""
        attempt, limit = self._attempt, self._limit
        if attempt.is_current and self._runtime.resumptions.has(attempt.work.cell):
            limit += ENDED_MAX  # a timeout that the run queue has paused looks like an ended one
        if len(self._timers) > limit:
            timers, self._timers = self._timers, {}
            self._timeouts.clear()
            for key, each in timers.items():
                if each.is_pending:
                    self._index(key, each)
            self._limit = 16 + 2 * len(self._timers)

    def _skip_pause_of_retry(self, timer: Timer, step: str) -> None:
        """End a retry loop's sleep between two stored tries, unless a stored expiry will."""
        if step not in self._left and not any(map(timer.resembles, self.expiries.owed)):
            self._runtime.loop.call_soon(timer.fire)

    def pending(self) -> list[Timer]:
        """Return the timers that have yet to fire, except those that finished steps have left."""
        return list(filter(self._counts, self._timers.values()))

    def _counts(self, timer: Timer) -> bool:
        return timer.is_pending and (not timer.step or timer.step in self._attempt.running)

    def task_ended(self, task: Task) -> None:
        """Note the end of a task, whose id another may get."""
        self._timeouts.pop(id(task), None)
        self.sleeps.task_ended(id(task))
        self.around_steps.task_ended(task)

    def step_begins(self, label: str) -> None:
        """Note that the job has gone on to a step."""
        self._since_step.clear()
        self.around_steps.step_begins(label)
        self.sleeps.step_asked(label, id(asyncio.current_task()))
        if self.sleeps.are_unclaimed:
            self.sleeps.lead_to(label, self._attempt.order.lineage())
        if self._next_try(label):
            del self.retrying[asyncio.current_task()]

    def _next_try(self, label: str) -> NextTry | None:
        found = self.retrying.get(asyncio.current_task()) if self.retrying else None
        return found if found and found.step == label else None

    def function_begins(self, label: str) -> None:
        """Let a step's function that runs again meet the timeouts that it has gone on from."""
        if self.has_expiries and (inside := self.around_steps.take_inside(label)):
            self.expiries.owe(inside)

    def step_ends(self, label: str) -> None:
        """Note that an awaited step or wait ends, and that the timeouts around it go on."""
        if self._timeouts and label in self._attempt.waits.awaited:
            around = self._around(label)
            for place, timer in enumerate(around):
                timer.last_step = Position(label, place, len(around))
            if (expiry := self.expiries.next_of(label)) and expiry.follows_wait:
                next_try = self._next_try(label)
                if next_try is None or expiry.after < next_try.rank:
                    self._left[label] = around
            if around and self.expiries.owed:
                self._attempt.order.stir()
        for timer in [*self._late]:  # at once, or a series of SQL steps would never time out
            self._ring_late(timer)

    def explains(self, label: str, error: BaseException) -> bool:
        """Note the exception that ends a step, and return whether a stored expiry has caused it."""
        if not self.has_expiries:
            return False
        if self.around_steps.has_cancelled(label, error):
            return True
        self.around_steps.forget_latest(self._attempt.order.lineage())
        return False

    # Where a timer is

    def _is_around_steps(self, timer: Timer) -> bool:
        """Return whether code that runs steps has set a timer: the method, or an outer step."""
        if (attempt := self._owner()) is None or timer.step is None or not attempt.is_current:
            return False
        step = attempt.running.get(timer.step)
        return not timer.step or bool(step and (step.inner.names or step.inner.failed))

    def _around(self, wait: str) -> list[Timer]:
        """Return the timeouts of an awaited step's task and of its creators, outermost first."""
        around = []
        for task in reversed(self._attempt.waits.awaited[wait]):
            timeouts = self._timeouts.get(task, {})
            for key, timer in list(timeouts.items()):
                if not self._counts(timer):
                    del timeouts[key]
                elif not timer.is_inside(wait):
                    around.append(timer)
        return around

    def _within(self, timer: Timer) -> tuple[list[str], list[str]]:
        """Return the awaited waits and steps of a timer's task, and of the tasks that this has
        started, oldest first. A sleep races with no step."""
        waits = self._attempt.waits
        within = [each for each in waits.by_task.get(timer.task, ()) if not timer.is_inside(each)]
        steps = [each for each in within if each in waits.steps] if timer.is_timeout else []
        return [each for each in within if each not in waits.steps], steps

    def _position_of(self, timer: Timer) -> Position | None:
        """Return the wait or step that a timer's expiry belongs to, or None if there is none."""
        waits, steps = self._within(timer)
        if not (waits or steps) and timer.last_step:
            return timer.last_step
        # A replay is certain to reach the outermost step, whatever the function of that does.
        wait = waits[-1] if waits else steps[0] if steps else self._attempt.waits.latest_wait
        if not wait:
            return None
        around = self._around(wait)
        return Position(wait, around.index(timer) if timer in around else None, len(around))

    def _limits_only_work(self, timer: Timer) -> bool:
        """Return whether a timer is a timeout around steps, none of which waits."""
        waits, steps = self._within(timer)
        is_waiting = waits or not self._attempt.waits.queued.isdisjoint(steps)
        return bool(steps or timer.last_step) and not is_waiting

    # A new expiry

    def ring(self, timer: Timer) -> None:
        """Fire a timer whose time has come, or queue it for `Order` if it is an outcome."""
        if not (timer.is_outcome and timer.is_pending and self._is_around_steps(timer)):
            timer.fire()
            return
        attempt, runtime = self._attempt, self._runtime
        waited_s = runtime.loop.time() - timer.when + timer.delay_s
        left_s = runtime.interrupter and runtime.interrupter.left_s(waited_s, timer.delay_s)
        # A replayed step has ended in time, and a held step gets its time on the next host.
        if (
            attempt.order.delays(timer.task)
            or attempt.ending.holds_step
            or attempt.path.suspends(timer)
        ):
            left_s = max(timer.delay_s, SAME_DELAY_S)
        if left_s and timer.is_timeout:
            runtime.loop.call_later(left_s, self.ring, timer, context=runtime.context.copy())
        elif not self._is_admitted(timer):
            context = runtime.context.copy()
            handle = runtime.loop.call_later(LATE_S, self._ring_late, timer, context=context)
            self._late[timer] = handle
        elif not (self._position_of(timer) or (attempt.order.is_busy and attempt.waits.reached)):
            self._last = None if timer.is_timeout else self._last
            self._fire_unstored(timer)
        elif (held_s := runtime.held_s()) and not self._limits_only_work(timer):
            self._held.append(timer)
            context = runtime.context.copy()
            runtime.loop.call_later(held_s + HELD_LONGER_S, self._ring_held, context=context)
        else:
            timer.is_due = True
            self.due.append(timer)
            attempt.order.stir(0)

    def is_expiring(self, label: str) -> bool:
        """Return whether a timeout around an awaited step is about to cancel it."""
        return any(timer.is_due or timer in self._late for timer in self._around(label))

    def is_firing(self, label: str) -> bool:
        """Like `is_expiring`, but only for a timeout that waits for no SQL step."""
        return any(timer.is_due for timer in self._around(label))

    def _is_admitted(self, timer: Timer) -> bool:
        """Return whether each SQL step within a timeout holds its commit back."""
        steps = filter(None, map(self._attempt.running.get, self._within(timer)[1]))
        return all(step.admits_timeout() for step in steps if step.admits_timeout)

    def _ring_late(self, timer: Timer) -> None:
        self._late.pop(timer).cancel()
        self.ring(timer)

    def _ring_held(self) -> None:
        self.ring(self._held.pop(0))

    def _fire_unstored(self, timer: Timer) -> None:
        if timer.is_timeout and timer.is_pending:
            self.around_steps.forget_latest(self._attempt.order.lineage(timer.task))
        timer.fire()

    def expire(self, after: Rank, *, may_batch: bool) -> None:
        """Store the first due timer, or a batch, as following the outcome `after`, and fire it."""
        order, timer = self._attempt.order, self.due.popleft()
        while self.due and not timer.is_pending:
            timer = self.due.popleft()
        if (position := self._position_to_store(timer)) is None:
            order.stir()
            self._runtime.loop.call_soon(self._fire_unstored, timer)
            return
        positions = {timer: position}
        if may_batch and position.place is not None:
            self._add_batch(positions)
        batch = self.expiries.new_batch() if len(positions) > 1 else 0
        expiries = {}
        for each, (wait, place, places) in positions.items():
            follows_wait = not any(self._within(each)) and each.last_step is not None
            fields = each.step or "", wait, each.is_pause, each.delay_s, place, places
            expiries[each] = Expiry(after, *fields, batch, follows_wait)
            self._since_step[wait, round(each.delay_s)] += 1
        self.has_expiries = True
        fill = functools.partial(self.expiries.add, expiries.values())
        order.store(fill, functools.partial(self._fire_stored, expiries))

    def _position_to_store(self, timer: Timer) -> Position | None:
        """Return None for a timer that keeps expiring with no step between, which only polls."""
        position = self._position_of(timer) if timer.is_pending else None
        if position is None or self._log.is_half_full:
            return None
        is_polling = self._since_step[position.wait, round(timer.delay_s)] >= TRIES_MAX
        return None if is_polling else position

    def _add_batch(self, positions: dict[Timer, Position]) -> None:
        """Move the due timeouts to `positions`. Those around one step keep their order instead."""
        waits = {each.wait for each in positions.values()}
        due, self.due = self.due, deque()
        for timer in due:
            position = self._position_to_store(timer) if len(positions) < BATCH_MAX else None
            if position and position.place is not None and position.wait not in waits:
                waits.add(position.wait)
                positions[timer] = position
            elif timer.is_pending:
                self.due.append(timer)

    def _fire_stored(self, expiries: dict[Timer, Expiry]) -> None:
        """Fire the timers whose expiries have become durable."""
        # A step's function can move or disable a timeout during the commit.
        void = {expiry for timer, expiry in expiries.items() if not timer.is_pending}
        if (attempt := self._owner()) is None or not attempt.is_current:
            for timer in expiries:
                timer.fire()
        elif void:
            rest = {timer: expiry for timer, expiry in expiries.items() if expiry not in void}
            fill = functools.partial(self._drop, void)
            attempt.order.store(fill, functools.partial(self._fire_stored, rest))
        else:
            self._fire_all(expiries, is_replayed=False)

    def _fire_all(self, expiries: dict[Timer, Expiry], *, is_replayed: bool) -> None:
        order = self._attempt.order
        for timer in expiries:
            if timer.is_timeout:
                self.around_steps.forget_latest(order.lineage(timer.task))
        for timer, expiry in expiries.items():
            self.fired_after[expiry] = self._attempt.waivers.requests
            steps = set(self._within(timer)[1])
            if steps or expiry.follows_wait:
                self.around_steps.fired(expiry, timer.task, steps, is_replayed=is_replayed)
            is_of_wait = not (expiry.wait in steps or expiry.follows_wait)
            self._last = expiry if is_of_wait else None
        order.stir()
        for timer in expiries:
            timer.fire()

    def fire_due(self) -> None:
        """Fire the timeouts at the gate without storing them."""
        while self.due:
            self.due.popleft().fire()

    # A stored expiry

    def may_precede(self, rank: Rank) -> bool:
        """Return whether a timer may have to fire before an outcome."""
        return bool(self.due or (self.expiries.owed and any(self._reached_before(rank))))

    def _reached_before(self, rank: Rank) -> Iterator[Expiry]:
        """Yield the owed expiries before an outcome whose waits the job is in, or has just left."""
        awaited = self._attempt.waits.awaited
        for each in self.expiries.before(rank):
            if not each.follows_wait:
                if each.wait in awaited:
                    yield each
            elif each.wait in self._left and self.expiries.next_of(each.wait) is each:
                yield each

    def repeat_expiry(self, before: Rank) -> bool:
        """Fire the timers whose stored expiry ranks `before` an outcome. Return whether any did."""
        return self._repeat_first(self._reached_before(before))

    def repeat_early(self) -> bool:
        """Like `repeat_expiry`, but for any timeout that had expired after its last step.

        No gate holds its task, which could leave the timeout while the gate waits for other tasks.
        """
        owed = filter(None, map(self.expiries.next_of, self._left))
        return self._repeat_first(each for each in owed if each.follows_wait)

    def _repeat_first(self, owed: Iterable[Expiry]) -> bool:
        """Fire the first of the expiries that has a timer, together with those of its batch."""
        expiries: dict[Timer, Expiry] = {}
        batch = None
        for each in owed:
            if batch in (None, each.batch) and (timer := self._matching(each)):
                expiries.setdefault(timer, each)
                if not (batch := each.batch):
                    break
        if expiries:
            for each in expiries.values():
                self._settle(each)
            self._fire_all(expiries, is_replayed=True)
        return bool(expiries)

    def drop_expiries(self, before: Rank) -> None:
        """Forget the stored expiries that the job has gone past, or they would fit a later
        timer."""
        for each in list(self._reached_before(before)):
            self._settle(each)

    def _settle(self, expiry: Expiry) -> None:
        self.expiries.settle(expiry)
        following = self.expiries.next_of(expiry.wait)
        if following is None or not following.follows_wait:
            self._left.pop(expiry.wait, None)

    def _matching(self, expiry: Expiry) -> Timer | None:
        """Return the pending timer that a stored expiry stands for, if any."""
        attempt = self._attempt
        timers = self._left[expiry.wait] if expiry.follows_wait else self._around(expiry.wait)
        if expiry.place is None:
            timers = [each for each in self.pending() if each.is_outcome and each not in timers]
        elif timer := _at_place(timers, expiry):
            if expiry.follows_wait:
                timer = self._timers.get(id(timer.subject), timer)  # it may have been moved
                return timer if timer.is_pending else None
            if expiry.wait in attempt.waits.steps:  # unlike a wait, it would now run its function
                return timer
            # A creator of the wait's task may still be in a timeout around other work.
            is_own = attempt.waits.awaited[expiry.wait][timer.task] == 0
            return timer if is_own or timer.resembles(expiry) or attempt.order.is_stuck else None
        similar = (each for each in timers if each.is_pending and each.resembles(expiry))
        return min(similar, key=lambda each: each.when, default=None)

    # After a failure

    def _drop(self, dropped: set[Expiry], transaction: Transaction, outer: str = "") -> None:
        """Delete expiries, and waive the steps within `outer` that have followed them."""
        if dropped:
            waivers = self._attempt.waivers
            requests = min(self.fired_after.get(each, waivers.requests) for each in dropped)
            waivers.take_back_timeouts(requests, outer)
            waivers.store(transaction)
            self.expiries.drop(dropped, transaction)

    def step_failed(self, label: str, error: Exception) -> None:
        """Drop the timeouts that have made a step's function fail, so that its next try waits."""
        task = id(asyncio.current_task())
        if dropped := self.around_steps.dropped_by_step(label, error, task):
            transaction = Transaction(self._attempt.work.cell)
            self._drop(dropped, transaction, label)
            self._attempt.work.writer.submit(transaction)

    def attempt_failed(self, transaction: Transaction, error: BaseException) -> None:
        """Drop the timeouts that have ended the attempt, so that the next one waits again."""
        if not self.has_expiries:
            return
        attempt, timeouts = self._attempt, self.around_steps
        has_caught_up = attempt.order.has_asked_for_all
        dropped = timeouts.dropped_by_attempt(error, self._root, has_caught_up=has_caught_up)
        last, is_raised = self._last, isinstance(error.__cause__, asyncio.CancelledError)
        is_cause = (is_raised or self._since_step) and not attempt.scope.behind(error)
        if last is not None and is_cause and self.expiries.is_last(last):
            dropped.add(last)
        self._drop(dropped, transaction)
