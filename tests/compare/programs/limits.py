"""Steps whose concurrency or rate is bounded in the whole cluster."""

import asyncio

from node import (
    Entity,
    Limit,
    Run,
    command,
    job,
)
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import IDS, outcome_of

PAYMENTS = Limit("compare-payments", running=2, running_per_tenant=1)
SEARCHES = Limit("compare-searches", per_second=0.5)
PAGES = Limit("compare-pages", running=2)


class Shop(Entity[None], name="compare.shop", shard_count=3):
    @command
    def bill(self, invoice: str) -> None:
        self.collect.start(invoice, invoice)

    @job
    async def collect(self, run: Run, invoice: str) -> str:
        outside.note_attempt(run)
        shop = self.context.entity_id
        limited = run.limited(PAYMENTS, tenant=shop)
        return await limited.step("charge", outside.call, f"charge {shop}/{invoice}", s=2)


@program(Shop, during="charge")
async def limit_across_members(client):
    """Two of three members run their step at a time."""
    shops = [client.entities(Shop)[each] for each in IDS]
    for shop in shops:
        await shop.bill("1")
        await asyncio.sleep(0.1)
    return [await outcome_of(shop.collect, "1") for shop in shops]


@program(Shop, during="charge")
async def limit_per_tenant(client):
    """One tenant runs one step at a time, although the limit has another permit."""
    shop = client.entities(Shop)["ann"]
    for invoice in "123":
        await shop.bill(invoice)
    return [await outcome_of(shop.collect, invoice) for invoice in "123"]


class Crawler(Entity[None], name="compare.crawler", shard_count=3):
    @command
    def begin_search(self) -> None:
        self.search.start("search")

    @command
    def begin_fetch(self) -> None:
        self.fetch.start("fetch")

    @job
    async def search(self, run: Run) -> list[str]:
        outside.note_attempt(run)
        limited = run.limited(SEARCHES)
        steps = [limited.step(term, outside.call, f"search {term}", s=0.8) for term in "123"]
        return await run.gather(*steps)

    @job(backoff_s=[0.2])
    async def fetch(self, run: Run) -> list[str]:
        outside.note_attempt(run)
        limited = run.limited(PAGES)
        return await run.gather(
            limited.step("1", outside.call, "fetch 1", s=0.8, fails=1),
            limited.step("2", outside.call, "fetch 2", s=2),
            limited.step("3", outside.call, "fetch 3"),
        )


@program(Crawler, during="search")
async def rate_limit(client):
    """A rate spaces the steps of a `gather`, so they do not overlap."""
    crawler = client.entities(Crawler)["ann"]
    await crawler.begin_search()
    return await outcome_of(crawler.search, "search")


@program(Crawler, during="fetch")
async def limited_gather_with_one_failure(client):
    """A limited step fails while a second runs and a third waits for its permit."""
    crawler = client.entities(Crawler)["ann"]
    await crawler.begin_fetch()
    return await outcome_of(crawler.fetch, "fetch")
