"""Start the jobs of a scripted worker, and observe their queues and stored work."""

import asyncio

import pytest

from node.journal.memory import MemoryJournal
from node.journal.store import Name, Span
from node.persistence.work.rows import describe_row
from tests.node.persistence.workers import Durable, Script, Sourced, Task, do

both = pytest.mark.parametrize("cls", [Durable, Sourced])


def begin(world, ref, request=None, key="k"):
    do(world, ref, lambda actor: actor.jobs.start(key, request or Task()))


def stored_work(world, name=b"a"):
    async def read():
        head = await world.journal.head(Name("tenure", "worker", name))
        (page,) = await world.journal.load([Span(head, head.seq)])
        return [describe_row(key, row) for key, row in page.reminders.items()]

    return world.run(read())


async def wait_forever(*_):
    await asyncio.Event().wait()


def recording(log, takes_s=1.0):
    async def work(_actor, request, _run):
        log.append(request.name)
        await asyncio.sleep(takes_s)

    return Script(work)


def adding(names, key="q"):
    def add(actor):
        for name in names:
            actor.jobs.enqueue(key, Task(name))
        return actor.jobs.pending(key)

    return add


def ended(script):
    return [each.request.name for each in script.ended]


def slow_reads(monkeypatch, takes_s):
    """Widen the gap between two jobs of a queue."""

    async def slowly(journal, ranges):
        await asyncio.sleep(takes_s)
        return await read(journal, ranges)

    read = MemoryJournal.values
    monkeypatch.setattr(MemoryJournal, "values", slowly)


NAME = Name("tenure", "worker", b"a")
