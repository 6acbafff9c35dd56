"""A removed process returns after the cluster has pruned its tombstone.

It must exit instead of rejoining, whatever its status was and whichever members are left.
"""

from __future__ import annotations

import dataclasses

import pytest

from gossip.membership import Status
from node import Settings
from tests.scenarios.downing.partitions import Downing
from tests.support.marks import slow_after_first

DAY_S = 86_400.0
AWAY_S = 60.0  # longer than any scenario needs
LEVELS = ["keep-majority", "none"]


class FewTombstones(Settings):
    def gossip(self):
        return dataclasses.replace(super().gossip(), tombstones_max=1)


class Absence(Downing):
    def __init__(self, nodes, strategy="keep-majority", **world):
        super().__init__(nodes, strategy, into_cut="lost", **world)

    def send_away(self, name, *, paused=True):
        self.away = self[name].view.self_id
        self.back_at = self.now + AWAY_S
        self.cut(name, severed=True)
        if paused:
            self.pause(name, s=AWAY_S)

    def until_removed(self, by):
        if self.settings.strategy() is None:
            self.run_until(lambda: self.away in self[by].view.unreachable)
            self.run(self.system(by).cluster.down(self.away.address), node=by)
        self.run_until(lambda: self.away in self[by].view.gone)
        self.run_for(s=2)

    def until_pruned(self, by):
        self.run_until(lambda: self.away not in self[by].view.gone)
        self.run_for(s=2)

    def let_a_day_pass(self, names):
        self.jump_clock(names, s=DAY_S)
        self.until_pruned(names.split()[0])

    def replace(self, old, new):
        for name in new.split():
            self.join(name)
        for name in old.split():
            self.leave(name)
        self.run_for(s=2)

    def check_exits(self, name, *, living):
        """Bring it back. No view lists it again, and the successor's instance stays."""
        self.run_until(lambda: set(self.hosts) - {name})
        (successor,) = (each for each in self.log.running() if each.node != name)
        self.run_for(s=self.back_at - self.now - 1)

        def check_unlisted():
            views = [self[other].view for other in living.split()]
            assert not any(self.away in view.by_id for view in views)

        self.timeline.watchers.append(check_unlisted)
        self.heal_all()
        self.until_gone(name, within_s=30)
        self.run_for(s=5)
        assert self.living == living
        assert self.log.running() == [successor]
        if self.settings.strategy() is not None:  # level none has no gate
            steps = (step for step in self.log.steps if step.node == name and step.kind != "stop")
            assert all(step.at_s < self.back_at for step in steps)
        return self[name].ended


@pytest.mark.parametrize("strategy", LEVELS)
def test_paused_host_exits_after_a_day(strategy):
    with Absence("a b c", strategy) as world:
        assert world.ready() == "a"
        world.send_away("a")
        world.until_removed(by="b")
        world.let_a_day_pass("b c")
        ended = world.check_exits("a", living="b c")
        assert ended.exit_code == 12
        assert "does not know this member" in ended.reason


@pytest.mark.parametrize("strategy", slow_after_first(LEVELS))
def test_paused_host_exits_after_many_other_removals(strategy):
    with Absence("a b c d", strategy, absent="d", settings=FewTombstones()) as world:
        assert world.ready() == "a"
        world.send_away("a")
        world.until_removed(by="b")
        world.replace(old="d", new="d")
        world.until_pruned(by="b")
        assert world.check_exits("a", living="b c").exit_code == 12


def test_isolated_host_exits_when_a_partition_of_a_day_heals():
    """Under a strategy it would have exited during the partition."""
    with Absence("a b c", "none") as world:
        assert world.ready() == "a"
        world.send_away("a", paused=False)
        world.until_removed(by="b")
        world.let_a_day_pass("b c a")
        assert world.check_exits("a", living="b c").exit_code == 12


@pytest.mark.parametrize("seen_by", ["d", "a"], ids=["joining", "up without knowing it"])
def test_paused_joiner_exits_after_a_day(seen_by):
    with Absence("a b c d", absent="d") as world:
        world.ready()
        world.start("d")
        world.run_until(lambda: world["d"].view is not None)
        joiner = world["d"].view.self_id
        if seen_by == "a":
            world.run_until(
                lambda: any(m.name == "d" and m.counts for m in world["a"].view.members)
            )
        assert world["d"].view.by_id[joiner].status is Status.JOINING
        world.send_away("d")
        world.until_removed(by="a")
        world.let_a_day_pass("a b c")
        assert world.check_exits("d", living="a b c").exit_code == 12


