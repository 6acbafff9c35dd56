"""What a process remembers of its previous cluster, and how several such memories combine.

A restarted process must not bootstrap while its previous cluster may still run. Any remembered
member may have admitted new members before it stopped, so each of them has to be accounted for
with its own last member list. `gossip.bootstrap` applies this rule;
`node.control.discovery.state_dir` stores the lists.
"""

from collections.abc import Iterable
from itertools import chain, repeat
from typing import NamedTuple

from gossip.frozen import frozen
from gossip.membership import NodeId

FORMER_MAX = 64


@frozen
class Lineage:
    """Where a list of remembered addresses comes from. A state file of release 0.1 has none.

    Attributes:
        cluster_id: The cluster that the list describes; 0 if unknown, or if there are several.
        removals: How many members that cluster had removed. It orders the cluster's lists.
        uids: The uid of the member at each address, in the same order; 0 or missing if unknown.
        former: Stopped members whose last list is included, most recent first. These are usually
            earlier runs of this process, possibly at other addresses.
        is_incomplete: True if the stored state is unreadable or out of date.
    """

    cluster_id: int = 0
    removals: int = 0
    uids: tuple[int, ...] = ()
    former: tuple[NodeId, ...] = ()
    is_incomplete: bool = False


NO_LINEAGE = Lineage()


class Memory(NamedTuple):
    """The `host:port` addresses of remembered members, with their lineage."""

    addresses: tuple[str, ...] = ()
    lineage: Lineage = NO_LINEAGE

    def members(self) -> list[NodeId]:
        """Return the remembered members; malformed addresses are skipped."""
        parsed = map(parse_address, self.addresses)
        pairs = zip(parsed, chain(self.lineage.uids, repeat(0)), strict=False)
        return [NodeId(*address, uid) for address, uid in pairs if address is not None]


def parse_address(text: str) -> tuple[str, int] | None:
    """Split `host:port` or `[::1]:25520`; return None for any other string."""
    host, colon, port = text.rpartition(":")
    if not colon or not host or not port.isdecimal() or len(port) > 5 or not 0 < int(port) < 65536:
        return None
    return (host.strip("[]"), int(port))


def is_same_member(one: NodeId, other: NodeId) -> bool:
    """Compare two ids, where a uid of 0 matches any process at the address."""
    return one[:2] == other[:2] and (one.uid == other.uid or 0 in (one.uid, other.uid))


def combine(memories: Iterable[Memory]) -> Memory:
    """Merge memories, leaving out each list that a later list of the same cluster supersedes.

    This is how a member that left expires: one list written after its removal is enough.
    """
    known = list(memories)
    latest: dict[int, int] = {}
    for _, lineage in known:
        latest[lineage.cluster_id] = max(lineage.removals, latest.get(lineage.cluster_id, 0))
    current = [
        Memory(addresses, lineage)
        for addresses, lineage in known
        if addresses and (not lineage.cluster_id or lineage.removals == latest[lineage.cluster_id])
    ]
    members = sorted({member for memory in current for member in memory.members()})
    clusters = {memory.lineage.cluster_id for memory in current}
    cluster_id = clusters.pop() if len(clusters) == 1 else 0
    return Memory(
        tuple(member.address for member in members),
        Lineage(
            cluster_id,
            latest[cluster_id] if cluster_id else 0,
            tuple(member.uid for member in members),
            tuple(dict.fromkeys(node for _, lineage in known for node in lineage.former)),
            any(lineage.is_incomplete for _, lineage in known),
        ),
    )
