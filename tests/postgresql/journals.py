"""Install a release's journal, register its members, and limit its deletions."""

import pytest

from tests.compat import record_journal
from tests.compat.record import FOLDERS
from tests.support.servers.postgresql import PASSWORD


@pytest.fixture
def install(server, schema):
    """Load the journal that a release has recorded."""

    def install_release(version):
        dump = (FOLDERS[version] / "postgresql.sql").read_text()
        server.ask("\\connect app\n" + dump.replace(record_journal.SCHEMA, schema))

    return install_release


def add_member(sql, server, schema):
    """Create a role, named as the schema, that owns nothing. Returns its URL."""
    sql(
        f"""CREATE ROLE {schema} LOGIN PASSWORD :'password';
        GRANT USAGE ON SCHEMA {schema} TO {schema};
        GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA {schema} TO {schema}""",
        password=PASSWORD,
    )
    return server.url(f"schema={schema}", user=schema)


# Stands in for a statement timeout: deleting more rows at once than `most` fails.
LIMIT_DELETIONS = """
CREATE TABLE most AS SELECT {most} AS count;
GRANT SELECT ON most TO PUBLIC;
CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$ BEGIN
    IF (SELECT count(*) FROM gone) > (SELECT count FROM most) OR {also} THEN
        RAISE query_canceled;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER refuse AFTER DELETE ON tenure_journal_{table} REFERENCING OLD TABLE AS gone
    EXECUTE FUNCTION refuse()"""
