"""A member runs beside those of the previous protocol, and says why it does not beside older ones.

The nodes differ only in the protocols that they announce. tests/compat has the real releases.
"""

import pytest

from gossip.membership import Status
from node import Settings
from node.testkit import World
from node.transport.wire import DATA_VERSION_MIN

VERSIONS = {"older": (1, DATA_VERSION_MIN - 1), "previous": (1, DATA_VERSION_MIN)}
ADVICE = "0.8 and then 0.9 and then 0.10 and then 0.11 and then 0.12 and then 0.13 on all members"

pytestmark = pytest.mark.parametrize("level", ["none", "downing"])


class Mixed(World):
    def __init__(self, level, nodes, seed):
        settings = Settings(protection=level)
        super().__init__(1, nodes, settings=settings, seeds=seed, absent=nodes.split()[-1])

    def settings_of(self, where):
        node = self[where]
        node.transport.versions = VERSIONS.get(node.name, node.transport.versions)
        return super().settings_of(where)


def advice_in(caplog):
    explained = [(each.msg, getattr(each, "explain", "")) for each in caplog.records]
    return [(text, explain.split()[0]) for text, explain in explained if ADVICE in explain]


def refusal_of(world, name):
    world.run_until(lambda: world[name].ended is not None, within_s=3)
    assert world[name].ended.exit_code == 3
    return world[name].ended.reason


@pytest.mark.parametrize("nodes", ["current older", "older current"])
def test_the_joiner_of_such_a_pair_exits_with_advice(level, nodes):
    seed, joiner = nodes.split()
    with Mixed(level, nodes, seed) as world:
        world.until_all_up().start(joiner)
        reason = refusal_of(world, joiner)
        assert f"{world['older'].address} runs a release before 0.8" in reason
        assert ADVICE in reason
        assert len(world[seed].view.members) == 1


def test_a_member_logs_a_joiner_that_keeps_restarting_once(level, caplog):
    with Mixed(level, "current older", "current") as world:
        world.until_all_up().start("older")
        for _ in range(3):
            refusal_of(world, "older")
            world.run_for(s=1)
            world.restart("older")
        assert advice_in(caplog) == [("refused a joiner of an old release", world["older"].address)]


def test_a_joiner_that_the_previous_release_admits_leaves_if_a_member_is_older(level):
    with Mixed(level, "previous older current", "previous") as world:
        world.until_all_up().start("current")
        assert f"{world['older'].address} runs a release before" in refusal_of(world, "current")
        world.run_for(s=3)
        for name in ("previous", "older"):
            assert [each.status for each in world[name].view.members] == [Status.UP] * 2


def test_an_older_joiner_that_the_previous_release_admits_is_reported(level, caplog):
    with Mixed(level, "previous current older", "previous") as world:
        world.until_all_up()
        assert advice_in(caplog) == []
        world.start("older")
        world.run_for(s=1)
        assert ("a member's release is too old", world["older"].address) in advice_in(caplog)
