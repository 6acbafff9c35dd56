"""Small programs that use the API as an application would; `test_snippets.py` runs them."""

from __future__ import annotations

from examples.counter import Add as Add
from examples.counter import Counter as Counter
from node import Actor, ActorRef, Ask, message, on


@message("greet")
class Greet:
    """Say hello."""


@message("greeted")
class Greeted(Ask[str]):
    """Request the last greeting."""


class Hello(Actor):
    """Greets `whom`."""

    def __init__(self, whom: str) -> None:
        self.whom = whom
        self.said = ""

    @on(Greet)
    def greet(self, msg: Greet) -> None:
        self.said = f"hello {self.whom}"

    @on(Greeted)
    async def greeted(self, msg: Greeted) -> str:
        return self.said


@message("jobs.schedule")  # stable wire name
class Schedule(Ask[str]):  # a message that is answered with a str
    """Schedule a job."""

    job_id: str


class JobScheduler(Actor):
    """Schedules jobs. The cluster runs it as a singleton."""

    def __init__(self, prefix: str = "queued") -> None:
        self.prefix = prefix

    @on(Schedule)  # plain def: fastest; async def: may await
    def schedule(self, msg: Schedule) -> str:
        return f"{self.prefix} {msg.job_id}"


@message("remind.in")
class RemindIn:
    """Request a reminder after `delay_s`."""

    delay_s: float


@message("reminded")
class Reminded:
    """The reminder."""


@message("pending")
class Pending(Ask[int]):
    """Request the number of pending reminders."""


class Reminder(Actor):
    """Sends delayed reminders to `whom`."""

    def __init__(self, whom: ActorRef[Reminded]) -> None:
        self.whom = whom
        self.pending = 0

    @on(RemindIn)
    def remind_in(self, msg: RemindIn) -> None:
        self.pending += 1
        self.context.timers.once(self.pending, msg.delay_s, Reminded())

    @on(Reminded)
    def due(self, msg: Reminded) -> None:
        self.pending -= 1
        self.whom.tell(msg)

    @on(Pending)
    def count(self, msg: Pending) -> int:
        return self.pending
