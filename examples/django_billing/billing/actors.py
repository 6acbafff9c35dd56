"""When, where and in which order the tasks run."""

import asyncio
from datetime import date, timedelta

import django
from django.db import transaction

from billing import tasks
from node import Entity, Run, Singleton, Workers, command, job


class Statement(Entity[None], name="statement"):  # one per customer
    @command
    def begin(self, task_id: str, customer: int) -> None:
        self.add_up.start(task_id, customer)  # a key that names the job, and its arguments

    @job(attempts=3, backoff_s=2, timeout_s=60, running_max=8, drain_s=8)
    def add_up(self, run: Run, customer: int) -> int:  # a plain `def` runs in a thread
        return tasks.total(order__customer=customer)


class Billing(Entity[None], name="billing"):  # one per customer
    @command
    def submit(self, order_id: int) -> None:
        self.bill.enqueue("orders", order_id)

    @job(attempts=None, running_max=10)
    async def bill(self, run: Run, order_id: int) -> None:
        await run.transaction("bill", transaction.atomic, tasks.bill, order_id)


class Nightly(Singleton[None], name="nightly"):
    @command(internal=True, cron="0 2 * * *", zone="Europe/Berlin")
    def due(self) -> None:
        self.report.enqueue("days", self.reminders.due_at.date() - timedelta(days=1))

    @command
    def run_now(self, day: date) -> None:
        self.report.enqueue("days", day)

    @job(attempts=20)
    async def report(self, run: Run, day: date) -> None:
        token = self.context.authority.token
        await run.step("write", asyncio.to_thread, tasks.write_report, day, token)


WORKERS = Workers(2, setup=django.setup, calls_max=100)  # for each member


class Forecast(Entity[None], name="forecast"):  # one per customer
    @command
    def begin(self, task_id: str, customer: int) -> None:
        self.simulate.start(task_id, customer)

    @job(timeout_s=60, backoff_s=2, running_max=2)
    async def simulate(self, run: Run, customer: int) -> int:
        return await WORKERS.run(tasks.forecast, customer)
