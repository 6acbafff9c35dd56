"""`python -m tests.compat.timeouts_app JOURNAL STAGE` continues a job whose steps time out.

It prints the job's calls. Only the stage `last` lets the job end, and also prints its result.
The variable `OPTIONAL` declares an optional step.
"""

import asyncio
import json
import os
import sys
from collections import Counter

from node import ActorSystem, Entity, Run, command, job

ORDERS = 20  # enough for their expiries to share a commit
DECLARED = {"optional": [os.environ["OPTIONAL"]]} if "OPTIONAL" in os.environ else {}


class Shop(Entity[bool], name="compat-timeouts"):
    def __init__(self, entity_id, calls, stage):
        self.calls = calls
        self.stage = stage

    @command
    def begin(self) -> None:
        if not self.state:
            self.state = True
            self.sell.start("key")

    async def call(self, name, is_slow=False):
        self.calls[name] += 1
        await asyncio.sleep(600 if is_slow else 0)
        return name

    async def order(self, run, number, deadline):
        try:
            async with asyncio.timeout_at(deadline):
                await run.step(f"check {number}", int)
                if number:
                    await run.step(f"reserve {number}", self.call, "reserve", True)
                await asyncio.sleep(600)
        except TimeoutError:
            return await run.step(f"refund {number}", self.call, "refund")

    @job(drain_s=0, **DECLARED)
    async def sell(self, run: Run) -> list[str]:
        deadline = asyncio.get_running_loop().time() + 2
        found = await run.gather(*(self.order(run, each, deadline) for each in range(ORDERS)))
        await run.step("mail", self.call, "mail", self.stage != "last")
        return found


async def main(journal, stage):
    calls, result = Counter(), None
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(100):
        shop = system.host(Shop, calls, stage)["shop"]
        await shop.begin()
        while not calls["mail"]:
            await asyncio.sleep(0.02)
        if stage == "last":
            result = await shop.sell.result("key")
    print(json.dumps({"calls": calls, "result": result}))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
