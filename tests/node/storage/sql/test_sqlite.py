"""`send_in` and `run.transaction` on an SQLite file, and how waiting calls are shown."""

import asyncio
import contextlib
import functools
import json
import sqlite3
import subprocess
import sys
import threading

import pytest

from bench.harness.processes import ROOT
from node import ActorSystem, BlockingClient, MessageError, SettingsError, SqlOutbox
from node.management.checklist.sql_calls import check_waiting_calls
from node.management.checklist.stored_data import Code, StoredType
from node.management.messages import Request
from node.management.routes import Routes
from node.storage.sql.sqlite import SqliteTables
from node.storage.sql.tables import READER, Exchange
from tests.support import sql_contract
from tests.support.sql_app import Book, billed
from tests.support.sql_drivers import member, send_blocking, values_of
from tests.support.waiting import PATIENCE_S

INSERT = "INSERT INTO tenure_tenure_outbox (recipient, name, shape, data) VALUES (?, ?, ?, ?)"
connect = functools.partial(sqlite3.connect, timeout=PATIENCE_S)


@pytest.fixture
def path(tmp_path):
    return tmp_path / "app.db"


@pytest.fixture
def url(path):
    return f"sqlite://{path}"


@pytest.fixture
def database(path):
    with contextlib.closing(connect(path, check_same_thread=False)) as opened:
        yield opened


@pytest.fixture
async def tables(path):
    async with contextlib.AsyncExitStack() as stack:
        stack.push_async_callback((opened := SqliteTables(str(path), "tenure")).close)
        yield opened


@pytest.fixture
def client():
    """`send_in` needs no member."""
    with contextlib.closing(BlockingClient(seeds=["127.0.0.1:1"])) as unconnected:
        yield unconnected


def commit(database, sql, *values):
    with database:
        return database.execute(sql, values).fetchall()


async def test_exchanges(tables, database):
    def insert(recipient, size):
        commit(database, INSERT, recipient, "book.add", b"", bytes(size))

    await sql_contract.check_exchange(tables, insert)


async def test_the_expiry_of_steps(tables, database):
    add = "INSERT INTO tenure_tenure_steps VALUES (?, 'order', x'37', x'', ?, 0)"
    await sql_contract.check_expiry(
        tables,
        functools.partial(commit, database, add),
        lambda: sorted(key for (key,) in database.execute("SELECT key FROM tenure_tenure_steps")),
    )


async def test_an_idle_poll_takes_no_lock_and_follows_a_replaced_file(tables, path, database):
    await tables.exchange(Exchange("", "1"))
    database.execute("BEGIN IMMEDIATE")
    assert await tables.exchange(Exchange("", "1")) == []
    assert database.execute("PRAGMA journal_mode").fetchall() == [("delete",)]
    database.close()
    path.unlink()
    assert await tables.exchange(Exchange("", "1")) == []
    with contextlib.closing(sqlite3.connect(path)) as new:
        commit(new, INSERT, "/singleton/a", "a.add", b"", b"")
    assert len(await tables.exchange(Exchange("", "1"))) == 1


@contextlib.contextmanager
def savepoint(database):
    database.execute("SAVEPOINT part")
    try:
        yield
    except KeyError:
        database.execute("ROLLBACK TO part")
        raise


async def test_the_calls_of_sqlite3_follow_its_transactions(url, database, client):
    """Covers I-1960."""
    database.row_factory = lambda cursor, row: {"row": row}
    async with member(url) as system:
        nested = functools.partial(savepoint, database)
        await asyncio.to_thread(send_blocking, client, "a/é%s", database, lambda: database, nested)
        with database:
            await system.send_in(database, system.entities(Book)["a/é%s"].add.message(4))
        assert await values_of(system, "a/é%s", 4) == [1, 2, 3, 4]


