"""A client outlives all the members that it was given as seeds."""

import pytest

from node import AskTimeoutError, Entity, command
from node.testkit import World
from tests.support.marks import slow_after_first


class Tally(Entity[int], name="client-addresses.tally", shard_count=4):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


def connect(world):
    """Return an entity of a client that knows only a and b."""
    client = world.until_all_up().client("web", seeds=[world[name].address for name in "ab"])
    tally = client.entities(Tally)["x"]
    assert world.run(tally.add(), node="web") == 1
    return tally


@pytest.mark.parametrize("seed", slow_after_first(range(1, 4)))
def test_members_that_leave_name_the_one_that_has_just_joined(seed):
    with World(seed, "a b c", absent="c", setup=[Tally]) as world:
        tally = connect(world)
        world.start("c")
        world.until_all_up(agreed=False)
        for name in "ab":
            world[name].call(world[name].loop.create_task, world.system(name).leave())
        world.run_until(lambda: not (world["a"].running or world["b"].running))
        assert world.run(tally.add(), node="web") == 2


def test_a_client_that_knows_no_live_member_names_the_addresses_that_it_tries():
    with World(1, "a b", setup=[Tally]) as world:
        tally = connect(world)
        for name in "ab":
            world.leave(name)
        with pytest.raises(AskTimeoutError, match="not sent") as failure:
            world.run(tally.add(), node="web")
        assert all(world[name].address in str(failure.value) for name in "ab")
