"""`python -m tests.compat.waits_app JOURNAL STAGE` prints what the jobs did in it, as JSON.

The stage "before" is followed by "finish". The stage "upgrade" continues `rare/waits.sqlite`.
Each desk has the job of its name:

- `waiting` waits for an approval, which it gets in the second stage.
- `past` has passed its wait, and is interrupted.
- `parent` starts `watched` and `unwatched` in steps, and awaits them in that order.
"""

import asyncio
import json
import sys

from node import ActorSystem, Entity, JobEnded, Run, command, job, on, query

WITH_WAITS = ("waiting", "past", "parent")
CHILDREN = ("watched", "unwatched")


class Desk(Entity[list[str]], name="compat-waits-desk", shard_count=1):
    def __init__(self, name, stage, done):
        self.name = name
        self.stage = stage
        self.done = done

    @command
    def begin(self) -> None:
        getattr(self, "child" if self.name in CHILDREN else self.name).start("key")

    @command
    def note(self, text: str) -> None:
        self.state.append(text)

    @query
    def notes(self) -> list[str]:
        return self.state

    def did(self, what):
        self.done.append(f"{self.name}: {what}")

    async def step(self, run, name):
        await run.step(name, self.did, name)

    async def block(self):
        if self.stage == "before":
            self.did("blocked")
            await asyncio.Event().wait()

    @job(drain_s=0)
    async def waiting(self, run: Run) -> str:
        await self.step(run, "first")
        await run.wait("approval", lambda: "approved" in self.state)
        await self.step(run, "last")
        return "approved"

    @job(drain_s=0)
    async def past(self, run: Run) -> str:
        await self.step(run, "first")
        seen = await run.wait("note", lambda: "+".join(self.state))
        await self.step(run, "second")
        await self.block()
        await self.step(run, "last")
        return f"saw {seen}"

    @job(drain_s=0)
    async def parent(self, run: Run) -> str:
        desks = self.context.entities(Desk)
        for name in CHILDREN:
            await run.step(f"start {name}", desks[name].begin)
        return ", ".join([await run.result(name, desks[name].child, "key") for name in CHILDREN])

    @job(drain_s=0)
    async def child(self, run: Run) -> str:
        await self.step(run, "first")
        await self.block()
        await self.step(run, "last")
        return f"{self.name} in {self.stage}"

    @on(JobEnded)
    def ended(self, ended):
        self.state.append(f"{ended.outcome}: {ended.result}")


async def until(condition):
    while not condition():
        await asyncio.sleep(0.02)


async def main(journal, stage):
    def rests(name):
        """Whether its job has stored a wait. A stage that ends earlier would test nothing."""
        running = system.runtime.persistence().executors
        works = [
            each.loaded_work for key, each in running.items() if key.entity_id == name.encode()
        ]
        return any(each.rest.waiting for work in works if work for each in work.with_waits)

    async def await_ends(names):
        for name in names:
            while not any(": " in each for each in await desks[name].notes()):
                await asyncio.sleep(0.02)

    done = []
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(120):
        desks = system.host(Desk, stage, done)
        if stage == "before":
            for name in WITH_WAITS:
                await desks[name].begin()
            await until(lambda: all(map(rests, WITH_WAITS)))
            await desks["past"].note("early")
            await until(lambda: sum("blocked" in each for each in done) == 3)
        elif stage == "finish":
            await desks["waiting"].note("approved")
            await await_ends(WITH_WAITS + CHILDREN)
        else:
            await until(lambda: len(done) == 2)  # without a call that would start their entities
            await await_ends(WITH_WAITS)
        notes = {name: await desks[name].notes() for name in WITH_WAITS + CHILDREN}
    print(json.dumps({"done": sorted(done), "notes": notes}))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
