"""`send_in` and `run.transaction` with each driver of PostgreSQL. Each test has its own cluster."""

import asyncio
import contextlib
import functools
import json
import subprocess
import sys
import uuid

import asyncpg
import pytest

from bench.harness.processes import ROOT
from node import ActorFailedError, BlockingClient, Client, DomainError, SettingsError
from node.storage.sql.postgresql import PostgresqlTables
from node.storage.sql.tables import Exchange
from tests.support import sql_contract
from tests.support.sql_app import Book, billed
from tests.support.sql_drivers import member, send_async, send_blocking, values_of

pytestmark = [pytest.mark.postgresql, pytest.mark.dev_extra, pytest.mark.core]


@pytest.fixture
def cluster(schema):
    return schema


@pytest.fixture
async def tables(server, cluster):
    async with contextlib.AsyncExitStack() as stack:
        stack.push_async_callback((opened := PostgresqlTables(server.url(), cluster)).close)
        yield opened


@pytest.fixture
async def client(cluster):
    """`send_in` needs no member."""
    await (unconnected := Client(seeds=["127.0.0.1:1"], cluster_name=cluster)).open(wait=False)
    yield unconnected
    await unconnected.close()


@pytest.fixture
def blocking(cluster):
    with contextlib.closing(BlockingClient(seeds=["127.0.0.1:1"], cluster_name=cluster)) as opened:
        yield opened


@pytest.fixture
async def stack():
    async with contextlib.AsyncExitStack() as opened:
        yield opened


async def connect(stack, url):
    connection = await asyncpg.connect(url, statement_cache_size=0)
    stack.push_async_callback(connection.close)
    return connection


async def test_exchanges(tables, sql):
    def insert(recipient, size):
        sql(
            f"INSERT INTO {tables.name_of('outbox')} (recipient, name, shape, data) "
            f"VALUES ('{recipient}', 'book.add', '', repeat('x', {size})::bytea)"
        )

    await sql_contract.check_exchange(tables, insert)


async def test_the_expiry_of_steps(tables, sql):
    steps = tables.name_of("steps")
    await sql_contract.check_expiry(
        tables,
        lambda key, due: sql(f"INSERT INTO {steps} VALUES ('{key}', 'order', '7', '', {due})"),
        lambda: sql(f"SELECT key FROM {steps} ORDER BY key"),
    )


