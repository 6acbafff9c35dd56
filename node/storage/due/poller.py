"""Poll the journal for due work, and wake the actors that this member should run for it.

A running actor has its own timers. Polling finds the work of passivated and moved entities, and
what another writer stored before it disappeared. The actor decides from what it loads.

The rows of running jobs stay due, so that the next host finds them at once. If there are many, a
poll reads only the rows that have become due since the last one. A scan of all rows follows when a
shard opens, when an actor stops with due work, and otherwise at a bounded rate.

Polls never wait for a `Backlog`. A `DueQueue` that was full reads its further rows by itself.
"""

import asyncio
import contextlib
import functools
import math
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from lease.backoff import doubled_s
from node.actors.interfaces import Starter
from node.journal.store import Due, Name, RowKind
from node.storage.commits.client import JournalClient
from node.storage.due.backlog import Backlog, Wakeable
from node.storage.due.due_queue import DueQueue, DueRow
from node.storage.due.slots import Slots
from node.storage.due.turns import Turns

POLL_S = 1.0
NEXT_PAGE_S = 0.1  # while a type has more due reminders than one page
FOR_OTHERS_S = 0.25  # while this member stands in: the timers of those actors were lost
PAGE = 1000
HURRIED_S = 0.05  # from the opening of a shard until the next poll
RESCAN_ROWS_PER_S, RESCAN_MAX_S = 100.0, 60.0
OTHER_TYPES_PER_POLL = 20  # singletons and plain actors take turns
WAKE_BACKOFF_S, WAKE_BACKOFF_MAX_S = 2.0, 60.0
_ANY_KIND = RowKind(b"", "")  # in a journal that cannot tell


@dataclass(slots=True)
class PolledType:
    """One type to poll. A sharded type also has its local `shards` and a way to `start` an id."""

    shards: Callable[[], list[int]] | None = None
    shard_count: int | None = None
    start: Starter | None = None
    backlog: Backlog | None = None  # from its first poll
    report_busy: Callable[[list[str]], None] | None = None  # takes entity ids
    # For stand-ins: which of the actors with due work to start.
    screen: Callable[[Sequence[DueRow]], Awaitable[list[Name]]] | None = None
    actors: int = 0
    newest: Due | None = None  # the last row that any poll has read
    cursor: Due | None = None  # of the scan
    scanned: int | None = None  # the rows so far of a scan that is in progress
    scan_at: float = 0.0
    must_scan: bool = False
    has_new_shard: bool = False  # since the last scan began
    is_taking_over: bool = False  # the scan in progress is the first one of a shard
    taken_over: Due | None = None  # the last row of such a scan
    # For each reminder that stays due: how often it has started its entity, and when it may again.
    starts: dict[DueRow, tuple[int, float]] = field(default_factory=dict)
    still_due: dict[DueRow, tuple[int, float]] = field(default_factory=dict)

    @property
    def queues(self) -> dict[RowKind, DueQueue]:
        """The due queues of this type, by kind of work."""
        return {} if self.backlog is None else self.backlog.queues

    def starts_of(self, row: DueRow) -> tuple[int, float]:
        """Return how often a row has started its entity, and when it may again."""
        return self.still_due.get(row) or self.starts.get(row, (0, -math.inf))

    def keep_starts(self, due: Due) -> None:
        """Carry the start counts of a row that is still due over to the next scan."""
        for kind in self.queues if self.starts else ():
            if (row := DueRow(due, kind)) in self.starts:
                self.still_due.setdefault(row, self.starts[row])

    def forget_starts(self, row: DueRow) -> None:
        """Reset a row's start count and backoff, because its job has got a slot."""
        self.starts.pop(row, None)
        self.still_due.pop(row, None)


class _Page(NamedTuple):
    listed: list[Due]
    rows: list[DueRow]  # those that may need a queue
    is_full: bool


