"""`python -m tests.compat.replays_app JOURNAL STAGE` prints the effects of a stage, as JSON.

In each of the stages 0 to 2, two claims gather steps, retry one, let a timeout expire, and add a
payout to a shared queue and to one of their own. They await those, which end in the next stage.
"""

import asyncio
import contextlib
import json
import sys

from node import ActorFailedError, ActorSystem, Entity, Run, command, job

CLAIMS, LAST_STAGE = ("ann", "bob"), 3


class Desk(Entity[int], name="compat-replays-desk", shard_count=1):
    def __init__(self, name, effects):
        self.name = name
        self.effects = effects

    @command
    def enter(self, stage: int) -> None:
        self.state = stage
        if self.name in CLAIMS and not stage:
            self.claim.start("key")
        if self.name == "saga" and not stage:
            self.saga.start("key")
        self.jobs.resume("key")

    @command
    def order(self, claim: str, stage: int) -> None:
        self.pay.enqueue(str(stage), claim, stage)

    @command
    def begin_flaky(self) -> None:
        self.flaky.start("key")

    @job
    async def pay(self, run: Run, claim: str, stage: int) -> str:
        await run.wait("next stage", lambda: self.state > stage)
        await run.step("pay", self.effects.append, f"{self.name} pays {claim} {stage}")
        return f"{claim} {stage}"

    @job
    async def claim(self, run: Run) -> list[str]:
        desks, receipts = self.context.entities(Desk), []
        own = desks[f"bank of {self.name}"]
        for stage in range(LAST_STAGE):
            names = [f"{self.name} {stage}.{number}" for number in range(20)]
            async with getattr(run, "parallel", contextlib.nullcontext)():
                await asyncio.gather(*(run.step(each, self.effects.append, each) for each in names))
            for divisor in range(2):
                with contextlib.suppress(ZeroDivisionError):
                    await run.step(f"retried {stage}", divmod, 1, divisor)
                    break
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(run.wait(f"never {stage}", bool), 0.1)
            await run.step(f"shared {stage}", desks["shared"].order, self.name, stage)
            await run.step(f"own {stage}", own.order, self.name, stage)
            await run.wait(f"signal {stage}", lambda stage=stage: self.state >= stage, 3600)
            receipts.append(await run.result(f"paid {stage}", own.pay, str(stage)))
            await run.result(f"all paid {stage}", desks["shared"].pay, str(stage))
        return receipts

    @job(attempts=1)
    async def flaky(self, run: Run) -> int:
        return 1 // (self.state == LAST_STAGE)

    @job(attempts=1)
    async def saga(self, run: Run) -> int:
        child = self.context.entities(Desk)["flaky"]
        await run.step("begin", child.begin_flaky)
        return await run.result("child", child.flaky, "key")


async def main(journal, stage):
    def resting():
        works = [each.loaded_work for each in system.runtime.persistence().executors.values()]
        jobs = [each for work in works if work for each in work.with_waits]
        return sum(wait.step == f"paid {stage}" for each in jobs for wait in each.rest.waiting)

    effects, results = [], {}
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(120):
        desks = system.host(Desk, effects)
        for name in ("flaky", "saga", "shared", *CLAIMS, *(f"bank of {each}" for each in CLAIMS)):
            await desks[name].enter(stage)
        with contextlib.suppress(ActorFailedError):
            results["saga"] = await desks["saga"].saga.result("key")
        if stage == LAST_STAGE:
            results |= {name: await desks[name].claim.result("key") for name in CLAIMS}
        while stage < LAST_STAGE and resting() < len(CLAIMS):
            await asyncio.sleep(0.02)
    print(json.dumps({"effects": sorted(effects), "results": results}))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], int(sys.argv[2])))
