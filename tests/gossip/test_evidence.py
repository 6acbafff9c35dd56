"""Link evidence and proof of a crash (I-86, I-87)."""

from __future__ import annotations

from dataclasses import replace

import pytest

from gossip.effects import Paused
from gossip.events import (
    Dial,
    Dialled,
    DialOutcome,
    LinkLost,
    PeerFrame,
    ProcessEnded,
    UnwatchProcess,
    WatchProcess,
    WatchRefused,
)
from gossip.membership import Cause, Status
from gossip.messages import LinkAnswer
from tests.gossip.cluster import GossipNetwork, Node, formed, view_of


@pytest.mark.parametrize("names", ["a b", "a b c", "a b c d e"])
def test_confirmed_refusal_makes_a_member_unreachable_at_once(names: str) -> None:
    """It needs a confirmation from each other member, up to two."""
    cluster = formed(names)
    victim = names[-1]
    node = cluster.nodes[victim].id
    cluster.crash(victim)
    took_s = cluster.wait(lambda: node in view_of(cluster, "a").unreachable, within_s=5)
    assert took_s < 0.1
    # Across hosts there is no proof, so it stays unreachable until it returns or restarts.
    assert view_of(cluster, "a").by_id[node].status is Status.UP


def test_unconfirmed_refusal_only_shortens_the_suspicion() -> None:
    """A firewall resets our links to the member, but the others still reach it."""
    cluster = formed("a b c")
    c = cluster.nodes["c"].id
    effects = cluster.nodes["a"].machine.handle(LinkLost(c), cluster.now)
    dial = next(effect for effect in effects if isinstance(effect, Dial))
    cluster.feed("a", Dialled(c, dial.attempt, DialOutcome.REFUSED, DialOutcome.REFUSED))
    assert c in view_of(cluster, "a").suspects
    cluster.run_for(5)
    assert c not in view_of(cluster, "a").unreachable
    assert c not in view_of(cluster, "a").suspects


def test_lost_link_that_reconnects_has_no_effect() -> None:
    cluster = formed("a b c")
    c = cluster.nodes["c"].id
    cluster.feed("a", LinkLost(c))
    cluster.run_for(5)
    assert c not in view_of(cluster, "a").unreachable
    assert c not in view_of(cluster, "a").suspects


def test_unanswered_dial_is_not_evidence() -> None:
    """A partition refuses nothing, so only the suspicion timeout applies."""
    cluster = formed("a b c")
    c = cluster.nodes["c"].id
    cluster.cut("c", "a b")
    cluster.feed("a", LinkLost(c))
    cluster.run_for(0.3)
    assert c not in view_of(cluster, "a").unreachable


def test_unsolicited_link_answer_is_ignored() -> None:
    cluster = formed("a b c")
    c = cluster.nodes["c"].id
    b = cluster.nodes["b"]
    cluster.feed("a", PeerFrame(b.id, b.machine.head, (LinkAnswer(c, 7, True),)))
    assert cluster.nodes["a"].machine.counters["link-answer-unasked"] == 1
    assert c not in view_of(cluster, "a").unreachable


def watch_effects(cluster: GossipNetwork) -> list[WatchProcess]:
    """Return a list that collects the process-watching effects from now on."""
    orders: list[WatchProcess] = []

    def observe(name: str, node: Node, effects: list[object]) -> None:
        orders.extend(effect for effect in effects if isinstance(effect, WatchProcess))

    cluster.observer = observe
    return orders


def test_exit_reported_by_the_kernel_downs_the_member_at_once() -> None:
    cluster = formed("a b c", same_kernel=True)
    b = cluster.nodes["b"].id
    cluster.crash("b", sockets_close=False)
    cluster.feed("a", ProcessEnded(b))
    cluster.run_for(0.1)
    for name in "ac":
        assert b not in view_of(cluster, name).by_id
        assert view_of(cluster, name).gone[b] is Cause.CRASHED
        assert view_of(cluster, name).gone[b].is_proof


