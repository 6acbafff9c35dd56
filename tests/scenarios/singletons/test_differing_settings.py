"""Members whose settings differ during a deploy or a rollback always elect one host."""

import random

import pytest

from tests.scenarios.singletons.rollout import CHANGES, Rollout

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("change", ["longer ttl", "role"])
def test_last_host_is_killed_before_its_turn_and_returns_unchanged(change):
    with Rollout(change) as world:
        oldest, *others = world.by_age()
        for name in others:
            world.replace(name, is_changed=True)
        world.replace(oldest, is_changed=False, is_killed=True)
        world.check()


def test_misconfigured_member_is_passed_over_although_it_is_older():
    with Rollout("no lease") as world:
        oldest, wrong, right = world.by_age()
        world.replace(wrong, is_changed=True)
        world.replace(right, is_changed=False)
        world.crash(oldest, silent=True)
        world.run_for(s=10)
        world.check()
        assert world.host == right


def test_host_without_the_store_yields_to_members_with_another_ttl():
    with Rollout("longer ttl") as world:
        oldest, *others = world.by_age()
        for name in others:
            world.replace(name, is_changed=True)
        world.lease_store.cut_off.add(oldest)
        world.run_for(s=15)
        world.check()
        assert world.host == others[0]


def test_preferences_leave_the_records_when_the_deploy_ends():
    with Rollout("longer ttl") as world:
        shown = []
        for name in world.by_age():
            world.replace(name, is_changed=True)
            shown.append(any("prefers:" in "".join(m.types) for m in world[name].view.members))
        assert shown == [True, True, False]


@pytest.mark.parametrize("change", CHANGES)
def test_any_order_of_restarts_leaves_one_host(change, how_many):
    for seed in range(how_many(short=1, long=12)):
        rng = random.Random(f"{change} {seed}")
        with Rollout(change, seed, rng.choice([3, 3, 4])) as world:
            world.until_all_up().check()
            for _ in range(how_many(short=4, long=8)):
                world.replace_one(rng)
                world.check()
