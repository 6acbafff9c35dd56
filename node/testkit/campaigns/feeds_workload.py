"""An actor with a durable feed, its writers and its subscribers, for simulated and real runs."""

import asyncio
import contextlib
import itertools
import random
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from node.actors.actor import on
from node.actors.ref import ActorRef
from node.errors import TenureError
from node.persistence.actor import PersistentActor
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.services.feeds.errors import FeedGapError, FeedTimeoutError
from node.services.feeds.events import Joined, Left
from node.services.feeds.feed import Feed
from node.testkit.campaigns.feeds_checker import Received, Session

KEEP = 40
ASK_S = 5.0
VISIT_S, VISITS_MAX = 10.0, 100
FAILING_SHARE, BURST_SHARE = 0.03, 0.1


@message("tenure.testkit.feed.item")
class Item:
    """An event, and the item that is published with it."""

    id: str


@message("tenure.testkit.feed.emit", idempotency_key="key")
class Emit(Ask[int]):
    """Commit `count` items and return the last offset, or raise after publishing if `fails`."""

    key: str
    count: int = 1
    fails: bool = False


@message("tenure.testkit.feed.who")
class Who(Ask[list[str]]):
    """Return the names of the subscribers."""


class Emitter(PersistentActor[None]):
    """A singleton or entity whose n-th event equals the n-th item of its feed."""

    items = Feed[Item](keep=KEEP)

    def __init__(self, _entity_id: str = "") -> None:
        self.state = None

    def apply(self, event: Item) -> None:
        """Keep nothing: the checker reads the events."""

    @on(Emit)
    def emit(self, emit: Emit) -> int:
        """Persist and publish the items."""
        for number in range(emit.count):
            item = Item(f"{emit.key}.{number}")
            self.persist(item)
            self.items.publish(item)
        if emit.fails:
            raise RuntimeError("an injected failure after publish()")
        return self.sequence_number

    @on(Joined, Left)
    def changed(self, change: Joined | Left) -> None:
        """Make the report an item, so that the journal shows what the actor has been told."""
        item = Item(f"{'+' if isinstance(change, Joined) else '-'}{change.name}")
        self.persist(item)
        self.items.publish(item)

    @on(Who)
    def who(self, who: Who) -> list[str]:
        """Reply with the names."""
        return self.items.subscribers()


@dataclass(slots=True)
class Record:
    """What a run's subscribers saw. `stored(feed)` is the number of its durable items, if known."""

    stored: Callable[[str], int | None] = lambda _: None
    sessions: list[Session] = field(default_factory=list)
    visited: list[str] = field(default_factory=list)  # the entity ids of `visit`
    errors: set[str] = field(default_factory=set)
    is_closed: bool = False  # the writers stop, and the subscribers keep their subscriptions
    slow_share: float = 0.01  # of the items, after which a subscriber pauses for one of `slow_s`
    slow_s: tuple[float, ...] = (1.0, 20.0)
    reopen_share: float = 0.03
    burst_max: int = 8  # items of one commit


async def write(
    name: str, refs: list[ActorRef[Any]], record: Record, rng: random.Random, every_s: float
) -> None:
    """Emit items to random feeds until the record is closed."""
    for number in itertools.count():
        await asyncio.sleep(rng.uniform(0.0, 2 * every_s))
        if record.is_closed:
            return
        count = rng.randint(2, record.burst_max) if rng.random() < BURST_SHARE else 1
        emit = Emit(f"{name}-{number}", count, rng.random() < FAILING_SHARE)
        with contextlib.suppress(TenureError):
            await rng.choice(refs).ask(emit, ASK_S)


async def visit(
    name: str, ref_of: Callable[[str], ActorRef[Any]], record: Record, rng: random.Random
) -> None:
    """Be the only subscriber of one new entity after another. Nothing else ever starts those."""
    for number in range(VISITS_MAX):
        if record.is_closed:
            return
        record.visited.append(entity_id := f"{name}-visit-{number}")
        with contextlib.suppress(FeedTimeoutError):
            async with ref_of(entity_id).subscribe(Emitter.items, name=name, timeout_s=20):
                await asyncio.sleep(rng.uniform(0.5, VISIT_S))


async def listen(
    name: str, feed: str, ref: ActorRef[Any], record: Record, rng: random.Random
) -> None:
    """Read a feed until cancelled. Sometimes pause, and sometimes reopen it from the offset."""
    after: int | None = None
    while True:
        session = None
        try:
            async with ref.subscribe(Emitter.items, after=after, name=name, timeout_s=20) as items:
                session = Session(name, feed, items.offset)
                record.sessions.append(session)
                async for offset, item in items:
                    if not session.received and after is None:
                        session.after = offset - 1  # the oldest items may have gone meanwhile
                    session.received.append(Received(offset, item.id, record.stored(feed)))
                    after = offset
                    if not record.is_closed and rng.random() < record.slow_share:
                        await asyncio.sleep(rng.choice(record.slow_s))
                    if not record.is_closed and rng.random() < record.reopen_share:
                        break
        except FeedGapError as error:
            record.errors.add("gap")
            if session is None:
                session = Session(name, feed, after or 0)
                record.sessions.append(session)
            session.gap_at = record.stored(feed) or error.last
            after = None
        except FeedTimeoutError:
            record.errors.add("feed timeout")
        finally:
            if session is not None:
                session.is_open = False
