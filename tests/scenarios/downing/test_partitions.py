"""Downing in simulated clusters: which side survives a partition.

The scenarios also check, from the instances' own step logs, that two never ran at once.
"""

from __future__ import annotations

import asyncio
import random
from collections.abc import Callable

import pytest

from downing.events import ContactChanged, DowningDecided
from gossip.membership import Status
from node import Actor
from node.settings.model import Settings
from node.testkit.campaigns.sabotage import sabotage
from node.testkit.timeline import WorldError
from node.testkit.world import World
from tests.conftest import HowMany
from tests.scenarios.downing.changing import check_missed_agreement
from tests.scenarios.downing.partitions import FIVE, RESTART_S, Downing
from tests.support.marks import slow, slow_after_first, slow_after_first_row

CONTACT_S = 2.5
LONE_HOST_S = 10.0  # until a new instance runs


# Partition layouts. A * marks a node with the role `core`.

LAYOUTS = [
    ("keep-majority", "a b | c d e", "c d e"),
    slow("keep-majority", "a | b c d e", "b c d e"),
    ("keep-majority", "a b | c d", "a b"),  # I-92: the half with the lowest address
    ("keep-majority", "a b | c d | e", ""),
    slow("keep-majority", "a | b | c d e", "c d e"),
    ("keep-majority", "a | b", "a"),
    ("keep-majority:role=core", "a* b | c d* e*", "c d e"),
    slow("keep-majority:role=core", "a* b* | c d e", "a b"),
    ("static-quorum:quorum_size=3", "a b | c d e", "c d e"),
    slow("static-quorum:quorum_size=4", "a b | c d e", ""),
    ("keep-oldest", "a b | c d e", "a b"),
    ("keep-oldest", "a | b c d e", "b c d e"),  # I-93
    ("keep-oldest:down_if_alone=false", "a | b c d e", "a"),
    ("keep-referee:referee=10.0.0.3:25520", "a b d e | c", "c"),
    slow("keep-referee:referee=10.0.0.9:25520", "a b | c d e", "c d e"),  # I-95: no such member
    ("down-all", "a b | c d e", ""),
]


@pytest.mark.slow
@pytest.mark.parametrize(("strategy", "layout", "survivors"), LAYOUTS)
def test_partition_leaves_the_side_that_the_strategy_selects(
    strategy: str, layout: str, survivors: str
) -> None:
    """I-88, I-90, I-92, I-93, I-95, I-98, I-99: the other sides exit with code 10 and a reason that
    names the strategy. They rejoin after the partition heals.
    """
    names = layout.replace("|", " ").replace("*", "").split()
    roles = " ".join(word[0] for word in layout.split() if "*" in word)
    with Downing(" ".join(sorted(names)), strategy, roles=roles) as world:
        world.ready()
        assert world.published == [] or {type(event) for *_, event in world.published} == {
            ContactChanged
        }
        world.partition(layout.replace("*", ""))
        world.run_for(s=45)
        assert world.living == survivors
        losers = " ".join(name for name in sorted(names) if name not in survivors.split())
        assert world.codes(losers) == {10}
        assert all(strategy.split(":")[0] in str(world[n].ended) for n in losers.split())
        assert world.log.overlaps() == []
        if survivors:
            (host,) = world.hosts
            assert host in survivors
            assert world.now - world.last_step(host) < 1
        world.heal_all()
        world.rejoin(losers)
        world.run_for(s=RESTART_S)
        world.check_recovers()


@pytest.mark.slow
def test_quorum_that_two_sides_could_reach_starts_nothing_and_downs_all() -> None:
    """The cluster is too large for its quorum size, which is a configuration error."""
    with Downing(strategy="static-quorum:quorum_size=2") as world:
        world.until_all_up()
        world.run_for(s=10)
        assert world.log.steps == []
        assert world.living == FIVE
        world.partition("a b | c d e")
        world.run_for(s=45)
        assert world.living == ""
        assert world.codes(FIVE) == {10}
        assert world.log.steps == []


def test_cluster_below_its_quorum_waits_until_it_is_reached() -> None:
    """I-90: no member is unreachable, so none is downed during startup."""
    with Downing(strategy="static-quorum:quorum_size=3", absent="c d e") as world:
        world.until_all_up()
        world.run_for(s=30)
        assert world.log.steps == []
        assert world.living == "a b"
        world.start("c")
        world.check_recovers()


