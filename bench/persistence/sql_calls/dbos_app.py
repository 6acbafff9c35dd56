# mypy: disable-error-code="import-not-found, misc, untyped-decorator"
"""A worker of DBOS. Usage: `python -m MODULE`."""

import asyncio
import os

import uvloop
from dbos import DBOS

from bench.harness.facts import exit_with_parent
from bench.persistence.sql_calls.handler import DATABASE, note

POLL_S = 0.1  # a tenth of its default


@DBOS.workflow(name="pay")
async def pay(number: int) -> None:
    note(number)


async def main() -> None:
    exit_with_parent(asyncio.get_running_loop(), os.getppid())
    url = os.environ[DATABASE]
    DBOS(config={"name": "bench", "system_database_url": url, "run_admin_server": False})
    DBOS.launch()
    await DBOS.register_queue_async("calls", polling_interval_sec=POLL_S)
    await asyncio.Event().wait()


if __name__ == "__main__":
    uvloop.run(main())
