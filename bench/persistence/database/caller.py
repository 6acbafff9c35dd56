"""A client. Usage: `python -m bench.persistence.database.caller MODULE SEED [CLIENT_KEY]`."""

from __future__ import annotations

import importlib
import sys

import uvloop

from bench.persistence.database import counting
from bench.persistence.database.workloads import serve
from bench.persistence.timing import TIMEOUT_S
from node import Client


async def main(module: str, seed: str, key: str | None = None) -> None:
    application = importlib.import_module(module)
    async with Client(seeds=[seed], client_key=key, connect_timeout_s=TIMEOUT_S) as client:
        calls = application.calls_of(client)
        count = getattr(application, "count", counting.count)
        await serve(calls, lambda: count(client, calls))


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
