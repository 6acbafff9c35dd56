"""SQL tables and projections."""

import asyncio

from node import (
    Changed,
    DurableMap,
    Entity,
    Page,
    command,
)
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import IDS


class Account(Entity[int], name="compare.account", shard_count=3):
    deposits = DurableMap[int, int]()

    @command
    def deposit(self, cents: int) -> int:
        outside.mark("deposit")
        self.deposits[len(self.deposits)] = cents
        self.state += cents
        return self.state

    @command
    def close(self) -> None:
        outside.mark("close")
        self.erase()


def with_table(system):
    system.host(Account, table="accounts")


def balances():
    return dict(outside.select("SELECT id, state FROM accounts ORDER BY id"))


@program(with_table, after="deposit")
async def table_follows_commands(client):
    """A table gets the latest state and every entry of the map."""
    account = client.entities(Account)["ann"]
    replies = []
    for cents in (1, 2, 3):
        replies.append(await account.deposit(cents))
        await asyncio.sleep(1)
    await outside.until(lambda: balances() == {"ann": "6"})
    return replies, outside.select("SELECT id, key, value FROM accounts_map ORDER BY key")


@program(with_table, after="close")
async def table_follows_erasures(client):
    """An erased entity loses its rows."""
    accounts = client.entities(Account)
    for each in IDS:
        await accounts[each].deposit(5)
    await outside.until(lambda: len(balances()) == 3)
    await accounts["ann"].close()
    await asyncio.sleep(1)
    await accounts["bob"].close()
    await outside.until(lambda: len(balances()) == 1)
    return balances(), outside.select("SELECT id FROM accounts_map")


async def index(page: Page[Changed[int]]) -> None:
    for entry in page:
        await outside.call(f"index {entry.event.state}")


def with_index(system):
    system.host(Account)
    system.cluster.projections.start(name="index", source=Account, handler=index)


@program(with_index, during="index")
async def projection_to_a_service(client):
    """A projection without a store passes each change to a search service."""
    account = client.entities(Account)["ann"]
    await account.deposit(1)
    await outside.until(lambda: outside.done("index"))
    await account.deposit(1)
    await outside.until(lambda: "index 2" in outside.done("index"))
    return outside.done("index")
