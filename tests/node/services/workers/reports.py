"""An entity whose job replays a worker's result and refusal, and a member that runs it once."""

import os
from dataclasses import dataclass

import node
from node import DomainError, Entity, Run, Singleton, Workers, command, current_key, job
from tests.node.services.workers.functions import obedient

WORKERS = Workers(2)


class OutOfPaperError(DomainError, name="workers.out-of-paper"):
    missing: int


@dataclass
class Report:
    attempt: int


def refuse() -> None:
    raise OutOfPaperError(missing=3)


class Office(Entity[None], name="workers.office", shard_count=1):
    @command
    async def begin(self) -> int:
        self.replayed.start("job")
        return await WORKERS.run(os.getpid)

    @command
    async def refused(self) -> None:
        await WORKERS.run(refuse)

    @job(backoff_s=[0.1])
    async def replayed(self, run: Run) -> list[int]:
        report = await run.step("report", WORKERS.run, Report, run.attempt)
        if run.attempt == 1:
            await WORKERS.run(current_key)  # raises, because a worker has no key
        try:
            await run.step("refusal", WORKERS.run, refuse)
        except OutOfPaperError as error:
            return [report.attempt, run.attempt, error.missing]


class Clerk(Singleton[None], name="workers.clerk"):
    def pre_start(self):
        self.work.start("job")

    @job(drain_s=20)
    async def work(self, run: Run) -> None:
        os.mkdir(await run.step("work", WORKERS.run, obedient, "."))


def setup(system):
    system.host(Clerk)


async def asgi(scope, receive, send):
    await receive()
    async with node.embed(setup=[Clerk]):
        await send({"type": "lifespan.startup.complete"})
        await receive()
    await send({"type": "lifespan.shutdown.complete"})
