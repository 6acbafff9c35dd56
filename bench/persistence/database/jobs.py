"""Jobs on a member inside the caller's process, where DBOS also runs its workflows.

Usage: `python -m bench.persistence.database.jobs URL`. Each job gets a new entity, as each workflow
gets a new id. Its start, the result of each step and its end are durable before it counts.
"""

from __future__ import annotations

import sys

import uvloop

from bench.persistence.database.workloads import JOB_STEPS, SHARDS, new_key, serve
from bench.persistence.timing import require
from node import ActorSystem, Entity, Run, command, job


async def advance(step: int) -> int:
    return step + 1


class Order(Entity[int], name="bench-order", shard_count=SHARDS):
    @command
    def place(self) -> None:
        self.fulfil.start("fulfil")

    @job()
    async def fulfil(self, run: Run) -> int:
        step = 0
        for number in range(JOB_STEPS):
            step = await run.step(f"advance/{number}", advance, step)
        return step


async def main(url: str) -> None:
    async with ActorSystem(port=0, found=True, journal=url, protection="downing") as system:
        system.host(Order)
        orders = system.entities(Order)

        async def run_job(_number: int) -> int:
            name = new_key()
            await orders[name].place()
            require("the steps", await orders[name].fulfil.result("fulfil"), JOB_STEPS)
            return JOB_STEPS

        await serve({"job": run_job})


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
