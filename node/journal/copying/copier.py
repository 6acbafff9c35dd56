"""The steps of a copy.

The target is first reserved, which makes every member refuse it. One transaction then fills it,
verifies it and makes it usable. An interruption therefore leaves it untouched, reserved and empty,
or complete, and a repeat accepts all three.
"""

import asyncio
import contextlib
import hashlib
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass, field

import msgpack

from node.journal import errors
from node.journal import rows as checked
from node.journal.copying.conversion import Omission, Renumbering
from node.journal.copying.tables import (
    COLUMNS,
    ENTITIES,
    PREFIX,
    STORED,
    HasData,
    Header,
    Row,
    RowStore,
    types_of,
)
from node.journal.errors import JournalDamagedError, JournalError
from node.journal.store import FORMAT, Name
from node.journal.stored_format import COPYING, copy_identity, format_error, is_copy

USERS_WAIT_S = 4.0
"""How long the connections of members that have just stopped may take to close."""
USERS_EVERY_S = 0.2
DAMAGED_NAMES_MAX = 10

_CHANGED_BY_USE = ("streams", "readers", "bounds", "entities")  # each commit changes its stream
# Retiring a source adds a record to it, which can move positions. It changes no actor's stream.
_MOVED_BY_RETIRING = ("types", "kinds", "erasures", "events", "gaps", "bounds")
_DATA = "data that actors have stored"

Progress = Callable[[str, str, int, int], None]
"""Gets the step, the table, and the numbers of rows done and in all."""


@dataclass(slots=True)
class Digest:
    """Identifies a set of rows, in whichever order they are read."""

    count: int = 0
    total: int = 0

    def add(self, rows: Sequence[Row]) -> None:
        """Include more rows."""
        self.count += len(rows)
        for row in rows:
            hashed = hashlib.blake2b(msgpack.packb(row), digest_size=16)
            self.total += int.from_bytes(hashed.digest())


@dataclass(slots=True)
class Report:
    """The result of a copy. `rows` is by table, and `left` has the source's other tables."""

    identity: str
    keeps_positions: bool
    left: list[str]
    was_complete: bool = False
    rows: dict[str, int] = field(default_factory=dict)
    damaged_rows: int = 0
    damaged_streams: list[Name] = field(default_factory=list)


