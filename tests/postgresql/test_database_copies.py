"""Fingerprints on real servers: copies, poolers, restarts, failovers and restricted roles."""

import asyncio
import contextlib
import os
import shutil
import signal
import socket
import sqlite3
import sys
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import pytest_asyncio

from bench.harness.ports import free_port
from bench.harness.processes import ROOT, clean_environment
from lease import LeaseUnavailableError
from node import Actor, ActorSystem, Client, ConnectError, Settings, message
from node.journal.postgresql import PostgresJournal
from node.journal.sqlite import SqliteJournal
from tests.docs.pages import block
from tests.scenarios.persistence.tallies import Total
from tests.support.checklist import check_store, shows
from tests.support.patience import patient_members
from tests.support.servers.postgresql import Postgresql
from tests.support.waiting import PATIENCE_S, until

__all__ = ["patient_members"]

GREEN = "127.0.0.2"
READ_ONLY = "ALTER SYSTEM SET default_transaction_read_only = on; SELECT pg_reload_conf()"


@message("database-copies.switch-on")
@dataclass
class SwitchOn:
    pass


@pytest_asyncio.fixture
async def start():
    """Start members that host `Total`."""
    async with contextlib.AsyncExitStack() as stack:

        async def start_one(store, **more):
            settings = Settings(port=free_port(), store=store, cluster_name="tenure", **more)
            system = await stack.enter_async_context(ActorSystem(settings))
            system.host(Total)
            return system

        yield start_one


@pytest_asyncio.fixture
async def names(monkeypatch):
    """Map host names to addresses. A change leaves open connections where they are."""
    loop, addresses = asyncio.get_running_loop(), {}

    async def resolve(host, port, **options):
        options["flags"] = socket.AI_NUMERICHOST
        return socket.getaddrinfo(addresses.get(host, host), port, **options)

    monkeypatch.setattr(loop, "getaddrinfo", resolve)
    return addresses


@pytest.fixture
def blue_and_green(names):
    """Return a primary, its standby, and a URL whose host name leads to the primary."""
    with Postgresql(tcp=True) as blue:
        green = Postgresql(tcp=True, standby_of=blue, address=GREEN)
        green.port = blue.port
        names["db.test"] = "127.0.0.1"
        with green:
            blue.require_standby()
            yield blue, green, blue.url().replace("127.0.0.1", "db.test")


async def add(store, **more):
    """Add 1 through a new client, and return the total."""
    more |= {"connect_timeout_s": PATIENCE_S, "ask_timeout_s": PATIENCE_S}
    async with Client(store=store, **more) as web:
        await web.singleton(Total).add()
        return await web.singleton(Total).count()


async def replace(old, new):
    await until(lambda: new.ready()[0], "the new member is ready")
    await old.leave()


async def assert_client_is_refused(store):
    for _ in range(60):  # a busy member may not reply in time
        with pytest.raises(ConnectError) as refusal:
            await Client(store=store, connect_timeout_s=1).open()
        if "another database than this client's store" in str(refusal.value):
            return
    pytest.fail(str(refusal.value))


def restore(server, schema):
    """Restore a dump into a new database, and return its URL."""
    server.ask(f"CREATE DATABASE {schema} OWNER app;\n\\connect {schema}\n{server.dump(schema)}")
    return server.url(f"schema={schema}").replace("/app?", f"/{schema}?")


@pytest.mark.core
@pytest.mark.postgresql
async def test_a_restored_dump_is_refused_until_all_members_have_stopped(
    server, schema, url, start
):
    first = await start(url, lease_ttl_s=3)
    assert await add(url) == 1
    copy = restore(server, schema)
    await assert_client_is_refused(copy)
    second = await start(copy, lease_ttl_s=3)
    await until(lambda: "perhaps a copy" in second.ready()[1])
    assert await add(url) == 2
    await second.leave()
    await first.leave()
    await start(copy, lease_ttl_s=3)
    assert await add(copy) == 2


