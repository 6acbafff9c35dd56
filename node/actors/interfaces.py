"""The interfaces through which the actor runtime reaches the layers above it."""

from collections.abc import Callable, Sequence
from typing import Any, Protocol

from gossip.membership import NodeId
from node.actors.calls.ask import LocalAsk, Presence
from node.actors.cell import Cell
from node.actors.lifecycle import Lifecycle
from node.actors.mailbox import Delivery
from node.actors.parts import Executor
from node.actors.ref import ActorRef
from node.actors.reporting.diagnostics import Diagnostics
from node.actors.supervision import StopReason, Supervision
from sharding.settings import ShardingSettings


def kind_of(path: str) -> str:
    """Return the path of the singleton or sharded type that `path` belongs to."""
    end = path.find("/", path.find("/", 1) + 1)
    return path if end < 0 else path[:end]


class Shards(Protocol):
    """Where the shards of a type are; `node.placement.entities.region` implements and documents
    it."""

    count: int
    last_hosts: list[NodeId | None]
    settings: ShardingSettings

    def is_between_hosts(self, number: int) -> bool: ...


class PathRouter:
    """Receives every message addressed by path alone (uid 0) below a prefix such as "/singleton/".

    `internal_messages` are its protocol's classes, whose dead letters users do not see.
    """

    prefix: str
    internal_messages: tuple[type, ...] = ()

    def deliver(self, node: NodeId | None, delivery: Delivery) -> None:
        """Route a message that came from `node`, or from this process if that is None."""
        raise NotImplementedError

    def take_back(self, node: NodeId | None, delivery: Delivery) -> None:
        """Take back a message that could not be sent to `node`."""
        raise NotImplementedError

    def ref_at(self, path: str) -> ActorRef[Any] | None:
        """Return the location-independent ref for `path`, if there is one."""
        return None

    def recipient_at(self, path: str) -> Any:
        """Return an object that takes messages for `path` as a cell does, if it is local."""
        return None

    def entity_of(self, path: str) -> tuple[str, int] | None:
        """Return the id and shard of the entity at or above `path`, if there is one."""
        return None

    def directions_to(self, path: str) -> list[Any]:
        """Return what another member needs to `follow` the type at `path`. It may be stored."""
        return []

    def follow(self, path: str, directions: list[Any]) -> None:
        """Make sure that this member routes messages for `path`. Raises `SettingsError`."""

    def host_of(self, path: str) -> NodeId | None:
        """Return the member that runs the actor at `path`, if it is known."""
        return None

    def is_between_hosts(self, path: str) -> bool:
        """Return whether messages for `path` wait for a new host, or for the old one's backlog."""
        return False

    def last_host_of(self, path: str) -> NodeId | None:
        """Like `host_of` for an entity, but a lost host counts until it has a successor."""
        return None

    def shards_of(self, kind: str) -> Shards | None:
        """Return the region of the sharded type with this path, if there is one."""
        return None

    def path_of(self, kind: str, entity_id: str) -> str:
        """Reverse `stream_at`, given the path of the type."""
        return kind

    def stream_at(self, path: str) -> tuple[str, str] | None:
        """Return the type and id that name the stream of a persistent actor at `path`."""
        return None

    def explain(self, path: str, ask: LocalAsk | None) -> tuple[str, str] | None:
        """Name the recipient at `path` for a timeout error, and say where `ask` waits and why.

        For a `send`, which has no ask, the cause is why there is no host, or empty if there is one.
        Returns None if `path` is not one of this router's recipients.
        """
        return None


class Starter(Protocol):
    """The local entities of a type. `node.placement.entities.waking.Waking` implements and
    documents it."""

    @property
    def remembers(self) -> bool: ...

    def make_room(self, wanted: int) -> int: ...

    def start(self, entity_id: str) -> None: ...


