"""An actor that records its steps in a `StepLog`, for checking that only one instance runs.

It runs every kind of user code: a plain handler, a coroutine with child tasks, a timer and a child.
"""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass

from lease.delays import Delay, seconds
from node.actors.actor import Actor, on
from node.actors.supervision import StopReason
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.testkit.checkers import StepLog

IN_WAIT = 4
"""The turn of `work_in_tasks` that uses `asyncio.wait`, which does not pass a cancellation on."""


@message("tenure.testkit.work")
class Work(Ask[int]):
    """Perform one step and reply with the instance's number."""


@message("tenure.testkit.toil")
class Toil(Ask[int]):
    """Like `Work`, but in a coroutine that resumes `resumes` times, `pause_s` apart.

    `turn` is passed to `work_in_tasks`. By default each message takes the next one.
    """

    resumes: int = 300
    pause_s: float = 0.01
    turn: int = 0


@dataclass(frozen=True, slots=True)
class _Tick:
    kind: str


async def work_in_tasks(
    step: Callable[[str], None], resumes: int, pause_s: float, turn: int
) -> None:
    """Record `resumes` steps, `pause_s` apart. `turn` selects the way in which they are awaited."""

    async def work() -> None:
        for _ in range(resumes):
            step("resume")
            await asyncio.sleep(pause_s)

    match turn % 5:
        case 0:
            await work()
        case 1:
            await asyncio.gather(work())
        case 2:
            async with asyncio.TaskGroup() as group:
                group.create_task(work())
        case 3:
            await asyncio.wait_for(work(), 3600.0)
        case _:
            await asyncio.wait([asyncio.create_task(work())])


class PlainSubject(Actor):
    """A `Subject` without a coroutine."""

    def __init__(self, log: StepLog, subject: str = "subject", tick_s: Delay = 1.0) -> None:
        tick_s = seconds(tick_s)
        self._life = log.begin(subject)
        self._tick_s = tick_s

    def pre_start(self) -> None:
        """Record the start and start the timers."""
        self._life.step("start")
        if self._tick_s:
            self.context.timers.every("tick", self._tick_s, _Tick("tick"))
            self.context.spawn(_Child, self._life.step, self._tick_s)

    @on(Work)
    def work(self, _order: Work) -> int:
        """Record one step."""
        self._life.step("work")
        return self._life.number

    @on(_Tick)
    def tick(self, tick: _Tick) -> None:
        """Record a timer step."""
        self._life.step(tick.kind)

    def post_stop(self, _reason: StopReason) -> None:
        """Record the stop, which does not count as acting."""
        self._life.end()


class Subject(PlainSubject):
    """Records steps under the name `subject`. With `tick_s=0` it has no timer and no child."""

    def __init__(self, log: StepLog, subject: str = "subject", tick_s: Delay = 1.0) -> None:
        super().__init__(log, subject, tick_s)
        self._toils = 0

    @on(Toil)
    async def toil(self, order: Toil) -> int:
        """Record a step at each resumption."""
        self._toils += 1
        turn = order.turn or self._toils
        await work_in_tasks(self._life.step, order.resumes, order.pause_s, turn)
        return self._life.number


class _Child(Actor):
    def __init__(self, step: Callable[[str], None], tick_s: float) -> None:
        self._step = step
        self._tick_s = tick_s

    def pre_start(self) -> None:
        self.context.timers.every("tick", self._tick_s, _Tick("child"))

    @on(_Tick)
    def tick(self, tick: _Tick) -> None:
        self._step(tick.kind)