def test_process_is_unwatched_after_its_proven_exit() -> None:
    watched = formed("a b", same_kernel=True)
    effects = watched.nodes["a"].machine.handle(ProcessEnded(watched.nodes["b"].id), watched.now)
    assert any(isinstance(effect, UnwatchProcess) for effect in effects)


@pytest.mark.parametrize("same_kernel", [True, False])
def test_a_process_of_our_kernel_is_watched_when_it_joins(same_kernel: bool) -> None:
    cluster = GossipNetwork()
    orders = watch_effects(cluster)
    cluster.start("a", "a", same_kernel=same_kernel)
    cluster.start("b", "a", same_kernel=same_kernel)
    cluster.wait(cluster.all_up("a b"), within_s=5)
    assert bool(orders) is same_kernel


@pytest.mark.parametrize(
    ("refusals", "gap_s", "proven"),
    [(1, 0.0, False), (2, 0.06, True), (2, 0.01, False)],
)
def test_without_a_pidfd_both_ports_must_refuse_twice_apart(
    refusals: int, gap_s: float, proven: bool
) -> None:
    """Same boot id, same network namespace."""
    cluster = formed("a b c", same_kernel=True)
    a, b = cluster.nodes["a"], cluster.nodes["b"].id
    cluster.crash("b", sockets_close=False)
    now = cluster.now
    a.machine.handle(WatchRefused(b), now)
    effects = a.machine.handle(LinkLost(b), now)
    dial = next(effect for effect in effects if isinstance(effect, Dial))
    for number in range(refusals):
        a.machine.handle(
            Dialled(b, dial.attempt, DialOutcome.REFUSED, DialOutcome.REFUSED),
            now + number * gap_s,
        )
    view = a.view
    assert view is not None
    assert (b not in view.by_id or view.by_id[b].status is Status.DOWN) is proven


def test_one_accepting_port_prevents_a_proof() -> None:
    cluster = formed("a b c", same_kernel=True)
    a, b = cluster.nodes["a"], cluster.nodes["b"].id
    a.machine.handle(WatchRefused(b), cluster.now)
    effects = a.machine.handle(LinkLost(b), cluster.now)
    dial = next(effect for effect in effects if isinstance(effect, Dial))
    for number in range(4):
        a.machine.handle(
            Dialled(b, dial.attempt, DialOutcome.REFUSED, DialOutcome.ACCEPTED),
            cluster.now + 0.06 * number,
        )
    assert view_of(cluster, "a").by_id[b].status is Status.UP


def test_refusal_from_another_host_is_never_proof() -> None:
    """A firewall can send resets while the process is running."""
    cluster = formed("a b c")
    a, b = cluster.nodes["a"], cluster.nodes["b"].id
    effects = a.machine.handle(LinkLost(b), cluster.now)
    dial = next(effect for effect in effects if isinstance(effect, Dial))
    for number in range(10):
        a.machine.handle(
            Dialled(b, dial.attempt, DialOutcome.REFUSED, DialOutcome.REFUSED),
            cluster.now + 0.06 * number,
        )
    assert view_of(cluster, "a").by_id[b].status is Status.UP


def test_own_pause_causes_no_accusations() -> None:
    """I-87."""
    cluster = formed("a b c")
    cluster.nodes["a"].pause(5)
    cluster.run_for(4.9)
    cluster.feed("a", Paused(5.0))
    cluster.run_for(3)
    assert view_of(cluster, "a").unreachable == frozenset()
    cluster.wait(cluster.all_up("a b c"), within_s=10)


def test_crash_evidence_never_watches_nothing() -> None:
    settings = replace(GossipNetwork().settings, crash_evidence="never")
    cluster = GossipNetwork(settings=settings)
    orders = watch_effects(cluster)
    cluster.start("a", "a", same_kernel=True)
    cluster.start("b", "a", same_kernel=True)
    cluster.wait(cluster.all_up("a b"), within_s=5)
    assert orders == []
