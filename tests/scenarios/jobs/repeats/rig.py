"""A cluster with a client, a wallet that lists its entries, and a job that runs a script."""

import asyncio
import contextlib

from node import DomainError, Entity, JobEnded, Run, Settings, command, job, message, on, query
from node.journal.store import Range
from node.testkit import World


class ClosedError(DomainError, name="repeats.closed"):
    pass


@message("repeats.unkeyed")
class Unkeyed:
    cents: int


class Wallet(Entity[list[int]], name="repeats-wallet", shard_count=6):
    @command
    def add(self, cents: int, note: str = "") -> int:
        if sum(self.state) + cents < 0:
            raise ClosedError
        self.state.append(cents)
        return sum(self.state)

    @command(key="order")
    def charge(self, order: str) -> int:
        return self.add.inline(1)

    @on(Unkeyed)
    def unkeyed(self, message):
        self.state.append(message.cents)

    @query
    def entries(self) -> list[int]:
        return self.state


class Scripted(Wallet, name="repeats-scripted", shard_count=6):
    """Each job awaits `rig.script(self, run)`."""

    def __init__(self, entity_id, rig):
        self.rig = rig

    @property
    def wallet(self):
        return self.context.entities(Wallet)[self.context.entity_id]

    @command
    def begin(self, name: str = "work") -> None:
        getattr(self, name).enqueue("key")

    @command
    def cancel(self) -> None:
        self.jobs.cancel("key")

    @job(attempts=None, drain_s=0, backoff_s=[1, 1, 300], optional=["optional *"])
    async def work(self, run: Run):
        return await self.rig.script(self, run)

    @job(attempts=2, timeout_s=5, optional=["optional *"])
    async def limited(self, run: Run):
        return await self.rig.script(self, run)

    @on(JobEnded)
    def ended(self, ended):
        self.rig.ends.append(ended)


class Rig:
    def __init__(self, classes, script):
        self.classes = classes
        self.script = script
        self.ends = []

    def setup(self, system):
        system.host(Wallet)
        system.host(Scripted, self)
        for each in self.classes:
            system.host(each) if isinstance(each, type) else each(system)

    def of(self, cls=Scripted, name="x"):
        return self.client.entities(cls)[name]

    def call(self, awaitable):
        return self.world.run(awaitable, node="web", within_s=900)

    def start(self, awaitable):
        return self.world["web"].call(asyncio.ensure_future, awaitable)

    def entries(self, name="x", cls=Wallet):
        return self.call(self.of(cls, name).entries())

    def begin(self, name="work"):
        self.call(self.of().begin(name))

    def end(self, count=1):
        self.world.run_until(lambda: len(self.ends) >= count, within_s=300)
        return self.ends[count - 1]

    def restart(self, fault="leave"):
        getattr(self.world, fault)("a")
        self.world.restart("a")
        self.world.until_all_up()

    def warned(self, *words):
        lines = map(" ".join, self.world["a"].system.runtime.diagnostics.warnings)
        return sum(all(word in line for word in words) for line in lines)

    def stored_steps(self):
        async def read():
            journal = self.world["a"].system.runtime.persistence().client.journal
            ranges = [Range(head, b"S", b"T") for head in await journal.streams()]
            return sum(map(len, await journal.values(ranges)))

        self.world.run_for(s=0.1)
        return self.world.run(read(), node="a")


@contextlib.contextmanager
def cluster(*classes, script=None, nodes="a", seed=1, rig=None, **options):
    rig, settings = rig or Rig(classes, script), Settings(protection="downing")
    with World(seed, nodes, setup=rig.setup, settings=settings, **options) as world:
        rig.world, rig.client = world, world.until_all_up().client("web")
        world.run_for(s=3 if " " in nodes else 0)
        for name in nodes.split():
            faults = world.journal_faults(name)
            faults.delay_s = faults.reply_delay_s = 0.001
        yield rig
