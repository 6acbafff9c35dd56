"""Joining and crash evidence with virtual addresses and port mappings."""

from __future__ import annotations

import math
import random
from dataclasses import replace

import pytest

from gossip.events import Dial, Dialled, DialOutcome, IslandMet, PeerFrame, Started
from gossip.machine import GossipMachine
from gossip.membership import Cause, Member, NodeId, mapped_net_ns
from gossip.messages import Head, WhoAreYou
from gossip.settings import GossipSettings
from tests.gossip import cluster as harness

VIRTUAL = "v"


class Balanced(harness.GossipNetwork):
    """The address of `v` leads to a random one of `backends`."""

    backends = ""

    def send_frame(self, name, to, frame):
        if to.host == harness._host(VIRTUAL):
            to = to._replace(host=harness._host(self.rng.choice(self.backends.split())))
        super().send_frame(name, to, frame)


@pytest.mark.parametrize("backends", ["a", "a b", "a b c"])
@pytest.mark.parametrize("seed", range(3))
def test_a_joiner_is_welcomed_through_a_virtual_seed(backends, seed):
    cluster = Balanced(seed)
    cluster.backends = backends
    for name in "ab":
        cluster.start(name, "a")
    cluster.wait(cluster.all_up("a b"), within_s=10)
    joiner = cluster.start("c", VIRTUAL)
    cluster.wait(cluster.all_up("a b c"), within_s=20)
    cluster.run_for(30)
    assert len(cluster.clusters()) == 1
    assert not joiner.machine.counters.get("welcome-ignored")
    assert not joiner.machine.counters.get("island-answer-unasked")


def test_processes_behind_a_virtual_seed_never_bootstrap():
    cluster = Balanced()
    cluster.backends = "a b"
    for name in "ab":
        cluster.start(name, VIRTUAL)
    cluster.run_for(60)
    assert not cluster.clusters()


def test_a_second_cluster_is_found_through_a_virtual_seed():
    cluster = Balanced()
    cluster.backends = "a"
    cluster.start("a", "a")
    cluster.start("b", "a")
    cluster.wait(cluster.all_up("a b"), within_s=10)
    second = cluster.start("c", VIRTUAL, found=True)
    cluster.wait(lambda: second.exit is not None, within_s=30)
    assert any(isinstance(fact, IslandMet) for fact in second.facts)


def bootstraps_at(host, *, is_mapped=False, asked_at=math.inf):
    """Return when a process bootstraps whose other seed, on its own host, refuses every dial.

    From `asked_at` on, a member at that seed probes the process, as it does all its seeds.
    """
    me, seed, settings = NodeId(host, 2, 7), NodeId(host, 1, 8), GossipSettings()
    record = Member(me, net_ns=mapped_net_ns(me) if is_mapped else 1)
    machine = GossipMachine(record, cluster_name="t", settings=settings, rng=random.Random(1))
    now, effects = 0.0, machine.handle(Started((seed[:2], me[:2])), 0.0)
    while now < 30.0:
        for dial in (effect for effect in effects if isinstance(effect, Dial)):
            machine.handle(Dialled(dial.peer, dial.attempt, DialOutcome.REFUSED, None), now)
        if machine.cluster_id:
            return now
        now = min(machine.deadline, asked_at)
        if now == asked_at:
            asked_at += settings.island_probe_s
            machine.handle(PeerFrame(seed, Head(5), (WhoAreYou("t", 5, 1, 1),)), now)
        effects = machine.tick(now)
    return None


@pytest.mark.parametrize("host", ["127.0.0.1", "10.0.0.1"])
@pytest.mark.parametrize("is_mapped", [False, True])
def test_only_an_unmapped_process_bootstraps_past_a_refusing_seed_on_its_host(host, is_mapped):
    assert (bootstraps_at(host, is_mapped=is_mapped) is None) is is_mapped


@pytest.mark.parametrize("host", ["127.0.0.1", "127.0.0.2", "::1", "localhost"])
def test_refusing_seed_on_loopback_delays_no_bootstrap(host):
    assert bootstraps_at(host) == 0.0


@pytest.mark.parametrize("asked_at", [0.05, 1.0, 2.5])
def test_running_seed_behind_a_failed_mapping_prevents_a_bootstrap(asked_at):
    assert bootstraps_at("10.0.0.1", asked_at=asked_at) is None


@pytest.mark.parametrize("mapped", ["", "b", "a b"])
def test_refused_ports_prove_no_crash_behind_a_mapping(mapped, monkeypatch):
    """Both share a kernel and a network namespace, but cannot watch each other's process."""

    def record(**fields):
        member = Member(**fields)
        net_ns = mapped_net_ns(member.id) if member.name in mapped.split() else member.net_ns
        return replace(member, pid_ns=member.pid, net_ns=net_ns)

    monkeypatch.setattr(harness, "Member", record)
    cluster = harness.GossipNetwork()
    a, b = (cluster.start(name, "a", same_kernel=True) for name in "ab")
    cluster.wait(cluster.all_up("a b"), within_s=10)
    cluster.crash("b")  # the forwarder's death looks the same
    cluster.run_for(10)
    assert a.view.gone.get(b.id) is (None if mapped else Cause.CRASHED)
    assert (b.id in a.view.unreachable) is bool(mapped)
