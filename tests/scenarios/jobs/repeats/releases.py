"""Runs one job whose code a test changes between attempts, and lists what it has done."""

import asyncio
import contextlib

from node import DomainError, Entity, JobEnded, Run, command, job, on, query
from node.testkit import World


class SoldOutError(DomainError, name="releases.sold-out"):
    pass


class Show(Entity[int], name="releases-show"):
    @command
    def sell(self) -> None:
        raise SoldOutError

    @query
    def price(self) -> int:
        raise SoldOutError

    @command
    def begin(self) -> None:
        self.book.start("book")

    @job
    async def book(self, run: Run) -> None:
        await run.sleep("doors", 30)
        raise SoldOutError


class Code:
    """What a job's body can use. `step(name, takes_s, fails)` fails its first `fails` calls."""

    def __init__(self, effects, actor, run):
        self.effects, self.actor, self.run = effects, actor, run
        self.show = actor.context.entities(Show)["1"]

    async def _do(self, name, takes_s, fails):
        self.effects.append(name)
        is_failing = self.effects.count(name) <= fails
        await asyncio.sleep(takes_s)
        if is_failing:
            raise ConnectionError(name)

    def step(self, name, takes_s=0, fails=0):
        return self.run.step(name, self._do, name, takes_s, fails)

    async def steps(self, names):
        for name in names.split():
            await (self.approval() if name == "approval" else self.step(name))

    def approval(self):
        return self.run.wait("approval", lambda: self.actor.state, 86_400)


class Releases:
    def __init__(self):
        self.effects, self.ends = [], []

    def classes(self, body, **options):
        """`body` is a function of `Code`, or the names of its steps."""
        own = self

        class Order(Entity[bool], name="releases-order"):
            @command
            def begin(self) -> None:
                self.work.start("work")

            @command
            def approve(self) -> None:
                self.state = True

            @command
            def resume(self) -> bool:
                return self.jobs.resume("work")

            @job(**{"drain_s": 0} | options)
            async def work(self, run: Run) -> None:
                code = Code(own.effects, self, run)
                await (code.steps(body) if isinstance(body, str) else body(code))

            @on(JobEnded)
            def ended(self, ended):
                own.ends.append(ended)

        return [Order, Show]

    def call(self, method):
        order = self.world.system("a").entities(self.world.setup[0])["1"]
        return self.world.run(getattr(order, method)())

    def deploy(self, body, **options):
        self.world.crash("a")
        self.world.setup = self.classes(body, **options)
        self.world.restart("a")
        self.world.until_all_up()

    def finish(self, s=90):
        """Approve, and return the job's outcome, or else why it is parked."""
        self.call("approve")
        self.world.skip(s=s)
        return self.ends[-1].outcome if self.ends else self.why_parked()

    def why_parked(self):
        held = self.world.system("a").runtime.persistence().work_tables.working
        statuses = [each.status for work in held for each in work.failing.values()]
        return "".join(each.error for each in statuses if each.phase.name == "PARKED")


@contextlib.contextmanager
def released(body, *, for_s=5, interrupt=False, **options):
    releases = Releases()
    setup = releases.classes(body, **options)
    with World(seed=1, nodes="a", setup=setup, interrupt=interrupt) as releases.world:
        releases.world.until_all_up()
        releases.call("begin")
        releases.world.run_for(s=for_s)
        yield releases