class DuePoller:
    """Polls `sources`, by type name, for running actors and for entities that could run.

    `busy` returns the argument of `PolledType.report_busy` for each type with running jobs.
    `slots_of` returns the slots that a type's rows of one kind need, if any.
    """

    def __init__(
        self,
        client: JournalClient,
        turns: Turns,
        cluster: str,
        executors: Mapping[Name, Wakeable],
        busy: Callable[[], Mapping[str, list[str]]],
        slots_of: Callable[[str, RowKind], Slots | None],
    ) -> None:
        self.knows_kinds = True  # until the journal shows otherwise
        self.sources: dict[str, PolledType] = {}
        # Entities whose work was due when their shard arrived, until they have started. Their start
        # may be what has ended the previous host.
        self.suspects: set[Name] = set()
        self._for_others: dict[str, PolledType] = {}
        self._client = client
        self._runtime = client.runtime
        self._turns = turns
        self._cluster = cluster
        self._executors = executors
        self._busy = busy
        self._slots_of = slots_of
        self._turn = 0
        self._report_at = 0.0
        self._hurried = asyncio.Event()

    def rewind(self, type_name: str, kind: RowKind) -> None:
        """Scan a type's due rows again, as soon as one of this kind could start its entity."""
        for source in filter(None, (self._for_others.get(type_name), self.sources.get(type_name))):
            (source.queues.get(kind) or source).must_scan = True

    def shard_opened(self, type_name: str) -> None:
        """Scan a type's due rows again. That begins a little later, as shards open in groups."""
        if source := self._for_others.get(type_name):
            source.must_scan = True
        if source := self.sources.get(type_name):
            source.must_scan = source.has_new_shard = True
            self._runtime.loop.call_later(HURRIED_S, self._hurried.set)

    def poll_for_others(self, type_name: str, source: PolledType) -> None:
        """Also poll the shards of a type that this member stands in for, beginning now."""
        if (old := self._for_others.get(type_name)) and old.backlog is not None:
            old.backlog.clear()
        self._for_others[type_name] = source
        self.hurry()

    def hurry(self) -> None:
        """Poll now."""
        self._hurried.set()

    @property
    def stalled_count(self) -> int:
        """The number of due rows that have started their entities repeatedly, and in vain."""
        names = self._executors
        starts = (each for source in self.sources.values() for each in source.starts.items())
        return len({row.due for row, (count, _) in starts if count > 2 and row.name not in names})

    async def run(self) -> None:
        """Poll until cancelled. Each round also shows whether the journal is available."""
        try:
            await self._poll_for_ever()
        finally:
            for source in (*self.sources.values(), *self._for_others.values()):
                if source.backlog is not None:
                    source.backlog.clear()

    async def _poll_for_ever(self) -> None:
        wait_s = POLL_S
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(wait_s):
                    await self._hurried.wait()
            self._hurried.clear()
            self._report_busy()
            if not self._client.problem:  # in an outage, the failed requests repeat their logins
                self._client.journal._keep_open()
            has_more, polled = False, self._next_sources()
            for type_name, source, shards in polled:
                has_more |= await self._poll(type_name, source, shards)
            wait_s = FOR_OTHERS_S if any(source.screen for _, source, _ in polled) else POLL_S
            if has_more:
                wait_s = NEXT_PAGE_S
            if not polled:
                await self._client.attempt("poll", self._client.journal.identity)

    def _report_busy(self) -> None:
        """Tell each sharded type which of its entities run jobs."""
        if (now := self._runtime.clock()) < self._report_at:
            return
        self._report_at = now + POLL_S / 2
        for type_name, entity_ids in self._busy().items():
            if (source := self.sources.get(type_name)) and source.report_busy is not None:
                source.report_busy(entity_ids)

    def _next_sources(self) -> list[tuple[str, PolledType, list[int] | None]]:
        """Return the types to poll now: all with local shards, and the next few of the others."""
        sharded: list[tuple[str, PolledType, list[int] | None]] = []
        others: list[tuple[str, PolledType, list[int] | None]] = []
        for type_name, source in (*self._for_others.items(), *self.sources.items()):
            shards = [] if source.shards is None else source.shards()
            if shards:
                sharded.append((type_name, source, shards))
            elif source.actors:
                others.append((type_name, source, None))
        start = self._turn if self._turn < len(others) else 0
        self._turn = start + OTHER_TYPES_PER_POLL
        return sharded + others[start : self._turn]

    async def _poll(self, type_name: str, source: PolledType, shards: list[int] | None) -> bool:
        """Read and dispatch a type's due rows. Return whether the next poll should follow soon.

        A poll reads one page for the scan, one of new rows, and one for each empty queue.
        """
        if source.backlog is None and source.start is not None:
            source.backlog = Backlog(
                self._runtime,
                self._turns,
                source.start,
                self._executors,
                started=functools.partial(self._started, source),
                served=source.forget_starts,
                hurry=self.hurry,
            )
        read = functools.partial(self._read, type_name, source, shards)
        self._begin_scan_if_due(source)
        has_more = False
        is_scanning = source.scanned is not None
        if is_scanning:
            if (page := await read(source.cursor)) is None:
                return False
            await self._offer(source, page)
            has_more = self._scanned(source, page)
        # New rows do not wait for a long scan.
        if not is_scanning or (source.scanned is not None and source.cursor != source.newest):
            if (page := await read(source.newest)) is None:
                return False
            await self._offer(source, page)
            has_more |= page.is_full
        for kind, queue in list(source.queues.items()):
            if queue.needs_page and (first := queue.unread) is not None:
                if (page := await read(first._replace(stream=first.stream - 1))) is None:
                    return False
                queue.has_read(page.listed[-1] if page.is_full else None)
                await self._enqueue_rows(source, [row for row in page.rows if row.kind == kind])
                has_more |= queue.needs_page
        return has_more

    def _begin_scan_if_due(self, source: PolledType) -> None:
        is_asked = any(queue.must_scan and queue.is_drained for queue in source.queues.values())
        is_due = is_asked or source.must_scan or self._runtime.clock() >= source.scan_at
        if not is_due or source.scanned is not None:
            return
        source.cursor = None
        source.scanned = 0
        source.must_scan = False
        source.is_taking_over = source.has_new_shard
        source.has_new_shard = False
        for queue in source.queues.values():
            queue.must_scan = False
            if source.is_taking_over:  # the new shard's rows may be the oldest
                queue.clear()

    def _scanned(self, source: PolledType, page: _Page) -> bool:
        """Move the scan past a page, and return whether another should follow soon."""
        earlier = source.scanned or 0
        scanned = source.scanned = earlier + len(page.listed)
        source.cursor = page.listed[-1] if page.listed else source.cursor
        if page.is_full:
            return True
        held_s = self._runtime.held_s()
        pause_s = min(scanned / RESCAN_ROWS_PER_S, RESCAN_MAX_S, held_s or math.inf)
        source.scan_at = self._runtime.clock() + pause_s
        source.newest = source.cursor  # the store's clock may have gone back
        source.is_taking_over = False
        source.starts = source.still_due
        source.still_due = {}
        source.scanned = None
        return source.must_scan and earlier > 0

    async def _read(
        self, type_name: str, source: PolledType, shards: list[int] | None, after: Due | None
    ) -> _Page | None:
        """Return the page of due rows that follows `after`, or None if the journal fails."""
        journal, count = self._client.journal, source.shard_count if shards else None

        async def request(limit: int) -> _Page:
            listed = await journal.due(
                self._cluster, type_name, shards, shard_count=count, after=after, limit=limit
            )
            rows = await self._rows_of(source, listed) if shards else []  # else none is local
            return _Page(listed, rows, len(listed) == limit)

        page, _ = await self._client.attempt_up_to("poll", PAGE, request)
        if page is None:
            return None
        for row in page.rows:
            if row.kind not in source.queues:
                source.queues[row.kind] = DueQueue(PAGE, self._slots_of(type_name, row.kind))
        now = self._runtime.clock()
        rows = [row for row in page.rows if not source.queues[row.kind].has(row)]
        return page._replace(rows=[row for row in rows if now >= source.starts_of(row)[1]])

    async def _rows_of(self, source: PolledType, listed: list[Due]) -> list[DueRow]:
        """Return the rows of the actors that are not running, and the jobs that wait for a slot."""
        running = self._waiting_jobs_of_running(listed)
        startable = (due for due in listed if due.name.entity_id or source.screen)
        wanted = [due for due in startable if due.name not in running or running[due.name]]
        if not wanted:
            return []
        return [
            DueRow(due, kind)
            for due, kinds in zip(wanted, await self._kinds_of(wanted), strict=True)
            for kind in kinds
            if due.name not in running or kind in running[due.name]
        ]

    def _waiting_jobs_of_running(self, listed: list[Due]) -> dict[Name, Collection[RowKind]]:
        """Return, for each listed actor that runs here, the kinds of its jobs that await a slot."""
        names = dict.fromkeys(due.name for due in listed)
        return {name: each.waiting_jobs() for name in names if (each := self._executors.get(name))}

    async def _kinds_of(self, listed: list[Due]) -> Sequence[Sequence[RowKind]]:
        """Read which kinds of work are due for each item, if the journal can tell them apart."""
        found = await self._client.journal._due_kinds(listed)
        self.knows_kinds = found is not None
        if not found:
            return [[_ANY_KIND]] * len(listed)
        if self._runtime.held_s():  # a reminder, which has no prefix, would start an entity in vain
            return [[kind for kind in kinds if kind.prefix] for kinds in found]
        return found

    async def _offer(self, source: PolledType, page: _Page) -> None:
        """Wake the running actors on a page of due rows, and queue the entities to start."""
        rows = []
        for due in page.listed:
            source.keep_starts(due)
            if executor := self._executors.get(due.name):
                executor.wake()
                source.must_scan |= executor.cell.closed
        if page.listed:
            newest = source.newest = max(page.listed[-1], source.newest or page.listed[-1])
            if source.is_taking_over or source.has_new_shard:
                source.taken_over = newest
            rows = [row for row in page.rows if not source.queues[row.kind].defers(row, newest)]
        await self._enqueue_rows(source, rows)

    async def _enqueue_rows(self, source: PolledType, rows: list[DueRow]) -> None:
        if source.screen is not None:
            wanted = set(await source.screen([r for r in rows if r.name not in self._executors]))
            rows = [row for row in rows if row.name in wanted]
        for row in rows:
            source.queues[row.kind].add(row)
        if source.backlog is not None:
            source.backlog.advance()

    def _started(self, source: PolledType, row: DueRow) -> None:
        """Count that a row starts its entity, and back off before it may do so again."""
        count, _ = source.starts_of(row)
        is_taken_over = source.taken_over is not None and row.due <= source.taken_over
        if is_taken_over and not count and row.name not in self._executors:
            self.suspects.add(row.name)
        delay_s = doubled_s(WAKE_BACKOFF_S, count, WAKE_BACKOFF_MAX_S)
        may_be_held = row.kind == _ANY_KIND and self._runtime.held_s() > 0
        source.still_due[row] = count + (not may_be_held), self._runtime.clock() + delay_s
