"""Drawn jobs with caught and uncaught timeouts never take both branches, and always end."""

import asyncio
import random

import pytest

from node import Entity, JobEnded, Run, command, job, on
from tests.scenarios.jobs.repeats.rig import cluster
from tests.scenarios.jobs.repeats.timeouts import FORMS, Service
from tests.support.marks import slow_after_first

JOBS = 12


class Program:
    """Orders in turn or in parallel. Each is shipped, or refunded if it catches its timeout."""

    def __init__(self, draw):
        self.orders = [str(each) for each in range(draw.choice([1, 2, 3, 12]))]
        self.is_parallel = len(self.orders) > 3 or draw.random() < 0.5
        self.forms = {each: draw.choice(FORMS) for each in self.orders}
        self.caught = {each for each in self.orders if draw.random() < 0.7}
        self.nested = {each for each in self.orders if draw.random() < 0.3}
        self.service = Service(
            slow={f"reserve {each}": draw.choice([0, 1, 2, 5]) for each in self.orders},
            failing={f"mail {each}": draw.randrange(3) for each in self.orders},
        )
        self.end = None

    async def run(self, run):
        def begin(order):
            if order in self.nested:
                return run.step(f"order {order}", self.handle, run, order)
            return self.handle(run, order)

        if self.is_parallel:
            return await run.gather(*map(begin, self.orders))
        return [await begin(each) for each in self.orders]

    async def handle(self, run, order):
        try:
            await self.forms[order](self.service, run, f"reserve {order}")
        except TimeoutError:
            if order not in self.caught:
                raise
            decision = await self.service.step(run, f"refund {order}")
        else:
            decision = await self.service.step(run, f"ship {order}")
        await self.service.step(run, f"mail {order}")
        return decision


class Shop(Entity[None], name="repeats-drawn-timeouts"):
    def __init__(self, entity_id, programs):
        self.program = programs[int(entity_id)]

    @command
    def begin(self) -> None:
        self.work.start("work")

    @job(attempts=12, backoff_s=0.2, drain_s=0)
    async def work(self, run: Run):
        return await self.program.run(run)

    @on(JobEnded)
    def ended(self, ended):
        self.program.end = ended


def check_drawn_jobs(seed):
    draw = random.Random(seed)
    programs = [Program(draw) for _ in range(JOBS)]

    async def begin():
        await asyncio.gather(*(rig.of(Shop, str(each)).begin() for each in range(JOBS)))

    with cluster(lambda system: system.host(Shop, programs), seed=seed) as rig:
        rig.world.journal_faults("a").reply_delay_s = draw.choice([0.001, 0.02])
        rig.call(begin())
        for fault in draw.sample(["crash", "crash", "leave"], 3):
            rig.world.run_for(s=draw.uniform(0.5, 4))
            rig.restart(fault)
        rig.world.run_until(lambda: all(each.end for each in programs), within_s=200)
    for program in programs:
        decisions = {each for each in program.service.calls if each.startswith(("ship", "refund"))}
        assert program.end.outcome == "done", (seed, vars(program))
        assert decisions == set(program.end.result), (seed, vars(program))
    assert {each[0] for program in programs for each in program.end.result} == {"s", "r"}


@pytest.mark.parametrize("seed", slow_after_first(range(4)))
def test_no_order_is_both_refunded_and_shipped(seed):
    check_drawn_jobs(seed)


@pytest.mark.long
def test_no_order_is_both_refunded_and_shipped_with_many_seeds():
    for seed in range(4, 100):
        check_drawn_jobs(seed)
