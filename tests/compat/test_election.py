"""The latest release's election runs beside this one, in the simulator, while settings differ."""

import dataclasses
import importlib.util
import random
import sys

import pytest

from singleton.machine import SingletonMachine
from tests.compat import release
from tests.scenarios.singletons.rollout import PRODUCTION, Rollout

pytestmark = pytest.mark.slow
MODULES = ("election", "candidates", "preference", "hand_over", "lease_tracker", "machine")


@pytest.fixture(scope="module")
def released_machine(tmp_path_factory):
    """The release's own manager, with this tree's events, effects and messages."""
    source = release.extract(tmp_path_factory.mktemp("release"), release.LATEST) / "singleton"
    with pytest.MonkeyPatch.context() as patch:
        for name in MODULES:
            spec = importlib.util.spec_from_file_location(
                f"singleton.{name}", source / f"{name}.py"
            )
            module = importlib.util.module_from_spec(spec)
            patch.setitem(sys.modules, spec.name, module)
            spec.loader.exec_module(module)
    return module.SingletonMachine


@pytest.fixture
def mixed(released_machine, monkeypatch):
    """Build a `Rollout` whose processes start with that release if `is_old(world, name)`."""

    def build(is_old, *arguments, **options):
        world = Rollout(*arguments, **options)

        def manager(*given):
            is_released = is_old(world, world.here().name)
            return (released_machine if is_released else SingletonMachine)(*given)

        monkeypatch.setattr("node.control.core.SingletonMachine", manager)
        return world

    return build


def upgrade(world, name):
    return name not in world.changed


def rollback(world, name):
    return name in world.changed


@pytest.mark.parametrize("is_old", [upgrade, rollback])
def test_last_host_is_killed_before_its_turn_and_returns_unchanged(mixed, is_old):
    with mixed(is_old, "longer ttl") as world:
        oldest, *others = world.by_age()
        for name in others:
            world.replace(name, is_changed=True)
        world.replace(oldest, is_changed=False, is_killed=True)
        world.check()


@pytest.mark.parametrize("is_old", [upgrade, rollback])
def test_member_without_the_lease_does_not_start_beside_an_isolated_holder(mixed, is_old):
    settings = dataclasses.replace(PRODUCTION, protection=None, downing="none")
    with mixed(is_old, "lease store", settings=settings) as world:
        holder, unleased, leased = world.by_age()
        for name in (holder, unleased, leased):
            world.replace(name, is_changed=True)
        world.replace(unleased, is_changed=False)
        world.replace(leased, is_changed=True)
        world.cut(holder)
        world.run_for(s=45)
        assert world.host == holder


@pytest.mark.parametrize("is_old", [upgrade, rollback])
@pytest.mark.parametrize("change", ["longer ttl", "role", "no lease"])
def test_any_order_of_restarts_leaves_one_host(mixed, is_old, change, how_many):
    for seed in range(how_many(short=1, long=12)):
        rng = random.Random(f"{change} {seed}")
        with mixed(is_old, change, seed, rng.choice([3, 3, 4])) as world:
            world.until_all_up().check()
            for _ in range(8):
                world.replace_one(rng)
                world.check()