def test_paused_weakly_up_member_exits_after_a_day():
    with Absence("a b c d", "none", absent="d") as world:
        world.ready()
        world.cut("c")
        world.run_for(s=5)
        world.start("d")
        world.run_for(s=10)
        view = world["d"].view
        assert view.by_id[view.self_id].status is Status.WEAKLY_UP
        world.send_away("d")
        world.heal("c", from_="a b")
        world.until_removed(by="a")
        world.let_a_day_pass("a b c")
        assert world.check_exits("d", living="a b c").exit_code == 12


def test_paused_leaver_exits_after_a_day():
    with Absence("a b c") as world:
        world.ready()
        view = world["c"].view
        world["c"].call(world["c"].loop.create_task, world.system("c").leave())
        world.run_until(lambda: world["c"].view.by_id[view.self_id].status is Status.LEAVING)
        world.send_away("c")
        world.until_removed(by="a")
        world.let_a_day_pass("a b")
        assert world.check_exits("c", living="a b").exit_code == 0


@pytest.mark.parametrize("is_pruned", [True, False], ids=["pruned", "remembered"])
@pytest.mark.parametrize(
    ("strategy", "paused"), [("keep-majority", True), ("none", True), ("none", False)]
)
def test_host_does_not_stop_the_one_member_that_has_replaced_all_others(
    strategy, paused, is_pruned
):
    """By size and age alone, the successor would have to stop."""
    with Absence("a b c d", strategy, seeds="a b", absent="d") as world:
        assert world.ready() == "a"
        world.send_away("a", paused=paused)
        world.until_removed(by="b")
        world.replace(old="b c", new="d")
        if is_pruned:
            world.let_a_day_pass("d")
        ended = world.check_exits("a", living="d")
        assert ended.exit_code == 12
        assert "removed" in ended.reason


@pytest.mark.parametrize("strategy", slow_after_first(LEVELS))
def test_paused_host_exits_after_the_cluster_was_restarted(strategy):
    with Absence("a b c", strategy, seeds="b c") as world:
        world.ready()
        world.replace(old="b", new="")
        world.replace(old="c", new="b")
        world.replace(old="", new="c")
        assert world.until_hosted() == "a"
        cluster_id = world["a"].view.cluster_id
        world.send_away("a")
        world.until_removed(by="b")
        world.restart("b c")
        world.run_until(lambda: set(world.hosts) - {"a"})
        world.run_for(s=5)
        assert world["b"].view.cluster_id != cluster_id
        assert "two clusters" in world.check_exits("a", living="b c").reason


@pytest.mark.slow
@pytest.mark.parametrize("away", ["e", "d e"])
def test_paused_members_are_not_ready_once_successors_have_their_peers_addresses(away):
    """The successors answer dials, drop all frames, and have no reason to contact them."""
    with Absence("a b c d e", seeds="a b") as world:
        world.ready()
        rest = [name for name in "abcde" if name not in away]
        for name in away.split():
            world.send_away(name)
        world.until_removed(by="a")
        for name in rest:
            world.replace(old=name, new="")
            world.replace(old="", new=name)
        world.let_a_day_pass(" ".join(rest))
        world.run_for(s=world.back_at - world.now - 1)
        world.heal_all()
        world.run_for(s=1)
        answers = []
        for _ in range(60):
            world.run_for(s=0.25)
            if world["e"].running:
                answers.append(world["e"].call(world.system("e").ready))
        assert world.living == " ".join(rest)
        assert not any("data port" in why for _, why in answers)
        # Two such members confirm each other, so they search only after their first suspicion.
        assert not any(is_ready for is_ready, _ in answers[5 if away == "e" else 16 :])
        assert any("were replaced while this member was paused" in why for _, why in answers)


def test_paused_member_stays_ready_if_its_peers_are_only_silent():
    with Absence("a b c d", "none") as world:
        world.ready()
        world.pause("d", s=2)
        world.pause("a b c", s=6)
        world.run_for(s=2)
        for _ in range(30):
            world.run_for(s=0.25)
            assert world["d"].call(world.system("d").ready)[0]
            assert not world["d"].view.unreachable


def test_pause_of_an_isolated_member_does_not_extend_its_later_suspicions():
    with Absence("a b c d", "none") as world:
        world.ready()
        world.send_away("d")
        world.crash("a b c", silent=True)
        world.run_for(s=AWAY_S)
        world.run_until(lambda: world["d"].view.suspects)
        suspects = world["d"].view.suspects
        suspicions = world.system("d").cluster._core.gossip._prober.suspicions
        assert suspicions.frame_came(world["d"].loop.time())
        world.run_until(lambda: suspects <= world["d"].view.unreachable, within_s=35)
