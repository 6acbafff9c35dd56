"""Build the SQL that creates a component's tables and procedures in PostgreSQL.

Every request is one CALL of a procedure that commits before it replies. A transaction driven by
the client would keep its locks while that client is paused. This also holds for a single statement,
whose commit waits for the client's Sync message. A `Read` locks no row, and does not commit.
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass

_SETUP_LOCK = 0x74656E757265  # "tenure" in ASCII

_CHECK_FORMAT = """
    SELECT f.version INTO found_format FROM {schema}.tenure_formats f
        WHERE f.component = '{component}';
    IF NOT FOUND THEN
        RAISE undefined_table USING MESSAGE = 'tenure_formats has no row for {component}';
    ELSIF found_format <> {version} THEN
        RAISE 'the {component} tables have format %, and this release supports format {version}: '
            'upgrade tenure or use another schema', found_format;
    END IF;"""

# Settings are local to the transaction, because a pooler shares sessions between clients.
_PROCEDURE = """
CREATE OR REPLACE PROCEDURE {{schema}}.tenure_{{component}}_{name}_v{{version}}(
    {parameters}, INOUT reply {reply}
) LANGUAGE plpgsql AS $$
DECLARE
    found_format integer;
BEGIN
    -- The isolation level can only be set at the start of a transaction.
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    IF current_setting('transaction_read_only')::boolean THEN
        RAISE read_only_sql_transaction USING MESSAGE = 'the server is a standby or read-only';
    END IF;
    IF current_setting('synchronous_commit') IN ('off', 'local') THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    SET LOCAL lock_timeout = '1s';
    -- A commit that did not reach a synchronous standby is reported only as a warning.
    SET LOCAL client_min_messages = warning;{check_format}
{body}
    COMMIT;
END $$;"""

_READ = """
CREATE OR REPLACE PROCEDURE {{schema}}.tenure_{{component}}_{name}_v{{version}}(
    {parameters}, INOUT reply {reply}
) LANGUAGE plpgsql SET lock_timeout = '1s' {settings} AS $$
BEGIN
    SELECT ({body}) INTO reply FROM {{schema}}.tenure_formats f
    WHERE f.component = '{{component}}' AND f.version = {{version}}
        AND NOT current_setting('transaction_read_only')::boolean;
END $$;"""

_SETUP = """BEGIN ISOLATION LEVEL READ COMMITTED;
SET LOCAL client_min_messages = warning;
SET LOCAL lock_timeout = '3s';
-- Concurrent CREATE ... IF NOT EXISTS statements can fail, so they take turns.
SELECT pg_advisory_xact_lock({lock});
DO $$
DECLARE
    found_format integer;
BEGIN
    IF to_regnamespace('{{schema}}') IS NULL THEN
        CREATE SCHEMA IF NOT EXISTS {{schema}};
    END IF;
    CREATE TABLE IF NOT EXISTS {{schema}}.tenure_formats (
        component text PRIMARY KEY,
        version integer NOT NULL
    );
    INSERT INTO {{schema}}.tenure_formats VALUES ('{{component}}', {{version}})
        ON CONFLICT DO NOTHING;{check_format}
END $$;
{tables}
{procedures}{grants}
COMMIT;
"""


@dataclass(frozen=True, slots=True)
class Procedure:
    """PL/pgSQL that runs in one durable READ COMMITTED transaction and may set `reply`.

    Use scalar types and `text[]` as parameters. For other arrays asyncpg inspects the catalog and
    changes a session setting, which is unsafe behind a pooler.
    """

    parameters: str
    body: str
    reply: str = "json"  # or "bytea", which the client returns undecoded

    def _definition(self, name: str) -> str:
        return _PROCEDURE.format(name=name, check_format=_CHECK_FORMAT, **asdict(self))


@dataclass(frozen=True, slots=True)
class Read(Procedure):
    """A single query as `body`, which is right at any isolation level and so needs no preamble.

    Where a `Procedure` would raise, on a standby or for another format, the reply is NULL.
    """

    settings: str = ""  # SET clauses

    def _definition(self, name: str) -> str:
        return _READ.format(name=name, **asdict(self))


@dataclass(frozen=True, slots=True, kw_only=True)
class Schema:
    """The tables and procedures of one component. `{schema}` in their SQL is the schema name.

    Existing procedures are not replaced on upgrade. A changed procedure needs a new name, and an
    incompatible table needs a new `version`, which stops older clients at their next request.
    """

    component: str
    version: int
    tables: str
    procedures: Mapping[str, Procedure]
    grants: str = ""
    """SQL that runs last, when the procedures exist."""

    def script(self, schema: str = "public") -> str:
        """Return an idempotent script that creates everything in one transaction."""
        procedures = "\n".join(each._definition(name) for name, each in self.procedures.items())
        script = _SETUP.format(
            lock=_SETUP_LOCK,
            check_format=_CHECK_FORMAT,
            tables=self.tables,
            procedures=procedures,
            grants=self.grants,
        )
        return script.format(schema=f'"{schema}"', component=self.component, version=self.version)

    def trial(self, schema: str) -> str:
        """Return a script that fails where `script` would, and changes nothing."""
        return self.script(schema).removesuffix("COMMIT;\n") + "ROLLBACK;\n"

    def procedure_name(self, procedure: str) -> str:
        """Return the name that a procedure has on the server."""
        return f"tenure_{self.component}_{procedure}_v{self.version}"

    def call(self, schema: str, procedure: str, argument_count: int) -> str:
        """Return the statement that calls `procedure`, with a placeholder for each argument."""
        name = f'"{schema}".{self.procedure_name(procedure)}'
        placeholders = "".join(f"${number + 1}, " for number in range(argument_count))
        return f"CALL {name}({placeholders}NULL)"
