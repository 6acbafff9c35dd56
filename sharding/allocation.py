"""Pure functions that choose a node for a shard and plan rebalancing.

`least-shard` picks the node with the fewest shards and rebalances in small rounds. `rendezvous`
picks the node with the highest hash of (node, shard), so a joiner takes about its share and nothing
else moves (Thaler and Ravishankar, "Using name-based mappings to increase hit rates", 1998).
Callers pass only nodes that may host shards.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping

from gossip.membership import NodeId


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


def evening_moves(shards: Mapping[NodeId, Collection[int]], limit: int) -> dict[int, NodeId]:
    """Plan up to `limit` moves towards an even spread, as shard → destination.

    The fullest node passes a shard to the emptiest until they differ by at most one.
    """
    left = {node: sorted(owned) for node, owned in shards.items()}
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


def rendezvous_moves(
    shards: Mapping[NodeId, Collection[int]], type_name: str, limit: int
) -> dict[int, NodeId]:
    """Plan up to `limit` moves to the nodes that the hash selects, as shard → destination."""
    moves: dict[int, NodeId] = {}
    for node, owned in sorted(shards.items()):
        for shard in sorted(owned):
            best = rendezvous(shards.keys(), type_name, shard)
            if best is not None and best != node and len(moves) < limit:
                moves[shard] = best
    return moves
