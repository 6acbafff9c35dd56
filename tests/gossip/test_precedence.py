"""SWIM's precedence rules: the effect of a message at incarnation i on a record at j.

Here alive is a member record, suspect a suspicion, dead a reachability record and left a tombstone.
The rows follow SWIM (2002) and memberlist.
"""

from __future__ import annotations

import pytest

from gossip.membership import Cause, Member, NodeId, Status, Tombstone
from gossip.messages import Gossip, Nack, Suspicion
from gossip.reachability import Record
from tests.gossip.subject import ME, OTHER, PEER, SUBJECT, J, Subject


def message(kind: str, incarnation: int) -> Gossip:
    match kind:
        case "alive":
            member = Member(SUBJECT, status=Status.UP, up_number=3, incarnation=incarnation)
            return Gossip(members=(member,))
        case "suspect":
            return Gossip(suspicions=(Suspicion(SUBJECT, incarnation, PEER),))
        case "dead":
            return Gossip(records=(Record(PEER, SUBJECT, True, 1, incarnation),))
        case _:
            return Gossip(tombstones=(Tombstone(SUBJECT, 2, Cause.LEFT),))


@pytest.mark.parametrize(
    ("kind", "incarnation", "held", "then"),
    [
        ("alive", J, "alive", "alive"),
        ("alive", J, "suspect", "suspect"),  # not newer, so it refutes nothing
        ("alive", J - 1, "suspect", "suspect"),
        ("alive", J + 1, "suspect", "alive"),  # the refutation
        ("alive", J, "dead", "dead"),
        ("alive", J + 1, "dead", "alive"),  # a record is void under a higher incarnation
        ("alive", J + 1, "left", "left"),  # this uid never returns
        ("suspect", J - 1, "alive", "alive"),
        ("suspect", J, "alive", "suspect"),
        ("suspect", J + 1, "alive", "suspect"),
        ("suspect", J, "suspect", "suspect"),
        ("suspect", J, "dead", "dead"),
        ("suspect", J, "left", "left"),
        ("dead", J - 1, "alive", "alive"),
        ("dead", J, "alive", "dead"),
        ("dead", J, "suspect", "dead"),
        ("dead", J - 1, "suspect", "suspect"),
        ("dead", J, "left", "left"),
        ("left", 0, "alive", "left"),
        ("left", 0, "suspect", "left"),
        ("left", 0, "dead", "left"),
        ("left", 0, "left", "left"),
    ],
)
def test_precedence(kind: str, incarnation: int, held: str, then: str) -> None:
    subject = Subject()
    subject.hold(held)
    subject.tell(message(kind, incarnation))
    assert subject.state == then


@pytest.mark.parametrize("kind", ["suspect", "dead"])
def test_accusation_of_an_unknown_process_adds_no_member(kind: str) -> None:
    subject = Subject()
    stranger = NodeId("10.0.0.9", 25520, 9)
    news = {
        "suspect": Gossip(suspicions=(Suspicion(stranger, 1, PEER),)),
        "dead": Gossip(records=(Record(PEER, stranger, True, 1, 1),)),
    }[kind]
    subject.tell(news)
    assert subject.machine.view is not None
    assert stranger not in subject.machine.view.by_id


def test_tombstone_of_an_unknown_process_is_kept_and_relayed() -> None:
    """A late alive message then meets the tombstone."""
    subject = Subject()
    stranger = NodeId("10.0.0.9", 25520, 9)
    subject.tell(Gossip(tombstones=(Tombstone(stranger, 1, Cause.LEFT),)))
    subject.wait(1.0)
    told = [
        stone.id
        for send in subject.sent
        if isinstance(send.message, Gossip)
        for stone in send.message.tombstones
    ]
    assert stranger in told
    subject.tell(Gossip(members=(Member(stranger, status=Status.UP, up_number=9),)))
    assert subject.machine.view is not None
    assert stranger not in subject.machine.view.by_id


@pytest.mark.parametrize(
    ("news", "refutes"),
    [
        (Gossip(suspicions=(Suspicion(ME, 0, PEER),)), True),
        (Gossip(records=(Record(PEER, ME, True, 1, 0),)), True),
        (Gossip(records=(Record(PEER, ME, False, 1, 0),)), False),
        (Gossip(suspicions=(Suspicion(ME, 1 << 40, PEER),)), False),  # forged
    ],
)
def test_messages_about_this_node(news: Gossip, refutes: bool) -> None:
    subject = Subject()
    subject.tell(news)
    own = [
        member.incarnation
        for send in subject.sent
        if isinstance(send.message, Gossip)
        for member in send.message.members
        if member.id == ME
    ]
    assert (1 in own) is refutes


def test_a_refuted_suspicion_is_not_counted_again() -> None:
    subject = Subject()
    subject.tell(Gossip(suspicions=(Suspicion(ME, 0, PEER),)))
    subject.sent.clear()
    subject.tell(Gossip(suspicions=(Suspicion(ME, 0, OTHER),)))
    shown = {
        member.incarnation
        for send in subject.sent
        if isinstance(send.message, Gossip)
        for member in send.message.members
        if member.id == ME
    }
    assert shown == {1}, "the refutation is repeated without a higher incarnation"


def test_unrefuted_suspicion_becomes_a_record() -> None:
    subject = Subject()
    subject.hold("suspect")
    subject.listen(14.0)  # the maximum timeout for four members with preset lan is 12 s
    assert subject.state == "dead"


def test_isolated_node_waits_twice_the_maximum_timeout() -> None:
    subject = Subject()
    subject.hold("suspect")
    subject.wait(14.0)
    assert subject.state == "suspect"
    subject.wait(14.0)  # a non-accuser makes the final checks first
    assert subject.state == "dead"


def test_suspicions_restart_when_isolation_ends() -> None:
    """The node's pings were only delayed, so the acks are about to arrive."""
    subject = Subject()
    subject.hold("suspect")
    subject.wait(20.0)
    subject.tell(Nack(0))
    subject.wait(0.5)
    assert subject.state == "suspect"
    subject.listen(14.0)
    assert subject.state == "dead"


def test_confirmations_shorten_a_suspicion() -> None:
    alone, confirmed = Subject(), Subject()
    for subject in (alone, confirmed):
        subject.hold("suspect")
    for accuser in (OTHER, PEER):
        confirmed.tell(Gossip(suspicions=(Suspicion(SUBJECT, J, accuser),)), sender=accuser)
    for subject in (alone, confirmed):
        subject.listen(3.8)  # a non-accuser waits for the accusers, then checks
    assert (alone.state, confirmed.state) == ("suspect", "dead")


def test_a_huge_incarnation_is_refused() -> None:
    """I-64: a forged record cannot make a member permanently irrefutable."""
    subject = Subject()
    subject.tell(message("alive", 1 << 60))
    assert subject.machine.view is not None
    assert subject.machine.view.by_id[SUBJECT].incarnation == J
    assert subject.machine.counters["incarnation-forged"] == 1


def test_peers_cannot_make_this_node_leave() -> None:
    """I-66: not even the leader."""
    subject = Subject()
    subject.tell(Gossip(members=(Member(ME, status=Status.UP, up_number=9),)))
    subject.tell(Gossip(members=(Member(ME, status=Status.LEAVING, up_number=9),)))
    assert subject.machine.view is not None
    assert subject.machine.view.by_id[ME].status is Status.UP
    assert subject.machine.counters["leave-forged"] == 1
