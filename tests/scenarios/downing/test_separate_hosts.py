"""Failover between members on separate hosts, where no kernel proves a crash to a peer."""

from __future__ import annotations

import asyncio
import dataclasses
from itertools import pairwise

import pytest

from gossip.membership import Cause
from node import Actor, message, on
from node.settings.model import Settings
from node.testkit import StepLog, World
from node.testkit.subject import PlainSubject, Work
from tests.support.marks import slow_after_first, slow_after_first_row

TICK_S = 0.05
STORE = "sqlite:leases.db"
NONE, DOWNING = Settings(protection="none"), Settings(protection="downing")
LEASED = Settings(protection="downing+lease", lease=STORE)


@message("hosts.hold")
class Hold:
    """Start a coroutine that never ends by itself, and whose cleanup never does either."""


async def hold(life):
    try:
        await asyncio.sleep(3600)
    finally:
        for _ in range(1000):
            life.step("cleanup")
            try:
                await asyncio.sleep(0.01)
            except asyncio.CancelledError:
                continue


class Holder(PlainSubject):
    @on(Hold)
    async def hold(self, _hold: Hold) -> None:
        await hold(self._life)


class Piper(PlainSubject):
    @on(Hold)
    def hold(self, _hold: Hold) -> None:
        self.context.pipe_to_self(hold(self._life))


class Entity(PlainSubject):
    def __init__(self, entity_id, log):
        super().__init__(log, entity_id, TICK_S)


class Sender(Actor):
    def __init__(self, entities):
        self.entities = entities

    def pre_start(self):
        self.context.timers.every("send", TICK_S, Hold())

    @on(Hold)
    def send(self, _hold: Hold) -> None:
        for number in range(6):
            self.entities[f"e{number}"].tell(Work())


class Hosts(World):
    """A running cluster. `victim` hosts the singleton, the coordinator and some entities."""

    def __init__(self, settings, *, seed=1, nodes=3, actor=PlainSubject, entities=False, **options):
        self.actor, self.has_entities, self.refs = actor, entities, {}
        super().__init__(seed, nodes, settings=settings, setup=self.start_actors, **options)
        self.log = StepLog(self)
        self.until_all_up()
        self.run_for(s=4.0 + seed / 7)
        self.victim = self.host
        self.others = [node.name for node in self.running if node.name != self.victim]
        self.moving = {i.subject for i in self.log.running() if i.node == self.victim}
        assert len(self.moving) > entities

    def start_actors(self, system):
        self.refs[self.here().name] = system.cluster.singleton.start(
            type_name="one", actor=self.actor, args=(self.log, "one", TICK_S)
        )
        if self.has_entities:
            entities = system.cluster.sharding.start(
                type_name="entity", actor=Entity, args=(self.log,), shard_count=16
            )
            system.spawn(Sender, entities)

    @property
    def host(self):
        (instance,) = self.log.running("one")
        return instance.node

    def gaps_s(self):
        """Run until all that the victim hosted has moved, and return the gap of each."""

        def moved():
            return self.moving <= {i.subject for i in self.log.running() if i.node != self.victim}

        self.run_until(moved, within_s=30.0)
        self.run_for(s=0.3)
        assert self.log.overlaps() == []
        gaps = {}
        for subject in self.moving:
            times = [s.at_s for s in self.log.steps if s.subject == subject and s.kind != "stop"]
            gaps[subject] = max(later - earlier for earlier, later in pairwise(times))
        return gaps

    def cause_of(self, node, seen_by):
        view = self[seen_by].view
        return view.by_id[node].cause if node in view.by_id else view.gone[node]

    def send_hold(self):
        self[self.victim].call(self.refs[self.victim].tell, Hold())


# A killed process under a supervisor


@pytest.mark.parametrize("settings", [NONE, DOWNING], ids=["none", "downing"])
def test_supervisors_report_ends_the_gap_at_once(settings):
    with Hosts(settings, supervised=True, entities=True) as world:
        world.crash(world.victim)
        assert max(world.gaps_s().values()) < 0.2


def test_member_that_hosts_nothing_outlives_the_other_of_two():
    with Hosts(DOWNING, nodes=2, supervised=True) as world:
        world.crash(world.victim)
        assert world.gaps_s()["one"] < 0.2
        world.run_for(s=10.0)
        assert world.host == world.others[0]


@pytest.mark.slow
def test_gossip_spreads_a_report_to_members_that_did_not_get_it():
    with Hosts(DOWNING, nodes=12, supervised=True) as world:
        world.crash(world.victim)
        assert world.gaps_s()["one"] < 0.5


def test_failover_does_not_depend_on_the_report():
    with Hosts(DOWNING, supervised=True) as world:
        world.cut(world.victim, to=world.others)
        world.crash(world.victim)
        assert 4.0 < world.gaps_s()["one"] < 5.0


@pytest.mark.parametrize("settings", [NONE, DOWNING], ids=["none", "downing"])
def test_repeated_report_does_not_affect_the_restarted_process(settings):
    with Hosts(settings, supervised=True) as world:
        supervisor = world.supervisors[world.victim]
        world.restart(world.victim, after_s=0.5)
        world.until_all_up()
        world.run_for(s=1.0)  # the new process takes its vote
        before = world[world.others[0]].view.members
        supervisor.send_report()
        world.run_for(s=3.0)
        assert world[world.others[0]].view.members == before
        assert world[world.others[0]].system.counters()["exit-reports"] == 2


