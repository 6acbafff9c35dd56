"""The last wish decides, and a holder's cleanup ends before any clock allows a takeover."""

import itertools

import pytest

from lease.machine import State
from lease.settings import CLOCK_RATE_ERROR
from node import Actor, Settings
from node.testkit import World
from tests.lease.pieces import Desk


@pytest.mark.parametrize("wishes", [*itertools.product([True, False], repeat=3)], ids=str)
def test_the_last_wish_during_a_release_decides_what_follows_it(wishes):
    desk = Desk().hold()
    desk.unwant(1.0)
    for is_wanted in wishes:
        (desk.want if is_wanted else desk.unwant)(1.1)
    desk.written("8", 1.2)
    assert desk.machine.state is (State.ACQUIRING if wishes[-1] else State.IDLE)


@pytest.mark.parametrize(("downing", "ttl_s"), [("none", None), ("keep-majority", 3.0)])
def test_the_grace_period_of_a_leased_singleton_ends_before_a_fast_clock_takes_over(downing, ttl_s):
    graces_s, leases = [], []

    class Holder(Actor):
        def pre_start(self):
            graces_s.append(self.context.authority.grace_s)

    def setup(system):
        leases.append(system.lease("holder", ttl_s=ttl_s, store="sqlite:leases.db"))
        system.cluster.singleton.start(type_name="holder", actor=Holder, lease=leases[0])

    with World(seed=1, nodes="a", settings=Settings(downing=downing), setup=setup) as world:
        world.run_until(lambda: graces_s)
    settings = leases[0].settings
    ends_at = (settings.valid_s + graces_s[0]) / (1 - CLOCK_RATE_ERROR)
    assert settings.valid_s < ends_at <= settings.ttl_s / (1 + CLOCK_RATE_ERROR)
