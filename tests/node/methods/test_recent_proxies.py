"""A client keeps its recent proxies, which no caller can notice."""

import weakref

import pytest

from node import DeadActorError, Entity, command
from node.methods import proxies
from node.testkit import World


class Tally(Entity[int], name="recent-tally"):
    @command
    def add(self, count: int) -> int:
        self.state += count
        return self.state


@pytest.fixture
def world():
    with World(1, "a", setup=Tally) as started:
        yield started.until_all_up()


def test_a_handle_works_again_after_its_client_is_reopened(world):
    client = world.client("web")
    tallies = client.entities(Tally)
    assert world.run(tallies["x"].add(1), node="web") == 1

    world.run(client.close(), node="web")
    with pytest.raises(DeadActorError, match="closed"):
        world.run(tallies["x"].add(1), node="web")

    world.run(client.open(), node="web")
    assert world.run(tallies["x"].add(1), node="web") == 2


def test_the_options_of_one_call_do_not_reach_the_next(world):
    tallies = world.client("web").entities(Tally)
    world.run(tallies["x"].add.options(key="once")(1), node="web")
    assert world.run(tallies["x"].add(1), node="web") == 2


def test_old_proxies_are_freed(world, monkeypatch):
    monkeypatch.setattr(proxies, "RECENT_MAX", 3)
    tallies = world.client("web").entities(Tally)
    made = [weakref.ref(tallies[str(number)]) for number in range(10)]
    assert 0 < sum(each() is not None for each in made) <= 3


@pytest.mark.parametrize("entity_id", [["x"], 7, ""])
def test_an_invalid_id_is_explained(world, entity_id):
    with pytest.raises(ValueError, match="invalid entity id"):
        world.client("web").entities(Tally)[entity_id]
