"""A limit keeps its rate, and stays fair, on a member that a burst of its jobs saturates."""

import asyncio

import pytest

from node import Entity, Limit, Run, command, job
from node.services.limits.queue import Queue
from node.testkit import World
from tests.scenarios.overload.kit import burn

RATE, CALLERS, BURST_S = 5, 10, 14


class Letter(Entity[None], name="overload-letter"):
    def __init__(self, _entity_id, limit, job_s, note_start):
        self.job_s = job_s
        self.limit = limit
        self.note_start = note_start

    @command
    def begin(self, tenant: str) -> None:
        burn(0.015)
        self.send.start("send", tenant)

    @job
    async def send(self, run: Run, tenant: str) -> None:
        burn(self.job_s)
        await run.limited(self.limit, tenant=tenant).step("send", self.note_start, tenant)


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize(("job_s", "least"), [(0.005, 0.7), (0.02, 0.4)])
def test_saturated_member_keeps_starting_steps(monkeypatch, job_s, least):
    """Costly jobs leave less of the rate, because each await of a step waits for one of them."""

    def add_at_a_cost(queue, ticket):
        burn(0.002)
        add(queue, ticket)

    def setup(system):
        system.host(Letter, limit, job_s, lambda tenant: starts.append((tenant, world.now)))

    async def call():
        for number in numbers:
            await letters[str(number)].begin("burst")
            if world.now > began_at + BURST_S:
                return

    async def other():
        await asyncio.sleep(5)
        await letters["other"].begin("other")

    async def burst():
        await asyncio.gather(other(), *(call() for _ in range(CALLERS)))

    add, limit, starts = Queue.add, Limit("mails", per_second=RATE), []
    monkeypatch.setattr(Queue, "add", add_at_a_cost)
    with World(seed=1, nodes=1, setup=setup) as world:
        world.until_all_up().run_for(s=3)
        letters, numbers, began_at = world.system().entities(Letter), iter(range(2000)), world.now
        world.run(burst())
        for opening in (began_at, began_at + BURST_S - 10):
            count = sum(opening <= at < opening + 10 for _, at in starts)
            assert least <= count / (10 * RATE) <= 1.1
        if job_s < 0.01:  # costly jobs pile up before their code has named a tenant
            assert dict(starts)["other"] <= began_at + 10
