"""An application in two releases, whose stored work must survive deploys and rollbacks.

Each order of a subscription stores a reminder, a job and an outbox message. The new release uses
message classes for these that the old one lacks, and changes the schedules of `pre_start`.
"""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Literal, NamedTuple

from node.actors.actor import Actor, on
from node.errors import TenureError
from node.jobs.api import JobEnded, Run, job
from node.persistence.actor import PersistentActor
from node.placement.entities.declaration import EntityType
from node.placement.entities.handle import Entities
from node.serialization.messages import message
from node.serialization.registry import Ask

SUBSCRIPTION, INVOICE = "subscription", "invoice"
SUBSCRIPTIONS, INVOICES = 12, 2
NEW_PREFIX = "tenure.testkit.release.new."  # of the wire names that the old release lacks
PERIOD_S = 60.0  # of the schedule
INTERVALS_S = (20.0, 14.0)  # of `every`, in the old and the new release
DELAYS_S = (0.0, 0.5, 4.0, 12.0)
ASK_S = 8.0

What = Literal["opened", "ordered", "renewed", "exported", "invoiced", "billed", "ticked"]


class Release(NamedTuple):
    """The code and the configuration of one process."""

    is_new: bool = False
    shard_count: int = 4


@message("tenure.testkit.release.noted")
class Noted:
    """The only event. Times are Unix times, and `due_s` is that of a schedule's run."""

    what: What
    order: str = ""
    at_s: float = 0.0
    due_s: float = 0.0


@message("tenure.testkit.release.order", idempotency_key="order")
class Order(Ask[None]):
    """Store all three kinds of work. The reminder and the job take `delay_s`."""

    order: str
    delay_s: float


@message("tenure.testkit.release.ping", read_only=True)
class Ping(Ask[None]):
    """Reply."""


@message("tenure.testkit.release.bill")
class Bill:
    """The message of the schedule. Its `price` changes with the release."""

    price: int


@message("tenure.testkit.release.tick")
class Tick:
    """The message of `every`."""

    price: int


@message("tenure.testkit.release.step")
class OrderStep:
    """The reminder, job or outbox message of an order."""

    order: str
    delay_s: float = 0.0


@message(NEW_PREFIX + "step")
class NewStep:
    """Replaces `OrderStep` in the new release."""

    order: str
    delay_s: float = 0.0


@dataclass(frozen=True, slots=True)
class _Next:
    pass


class _Noting(PersistentActor[int]):
    def __init__(self, entity_id: str, release: Release) -> None:
        self.state = 0
        self.entity_id = entity_id
        self.release = release

    def apply(self, event: Noted) -> None:
        self.state += 1

    def note(self, what: What, order: str = "", due_s: float = 0.0) -> None:
        self.persist(Noted(what, order, self.context.wall_time().timestamp(), due_s))


class Subscription(_Noting):
    """The old release."""

    def pre_start(self) -> None:
        """Set the schedules. Both releases mean the same times by their cron expressions."""
        is_new = self.release.is_new
        if not self.state:
            self.note("opened")
        number = int(self.entity_id)
        expression = "*/1 * * * *" if is_new and number % 2 else "* * * * *"
        zone = "Europe/Berlin" if is_new and number % 3 == 1 else "UTC"
        self.reminders.cron("bill", expression, Bill(10 + is_new), zone=zone)
        self.reminders.every("tick", INTERVALS_S[is_new and number % 2], Tick(10 + is_new))

    @on(Order)
    def order(self, order: Order) -> None:
        """Store the work of an order."""
        self.note("ordered", order.order)
        step = (NewStep if self.release.is_new else OrderStep)(order.order, order.delay_s)
        self.reminders.once(order.order, order.delay_s, step)
        self.jobs.start(order.order, step)
        invoices = self.context.entities(invoice_type(self.release))
        self.outbox.send(invoices[str(int(self.entity_id) % INVOICES)], step)

    @on(Ping)
    def ping(self, _ping: Ping) -> None:
        """Reply."""

    @on(Bill)
    def bill(self, _bill: Bill) -> None:
        """Note a run of the schedule."""
        self.note("billed", due_s=self.reminders.due_at.timestamp())

    @on(Tick)
    def tick(self, _tick: Tick) -> None:
        """Note a run of `every`."""
        self.note("ticked")

    @on(OrderStep)
    def renew(self, step: OrderStep) -> None:
        """Note an order's reminder."""
        self.note("renewed", step.order)

    @job(OrderStep, attempts=None, drain_s=0.5)
    async def export(self, step: OrderStep, _run: Run) -> None:
        """Take some time."""
        await asyncio.sleep(step.delay_s)

    @on(JobEnded)
    def exported(self, ended: JobEnded) -> None:
        """Note an order's job, if it is done."""
        if ended.outcome == "done":
            self.note("exported", ended.key)


class NewSubscription(Subscription):
    """The new release, which can still finish the work of the old one."""

    @on(NewStep)
    def renew_new(self, step: NewStep) -> None:
        """Note an order's reminder."""
        self.note("renewed", step.order)

    @job(NewStep, attempts=None, drain_s=0.5)
    async def export_new(self, step: NewStep, _run: Run) -> None:
        """Take some time."""
        await asyncio.sleep(step.delay_s)


class Invoices(_Noting):
    """The recipient of the outbox messages, in the old release."""

    @on(OrderStep)
    def invoice(self, step: OrderStep) -> None:
        """Note an order's message."""
        self.note("invoiced", step.order)


class NewInvoices(Invoices):
    """The new release."""

    @on(NewStep)
    def invoice_new(self, step: NewStep) -> None:
        """Note an order's message."""
        self.note("invoiced", step.order)


def invoice_type(release: Release) -> EntityType[Any]:
    """Return the declaration of the recipients."""
    return EntityType(INVOICE, shard_count=release.shard_count + 1)


class Customer(Actor):
    """Places one order after another unless `is_paused`. `outcome` gets each with its error."""

    def __init__(
        self,
        name: str,
        subscriptions: Entities[Any],
        pause_s: float,
        is_paused: Callable[[], bool],
        outcome: Callable[[str, Exception | None], None],
    ) -> None:
        self._name = name
        self._subscriptions = subscriptions
        self._pause_s = pause_s
        self._is_paused = is_paused
        self._outcome = outcome
        self._count = 0

    def pre_start(self) -> None:
        """Schedule the next order."""
        self.context.timers.once("next", self._pause_s * self.context.rng.random(), _Next())

    @on(_Next)
    async def place(self, _next: _Next) -> None:
        """Place one order."""
        if self._is_paused():
            self.pre_start()
            return
        self._count += 1
        dice, order = self.context.rng, f"{self._name}.{self._count}"
        subscription = self._subscriptions[str(dice.randrange(SUBSCRIPTIONS))]
        try:
            await subscription.ask(Order(order, dice.choice(DELAYS_S)), ASK_S)
        except (TimeoutError, TenureError) as error:
            self._outcome(order, error)
        else:
            self._outcome(order, None)
        self.pre_start()
