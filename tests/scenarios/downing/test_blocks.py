"""An actor blocks its event loop. `World` fails if that goes on after the member is written off."""

import pytest

from downing.events import ContactWanted
from node import Settings
from node.base.exit_codes import SELF_FENCED
from node.testkit import World, WorldError
from tests.scenarios.downing.meters import STORE, Meter, Meters
from tests.support.marks import slow_after_first, slow_after_first_row


@pytest.mark.parametrize(
    ("nodes", "block_s", "settings"),
    slow_after_first_row(
        [(3, 12, {}), (2, 12, {}), (12, 12, {}), (3, 4.5, {"downing": "store"}), (1, 60, {})]
    ),
)
@pytest.mark.core
def test_a_block_goes_on_while_the_peers_grant_contact(nodes, block_s, settings):
    """Covers I-1873."""
    with Meters(nodes=nodes, **settings) as world:
        world.block(world.host, s=block_s)
        world.run_for(s=block_s + 20)
        world.assert_unharmed()


def test_members_that_block_together_grant_each_other_contact():
    with Meters() as world:
        world.block("a b c", s=10)
        world.run_for(s=20)
        world.assert_unharmed()


def test_members_that_hang_together_exit():
    with Meters() as world:
        world.block("a b c", s=60)
        world.run_for(s=20)
        assert world.exits()[world.host] == SELF_FENCED


def test_a_block_outlasts_the_crash_of_one_peer_of_two():
    with Meters() as world:
        world.block(world.host, s=6.5)
        world.crash(world.others[0])
        world.run_for(s=25)
        world.assert_unharmed(but=world.others[:1])


def test_pings_are_relayed_around_a_lost_link():
    """A majority of five needs two grants, and only one peer has a link."""
    with Meters(nodes=5) as world:
        world.block(world.host, s=7)
        world.cut(world.host, to=world.others[:3], rejects=True)
        world.after(6.9, world.heal_all)
        world.run_for(s=8)
        assert world.exits() == {}


CUTS = {
    "both ways": lambda world: world.cut(world.host),
    "deaf": lambda world: world.cut(world.others, to=world.host),
    "mute": lambda world: world.cut(world.host, to=world.others),
    "refused": lambda world: world.cut(world.others, to=world.host, rejects=True),
}


@pytest.mark.parametrize("cut", slow_after_first(CUTS))
@pytest.mark.core
def test_a_block_without_grants_ends_the_process_before_the_takeover(cut):
    """Covers I-1873."""
    with Meters() as world:
        world.block(world.host, s=60)
        world.run_for(s=5)
        CUTS[cut](world)
        world.run_for(s=3.8)
        assert world.exits() == {world.host: SELF_FENCED}
        assert len(world.instances()) == 1
        world.until_moved()


@pytest.mark.parametrize(
    ("nodes", "settings"), slow_after_first_row([(3, {}), (2, {}), (3, {"downing": "store"})])
)
@pytest.mark.core
def test_a_hung_member_is_replaced(nodes, settings):
    """Covers I-1873."""
    with Meters(nodes=nodes, **settings) as world:
        world.block(world.host, s=600)
        assert world.until_moved() < 25
        assert world.exits() == {world.host: SELF_FENCED}


@pytest.mark.parametrize(("pause_s", "exits"), [(5.0, {}), (20.0, {"host": SELF_FENCED})])
def test_a_member_that_wakes_inside_a_handler_goes_on_only_with_a_new_grant(pause_s, exits):
    with Meters() as world:
        world.block(world.host, s=0.5)
        world.pause(world.host, s=pause_s)
        world.run_for(s=pause_s + 10)
        assert list(world.exits().values()) == list(exits.values())
        assert len(world.instances()) == 1 + len(exits)


@pytest.mark.parametrize("is_cut", [True, False])
def test_a_blocking_handler_that_steps_the_machines_moves_no_deadline(is_cut):
    """As it does when it first uses a type."""
    with Meters() as world:
        host = world[world.host]
        world.block(world.host, s=10)
        if is_cut:
            world.cut(world.host)
        for _ in range(12):
            if host.running:
                host.system.runtime.gate.extend(host.system.runtime.gate.until)
                host.system._node.feed(ContactWanted(True))
            world.run_for(s=0.32)
        assert host.running is not is_cut
        world.run_for(s=10)
        assert host.running is not is_cut


def test_other_code_may_block_for_any_time():
    with Meters(nodes=2) as world:
        world.pause(world.others, s=4)
        world.run_for(s=3)
        world.block(world.host, s=5)  # no handler can begin without contact
        world.run_for(s=20)
        world.assert_unharmed()


def test_a_member_without_self_fencing_is_not_ended():
    with Meters(unfenced="a b c") as world:
        world.block(world.host, s=60)
        world.until_moved()
        assert world.exits() == {}


def test_only_a_free_loop_can_block():
    with Meters() as world:
        world.block("a", s=1)
        with pytest.raises(WorldError, match="a cannot block"):
            world.block("a", s=1)


class Discovering(World):
    """Its members find each other through the store. Only `a` runs at first."""

    def __init__(self):
        settings = Settings(lease=STORE, discovery="lease", protection="downing")
        super().__init__(1, "a b", settings=settings, seeds="", absent="b", setup=self.start_actors)
        self.until_all_up().run_for(s=5)

    def start_actors(self, system):
        system.cluster.sharding.start(type_name="meter", actor=Meter, args=(None,))


def test_a_sole_member_renews_its_record_during_a_block():
    with Discovering() as world:
        world.block("a", s=100)
        world.run_for(s=110)
        assert world["a"].running
        assert world["a"].system.runtime.gate.is_open_now


def test_a_sole_member_that_loses_the_store_during_a_block_exits():
    with Discovering() as world:
        world.block("a", s=100)
        world.run_for(s=40)
        world.lease_store.cut_off.add("a")
        world.run_for(s=world.settings.downing_settings().store_quiet_s)
        assert world["a"].ended.exit_code == SELF_FENCED


def test_a_hung_sole_member_exits_before_a_newcomer_replaces_it():
    """Covers I-1873."""
    with Discovering() as world:
        world.block("a", s=600)
        world.run_for(s=40)
        world.start("b")
        world.run_until(lambda: world["b"].view is not None, within_s=90)
        assert world["a"].ended.exit_code == SELF_FENCED
