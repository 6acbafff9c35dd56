"""Remembered entities in PostgreSQL: one row per entity, updated under a lock per shard.

Type names and ids are stored as bytes, because a text column cannot hold NUL or lone surrogates.
"""

from collections.abc import Iterable

from lease.connections.postgresql_client import PostgresqlClient
from lease.connections.postgresql_dsn import parse_dsn
from lease.connections.postgresql_schema import Procedure, Schema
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

REQUEST_TIMEOUT_S = 30.0
"""Includes the wait for earlier requests, and allows for a shard of `IDS_MAX` ids."""

_TABLES = """
CREATE TABLE IF NOT EXISTS {schema}.tenure_entities (
    type_name bytea,
    shard integer,
    entity_id bytea,
    PRIMARY KEY (type_name, shard, entity_id)
);"""

# Every reply starts with the table's file number, which DROP and TRUNCATE change.
_FILE = "pg_relation_filenode('{schema}.tenure_entities')"

_LOAD = f"""
    SELECT json_build_array({_FILE}, coalesce(json_agg(encode(entity_id, 'hex')), '[]')) INTO reply
    FROM {{schema}}.tenure_entities WHERE type_name = of_type AND shard = of_shard;"""

_UPDATE = f"""
    PERFORM pg_advisory_xact_lock(
        hashtextextended('{{schema}}.tenure_entities/' || encode(of_type, 'hex'), of_shard));
    DELETE FROM {{schema}}.tenure_entities WHERE type_name = of_type AND shard = of_shard
        AND entity_id = ANY (ARRAY(SELECT decode(id, 'hex') FROM unnest(removed) AS id));
    INSERT INTO {{schema}}.tenure_entities (type_name, shard, entity_id)
        SELECT of_type, of_shard, decode(id, 'hex') FROM unnest(added) AS id
        ON CONFLICT DO NOTHING;
    IF FOUND AND ids_max < (
        SELECT count(*) FROM {{schema}}.tenure_entities
        WHERE type_name = of_type AND shard = of_shard
    ) THEN
        reply := json_build_array({_FILE}, false);
        ROLLBACK;
        RETURN;
    END IF;
    -- A repeated update may change no row. This lock writes WAL, so the commit still waits until
    -- the first attempt has reached the synchronous standbys.
    PERFORM FROM {{schema}}.tenure_formats WHERE component = 'entities' FOR KEY SHARE;
    reply := json_build_array({_FILE}, true);"""

SCHEMA = Schema(
    component="entities",
    version=1,
    tables=_TABLES,
    procedures={
        "load": Procedure("of_type bytea, of_shard integer", _LOAD),
        "update": Procedure(
            "of_type bytea, of_shard integer, added text[], removed text[], ids_max integer",
            _UPDATE,
        ),
    },
)


class PostgresqlEntityStore(EntityStore):
    """Entity ids in the database that the connection URI `url` names. Connects on first use.

    Raises ValueError if the URI is invalid or asyncpg is not installed.
    """

    def __init__(self, url: str) -> None:
        dsn = parse_dsn(url)
        self._identity = dsn.identity
        self._client = PostgresqlClient(dsn, SCHEMA, self._unavailable)
        self._file: str | None = None
        self._losses = 0

    @property
    def identity(self) -> str:
        """The servers, database and schema in a canonical form, without credentials."""
        return self._identity

    async def load(self, type_name: str, shard: int) -> frozenset[str]:
        check_shard(type_name, shard)
        file, ids = await self._client.call(
            "load", raw_of(type_name), shard, timeout_s=REQUEST_TIMEOUT_S
        )
        self._note_file(file)
        try:
            return frozenset(text_of(bytes.fromhex(each)) for each in ids)
        except ValueError as error:
            raise self._unavailable(
                f"shard {shard} of {type_name!r} has an id that is not UTF-8: delete that row "
                "from tenure_entities"
            ) from error

    async def update(
        self, type_name: str, shard: int, *, add: Iterable[str] = (), remove: Iterable[str] = ()
    ) -> None:
        added, removed = (
            [raw_of(each).hex() for each in ids]
            for ids in checked_update(type_name, shard, add, remove)
        )
        file, fits = await self._client.call(
            "update", raw_of(type_name), shard, added, removed, IDS_MAX, timeout_s=REQUEST_TIMEOUT_S
        )
        self._note_file(file)
        if not fits:
            raise full(type_name, shard, self._identity)

    async def losses(self) -> int:
        """See `EntityStore`. Counts how often the table was dropped, truncated or rewritten."""
        file, _ = await self._client.call("load", b"", 0, timeout_s=REQUEST_TIMEOUT_S)
        self._note_file(file)
        return self._losses

    async def close(self) -> None:
        await self._client.close()

    def _note_file(self, file: str) -> None:
        self._losses += self._file not in (None, file)
        self._file = file

    def _unavailable(self, reason: str) -> EntityStoreUnavailableError:
        return EntityStoreUnavailableError(f"the entity store {self._identity} failed: {reason}")