async def test_each_driver_behind_a_pooler_with_a_role_that_may_only_insert(
    server, pooler, cluster, tables, sql, client, blocking, stack
):
    """Covers I-1960."""
    import psycopg
    import sqlalchemy as sa
    from sqlalchemy.ext.asyncio import async_scoped_session, async_sessionmaker, create_async_engine
    from sqlalchemy.orm import scoped_session, sessionmaker

    await tables.exchange(Exchange("", "1"))
    sql(f"DELETE FROM {tables.name_of('outbox_reader')}")
    sql(
        f"ALTER TABLE {tables.name_of('outbox')} OWNER TO CURRENT_USER;"
        f"ALTER FUNCTION tenure_{cluster}.tenure_outbox_renumber OWNER TO CURRENT_USER;"
        f"GRANT INSERT ON {tables.name_of('outbox')} TO app"
    )
    url = server.url(port=pooler.port)
    names = []

    async def tried(name, sql, begin, nested):
        names.append(name)
        await send_async(client, name, sql, begin, nested)

    def tried_blocking(name, sql, begin, nested):
        names.append(name)
        send_blocking(blocking, name, sql, begin, nested)

    pool = await stack.enter_async_context(
        asyncpg.create_pool(url, statement_cache_size=0, min_size=1)
    )
    raw = await stack.enter_async_context(pool.acquire())
    with pytest.raises(asyncpg.InsufficientPrivilegeError):
        await raw.fetch(f"SELECT FROM {tables.name_of('outbox')}")
    await tried("asyncpg", raw, raw.transaction, raw.transaction)
    options = {"autocommit": True, "prepare_threshold": None, "row_factory": psycopg.rows.dict_row}
    direct = await stack.enter_async_context(await psycopg.AsyncConnection.connect(url, **options))
    await tried("psycopg async", direct, direct.transaction, direct.transaction)
    plain = stack.enter_context(psycopg.connect(url, cursor_factory=psycopg.RawCursor, **options))
    tried_blocking("psycopg é%s", plain, plain.transaction, plain.transaction)

    unnamed = {"statement_cache_size": 0, "prepared_statement_cache_size": 0}
    unnamed["prepared_statement_name_func"] = lambda: f"p{uuid.uuid4().hex}"
    for driver, arguments in (("asyncpg", unnamed), ("psycopg", {"prepare_threshold": None})):
        engine = create_async_engine(with_driver(url, driver), connect_args=arguments)
        stack.push_async_callback(engine.dispose)
        sessions = async_sessionmaker(engine)
        scoped = async_scoped_session(sessions, asyncio.current_task)
        for each in (sessions(), scoped, await engine.connect()):
            stack.push_async_callback(each.close)
            await tried(f"{type(each).__name__} {driver}", each, each.begin, each.begin_nested)
    sync = sa.create_engine(with_driver(url, "psycopg"), connect_args=arguments)
    stack.callback(sync.dispose)
    for each in (sessionmaker(sync)(), scoped_session(sessionmaker(sync)), sync.connect()):
        stack.callback(each.close)
        tried_blocking(type(each).__name__, each, each.begin, each.begin_nested)

    call = client.entities(Book)["misuse"].add.message(1)
    automatic = await engine.execution_options(isolation_level="AUTOCOMMIT").connect()
    stack.push_async_callback(automatic.close)
    for wrong, remedy in (
        *((each, "autocommit") for each in (raw, direct, automatic)),
        *((each, "not its pool or engine") for each in (pool, engine, sessions)),
        (plain, "BlockingClient"),
    ):
        with pytest.raises(TypeError, match=remedy):
            await client.send_in(wrong, call)
    with pytest.raises(TypeError, match="await"):
        blocking.send_in(raw, call)

    sql(f"GRANT ALL ON {tables.name_of('outbox')} TO app")
    async with member(url, cluster=cluster) as system:
        for name in names:
            assert await values_of(system, name) == [1, 2, 3], name
        assert await system.entities(Book)["misuse"].values() == []


def with_driver(url, driver):
    return url.replace("postgresql:", f"postgresql+{driver}:", 1)


def test_django(server, cluster):
    """Covers I-1960."""
    import psycopg

    found = psycopg.conninfo.conninfo_to_dict(server.url())
    settings = {key.upper(): found.get(key, "") for key in ("host", "port", "user", "password")}
    settings |= {"ENGINE": "django.db.backends.postgresql", "NAME": found["dbname"]}
    settings["OPTIONS"] = {"options": f"-c search_path=tenure_{cluster}"}
    arguments = server.url(), cluster, json.dumps(settings)
    command = [sys.executable, "-m", "tests.support.sql_django", *arguments]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=120)
    assert done.stdout == "[1, 2, 3] 1\n", done.stderr


async def test_without_the_tables_the_error_names_the_reader(server, client, stack):
    connection = await connect(stack, server.url())
    with pytest.raises(SettingsError, match=r"host\(SqlOutbox"):
        async with connection.transaction():
            await client.send_in(connection, client.entities(Book)["a"].add.message(1))


async def test_calls_follow_the_order_of_commits_and_a_late_one_is_not_skipped(
    server, cluster, tables, client, stack
):
    """Covers I-1960."""
    await tables.exchange(Exchange("", "1"))
    first, second, late = [await connect(stack, server.url()) for _ in range(3)]
    await first.execute(f"DELETE FROM {tables.name_of('outbox_reader')}")
    for connection, value in ((late, 3), (second, 2), (first, 1)):
        await connection.execute("BEGIN ISOLATION LEVEL SERIALIZABLE")
        await client.send_in(connection, client.entities(Book)["a"].add.message(value))
    await first.execute("COMMIT")
    await second.execute("COMMIT")
    async with member(server.url(), cluster=cluster) as system:
        assert await values_of(system, "a", 2) == [1, 2]
        await late.execute("COMMIT")
        assert await values_of(system, "a", 3) == [1, 2, 3]


