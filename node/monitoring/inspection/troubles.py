"""Find one member's share of the work that needs attention, without starting or claiming anything.

Running actors are read from memory. The others are found through the journal's due rows and through
`node.persistence.work.due.wait_markers`, so healthy work that waits costs nothing.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Iterable, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from node.actors.parts import State
from node.entities.entity import PREFIX, escaped
from node.journal.errors import JournalDamagedError, JournalError
from node.journal.store import Name
from node.monitoring.inspection.target import Target
from node.monitoring.inspection.work import LISTS, awaited_at, step_of
from node.monitoring.texts import PATH_MAX, error_class, short
from node.persistence.work.begun import BegunEntry
from node.persistence.work.commands import item_id
from node.persistence.work.due import wait_markers
from node.persistence.work.job.ended import EndedEntry
from node.persistence.work.job.entry import FailedJob, JobEntry
from node.persistence.work.job.queues import QueueEntry
from node.persistence.work.life_cycle import Phase
from node.persistence.work.outbox import OutboxEntry, RefusedEntry, queues_of
from node.persistence.work.rows import kind_of
from node.persistence.work.stored_rows import END, REMINDERS_END, read_rows
from node.singletons.proxy import PREFIX as SINGLETON_PREFIX
from sharding.settings import shard_of

if TYPE_CHECKING:
    from node.monitoring.failures import Failure
    from node.persistence.service import Persistence
    from node.persistence.work.pending import PendingWork, WorkItem

STREAMS_MAX = 2_000  # that are read from the journal
SEARCH_S = 8.0  # for all requests to the journal
READERS = 8  # streams that are read at a time
DUE_PAGE = 1000
SLICE = 500  # items that are judged between two awaits
_PREFIXES = [p for group in LISTS.values() for p in group if p != OutboxEntry.PREFIX]
_PREFIXES.append(BegunEntry.PREFIX)

Json = dict[str, Any]


class Query(NamedTuple):
    """Selects items. An empty string matches all. `long_s` is when healthy work counts as slow."""

    type_name: str
    entity_id: str
    kind: str
    status: str
    long_s: float
    limit: int
    job: str = ""  # its wire name, or the last part of that


def oldest(rows: Iterable[Json], limit: int) -> list[Json]:
    """Return the rows that have been in trouble the longest. Failed jobs follow all others."""

    def order(row: Json) -> tuple[object, ...]:
        return row["status"] == "failed", -row["for_s"], row["name"], row["key"]

    return sorted(rows, key=order)[:limit]


def leading_items(work: PendingWork) -> list[WorkItem]:
    """Return an actor's items, except for the outbox messages that wait behind another."""
    outbox = queues_of(work)
    items = [item for prefix in _PREFIXES for item in work.rows(prefix).values()]
    items += [
        each.entries[0] for each in (outbox.by_path.values() if outbox else ()) if each.entries
    ]
    return list(dict.fromkeys([*work.failing.values(), *items]))


def loaded_work(persistence: Persistence, stream: Name) -> PendingWork | None:
    """Return the work of a local actor whose instance has recovered and is not ending."""
    executor = persistence.executors.get(stream)
    if executor is None or executor.cell.state not in (State.STARTING, State.RUNNING):
        return None
    claim = executor.writer.claim
    return None if claim is None or claim.is_fenced or not executor.has_rows else executor.work


