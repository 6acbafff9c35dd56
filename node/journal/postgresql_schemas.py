"""Notice a URL whose schema was renamed, or is probably not the one that was meant.

The queries read only the system catalog, so they need no privilege on any schema. They find nothing
if they fail, because a store that works must not depend on them.
"""

from __future__ import annotations

from typing import Any

from lease.connections.postgresql_client import PostgresqlClient
from node.journal.errors import JournalError
from node.journal.store import REQUEST_TIMEOUT_S

# Every release has written the schema's quoted name into each procedure, where a rename leaves it.
# `parse_dsn` admits no character in that name that would need escaping here.
_FORMER_NAME = """
SELECT min(named) FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace,
    substring(p.prosrc, '"([^"]+)"[.]tenure_formats') named
WHERE n.nspname = '{schema}' AND p.proname ~ '^tenure_{component}_.+_v[0-9]+$'
    AND named <> '{schema}'
"""
_OTHER_JOURNALS = """
SELECT array_agg(n.nspname::text ORDER BY n.nspname)
FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
WHERE c.relname = 'tenure_journal_meta' AND c.relkind = 'r' AND n.nspname <> '{schema}'
"""
_SHOWN_SCHEMAS = 3


async def why_renamed(client: PostgresqlClient, schema: str, component: str) -> str:
    """Return the cause and remedy if a component's procedures name another schema.

    Those of other components do not count: an unused one may be left over in a healthy schema.
    """
    former = await _ask(client, _FORMER_NAME.format(schema=schema, component=component))
    if former is None:
        return ""
    return (
        f"the schema {schema!r} was renamed from {former!r}, and its procedures still read and "
        f"change the tables in {former!r}: define the procedures again for {schema!r}, with the "
        "script in docs/journal-stores.md#a-renamed-schema"
    )


async def why_misplaced(client: PostgresqlClient, schema: str) -> str:
    """Return a warning about an empty schema, if another schema of its database has a journal."""
    others = await _ask(client, _OTHER_JOURNALS.format(schema=schema))
    if others is None:
        return ""
    names = ", ".join(map(repr, others[:_SHOWN_SCHEMAS]))
    if len(others) > _SHOWN_SCHEMAS:
        names += f" and {len(others) - _SHOWN_SCHEMAS} more"
    return (
        f"the cluster starts empty in the schema {schema!r}, although this database has a journal "
        f"in another schema ({names}): unless this is a new cluster, correct the URL's schema="
    )


async def _ask(client: PostgresqlClient, query: str) -> Any:
    try:
        found = await client.ask_primary(f"({query})", timeout_s=REQUEST_TIMEOUT_S)
    except (JournalError, ConnectionError):  # the errors of a journal's client, and of a check's
        return None
    return None if found is None else found[0]
