"""The moves of a rebalance that wait until the jobs in their shards have been drained."""

import math
from collections.abc import Collection, Mapping

from gossip.membership import NodeId

REPEAT_S = 1.0  # a host calls a drain off if the request is not repeated


class PlannedMoves:
    """A plan holds only for the set of nodes that it was made for."""

    def __init__(self) -> None:
        self.request_at = math.inf  # when the hosts are next asked to drain
        self._nodes: Collection[NodeId] = ()
        self._moves: dict[int, tuple[NodeId, NodeId]] = {}  # shard → its host and its destination

    def __contains__(self, shard: int) -> bool:
        return shard in self._moves

    def add(self, shard: int, host: NodeId, to: NodeId) -> None:
        """Plan a move."""
        self._moves[shard] = host, to

    def keep_valid(self, owned: Mapping[NodeId, Collection[int]]) -> None:
        """Drop the moves that no longer fit the eligible nodes and their shards."""
        if self._nodes != owned.keys():
            self._nodes = frozenset(owned)
            self._moves = {}
        moves = self._moves.items()
        self._moves = {shard: (host, to) for shard, (host, to) in moves if shard in owned[host]}

    def applied_to(self, owned: dict[NodeId, Collection[int]]) -> Mapping[NodeId, Collection[int]]:
        """Return the shards that each node will have, so that the next round need not wait."""
        if not self._moves:
            return owned
        result = {node: set(shards) for node, shards in owned.items()}
        for shard, (host, to) in self._moves.items():
            result[host].remove(shard)
            result[to].add(shard)
        return result

    def requests(self, now: float) -> dict[NodeId, list[int]]:
        """Return the shards that each host should drain, and schedule the repetition."""
        self.request_at = now + REPEAT_S if self._moves else math.inf
        by_host: dict[NodeId, list[int]] = {}
        for shard, (host, _) in sorted(self._moves.items()):
            by_host.setdefault(host, []).append(shard)
        return by_host

    def take(self, shard: int, host: NodeId) -> NodeId | None:
        """Remove the move of a shard that `host` has drained, and return its destination."""
        if shard not in self._moves or self._moves[shard][0] != host:
            return None
        return self._moves.pop(shard)[1]
