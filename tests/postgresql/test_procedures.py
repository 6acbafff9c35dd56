"""The manual's point-in-time recovery, its ways to close a database, and its filter for Alembic."""

import asyncio
import contextlib
from collections import defaultdict

import pytest

from bench.harness.ports import free_port
from lease import LeaseUnavailableError
from node import ActorSystem, Entity, Run, Settings, command, current_key, job, query
from node.cli import main
from node.cli.journal_copy import copy
from node.entity_stores.urls import entity_store_of
from node.journal.conformance import claim, read_all, write
from node.journal.errors import JournalError
from node.journal.postgresql import PostgresJournal
from tests.docs.pages import block, load, quoted
from tests.postgresql.archive import Archive
from tests.postgresql.requests import acquire, eventually
from tests.support.patience import patient_members
from tests.support.servers.pgbouncer import PgBouncer
from tests.support.servers.postgresql import Postgresql
from tests.support.waiting import PATIENCE_S, until

__all__ = ["patient_members"]

pytestmark = pytest.mark.postgresql

COPIES = "docs/database-copies.md"
SHIPPED = defaultdict(list)  # The outside service has the keys of each order's calls.


class Orders(Entity[dict[str, bool]], name="recovered-orders", shard_count=1):
    @command
    def place(self, order: str) -> None:
        self.state[order] = False
        self.ship.start(order, order)

    @command
    def pay(self, order: str) -> None:
        self.state[order] = True

    @query
    def paid(self) -> dict[str, bool]:
        return self.state

    @job
    async def ship(self, run: Run, order: str) -> None:
        await run.wait("payment", lambda: self.state[order], 3600)
        await run.step("ship", lambda: SHIPPED[order].append(current_key()))


@contextlib.asynccontextmanager
async def member(url, **hosting):
    settings = Settings(port=free_port(), store=url, cluster_name="tenure", lease_ttl_s=3)
    async with ActorSystem(settings) as system:
        system.host(Orders, **hosting)
        await until(lambda: system.ready()[0], "the member is ready")
        yield system.entities(Orders)["shop"]


async def complete(orders, *names):
    for name in names:
        await orders.place.options(key=f"place {name}")(name)
        await orders.pay.options(key=f"pay {name}")(name)
        await orders.ship.result(name)


@pytest.mark.parametrize("has_target", [pytest.param(True, marks=pytest.mark.core), False])
async def test_a_recovery_repeats_only_the_steps_of_the_lost_time(has_target):
    SHIPPED.clear()
    with Postgresql(tcp=True) as server:
        url, archive = server.url("schema=tenure"), Archive(server)
        archive.begin()
        archive.restart_server()  # the base backup's checkpoint would hide a stalled archive
        async with member(url) as orders:
            await complete(orders, "done")
            await orders.place.options(key="place begun")("begun")
            target = await asyncio.to_thread(archive.now)
            await complete(orders, "begun", "later")
        archive.catch_up()
        archive.recover(target if has_target else "")
        async with member(url) as orders:
            recovered = await orders.paid()
            await complete(orders, "done", "begun", "later")
    calls_and_keys = {order: (len(keys), len(set(keys))) for order, keys in SHIPPED.items()}
    if has_target:
        assert recovered == {"done": True, "begun": False}
        assert calls_and_keys == {"done": (1, 1), "begun": (2, 1), "later": (2, 2)}
    else:
        assert recovered == {"done": True, "begun": True, "later": True}
        assert calls_and_keys == dict.fromkeys(recovered, (1, 1))


def test_a_second_recovery_reaches_a_later_time():
    with Postgresql(tcp=True) as server:
        archive, times = Archive(server), []
        archive.begin()
        server.ask("CREATE TABLE numbers (n int)")
        for number in range(3):
            server.ask(f"INSERT INTO numbers VALUES ({number})")
            times.append(archive.now())
        archive.catch_up()
        archive.recover(times[0])
        server.ask("INSERT INTO numbers VALUES (9)")
        archive.catch_up()
        archive.recover(times[1], quoted("docs/journal-stores.md", "recovery_target_timeline"))
        assert server.ask("SELECT n FROM numbers ORDER BY n") == ["0", "1"]


@pytest.mark.core
@pytest.mark.parametrize("is_shared", [False, True])
async def test_a_closed_database_refuses_even_a_superuser_behind_a_pooler(open_store, is_shared):
    async def check():
        flags = [f"--store={url}", "--cluster-name=tenure", "--ignore=replication"]
        flags += [f"--timeout-s={PATIENCE_S}"]
        return await asyncio.to_thread(main, ["check", *flags])

    close = block(COPIES, "close")
    reopen = f"{quoted(COPIES, 'ALTER DATABASE app RESET')};{close.splitlines()[-1]}"
    if is_shared:
        close = "\\connect app\n" + block(COPIES, "close-shared")
        reopen = "\\connect app\n" + quoted(COPIES, r"ALTER TABLE \S+ RENAME COLUMN closed")
    with Postgresql(tcp=True) as server, PgBouncer(server) as pooler:
        server.ask("ALTER ROLE app SUPERUSER")
        url = server.url("schema=tenure", port=pooler.port)
        journal = open_store(url, PostgresJournal)
        head = await write(journal, await claim(journal), b"moved")
        await acquire(open_store(url), "before")
        assert await check() == 0
        server.ask(close)
        assert await check() == 1
        reason = quoted(COPIES, "column f") if is_shared else "read-only"
        with pytest.raises(JournalError):
            await write(journal, head, b"lost")
        with pytest.raises(JournalError, match=reason):
            await claim(open_store(url, PostgresJournal))
        with pytest.raises(LeaseUnavailableError, match=reason):
            await acquire(open_store(url), "after")
        if is_shared:
            server.ask("\\connect app\nSET ROLE app; CREATE TABLE other AS SELECT 1")
            assert server.dump("tenure")
        server.ask(reopen)
        await write(journal, await eventually(lambda: claim(journal)), b"reopened")
        assert [each.data for each in await read_all(journal)] == [b"moved", b"reopened"]


@pytest.mark.core
async def test_a_copy_ends_with_the_advice_to_close_its_source(url, connect, tmp_path, capsys):
    async def advice(source, target, *, retires):
        await copy(source, target, retires=retires)
        return capsys.readouterr().err.splitlines()[-1]

    journal = connect()
    await write(journal, await claim(journal), b"moved")
    await journal.close()
    first, second = (f"sqlite://{tmp_path}/{name}.db" for name in ("first", "second"))
    assert "close the old database" in await advice(url, first, retires=True)
    assert "without --keep-source" in await advice(first, second, retires=False)
    assert (await advice(first, second, retires=True)).startswith("start all members")


@pytest.mark.core
async def test_the_filter_for_alembic_hides_every_table_of_tenure(url, sql, open_store):
    def tables():
        return sql("SELECT tablename FROM pg_tables WHERE schemaname = current_schema")

    include_name = load("docs/postgresql.md", "alembic").include_name
    await open_store(url, entity_store_of).load("any", 0)
    async with member(url, table="customers") as orders:
        await orders.pay("any")
        await until(lambda: "customers_map" in tables(), "the SQL tables")
    sql("CREATE TABLE users ()")
    assert [name for name in tables() if include_name(name, "table", {})] == ["users"]
    assert [name for name in (None, "tenure") if include_name(name, "schema", {})] == [None]
