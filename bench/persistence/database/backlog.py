"""A backlog of short blocking jobs. A job counts once its caller has the stored result.

Each call starts its jobs in one command, on a new entity that does not handle `JobEnded`.
"""

from __future__ import annotations

import asyncio
import os
import time

from bench.harness.facts import exit_with_parent
from bench.persistence.database.workloads import SHARDS, WORKLOADS, Calls, new_key
from bench.persistence.timing import TIMEOUT_S, require
from node import ActorSystem, Client, Entity, Run, command, job

BLOCKS_S = 0.01


class Mailing(Entity[None], name="bench-mailing", shard_count=SHARDS):
    @command
    def begin(self, count: int) -> None:
        for number in range(count):
            self.send.start(str(number), number)

    @job(attempts=1)
    def send(self, run: Run, number: int) -> int:
        time.sleep(BLOCKS_S)
        return number


def setup(system: ActorSystem) -> None:
    system.host(Mailing)
    exit_with_parent(asyncio.get_running_loop(), os.getppid())


def calls_of(client: Client) -> Calls:
    async def drain(workload: str) -> int:
        mailing, count = client.entities(Mailing)[new_key()], WORKLOADS[workload].size
        await mailing.begin(count)
        results = (mailing.send.result(str(each), timeout_s=TIMEOUT_S) for each in range(count))
        require("the results", await asyncio.gather(*results), list(range(count)))
        return count

    return {
        "long_backlog": lambda _: drain("backlog_one"),
        "backlog": lambda _: drain("backlog_many"),
    }
