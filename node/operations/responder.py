"""Reply to inquiries about this member's actors and about its journal."""

from __future__ import annotations

import asyncio
import contextlib
import json
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any, Unpack, cast

from node.actors.declaring.spawning import is_persistent
from node.actors.mailbox import Signal, message_of
from node.actors.parts import State
from node.actors.supervision import describe
from node.journal.errors import JournalError
from node.journal.store import Head, Journal, Name
from node.operations.inspection import replay
from node.operations.inspection.actor_inquiries import (
    ACTOR,
    FIND,
    HEADS,
    LIST,
    STREAM,
    STREAMS,
    ActorReply,
    ActorSummary,
    EntityRow,
    FindReply,
    HeadsReply,
    IdRow,
    Knowledge,
    ListReply,
    Page,
    StreamReply,
    StreamRow,
)
from node.operations.inspection.census import Census
from node.operations.inspection.feeds import served_feeds, stored_feeds
from node.operations.inspection.maps import stored_map
from node.operations.inspection.preview import preview
from node.operations.inspection.stored import (
    JOURNAL_TIMEOUT_S,
    StaleHeadError,
    StreamView,
    is_stored,
)
from node.operations.reports.failovers import STAND_IN
from node.operations.reports.target import Target, parse_target
from node.operations.reports.texts import unquoted, unquoted_document
from node.operations.states.state_inquiries import STATES
from node.operations.states.states import keeper_of
from node.operations.work.commanding import Order
from node.operations.work.rescheduling import RESCHEDULE, RescheduleReply, reschedule_page
from node.operations.work.sql_calls import waiting_calls
from node.operations.work.steps import stored_steps
from node.operations.work.stopped_projections import command_projection, stopped_projections
from node.operations.work.troubles import Query, Search
from node.operations.work.work import running_work, stored_work
from node.operations.work.work_candidates import Rosters
from node.operations.work.work_ended import job_names, read_ended
from node.operations.work.work_inquiries import (
    COMMAND,
    DECISION,
    ENDED,
    JOBS,
    WORK,
    CommandReply,
    DecisionReply,
    EndedPage,
    EndedRequest,
    JobsReply,
    QueryFields,
    Scopes,
    SearchResult,
    Shards,
    WorkOrder,
    WorkReply,
)
from node.persistence.instance.executor import PersistentExecutor
from node.persistence.instance.stops import Decision
from node.persistence.work.commands import GONE
from node.placement.entities.entity import PREFIX, EntityKind, escaped, unescaped
from node.serialization.instances import attributes
from node.services.projections.api import PREFIX as PROJECTION_PREFIX
from node.storage.sql.tables import READER
from node.storage.work.pending import WorkItem

if TYPE_CHECKING:
    from gossip.membership import NodeId
    from node.actors.cell import Cell
    from node.operations.reports.monitor import Monitor
    from node.operations.reports.sources import Sources
    from node.placement.singletons.host import SingletonKind

CONCURRENT_MAX = 16
REPLY_BYTES_MAX = 512 << 10
STATE_BYTES_MAX = 64 << 10
# This many characters are kept from the end of a traceback.
TRACEBACK_MAX = 6_000
ROWS_MAX = 50
EVENTS_MAX = 10
# One row of each of an actor's lists is expected to take this many bytes in all.
ROW_BYTES = 10_000
STALE_PAUSE_S = 0.01
# This many messages at the head of a mailbox are named.
NEXT_MAX = 10


