"""A journal in PostgreSQL, for members on different hosts.

Each call is one procedure call that commits on the server; see `node.journal.postgresql_tables`.
The journal opens up to three connections, so that commits, recoveries and background work (reading
by position, reminders, expiry, erasing) do not queue behind each other.
"""

from __future__ import annotations

import asyncio
import functools
from collections.abc import Sequence
from typing import Any

from lease.postgresql_client import PostgresqlClient
from lease.postgresql_dsn import parse_dsn
from node.journal import errors, rows
from node.journal.errors import JournalDamagedError
from node.journal.postgresql_rows import pack_tables, unpack_reply
from node.journal.postgresql_tables import OTHER_JOURNAL, SCHEMA
from node.journal.store import (
    PAGE_EVENTS,
    RECEIPT_TTL_S,
    REQUEST_TIMEOUT_S,
    Commit,
    Due,
    Head,
    Journal,
    Kind,
    Loaded,
    Name,
    Outcome,
    Page,
    Receipt,
    Span,
)

READ_EVENTS_MAX = 10_000

_MISSING = ("42883", "42P01", "3F000")  # undefined procedure, table, schema
_CORRUPT = ("XX001", "XX002", "23505")  # data, index, a second event with one sequence number
_DISK_FULL = "53100"
_OTHER_FORMAT = "P0001"  # the only RAISE without an SQLSTATE is the format check
_REFUSALS = (Outcome.FENCED, Outcome.BUSY)


