"""A pod that keeps dying takes shards from healthy members only once."""

import pytest

from tests.scenarios.persistence.tallies import Tallies

pytestmark = pytest.mark.slow


def live_and_die(world, pods, up_s=5, down_s=10, *, is_silent=True):
    """Return whether a pod has died with shards. A silent one returns at another address."""
    world.start(list(pods))
    world.run_for(s=up_s)
    had_shards = any(world.shards(pod) for pod in pods)
    world.crash(list(pods), silent=is_silent)
    world.run_for(s=down_s)
    for pod in pods if is_silent else ():
        world.change_address(pod)
        world[pod].state.save(())
    return had_shards


@pytest.mark.parametrize(
    ("level", "pods", "up_s", "down_s", "how"),
    [
        ("lease", "p", 5, 10, "lost"),
        ("lease", "p", 35, 2, "lost"),
        ("lease", "pq", 8, 10, "lost"),
        ("downing", "p", 8, 1, "killed"),
        ("none", "p", 5, 1, "supervised"),
    ],
)
def test_only_the_first_death_delays_calls(level, pods, up_s, down_s, how):
    with Tallies(level, spare=" ".join(pods), supervised=how == "supervised") as world:
        assert live_and_die(world, pods, up_s, down_s, is_silent=how == "lost")
        since = world.now - down_s + 12
        for _ in range(3):
            assert not live_and_die(world, pods, up_s, down_s, is_silent=how == "lost")
        assert world.longest_wait_s(since) < 1.5


def test_the_next_coordinator_knows_the_loop_and_a_fixed_pod_gets_its_share():
    with Tallies(spare="p") as world:
        live_and_die(world, "p")
        world.start("p")
        world.run_for(s=3)
        world.leave("a")
        world.run_for(s=15)
        assert not world.shards("p")
        states = [world[name].call(world.system(name).cluster.sharding.state) for name in "bc"]
        assert f"on probation after newcomers died: {world['p'].address}" in str(states)
        world.run_until(lambda: len(world.shards("p")) == 8, within_s=25)


def test_a_member_on_probation_takes_shards_that_no_other_can():
    with Tallies(spare="p") as world:
        live_and_die(world, "p")
        world.start("p")
        world.run_for(s=3)
        since = world.now
        for name in "bca":
            world[name].call(world.system(name).cluster.sharding.stop, type_name="placed-tally")
            world.run_for(s=1)
        assert len(world.shards("p")) == 24
        assert world.longest_wait_s(since) < 1.5


def test_an_operators_rebalance_ends_the_probation():
    with Tallies(spare="p") as world:
        live_and_die(world, "p")
        world.start("p")
        world.run_for(s=5)
        world["b"].call(world.system("b").cluster.sharding.rebalance, type_name="placed-tally")
        world.run_until(lambda: len(world.shards("p")) == 6, within_s=6)


def test_deploys_in_quick_succession_are_not_delayed():
    with Tallies() as world:
        for name in "bcbc":
            world.leave(name)
            world.start(name)
            world.run_for(s=4)
            assert world.shards(name)
