"""Many subscriptions whose work is due at once, and the cluster that hosts them."""

import asyncio
from collections import Counter

from node import Ask, DurableActor, JobEnded, Settings, job, message, on
from node.testkit import World

LIMIT, DUE_S = 40, 3600.0


@message("backlog.arrange")
class Arrange(Ask[None]):
    kind: str


@message("backlog.renew")
class Renew:
    pass


@message("backlog.export")
class Export:
    pass


@message("backlog.cancel")
class Cancel(Ask[None]):
    pass


@message("backlog.get", read_only=True)
class Get(Ask[int]):
    pass


@message("backlog.wait")
class Wait(Ask[None]):
    s: float


class Subscription(DurableActor[int]):
    def __init__(self, name, world):
        self.name, self.world = name, world
        self.counter = world.here().name, self.context.path.split("/")[2]
        world.starts += 1
        world.running_now[self.counter] += 1
        world.peak = max(world.peak, world.running_now[self.counter])

    def post_stop(self, reason):
        self.world.running_now[self.counter] -= 1

    @on(Arrange)
    def arrange(self, command):
        if command.kind == "reminder":
            self.reminders.once("renew", DUE_S, Renew())
        elif command.kind == "job":
            self.jobs.start("export", Export())
        else:
            self.outbox.send(self.world.entity("ledger", self.name, self.world.here()), Renew())

    @on(Cancel)
    def cancel(self, _):
        self.reminders.cancel("renew")

    @on(Renew)
    def renew(self, _):
        if not self.world.is_open:
            raise ValueError("not yet")
        self.state += 1
        self.world.done[self.name] += 1

    @job(Export, attempts=None, drain_s=0)
    async def export(self, request, run):
        self.world.exporting.add(self.name)
        await asyncio.sleep(self.world.job_s if self.world.is_open else 1e6)

    @on(JobEnded)
    def ended(self, _):
        self.renew(None)

    @on(Get)
    def get(self, _):
        return self.state

    @on(Wait)
    async def wait(self, command):
        await asyncio.sleep(command.s)


class Herd(World):
    """`count` entities get work of one kind, which is due when the cluster starts again."""

    def __init__(self, kind, count, nodes="a", limit=LIMIT, job_s=0.2):
        super().__init__(1, nodes, settings=Settings(), setup=self.set_up, one_host=True)
        self.limit, self.job_s, self.is_open = None, job_s, False
        self.reset()
        self.names = [str(number) for number in range(count)]
        self.until_all_up()
        for first in range(0, count, 500):
            self.run(self.arrange(kind, self.names[first : first + 500]))
        self.crash(nodes)
        self.run_for(s=2 * DUE_S)
        self.limit, self.is_open = limit, True
        self.reset()
        for node in self:
            self.journal_faults(node).delay_s = 0.002
        self.start(nodes)

    def reset(self):
        self.running_now, self.done, self.exporting = Counter(), Counter(), set()
        self.peak = self.starts = 0

    def set_up(self, system):
        for name in ("subscription", "ledger", "cart"):
            system.cluster.sharding.start(
                type_name=name,
                actor=Subscription,
                args=(self,),
                shard_count=4,
                entities_max=self.limit,
                idle_s=2 * DUE_S,
            )

    def entity(self, type_name, name, node="a"):
        return self[node].system.cluster.sharding.get(type_name)[name]

    async def arrange(self, kind, names):
        asks = (self.entity("subscription", name).ask(Arrange(kind), 60) for name in names)
        await asyncio.gather(*asks)

    def is_done(self):
        return len(self.done) == len(self.names)

    async def query(self, type_name):
        """Query stopped entities until the backlog ends, and return the most runs during one."""
        most = 0
        for number in range(10 * len(self.names)):
            before = len(self.done)
            await self.entity(type_name, f"other-{number}").ask(Get(), 60)
            most = max(most, len(self.done) - before)
            if self.is_done():
                break
            await asyncio.sleep(0.02)
        return most
