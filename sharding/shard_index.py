"""Look up a coordinator's shards by node and by state, without scanning all of them."""

from collections import Counter
from collections.abc import Collection

from gossip.membership import NodeId


class ShardIndex:
    """Sets of shards are dicts, so that their order is reproducible."""

    def __init__(self) -> None:
        self.unstable: dict[int, None] = {}  # starting, moving or claimed twice
        self.load: Counter[NodeId] = Counter()  # a moving shard counts at its planned home
        self._at: dict[NodeId, dict[int, None]] = {}
        self._movable: dict[NodeId, dict[int, None]] = {}
        self._nodes: dict[int, tuple[NodeId, NodeId]] = {}  # shard → its home and its planned home

    def add(
        self, shard: int, node: NodeId, to: NodeId | None, *, is_movable: bool, is_stable: bool
    ) -> None:
        """Add a shard that is not in the index."""
        self._nodes[shard] = (node, to or node)
        self.load[to or node] += 1
        self._at.setdefault(node, {})[shard] = None
        movable = self._movable.setdefault(node, {})
        if is_movable:
            movable[shard] = None
        if not is_stable:
            self.unstable[shard] = None

    def remove(self, shard: int) -> None:
        """Remove a shard, if it is in the index."""
        if (known := self._nodes.pop(shard, None)) is None:
            return
        node, to = known
        self.load[to] -= 1
        if not self.load[to]:
            del self.load[to]
        self.unstable.pop(shard, None)
        self._movable[node].pop(shard, None)
        del self._at[node][shard]
        if not self._at[node]:
            del self._at[node], self._movable[node]

    @property
    def homes(self) -> Collection[NodeId]:
        """The nodes that have a shard."""
        return self._at.keys()

    def at(self, node: NodeId) -> Collection[int]:
        """Return the node's shards."""
        return self._at.get(node, ())

    def movable(self, node: NodeId) -> Collection[int]:
        """Return the node's shards that are neither moving nor claimed twice."""
        return self._movable.get(node, ())
