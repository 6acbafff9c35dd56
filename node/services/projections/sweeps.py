"""What a projection with `maps=True` does at the end of the journal, for changes without an event.

A table first audits its rows and drops the marks of lost ones. A review then handles the entities
whose marks are behind, and last a table retries its refused rows. `review.py` and `upkeep.py`
decide when, and `notes.py` keeps their progress for the next instance.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from typing import TYPE_CHECKING

from node.journal.store import PAGE_EVENTS, Head, Name
from node.persistence.hosting.seals import MAP_EVENTS, MARKS
from node.services.projections import notes
from node.services.projections.entities import STATES_TOGETHER, EntityReader
from node.services.projections.errors import ProjectionError
from node.services.projections.marks import Marks
from node.services.projections.positions import DatabasePositions, Progress
from node.services.projections.review import Review, Writers
from node.services.projections.source import Batch, Item
from node.services.projections.table_rows import count_rows
from node.services.projections.upkeep import Audit, Failures

if TYPE_CHECKING:
    from node.persistence.service import Persistence
    from node.services.projections.runner import Plan

SAMPLED = 100  # entities whose rows each instance counts at once, to notice an emptied table


class Sweeps:
    """For one instance, until a rebuild. Methods raise the errors of the stores and the handler.

    `type_name` is that of the projection's singleton. `handle` returns the items that it has
    handled, or None if another instance was first.
    """

    def __init__(
        self,
        persistence: Persistence,
        plan: Plan,
        type_name: str,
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
        self._type_name = type_name
        self._reader: EntityReader | None = None
        self._writers = Writers()
        # These are the stored notes of the review and the audit, or None until they are read.
        self._notes: Marks | None = None
        # The seals are read again whenever this changes.
        self._circumstances: object = None
        self._unsampled: list[Head] | None = None
        # The notes of failures are checked up to this key, or with None all.
        self._failed_after: bytes | None = notes.FAILED if plan.table else None

    def reader(self) -> EntityReader:
        """Return a reader for the class that this member has now."""
        plan, persistence = self._plan, self._persistence
        if (actor := persistence.actor_of(plan.source) or plan.actor) is None:
            raise ProjectionError(
                f"it needs the class of {plan.source!r}: start that type on this member, or give "
                "the projection the role of its hosts"
            )
        if self._reader is None or self._reader.actor is not actor:
            source = self._stream(b"")
            self._reader = EntityReader(
                self._journal, source, actor, self._positions.marks, persistence.uid
            )
        return self._reader

    async def prepare(self, progress: Progress, writers: Writers) -> bool:
        """Call this before each page, so that no mark is written under the note of other classes.

        Return False if another instance was first.
        """
        if self._notes is None:
            found = await self._positions.marks([notes.REVIEW, notes.AUDIT])
            if notes.REVIEW in found:
                self._review.resume(notes.decode(found[notes.REVIEW]), self._runtime.clock())
            if notes.AUDIT in found:
                self._audit.resume(notes.decode(found[notes.AUDIT]), self._runtime.clock())
            self._notes = dict(found)
        reader = self.reader()
        seals = self._persistence.types.seals
        duties = [(self._type_name, MARKS)]
        if reader.map_form is not None:
            duties.append((self._plan.source, MAP_EVENTS))
            self._writers = writers
        circumstances = reader, writers, [seals.is_done_by_all(*each) for each in duties]
        if circumstances != self._circumstances:
            parts = [reader.migrated_form, *[await seals.current(*each) for each in duties]]
            self._review.rebase(" ".join(parts) if all(parts) else "")
            self._circumstances = circumstances
        return await self._save(progress, {notes.REVIEW: notes.encode(self._review.note())})

    async def is_outdated(self) -> bool:
        """Return whether the store has another note of the review, as after its restore."""
        if self._notes is None:
            return False
        found = await self._positions.marks([notes.REVIEW])
        return found.get(notes.REVIEW) != self._notes.get(notes.REVIEW)

    async def advance(self, progress: Progress, now: float) -> float | None:
        """Return the time before which every change is handled, or None if more pages wait.

        `progress` has reached the end that the journal had at `now`.
        """
        if (
            await self._audit_page(progress)
            or await self._review_page(progress, now)
            or await self._failed_page(progress)
            or await self._retry_page(progress, now)
        ):
            return None
        assert self._review.complete_at is not None
        assert self.failures.complete_at is not None
        return min(self._review.complete_at, self.failures.complete_at)

    async def _save(self, progress: Progress, new: Marks, dropped: Sequence[bytes] = ()) -> bool:
        """Store changed notes, and delete the rows `dropped`. Return as `prepare` does."""
        assert self._notes is not None
        if not dropped and all(self._notes.get(key) == note for key, note in new.items()):
            return True
        rows = new | dict.fromkeys(dropped)
        if is_stored := await self._positions.replace(progress, progress, None, [], rows):
            self._notes |= new
        return is_stored

    async def _audit_page(self, progress: Progress) -> bool:
        audit = self._audit
        clock = self._runtime.clock
        if self._plan.table is None:
            return False
        if self._unsampled is None:
            self._unsampled = [] if audit.is_urgent else await self._heads_after(None, SAMPLED)
        if self._unsampled:
            covered = await self._count_rows(progress, self._unsampled)
            self._unsampled = [head for head in self._unsampled if head.name > covered]
            return True
        if not audit.is_due(began_at := clock()):
            return False
        was_urgent = audit.is_urgent
        heads = await self._heads_after(audit.after, PAGE_EVENTS)
        last = await self._count_rows(progress, heads) if heads else None
        if audit.is_urgent and not was_urgent:  # a loss has begun a new round
            return True
        if heads and last == heads[-1].name and len(heads) < PAGE_EVENTS:
            last = None
        audit.checked(last.entity_id.decode() if last else None, began_at, clock())
        if was_urgent or audit.should_save(clock()):
            await self._save(progress, {notes.AUDIT: notes.encode(audit.note())})
        return audit.is_urgent

    async def _count_rows(self, progress: Progress, heads: list[Head]) -> Name:
        """Drop the marks of lost rows, and return the last stream that one page covers."""
        assert self._plan.table is not None
        table = self._plan.table.name

        async def count(ids: list[str]) -> list[int]:
            async with self._positions.transaction() as database:
                return await count_rows(table, database, ids)

        lost, last = await self.reader().lost(heads, count)
        if lost:
            self._runtime.log("a table has lost rows, and writes them again", table)
            self._review.request()
            self._audit.found_loss()
            new = {notes.REVIEW: None, notes.AUDIT: notes.encode(self._audit.note())}
            await self._save(progress, new, lost)
        return last

    async def _review_page(self, progress: Progress, now: float) -> bool:
        review = self._review
        if not review.is_running(self._writers, now):
            return False
        if not (heads := await self._heads_after(review.after, PAGE_EVENTS)):
            review.finish(self._runtime.clock())
        elif last := await self._handle_outdated(progress, heads):
            review.after = last.entity_id.decode()
        await self._save(progress, {notes.REVIEW: notes.encode(review.note())})
        return bool(heads)

    async def _failed_page(self, progress: Progress) -> bool:
        """Try the entities again that earlier instances could not write."""
        if self._failed_after is None:
            return False
        if not (keys := await self._positions.mark_keys(self._failed_after, notes.FAILED_END)):
            self._failed_after = None
            return False
        names = [self._stream(key.removeprefix(notes.FAILED)) for key in keys]
        untried = [name for name in names if name.entity_id.decode() not in self.failures]
        heads = [*filter(None, await self._journal.heads(untried))]
        last = await self._handle_outdated(progress, heads) if heads else names[-1]
        if last is not None:
            ids = [name.entity_id for name in untried if name <= last]
            solved = [notes.FAILED + each for each in ids if each.decode() not in self.failures]
            await self._save(progress, {}, solved)
            self._failed_after = notes.FAILED + last.entity_id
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

    async def _heads_after(self, entity_id: str | None, limit: int) -> list[Head]:
        after = None if entity_id is None else self._stream(entity_id.encode())
        source = self._persistence.cluster, self._plan.source
        return await self._journal.streams(*source, after=after, limit=limit)

    def _stream(self, entity_id: bytes) -> Name:
        return Name(self._persistence.cluster, self._plan.source, entity_id)
