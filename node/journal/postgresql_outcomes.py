"""The indexes and the procedure with which the PostgreSQL journal lists the outcomes of jobs."""

from node.journal.outcomes import ANSWER_BYTES, DIGEST_BYTES, OUTCOME_PREFIX
from node.journal.postgresql_procedures import T, is_not_erasing, procedure
from node.journal.postgresql_rows import sql_rows, sql_table
from node.journal.rows import HELD_US

LOCKED_BYTES_MAX = 64 << 20
"""Building an index stops all commits, so the receipts of a larger table are left to its owner."""


def _is_outcome(length: str) -> str:
    return (
        f"substr(key, 1, 2) = decode('{OUTCOME_PREFIX.hex()}', 'hex') "
        f"AND {length}(digest) = {DIGEST_BYTES} AND at_us < {HELD_US}"
    )


# The conditions are equal, but the planner cannot tell. So each query can use only its own index,
# whatever the statistics say.
_OF_TYPE, _OF_STREAM = _is_outcome("length"), _is_outcome("octet_length")
INDEXES = {
    "outcomes": f"(digest, at_us, stream, key) WHERE {_OF_TYPE}",
    "outcomes_of": f"(stream, digest, at_us, key) WHERE {_OF_STREAM}",
}
_IS_SMALL = f"pg_relation_size('{T}_receipts') <= {LOCKED_BYTES_MAX}"
_CREATE = "".join(
    f"""
    IF to_regclass('{T}_{name}') IS NULL AND {_IS_SMALL} THEN
        CREATE INDEX tenure_journal_{name} ON {T}_receipts {columns};
    END IF;"""
    for name, columns in INDEXES.items()
)

CREATE_INDEXES = f"""
DO $$ BEGIN
    -- Commits queue behind the request for the lock, and give up after a second.
    SET LOCAL lock_timeout = '500ms';{_CREATE}
EXCEPTION WHEN lock_not_available OR insufficient_privilege THEN
    NULL;
END $$;"""
"""It ends the setup script, so that the lock is held as briefly as possible."""


def _newest(condition: str) -> str:
    order = "ORDER BY at_us DESC, stream DESC, key DESC LIMIT most"
    return f"""
            SELECT {sql_rows("at_us stream *key now_us-at_us *digest *answer *entity_id erased ok")}
            INTO reply FROM (
                SELECT r.* FROM {sql_table("digests", "*wanted")} w, LATERAL (
                    SELECT at_us, stream, key, digest, substr(answer, 1, {ANSWER_BYTES}) AS answer
                    FROM {T}_receipts WHERE digest = wanted AND {condition}
                    {order}) r
                {order}) n,
            LATERAL (
                SELECT entity_id, erased, (type = type_id AND {is_not_erasing("n.stream")})::int ok
                FROM {T}_streams WHERE id = n.stream LIMIT 1) s;"""


_IN_TYPE = f"{_OF_TYPE} AND (at_us, stream, key) < (before_us, before_stream, before_key)"
_IN_STREAM = f"{_OF_STREAM} AND stream = its AND (at_us, key) < (before_us, before_key)"
_NAMES = ", ".join(f"to_regclass('{T}_{name}')" for name in INDEXES)

# Without the indexes, a large table would keep reminders from their connection. The reply is then
# one empty row. With an incremental sort, the planner might walk through all receipts by time.
_OUTCOMES = f"""
        SET LOCAL enable_incremental_sort = off;
        IF NOT {_IS_SMALL} AND {len(INDEXES)} > (
            SELECT count(*) FROM pg_index WHERE indisvalid AND indexrelid IN ({_NAMES}))
        THEN
            reply := decode('90', 'hex');
        ELSIF only_id IS NULL THEN{_newest(_IN_TYPE)}
        ELSE
            SELECT id INTO its FROM {T}_streams WHERE type = type_id AND entity_id = only_id;\
{_newest(_IN_STREAM)}
        END IF;"""

PROCEDURES = {
    "outcomes": procedure(
        _OUTCOMES,
        scalars="type_id bigint, only_id bytea, before_us bigint, before_stream bigint, "
        "before_key bytea, most bigint",
        tables="digests",
        declare="its bigint;",
    )
}
