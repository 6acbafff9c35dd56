"""Blocking jobs of three methods with one attempt each, and the calls that tests make to them.

The jobs use the files of the directory `$BACKLOG`. A job that finds the file `hold` keeps its
thread until that is gone. It uses only the API of release 0.10.
"""

import asyncio
import itertools
import os
import threading
import time
from pathlib import Path

from node import ActorFailedError, Entity, Run, Singleton, command, job

METHODS = ("mail", "bill", "ship")
THREADS = 32
PER_ORDER = 20
NEVER_HELD = 40  # The first jobs to begin end, so that jobs which have waited get their threads.
LIMIT_S = 300


def file(name):
    return Path(os.environ["BACKLOG"], name)


def note(name, number):
    with file(name).open("a") as notes:
        notes.write(f"{number} {os.getpid()}\n")


def noted(name, pid=None):
    """Return the jobs that `began`, are `held` or have `returned`, in one process or in all."""
    lines = file(name).read_text().split("\n")[:-1] if file(name).exists() else []
    return [int(job) for job, by in map(str.split, lines) if pid in (None, int(by))]


def result_of(number):
    """`metered_backlog_app` replaces this."""


def work(run, number):
    note("began", number)
    threading.Event().wait(0.1)  # This stands for the job's blocking call.
    if file("hold").exists() and number not in noted("began")[:NEVER_HELD]:
        note("held", number)
        until = time.monotonic() + LIMIT_S
        while file("hold").exists() and time.monotonic() < until:
            time.sleep(0.05)
    if run.is_cancelled:
        return None
    note("returned", number)
    return result_of(number)


class Order(Entity[None], name="backlog-order", shard_count=12):
    @command
    def begin(self, first: int) -> None:
        for number in range(first, first + PER_ORDER):
            getattr(self, METHODS[number % 3]).start(str(number), number)

    @job(attempts=1, drain_s=0)
    def mail(self, run: Run, number: int) -> None:
        return work(run, number)

    @job(attempts=1, drain_s=0)
    def bill(self, run: Run, number: int) -> None:
        return work(run, number)

    @job(attempts=1, drain_s=0, running_max=20)
    def ship(self, run: Run, number: int) -> None:
        return work(run, number)


class Office(Singleton[None], name="backlog-office"):
    """The production page expects a singleton."""


def setup(system):
    system.host(Order)
    system.host(Office)


async def submit(client, count, start=0):
    for first in range(start, start + count, PER_ORDER):
        await client.entities(Order)[str(first // PER_ORDER)].begin(first)


async def failed_among(client, numbers):
    """Wait for the end of each job, and return those that have failed. A lost job raises."""
    failed = set()

    async def wait_for(number):
        method = getattr(client.entities(Order)[str(number // PER_ORDER)], METHODS[number % 3])
        try:
            await method.result(str(number), timeout_s=LIMIT_S)
        except ActorFailedError as error:
            if error.type_name != "HostLostError":
                raise
            failed.add(number)

    for batch in itertools.batched(numbers, PER_ORDER, strict=True):
        await asyncio.gather(*map(wait_for, batch))
    return failed