@pytest.mark.slow
def test_lease_majority_without_a_store_suspends_the_singleton_and_downs_no_member() -> None:
    """I-96: the same instance resumes after the partition heals."""
    with Downing(strategy="lease-majority") as world:
        host = world.ready()
        world.partition("a b | c d e")
        world.run_for(s=CONTACT_S + 5.0)
        silent_since = world.now
        world.run_for(s=60)
        assert world.living == FIVE
        assert world.last_step(host) < silent_since
        assert world.log.overlaps() == []
        world.heal_all()
        world.check_recovers()
        assert world.living == FIVE
        assert len(world.log.instances) == 1


# An isolated host


@pytest.mark.slow
@pytest.mark.parametrize("nodes", slow_after_first([3, 5, 7]))
def test_isolated_host_is_suspended_before_it_is_replaced(nodes: int) -> None:
    """Its last step is within `contact_s` of the partition, and a successor runs within 10 s."""
    for seed in range(2):
        with Downing(nodes, seed=seed) as world:
            host = world.ready()
            cut_at = world.now
            world.cut(host)
            assert world.until_taken_over() <= LONE_HOST_S
            assert world.last_step(host) <= cut_at + CONTACT_S
            world.until_gone(host)
            assert world.codes(host) == {10}
            world.heal_all()
            world.rejoin(host)
            world.run_for(s=RESTART_S)
            world.check_recovers()


@pytest.mark.parametrize("seed", slow_after_first(range(3)))
def test_a_host_in_a_losing_side_of_two_is_replaced_within_15_s(seed: int) -> None:
    with Downing(seed=seed) as world:
        host = world.ready()
        world.partition(f"{host} {world.younger(host)[-1]} | "
                        + " ".join(world.younger(host)[:-1]))  # fmt: skip
        assert world.until_taken_over() <= 15.0
        assert world.log.overlaps() == []


@pytest.mark.slow
def test_failed_link_between_host_and_leader_does_not_suspend_the_host() -> None:
    """I-85: for the first 20 s, contact is relayed by members that reach both."""
    with Downing() as world:
        host = world.ready_with_separate_leader()
        contacts = len(world.events_of(ContactChanged))
        steps = len(world.log.instances)
        world.cut(host, from_="a")
        world.run_for(s=20)
        assert world.living == FIVE
        assert len(world.events_of(ContactChanged)) == contacts
        assert len(world.log.instances) == steps
        assert world.now - world.last_step(host) < 1
        world.heal_all()
        world.check_recovers()


@pytest.mark.slow
@pytest.mark.parametrize("nodes", slow_after_first([4, 7]))
def test_host_that_reaches_only_one_member_keeps_running(nodes: int) -> None:
    """That member relays contact until the other links count as failed."""
    with Downing(nodes) as world:
        host = world.ready()
        contacts = len(world.events_of(ContactChanged))
        keeps = world.younger(host)[1]
        world.cut(host, from_=[name for name in world.younger(host) if name != keeps])
        world.run_for(s=20)
        assert len(world.events_of(ContactChanged)) == contacts
        assert len(world.log.instances) == 1
        assert world.now - world.last_step(host) < 1
        world.heal_all()
        world.check_recovers()


@pytest.mark.slow
@pytest.mark.parametrize("seed", slow_after_first([1, 2, 7]))
def test_leader_that_reaches_most_members_indirectly_still_decides(seed: int) -> None:
    """The host crashes while the leader reaches only one member directly.

    With seeds 1 and 7 the leader itself may be downed as unresponsive, but no other member is.
    """
    with Downing("a b c d e f", seed=seed) as world:
        host = world.ready()
        leader = min(name for name in world.younger(host))
        others = [name for name in world.younger(host) if name != leader]
        world.cut(leader, from_=others[1:])
        world.run_for(s=10)
        world.crash(host, silent=True)
        assert world.until_taken_over() <= 15.0
        assert len(world.living.split()) == 5
        world.heal_all()
        world.check_recovers()


