"""Remembered entities in an SQLite file, for the processes of one machine.

All work runs on a dedicated thread, so the event loop never waits for the disk. The file must be on
a local disk and may be shared with leases. A process that is paused during a commit holds the
file's lock, and requests of the others time out until it resumes.
"""

import asyncio
import contextlib
import os
import sqlite3
from collections.abc import Callable, Iterable, Iterator

from lease.connections.store_thread import StoreThread
from lease.delays import Delay, seconds
from lease.sqlite_file import (
    UPSERT_VERSION_MIN,
    SqliteFile,
    check_sqlite_version,
    checked_place,
    inode_of,
    write_ahead,
)
from node.entity_stores.store import (
    IDS_MAX,
    EntityStore,
    check_shard,
    checked_update,
    full,
    raw_of,
    text_of,
)
from node.errors import EntityStoreUnavailableError

FORMAT = 1
REQUEST_TIMEOUT_S = 5.0
"""Allows for reading or writing a shard of `IDS_MAX` ids in one request."""

# Ids are bytes: SQLite's TEXT rejects lone surrogates, and its tools truncate text at a NUL.
_SCHEMA = """
CREATE TABLE IF NOT EXISTS tenure_entities (
    type BLOB NOT NULL,
    shard INTEGER NOT NULL,
    id BLOB NOT NULL,
    PRIMARY KEY (type, shard, id)
) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS tenure_entities_counts (
    type BLOB NOT NULL,
    shard INTEGER NOT NULL,
    ids INTEGER NOT NULL,
    PRIMARY KEY (type, shard)
) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS tenure_entities_format (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    format INTEGER NOT NULL
);
"""
_SELECT = "SELECT id FROM tenure_entities WHERE type = ? AND shard = ?"
# Counting a large shard is slower than adding to it, so the count is stored.
_CHANGE_COUNT = """
INSERT INTO tenure_entities_counts VALUES (?, ?, ?)
ON CONFLICT (type, shard) DO UPDATE SET ids = ids + excluded.ids
"""
_COUNTED = "SELECT ids FROM tenure_entities_counts WHERE type = ? AND shard = ?"
_COUNT_AGAIN = """
UPDATE tenure_entities_counts SET ids = (
    SELECT count(*) FROM tenure_entities AS each
    WHERE each.type = tenure_entities_counts.type AND each.shard = tenure_entities_counts.shard
) WHERE type = ? AND shard = ?
"""
_INSERT = "INSERT OR IGNORE INTO tenure_entities VALUES (?, ?, ?)"
_DELETE = "DELETE FROM tenure_entities WHERE type = ? AND shard = ? AND id = ?"


