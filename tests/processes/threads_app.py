"""Threads that ask before each effect, as the manual teaches, and log their effects in a file."""

import asyncio
import os
import threading
import time
import uuid

from bench.harness import subject
from node import Entity, Run, Singleton, command, job

DEVICES = 8


def drive(what, may_act):
    name = uuid.uuid4().hex
    give_up_at = time.monotonic() + 600
    with open(os.environ["EFFECTS"], "a", buffering=1) as effects:
        # The time is read first, because a stall after the question must not count against it.
        while (asked_at := time.monotonic()) < give_up_at:
            if may_act():
                effects.write(f"{what} {name} {asked_at}\n")
            time.sleep(0.05)


class Device(Entity[None], name="threads.device", shard_count=8):
    def pre_start(self):
        authority = self.context.authority
        args = self.context.entity_id, lambda: authority.held
        threading.Thread(target=drive, args=args, daemon=True).start()

    @command
    def wake(self) -> None:
        pass


class Mailer(Singleton[None], name="threads.mailer"):
    def pre_start(self):
        if not self.exists:
            self.send.start("job")
            self.export.start("step")
        self.context.create_task(self.wake_devices())

    async def wake_devices(self):
        devices = self.context.entities(Device)
        for _ in range(1000):
            calls = [devices[str(number)].wake() for number in range(DEVICES)]
            await asyncio.gather(*calls, return_exceptions=True)
            await asyncio.sleep(0.3)

    @job
    def send(self, run: Run) -> None:
        drive("job", lambda: not run.is_cancelled)

    @job
    async def export(self, run: Run) -> None:
        await run.step("all", asyncio.to_thread, drive, "step", lambda: not run.is_cancelled)


def setup(system):
    system.host(Device)
    system.host(Mailer)
    return subject.setup(system)