@pytest.mark.slow
@pytest.mark.parametrize("way", ["deaf", "mute"])
@pytest.mark.parametrize("seed", slow_after_first(range(2)))
def test_one_way_partition_of_the_host_never_yields_two_instances(way: str, seed: int) -> None:
    """The replaced host must not resume when the partition heals."""
    with Downing(seed=seed) as world:
        host = world.ready()
        others = world.younger(host)
        world.cut(*([others] if way == "deaf" else [[host]]),
                  to=[host] if way == "deaf" else others)  # fmt: skip
        world.run_for(s=25)
        world.heal_all()
        world.run_for(s=15)
        assert world.log.overlaps() == []
        if world[host].ended is not None:
            world.rejoin(host)
            world.run_for(s=RESTART_S)
        world.check_recovers()


@pytest.mark.slow
@pytest.mark.parametrize("seed", slow_after_first(range(2)))
def test_member_that_receives_nothing_does_not_stop_the_others(seed: int) -> None:
    """The members that it suspects refute its reports."""
    with Downing(seed=seed) as world:
        host = world.ready()
        deaf = world.younger(host)[-1]
        others = [name for name in FIVE.split() if name != deaf]
        lost = len(world.events_of(ContactChanged, held=False))
        world.cut(others, to=[deaf])
        world.run_for(s=45)
        assert set(others) <= set(world.living.split())
        assert len(world.events_of(ContactChanged, held=False)) - lost <= 1
        assert world.now - world.last_step(host) < 1
        assert world.log.overlaps() == []


# Pauses


@pytest.mark.slow
@pytest.mark.parametrize("s", [slow(3.0), slow(8.0), 15.0])
def test_paused_host_runs_no_step_after_it_was_replaced(s: float) -> None:
    """I-86, I-87: it runs again only if it regains contact."""
    with Downing() as world:
        host = world.ready()
        world.pause(host, s=s)
        world.run_for(s=s - 0.001)
        slept = len(world.log.instances)
        wakes_at = world.now
        world.run_for(s=30)
        steps = [x for x in world.log.steps if x.node == host and x.kind != "stop"]
        if slept > 1:
            assert [x for x in steps if x.at_s > wakes_at] == []
            assert world.codes(host) == {10}
            assert len(world.living.split()) == 4
        else:
            assert world.living == FIVE
        assert world.log.overlaps() == []


@pytest.mark.slow
def test_short_pauses_of_the_host_cause_no_failover() -> None:
    with Downing() as world:
        host = world.ready()
        for _ in range(10):
            world.pause(host, s=1.0)
            world.run_for(s=4.0)
        assert world.living == FIVE
        assert len(world.log.instances) == 1


@pytest.mark.slow
def test_member_that_resumes_after_a_long_pause_downs_no_other() -> None:
    """I-86: a resumed member that finds all peers silent is not a majority of one."""
    with Downing() as world:
        world.ready()
        world.pause("e", s=40)
        world.run_for(s=35)
        assert world.living.startswith("a b c d")
        world.run_for(s=20)
        assert world.codes("e") == {10}
        assert world.living == "a b c d"
        assert world.log.overlaps() == []


# Adversarial schedules


@pytest.mark.slow
@pytest.mark.parametrize("into_cut", slow_after_first(["held", "lost"]))
def test_restarted_isolated_seed_does_not_bootstrap_a_second_cluster(into_cut: str) -> None:
    """It waits for the members that it remembers. Stale joins after the heal merge nothing."""
    with Downing("a b c", into_cut=into_cut) as world:
        host = world.ready()
        world.cut(host)
        world.until_gone(host)
        world.restart(host, after_s=RESTART_S)
        world.run_for(s=60)
        view = world[host].view
        assert view is None or view.members == ()
        assert host not in world.hosts
        world.heal_all()
        world.check_recovers()


@pytest.mark.slow
@pytest.mark.parametrize("seed", slow_after_first(range(6)))
def test_view_that_shrinks_in_two_steps_is_not_a_majority(seed: int) -> None:
    """a pauses, and the partition starts while b waits to down it."""
    rng = random.Random(f"d6 {seed}")
    with Downing(seed=seed) as world:
        world.ready()
        world.pause("a", s=rng.uniform(2.0, 20.0))
        world.run_for(s=rng.uniform(0.5, 3.0))
        world.partition("a c e | b d")
        world.run_for(s=45)
        assert world.log.overlaps() == []
        assert not set("bd") & set(world.living), "a minority survived"


