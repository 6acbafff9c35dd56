"""`python -m tests.compat.attempts_app JOURNAL LAST` runs a job with the default `attempts`.

The job fails until attempt LAST, in which the member leaves. With 0, it is resumed and succeeds.
The program prints the numbers of the attempts and the outcome as JSON.
"""

import asyncio
import json
import sys

from node import ActorFailedError, ActorSystem, Entity, Run, command, job


class Invoice(Entity[None], name="compat-invoice", shard_count=1):
    def __init__(self, _name, last, attempts):
        self.last = last
        self.attempts = attempts

    @command
    def begin(self) -> None:
        self.send.start("key")

    @command
    def resume(self) -> bool:
        return not self.jobs.is_active("key") and self.jobs.resume("key")

    @job(backoff_s=[0.01], drain_s=0)
    async def send(self, run: Run) -> str:
        self.attempts.append(run.attempt)
        if run.attempt < self.last:
            raise ConnectionRefusedError
        if self.last:
            await asyncio.Event().wait()
        return "sent"


async def main(journal, last):
    attempts, outcome = [], None
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(120):
        invoice = system.host(Invoice, last, attempts)["1"]
        await invoice.begin.options(key="once")()
        while not last and not await invoice.resume():
            await asyncio.sleep(0.02)
        while outcome is None and last not in attempts:
            try:
                outcome = await invoice.send.result("key", timeout_s=0.1)
            except ActorFailedError as error:
                outcome = str(error)
            except TimeoutError:
                continue
    print(json.dumps([attempts, outcome]))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], int(sys.argv[2])))
