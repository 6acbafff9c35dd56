"""A cluster has stopped when all members in the last views of its exited members have exited."""

from __future__ import annotations

import pytest

from node.control.crash_guard import last_views
from node.testkit import CheckFailedError, WorldError
from tests.scenarios.downing.restarts import SharedGuards, play
from tests.support.marks import slow_after_first, slow_after_first_row

QUICK_S = 1.0


@pytest.mark.parametrize(
    ("guard", "count", "gap_s"),
    slow_after_first_row(
        [
            ("default", 3, 0.0),
            ("default", 3, 0.001),
            ("default", 3, 1.0),
            ("default", 1, 0.0),
            ("restart", 3, 0.0),
            ("restart", 3, 1.0),
            ("sidecar", 4, 0.0),
            ("sidecar", 3, 0.05),
        ]
    ),
)
def test_killed_cluster_starts_again_at_once(guard, count, gap_s):
    """Covers I-2001."""
    with SharedGuards(count=count, guard=guard) as world:
        killed = world.running
        for node in killed:
            world.crash(node)
            if gap_s:
                world.run_for(s=gap_s)
        world.start(killed)
        world.until_acting(within_s=QUICK_S)


def test_default_directory_leaves_a_singletons_lease_to_expire():
    """Covers I-2002."""
    with SharedGuards(count=1, protection="downing+lease") as world:
        world.restart("a")
        world.run_until(lambda: world.stopped and world["a"].view, within_s=QUICK_S)
        with pytest.raises(WorldError, match="did not hold"):
            world.until_acting(within_s=world.settings.lease_ttl_s / 2)
        world.until_acting(within_s=world.settings.lease_ttl_s)


def kill_all_but_an_unrecorded_member(world):
    """Only the views of a and b name c, which is paused."""
    world.join_unrecorded("c")
    world.until_all_up()
    world.run_for(s=1.0)
    world.pause("c", s=1.5)
    world.crash("a b")
    world.lease_store.cut_off.clear()
    world.start("d")
    world.run_for(s=10.0)


def test_paused_member_that_the_record_lacks_keeps_its_cluster():
    """Covers I-2000."""
    with SharedGuards(count=2) as world:
        kill_all_but_an_unrecorded_member(world)
        assert not world.stopped
        world.until_acting(within_s=45.0)


@pytest.mark.slow
def test_the_check_finds_a_guard_that_ignores_the_views(monkeypatch):
    monkeypatch.setattr(last_views, "_naming_others", lambda known: set())
    with SharedGuards(count=2) as world, pytest.raises(CheckFailedError, match="c has contact"):
        kill_all_but_an_unrecorded_member(world)


@pytest.mark.parametrize("downing", slow_after_first(["keep-majority", "witness-majority"]))
def test_member_that_may_have_been_downed_keeps_naming_the_crashed(downing):
    """Covers I-2000. Its view has shrunk to itself, while a successor of the others runs."""
    with SharedGuards(count=3, downing=downing) as world:
        files = world._guard_directories["c"].files
        (reporter,) = (file._reporter for file in files if file._node.name == "c")
        winners = {world[name].view.self_id.uid for name in "ab"}
        world.pause("c", s=12.0)
        world.run_until(lambda: len(world["a"].view.members) == 2, within_s=11.0)
        world.start("d")
        world.run_for(s=1.0)
        world.crash("a b")
        world.run_until(lambda: not world["c"].running or not reporter.report.peers)
        assert reporter.report.peers == ()
        assert winners.intersection(reporter.report.known)


@pytest.mark.slow
@pytest.mark.parametrize("part", range(2))
def test_campaign(part, how_many):
    """Covers I-2000."""
    seeds = range(part, how_many(short=16, long=600), 2)
    assert sum(map(play, seeds)) > 0


@pytest.mark.slow
def test_campaign_finds_a_guard_that_ignores_the_views(monkeypatch):
    monkeypatch.setattr(last_views, "_naming_others", lambda known: set())
    with pytest.raises(CheckFailedError, match="marked its cluster as stopped"):
        sum(map(play, range(60)))
