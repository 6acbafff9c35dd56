"""The public API of cluster sharding, `system.cluster.sharding`."""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import (
    TYPE_CHECKING,
    Any,
    Literal,
    TypedDict,
    Unpack,
    cast,
    overload,
)

from lease.delays import Delay, seconds
from node.actors.actor import Actor, ActorClass
from node.actors.declaring.keywords import by_keyword
from node.actors.declaring.spawning import is_persistent
from node.actors.supervision import Supervision
from node.control.core import NodeCore
from node.control.environment.interface import Environment
from node.errors import SettingsError
from node.placement.entities.declaration import EntityType, resolve_entities
from node.placement.entities.entity import EntityKind
from node.placement.entities.handle import Entities
from node.placement.entities.hosted_types import hosted_type
from node.placement.entities.id_pages import list_ids
from node.placement.entities.region import Region
from node.placement.entities.router import Regions
from node.placement.singletons.api import (
    Singletons,
    check_actor,
    check_mailbox_max,
    check_strategy,
)
from node.placement.singletons.declaration import check_name
from node.placement.stand_ins.refusals import check_stand_ins
from node.serialization.lazy_imports import resolve_in_class
from sharding.coordinator import Phase
from sharding.events import EvacuateRequested, RebalanceRequested, RegionRequested
from sharding.settings import COORDINATOR_PREFIX, ShardingSettings, mapping

if TYPE_CHECKING:
    from lease import LeaseBackend
    from node.actors.runtime import Runtime
    from node.entity_stores.store import EntityStore
    from node.persistence.service import Persistence
    from node.settings.model import Settings


class _DaemonOptions(TypedDict, total=False):
    lease: str | bool | LeaseBackend | None
    supervision: Supervision | None
    mailbox_max: int | None


class EntityOptions(_DaemonOptions, total=False):
    """The options that `Sharding.start` and `ActorSystem.host` share."""

    allocation: str
    idle_s: Delay | None
    activity: Literal["routed", "any"]
    entities_max: int | None
    buffer_size: int
    hand_off_timeout_s: Delay
    remember: str | EntityStore | None