class SqliteEntityStore(EntityStore):
    """Entity ids in the file `path`, which is created if missing. Its directory must exist.

    Raises ValueError for an unusable path (see `lease.sqlite_file`). The outcome of a request that
    exceeds `request_timeout_s` is unknown.
    """

    def __init__(
        self, path: str | os.PathLike[str], *, request_timeout_s: Delay = REQUEST_TIMEOUT_S
    ) -> None:
        request_timeout_s = seconds(request_timeout_s)
        check_sqlite_version(UPSERT_VERSION_MIN, "entity store")
        self.path = checked_place(path, "entity store")
        self._timeout_s = request_timeout_s
        self._closed = False
        self._executor = StoreThread(
            "tenure-entities-sqlite",
            lambda why: EntityStoreUnavailableError(
                f"the entity store {path} is unavailable: {why}"
            ),
        )
        # Used only by the executor's thread.
        self._file = SqliteFile(
            self.path, self._prepare, timeout_s=request_timeout_s, executor=self._executor
        )
        self._stored_in: tuple[int, int] | None = None  # the file that was open last
        self._losses = 0

    @property
    def identity(self) -> str:
        """The store's URL."""
        return f"sqlite://{self.path}"

    async def load(self, type_name: str, shard: int) -> frozenset[str]:
        """See `EntityStore`. Works while another process holds the write lock."""
        check_shard(type_name, shard)
        return await self._run(lambda: self._load(raw_of(type_name), shard))

    async def update(
        self, type_name: str, shard: int, *, add: Iterable[str] = (), remove: Iterable[str] = ()
    ) -> None:
        """See `EntityStore`. One transaction, synced to disk."""
        added, removed = checked_update(type_name, shard, add, remove)
        await self._run(lambda: self._update(type_name, shard, added, removed))

    async def losses(self) -> int:
        """See `EntityStore`: how often the file or its log was deleted, replaced or emptied."""
        return await self._run(self._count_losses)

    async def close(self) -> None:
        """Close the file once pending requests finish or time out. Later requests fail."""
        if self._closed:
            return
        with contextlib.suppress(EntityStoreUnavailableError):
            await self._run(self._file.close)
        self._closed = True
        self._executor.shutdown(wait=False)

    async def _run[T](self, work: Callable[[], T]) -> T:
        if self._closed:
            raise self._unavailable("was closed by this process")
        loop = asyncio.get_running_loop()
        try:
            async with asyncio.timeout(self._timeout_s):
                return await loop.run_in_executor(self._executor, work)
        except TimeoutError:
            raise self._unavailable(
                f"did not answer within {self._timeout_s:g} s: its disk is slow, or another "
                "process holds its lock"
            ) from None

    def _unavailable(self, what: str) -> EntityStoreUnavailableError:
        return EntityStoreUnavailableError(f"the entity store {self.path} {what}")

    # -- on the thread

    def _load(self, type_raw: bytes, shard: int) -> frozenset[str]:
        with self._connected() as connection:
            return frozenset(_id(row[0]) for row in connection.execute(_SELECT, (type_raw, shard)))

    def _update(
        self, type_name: str, shard: int, added: frozenset[str], removed: frozenset[str]
    ) -> None:
        place = (raw_of(type_name), shard)
        with self._connected() as connection, self._file.writing(), _transaction(connection):
            before = connection.total_changes
            connection.executemany(_INSERT, ((*place, raw_of(each)) for each in added))
            inserted = connection.total_changes - before
            connection.executemany(_DELETE, ((*place, raw_of(each)) for each in removed))
            deleted = connection.total_changes - before - inserted
            if inserted != deleted:
                connection.execute(_CHANGE_COUNT, (*place, inserted - deleted))
            if inserted and not _fits(connection, place):
                raise full(type_name, shard, self.identity)
            connection.execute("COMMIT")
            if self._file.was_replaced:
                raise sqlite3.OperationalError("the file was replaced while it was written")

    @contextlib.contextmanager
    def _connected(self) -> Iterator[sqlite3.Connection]:
        """Yield a connection to the file now at `path`. An SQLite error closes it."""
        try:
            connection = self._file.connection()
            self._note_file(self._file.inode)
            self._stored_in = self._file.inode
            yield connection
        except (sqlite3.Error, OSError) as error:
            self._file.close()
            raise self._unavailable(f"failed: {error}") from error

    def _count_losses(self) -> int:
        try:
            self._file.close_if_replaced()
            self._note_file(inode_of(self.path))
        except OSError as error:
            raise self._unavailable(f"failed: {error}") from error
        return self._losses + self._file.lost_logs

    def _note_file(self, now: tuple[int, int] | None) -> None:
        """Count one loss if the file is not the one that was open last."""
        if self._stored_in is not None and now != self._stored_in:
            self._stored_in = None
            self._losses += 1

    def _prepare(self, connection: sqlite3.Connection) -> None:
        if _prepare(connection):
            self._note_file(None)


@contextlib.contextmanager
def _transaction(connection: sqlite3.Connection) -> Iterator[None]:
    """Roll back unless the block commits."""
    connection.execute("BEGIN IMMEDIATE")
    try:
        yield
    finally:
        if connection.in_transaction:
            connection.execute("ROLLBACK")


def _prepare(connection: sqlite3.Connection) -> bool:
    """Create and check the tables. Return True if any was missing."""
    write_ahead(connection)
    connection.execute("PRAGMA synchronous = FULL")  # commits must survive a power failure
    found = connection.execute(
        "SELECT count(*) FROM sqlite_master WHERE name IN"
        " ('tenure_entities', 'tenure_entities_counts', 'tenure_entities_format')"
    ).fetchone()
    if found != (3,):
        connection.executescript(
            f"BEGIN IMMEDIATE; {_SCHEMA}"
            f" INSERT OR IGNORE INTO tenure_entities_format VALUES (1, {FORMAT}); COMMIT;"
        )
    stored = connection.execute("SELECT format FROM tenure_entities_format").fetchone()
    if stored is not None and stored[0] != FORMAT:
        raise sqlite3.NotSupportedError(
            f"the file has format {stored[0]}, but this release supports format {FORMAT}"
        )
    return bool(found != (3,))


def _fits(connection: sqlite3.Connection, place: tuple[bytes, int]) -> bool:
    """Return whether the shard is within `IDS_MAX`. An excess is recounted, because another program
    may have deleted rows.
    """
    row = connection.execute(_COUNTED, place).fetchone()
    if row is not None and row[0] > IDS_MAX:
        connection.execute(_COUNT_AGAIN, place)
        row = connection.execute(_COUNTED, place).fetchone()
    return row is None or row[0] <= IDS_MAX


def _id(stored: object) -> str:
    """Decode an id. SQLite does not enforce column types, so the value may be anything."""
    try:
        if isinstance(stored, bytes):
            return text_of(stored)
    except UnicodeDecodeError:
        pass
    raise sqlite3.DataError(f"invalid entity id {stored!r:.80}: another program wrote it")
