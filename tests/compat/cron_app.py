"""A member with one cron schedule. Until the last stage, its clock is fixed and its runs fail.

In the position "works", the clock ticks until the first run, which succeeds.
"""

import asyncio
import json
import sys
import time
from datetime import datetime

from node import ActorSystem, DomainError, Entity, command


class Rental(Entity[None], name="compat-cron", shard_count=1):
    def __init__(self, _id, stage):
        self.state, self.stage = None, stage

    def pre_start(self):
        self.reminders.cron("fee", self.stage.cron, self.charge.message())

    @command
    def begin(self) -> None:
        pass

    @command(internal=True)
    def charge(self) -> None:
        self.stage.charge(self.reminders.due_at, self.context.wall_time())


class Stage:
    def __init__(self, now, cron, position):
        self.now, self.cron = datetime.fromisoformat(now).timestamp(), cron
        self.is_last, self.works = position == "last", position == "works"
        self.ticks_from = None
        self.runs = {}  # by the second of `due_at`: whether no call came before that time

    def clock(self):
        return self.now + (0 if self.ticks_from is None else time.monotonic() - self.ticks_from)

    def charge(self, due_at, now):
        self.runs.setdefault(f"{due_at:%S}", now >= due_at)
        if self.works:
            self.now, self.ticks_from = due_at.timestamp(), None
            return
        if not self.is_last:
            raise OSError("the service is down")
        if len(self.runs) == 1:
            self.ticks_from = time.monotonic() + 0.5  # so the next run's timer rings early
        elif len(self.runs) == 2:
            raise DomainError("the bank is closed")


async def main(journal, now, cron, position):
    stage = Stage(now, cron, position)
    async with ActorSystem(port=0, found=True, journal=journal) as system, asyncio.timeout(100):
        system.runtime.wall_clock = stage.clock
        await system.host(Rental, stage)["car"].begin()
        stage.now += 0.2  # so that the first stage's run is due
        if stage.works:
            stage.ticks_from = time.monotonic()
        while len(stage.runs) < (3 if stage.is_last else 1):
            await asyncio.sleep(0.02)
    print(json.dumps(dict(list(stage.runs.items())[:3])))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
