"""Poll the journal for due work, and wake the actors that this member should run for it.

A running actor has its own timers. Polling finds the work of passivated and moved entities, and
what another writer stored before it disappeared. The actor decides from what it loads.

The rows of running jobs stay due, so that the next host finds them at once. If there are many, a
poll reads only the rows that have become due since the last one. A scan of all rows follows when a
shard opens, when an actor stops with due work, and otherwise at a bounded rate.

The next page of a type is read only when its `Backlog` has started the entities of the last one.
"""

from __future__ import annotations

import asyncio
import contextlib
import functools
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from lease.backoff import doubled_s
from node.actors.routing import Starter
from node.journal.store import Due, Name
from node.persistence.commits.client import JournalClient
from node.persistence.receipts.run_keys import JOB_PREFIX
from node.persistence.work.backlog import Backlog, Wakeable
from node.persistence.work.jobs import longest_drain_s
from node.persistence.work.pending import PendingWork

POLL_S = 1.0
NEXT_PAGE_S = 0.1  # while a type has more due reminders than one page
FOR_OTHERS_S = 0.25  # while this member stands in: the timers of those actors were lost
PAGE = 1000
HURRIED_S = 0.05  # from the opening of a shard until the next poll
RESCAN_ROWS_PER_S, RESCAN_MAX_S = 100.0, 60.0
OTHER_TYPES_PER_POLL = 20  # singletons and plain actors take turns
WAKE_BACKOFF_S, WAKE_BACKOFF_MAX_S = 2.0, 60.0


@dataclass(slots=True)
class PolledType:
    """One type to poll. A sharded type also has its local `shards` and a way to `start` an id."""

    shards: Callable[[], list[int]] | None = None
    shard_count: int | None = None
    start: Starter | None = None
    backlog: Backlog | None = None  # from its first poll
    report_busy: Callable[[dict[str, float]], None] | None = None  # `drain_s` by id
    # For stand-ins: which of the actors with due work to start.
    screen: Callable[[Sequence[Name]], Awaitable[list[Name]]] | None = None
    actors: int = 0
    cursor: Due | None = None
    scanned: int | None = None  # the rows so far of a scan that is in progress
    scan_at: float = 0.0
    must_scan: bool = False
    has_new_shard: bool = False  # since the last scan began
    is_taking_over: bool = False  # the scan in progress is the first one of a shard
    has_more: bool = False  # another page should follow the last one soon
    # For each reminder that stays due: how often it has started its entity, and when it may again.
    starts: dict[Due, tuple[int, float]] = field(default_factory=dict)
    still_due: dict[Due, tuple[int, float]] = field(default_factory=dict)


