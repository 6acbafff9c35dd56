# mypy: disable-error-code="import-not-found, misc, untyped-decorator"
"""Procrastinate on PostgreSQL, with LISTEN/NOTIFY. It runs a blocking task in a thread.

Usage: `python -m MODULE produce`, which also creates the tables, or `python -m MODULE work NAME`.
"""

import asyncio
import os
import sys

from procrastinate import App, PsycopgConnector, SyncPsycopgConnector

from bench.persistence.database.tasks import producer, task


def produce(url: str) -> None:
    app = App(connector=SyncPsycopgConnector(conninfo=url, max_size=producer.THREADS))
    perform = app.task(name="perform")(task.perform)
    with app.open():
        app.schema_manager.apply_schema()
        producer.serve(threads=lambda number: perform.defer(number=number))


async def work(url: str, name: str) -> None:
    # For short tasks, Procrastinate's manual advises one connection more than there are slots.
    app = App(connector=PsycopgConnector(conninfo=url, max_size=task.SLOTS + 1))
    app.task(name="perform")(task.perform)
    async with app.open_async():
        task.report_ready()
        await app.run_worker_async(name=name, concurrency=task.SLOTS)


if __name__ == "__main__":
    if sys.argv[1] == "produce":
        produce(os.environ[task.STORE])
    else:
        asyncio.run(work(os.environ[task.STORE], sys.argv[2]))
