"""Detection and the wait for a stable view overlap, and a write-off ends a coordinator's lease."""

import contextlib

import pytest

from node import Actor, Settings
from node.testkit import StepLog, World
from node.testkit.subject import Subject
from tests.scenarios.downing.meters import ClosingMeter, Meter, Meters, Reader
from tests.support.marks import slow_after_first, slow_after_first_row

FAULTS = {
    "lost": lambda world: world.crash(world.host, silent=True),
    "killed": lambda world: world.crash(world.host),
    "isolated": lambda world: (world.cut(world.host), world.lease_store.cut_off.add(world.host)),
}


@pytest.mark.parametrize(
    ("fault", "seed", "nodes"),
    slow_after_first_row([("lost", 1, 3), ("killed", 2, 3), ("isolated", 3, 3), ("lost", 4, 5)]),
)
@pytest.mark.core
def test_entities_move_within_five_seconds(fault, seed, nodes):
    """Covers I-1870."""
    with Meters(seed, nodes) as world:
        FAULTS[fault](world)
        assert world.until_moved() < 5.0


@pytest.mark.parametrize("seed", slow_after_first([1, 2, 3, 4]))
@pytest.mark.core
def test_slow_detection_adds_no_wait_for_a_stable_view(seed):
    """Two lost members leave fewer to confirm each suspicion. Covers I-1870."""
    with Meters(seed, nodes=5) as world:
        world.crash(world.host, silent=True)
        world.crash(world.others[0], silent=True)
        assert world.until_moved() < 8.0


def test_a_joiner_with_the_lowest_address_does_not_slow_the_takeover():
    """Covers I-1870."""
    with Meters(nodes=4) as world:
        world.leave("a")
        world.run_for(s=3)
        world.host = "c"
        world.meter = next(each.subject for each in world.log.running() if each.node == "c")
        world.spawn(Reader, world.regions["b"][world.meter], node="b")
        world.run_for(s=1)
        world.began = world.now
        world.crash("c", silent=True)
        world.start("a")
        assert world.until_moved() < 5.0


@pytest.mark.slow
def test_a_new_leader_dials_the_member_that_was_lost_before_the_old_one():
    with Meters(nodes=5) as world:
        world.crash("b", silent=True)
        world.run_for(s=1.5)
        world.crash("a", silent=True)
        assert world.until_moved() < 5.0


@pytest.mark.parametrize("seed", slow_after_first([1, 2]))
def test_a_leased_singleton_keeps_its_ttl(seed):
    """Covers I-1871."""
    with Meters(seed, leader=True) as world:
        world.crash(world.host, silent=True)
        assert world.until_moved() < 5.0
        assert 9.5 < world.until_moved("leader") < 15.5


def test_a_coordinator_that_only_loses_the_store_keeps_its_lease():
    """Covers I-1871."""
    with Meters() as world:
        name = next(n for n in world.lease_store.store._records if "meter" in n)
        holder = world.lease_store.holder(name)
        world.crash(world.others[0], silent=True)
        world.lease_store.cut_off.add(world.host)
        world.run_for(s=8)
        assert world.lease_store.holder(name) == holder == world[world.host].address


def test_a_paused_member_gets_the_whole_wait():
    with Meters() as world:
        world.pause(world.host, s=6.5)
        world.run_for(s=15)
        world.assert_unharmed()


@pytest.mark.parametrize("unfenced", slow_after_first("abc"))
def test_a_member_without_self_fencing_slows_the_takeover_and_is_named(unfenced):
    """Covers I-1870."""
    with Meters(unfenced=unfenced) as world:
        for node in world:
            [slower] = node.system.cluster.state()["downing"]["slower"]
            assert slower["address"] == world[unfenced].address
            assert "self_fencing=False" in slower["why"]
        world.crash(world.host, silent=True)
        assert world.until_moved() > 6.0


def test_no_member_is_named_by_default():
    with Meters() as world:
        assert world["a"].system.cluster.state()["downing"]["slower"] == []


@pytest.mark.parametrize("loses_store", slow_after_first([True, False]))
def test_a_cut_off_instance_has_stopped_before_its_successor_starts(loses_store):
    """Covers I-1872."""
    with Meters(actor=ClosingMeter) as world:
        world.cut(world.host)
        world.lease_store.cut_off.update([world.host] * loses_store)
        world.run_until(lambda: world.instances()[-1].node != world.host)
        assert world.log.running(world.meter) == world.instances()[-1:]


