"""Cluster membership and failure detection: SWIM as a pure state machine."""

import sys

from gossip.machine import GossipMachine
from gossip.membership import Cause, Member, MembershipView, NodeId, Status, Tombstone
from gossip.settings import GossipSettings

__all__ = [
    "Cause", "GossipMachine", "GossipSettings", "Member", "MembershipView", "NodeId", "Status",
    "Tombstone",
]  # fmt: skip

# Keeps the module paths of release 0.1 working. `gossip.machine` has imported the new ones.
_MOVED = {
    "authority": "validation",
    "ground": "state",
    "hearsay": "corroboration",
    "leading": "leader_steps",
    "seeking": "joining",
}
for _old, _new in _MOVED.items():
    globals()[_old] = sys.modules[f"gossip.{_old}"] = sys.modules[f"gossip.{_new}"]
