"""A world simulates the stores that `remember=` URLs name."""

import pytest

from node import Actor, Ask, message, on
from node.testkit import World


@message("world_entity_stores.ping")
class Ping(Ask[str]):
    pass


class Entity(Actor):
    def __init__(self, entity_id, node, starts):
        self.node = node
        starts.append(node)

    @on(Ping)
    def ping(self, msg):
        return self.node


@pytest.mark.parametrize(
    "url", ["sqlite:entities.db", "postgresql://app@127.0.0.1:1/app", "etcd://127.0.0.1:1/app"]
)
def test_remembered_entity_restarts_on_another_node(url, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    regions, starts = {}, []

    def setup(system):
        node = system.settings.name
        regions[node] = system.cluster.sharding.start(
            type_name="e", actor=Entity, args=(node, starts), shard_count=1, remember=url
        )

    with World(seed=1, nodes="a b c", setup=setup) as world:
        world.until_all_up()
        host = world.run(regions["c"]["x"].ask(Ping()), node="c")
        assert world.run(world.entity_store_at(url).load("e", 0)) == {"x"}
        world.leave(host)
        world.run_until(lambda: len(starts) == 2, within_s=30)
        assert starts[0] == host != starts[1]
    with World(seed=1) as other:
        assert other.run(other.entity_store_at(url).load("e", 0)) == set()
    assert list(tmp_path.iterdir()) == []
