"""Effects of the sharding machines, besides `Send` and `Publish` from `gossip.effects`.

`node.placement.entities.region` performs them, except `Evacuated`, which `node.control.core`
handles, and `DrainJobs`, which `node.system.job_moves` performs.
"""

from gossip.frozen import frozen
from gossip.membership import NodeId


@frozen
class OpenShards:
    """Accept messages for these shards. Each entity starts at its first message."""

    type_name: str
    shards: tuple[int, ...]


@frozen
class CloseShards:
    """Let these shards' entities drain and stop, and cancel them after `force_after_s` (0 if
    another node also hosts the shards). Answered by `ShardsClosed`.
    """

    type_name: str
    shards: tuple[int, ...]
    force_after_s: float


@frozen
class AbortShards:
    """Cancel the entities of closing shards now, because another node also hosts them. The pending
    `ShardsClosed` comes sooner; there is no second one.
    """

    type_name: str
    shards: tuple[int, ...]


@frozen
class RouteShards:
    """Route these shards' messages to `home`. If None, buffer them and send `ShardsWanted`."""

    type_name: str
    shards: tuple[int, ...]
    home: NodeId | None


@frozen
class DrainRoute:
    """Reply with `RouteDrained` once everything sent to `home` so far has arrived."""

    type_name: str
    number: int
    home: NodeId


@frozen
class DrainJobs:
    """Let the jobs of these shards finish, while this is repeated. Answered by `JobsDrained`."""

    type_name: str
    shards: tuple[int, ...]


@frozen
class FailAsks:
    """Fail current and future asks that wait for a home, with the reason `why`. An empty reason
    lets them wait again. Tells stay buffered either way.
    """

    type_name: str
    why: str


@frozen
class Evacuated:
    """Emitted once after `EvacuateRequested`, when no entity of the type runs here any more."""

    type_name: str
