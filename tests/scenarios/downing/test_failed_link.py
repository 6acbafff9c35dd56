"""A single link fails between two members that all other members still reach."""

from __future__ import annotations

import itertools

import pytest

from downing.events import DowningDecided
from tests.scenarios.downing.links import check_downed, is_answered, ordered
from tests.scenarios.downing.partitions import FIVE
from tests.scenarios.downing.replaced import LEASE, DowningWithStore
from tests.support.marks import slow, slow_after_first

STRATEGIES = [
    "keep-majority",
    "static-quorum:quorum_size=3",
    "keep-oldest",
    "keep-referee:referee=10.0.0.2:25520",
    LEASE,
    "down-all",
]


@pytest.mark.slow
@pytest.mark.parametrize("strategy", slow_after_first(STRATEGIES))
def test_the_younger_end_is_downed_and_all_asks_succeed(strategy):
    with DowningWithStore(FIVE, strategy) as world:
        host = world.ready()
        youngest = world.younger(host)[-1]
        world.cut(host, from_=youngest)
        assert not is_answered(world, youngest)
        check_downed(world, youngest)
        assert len(world.log.instances) == 1


@pytest.mark.slow
@pytest.mark.parametrize("strategy", slow_after_first(["keep-majority", LEASE]))
@pytest.mark.parametrize(
    ("source", "target", "downed"),
    [
        ("b", "e", "e"),
        slow("e", "b", "e"),
        slow("c", "d", "d"),
        ("a", "b", "a"),
        slow("d", "a", "a"),
    ],
)
def test_link_that_fails_in_one_direction_downs_its_younger_end(strategy, source, target, downed):
    """b is the host. a is the leader and the youngest member."""
    with ordered("b c d e a", strategy) as world:
        world.cut(source, to=target)
        check_downed(world, downed)


def test_three_members_lose_only_one():
    with ordered("a b c") as world:
        world.cut("b", from_="c")
        check_downed(world, "c")


@pytest.mark.slow
def test_the_referee_is_kept_although_it_is_younger():
    with ordered(FIVE, "keep-referee:referee=10.0.0.5:25520") as world:
        world.cut("d", from_="e")
        check_downed(world, "d")


@pytest.mark.slow
def test_a_host_with_several_failed_links_is_downed_instead_of_its_peers():
    with DowningWithStore(FIVE) as world:
        host = world.ready()
        world.cut(host, from_=world.younger(host)[1:])
        check_downed(world, host)


@pytest.mark.slow
@pytest.mark.parametrize("strategy", slow_after_first(["keep-majority", LEASE]))
def test_a_restarted_end_is_downed_again_and_never_its_peer(strategy):
    with ordered(FIVE, strategy) as world:
        world.cut("a", from_="e")
        check_downed(world, "e")
        world.start("e")
        check_downed(world, "e")
        world.heal_all()
        world.start("e")
        world.check_recovers()
        assert world.living == FIVE


@pytest.mark.slow
def test_a_flapping_link_downs_no_member():
    with ordered(FIVE) as world:
        for cut_s, healed_s in itertools.product([1.0, 18.0], [1.5, 4.0]):
            world.cut("a", from_="e")
            world.run_for(s=cut_s)
            world.heal_all()
            world.run_for(s=healed_s)
        world.run_for(s=25)
        assert world.living == FIVE
        assert world.events_of(DowningDecided) == []
        assert is_answered(world, "e")


@pytest.mark.slow
def test_at_level_none_the_link_is_only_reported():
    with ordered(FIVE, "none") as world:
        world.cut("a", from_="e")
        world.run_for(s=60)
        assert world.living == FIVE
        assert not is_answered(world, "e")
        assert world["e"].call(world.system("e").cluster.state)["links"]
