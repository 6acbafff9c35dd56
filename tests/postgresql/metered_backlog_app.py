"""The backlog's application, whose members note their commits among the jobs that have returned.

While the file `meter` exists, an actor on each member makes one commit after another. A member
writes one batch at a time, so these count the commits that have followed a job's return.

They count from the moment at which the job's actor takes the result. Until then, the result waits
in the background, and any number of the meter's calls can pass it.
"""

import asyncio
import os
from collections import deque

from node import Ask, DurableActor, message, on
from tests.compat import backlog_app
from tests.compat.backlog_app import LIMIT_S, file, note

COMMIT = -1  # in place of a job's number
_tasks = []
returning = deque()


@message("backlog-meter.tick")
class Tick(Ask[None]):
    pass


class Meter(DurableActor[int]):
    @on(Tick)
    def tick(self, _: Tick) -> None:
        self.state += 1


async def taken(number):
    """A thread returns this coroutine, so the event loop runs it when it resumes the job."""
    returning.append(number)


async def note_commits(system):
    meter = system.spawn(Meter, persistence_id=f"meter/{os.getpid()}")
    async with asyncio.timeout(4 * LIMIT_S):
        while True:
            if file("meter").exists():
                await meter.ask(Tick(), timeout_s=LIMIT_S)
                for number in [*(returning.popleft() for _ in range(len(returning))), COMMIT]:
                    note("metered", number)
            else:
                await asyncio.sleep(0.01)


def setup(system):
    backlog_app.result_of = taken
    backlog_app.setup(system)
    _tasks.append(asyncio.create_task(note_commits(system)))
