"""A healthy majority outlasts hosts that are lost in turn, and pods that keep crashing."""

import pytest

from node import Settings
from node.testkit.campaigns.sharded import ShardedWorld
from tests.scenarios.membership.replicas import Replicas
from tests.support.marks import slow_after_first_row

STAGGERED_LOSS, CRASH_LOOP = 10, 16  # seeds that play these scenarios


def crash_loop_until_takeover(world, pods, up_s, *, silent):
    """Lose the host, and return the seconds until its singleton runs again."""
    world.until_all_up()
    world.run_for(s=3.0)
    world.crash(world.hosts, silent=True)
    lost_at = world.now
    while world.now < lost_at + 30.0 and not world.hosts:
        world.move(pods)
        world.run_for(s=up_s)
        world.crash(pods, silent=silent)
        world.run_for(s=1.0)
    return world.now - lost_at


@pytest.mark.parametrize(
    ("members", "pods", "up_s", "silent"),
    slow_after_first_row(
        [("a b c d e", "x", 2.0, False), ("a b c", "x y", 0.5, False), ("a b c", "x", 2.0, True)]
    ),
)
def test_crash_looping_pods_do_not_block_a_takeover(members, pods, up_s, silent):
    with Replicas(nodes=f"{members} {pods}", absent=pods, hosts=True) as world:
        assert crash_loop_until_takeover(world, pods, up_s, silent=silent) < 20.0
        assert world.exits == []
        assert world.log.overlaps("subject") == []


@pytest.mark.parametrize(
    ("strategy", "period_s", "up_s"),
    slow_after_first_row(
        [("witness-majority", 1.0, 0.9), ("keep-majority", 1.0, 0.01), ("keep-majority", 2.0, 0.4)]
    ),
)
def test_two_members_outlast_a_pod_that_is_promoted_and_crashes(strategy, period_s, up_s):
    with Replicas(nodes="a b x", absent="x", hosts=True, settings={"downing": strategy}) as world:
        world.until_all_up()
        world.run_for(s=3.0)
        voters = set()
        for _ in range(round(40.0 / period_s)):
            world.move("x")
            world.run_for(s=up_s)
            world.crash("x", silent=True)
            world.run_for(s=period_s - up_s)
            assert world.exits == []
            voters |= {member.id for member in world["a"].view.members if member.counts}
        assert len(voters) > 2
        assert world.log.steps[-1].at_s > world.now - 1.0
        assert world.log.overlaps("subject") == []


@pytest.mark.slow
def test_base_shrinks_although_a_joiner_is_always_unreachable():
    """Under this strategy, only the leader has contact while a downed member is in the base."""
    settings = {"downing": "lease-majority"}
    with Replicas(nodes="a b c d e x", absent="x", hosts=True, settings=settings) as world:
        world.until_all_up()
        world.run_for(s=3.0)
        for _ in range(2):
            world.crash(world.hosts, silent=True)
            for _ in range(5):
                world.move("x")
                world.run_for(s=0.3)
                world.crash("x", silent=True)
                world.run_for(s=3.7)
            assert len(world.hosts) == 1
            assert world.log.steps[-1].at_s > world.now - 1.0
        assert world.exits == []
        assert world.log.overlaps("subject") == []


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["keep-majority", "static-quorum:quorum_size=3"])
def test_minority_exits_although_joiners_keep_crashing(strategy):
    """Until it exits, it runs nothing, and no new cluster can replace it."""
    settings = {"downing": strategy}
    with Replicas(nodes="a b c d e x", absent="x", hosts=True, settings=settings) as world:
        world.until_all_up()
        world.run_for(s=3.0)
        world.crash("c d e", silent=True)
        end = world.now + 40.0
        while world.now < end and not {"a", "b"} <= {name for name, _ in world.exits}:
            world.move("x")
            world.run_for(s=0.3)
            world.crash("x", silent=True)
            world.run_for(s=1.7)
        assert world.now < end


@pytest.mark.slow
def test_shards_run_again_during_a_crash_loop():
    with ShardedWorld(CRASH_LOOP, Settings(downing="keep-majority"), 3) as world:
        run = world.run_scenario()
    assert (run.kind, run.violations) == ("crash loop", [])


@pytest.mark.parametrize("recorded_s", [12.0, 30.0])
def test_the_youngest_member_alone_keeps_the_record_renewed(recorded_s, monkeypatch):
    monkeypatch.setattr(
        "node.control.discovery.machine.FULL_RATE_READERS", 0.1
    )  # c is like the 80th
    with Replicas(settings={"run_without_store_s": recorded_s}, hosts=True) as world:
        world.settle()
        youngest = max(world[0].view.members, key=lambda member: member.age_key).name
        world.lease_store.cut_off = {node.name for node in world} - {youngest}
        for _ in range(int(4 * recorded_s)):
            world.run_for(s=0.5)
            assert world[world.hosts[0]].system.runtime.gate.is_open_now
