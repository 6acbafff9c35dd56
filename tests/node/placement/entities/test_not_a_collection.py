"""`in` and loops on a handle of entities name their remedy."""

import pytest

from bench.harness.ports import free_port
from node import BlockingClient, Entity, query
from node.testkit import World


class Shelf(Entity[int], name="listed-shelf"):
    @query
    def is_there(self) -> bool:
        return self.exists


def assert_explained(entities):
    with pytest.raises(TypeError, match=r"listed-shelf.*self\.exists.*\.ids\(\)"):
        _ = "x" in entities
    for loop in (list, aiter):
        with pytest.raises(TypeError, match=r"listed-shelf.*not iterable.*\.ids\(\)"):
            loop(entities)


def test_on_a_member_and_in_a_client():
    with World(1, "a", setup=[Shelf]) as world:
        system, client = world.until_all_up().system("a"), world.client("web")
        assert_explained(system.entities(Shelf))
        assert_explained(system.entities(Shelf)._entities)
        assert_explained(client.entities(Shelf))
        assert_explained(client.entities("listed-shelf"))
        assert not world.run(system.entities(Shelf)["x"].is_there())


@pytest.mark.parametrize("kind", [Shelf, "listed-shelf"])
def test_in_a_blocking_client(kind):
    assert_explained(BlockingClient(seeds=[f"127.0.0.1:{free_port()}"]).entities(kind))