async def test_calls_in_the_journals_database_are_found_without_a_reader(
    url, cluster, tables, client, server, stack
):
    """Covers I-1964."""
    async with member(journal=url, hosts_reader=False, cluster=cluster) as system:
        watch = system._sql_watch()
        await watch.look()
        assert watch.waiting is None
        await tables.exchange(Exchange("", "1"))
        connection = await connect(stack, server.url())
        async with connection.transaction():
            await client.send_in(connection, client.entities(Book)["a"].add.message(1))
        await watch.look()
        assert watch.waiting.backlog.calls == 1
        assert "system.host(SqlOutbox)" in watch.waiting.problem


async def test_steps_commit_with_each_driver_and_a_failure_commits_nothing(server, cluster, stack):
    """Covers I-1965."""
    import psycopg
    import sqlalchemy as sa
    from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine

    table = f"tenure_{cluster}.invoices"
    insert = f"INSERT INTO {table} DEFAULT VALUES RETURNING id"
    pool = await stack.enter_async_context(asyncpg.create_pool(server.url(), min_size=1))
    engine = create_async_engine(with_driver(server.url(), "asyncpg"))
    stack.push_async_callback(engine.dispose)
    sessions = async_sessionmaker(engine)

    @contextlib.asynccontextmanager
    async def begin():
        async with pool.acquire() as connection, connection.transaction():
            await connection.execute("SET LOCAL synchronous_commit = off")
            yield connection

    async def with_asyncpg(connection) -> int:
        assert await connection.fetchval("SHOW synchronous_commit") == "on"
        return await connection.fetchval(insert)

    async def with_sqlalchemy(session, *, refuses=False) -> int:
        number = await session.scalar(sa.text(insert))
        if refuses:
            raise DomainError("sold out")
        return number

    async def hiding_an_error(connection) -> None:
        await connection.execute(insert)
        with contextlib.suppress(asyncpg.PostgresError):
            await connection.execute("SELECT 1 / 0")

    async def script(run):
        connect = functools.partial(psycopg.connect, server.url())
        numbers = [
            await run.transaction("asyncpg", begin, with_asyncpg),
            await run.transaction("session", sessions.begin, with_sqlalchemy),
            await run.transaction("engine", engine.begin, with_sqlalchemy),
            await run.transaction("psycopg", connect, lambda c: c.execute(insert).fetchone()[0]),
        ]
        with pytest.raises(DomainError, match="sold out"):
            await run.transaction("refused", sessions.begin, with_sqlalchemy, refuses=True)
        with pytest.raises(asyncpg.InFailedSQLTransactionError):
            await run.transaction("aborted", begin, hiding_an_error)
        return numbers

    async with member(server.url(), cluster=cluster) as system:
        await pool.execute(f"CREATE TABLE {table} (id serial)")
        assert await billed(system, script) == "[1, 2, 3, 4]"
        with pytest.raises(ActorFailedError, match=r"Session\.begin"):
            await billed(system, lambda run: run.transaction("a", sessions, with_sqlalchemy), "2")
    assert await pool.fetchval(f"SELECT array_agg(id ORDER BY id) FROM {table}") == [1, 2, 3, 4]


@pytest.mark.linux("other systems lack tcp_user_timeout")
@pytest.mark.parametrize("own_ms", ["0", "60000"])
async def test_the_server_ends_the_transaction_of_a_step_whose_machine_is_silent(
    server, cluster, stack, own_ms
):
    """A `tcp_user_timeout` would also end a function that reads a large `COPY` slowly."""
    connection = await connect(stack, server.url())
    await connection.execute(f"SET tcp_user_timeout = {own_ms}")

    @contextlib.asynccontextmanager
    async def begin():
        async with connection.transaction():
            yield connection

    async def settings(connection) -> list[str]:
        names = "user_timeout", "keepalives_idle", "keepalives_interval", "keepalives_count"
        return [await connection.fetchval(f"SHOW tcp_{each}") for each in names]

    before = await settings(connection)
    expected = ["0", "2", "1", "3"] if own_ms == "0" else before
    async with member(server.url(), cluster=cluster) as system:
        found = await billed(system, lambda run: run.transaction("a", begin, settings))
    assert (found, await settings(connection)) == (str(expected), before)
