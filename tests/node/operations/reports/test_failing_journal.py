"""`/problems` names a journal that has failed for 30 s, but not a short outage."""

import asyncio

import pytest

from node import Settings, Singleton, command
from node.journal.errors import JournalError
from node.journal.store import REQUEST_TIMEOUT_S
from node.testkit import World
from tests.support.member_routes import get, readiness

pytestmark = [pytest.mark.slow, pytest.mark.core]


class Clock(Singleton[int], name="failing_journal.clock"):
    def pre_start(self) -> None:
        self.reminders.every("tick", 1, self.tick.message())

    @command
    def tick(self) -> None:
        self.state += 1


@pytest.fixture
def world():
    with World(1, "a b c", settings=Settings(store="sqlite:store.db"), setup=[Clock]) as made:
        made.until_all_up().run_for(s=10)
        yield made


def inject(world, fault, is_on, nodes="abc"):
    for node in nodes:
        setattr(world.journal_faults(node), fault, is_on)


def problems(world):
    return get(world, "c", "/problems")["problems"]


def journal_problems(world):
    return [row for row in problems(world) if row["kind"] == "journal"]


@pytest.mark.parametrize(("fault", "error"), [("full", "no space"), ("unavailable", "unavail")])
def test_a_failing_journal_is_listed_until_its_repair(world, fault, error):
    inject(world, fault, True)
    world.run_for(s=25)
    assert problems(world) == []
    for _ in range(10):
        world.run_for(s=10)
        (row,) = journal_problems(world)
        assert error in row["explain"]
    assert readiness(world).startswith("failed")
    inject(world, fault, False)
    world.run_for(s=5)
    assert journal_problems(world) == []
    world.run_for(s=55)
    assert problems(world) == []


def test_only_the_member_that_cannot_reach_the_journal_is_named(world):
    inject(world, "unavailable", True, "b")
    world.run_for(s=35)
    assert [row["names"] for row in journal_problems(world)] == [[world["b"].address]]


def test_the_wait_for_a_silent_journal_counts(world, monkeypatch):
    async def time_out(*_args, **_kwargs):
        await asyncio.sleep(REQUEST_TIMEOUT_S)
        raise JournalError("no reply")

    client = world.system("b").reporter.sources.persistence().client
    for poll in ("due", "identity"):
        monkeypatch.setattr(client.journal, poll, time_out)
    world.run_for(s=35)
    assert [row["names"] for row in journal_problems(world)] == [[world["b"].address]]


def test_short_outages_are_no_problem_and_do_not_add_up(world):
    for second in range(0, 130, 5):
        inject(world, "unavailable", second % 30 < 10)
        world.run_for(s=5)
        assert problems(world) == []
        assert all(node.system.ready()[0] for node in world.running)


def test_a_request_that_is_given_up_in_an_outage_leaves_no_problem(world):
    client = world.system("b").reporter.sources.persistence().client
    inject(world, "unavailable", True)
    task = world["b"].call(asyncio.ensure_future, client.insist("once", client.journal.identity))
    world.run_for(s=2)
    world["b"].call(task.cancel)
    inject(world, "unavailable", False)
    world.run_for(s=60)
    assert problems(world) == []
