"""The built-in projection that keeps the states and map entries of a type as JSON in SQL tables.

An entity that cannot be read, or that the database refuses, keeps its rows and gets an `error`. It
loses its mark and gets a note, so its next change and the next instance try again. `upkeep.py`
schedules the further attempts for a refused one.
"""

import asyncio
import functools
import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from types import GenericAlias
from typing import Any, NamedTuple

from lease.connections.postgresql_routing import on_primary
from node.actors.supervision import describe
from node.errors import MessageError
from node.journal.store import PAGE_EVENTS
from node.services.projections import notes
from node.services.projections.entities import EntityReader, Update
from node.services.projections.errors import ProjectionError
from node.services.projections.foreign_keys import lock_keys
from node.services.projections.marks import Marks
from node.services.projections.messages import MapChange
from node.services.projections.source import identify
from node.services.projections.sqlite import SqliteConnection
from node.services.projections.table_rows import ESCAPE, Rows, RowWriter, escaped
from node.services.projections.upkeep import Failures
from node.storage.formats.state_forms import StateForm

_JSON_NUL = re.compile(r"(\\\\)|\\u0000")


def _json(value: object) -> str:
    text = escaped(json.dumps(value, ensure_ascii=False, separators=(",", ":")))
    if "\\u0000" not in text:
        return text
    return _JSON_NUL.sub(lambda found: found[1] or ESCAPE + "0", text)


@functools.cache
def _key_form(*parts: type) -> StateForm:
    return StateForm(GenericAlias(tuple, parts), __name__)


def _key(key: object) -> str:
    parts = key if isinstance(key, tuple) else (key,)
    values: Any = _key_form(*map(type, parts)).json(parts)
    value = values if parts is key else values[0]
    return escaped(value) if isinstance(value, str) else _json(value)


class TablePage(NamedTuple):
    """What the handler gets. `is_retry` is true for a page of entities that were refused."""

    entities: list[Rows]
    marks: Marks
    failures: Failures
    is_retry: bool


@dataclass(frozen=True, slots=True)
class Table:
    """The handler of the projection `projection`, which keeps `name` and `name_map`."""

    name: str
    projection: str
    report: Callable[[str, str, str], None]  # with the table, an entity id and its error

    async def reset(self, database: Any) -> None:
        """Create or empty the tables. Indexes and views stay."""
        await self.prepare_reset(database)
        await database.execute(f'DELETE FROM "{self.name}_map"')
        await database.execute(f'DELETE FROM "{self.name}"')

    async def prepare_reset(self, database: Any) -> None:
        """Create missing tables. Raise `ProjectionError` unless they may be emptied."""
        users = "SELECT count(*) FROM tenure_projections WHERE name = $1"
        if await database.fetchval(on_primary(users), self.projection) > 1:
            raise ProjectionError(
                f"another cluster keeps the table {self.name!r} in this database: use another name"
            )
        await self._create(database)
        keys = [key.name for key in await lock_keys(self.name, database) if not key.is_internal]
        # A migration may have created the empty tables together with its keys.
        any_row = f'SELECT 1 FROM "{self.name}" UNION ALL SELECT 1 FROM "{self.name}_map" LIMIT 1'
        if keys and await database.fetchval(on_primary(any_row)):
            raise ProjectionError(
                f"the table {self.name!r} cannot be emptied for a rebuild while other rows can "
                f"refer to it, and was not changed: drop the foreign key {', '.join(keys)} until "
                "the rebuild has caught up"
            )

    async def _create(self, database: Any) -> None:
        is_sqlite = isinstance(database, SqliteConnection)
        kind = "text" if is_sqlite else "jsonb"
        existing = (
            "SELECT name FROM pragma_table_info($1)"
            if is_sqlite
            else "SELECT attname FROM pg_attribute WHERE attrelid = quote_ident($1)::regclass "
            "AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum"
        )
        for name, key, columns in (
            (self.name, "id", ["id text", "seq bigint", f"state {kind}", "error text"]),
            (f"{self.name}_map", "id, key", ["id text", "key text", f"value {kind}"]),
        ):
            await database.execute(
                f'CREATE TABLE IF NOT EXISTS "{name}" ({", ".join(columns)}, PRIMARY KEY ({key}))'
            )
            found = [row[0] for row in await database.fetch(on_primary(existing), name)]
            if found != [each.split()[0] for each in columns]:
                raise ProjectionError(
                    f"the table {name!r} exists with other columns ({', '.join(found)}), and was "
                    f"not changed: drop it, or use another name"
                )

    async def prepare(self, update: Update, reader: EntityReader) -> list[Rows]:
        """Return the rows of a page. Converting them in the transaction would hold up SQLite."""
        page, changes = update.page, {each.entity_id: each for each in update.page.maps}
        entities = [Rows(*each, is_whole=True) for each in page.erasures]
        entities += [Rows(*identify(each)[:2], error=str(each.error)) for each in update.errors]
        for entity_id, seq, event in page:
            try:
                entity = Rows(entity_id, seq, _json(reader.state_form.json(event.state)))
                if entity_id in changes:
                    await _add_entries(entity, changes[entity_id], reader)
            except (MessageError, ValueError, RecursionError) as error:
                entity = Rows(entity_id, seq, error=describe(error))
            entities.append(entity)
        return entities

    async def __call__(self, page: TablePage, database: Any) -> None:
        """Write a prepared page. If its commit fails, the repeat corrects `failures`."""
        entities, marks, failures, is_retry = page
        writer = RowWriter(self.name, database, await lock_keys(self.name, database))
        ids = {each.id for each in entities}
        readable = [each for each in entities if not each.error]
        unreadable = {each for each in entities if each.error}
        outdated = [
            Rows(entity_id, refusal.seq, error=refusal.error, is_whole=True)
            for entity_id, refusal in (failures.refused.items() if is_retry else ())
            if entity_id not in ids
        ]
        removed = await writer.write(readable, outdated)
        failed = [each for each in (*removed, *entities) if each.error]
        await writer.write_errors(failed)
        marks.update({each.id.encode(): None for each in failed})
        marks.update({notes.FAILED + each.encode(): None for each in ids if each in failures})
        marks.update({notes.FAILED + each.id.encode(): notes.encode(()) for each in failed})
        for each in entities:
            if each in unreadable:
                failures.unreadable(each.id, each.error)
                self.report(self.name, each.id, each.error)
            elif not each.error:
                failures.written(each.id)
            elif failures.refuse(each.id, each.seq, each.error, is_retry=is_retry):
                self.report(self.name, each.id, each.error)


async def _add_entries(entity: Rows, change: MapChange, reader: EntityReader) -> None:
    if (form := reader.map_form) is None:
        return  # The entries stay stored while the class declares no map, and so do their rows.
    entity.is_whole = change.is_whole
    entity_id = escaped(entity.id)
    entity.deleted = [(entity_id, _key(key)) for key in change.deleted]
    for count, (key, value) in enumerate(change.entries.items(), 1):
        entity.entries.append((entity_id, _key(key), _json(form.values.json(value))))
        if not count % PAGE_EVENTS:
            await asyncio.sleep(0)
