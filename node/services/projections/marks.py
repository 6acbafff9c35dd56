"""What a read model has of each entity. A position cannot say that for a map, which has no events.

The marks are rows beside the position, and change in the handler's transaction.
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from lease.connections.postgresql_routing import on_primary
from node.storage.maps.change_log import NO_LOG, Place

IDS_TOGETHER = 200  # in one query
_ROWS = "cluster = $1 AND name = $2"


class Mark(NamedTuple):
    """`form` is a digest of the classes that the entity was read as.

    Without a log, `place` counts the stream's commits, any of which may have changed the map.
    """

    form: str
    place: Place = NO_LOG
    has_moved: bool = False  # some entries came from the migration of its state


SKIPPED = Mark("skipped")
Marks = dict[bytes, Mark | None]


class MarkTable:
    """The marks of one projection. `positions` is the name of the table of positions."""

    def __init__(self, positions: str, cluster: str, name: str) -> None:
        self._table = f"{positions}_marks"
        self._key = cluster, name

    async def create(self, connection: Any) -> None:
        """Create the table if it is missing."""
        await connection.execute(
            f"""CREATE TABLE IF NOT EXISTS {self._table} (
                cluster text, name text, entity_id bytea, form text NOT NULL, log bigint NOT NULL,
                changes bigint NOT NULL, has_moved boolean NOT NULL,
                PRIMARY KEY (cluster, name, entity_id))"""
        )

    async def read(self, connection: Any, ids: Sequence[bytes]) -> dict[bytes, Mark]:
        """Return the marks that these entities have."""
        found = {}
        for start in range(0, len(ids), IDS_TOGETHER):
            part = ids[start : start + IDS_TOGETHER]
            query = on_primary(
                f"SELECT entity_id, form, log, changes, has_moved FROM {self._table} WHERE {_ROWS} "
                f"AND entity_id IN ({', '.join(f'${at + 3}' for at in range(len(part)))})"
            )
            for key, form, *place, has_moved in await connection.fetch(query, *self._key, *part):
                found[key] = Mark(form, Place(*place), bool(has_moved))
        return found

    async def keys(self, connection: Any, after: bytes, end: bytes) -> list[bytes]:
        """Return the first keys between two others, in order."""
        query = on_primary(
            f"SELECT entity_id FROM {self._table} WHERE {_ROWS} AND entity_id > $3 "
            f"AND entity_id < $4 ORDER BY entity_id LIMIT {IDS_TOGETHER}"
        )
        return [row[0] for row in await connection.fetch(query, *self._key, after, end)]

    async def write(self, connection: Any, marks: Mapping[bytes, Mark | None]) -> None:
        """Replace marks, or with None delete them."""
        await connection.executemany(
            f"DELETE FROM {self._table} WHERE {_ROWS} AND entity_id = $3",
            [(*self._key, key) for key, mark in marks.items() if mark is None],
        )
        await connection.executemany(
            f"INSERT INTO {self._table} VALUES ($1, $2, $3, $4, $5, $6, $7) "
            "ON CONFLICT (cluster, name, entity_id) "
            "DO UPDATE SET form = $4, log = $5, changes = $6, has_moved = $7",
            [(*self._key, key, m.form, *m.place, m.has_moved) for key, m in marks.items() if m],
        )

    async def clear(self, connection: Any) -> None:
        """Delete all marks."""
        await connection.execute(f"DELETE FROM {self._table} WHERE {_ROWS}", *self._key)
