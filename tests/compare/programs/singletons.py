"""Singletons, each of which has a lease. An outage of 20 s outlasts that lease."""

import asyncio

from node import (
    Run,
    Singleton,
    command,
    job,
)
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import outcome_of


class Billing(Singleton[int], name="compare.billing"):
    @command
    def next_number(self) -> int:
        outside.mark("number")
        self.state += 1
        return self.state

    @command
    def close_day(self, day: str, step_s: float) -> None:
        self.settle.start(day, day, step_s)

    @job
    async def settle(self, run: Run, day: str, step_s: float) -> str:
        outside.note_attempt(run)
        await run.step("total", outside.call, f"bank total/{day}", s=step_s)
        return await run.step("transfer", outside.call, f"bank transfer/{day}", s=step_s)


@program(Billing, after="number", outage_s=20)
async def singleton_counter(client):
    """Invoice numbers have no gap and no duplicate."""
    numbers = []
    for _ in range(5):
        numbers.append(await client.singleton(Billing).next_number())
        await asyncio.sleep(1)
    return numbers


@program(Billing, during="bank", outage_s=20)
async def long_singleton_job(client):
    """A singleton's job outlasts `drain_s`, although none of its steps does."""
    billing = client.singleton(Billing)
    await billing.close_day("1", 4)
    return await outcome_of(billing.settle, "1")


@program(Billing, during="bank")
async def singleton_jobs_keep_arriving(client):
    """Short jobs overlap, so the singleton is never idle."""
    billing = client.singleton(Billing)
    for day in "1234":
        await billing.close_day(day, 1.3)
        await asyncio.sleep(1.8)
    return [await outcome_of(billing.settle, day) for day in "1234"]


class Ingest(Singleton[bool], name="compare.ingest"):
    def pre_start(self) -> None:
        if self.state:
            self.context.create_task(self.consume())

    @command
    def enable(self) -> None:
        self.state = True
        self.context.create_task(self.consume())

    async def consume(self) -> None:
        await outside.call("exchange", s=18)


@program(Ingest, during="exchange", outage_s=20)
async def one_leader(client):
    """Only the holder of the lease is connected to an exchange."""
    await client.singleton(Ingest).enable()
    await outside.until(lambda: outside.done("exchange"))
    return outside.done("exchange")
