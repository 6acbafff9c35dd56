"""A leased singleton that prints each act. Containers share the machine's monotonic clock."""

import asyncio
import os
import time

from node import Actor

INTERVAL_S = 0.02


class Ticker(Actor):
    def pre_start(self) -> None:
        self.context.create_task(self.tick(), supervised=True)

    async def tick(self) -> None:
        token, host = self.context.authority.token, os.environ["TENURE_NAME"]
        while True:
            os.write(1, f"act {time.monotonic():.6f} {token} {host}.\n".encode())
            await asyncio.sleep(INTERVAL_S)


def setup(system):
    system.cluster.singleton.start(type_name="ticker", actor=Ticker)
