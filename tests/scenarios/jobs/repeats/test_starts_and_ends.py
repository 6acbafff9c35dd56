"""Starting a job under a key that is in use, and awaiting its result."""

import asyncio
from dataclasses import dataclass
from decimal import Decimal

import pytest

from node import (
    ActorFailedError,
    AskTimeoutError,
    Entity,
    JobCancelledError,
    JobNotFoundError,
    Run,
    Singleton,
    command,
    job,
    query,
)
from tests.scenarios.jobs.repeats.rig import ClosedError, cluster


@dataclass
class Invoice:
    total: Decimal


class Order(Entity[None], name="repeats-order", shard_count=6):
    @command
    def pay(self, cents: int) -> None:
        self.collect.enqueue("key", cents)

    @command
    def cancel(self) -> None:
        self.jobs.cancel("key")

    @job(attempts=2, drain_s=0)
    async def collect(self, run: Run, cents: int) -> Invoice:
        await asyncio.sleep(7)
        if cents < 0:
            raise ClosedError
        return Invoice(Decimal(100 // cents))


def test_a_caller_gets_the_result_of_the_last_job_before_and_after_its_end():
    with cluster(Order) as rig:
        order = rig.of(Order)
        with pytest.raises(JobNotFoundError, match="'key'"):
            rig.call(order.collect.result("key"))
        rig.call(order.pay(1))
        rig.call(order.pay(2))
        with pytest.raises(AskTimeoutError):
            rig.call(order.collect.result("key", timeout_s=1))
        assert rig.call(order.collect.result("key")) == Invoice(Decimal(50))
        rig.restart()
        assert rig.call(order.collect.result("key")) == Invoice(Decimal(50))


@pytest.mark.parametrize(
    ("cents", "error"), [(-1, ClosedError), (0, ActorFailedError), (1, JobCancelledError)]
)
def test_a_job_without_a_result_raises_its_error(cents, error, caplog):
    with cluster(Order) as rig:
        order = rig.of(Order)
        rig.call(order.pay(cents))
        waiting = rig.start(order.collect.result("key"))
        rig.world.run_for(s=1)
        if error is JobCancelledError:
            rig.call(order.cancel())
        rig.world.run_until(waiting.done, within_s=30)
        assert type(waiting.exception()) is error
        with pytest.raises(error):
            rig.call(order.collect.result("key"))
    assert ("a job was refused" in caplog.text) == (error is ClosedError)


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["leave", "crash"])
def test_a_result_arrives_through_a_failover(fault):
    async def pay(order):
        await order.pay(1)
        return await order.collect.result("key")

    with cluster(Order, nodes="a b c") as rig:
        tasks = [rig.start(pay(rig.of(Order, str(number)))) for number in range(12)]
        rig.world.run_for(s=2)
        getattr(rig.world, fault)("b")
        rig.world.run_until(lambda: all(each.done() for each in tasks), within_s=60)
        assert [each.result() for each in tasks] == [Invoice(Decimal(100))] * 12


@pytest.mark.parametrize("starts_first", [False, True])
def test_a_start_is_not_lost_if_the_job_returns_while_its_handler_awaits(starts_first):
    seen = []

    class Mailer(Entity[int], name="repeats-mailer"):
        @command
        async def add(self) -> None:
            if starts_first:
                self.send.start("key")
            await asyncio.sleep(2)
            self.state += 1
            if not starts_first:
                self.send.start("key")

        @job
        async def send(self, run: Run) -> int:
            await asyncio.sleep(1)
            seen.append(self.state)
            return self.state

    with cluster(Mailer) as rig:
        rig.call(rig.of(Mailer).add())
        rig.call(rig.of(Mailer).add())
        assert (rig.call(rig.of(Mailer).send.result("key")), seen) == (2, [1, 2])


def test_a_deploy_and_a_rollback_may_change_what_pre_start_starts():
    release, runs = ["poll", 30], []

    class Rates(Singleton[int], name="repeats-rates"):
        def pre_start(self):
            getattr(self, release[0]).start("key", release[1])

        @job(attempts=None, drain_s=0)
        async def poll(self, run: Run, every_s: int) -> None:
            runs.append((every_s, await run.step("first", int, every_s)))
            await asyncio.sleep(1000)

        @job(drain_s=0)
        async def stream(self, run: Run, every_s: int) -> None:
            runs.append("stream")

        @query
        def rate(self) -> int:
            return 0

    with cluster(Rates) as rig:
        for following in (["poll", 60], ["poll", 30], ["stream", 1]):
            assert rig.call(rig.client.singleton(Rates).rate()) == 0
            rig.world.run_for(s=1)
            release[:] = following
            rig.restart()
        rig.world.run_for(s=3)
        assert (runs, rig.world.failures) == ([(30, 30), (60, 30), (30, 30), "stream"], [])
