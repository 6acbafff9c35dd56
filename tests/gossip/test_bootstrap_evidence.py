"""Only a reply shows that a process has no cluster; its own request does not.

A process that binds its port late could otherwise rely on a request that was sent before its sender
bootstrapped.
"""

from __future__ import annotations

import random

from gossip.events import ClusterFounded, Dialled, DialOutcome, PeerFrame, Started
from gossip.machine import GossipMachine
from gossip.membership import Member, NodeId
from gossip.messages import Head, JoinRequest, LookingToo
from gossip.settings import GossipSettings

LOW = NodeId("127.0.0.1", 20001, 1)
MIDDLE = NodeId("127.0.0.1", 20002, 2)
HIGH = NodeId("127.0.0.1", 20003, 3)


def looking(node: NodeId, *others: NodeId) -> GossipMachine:
    """Return a process that has just started. It and the others are the seeds."""
    machine = GossipMachine(
        Member(node), cluster_name="t", settings=GossipSettings(), rng=random.Random(1)
    )
    machine.handle(Started((node[:2], *(other[:2] for other in others))), 0.0)
    return machine


def hears(machine: GossipMachine, peer: NodeId, message: object, now: float) -> bool:
    """Deliver a message from another joiner; return True if we then bootstrap."""
    return founded(machine.handle(PeerFrame(peer, Head(0), (message,)), now))


def founded(effects: list[object]) -> bool:
    """Return True if the effects include a bootstrap."""
    return any(isinstance(getattr(effect, "fact", None), ClusterFounded) for effect in effects)


def request_of(node: NodeId) -> JoinRequest:
    """Return the join request of a process."""
    return JoinRequest(Member(node), "t", (), ())


def port_closed(node: NodeId) -> Dialled:
    """Report that our own kernel refused the dial."""
    return Dialled(node._replace(uid=0), 0, DialOutcome.REFUSED, None)


def test_reply_allows_a_bootstrap_but_a_request_does_not() -> None:
    """I-82: a requester may have bootstrapped since, but a replier defers to a lower address."""
    machine = looking(LOW, HIGH)
    assert not hears(machine, HIGH, request_of(HIGH), 0.01)
    assert hears(machine, HIGH, LookingToo("t", ()), 0.02)


def test_closed_local_port_counts_as_a_reply() -> None:
    assert founded(looking(HIGH, LOW).handle(port_closed(LOW), 0.01))


def test_request_invalidates_an_earlier_closed_port() -> None:
    """I-82: the port was closed only until that process had bound it."""
    machine = looking(LOW, MIDDLE, HIGH)
    assert not founded(machine.handle(port_closed(MIDDLE), 0.01))
    assert not hears(machine, MIDDLE, request_of(MIDDLE), 0.02)
    assert not hears(machine, HIGH, LookingToo("t", ()), 0.03), "the middle one has not answered"
    assert hears(machine, MIDDLE, LookingToo("t", ()), 0.04)