class Copier:
    """Makes one copy. `create_entities` creates the target's tables for remembered entities.

    `omitted` has the (type name, entity id) of the streams that must not be copied. A target is
    overwritten unless it `has_data`. `successors` has the ids of the copies for which the source
    was retired.
    """

    def __init__(
        self,
        source: RowStore,
        target: RowStore,
        *,
        omitted: Collection[tuple[bytes, bytes]],
        has_data: HasData,
        successors: Collection[str],
        create_entities: Callable[[], Awaitable[None]],
        progress: Progress,
    ) -> None:
        self.is_reserved = False
        """Whether a failure has left the target unusable."""
        self._source = source
        self._target = target
        self._omitted = omitted
        self._has_data = has_data
        self._successors = successors
        self._create_entities = create_entities
        self._progress = progress
        self._renumbers = target.has_shared_positions and not source.has_shared_positions
        self._counts: dict[str, int] = {}  # of the source's rows, for the tables to copy
        self._damaged: Counter[int] = Counter()  # by stream; stream 0 stands for any further ones

    async def run(self) -> Report:
        """Copy and verify, and close both stores. Raises `JournalError`."""
        async with contextlib.AsyncExitStack() as stack:
            stack.push_async_callback(self._source.close)
            stack.push_async_callback(self._target.close)
            return await self._run()

    async def _run(self) -> Report:
        source, target = self._source, self._target
        if source.location == target.location:
            raise JournalError(f"cannot copy {source.location} to itself: name another target")
        await _wait_until_unused(source)
        await _wait_until_unused(target)
        header = await self._open_source()
        left = sorted(name for name in header.tables - STORED if not _is_internal(name))
        identity = copy_identity(header.identity, keeps_positions=not self._renumbers)
        report = Report(identity, not self._renumbers, left)
        before = await self._digests_of_use()

        if (complete := await self._check_target(header)) is None:
            digests = await self._fill()
        else:
            report.identity, digests = complete
            report.was_complete = True
        report.rows = {table: digest.count for table, digest in digests.items()}
        report.damaged_rows = self._damaged.total()
        report.damaged_streams = await self._damaged_names()

        await source.end()
        await _wait_until_unused(source)
        now = await source.begin_reading()
        if now.identity != header.identity or await self._digests_of_use() != before:
            raise JournalError(
                f"the journal {source.location} was written during the copy: stop all members, "
                "and keep them from restarting"
            )
        if not report.was_complete:
            await target.publish(identity)
            self.is_reserved = False
        return report

    async def _open_source(self) -> Header:
        source = self._source
        header = await source.begin_reading()
        if header.format is None:
            raise errors.not_found_error(source.location)
        if header.format != FORMAT:
            raise format_error(source.location, header.format)
        _check_tables(source, header)
        await source.check_confirmed()
        for table in COLUMNS:
            count = self._counts[table] = await source.count(table)
            if count:
                self._progress("counting", table, count, count)
        if not self._counts["entities"]:
            del self._counts["entities"]  # so the target may keep those that it has
        return header

    async def _digests_of_use(self) -> dict[str, Digest]:
        digests = {table: Digest() for table in _CHANGED_BY_USE}
        for table, digest in digests.items():
            async for chunk in self._source.rows(table):
                digest.add(chunk)
                self._progress("checking", table, digest.count, self._counts.get(table, 0))
        return digests

    async def _check_target(self, source: Header) -> tuple[str, dict[str, Digest]] | None:
        """Refuse a target with other data. Returns its id and digests if it is already the copy."""
        target = self._target
        header = await target.begin_reading()
        if header.format not in (None, FORMAT, COPYING):
            raise format_error(target.location, header.format)
        if header.identity == source.identity:
            raise JournalError(
                f"{target.location} is the journal {self._source.location} itself, or a backup of "
                "it: name another target"
            )
        _check_tables(target, header)
        if header.format == FORMAT:
            if is_copy(header.identity):
                digests = await self._read_source("comparing", write=False)
                compared = digests
                if header.identity in self._successors:
                    compared = {
                        t: each for t, each in digests.items() if t not in _MOVED_BY_RETIRING
                    }
                if await self._first_difference(compared) is None:
                    return header.identity, digests
            if await self._has_data(target):
                raise _not_empty(target, _DATA)
        if "entities" in self._counts and await target.count("entities"):
            raise _not_empty(target, "remembered entities")
        await target.end()
        return None

    async def _fill(self) -> dict[str, Digest]:
        """Write and verify the rows, in a transaction that stays open."""
        target = self._target
        if not await target.reserve(self._has_data):
            raise _not_empty(target, _DATA)
        self.is_reserved = True
        if "entities" in self._counts:
            await self._create_entities()
        if not await target.begin_writing():
            self.is_reserved = False
            raise _not_empty(target, _DATA)
        digests = await self._read_source("copying", write=True)
        if (table := await self._first_difference(digests)) is not None:
            raise JournalError(
                f"verification failed: the {table} in {target.location} differ from those that "
                "were written; check its disk, and remove any trigger on its tables"
            )
        return digests

    async def _read_source(self, step: str, *, write: bool) -> dict[str, Digest]:
        """Return the digests of the rows that the copy must have."""
        omission = Omission(self._omitted)
        renumbering = None
        if self._renumbers:
            renumbering = Renumbering(await _all_rows(self._source, "bounds"))
        digests = {table: Digest() for table in self._counts}

        async def add(table: str, rows: list[Row]) -> None:
            digests[table].add(rows)
            if write and rows:
                await self._target.write(table, rows)

        for table in self._counts:
            async for chunk in self._checked_chunks(step, table):
                rows = omission.apply(table, chunk)
                await add(table, renumbering.apply(table, rows) if renumbering else rows)
        if renumbering:
            await add("gaps", renumbering.gaps())
        return digests

    async def _checked_chunks(self, step: str, table: str) -> AsyncIterator[list[Row]]:
        source, total, types = self._source, self._counts[table], types_of(table)
        done = 0
        async for chunk in source.rows(table):
            for row in chunk:
                if tuple(map(type, row)) != types:
                    raise errors.corrupt_error(source.location, f"a row of its {table} is invalid")
                if not is_intact(table, row):
                    is_named = row[0] in self._damaged or len(self._damaged) < DAMAGED_NAMES_MAX
                    self._damaged[row[0] if is_named else 0] += 1
            yield chunk
            done += len(chunk)
            self._progress(step, table, done, total)
        if done != total:
            raise JournalDamagedError(
                f"the journal {source.location} has {total} {table}, but {done} can be read: "
                "restore it from a backup"
            )

    async def _first_difference(self, expected: dict[str, Digest]) -> str | None:
        """Return the first table whose rows in the target are not the expected ones."""
        for table, digest in expected.items():
            found = Digest()
            async for chunk in self._target.rows(table):
                found.add(chunk)
                self._progress("verifying", table, found.count, digest.count)
            if found != digest:
                return table
        return None

    async def _damaged_names(self) -> list[Name]:
        if not self._damaged:
            return []
        types = {
            type_id: (cluster.decode(errors="replace"), type_name.decode(errors="replace"))
            for type_id, cluster, type_name in await _all_rows(self._source, "types")
        }
        return [
            Name(*types.get(type_id, ("?", "?")), entity_id)
            async for chunk in self._source.rows("streams")
            for stream, type_id, entity_id, *_ in chunk
            if stream in self._damaged
        ]


