"""Entities whose background work is all due at once."""

import asyncio
import contextlib
from collections import defaultdict

import anyio

from node import Entity, Run, command, job, query
from node.testkit import World
from tests.scenarios.overload.kit import SEEN, Tab, bulk, burn

COUNT, COST_S = 120, 0.05
DUE_S = 3.0
ORDER = defaultdict(list)


def work():
    burn(COST_S)
    SEEN["work"] += 1


async def until_due():
    await asyncio.sleep(SEEN["due_at"] - asyncio.get_running_loop().time())


async def later():
    await until_due()
    work()


async def after_timeout(limit):
    with contextlib.suppress(TimeoutError):
        async with limit(SEEN["due_at"] - asyncio.get_running_loop().time()):
            await asyncio.sleep(1000)
    work()


@contextlib.asynccontextmanager
async def anyio_limit(seconds):
    with anyio.fail_after(seconds):
        yield


async def answered_in_time():
    async with asyncio.timeout(DUE_S + 1):
        await asyncio.wait_for(until_due(), DUE_S + 1)
    work()


async def in_task_group():
    async with asyncio.TaskGroup() as group:
        for _ in range(COUNT):
            group.create_task(later())


async def forever():
    for _ in range(10_000):
        work()
        await asyncio.sleep(0)


BODIES = {
    "resumes": later,
    "times out": lambda: after_timeout(asyncio.timeout),
    "times out in anyio": lambda: after_timeout(anyio_limit),
    "has a timeout": answered_in_time,
    "gathers": lambda: asyncio.gather(*(later() for _ in range(COUNT))),
    "has a task group": in_task_group,
    "never ends": forever,
}


class Night(Entity[int], name="night", shard_count=12):
    def pre_start(self):
        burn(SEEN["start_s"])

    def __later(self, call):
        self.reminders.once("due", SEEN["due_at"] - asyncio.get_running_loop().time(), call)

    @property
    def other(self):
        return self.context.entities(Night)[f"other-{self.context.entity_id}"]

    @command
    def arrange(self, what: str) -> None:
        if what in BODIES:
            self.run_body.start("job", what)
        else:
            self.__later(getattr(self, what).message())

    @command
    def plain(self) -> None:
        work()

    @command
    async def awaits(self) -> None:
        await asyncio.sleep(0.1)
        work()

    @command
    async def calls(self) -> None:
        await self.other.awaits()

    @command
    def posts(self) -> None:
        self.outbox.send(self.other, self.other.plain.message())

    @command
    def starts_job(self) -> None:
        self.call_other.start("job")

    @command
    def nothing(self) -> None:
        SEEN["work"] += 1

    @job(attempts=1)
    async def call_other(self, run: Run) -> None:
        await run.step("call", self.other.plain)

    @job(attempts=1)
    async def run_body(self, run: Run, what: str) -> None:
        await BODIES[what]()

    @command
    async def handle_body(self, what: str) -> None:
        await BODIES[what]()

    @command
    def note(self, number: int) -> None:
        ORDER[self.context.entity_id].append(number)

    @command
    async def write(self, how: str) -> None:
        if how == "handler":
            await self.gather(lambda number: self.other.note(number))
        else:
            self.write_in_job.start("job", how)

    @job
    async def write_in_job(self, run: Run, how: str) -> None:
        note = self.other.note
        if how == "steps":
            await self.gather(lambda number: run.step(str(number), note, number))
        else:
            await self.gather(lambda number: note.options(key=f"{run.key}/{number}")(number))

    async def gather(self, call):
        async def one(number):
            burn(0.001)
            await call(number)

        await asyncio.gather(*map(one, range(COUNT)))

    @query
    def total(self) -> int:
        return self.state


@contextlib.contextmanager
def cluster(nodes=1, **settings):
    def setup(system):
        system.host(Tab)
        system.host(Night, **settings)

    SEEN.clear()
    ORDER.clear()
    with World(seed=1, nodes=nodes, setup=setup) as world:
        world.until_all_up().run_for(s=3)
        world.web = world.client("web")
        for node in range(nodes):
            world.journal_faults(node).delay_s = 0.002
        yield world


def set_due(world):
    SEEN["due_at"] = world[0].loop.time() + DUE_S


def arrange(world, what, count=COUNT):
    nights = world.system().entities(Night)
    world.run(bulk(lambda n: nights[str(n)].total(), count))
    set_due(world)
    world.run(bulk(lambda n: nights[str(n)].arrange(what), count))
