"""`tenure check` against real roles, standbys and other receivers of WAL."""

import asyncio
import contextlib
import os
import signal
import subprocess
import sys

import pytest

from bench.harness.processes import ROOT
from lease import from_url
from node import ActorSystem
from node.journal import postgresql_tables as journal_tables
from node.management.checklist import replication
from node.management.server import reserve, start_management
from node.persistence.hosting.last_journal import LastJournal, save_in_lease_store
from tests.node.cli.checked_app import APP, FILL
from tests.postgresql.roles import Visits
from tests.postgresql.roles import granted as granted
from tests.postgresql.roles import role_url as role_url
from tests.support.checklist import check, check_store, shows
from tests.support.servers.postgresql import Postgresql, find_programs
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = pytest.mark.postgresql
STORES = ("journal", "lease-store")


def both_show(rows, status, text):
    return all(shows(rows[name], status, text) for name in STORES)


def both_can_be_created(rows):
    """The journal's row also warns of the fixture `other_journal`."""
    has_warning = shows(rows["journal"], "warning", "create the tables; the cluster starts empty")
    return has_warning and shows(rows["lease-store"], "ok", "create the tables")


def objects_in(sql, schema):
    where = f"IN (SELECT oid FROM pg_namespace WHERE nspname = '{schema}')"
    return sql(
        f"SELECT relname FROM pg_class WHERE relnamespace {where} UNION ALL "
        f"SELECT proname || xmin::text FROM pg_proc WHERE pronamespace {where} ORDER BY 1"
    )


@pytest.mark.usefixtures("other_journal")
def test_creating_the_tables_is_tried_and_undone(role_url, schema, sql, capsys):
    assert both_show(check_store(capsys, role_url), "failed", "no USAGE")
    sql(f"GRANT USAGE ON SCHEMA {schema} TO {schema}")
    assert both_show(check_store(capsys, role_url), "failed", "permission denied")
    sql(f"GRANT CREATE ON SCHEMA {schema} TO {schema}")
    assert both_can_be_created(check_store(capsys, role_url))
    assert objects_in(sql, schema) == []


@pytest.mark.usefixtures("other_journal")
def test_a_new_schema_and_fsync_are_tried_through_a_pooler(pooled_url, schema, sql, capsys):
    rows = check_store(capsys, pooled_url)
    assert both_can_be_created(rows)
    assert shows(rows["replication"], "failed", "fsync=off")
    assert sql(f"SELECT count(*) FROM pg_namespace WHERE nspname = '{schema}'") == ["0"]


@pytest.mark.parametrize(
    ("change", "names", "status", "text"),
    [
        ("SELECT 1", STORES, "ok", "use the tables"),
        ("REVOKE DELETE ON tenure_leases FROM ROLE_", STORES, "ok", "use the tables"),
        ("REVOKE INSERT ON tenure_lease_counters FROM ROLE_", STORES[1:], "failed", "no INSERT"),
        ("REVOKE DELETE ON tenure_journal_values FROM ROLE_", STORES[:1], "failed", "no DELETE"),
        ("REVOKE SELECT ON tenure_formats FROM ROLE_", STORES, "failed", "no SELECT"),
        ("REVOKE ALL ON ALL PROCEDURES IN SCHEMA ROLE_ FROM PUBLIC", STORES, "failed", "EXECUTE"),
        ("ALTER ROLE ROLE_ SET default_transaction_read_only = on", STORES, "failed", "read-only"),
        ("ALTER ROLE ROLE_ NOLOGIN", STORES, "failed", "cannot be checked"),
        ("UPDATE tenure_formats SET version = 9", STORES, "failed", "format 9"),
        ("DROP TABLE tenure_journal_holds", STORES[:1], "failed", "lost the table"),
        ("DROP PROCEDURE tenure_journal_open4_v1", STORES[:1], "failed", "upgrade the tables"),
        ("ALTER TABLE tenure_leases ENABLE ROW LEVEL SECURITY", STORES[1:], "skipped", "row-level"),
    ],
)
def test_tables_of_another_owner(
    change, names, status, text, granted, role_url, schema, sql, capsys
):
    sql(change.replace("ROLE_", schema))
    rows = check_store(capsys, role_url)
    for name in STORES:
        assert shows(rows[name], *((status, text) if name in names else ("ok", "use the tables")))
    assert "s3cret" not in str(rows)


