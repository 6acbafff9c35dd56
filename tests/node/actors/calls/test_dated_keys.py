"""The receipts of automatic keys expire early, and no call counts twice for that."""

import asyncio

import pytest

from node import AskTimeoutError, DomainError, Entity, Settings, command, query
from node.testkit import World


class EmptyTillError(DomainError):
    pass


class Till(Entity[int], name="dated-till"):
    @command
    def add(self, cents: int) -> int:
        if self.state + cents < 0:
            raise EmptyTillError
        self.state += cents
        return self.state

    @query
    def total(self) -> int:
        return self.state


@pytest.fixture
def world():
    with World(1, "a", setup=Till) as world:
        yield world.until_all_up()


def till_of(world, where="web"):
    source = world.client(where) if where == "web" else world.system(where)
    world.run_for(s=2)
    return source.entities(Till)["x"]


def stored_keys(world):
    (head,) = world.run(world.journal.streams("tenure", "dated-till"))
    return world.run(world.journal.receipt_keys([head], 10_000))[0]


def set_journal_clock(world, ahead_s):
    world.journal._memory._clock = lambda: world.now + ahead_s


def commit_without_reply(world, call):
    """Return the task of a call whose reply is lost, and which cannot be repeated until a heal."""

    async def start():
        return asyncio.ensure_future(call)

    world.cut("a", to="web")
    task = world.run(start(), node="web")
    world.run_for(s=0.5)
    assert world.run(world.system("a").entities(Till)["x"].total()) == 1
    return task


@pytest.mark.parametrize("where", ["a", "web"])
def test_only_the_receipts_of_callers_keys_last_for_a_day(world, where):
    till = till_of(world, where)
    world.run(till.add(1), node=where)
    world.run(till.add.options(key="mine")(1), node=where)
    with pytest.raises(EmptyTillError):
        world.run(till.add(-9), node=where)
    world.skip(s=800)
    assert len(stored_keys(world)) == 3
    world.skip(s=400)
    assert stored_keys(world) == [b"mine"]
    assert world.run(till.add.options(key="mine")(1), node=where) == 2


@pytest.mark.slow
@pytest.mark.core
def test_a_call_with_a_long_timeout_is_recognized_for_all_of_it(world):
    task = commit_without_reply(world, till_of(world).add.options(timeout_s=2000)(1))
    world.pause("web", s=1300)
    world.run_for(s=1300)
    world.heal_all()
    world.run_until(task.done)
    assert task.result() == 1


def test_a_call_is_dated_when_it_is_awaited(world):
    call = till_of(world, "a").add(1)
    world.skip(s=3600)
    assert world.run(call) == 1
    world.skip(s=1200)
    assert not stored_keys(world)


@pytest.mark.slow
@pytest.mark.core
def test_a_copy_that_outlives_its_receipt_is_refused(world):
    task = commit_without_reply(world, till_of(world).add(1))
    world.run_for(s=15)  # which ends the connection that has the reply
    world.drift_clock("web", rate=0.001)  # as in a suspended machine
    world.run_for(s=1200)
    assert not stored_keys(world)
    world.drift_clock("web", rate=1)
    world.heal_all()
    world.run_until(task.done)
    with pytest.raises(AskTimeoutError, match="may have taken effect"):
        task.result()
    assert world.run(world.system("a").entities(Till)["x"].total()) == 1


def test_a_new_call_succeeds_although_its_callers_clock_has_stopped(world):
    client = world.client("web")
    world.skip(s=3600)
    world.run_for(s=2)
    client.runtime.journal_offset_s -= 3000
    assert world.run(client.entities(Till)["x"].add(1), node="web") == 1


@pytest.mark.slow
@pytest.mark.core
def test_a_jump_of_the_journals_clock_deletes_no_receipt_of_a_pending_call(world):
    world.skip(s=3600)
    task = commit_without_reply(world, till_of(world).add.options(timeout_s=300)(1))
    set_journal_clock(world, 7200)
    world.run_for(s=200)
    world.heal_all()
    world.run_until(task.done)
    assert task.result() == 1
    world.run_for(s=400)
    assert not stored_keys(world)


@pytest.mark.slow
@pytest.mark.parametrize("s", [-7200, 7200])
def test_the_callers_wall_clock_does_not_matter(world, s):
    till = till_of(world)
    world.jump_wall_clock("web", s=s)
    task = commit_without_reply(world, till.add(1))
    world.run_for(s=20)
    world.heal_all()
    world.run_until(task.done)
    assert task.result() == 1
    world.skip(s=1200)
    assert not stored_keys(world)


def test_receipts_stay_if_asks_never_expire():
    with World(1, "a", setup=Till, settings=Settings(keep_expired_asks=True)) as world:
        world.run(till_of(world.until_all_up()).add(1), node="web")
        world.skip(s=3600)
        assert stored_keys(world)


class CoveredTill(Till, name="dated-covered-till"):
    stand_in = True


@pytest.mark.slow
@pytest.mark.parametrize("cls", [Till, CoveredTill])
@pytest.mark.parametrize("s", [590, 7200])
def test_a_clients_calls_survive_a_failover_just_after_a_skip(cls, s):
    with World(1, "a b c", setup=cls) as world:
        client = world.until_all_up().client("web")
        tills = client.entities(cls)

        async def add_to_all():
            return await asyncio.gather(*(tills[str(number)].add(1) for number in range(9)))

        world.run(add_to_all(), node="web")
        world.skip(s=s)
        assert client.runtime.key_time_s() == pytest.approx(world.now, abs=1)
        world.after(0, lambda: world.crash("a", silent=cls is CoveredTill))
        assert world.run(add_to_all(), node="web") == [2] * 9