@pytest.mark.parametrize("seed", slow_after_first(range(8)))
def test_unannounced_leader_action_never_yields_two_instances(seed: int) -> None:
    """The leader moves a leaving member to exiting and is isolated or paused at that moment."""
    with Downing("a b c", seed=seed) as world:
        world.ready()
        leaver = world[["b", "c"][seed % 2]]
        leaver.call(lambda: leaver.loop.create_task(leaver.system.leave()))

        def moved() -> bool:
            view = world["a"].view
            found = [] if view is None else [m for m in view.members if m.name == leaver.name]
            return not found or found[0].status >= Status.EXITING

        world.timeline.run(world.now + 2.0, moved)
        if seed % 4 < 2:
            world.cut("a", severed=True)
        else:
            world.pause("a", s=10.0)
            world.cut("a")
        world.run_for(s=60)
        assert world.log.overlaps() == []


@pytest.mark.parametrize("seed", slow_after_first(range(3)))
def test_partition_during_a_promotion_never_yields_two_instances(seed: int) -> None:
    """Only a and e vote. e has not seen a's promotion, so each could count itself a majority."""
    with Downing("a b c d e", "keep-majority:role=core", seed, roles="a e") as world:
        world.ready()
        world.leave("a")
        world.until_hosted()
        world.run_for(s=2)
        world.start("a")

        def promoted() -> bool:
            view = world["b"].view
            return view is not None and any(
                m.name == "a" and m.status is Status.UP and m.up_number > 0 for m in view.members
            )

        world.run_until(promoted)
        world.cut("e", severed=True)
        world.run_for(s=60)
        assert world.log.overlaps() == []


def test_resumed_member_and_restarted_peers_are_not_a_majority() -> None:
    """a and c restart while b is paused. b resumes with their joins in its buffers."""
    with Downing("a b c") as world:
        world.ready()
        world.pause("b", s=60.0)
        world.cut("a", from_="c")
        world.run_until(lambda: not world["a"].running and not world["c"].running, within_s=50)
        world.heal_all()
        world.restart("a c", after_s=RESTART_S)
        world.run_for(s=70)
        assert world.log.overlaps() == []
        if world["b"].ended is not None:
            world.rejoin("b")
            world.run_for(s=RESTART_S)
        world.check_recovers()


def test_seeds_that_cannot_reach_each_other_bootstrap_one_cluster_at_most() -> None:
    """After a full restart, a and b reach only c."""
    with Downing("a b c") as world:
        world.ready()
        world.partition("a | b | c")
        world.run_until(lambda: not world.running, within_s=60)
        world.partition("a c | b")
        world.heal("b", from_="c")
        world.restart("a b c", after_s=RESTART_S)
        world.run_for(s=60)
        clusters = {node.view.cluster_id for node in world.running if node.view is not None}
        assert len(clusters) <= 1
        world.heal_all()
        world.check_recovers()


@pytest.mark.slow
@pytest.mark.parametrize("delay_s", slow_after_first([0.0, 0.05, 0.3, 1.0]))
def test_majority_survives_a_partition_right_after_a_promotion(delay_s: float) -> None:
    """Not every member has seen the view converge yet."""
    with Downing(absent="d e") as world:
        world.until_all_up()
        world.run_for(s=5)
        world.start("d e")

        def promoted() -> bool:
            view = world["a"].view
            ups = [] if view is None else [m for m in view.members if m.status is Status.UP]
            return len(ups) == 5

        world.run_until(promoted)
        world.run_for(s=delay_s)
        world.partition("a b c | d e")
        world.run_for(s=45)
        assert world.living.startswith("a b c")
        assert world.log.overlaps() == []


@pytest.mark.slow
def test_joiner_that_receives_nothing_suspends_no_host_and_joins_after_the_heal() -> None:
    with Downing(absent="e") as world:
        world.until_all_up()
        host = world.until_hosted()
        world.run_for(s=3)
        world.cut("a b c d", to="e")
        lost = len(world.events_of(ContactChanged, held=False))
        world.start("e")
        world.run_for(s=45)
        assert len(world.events_of(ContactChanged, held=False)) == lost
        assert world.now - world.last_step(host) < 1
        world.heal_all()
        if world["e"].ended is not None:
            world.rejoin("e")
            world.run_for(s=RESTART_S)
        world.check_recovers()


