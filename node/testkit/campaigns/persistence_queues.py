"""Job queues for the persistence simulation, and their checker.

A courier stores an event for each change of a queue and for each run of a job. Replaying those
events on a plain list shows whether the jobs ran in order, one at a time, and ended once.
"""

import asyncio
import contextlib
import itertools
import random
from collections import defaultdict
from collections.abc import Callable
from typing import Any, Literal

from node.actors.actor import Actor, on
from node.errors import TenureError
from node.jobs.api import JobEnded, Run, job
from node.persistence.actor import PersistentActor
from node.placement.entities.handle import Entities
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.system.actor_system import ActorSystem
from node.testkit.campaigns.persistence_checker import Verdict
from node.testkit.campaigns.persistence_releases import NEW_PREFIX
from node.testkit.campaigns.persistence_streams import Stored

COURIER, COURIERS, SHARDS = "courier", 3, 2
QUEUES = ("first", "second")
BACKLOG_MAX = 8  # per queue
PAUSE_S = 8.0  # at most, between two orders of a member
TAKES_S = (0.0, 0.0, 0.1, 1.5)
FAILURES = (0,) * 16 + (1, 1, 1, 2)
BACKOFF_S = (0.5, 14.0)  # the second is stored, so the entity may be passivated

What = Literal["queued", "ran", "done", "cancelled", "failed", "cleared"]


@message("tenure.testkit.courier.tracked")
class Tracked:
    """The only event. `count` is the number of jobs that were cleared."""

    what: What
    queue: str
    parcel: str = ""
    count: int = 0


@message("tenure.testkit.courier.parcel")
class Parcel:
    """The request of a job, whose first `failures` attempts raise."""

    queue: str
    name: str
    takes_s: float
    failures: int


@message(NEW_PREFIX + "parcel")
class NewParcel(Parcel):
    """Replaces `Parcel` in the new release of a deploy. The old one has to park it."""


@message("tenure.testkit.courier.dispatch", idempotency_key="order")
class Dispatch(Ask[None]):
    """Add `count` jobs to a queue, after the action `first`."""

    order: str
    queue: str
    count: int
    first: Literal["", "cancel", "clear"]


class Courier(PersistentActor[int]):
    """An entity with two job queues."""

    snapshot_every = 20

    def __init__(self, _entity_id: str, request: type[Parcel]) -> None:
        self.state = 0
        self._request = request

    def apply(self, event: Tracked) -> None:
        """Count the event."""
        self.state += 1

    @on(Dispatch)
    def dispatch(self, dispatch: Dispatch) -> None:
        """Change a queue."""
        queue, dice = dispatch.queue, random.Random(dispatch.order)
        if dispatch.first == "cancel":
            self.jobs.cancel(queue)
        elif dispatch.first == "clear":
            self.persist(Tracked("cleared", queue, count=self.jobs.clear(queue)))
        for number in range(min(dispatch.count, BACKLOG_MAX - self.jobs.pending(queue))):
            name = f"{dispatch.order}.{number}"
            parcel = self._request(queue, name, dice.choice(TAKES_S), dice.choice(FAILURES))
            self.persist(Tracked("queued", queue, name))
            self.jobs.enqueue(queue, parcel)

    @job(Parcel, attempts=None, drain_s=0.5, backoff_s=BACKOFF_S, running_max=2)
    async def deliver(self, parcel: Parcel, run: Run) -> None:
        """Fail, or else leave an event and take some time."""
        if run.attempt <= parcel.failures:
            raise OSError("nobody is at home")
        await run.commit(Tracked("ran", parcel.queue, parcel.name), progress=False)
        await asyncio.sleep(parcel.takes_s)

    @on(Tracked)
    def track(self, event: Tracked) -> None:
        """Persist the run of a job."""
        self.persist(event)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        """Persist the outcome."""
        self.persist(Tracked(ended.outcome, ended.key, ended.request.name))


class Dispatcher(Actor):
    """Sends one random order after another until `is_closed()`. `name` is unique."""

    def __init__(self, name: str, couriers: Entities[Any], is_closed: Callable[[], bool]) -> None:
        self._name = name
        self._couriers = couriers
        self._is_closed = is_closed

    def pre_start(self) -> None:
        """Begin."""
        self.context.create_task(self._order())

    async def _order(self) -> None:
        dice = random.Random(f"dispatcher {self._name}")
        for number in itertools.count():
            if self._is_closed():
                return
            first: Any = dice.choice([""] * 8 + ["cancel", "clear"])
            order = Dispatch(
                f"{self._name}.{number}", dice.choice(QUEUES), dice.randrange(5), first
            )
            with contextlib.suppress(TenureError):  # the journal shows what took effect
                await self._couriers[str(dice.randrange(COURIERS))].ask(order)
            await asyncio.sleep(PAUSE_S * dice.random())


def start_queues(
    system: ActorSystem,
    name: str,
    is_closed: Callable[[], bool],
    *,
    is_new: bool,
    idle_s: float | None,
) -> None:
    """Host the couriers, in the old or the new release, and send them orders."""
    couriers: Entities[Any] = system.cluster.sharding.start(
        type_name=COURIER,
        actor=Courier,
        args=(NewParcel if is_new else Parcel,),
        shard_count=SHARDS,
        idle_s=idle_s,
    )
    system.spawn(Dispatcher, name, couriers, is_closed)


def check_queues(verdict: Verdict, stored: Stored, *, is_drained: bool) -> None:
    """Add the anomalies. Pass `is_drained=False` if the jobs had no chance to finish."""
    for courier, events in stored.events.items():
        queues, ran = defaultdict[str, list[str]](list), set[str]()
        for event in events:
            if not _replay(event, queues[event.queue], ran):
                verdict.add("queue_out_of_order", f"courier {courier}: {event}")
        for parcel in itertools.chain(*queues.values()) if is_drained else ():
            verdict.add("queue_unfinished", f"courier {courier}: {parcel}")
        verdict.queued += len(ran)
    if stored.pending and is_drained:
        verdict.add("queue_unfinished", f"{stored.pending} rows that are left")


def _replay(event: Tracked, queue: list[str], ran: set[str]) -> bool:
    """Apply an event to the jobs that have not ended, and return whether it is possible."""
    if event.what == "queued":
        queue.append(event.parcel)
        return True
    if event.what == "cleared":
        kept = len(queue) - event.count
        del queue[kept:]
        return kept in (0, 1)
    is_first = queue[:1] == [event.parcel]
    if event.what == "ran":
        ran.add(event.parcel)
        return is_first
    if event.parcel in queue:
        queue.remove(event.parcel)
    return is_first and (event.what == "cancelled" or event.parcel in ran)
