"""A small shop that fills every panel of the dashboard."""

import asyncio
import contextlib
import itertools

from node import Actor, Ask, TenureError, message, on

MARKUP = "<img src=x onerror=window.attacked=1>"


@message("dashboard.add")
class AddItem(Ask[int]):
    pass


@message("dashboard.receipt")
class SendReceipt:
    pass


class Worker(Actor):
    def __init__(self, entity_id=""):
        self.count = 0

    @on(AddItem)
    def add(self, msg):
        self.count += 1
        return self.count

    @on(SendReceipt)
    async def receipt(self, msg):
        await asyncio.sleep(3600)


class Customers(Actor):
    def __init__(self, carts, orders):
        self.carts, self.orders, self.numbers = carts, orders, itertools.count()

    def pre_start(self):
        self.context.timers.once("shop", 0.1, AddItem())

    @on(AddItem)
    async def shop(self, msg):
        for number in itertools.islice(self.numbers, self.context.rng.randint(3, 9)):
            with contextlib.suppress(TenureError):
                await self.carts[f"c-{number % 120}"].ask(msg, timeout_s=30.0)
                self.orders[f"o-{number % 48}"].tell(msg)
        self.pre_start()


def setup(system):
    cluster, name = system.cluster, system.settings.name
    cluster.singleton.start(type_name="scheduler", actor=Worker)
    cluster.singleton.start(type_name="billing", actor=Worker, role="billing")
    carts = cluster.sharding.start(type_name="cart", actor=Worker, shard_count=32)
    orders = cluster.sharding.start(type_name="order", actor=Worker, shard_count=12)
    system.spawn(Customers, carts, orders, name="customers")
    mailer = system.spawn(Worker, name="mailer")
    for _ in range(1 + system.runtime.rng.randint(20, 90)):
        mailer.tell(SendReceipt())
    system.resolve("/user/audit").tell(SendReceipt())
    if name == MARKUP:
        system.runtime.diagnostics.warn(MARKUP, f"may run twice: pass key={MARKUP}")
        system.resolve(f"/user/{MARKUP}").tell(AddItem())
        for _ in range(200):
            carts[MARKUP].tell(SendReceipt())
