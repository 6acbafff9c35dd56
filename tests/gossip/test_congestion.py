"""In a large cluster, neither a crash nor slow replies may make every member spread updates."""

from __future__ import annotations

from collections import Counter

import pytest

from gossip.events import CongestionChanged, MembersDowned, PortRefused
from gossip.membership import Cause
from gossip.messages import Gossip, Ping, Suspicion, WhoAreYou
from tests.gossip.cluster import DELAY_S, GossipNetwork, formed, view_of

NAMES = "a b c d e f g h i j k l m n o p"


def logged(names: str = NAMES) -> GossipNetwork:
    cluster = formed(names)
    cluster.run_for(5)  # local health starts low
    cluster.log = []
    return cluster


def accusers(cluster: GossipNetwork, name: str) -> set[str]:
    subject = cluster.nodes[name].id
    sent = (news for _, to, news in cluster.log if isinstance(news, Gossip) and to != subject)
    return {s.accuser.host for news in sent for s in news.suspicions if s.subject == subject}


def pings_per_s(cluster: GossipNetwork, for_s: float = 4.0) -> float:
    cluster.log.clear()
    cluster.run_for(for_s)
    return sum(isinstance(message, Ping) for _, _, message in cluster.log) / for_s


def congested(cluster: GossipNetwork) -> set[str]:
    def is_congested(facts: list[object]) -> bool:
        changes = [fact.is_congested for fact in facts if isinstance(fact, CongestionChanged)]
        return changes[-1:] == [True]

    return {name for name, node in cluster.nodes.items() if is_congested(node.facts)}


def test_only_the_watchers_accuse_a_killed_member_but_all_learn_of_its_refusal() -> None:
    cluster = logged()
    victim, others = cluster.nodes["p"].id, NAMES.split()[:-1]
    cluster.crash("p")
    cluster.wait(lambda: all(victim in view_of(cluster, n).unreachable for n in others), 0.3)
    cluster.run_for(2)
    assert len(accusers(cluster, "p")) <= cluster.settings.watched
    assert all(PortRefused(victim) in cluster.nodes[name].facts for name in others)


def test_member_that_is_killed_with_its_watchers_is_still_found_from_its_refusal() -> None:
    cluster = logged()
    ring = sorted(cluster.nodes, key=lambda name: cluster.nodes[name].id.uid)
    for name in ring[:5]:
        cluster.crash(name)
    last = cluster.nodes[ring[4]].id
    cluster.wait(lambda: all(last in view_of(cluster, n).unreachable for n in ring[5:]), 2.5)


def test_member_that_keeps_sending_is_not_accused_by_those_that_hear_it() -> None:
    cluster = logged()
    cluster.mute(NAMES.split(), "a")
    hearers = NAMES.split()[1:8]
    for _ in range(40):
        for name in hearers:
            cluster.say("a", name)
        cluster.run_for(0.1)
    deaf = {cluster.nodes[name].id.host for name in NAMES.split()[8:]}
    assert set() < accusers(cluster, "a") <= deaf


def test_slow_replies_slow_the_probes_down_until_they_end() -> None:
    cluster = logged()
    usual = pings_per_s(cluster)
    cluster.faults.delay_s = (0.2, 0.24)
    cluster.run_for(8)
    assert congested(cluster) == cluster.nodes.keys()
    assert pings_per_s(cluster) < usual / 3
    cluster.faults.delay_s = DELAY_S
    cluster.run_for(16)
    assert congested(cluster) == set()
    assert pings_per_s(cluster) == pytest.approx(usual, rel=0.1)


def test_small_cluster_keeps_its_pace() -> None:
    cluster = logged("a b c d e")
    usual = pings_per_s(cluster)
    cluster.faults.delay_s = (0.1, 0.12)
    cluster.run_for(4)
    assert congested(cluster) == set()
    assert pings_per_s(cluster) == pytest.approx(usual, rel=0.15)


def test_refutations_slow_every_member_down_and_a_lost_host_is_still_found() -> None:
    cluster = logged()
    for name in "bcd":
        suspicion = Suspicion(cluster.nodes[name].id, 0, cluster.nodes["a"].id)
        cluster.say("a", name, Gossip(suspicions=(suspicion,)))
    cluster.wait(lambda: congested(cluster) >= set(NAMES.split()[4:]), 1.0)
    cluster.crash("p", sockets_close=False)
    cluster.wait(lambda: cluster.nodes["p"].id in view_of(cluster, "a").unreachable, 12)


def test_members_share_the_search_for_downed_ones() -> None:
    cluster = logged()
    lost = tuple(cluster.nodes[name].id for name in "nop")
    for name in "nop":
        cluster.crash(name)
    cluster.run_for(1)
    cluster.feed("a", MembersDowned(lost, Cause.DOWNED))
    cluster.wait(cluster.all_up(NAMES[:-6]), 5)
    cluster.log.clear()
    cluster.run_for(10)
    asked = Counter(to.host for _, to, message in cluster.log if isinstance(message, WhoAreYou))
    assert all(10 <= asked[node.host] <= 40 for node in lost)