class EnteringMeter(Meter):
    async def pre_start(self):
        cleanup = await self.context.enter(contextlib.AsyncExitStack())
        cleanup.callback(self.life.end)


class Closer(Actor):
    def __init__(self, life):
        self.life = life

    def post_stop(self, _reason):
        self.life.end()


class ParentMeter(Meter):
    def pre_start(self):
        self.context.spawn(Closer, self.life)


@pytest.mark.parametrize("actor", slow_after_first([EnteringMeter, ParentMeter]))
@pytest.mark.core
def test_a_manager_or_a_child_cleans_up_before_the_successor_starts(actor):
    """Covers I-1872."""
    with Meters(actor=actor) as world:
        world.cut(world.host)
        world.run_until(lambda: world.instances()[-1].node != world.host)
        assert world.log.running(world.meter) == world.instances()[-1:]


def test_a_leased_singleton_outlasts_a_cut_that_restarts_entities():
    with Meters(actor=ClosingMeter, leader=True) as world:
        world.partition("a | b | c")
        world.after(5, world.heal_all)
        world.run_for(s=15)
        assert len(world.instances()) == 2
        assert len(world.instances("leader")) == 1


def test_a_member_that_is_paused_without_contact_asks_again_before_it_restarts_anything():
    with Meters(actor=ClosingMeter) as world:
        world.cut(world.host)
        world.run_for(s=2.6)
        world.pause("a b c", s=5)
        world.heal_all()
        world.run_for(s=20)
        world.assert_unharmed()


@pytest.mark.parametrize(("actor", "cut_s"), [(Meter, 4.0), (ClosingMeter, 2.8)])
def test_a_brief_cut_restarts_nothing(actor, cut_s):
    with Meters(actor=actor) as world:
        world.cut(world.host)
        world.after(cut_s, world.heal_all)
        world.run_for(s=15)
        world.assert_unharmed()


@pytest.mark.parametrize("delay_s", slow_after_first([5, 2, 7]))
def test_an_idle_member_survives_a_brief_cut_soon_after_it_has_pinged(delay_s):
    """A member that hosts nothing asks for contact only while a decision is pending."""

    def start_leader(system):
        args = (StepLog(world), "leader", 0.5)
        system.cluster.singleton.start(type_name="leader", actor=Subject, args=args)

    with World(1, 4, settings=Settings(protection="downing")) as world:
        world.until_all_up()
        for node in world:
            node.call(start_leader, node.system)
        world.run_for(s=15)
        world.crash("d", silent=True)
        world.run_until(lambda: len(world["a"].view.members) == 3)
        world.run_for(s=delay_s)
        world.cut("c")
        world.after(4, world.heal_all)
        world.run_for(s=15)
        assert world["c"].running


def test_an_idle_referee_does_not_take_an_old_grant_for_slow_detection():
    settings = Settings(protection="downing", downing="keep-referee:referee=10.0.0.1:25520")
    with World(1, 4, settings=settings) as world:
        world.until_all_up().run_for(s=15)
        world.crash("d", silent=True)
        world.run_until(lambda: len(world["a"].view.members) == 3)
        world.run_for(s=5)
        world.cut("c")
        world.after(4, world.heal_all)
        world.run_for(s=15)
        assert world["c"].running


def test_an_instance_is_not_restarted_because_its_peers_block():
    with Meters(actor=ClosingMeter) as world:
        world.block(world.others, s=8)
        world.run_for(s=15)
        world.assert_unharmed()


@pytest.mark.slow
def test_an_outage_that_heals_in_steps_ends_no_member():
    with Meters() as world:
        world.partition("a | b | c")
        world.after(7, world.partition, "a | b c")
        world.after(9, world.heal_all)
        world.run_for(s=25)
        world.assert_unharmed()


def test_a_restart_of_the_database_costs_nothing():
    with Meters() as world:
        world.lease_store.down = True
        world.after(5, world.lease_store.heal)
        world.run_for(s=12)
        world.assert_unharmed()
        assert world.gap_s() < 0.5
