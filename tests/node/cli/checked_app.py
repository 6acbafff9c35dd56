"""An application for `tenure check`, and a program that fills its journal."""

APP = """
from dataclasses import dataclass, field
import asyncio, socket
from node import *

@dataclass
class Cart:
    total: int = 0

@dataclass
class Line:
    count: int

@message("shop.paid")
class Paid:
    cents: int

@message("shop.sold")
class Sold:
    item: str

class Shop(Entity[Cart], name="shop"):
    lines = DurableMap[str, Line]()
    sales = Feed[Sold](keep=10)

    @command
    def fill(self, total: int) -> None:
        self.state.total = total
        self.lines["tea"] = Line(2)
        self.sales.publish(Sold("tea"))
        self.reminders.once("later", 3600, self.expire.message(5))
        self.ship.enqueue("work", 5)
        self.bill.enqueue("work", 5)

    @command
    def expire(self, days: int) -> None: ...

    @job
    async def ship(self, run, kg: int) -> None:
        await asyncio.sleep(3600)

    @job
    async def bill(self, run, euros: int) -> None: ...

class Ledger(PersistentSingleton[int], name="ledger"):
    state = 0

    @command
    def pay(self) -> None:
        self.persist(*[Paid(1)] * 1500)

    def apply(self, event: Paid) -> None:
        self.state += event.cents

class Mailer(Entity[int], name="mailer"):
    @command
    def mail(self, text: str) -> None: ...

@message("diary.noted")
class Noted:
    pass

@dataclass
class Pages:
    number: int = 0

class Diary(PersistentSingleton[Pages], name="diary"):
    retain_events = 1

    def __init__(self) -> None:
        self.state = Pages()

    @command
    def write(self) -> None:
        self.persist(*[Noted()] * 1000)
        mailer = self.context.entities(Mailer)["a"]  # nobody hosts it, so the message stays
        self.outbox.send(mailer, mailer.mail.message("hello"))

    def apply(self, event: Noted) -> None:
        self.state.number += 1
"""

FILL = """
import asyncio, os, sys
from app import *

async def main():
    async with ActorSystem(port=0, found=True, journal=sys.argv[1], shutdown_timeout_s=2) as system:
        shops = system.host(Shop)
        await system.host(Ledger).pay()
        await system.host(Diary).write()
        await asyncio.gather(*(shops[str(n)].fill(n) for n in range(40)))

asyncio.run(main())
"""
