"""Pass messages for `/sharding/<type>/<id>`, and the machines' effects, to the type's region."""

from collections.abc import Callable, Collection
from typing import Any, Protocol

from gossip.membership import NodeId
from node.actors.calls.ask import LocalAsk, buffered
from node.actors.events import Why
from node.actors.interfaces import PathRouter
from node.actors.mailbox import Delivery
from node.actors.runtime import Runtime
from node.errors import SettingsError
from node.placement.entities.declaration import EntityType
from node.placement.entities.entity import PREFIX, Entity, EntityKind, escaped, unescaped
from node.placement.entities.listing import ListIds
from node.placement.entities.ref import EntityRef
from node.placement.entities.region import DrainMark, Region
from sharding.effects import AbortShards, CloseShards, DrainRoute, FailAsks, OpenShards, RouteShards
from sharding.settings import ShardingSettings

Effect = AbortShards | CloseShards | DrainRoute | FailAsks | OpenShards | RouteShards


class Diagnostics(Protocol):
    """The cluster's part of a timeout error; `node.services.cluster.ask_diagnostics` documents
    it."""

    def why_suspended(self) -> str: ...
    def why_hostless(self, region: Region) -> str: ...


class Regions(PathRouter):
    """All regions of a member. `feed` passes events to the state machines."""

    prefix = PREFIX
    internal_messages = (DrainMark, ListIds)
    diagnostics: Diagnostics  # set once the cluster, which needs this object, has been built
    list_ids: Callable[[Region, Delivery], None]  # likewise
    shard_opened: Callable[[Region], None]  # likewise
    reach: Callable[[Any], Any]  # `Sharding.start_proxy`, for actors; set in the same way
    find_hosted: Callable[[str], EntityType[Any] | None]  # likewise

    def __init__(self, runtime: Runtime, feed: Callable[[object], None]) -> None:
        self.by_type: dict[str, Region] = {}
        self._runtime = runtime
        self._feed = feed
        runtime.add_router(self)

    def add(self, type_name: str, settings: ShardingSettings, kind: EntityKind | None) -> Region:
        """Create or reconfigure the region of a type."""
        region = self.by_type.get(type_name)
        if region is None:
            region = Region(self._runtime, type_name, settings, self._feed, self.shard_opened)
            self.by_type[type_name] = region
        region.configure(settings, kind)
        return region

    def parse(self, path: str) -> tuple[Region | None, str]:
        """Split a path below the prefix into its region, if known, and the remainder."""
        type_name, _, rest = path[len(PREFIX) :].partition("/")
        return self.by_type.get(type_name), rest

    def deliver(self, node: NodeId | None, delivery: Delivery) -> None:
        """Route a message to an entity or its child, or reply to a drain marker."""
        region, rest = self.parse(delivery.path)
        if region is None or "/" in rest:
            self._runtime.deliver_here(delivery)
        elif rest:
            region.receive(unescaped(rest), node, delivery)
        elif type(delivery.message) is DrainMark and delivery.asker is not None:
            delivery.asker.answer(True)
        elif type(delivery.message) is ListIds:
            self.list_ids(region, delivery)
        else:
            self._runtime.dead_letter(delivery, delivery.path, Why.NO_ACTOR)

    def take_back(self, node: NodeId | None, delivery: Delivery) -> None:
        """Return an unsent message to its region."""
        region, rest = self.parse(delivery.path)
        if type(delivery.message) is DrainMark:
            if isinstance(delivery.asker, LocalAsk):
                delivery.asker.complete(True)  # nothing is in flight on a dead link
        elif region is None or not rest or "/" in rest:
            self._runtime.dead_letter(delivery, delivery.path[1:], Why.NOT_SENT)
        else:
            region.take_back(unescaped(rest), node, delivery)

    def ref_at(self, path: str) -> EntityRef[Any] | None:
        """Return the ref of the entity at exactly this path."""
        region, rest = self.parse(path)
        found = self.entity_of(path)
        if region is None or found is None or rest != escaped(found[0]):
            return None
        return EntityRef(self._runtime, region, found[0])

    def recipient_at(self, path: str) -> Entity | None:
        """Return the entity at exactly this path, if it is local and accepts messages."""
        region, rest = self.parse(path)
        return None if region is None or "/" in rest else region.entity_at(unescaped(rest))

    def entity_of(self, path: str) -> tuple[str, int] | None:
        """Return the id and shard of the entity at or above `path`."""
        region, rest = self.parse(path)
        entity_id = unescaped(rest.partition("/")[0])
        try:
            return None if region is None else (entity_id, region.shard_of(entity_id))
        except ValueError:
            return None

    def directions_to(self, path: str) -> list[Any]:
        region = self.parse(path)[0]
        return [region.count, region.settings.role, region.settings.daemons] if region else []

    def follow(self, path: str, directions: list[Any]) -> None:
        """Start a proxy, unless the type is known here.

        The directions may be from an earlier deployment, and a proxy with the wrong number of
        shards is refused for good. So the type's hosts decide.
        """
        if directions and self.parse(path)[0] is None:
            name = path[len(PREFIX) :].partition("/")[0]
            if (declared := self.find_hosted(name)) is None:
                raise SettingsError(f"no reachable member hosts the sharded type {name!r}")
            self.reach(declared)

    def host_of(self, path: str) -> NodeId | None:
        """Return the host of the shard of the entity at `path`."""
        region, rest = self.parse(path)
        if region is None:
            return None
        try:
            return region.host_of(region.shard_of(unescaped(rest.partition("/")[0])))
        except ValueError:
            return None

    def is_between_hosts(self, path: str) -> bool:
        """Ask the region about the entity's shard. False for the child of an entity."""
        (region, rest), found = self.parse(path), self.entity_of(path)
        return bool(region and found and "/" not in rest and region.is_between_hosts(found[1]))

    def last_host_of(self, path: str) -> NodeId | None:
        """Return the last known host of the entity's shard. None for the child of an entity."""
        (region, rest), found = self.parse(path), self.entity_of(path)
        return region.last_hosts[found[1]] if region and found and "/" not in rest else None

    def shards_of(self, kind: str) -> Region | None:
        return self.parse(kind)[0]

    def path_of(self, kind: str, entity_id: str) -> str:
        return f"{kind}/{escaped(entity_id)}"

    def stream_at(self, path: str) -> tuple[str, str] | None:
        """Name an entity's stream by its type and id. Its children have none."""
        region, rest = self.parse(path)
        return None if region is None or "/" in rest else (region.type_name, unescaped(rest))

    def explain(self, path: str, ask: LocalAsk | None) -> tuple[str, str] | None:
        region, rest = self.parse(path)
        if region is None or not rest or "/" in rest:
            return None
        if ask is None:
            why = "" if self.host_of(path) else self.diagnostics.why_hostless(region)
        else:
            why = ask.why_sent or self._why_waiting(region, unescaped(rest))
        return f"entity {region.type_name}/{rest}", why

    def _why_waiting(self, region: Region, entity_id: str) -> str:
        if region.here[region.shard_of(entity_id)] and (why := self.diagnostics.why_suspended()):
            return buffered(f"entities are suspended on this member: {why}")
        why = region.why_waiting(entity_id)
        return why or buffered(self.diagnostics.why_hostless(region))

    def perform(self, effect: Effect) -> None:
        """Perform an effect of a region's state machine."""
        region = self.by_type[effect.type_name]
        match effect:
            case OpenShards():
                region.open_shards(effect.shards)
            case CloseShards():
                for number in effect.shards:
                    region.close_shard(number, effect.force_after_s)
            case AbortShards():
                for number in effect.shards:
                    region.lifecycle.abort_shard(number)
            case RouteShards():
                region.route(effect.shards, effect.home)
            case DrainRoute():
                region.drain(effect.number, effect.home)
            case FailAsks():
                region.routes.fail_asks(effect.why)

    def end_drains(self) -> None:
        """Cut the hand-offs short, because the shutdown is running out of time."""
        for region in self.by_type.values():
            region.lifecycle.end_drains()

    def fail_held(self, why: str, *, is_leave: bool, besides: Collection[str]) -> None:
        """Fail the asks that wait for a host, except those for the types in `besides`."""
        for type_name, region in self.by_type.items():
            if type_name not in besides:
                region.routes.fail_asks(why, is_leave=is_leave)

    @property
    def forwarded_count(self) -> int:
        """The number of remote messages forwarded to another member so far."""
        return sum(region.routes.forwarded_count for region in self.by_type.values())

    @property
    def held_types(self) -> set[str]:
        """The types that have buffered messages, or a backlog on its way."""
        regions = self.by_type.items()
        return {name for name, each in regions if each.buffer.count or each.transfer.is_sending}

    def close(self) -> None:
        """Turn all buffered messages into dead letters."""
        for region in self.by_type.values():
            region.close()
