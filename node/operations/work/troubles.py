"""Find one member's share of the work that needs attention, without starting or claiming anything.

Running actors are read from memory, and `work_candidates.py` finds the others. A search keeps
the oldest items that it finds in `SEARCH_S`, or returns one page of all items in order of *place*.
An item's place depends only on its actor and key, so the pages of all members fit together.
"""

from __future__ import annotations

import asyncio
import bisect
import contextlib
import json
from collections import Counter
from collections.abc import AsyncIterator, Mapping
from hashlib import blake2b
from itertools import batched
from typing import TYPE_CHECKING, NamedTuple

from node.actors.parts import State
from node.jobs.actor_work import ActorWork
from node.jobs.ended import EndedEntry
from node.jobs.entry import JobEntry
from node.jobs.queues import QueueEntry
from node.journal.errors import JournalDamagedError, JournalError
from node.journal.store import REMINDERS_END, Head, Name
from node.operations.reports.target import Target
from node.operations.reports.texts import PATH_MAX, TEXT_MAX, error_class, short
from node.operations.work.work import LISTS, awaited_at, step_of
from node.operations.work.work_candidates import Candidates, Roster, Rosters
from node.operations.work.work_inquiries import Scopes, SearchResult, Trouble, WorkStatus
from node.operations.work.work_ranking import foremost
from node.persistence.work.commands import item_id, schedule_id
from node.persistence.work.rows import Ended, kind_of
from node.persistence.work.stored_rows import END, read_rows
from node.placement.entities.entity import PREFIX, escaped
from node.placement.singletons import PREFIX as SINGLETON_PREFIX
from node.storage.formats.schedule_marks import Setter
from node.storage.stop_marks import stop_in
from node.storage.work.begun import BegunEntry
from node.storage.work.life_cycle import Phase
from node.storage.work.orphans import is_orphan
from node.storage.work.outbox import OutboxEntry, RefusedEntry, queues_of
from node.storage.work.reminders import ReminderEntry

if TYPE_CHECKING:
    from node.operations.reports.failures import Failure
    from node.persistence.service import Persistence
    from node.storage.work.pending import PendingWork, WorkItem

# A search reads at most this many streams from a journal that has to be walked.
STREAMS_MAX = 2_000
# All requests of one search to the journal must end within this time.
SEARCH_S = 8.0
# After this time, the search for a page begins no further request.
PAGE_S = 3.0
# This many streams are read at a time.
READERS = 8
# About this many items are judged between two awaits.
SLICE = 500
# The error of a stop ends with its remedy, so more of it is shown than of others.
STOP_TEXT_MAX = 2_000
_PREFIXES = [p for group in LISTS.values() for p in group if p != OutboxEntry.PREFIX]
_PREFIXES.append(BegunEntry.PREFIX)


class Query(NamedTuple):
    """Selects items. An empty string matches all. `long_s` is when healthy work counts as slow."""

    type_name: str
    entity_id: str
    kind: str
    status: str
    long_s: float
    limit: int
    # A job is selected by its wire name, or by the last part of that.
    job: str = ""
    # With a key, it selects the schedules under that key that no handler has set, however healthy.
    schedule: str = ""


class _Running(NamedTuple):
    """The application's code that is running for an item."""

    for_s: float
    coroutine: object


def _place(stream: Name, item: str = "z") -> str:
    """Return a text that sorts by stream and then by a hexadecimal `item`. The default is last."""
    return f"{stream.type_name.encode().hex()}-{stream.entity_id.hex()}-{item}"


def leading_items(work: PendingWork) -> list[WorkItem]:
    """Return an actor's items, except for the outbox messages that wait behind another."""
    outbox = queues_of(work)
    items = [item for prefix in _PREFIXES for item in work.rows(prefix).values()]
    items += [
        each.entries[0] for each in (outbox.by_path.values() if outbox else ()) if each.entries
    ]
    return list(dict.fromkeys([*work.failing.values(), *items]))


