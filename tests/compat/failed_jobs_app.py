"""`python -m tests.compat.failed_jobs_app JOURNAL STAGE` prints its charges as JSON.

In the stage "before", two jobs use their attempts and a third falls back to a second provider. The
others are "rollback" and "upgrade".
"""

import asyncio
import json
import sys

from node import ActorFailedError, ActorSystem, Entity, Run, command, job


class Order(Entity[None], name="compat-order", shard_count=1):
    def __init__(self, name, stage, charges):
        self.name = name
        self.stage = stage
        self.charges = charges

    @command
    def begin(self) -> None:
        if not self.jobs.resume("key"):
            self.pay.start("key")

    @job(attempts=1, drain_s=0)
    async def pay(self, run: Run) -> str:
        try:
            await run.step("first", self.charge, "first")
        except ConnectionError:
            await run.step("second", self.charge, "second")
        if self.stage == "before" and "failed" in self.name:
            raise TimeoutError
        for stage in ("before", "rollback") if self.name == "waiting" else ():
            await run.step(stage, self.charges.append, f"waits in {stage}")
            if stage == self.stage:
                await asyncio.Event().wait()
        return self.stage

    def charge(self, provider):
        if provider == "first":
            self.charges.append(f"{self.name}: first is down")
            raise ConnectionError
        self.charges.append(f"{self.name}: {provider}")


async def main(journal, stage):
    charges = []
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(120):
        orders = system.host(Order, stage, charges)
        names = {"before": ["failed", "failed and resumed"], "rollback": ["failed and resumed"]}
        for name in names.get(stage, ["failed"]):
            await orders[name].begin()
            try:
                assert await orders[name].pay.result("key") == stage
            except ActorFailedError:
                assert stage == "before"
        await orders["waiting"].begin()
        if stage == "upgrade":
            await orders["waiting"].pay.result("key")
        while stage != "upgrade" and f"waits in {stage}" not in charges:
            await asyncio.sleep(0.02)
        if stage == "rollback":  # this loads its row
            (error,) = await asyncio.gather(
                orders["failed"].pay.result("key"), return_exceptions=True
            )
            assert "TimeoutError" in str(error)
    print(json.dumps(sorted(charges)))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