def test_old_tables_fail_with_the_setup_script_and_stay_unchanged(url, schema, sql, capsys):
    sql(f"SET ROLE app; {journal_tables.SCHEMA.script(schema)}")
    sql("DROP PROCEDURE tenure_journal_open4_v1")
    before = objects_in(sql, schema)
    assert shows(check_store(capsys, url)["journal"], "failed", "run the setup script")
    assert objects_in(sql, schema) == before


def test_the_lease_store_is_asked_for_the_last_journal(url, schema, sql, tmp_path, capsys):
    journal = f"sqlite://{tmp_path}/j.db"
    flags = ("--found", "--cluster-name=shop", "--lease", url, "--journal", journal)
    assert shows(check(capsys, *flags)["journal"], "skipped", "can be created")
    assert objects_in(sql, schema) == []

    async def remember():
        store = from_url(url)
        await save_in_lease_store(store, "shop", LastJournal("lost", "sqlite:x"))
        await store.close()

    asyncio.run(remember())
    sql("DROP PROCEDURE tenure_leases_confirm_v1")  # release 0.6 did not create it
    assert shows(check(capsys, *flags)["journal"], "failed", "with id lost")


async def test_a_running_member_tries_its_journal_again(granted, role_url, schema, sql, capsys):
    async with ActorSystem(port=0, found=True, journal=role_url) as system:
        visits = system.host(Visits)["a"]
        await visits.add()
        server = await start_management(system, reserve("127.0.0.1", 0))
        flags = ("--http", server.address, "--timeout-s", PATIENCE_S)
        try:
            rows = await asyncio.to_thread(check, capsys, *flags)
            assert rows["journal"]["status"] == rows["readiness"]["status"] == "ok"
            assert await visits.add() == 2
            sql(f"REVOKE INSERT ON tenure_journal_events FROM {schema}")
            rows = await asyncio.to_thread(check, capsys, *flags)
            assert rows["journal"]["status"] == "failed"
        finally:
            await server.close()


