"""Cluster membership and failure detection: SWIM as a pure state machine.

Each member keeps a table of all members, and publishes it to the higher layers as its *view*.

Invariant: members that have accepted the same updates hold the same table, whatever their order.
A removal leaves a *tombstone* that no update overrides, so a removed member returns only with a new
uid. Silence makes a member that is up *unreachable*, and never removes it: `downing` decides that.

One failover
------------

A, B and C are up. Each joiner has asked a seed for admission, echoed a challenge and received the
whole view. Now A's host loses power.

1. Once per probe interval, `Prober.tick` on B pings the next peer of a shuffled list. A sends no
   ack in time, so B asks up to three other members to ping it: an *indirect probe*. C would forward
   A's ack. It gets none, and sends a *nack*, which shows that B's own network works.
2. `Suspicions.suspect` makes A a *suspect*, and B its *accuser*. A is notified. If it were alive,
   it would *refute* the suspicion by raising its *incarnation* number.
3. `Suspicions.expire` waits for that, and the more accusers there are, the sooner it gives up.
   `UnreachableMembers.mark` then records that B cannot reach A.
4. Like every update, the record enters the `RumourQueue`, and is piggybacked on pings, acks and
   gossip rounds. C's `UpdateMerger` validates and applies it. On B and C, `ViewPublisher.publish`
   emits a view in which A is unreachable.
5. A is *undecided* until it returns or is marked down, and the view cannot *converge* meanwhile.
   When `downing` has decided, `Roster.members_downed` marks A down and notifies all members. A's
   singletons and shards can now start elsewhere.
6. The *leader* is not elected: it is the reachable member with the lowest address that is up or
   leaving, here B. Once C has reported the same view, `Convergence.is_complete` holds, and
   `Leadership.lead` replaces A with a tombstone. Joiners are promoted at that point too.

If only A's process dies, its kernel refuses connections, and `evidence.py` shortens these steps.

The files
---------

To check the invariant, read `membership.py`, `reachability.py` and `table.py`. Then read
`machine.py`, which lists its parts and runs them on `state.py`. The failover passes through:

- `probing.py`, `suspicion.py` and `unreachable.py`, which detect the failure.
- `dissemination.py`, `merging.py` and `roster.py`, which spread and apply updates.
- `views.py`, `convergence.py`, `leadership.py` and `leader_steps.py`, which reach agreement.

`joining.py`, `bootstrap.py`, `admission.py` and `leaving.py` begin and end a membership.
`events.py` and `messages.py` list the inputs and outputs. `docs/internals/gossip.md` has the
timings, and the differences from SWIM.

The machine is imported on first use, because a client needs only the records of members.
"""

from __future__ import annotations

import importlib
import sys
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import TYPE_CHECKING

from gossip.membership import Cause, Member, MembershipView, NodeId, Status, Tombstone
from gossip.settings import GossipSettings

if TYPE_CHECKING:
    from gossip.machine import GossipMachine

__all__ = [
    "Cause", "GossipMachine", "GossipSettings", "Member", "MembershipView", "NodeId", "Status",
    "Tombstone",
]  # fmt: skip

_MOVED = {
    "gossip.authority": "gossip.validation",
    "gossip.ground": "gossip.state",
    "gossip.hearsay": "gossip.corroboration",
    "gossip.leading": "gossip.leader_steps",
    "gossip.seeking": "gossip.joining",
}


class _OldPaths:
    """Keeps the module paths of release 0.1 working."""

    def find_spec(self, name: str, path: object, target: object = None) -> ModuleSpec | None:
        return ModuleSpec(name, self) if name in _MOVED else None  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, placeholder: ModuleType) -> None:
        sys.modules[placeholder.__name__] = importlib.import_module(_MOVED[placeholder.__name__])


sys.meta_path.append(_OldPaths())


def __getattr__(name: str) -> object:
    if name == "GossipMachine":
        return importlib.import_module("gossip.machine").GossipMachine
    try:
        return importlib.import_module(f"gossip.{name}")  # `import gossip` gives every module
    except ModuleNotFoundError:
        raise AttributeError(f"module 'gossip' has no attribute {name!r}") from None