def test_last_member_keeps_running_after_the_leader_and_another_leave() -> None:
    """Members that left do not count as lost voters."""
    with Downing("a b c") as world:
        world.ready()
        for name in ("b", "a"):
            node = world[name]
            node.call(lambda node=node: node.loop.create_task(node.system.leave()))
        world.run_until(lambda: world.living == "c", within_s=60)
        world.run_for(s=30)
        assert world.codes("a b") == {0}
        world.check_recovers()


@pytest.mark.slow
@pytest.mark.parametrize("nodes", slow_after_first([3, 4, 5, 7]))
def test_single_crash_never_downs_the_cluster(how_many: HowMany, nodes: int) -> None:
    for index in range(min(nodes, how_many(short=3, long=nodes))):
        with Downing(nodes, seed=index) as world:
            world.ready()
            victim = world.nodes[index].name
            world.crash(victim, silent=index % 2 == 0)
            world.run_for(s=30)
            assert len(world.living.split()) == nodes - 1
            world.check_recovers()


@pytest.mark.slow
def test_seeds_on_the_losing_side_do_not_bootstrap_a_second_cluster() -> None:
    """All seeds are looking for a cluster, but the remembered members do not reply."""
    with Downing("a b c d e f g") as world:
        world.ready()
        world.cut("a b c", to="d e f g")
        world.run_until(lambda: not any(world[n].running for n in "abc"), within_s=90)
        world.partition("a b c | d e f g")
        world.restart("a b c", after_s=RESTART_S)
        world.run_for(s=60)
        clusters = {node.view.cluster_id for node in world.running if node.view is not None}
        assert len(clusters) == 1
        world.heal_all()
        world.check_recovers()


@pytest.mark.slow
def test_restarted_seed_is_found_by_non_seed_members() -> None:
    """No seed survives."""
    with Downing("a b c d e", seeds="a b") as world:
        world.ready()
        world.crash("a b")
        world.run_for(s=30)
        assert world.living == "c d e"
        world.restart("a")
        world.run_for(s=1)
        world.restart("b")
        world.check_recovers()


@pytest.mark.slow
def test_crash_under_heavy_packet_loss_does_not_down_the_cluster() -> None:
    for seed in range(2):
        with Downing(seed=seed) as world:
            host = world.ready()
            world.shape(loss=0.25)
            world.run_for(s=2)
            world.crash(host, silent=True)
            world.run_for(s=40)
            assert len(world.living.split()) >= 3
            world.shape(loss=0.0)
            for node in world.nodes:
                if not node.running and node.name != host:
                    world.restart(node)
            world.check_recovers()


def test_cluster_continues_after_the_referee_leaves() -> None:
    with Downing(strategy="keep-referee:referee=10.0.0.1:25520") as world:
        world.ready()
        world.leave("a")
        world.check_recovers()
        acting = len(world.log.steps)
        world.run_for(s=20)
        assert len(world.log.steps) > acting + 50


@pytest.mark.slow
def test_three_crashes_seconds_apart_do_not_count_as_an_unstable_cluster() -> None:
    settings = Settings(down_all_when_unstable_s=12.0)
    with Downing(7, settings=settings) as world:
        world.ready()
        for name in "gfe":
            world.crash(name, silent=True)
            world.run_for(s=5.0)
        world.run_for(s=30)
        assert world.living == "a b c d"
        world.check_recovers()


@pytest.mark.slow
@pytest.mark.parametrize("name", ["a", "b", "c"])
def test_member_that_leaves_during_a_partition_still_votes(name: str) -> None:
    with Downing() as world:
        world.ready()
        world.partition("a b c | d e")
        world.run_for(s=2.0)
        node = world[name]
        node.call(lambda: node.loop.create_task(node.system.leave()))
        world.run_for(s=50)
        assert world.living == " ".join(n for n in "abc" if n != name)
        assert world.log.overlaps() == []


# Simultaneous failures


@pytest.mark.slow
def test_several_that_crash_at_once_are_one_decision() -> None:
    """Both for silent crashes and for crashes that the kernel reports."""
    with Downing(7) as world:
        world.ready()
        world.crash("e f g", silent=True)
        world.run_for(s=20)
        assert world.living == "a b c d"
        assert len({at for at, _ in world.events_of(DowningDecided)}) == 1
        world.check_recovers()
    with Downing(7, one_host=True) as world:
        host = world.ready()
        began_at = world.now
        world.crash([host, *world.younger(host)[:2]])
        world.until_taken_over(within_s=2)
        assert world.now - began_at <= 0.6
        world.check_recovers()


