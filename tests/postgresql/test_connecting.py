"""Authentication, TLS, host selection, table creation and privileges."""

from __future__ import annotations

import asyncio
import socket
import traceback

import pytest

from bench.harness.ports import free_port
from lease import LeaseUnavailableError, from_url, postgresql_tables
from lease.host_clock import boot_time_s
from node.entity_stores import postgresql as remembered_postgresql
from node.entity_stores.urls import entity_store_of
from tests.docs.pages import block
from tests.postgresql.requests import acquire, renew, until
from tests.support.servers.postgresql import PASSWORD

pytestmark = pytest.mark.postgresql


async def test_wrong_password_is_reported_but_not_shown(url, open_store):
    store = open_store(f"{url}&password=WRONGSECRET")
    with pytest.raises(LeaseUnavailableError, match="password authentication failed") as caught:
        await store.read("job")
    assert "WRONGSECRET" not in "".join(traceback.format_exception(caught.value))


async def test_a_rejected_login_is_retried_after_a_pause(url, open_store):
    store = open_store(f"{url}&dbname=missing")
    began_s = boot_time_s()
    for _ in range(2):
        with pytest.raises(LeaseUnavailableError, match='database "missing" does not exist'):
            await store.read("job")
    assert boot_time_s() - began_s > 0.45


async def test_environment_password_file_and_socket_reach_the_same_lease(
    server, schema, url, open_store, monkeypatch, tmp_path
):
    held = await acquire(open_store(url))
    for name, value in {"HOST": "127.0.0.1", "PORT": server.port, "USER": "app"}.items():
        monkeypatch.setenv(f"PG{name}", str(value))
    passfile = tmp_path / "pgpass"
    passfile.write_text("*:*:app:app:old\n")
    passfile.chmod(0o600)
    monkeypatch.setenv("PGPASSFILE", str(passfile))
    bare = f"postgres://?schema={schema}"
    store = open_store(bare)
    with pytest.raises(LeaseUnavailableError, match="password authentication failed"):
        await store.read("job")
    passfile.write_text(
        f"# note\n*:1:*:*:other\n*:*:app:app:{PASSWORD}\n".replace("p@ss:", "p@ss\\:")
    )
    assert await store.read("job") == held
    passfile.chmod(0o644)
    with pytest.raises(LeaseUnavailableError, match="password authentication failed"):
        await open_store(bare).read("job")
    assert await open_store(f"{bare}&host={server.folder}").read("job") == held
    monkeypatch.setenv("PGPASSWORD", PASSWORD)
    assert await open_store(bare).read("job") == held


async def test_tls_verifies_the_server_and_presents_a_client_certificate(
    server, schema, url, open_store, sql, monkeypatch
):
    held = await acquire(open_store(f"{url}&sslmode=disable"))
    folder = server.folder
    certified = (
        f"postgresql://certified@localhost:{server.port}/app?schema={schema}&sslmode=verify-full"
        f"&sslcert={folder}/client.crt&sslkey={folder}/client.key&application_name={schema}"
    )
    assert await open_store(f"{certified}&sslrootcert={folder}/server.crt").read("job") == held
    assert sql(
        "SELECT client_dn FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) "
        f"WHERE application_name = '{schema}'"
    ) == ["/CN=certified"]
    for rejected in (
        f"{certified}&sslrootcert={folder}/client.crt",
        f"{certified}&sslrootcert={folder}/server.crt&host=127.0.0.1",
        f"{certified}&sslrootcert=system",
    ):
        with pytest.raises(LeaseUnavailableError, match="certificate verify failed"):
            await open_store(rejected).read("job")
    monkeypatch.setenv("SSL_CERT_FILE", f"{folder}/server.crt")
    assert await open_store(f"{certified}&sslrootcert=system").read("job") == held


async def test_refusing_and_silent_hosts_are_skipped(server, url, open_store):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        ports = f"{free_port()},{silent.getsockname()[1]},{server.port}"
        hosts = ",".join(["127.0.0.1"] * 3)
        assert await acquire(open_store(f"{url}&host={hosts}&port={ports}&connect_timeout=4"))


