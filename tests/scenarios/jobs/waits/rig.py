"""A desk whose job runs a script, and whose entity leaves memory after five idle seconds."""

import contextlib

from node import DurableMap, Entity, JobEnded, Run, command, job, on, query
from tests.scenarios.jobs.repeats import rig as repeats

DAY = 86_400


class Desk(Entity[list[str]], name="waits-desk", shard_count=6):
    """Each job awaits `rig.script(self, run)`, or `rig.child(self, run)`."""

    notes = DurableMap[str, int]()

    def __init__(self, entity_id, rig):
        self.rig = rig

    def other(self, name="child"):
        return self.context.entities(type(self))[name]

    @command
    def begin(self, name: str = "work") -> None:
        getattr(self, name).enqueue(name)

    @command
    def add(self, text: str) -> None:
        self.state.append(text)

    @command
    def note(self, key: str, value: int) -> None:
        self.notes[key] = value

    @command
    def clear(self) -> None:
        self.state.clear()

    @command
    def cancel(self, name: str = "work") -> None:
        self.jobs.cancel(name)

    @command
    def delete(self) -> None:
        self.erase()

    @query
    def lines(self) -> list[str]:
        return self.state

    @job(attempts=3, drain_s=30, optional=["optional *"])
    async def work(self, run: Run):
        return await self.rig.script(self, run)

    @job(attempts=1, timeout_s=3, running_max=1)
    async def limited(self, run: Run):
        return await self.rig.script(self, run)

    @job(attempts=2, backoff_s=0.1)
    async def child(self, run: Run) -> tuple[str, int]:
        return await self.rig.child(self, run)

    @on(JobEnded)
    def ended(self, ended):
        if ended.key != "child":
            self.rig.ends.append(ended)


class Rig(repeats.Rig):
    cls, child, idle_s = Desk, None, 5

    def setup(self, system):
        system.host(self.cls, self, idle_s=self.idle_s)

    def of(self, name="x"):
        return self.client.entities(self.cls)[name]

    def count(self, counter):
        return sum(node.system.counters().get(counter, 0) for node in self.world.running)

    @property
    def in_memory(self):
        members = (node.system.runtime.persistence() for node in self.world.running)
        return sorted(name.entity_id.decode() for each in members for name in each.executors)

    def leave_memory(self):
        self.world.run_for(s=7)
        assert self.in_memory == []

    def result(self, count=1):
        ended = self.end(count)
        assert ended.outcome == "done", ended
        return ended.result


@contextlib.contextmanager
def desks(script, *, child=None, cls=Desk, idle_s=5, **options):
    rig = Rig((), script)
    rig.cls, rig.child, rig.idle_s = cls, child, idle_s
    with repeats.cluster(rig=rig, **options):
        yield rig
