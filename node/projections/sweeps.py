"""What a projection with `maps=True` does at the end of the journal, for changes without an event.

A table first audits its rows and drops the marks of lost ones. A review then handles the entities
whose marks are behind, and last a table retries its refused rows. `review.py` and `upkeep.py`
decide when.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from node.journal.store import PAGE_EVENTS, Head, Name
from node.projections.entities import STATES_TOGETHER, EntityReader
from node.projections.errors import ProjectionError
from node.projections.positions import DatabasePositions, Progress
from node.projections.review import Review, Writers
from node.projections.source import Batch, Item
from node.projections.table_rows import RowWriter
from node.projections.upkeep import Audit, Failures

if TYPE_CHECKING:
    from node.persistence.service import Persistence
    from node.projections.runner import Plan


class Sweeps:
    """For one instance, until a rebuild. Methods raise the errors of the stores and the handler.

    `handle` returns the items that it has handled, or None if another instance was first.
    """

    def __init__(
        self,
        persistence: Persistence,
        plan: Plan,
        positions: DatabasePositions,
        handle: Callable[[Progress, list[Item]], Awaitable[Batch | None]],
    ) -> None:
        self.failures = Failures()
        self._persistence = persistence
        self._journal = persistence.client.journal
        self._runtime = persistence.client.runtime
        self._plan = plan
        self._positions = positions
        self._handle = handle
        self._review = Review()
        self._audit = Audit()

    def reader(self) -> EntityReader:
        """Return a reader for the class that this member has now."""
        plan, persistence = self._plan, self._persistence
        if (actor := persistence.actor_of(plan.source) or plan.actor) is None:
            raise ProjectionError(
                f"it needs the class of {plan.source!r}: start that type on this member, or give "
                "the projection the role of its hosts"
            )
        source, marks = self._stream(b""), self._positions.marks
        return EntityReader(self._journal, source, actor, marks, persistence.uid)

    async def advance(self, progress: Progress, writers: Writers, now: float) -> float | None:
        """Return the time before which every change is handled, or None if more pages wait.

        `progress` has reached the end that the journal had at `now`.
        """
        if self._plan.table is not None and await self._audit_page(progress, self._plan.table.name):
            return None
        if await self._review_page(progress, writers, now) or await self._retry_page(progress, now):
            return None
        assert self._review.complete_at is not None
        assert self.failures.complete_at is not None
        return min(self._review.complete_at, self.failures.complete_at)

    async def _audit_page(self, progress: Progress, table: str) -> bool:
        async def count(ids: list[str]) -> list[int]:
            async with self._positions.transaction() as database:
                return await RowWriter(table, database).count(ids)

        audit, clock = self._audit, self._runtime.clock
        if not audit.is_due(began_at := clock()):
            return False
        heads = await self._heads_after(audit.after)
        lost, last = await self.reader().lost(heads, count) if heads else ([], None)
        if lost:
            self._runtime.log("a table has lost rows, and writes them again", table)
            self._review.request()
            await self._positions.replace(progress, progress, None, [], dict.fromkeys(lost))
        is_end = last is None or (last == heads[-1].name and len(heads) < PAGE_EVENTS)
        audit.checked(None if is_end else last, began_at, clock(), has_lost=bool(lost))
        return audit.is_urgent

    async def _review_page(self, progress: Progress, writers: Writers, now: float) -> bool:
        review = self._review
        if not review.is_running(writers if self.reader().map_form else Writers(), now):
            return False
        if not (heads := await self._heads_after(review.after)):
            review.finish(self._runtime.clock())
            return False
        review.after = await self._handle_outdated(progress, heads) or review.after
        return True

    async def _retry_page(self, progress: Progress, now: float) -> bool:
        failures = self.failures
        if not failures.is_retrying(now):
            return False
        names = [self._stream(each.encode()) for each in failures.waiting[:STATES_TOGETHER]]
        heads = [*filter(None, await self._journal.heads(names))]
        last = await self._handle_outdated(progress, heads) if heads else names[-1]
        if last is not None:
            failures.retried(last.entity_id.decode(), self._runtime.clock())
        return bool(failures.waiting)

    async def _handle_outdated(self, progress: Progress, heads: list[Head]) -> Name | None:
        """Return the last stream that one page covers, or None if another instance was first."""
        items, last = await self.reader().outdated(heads, progress.position)
        if not items:
            return last
        if (handled := await self._handle(progress, items)) is None:
            return None
        is_whole = len(handled.items) == len(items)
        return last if is_whole else self._stream(handled.items[-1].entity_id)

    async def _heads_after(self, after: Name | None) -> list[Head]:
        source = self._persistence.cluster, self._plan.source
        return await self._journal.streams(*source, after=after, limit=PAGE_EVENTS)

    def _stream(self, entity_id: bytes) -> Name:
        return Name(self._persistence.cluster, self._plan.source, entity_id)