def test_report_for_another_cluster_is_ignored():
    with Hosts(NONE, supervised=True) as world:
        supervisor = world.supervisors[world.victim]
        supervisor.report = dataclasses.replace(supervisor.report, cluster_id=7)
        supervisor.send_report()
        world.run_for(s=1.0)
        assert world.host == world.victim
        assert world[world.others[0]].system.counters()["foreign-cluster"] == 1


def test_report_is_ignored_without_crash_evidence():
    settings = dataclasses.replace(DOWNING, crash_evidence="never")
    with Hosts(settings, supervised=True) as world:
        victim = world[world.victim].view.self_id
        world.crash(world.victim)
        world.gaps_s()
        assert world.cause_of(victim, world.others[0]) is Cause.DOWNED


def test_reports_of_members_that_downed_this_one_do_not_let_it_run():
    with Hosts(DOWNING, supervised=True, into_cut="lost") as world:
        last = world.others[-1]
        world.cut(last)
        stale = {name: supervisor.report for name, supervisor in world.supervisors.items()}
        world[world.victim].call(
            world[world.victim].loop.create_task,
            world[world.victim].system.cluster.down(world[last].address),
        )
        world.run_until(lambda: len(world[world.victim].view.members) == 2)
        for name, report in stale.items():  # the current ones would not be sent to `last`
            world.supervisors[name].report = report
        world.crash([world.victim, world.others[0]])
        world.heal_all()
        world.run_until(lambda: world[last].ended is not None, within_s=1.0)
        assert "may have downed it" in world[last].ended.reason
        assert [instance.node for instance in world.log.instances] == [world.victim]


# A killed process without a supervisor


@pytest.mark.parametrize("seed", slow_after_first(range(4)))
def test_refused_port_shortens_downing_to_a_grant_and_its_grace_period(seed):
    with Hosts(DOWNING, seed=seed, entities=True) as world:
        world.crash(world.victim)
        assert max(world.gaps_s().values()) < 5.0


@pytest.mark.parametrize("fault", slow_after_first(["killed", "restarted", "lost"]))
def test_entities_wait_for_one_hand_over_timeout_like_singletons(fault):
    with Hosts(NONE, entities=True) as world:
        world.crash(world.victim, silent=fault == "lost")
        if fault == "restarted":
            world.restart(world.victim, after_s=1.0)
            world.victim = ""
        gaps = world.gaps_s()
        assert 9.9 < min(gaps.values()) <= max(gaps.values()) < gaps["one"] + 0.2


# A firewall that makes a running process look killed


def reject(world, direction):
    """The others are refused. The victim is too, or it sees nothing but silence."""
    world.cut(world.others, to=world.victim, rejects=True)
    if direction != "inbound":
        world.cut(world.victim, to=world.others, rejects=direction == "both")


@pytest.mark.parametrize("direction", ["inbound", "both", "silent outbound"])
def test_instance_behind_a_rejecting_firewall_has_stopped_before_the_takeover(direction):
    with Hosts(DOWNING) as world:
        reject(world, direction)
        cut_at = world.now
        world.gaps_s()
        assert world.now - cut_at < 5.3


@pytest.mark.parametrize("actor", [Holder, Piper])
def test_cleanup_gets_its_grace_period_behind_a_rejecting_firewall(actor):
    with Hosts(DOWNING, actor=actor) as world:
        world.send_hold()
        world.run_for(s=0.1)
        reject(world, "silent outbound")
        world.gaps_s()
        cleanup = [step.at_s for step in world.log.steps if step.kind == "cleanup"]
        assert cleanup[-1] - cleanup[0] == pytest.approx(0.4 * 2.2, abs=0.05)


@pytest.mark.parametrize("after_s", [0.0, 1.9])
def test_a_coroutine_that_starts_after_the_cut_ends_before_the_takeover(after_s):
    with Hosts(DOWNING, actor=Piper) as world:
        reject(world, "silent outbound")
        cut_at = world.now
        world.run_for(s=after_s)
        world.send_hold()
        world.gaps_s()
        assert world.now - cut_at < 5.3
        assert any(step.kind == "cleanup" for step in world.log.steps)
        world.run_for(s=3.0)
        assert world.log.overlaps() == []


def test_brief_rejection_downs_no_member():
    with Hosts(DOWNING) as world:
        reject(world, "both")
        world.run_for(s=1.0)
        world.heal_all()
        world.run_for(s=10.0)
        assert len(world.running) == 3
        assert len(world.log.instances) == 1


# The preset `fast`


@pytest.mark.parametrize("seed", slow_after_first(range(4)))
@pytest.mark.parametrize(
    ("settings", "limit_s"),
    slow_after_first_row([(DOWNING, 3.0), (LEASED, 5.0)]),
    ids=["downing", "lease"],
)
def test_fast_preset_replaces_a_lost_machine(settings, limit_s, seed):
    with Hosts(dataclasses.replace(settings, preset="fast"), seed=seed, entities=True) as world:
        world.crash(world.victim, silent=True)
        assert max(world.gaps_s().values()) < limit_s


def test_fast_preset_tolerates_a_pause_of_a_second_and_a_half():
    with Hosts(dataclasses.replace(DOWNING, preset="fast")) as world:
        world.pause(world.victim, s=1.5)
        world.run_for(s=6.0)
        assert len(world.running) == 3
        assert len(world.log.instances) == 1


def test_fast_preset_shortens_only_the_times_that_are_not_set():
    fast = Settings(protection="none", preset="fast", acquire_retry_interval_s=5.0)
    assert (fast.lease_ttl_s, fast.acquire_retry_interval_s, fast.hand_over_timeout_s) == (4, 5, 3)
    assert dataclasses.replace(fast, protection="downing").hand_over_timeout_s == 10
    assert dataclasses.replace(fast, preset="lan") == NONE
