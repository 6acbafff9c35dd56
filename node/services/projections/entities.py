"""Read what has changed in durable entities since their marks: the state, and entries of the map.

The summary is read before the entries, which may therefore be newer than their mark. The commit
that made them so has an event too, and they are read again for that.
"""

import asyncio
import hashlib
import itertools
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from node.errors import MessageError
from node.journal.errors import JournalDamagedError
from node.journal.store import PAGE_EVENTS, Entry, Erasure, Head, Journal, Loaded, Name, Range, Span
from node.persistence.reader import ErasedStream, EventEntry
from node.services.projections.marks import SKIPPED, Mark, Marks
from node.services.projections.messages import MapChange, Page
from node.services.projections.source import Batch, Damaged, Item, identify
from node.storage.errors import RecoveryError
from node.storage.formats.state_forms import Changed, form_of, version_of
from node.storage.maps import change_log, stored
from node.storage.maps.change_log import NO_LOG, Place
from node.storage.maps.declaration import map_form
from node.storage.maps.form import ReadRecord
from node.storage.state.stored_states import StoredStates

PAGE_ENTRIES, PAGE_BYTES = 10_000, 8 << 20  # a page ends with the map that brings it to this size
STATES_TOGETHER = 100  # each may have 1 MiB
AUDIT_ENTRIES = 200_000  # as `PAGE_ENTRIES`, for a page whose rows are only counted


@dataclass(slots=True, eq=False, repr=False)
class Update:
    """A page, its part of the batch, the new marks, and the entities that could not be read."""

    batch: Batch
    page: Page[Any] = field(default_factory=Page)
    marks: Marks = field(default_factory=dict)
    errors: list[Damaged] = field(default_factory=list)


@dataclass(slots=True, eq=False, repr=False)
class _Reading:
    """One entity. `keys` are the entries to read, or None for all."""

    scan: stored.Scan
    old: Mark | None
    state: object = None
    form: str = ""  # for its new mark
    moved: dict[Any, Any] = field(default_factory=dict)
    keys: list[bytes] | None = None
    rows: stored.Rows = field(default_factory=list)
    error: str = ""

    @property
    def place(self) -> Place:
        if (summary := self.scan.summary) is None:
            return NO_LOG
        return Place(summary.log, summary.changes if summary.log else self.scan.head.version)

    @property
    def entries(self) -> int:
        return self.scan.summary.entries if self.scan.summary else 0

    def take_rows(self) -> stored.Rows:
        rows, self.rows = self.rows, []
        return rows


