"""Shops with an SQL table, which change all the time. Run as a program, this is a client."""

import asyncio
import json
import os
import sys

from node import Client, DurableMap, Entity, command, query
from tests.compat import app

SHOPS_PER_CLIENT = 3
STAPLES = ("rice", "tea")  # A shop has these from its first round on.


class Shop(Entity[int], name="compat-tables-shop", shard_count=6):
    """The state counts the rounds."""

    prices = DurableMap[str, int]()

    @command
    def restock(self) -> int:
        """Replace the product of the day, and in every other round the whole map."""
        self.state += 1
        if self.state % 2:
            self.prices.clear()
            self.prices.update(dict.fromkeys(STAPLES, self.state))
        else:
            del self.prices[f"special-{self.state - 1}"]
        self.prices[f"special-{self.state}"] = self.state
        return self.state

    @command
    def close(self) -> None:
        self.erase()

    @query
    def contents(self) -> tuple[int, dict[str, int]] | None:
        return (self.state, dict(self.prices)) if self.exists else None


def setup(system):
    system.host(Shop, table="shops")
    app.log_sources_at_exit()


def connect(seeds):
    return Client(seeds=seeds, connect_timeout_s=60, ask_timeout_s=120)


async def restock_until(drain, name, shops):
    """Each shop also has a stall, which is erased in every third round."""
    for _ in range(app.ASKS_MAX):
        if drain.is_set():
            return
        rounds = await shops[name].restock()
        stall = shops[f"{name}-stall"]
        await (stall.restock() if rounds % 3 else stall.close())
        app.log("restocked", shop=name, rounds=rounds)
        await asyncio.sleep(5 * app.ASK_INTERVAL_S)


async def run_client(seeds):
    async with connect(seeds) as client:
        names = [f"{os.environ['MEMBER']}-{number}" for number in range(SHOPS_PER_CLIENT)]
        callers = [(restock_until, name, client.entities(Shop)) for name in names]
        await app.generate_load(client.connected(), callers)


if __name__ == "__main__":
    asyncio.run(run_client(json.loads(sys.argv[1])))
