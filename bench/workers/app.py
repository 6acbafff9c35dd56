"""A singleton's task and three entities' jobs, which act in workers and never ask for authority."""

from __future__ import annotations

import asyncio
import uuid

from bench.harness import subject
from bench.workers.acts import act, note_start
from node import ActorSystem, Entity, Run, Singleton, Workers, command, job

PRESSES = ("a", "b", "c")
SUBJECTS = ("pump", *PRESSES)
WORKERS = Workers(len(SUBJECTS))


class Press(Entity[None], name="bench.press", shard_count=12):
    def pre_start(self) -> None:
        self.instance = uuid.uuid4().hex
        note_start(self.context.entity_id, self.instance)
        # Each instance has its own job, because repeated crashes would postpone a single one.
        self.work.start(self.instance, self.instance)

    @command
    def wake(self) -> None:
        pass

    @job(attempts=None, backoff_s=[0.1], drain_s=0.5)
    async def work(self, run: Run, instance: str) -> None:
        if instance == self.instance:
            await run.step("act", WORKERS.run, act, self.context.entity_id, instance)


class Pump(Singleton[None], name="bench.pump"):
    def pre_start(self) -> None:
        instance = uuid.uuid4().hex
        note_start("pump", instance)
        self.context.create_task(WORKERS.run(act, "pump", instance), supervised=True)
        self.context.create_task(self.wake_presses())

    async def wake_presses(self) -> None:
        presses = self.context.entities(Press)
        for _ in range(10_000):
            calls = [presses[name].wake() for name in PRESSES]
            await asyncio.gather(*calls, return_exceptions=True)
            await asyncio.sleep(0.3)


def setup(system: ActorSystem) -> None:
    system.host(Press)
    system.host(Pump)
    subject.setup(system)