async def _wait_until_unused(store: RowStore) -> None:
    for _ in range(round(USERS_WAIT_S / USERS_EVERY_S)):
        if not await store.users():
            return
        await asyncio.sleep(USERS_EVERY_S)
    if users := await store.users():
        raise JournalError(
            f"the journal {store.location} is in use ({users}): stop all members and other "
            "programs that have it open"
        )


async def _all_rows(store: RowStore, table: str) -> list[Row]:
    """Read a table that has one row per type."""
    return [row async for chunk in store.rows(table) for row in chunk]


def _check_tables(store: RowStore, header: Header) -> None:
    """A later release may add a table without changing the format, and it must not get lost."""
    if unknown := sorted(name for name in header.tables - STORED if name.startswith(PREFIX)):
        raise errors.JournalFormatError(
            f"the journal {store.location} has the table {unknown[0]}, which this release does not "
            "know: upgrade tenure, or rename the table if it is your own"
        )


def _is_internal(table: str) -> bool:
    return table.startswith(ENTITIES) or table in ("tenure_formats", "tenure_stamp")


def _not_empty(target: RowStore, what: str) -> JournalError:
    return JournalError(
        f"the target {target.location} already has {what}, and is not an unused copy of this "
        "source: name a new file or schema"
    )


def is_intact(table: str, row: Row) -> bool:
    """Return whether a row matches its checksum, if it has one."""
    match table, row:
        case "events", (stream, _, _, seq, kind, checksum, data):
            return checked.matches(checksum, stream, seq + kind, data)
        case "snapshots", (stream, seq, checksum, shape, data):
            return checked.matches(checksum, stream, seq, shape, data)
        case "receipts", (stream, key, _, checksum, digest, answer):
            return checked.matches(checksum, stream, 0, key, digest, answer)
        case "reminders", (stream, key, _, _, shard, kind, checksum, data):
            return checked.reminder_matches(checksum, stream, kind + shard, key, data)
        case "values", (stream, key, checksum, data):
            return checked.matches(checksum, stream, checked.VALUE_NUMBER, key, data)
    return True
