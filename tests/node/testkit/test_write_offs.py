"""Every `World` checks that a member that has been written off has no contact."""

from __future__ import annotations

import pytest

from gossip.events import MembersDowned
from gossip.membership import Cause
from node import Actor, Settings
from node.testkit import CheckFailedError, World
from node.testkit.campaigns.partition import run_partition
from node.testkit.campaigns.sabotage import sabotage
from tests.support.marks import slow_after_first

VIOLATION = "a has contact although . has written it off"


class Idle(Actor):
    """Records no step, so only the world's own check can notice a fault."""


def host(system):
    system.cluster.singleton.start(type_name="idle", actor=Idle)


def cluster(protection="downing", **options):
    world = World(1, "a b c", settings=Settings(protection=protection), setup=host, **options)
    world.until_all_up()
    world.run_for(s=2)
    return world


def write_off_without_a_vote(world, cause):
    """Member b marks the host as down, while c still grants it contact."""
    event = MembersDowned((world["a"].view.self_id,), cause)
    world["b"].call(world.system("b")._node.feed, event)
    world.run_for(s=1)


def test_isolated_member_that_keeps_contact_is_found():
    with sabotage("no-contact"), cluster() as world:
        world.cut("a")
        with pytest.raises(CheckFailedError, match=VIOLATION):
            world.run_for(s=15)


@pytest.mark.parametrize("cause", [Cause.DOWNED, Cause.ORDERED, Cause.CRASHED, Cause.LEFT])
def test_no_cause_excuses_a_member_that_still_hosts(cause):
    with cluster() as world, pytest.raises(CheckFailedError, match=VIOLATION):
        write_off_without_a_vote(world, cause)


def test_member_that_is_up_must_not_be_dropped_as_a_joiner_by_one_with_contact():
    """On one host, every member keeps contact."""
    with cluster(one_host=True) as world, pytest.raises(CheckFailedError, match=VIOLATION):
        write_off_without_a_vote(world, Cause.NEVER_UP)


def test_paused_member_is_checked_too():
    with cluster() as world:
        world.pause("a", s=10)
        with pytest.raises(CheckFailedError, match=VIOLATION):
            write_off_without_a_vote(world, Cause.DOWNED)


@pytest.mark.parametrize("how", ["leaves", "is ordered down", "is lost"])
def test_host_that_has_stopped_may_keep_its_grants(how):
    with cluster() as world:
        node = world["a"].view.self_id
        if how == "leaves":
            world.leave("a")
        elif how == "is ordered down":
            world.run(world.system("b").cluster.down(node.address), node="b")
        else:
            world.crash("a", silent=True)
        world.run_until(lambda: node in world["b"].view.gone)


def test_level_none_is_not_checked():
    with cluster("none") as world:
        world.pause("a", s=10)
        write_off_without_a_vote(world, Cause.ORDERED)
        assert world["a"].view.self_id in world["b"].view.gone


@pytest.mark.parametrize("fault", slow_after_first(["drift", "jump"]))
def test_clocks_that_downing_does_not_tolerate_are_excused(fault):
    with cluster() as world:
        node = world["a"].view.self_id
        world.cut("a")
        if fault == "drift":
            world.drift_clock("a", rate=0.1)
        else:
            world.pause("a", s=10)
            world.jump_clock("b c", s=5)
            write_off_without_a_vote(world, Cause.DOWNED)
        world.run_until(lambda: node in world["b"].view.gone)
        assert world.system("a").cluster.why_not_acting == ""


@pytest.mark.slow
def test_campaign_reports_the_violation_and_continues():
    with sabotage("no-contact"):
        first, *others = run_partition(9, Settings(downing="keep-majority")).violations
    assert "has written it off" in first
    assert any("two instances overlapped" in each for each in others)
