"""Jobs that are methods, and the calls that they make."""

import asyncio

import pytest

from node import Entity, JobEnded, Run, Settings, command, job, on, query
from node.testkit import World
from tests.node.methods.app import Log, Purse
from tests.support.marks import slow_after_first


class Payer(Entity[list[str]], name="payer", shard_count=3):
    def __init__(self, entity_id, paused):
        self.paused = paused

    @command
    def begin(self, items: list[str]) -> None:
        self.pay.start("pay", items)

    @job(attempts=None)
    async def pay(self, run: Run, items: list[str]) -> int:
        """Each attempt makes its calls in another order, and all have equal arguments."""
        purse = self.context.entities(Purse)["x"]

        async def step(name):
            await asyncio.sleep(self.context.rng.random())
            await purse.add.options(key=f"{run.key}/{name}")(1)

        if await purse.total() == 0:
            await step("opening")
        for item in self.context.rng.sample(items, len(items)):
            await step(f"loop/{item}")
        if run.attempt == 1:
            raise ConnectionError
        await asyncio.gather(*(step(f"gather/{item}") for item in items))
        self.paused()
        await asyncio.sleep(1)
        return await run.commit(self.note.message("paid"))

    @command
    async def note(self, text: str) -> int:
        await self.context.singleton(Log).note(text)  # a handler is not part of the job
        self.state.append(text)
        return len(self.state)

    @command
    def begin_careless(self, in_task: bool) -> None:
        self.careless.start("careless", in_task)

    @job(attempts=1)
    async def careless(self, run: Run, in_task: bool) -> None:
        async def step():
            await self.context.entities(Purse)["x"].add(1)

        await (asyncio.create_task(step()) if in_task else step())

    @command
    def queue(self, count: int) -> None:
        for number in range(count):
            self.square.enqueue("squares", key=number)

    @job
    def square(self, run: Run, key: int) -> int:
        return key * key

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        label = ended.request.key if self.square.matches(ended.request) else ended.key
        self.state.append(f"{label}: {ended.error or ended.result}")

    @query
    def notes(self) -> list[str]:
        return self.state


@pytest.fixture
def paused():
    return []


@pytest.fixture
def world(paused):
    def setup(system):
        system.host(Purse)
        system.host(Log)
        system.host(Payer, lambda: paused.append(system.settings.name))

    with World(1, "a b c", settings=Settings(protection="downing"), setup=setup) as started:
        yield started.until_all_up()


def outcome(world, client, after_s):
    world.run_for(s=after_s)
    notes = world.run(client.entities(Payer)["p"].notes(), node="web")
    return notes, world.run(client.entities(Purse)["x"].total(), node="web")


@pytest.mark.slow
def test_loops_branches_and_gather_count_once_through_a_failure_and_a_crash(world, paused):
    client = world.client("web")
    world.run(client.entities(Payer)["p"].begin(list("rst")), node="web")
    world.run_until(lambda: paused, within_s=30)
    world.crash(paused[0])
    world.run_until(lambda: len(paused) == 2, within_s=60)
    assert outcome(world, client, 2) == (["paid", "pay: 1"], 7)


@pytest.mark.parametrize("in_task", slow_after_first([False, True]))
def test_a_command_without_a_key_is_refused_before_it_is_sent(world, in_task):
    client = world.client("web")
    world.run(client.entities(Payer)["p"].begin_careless(in_task), node="web")
    (note,), total = outcome(world, client, 1)
    assert "Purse.add needs a key inside a job" in note
    assert total == 0


def test_a_backlog_of_queued_jobs_runs_in_order(world):
    client = world.client("web")
    world.run(client.entities(Payer)["p"].queue(30), node="web")
    assert outcome(world, client, 2)[0] == [f"{n}: {n * n}" for n in range(30)]
