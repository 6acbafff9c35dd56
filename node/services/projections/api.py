"""The public API of projections, `system.cluster.projections`."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, cast

from gossip.membership import Member, MembershipView, Status
from lease.delays import Delay, seconds
from lease.typos import nearest
from node.actors.declaring.keywords import by_keyword
from node.actors.declaring.spawning import is_persistent
from node.control.environment.interface import Environment
from node.errors import SettingsError
from node.placement.entities.declaration import EntityType
from node.placement.entities.router import Regions
from node.placement.singletons.api import Singletons
from node.placement.singletons.declaration import SingletonType, check_name
from node.serialization.lazy_imports import resolve_in_function
from sharding.settings import COORDINATOR_PREFIX
from singleton.election import hosted_types

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.methods.actors import MethodActor
    from node.methods.proxies import Proxies
    from node.persistence.service import Persistence
    from node.placement.entities.handle import Entities
    from node.services.projections.handle import Projection
    from node.services.projections.handlers import Callback
    from node.services.projections.messages import Status as ProjectionStatus
    from node.services.projections.positions import Positions
    from node.services.projections.review import Writers
    from node.services.projections.runner import Plan, Runner

    Source = (
        Entities[Any]
        | EntityType[Any]
        | SingletonType[Any]
        | Proxies[Any]
        | type[MethodActor]
        | str
    )

PREFIX = "projection."  # of its singleton, and so of its stream
PAGE_SIZE_MAX = 1000
TIMEOUT_MAX_S = 86_400.0
TABLE_TIMEOUT_S = 120.0  # a page may have a whole map

_NAME = re.compile(r"[A-Za-z0-9_.-]{1,100}")
_TABLE = re.compile(r"(?!tenure_|sqlite_|pg_)[a-z_][a-z0-9_]{0,49}")


@dataclass(eq=False, repr=False)
class Projections:
    """`system.cluster.projections`: read models that follow the events of a type."""

    _runtime: Runtime
    _singletons: Singletons
    _regions: Regions
    _environment: Environment
    _view: Callable[[], MembershipView | None]
    _journal_url: str | None  # None if the journal was given as an object

    def __post_init__(self) -> None:
        self._started: dict[str, tuple[Plan, Projection]] = {}
        self._running: dict[str, Runner] = {}

    @by_keyword('start(name="name", source=TYPE, handler=function)')
    def start(
        self,
        *,
        name: str,
        source: Source,
        handler: Callback,
        store: str | None = None,
        reset: Callback | None = None,
        role: str | None = None,
        page_size: int = PAGE_SIZE_MAX,
        timeout_s: Delay = 30.0,
        skip_deleted: bool = False,
        maps: bool = False,
    ) -> Projection:
        """Offer to run a projection, of which the cluster runs one. Call it on every member.

        A page that fails is repeated until it succeeds. docs/projections.md has the guarantees.

        Args:
            source: A persistent type or singleton, as its declaration, handle or name.
            handler: Called as `handler(page, database)` with a store, or else as `handler(page)`.
            store: The URL of the PostgreSQL or SQLite database that the handler writes. The
                position is stored in the handler's transaction, so each entry counts once.
                Without a store it is kept in the journal, and each entry comes at least once.
            reset: Creates an empty read model, at the first start and at each rebuild. It is
                called like `handler`, without the page.
            role: Only members with this role run it. The default is the role of the source.
            page_size: The most entries and erasures in one page.
            timeout_s: A page that takes longer has failed.
            skip_deleted: Pass over the events that retention deleted before the projection was
                first started or rebuilt. Otherwise they are an error.
            maps: Also pass the changes of each entity's map, in `page.maps`. It needs a store.

        Raises:
            SettingsError: An argument is invalid, or conflicts with an earlier start.
            TypeError: `handler` or `reset` does not accept its arguments.
        """
        timeout_s = seconds(timeout_s)
        from node.persistence.hosting.seals import MAP_EVENTS, MARKS
        from node.services.projections.handle import Projection
        from node.services.projections.runner import Plan, Runner

        self._runtime.check_thread()
        resolve_in_function(getattr(source, "apply", None))  # this member may not host the source
        actor = source if isinstance(source, type) and maps else None
        source = _declared(source)
        type_name = _type_name(name, source)
        plan = Plan(
            name, type_name, handler, reset, store, page_size, timeout_s, skip_deleted, maps, actor
        )
        self._check(plan)
        if role is None and isinstance(source, EntityType | SingletonType):
            role = source.role
        elif role is None and (region := self._regions.by_type.get(type_name)):
            role = region.settings.role
        args = (plan, self._open_store, self._doubt, self._writers, self._running)
        ref = self._singletons.start(type_name=PREFIX + name, actor=Runner, args=args, role=role)
        if name not in self._started:
            projection = Projection(self._runtime, name, ref)
            self._started[name] = plan, projection
            self._persistence.followers.setdefault(type_name, []).append(projection._nudge)
        seals = self._persistence.types.seals
        seals.declare(PREFIX + name, MARKS, is_done=bool(maps))
        if maps:
            self._persistence.followed_maps.add(type_name)
            seals.declare(type_name, MAP_EVENTS)
        return self._started[name][1]

    @by_keyword('table(name="name", source=TYPE)')
    def table(
        self, *, name: str, source: Source, store: str | None = None, role: str | None = None
    ) -> Projection:
        """Keep the states of a durable type as JSON in the SQL table `name`, and its map entries in
        `name_map`. This starts the projection `table.NAME`, so call it on every member.

        `store` defaults to the journal's database. Raises `SettingsError`.
        """
        from node.services.projections.tables import Table

        if not isinstance(name, str) or not _TABLE.fullmatch(name):
            raise SettingsError(
                f"invalid table name {name!r:.80}: expected 1 to 50 lowercase letters, digits and "
                "underscores, not starting with a digit, tenure_, sqlite_ or pg_"
            )
        if store is None and self._journal_url in (None, "memory:"):
            raise SettingsError(
                f"the table {name!r} needs a database, and this journal has no URL of one: use "
                "cluster.projections.table(name=…, source=…, store='sqlite:tables.db')"
            )
        table = Table(name, f"table.{name}", self._report_row)
        if (started := self._started.get(table.projection)) and started[0].handler == table:
            table = started[0].handler  # so that its `reset` is equal too
        return self.start(
            name=table.projection,
            source=source,
            handler=table,
            store=self._journal_url if store is None else store,
            reset=table.reset,
            role=role,
            timeout_s=TABLE_TIMEOUT_S,
            maps=True,
        )

    def _report_row(self, table: str, entity_id: str, error: str) -> None:
        self._runtime.count("projection row errors")
        self._runtime.log("a table cannot follow an entity", table, id=entity_id, error=error)

    def get(self, name: str) -> Projection:
        """Return the handle of a projection that was started here. Raises `LookupError`."""
        if name not in self._started:
            raise LookupError(f"unknown projection {name!r}; start it on this member first")
        return self._started[name][1]

    @by_keyword('stop(name="name")')
    def stop(self, *, name: str) -> None:
        """Stop offering to run a projection here. It keeps its position, and retention still waits
        for it. An unknown name is ignored."""
        self._runtime.check_thread()
        if started := self._started.pop(name, None):
            plan, projection = started
            self._persistence.followers[plan.source].remove(projection._nudge)
            self._singletons.stop(type_name=PREFIX + name)

    @by_keyword('remove(name="name", source=TYPE)')
    async def remove(self, *, name: str, source: Source) -> bool:
        """Forget a projection that no member offers any more, so that retention stops waiting for
        it. Return whether the journal knew it. Its store is not changed.

        Raises `ProjectionError` while a member offers it, and `JournalError`.
        """
        from node.persistence.reader import JournalReader
        from node.services.projections.crashes import Crashes
        from node.services.projections.errors import ProjectionError

        type_name, persistence = _type_name(name, _declared(source)), self._persistence
        offers = [m.id.address for m in self._members() if PREFIX + name in hosted_types(m)]
        if offers or name in self._started or name in self._running:
            raise ProjectionError(
                f"cannot remove projection {name!r}: {', '.join(offers) or 'this member'} would "
                "register it again; first remove its start() from the code, or stop() it there"
            )
        await persistence.journal_choice.check_shared()
        journal = persistence.client.journal
        if name not in await journal.readers(persistence.cluster, type_name):
            return False
        await Crashes(persistence, name).remove()
        await JournalReader(persistence).erase(PREFIX + name)
        await journal.set_reader(persistence.cluster, type_name, name, None)
        return True

    @property
    def names(self) -> list[str]:
        """The projections that were started here, wherever they run."""
        return sorted(self._started)

    def state(self) -> list[dict[str, Any]]:
        """Return the status of each projection that runs on this member."""
        return [dataclasses.asdict(self._running[name].status()) for name in sorted(self._running)]

    def _failing(self) -> list[tuple[ProjectionStatus, float]]:
        """Return the status of each projection that fails here, and for how long it has."""
        now, runners = self._runtime.clock(), sorted(self._running.items())
        found = ((each.status(), now - each.failing_since) for _, each in runners)
        return [each for each in found if each[0].failures]

    @property
    def _persistence(self) -> Persistence:
        return cast("Persistence", self._runtime.persistence())

    def _members(self) -> list[Member]:
        view = self._view()
        return [m for m in view.members if m.status < Status.DOWN] if view else []

    def _writers(self, plan: Plan) -> Writers:
        from node.persistence.hosting.seals import MAP_EVENTS, is_host, shows
        from node.services.projections.review import Writers

        members = self._members()
        has_silent = any(
            not shows(member, plan.source, MAP_EVENTS)
            for member in members
            if is_host(member, plan.source)
        )
        return Writers(frozenset(member.id.uid for member in members), has_silent)

    def _doubt(self, source: str) -> str:
        """Describe a source without events if nothing is known to write any; else return ""."""
        persistence = self._persistence
        hosted = (name for member in self._members() for name in hosted_types(member))
        known = {name.removeprefix(COORDINATOR_PREFIX) for name in hosted}
        if source in known or source in persistence.poller.sources or persistence.actor_of(source):
            return ""
        known = {name for name in known.union(self._regions.by_type) if not name.startswith(PREFIX)}
        guess = nearest(source, sorted(known - {source}))
        hint = f"did you mean {guess!r}?" if guess else "check the spelling, or start that type"
        return f"its source {source!r} has no events, and no member hosts it now: {hint}"

    def _open_store(self, plan: Plan) -> Positions:
        from node.services.projections.positions import DatabasePositions, open_database

        assert plan.store is not None
        table = plan.table.name if plan.table else ""
        database = open_database(plan.store, self._environment, plan.timeout_s, table)
        return DatabasePositions(
            database, self._persistence.cluster, plan.name, has_marks=plan.maps
        )

    def _check(self, plan: Plan) -> None:
        from node.services.projections import handlers
        from node.services.projections.positions import is_postgresql

        what, region = f"projection {plan.name!r}", self._regions.by_type.get(plan.source)
        if plan.name in self._started and self._started[plan.name][0] != plan:
            raise SettingsError(f"{what} is already started with other arguments; stop it first")
        if region and (kind := region.lifecycle.kind) and not is_persistent(kind.actor):
            raise SettingsError(
                f"{what}: {kind.actor.__qualname__} stores nothing; derive it from DurableActor"
            )
        if plan.maps:
            _check_maps(what, plan, self._persistence.actor_of(plan.source) or plan.actor)
        if type(plan.page_size) is not int or not 1 <= plan.page_size <= PAGE_SIZE_MAX:
            raise SettingsError(f"{what}: page_size={plan.page_size!r} is not 1 to {PAGE_SIZE_MAX}")
        if not (isinstance(plan.timeout_s, int | float) and 0 < plan.timeout_s <= TIMEOUT_MAX_S):
            raise SettingsError(
                f"{what}: timeout_s={plan.timeout_s!r} is not above 0 and at most {TIMEOUT_MAX_S:g}"
            )
        if plan.store is not None and not isinstance(plan.store, str):
            raise SettingsError(f"{what}: store must be a URL, such as 'sqlite:view.db'")
        database = [] if plan.store is None else ["database"]
        handlers.check("handler", plan.handler, ["page", *database])
        if plan.reset is not None:
            handlers.check("reset", plan.reset, database)
        if plan.store is not None:
            try:
                self._open_store(plan)  # which does not connect
            except ValueError as error:
                raise SettingsError(f"{what}: {error}") from None
            callbacks = filter(None, (plan.handler, plan.reset))
            if is_postgresql(plan.store) and not all(map(handlers.is_async, callbacks)):
                raise TypeError(f"{what}: with PostgreSQL, handler and reset must be `async def`")


def _check_maps(what: str, plan: Plan, actor: type | None) -> None:
    from node.storage.formats.state_forms import DURABLE_CLASSES, state_annotation

    if plan.store is None:
        raise SettingsError(
            f"{what}: maps=True needs store=, where it records what it has read of each map"
        )
    if actor is not None and actor not in DURABLE_CLASSES:
        raise SettingsError(
            f"{what}: {actor.__qualname__} stores no state and no map; derive it from Entity or "
            "DurableActor, or project its events with a handler of your own"
        )
    if actor is not None and state_annotation(actor) is Any:
        raise SettingsError(
            f"{what}: {actor.__qualname__} must declare the type of its state, as in Entity[State]"
        )


def _declared(source: Source) -> Source:
    """An `Entity` or `Singleton` class stands for its declaration."""
    return getattr(source, "_tenure_type", None) or source


def _type_name(name: str, source: object) -> str:
    """Validate a projection's name and source, and return the name of the source."""
    if not isinstance(name, str) or not _NAME.fullmatch(name):
        raise SettingsError(
            f"projection name={name!r} must have 1 to 100 letters, digits and _ . -"
        )
    is_declared = isinstance(source, EntityType | SingletonType)
    type_name = getattr(source, "name" if is_declared else "type_name", source)
    if not isinstance(type_name, str) or type_name == PREFIX + name:
        raise SettingsError(
            f"projection {name!r}: invalid source={source!r:.80}: expected what sharding.start "
            "returned, or the declaration or name of a persistent type or singleton"
        )
    check_name(type_name)
    return type_name
