"""Find the streams in which a search for stored work has to look.

They come from the index of due rows and from `node.persistence.work.wait_markers`, so an entity
without work costs nothing. Only a journal that cannot scan that index has all its streams walked.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterable
from typing import TYPE_CHECKING

from node.jobs.entry import JobEntry
from node.jobs.waiting.waits import REPLAY_S
from node.journal.store import REMINDERS_END, Name, WorkScan
from node.operations.work.work_inquiries import Scopes
from node.persistence.work import wait_markers
from node.storage.work.life_cycle import POSTPONED_MAX_S
from sharding.settings import shard_of

if TYPE_CHECKING:
    from node.operations.work.troubles import Query
    from node.persistence.service import Persistence

PAGE = 1000
# The store's clock may have been set back by this much since a row was written.
SLACK_S = 3600.0
ROSTERS_MAX = 16
# A roster is kept for this long after its last use.
ROSTER_KEPT_S = 60.0
_JOBS_END = b"\xffK"


class Candidates:
    """The streams of `scopes` that may have an item for a query."""

    def __init__(self, persistence: Persistence, query: Query, scopes: Scopes) -> None:
        self.walks_all = False
        self._journal = persistence.client.journal
        self._cluster = persistence.cluster
        self._query = query
        self._scopes = scopes

    async def pages(self) -> AsyncIterator[list[Name]]:
        """Yield the result of one request at a time. A stream may occur several times."""
        sharded = []
        for type_name, scope in self._scopes.items():
            first = Name(self._cluster, type_name, self._query.entity_id.encode())
            if scope is None:
                yield [] if first.entity_id else [first]
            elif first.entity_id:
                yield _within([first], *scope)
            else:
                sharded.append((first, scope))
        # The most urgent work comes first, because the search may run out of time.
        for source in (self._due, self._marked, self._scanned):
            for first, scope in sharded:
                async for streams in source(first):
                    yield _within(streams, *scope)

    @property
    def _is_for_healthy_work(self) -> bool:
        return self._query.status == "waiting" or bool(self._query.schedule)

    async def _due(self, first: Name) -> AsyncIterator[list[Name]]:
        if self._is_for_healthy_work or self._query.status in ("failed", "orphaned"):
            return
        scope = self._scopes[first.type_name]
        after = None
        assert scope is not None
        while page := await self._journal.due(
            first.cluster, first.type_name, scope[0], shard_count=scope[1], after=after, limit=PAGE
        ):
            after = page[-1]
            yield [each.name for each in page]

    async def _marked(self, after: Name) -> AsyncIterator[list[Name]]:
        if self._is_for_healthy_work:
            return
        while markers := await wait_markers.marked_after(self._journal, after):
            streams = [after._replace(entity_id=each.name.entity_id) for each in markers]
            after = streams[-1]
            yield streams

    async def _scanned(self, after: Name) -> AsyncIterator[list[Name]]:
        scan = self._scan_of(after.type_name)
        while scan is not None and (page := await self._journal._scan_work(scan)) is not None:
            scan = page.rest
            yield [head.name for head in page.heads]
        if scan is None or not self._is_for_healthy_work:
            return
        self.walks_all = True
        while heads := await self._journal.streams(*after[:2], after=after, limit=PAGE):
            after = heads[-1].name
            yield [head.name for head in heads]

    def _scan_of(self, type_name: str) -> WorkScan | None:
        """Return a scan for the rows that may match although they are neither due nor marked.

        A crash just after a commit loses its marker. Only a query for one status pays for that.
        """
        scan = WorkScan(self._cluster, type_name, limit=PAGE)
        jobs = scan._replace(start=JobEntry.PREFIX, end=_JOBS_END)
        if self._query.schedule:
            key = self._query.schedule.encode()
            return scan._replace(start=key, end=key + b"\0")
        return {
            "waiting": jobs._replace(within_s=REPLAY_S + SLACK_S),
            "postponed": scan._replace(within_s=POSTPONED_MAX_S + SLACK_S),
            "failed": jobs,
            "failing": scan._replace(start=REMINDERS_END),
            "parked": scan._replace(start=REMINDERS_END),
        }.get(self._query.status)


def _within(streams: list[Name], shards: list[int], count: int) -> list[Name]:
    wanted = set(shards)
    return [each for each in streams if shard_of(each.entity_id.decode(), count) in wanted]


class Roster:
    """All candidates in order of name. Collecting them may take several inquiries."""

    def __init__(self, candidates: Candidates, running: Iterable[Name]) -> None:
        self.streams: list[Name] | None = None
        self._found = set(running)
        self._pages = candidates.pages()

    async def advance(self) -> None:
        """Make the next request, and set `streams` after the last. An error ends the roster."""
        if (page := await anext(self._pages, None)) is None:
            self.streams = sorted(self._found)
            self._found.clear()
        else:
            self._found.update(page)


class Rosters:
    """Keeps rosters between the pages of a list. One that is missing is collected again."""

    def __init__(self) -> None:
        self._kept: dict[str, tuple[Roster, asyncio.TimerHandle]] = {}

    def take(self, key: str) -> Roster | None:
        """Remove and return a roster, so that no two inquiries advance it at once."""
        if key not in self._kept:
            return None
        roster, timer = self._kept.pop(key)
        timer.cancel()
        return roster

    def keep(self, key: str, roster: Roster) -> None:
        """Keep a roster for `ROSTER_KEPT_S`, if necessary in place of the oldest."""
        self.take(key)
        if len(self._kept) == ROSTERS_MAX:
            self.take(next(iter(self._kept)))
        timer = asyncio.get_running_loop().call_later(ROSTER_KEPT_S, self.take, key)
        self._kept[key] = roster, timer