@pytest.mark.parametrize("route", ["url", "pooled_url"])
async def test_concurrent_first_starts_all_succeed(request, route, open_store):
    url = request.getfixturevalue(route)
    await asyncio.gather(
        *(acquire(open_store(url), f"job-{number}") for number in range(6)),
        *(open_store(url, entity_store_of).update("t", n, add=["a"]) for n in range(6)),
    )
    assert await open_store(url).read("job-5")


async def test_a_role_without_create_works_once_the_tables_exist(
    server, schema, url, open_store, sql
):
    sql(
        f"CREATE SCHEMA {schema} AUTHORIZATION app; CREATE ROLE {schema} LOGIN PASSWORD :'p';"
        f"GRANT USAGE ON SCHEMA {schema} TO {schema}",
        p=PASSWORD,
    )
    restricted = server.url(f"schema={schema}", user=schema)
    store, entities = open_store(restricted), open_store(restricted, entity_store_of)
    with pytest.raises(LeaseUnavailableError, match="needs CREATE on schema"):
        await store.read("job")
    for tables in (postgresql_tables, remembered_postgresql):
        sql(tables.SCHEMA.script(schema))
    sql(f"GRANT SELECT ON ALL TABLES IN SCHEMA {schema} TO {schema}")
    assert await store.read("job") is None
    with pytest.raises(LeaseUnavailableError, match="lacks the UPDATE privilege"):
        await store.look("job")
    grants = block("docs/postgresql.md", "lease-grant")
    sql(grants.replace("public", schema).replace("TO app", f"TO {schema}"))
    held = await renew(store, await acquire(store))
    assert await store.look("job") == held
    await entities.update("t", 0, add=["a"])
    assert await entities.load("t", 0) == {"a"}


async def test_a_newer_format_is_refused_and_left_unchanged(url, open_store, sql):
    store = open_store(url)
    held = await acquire(store)
    sql("UPDATE tenure_formats SET version = 2")
    with pytest.raises(LeaseUnavailableError, match=r"have format 2, .* supports format 1"):
        await renew(store, held)
    sql("DROP PROCEDURE tenure_leases_read_v1")
    with pytest.raises(LeaseUnavailableError, match="have format 2"):
        await open_store(url).read("job")
    assert sql("SELECT version FROM tenure_leases") == [held.version]
    assert sql("SELECT version FROM tenure_formats") == ["2"]


async def test_any_text_can_be_stored_in_a_latin1_database(server, schema, url, open_store):
    server.ask(
        f"CREATE DATABASE {schema} OWNER app ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0"
    )
    store = open_store(f"{url}&dbname={schema}")
    longest = "".join(chr(0x10000 + number * 4093) for number in range(256))
    names = ["☃", "\\u2603", "\0", "\ud800", "{schema}$$", longest]
    *held, too_long = await asyncio.gather(
        *(acquire(store, name) for name in [*names, longest + "x"]), return_exceptions=True
    )
    assert [await store.read(name) for name in names] == held
    assert "at most 256 characters" in str(too_long)


async def test_closing_at_any_moment_leaves_no_task_or_connection(url, schema, sql):
    before = asyncio.all_tasks()
    for number, delay_s in enumerate((0, 0.001, 0.003, 0.01, 0.03, 0.1)):
        store = from_url(f"{url}&application_name={schema}")
        requests = asyncio.gather(
            acquire(store, f"job-{number}"), store.changed("job", "1"), return_exceptions=True
        )
        await asyncio.sleep(delay_s)
        await store.close()
        errors = [each for each in await requests if isinstance(each, BaseException)]
        assert all(isinstance(error, LeaseUnavailableError) for error in errors), errors
        assert asyncio.all_tasks() <= before
    await until(
        lambda: not sql(f"SELECT 1 FROM pg_stat_activity WHERE application_name='{schema}'")
    )
