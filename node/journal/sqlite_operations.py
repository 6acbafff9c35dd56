"""The operations of a journal in SQLite, whether its database is a file or in memory.

Each call is one transaction, except for bulk deletions. SQLite has one writer at a time, so no
stream is ever locked, and an event's rowid is its position.
"""

import asyncio
import contextlib
import json
from abc import abstractmethod
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import accumulate, islice

from node.journal import errors, rows
from node.journal import sqlite_statements as sql
from node.journal.errors import JournalDamagedError
from node.journal.outcomes import OutcomeScan, StoredOutcome, newest_outcomes
from node.journal.refusals import refusal
from node.journal.sqlite_database import Database
from node.journal.sqlite_deleting import Deletion, Steps, first_step
from node.journal.sqlite_tables import KEEP_POSITION
from node.journal.store import (
    PAGE_BYTES,
    PAGE_EVENTS,
    RECEIPT_TTL_S,
    RECORDS,
    REMINDERS_END,
    Claimed,
    ClaimRequest,
    Commit,
    Due,
    Head,
    Journal,
    Kind,
    Loaded,
    Name,
    Outcome,
    Page,
    Range,
    Receipt,
    Reminder,
    RowKind,
    Span,
    WorkPage,
    WorkScan,
)

ROW_BYTES = 32
"""What a row adds to the size of a reply besides its data, so that tiny rows are limited too."""


