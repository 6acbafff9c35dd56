"""The work of the sharding machines grows linearly with the shards. It is counted, not timed."""

import sys
from collections import deque

import pytest

from gossip.effects import PeerMessage, Send
from gossip.membership import Cause
from sharding import allocation
from sharding.coordinator import ALLOCATIONS_MAX, CoordinatorMachine
from sharding.effects import CloseShards, DrainRoute
from sharding.events import (
    CoordinatorAt,
    EvacuateRequested,
    Lead,
    RegionRequested,
    Resign,
    RouteDrained,
    ShardsClosed,
    ShardsWanted,
)
from sharding.messages import TO_COORDINATOR, BeginHandOff, Claims, HostShards, WantHomes
from sharding.region import RegionMachine
from sharding.settings import SHARDS_MAX, ShardingSettings
from sharding.waves import STALL_S, WAVE_MIN
from tests.sharding.worlds import TYPE, A, B, CoordinatorDriver, RegionDriver, node, sent, view
from tests.support.marks import slow_after_first


def lines_run(action):
    """Return the number of lines of Python that `action` executes."""
    count = 0

    def trace(frame, event, argument):
        nonlocal count
        count += 1
        return trace

    before = sys.gettrace()
    sys.settrace(trace)
    try:
        action()
    finally:
        sys.settrace(before)
    return count


class ShardMachines:
    """Machines on a perfect network. Every shard is requested and stops in a step of its own."""

    def __init__(self, shard_count, **settings):
        self.settings = ShardingSettings(shard_count=shard_count, downing=True, **settings)
        self.now, self.queue, self.regions = 0.0, deque(), {}
        self.coordinator = None
        for name in "abc":
            self.join(name)
        self.lead("a")

    def join(self, name):
        self.regions[node(name)] = RegionMachine(TYPE, node(name), self.settings)
        self.tell(node(name), RegionRequested(TYPE, self.settings))
        self.show()
        if self.coordinator is not None:
            self.tell(node(name), CoordinatorAt(TYPE, self.coordinator.self_id))

    def show(self, gone=None):
        self.view = view(" ".join(chr(96 + each.uid) for each in self.regions), gone=gone)
        for machine in filter(None, (*self.regions.values(), self.coordinator)):
            self.queue.append((machine, self.view))

    def lead(self, name):
        if self.coordinator is not None:
            self.coordinator.handle(Resign(TYPE), self.now)
        self.coordinator = CoordinatorMachine(TYPE, node(name), self.settings, lambda: True)
        self.queue += [(self.coordinator, self.view), (self.coordinator, Lead(TYPE, ord(name)))]
        for each in self.regions:
            self.tell(each, CoordinatorAt(TYPE, node(name)))
        self.settle()

    def tell(self, to, event):
        is_command = not isinstance(getattr(event, "message", None), TO_COORDINATOR)
        self.queue.append((self.regions[to] if is_command else self.coordinator, event))

    def perform(self, sender, effects):
        for effect in effects:
            if isinstance(effect, Send):
                self.tell(effect.to, PeerMessage(sender, effect.message))
            elif isinstance(effect, DrainRoute):
                self.tell(sender, RouteDrained(TYPE, effect.number))
            elif isinstance(effect, CloseShards):
                for shard in effect.shards:
                    self.tell(sender, ShardsClosed(TYPE, (shard,)))

    def settle(self):
        for _ in range(1_000_000):
            if not self.queue:
                return
            machine, event = self.queue.popleft()
            self.perform(machine.self_id, machine.handle(event, self.now))
        raise AssertionError("the machines do not settle")

    def run_for(self, s):
        for _ in range(round(s / 0.25)):
            self.now += 0.25
            if self.coordinator.deadline <= self.now:
                self.perform(self.coordinator.self_id, self.coordinator.tick(self.now))
            self.settle()

    def counts(self):
        return [len(region.owned()) for region in self.regions.values()]

    def allocate(self):
        for shard in range(self.settings.shard_count):
            self.tell(B, ShardsWanted(TYPE, (shard,)))
        self.settle()
        assert sum(self.counts()) == self.settings.shard_count

    def leave(self):
        self.tell(A, EvacuateRequested(TYPE))
        self.settle()
        assert self.regions[A].is_evacuated
        self.lead("b")

    def crash(self):
        del self.regions[node("c")]
        self.show({node("c"): Cause.CRASHED})
        self.run_for(0.5)

    def rebalance(self):
        self.join("d")
        self.run_for(3.0)
        assert self.counts()[-1] > 0