class EntityReader:
    """Reads the type `source` as the class `actor`. Methods raise the errors of the stores."""

    def __init__(
        self,
        journal: Journal,
        source: Name,
        actor: type,
        marks: Callable[[Sequence[bytes]], Awaitable[dict[bytes, Mark]]],
        uid: int,
    ) -> None:
        self.actor = actor
        self.state_form = form_of(actor)
        self.map_form = map_form(actor)
        self._journal = journal
        self._states = StoredStates(journal, actor, self.state_form)
        self._source = source
        self._marks = marks
        shapes = self.state_form.kind.shape + (self.map_form.tag if self.map_form else b"")
        self._form = hashlib.sha256(shapes).hexdigest()[:16]
        self.migrated_form = f"{self._form}/{self._digest_of_migrations() or uid}"

    def _digest_of_migrations(self) -> str:
        """A migration's results count only for the same old classes and the same source text.

        The digest is empty if one has no source, and its results then count only in this process.
        """
        forms = [self.state_form, *([self.map_form.values] if self.map_form else [])]
        shapes = [each.kind.shape for form in forms for each in form.versions()]
        upgrades = self.state_form.upgrades
        sources = [step.source for step in (*upgrades.steps, *upgrades.value_steps)]
        if None in sources:
            return ""
        return hashlib.sha256(ascii([shapes, sources]).encode()).hexdigest()[:16]

    async def outdated(self, heads: list[Head], position: int) -> tuple[list[Item], Name]:
        """Return the last events of the first entities whose marks are behind, as items at
        `position`, and the last stream that this covers."""
        behind = [
            each.scan.head
            for each in await self._begin([head for head in heads if head.seq > head.erased])
            if each.old != SKIPPED and not self._is_current(each)
        ]
        last = behind[STATES_TOGETHER - 1] if len(behind) > STATES_TOGETHER else heads[-1]
        spans = [Span(head, head.seq - 1, reminders=False) for head in behind[:STATES_TOGETHER]]
        items: list[Item] = []
        for (head, *_), found in zip(spans, await self._journal.load(spans), strict=True):
            if isinstance(found, Loaded):
                items.append(Entry(position, head.name.entity_id, head.seq, *found.events[0]))
            elif found is not None:  # with None, a later event or an erasure follows
                error = RecoveryError(head.name, head.seq, str(found))
                items.append(Damaged(position, head.name.entity_id, head.seq, error))
        return items, last.name

    async def lost(
        self, heads: list[Head], count: Callable[[list[str]], Awaitable[list[int]]]
    ) -> tuple[list[bytes], Name]:
        """Return the first entities that may have fewer rows than their marks stand for, and the
        last stream that this covers. `count` is like `count_rows`."""
        readings = await self._begin(heads)
        totals = itertools.accumulate((each.entries for each in readings[:-1]), initial=0)
        readings = readings[: sum(total < AUDIT_ENTRIES for total in totals)]
        marked = [(each, each.old) for each in readings if each.old and each.old != SKIPPED]
        counts = await count([each.scan.head.name.entity_id.decode() for each, _ in marked])
        short = [
            each
            for (each, mark), rows in zip(marked, counts, strict=True)
            if self._is_current(each) and rows < each.entries + mark.has_moved
        ]
        # A summary may be newer than its head, whose version is the place of a map without a log.
        unlogged = [each.scan.head for each in short if each.scan.summary and not each.place.id]
        moved = {*unlogged} - {*await self._journal.heads([head.name for head in unlogged])}
        if short := [each for each in short if each.scan.head not in moved]:
            # The right number of rows is unknown for an entity that has changed since its mark.
            short += [each for each, _ in marked if not self._is_current(each)]
        return [each.scan.head.name.entity_id for each in short], readings[-1].scan.head.name

    def _is_current(self, each: _Reading) -> bool:
        old = each.old
        forms = (self._form, self.migrated_form)
        return old is not None and old.form in forms and old.place == each.place

    async def read(self, batch: Batch) -> Update:
        """Return the update for as much of a batch as fits a page."""
        ids = [item.entity_id for item in batch.items if isinstance(item, Entry)]
        heads = await self._journal.heads([self._source._replace(entity_id=key) for key in ids])
        found = {r.scan.head.name.entity_id: r for r in await self._begin([*filter(None, heads)])}
        update = Update(self._decode_states(batch, found))
        chosen = [found[item.entity_id] for item in update.batch.items if isinstance(item, Entry)]
        await self._read_entries([each for each in chosen if each.scan.summary and not each.error])
        for item in update.batch.items:
            if isinstance(item, Entry):
                await self._add(update, item, found[item.entity_id])
                continue
            update.marks[item.entity_id] = None
            if isinstance(item, Damaged):
                update.errors.append(item)
            else:
                update.page.erasures.append(ErasedStream(*identify(item)[:2]))
        return update

    async def _begin(self, heads: list[Head]) -> list[_Reading]:
        marks = await self._marks([head.name.entity_id for head in heads])
        readings = [_Reading(stored.Scan(head), marks.get(head.name.entity_id)) for head in heads]
        if self.map_form is not None:
            await self._fetch([(each, _only(each, stored.SUMMARY)) for each in readings])
        for each in readings:
            each.scan.take(each.take_rows())
        return readings

    def _decode_states(self, batch: Batch, found: dict[bytes, _Reading]) -> Batch:
        """Also drop the marks that are of no use. Return the part of the batch that fits a page."""
        count = size = 0
        for at, item in enumerate(batch.items):
            if count >= PAGE_ENTRIES or size >= PAGE_BYTES:
                return batch.first(at)
            if isinstance(item, Erasure) and item.entity_id in found:
                found[item.entity_id].old = None
            elif isinstance(item, Entry):
                each = found[item.entity_id]
                try:
                    each.state, each.moved = self.state_form.upgrade((item.kind, item.data))
                    is_migrated = version_of(item.kind) != self.state_form.version
                    each.form = self.migrated_form if is_migrated else self._form
                except MessageError as error:
                    each.error = str(error)
                summary = each.scan.summary or stored.Summary(0, 0, 0)
                if (changes := self._changes_since_mark(each, summary.entries)) is None:
                    each.old = None
                    changes = summary.entries
                count += changes + len(each.moved)
                size += changes * summary.size // max(1, summary.entries)
        return batch

    def _changes_since_mark(self, each: _Reading, entries: int) -> int | None:
        old, new = each.old, each.place
        if not old or old.form != each.form or old.has_moved or each.moved:
            return None
        changes = new.changes - old.place.changes
        logged = entries if new.id else 0
        return changes if old.place.id == new.id and 0 <= changes <= logged else None

    async def _read_entries(self, readings: list[_Reading]) -> None:
        readings = [each for each in readings if not each.old or each.old.place != each.place]
        logs = [(each, each.old.place) for each in readings if each.old]
        await self._fetch([(r, change_log.between(r.scan.head, old, r.place)) for r, old in logs])
        for each, old in logs:
            each.keys = change_log.keys_in(each.take_rows(), old, each.place)
            each.error = ""  # a damaged log is only incomplete
        wanted = []
        for each in readings:
            if each.keys is None:
                wanted.append((each, Range(each.scan.head, stored.ENTRIES, stored.ENTRIES_END)))
            else:
                wanted += [(each, _only(each, key)) for key in each.keys]
        await self._fetch(wanted)
        # The formats come last, so that they include that of every record.
        await self._fetch(
            [(r, Range(r.scan.head, stored.FORMATS, stored.ENTRIES)) for r in readings]
        )

    async def _fetch(self, wanted: list[tuple[_Reading, Range]]) -> None:
        """Add all values of each range to the rows of its entity."""
        while wanted:
            part, wanted = wanted[:PAGE_EVENTS], wanted[PAGE_EVENTS:]
            pages = await self._journal.values([request for _, request in part])
            for (each, request), rows in zip(part, pages, strict=True):
                if isinstance(rows, JournalDamagedError):
                    each.error = str(rows)
                elif rows:
                    each.rows += rows
                    if (start := rows[-1][0] + b"\0") < request.end:
                        wanted.append((each, request._replace(start=start)))

    async def _add(self, update: Update, item: Entry, each: _Reading) -> None:
        entity_id, mark = identify(item)[0], Mark(each.form, each.place, bool(each.moved))
        if not each.error and item.seq == each.scan.head.seq:  # otherwise a later state follows
            head, event = each.scan.head, (item.kind, item.data)
            each.error = await self._states.migration_problem(head, event, reads_entries=False)
        try:
            if each.error:
                raise MessageError(each.error)
            if each.old != mark:
                update.page.maps.append(await self._decode_entries(entity_id, each))
                update.marks[item.entity_id] = mark
            update.page.append(EventEntry(entity_id, item.seq, Changed(each.state)))
        except (MessageError, ValueError, TypeError) as cause:  # the last two are those of keys
            head_now = await self._journal.head(each.scan.head.name)
            if head_now is not None and head_now.erased >= item.seq:
                return  # it was erased between two reads, which a later item says
            error = RecoveryError(each.scan.head.name, item.seq, str(cause))
            update.errors.append(Damaged(item.position, item.entity_id, item.seq, error))
            update.marks[item.entity_id] = None

    async def _decode_entries(self, entity_id: str, each: _Reading) -> MapChange:
        if (form := self.map_form) is None:
            return MapChange(entity_id, True, {}, [])
        entries = {}
        for key, value in each.moved.items():
            form.record(value)  # raises if the migration's result is invalid
            entries[form.format.key_of(form.row_key(key))] = value
        records: dict[bytes, bytes] = {}
        for start in range(0, len(each.rows), PAGE_ENTRIES):
            records.update(each.scan.take(each.rows[start : start + PAGE_ENTRIES]))
            await asyncio.sleep(0)
        readers: dict[bytes, ReadRecord] = {}
        for count, (key, record) in enumerate(records.items(), 1):
            if (tag := record[: stored.TAG_BYTES]) not in readers:
                readers[tag] = form.reader(each.scan.format_of(record))
            entries[form.format.key_of(key)] = readers[tag](record)
            if not count % PAGE_EVENTS:
                await asyncio.sleep(0)
        deleted = [form.format.key_of(key) for key in each.keys or () if key not in records]
        return MapChange(entity_id, each.keys is None, entries, deleted)


def _only(each: _Reading, key: bytes) -> Range:
    return Range(each.scan.head, key, key + b"\0")
