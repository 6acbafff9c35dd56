"""A job's `timeout_s` leaves out an outage of the store, and nothing else."""

import asyncio

import pytest

from node import Entity, JobEnded, Run, Settings, command, job, on, query
from node.testkit import World
from tests.scenarios.downing.store.stored import STORE


class Payment(Entity[str], name="store-strategy-payment"):
    @command
    def pay(self, takes_s: float) -> None:
        self.collect.start("only", takes_s)

    @job(attempts=1, timeout_s=2)
    async def collect(self, run: Run, takes_s: float) -> None:
        await run.step("charge", asyncio.sleep, takes_s)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.state = ended.outcome

    @query
    def outcome(self) -> str:
        return self.state


@pytest.mark.slow
@pytest.mark.parametrize("outage_s", [1.9, 2.6, 3.2, 3.8, 10])
def test_short_timeout_outlasts_an_outage_of_the_database(outage_s):
    with World(1, "a", settings=Settings(**STORE), setup=[Payment]) as world:
        world.until_all_up()
        payments = world.client("web").entities(Payment)
        world.run(payments["quick"].pay(0.2), node="web")
        world.run(payments["hangs"].pay(60), node="web")
        for is_down, for_s in [(True, outage_s), (False, 6)]:
            world.lease_store.down = is_down
            world.journal_faults("a").unavailable = is_down
            world.run_for(s=for_s)
        world.run(payments["later"].pay(2.2), node="web")
        world.run_for(s=3)
        found = [
            world.run(payments[key].outcome(), node="web") for key in ("quick", "hangs", "later")
        ]
        assert found == ["done", "failed", "failed"]
