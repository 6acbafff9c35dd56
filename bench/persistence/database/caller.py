"""The client of one member. Usage: `python -m bench.persistence.database.caller MODULE SEED`."""

from __future__ import annotations

import importlib
import sys

import uvloop

from bench.persistence.database.workloads import serve
from bench.persistence.timing import TIMEOUT_S
from node import Client


async def main(module: str, seed: str) -> None:
    application = importlib.import_module(module)
    async with Client(seeds=[seed], connect_timeout_s=TIMEOUT_S) as client:
        await serve(application.calls_of(client))


if __name__ == "__main__":
    uvloop.run(main(*sys.argv[1:]))
