"""A leased singleton that prints each act. Containers share the machine's monotonic clock."""

import asyncio
import os
import time
from pathlib import Path

from node import Actor

INTERVAL_S = 0.02
BLOCK = Path("/dev/shm/block")
"""While this file is in its container, the singleton acts without awaiting."""


class Ticker(Actor):
    def pre_start(self) -> None:
        self.context.create_task(self.tick(), supervised=True)

    async def tick(self) -> None:
        token, host = self.context.authority.token, os.environ["TENURE_NAME"]
        while True:
            os.write(1, f"act {time.monotonic():.6f} {token} {host}.\n".encode())
            if BLOCK.exists():  # noqa: ASYNC240 - it must not await
                time.sleep(INTERVAL_S)  # noqa: ASYNC251 - the fault under test
            else:
                await asyncio.sleep(INTERVAL_S)


def setup(system):
    system.cluster.singleton.start(type_name="ticker", actor=Ticker)
