"""A singleton's task and three entities' jobs, which act in workers and never ask for authority.

With `ALL_KINDS`, each instance also acts in a gated task, and in a thread that asks.
"""

from __future__ import annotations

import asyncio
import os
import threading
import uuid
from typing import Any

from bench.harness import subject
from bench.workers.acts import ALL_KINDS, TASK, THREAD, act, note
from node import ActorSystem, Entity, Run, Singleton, Workers, command, job
from node.actors.supervision import StopReason

PRESSES = ("a", "b", "c")
SUBJECTS = ("pump", *PRESSES)
WORKERS = Workers(len(SUBJECTS))
ACT_EVERY_S = 0.02
ACTS_MAX = 100_000


class Instance:
    """Notes the start of an instance, and runs its task and thread."""

    def __init__(self, actor: Entity[Any] | Singleton[Any], subject: str) -> None:
        self.id = uuid.uuid4().hex
        self._subject = subject
        self._authority = actor.context.authority
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._act_in_thread, daemon=True)
        note("start", subject, self.id)
        if os.environ.get(ALL_KINDS):
            actor.context.create_task(self._act_in_task())
            self._thread.start()

    async def _act_in_task(self) -> None:
        for _ in range(ACTS_MAX):
            note(TASK, self._subject, self.id)
            await asyncio.sleep(ACT_EVERY_S)

    def _act_in_thread(self) -> None:
        for _ in range(ACTS_MAX):
            if self._stopped.wait(ACT_EVERY_S):
                return
            if self._authority.held:
                note(THREAD, self._subject, self.id)

    def stop(self) -> None:
        """Wait for the thread, because a hand-over can be faster than an act that has begun."""
        self._stopped.set()
        if self._thread.is_alive():
            self._thread.join()


class Press(Entity[None], name="bench.press", shard_count=12):
    def pre_start(self) -> None:
        self.instance = Instance(self, self.context.entity_id)
        # Each instance has its own job, because repeated crashes would postpone a single one.
        self.work.start(self.instance.id, self.instance.id)

    def post_stop(self, reason: StopReason) -> None:
        self.instance.stop()

    @command
    def wake(self) -> None:
        pass

    @job(attempts=None, backoff_s=[0.1], drain_s=0.5)
    async def work(self, run: Run, instance: str) -> None:
        if instance == self.instance.id:
            await run.step("act", WORKERS.run, act, self.context.entity_id, instance)


class Pump(Singleton[None], name="bench.pump"):
    def pre_start(self) -> None:
        self.instance = Instance(self, "pump")
        self.context.create_task(WORKERS.run(act, "pump", self.instance.id), supervised=True)
        self.context.create_task(self.wake_presses())

    def post_stop(self, reason: StopReason) -> None:
        self.instance.stop()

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
