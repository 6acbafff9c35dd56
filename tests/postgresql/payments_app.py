"""Constant load of commands and jobs, beside the singleton of the fault benchmarks.

Each member's callers note every confirmed command. Once the file `audit` exists, they wait for
their jobs and note what the entities hold.
"""

import asyncio
import contextlib
import json
import os
from pathlib import Path

from bench.harness import subject
from bench.harness.facts import boottime_s
from node import Entity, JobEnded, Run, command, job, on, query
from node.errors import TenureError

CALLERS = 4
PAYMENTS_MAX = 2000
_tasks = []


def note(kind, **fields):
    with Path(os.environ["DIRECTORY"], "notes").open("a") as notes:
        notes.write(json.dumps({"kind": kind, "at_s": boottime_s(), **fields}) + "\n")


def is_audit_due():
    return Path(os.environ["DIRECTORY"], "audit").exists()


class Till(Entity[int], name="payments-till"):
    @command
    def add(self) -> None:
        self.state += 1

    @query
    def total(self) -> int:
        return self.state


class Payer(Entity[dict[str, str]], name="payments-payer"):
    @command
    def pay(self, key: str, till: str) -> None:
        if key not in self.state:
            self.state[key] = "running"
            self.collect.start(key, till)

    @job(attempts=1, timeout_s=20)  # so a lost attempt fails the job
    async def collect(self, run: Run, till: str) -> None:
        await run.step("charge", asyncio.sleep, 0.3)
        await run.step("book", self.context.entities(Till)[till].add)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.state[ended.key] = "done" if ended.outcome == "done" else str(ended.error)

    @query
    def outcomes(self) -> dict[str, str]:
        return dict(self.state)


async def call(name, payer, till):
    paid = 0
    for _ in range(PAYMENTS_MAX):
        with contextlib.suppress(TenureError, TimeoutError):  # the next round repeats it
            await payer.pay(str(paid), name)
            paid += 1
            note("paid", caller=name)
            if is_audit_due():
                break
        await asyncio.sleep(0.1)
    async with asyncio.timeout(60):
        while "running" in (outcomes := list((await payer.outcomes()).values())):
            await asyncio.sleep(0.1)
    note("audit", caller=name, paid=paid, outcomes=outcomes, booked=await till.total())


def setup(system):
    subject.setup(system)
    payers, tills = system.host(Payer), system.host(Till)
    for number in range(CALLERS):
        name = f"{system.cluster.self_id.address}-{number}"
        _tasks.append(asyncio.create_task(call(name, payers[name], tills[name])))