class DuePoller:
    """Polls `sources`, by type name, for running actors and for entities that could run."""

    def __init__(
        self,
        client: JournalClient,
        cluster: str,
        executors: Mapping[Name, Wakeable],
        working: Iterable[PendingWork],
    ) -> None:
        self.sources: dict[str, PolledType] = {}
        # Entities whose work was due when their shard arrived, until they have started. Their start
        # may be what has ended the previous host.
        self.suspects: set[Name] = set()
        self._for_others: dict[str, PolledType] = {}
        self._client = client
        self._cluster = cluster
        self._executors = executors
        self._working = working
        self._turn = 0
        self._report_at = 0.0
        self._hurried = asyncio.Event()

    def rewind(self, type_name: str, *, at_once: bool = False) -> None:
        """Scan all due rows of a type again, at the next poll, or `at_once` for a new shard."""
        if source := self._for_others.get(type_name):
            source.must_scan = True
        if source := self.sources.get(type_name):
            source.must_scan = True
            if at_once:  # a little later, because shards open in groups
                source.has_new_shard = True
                self._client.runtime.loop.call_later(HURRIED_S, self._hurried.set)

    def poll_for_others(self, type_name: str, source: PolledType) -> None:
        """Also poll the shards of a type that this member stands in for, beginning now."""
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
        return sum(count > 2 and due.name not in names for due, (count, _) in starts)

    async def run(self) -> None:
        """Poll until cancelled. Each round also shows whether the journal is available."""
        try:
            await self._poll_for_ever()
        finally:
            for source in (*self.sources.values(), *self._for_others.values()):
                if source.backlog is not None:
                    source.backlog.pause()

    async def _poll_for_ever(self) -> None:
        wait_s = POLL_S
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(wait_s):
                    await self._hurried.wait()
            self._hurried.clear()
            self._report_busy()
            has_more, polled = False, self._next_sources()
            for type_name, source, shards in polled:
                has_more |= await self._poll(type_name, source, shards)
            wait_s = FOR_OTHERS_S if any(source.screen for _, source, _ in polled) else POLL_S
            if has_more:
                wait_s = NEXT_PAGE_S
            if not polled:
                await self._client.attempt("poll", self._client.journal.identity)

    def _report_busy(self) -> None:
        if (now := self._client.runtime.clock()) < self._report_at:
            return
        self._report_at = now + POLL_S / 2
        busy = dict[str, dict[str, float]]()
        for work in self._working:
            if any(job.has_record for job in work.rows(JOB_PREFIX).values()):
                drains_s = busy.setdefault(work.name.type_name, {})
                drains_s[work.name.entity_id.decode()] = float(longest_drain_s(work))
        for type_name, drains_s in busy.items():
            if (source := self.sources.get(type_name)) and source.report_busy is not None:
                source.report_busy(drains_s)

    def _next_sources(self) -> list[tuple[str, PolledType, list[int] | None]]:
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

    def _backlog_of(self, source: PolledType) -> Backlog | None:
        def emptied() -> None:
            if source.has_more:
                self._hurried.set()

        if source.backlog is None and source.start is not None:
            source.backlog = Backlog(self._client.runtime, source.start, self._executors, emptied)
        return source.backlog

    async def _poll(self, type_name: str, source: PolledType, shards: list[int] | None) -> bool:
        """Handle one page of a type's due reminders, and return whether more should follow soon."""
        if source.backlog is not None and source.backlog.waiting:
            return False
        is_due = source.must_scan or self._client.runtime.clock() >= source.scan_at
        if is_due and source.scanned is None:
            source.cursor = None
            source.scanned = 0
            source.must_scan = False
            source.is_taking_over = source.has_new_shard
            source.has_new_shard = False
        request = functools.partial(
            self._client.journal.due,
            self._cluster,
            type_name,
            shards,
            shard_count=source.shard_count if shards else None,
            after=source.cursor,
        )
        page, limit = await self._client.attempt_up_to("poll", PAGE, lambda n: request(limit=n))
        if page is None:
            return False
        absent = [due.name for due in page if due.name not in self._executors]
        if source.screen is None:
            wanted = {name for name in absent if name.entity_id and shards}  # else none is local
        else:
            wanted = set(await source.screen(absent))
        now, backlog = self._client.runtime.clock(), self._backlog_of(source)
        for due in page:
            count, allowed_at = source.starts.get(due) or source.still_due.get(due, (0, now))
            if executor := self._executors.get(due.name):
                executor.wake()
                source.must_scan |= executor.cell.closed
            elif backlog is not None and due.name in wanted and now >= allowed_at:
                backlog.waiting.append(due.name)
                if source.is_taking_over or source.has_new_shard:
                    self.suspects.add(due.name)
                delay_s = doubled_s(WAKE_BACKOFF_S, count, WAKE_BACKOFF_MAX_S)
                count, allowed_at = count + 1, now + delay_s
            if count:
                source.still_due[due] = count, allowed_at
        source.cursor = page[-1] if page else source.cursor
        has_more = len(page) == limit
        if source.scanned is not None:
            source.scanned += len(page)
            if not has_more:
                source.is_taking_over = False
                source.scan_at = now + min(source.scanned / RESCAN_ROWS_PER_S, RESCAN_MAX_S)
                has_more = source.must_scan and source.scanned >= limit
                source.starts = source.still_due
                source.still_due = {}
                source.scanned = None
        source.has_more = has_more
        if backlog is None:
            return False
        backlog.advance()
        return has_more and not backlog.waiting