class PostgresJournal(Journal):
    """The journal in the database that the connection URI `url` names. Connects on first use.

    Raises ValueError if the URI is invalid or asyncpg is not installed.
    """

    def __init__(
        self, url: str, *, read_only: bool = False, request_timeout_s: float = REQUEST_TIMEOUT_S
    ) -> None:
        dsn = parse_dsn(url)
        self._location = dsn.identity
        self._read_only = read_only
        self._timeout_s = request_timeout_s
        self._identity: str | None = None
        self._replaced: str | None = None
        self._kinds: dict[int, Kind] = {}
        unavailable = functools.partial(errors.unavailable_error, self._location)
        self._clients = [PostgresqlClient(dsn, SCHEMA, unavailable, self._classify) for _ in "abc"]
        self._commits, self._recoveries, self._background = self._clients

    @property
    def location(self) -> str:
        """See `Journal`."""
        return self._location

    @property
    def requests(self) -> int:
        """The number of procedure calls so far."""
        return sum(client.requests for client in self._clients)

    async def identity(self) -> str:
        """See `Journal`."""
        return await self._identify(self._recoveries)

    async def claim(self, names: Sequence[Name]) -> list[Head | None]:
        """See `Journal`."""
        self._check_writable()
        for name in names:
            rows.check_name(name)
        by_key = {(rows.type_id(*name[:2]), name.entity_id): name for name in names}
        types = {(key[0], n.cluster.encode(), n.type_name.encode()) for key, n in by_key.items()}
        found = await self._call(self._recoveries, "claim", *pack_tables([*types], [*by_key]))
        heads = {(name := by_key[row[:2]]): Head(name, *row[2:]) for row in found}
        return rows.claimed(names, heads)

    async def load(self, spans: Sequence[Span]) -> list[Loaded | JournalDamagedError | None]:
        """See `Journal`."""
        rows.check_spans(spans)
        results: list[Loaded | JournalDamagedError | None] = []
        while len(results) < len(spans):  # a reply covers at least one span
            remaining = spans[len(results) :]
            arguments = pack_tables([_span_row(span) for span in remaining])
            values = await self._call(self._recoveries, "load", *arguments)
            for span, at in zip(remaining, range(0, len(values), 4), strict=False):
                results.append(await self._decode(span, *values[at : at + 4]))
        return results

    async def append(self, commits: Sequence[Commit]) -> list[Outcome]:
        """See `Journal`."""
        batch = rows.Batch(commits)
        if batch.heads:
            self._check_writable()
        arguments = pack_tables(
            *(batch.heads, batch.checks, batch.kind_rows(), batch.events, batch.receipts),
            *(batch.cancelled, batch.reminders, batch.snapshots),
        )
        refused = await self._call(self._commits, "append", *arguments)
        if not refused:
            return [Outcome.DONE] * len(commits)
        outcomes = {stream: _REFUSALS[is_busy] for stream, is_busy in refused}
        return [outcomes.get(commit.stream, Outcome.DONE) for commit in commits]

    async def receipts(
        self, keys: Sequence[tuple[Head, bytes]]
    ) -> list[Receipt | JournalDamagedError | None]:
        """See `Journal`."""
        rows.check_keys(keys)
        arguments = pack_tables([(head.id, key) for head, key in keys])
        results: list[Receipt | JournalDamagedError | None] = [None] * len(keys)
        for place, *row in await self._call(self._recoveries, "receipts", *arguments):
            head, key = keys[place - 1]
            results[place - 1] = rows.receipt(head, key, row)
        return results

    async def expire_receipts(self, age_s: float = RECEIPT_TTL_S, limit: int = 10_000) -> int:
        """See `Journal`."""
        self._check_writable()
        age_us = rows.microseconds("age", age_s)
        rows.check_number("limit", limit, 1)
        ((count,),) = await self._call(self._background, "expire", age_us, limit)
        return int(count)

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
        """See `Journal`."""
        rows.check_query(cluster, type_name, limit)
        rows.check_shards(shards, shard_count)
        start = (-rows.INT_MAX, 0) if after is None else after[:2]
        found = await self._call(
            self._background,
            "due",
            *(rows.type_id(cluster, type_name), *start, shards is None, shard_count, limit),
            *pack_tables([(shard,) for shard in shards or ()]),
        )
        return sorted(Due(row[0], row[1], Name(cluster, type_name, row[2])) for row in found)

    async def read(
        self, cluster: str, type_name: str, after: int = 0, limit: int = PAGE_EVENTS
    ) -> Page:
        """See `Journal`."""
        rows.check_query(cluster, type_name, limit)
        rows.check_number("position", after, 0)
        type_id = rows.type_id(cluster, type_name)
        limit, position, has_more = min(limit, READ_EVENTS_MAX), after, True
        stored: list[rows.Row] = []
        while has_more and not stored:  # repeats only to pass erased events
            reply = await self._call(self._background, "read", type_id, position, limit)
            (position, has_more), *stored = reply
        if not stored:
            return Page([], position)
        await self._learn_kinds(self._background, {row[4] for row in stored if len(row) > 4})
        found = [row if len(row) > 4 else (*row, None, None, None) for row in stored]
        return rows.page(cluster, type_name, after, found, self._kinds)

    async def erase(self, head: Head) -> Outcome:
        """See `Journal`."""
        self._check_writable()
        refused = await self._call(self._background, "erase", head.id, head.epoch)
        return _REFUSALS[int(refused[0][1])] if refused else Outcome.DONE

    async def head(self, name: Name) -> Head | None:
        """See `Journal`."""
        rows.check_name(name)
        found = await self._list(name.cluster, name.type_name, name, 1)
        return found[0] if found and found[0].name == name else None

    async def streams(
        self,
        cluster: str | None = None,
        type_name: str | None = None,
        *,
        after: Name | None = None,
        limit: int = 1000,
    ) -> list[Head]:
        """See `Journal`."""
        rows.check_query(cluster, type_name, limit, after)
        return await self._list(cluster, type_name, rows.first_after(after), limit)

    async def close(self) -> None:
        """See `Journal`."""
        await asyncio.gather(*(client.close() for client in self._clients))

    async def _call(
        self, client: PostgresqlClient, procedure: str, *arguments: object
    ) -> list[Any]:
        self._check_not_replaced()
        identity = self._identity or await self._identify(client)
        reply = await client.call(procedure, identity, *arguments, timeout_s=self._timeout_s)
        return unpack_reply(reply)

    async def _identify(self, client: PostgresqlClient) -> str:
        self._check_not_replaced()
        found: str = await client.call("identity", None, timeout_s=self._timeout_s)
        if self._identity not in (None, found):
            self._replaced = "it has another journal id"
            self._check_not_replaced()
        self._identity = found
        return found

    def _check_not_replaced(self) -> None:
        if self._replaced is not None:
            raise errors.replaced_error(self._location, self._replaced)

    def _check_writable(self) -> None:
        if self._read_only:
            raise errors.read_only_error(self._location)

    def _classify(self, state: str | None, reason: str) -> Exception | None:
        """Return None if the outcome is unknown, or if the client should create the tables."""
        if state in _MISSING and self._identity is None:
            return errors.not_found_error(self._location) if self._read_only else None
        if state in _MISSING or state == OTHER_JOURNAL:
            self._replaced = reason
            return errors.replaced_error(self._location, reason)
        if state == _DISK_FULL:
            return errors.full_error(self._location, reason)
        if state in _CORRUPT and self._identity is not None:
            return errors.corrupt_error(self._location, reason)
        if state == _OTHER_FORMAT:
            return errors.JournalFormatError(f"{self._location}: {reason.partition(': ')[2]}")
        return None

    async def _decode(
        self,
        span: Span,
        stream: tuple[int, int],
        snapshot: rows.Row | None,
        reminders: Sequence[rows.Row],
        events: Sequence[rows.Row],
    ) -> Loaded | JournalDamagedError | None:
        erased, beyond = stream
        if erased != span.head.erased:
            return None
        if beyond:
            return rows.beyond_head(span.head.name, beyond)
        start = rows.start_of(span, snapshot)
        if start.snapshot_error is not None:
            # The server cannot verify checksums, so it sent the events after the damaged snapshot.
            (again,) = await self.load([span._replace(shape=None)])
            if isinstance(again, Loaded):
                return again._replace(snapshot_error=start.snapshot_error)
            return again
        kinds = {row[1] for row in events}.union(row[3] for row in reminders)
        await self._learn_kinds(self._recoveries, kinds)
        return rows.loaded(span.head, start, events, reminders, self._kinds)

    async def _learn_kinds(self, client: PostgresqlClient, ids: set[int]) -> None:
        if unknown := [(kind_id,) for kind_id in ids if kind_id not in self._kinds]:
            found = await self._call(client, "kinds", *pack_tables(unknown))
            self._kinds.update(rows.intact_kinds(found))

    async def _list(
        self, cluster: str | None, type_name: str | None, first: Name, limit: int
    ) -> list[Head]:
        texts = (cluster, type_name, first.cluster, first.type_name)
        encoded = [None if text is None else text.encode() for text in texts]
        found = await self._call(self._background, "streams", *encoded, first.entity_id, limit)
        return [Head(Name(row[0].decode(), row[1].decode(), row[2]), *row[3:]) for row in found]


def _span_row(span: Span) -> rows.Row:
    head, after = span.head, rows.start_of(span, None).seq
    wanted = (int(span.reminders), int(span.shape is not None), span.shape or b"")
    return (head.id, after, head.seq, min(span.limit, head.seq), *wanted)
