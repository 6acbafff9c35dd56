"""The form in which rows pass from one store to another, and what each store must provide.

It has what a journal's users can observe. It leaves out data that an erasure has hidden but not yet
deleted, the progress of compaction, and the log of claims, which matters only to running writers.
Stream ids and epochs are kept, because checksums and stored work contain them.
"""

from abc import ABC, abstractmethod
from collections.abc import AsyncGenerator, Awaitable, Callable, Sequence
from typing import Any, ClassVar, NamedTuple

Row = tuple[Any, ...]

COLUMNS = {
    "types": "id *cluster *type_name",
    "kinds": "id *name *shape",
    "streams": "id type *entity_id epoch version seq erased erased_by",
    "snapshots": "stream seq checksum *shape *data",
    "receipts": "stream *key at_us checksum *digest *answer",
    "reminders": "stream *key type due_us shard kind checksum *data",
    "values": "stream *key checksum *data",
    "holds": "stream *key at_us holder *holder_key",
    "marks": "stream superseded released",
    "readers": "type *name position",
    "erasures": "stream type position seq",
    "events": "stream type position seq kind checksum *data",
    "gaps": "type following last",
    "bounds": "type newest floor",
    "entities": "*type_name shard *entity_id",
}
"""In the order of copying. A column with `*` has bytes, and any other an integer.

`bounds` has each type's highest position and that of its last deleted event. `entities` has the
remembered entities of a store that shares the journal's file or schema.
"""

PREFIX = "tenure_journal_"
ENTITIES = "tenure_entities"
STORED = frozenset(
    PREFIX + name
    for name in (*COLUMNS.keys() - {"bounds", "entities"}, "meta", "claims", "batches", "sweeps")
)
"""All tables that a journal of this release has in any store."""

CHUNK_ROWS = 1000
CHUNK_BYTES = 4 << 20
"""A chunk ends with the row that brings it to this size."""


def names_of(table: str) -> list[str]:
    """Return the names of a table's columns."""
    return COLUMNS[table].replace("*", "").split()


def types_of(table: str) -> tuple[type, ...]:
    """Return the classes of a table's columns."""
    return tuple(bytes if name[0] == "*" else int for name in COLUMNS[table].split())


def size_of(row: Row) -> int:
    """Return the number of bytes in a row's variable columns."""
    return sum(len(value) for value in row if type(value) is bytes)


class Header(NamedTuple):
    """What a file or schema contains. `format` is None if it has no journal."""

    tables: frozenset[str]
    format: int | None = None
    identity: str = ""


HasData = Callable[["RowStore"], Awaitable[bool]]
"""Decides, in a transaction, whether a journal holds anything that must not be lost."""


async def has_streams(store: RowStore) -> bool:
    """The most cautious `HasData`."""
    return await store.count("streams") > 0


class RowStore(ABC):
    """One connection to the source or the target. Methods raise only `JournalError`."""

    has_shared_positions: ClassVar[bool]
    """Whether all types draw their positions from one sequence."""
    location: str

    @abstractmethod
    async def users(self) -> str:
        """Describe the other processes that have the journal open. Call it between transactions."""

    @abstractmethod
    async def begin_reading(self) -> Header:
        """Start a transaction that sees one state of the store, and creates nothing."""

    async def check_confirmed(self) -> None:  # noqa: B027 - only SQLite keeps a note of them
        """After `begin_reading`, raise `JournalDamagedError` if confirmed commits are missing."""

    @abstractmethod
    async def count(self, table: str) -> int:
        """Return the number of rows that `rows` yields unless the store is damaged."""

    @abstractmethod
    def rows(self, table: str) -> AsyncGenerator[list[Row]]:
        """Yield a table in chunks: events by type and position, and erasures by stream."""

    @abstractmethod
    async def end(self) -> None:
        """End the transaction without storing anything."""

    @abstractmethod
    async def reserve(self, has_data: HasData = has_streams) -> bool:
        """Create the journal and durably give it the format `COPYING`, which all members refuse.

        Returns False, and changes no row, if it is a usable journal that `has_data`.
        """

    @abstractmethod
    async def begin_writing(self) -> bool:
        """Start the transaction that fills the journal, and delete its rows.

        Returns False if it is no longer reserved, because another copy has finished.
        """

    @abstractmethod
    async def write(self, table: str, rows: Sequence[Row]) -> None:
        """Add rows. `rows` and `count` include them at once."""

    @abstractmethod
    async def publish(self, identity: str) -> None:
        """Give the journal this id and its usual format, and commit."""

    @abstractmethod
    async def close(self) -> None:
        """Release the connection. An open transaction stores nothing."""
