"""The built-in projection that keeps the states and map entries of a type as JSON in SQL tables.

An entity that cannot be read, or that the database refuses, keeps its rows and gets an `error`. It
loses its mark, so its next change and the next review try again.
"""

from __future__ import annotations

import asyncio
import functools
import json
import re
import sqlite3
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from types import GenericAlias
from typing import Any

from node.actors.supervision import describe
from node.errors import MessageError
from node.journal.store import PAGE_EVENTS
from node.persistence.formats.state_forms import StateForm
from node.projections.entities import EntityReader, Update
from node.projections.errors import ProjectionError
from node.projections.marks import Marks
from node.projections.messages import MapChange
from node.projections.source import identify
from node.projections.sqlite import SqliteConnection

ERROR_MAX = 1000
_REFUSALS = ("22", "23", "54")  # the SQLSTATE classes of data, constraints and program limits
_ESCAPE = "\uffff"  # not a character, so ordinary text stays as it is
_JSON_NUL = re.compile(r"(\\\\)|\\u0000")


def _text(text: str) -> str:
    """PostgreSQL stores no NUL, and SQLite's functions stop at one. No two results are equal."""
    return text.replace(_ESCAPE, 2 * _ESCAPE).replace("\0", _ESCAPE + "0")


def _json(value: object) -> str:
    text = _text(json.dumps(value, ensure_ascii=False, separators=(",", ":")))
    return _JSON_NUL.sub(lambda found: found[1] or _ESCAPE + "0", text)


@functools.cache
def _key_form(*parts: type) -> StateForm:
    return StateForm(GenericAlias(tuple, parts), __name__)


def _key(key: object) -> str:
    parts = key if isinstance(key, tuple) else (key,)
    values: Any = _key_form(*map(type, parts)).json(parts)
    value = values if parts is key else values[0]
    return _text(value) if isinstance(value, str) else _json(value)


@dataclass(slots=True, eq=False, repr=False)
class _Entity:
    """What a page writes for one entity. With neither `state` nor `error`, it was erased."""

    id: str
    seq: int
    state: str = ""
    error: str = ""
    is_whole: bool = False
    entries: list[tuple[str, str, str]] = field(default_factory=list)
    deleted: list[tuple[str, str]] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Table:
    """The handler of the projection `projection`, which keeps `name` and `name_map`."""

    name: str
    projection: str
    report: Callable[[str, str, str], None]  # with the table, an entity id and its error

    async def reset(self, database: Any) -> None:
        """Create or empty the tables. Indexes and views stay."""
        users = "SELECT count(*) FROM tenure_projections WHERE name = $1"
        if await database.fetchval(users, self.projection) > 1:
            raise ProjectionError(
                f"another cluster keeps the table {self.name!r} in this database: use another name"
            )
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
            found = [row[0] for row in await database.fetch(existing, name)]
            if found != [each.split()[0] for each in columns]:
                raise ProjectionError(
                    f"the table {name!r} exists with other columns ({', '.join(found)}), and was "
                    f"not changed: drop it, or use another name"
                )
            await database.execute(f'DELETE FROM "{name}"')

    async def prepare(self, update: Update, reader: EntityReader) -> tuple[list[_Entity], Marks]:
        """Return the handler's page. Converting it in the transaction would hold up SQLite."""
        page, changes = update.page, {each.entity_id: each for each in update.page.maps}
        entities = [_Entity(*each, is_whole=True) for each in page.erasures]
        entities += [_Entity(*identify(each)[:2], error=str(each.error)) for each in update.errors]
        for entity_id, seq, event in page:
            try:
                entity = _Entity(entity_id, seq, _json(reader.state_form.json(event.state)))
                if entity_id in changes:
                    await _add_entries(entity, changes[entity_id], reader)
            except (MessageError, ValueError, RecursionError) as error:
                entity = _Entity(entity_id, seq, error=describe(error))
            entities.append(entity)
        return entities, update.marks

    async def __call__(self, page: tuple[list[_Entity], Marks], database: Any) -> None:
        """Write a prepared page."""
        entities, marks = page
        await self._write_or_halve([each for each in entities if not each.error], database)
        for each in entities:
            if each.error:
                marks[each.id.encode()] = None
                self.report(self.name, each.id, each.error)
                await _refusal(database, self._write_errors, [each])

    async def _write_or_halve(self, entities: list[_Entity], database: Any) -> None:
        if not entities or not (why := await _refusal(database, self._write, entities)):
            return
        if len(entities) == 1 and not entities[0].state:  # nothing would try that again
            raise ProjectionError(f"cannot delete the rows of {entities[0].id!r}: {why}")
        if len(entities) == 1:
            entities[0].error = f"the database has refused it: {why}"
        else:
            await self._write_or_halve(entities[: len(entities) // 2], database)
            await self._write_or_halve(entities[len(entities) // 2 :], database)

    async def _write(self, entities: list[_Entity], database: Any) -> None:
        states, entries = f'"{self.name}"', f'"{self.name}_map"'
        statements: dict[str, Sequence[Sequence[object]]] = {
            f"DELETE FROM {entries} WHERE id = $1": [[_text(e.id)] for e in entities if e.is_whole],
            f"DELETE FROM {states} WHERE id = $1": [[_text(e.id)] for e in entities if not e.state],
            f"DELETE FROM {entries} WHERE id = $1 AND key = $2": [
                row for each in entities for row in each.deleted
            ],
            f"INSERT INTO {states} (id, seq, state) VALUES ($1, $2, $3) ON CONFLICT (id) "
            "DO UPDATE SET seq = $2, state = $3, error = NULL": [
                (_text(each.id), each.seq, each.state) for each in entities if each.state
            ],
            f"INSERT INTO {entries} (id, key, value) VALUES ($1, $2, $3) ON CONFLICT (id, key) "
            "DO UPDATE SET value = $3": [row for each in entities for row in each.entries],
        }
        for statement, rows in statements.items():
            for start in range(0, len(rows), PAGE_EVENTS):
                await database.executemany(statement, rows[start : start + PAGE_EVENTS])

    async def _write_errors(self, entities: list[_Entity], database: Any) -> None:
        await database.executemany(
            f'INSERT INTO "{self.name}" (id, error) VALUES ($1, $2) '
            "ON CONFLICT (id) DO UPDATE SET error = $2",
            [
                (_text(e.id), e.error[:ERROR_MAX].encode("unicode_escape").decode())
                for e in entities
            ],
        )


async def _add_entries(entity: _Entity, change: MapChange, reader: EntityReader) -> None:
    entity.is_whole = change.is_whole
    if (form := reader.map_form) is None:
        return
    entity_id = _text(entity.id)
    entity.deleted = [(entity_id, _key(key)) for key in change.deleted]
    for count, (key, value) in enumerate(change.entries.items(), 1):
        entity.entries.append((entity_id, _key(key), _json(form.values.json(value))))
        if not count % PAGE_EVENTS:
            await asyncio.sleep(0)


async def _refusal(
    database: Any, write: Callable[[list[_Entity], Any], Awaitable[None]], entities: list[_Entity]
) -> str:
    """Undo a write whose data the database refuses, and return why. Other errors fail the page."""
    why = ""
    await database.execute("SAVEPOINT tenure_rows")
    try:
        await write(entities, database)
    except Exception as error:
        is_refused = str(getattr(error, "sqlstate", "")).startswith(_REFUSALS)
        if not (is_refused or isinstance(error, sqlite3.IntegrityError | sqlite3.DataError)):
            raise
        why = describe(error)
        await database.execute("ROLLBACK TO tenure_rows")
    await database.execute("RELEASE tenure_rows")
    return why
