"""Job queues and `running_max` of entities, through crashes, moves and passivation."""

import asyncio
import itertools

import pytest

from node import Settings, job
from node.testkit import World
from tests.node.jobs.scripts import adding, slow_reads
from tests.node.persistence.workers import Durable, Script, Task
from tests.scenarios.persistence.workers import IDS, WORKER, do
from tests.support.entity_commands import Operator

NAMES = [f"{number:02}" for number in range(30)]


class Queued(Durable):
    def pre_start(self):
        pass

    @job(Task, attempts=None, backoff_s=3600, drain_s=1, running_max=2)
    async def task(self, request, run):
        return await self.script.work(self, request, run)


def cluster(work, nodes="a b", **options):
    steps = {"fill": adding(NAMES), "pending": adding(""), "texts": lambda it: [*it.state.texts]}
    script = Script(work, steps=steps)

    def setup(system):
        system.cluster.sharding.start(WORKER, actor=Queued, args=(script,), **options)

    return World(1, nodes, settings=Settings(downing="none"), setup=setup)


@pytest.mark.slow
def test_queues_finish_in_order_and_uncalled_through_a_crash_and_a_leave():
    async def work(actor, request, _run):
        started[actor.context.entity_id].append(request.name)
        await asyncio.sleep(0.3)

    started = {each: [] for each in IDS[:8]}
    with cluster(work, "a b c", idle_s=1.0, entities_max=3) as world:
        world.until_all_up()
        for each in started:
            do(world, each, "fill")
        world.run_for(s=2.0)
        world.crash("b")
        world.run_for(s=8.0)
        world.leave("c")
        world.run_until(lambda: all(NAMES[-1] in each for each in started.values()), within_s=120)
        world.run_for(s=1.0)
        for each, names in started.items():
            assert [name for name, _ in itertools.groupby(names)] == NAMES
            assert do(world, each, "texts") == ["q done"] * len(NAMES)


def test_a_busy_queue_keeps_its_entity_in_memory(monkeypatch):
    async def work(actor, _request, _run):
        instances.append(actor)
        await asyncio.sleep(0.01)

    instances = []
    slow_reads(monkeypatch, 0.02)
    with cluster(work, "a", idle_s=0.05, entities_max=1) as world:
        world.until_all_up()
        for each in "xyz":
            do(world, each, "fill")
        world.run_for(s=3.0)
        assert (len(instances), len(set(map(id, instances)))) == (3 * len(NAMES), 3)


def test_inspect_shows_queues_and_throttled_jobs(tmp_path, monkeypatch, capsys):
    async def work(*_):
        await asyncio.sleep(20.0)
        raise OSError

    with cluster(work, "a", idle_s=5.0) as world:
        operator = Operator(world.until_all_up(), "a", tmp_path, monkeypatch, capsys)
        for each in "xyz":
            do(world, each, "fill")
        text = operator.run("inspect", "worker/z")
        assert "q: throttled" in text
        assert "q: 29 waiting in its queue" in text
        world.skip(s=600)
        found = operator.inspect("worker/z")
        head, queue = found["jobs"]["rows"]
        assert (found["status"], head["failures"], queue["waiting"]) == ("stored", 1, 29)
        assert do(world, "z", "pending") == 30
