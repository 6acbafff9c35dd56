"""A role with the privileges that the manual grants, and an entity type to use it with."""

import pytest

from lease import postgresql_tables as lease_tables
from node import Entity, command
from node.journal import postgresql_tables as journal_tables
from tests.docs.pages import block
from tests.support.servers.postgresql import PASSWORD


@pytest.fixture
def role_url(server, schema, sql):
    """The URL of a role that has the schema's name, and no privilege."""
    sql(f"CREATE SCHEMA {schema}; CREATE ROLE {schema} LOGIN PASSWORD :'it'", it=PASSWORD)
    return server.url(f"schema={schema}", user=schema)


@pytest.fixture
def granted(role_url, schema, sql):
    """The owner has created the tables, and made the documented grants."""
    for tables in (lease_tables, journal_tables):
        sql(tables.SCHEMA.script(schema))
    grants = block("docs/postgresql.md", "postgresql-grant")
    sql(grants.replace("journal", schema).replace("member", schema))


class Visits(Entity[int], name="checked-visits"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state
