"""Members without a common protocol form no cluster. Only the announced versions differ."""

import pytest

from node import Settings
from node.network.transport.wire import DATA_VERSION_MIN
from node.testkit import World


class Mixed(World):
    def settings_of(self, where):
        if self[where].name == "older":
            self[where].transport.versions = (1, DATA_VERSION_MIN - 1)
        return super().settings_of(where)


@pytest.mark.parametrize("level", ["none", "downing"])
@pytest.mark.parametrize("nodes", ["current older", "older current"])
def test_a_joiner_without_a_common_protocol_exits(level, nodes):
    seed, joiner = nodes.split()
    with Mixed(1, nodes, settings=Settings(protection=level), seeds=seed, absent=joiner) as world:
        world.until_all_up().start(joiner)
        world.run_until(lambda: world[joiner].ended is not None, within_s=3)
        assert world[joiner].ended.exit_code == 3
        assert "upgrade the older side" in world[joiner].ended.reason
        assert len(world[seed].view.members) == 1
