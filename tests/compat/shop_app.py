"""A shop that uses many kinds of stored data. Run as a program, it is a client.

Each order leaves one of each of `EFFECTS` in a ledger, which counts them. A ledger's commands
have no key, so only the runtime keeps a count from reaching two.
"""

import asyncio
import enum
import json
import os
import random
import sys
import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta, timezone
from decimal import Decimal

from pydantic import BaseModel, Field

from node import (
    ActorFailedError,
    Client,
    DomainError,
    DurableMap,
    Entity,
    Feed,
    JobEnded,
    Run,
    Singleton,
    command,
    job,
    on,
    query,
)
from tests.compat import app

IDS = [f"shop-{number}" for number in range(6)]
TABLE = "shops"
EFFECTS = ("reserved", "mailed", "reminded", "booked", "posted", "noted", "printed")
ORDER_INTERVAL_MAX_S = 2.4  # of each client in each shop
JOB_S = 1.0  # so that each restart interrupts some jobs


class Size(enum.Enum):
    SMALL = "s"
    LARGE = "l"


class Part(BaseModel):
    size: Size
    photo: bytes
    price: Decimal = Field(alias="unitPrice")


class Order(BaseModel):
    key: str
    fate: str
    at: datetime
    parts: Sequence[Part]
    spares: Mapping[str, Part | None]
    serial: uuid.UUID
    weight: float


@dataclass
class Books:
    count: int = 0
    last: Order | None = None
    recent: list[Part] = field(default_factory=list)


class SoldOutError(DomainError, name="shop.sold-out"):
    pass


def order_of(key):
    rng = random.Random(key)
    part = Part(size=rng.choice(list(Size)), photo=rng.randbytes(5), unitPrice=Decimal("1.10"))
    return Order(
        key=key,
        fate=rng.choice(["done", "done", "failed", "refused"]),
        at=datetime(2030, 1, 1, tzinfo=UTC).astimezone(timezone(timedelta(minutes=345))),
        parts=[part, part.model_copy()],
        spares={"größe\0": part.model_copy(), "": None},
        serial=uuid.UUID(int=rng.getrandbits(128)),
        weight=rng.choice([float("inf"), -0.0, 0.1]),
    )


class Till(Singleton[int], name="shop-till"):
    stand_in = True

    @command
    def charge(self, key: str) -> int:
        self.state += 1
        return self.state


class Ledger(Entity[None], name="shop-ledger", shard_count=6):
    stand_in = True
    counts = DurableMap[tuple[str, str], int]()

    @command
    def add(self, key: str, effect: str) -> None:
        self.counts[key, effect] = self.counts.get((key, effect), 0) + 1

    @query
    def read(self) -> dict[tuple[str, str], int]:
        return dict(self.counts)


class Shop(Entity[Books], name="shop", shard_count=6):
    stand_in = True
    orders = DurableMap[str, Order]()
    placed = Feed[Order](keep=10_000)

    @property
    def ledger(self):
        return self.context.entities(Ledger)[self.context.entity_id]

    @command(key="key")
    async def place(self, key: str, order: Order) -> tuple[int, int]:
        till = self.context.singleton(Till)
        total, _ = await asyncio.gather(till.charge(key), self.ledger.add(key, "reserved"))
        await asyncio.sleep(0.1)  # so that a kill finds commands between their calls and commit
        self.state.count += 1
        self.state.last = order
        self.state.recent = [*self.state.recent[-2:], order.parts[0].model_copy()]
        self.orders[key] = order
        self.placed.publish(order)
        self.outbox.send(self.ledger, self.ledger.add.message(key, "mailed"))
        self.reminders.once(key, JOB_S, self.remind.message(key))
        self.ship.start(key, order)
        self.print_label.enqueue("printer", key, order.fate)
        return self.state.count, total

    @command
    async def remind(self, key: str) -> None:
        await self.ledger.add(key, "reminded")

    @command
    def note(self, key: str, effect: str) -> None:
        self.outbox.send(self.ledger, self.ledger.add.message(key, effect))

    @job(attempts=4, backoff_s=0.1, drain_s=0, stand_in=True)
    async def ship(self, run: Run, order: Order) -> Order:
        def pack() -> Order:
            return order

        def send_express() -> None:
            raise ConnectionError("no express today")

        packed = await run.step("pack", pack)
        await run.step("book", self.ledger.add, order.key, "booked")
        try:
            await run.step("express", send_express)
        except ConnectionError:
            await run.step("post", self.ledger.add, order.key, "posted")
        await run.step("carry", asyncio.sleep, JOB_S)
        await run.step("note", run.commit, self.note.message(order.key, "noted"))
        if order.fate == "failed":
            raise ConnectionError("the carrier is down")
        if order.fate == "refused":
            raise SoldOutError
        return packed

    @job(attempts=4, backoff_s=0.01, drain_s=0)
    async def print_label(self, run: Run, key: str, fate: str) -> None:
        await run.step("print", self.ledger.add, key, "printed")
        if fate == "failed":
            raise ConnectionError("the printer is jammed")

    @on(JobEnded)
    def ended(self, ended: JobEnded):
        if ended.key != "printer":
            self.outbox.send(self.ledger, self.ledger.add.message(ended.key, ended.outcome))

    @query
    def read(self) -> tuple[Books, dict[str, Order]]:
        return self.state, dict(self.orders)


def setup(system):
    system.host(Till)
    system.host(Ledger)
    system.host(Shop, table=TABLE)
    ledgers = system.entities(Ledger)

    async def report(page):
        for entry in page:
            await ledgers["projection"].add(entry.entity_id, str(entry.seq))

    system.cluster.projections.start(name="report", source=Shop, handler=report)
    app.log_sources_at_exit()


async def await_job(name, shop, order):
    try:
        assert await shop.ship.result(order.key, timeout_s=300) == order
        outcome = "done"
    except SoldOutError:
        outcome = "refused"
    except ActorFailedError:
        outcome = "failed"
    assert outcome == order.fate, (order.key, outcome)
    app.log("shipped", subject=name, key=order.key)


async def order_until(drain, name, shop):
    """Also repeat an earlier order each time, whose receipt another release may have stored."""
    replies, rng = {}, random.Random(name)
    async with asyncio.TaskGroup() as results:
        for number in range(app.ASKS_MAX):
            if drain.is_set():
                return
            order = order_of(f"{os.environ['MEMBER']}/{name}/{number}")
            count, total = replies[order.key] = await shop.place(order.key, order)
            app.log("placed", subject=name, key=order.key, count=count, total=total)
            results.create_task(await_job(name, shop, order))
            key = rng.choice(list(replies))
            assert await shop.place(key, order_of(key)) == replies[key]
            await asyncio.sleep(rng.uniform(0, ORDER_INTERVAL_MAX_S))


async def follow(name, shop):
    async with shop.subscribe(Shop.placed, timeout_s=300) as orders:
        async for offset, order in orders:
            assert order == order_of(order.key)
            app.log("seen", subject=name, key=order.key, offset=offset)


async def run_client(settings):
    """Order until SIGUSR1, and follow the feeds until the process is killed."""
    client = Client(**settings, connect_timeout_s=60, ask_timeout_s=120)
    async with client, asyncio.TaskGroup() as feeds:
        shops = client.entities(Shop)
        for name in IDS:
            feeds.create_task(follow(name, shops[name]))
        await app.generate_load(client.connected(), [(order_until, e, shops[e]) for e in IDS])


if __name__ == "__main__":
    asyncio.run(run_client(json.loads(sys.argv[1])))
