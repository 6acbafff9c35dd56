"""One server and one PgBouncer per test process, and a new schema for each test."""

from __future__ import annotations

import functools
import os
import re
import secrets

import pytest
import pytest_asyncio

from lease import from_url
from lease.connections import postgresql_schema
from node.journal.postgresql import PostgresJournal
from node.journal.postgresql_tables import SCHEMA
from tests.support.servers.pgbouncer import PgBouncer
from tests.support.servers.postgresql import Postgresql
from tests.support.waiting import PATIENCE_S


@pytest.fixture(autouse=True)
def _environment(request, monkeypatch):
    """Ignore the user's settings, and give a healthy server on a busy machine time to reply."""
    for name in [name for name in os.environ if name.startswith("PG")]:
        monkeypatch.delenv(name)
    if request.node.get_closest_marker("postgresql"):
        monkeypatch.setenv("PGCONNECT_TIMEOUT", f"{PATIENCE_S:.0f}")
        for limit in (
            "postgresql.POLL_TIMEOUT_S",
            "postgresql.REQUEST_TIMEOUT_S",
            "connections.postgresql_batch.REQUEST_TIMEOUT_S",
            "connections.postgresql_client.CLOSE_TIMEOUT_S",
            "connections.postgresql_client.HEAD_START_MAX_S",
        ):
            monkeypatch.setattr(f"lease.{limit}", PATIENCE_S)
        # Clients take turns to create the tables, and readers to number events. A server process
        # that is stalled during its turn must not fail the others.
        for name in ("_SETUP", "_PROCEDURE"):
            template = getattr(postgresql_schema, name)
            patient = re.sub(r"(?<=lock_timeout = ')\d+", f"{PATIENCE_S:.0f}", template)
            monkeypatch.setattr(postgresql_schema, name, patient)


@pytest.fixture(scope="session")
def server():
    with Postgresql(tcp=True) as started:
        yield started


@pytest.fixture(scope="session")
def pooler(server):
    with PgBouncer(server) as started:
        yield started


@pytest.fixture
def schema():
    return f"test_{secrets.token_hex(4)}"


@pytest.fixture
def url(server, schema):
    return server.url(f"schema={schema}")


@pytest.fixture
def pooled_url(server, pooler, schema):
    return server.url(f"schema={schema}", port=pooler.port)


@pytest.fixture
def sql(server, schema):
    """Run SQL as the superuser in the test's schema."""
    return lambda text, **variables: server.ask(
        f"\\connect app\nSET search_path = {schema};\n{text}", **variables
    )


@pytest.fixture
def other_journal(schema, sql):
    """Another schema has a journal, whichever tests have used the database before."""
    sql(SCHEMA.script(f"{schema}_other"))


@pytest.fixture
def new_database(server, schema):
    """Create a database without other tests' journals, and return its URL for the test's schema."""
    created = []

    def create(suffix=""):
        server.ask(f"CREATE DATABASE {schema}{suffix} OWNER app")
        created.append(schema + suffix)
        return server.url(f"schema={schema}").replace("/app?", f"/{schema}{suffix}?")

    yield create
    for name in created:
        server.ask(f"DROP DATABASE {name} WITH (FORCE)")


@pytest_asyncio.fixture
async def open_store():
    """Open stores that are closed when the test ends."""
    stores = []

    def open_one(url, factory=from_url):
        stores.append(factory(url))
        return stores[-1]

    yield open_one
    for store in stores:
        await store.close()


@pytest.fixture
def connect(url, open_store):
    """Open connections to the test's journal."""
    return lambda to=url, **options: open_store(to, functools.partial(PostgresJournal, **options))
