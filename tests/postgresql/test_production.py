"""The production page and the leader guide, with real members and a real database."""

import asyncio
import contextlib
import os
import signal
import tomllib
from pathlib import Path

import asyncpg
import pytest

from examples import leader
from node.journal.conformance import claim, read_all, write
from node.journal.postgresql import PostgresJournal
from tests.docs.pages import block, page, quoted
from tests.postgresql import exports_app
from tests.postgresql.archive import SET_ASIDE
from tests.postgresql.exports_app import Report, Total
from tests.postgresql.production_site import BACKUPS, ProductionSite, child_of, shell
from tests.support.servers.postgresql import Postgresql, find_programs
from tests.support.waiting import PATIENCE_S, block_until, until

__all__ = ["shell"]

pytestmark = pytest.mark.postgresql
REPORTS = list("012345678")


@pytest.fixture
def database_url(server, schema, sql):
    sql(f"CREATE SCHEMA {schema} AUTHORIZATION app")
    return server.url(f"search_path={schema}")


async def test_the_table_rejects_an_earlier_leader(database_url):
    async with asyncpg.create_pool(database_url, min_size=1) as pool:
        await pool.execute(leader.TABLES)
        assert await pool.fetchval(leader.ADD, 7, 1, 100) == 1
        assert await pool.fetchval(leader.CLAIM, 8) == 8
        assert await pool.fetchval(leader.ADD, 7, 2, 100) is None
        assert await pool.fetchval(leader.CLAIM, 7) is None
        assert await pool.fetchval("SELECT count(*) FROM trades") == 1


@pytest.fixture
def site(shell, url, capsys):
    return ProductionSite(shell, url, capsys)


@pytest.fixture
def exporting(site):
    site.install(exports_app)
    site.start()
    return site


@pytest.mark.linux("binds a second loopback address")
def test_a_leader_deployed_as_documented_loses_no_trade(
    shell, site, database_url, sql, monkeypatch, other_journal
):
    assert block("docs/leader.md", "leader") in page("examples/leader.py")
    shown, run, settled_host = site.shown, site.run, site.settled_host

    def progresses(leaders):
        query = "SELECT count(*), count(DISTINCT token) FROM trades"
        before = int(sql(query)[-1].split("|")[0])

        def has_more():
            rows, tokens = map(int, sql(query)[-1].split("|"))
            return rows > before + 3 and tokens >= leaders

        block_until(has_more, f"trades of leader {leaders}")

    monkeypatch.setenv("DATABASE_URL", database_url)
    monkeypatch.setenv("EXCHANGE_PORT", site.spare_port)
    site.install(leader)
    report = run(shown("start").splitlines()[0], 1)  # It fails because of fsync=off.
    assert "10 ok, 1 failed" in report
    assert "warning  journal" in report  # The database also has another schema's journal.
    exchange = shell("exec python app.py")
    site.start()
    _, check = site.verifications()
    assert "fsync=off" in run(check, 1)
    assert "10 ok, 0 failed" in run(f"{check} --ignore replication")
    asyncio.run(connect_client(site))
    block_until(lambda: sql("SELECT to_regclass('trades') IS NULL")[-1] == "f", "the table")
    progresses(leaders=1)
    exchange.terminate()
    exchange.wait(PATIENCE_S)
    shell("exec python app.py")
    progresses(leaders=1)
    os.kill(child_of(settled_host().pid), signal.SIGKILL)
    progresses(leaders=2)
    settled_host().terminate()
    progresses(leaders=3)
    assert sql("SELECT count(*) = max(seq) FROM trades")[-1] == "t"
    late = "SELECT count(*) FROM trades a JOIN trades b ON b.seq = a.seq + 1 AND b.token < a.token"
    assert sql(late)[-1] == "0"


