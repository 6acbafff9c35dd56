# mypy: disable-error-code="import-not-found, misc, untyped-decorator"
"""A worker of Procrastinate, with LISTEN/NOTIFY. Usage: `python -m MODULE`."""

import asyncio
import os

import uvloop
from procrastinate import App, PsycopgConnector

from bench.harness.facts import exit_with_parent
from bench.persistence.sql_calls.handler import DATABASE, note

SLOTS = 16


async def pay(number: int) -> None:
    note(number)


async def main() -> None:
    exit_with_parent(asyncio.get_running_loop(), os.getppid())
    # For short tasks, Procrastinate's manual advises one connection more than there are slots.
    app = App(connector=PsycopgConnector(conninfo=os.environ[DATABASE], max_size=SLOTS + 1))
    app.task(name="pay")(pay)
    async with app.open_async():
        await app.schema_manager.apply_schema_async()
        await app.run_worker_async(concurrency=SLOTS)


if __name__ == "__main__":
    uvloop.run(main())