class Persisting(Protocol):
    """A system's journal and persistent actors; `node.persistence.service` documents it."""

    def is_hosting(self, key: str) -> bool: ...
    def problem_of(self, type_name: str, *, is_sharded: bool) -> str: ...
    def executor_for(self, lifecycle: Lifecycle, persistence_id: str | None) -> Executor: ...
    def host(
        self, key: str, name: str, actor: type, start: Callable[[], None], stop: Callable[[], None]
    ) -> None: ...
    def check_claims(self, paths: Sequence[str] | None) -> None: ...
    def withdraw(self, key: str) -> None: ...
    def poll_shards(
        self,
        type_name: str,
        shard_count: int,
        shards: Callable[[], list[int]],
        start: Starter,
        report_busy: Callable[[list[str]], None],
    ) -> Callable[[], None]: ...


class Recipe(Protocol):
    """How a member builds the instances of a singleton or sharded type."""

    @property
    def actor(self) -> type[Any]: ...
    @property
    def args(self) -> tuple[object, ...]: ...
    @property
    def supervision(self) -> Supervision | None: ...
    @property
    def mailbox_max(self) -> int | None: ...


class StandingIn(Protocol):
    """A member's stand-ins; `node.placement.stand_ins.service` implements and documents it."""

    def offer(self, kind: str, recipe: Recipe) -> None: ...
    def runs(self, path: str) -> bool: ...
    def running(self) -> dict[str, NodeId]: ...
    def silent(self) -> list[NodeId]: ...
    def evict(self, path: str) -> None: ...
    def watch_poll(self, node: NodeId, poll: LocalAsk) -> None: ...
    def disconnected(self, node: NodeId) -> None: ...


class Absence(Protocol):
    """What a stand-in knows of the silence of its `host`. It is promoted if that `is_lasting`."""

    host: NodeId
    is_lasting: bool

    @property
    def ended_at(self) -> float:
        """The loop time at which the host's process ended, or -inf if it has only fallen silent."""

    def is_alive(self, uid: int) -> bool:
        """Return whether a member has answered during the silence, or has left gracefully."""


class RemoteWatching(Protocol):
    """Death watch between members; `node.network.remote.death_watch` implements and documents
    it."""

    def watch(self, cell: Cell, ref: ActorRef[Any]) -> None: ...
    def unwatch(self, cell: Cell, ref: ActorRef[Any]) -> None: ...
    def actor_ended(
        self, cell: Cell, watcher: ActorRef[Any], uid: int, number: int, reason: StopReason
    ) -> None: ...


class Probing(Protocol):
    """Deadlock probes between members; `node.network.remote.credits` implements and documents
    it."""

    def probe(self, node: NodeId, origin: NodeId, number: int, path: str, hops: int) -> None: ...


class Remoting(Protocol):
    """All traffic with other members; `node.network.remote.endpoint` implements and documents
    it."""

    @property
    def death_watch(self) -> RemoteWatching: ...
    @property
    def credits(self) -> Probing: ...
    def post(self, ref: ActorRef[Any], delivery: Delivery) -> None: ...
    def tell(self, ref: ActorRef[Any], message: object, sender: ActorRef[Any] | None) -> None: ...
    def ask(self, ref: ActorRef[Any], message: object, ask: LocalAsk) -> None: ...
    def check(self, delivery: Delivery) -> None: ...
    async def room(self, node: NodeId) -> None: ...
    def forget(self, ask: LocalAsk) -> None: ...
    def link_to(self, node: NodeId) -> object: ...
    def presence(self, node: NodeId) -> Presence: ...
    def send(self, node: NodeId, delivery: Delivery) -> None: ...
    def close(self) -> None: ...


class Diverting(Protocol):
    """Sends asks to stand-ins; `node.placement.stand_ins.diversion` implements and documents it."""

    prefixes: tuple[str, ...]  # only the paths that start with one of these need `cover`
    covered: dict[LocalAsk, Any]  # a copy that has ended may be removed, to free it sooner

    def cover(self, ask: LocalAsk, path: str, message: object, original: Any = None) -> bool: ...
    def hold_back(self, ask: LocalAsk, path: str, message: object) -> None: ...
    def presence(self, path: str, node: NodeId) -> Presence: ...


class Checks(Protocol):
    """`node.operations.reports.mistakes` implements and documents it."""

    def entity_class(self, cls: type, diagnostics: Diagnostics) -> None: ...
    def started(self, cell: Cell, args: tuple[object, ...]) -> None: ...
    def rested(self, cell: Cell) -> None: ...
    def ending(self, cell: Cell) -> None: ...
