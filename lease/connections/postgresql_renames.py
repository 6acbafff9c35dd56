"""Recognise a schema that was renamed, whose procedures still act on the tables of its former name.

Every release has written the schema's quoted name into each procedure, where a rename leaves it.
The query reads only the system catalog, so it needs no privilege on any schema.
"""

RENAMED = "was renamed from"
"""Part of the reason of every refusal, by which a store tells it from an outage."""

FORMER_NAME = """
SELECT min(named) FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace,
    substring(p.prosrc, '"([^"]+)"[.]tenure_formats') named
WHERE n.nspname = $1::text AND p.proname = ANY ($2::text[]) AND named <> $1::text
"""
"""Takes a schema and the procedures that a store calls. An unused one may be left over safely."""


class RenamedSchemaError(Exception):
    """Ends a login. Its text is the reason."""

    def __init__(self, schema: str, former: str) -> None:
        super().__init__(
            f"the schema {schema!r} {RENAMED} {former!r}, and its procedures still read and change "
            f"the tables in {former!r}: define the procedures again for {schema!r}, with the "
            "script in docs/journal-stores.md#a-renamed-schema"
        )
