"""Passwords that change while a store is open."""

from __future__ import annotations

import asyncio

import pytest

from lease import LeaseUnavailableError, from_url
from lease.connections import postgresql_client, refused_logins
from lease.connections.postgresql_dsn import parse_dsn
from node import ActorSystem
from node.cli import main
from node.management.metrics import families
from node.management.server import reserve, start_management
from tests.postgresql.relays import Relay
from tests.postgresql.requests import acquire
from tests.postgresql.roles import Visits
from tests.support.patience import NEVER_S
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.core


@pytest.fixture
def file(tmp_path):
    (tmp_path / "password").write_text("one\n")
    return tmp_path / "password"


@pytest.fixture
def role_url(server, schema, sql, file):
    """The URL of a role that is named like the schema. Its own password is wrong."""
    sql(f"CREATE ROLE {schema} LOGIN PASSWORD 'one' IN ROLE app")
    return server.url(f"schema={schema}&password_file={file}", user=schema)


@pytest.mark.parametrize("text", ["a b:é", "a b:é\n", "\ufeffa b:é\r\n\r\n"])
def test_password_file_overrides_other_passwords_and_keeps_the_identity(file, text, monkeypatch):
    monkeypatch.setenv("PGPASSWORD", "old")
    file.write_text(text, "utf-8")
    dsn = parse_dsn(f"postgresql://u:old@db/app?password_file={file}")
    assert dsn.password("db", 5432) == "a b:é"
    assert dsn.identity == parse_dsn("postgresql://u:old@db/app").identity


@pytest.mark.parametrize(
    "content", [None, b"\n", b"user\nSECRET", "SECRET".encode("utf-16"), b"SECRET\0"]
)
def test_unusable_password_file_is_refused_at_startup(file, content):
    file.unlink()
    if content is not None:
        file.write_bytes(content)
    with pytest.raises(ValueError, match="cannot use password_file") as caught:
        from_url(f"postgresql://db/app?password_file={file}")
    assert "SECRET" not in str(caught.value)


@pytest.mark.postgresql
async def test_password_file_is_read_at_each_login(role_url, file, schema, sql, open_store):
    held = await acquire(open_store(role_url))
    store = open_store(role_url)
    sql(f"ALTER ROLE {schema} PASSWORD 'two'")
    with pytest.raises(LeaseUnavailableError, match="password authentication failed"):
        await store.read("job")
    file.unlink()
    with pytest.raises(LeaseUnavailableError, match="cannot use password_file"):
        await store.read("job")
    file.write_text("two")
    assert await store.read("job") == held


@pytest.mark.postgresql
@pytest.mark.parametrize("head_start_s", [NEVER_S, 0], ids=["prompt", "late"])
async def test_idle_connection_outlasts_its_password(
    role_url, schema, sql, open_store, monkeypatch, head_start_s
):
    monkeypatch.setattr(postgresql_client, "HEAD_START_MAX_S", head_start_s)
    store = open_store(role_url)
    assert await store.read("job") is None
    sql(f"ALTER ROLE {schema} PASSWORD 'two'")
    monkeypatch.setattr(postgresql_client, "IDLE_MAX_S", 0)
    assert await acquire(store)


@pytest.mark.postgresql
async def test_idle_connection_that_a_firewall_has_dropped_fails_no_request(
    server, role_url, schema, sql, connect, monkeypatch
):
    monkeypatch.setattr(postgresql_client, "HEAD_START_MAX_S", 0.05)
    async with Relay(server.port) as relay:
        journal = connect(f"{role_url}&port={relay.port}&connect_timeout={NEVER_S:.0f}")
        identity = await journal.identity()
        processes = f"SELECT pid FROM pg_stat_activity WHERE usename = '{schema}'"
        (dropped,) = sql(processes)
        for writer in relay.writers:
            writer.transport.pause_reading()
        monkeypatch.setattr(postgresql_client, "IDLE_MAX_S", 0)
        assert await journal.identity() == identity
        await until(lambda: dropped not in sql(processes))


@pytest.mark.postgresql
async def test_member_reports_a_refused_login_and_stays_ready(
    role_url, file, schema, sql, open_store, monkeypatch, capsys
):
    def gauge():
        (found,) = (each for each in families(system) if each.name == "tenure_login_refused")
        return found.samples[0].value

    monkeypatch.setattr(refused_logins, "RETRY_S", 0.05)
    async with ActorSystem(port=0, found=True, journal=role_url) as system:
        visits = system.host(Visits)["a"]
        await visits.add()
        await until(lambda: system.ready() == (True, "up"))
        sql(f"ALTER ROLE {schema} PASSWORD 'two'")
        with pytest.raises(LeaseUnavailableError):
            await open_store(role_url).read("job")
        assert await visits.add() == 2
        is_ready, why = system.ready()
        assert (is_ready, "was refused" in why, gauge()) == (True, True, 1)
        server = await start_management(system, reserve("127.0.0.1", 0))
        try:
            flags = ["--http", server.address, "--timeout-s", str(PATIENCE_S)]
            assert await asyncio.to_thread(main, ["status", *flags]) == 0
        finally:
            await server.close()
        assert "was refused: InvalidPasswordError" in capsys.readouterr().out
        file.write_text("two")
        await until(lambda: system.ready() == (True, "up"))
        assert gauge() == 0


@pytest.mark.postgresql
async def test_temporary_role_leaves_its_tables_to_the_owner(
    role_url, url, schema, sql, open_store
):
    store = open_store(f"{role_url}&options=-c%20role%3Dapp")
    held = await acquire(store)
    await store.close()
    sql(f"DROP ROLE {schema}")
    assert await open_store(url).read("job") == held
