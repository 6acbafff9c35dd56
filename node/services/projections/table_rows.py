"""The SQL that writes the rows of a table, and finds out which entities the database refuses."""

import functools
import math
import sqlite3
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from lease.connections.postgresql_routing import on_primary
from node.actors.supervision import describe
from node.journal.store import PAGE_EVENTS
from node.services.projections.errors import ProjectionError
from node.services.projections.foreign_keys import ForeignKey
from node.services.projections.marks import IDS_TOGETHER
from node.services.projections.sqlite import SqliteConnection

ERROR_MAX = 1000
ESCAPE = "\uffff"  # not a character, so ordinary text stays as it is
_PARTS = 10  # halves would need twice as many attempts if most entities are refused
_REFUSALS = ("22", "23", "54")  # the SQLSTATE classes of data, constraints and program limits
_CONFLICTS = ("23505", "23P01")  # with another row, in a unique index or an exclusion constraint

Statements = dict[str, Sequence[Sequence[object]]]


def escaped(text: str) -> str:
    """PostgreSQL stores no NUL, and SQLite's functions stop at one. No two results are equal."""
    return text.replace(ESCAPE, 2 * ESCAPE).replace("\0", ESCAPE + "0")


@dataclass(slots=True, eq=False, repr=False)
class Rows:
    """What a page writes for one entity. With neither `state` nor `error`, it was erased."""

    id: str
    seq: int
    state: str = ""
    error: str = ""
    is_whole: bool = False
    entries: list[tuple[str, str, str]] = field(default_factory=list)
    deleted: list[tuple[str, str]] = field(default_factory=list)


class _Why(NamedTuple):
    text: str
    is_conflict: bool


async def count_rows(table: str, database: Any, ids: Sequence[str]) -> list[int]:
    """Return each entity's number of map entries, or -1 if its state is missing."""
    found: dict[str, int] = {}
    texts = [*map(escaped, ids)]
    for start in range(0, len(texts), IDS_TOGETHER):
        part = texts[start : start + IDS_TOGETHER]
        query = on_primary(
            f'SELECT id, (SELECT count(*) FROM "{table}_map" m WHERE m.id = s.id) '
            f'FROM "{table}" s WHERE state IS NOT NULL '
            f"AND id IN ({', '.join(f'${at + 1}' for at in range(len(part)))})"
        )
        found |= {row[0]: row[1] for row in await database.fetch(query, *part)}
    return [found.get(each, -1) for each in texts]


