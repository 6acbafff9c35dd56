"""Upgrades of a PostgreSQL journal under privileges and triggers that its owner has set."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from node.journal import errors, postgresql_calls
from node.journal.conformance import (
    BUSY,
    DONE,
    DUE,
    NAME,
    RECEIPT,
    claim,
    claim_all,
    commit,
    load,
    names,
    read_all,
    replay,
    write,
)
from node.journal.conformance_full import TYPE, compact, values
from node.journal.copying.postgresql import PostgresRows
from node.journal.postgresql_tables import SCHEMA
from node.journal.postgresql_upgrade import PREDECESSORS
from node.journal.store import ClaimRequest, Outcome, Span
from node.persistence.reader import erase_stream
from tests import compat
from tests.compat import record_journal
from tests.compat import release as releases
from tests.support.servers.postgresql import PASSWORD

pytestmark = pytest.mark.postgresql

# The database is shared, so the trigger refuses only what creates something in this schema.
FREEZE = """
CREATE FUNCTION refuse() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
    IF EXISTS (SELECT FROM pg_event_trigger_ddl_commands() WHERE schema_name = '{schema}') THEN
        RAISE {condition} USING MESSAGE = 'schema changes go through migrations';
    END IF;
END $$;
CREATE EVENT TRIGGER {schema} ON ddl_command_end EXECUTE FUNCTION refuse()"""


@pytest.fixture
def install(server, schema, monkeypatch):
    """Load the journal that a release has recorded."""
    monkeypatch.setattr(postgresql_calls, "UPGRADE_EVERY_S", 0.0)

    def install_release(version):
        dump = (Path(compat.__file__).with_name(f"v{version}") / "postgresql.sql").read_text()
        server.ask("\\connect app\n" + dump.replace(record_journal.SCHEMA, schema))

    return install_release


def add_member(sql, server, schema):
    """Create a role, named as the schema, that owns nothing. Returns its URL."""
    sql(
        f"""CREATE ROLE {schema} LOGIN PASSWORD :'password';
        GRANT USAGE ON SCHEMA {schema} TO {schema};
        GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA {schema} TO {schema}""",
        password=PASSWORD,
    )
    return server.url(f"schema={schema}", user=schema)


def executable(sql, schema, role):
    return set(
        sql(f"""SELECT substring(proname FROM 'journal_(.*)_v1') FROM pg_proc
        WHERE pronamespace = '{schema}'::regnamespace
            AND has_function_privilege('{role}', oid, 'EXECUTE')""")
    )


async def test_role_that_may_not_upgrade_keeps_the_old_features(
    connect, url, server, schema, sql, install, caplog
):
    install("0.2")
    member = add_member(sql, server, schema)
    journal, reader = (
        connect(member),
        connect(url, read_only=True),
    )
    head, other = await claim_all(journal, names(2))
    with_value = commit(other, values={b"k": b"v"})
    keyed = commit(head, b"a", receipts={b"k": RECEIPT}, unused_keys=[b"k"], confirmed=0)
    assert await journal.append([with_value, keyed]) == [BUSY, DONE]
    with pytest.raises(errors.JournalUnavailableError, match="setup script"):
        await journal.append([with_value])
    assert "cannot upgrade" in caplog.text
    for each in (journal, reader):
        assert len((await load(each, Span(await each.head(NAME)))).events) == 1
        assert (len(await read_all(each)), await values(each, other)) == (1, {})
        assert await each.first_reminders(other, [(b"", b"z")], 1) == [(0, {})]
    assert (await journal.compact(), await erase_stream(journal, NAME)) == (0, True)
    assert sql("SELECT to_regclass('tenure_journal_values') IS NULL") == ["t"]

    sql(f"SET ROLE app; {SCHEMA.script(schema)}")  # it passes the role's privileges on
    assert await journal.append([with_value]) == [DONE]
    assert await values(reader, other) == {b"k": b"v"}
    await write(journal, await claim(journal), b"b")
    assert await erase_stream(journal, NAME)
    assert len((await journal.read(*TYPE)).erasures) == 1
    await journal.identity()
    assert "sequences" not in caplog.text


async def test_procedures_that_the_script_of_0_2_has_put_back_are_replaced(connect, sql):
    await connect().identity()
    sql(
        """CREATE OR REPLACE PROCEDURE tenure_journal_read_v1(journal text, type_id bigint,
        after bigint, most bigint, INOUT reply bytea) LANGUAGE plpgsql AS 'BEGIN /* old */ END'"""
    )
    await connect().identity()
    source = "prosrc FROM pg_proc WHERE oid = 'tenure_journal_read_v1'::regproc"
    assert "/* old */" not in "".join(sql(f"SELECT {source}"))


async def test_role_that_may_not_upgrade_keeps_all_features_of_0_3(
    connect, server, schema, sql, install, caplog
):
    install("0.3")
    member = add_member(sql, server, schema)
    sql(f"GRANT SELECT, UPDATE ON ALL SEQUENCES IN SCHEMA {schema} TO {schema}")
    sql("ALTER TABLE tenure_journal_streams ALTER id RESTART")  # it still repairs this
    journal = connect(member)
    head = await write(journal, await claim(journal), b"a", values={b"k": b"v"})
    assert (await values(journal, head), len(await read_all(journal))) == ({b"k": b"v"}, 1)
    assert "cannot upgrade" in caplog.text


@pytest.mark.core
async def test_role_that_may_not_upgrade_keeps_all_features_of_0_7(
    connect, server, schema, sql, install, caplog
):
    install("0.7")
    journal = connect(add_member(sql, server, schema))
    head = await write(journal, await claim(journal), b"a", receipts={b"k": RECEIPT})
    (claimed,) = await journal.claim_and_load([ClaimRequest(NAME, keys=[b"k"])])
    assert claimed.receipts == {b"k": RECEIPT}
    await journal.expire_receipts(0)
    assert await journal.receipt_keys([head], 9) == [[]]
    assert "cannot upgrade" in caplog.text


async def test_claims_bring_no_reads_until_the_upgrade_from_0_4(
    connect, server, schema, sql, install, monkeypatch
):
    install("0.4")
    monkeypatch.setattr(postgresql_calls, "UPGRADE_EVERY_S", 3600.0)
    journal, request = connect(add_member(sql, server, schema)), ClaimRequest(NAME, keys=[b"k"])
    await write(journal, await claim(journal), b"a", receipts={b"k": RECEIPT})
    before = journal.requests
    (claimed,) = await journal.claim_and_load([request])
    assert (claimed.head.seq, claimed.page, journal.requests - before) == (1, None, 1)
    await connect().identity()
    later = postgresql_calls.boot_time_s() + 3600
    monkeypatch.setattr(postgresql_calls, "boot_time_s", lambda: later)
    (claimed,) = await journal.claim_and_load([request])
    assert (claimed.page.seq, claimed.receipts) == (1, {b"k": RECEIPT})


async def test_due_rows_have_no_kinds_until_the_upgrade_from_0_4(
    connect, server, schema, sql, install, monkeypatch
):
    install("0.4")
    journal = connect(add_member(sql, server, schema))
    await write(journal, await claim(journal), reminders={b"r": DUE})
    listed = await journal.due(*NAME[:2])
    assert await journal._due_kinds(listed) is None
    await connect().identity()
    later = postgresql_calls.boot_time_s() + 3600
    monkeypatch.setattr(postgresql_calls, "boot_time_s", lambda: later)
    assert await journal._due_kinds(listed) == [[(b"", DUE.kind.name)]]


async def test_only_an_erasing_commit_waits_for_the_upgrade_from_0_4(
    connect, server, schema, sql, install
):
    install("0.4")
    journal = connect(add_member(sql, server, schema))
    head = await claim(journal)
    other = await claim(journal, head.name._replace(entity_id=b"other"))
    assert (await journal.heads([head.name]), await journal.prune([head])) == ([head], 0)
    batch = [commit(head, b"a", erases=True), commit(other, values={b"k": b"v"})]
    assert await journal.append(batch) == [Outcome.BUSY, Outcome.DONE]
    await connect().identity()
    assert await journal.append(batch) == [Outcome.DONE] * 2


@pytest.mark.parametrize(
    ("version", "condition"),
    [
        ("0.2", "raise_exception"),
        ("0.3", "raise_exception"),
        ("0.2", "feature_not_supported"),
        ("0.2", "undefined_table"),
    ],
)
async def test_upgrade_that_a_trigger_refuses_is_repeated_later(
    connect, schema, sql, install, caplog, version, condition
):
    install(version)
    sql(FREEZE.format(schema=schema, condition=condition))
    try:
        journal = connect()
        head = await write(journal, await claim(journal), b"a")
    finally:
        sql(f"DROP EVENT TRIGGER {schema}")
    (warning,) = (each for each in caplog.records if "cannot upgrade" in each.message)
    assert "go through migrations" in warning.error
    await journal.identity()
    assert sql("SELECT to_regproc('tenure_journal_open4_v1') IS NOT NULL") == ["t"]
    head = await write(journal, head, b"b", values={b"k": b"v"})
    assert await replay(journal, head) == [b"a", b"b"]


async def test_creation_that_a_trigger_refuses_is_an_outage(connect, schema, sql):
    sql(f"CREATE SCHEMA {schema} AUTHORIZATION app")
    sql(FREEZE.format(schema=schema, condition="raise_exception"))
    journal = connect()
    try:
        with pytest.raises(errors.JournalUnavailableError, match="go through migrations"):
            await journal.identity()
    finally:
        sql(f"DROP EVENT TRIGGER {schema}")
    assert await journal.identity()


@pytest.mark.parametrize(
    "statement",
    ["RAISE 'not today'", "RAISE unique_violation", "PERFORM FROM audit", "PERFORM audit()"],
)
async def test_error_in_a_row_trigger_is_an_outage(connect, sql, statement):
    journal = connect()
    head = await claim(journal)
    sql(f"""CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN {statement}; END $$;
        CREATE TRIGGER refuse AFTER INSERT ON tenure_journal_events EXECUTE FUNCTION refuse()""")
    with pytest.raises(errors.JournalUnavailableError):
        await journal.append([commit(head, b"a")])
    sql("DROP TRIGGER refuse ON tenure_journal_events")
    assert await replay(journal, await write(journal, head, b"a")) == [b"a"]


@pytest.mark.parametrize("version", ["0.2", "0.3"])
async def test_upgrade_passes_execute_privileges_on(connect, server, schema, sql, install, version):
    install(version)
    member, reader = add_member(sql, server, schema), f"Reader {schema}"
    sql(f"""REVOKE EXECUTE ON ALL PROCEDURES IN SCHEMA {schema} FROM PUBLIC;
        GRANT EXECUTE ON ALL PROCEDURES IN SCHEMA {schema} TO {schema};
        CREATE ROLE "{reader}";
        GRANT EXECUTE ON PROCEDURE tenure_journal_load_v1 TO "{reader}";
        SET ROLE app; {SCHEMA.script(schema)}""")
    assert executable(sql, schema, schema) == SCHEMA.procedures.keys()
    reads = {"load", "load2", "values", "peek_values", "reminders"}
    assert executable(sql, schema, reader) == reads
    assert executable(sql, schema, "public") == set()
    journal = connect(member)
    head = await write(journal, await claim(journal), b"a", b"b", superseded=1)
    await compact(journal)
    assert [data for _, data in (await load(journal, Span(head))).events] == [b"b"]


def test_each_added_procedure_has_a_predecessor_in_0_2(schema, sql, install):
    install("0.2")
    released = executable(sql, schema, "public")
    assert PREDECESSORS.keys() == SCHEMA.procedures.keys() - released
    assert set(PREDECESSORS.values()) <= released


@pytest.fixture
def old(url, tmp_path):
    """Evaluate a call in a process of release 0.3, and return the text of its result."""
    with subprocess.Popen(
        [sys.executable, "-m", "tests.compat.journal_shell", url],
        env=os.environ | releases.environment(releases.extract(tmp_path, "0.3")),
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as process:

        def evaluate(call):
            print(call, file=process.stdin, flush=True)
            return process.stdout.readline().strip()

        yield evaluate


async def test_process_of_0_3_keeps_working_through_the_upgrade(old, connect, sql):
    old("claim(journal)")
    assert "seq=1" in old("write(journal, _, b'old')")
    new = connect()
    identity, (_, position) = await new.identity(), await new.read(*TYPE)
    assert "seq=2" in old("write(journal, _, b'old')")
    await write(new, await claim(new), b"new", values={b"k": b"v"})
    assert old("journal.identity()") == repr(identity)
    assert old(f"read_all(journal, {position})") == repr(await read_all(new, position))
    assert len(await read_all(new, position)) == 2
    source = sql("SELECT prosrc FROM pg_proc WHERE oid = 'tenure_journal_read2_v1'::regproc")
    assert "pg_database" in "".join(source)  # its setup script has not run again


async def test_process_of_0_3_refuses_the_target_of_an_unfinished_copy(old, url):
    target = PostgresRows(url)
    try:
        assert await target.reserve()
    finally:
        await target.close()
    assert "JournalFormatError" in old("claim(journal)")
