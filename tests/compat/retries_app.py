"""Bills whose mail fails after their charge. The member `b` hosts the bills, and `a` all else.

The mail works once the file `mail` exists. Until then, the bill `slow` waits for it.
"""

import asyncio
import json
import os
from pathlib import Path

from node import Entity, command, query


def note(event, **fields):
    line = json.dumps({"event": event, "member": os.environ["MEMBER"], **fields})
    with Path(os.environ["DIRECTORY"], "events.jsonl").open("a") as file:
        file.write(f"{line}\n")


def can_mail():
    return Path(os.environ["DIRECTORY"], "mail").exists()


class Customer(Entity[list[int]], name="compat-customer", shard_count=1):
    @command
    def add(self, cents: int) -> None:
        self.state.append(cents)

    @command
    def order(self) -> None:
        bill = self.context.entities(Bill)[self.context.entity_id]
        self.outbox.send(bill, bill.settle.message())

    @query
    def entries(self) -> list[int]:
        return self.state


class Bill(Entity[None], name="compat-bill", shard_count=1):
    @command
    def order(self) -> None:
        self.reminders.once("due", 0, self.settle.message())

    @command
    async def settle(self) -> None:
        name = self.context.entity_id
        customer = self.context.entities(Customer)[name]
        await customer.add(-100)
        if not can_mail():
            if name.startswith("refund"):
                await customer.add(100)
            note("unmailed", bill=name)
            if name.startswith("slow"):
                await asyncio.Event().wait()
            raise ConnectionError("the mail server is down")
        note("mailed", bill=name)


def setup(system):
    system.host(Bill if os.environ["MEMBER"].startswith("b") else Customer)
