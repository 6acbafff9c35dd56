"""The failure detector of one machine: final checks, notifications and local health."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import pytest

from gossip.effects import Paused, Publish, Send
from gossip.events import Dial, Dialled, DialOutcome, PeerFrame
from gossip.membership import Member, NodeId, Status
from gossip.messages import Gossip, Nack, Notice, Ping, PingRequest, Suspicion
from gossip.reachability import Record
from gossip.settings import GossipSettings
from tests.gossip.cluster import GossipNetwork
from tests.gossip.subject import OTHER, PEER, SUBJECT, J, Subject
from tests.support.marks import slow_after_first

NEWCOMER = NodeId("10.0.0.9", 25520, 9)


class Asked(Subject):
    """A subject whose dials have the result `outcome`."""

    outcome = DialOutcome.UNKNOWN
    answers_late = False  # each result arrives after the next dial

    def wait(self, for_s: float) -> None:
        end = self.now + for_s
        while self.machine.deadline <= end:
            self.now = max(self.now, self.machine.deadline)
            effects = self.machine.tick(self.now)
            self.sent += [effect for effect in effects if isinstance(effect, Send)]
            self.dials += [effect for effect in effects if isinstance(effect, Dial)]
            while len(self.dials) > self.answers_late:
                dial = self.dials.pop(0)
                answer = Dialled(dial.peer, dial.attempt, self.outcome, None)
                self.machine.handle(answer, self.now)
        self.now = end


def accuse(subject: Subject) -> None:
    """Let two peers accuse the member. We accuse it when our own probe fails."""
    subject.hold("suspect")
    subject.tell(Gossip(suspicions=(Suspicion(SUBJECT, J, PEER),)))


def test_suspect_that_answers_a_dial_is_unresponsive_and_gets_the_maximum_timeout() -> None:
    dead, busy = Asked(), Asked()
    busy.outcome = DialOutcome.ANSWERED
    for subject in (dead, busy):
        accuse(subject)
        subject.listen(8.0)
    assert (dead.state, busy.state) == ("dead", "suspect")
    assert busy.machine.view is not None
    assert busy.machine.view.unresponsive == {SUBJECT}
    busy.listen(20.0)
    assert busy.state == "dead"


@pytest.mark.slow
def test_late_accuser_still_makes_the_final_checks() -> None:
    """Two peers accuse the member before our probe fails, but it answers our dial."""
    for seed in range(100):
        busy = Asked(GossipSettings(suspicion_confirmations=1, health_max=1), seed=seed)
        busy.outcome, busy.answers_late = DialOutcome.ANSWERED, True
        for accuser in (PEER, OTHER):
            busy.tell(Gossip(suspicions=(Suspicion(SUBJECT, J, accuser),)), sender=accuser)
        busy.listen(6.0)
        assert (seed, busy.state) == (seed, "suspect")
        assert busy.machine.view is not None
        assert busy.machine.view.unresponsive == {SUBJECT}


def test_answer_to_an_earlier_dial_counts() -> None:
    """On a busy host, each result arrives after the next dial."""
    busy = Asked()
    busy.outcome, busy.answers_late = DialOutcome.ANSWERED, True
    accuse(busy)
    busy.listen(8.0)
    assert busy.state == "suspect"


def test_connection_accepted_only_by_the_kernel_does_not_extend_a_suspicion() -> None:
    """The kernel accepts connections for a stopped process too."""
    stopped = Asked()
    stopped.outcome = DialOutcome.ACCEPTED
    accuse(stopped)
    stopped.listen(8.0)
    assert stopped.state == "dead"


def test_plain_swim_makes_no_final_checks() -> None:
    plain = Asked(GossipSettings(lifeguard=False))
    plain.outcome = DialOutcome.ANSWERED
    plain.hold("suspect")
    plain.wait(2.1)
    assert plain.state == "dead"


def test_sender_of_a_stale_record_is_sent_the_suspicion() -> None:
    """The suspect gets it too, so that it can refute it."""
    subject = Subject()
    subject.hold("suspect")
    subject.sent.clear()
    subject.tell(Gossip(members=(Member(SUBJECT, status=Status.UP, up_number=3, incarnation=J),)))
    told = {
        send.to
        for send in subject.sent
        if isinstance(send.message, Gossip)
        and any(one.subject == SUBJECT for one in send.message.suspicions)
    }
    assert told == {PEER, SUBJECT}


def test_sender_of_a_refuted_suspicion_is_sent_the_refutation() -> None:
    subject = Subject()
    subject.sent.clear()
    subject.tell(Gossip(suspicions=(Suspicion(SUBJECT, J - 1, OTHER),)))
    shown = [
        member.incarnation
        for send in subject.sent
        if send.to == PEER and isinstance(send.message, Gossip)
        for member in send.message.members
    ]
    assert shown == [J]
    assert subject.state == "alive"


def test_quarantine_needs_two_observers() -> None:
    """Once two observers quarantine a member, its refutation does not void their records."""
    subject = Subject()
    subject.tell(Gossip(records=(Record(OTHER, SUBJECT, True, 1, J - 1, held=True),)))
    assert subject.state == "alive"
    subject.tell(Gossip(records=(Record(PEER, SUBJECT, True, 1, J - 1, held=True),)))
    assert subject.state == "dead"
    subject.tell(Gossip(records=(Record(PEER, SUBJECT, False, 2, J),)))
    assert subject.state == "alive"


def test_notice_is_merged_and_not_relayed() -> None:
    for message, told_on in (
        (Notice(Gossip(members=(Member(NEWCOMER),))), False),
        (Gossip(members=(Member(NEWCOMER),)), True),
    ):
        subject = Subject()
        subject.tell(message)
        assert subject.machine.view is not None
        assert NEWCOMER in subject.machine.view.by_id
        subject.sent.clear()
        subject.listen(1.0)
        relayed = any(
            member.id == NEWCOMER
            for send in subject.sent
            if isinstance(send.message, Gossip)
            for member in send.message.members
        )
        assert relayed is told_on


def test_helper_sends_its_nack_in_time() -> None:
    """The nack arrives before the probe ends, so the prober's local health does not suffer."""
    subject = Subject()
    subject.tell(PingRequest(77, SUBJECT))
    subject.sent.clear()
    subject.wait(0.21)
    assert [send for send in subject.sent if send.message == Nack(77)] == [Send(PEER, Nack(77))]


