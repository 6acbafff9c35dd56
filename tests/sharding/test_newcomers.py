"""Which members are on probation after newcomers have died."""

import pytest

from gossip.effects import PeerMessage
from gossip.membership import Cause, Status
from sharding.coordinator import CoordinatorMachine
from sharding.events import Lead
from sharding.messages import Report
from sharding.newcomers import FORGET_S, YOUNG_S, Newcomers
from sharding.settings import ShardingSettings
from tests.sharding.worlds import TYPE, A, C, D, member, view


def after(lived_s, cause=Cause.DOWNED, arrived_at=100.0):
    newcomers = Newcomers()
    newcomers.view_changed(view("a b"), 0.0)
    newcomers.view_changed(view("a b c"), arrived_at)
    newcomers.view_changed(view("a b", gone={C: cause}), arrived_at + lived_s)
    return newcomers


@pytest.mark.parametrize(("lived_s", "probation_s"), [(1, 30), (50, 100)])
def test_the_next_member_must_outlive_the_dead_one_and_then_ends_the_probation(
    lived_s, probation_s
):
    newcomers = after(lived_s)
    newcomers.view_changed(view("a b d"), 450.0)
    assert newcomers.on_probation(449.0 + probation_s) == {D}
    newcomers.view_changed(view("a b d e"), 450.0 + probation_s)
    assert not newcomers.on_probation(450.0 + probation_s)


@pytest.mark.parametrize(
    ("history", "now"),
    [
        ((1, Cause.LEFT), 102.0),
        ((YOUNG_S,), 300.0),
        ((10, Cause.CRASHED, 1.0), 12.0),
        ((1,), 101.0 + FORGET_S),
    ],
    ids=["it left", "it was old", "it formed the cluster", "long ago"],
)
def test_other_departures_delay_no_member(history, now):
    newcomers = after(*history)
    newcomers.view_changed(view("a b d"), now)
    assert not newcomers.on_probation(now)


@pytest.mark.parametrize(("status", "expected"), [(Status.DOWN, {D}), (Status.LEAVING, set())])
def test_a_member_that_came_before_the_death_was_known_is_on_probation(status, expected):
    newcomers = Newcomers()
    newcomers.view_changed(view("a"), 0.0)
    newcomers.view_changed(view("a c d"), 10.0)
    newcomers.view_changed(view([member("a"), member("c", status=status), member("d")]), 15.0)
    assert newcomers.on_probation(15.0) == expected


@pytest.mark.parametrize(("hosts", "expected"), [({A, D}, A), ({D}, D)])
def test_shards_go_to_a_member_on_probation_only_if_no_other_hosts(hosts, expected):
    settings = ShardingSettings(shard_count=4, eager=True)
    machine = CoordinatorMachine(TYPE, A, settings, lambda: True)
    machine.handle(view("a"), 0.0)
    machine.handle(view("a c"), 10.0)
    machine.handle(view("a d", gone={C: Cause.CRASHED}), 15.0)
    machine.handle(Lead(TYPE, 0), 15.0)
    for node in (A, D):
        report = Report(TYPE, machine.term, 4, hosts=node in hosts, is_region=True)
        machine.handle(PeerMessage(node, report), 15.0)
    assert [home for _, home in machine.shards().values()] == [expected] * 4