@pytest.mark.linux("binds a second loopback address")
@pytest.mark.alone  # a member that stalls for three seconds repeats its steps
@pytest.mark.parametrize("outage_s", [5, 20])
async def test_a_database_restart_repeats_no_step(exporting, server, outage_s):
    """The longer outage outlasts the leases of the singleton and the coordinator."""
    pids = exporting.member_pids()
    async with exporting.client() as client:
        await begin_exports(client)
        await asyncio.to_thread(server.crash)
        try:
            await asyncio.sleep(outage_s)
        finally:
            await asyncio.to_thread(server.start)
        assert await add_everywhere(client) == {2}
        assert await finish_exports(client) == {1}
    assert started_steps() == REPORTS
    assert exporting.member_pids() == pids


@pytest.mark.linux("binds a second loopback address")
async def test_the_last_of_three_members_serves_again_without_an_operator(exporting):
    host = await asyncio.to_thread(exporting.settled_host)
    other = next(each for each in exporting.supervisors.values() if each is not host)
    async with exporting.client() as client:
        await begin_exports(client)
        with lost_machines(host, other):
            assert await add_everywhere(client) == {2}
            assert await finish_exports(client) <= {1, 2}


@pytest.mark.core
@pytest.mark.parametrize("has_own_schema", [False, True])
async def test_the_manuals_restore_brings_back_the_backup_and_keeps_what_it_replaces(
    shell, capsys, monkeypatch, open_store, has_own_schema
):
    async def add(event):
        """Return all events of the journal."""
        journal = open_store(store, PostgresJournal)
        await write(journal, await claim(journal), event)
        events = [each.data for each in await read_all(journal)]
        await journal.close()
        return events

    def run(marker):
        script = site.shown("postgresql-login", page=BACKUPS) + block(BACKUPS, marker)
        if not has_own_schema:
            script = script.replace(quoted(BACKUPS, "--schema=tenure"), "")
        assert shell(script).wait(PATIENCE_S) == 0

    monkeypatch.setenv("PATH", str(find_programs()), prepend=os.pathsep)
    set_aside = block(BACKUPS, "postgresql-replace-database")
    kept = "\\connect app_replaced\nTABLE newer"
    schema = "tenure" if has_own_schema else "public"
    if has_own_schema:
        set_aside = f"\\connect app\n{SET_ASIDE}"
        kept = "\\connect app\nTABLE tenure_replaced.newer"
    with Postgresql(tcp=True) as server:
        site = ProductionSite(shell, server.url("" if has_own_schema else "schema=public"), capsys)
        site.save_password()
        store = tomllib.loads(site.shown("settings"))["store"]
        await add(b"saved")
        run("postgresql-backup")
        await add(b"lost")
        server.ask(f"\\connect app\nCREATE TABLE {schema}.newer AS SELECT 7")
        server.ask(set_aside)
        run("postgresql-restore")
        assert await add(b"new") == [b"saved", b"new"]
        assert server.ask(f"\\connect app\nSELECT to_regclass('{schema}.newer') IS NULL") == ["t"]
        assert server.ask(kept) == ["7"]


@contextlib.contextmanager
def lost_machines(*supervisors):
    """Freeze the processes. If they were killed, the shared kernel would prove their crash."""
    pids = [pid for each in supervisors for pid in (each.pid, child_of(each.pid))]
    try:
        for pid in pids:
            os.kill(pid, signal.SIGSTOP)
        yield
    finally:
        for pid in reversed(pids):
            os.kill(pid, signal.SIGKILL)


def started_steps():
    return sorted(Path("steps").read_text().split()) if Path("steps").exists() else []


async def add_everywhere(client):
    """Call the singleton and each entity once, and return their counts."""
    actors = [client.singleton(Total), *(client.entities(Report)[name] for name in REPORTS)]
    calls = [actor.add.options(timeout_s=3 * PATIENCE_S)() for actor in actors]
    return set(await asyncio.gather(*calls))


async def begin_exports(client):
    assert await add_everywhere(client) == {1}
    for name in REPORTS:
        await client.entities(Report)[name].begin()
    await until(lambda: started_steps() == REPORTS, "a running step of each job")


async def finish_exports(client):
    """Let the steps end, and return the numbers of the attempts in which they did."""
    await asyncio.to_thread(Path("finish").touch)
    return {await client.entities(Report)[name].export.result("export") for name in REPORTS}


async def connect_client(site):
    async with site.client():
        pass
