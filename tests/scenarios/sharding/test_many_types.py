"""The work that a database outage causes grows no faster than the number of entity types.

A member with little CPU otherwise falls behind, and its late requests cause more work still.
`python -m bench recovery` measures that on real processes.
"""

import functools
import sys

import pytest

from node import Entity, command
from node.control.core import STORE_STATUS_INTERVAL_S
from sharding.coordinator import CoordinatorMachine
from sharding.region import RegionMachine
from singleton.election import hosted
from tests.scenarios.days.fleet import Fleet

pytestmark = pytest.mark.slow

COUNTED = ("sharding.", "singleton.", "node.control.")


@functools.cache
def counter_type(number):
    class Counter(Entity[int], name=f"one-of-many-{number}", shard_count=6):
        @command
        def add(self) -> None:
            self.state += 1

    return Counter


def fleet(types):
    def setup(system):
        for number in range(types):
            system.host(counter_type(number))

    return Fleet(1, setup)


def settle(world):
    world.until_all_up(within_s=60)
    world.run_for(s=6)


def coordinators(world):
    cores = (node.system._node.core for node in world.running)
    return sum(machine.has_instance for core in cores for machine in core.singletons.values())


def lines_of_an_outage(types):
    lines = 0

    def count(frame, event, argument):
        nonlocal lines
        lines += 1
        return count

    def trace(frame, event, argument):
        return count if frame.f_globals.get("__name__", "").startswith(COUNTED) else None

    with fleet(types) as world:
        settle(world)
        before = sys.gettrace()
        sys.settrace(trace)
        try:
            world.lose_database(s=16)
            assert coordinators(world) == 0
            world.run_for(s=10)
        finally:
            sys.settrace(before)
        assert coordinators(world) == types
    return lines


def test_the_work_of_an_outage_is_bounded_per_type():
    few, many = lines_of_an_outage(3), lines_of_an_outage(12)
    assert many <= 4 * few
    assert many <= 12 * 70_000


def test_the_status_of_the_store_forms_few_views_and_none_for_shards(monkeypatch):
    with fleet(12) as world:
        settle(world)
        seen = []
        for machine in (RegionMachine, CoordinatorMachine):
            monkeypatch.setattr(machine, "_on_view", lambda self, view, now: seen.append(view))
        node = world.system(world.by_age()[0])._node
        leases = node.singleton_leases.leases

        def record():
            return node.view().by_id[node.view().self_id]

        def follow(*, answers):
            world.lease_store.down = not answers
            world.run_until(lambda: all(it.store_answers is answers for it in leases.values()))
            world.run_for(s=1.1 * STORE_STATUS_INTERVAL_S)
            assert {hosted(record(), name).reaches_store for name in leases} == {answers}

        version = record().record_version
        follow(answers=False)
        assert record().record_version - version <= 4
        follow(answers=True)
        assert not seen
