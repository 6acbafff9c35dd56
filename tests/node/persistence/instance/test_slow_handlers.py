"""A persistent actor's handler that hangs is a problem within a minute, and ends after an hour."""

import asyncio
import contextlib

import pytest

from node import Actor, AskTimeoutError, Entity, Run, command, job, on, query
from node.testkit import World
from tests.support.member_routes import get, readiness

pytestmark = [pytest.mark.slow, pytest.mark.core]

HOUR_S = 3600
EVENTS = []


@pytest.fixture(autouse=True)
def _no_events():
    EVENTS.clear()


async def work(name, minutes):
    EVENTS.append(f"{name} began")
    await asyncio.sleep(60 * minutes)
    EVENTS.append(f"{name} ended")


class Account(Entity[int], name="slow.account"):
    @command
    def add(self, cents: int) -> None:
        self.state += cents

    @query
    def cents(self) -> int:
        return self.state


class Device(Entity[int], name="slow.device"):
    async def pre_start(self) -> None:
        if self.context.entity_id == "warming":
            await work("start", 90)

    @command
    async def ping(self) -> None:
        await asyncio.Event().wait()

    @command
    async def ignore_cancellations(self) -> None:
        for _ in range(100):
            with contextlib.suppress(asyncio.CancelledError):
                await asyncio.Event().wait()

    @command
    async def answer(self, minutes: int) -> None:
        await work("command", minutes)

    @command
    async def move(self, first_s: int) -> None:
        accounts = self.context.entities(Account)
        EVENTS.append("move")
        await accounts["ann"].add(-30)
        await asyncio.sleep(first_s if EVENTS == ["move"] else 0)
        await accounts["bob"].add(30)
        self.state += 1

    @command
    def report(self) -> int:
        self.state += 1
        return self.state

    @command
    def begin(self) -> None:
        self.research.start("research")

    @job
    async def research(self, run: Run) -> None:
        await work("job", 180)


class Poller(Actor):
    @on(str)
    async def poll(self, _: str) -> None:
        await work("actor", 180)


def give_up_on(world, method, *args):
    with pytest.raises(AskTimeoutError):
        world.run(method.options(timeout_s=2)(*args))


def problems(world, node="a"):
    return get(world, node, "/problems")["problems"]


def balances(world):
    accounts = world.system("a").entities(Account)
    return [world.run(accounts[name].cents()) for name in ("ann", "bob")]


def test_a_hung_command_is_a_problem_on_every_member_within_a_minute():
    with World(1, "a b", setup=[Device]) as world:
        devices = world.until_all_up().system("a").entities(Device)
        for name in "xyz":
            world.run(devices[name].report())
        world.run_for(s=30)  # a rebalance would interrupt a handler
        for name in "xyz":
            give_up_on(world, devices[name].ping)
        world.run_for(s=30)
        assert problems(world) == []
        world.run_for(s=20)
        for node in "ab":
            [row] = problems(world, node)
            assert (row["kind"], row["names"]) == ("handler", ["Device.ping"])
            assert "slow.device/x on " in row["explain"]
            assert "3 handlers" in row["explain"]
        assert readiness(world, "a").startswith("warning Device.ping has been running for 5")


@pytest.mark.parametrize("method", ["ping", "ignore_cancellations"])
def test_each_hung_command_is_interrupted_after_its_own_hour(method):
    with World(1, "a", setup=[Device]) as world:
        devices = world.until_all_up().system("a").entities(Device)
        world.run(devices["x"].answer(0))  # this sets the timer
        for name in "xy":
            world.skip(s=600)
            give_up_on(world, getattr(devices[name], method))
        for count, name in enumerate("xy"):
            world.skip(s=540 if count else HOUR_S - 630)
            assert len(world.failures) == count
            world.skip(s=60)
            assert len(world.failures) == count + 1
            assert world.run(devices[name].report()) == 1
        reports = {(each.type_name, each.during, each.outcome) for each in world.failures}
        assert reports == {("TimeoutError", f"Device.{method}", "restart")}
        assert problems(world) == []


def test_an_interrupted_command_runs_again_with_the_same_keys():
    with World(1, "a", setup=[Account, Device]) as world:
        give_up_on(world, world.until_all_up().system("a").entities(Device)["x"].move, 10**6)
        world.skip(s=HOUR_S + 60)
        assert (balances(world), EVENTS) == ([-30, 30], ["move"] * 2)


def test_a_transfer_outlasts_a_database_outage():
    with World(1, "a", setup=[Account, Device]) as world:
        device = world.until_all_up().system("a").entities(Device)["x"]
        give_up_on(world, device.move, HOUR_S - 80)
        world.skip(s=HOUR_S - 100)
        world.journal_faults("a").unavailable = True
        world.run_for(s=130)
        assert [each.outcome for each in world.failures] == ["restart"]
        world.journal_faults("a").unavailable = False
        world.run_for(s=60)
        assert balances(world) == [-30, 30]


def test_slow_commands_and_any_start_job_or_plain_handler_finish():
    with World(1, "a", setup=[Device]) as world:
        devices = world.until_all_up().system("a").entities(Device)
        poller = world.spawn(Poller)
        world["a"].call(lambda: poller.tell("go"))
        world.run(devices["job"].begin())
        give_up_on(world, devices["warming"].report)
        for _ in range(2):  # the timer of the first fires during the second
            give_up_on(world, devices["x"].answer, 59)
            world.skip(s=59 * 60)
        assert problems(world) == []
        world.skip(s=HOUR_S + 180)
        names = ["actor", "command", "command", "job", "start"]
        assert sorted(EVENTS) == sorted(f"{n} {end}" for n in names for end in ("began", "ended"))
        assert world.failures == []