@pytest.mark.core
@pytest.mark.dev_extra
async def test_sqlalchemy(url, path, client):
    """Covers I-1960."""
    import sqlalchemy as sa
    from sqlalchemy.orm import sessionmaker

    def write(session) -> int:
        session.execute(sa.text("CREATE TABLE invoices (id INTEGER PRIMARY KEY)"))
        return session.scalar(sa.text("INSERT INTO invoices VALUES (7) RETURNING id"))

    engine = sa.create_engine(f"sqlite:///{path}", poolclass=sa.NullPool)
    sessions = sessionmaker(engine)
    async with member(url) as system:
        with sessions() as s:
            await asyncio.to_thread(send_blocking, client, "a", s, s.begin, s.begin_nested)
        assert await values_of(system, "a") == [1, 2, 3]
        assert await billed(system, lambda run: run.transaction("a", sessions.begin, write)) == "7"
    call = client.entities(Book)["a"].add.message(1)
    with (
        engine.execution_options(isolation_level="AUTOCOMMIT").begin() as automatic,
        pytest.raises(TypeError, match="autocommit"),
    ):
        client.send_in(automatic, call)


@pytest.mark.core
@pytest.mark.dev_extra
@pytest.mark.core
@pytest.mark.dev_extra
async def test_a_connection_of_sqlalchemy_that_begins_by_its_event(tables, path, database, client):
    import sqlalchemy

    await tables.create()
    engine = sqlalchemy.create_engine(f"sqlite:///{path}", connect_args={"isolation_level": None})
    sqlalchemy.event.listen(engine, "begin", lambda connection: connection.exec_driver_sql("BEGIN"))
    with engine.connect() as connection:
        for end in (connection.rollback, connection.commit):
            client.send_in(connection, client.entities(Book)["a"].add.message(1))
            end()
    engine.dispose()
    assert commit(database, "SELECT count(*) FROM tenure_tenure_outbox") == [(1,)]


@pytest.mark.core
@pytest.mark.dev_extra
def test_django(url, path):
    """Covers I-1960."""
    settings = json.dumps({"ENGINE": "django.db.backends.sqlite3", "NAME": str(path)})
    command = [sys.executable, "-m", "tests.support.sql_django", url, "tenure", settings]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=120)
    assert done.stdout == "[1, 2, 3] 1\n", done.stderr


async def test_a_thread_whose_step_has_timed_out_commits_nothing(url, path, database):
    """Covers I-1965."""
    is_in_function, may_return, has_ended = (threading.Event() for _ in range(3))

    @contextlib.contextmanager
    def begin():
        try:
            with contextlib.closing(connect(path)) as opened, opened:
                yield opened
        finally:
            has_ended.set()

    def write(connection) -> None:
        connection.execute("CREATE TABLE invoices (id)")
        is_in_function.set()
        may_return.wait(PATIENCE_S)

    async def script(run):
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(None) as limit:
                waiting = asyncio.get_running_loop().run_in_executor(None, is_in_function.wait)
                waiting.add_done_callback(lambda _: limit.reschedule(0))
                await run.transaction("a", begin, write)
        may_return.set()

    async with member(url) as system:
        await billed(system, script)
        await asyncio.to_thread(has_ended.wait, PATIENCE_S)
    assert commit(database, "SELECT name FROM sqlite_schema WHERE name = 'invoices'") == []


async def test_a_timeout_that_does_not_cancel_a_thread_lets_it_commit(url, path):
    is_in_function, may_return = threading.Event(), threading.Event()

    @contextlib.contextmanager
    def begin():
        with contextlib.closing(connect(path)) as opened, opened:
            yield opened

    def write(_connection) -> None:
        is_in_function.set()
        may_return.wait(PATIENCE_S)

    async def script(run):
        async with asyncio.TaskGroup() as tasks:
            task = tasks.create_task(run.transaction("a", begin, write))
            await asyncio.to_thread(is_in_function.wait, PATIENCE_S)
            await asyncio.wait([task], timeout=0.01)
            may_return.set()
        return run.attempt

    async with member(url) as system:
        assert await billed(system, script) == "1"


async def test_a_timeout_during_the_commit_of_a_thread_gives_the_result(url, path):
    """Covers I-1965."""
    has_timed_out = threading.Event()

    async def script(run):
        @contextlib.contextmanager
        def begin():
            with contextlib.closing(connect(path)) as opened, opened:
                yield opened
            if not has_timed_out.is_set():
                loop.call_soon_threadsafe(time_out)
                has_timed_out.wait(PATIENCE_S)

        def time_out():
            limit.reschedule(0)
            loop.call_soon(loop.call_soon, has_timed_out.set)

        loop = asyncio.get_running_loop()
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(None) as limit:
                return await run.transaction("a", begin, lambda _: f"attempt {run.attempt}")

    async with member(url) as system:
        assert await billed(system, script) == "attempt 1"