def loaded_work(persistence: Persistence, stream: Name) -> ActorWork | None:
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
        self._rows: list[Trouble] = []
        self._counts = Counter[str]()  # by status
        self._judged = 0
        self._gaps: dict[str, None] = {}
        # These actors have been searched in memory.
        self._seen: set[Name] = set()
        # These actors have been taken from the journal's candidates.
        self._read: set[Name] = set()
        self._is_cut = False
        # A search for a page has the place after which that page begins.
        self._after: str | None = None
        # These have no row in the journal: stopped projections, and the calls in an SQL table.
        self.others: list[Trouble] = []

    def result(self, bytes_max: int) -> SearchResult:
        """Return the foremost `rows` that fit, the `count` of all, and what was not searched."""
        return {
            "rows": _fitting(foremost(self._rows, self._query.limit), bytes_max),
            "count": self._counts.total(),
            "counts": self._counts,
            "gaps": [*self._gaps],
            "is_cut": self._is_cut,
        }

    async def page(
        self,
        scopes: Scopes,
        rosters: Rosters,
        key: str,
        after: str,
        bytes_max: int,
        *,
        is_rest: bool,
    ) -> SearchResult:
        """Return all `rows` after a place and up to the place `last`, which is None at the end.

        `key` names the roster. With `is_rest`, the scopes are those of other members.
        """
        self._after = after
        last = None
        self._add_others()
        if (roster := rosters.take(key)) is None:
            running = (work.name for work in self._persistence.work_tables.working if not is_rest)
            candidates = Candidates(self._persistence, self._query, scopes)
            roster = Roster(candidates, filter(self._is_wanted, running))
        async with self._reading():
            await self._persistence.journal_choice.check_shared()
            last = await self._read_page(roster, after)
            rosters.keep(key, roster)
        self._rows.sort(key=lambda row: row["place"])
        rows = _fitting(self._rows[: self._query.limit], bytes_max) or self._rows[:1]
        if len(rows) < len(self._rows):
            last = rows[-1]["place"]
        return {"rows": rows, "last": last, "gaps": [*self._gaps]}

    async def _read_page(self, roster: Roster, after: str) -> str | None:
        """Search until the page is full or its time is over, and return the place reached."""
        clock = self._runtime.loop.time
        until = clock() + PAGE_S
        while roster.streams is None:
            await roster.advance()
            if clock() >= until:
                return after
        streams = roster.streams
        for start in range(bisect.bisect(streams, after, key=_place), len(streams), READERS):
            batch = streams[start : start + READERS]
            await self._search(batch)
            is_full = self._counts.total() >= self._query.limit
            if batch[-1] != streams[-1] and (is_full or clock() >= until):
                return _place(batch[-1])
        return None

    def _is_wanted(self, stream: Name) -> bool:
        type_name, entity_id = self._query[:2]
        return type_name in ("", stream.type_name) and entity_id in ("", stream.entity_id.decode())

    # Memory

    async def running(self) -> None:
        """Search the actors that have jobs, an outbox or a failing reminder."""
        self._add_others()
        for work in list(self._persistence.work_tables.working):
            if self._is_wanted(work.name):
                await self._in_memory(work.name)

    def _add_others(self) -> None:
        query = self._query
        for row in self.others:
            stream = Name("", row["name"], b"")
            is_selected = query.kind in ("", row["kind"]) and query.status in ("", row["status"])
            if is_selected and self._is_wanted(stream) and not (query.job or query.schedule):
                self._add_at(_place(stream, "0"), row)

    async def _in_memory(self, stream: Name) -> bool:
        """Search an actor once, and return False if it is not running here."""
        if stream in self._seen:
            return True
        if (work := loaded_work(self._persistence, stream)) is None:
            return False
        self._seen.add(stream)
        outbox = queues_of(work)
        items = leading_items(work)
        queued = {path: len(q.entries) for path, q in outbox.by_path.items()} if outbox else {}
        behind = _waiting_jobs(items)
        for count, some in enumerate(batched(items, SLICE, strict=False)):
            if count and loaded_work(self._persistence, stream) is not work:
                self._gaps[f"{stream} has stopped or moved during the search"] = None
                break
            for item in (each for each in some if each.is_current):
                self._judge_schedule(stream, item, work)
                if item.is_known or item.status.error or self._query.status == "waiting":
                    self._judge(stream, item, _pending(item, queued, behind), work)
            await self._count_judged(len(some))
        return True

    async def _count_judged(self, count: int) -> None:
        judged = self._judged + count
        self._judged = judged % SLICE
        if judged >= SLICE:
            await asyncio.sleep(0)

    # The journal

    async def stored(self, scopes: Scopes) -> None:
        """Search the actors of `scopes` that may have more to show than `running` has found."""
        candidates = Candidates(self._persistence, self._query, scopes)
        async with self._reading():
            await self._persistence.journal_choice.check_shared()
            async for page in candidates.pages():
                streams = [each for each in dict.fromkeys(page) if each not in self._read]
                room = (
                    max(0, STREAMS_MAX - len(self._read)) if candidates.walks_all else len(streams)
                )
                taken = streams[:room]
                self._read.update(taken)
                for start in range(0, len(taken), READERS):
                    await self._search(taken[start : start + READERS])
                if len(taken) < len(streams):
                    self._cut(f"it read only {STREAMS_MAX} actors from the journal")
                    return

    @contextlib.asynccontextmanager
    async def _reading(self) -> AsyncIterator[None]:
        """Limit the time for requests to the journal, and report their failure as a gap."""
        try:
            async with asyncio.timeout(SEARCH_S):
                yield
        except TimeoutError:
            self._cut(f"its journal was not searched to the end within {SEARCH_S:g} s")
        except JournalError as error:
            self._gaps[f"the journal was not read: {error}"] = None

    def _cut(self, why: str) -> None:
        self._gaps[why] = None
        self._is_cut = True

    async def _search(self, streams: list[Name]) -> None:
        unread = [
            each for each in streams if not await self._in_memory(each) or self._has_unread(each)
        ]
        if unread:
            heads = await self._persistence.client.journal.heads(unread)
            await asyncio.gather(*(self._in_journal(head) for head in heads if head))

    def _has_unread(self, stream: Name) -> bool:
        """Return whether the query needs the record of a running actor's reminder."""
        if self._query.schedule or self._query.status in ("waiting", "orphaned", "failed"):
            return False
        work = loaded_work(self._persistence, stream)
        reminders = work.rows(ReminderEntry.PREFIX).values() if work else ()
        return not all(each.is_known for each in reminders)

    async def _in_journal(self, head: Head) -> None:
        journal = self._persistence.client.journal
        stream = head.name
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
        for count, item in enumerate(rows.items, 1):
            if not count % SLICE:
                await asyncio.sleep(0)
            loaded = work and work.get(item.key, None)
            is_unread = loaded and not loaded.is_known and not loaded.status.error
            if end == END:
                self._judge_schedule(stream, item, None)
            if is_unread or end == END:
                self._judge(stream, item, _pending(item, rows.queued, behind), None)

    # Items

    def _judge_schedule(self, stream: Name, item: WorkItem, work: PendingWork | None) -> None:
        """Add a schedule that is orphaned or has the wanted key. Its next run is another item."""
        query = self._query
        if not isinstance(item, ReminderEntry) or not item.repeats or item.declared_run:
            return
        word: WorkStatus = "orphaned" if is_orphan(item) else "scheduled"
        if query.schedule:
            is_in_use = item.setter is Setter.HANDLER or (work and item.key in work.mentioned)
            is_wanted = item.label == query.schedule and not is_in_use
        else:
            is_wanted = word == "orphaned"
        if (
            is_wanted
            and query.status in ("", word)
            and query.kind in ("", "reminder")
            and not query.job
        ):
            row = self._row(stream, item, work, schedule_id(item.key), word)
            self._add(stream, item, row)

    def _judge(self, stream: Name, item: WorkItem, pending: int, work: PendingWork | None) -> None:
        """Add an item if it is in trouble and wanted. Without `work` it is from the journal."""
        query = self._query
        now = self._runtime.loop.time()
        position = step_of(item, now, self._runtime.wall_clock(), is_private=self._is_private)
        is_waiting = "status" in position
        if not self._may_be_wanted(item, now, is_waiting=is_waiting):
            return
        error = item.status.error or self._start_error(stream, work)
        running = None if is_waiting else self._running(item, work)
        if is_waiting:
            word: WorkStatus = "waiting"
            for_s = position["step"]["for_s"]
        else:
            word, for_s = self._diagnose(item, error, running, now)
        if word == "overdue" and kind_of(item.key) == "reminder" and self._runtime.held_s():
            return
        if isinstance(item, BegunEntry) and item.begun is not None and not error:
            # It blocks its actor just as long if restarts keep each of its runs short.
            for_s = max(for_s, self._runtime.wall_clock() - item.begun.began_at)
        if query.status not in ("", word):
            return
        if not (error or is_waiting) and for_s < query.long_s:
            return
        row = self._row(stream, item, work, item_id(item), word)
        row["for_s"] = round(max(0.0, for_s), 3)
        row["failures"] = item.status.failures + item.status.lost
        row["is_stopped"] = bool(stop_in(error))
        text_max = STOP_TEXT_MAX if row["is_stopped"] else TEXT_MAX
        row["error"] = short(error, text_max) if self._is_private else error_class(error)
        row["pending"] = pending
        row["awaits"] = awaited_at(_blocking_coroutine(word, running, work))
        row["step"] = position.get("step")
        self._add(stream, item, row)

    def _may_be_wanted(self, item: WorkItem, now: float, *, is_waiting: bool) -> bool:
        """Apply the parts of the query that need no diagnosis."""
        query = self._query
        # A wait is no trouble, so only a query for waits lists it.
        if query.schedule or is_waiting != (query.status == "waiting"):
            return False
        if not (item.status.error or is_waiting) and item.due > now:
            return False
        kind = kind_of(item.key)
        names = (item.kind.name, item.kind.name.rpartition(".")[2])
        if query.job and not (kind == "job" and query.job in names):
            return False
        return query.kind in ("", kind)

    def _diagnose(
        self, item: WorkItem, error: str, running: _Running | None, now: float
    ) -> tuple[WorkStatus, float]:
        """Return the status of an item that is due or has failed, and its age in seconds."""
        if running is not None and (not error or running.for_s >= self._query.long_s):
            return "running", running.for_s
        if item.status.error:
            return _status_after_error(item), self._runtime.wall_clock() - item.status.since
        if error:  # Its actor cannot start.
            return "failing", now - item.due
        return "overdue", now - item.due

    def _row(
        self, stream: Name, item: WorkItem, work: PendingWork | None, its_id: str, word: WorkStatus
    ) -> Trouble:
        """Describe an item, without the details of its trouble."""
        path = _path_of(stream) if work is None else work.cell.path
        next_in_s = item.next_at - self._runtime.loop.time()
        return {
            "name": Target(path, stream.type_name, stream.entity_id.decode()).name,
            "path": short(path, PATH_MAX),
            "kind": kind_of(item.key),
            "key": short(item.label, PATH_MAX),
            "message": short(item.kind.name),
            "is_outcome": isinstance(item, EndedEntry | RefusedEntry),
            "for_s": 0.0,
            "next_in_s": round(next_in_s, 3) if next_in_s > 0 else None,
            "failures": 0,
            "error": "",
            "pending": 1,
            "awaits": [],
            "is_running": work is not None,
            "step": None,
            "item": its_id,
            "status": word,
            "is_stopped": False,
        }

    def _add(self, stream: Name, item: WorkItem, row: Trouble) -> None:
        place = ""
        if self._after is not None:
            # A cursor is public, unlike the id of a reminder, which is a digest of its message.
            digest = blake2b(item.key, digest_size=8).hexdigest()
            place = _place(stream, f"{digest}{row['item'] == schedule_id(item.key):d}")
        self._add_at(place, row)

    def _add_at(self, place: str, row: Trouble) -> None:
        if self._after is not None:
            row["place"] = place
            if place <= self._after:
                return
        self._counts[row["status"]] += 1
        self._rows.append(row)
        if self._after is None and len(self._rows) > 2 * self._query.limit:
            self._rows = foremost(self._rows, self._query.limit)
        elif len(self._rows) > 2 * self._query.limit + 1:
            # One more than fits shows that the page is not the last.
            self._rows = sorted(self._rows, key=lambda each: each["place"])[: self._query.limit + 1]

    def _running(self, item: WorkItem, work: PendingWork | None) -> _Running | None:
        if work is None:
            return None
        if isinstance(item, JobEntry) and item.attempt is not None:
            return _Running(work.now() - item.started_at, item.pipe and item.pipe.driven)
        handler = self._persistence.executors[work.name].transaction
        if handler is not None and (handler.stored is item or isinstance(item, BegunEntry)):
            return _Running(work.now() - item.next_at, handler.coroutine)
        return None

    def _start_error(self, stream: Name, work: PendingWork | None) -> str:
        if work is not None and work.cell.state is State.RUNNING:
            return ""
        path = _path_of(stream) if work is None else work.cell.path
        failure = self._failures.get(path)
        if failure is None or failure.event.during not in ("start", "recovery"):
            return ""
        return f"{failure.event.type_name}: the actor cannot start: {failure.event.text}"


def _status_after_error(item: WorkItem) -> WorkStatus:
    if isinstance(item, Ended):
        return "failed"
    if item.status.phase is Phase.PARKED:
        return "parked"
    return "postponed" if item.status.is_postponed else "failing"


def _blocking_coroutine(
    word: WorkStatus, running: _Running | None, work: PendingWork | None
) -> object:
    """Return an item's own coroutine, or that of the handler behind which it is overdue."""
    if running is not None:
        return running.coroutine
    if word == "overdue" and work is not None and work.cell.lifecycle.running:
        return work.cell.lifecycle.running[1]
    return None


def _fitting(rows: list[Trouble], bytes_max: int) -> list[Trouble]:
    for count, row in enumerate(rows):
        bytes_max -= len(json.dumps(row))
        if bytes_max < 0:
            return rows[:count]
    return rows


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
