"""Jobs on a member inside the caller's process, where DBOS also runs its workflows.

Usage: `python -m bench.persistence.database.jobs URL`. Each job gets a new entity, as each workflow
gets a new id. Its start, the result of each step and its end are durable before it counts.
"""

from __future__ import annotations

import asyncio
import sys

import uvloop

from bench.persistence.database.workloads import JOB_STEPS, SHARDS, new_key, serve
from bench.persistence.timing import require
from node import ActorSystem, Entity, JobEnded, Run, command, job, on, query

endings: dict[str | None, asyncio.Event] = {}


class Order(Entity[int], name="bench-order", shard_count=SHARDS):
    @command
    def place(self) -> None:
        self.fulfil.start("fulfil")

    @job()
    async def fulfil(self, run: Run) -> None:
        for step in range(JOB_STEPS):
            await run.commit(self.reached.message(step + 1))

    @command
    def reached(self, step: int) -> None:
        self.state = step

    @on(JobEnded)
    def ended(self, _ended: JobEnded) -> None:
        endings.pop(self.context.entity_id).set()

    @query
    def steps(self) -> int:
        return self.state


async def main(url: str) -> None:
    async with ActorSystem(port=0, found=True, journal=url, protection="downing") as system:
        system.host(Order)
        orders = system.entities(Order)

        async def run_job(_number: int) -> int:
            name = new_key()
            ending = endings[name] = asyncio.Event()
            await orders[name].place()
            await ending.wait()
            require("the steps", await orders[name].steps(), JOB_STEPS)  # after the end's commit
            return JOB_STEPS

        await serve({"job": run_job})


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
