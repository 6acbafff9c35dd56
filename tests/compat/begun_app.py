"""`python -m tests.compat.begun_app JOURNAL STAGE` prints the lines of a ledger and a shop as JSON.

In the stage "before", the shop's command is interrupted after its call. The others are "rollback"
and "upgrade".
"""

import asyncio
import contextlib
import json
import sys

from node import ActorSystem, Entity, command, query


class Book(Entity[list[str]], name="compat-book", shard_count=1):
    @command
    def add(self, text: str) -> None:
        self.state.append(text)

    @query
    def lines(self) -> list[str]:
        return self.state

    @command
    async def invoice(self) -> None:
        await self.context.entities(Book)["ledger"].add(f"invoice {len(self.state)}")
        if sys.argv[2] == "before":
            await asyncio.Event().wait()
        self.state.append("invoiced")


async def main(journal, stage):
    options = {"port": 0, "found": True, "journal": journal, "stop_timeout_s": 0.1}
    async with ActorSystem(**options) as system, asyncio.timeout(120):
        books = system.host(Book)
        invoice = books["shop"].invoice.options(key="order")
        if stage == "before":
            call = asyncio.ensure_future(invoice())
            while not await books["ledger"].lines():
                await asyncio.sleep(0.02)
            call.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await call
        else:
            await invoice()
            await books["shop"].add(stage)
        found = {name: await books[name].lines() for name in ("ledger", "shop")}
        found["abandoned"] = system.counters().get("begun commands: abandoned", 0)
        print(json.dumps(found))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
