"""Membership changes just before a partition, and the two sides have missed different parts."""

import pytest

from gossip.membership import Status
from node import Actor, on
from tests.scenarios.downing.changing import (
    CHART,
    DOWNING,
    WITNESS,
    Changing,
    check_missed_agreement,
    miss_an_agreement_and_split,
)
from tests.scenarios.subject import Beat
from tests.support.marks import slow_after_first, slow_after_first_row

LEASED = {"protection": "downing+lease", "lease": "sqlite:leases.db"}
WAN = {**DOWNING, "preset": "wan", "leave_timeout_s": 15, "shutdown_timeout_s": 40}
SEEDS = slow_after_first([0, 1])


class Beater(Actor):
    def __init__(self, name, log):
        self.instance = log.begin(name)
        self.context.timers.every("beat", 0.25, Beat())

    @on(Beat)
    def beat(self, msg):
        self.instance.step("timer")


class WithEntities(Changing):
    def host(self, system):
        entities = system.cluster.sharding.start(
            type_name="beater", actor=Beater, args=(self.log,), shard_count=6
        )

        def wake():
            for number in range(8) if system.cluster.view else ():
                entities[str(number)].tell(Beat())
            loop.call_later(2.0, wake)

        loop = self.here().loop
        loop.call_later(2.0, wake)


@pytest.mark.parametrize("seed", SEEDS)
def test_missed_agreement_leaves_one_singleton(seed):
    """Covers I-942."""
    check_missed_agreement(seed)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [0, 1])
def test_missed_agreement_leaves_one_instance_of_each_entity(seed):
    with WithEntities(seed, "a b c d", LEASED, absent="a b d", into_cut="lost") as world:
        world.until_all_up()
        world.start("b d")
        world.settle()
        world.run_for(s=3)
        assert len(world.acting) == 3
        miss_an_agreement_and_split(world)
        assert world.log.overlaps() == []


@pytest.mark.parametrize("seed", SEEDS)
def test_sides_whose_members_all_leave_do_not_both_continue_with_joiners(seed):
    """Covers I-943."""
    with Changing(seed, "a b j k", absent="j k") as world:
        world.seeds_of = {"j": "a", "k": "b"}
        world.settle()
        world.after(0.07, world.start, "j k")
        world.begin_leave("a b")
        world.run_until(lambda: Status.UP not in (world.status("a", "b"), world.status("b", "a")))
        world.cut("a j", from_="b k", severed=True, rejects=True)
        world.run_for(s=30)
        assert world.log.overlaps() == []
        assert len(world.acting) <= 1


@pytest.mark.parametrize(
    ("settings", "seed"),
    slow_after_first_row([(WITNESS, 0), (WITNESS, 1), (DOWNING, 0), (DOWNING, 1)]),
)
def test_promotion_that_one_side_has_missed_leaves_one_cluster(settings, seed):
    with Changing(seed, "m n u", settings, absent="u", into_cut="lost") as world:
        world.seeds_of = {"u": "m"}
        world.settle()
        world.cut("u", from_="n", severed=True)
        world.start("u")
        world.run_until(lambda: world.status("n", "u") is not None)
        world.cut("m", to="n", severed=True)
        world.run_until(lambda: world.status("m", "u") is Status.UP)
        world.before_leave_is_announced("m", lambda: world.heal("m", to="n"))
        world.begin_leave("m")
        world.run_until(lambda: world.status("n", "m") is not Status.UP)
        world.cut("m", to="n", severed=True)
        world.cut("n", to="m", severed=True, rejects=True)
        world.run_for(s=30)
        assert world.log.overlaps() == []
        assert len(world.acting) <= 1


@pytest.mark.parametrize("seed", SEEDS)
def test_joiner_that_has_missed_an_agreed_list_leaves_one_cluster(seed):
    """Two lists are agreed while the leader has not heard from a, which misses the second."""
    with Changing(seed, "a m n u", absent="a u", into_cut="lost") as world:
        world.seeds_of = {"a": "n", "m": "m", "n": "m", "u": "m"}
        world.settle()
        world.cut("a", to="m", severed=True)
        world.start("a")
        world.run_until(lambda: world["a"].view and world["a"].view.agreed)
        world.cut("m n u", to="a", severed=True)
        world.start("u")
        world.run_until(
            lambda: all(world.status(n, "u") is Status.UP and world[n].view.agreed for n in "mnu")
        )
        world.cut("a m", from_="n u", severed=True)
        world.heal("a", to="m")
        world.heal("m", to="a")
        world.run_until(lambda: world.status("a", "a") is Status.UP)
        world.cut("a m", from_="n u", severed=True, rejects=True)
        world.run_for(s=20)
        assert world.log.overlaps() == []


@pytest.mark.parametrize("seed", SEEDS)
def test_member_that_has_promised_does_not_tell_the_subject_of_its_leave(seed):
    """c would drop the leavers a and b without a vote, while a promotes j."""
    with Changing(seed, "a b c j", absent="j", into_cut="lost") as world:
        world.seeds_of = {"j": "b"}
        world.settle()

        def silence_c():
            world.cut("c", to="a b j", severed=True)
            world.cut("j", to="c", severed=True)

        world.before_leave_is_announced("a", silence_c)
        world.begin_leave("a")
        world.run_until(lambda: world.status("c", "a") is Status.LEAVING)
        world.cut("a b j", to="c", severed=True, rejects=True)
        world.start("j")
        world.run_until(lambda: world["b"].view.unreachable and world.status("a", "j") is not None)
        world.begin_leave("b")
        world.run_until(lambda: world["b"].system.cluster.state()["downing"]["doomed"])
        world.run_for(s=0.002)
        world.cut("a j", to="b", severed=True)
        world.run_until(lambda: world.status("a", "c") is None)
        world.heal("b", from_="c")
        ends_at = world.now + 5
        world.run_until(lambda: world.status("c", "b") is not Status.UP or world.now > ends_at)
        world.cut("b", from_="c", severed=True, rejects=True)
        world.cut("c", to="a", severed=True, rejects=True)
        world.heal("a j", to="b")
        world.run_for(s=20)
        assert world.log.overlaps() == []


@pytest.mark.parametrize(
    ("settings", "lost", "stopped", "delay_s"),
    slow_after_first_row(
        [
            *((DOWNING, "a", "b", delay_s) for delay_s in (1, 0, 2, 3)),
            (DOWNING, "a", "c", 0.5),
            (DOWNING, "b", "a", 0.5),
            (DOWNING, "c", "a", 2.5),
            (CHART, "a", "b", 1),
            (CHART, "c", "b", 0),
            ({**DOWNING, "preset": "fast"}, "a", "b", 0),
            ({**DOWNING, "leave_timeout_s": 3}, "a", "b", 0),  # a is only a suspect by then
            (WAN, "a", "b", 0),
        ]
    ),
)
def test_stop_just_after_a_lost_host_leaves_the_third_member(settings, lost, stopped, delay_s):
    with Changing(1, "a b c", settings) as world:
        world.settle()
        world.crash(lost, silent=True)
        world.run_for(s=delay_s)
        world.begin_leave(stopped)
        (third,) = {"a", "b", "c"} - {lost, stopped}
        world.run_until(lambda: world.downed or not world[stopped].running, within_s=60)
        world.run_until(lambda: world.downed or world.acting == [third], within_s=60)
        world.run_for(s=12)
        assert (world.downed, world.acting) == ({}, [third])
        assert world.log.overlaps() == []