@dataclass(eq=False, repr=False)
class Sharding:
    """`system.cluster.sharding`: actors of which the cluster runs one per id."""

    _runtime: Runtime
    _regions: Regions
    _singletons: Singletons
    _settings: Settings
    _core: NodeCore
    _environment: Environment
    _feed: Callable[[object], None]

    def __post_init__(self) -> None:
        self._started: dict[str, dict[str, Any]] = {}
        self._stores: dict[str, EntityStore] = {}
        self._regions.list_ids = functools.partial(list_ids, self._runtime, self._core)
        self._regions.reach = self._reach
        self._regions.find_hosted = lambda name: hosted_type(self._core.gossip.view, name)

    @overload
    def start[M](
        self,
        declared: EntityType[M],
        /,
        *,
        actor: ActorClass[str],
        **options: Unpack[EntityOptions],
    ) -> Entities[M]: ...
    @overload
    def start[M, *Args](
        self,
        declared: EntityType[M],
        /,
        *,
        actor: ActorClass[str, *Args],
        args: tuple[*Args],
        **options: Unpack[EntityOptions],
    ) -> Entities[M]: ...
    @overload
    def start(
        self,
        /,
        *,
        type_name: str,
        actor: type[Actor],
        args: tuple[object, ...] = (),
        shard_count: int = 256,
        role: str | None = None,
        **options: Unpack[EntityOptions],
    ) -> Entities[Any]: ...
    @by_keyword('start(TYPE, actor=Class, args=(…)), or type_name="name" in place of TYPE')
    def start(
        self,
        declared: EntityType[Any] | None = None,
        /,
        *,
        type_name: str | None = None,
        actor: Any,
        args: tuple[object, ...] = (),
        shard_count: int | None = None,
        role: str | None = None,
        lease: str | bool | LeaseBackend | None = None,
        allocation: str = "least-shard",
        idle_s: Delay | None = 120.0,
        activity: Literal["routed", "any"] = "routed",
        entities_max: int | None = None,
        buffer_size: int = 10_000,
        hand_off_timeout_s: Delay = 10.0,
        supervision: Supervision | None = None,
        remember: str | EntityStore | None = None,
        mailbox_max: int | None = None,
    ) -> Entities[Any]:
        """Host entities `actor(entity_id, *args)` on this member, and return the type's handle.

        An entity starts at its first message, on the member that hosts its shard. A coordinator,
        the singleton `sharding.<type_name>`, allocates the shards. A shard moves without losing
        messages. docs/guarantees.md says when two instances of an entity can run.

        Args:
            declared: Takes the place of `type_name`, `shard_count` and `role`; types the handle.
            shard_count: The number of shards, 256 by default. It must be the same on all members.
            role: Only members with this role host shards. It must be the same on all members.
            lease: The coordinator's lease; see `Singletons.start`.
            allocation: "least-shard", or "rendezvous", which allocates by hash so that a member
                that returns gets its former shards.
            idle_s: Passivate (stop) an entity after this long without a message.
            activity: The messages that count against `idle_s`: "routed", those addressed to the
                entity's id, or "any", which adds those from its timers, children and pipes.
            entities_max: Passivate the least recently used entities beyond this many per member.
            buffer_size: The limit for messages that wait for a shard; further tells and
                asks become dead letters.
            hand_off_timeout_s: How long the entities of a moving shard may drain their mailboxes;
                at most `Settings.stop_timeout_s` on a leaving member. Messages left over go to the
                next host, ahead of newer ones.
            mailbox_max: The limit for each entity's mailbox. Beyond it a tell becomes a dead
                letter, an ask fails with `MailboxFullError`, and `send` waits.
            remember: A store or its URL (`sqlite:`, `postgresql:`, `etcd:`) for the ids of running
                entities. They then restart wherever their shard goes, until they call
                `context.passivate()`. `idle_s` is ignored, and `entities_max` is an error.

        Raises:
            SettingsError: An argument is invalid, or conflicts with an earlier start.
            TypeError: The actor's constructor does not accept these arguments.
        """
        idle_s = seconds(idle_s)
        hand_off_timeout_s = seconds(hand_off_timeout_s)
        self._runtime.check_thread()
        type_name, count, role = resolve_entities(declared, type_name, shard_count, role)
        _check_actor(self._runtime, type_name, actor, args, supervision, mailbox_max)
        store = self._store_of(type_name, remember, entities_max)
        settings = self._checked(
            type_name,
            shard_count=count,
            role=role,
            hosts=role is None or role in self._settings.roles,
            agreement="" if store is None else f"entities remembered in {store.identity}",
            # Only a shard's host polls for its reminders, so every shard needs one.
            eager=remember is not None or is_persistent(actor),
            allocation=allocation,
            idle_s=idle_s if remember is None else None,
            activity=activity,
            entities_max=entities_max,
            buffer_size=buffer_size,
            hand_off_timeout_s=hand_off_timeout_s,
        )
        kind = EntityKind(actor, tuple(args), supervision, store, mailbox_max)
        return self._begin(type_name, settings, kind, lease)

    @overload
    def start_daemons[M](
        self,
        declared: EntityType[M],
        /,
        *,
        actor: ActorClass[str],
        **options: Unpack[_DaemonOptions],
    ) -> Entities[M]: ...
    @overload
    def start_daemons[M, *Args](
        self,
        declared: EntityType[M],
        /,
        *,
        actor: ActorClass[str, *Args],
        args: tuple[*Args],
        **options: Unpack[_DaemonOptions],
    ) -> Entities[M]: ...
    @overload
    def start_daemons(
        self,
        /,
        *,
        type_name: str,
        actor: type[Actor],
        count: int,
        args: tuple[object, ...] = (),
        role: str | None = None,
        **options: Unpack[_DaemonOptions],
    ) -> Entities[Any]: ...
    @by_keyword("start_daemons(TYPE, actor=Class), or type_name= and count= in place of TYPE")
    def start_daemons(
        self,
        declared: EntityType[Any] | None = None,
        /,
        *,
        type_name: str | None = None,
        actor: Any,
        count: int | None = None,
        args: tuple[object, ...] = (),
        role: str | None = None,
        lease: str | bool | LeaseBackend | None = None,
        supervision: Supervision | None = None,
        mailbox_max: int | None = None,
    ) -> Entities[Any]:
        """Keep `count` entities with the ids "0", "1", … running, spread evenly over the cluster.

        Daemon i is shard i, and restarts after a backoff if it stops. This suits workers that each
        pull a fixed partition of the work. Raises as `start`.
        """
        self._runtime.check_thread()
        if declared is None and count is None:
            raise TypeError("the number of daemons is missing: pass count=")
        type_name, count, role = resolve_entities(declared, type_name, count, role, daemons=True)
        _check_actor(self._runtime, type_name, actor, args, supervision, mailbox_max)
        settings = self._checked(
            type_name,
            shard_count=count,
            role=role,
            hosts=role is None or role in self._settings.roles,
            eager=True,
            daemons=True,
            idle_s=None,
        )
        kind = EntityKind(actor, tuple(args), supervision, mailbox_max=mailbox_max)
        return self._begin(type_name, settings, kind, lease)

    @overload
    def start_proxy[M](self, declared: EntityType[M], /) -> Entities[M]: ...
    @overload
    def start_proxy(
        self,
        /,
        *,
        type_name: str,
        shard_count: int = 256,
        role: str | None = None,
        daemons: bool = False,
    ) -> Entities[Any]: ...
    @by_keyword('start_proxy(TYPE) or start_proxy(type_name="name", shard_count=…)')
    def start_proxy(
        self,
        declared: EntityType[Any] | None = None,
        /,
        *,
        type_name: str | None = None,
        shard_count: int | None = None,
        role: str | None = None,
        daemons: bool = False,
    ) -> Entities[Any]:
        """Return the handle of a type without hosting it. Raises `SettingsError`.

        For a type started with `start_daemons`, pass `daemons=True` and their number as
        `shard_count`. On a member that hosts the type, this returns the same as `start`.
        """
        self._runtime.check_thread()
        daemons = daemons or (isinstance(declared, EntityType) and declared.daemons)
        type_name, count, role = resolve_entities(
            declared, type_name, shard_count, role, daemons=daemons
        )
        if type_name in self._started:
            return self.get(type_name)
        settings = self._checked(
            type_name, shard_count=count, role=role, hosts=False, daemons=daemons
        )
        self._check_count(type_name, settings)
        region = self._regions.add(type_name, settings, None)
        self._follow(type_name, settings)
        return Entities(self._runtime, region)

    def _reach[M](self, declared: EntityType[M]) -> Entities[M]:
        is_known = declared.name in self._regions.by_type
        return self.get(declared) if is_known else self.start_proxy(declared)

    @overload
    def get[M](self, type_name: EntityType[M]) -> Entities[M]: ...
    @overload
    def get(self, type_name: str) -> Entities[Any]: ...
    def get(self, type_name: EntityType[Any] | str) -> Entities[Any]:
        """Return the handle of a type that was started here. Raises `LookupError`."""
        if isinstance(type_name, EntityType):
            type_name = type_name.name
        region = self._regions.by_type.get(type_name)
        if region is None:
            raise LookupError(
                f"unknown sharded type {type_name!r}; call start or start_proxy first"
            )
        return Entities(self._runtime, region)

    @by_keyword('stop(type_name="name")')
    def stop(self, *, type_name: str) -> None:
        """Stop hosting a type: its shards move to other members, and this member can still send to
        it. An unknown name is ignored.
        """
        self._runtime.check_thread()
        if started := self._started.pop(type_name, None):
            if is_persistent(started["actor"]) and self._regions.by_type[type_name].settings.hosts:
                self._runtime.persistence().withdraw(COORDINATOR_PREFIX + type_name)
            self._evacuate(type_name, is_by_user=True)

    @by_keyword('rebalance(type_name="name")')
    def rebalance(self, *, type_name: str) -> str:
        """Request one rebalancing round, and return a description of the current allocation.

        The coordinator also rebalances every second while membership is stable. Raises
        `LookupError` for a type that is unknown or not admitted here.
        """
        self._runtime.check_thread()
        if type_name not in self._core.regions:
            raise LookupError(f"unknown sharded type {type_name!r}")
        refused = self._core.regions[type_name].refused_why
        if refused:
            raise LookupError(f"{type_name!r} is not admitted here: {refused}")
        self._feed(RebalanceRequested(type_name))
        state = self._state_of(type_name)
        counts = ", ".join(f"{count} at {address}" for address, count in state["counts"].items())
        return f"{counts or 'no shard is known here'}; {state['explain']}"

    def _checked(self, type_name: str, **values: Any) -> ShardingSettings:
        check_name(type_name)
        node = self._settings
        try:
            return ShardingSettings(
                downing=node.strategy() is not None,
                hand_over_timeout_s=node.hand_over_timeout_s,
                leave_timeout_s=node.stop_timeout_s,
                **values,
            )
        except ValueError as error:
            name = _count_name(values.get("daemons", False), values.get("eager", False))
            words = str(error).replace("shard_count", name)
            raise SettingsError(f"sharded type {type_name!r}: {words}") from error

    def _store_of(
        self, type_name: str, remember: object, entities_max: int | None
    ) -> EntityStore | None:
        if remember is None:
            return None
        if entities_max is not None:
            raise SettingsError(
                f"sharded type {type_name!r}: entities_max={entities_max} cannot be combined with "
                "remember=, because remembered entities always run; remove one of them"
            )
        from node.entity_stores.store import EntityStore

        if isinstance(remember, EntityStore):
            return remember
        if not isinstance(remember, str):
            raise SettingsError(
                f"sharded type {type_name!r}: remember={remember!r} must be the URL of a store, "
                "for example sqlite:///var/lib/shop/entities.db, or an EntityStore"
            )
        store = self._stores.get(remember)
        if store is None:
            store = self._stores[remember] = self._environment.open_entity_store(remember)
        return store

    async def close(self) -> None:
        """Close the stores that were opened from URLs."""
        for store in self._stores.values():
            await store.close()

    def _begin(
        self,
        type_name: str,
        settings: ShardingSettings,
        kind: EntityKind,
        lease: str | bool | LeaseBackend | None,
    ) -> Entities[Any]:
        what: dict[str, object] = {
            "actor": kind.actor,
            "args": kind.args,
            _count_name(settings.daemons, settings.eager): settings.shard_count,
            "role": settings.role,
            "lease": lease,
            "remember": settings.agreement,
        }
        known = self._started.get(type_name, what)
        differs = " and ".join(key for key in what if known.get(key) != what[key])
        if differs:
            raise SettingsError(
                f"type_name={type_name!r} is already started with a different {differs}; use "
                "another name, or stop the type first"
            )
        self._check_count(type_name, settings)
        self._check_store(type_name, kind)
        if settings.hosts:
            resolve_in_class(kind.actor)
        check_stand_ins(self._runtime, kind.actor, remembers=kind.store is not None)
        names, given = self._singletons.store_names, settings
        settings = replace(given, agreement=names.shared(given.agreement))
        start_coordinator = self._singletons.coordinator(
            COORDINATOR_PREFIX + type_name,
            role=settings.role,
            lease=lease,
            shards=mapping(settings.shard_count, daemons=settings.daemons),
            agreement=settings.agreement,
        )
        # Validation ends here.
        self._started[type_name] = what
        names.restarts[COORDINATOR_PREFIX + type_name] = lambda: self._begin(
            type_name, given, kind, lease
        )
        region = self._regions.add(type_name, settings, kind)
        if settings.hosts and self._runtime.stand_ins is not None:
            self._runtime.stand_ins.offer(region.prefix[:-1], kind)

        def start() -> None:
            has_jobs = bool(getattr(kind.actor, "_tenure_jobs", None))
            self._feed(RegionRequested(type_name, settings, has_jobs))
            start_coordinator()

        if is_persistent(kind.actor) and settings.hosts:
            self._host_persistent(region, kind.actor, start)
        else:
            start()
        return Entities(self._runtime, region)

    def _host_persistent(self, region: Region, actor: type, start: Callable[[], None]) -> None:
        """Act as a proxy until the members agree on the journal, and again if they stop to."""
        type_name, persistence = region.type_name, self._runtime.persistence()
        if type_name not in self._core.regions:
            proxy = replace(region.settings, hosts=False, eager=False, agreement="")
            self._follow(type_name, proxy)
        if not region.settings.daemons:  # they always run
            region.on_opened = persistence.poll_shards(
                type_name, region.count, region.local_shards, region.waking, region.report_busy
            )
        key = COORDINATOR_PREFIX + type_name

        def stop() -> None:
            if type_name in cast("Persistence", persistence).types.given_up:
                region.lifecycle.stop_waiting_for_store()
            self._evacuate(type_name, is_by_user=False)

        persistence.host(key, type_name, actor, start, stop)

    def _follow(self, type_name: str, settings: ShardingSettings) -> None:
        # The region must exist before it is told where the coordinator is.
        self._feed(RegionRequested(type_name, settings))
        self._singletons.follow(COORDINATOR_PREFIX + type_name, settings.role)

    def _evacuate(self, type_name: str, *, is_by_user: bool) -> None:
        self._singletons._stop(COORDINATOR_PREFIX + type_name, is_by_user=is_by_user)
        self._feed(EvacuateRequested(type_name))

    def _check_count(self, type_name: str, settings: ShardingSettings) -> None:
        known = self._regions.by_type.get(type_name)
        name = _count_name(settings.daemons, settings.eager)
        if known is not None and known.count != settings.shard_count:
            raise SettingsError(
                f"sharded type {type_name!r}: {name}={settings.shard_count} differs from "
                f"{known.count} in an earlier start or start_proxy here; use the same value"
            )
        if known is not None and known.settings.daemons != settings.daemons:
            raise SettingsError(
                f"sharded type {type_name!r}: an earlier start or start_proxy here had "
                f"daemons={known.settings.daemons}, which maps ids differently; use the same value"
            )

    def _check_store(self, type_name: str, kind: EntityKind) -> None:
        """Refuse another store while closing shards still write to the previous one."""
        region = self._regions.by_type.get(type_name)
        known = None if region is None else region.lifecycle.kind
        if known and known.store is not kind.store and self._core.regions[type_name].owned():
            raise SettingsError(
                f"sharded type {type_name!r} is still stopping with a different remember= store; "
                "start it again once `/shards` shows no shard on this member"
            )

    def troubles(self) -> tuple[str, ...]:
        """Return descriptions of what delays new entities or shards on this member."""
        regions = self._regions.by_type.values()
        return tuple(text for region in regions for text in region.lifecycle.troubles())

    def state(self) -> list[dict[str, Any]]:
        """Return this member's view of each type's shards, as `/shards` shows it."""
        return [self._state_of(name) for name in sorted(self._core.regions)]

    def _state_of(self, name: str) -> dict[str, Any]:
        machine, region = self._core.regions[name], self._regions.by_type[name]
        coordinator = self._core.coordinators.get(name)
        homes: dict[str, list[int]] = {}
        for shard, node in machine.homes().items():
            homes.setdefault(node.address, []).append(shard)
        leads = coordinator is not None and coordinator.phase is not Phase.IDLE
        moves = []
        if leads and coordinator is not None:
            moves = [
                {"shard": shard, "state": state, "node": node.address}
                for shard, (state, node) in sorted(coordinator.shards().items())
                if state != "running"
            ]
        explain = [machine.explain(), *region.lifecycle.troubles()]
        if leads and coordinator is not None:
            explain.append(f"coordinator: {coordinator.explain(self._environment.clock())}")
        return {
            "type": name,
            "shard_count": region.count,
            "coordinator": machine.coordinator.address if machine.coordinator else None,
            "term": str(machine.accepted) if machine.accepted.number else None,
            "homes": {address: homes[address] for address in sorted(homes)},
            "counts": {address: len(homes[address]) for address in sorted(homes)},
            "here": list(machine.owned()),
            "stopping_here": [s for s, stopping in machine.owned().items() if stopping],
            "entities_here": region.lifecycle.entity_count,
            "held": region.buffer.count,
            "moves": moves,
            "explain": "; ".join(explain),
        }


def _count_name(daemons: bool, eager: bool) -> str:
    """Return the name of the argument that sets the number of shards."""
    return "count" if daemons and eager else "shard_count"


def _check_actor(
    runtime: Runtime,
    type_name: str,
    actor: type[Actor],
    args: tuple[object, ...],
    supervision: Supervision | None,
    mailbox_max: int | None,
) -> None:
    check_strategy(supervision, "an entity")
    check_actor(actor, args, takes_id=True)
    if runtime.checks is not None:
        runtime.checks.entity_class(actor, runtime.diagnostics)
    check_mailbox_max(f"sharded type {type_name!r}", mailbox_max)