@pytest.mark.parametrize("change", slow_after_first(["allocate", "leave", "crash", "rebalance"]))
def test_work_is_linear_in_the_number_of_shards(change):
    work = []
    for shard_count in (100, 800):
        cluster = ShardMachines(shard_count)
        if change != "allocate":
            cluster.allocate()
        work.append(lines_run(getattr(cluster, change)))
        assert sum(cluster.counts()) == shard_count
    assert work[1] < 8.5 * work[0]


def test_region_does_not_compare_each_shard_with_all_others():
    comparisons = 0

    class Number(int):
        __hash__ = int.__hash__

        def __eq__(self, other):
            nonlocal comparisons
            comparisons += 1
            return int(self) == int(other)

    shards = tuple(map(Number, range(500)))
    region = RegionDriver(shard_count=500)
    region.hear("a", BeginHandOff(TYPE, region.term, shards))
    region.take(EvacuateRequested(TYPE))
    region.hear("a", HostShards(TYPE, region.term, shards))
    region.take(RegionRequested(TYPE, region.settings))
    region.hear("a", HostShards(TYPE, region.term, shards))  # a duplicate of a refused command
    assert comparisons < 20 * len(shards)


@pytest.mark.slow
def test_one_step_allocates_a_bounded_number_of_shards():
    driver = CoordinatorDriver("a", shard_count=SHARDS_MAX, eager=True)
    driver.report("a", shard_count=SHARDS_MAX)
    assert 0 < len(driver.given()) <= 2 * ALLOCATIONS_MAX
    commands = sent(driver.pass_s(0.1), HostShards)
    assert max(len(command.shards) for _, command in commands) <= ALLOCATIONS_MAX
    assert len(driver.states()) == SHARDS_MAX


def test_rendezvous_hashes_each_shard_once_and_only_some_in_a_round(monkeypatch):
    nodes = [node(name) for name in "abcdefgh"]
    owned = {each: [] for each in nodes}
    for shard in range(400):
        owned[allocation.rendezvous(nodes, TYPE, shard)].append(shard)
    stray = owned[nodes[0]].pop()
    owned[nodes[-1]].append(stray)
    hashed, rendezvous = [], allocation.rendezvous
    monkeypatch.setattr(allocation, "rendezvous", lambda *a: hashed.append(a) or rendezvous(*a))
    planner = allocation.RendezvousPlanner(TYPE, comparisons_max=800)
    assert planner.moves(owned, 64) == {}
    assert len(hashed) == 100
    assert [planner.moves(owned, 64) for _ in range(9)][-1] == {stray: nodes[0]}
    assert len(hashed) == 400


def leaving_with(count):
    driver = CoordinatorDriver("a b", shard_count=256)
    driver.report("a", shard_count=256)
    driver.report("b", Claims(driver.term, tuple(range(count))), shard_count=256)
    driver.hear("b", WantHomes(TYPE, driver.term, (), leaving=True))
    return driver


def moving(driver):
    states = driver.states().items()
    return [shard for shard, (state, home) in states if home == B and state != "running"]


def test_shards_of_a_leaving_node_move_in_waves():
    driver = leaving_with(100)
    for _ in range(100):
        shard, *others = moving(driver)
        assert len(others) < WAVE_MIN
        driver.begun("a", shard)
        driver.begun("b", shard)
        driver.pass_s(STALL_S / 2)
        driver.stopped("b", shard)
    assert {home for _, home in driver.states().values()} == {A}


def test_waves_grow_so_that_round_trips_do_not_add_up():
    driver, sizes = leaving_with(256), []
    for _ in range(6):
        shards = moving(driver)
        sizes.append(len(shards))
        driver.pass_s(0.3)
        driver.begun("a", *shards)
        driver.begun("b", *shards)
        driver.stopped("b", *shards)
    assert sizes == [16, 24, 36, 54, 81, 45]


def test_wave_doubles_while_no_shard_stops():
    driver, sizes = leaving_with(100), []
    for _ in range(4):
        sizes.append(len(moving(driver)))
        driver.pass_s(STALL_S)
    assert sizes == [16, 32, 64, 100]


def test_leaving_region_waits_for_the_coordinator_while_shards_keep_moving():
    region = RegionDriver()
    region.host(*range(8))
    region.take(EvacuateRequested(TYPE))
    for shard in range(7):
        region.pass_s(2.0)
        region.hand_off(shard)
        region.take(ShardsClosed(TYPE, (shard,)))
    assert region.machine.owned() == {7: False}
    region.pass_s(region.settings.leave_timeout_s)
    assert region.machine.owned() == {7: True}
