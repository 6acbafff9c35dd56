"""Costs that must not grow with a state or a backlog, counted in Python calls."""

import asyncio
from dataclasses import dataclass, field

import pytest

from node import Entity, JobEnded, Run, command, job, on, query
from node.testkit import World
from tests.scenarios.overload.costs import calls
from tests.scenarios.overload.kit import Tab, bulk, cluster


@dataclass
class Line:
    name: str
    count: int


@dataclass
class Lines:
    lines: list[Line] = field(default_factory=list)
    outcome: str = ""


class Order(Entity[Lines], name="order", shard_count=1):
    @command
    def fill(self, count: int) -> None:
        self.state.lines = [Line(f"{number:60}", 1) for number in range(count)]

    @command
    def begin(self, steps: int, changes: bool = False) -> None:
        self.work.start(str(steps), steps, changes)

    @job
    async def work(self, run: Run, steps: int, changes: bool) -> None:
        for number in range(steps):
            await run.step(str(number), int, number)
        self.state.lines[0].count += changes

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.state.outcome = ended.outcome

    @query
    def summary(self) -> tuple[str, int]:
        return self.state.outcome, self.state.lines[0].count


def orders(**options):
    return World(1, "a", setup=lambda system: system.host(Order), **options)


def test_the_steps_of_a_job_cost_the_same_beside_a_large_state():
    async def run_job(order, steps):
        await order.begin(steps)
        await order.work.result(str(steps))

    costs = []
    with orders() as world:
        for size in (10, 600):
            order = world.until_all_up().system().entities(Order)[str(size)]
            world.run(order.fill(size))
            world.run(run_job(order, 2))
            costs.append(calls(world, run_job(order, 11)) - calls(world, run_job(order, 1)))
    assert costs[1] <= 1.5 * costs[0]


@pytest.mark.parametrize(("interrupt", "outcome"), [(False, "done"), (True, "failed")])
def test_a_deep_change_by_a_job_is_undone_and_fails_it_in_a_thorough_test(interrupt, outcome):
    with orders(interrupt=interrupt) as world:
        order = world.until_all_up().system().entities(Order)["1"]
        world.run(order.fill(100))
        world.run(order.begin(0, True))
        world.run_for(s=30)
        assert world.run(order.summary()) == (outcome, 1)
        assert len(world.failures) == 1


def test_a_costly_state_gets_one_warning_per_type(caplog):
    with orders() as world:
        order = world.until_all_up().system().entities(Order)
        world.run(order["small"].fill(900))
        assert "DurableMap" not in caplog.text
        world.run(bulk(lambda n: order[str(n)].fill(1100), 2))
    assert caplog.text.count("DurableMap") == 1


@pytest.mark.slow
@pytest.mark.core
def test_a_call_that_waits_for_admission_costs_little_more():
    async def write(callers, each):
        async def caller(number):
            for _ in range(each):
                await tabs[str(number % 64)].add(0.0)

        await asyncio.gather(*map(caller, range(callers)))

    with cluster() as world:
        tabs = world.system().entities(Tab)
        world.run(write(64, 6))
        few, many = calls(world, write(64, 4)) / 256, calls(world, write(2000, 2)) / 4000
        assert world.system().counters()["calls deferred"]
    assert many <= 1.2 * few
