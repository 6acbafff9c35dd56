"""Jobs of three steps. A job counts once its start, its steps and its end are durable.

A member can host them for a client. With `python -m bench.persistence.database.jobs URL KEY`, the
member is embedded in the caller's process, where DBOS also runs its workflows.
"""

from __future__ import annotations

import asyncio
import os
import sys

import uvloop

from bench.harness.facts import exit_with_parent
from bench.persistence.database.workloads import (
    JOB_STEPS,
    RECOMMENDED,
    SHARDS,
    Calls,
    new_key,
    serve,
)
from bench.persistence.timing import require
from node import ActorSystem, Client, Entity, Run, command, job


async def advance(step: int) -> int:
    return step + 1


class Order(Entity[int], name="bench-order", shard_count=SHARDS):
    @command
    def place(self, name: str) -> None:
        self.fulfil.start(name)

    @job()
    async def fulfil(self, run: Run) -> int:
        step = 0
        for number in range(JOB_STEPS):
            step = await run.step(f"advance/{number}", advance, step)
        return step


def setup(system: ActorSystem) -> None:
    system.host(Order)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def calls_of(caller: Client | ActorSystem) -> Calls:
    orders = caller.entities(Order)

    async def run_job(order_id: str) -> int:
        name = new_key()
        await orders[order_id].place(name)
        require("the steps", await orders[order_id].fulfil.result(name), JOB_STEPS)
        return JOB_STEPS

    return {"job": lambda _: run_job(new_key()), "warm": lambda number: run_job(str(number))}


async def main(url: str, cluster_key: str) -> None:
    async with ActorSystem(port=0, store=url, cluster_key=cluster_key, **RECOMMENDED) as system:
        setup(system)
        await system.cluster.up(1)
        await serve(calls_of(system))


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