class Responder:
    """Each method whose name starts with `_on_` serves a topic, and takes its request's keys."""

    def __init__(self, monitor: Monitor, sources: Sources) -> None:
        self._failures = monitor.failures.by_path
        self._sources = sources
        self._runtime = sources.runtime
        self._bytes_max = min(REPLY_BYTES_MAX, sources.settings.frame_bytes_max // 2)
        self._state_max = min(STATE_BYTES_MAX, self._bytes_max // 2)
        self._rows_max = min(ROWS_MAX, self._bytes_max // ROW_BYTES)
        self._censuses: dict[str, Census] = {}
        self._rosters = Rosters()
        self._running = 0
        self._is_replaying = False
        # Each lambda makes mypy compare the keys of a request with the parameters of its method.
        self._handlers = dict(
            [
                LIST.served_by(lambda request: self._on_list(**request)),
                FIND.served_by(lambda request: self._on_find(**request)),
                ACTOR.served_by(lambda request: self._on_actor(**request)),
                WORK.served_by(lambda request: self._on_work(**request)),
                JOBS.served_by(lambda request: self._on_jobs(**request)),
                ENDED.served_by(self._on_ended),
                COMMAND.served_by(lambda request: self._on_command(**request)),
                DECISION.served_by(lambda request: self._on_decision(**request)),
                RESCHEDULE.served_by(lambda request: self._on_reschedule(**request)),
                STATES.served_by(lambda request: self._on_states(**request)),
                STREAMS.served_by(lambda request: self._on_streams(**request)),
                HEADS.served_by(lambda request: self._on_heads(**request)),
                STREAM.served_by(lambda request: self._on_stream(**request)),
            ]
        )

    async def reply(self, what: str, arguments: str) -> str:
        """Return a JSON object that fits a frame. A failure is returned as `{"error": text}`."""
        self._running += 1
        given: dict[str, object] = {}
        try:
            if self._running > CONCURRENT_MAX:
                return _error("it is busy with other inspections")
            given = json.loads(arguments)
            found = await self._handlers[what](given)
            text = _encoded(found if given.get("is_private") else unquoted_document(found))
        except TimeoutError:
            return _error(f"its journal did not reply within {JOURNAL_TIMEOUT_S:g} s")
        except Exception as error:  # noqa: BLE001 - a custom journal may raise anything
            why = str(error) if isinstance(error, JournalError) else describe(error)
            return _error(why if given.get("is_private") else unquoted(why))
        finally:
            self._running -= 1
        if len(text.encode()) > self._sources.settings.frame_bytes_max - 1024:
            return _error("its reply is larger than --frame-bytes-max")
        return text

    # Running actors

    async def _on_list(self, type_name: str, after: str, limit: int, is_failing: bool) -> ListReply:
        prefix = f"{PREFIX}{type_name}/"
        region = self._sources.regions.by_type.get(type_name)
        parts = (path.removeprefix(prefix) for path in self._failures if path.startswith(prefix))
        ids = {unescaped(part) for part in parts if "/" not in part}
        if region is not None and not is_failing:
            census = self._censuses.setdefault(type_name, Census(region))
            ids.update(await census.after(after, limit + 1))
            paths = (path for path in self._stand_ins() if path.startswith(prefix))
            ids.update(unescaped(path.removeprefix(prefix)) for path in paths)

        def row(entity_id: str) -> EntityRow:
            path = prefix + escaped(entity_id)
            return {"id": entity_id, **self._summary(Target(path, type_name, entity_id))}

        rows = map(row, sorted(entity_id for entity_id in ids if entity_id > after))
        return {**self._page(rows, limit), **self._knowledge(type_name, is_sharded=True)}

    async def _on_find(self, entity_id: str) -> FindReply:
        types = sorted(self._sources.regions.by_type)
        targets = (parse_target(f"{name}/{entity_id}") for name in types)
        return {
            "found": [target.type_name for target in targets if self._summary(target)],
            "persistent": [name for name in types if self._is_persistent(name, is_sharded=True)],
            "singleton": entity_id in self._sources.core.singletons,
        }

    async def _on_actor(self, name: str, is_private: bool) -> ActorReply:
        target = parse_target(name)
        knowledge = self._knowledge(target.type_name, bool(target.entity_id))
        found = cast(ActorReply, {**self._summary(target), **knowledge})
        region = self._sources.regions.by_type.get(target.type_name)
        if target.entity_id and region is not None:
            shard = region.shard_of(target.entity_id)
            found["shard"] = shard
            found["is_home"] = region.here[shard] is not None
        if is_private and (failure := self._failures.get(target.path)):
            found["failure"]["text"] = failure.event.text
            found["failure"]["traceback"] = failure.traceback()[-TRACEBACK_MAX:]
        actor = self._class_of(target)
        found["feeds"] = served_feeds(self._runtime, actor, target.path, is_private=is_private)
        if (cell := self._cell(target)) is not None:
            mailbox = zip(range(NEXT_MAX), cell.mailbox or (), strict=False)
            found["next"] = [_name_of(item) for _, item in mailbox]
            found["actor"] = cell.cls.__qualname__
            found["handling"] = cell.handling() if cell.lifecycle.running else None
            found["explain"] = _explanation(cell)
            if host := self._stand_ins().get(target.path):
                found["stands_in_for"] = host.address
            if is_private and cell.actor is not None and cell.state is not State.STARTING:
                found["state"] = preview(self._state(target, cell.actor), self._state_max)
            if isinstance(cell.executor, PersistentExecutor) and cell.state is State.RUNNING:
                # From memory, because the journal returns all rows of a long outbox at once.
                found["work"] = running_work(
                    cell.executor.work, self._rows_max, is_private=is_private
                )
        return found

    def _stand_ins(self) -> dict[str, NodeId]:
        return {} if self._runtime.stand_ins is None else self._runtime.stand_ins.running()

    def _state(self, target: Target, actor: object) -> object:
        """A projection shows its status, because one with a store keeps no position in `state`."""
        for status in self._sources.cluster.projections.state():
            if target.name == f"projection.{status['name']}":
                return status
        return _state_of(actor)

    def _cell(self, target: Target) -> Cell | None:
        cell = self._runtime.cell_at(target.path, 0)
        persistence = self._sources.persistence()
        if cell is None and persistence is not None and target.type_name:
            executor = persistence.executors.get(self._stream(target))  # by `persistence_id`
            return None if executor is None else executor.cell
        return cell

    def _summary(self, target: Target) -> ActorSummary:
        """Return what this member knows of an actor, which may be nothing."""
        found: ActorSummary = {}
        if (cell := self._cell(target)) is not None:
            is_suspended = cell.gate is not None and not cell.gate.authority.held
            status = "suspended" if is_suspended else cell.state.name.lower()
            if (stand_ins := self._runtime.stand_ins) and stand_ins.runs(target.path):
                status = STAND_IN
            found = {"status": status, "mailbox": cell.waiting_count}
        if failure := self._failures.get(target.path):
            found["failure"] = {
                "error": failure.event.type_name,
                "during": failure.event.during,
                "outcome": failure.event.outcome,
                "repeats": failure.repeats,
                "ago_s": round(self._runtime.clock() - failure.at, 3),
            }
        return found

    def _kind(self, type_name: str, is_sharded: bool) -> EntityKind | SingletonKind | None:
        if not is_sharded:
            return self._sources.cluster.singleton_kind(type_name)
        region = self._sources.regions.by_type.get(type_name)
        return None if region is None else region.lifecycle.kind

    def _class_of(self, target: Target) -> type | None:
        kind = self._kind(target.type_name, bool(target.entity_id))
        return None if kind is None else kind.actor

    def _is_persistent(self, type_name: str, is_sharded: bool) -> bool:
        kind = self._kind(type_name, is_sharded)
        return kind is not None and is_persistent(kind.actor)

    def _knowledge(self, type_name: str, is_sharded: bool) -> Knowledge:
        names = self._sources.regions.by_type if is_sharded else self._sources.core.singletons
        return {
            "is_known": type_name in names,
            "is_persistent": self._is_persistent(type_name, is_sharded),
            "has_journal": self._sources.persistence() is not None,
        }

    def _page[Row: IdRow](self, rows: Iterable[Row], limit: int) -> Page[Row]:
        """Take the first rows. `last` is the last id if rows are left over."""
        taken: list[Row] = []
        left = self._bytes_max
        for row in rows:
            if len(taken) == limit or left <= 0:
                return {"rows": taken, "last": taken[-1]["id"]}
            taken.append(row)
            left -= len(json.dumps(row))
        return {"rows": taken, "last": None}

    # Stored work

    async def _on_work(
        self,
        query: QueryFields,
        is_private: bool,
        rest: Scopes | None = None,
        cursor: tuple[str, str] | None = None,
    ) -> WorkReply:
        wanted = Query(*query)
        persistence = self._sources.persistence()
        types = {} if rest else self._persistent_types(wanted.type_name)
        names = (*self._sources.regions.by_type, *self._sources.core.singletons)
        is_known = wanted.type_name in names
        if persistence is None:
            result: SearchResult = {
                "rows": [],
                "count": 0,
                "gaps": [],
                "is_cut": False,
                "last": None,
            }
            return {"types": types, "is_known": is_known, **result}
        is_known |= wanted.type_name in persistence.poller.sources
        search = Search(persistence, self._failures, wanted, is_private=is_private)
        local = {
            name: (each["here"], each["count"]) if each["count"] else None
            for name, each in types.items()
            if each["here"]
        }
        scopes = rest or local
        if not rest:
            projections = self._sources.cluster.projections
            search.others += stopped_projections(projections, is_private=is_private)
            if wanted.type_name in ("", READER):
                sql = persistence.sql
                search.others += await waiting_calls(sql, wanted.long_s, is_private=is_private)
        if cursor is not None:
            list_name, after = cursor
            key = json.dumps([list_name, wanted._replace(limit=0), scopes])
            result = await search.page(
                scopes, self._rosters, key, after, self._bytes_max, is_rest=bool(rest)
            )
        else:
            if not rest:
                await search.running()
            await search.stored(scopes)
            result = search.result(self._bytes_max)
        return {"types": types, "is_known": is_known, **result}

    def _persistent_types(self, only: str) -> dict[str, Shards]:
        """Return the `count` of each type's shards, and those `here`. A singleton's count is 0."""
        found: dict[str, Shards] = {}
        for name in self._sources.core.singletons:
            if self._is_persistent(name, is_sharded=False):
                is_here = self._cell(parse_target(name)) is not None
                found[name] = {"count": 0, "here": [0] if is_here else []}
        for name, region in self._sources.regions.by_type.items():
            if self._is_persistent(name, is_sharded=True):
                found[name] = {"count": region.count, "here": region.local_shards()}
        return {name: each for name, each in found.items() if only in ("", name)}

    def _persistent_class(self, type_name: str) -> type | None:
        persistence = self._sources.persistence()
        if persistence is None:
            return None
        if kind := self._kind(type_name, type_name in self._sources.regions.by_type):
            return kind.actor if is_persistent(kind.actor) else None
        if type_name not in persistence.poller.sources:
            return None
        spawned = persistence.executors.items()  # with a `persistence_id`
        return next((each.cell.cls for name, each in spawned if name.type_name == type_name), None)

    async def _on_jobs(self, type_name: str) -> JobsReply:
        names = (*self._sources.regions.by_type, *self._sources.core.singletons)
        actor = self._persistent_class(type_name)
        jobs = None if actor is None else job_names(actor, type_name)
        return {"is_known": type_name in names, "jobs": jobs, "can_filter": True}

    async def _on_ended(self, request: EndedRequest) -> EndedPage:
        actor = self._persistent_class(request["type_name"])
        assert actor is not None  # the desk has seen `jobs`
        cluster = self._sources.settings.cluster_name
        async with asyncio.timeout(JOURNAL_TIMEOUT_S):
            return await read_ended(await self._journal(), cluster, actor, request, self._bytes_max)

    async def _on_command(
        self, name: str, is_private: bool, timeout_s: float, **order: Unpack[WorkOrder]
    ) -> CommandReply:
        target = parse_target(name)
        persistence = self._sources.persistence()
        cell = self._cell(target)
        stream = self._stream(target)
        if cell is not None and isinstance(cell.executor, PersistentExecutor):
            stream = cell.executor.name
        elif cell is not None or persistence is None:
            return {"outcome": GONE, "explain": "it is not a persistent actor"}
        assert persistence is not None
        if target.type_name.startswith(PROJECTION_PREFIX):
            projections, action = self._sources.cluster.projections, order["action"]
            return await command_projection(
                projections, target.type_name, action, order["item"], timeout_s
            )
        region = self._sources.regions.by_type.get(target.type_name) if target.entity_id else None
        return await Order(persistence, region, stream).run(**order, timeout_s=timeout_s)

    async def _on_decision(self, stop: str, decision: Decision) -> DecisionReply:
        if (persistence := self._sources.persistence()) is not None:
            persistence.decisions.add(stop, decision)
        return {}

    async def _on_reschedule(
        self, type_name: str, after: str, timeout_s: float, is_private: bool
    ) -> RescheduleReply:
        persistence = self._sources.persistence()
        is_sharded = type_name in self._sources.regions.by_type
        if persistence is None or not is_sharded or persistence.actor_of(type_name) is None:
            return {"is_host": False}
        if not timeout_s:
            return {"is_host": True}
        page = await reschedule_page(persistence, type_name, after, timeout_s)
        return {"is_host": True, "page": page}

    # The journal

    def _stream(self, target: Target) -> Name:
        cluster = self._sources.settings.cluster_name
        return Name(cluster, target.type_name, target.entity_id.encode())

    async def _journal(self) -> Journal:
        persistence = self._sources.persistence()
        assert persistence is not None  # the inspector has seen `has_journal`
        await persistence.journal_choice.check_shared()
        return persistence.client.journal

    async def _on_states(
        self, action: str, type_name: str, is_private: bool = False, **request: object
    ) -> Mapping[str, object]:
        persistence = self._sources.persistence()
        region = self._sources.regions.by_type.get(type_name)
        if persistence is None or (keeper := keeper_of(persistence, type_name, region)) is None:
            return self._knowledge(type_name, is_sharded=region is not None)
        await persistence.journal_choice.check_shared()
        return await keeper.handlers()[action](request)

    async def _on_streams(self, type_name: str, after: str, limit: int) -> Page[StreamRow]:
        start = self._stream(Target("", type_name, after))
        async with asyncio.timeout(JOURNAL_TIMEOUT_S):
            journal = await self._journal()
            heads = await journal.streams(start.cluster, type_name, after=start, limit=limit + 1)
        rows: Iterable[StreamRow] = (
            {"id": head.name.entity_id.decode(errors="replace"), "stored": is_stored(head)}
            for head in heads
        )
        return self._page(rows, limit)

    async def _on_heads(self, names: list[str]) -> HeadsReply:
        async with asyncio.timeout(JOURNAL_TIMEOUT_S):
            journal = await self._journal()
            heads = [await journal.head(self._stream(parse_target(name))) for name in names]
        return {"stored": [head is not None and is_stored(head) for head in heads]}

    async def _on_stream(
        self, name: str, is_private: bool, has_work: bool, replays: bool
    ) -> StreamReply:
        target = parse_target(name)
        actor = self._class_of(target)
        async with asyncio.timeout(JOURNAL_TIMEOUT_S):
            journal = await self._journal()
            found: StreamReply | None = None
            while found is None:
                head = await journal.head(self._stream(target))
                if head is None or not is_stored(head):
                    return {}
                view = StreamView(journal, head, actor, is_private)
                with contextlib.suppress(StaleHeadError):
                    found = await view.describe(min(EVENTS_MAX, self._rows_max), self._state_max)
                await asyncio.sleep(0 if found is not None else STALE_PAUSE_S)
            assert head is not None
            found["feeds"] = await stored_feeds(journal, head, actor, is_private=is_private)
            found |= await stored_map(journal, head, actor, self._rows_max, is_private=is_private)
            found |= await stored_steps(journal, head, self._rows_max, is_private=is_private)
            if not has_work:
                rows_max = self._rows_max
                time_s = self._runtime.wall_clock()
                found |= await stored_work(journal, head, rows_max, time_s, is_private=is_private)
        if is_private and replays and "state" not in found:
            found |= await self._replay(journal, head, target)
        return found | {"stored": True}

    async def _replay(self, journal: Journal, head: Head, target: Target) -> StreamReply:
        kind = self._kind(target.type_name, bool(target.entity_id))
        if kind is None or not is_persistent(kind.actor):
            return {"problem": "no member hosts this type, so its events cannot be replayed"}
        if self._is_replaying:
            return {"problem": "another replay is in progress; try again"}
        args = (target.entity_id, *kind.args) if target.entity_id else kind.args
        self._is_replaying = True
        try:
            state = await replay.replay(self._runtime, journal, head, target, kind.actor, args)
        except (Exception, SystemExit) as error:  # noqa: BLE001 - user code
            return {"problem": f"the replay failed: {describe(error)}"}
        finally:
            self._is_replaying = False
        return {"state": preview(state, self._state_max)}


def _explanation(cell: Cell) -> str | None:
    if cell.is_idle:
        return ""
    return None if cell.executor is None else cell.executor.silence


def _name_of(item: object) -> str:
    """Name a mailbox item. Stored work and most signals have no `message`."""
    if isinstance(item, WorkItem):
        return item.kind.name
    is_bare = isinstance(item, Signal) and not hasattr(item, "message")
    return type(item if is_bare else message_of(item)).__name__


def _state_of(actor: Any) -> object:
    """Return a persistent actor's `state`, or all attributes of another actor."""
    values = attributes(actor)
    if is_persistent(type(actor)) and "state" in values:
        return values["state"]
    return {key: each for key, each in values.items() if key != "context" and "_tenure" not in key}


def _encoded(reply: object) -> str:
    return json.dumps(reply, ensure_ascii=False).encode(errors="replace").decode()


def _error(text: str) -> str:
    return _encoded({"error": text})
