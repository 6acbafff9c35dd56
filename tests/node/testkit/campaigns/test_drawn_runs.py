"""The campaigns of `tenure simulate`, where each seed also draws its strategy and timings."""

import random
from dataclasses import replace

import pytest

from node.testkit.campaigns.feeds import FeedsWorld
from node.testkit.campaigns.partition import DOWN_AFTER_S, PartitionWorld
from node.testkit.campaigns.persistence import PersistentWorld
from node.testkit.campaigns.sharded import ShardedWorld
from tests.support.drawn_settings import STORE_URL, draw_for_process, draw_settings
from tests.support.marks import seeds


def play(campaign, seed, sizes):
    """Return the violations of one run. pytest shows its settings if there are any."""

    class Drawn(campaign):
        def settings_of(self, where):
            own = draw_for_process(super().settings_of(where), seed, self[where])
            return replace(own, hand_over_timeout_s=settings.hand_over_timeout_s)  # else fixed

        def wait(self, least_s=8.0, most_s=45.0):
            super().wait(least_s * scale, most_s * scale)

    dice = random.Random(f"drawn run {seed}")
    settings = replace(draw_settings(seed), protection="downing")  # the run adds any leases
    scale = settings.down_after_s / DOWN_AFTER_S  # so faults end both before and after a decision
    if dice.random() < 0.3:
        settings = replace(settings, discovery="lease", lease=STORE_URL)
    is_leased = dice.random() < 0.3
    with Drawn(seed, settings, dice.choice(sizes), leased=is_leased) as world:
        print(world.told.kind, f"{is_leased=}", settings)  # noqa: T201
        return world.run_scenario().violations


@pytest.mark.parametrize("seed", seeds(ci=27, test_all=108, long=900))
def test_singleton(seed):
    assert play(PartitionWorld, seed, [3, 4, 5]) == []


@pytest.mark.parametrize("seed", seeds(ci=4, test_all=18, long=90))
def test_sharding(seed):
    assert play(ShardedWorld, seed, [3, 4]) == []


@pytest.mark.parametrize("seed", seeds(ci=2, test_all=5, long=45))
@pytest.mark.parametrize("campaign", [PersistentWorld, FeedsWorld])
def test_stored_data(campaign, seed):
    assert play(campaign, seed, [3]) == []
