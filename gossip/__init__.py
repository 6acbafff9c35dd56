"""Cluster membership and failure detection: SWIM as a pure state machine."""

from gossip.machine import GossipMachine
from gossip.membership import Cause, Member, MembershipView, NodeId, Status, Tombstone
from gossip.settings import GossipSettings

__all__ = [
    "Cause",
    "GossipMachine",
    "GossipSettings",
    "Member",
    "MembershipView",
    "NodeId",
    "Status",
    "Tombstone",
]
