"""Jobs that call a service under a limit. Tests judge by the calls that the service has seen."""

import asyncio
from collections import Counter
from dataclasses import dataclass

from node import DomainError, Entity, JobEnded, Limit, Run, command, job, on
from node.services.limits.bounds import DECLARED, Bounds
from node.services.limits.ledger import Ledger
from node.testkit import World


class RefusedError(DomainError, name="limited-task.refused"):
    pass


@dataclass
class Call:
    name: str
    start: float
    end: float  # its last sign of life, because a crash runs no `finally`


class Task(Entity[int], name="limited-task", shard_count=6):
    def __init__(self, name: str, scene) -> None:
        self.name = name
        self.scene = scene

    def pre_start(self) -> None:
        self.scene.in_memory.add(self.name)

    def post_stop(self, reason) -> None:
        self.scene.in_memory.discard(self.name)

    @command
    def begin(self) -> None:
        self.jobs.cancel("work")
        (self.work.enqueue if self.jobs.pending("work") else self.work.start)("work")

    @command
    def queue(self) -> None:
        self.work.enqueue("work")

    @command
    def cancel(self) -> None:
        self.jobs.cancel("work")

    @command
    def resume(self) -> bool:
        return not self.jobs.is_active("work") and self.jobs.resume("work")

    @command
    def delete(self) -> None:
        self.erase()

    @command
    def add(self, amount: int = 1) -> int:
        self.state += amount
        return self.state

    @job(attempts=3, timeout_s=20, drain_s=1, stand_in=True)
    async def work(self, run: Run):
        return await self.scene.body(self.scene, run, self)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.scene.ends[self.name] = ended.result if ended.outcome == "done" else ended.outcome


async def one_step(scene, run, task):
    return await scene.step(run, task.name)


class Scene:
    """A world whose tasks run `body`. The first letter of a call's name is its tenant."""

    def __init__(self, body=one_step, *, work_s=1.0, cls=Task, world=None, **bounds):
        self.body = body
        self.work_s = work_s
        self.calls = []
        self.ends = {}
        self.failures = Counter()  # by name, how many calls have yet to fail
        self.in_memory = set()
        self.declare(**bounds)
        self._cls = cls
        self.world = World(setup=self.setup, **{"nodes": "a", "seed": 1} | (world or {}))

    def __enter__(self):
        self.tasks = self.world.__enter__().until_all_up().client("web").entities(Task)
        return self

    def __exit__(self, *error):
        systems = [self.world.system(node) for node in self.world.running]
        self.world.__exit__(*error)
        assert not [each for each in systems if "Ledger" in str(each.runtime.diagnostics.warnings)]
        assert not [each for each in self.world.failures if "tenure.limits" in each.path]

    def declare(self, **bounds):
        DECLARED.clear()
        self.limit = Limit("pool", **bounds) if bounds else None

    def setup(self, system):
        system.host(self._cls, self, idle_s=3)

    def step(self, run, name, **options):
        if self.limit is not None:
            run = run.limited(self.limit, tenant=name[0], **options)
        return run.step(name, self.service, name)

    async def service(self, name, work_s=None):
        work_s = work_s or self.work_s
        self.calls.append(call := Call(name, self.world.now, self.world.now))
        for _ in range(round(work_s * 10)):
            await asyncio.sleep(0.1)
            call.end = self.world.now
        if self.failures[name] > 0:
            self.failures[name] -= 1
            raise ConnectionError(name)
        if name.endswith("refused"):
            raise RefusedError
        return name

    def send(self, method, *names):
        async def together():
            return await asyncio.gather(*(getattr(self.tasks[name], method)() for name in names))

        return self.world.run(together(), node="web")

    def ask_ledger(self, method, *args, name="pool"):
        async def ask():
            return await getattr(system.entities(Ledger)[name], method)(*args)

        system = self.world.system(node := self.world.running[0])
        return self.world.run(ask(), node=node)

    def change(self, action, **bounds):
        self.ask_ledger("change", action, Bounds(**bounds))

    def load(self):
        status = self.ask_ledger("status")
        return status.running, status.waiting

    def until(self, condition, within_s=60):
        self.world.run_until(condition, within_s=within_s)

    def finish(self, count, within_s=60):
        """Wait for that many tasks to end, and check that they leave no ticket."""
        self.until(lambda: len(self.ends) >= count, within_s)
        self.drain(30)

    def drain(self, within_s):
        for _ in range(within_s):
            if self.load() == (0, 0):
                return
            self.world.run_for(s=1)
        raise AssertionError(f"permits and waiting steps are left: {self.load()}")

    @property
    def names(self):
        return [call.name for call in self.calls]

    def peak(self, tenant="", since=0.0):
        calls = [each for each in self.calls if each.name.startswith(tenant)]
        starts = [each.start for each in calls if each.start >= since]
        return max(sum(each.start <= at < each.end for each in calls) for at in starts)

    def most_starts(self, within_s):
        starts = [each.start for each in self.calls]
        return max(sum(at <= other < at + within_s for other in starts) for at in starts)


def named(tenant, count):
    return [f"{tenant}{number}" for number in range(count)]


def erase(scene, name, type_name="limited-task"):
    scene.world.run(scene.world.system("a").journal.erase(type_name, name), node="a")
