"""`python -m tests.compat.steps_app JOURNAL STAGE` prints each desk's notes as JSON.

No work can finish in the stage "before". The others are "rollback" and "upgrade".
"""

import asyncio
import json
import sys

from node import ActorSystem, Entity, JobEnded, Run, command, job, on, query

DESKS = ("steps", "plain", "result", "reminder")
RESULT = {"cents": [1, 2.5], "note": None}


class Desk(Entity[list[str]], name="compat-desk", shard_count=1):
    def __init__(self, name, stage, stuck):
        self.name = name
        self.stage = stage
        self.stuck = stuck

    @command
    def begin(self) -> None:
        if self.name == "reminder":
            self.reminders.once("key", 0, self.ring.message())
        else:
            getattr(self, self.name).start("key")

    @command
    def note(self, text: str) -> None:
        self.state.append(text)

    @query
    def notes(self) -> list[str]:
        return self.state

    @job(drain_s=0)
    async def steps(self, run: Run) -> str:
        if not hasattr(run, "step"):
            return "ran without its steps"
        read = await run.step("read", lambda: self.stage)
        await run.step("note", run.commit, self.note.message("step"))
        await self.block()
        return f"read {read}"

    @job(drain_s=0, backoff_s=0.01)
    async def plain(self, run: Run) -> str:
        if run.attempt == 1:
            await run.commit(self.note.message("commit"))
            raise ConnectionError
        await self.context.entities(Desk)[self.name].note.options(key="own")("call")
        await self.block()
        return f"attempt {run.attempt}"

    @job()
    async def result(self, run: Run) -> dict:
        return RESULT

    @command
    def ring(self) -> None:
        self.finish("rang")

    @on(JobEnded)
    def ended(self, ended):
        self.finish(ended.result)

    async def block(self):
        if self.stage == "before":
            self.stuck.add(self.name)
            await asyncio.Event().wait()

    def finish(self, result):
        if self.stage == "before":
            self.stuck.add(self.name)
            raise ConnectionError
        self.state.append(f"{self.stage}: {result}")


async def main(journal, stage):
    async def is_settled(name):
        notes = await desks[name].notes()
        if (
            name == "steps"
            and stage == "rollback"
            and system.counters().get("journal: work parked")
        ):
            return True
        return name in stuck or any(": " in each for each in notes)

    stuck = set()
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(120):
        desks = system.host(Desk, stage, stuck)
        for name in DESKS:
            if stage == "before":
                await desks[name].begin()
            while not await is_settled(name):
                await asyncio.sleep(0.02)
        if stage == "rollback":
            await desks["steps"].note("answered")
        print(json.dumps({name: await desks[name].notes() for name in DESKS}))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
