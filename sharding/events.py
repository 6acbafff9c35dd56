"""Events that the sharding machines consume or publish, routed by `node.control.core`.

They also consume `MembershipView`, and `PeerMessage` with a message from `sharding.messages`.
"""

from gossip.frozen import frozen
from gossip.membership import NodeId
from sharding.settings import ShardingSettings


@frozen
class RegionRequested:
    """The user called `start` or `start_proxy` on this node."""

    type_name: str
    settings: ShardingSettings
    has_jobs: bool = False


@frozen
class CoordinatorAt:
    """The host of the type's coordinator, or None if unknown."""

    type_name: str
    host: NodeId | None


@frozen
class Lead:
    """This node now hosts the coordinator. Its term number must exceed `floor`, which covers the
    lease's fencing token and the term that the local region has accepted.
    """

    type_name: str
    floor: int


@frozen
class Resign:
    """This node no longer hosts the coordinator."""

    type_name: str


@frozen
class ShardsWanted:
    """Messages are buffered here for shards whose home is unknown."""

    type_name: str
    shards: tuple[int, ...]


@frozen
class ShardsClosed:
    """Answer to `CloseShards`: all entities of these shards have terminated here."""

    type_name: str
    shards: tuple[int, ...]


@frozen
class RouteDrained:
    """Answer to `DrainRoute`: everything sent to that home has arrived or is lost."""

    type_name: str
    number: int


@frozen
class JobsDrained:
    """Answer to `DrainJobs`: no job of this shard is waited for any more."""

    type_name: str
    shard: int


@frozen
class EvacuateRequested:
    """Move this node's shards away, for a graceful shutdown or because the user stopped the type.

    at_once: the shutdown is not graceful and peers ignore this node, so stop them without a move.
    """

    type_name: str
    at_once: bool = False


@frozen
class RebalanceRequested:
    """An operator requested a rebalance."""

    type_name: str


@frozen
class RegionNotAdmitted:
    """Published as an error: the coordinator refused this region for the reason `explain`."""

    type_name: str
    explain: str


@frozen
class ShardsNotProven:
    """Published as a warning: shards are reallocated although `silent_peers`, silent for
    `waited_s`, may still run their entities.
    """

    type_name: str
    silent_peers: tuple[NodeId, ...]
    waited_s: float


@frozen
class ShardsMoved:
    """Published by the coordinator: shards live at `node` now."""

    type_name: str
    shards: tuple[int, ...]
    node: NodeId


@frozen
class ShardsFreed:
    """Published by the coordinator: `count` shards of a lost member may now be allocated again."""

    type_name: str
    count: int
    node: NodeId


@frozen
class TermBegan:
    """Published by the coordinator: it rebuilds its map under a new term."""

    type_name: str
    number: int
    why: str
