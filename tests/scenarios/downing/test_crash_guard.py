"""Members on separate hosts with guard directories, judged by the steps of their singleton."""

from __future__ import annotations

import dataclasses
from itertools import pairwise

import pytest

from node.base.exit_codes import DOWNED_BY_STRATEGY
from node.control.crash_guard import rule
from node.settings.model import Settings
from tests.scenarios.subject import LedgerWorld
from tests.support.marks import slow_after_first, slow_after_first_row

STORE = "sqlite:leases.db"
TTL_S = 12.0
LEVELS = {
    "downing+lease": Settings(protection="downing+lease", lease=STORE, lease_ttl_s=TTL_S),
    "downing": Settings(protection="downing"),
    "none": Settings(protection="none"),
}
LEASED = LEVELS["downing+lease"]
EXPIRED_S = TTL_S * 2 / 3  # the holder renews after a third
LATE_S = 3.0  # longer than a grant lasts
MIXED = "mixed"  # a has `witness-majority`, and the others `lease-majority`


class Guarded(LedgerWorld):
    """A running cluster, in which a hosts the singleton and j has yet to join."""

    def __init__(self, settings, nodes="a b c", *, guard="sidecar", is_mixed=False):
        self.is_mixed = is_mixed
        super().__init__(1, f"{nodes} j", watch=False, settings=settings, absent="j")
        self._guarded_by = guard
        assert self.ready() == "a"
        self.run_for(s=3.0)

    def settings_of(self, where):
        settings = super().settings_of(where)
        if self.is_mixed and self[where].name == "a":
            return dataclasses.replace(settings, downing="witness-majority")
        return settings

    def kill_late(self, name, delay):
        """Kill a process whose lock ends `LATE_S` after its last step."""
        if delay == "stall":
            self.pause(name, s=60.0)
            self.run_for(s=LATE_S)
            self.crash(name)
        else:
            self.fork(name, s=LATE_S)
            self.crash(name)
            self.run_for(s=LATE_S)

    def fork(self, name, *, s):
        self._guard_directories[name].files[-1].forked_until = self.now + s

    def gap_s(self):
        """Run until the next instance has acted, and return the longest time without a step."""
        self.run_until(lambda: self.log.steps[-1].instance != self.log.steps[0].instance)
        self.run_for(s=0.3)
        assert self.log.overlaps() == []
        return max(later.at_s - earlier.at_s for earlier, later in pairwise(self.log.steps))

    def outcome(self):
        """Let downing finish, and return the members that run, and whether the singleton does."""
        self.run_for(s=15.0)
        assert self.log.overlaps() == []
        return [node.name for node in self.running], self.log.steps[-1].at_s > self.now - 0.5

    @property
    def has_reports(self):
        return any(node.system.counters()["exit-reports"] for node in self.running)


def under(strategy, nodes, **options):
    downing = "lease-majority" if strategy == MIXED else strategy
    settings = Settings(protection="downing", downing=downing, lease=STORE)
    return Guarded(settings, nodes, is_mixed=strategy == MIXED, **options)


# A kill


@pytest.mark.parametrize("level", LEVELS)
def test_sidecar_ends_the_gap_at_once(level):
    with Guarded(LEVELS[level]) as world:
        world.crash("a")
        assert world.gap_s() < 0.5


def test_sidecar_ends_the_gap_under_the_strategy_store():
    with Guarded(dataclasses.replace(LEASED, downing="store")) as world:
        world.crash("a")
        assert world.gap_s() < 0.5


def test_restart_releases_the_lease_and_reports_nothing():
    with Guarded(LEASED, guard="restart") as world:
        world.restart("a", after_s=0.2)
        assert world.gap_s() < EXPIRED_S
        assert not world.has_reports


def test_restart_of_the_only_member_waits_for_no_record():
    settings = dataclasses.replace(LEASED, discovery="lease")

    class Alone(Guarded):
        def settings_of(self, where):
            return dataclasses.replace(super().settings_of(where), seeds=())

    with Alone(settings, "a", guard="restart") as world:
        world.restart("a", after_s=0.2)
        assert world.gap_s() < EXPIRED_S / 2


# No proof