class Search:
    """One search on one member. `failures` has the last failure of actors by path."""

    def __init__(
        self,
        persistence: Persistence,
        failures: Mapping[str, Failure],
        query: Query,
        *,
        is_private: bool,
    ) -> None:
        self._persistence = persistence
        self._runtime = persistence.client.runtime
        self._failures = failures
        self._query = query
        self._is_private = is_private
        self._rows: list[Json] = []
        self._count = self._judged = 0
        self._gaps: dict[str, None] = {}
        self._seen: set[Name] = set()  # in memory
        self._read: set[Name] = set()  # from the journal

    def result(self, bytes_max: int) -> Json:
        """Return the oldest `rows` that fit, the `count` of all, and what was not searched."""
        rows = []
        for row in oldest(self._rows, self._query.limit):
            if (bytes_max := bytes_max - len(json.dumps(row))) < 0:
                break
            rows.append(row)
        return {"rows": rows, "count": self._count, "gaps": list(self._gaps)}

    def _is_wanted(self, stream: Name) -> bool:
        type_name, entity_id = self._query[:2]
        return type_name in ("", stream.type_name) and entity_id in ("", stream.entity_id.decode())

    # Memory

    async def running(self) -> None:
        """Search the actors that have jobs, an outbox or a failing reminder."""
        for work in list(self._persistence.working):
            if self._is_wanted(work.name):
                await self._in_memory(work.name)

    async def _in_memory(self, stream: Name) -> bool:
        """Search an actor once, and return False if it is not running here."""
        if stream in self._seen:
            return True
        if (work := loaded_work(self._persistence, stream)) is None:
            return False
        self._seen.add(stream)
        outbox, items = queues_of(work), leading_items(work)
        queued = {path: len(q.entries) for path, q in outbox.by_path.items()} if outbox else {}
        behind = _waiting_jobs(items)
        for item in items:
            if item.is_known or item.status.error or self._query.status == "waiting":
                self._judge(stream, item, _pending(item, queued, behind), work)
        if (judged := self._judged + len(items)) >= SLICE:
            await asyncio.sleep(0)
        self._judged = judged % SLICE
        return True

    # The journal

    async def stored(self, scopes: Mapping[str, tuple[list[int], int] | None]) -> None:
        """Search some shards of each type, given with their total, or a singleton for None."""
        try:
            async with asyncio.timeout(SEARCH_S):
                await self._persistence.check_shared()
                await self._read_all(self._candidates(scopes))
        except TimeoutError:
            self._gaps[f"its journal was not searched to the end within {SEARCH_S:g} s"] = None
        except JournalError as error:
            self._gaps[f"the journal was not read: {error}"] = None

    async def _read_all(self, streams: AsyncIterator[Name]) -> None:
        batch: list[Name] = []
        async for stream in streams:
            if stream in self._read:
                continue
            if len(self._read) == STREAMS_MAX:
                text = f"it read only {STREAMS_MAX} actors from the journal; select a type or an id"
                self._gaps[text] = None
                break
            self._read.add(stream)
            batch.append(stream)
            if len(batch) == READERS:
                await asyncio.gather(*map(self._in_journal, batch))
                batch = []
        await asyncio.gather(*map(self._in_journal, batch))

    async def _candidates(
        self, scopes: Mapping[str, tuple[list[int], int] | None]
    ) -> AsyncIterator[Name]:
        """Yield the streams that may have more to show than their actor has in memory."""
        entity_id, sharded = self._query.entity_id, []
        for type_name, scope in scopes.items():
            first = Name(self._persistence.cluster, type_name, entity_id.encode())
            if scope is None or entity_id:
                if not entity_id or (scope and shard_of(entity_id, scope[1]) in scope[0]):
                    await self._in_memory(first)
                    yield first
                continue
            sharded.append((first, *scope))
            if self._query.status not in ("failed", "waiting"):
                async for stream in self._due(type_name, *scope):
                    if not await self._in_memory(stream):
                        yield stream
        # These come last, because the failed jobs of a week could use up `STREAMS_MAX`.
        for first, shards, count in sharded:
            async for stream in self._marked(first, set(shards), count):
                await self._in_memory(stream)
                yield stream

    async def _marked(self, after: Name, shards: set[int], count: int) -> AsyncIterator[Name]:
        """Yield the streams with a marker. Waiting jobs have none, so any stream may have those."""
        journal, is_any = self._persistence.client.journal, self._query.status == "waiting"
        while markers := await (
            journal.streams(after.cluster, after.type_name, after=after, limit=DUE_PAGE)
            if is_any
            else wait_markers.marked_after(journal, after)
        ):
            for marker in markers:
                after = after._replace(entity_id=marker.name.entity_id)
                if shard_of(after.entity_id.decode(), count) in shards:
                    yield after

    async def _due(self, type_name: str, shards: list[int], count: int) -> AsyncIterator[Name]:
        journal, cluster, after = self._persistence.client.journal, self._persistence.cluster, None
        while page := await journal.due(
            cluster, type_name, shards, shard_count=count, after=after, limit=DUE_PAGE
        ):
            for after in page:
                yield after.name

    async def _in_journal(self, stream: Name) -> None:
        journal = self._persistence.client.journal
        if (head := await journal.head(stream)) is None:
            return
        # A running actor reads the record of a reminder only when that is due.
        end = REMINDERS_END if stream in self._seen else END
        try:
            rows = await read_rows(journal, head, self._runtime.loop.time(), end)
        except JournalDamagedError as error:
            self._gaps[short(str(error))] = None
            return
        if not rows.is_complete:
            self._gaps[f"it read only the first rows of {stream}"] = None
        work = loaded_work(self._persistence, stream) if stream in self._seen else None
        behind = _waiting_jobs(rows.items)
        for item in rows.items:
            loaded = work and work.get(item.key, None)
            is_unread = loaded and not loaded.is_known and not loaded.status.error
            if is_unread or end == END:
                self._judge(stream, item, _pending(item, rows.queued, behind), None)

    # Items

    def _judge(self, stream: Name, item: WorkItem, pending: int, work: PendingWork | None) -> None:
        """Add an item if it is in trouble and wanted. Without `work` it is from the journal."""
        query, status, now = self._query, item.status, self._runtime.loop.time()
        position = step_of(item, now, self._runtime.wall_clock(), is_private=self._is_private)
        is_waiting = "status" in position
        if is_waiting != (query.status == "waiting"):  # which is no trouble
            return
        if not (status.error or is_waiting) and item.due > now:
            return
        kind, names = kind_of(item.key), (item.kind.name, item.kind.name.rpartition(".")[2])
        if query.job and not (kind == "job" and query.job in names):
            return
        path = _path_of(stream) if work is None else work.cell.path
        is_started = work is not None and work.cell.state is State.RUNNING
        error = status.error or ("" if is_started else self._start_error(path))
        running = self._running(item, work)
        word, for_s = "overdue", now - item.due
        if is_waiting:
            word, for_s, running = "waiting", position["step"]["for_s"], None
        elif running is not None and (not error or running[0] >= query.long_s):
            word, for_s = "running", running[0]
        elif status.error:
            word = "postponed" if status.is_postponed else "failing"
            word = "parked" if status.phase is Phase.PARKED else word
            word = "failed" if isinstance(item, FailedJob) else word
            for_s = self._runtime.wall_clock() - status.since
        elif error:
            word = "failing"
        elif kind == "reminder" and self._runtime.held_s():
            return
        if isinstance(item, BegunEntry) and item.begun is not None and not error:
            # It blocks its actor just as long if restarts keep each of its runs short.
            for_s = max(for_s, self._runtime.wall_clock() - item.begun.began_at)
        is_wanted = query.status in ("", word) and query.kind in ("", kind)
        if not is_wanted or (not (error or is_waiting) and for_s < query.long_s):
            return
        awaits = running[1] if running else None
        if work is not None and running is None and word == "overdue":
            awaits = (work.cell.lifecycle.running or (None, None))[1]  # what it waits behind
        self._count += 1
        self._rows.append(
            {
                "name": Target(path, stream.type_name, stream.entity_id.decode()).name,
                "path": short(path, PATH_MAX),
                "item": item_id(item),
                "kind": kind,
                "key": short(item.label, PATH_MAX),
                "message": short(item.kind.name),
                "is_outcome": isinstance(item, EndedEntry | RefusedEntry),
                "status": word,
                "for_s": round(max(0.0, for_s), 3),
                "next_in_s": round(item.next_at - now, 3) if item.next_at > now else None,
                "failures": status.failures + status.lost,
                "error": short(error) if self._is_private else error_class(error),
                "pending": pending,
                "awaits": awaited_at(awaits),
                "is_running": work is not None,
                "step": position.get("step"),
            }
        )
        if len(self._rows) > 2 * query.limit:
            self._rows = oldest(self._rows, query.limit)

    def _running(self, item: WorkItem, work: PendingWork | None) -> tuple[float, object] | None:
        """Return for how long the application's code has run for an item, and its coroutine."""
        if work is None:
            return None
        if isinstance(item, JobEntry) and item.attempt is not None:
            return work.now() - item.started_at, item.pipe and item.pipe.driven
        handler = self._persistence.executors[work.name].transaction
        if handler is not None and (handler.stored is item or isinstance(item, BegunEntry)):
            return work.now() - item.next_at, handler.coroutine
        return None

    def _start_error(self, path: str) -> str:
        failure = self._failures.get(path)
        if failure is None or failure.event.during not in ("start", "recovery"):
            return ""
        return f"{failure.event.type_name}: the actor cannot start: {failure.event.text}"


def _waiting_jobs(items: list[WorkItem]) -> dict[bytes, int]:
    return {each.name: each.count for each in items if isinstance(each, QueueEntry)}


def _pending(item: WorkItem, queued: Mapping[str, int], behind: Mapping[bytes, int]) -> int:
    """Return the length of the queue that an item is or leads."""
    if isinstance(item, JobEntry | EndedEntry):
        return 1 + behind.get(item.name, 0)
    if isinstance(item, OutboxEntry):
        return queued.get(item.path, 1)
    return item.count if isinstance(item, QueueEntry) else 1


def _path_of(stream: Name) -> str:
    if not stream.entity_id:
        return SINGLETON_PREFIX + stream.type_name
    return f"{PREFIX}{stream.type_name}/{escaped(stream.entity_id.decode())}"