@pytest.mark.slow
def test_ten_of_thirty_members_killed_at_once_are_one_decision() -> None:
    with Downing(30) as world:
        world.until_all_up()
        world.until_hosted()
        world.run_for(s=3)
        world.crash(world.nodes[20:], silent=True)
        world.check_recovers(within_s=30)
        assert len(world.living.split()) == 20
        assert len(world.events_of(DowningDecided)) == 1


def staggered(world: Downing, minority: str, seed: int) -> None:
    """Isolate `minority` from the other nodes, one link at a time within 20 s."""
    rng = random.Random(f"staggered {seed}")
    rest = [name for name in FIVE.split() if name not in minority.split()]
    for one in minority.split():
        for other in rest:
            world.after(20.0 * rng.random(), lambda one, other: world.cut(one, from_=other),
                        one, other)  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("minority", ["a b", "d e"])
def test_minority_whose_links_fail_one_by_one_never_wins(how_many: HowMany, minority: str) -> None:
    """I-88: the minority downs no majority member, and runs nothing after its contact expires."""
    for seed in range(how_many(short=3, long=200)):
        with Downing(seed=seed) as world:
            world.ready()
            staggered(world, minority, seed)
            world.run_for(s=20.0 + CONTACT_S)
            over_at = world.now
            world.run_for(s=50)
            side = minority.split()
            assert world.log.overlaps() == []
            assert not [s for s in world.log.steps if s.node in side and s.at_s > over_at
                        and s.kind != "stop"], f"seed {seed}"  # fmt: skip
            rest = {name for name in FIVE.split() if name not in side}
            names = {world[name].address: name for name in FIVE.split()}
            for _, name, event in world.published:
                # While the majority still reaches it, one minority member may down the other.
                if isinstance(event, DowningDecided) and name in side:
                    downed = {names[node.address] for node in event.downed}
                    assert name in downed or not downed & rest, f"seed {seed}: {name} {event}"
            assert rest <= set(world.living.split()), f"seed {seed}"


@pytest.mark.slow
def test_minority_whose_links_failed_one_by_one_eventually_exits() -> None:
    """Rare messages from each other must not count as evidence about the other members."""
    with Downing(seed=52) as world:
        world.ready()
        staggered(world, "a b", 52)
        world.run_for(s=20.0 + 120.0)
        assert world.living == "c d e"


@pytest.mark.slow
@pytest.mark.parametrize("seed", slow_after_first(range(8)))
def test_heal_at_the_moment_of_the_decision_never_yields_two_instances(seed: int) -> None:
    """The losing side does not resume while the winning side holds promises."""
    with Downing(seed=seed) as world:
        host = world.ready()
        world.cut(host)
        world.run_for(s=7.2 + 0.2 * seed)
        world.heal_all()
        world.run_for(s=30)
        assert world.log.overlaps() == []
        assert len(world.living.split()) >= 4
        if world[host].ended is not None:
            assert world.codes(host) == {10}
            world.rejoin(host)
            world.run_for(s=RESTART_S)
        world.check_recovers()


@pytest.mark.slow
def test_repeated_partition_at_the_same_addresses_is_decided_again() -> None:
    """I-91."""
    with Downing() as world:
        world.ready()
        for _ in range(3):
            world.partition("a b c | d e")
            world.run_for(s=30)
            assert world.living == "a b c"
            world.heal_all()
            world.rejoin("d e")
            world.run_for(s=RESTART_S)
            world.check_recovers()
            world.run_for(s=3)


@pytest.mark.slow
def test_oldest_member_is_chosen_by_join_order_not_by_address() -> None:
    """I-94: a is the youngest after it rejoins."""
    with Downing(strategy="keep-oldest:down_if_alone=false") as world:
        world.ready()
        world.leave("a")
        world.start("a")
        world.until_all_up()
        oldest = world.until_hosted()
        world.run_for(s=5)
        assert oldest != "a"
        world.cut(oldest)
        world.run_for(s=40)
        assert world.living == oldest
        assert world.log.overlaps() == []


@pytest.mark.slow
def test_downed_member_returns_only_as_a_new_process() -> None:
    """I-103."""
    with Downing() as world:
        world.ready()
        old = world["e"].view
        assert old is not None
        world.cut("e")
        world.run_for(s=30)
        world.heal_all()
        world.rejoin("e")
        world.run_for(s=RESTART_S)
        world.check_recovers()
        for node in world.nodes:
            assert node.view is not None
            assert old.self_id not in node.view.by_id


