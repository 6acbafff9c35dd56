"""The foreign keys that refer to a type's two SQL tables on PostgreSQL.

While a key refers to a row, the row is deleted only if its entity or its entry is gone. A key that
could delete or change other rows in spite of that stops the table. Only the catalog is read, so
the privileges, types and indexes of the application's tables do not matter.
"""

from typing import Any, Literal, NamedTuple

from lease.connections.postgresql_routing import on_primary
from node.services.projections.errors import ProjectionError
from node.services.projections.sqlite import SqliteConnection

# The table of this name, with the partitions below it and the partitioned tables above it.
_RELATIONS = """array_remove(ARRAY[to_regclass({0})], NULL)
    || ARRAY(SELECT relid FROM pg_partition_tree(to_regclass({0})))
    || ARRAY(SELECT relid FROM pg_partition_ancestors(to_regclass({0})))"""
# Whether a key's table is one of a pair with tenure's columns. It may be in the schema of
# another journal, whose `tenure_projections` this role cannot read.
_IS_SQL_TABLE = """EXISTS (
    SELECT FROM pg_class own, regexp_replace(own.relname, '_map$', '') stem,
        unnest(ARRAY[own.relname::text, stem]) base
    WHERE own.oid = coalesce(pg_partition_root(conrelid), conrelid) AND 2 = (
        SELECT count(*) FROM (VALUES ('', 'id seq state error'), ('_map', 'id key value'))
            AS layout (suffix, names)
        JOIN pg_class part ON part.relnamespace = own.relnamespace
            AND part.relname = (base || suffix)::name
        WHERE names = (SELECT string_agg(attname, ' ' ORDER BY attnum) FROM pg_attribute
            WHERE attrelid = part.oid AND attnum > 0 AND NOT attisdropped
                AND attgenerated = '')))"""
# pg_constraint has no index on a key's target, but pg_depend has. A partition's copy of its
# parent's key has a `conparentid`.
_KEYS = on_primary(f"""
WITH tables AS MATERIALIZED (
    SELECT {_RELATIONS.format("$1")} AS states, {_RELATIONS.format("$2")} AS map)
SELECT format('%I of %s', conname, conrelid::regclass) AS name,
    CASE WHEN conrelid = ANY (states) THEN 'states'
        WHEN conrelid = ANY (map) THEN 'map'
        WHEN {_IS_SQL_TABLE} THEN 'other type'
        ELSE 'application' END AS source,
    CASE WHEN confrelid = ANY (map) THEN 'map' ELSE 'states' END AS target,
    confdeltype::text AS on_delete, confupdtype::text AS on_update, columns.*
FROM tables, pg_constraint, LATERAL (
    SELECT bool_or(own.attgenerated <> '') AS is_from_generated,
        bool_or(is_value) AS is_to_value,
        min(quote_ident(own.attname)) FILTER (WHERE is_value AND may_be_null) AS nullable_column
    FROM unnest(conkey, confkey) AS pair (own_number, target_number)
    JOIN pg_attribute own ON own.attrelid = conrelid AND own.attnum = own_number
    JOIN pg_attribute target ON target.attrelid = confrelid AND target.attnum = target_number,
    LATERAL (SELECT target.attgenerated <> '' OR target.attname NOT IN ('id', 'key') AS is_value,
        NOT (own.attnotnull OR target.attnotnull OR (
            SELECT bool_or(typnotnull) FROM pg_type WHERE oid IN (own.atttypid, target.atttypid)
        )) AS may_be_null) facts) columns
WHERE oid = ANY (ARRAY(
        SELECT objid FROM pg_depend
        WHERE refclassid = 'pg_class'::regclass AND refobjid = ANY (states || map)))
    AND confrelid = ANY (states || map) AND conparentid = 0
ORDER BY 1
""")
_CASCADE, _SET_NULL, _SET_DEFAULT = "c", "n", "d"  # the actions, as pg_constraint has them


class ForeignKey(NamedTuple):
    """A key to one of the two tables. Their *values* are the columns outside the primary key."""

    name: str  # with its table, and quoted where SQL needs that
    source: Literal["states", "map", "other type", "application"]
    target: Literal["states", "map"]
    on_delete: str
    on_update: str
    is_from_generated: bool
    is_to_value: bool
    nullable_column: str | None  # it refers to a value, and both may be NULL

    @property
    def is_internal(self) -> bool:
        """Whether its own rows are deleted before, or together with, those that they refer to."""
        return self.source in ("map", self.target)

    @property
    def danger(self) -> str:
        """How it could undo the rule, and the remedy. Empty for a safe key."""
        if self.on_delete == _CASCADE and self.is_from_generated and self.source != "application":
            # SQL tables lag, so the entity may have changed its reference long ago.
            return "could delete rows whose entities still exist: remove its ON DELETE CASCADE"
        # An exchange of unique values empties a row for a moment, which these actions pass on.
        loss = "could lose references when unique values are exchanged"
        if self.on_update in (_SET_NULL, _SET_DEFAULT) and self.is_to_value:
            return f"{loss}: remove its ON UPDATE action"
        if self.on_update == _CASCADE and self.nullable_column:
            return (
                f"{loss}: declare its column {self.nullable_column} NOT NULL, or remove its "
                "ON UPDATE CASCADE"
            )
        return ""


async def read_keys(table: str, database: Any) -> list[ForeignKey]:
    """Return the keys to `table` and its map. A missing table has none."""
    rows = await database.fetch(_KEYS, f'"{table}"', f'"{table}_map"')
    return [ForeignKey(**row) for row in rows]


def why_unsafe(table: str, keys: list[ForeignKey]) -> str:
    """Name each key that stops the table, with its remedy. Empty if there is none."""
    dangers = [f"the foreign key {key.name} {key.danger}" for key in keys if key.danger]
    return f"the table {table!r} is not written, because {'; '.join(dangers)}" if dangers else ""


async def lock_keys(table: str, database: Any) -> list[ForeignKey]:
    """Return the keys, to which none can be added before the transaction ends.

    Raises `ProjectionError` if one is unsafe.
    """
    if isinstance(database, SqliteConnection):  # a table's connection enforces no key
        return []
    await database.execute(f'LOCK "{table}", "{table}_map" IN ROW EXCLUSIVE MODE')
    keys = await read_keys(table, database)
    if why := why_unsafe(table, keys):
        raise ProjectionError(why)
    return keys
