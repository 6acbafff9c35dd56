"""The application of the overload run: `--app bench.overload.member:setup`.

A job waits `SERVICE_S`, like a database call, so capacity does not depend on which processes share
a core. Each process appends the numbers of the jobs it handled or dropped to files in $DIRECTORY.
"""

from __future__ import annotations

import asyncio
import atexit
import os
from array import array
from pathlib import Path

from bench.harness.facts import exit_with_parent
from node import Actor, ActorSystem, Ask, DeadLetter, message, on

SERVICE_S = 0.02
ENTITIES = SHARDS = 12  # per type
TYPES = {"asked": None, "sent": None, "told": 100}  # with their `mailbox_max`
SINGLETONS = ("asked", "sent")
HOST, ROLLING = "host", "rolling"  # roles; the singletons run only where restarts move them
FLUSH_S = 0.5


@message("bench.overload.job")
class Job(Ask[int]):
    """Number 0 is not recorded."""

    number: int
    data: bytes


class Record:
    """A file of job numbers."""

    def __init__(self, path: Path) -> None:
        self.numbers = array("I")
        self._path = path

    def flush(self) -> None:
        with self._path.open("ab") as file:
            self.numbers.tofile(file)
        del self.numbers[:]


class Worker(Actor):
    def __init__(self, _name: str, handled: Record) -> None:
        self._handled = handled

    @on(Job)
    async def job(self, job: Job) -> int:
        await asyncio.sleep(SERVICE_S)
        if job.number:
            self._handled.numbers.append(job.number)
        return job.number


def record_dead_letters(system: ActorSystem, dead: Record) -> None:
    def note(letter: DeadLetter) -> None:
        if isinstance(letter.message, Job) and letter.message.number:
            dead.numbers.append(letter.message.number)

    system.events.subscribe(DeadLetter, note)


def setup(system: ActorSystem) -> None:
    loop, base = asyncio.get_running_loop(), Path(os.environ["DIRECTORY"], os.environ["MEMBER"])
    exit_with_parent(loop, os.getppid())
    handled, dead = Record(base.with_suffix(".handled")), Record(base.with_suffix(".dead"))
    record_dead_letters(system, dead)
    for name, limit in TYPES.items():
        system.cluster.sharding.start(
            type_name=name, actor=Worker, args=(handled,), shard_count=SHARDS, role=HOST,
            mailbox_max=limit,
        )  # fmt: skip
    for name in SINGLETONS:
        system.cluster.singleton.start(
            type_name=name, actor=Worker, args=(name, handled), role=ROLLING
        )

    def flush() -> None:
        handled.flush()
        dead.flush()
        loop.call_later(FLUSH_S, flush)

    flush()
    atexit.register(handled.flush)
    atexit.register(dead.flush)