# Healthy clusters


@pytest.mark.parametrize("nodes", slow_after_first([3, 5, 7]))
@pytest.mark.parametrize("trouble", slow_after_first(["none", "stalls", "loss"]))
def test_a_healthy_host_does_not_flap(how_many: HowMany, nodes: int, trouble: str) -> None:
    """No contact is lost and no member is downed, even with 1 s stalls of a peer or 1% loss."""
    with Downing(nodes) as world:
        host = world.ready()
        other = world.younger(host)[0]
        if trouble == "stalls":
            world.every(10.0, lambda: world.pause(other, s=1.0))
        if trouble == "loss":
            world.shape(loss=0.01)
        world.run_for(s=60.0 * how_many(short=1, long=30))
        assert world.events_of(ContactChanged, held=True)
        assert world.events_of(ContactChanged, held=False) == []
        assert world.events_of(DowningDecided) == []
        assert len(world.living.split()) == nodes
        assert len(world.log.instances) == 1


@pytest.mark.slow
def test_join_storm_does_not_suspend_the_host() -> None:
    for seed in range(2):
        with Downing("a b c d e f g", seed=seed, absent="d e f g") as world:
            world.until_all_up()
            world.until_hosted()
            world.run_for(s=3)
            for _ in range(2):
                for name in "defg":
                    world.after(0.5 * random.Random(name).random(), world.start, name)
                world.run_for(s=10)
                world.until_all_up()
                for name in "defg":
                    world.leave(name)
            assert world.events_of(ContactChanged, held=False) == []
            assert world.living == "a b c"


# Manual downing


def test_an_operator_downs_a_reachable_host() -> None:
    """The host stops gracefully before its successor starts."""
    with Downing() as world:
        host = world.ready()
        by = world.younger(host)[1]
        world.run(world[by].system.cluster.down(world[host].address), node=by, within_s=30)
        world.run_until(lambda: not world[host].running, within_s=30)
        assert world.codes(host) == {11}
        world.rejoin(host)
        world.run_for(s=RESTART_S)
        world.check_recovers()


@pytest.mark.parametrize("downing", slow_after_first(["none", "keep-majority"]))
def test_member_downed_by_an_operator_while_paused_exits_with_11(downing: str) -> None:
    """Exit code 11 tells its supervisor not to restart it."""
    with Downing(strategy=downing) as world:
        host = world.ready()
        by = world.younger(host)[1]
        world.pause(host, s=25)
        world.run_for(s=0.5)
        world.run(world[by].system.cluster.down(world[host].address), node=by, within_s=20)
        world.run_until(lambda: not world[host].running, within_s=30)
        assert world.codes(host) == {11}


@pytest.mark.slow
def test_operator_downs_a_host_that_receives_nothing() -> None:
    """The successor waits until the host's last grant has expired."""
    with Downing() as world:
        host = world.ready_with_separate_leader()
        by = world.younger(host)[1]
        world.cut(world.younger(host), to=[host])
        world.run_for(s=0.3)
        began_at = world.now
        node = world[by]
        node.call(lambda: node.loop.create_task(node.system.cluster.down(world[host].address)))
        world.until_taken_over(within_s=10)
        assert world.now - began_at >= 1.5
        assert world.log.overlaps() == []


