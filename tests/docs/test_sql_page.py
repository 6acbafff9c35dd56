"""The examples of docs/sql.md run and type-check, and its grants and commands work."""

import asyncio
import sqlite3
import textwrap
from contextlib import closing, contextmanager

import pytest

from bench.harness.ports import ports_in_a_row
from node import Client, Run, Settings, SqlOutbox, embed, job
from node.storage.sql.tables import CALL_BYTES_MAX
from node.storage.work import kept_refusals, outbox
from node.testkit import World
from tests.docs.django_site import EXAMPLE, libpq_variables
from tests.docs.pages import block, load, markers, page, quoted, type_check
from tests.docs.terminal import attempt, in_foreground, paste
from tests.node.journal.support import run_documented
from tests.support.servers.postgresql import PASSWORD, Postgresql, find_programs
from tests.support.waiting import PATIENCE_S, block_until, until

PAGE = "docs/sql.md"
DJANGO = ["billing/views.py", "billing/actors.py"]
URL = "sqlite:shop.db"


def test_every_example_is_covered():
    assert markers(PAGE, "python") == ["shop", "sqlalchemy", *DJANGO]


@pytest.mark.parametrize("file", DJANGO)
def test_the_django_code_is_that_of_the_example(file):
    source = (EXAMPLE / file).read_text()
    assert any(textwrap.indent(block(PAGE, file), " " * width) in source for width in (4, 8))


def test_the_limits_are_those_of_the_code():
    assert f"at most {CALL_BYTES_MAX >> 10} KiB" in page(PAGE)
    assert f"latest {outbox.MESSAGES_MAX:,} and {outbox.BYTES_MAX >> 20} MiB" in page(PAGE)
    assert kept_refusals.KEPT_S == 7 * 24 * 3600


@pytest.mark.slow
@pytest.mark.dev_extra
def test_the_examples_type_check(tmp_path):
    type_check(tmp_path, block(PAGE, "shop") + block(PAGE, "sqlalchemy"))


@pytest.mark.core
def test_the_shop_bills_an_order_and_a_refused_call_can_be_sent_again(tmp_path):
    def rows(query):
        with closing(sqlite3.connect(tmp_path / "shop.db")) as db:
            return db.execute(query).fetchall()

    port = ports_in_a_row(6)[0]
    terminal = tmp_path / "terminal"
    terminal.mkdir()
    enqueue = '        self.bill.enqueue("orders", order_id)\n'
    refusal = "        if os.path.exists('closed'):\n            raise DomainError('closed')\n"
    program = block(PAGE, "shop").replace("25520", str(port)).replace(enqueue, refusal + enqueue)
    (tmp_path / "shop.py").write_text(f"import os\nfrom node import DomainError\n{program}")
    start = f"{quoted(PAGE, 'tenure dev')} --port {port} --http 127.0.0.1:{port + 3}"
    place, show = (f"cd ..; {line}" for line in block(PAGE, "order").splitlines())
    with in_foreground(start, tmp_path):
        tables = "SELECT 1 FROM sqlite_schema WHERE name LIKE '%outbox'"
        block_until(lambda: rows(tables), "the tables")
        paste(place, terminal)
        block_until(lambda: rows("SELECT * FROM invoices"), "the invoice")
        assert paste(show, terminal) == "(1,)\n"
        (tmp_path / "closed").touch()
        paste(place, terminal)
        listing = "cd ..; " + quoted("docs/runbook.md", r"tenure work list tenure\.sql")
        block_until(lambda: " failed " in attempt(listing, terminal), "the refusal")
        (tmp_path / "closed").unlink()
        paste("cd ..; " + quoted("docs/runbook.md", r"tenure work retry tenure\.sql"), terminal)
        block_until(lambda: rows("SELECT * FROM invoices") == [(1,), (2,)], "the second invoice")


def test_a_world_has_the_database(tmp_path, monkeypatch):
    @contextmanager
    def begin():
        with world.database(URL) as db:
            db.execute("BEGIN")
            yield db

    async def place(order_id, is_committed):
        with begin() as db:
            await client.send_in(db, client.entities(app.Customer)["ann"].submit.message(order_id))
            if not is_committed:
                db.rollback()

    def invoices():
        return world.database(URL).execute("SELECT * FROM invoices").fetchall()

    monkeypatch.chdir(tmp_path)
    app = load(PAGE, "shop")
    app.begin = begin
    world = World(1, "a", setup=app)
    with world:
        client = world.until_all_up().client("web")
        for order_id in (1, 2, 3):
            world.run(place(order_id, order_id != 2), node="web")
        world.run_until(lambda: (3,) in invoices())
        assert invoices() == [(1,), (3,)]
    assert not (tmp_path / "shop.db").exists()


@pytest.mark.core
@pytest.mark.dev_extra
@pytest.mark.postgresql
async def test_sqlalchemy_works_with_the_documented_privileges(tmp_path):
    from sqlalchemy.ext.asyncio import create_async_engine

    def sql(statements):
        return server.ask(f"\\connect app\n{statements}", password=PASSWORD)

    def engine(role):
        return create_async_engine(server.url(user=role).replace("://", "+asyncpg://"))

    def setup(system):
        system.host(Customer)
        system.host(SqlOutbox, server.url(user="member"))

    web = load(PAGE, "shop", "sqlalchemy")
    member = load(PAGE, "sqlalchemy")

    class Customer(web.Customer):
        @job(attempts=None)
        async def bill(self, run: Run, order_id: int) -> None:
            await member.bill(run, order_id)

    with Postgresql(tcp=True) as server:
        for role in ("member", "web", "worker"):
            sql(f"CREATE ROLE {role} LOGIN PASSWORD :'password'")
        sql("CREATE TABLE orders (id int); CREATE TABLE invoices (order_id int)")
        sql("GRANT INSERT ON orders TO web; GRANT INSERT ON invoices TO worker")
        login = libpq_variables(server) | {"path": [str(find_programs())]}
        run_documented("sql-create", tmp_path, page="docs/postgresql.md", **login)
        sql(block("docs/postgresql.md", "sql-grant"))
        engines = engine("web"), engine("worker")
        web.Session.configure(bind=engines[0])
        member.Session.configure(bind=engines[1])
        settings = Settings(port=0, found=True, journal="memory:", cluster_name="shop")
        try:
            async with (
                asyncio.timeout(3 * PATIENCE_S),
                embed(settings, setup=setup) as system,
                Client(seeds=[system.cluster.self_id.address], cluster_name="shop") as client,
            ):
                for order_id in (1, 2):
                    await web.place(client, order_id)
                await until(lambda: len(sql("SELECT * FROM invoices")) >= 2, "the invoices")
                await client.entities(Customer)["ann"].bill.result("orders")
        finally:
            for each in engines:
                await each.dispose()
        assert sql("SELECT * FROM invoices") == ["1", "2"]
