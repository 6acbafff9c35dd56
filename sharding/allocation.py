"""Pure functions that choose a node for a shard and plan rebalancing.

`least-shard` picks the node with the fewest shards and rebalances in small rounds. `rendezvous`
picks the node with the highest hash of (node, shard), so a joiner takes about its share and nothing
else moves (Thaler and Ravishankar, "Using name-based mappings to increase hit rates", 1998).
Callers pass only nodes that may host shards.
"""

import hashlib
from collections.abc import Collection, Mapping

from gossip.membership import NodeId

COMPARISONS_MAX = 20_000  # of a node with a shard, in one step of the coordinator


def least_shard(counts: Mapping[NodeId, int]) -> NodeId | None:
    """Return the node with the fewest shards, if any."""
    return min(counts, key=lambda node: (counts[node], node), default=None)


def rendezvous(nodes: Collection[NodeId], type_name: str, shard: int) -> NodeId | None:
    """Return the node with the highest hash for this shard, if any.

    The hash covers the address, so a node that restarts there gets the same shards.
    """
    return max(nodes, key=lambda node: (_weight(node, type_name, shard), node), default=None)


def _weight(node: NodeId, type_name: str, shard: int) -> bytes:
    text = f"{node.address}/{type_name}/{shard}"
    return hashlib.blake2b(text.encode(), digest_size=8).digest()


def round_limit(shard_count: int, *, relative: float, absolute: int) -> int:
    """Return the most shards that one round may move: a fraction of all, up to `absolute`."""
    return max(1, min(int(relative * shard_count), absolute))


def evening_moves(
    shards: Mapping[NodeId, Collection[int]], limit: int, busy: Collection[int] = ()
) -> dict[int, NodeId]:
    """Plan up to `limit` moves towards an even spread, as shard → destination.

    The fullest node passes a shard to the emptiest until they differ by at most one. It passes
    a `busy` shard only if it has no other.
    """
    counts = [len(owned) for owned in shards.values()]
    if not counts or max(counts) - min(counts) < 2:
        return {}
    left = {node: sorted(owned, key=lambda s: (s not in busy, s)) for node, owned in shards.items()}
    moves: dict[int, NodeId] = {}
    while len(left) > 1 and len(moves) < limit:
        fullest = max(left, key=lambda node: (len(left[node]), node))
        emptiest = min(left, key=lambda node: (len(left[node]), node))
        if len(left[fullest]) - len(left[emptiest]) < 2:
            break
        # The fullest node cannot have received a shard in this round.
        shard = left[fullest].pop()
        left[emptiest].insert(0, shard)
        moves[shard] = emptiest
    return moves


class RendezvousPlanner:
    """Plans rebalancing rounds, and hashes each shard only once for the same set of nodes.

    A round hashes about `comparisons_max` times at most, and leaves the other shards to later ones.
    """

    def __init__(self, type_name: str, comparisons_max: float = COMPARISONS_MAX) -> None:
        self._type_name = type_name
        self._comparisons_max = comparisons_max
        self._nodes: frozenset[NodeId] = frozenset()
        self._best: dict[int, NodeId | None] = {}

    def moves(self, shards: Mapping[NodeId, Collection[int]], limit: int) -> dict[int, NodeId]:
        """Plan up to `limit` moves to the nodes that the hash selects, as shard → destination."""
        if self._nodes != shards.keys():
            self._nodes = frozenset(shards)
            self._best = {}
        moves: dict[int, NodeId] = {}
        left = self._comparisons_max
        for node in sorted(shards):
            for shard in sorted(shards[node]):
                if len(moves) >= limit:
                    return moves
                if shard not in self._best and left > 0:
                    left -= len(shards)
                    self._best[shard] = rendezvous(self._nodes, self._type_name, shard)
                best = self._best.get(shard)
                if best is not None and best != node:
                    moves[shard] = best
        return moves