@pytest.mark.parametrize("seed", slow_after_first(range(6)))
def test_losing_side_that_is_heard_briefly_before_it_dies_is_replaced(seed: int) -> None:
    """I-88: the heal lasts long enough for a ping, but not to become reachable again."""
    with Downing(seed=seed, into_cut="lost") as world:
        assert world.ready() == "a"
        world.cut("a b")
        world.run_until(lambda: len(getattr(world["c"].view, "unreachable", ())) == 2, within_s=20)
        world.run_for(s=0.1)
        world.heal_all()
        world.run_for(s=0.05)
        world.crash("a b", silent=True)
        world.until_taken_over(within_s=20)
        assert world.living == "c d e"
        assert world.log.overlaps() == []


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["keep-majority", "keep-oldest"])
@pytest.mark.parametrize("hosts", [True, False], ids=["host", "standby"])
def test_resumed_member_exits_although_all_known_peers_have_crashed(
    hosts: bool, strategy: str
) -> None:
    """I-88: they had downed it, and their successors form the cluster."""
    with Downing("a b c d e", strategy, one_host=True, absent="d e", seeds="a b c") as world:
        host = world.ready()
        sleeper = host if hosts else world.younger(host)[-1]
        world.pause(sleeper, s=60)
        world.run_for(s=15)
        world.start("d e")
        world.run_for(s=15)
        for name in sorted({"a", "b", "c"} - {sleeper}):
            world.crash(name)
            world.run_for(s=5)
        asleep_at = world.now
        world.run_for(s=50)
        assert [
            step
            for step in world.log.steps
            if step.node == sleeper and step.at_s > asleep_at and step.kind != "stop"
        ] == []
        assert world.codes(sleeper) == {10}
        assert world.living == "d e"


class SlowToStop(Actor):
    """Delays the shutdown of its node."""

    async def post_stop(self, reason: object) -> None:
        await asyncio.sleep(4.0)


@pytest.mark.slow
def test_exiting_member_does_not_stop_the_surviving_cluster() -> None:
    """I-88: both sides have one member, and the stale one is older."""
    with Downing("a b c d", one_host=True, absent="d", seeds="a b c") as world:
        host = world.ready()
        world.spawn(SlowToStop, node=host)
        world.pause(host, s=40)
        world.run_for(s=15)
        world.start("d")
        for name in sorted({"a", "b", "c"} - {host}):
            world.run_for(s=8)
            world.crash(name)
        world.run_for(s=30)
        assert world.living == "d"


@pytest.mark.slow
@pytest.mark.parametrize("before_s", [3.0, 0.3, 0.001, -1.0])
def test_exiting_member_admits_no_joiner(before_s: float) -> None:
    """I-88: the joiner would inherit its stale view and form a separate cluster."""
    with Downing("a b c d e f", one_host=True, absent="d e f", seeds="a b c") as world:
        world.ready()
        world.spawn(SlowToStop, node="a")
        world.pause("a", s=40)
        world.after(40 - before_s, world.start, "f")
        world.run_for(s=15)
        world.start("d e")
        for name in "bc":
            world.run_for(s=8)
            world.crash(name)
        world.run_for(s=40)
        assert world.log.overlaps() == []
        assert world.codes("d e") == {None}


def test_member_confirmed_after_its_pause_survives_the_proven_crash_of_all_others() -> None:
    with Downing("a b c", one_host=True) as world:
        host = world.ready()
        other, sleeper = world.younger(host)
        world.pause(sleeper, s=4)
        world.run_for(s=10)
        world.crash([host, other])
        assert world.until_taken_over() <= 0.6
        assert world.living == sleeper


INJECTED = [
    ("no-contact", lambda: test_isolated_host_is_suspended_before_it_is_replaced(5)),
    ("no-gate", lambda: test_paused_host_runs_no_step_after_it_was_replaced(15.0)),
    ("no-joint", lambda: check_missed_agreement(0)),
    ("no-quiet", test_operator_downs_a_host_that_receives_nothing),
    ("found-by-seeds-only", test_seeds_on_the_losing_side_do_not_bootstrap_a_second_cluster),
]


@pytest.mark.parametrize(
    ("fault", "scenario"), slow_after_first_row(INJECTED), ids=[name for name, _ in INJECTED]
)
def test_injected_fault_is_detected(fault: str, scenario: Callable[[], object]) -> None:
    """Disabling a safety rule makes its scenario fail."""
    with sabotage(fault), pytest.raises((AssertionError, WorldError)):
        scenario()


def test_resumed_member_exits_soon_after_all_peers_were_replaced() -> None:
    """No known peer is left to notify it, but a join from a peer's address shows that the peer is
    gone.
    """
    with World(3, "a b c d e", settings=Settings(downing="keep-majority"), seeds="a") as world:
        world.until_all_up()
        world.pause("a", s=60)
        world.run_for(s=1)
        for name in "bcde":
            world.crash(name, silent=True)
        world.run_for(s=5)
        for name in "bcde":
            world.start(name)
        world.run_until(lambda: not world["a"].paused, within_s=60)
        woken_at = world.now
        world.run_until(lambda: not world["a"].running, within_s=60)
        assert world.now - woken_at < 12