@pytest.mark.slow
def test_unhealthy_node_accuses_only_a_few_members() -> None:
    """One of twenty members receives nothing, and no other node marks a member unreachable for
    it."""
    names = " ".join("abcdefghijklmnopqrst")
    cluster = GossipNetwork(3)
    for name in names.split():
        cluster.start(name, "a")
    cluster.wait(cluster.all_up(names), within_s=10)
    cluster.run_for(5)
    cluster.cuts |= {(name, "t") for name in names.split() if name != "t"}
    accused: set[NodeId] = set()
    lost: set[NodeId] = set()

    def observe(name: str, node: object, effects: list[object]) -> None:
        for effect in effects:
            if name == "t" and isinstance(effect, Send) and isinstance(effect.message, Gossip):
                accused.update(s.subject for s in effect.message.suspicions)
            if name != "t" and isinstance(effect, Publish):
                lost.update(getattr(effect.fact, "unreachable", ()))

    cluster.observer = observe
    cluster.run_for(20)
    assert 1 <= len(accused) <= 10
    assert lost <= {cluster.nodes["t"].id}


def test_stream_of_refutations_does_not_multiply_the_gossip_of_a_large_cluster() -> None:
    names = "abcdefghijkl"
    cluster = GossipNetwork(3)
    for name in names:
        cluster.start(name, "a")
    cluster.wait(cluster.all_up(" ".join(names)), within_s=10)
    machine, peer = cluster.nodes["a"].machine, cluster.nodes["b"].id
    cluster.wait(lambda: machine.local_health == 0, within_s=10)
    record, effects = machine.view.by_id[peer], []
    for step in range(1, 41):
        now = cluster.now + step / 100
        news = Gossip(members=(replace(record, incarnation=record.incarnation + step),))
        effects += machine.handle(PeerFrame(peer, machine.head, (news,)), now)
        effects += machine.tick(now)
    packets = [e for e in effects if isinstance(e, Send) and isinstance(e.message, Gossip)]
    assert 3 * 3 <= len(packets) <= 3 * 8  # one hurry, and some piggybacked rumours


def test_paused_node_confirms_its_membership_before_acting_as_a_helper() -> None:
    """I-71: it may have been removed meanwhile."""
    subject = Subject()
    effects = subject.machine.handle(Paused(30.0), subject.now)
    asked = [e for e in effects if isinstance(e, Send) and isinstance(e.message, Ping)]
    assert len(asked) == 3
    subject.sent.clear()
    subject.tell(PingRequest(78, SUBJECT))
    assert not [send for send in subject.sent if isinstance(send.message, Ping)]


@pytest.mark.parametrize("seed", slow_after_first(range(4)))
def test_crashed_joiners_do_not_hide_a_lost_voter(seed: int) -> None:
    cluster = GossipNetwork(seed)
    observer, _, lost = (cluster.start(name, "a") for name in "abc")
    cluster.wait(cluster.all_up("a b c"), 10.0)
    cluster.run_for(5.0)
    for name in "defghijklmnopqrstuvwxyz":
        if name == "o":
            cluster.crash("c", sockets_close=False)
        joiner = cluster.start(name, "a")
        is_admitted = partial(lambda node: node.id in observer.view.by_id, joiner)
        assert cluster.run_until(is_admitted, within_s=2.0, step_s=0.0002)
        cluster.crash(name, sockets_close=False)
        cluster.run_for(1.0)
        assert observer.machine.local_health <= 2
    assert lost.id in observer.view.unreachable