async def test_a_misuse_is_refused_at_the_call(tables, database, client):
    book = client.entities(Book)["a"]
    with pytest.raises(SettingsError, match=r"host\(SqlOutbox, DATABASE_URL\)"):
        client.send_in(database, book.add.message(1))
    database.rollback()
    await tables.exchange(Exchange("", "1"))
    for message, remedy in (
        (book.values.message(), "send a command"),
        (book.add, r"METHOD\.message"),
        (book.secret.message(), "internal=True"),
        (book.add.message(1, "x" * (512 << 10)), "pass its id"),
        ("text", "from the proxy"),
    ):
        with pytest.raises(MessageError, match=remedy):
            client.send_in(database, message)
    with pytest.raises(TypeError, match="session or connection"):
        client.send_in(database.cursor(), book.add.message(1))
    for name, value in (("autocommit", True), ("isolation_level", None)):
        database.autocommit = sqlite3.LEGACY_TRANSACTION_CONTROL
        setattr(database, name, value)
        with pytest.raises(TypeError, match="autocommit"):
            client.send_in(database, book.add.message(1))
    assert (await tables.backlog()).calls == 0


async def test_a_member_can_send_as_soon_as_it_hosts_the_reader(url, database):
    async with member(hosts_reader=False) as system:
        system.host(SqlOutbox, url)
        with database:
            await system.send_in(database, system.entities(Book)["a"].add.message(1))
        assert await values_of(system, "a", 1) == [1]


@pytest.mark.parametrize("wrong", [None, "mysql://u:secret@host/app", "sqlite:///missing/app.db"])
async def test_a_database_that_cannot_be_used_stops_the_start(wrong):
    async with ActorSystem(journal="memory:") as system:
        with pytest.raises(SettingsError, match=r"host\(SqlOutbox, URL\)") as caught:
            system.host(SqlOutbox, wrong)
    assert "secret" not in str(caught.value)


async def test_calls_that_nobody_reads_are_shown(url, tables, database, client):
    """Covers I-1964."""

    async def get(route):
        answer = routes.answer(Request("GET", route, "127.0.0.1", {}, b"", {}))
        return (await answer if asyncio.iscoroutine(answer) else answer).body.decode()

    async with member(journal=url, hosts_reader=False) as system:
        routes = Routes(system, None)
        await tables.exchange(Exchange("", "1"))
        assert json.loads(await get("/work"))["items"] == []
        client.send_in(database, client.entities(Book)["a"].add.message(1))
        commit(database, "UPDATE tenure_tenure_outbox SET at = at - 600")

        (row,) = json.loads(await get("/work"))["items"]
        assert (row["kind"], row["status"], row["pending"]) == ("sql", "failing", 1)
        assert row["for_s"] >= 600
        assert "system.host(SqlOutbox)" in row["error"]
        checks = {each["check"]: each for each in json.loads(await get("/check"))}
        assert checks["sql-calls"]["status"] == "failed"
        metrics = await get("/metrics")
        assert "tenure_sql_calls_waiting 1.0" in metrics
        assert "tenure_sql_calls_stuck 1.0" in metrics
        assert "tenure_sql_calls_oldest_seconds 6" in metrics


async def test_the_check_of_a_release_reads_the_waiting_calls(url, tables, database, client):
    """Covers I-1964."""
    books = {StoredType("sql.book", True): Book}
    whole = Code(books | {StoredType(READER, False): SqlOutbox}, False, [])
    assert await check_waiting_calls(url, "tenure", whole) is None
    await tables.exchange(Exchange("", "1"))
    with database:
        client.send_in(database, client.entities(Book)["a"].add.message(1))
    assert await check_waiting_calls(url, "tenure", whole) is None
    found = await check_waiting_calls(url, "tenure", Code(books, False, []))
    assert "no member hosts SqlOutbox" in found.explain
    commit(database, "UPDATE tenure_tenure_outbox SET name = 'sql.book.renamed'")
    assert "sql.book.renamed" in (await check_waiting_calls(url, "tenure", whole)).explain