@pytest.mark.core
@pytest.mark.postgresql
async def test_the_drill_of_the_manual_runs_beside_production(server, schema, url, start, tmp_path):
    key, client_key = tmp_path / "cluster.key", tmp_path / "drill-client.key"
    key.touch(0o600)
    key.write_text(os.urandom(32).hex())
    await start(url, cluster_key=str(key), lease_ttl_s=3)
    assert await add(url, cluster_key=str(key)) == 1
    copy = restore(server, schema)
    (tmp_path / "app.py").write_text(
        f"from {Total.__module__} import Total\ndef setup(system): system.host(Total)\n"
    )
    (tmp_path / "cluster.toml").write_text(
        f'app = "app:setup"\nstore = "{url}"\ncluster_key = "cluster.key"\n'
        f"port = {free_port()}\nlease_ttl_s = 3\ncluster_name = 'tenure'\n"
    )
    environment = clean_environment() | {"COPY_URL": copy, "PYTHONPATH": str(ROOT)}
    environment["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{environment['PATH']}"
    environment["END_OF_DRILL"] = (datetime.now(UTC) + timedelta(hours=1)).isoformat()
    script = block("docs/database-copies.md", "drill")
    shell = await asyncio.create_subprocess_exec(
        "bash", "-ec", script, cwd=tmp_path, env=environment, start_new_session=True
    )
    try:
        await until(client_key.exists)
        assert await add(copy, client_key=str(client_key)) == 2
        assert await add(url, cluster_key=str(key)) == 2
    finally:
        os.killpg(shell.pid, signal.SIGKILL)
        await shell.wait()


@pytest.mark.core
@pytest.mark.postgresql
async def test_check_and_members_accept_a_pooler_for_leases_and_journal(
    server, schema, url, pooled_url, start, capsys
):
    async def findings(store):
        journal = f"--journal={pooled_url}_journal"
        return str(await asyncio.to_thread(check_store, capsys, store, journal))

    old = await start(url, journal=f"{url}_journal")
    assert await add(url) == 1
    assert "belongs to a deployment" in await findings(restore(server, schema))
    assert "belongs to a deployment" not in await findings(pooled_url)
    await replace(old, await start(pooled_url, journal=f"{pooled_url}_journal"))
    assert await add(url) == 2


@pytest.mark.postgresql
@pytest.mark.linux("listens on 127.0.0.2")
@pytest.mark.parametrize(
    "event",
    ["restart", *(pytest.param(it, marks=pytest.mark.core) for it in ("failover", "blue/green"))],
)
async def test_a_member_joins_while_the_server_behind_an_address_changes(
    event, start, names, blue_and_green
):
    blue, green, url = blue_and_green
    old = await start(url)
    assert await add(url) == 1
    if event == "blue/green":
        blue.ask(f"ALTER SYSTEM RESET synchronous_standby_names; {READ_ONLY}")
    else:
        blue.crash()
    new = await start(url)
    if event == "restart":
        blue.start()
    else:
        green.ask("SELECT pg_promote()")
        names["db.test"] = GREEN
    await until(lambda: new.ready()[0])
    assert await add(url) == 2
    await replace(old, new)
    assert await add(url) == 3
    await new.leave()


@pytest.mark.core
@pytest.mark.postgresql
@pytest.mark.linux("listens on 127.0.0.2")
async def test_all_connections_follow_the_first_that_a_name_leads_to_another_server(
    names, blue_and_green, open_store
):
    """Otherwise a member would commit to one server, and show the fingerprint of the other."""
    blue, green, url = blue_and_green
    journal, leases = open_store(url, PostgresJournal), open_store(url)
    of_blue = await journal._fingerprint()
    assert await leases._fingerprint() == of_blue
    green.ask("SELECT pg_promote()")
    names["db.test"] = GREEN
    await journal._commits.connect()
    assert await journal._fingerprint() == await leases._fingerprint() != of_blue
    logins = "SELECT pid FROM pg_stat_activity WHERE usename = 'app'"
    before = set(green.ask(logins))
    assert await open_store(url)._fingerprint() == await journal._fingerprint()
    assert before < set(green.ask(logins))
    await until(lambda: not blue.ask(logins))


@pytest.mark.core
@pytest.mark.postgresql
async def test_remembered_entities_move_to_a_member_with_another_address(url, pooled_url, start):
    started = []

    class Lamp(Actor):
        def __init__(self, entity_id, store):
            started.append(store)

        def receive(self, message):
            return message

    def host(system, store):
        return system.cluster.sharding.start(
            type_name="lamp", shard_count=8, actor=Lamp, args=(store,), remember=store
        )

    old = await start(url)
    lamps = host(old, url)
    await until(lambda: old.ready()[0])
    for number in range(16):
        await lamps[str(number)].ask(SwitchOn(), timeout_s=PATIENCE_S)
    new = await start(pooled_url)
    host(new, pooled_url)
    await until(lambda: pooled_url in started, "both members host")
    await replace(old, new)
    await until(lambda: started.count(pooled_url) == 16)


@pytest.mark.core
@pytest.mark.postgresql
async def test_check_passes_no_copy(server, schema, url, pooled_url, start, capsys):
    async def journal_row(store):
        return (await asyncio.to_thread(check_store, capsys, store))["journal"]

    member = await start(url)
    assert await add(url) == 1
    copy = restore(server, schema)
    assert "copy" not in (await journal_row(pooled_url))["explain"]
    assert shows(await journal_row(copy), "failed", "members use another database")
    await member.leave()
    assert shows(await journal_row(copy), "skipped", "a copy")


@pytest.mark.postgresql
async def test_a_restart_changes_the_fingerprint_and_a_read_only_server_has_none(open_store):
    with Postgresql(tcp=True) as server:
        before = await open_store(server.url())._fingerprint()
        elsewhere = server.url("options=-c%20TimeZone%3DAsia/Tokyo")
        assert await open_store(elsewhere, PostgresJournal)._fingerprint() == before
        assert await open_store(server.url("schema=other"))._fingerprint() != before
        server.restart()
        store = open_store(server.url())
        assert await store._fingerprint() not in ("", before)
        server.ask(READ_ONLY)
        await until(lambda: server.ask("SHOW transaction_read_only") == ["on"])
        with pytest.raises(LeaseUnavailableError, match="read-only"):
            await store._fingerprint()


@pytest.mark.core
@pytest.mark.postgresql
async def test_a_role_that_may_not_read_the_fingerprint_is_served(
    server, schema, start, open_store, tmp_path
):
    """This concerns only a lease store, because a journal needs the function anyway."""
    journal = f"sqlite://{tmp_path}/journal.db"
    server.ask(
        f"CREATE DATABASE {schema} OWNER app;\n\\connect {schema}\n"
        "REVOKE EXECUTE ON FUNCTION pg_postmaster_start_time() FROM PUBLIC"
    )
    url = server.url().removesuffix("app") + schema
    assert await open_store(url)._fingerprint() == ""
    old = await start(url, journal=journal)
    assert await add(url) == 1
    await replace(old, await start(url, journal=journal))
    assert await add(url) == 2


@pytest.mark.core
@pytest.mark.slow
async def test_copied_sqlite_files_are_refused_and_a_link_is_not(tmp_path, start):
    for name in ("leases", "journal"):
        (tmp_path / name).mkdir()
    store, file = f"sqlite://{tmp_path}/leases/db", tmp_path / "journal" / "db"
    journal = SqliteJournal(file)
    await journal.identity()
    await journal.close()
    shutil.copy(file, f"{file}-copy")
    (tmp_path / "link").symlink_to(file.parent)
    old = await start(store, journal=f"sqlite://{file}")
    assert await add(store) == 1
    with contextlib.closing(sqlite3.connect(tmp_path / "leases" / "db")) as leases:
        leases.execute("VACUUM INTO ?", [f"{tmp_path}/leases/db-copy"])
    stray = await start(store, journal=f"sqlite://{file}-copy")
    await until(lambda: "is a copy" in stray.ready()[1])
    await assert_client_is_refused(f"{store}-copy")
    await replace(old, await start(store, journal=f"sqlite://{tmp_path}/link/db"))
    assert await add(store) == 2
