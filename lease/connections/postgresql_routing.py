"""Keep a query on the primary behind a proxy that sends reads to a standby.

pgpool-II takes a `CALL`, a text of several statements and a query with `FOR UPDATE` for writes.
Every other `SELECT` needs `on_primary`, also inside a transaction. The comment `NO LOAD BALANCE`
would not suffice, because `allow_sql_comments` disables it.

Without a table, `FOR UPDATE` locks nothing, and is allowed in a read-only transaction.
"""

PRIMARY_CLAUSE = "WITH tenure_primary AS (SELECT 1 FOR UPDATE)"


def on_primary(query: str) -> str:
    """Make a `SELECT` look like a write. The server never evaluates the added clause."""
    query = query.lstrip()
    if query.startswith("WITH "):
        return f"{PRIMARY_CLAUSE}, {query.removeprefix('WITH ')}"
    return f"{PRIMARY_CLAUSE} {query}"