def test_stored_data_is_tried_without_a_write(url, server, schema, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    (tmp_path / "app.py").write_text(APP)
    subprocess.run([sys.executable, "-c", FILL, url], check=True, timeout=PATIENCE_S)

    def dump():
        return [line for line in server.dump(schema).splitlines() if "restrict " not in line]

    before = dump()
    rows = check(capsys, "--found", "--app=app", "--journal", url)
    assert shows(rows["stored-data"], "ok", "1500 events, 40 feed items, 40 map entries")
    assert dump() == before


@pytest.fixture(scope="module")
def durable_server():
    with Postgresql(tcp=True, durable=True) as started:
        # A base backup's checkpoint must not remove WAL that a receiver still needs.
        started.ask("ALTER SYSTEM SET wal_keep_size = '256MB'; SELECT pg_reload_conf()")
        yield started


class Primary:
    def __init__(self, server, capsys):
        self.server = server
        self.ask = server.ask
        self._capsys = capsys

    def require(self, names):
        self.ask(f"ALTER SYSTEM SET synchronous_standby_names = '{names}'; SELECT pg_reload_conf()")
        block_until(lambda: "".join(self.ask("SHOW synchronous_standby_names")) == names, names)

    def change(self, sql):
        self.ask(f"\\connect app\nSET synchronous_commit = local; {sql}")

    def await_receivers(self, count):
        query = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"
        block_until(lambda: self.ask(query) == [str(count)], f"{count} receivers")

    def row(self, query=""):
        ignored = (f"--ignore={name}" for name in STORES)
        return check_store(self._capsys, self.server.url(query), *ignored)["replication"]

    def shows(self, status, text, query=""):
        block_until(lambda: shows(self.row(query), status, text), text)


@pytest.fixture
def primary(durable_server, capsys):
    found = Primary(durable_server, capsys)
    found.require("")
    found.change("REVOKE pg_read_all_stats FROM app; ALTER ROLE app RESET ALL")
    found.await_receivers(0)
    return found


def test_a_single_server_passes_unless_a_table_is_unlogged(primary):
    primary.shows("ok", "no standby")
    primary.change("CREATE SCHEMA fast; CREATE UNLOGGED TABLE fast.tenure_leases ()")
    primary.shows("failed", "unlogged table tenure_leases", "schema=fast")


def test_an_ordinary_role_finds_faults_but_never_passes_a_standby(primary):
    with Postgresql(tcp=True, standby_of=primary.server):
        primary.await_receivers(1)
        primary.shows("failed", "an asynchronous standby")
        for names, status, text in [
            ("*", "skipped", "pg_read_all_stats"),
            ('FIRST 1 (other, "WalReceiver")', "skipped", "pg_read_all_stats"),
            ("another", "failed", "no synchronous standby"),
            ("ANY 2 (*)", "failed", "only 1 of 2"),
        ]:
            primary.require(names)
            assert shows(primary.row(), status, text), names


def test_a_standby_passes_while_it_confirms_commits(primary, monkeypatch):
    primary.change("GRANT pg_read_all_stats TO app")
    with Postgresql(tcp=True, standby_of=primary.server) as standby:
        for names in ("walreceiver", "ANY 1 (*)"):
            primary.require(names)
            primary.shows("ok", "confirmed by 'walreceiver'")
        primary.change("ALTER ROLE app SET synchronous_commit = remote_write")
        primary.shows("failed", "remote_write")
        primary.change("ALTER ROLE app SET synchronous_commit = off")  # the stores raise it
        primary.shows("ok", "confirmed by")
        monkeypatch.setattr(replication, "CONFIRM_S", 0.5)
        receiver = int(standby.ask("SELECT pid FROM pg_stat_wal_receiver")[0])
        os.kill(receiver, signal.SIGSTOP)
        try:
            assert shows(primary.row(), "failed", "commits wait")
            assert primary.ask("SELECT sync_state FROM pg_stat_replication") == ["quorum"]
        finally:
            os.kill(receiver, signal.SIGCONT)


def test_a_standby_is_not_a_store(primary, capsys):
    with Postgresql(tcp=True, standby_of=primary.server) as standby:
        assert both_show(check_store(capsys, standby.url()), "failed", "read-only")


@contextlib.contextmanager
def receiving(server, program, *arguments):
    address = ("-h", server.host, "-p", str(server.port), "-U", server.ask("SELECT user")[0])
    process = subprocess.Popen([find_programs() / program, *address, *map(str, arguments)])
    try:
        yield
    finally:
        process.kill()
        process.wait(PATIENCE_S)


@pytest.mark.parametrize("name", ["pg_receivewal", "archiver"])
def test_an_archiver_does_not_stand_for_a_standby(name, primary, tmp_path):
    if name == "archiver":  # only its positions show what it is
        primary.change("GRANT pg_read_all_stats TO app")
    flags = ("--synchronous", "-D", tmp_path, "-d", f"application_name={name}")
    with receiving(primary.server, "pg_receivewal", *flags):
        primary.await_receivers(1)
        primary.shows("ok", "no standby")
        with Postgresql(tcp=True, standby_of=primary.server):
            primary.await_receivers(2)
            for names in (name, "ANY 1 (*)"):
                primary.require(names)
                assert shows(primary.row(), "failed", "cannot be promoted")
            primary.require("ANY 2 (*)")
            assert primary.row()["status"] != "failed"


def test_a_logical_subscriber_does_not_stand_for_a_standby(primary):
    primary.ask("ALTER SYSTEM SET wal_level = logical")
    primary.server.restart()
    primary.ask("SELECT FROM pg_create_logical_replication_slot('changes', 'test_decoding')")
    flags = ("-d", "postgres", "--slot=changes", "--start", "-f", os.devnull)
    with receiving(primary.server, "pg_recvlogical", *flags):
        primary.await_receivers(1)
        assert shows(primary.row(), "ok", "no standby")
        with Postgresql(tcp=True, standby_of=primary.server):
            primary.await_receivers(2)
            primary.require("*")
            assert shows(primary.row(), "failed", "'pg_recvlogical', which cannot be promoted")
