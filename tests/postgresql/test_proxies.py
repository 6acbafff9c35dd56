"""The stores find the primary behind proxies that also lead to a standby."""

import asyncio
import contextlib
import re

import asyncpg
import pytest

from lease import LeaseUnavailableError
from lease.connections.postgresql_dsn import parse_dsn
from node import ActorSystem, Client
from node.cli.journal_copy import copy
from node.entity_stores.postgresql import PostgresqlEntityStore
from node.journal.conformance import DONE, claim, commit
from node.journal.errors import JournalRenamedError
from node.management.checklist.postgresql import session
from tests.node.journal.copies import fill, observed
from tests.postgresql.requests import acquire, eventually, until
from tests.scenarios.persistence.tenants import Tenant, with_table
from tests.support.checklist import check_store, shows
from tests.support.servers.pgbouncer import PgBouncer
from tests.support.servers.pgpool import Pgpool
from tests.support.servers.postgresql import Postgresql
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = [pytest.mark.postgresql, pytest.mark.core]
REFUSAL = "the server is a standby or read-only"


@pytest.fixture(scope="module")
def server():
    """Other tests expect the shared server to have no standby."""
    with Postgresql(tcp=True) as primary:
        yield primary


@pytest.fixture(scope="module")
def lagging(server):
    """A standby that replays nothing, and logs each statement of the role `app`."""
    server.ask("ALTER ROLE app SET log_statement = 'all'")
    with Postgresql(tcp=True, standby_of=server) as standby:
        standby.ask("SELECT pg_wal_replay_pause()")
        yield standby


@pytest.fixture
def proxy_settings():
    return {}


@pytest.fixture
def pgpool(server, lagging, proxy_settings):
    with Pgpool(server, lagging, **proxy_settings) as started:
        yield started


@pytest.fixture
async def url(server, lagging, pgpool, schema):
    """A URL of pgpool-II. The test fails if any query of it reaches the standby."""
    log = lagging.folder / "data/log"
    start = len(log.read_text())
    connection = await asyncpg.connect(server.url(port=pgpool.port))
    assert await connection.fetchval("SELECT pg_is_in_recovery()")
    await connection.close()
    assert "SELECT pg_is_in_recovery()" in log.read_text()[start:]
    start = len(log.read_text())
    yield server.url(f"schema={schema}", port=pgpool.port)
    assert re.findall(r".*(?:SELECT|CALL|FETCH|ERROR).*", log.read_text()[start:]) == []


async def test_members_clients_and_tables_use_only_the_primary(url, sql):
    for count in (1, 2):  # the second member reads the position and the marks of the first
        async with ActorSystem(port=0, store=url, cluster_name="tenure") as system:
            with_table(system)
            async with Client(store=url, connect_timeout_s=PATIENCE_S) as client:
                run = client.entities(Tenant)["a"].run.options(timeout_s=PATIENCE_S)
                await run(f"self.invoices['{count}'] = 'v'")
            await system.cluster.projections.get("table.tenants").caught_up(PATIENCE_S)
        assert sql("SELECT count(*) FROM tenants_map") == [str(count)]


async def test_remembered_entities_use_only_the_primary(url, open_store):
    store = open_store(url, PostgresqlEntityStore)
    await store.update("cart", 0, add=["a"])
    assert await store.load("cart", 0) == {"a"}


async def test_several_hosts_and_idle_connections_use_only_the_primary(
    url, open_store, monkeypatch
):
    monkeypatch.setattr("lease.connections.postgresql_client.IDLE_MAX_S", 0.0)
    store = open_store(f"{url}&host=127.0.0.1,localhost")
    assert await acquire(store) == await store.read("job")


@pytest.mark.parametrize("proxy_settings", [{"disable_load_balance_on_write": "transaction"}])
async def test_a_copy_uses_only_the_primary(url, tmp_path, monkeypatch):
    """This needs the default setting, because asyncpg prepares its own SELECT before a COPY."""
    monkeypatch.setattr("node.journal.copying.postgresql.POOLED_IDLE_S", 0.1)
    file = f"sqlite://{tmp_path}/journal.db"
    await fill(file)
    there = await copy(file, url)
    assert await observed(url) == await observed(file)
    back = await copy(url, f"sqlite://{tmp_path}/back.db")
    assert back["rows"]["events"] == there["rows"]["events"]


@pytest.mark.usefixtures("other_journal")
async def test_the_checklist_uses_only_the_primary(url, connect, open_store, capsys):
    for verb, status in (("create", "warning"), ("use", "ok")):
        rows = await asyncio.to_thread(check_store, capsys, url, "--members", 3)
        assert shows(rows["journal"], status, f"{verb} the tables"), rows
        assert shows(rows["lease-store"], "ok", f"{verb} the tables"), rows
        await connect().identity()
        await acquire(open_store(url), verb)


async def test_a_renamed_schema_is_found_on_the_primary(url, schema, sql, connect):
    await connect(url.replace(schema, f"{schema}_old")).identity()
    sql(f"ALTER SCHEMA {schema}_old RENAME TO {schema}")
    with pytest.raises(JournalRenamedError, match=f"renamed from '{schema}_old'"):
        await connect().identity()


async def test_an_abandoned_request_is_ended_on_the_primary(server, url, connect):
    def waiting():
        return set(server.ask("SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'"))

    def append():
        return asyncio.create_task(eventually(lambda: journal.append([commit(head, b"a")])))

    journal = connect()
    head = await claim(journal)
    with setting(server, "synchronous_standby_names", "absent"):
        abandoned = append()
        await until(waiting)
        first = waiting()
        abandoned.cancel()
        repeat = append()
        await until(lambda: not first & waiting())
    assert await repeat == [DONE]
    # pgpool-II would take a terminated process for a failed server, if it saw the error in time.
    assert "terminating connection" not in (server.folder / "data/log").read_text()


@contextlib.contextmanager
def setting(server, name, value):
    def change(how):
        server.ask(f"ALTER SYSTEM {how}; SELECT pg_reload_conf()")

    change(f"SET {name} = '{value}'")
    try:
        block_until(lambda: server.ask(f"SHOW {name}") == [value], "the new setting")
        server.ask("CHECKPOINT")  # commits learn of a synchronous standby from the checkpointer
        yield
    finally:
        change(f"RESET {name}")


async def test_pgbouncer_hides_no_promotion(server, schema, open_store):
    with Postgresql(tcp=True, standby_of=server) as standby, PgBouncer(standby) as pooler:
        url = standby.url(f"schema={schema}", port=pooler.port)
        store = open_store(url)
        with pytest.raises(LeaseUnavailableError, match=f"{pooler.port}: {REFUSAL}"):
            await store.read("job")
        both = open_store(f"{url}&host=127.0.0.1,127.0.0.1&port={pooler.port},{server.port}")
        assert await acquire(both, "on the second host")
        standby.ask("SELECT pg_promote()")
        assert await acquire(store)


async def test_pgbouncer_hides_no_demotion(server):
    with Postgresql(tcp=True, standby_of=server) as other, PgBouncer(other) as pooler:
        other.ask("SELECT pg_promote()")
        dsn = parse_dsn(other.url(port=pooler.port))
        async with session(dsn):
            pass
        (other.folder / "data/standby.signal").touch()
        other.restart()
        with pytest.raises(ConnectionError, match=REFUSAL):
            async with session(dsn):
                pass