class SqliteOperations(Journal):
    """The contract in SQL. A subclass decides where and when each transaction runs."""

    _can_erase_reminders = True

    def __init__(self, database: Database) -> None:
        self._db = database
        self._kinds: dict[int, Kind] = {}

    async def identity(self) -> str:
        return await self._run("identity", lambda: self._db.identity)

    async def claim(self, names: Sequence[Name]) -> list[Head | None]:
        for name in names:
            rows.check_name(name)
        heads = await self._run("claim", lambda: self._claim(names), writes=True)
        return rows.claimed(names, heads)

    async def claim_and_load(self, requests: Sequence[ClaimRequest]) -> list[Claimed | None]:
        rows.check_claims(requests)
        names = [request.name for request in requests]

        def work() -> list[Claimed | None]:
            heads = rows.claimed(names, self._claim(names))
            found = [None if head is None else Claimed(head) for head in heads]
            pairs = zip(requests, found, strict=True)
            used = [(request, its) for request, its in pairs if its and its.head.version]
            for total in accumulate(self._read_claimed(used)):
                if total >= PAGE_BYTES:
                    break
            return found

        return await self._run("claim", work, writes=True)

    async def load(self, spans: Sequence[Span]) -> list[Loaded | JournalDamagedError | None]:
        rows.check_spans(spans)
        return await self._run("load", lambda: [self._load(span) for span in spans])

    async def append(self, commits: Sequence[Commit]) -> list[Outcome]:
        batch = rows.Batch(commits)
        outcomes = await self._run(
            "append", lambda: self._append(commits, batch), writes=bool(batch.heads)
        )
        if not outcomes:
            return [Outcome.DONE] * len(commits)
        return [outcomes.get(each.stream, Outcome.DONE) for each in commits]

    async def receipts(
        self, keys: Sequence[tuple[Head, bytes]]
    ) -> list[Receipt | JournalDamagedError | None]:
        rows.check_keys(keys)
        wanted = [(head.id, key) for head, key in keys]
        stored = await self._run("receipts", lambda: self._db.for_rows(sql.RECEIPTS, wanted))
        found = {row[:2]: row[2:] for row in stored}
        return [rows.receipt(head, key, found.get((head.id, key))) for head, key in keys]

    async def expire_receipts(self, age_s: float = RECEIPT_TTL_S, limit: int = 10_000) -> int:
        age_us = rows.microseconds("age", age_s)
        rows.check_number("limit", limit, 1)
        return await self._run_steps("expire_receipts", Deletion(self._db, limit).expire(age_us))

    async def _clock_us(self) -> int:
        return await self._run("clock", self._db.now_us)

    async def _expire_digests(
        self, start: bytes, end: bytes, after_us: int, until_us: int, limit: int
    ) -> int:
        steps = Deletion(self._db).expire_digests(start, end, after_us, until_us, limit)
        return await self._run_steps("expire_receipts", steps)

    async def due(
        self,
        cluster: str,
        type_name: str,
        shards: Sequence[int] | None = None,
        *,
        shard_count: int | None = None,
        after: Due | None = None,
        limit: int = 1000,
    ) -> list[Due]:
        rows.check_query(cluster, type_name, limit)
        rows.check_shards(shards, shard_count)
        type_id = rows.type_id(cluster, type_name)
        start = (-rows.INT_MAX, 0) if after is None else after[:2]
        wanted = None if shards is None else json.dumps(list(shards))
        selection = (wanted, shard_count, wanted, limit)
        found = await self._run(
            "due",
            lambda: self._db.execute(
                sql.DUE, type_id, self._db.now_us(), *start, *selection
            ).fetchall(),
        )
        return [Due(at, stream, Name(cluster, type_name, entity)) for at, stream, entity in found]

    async def _due_kinds(self, listed: Sequence[Due]) -> list[list[RowKind]] | None:
        wanted = json.dumps([due[:2] for due in listed]), rows.type_id(*listed[0].name[:2])
        found = await self._run("due", lambda: self._db.execute(sql.DUE_KINDS, *wanted).fetchall())
        return rows.due_kinds(len(listed), found)

    async def _scan_work(self, scan: WorkScan) -> WorkPage | None:
        start, end, type_id, *selection = rows.scan_arguments(scan)
        found = await self._run(
            "scan_work",
            lambda: self._db.execute(
                sql.SCAN_WORK, start, end, type_id, self._db.now_us(), *selection
            ).fetchall(),
        )
        return rows.work_page(scan, found)

    async def _job_outcomes(self, scan: OutcomeScan) -> list[StoredOutcome]:
        rows.check_query(scan.cluster, scan.type_name, scan.limit)
        db, type_id = self._db, rows.type_id(scan.cluster, scan.type_name)
        statement, scope = sql.OUTCOMES_OF_TYPE, [*scan.before, scan.limit]
        if scan.entity_id is not None:
            statement = sql.OUTCOMES_OF_ENTITY
            scope = [type_id, scan.entity_id, scan.before.at_us, scan.before.key, scan.limit]

        def add_indexes() -> None:
            for each in sql.INDEX_OUTCOMES:
                db.execute(each)

        def read() -> list[StoredOutcome]:
            found = (
                db.execute(statement, db.now_us(), type_id, digest, *scope).fetchall()
                for digest in scan.digests
            )
            return newest_outcomes((row for part in found for row in part), scan.limit)

        if not await self._run("outcomes", lambda: db.execute(sql.IS_INDEXED).fetchall()):
            await self._run("outcomes", add_indexes, writes=True)
        return await self._run("outcomes", read)

    async def read(
        self, cluster: str, type_name: str, after: int = 0, limit: int = PAGE_EVENTS
    ) -> Page:
        return await self._read(cluster, type_name, after, limit, is_whole=True)

    async def read_remaining(
        self, cluster: str, type_name: str, after: int = 0, limit: int = PAGE_EVENTS
    ) -> Page:
        return await self._read(cluster, type_name, after, limit, is_whole=False)

    async def backlog(self, cluster: str, type_name: str, after: int, limit: int = 100_000) -> int:
        rows.check_query(cluster, type_name, limit)
        rows.check_number("position", after, 0)
        arguments = (rows.type_id(cluster, type_name), after, limit)
        (count,) = await self._run(
            "backlog", lambda: self._db.execute(sql.BACKLOG, *arguments).fetchone()
        )
        return int(count)

    async def erase(self, head: Head) -> Outcome:
        return await self._run_steps("erase", self._erase(head))

    async def head(self, name: Name) -> Head | None:
        rows.check_name(name)
        return await self._run("head", lambda: self._head(name))

    async def heads(self, names: Sequence[Name]) -> list[Head | None]:
        for name in names:
            rows.check_name(name)
        return await self._run("heads", lambda: [self._head(name) for name in names])

    async def streams(
        self,
        cluster: str | None = None,
        type_name: str | None = None,
        *,
        after: Name | None = None,
        limit: int = 1000,
    ) -> list[Head]:
        rows.check_query(cluster, type_name, limit, after)
        first = rows.first_after(after)

        def work() -> list[Head]:
            heads: list[Head] = []
            for its_cluster, its_type, type_id in self._db.execute(sql.TYPES).fetchall():
                its_names = (its_cluster, its_type)
                is_wanted = cluster in (None, its_cluster) and type_name in (None, its_type)
                if is_wanted and its_names >= first[:2]:
                    start = first.entity_id if its_names == first[:2] else b""
                    found = self._db.execute(sql.STREAMS, type_id, start, limit - len(heads))
                    heads += [Head(Name(*its_names, row[0]), *row[1:]) for row in found]
            return heads

        return await self._run("streams", work)

    async def values(
        self, ranges: Sequence[Range]
    ) -> list[list[tuple[bytes, bytes]] | JournalDamagedError]:
        rows.check_ranges(ranges)
        return await self._run(
            "values",
            lambda: [
                rows.values(head, self._page(sql.VALUES, head.id, *selection))
                for head, *selection in ranges
            ],
        )

    async def _peek_values(
        self, heads: Sequence[Head], start: bytes, end: bytes, size: int
    ) -> dict[int, tuple[bytes, bytes]]:
        wanted = size, json.dumps([head.id for head in heads]), start, end
        found = await self._run(
            "values", lambda: self._db.execute(sql.PEEK_VALUES, *wanted).fetchall()
        )
        return {stream: (key, data or b"") for stream, key, data in found}

    async def receipt_keys(self, heads: Sequence[Head], limit: int) -> list[list[bytes] | None]:
        rows.check_number("limit", limit, 0)
        wanted, most = [(head.id,) for head in heads], min(limit + 1, rows.INT_MAX)
        stored = dict(
            await self._run(
                "receipt_keys", lambda: self._db.for_rows(sql.RECEIPT_KEYS, wanted, most)
            )
        )
        found: list[list[str]] = [
            [] if stored.get(h.id) is None else stored[h.id].split(",") for h in heads
        ]
        return [[*map(bytes.fromhex, keys)] if len(keys) <= limit else None for keys in found]

    async def first_reminders(
        self, head: Head, ranges: Sequence[tuple[bytes, bytes]], limit: int
    ) -> list[tuple[int, dict[bytes, Reminder]]]:
        rows.check_ranges([Range(head, *bounds, limit) for bounds in ranges])

        def work(start: bytes, end: bytes) -> tuple[int, dict[bytes, Reminder]]:
            (count,) = self._db.execute(sql.COUNT_REMINDERS, head.id, start, end).fetchone()
            found = self._page(sql.FIRST_REMINDERS, self._db.now_us(), head.id, start, end, limit)
            self._learn_kinds({row[3] for row in found})
            return count, rows.reminders(head, found, self._kinds)

        return await self._run("first_reminders", lambda: [work(*bounds) for bounds in ranges])

    async def set_reader(
        self, cluster: str, type_name: str, reader: str, position: int | None
    ) -> None:
        rows.check_reader(cluster, type_name, reader, position)
        key = (rows.type_id(cluster, type_name), reader)

        def work() -> None:
            if position is None:
                self._db.execute(sql.FORGET_READER, *key)
            else:
                self._db.execute(sql.SET_READER, *key, position)

        await self._run("set_reader", work, writes=True)

    async def readers(self, cluster: str, type_name: str) -> dict[str, int]:
        rows.check_query(cluster, type_name, 1)
        type_id = rows.type_id(cluster, type_name)
        return await self._run("readers", lambda: dict(self._db.execute(sql.READERS, type_id)))

    async def discard(self, heads: Sequence[Head]) -> None:
        wanted = [(head.id, head.epoch) for head in heads]
        await self._run("discard", lambda: self._discard(wanted), writes=True)

    async def prune(self, heads: Sequence[Head]) -> int:
        return await self._prune_erased([head for head in heads if not head.seq])

    async def _prune_erased(self, heads: Sequence[Head]) -> int:
        wanted = [(head.id, head.epoch, head.version) for head in heads]

        def work() -> int:
            unused = self._db.for_rows(sql.CLAIM_UNUSED, wanted, self._db.least_epoch())
            self._db.for_rows(sql.DROP_ERASURES, unused)
            self._discard(unused)
            return len(unused)

        return await self._run("prune", work, writes=True)

    async def compact(self, limit: int = 10_000) -> int:
        rows.check_number("limit", limit, 1)
        return await self._run_steps("compact", Deletion(self._db, limit).compact())

    async def _read(
        self, cluster: str, type_name: str, after: int, limit: int, *, is_whole: bool
    ) -> Page:
        rows.check_query(cluster, type_name, limit)
        rows.check_number("position", after, 0)
        type_id = rows.type_id(cluster, type_name)

        def work() -> Page:
            db = self._db
            valid, floor = db.execute(sql.BOUNDS, after, after, type_id).fetchone()
            if valid is not None or after > db.newest:
                raise errors.went_back_error(
                    type_name, after, db.newest if valid is None else valid
                )
            if is_whole and after < (floor or 0):
                raise errors.trimmed_error(type_name, after, floor)
            found = self._page(sql.READ, type_id, after, type_id, limit)
            self._learn_kinds({row[4] for row in found})
            end = rows.end_of_page(found, limit)
            erasures = db.execute(sql.ERASURES, type_id, after, end).fetchall()
            is_last = end == rows.INT_MAX
            return rows.page(cluster, type_name, after, found, self._kinds, erasures, is_last)

        return await self._run("read", work)

    @abstractmethod
    async def _run[T](self, method: str, work: Callable[[], T], *, writes: bool = False) -> T:
        """Run `work` in one transaction, for the method of `Journal` that is named `method`."""

    async def _run_steps[T](self, method: str, steps: Steps[T]) -> T:
        def step() -> list[T]:
            try:
                next(steps)
            except StopIteration as end:
                return [end.value]
            return []

        clock = asyncio.get_running_loop().time
        began = clock()
        while not (results := await self._run(method, step, writes=True)):
            await self._let_others_write(clock() - began)
            began = clock()
        return results[0]

    async def _let_others_write(self, step_s: float) -> None:
        """Wait between two steps, if `_run` does not serve all writers in order."""

    # The methods below run inside a transaction.

    def _head(self, name: Name) -> Head | None:
        row = self._db.execute(sql.HEAD, rows.type_id(*name[:2]), name.entity_id).fetchone()
        return None if row is None else Head(name, *row)

    def _claim(self, names: Sequence[Name]) -> dict[Name, Head]:
        by_key = {(rows.type_id(*name[:2]), name.entity_id): name for name in names}
        types = {(key[0], *name[:2]) for key, name in by_key.items()}
        self._db.for_rows(sql.ADD_TYPES, sorted(types))
        epoch = self._db.least_epoch()
        found = self._db.for_rows(sql.CLAIM, [(*key, epoch) for key in by_key])
        heads = {(name := by_key.pop(row[:2])): Head(name, *row[2:]) for row in found}
        for key in islice(by_key, 1):  # it is being erased, perhaps by a process that has ended
            (stream, *_) = self._db.execute(sql.HEAD, *key).fetchone()
            first_step(Deletion(self._db).erase_receipts(stream))
        return heads

    def _read_claimed(self, streams: Sequence[tuple[ClaimRequest, Claimed]]) -> Iterator[int]:
        """Make the requested reads, and yield the size of each."""
        db = self._db
        keys = [(its.head.id, key) for request, its in streams for key in request.keys]
        sizes = {row[:2]: row[2] for row in db.for_rows(sql.RECEIPT_SIZES, keys)}
        for request, claimed in streams:
            head = claimed.head
            for key in request.keys:
                claimed.receipts[key] = None
                if (head.id, key) in sizes:
                    (row,) = db.for_rows(sql.RECEIPTS, [(head.id, key)])
                    claimed.receipts[key] = rows.receipt(head, key, row[2:])
                    yield sizes[head.id, key] + ROW_BYTES
            for bounds in request.ranges:
                values = rows.values(head, self._page(sql.VALUES, head.id, *bounds))
                claimed.values[bounds] = values
                if isinstance(values, list):
                    yield sum([len(key) + len(data) + ROW_BYTES for key, data in values])
            page = claimed.page = self._load(request.span(head)) if request.page else None
            if isinstance(page, Loaded):
                stored: tuple[rows.Row, ...] = (*page.events, *page.reminders.values())
                size = sum([len(row[1]) + ROW_BYTES for row in stored])
                yield size + (len(page.snapshot.data) if page.snapshot else 0)

    def _erase(self, head: Head) -> Steps[Outcome]:
        return Deletion(self._db).erase(head)

    def _discard(self, epochs: Sequence[tuple[int, int]]) -> None:
        self._db.for_rows(sql.DISCARD, epochs)

    def _append(self, commits: Sequence[Commit], batch: rows.Batch) -> dict[int, Outcome]:
        """Store the commits, whose rows are `batch`. Returns the outcomes that are not DONE."""
        fenced = self._store(batch)
        if not fenced:
            return {}
        refused = {each.stream: each for each in commits if each.stream in fenced}
        epochs = [(stream, each.epoch) for stream, each in refused.items()]
        return {
            stream: refusal(refused[stream], epoch, version, self._db.now_us())
            for stream, epoch, version in self._db.for_rows(sql.ENDINGS, epochs)
        }

    def _store(self, batch: rows.Batch) -> set[int]:
        """Store the batch and return the fenced streams."""
        db = self._db
        fenced = {stream for (stream,) in db.for_rows(sql.FAILED_CHECKS, batch.checks)}
        heads = batch.heads
        if batch.unused and (used := set(db.for_rows(sql.USED_KEYS, batch.unused))):
            # With an impossible seq, such a commit can only match as a repeat.
            heads = [(*row[:3], -1, row[4]) if row[:1] in used else row for row in heads]
        if len(heads) == 1 and db.execute(sql.ADVANCE_ONE, heads[0][4], *heads[0][:4]).rowcount:
            heads = []
        is_repeat = dict(db.for_rows(sql.MISMATCHES, heads))
        fenced.update(stream for stream in is_repeat if not is_repeat[stream])
        if len(is_repeat) == len(batch.heads):
            return fenced
        self._write_rows(batch, heads, skipped=is_repeat)
        return fenced

    def _write_rows(
        self, batch: rows.Batch, heads: Sequence[rows.Row], skipped: Collection[int]
    ) -> None:
        """Advance `heads` and write the batch. The `skipped` streams are fenced, or repeats."""
        db = self._db
        now = (db.now_us(),)
        db.for_rows(sql.ADD_KINDS, batch.kind_rows())
        changes: list[tuple[str, Sequence[rows.Row], tuple[int, ...]]] = [
            (sql.ADVANCE, heads, ()),
            (sql.ADD_EVENTS, batch.events, ()),
            (sql.SET_RECEIPTS, batch.receipts, now),
            (sql.CANCEL_REMINDERS, batch.cancelled, ()),
            (sql.SET_REMINDERS, batch.reminders, now),
            (sql.SET_SNAPSHOTS, batch.snapshots, ()),
        ]
        if (more := batch.additions) is not None:
            changes += [
                (sql.SET_HOLDS, more.holds, now),
                (sql.HOLD_RECEIPTS, more.holds, ()),
                (sql.CLEAR_VALUES, more.cleared, ()),
                (sql.SET_VALUES, more.values, ()),
                (sql.SET_MARKS, more.marks, ()),
                (sql.SUPERSEDE, more.marks, ()),
            ]
        for statement, values, first in changes:
            fresh = [row for row in values if row[0] not in skipped] if skipped else values
            if fresh:
                db.for_rows(statement, fresh, *first)
        for (stream,) in batch.erasures:
            if stream not in skipped:
                db.execute(KEEP_POSITION)
                for statement in sql.ERASE_EVENTS:
                    db.execute(statement, stream)
                first_step(Deletion(db).erase_events(stream))
        for (stream,) in batch.reminder_erasures:
            if stream not in skipped:
                db.execute(sql.ERASE_REMINDERS, stream, REMINDERS_END)
                db.execute(sql.ERASE_RECORDS, stream, *RECORDS)
        if not skipped:
            db.newest += len(batch.events)

    def _load(self, span: Span) -> Loaded | JournalDamagedError | None:
        db, head = self._db, span.head
        stream = db.execute(sql.STREAM, head.id).fetchone()
        epoch, seq, erased, beyond, superseded, released = stream or (0, 0, 0, None, 0, 0)
        if beyond is not None:
            return rows.beyond_head(head.name, beyond)
        if rows.is_outdated(head, epoch, seq, erased):
            return None
        snapshot = None
        if span.shape is not None:
            snapshot = db.execute(sql.SNAPSHOT, head.id, span.shape, released).fetchone()
        start = rows.start_after_marks(span, snapshot, superseded, released)
        if not isinstance(start, Loaded):
            return start
        last = min(start.seq + span.limit, head.seq)
        events = self._page(sql.EVENTS, head.id, start.seq, last) if last > start.seq else []
        reminders = []
        if span.reminders and span.reminders_from is not None:
            selection = db.now_us(), head.id, span.reminders_from, PAGE_EVENTS
            reminders = self._page(sql.REMINDER_PAGE, *selection, least=2)
        elif span.reminders:
            reminders = db.execute(sql.REMINDERS, self._db.now_us(), head.id).fetchall()
        self._learn_kinds({row[1] for row in events}.union(row[3] for row in reminders))
        return rows.loaded(head, start, events, reminders, self._kinds)

    def _page(self, statement: str, *parameters: object, least: int = 1) -> list[rows.Row]:
        with contextlib.closing(self._db.execute(statement, *parameters)) as cursor:
            return rows.within_page(cursor, least)

    def _learn_kinds(self, ids: Iterable[int]) -> None:
        for kind_id in ids:
            if kind_id not in self._kinds:
                self._kinds |= rows.intact_kinds(self._db.execute(sql.KIND, kind_id))
