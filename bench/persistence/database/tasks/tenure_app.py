"""The tasks of `docs/django.md`: jobs of one entity per customer, in threads or worker processes.

Members load `setup`. The producer is `python -m MODULE CLIENT_KEY SEED...`.
"""

from __future__ import annotations

import asyncio
import sys
import uuid

from bench.persistence.database.tasks import producer, task
from node import ActorSystem, BlockingClient, Entity, Run, Workers, command, job

PROCESSES = Workers(task.SLOTS)
TIMEOUT_S = 3600  # The first tasks of a backlog wait at the gate until it is complete.

_reports: list[asyncio.Task[None]] = []  # The event loop holds tasks only weakly.


class Customer(Entity[None], name="bench-customer"):
    @command
    def begin_in_thread(self, task_id: str, number: int) -> None:
        self.in_thread.start(task_id, number)

    @command
    def begin_in_process(self, task_id: str, number: int) -> None:
        self.in_process.start(task_id, number)

    @job(backoff_s=2, timeout_s=TIMEOUT_S, running_max=task.SLOTS)
    def in_thread(self, run: Run, number: int) -> int:
        return task.perform(number)

    @job(backoff_s=2, timeout_s=TIMEOUT_S, running_max=task.SLOTS)
    async def in_process(self, run: Run, number: int) -> int:
        return await PROCESSES.run(task.perform, number)


def setup(system: ActorSystem) -> None:
    system.host(Customer)
    _reports.append(asyncio.create_task(_report_up(system)))


async def _report_up(system: ActorSystem) -> None:
    await system.cluster.up(task.WORKERS)
    task.report_ready()


def produce(client_key: str, *seeds: str) -> None:
    with BlockingClient(seeds=list(seeds), client_key=client_key) as client:
        customers = client.entities(Customer)

        def to_thread(number: int) -> None:
            customers[str(number % task.CUSTOMERS)].begin_in_thread(str(uuid.uuid4()), number)

        def to_process(number: int) -> None:
            customers[str(number % task.CUSTOMERS)].begin_in_process(str(uuid.uuid4()), number)

        producer.serve(threads=to_thread, processes=to_process)


if __name__ == "__main__":
    produce(*sys.argv[1:])