class RowWriter:
    """The tables `name` and `name_map`, during one transaction of `database`.

    While one of `keys` refers to a row, it is deleted only if its entity or its entry is gone.
    """

    def __init__(self, name: str, database: Any, keys: list[ForeignKey]) -> None:
        self._states = f'"{name}"'
        self._entries = f'"{name}_map"'
        self._database = database
        self._keys = keys

    async def write(self, entities: list[Rows], outdated: list[Rows]) -> list[Rows]:
        """Write the entities, and give each that the database refuses an `error`.

        `outdated` were refused earlier. Returns those of them whose rows had to give way.
        """
        if not isinstance(self._database, SqliteConnection):
            # A refusal at the commit would fail the whole page.
            await self._database.execute("SET CONSTRAINTS ALL IMMEDIATE")
        refused = await self._find_refused(self._write, entities)
        for each, why in refused.items():
            if not each.state:  # nothing would try that again
                raise ProjectionError(f"cannot delete the rows of {each.id!r}: {why.text}")
        rivals = [*refused, *outdated]
        winners = await self._rehearse([e for e, why in refused.items() if why.is_conflict], rivals)
        removed: list[Rows] = []
        # The others keep their previous rows, unless a winner needs a value in those.
        for cleared in (winners, rivals) if winners else ():
            if not await self._refusal(functools.partial(self._replace, cleared, winners)):
                refused = {each: refused[each] for each in refused.keys() - winners}
                removed = outdated if cleared is rivals else []
                break
        for each, why in refused.items():
            each.error = f"the database has refused it: {why.text}"
        return removed

    async def write_errors(self, entities: list[Rows]) -> None:
        """Store each entity's `error`, unless the database refuses a row without a state."""
        await self._find_refused(self._write_errors, entities)

    async def _find_refused(
        self, write: Callable[[list[Rows]], Awaitable[None]], entities: list[Rows]
    ) -> dict[Rows, _Why]:
        """Write all that the database accepts, in smaller parts after each refusal."""
        if not entities or not (why := await self._refusal(lambda: write(entities))):
            return {}
        if len(entities) == 1:
            return {entities[0]: why}
        refused: dict[Rows, _Why] = {}
        size = math.ceil(len(entities) / _PARTS)
        for start in range(0, len(entities), size):
            refused |= await self._find_refused(write, entities[start : start + size])
        return refused

    async def _rehearse(self, entities: list[Rows], rivals: list[Rows]) -> list[Rows]:
        """Return the entities that conflict only with the previous rows of `rivals`.

        No order of writes can exchange two values, so those rows have to go first.
        """
        if not entities:
            return []
        await self._database.execute("SAVEPOINT tenure_rehearsal")
        is_blocked = await self._refusal(lambda: self._clear(rivals))
        losers = set(entities if is_blocked else await self._find_refused(self._write, entities))
        await self._database.execute("ROLLBACK TO tenure_rehearsal")
        await self._database.execute("RELEASE tenure_rehearsal")
        return [each for each in entities if each not in losers]

    async def _replace(self, cleared: list[Rows], entities: list[Rows]) -> None:
        await self._clear(cleared)
        await self._write(entities)

    async def _write(self, entities: list[Rows]) -> None:
        states, entries = self._states, self._entries
        statements: Statements = {
            **self._removals([each for each in entities if each.is_whole]),
            f"DELETE FROM {states} WHERE id = $1": _ids([e for e in entities if not e.state]),
            f"DELETE FROM {entries} WHERE id = $1 AND key = $2": [
                row for each in entities for row in each.deleted
            ],
            f"INSERT INTO {states} (id, seq, state) VALUES ($1, $2, $3) ON CONFLICT (id) "
            "DO UPDATE SET seq = $2, state = $3, error = NULL": [
                (escaped(each.id), each.seq, each.state) for each in entities if each.state
            ],
            f"INSERT INTO {entries} (id, key, value) VALUES ($1, $2, $3) ON CONFLICT (id, key) "
            "DO UPDATE SET value = $3": [row for each in entities for row in each.entries],
        }
        await self._run(statements)

    def _removals(self, entities: list[Rows]) -> Statements:
        """Delete what whole maps lack, if another table refers to entries.

        Otherwise delete all their entries, which can then exchange unique `NOT NULL` values.
        """
        delete = f"DELETE FROM {self._entries} WHERE id = $1"
        if not any(key.target == "map" and not key.is_internal for key in self._keys):
            return {delete: _ids(entities)}
        # The inner SELECT hides the array's size, because the planner would not hash a large one.
        return {
            f"{delete} AND key NOT IN (SELECT unnest((SELECT $2::text[])))": [
                (escaped(each.id), [row[1] for row in each.entries]) for each in entities
            ]
        }

    async def _write_errors(self, entities: list[Rows]) -> None:
        rows = [
            (escaped(each.id), each.error[:ERROR_MAX].encode("unicode_escape").decode())
            for each in entities
        ]
        # An upsert would check the constraints on a new row even if one exists.
        statements: Statements = {
            f"UPDATE {self._states} SET error = $2 WHERE id = $1": rows,
            f"INSERT INTO {self._states} (id, error) SELECT CAST($1 AS text), CAST($2 AS text) "
            f"WHERE NOT EXISTS (SELECT 1 FROM {self._states} WHERE id = $1)": rows,
        }
        await self._run(statements)

    async def _clear(self, entities: list[Rows]) -> None:
        """Take the values that the entities replace out of all indexes."""
        states, entries = f"DELETE FROM {self._states}", f"DELETE FROM {self._entries}"
        if self._keys:  # a deletion could cascade to the application's rows
            states = f"UPDATE {self._states} SET seq = NULL, state = NULL"
            entries = f"UPDATE {self._entries} SET value = NULL"
        statements: Statements = {
            f"{entries} WHERE id = $1": _ids([each for each in entities if each.is_whole]),
            f"{entries} WHERE id = $1 AND key = $2": [
                row[:2] for e in entities if not e.is_whole for row in (*e.deleted, *e.entries)
            ],
            f"{states} WHERE id = $1": _ids(entities),
        }
        await self._run(statements)

    async def _run(self, statements: Statements) -> None:
        for statement, rows in statements.items():
            for start in range(0, len(rows), PAGE_EVENTS):
                await self._database.executemany(statement, rows[start : start + PAGE_EVENTS])

    async def _refusal(self, write: Callable[[], Awaitable[None]]) -> _Why | None:
        """Undo a write whose data the database refuses, and return why. Other errors propagate."""
        why = None
        await self._database.execute("SAVEPOINT tenure_rows")
        try:
            await write()
        except Exception as error:
            if (why := _why_refused(error)) is None:
                raise
            await self._database.execute("ROLLBACK TO tenure_rows")
        await self._database.execute("RELEASE tenure_rows")
        return why


def _ids(entities: list[Rows]) -> list[list[str]]:
    return [[escaped(each.id)] for each in entities]


def _why_refused(error: Exception) -> _Why | None:
    """PostgreSQL's texts quote the row or a value, which must not reach a log. SQLite's do not."""
    if isinstance(error, sqlite3.IntegrityError | sqlite3.DataError):
        return _Why(describe(error), str(error).startswith("UNIQUE"))
    if not (code := str(getattr(error, "sqlstate", ""))).startswith(_REFUSALS):
        return None
    names = {each: getattr(error, f"{each}_name", None) for each in ("constraint", "column")}
    parts = [f"SQLSTATE {code}", *(f"{each} {name}" for each, name in names.items() if name)]
    return _Why(f"{type(error).__name__}: {', '.join(parts)}", code in _CONFLICTS)