@pytest.mark.parametrize("fault", slow_after_first(["pause", "partition", "lost host", "fork"]))
def test_without_a_proof_the_lease_must_expire(fault):
    with Guarded(LEASED) as world:
        if fault == "pause":
            world.pause("a", s=60.0)
        elif fault == "partition":
            world.cut("a")
            world.lease_store.cut_off.add("a")
        elif fault == "lost host":
            world.crash("a", silent=True)
            world.restart("a", after_s=1.0)
        else:
            world.fork("a", s=60.0)
            world.restart("a", after_s=1.0)
        begun = world.now
        world.gap_s()
        assert world.now - begun > EXPIRED_S
        assert not world.has_reports


def test_simulated_member_ignores_the_real_directory(tmp_path):
    settings = dataclasses.replace(LEASED, crash_guard_dir=str(tmp_path / "guards"))
    with Guarded(settings, guard=None) as world:
        world.restart("a", after_s=0.2)
        assert world.gap_s() > EXPIRED_S
    assert list(tmp_path.iterdir()) == []


# A late proof

# The strategy, the members, and one whose loss the others survive without a guard.
LOSSES = [
    ("lease-majority", "a b", "a"),
    (MIXED, "a b", "a"),
    ("witness-majority", "a b", "a"),
    ("store", "a b", "a"),
    ("keep-majority", "a b", "b"),
    ("keep-oldest", "a b", "b"),
    ("keep-referee:referee=10.0.0.2:25520", "a b", "a"),
    ("lease-majority", "a b c", "a"),
    (MIXED, "a b c", "a"),
    ("witness-majority", "a b c", "a"),
    ("store", "a b c", "a"),
    ("keep-majority", "a b c", "a"),
    ("keep-oldest", "a b c", "a"),
    ("keep-referee:referee=10.0.0.2:25520", "a b c", "a"),
    ("static-quorum:quorum_size=2", "a b c", "a"),
]


@pytest.mark.parametrize(
    ("strategy", "nodes", "victim", "delay"),
    slow_after_first_row(
        [(*loss, "stall") for loss in LOSSES] + [(*loss, "fork") for loss in LOSSES[:5]]
    ),
)
def test_late_proof_ends_no_survivor(strategy, nodes, victim, delay):
    with under(strategy, nodes) as world:
        world.kill_late(victim, delay)
        assert world.outcome() == ([name for name in nodes.split() if name != victim], True)
        assert world.has_reports == (strategy not in ("lease-majority", MIXED))


@pytest.mark.parametrize("strategy", ["lease-majority", MIXED])
def test_late_report_under_lease_majority_would_end_the_survivor(strategy, monkeypatch):
    monkeypatch.setattr(rule, "allows_report", lambda strategy, members: True)
    with under(strategy, "a b") as world:
        world.kill_late("a", "stall")
        assert world.outcome() == ([], False)


@pytest.mark.parametrize("is_sabotaged", [False, True], ids=["rule", "sabotaged"])
@pytest.mark.parametrize("guard", slow_after_first(["restart", "sidecar"]))
def test_guard_that_missed_the_exit_ends_no_joiner(guard, is_sabotaged, monkeypatch):
    if is_sabotaged:
        monkeypatch.setattr(rule, "is_witness", lambda held_at, now: True)
    with under("keep-majority", "a b c", guard=guard) as world:
        if guard == "restart":
            world.restart("c", after_s=1.5)
        else:
            world._guard_directories["c"].sidecar.pause(world.now + 1.5)
            world.crash("c")
        world.after(0.5, world.start, "j")
        running, acts = world.outcome()
        assert acts
        assert ("j" in running) is not is_sabotaged


@pytest.mark.parametrize(
    ("strategy", "joins_after_s"),
    slow_after_first_row(
        [("keep-majority", -0.3), ("store", 0.5), ("lease-majority", 0.5), (MIXED, 0.5)]
    ),
)
def test_late_proof_spares_a_joiner_that_has_a_grant_or_needs_none(strategy, joins_after_s):
    with under(strategy, "a b c") as world:
        world.after(1.0 + joins_after_s, world.start, "j")
        world.run_for(s=1.0)
        world.kill_late("a", "stall")
        assert world.outcome() == (["b", "c", "j"], True)


def test_witness_ends_a_process_that_joined_during_the_stall():
    """A known limit, as under a supervisor: the joiner has no grant from the dead member."""
    with under("keep-majority", "a b c") as world:
        world.after(0.5, world.start, "j")
        world.kill_late("a", "stall")
        world.run_until(lambda: not world["j"].running, within_s=10.0)
        assert world["j"].ended.exit_code == DOWNED_BY_STRATEGY
        world.start("j")
        assert world.outcome() == (["b", "c", "j"], True)
