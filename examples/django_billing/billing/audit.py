"""Celery's countdown, chord, rate limit, following task and failure handler, in one entity.

A retry skips the steps that have finished.
"""

import asyncio
import logging

from billing import tasks
from billing.actors import Statement
from node import Entity, JobEnded, Limit, Run, command, job, on

TOTALS = Limit("totals", per_second=10)


class Audit(Entity[None], name="audit"):
    @command
    def schedule(self, customers: list[int], countdown: float) -> None:
        self.reminders.once("audit", countdown, self.begin.message(customers))

    @command
    def begin(self, customers: list[int]) -> None:
        self.check.enqueue("audit", customers)  # until now, `result` finds no such job

    @job(attempts=3)  # so a waiting caller learns of a failure within seconds
    async def check(self, run: Run, customers: list[int]) -> int:
        async def total(customer: int) -> int:  # a step's result is stored with this type
            return await asyncio.to_thread(tasks.total, order__customer=customer)

        limited = run.limited(TOTALS)
        totals = await run.gather(*(limited.step(f"total/{n}", total, n) for n in customers))
        _, largest = max(zip(totals, customers, strict=True))
        statement = self.context.entities(Statement)[str(largest)]
        await run.step("statement", statement.begin, "audit", largest)
        return sum(totals)

    @on(JobEnded)
    async def ended(self, ended: JobEnded) -> None:  # may await `to_thread`
        if ended.outcome == "failed":  # otherwise "done", with `ended.result`, or "cancelled"
            logging.getLogger("audit").warning("%s failed: %s", ended.key, ended.error)
