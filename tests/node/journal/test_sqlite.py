"""The SQLite journal's files, locks, query plans and documented commands."""

import asyncio
import contextlib
import re
import shutil
import sqlite3
import subprocess
import sys
import time

import pytest

from node.journal import errors, sqlite_statements, sqlite_tables
from node.journal.conformance import (
    DONE,
    FENCED,
    NAME,
    JournalContract,
    check,
    claim,
    claim_all,
    commit,
    names,
    read_all,
    replay,
    write,
)
from node.journal.sqlite import SqliteJournal
from node.journal.sqlite_database import with_values
from node.journal.store import Span
from tests.docs.pages import block
from tests.node.journal.sqlite_files import WRITER
from tests.node.journal.support import fill_and_recover, run_documented, small_disk


@pytest.fixture
def path(tmp_path):
    return tmp_path / "journal.db"


@pytest.fixture
async def connect(path):
    async with contextlib.AsyncExitStack() as stack:

        def connect_one(file=path, **options):
            journal = SqliteJournal(file, **options)
            stack.push_async_callback(journal.close)
            return journal

        yield connect_one


def sql(path, script):
    with contextlib.closing(sqlite3.connect(path)) as db:
        db.executescript(script)


def files(path):
    return sorted(file.name for file in path.parent.iterdir())


async def test_read_only_journal_creates_nothing(connect, path):
    with pytest.raises(errors.JournalNotFoundError, match=r"journal\.db"):
        await connect(read_only=True).streams()
    assert files(path) == []
    sql(path, "CREATE TABLE other (x)")
    before = path.read_bytes()
    with pytest.raises(errors.JournalNotFoundError):
        await connect(read_only=True).streams()
    assert path.read_bytes() == before
    writer, reader = connect(), connect(read_only=True)
    await claim(writer)
    await writer.close()
    assert len(await reader.streams()) == 1
    await reader.close()
    assert files(path) == ["journal.db", "journal.db.confirmed"]


@pytest.mark.parametrize("suffixes", [[""], ["-wal"], ["-shm"], ["", "-wal", "-shm"]])
async def test_deleted_file_is_never_created_again(connect, path, suffixes):
    journal = connect()
    head = await write(journal, await claim(journal), b"a")
    for suffix in suffixes:
        path.with_name(path.name + suffix).unlink()
    for each in (commit(head, b"b"), check(head)):
        with pytest.raises(errors.JournalReplacedError, match="restart"):
            await journal.append([each])
    await journal.close()
    assert path.exists() == ("" not in suffixes)
    if path.exists():
        assert await replay(connect(), head) == [b"a"]


async def test_journal_replaced_by_its_own_backup_is_refused(connect, path):
    journal = connect()
    head = await claim(journal)
    sql(path, f"VACUUM INTO '{path}.old'")
    shutil.move(f"{path}.old", path)
    with pytest.raises(errors.JournalReplacedError):
        await journal.append([commit(head, b"a")])


@pytest.mark.parametrize(
    ("change", "error", "text"),
    [
        ("UPDATE tenure_journal_meta SET format = 2", errors.JournalFormatError, "format 2"),
        ("UPDATE tenure_journal_meta SET journal_id = 'x'", errors.JournalReplacedError, "id"),
        ("DROP TABLE tenure_journal_events", errors.JournalReplacedError, "no such table"),
    ],
)
async def test_change_in_place_stops_a_running_writer(connect, path, change, error, text):
    journal = connect()
    head = await claim(journal)
    sql(path, change)
    with pytest.raises(error, match=text):
        await journal.append([commit(head, b"a")])


@pytest.mark.parametrize("read_only", [False, True])
async def test_newer_format_is_refused_on_opening(connect, path, read_only):
    await connect().identity()
    sql(path, "UPDATE tenure_journal_meta SET format = 2")
    with pytest.raises(errors.JournalFormatError, match=r"format 2.*format 1"):
        await connect(read_only=read_only).identity()


@pytest.mark.parametrize(
    ("change", "seq"),
    [
        ("DELETE FROM tenure_journal_events WHERE seq = 2", 2),
        ("DELETE FROM tenure_journal_events WHERE seq = 3", 3),
        ("UPDATE tenure_journal_events SET data = CAST(x'ff' AS TEXT) WHERE seq = 2", 2),
        ("UPDATE tenure_journal_events SET data = 7, kind = 'x' WHERE seq = 2", 2),
        ("UPDATE tenure_journal_events SET kind = kind + (1 << 40) WHERE seq = 2", 2),
        (
            "UPDATE tenure_journal_events SET (data, checksum) = (SELECT data, checksum "
            "FROM tenure_journal_events WHERE seq = 1) WHERE seq = 2",
            2,
        ),
        ("UPDATE tenure_journal_kinds SET shape = x'00'", 1),
        ("UPDATE tenure_journal_streams SET seq = 2", 3),
    ],
)
async def test_damage_names_the_first_unusable_event(connect, path, change, seq):
    journal = connect()
    await write(journal, await claim(journal), b"1", b"2", b"3")
    sql(path, change)
    head = await claim(journal)
    (result,) = await journal.load([Span(head)])
    if not isinstance(result, Exception):
        (result,) = await journal.load([Span(head, result.seq)])
    assert (type(result), result.name, result.seq) == (errors.JournalDamagedError, NAME, seq)
    assert await journal.erase(head) is DONE
    assert await replay(journal, await claim(journal)) == []


async def test_corrupt_file_is_reported_as_damage(connect, path):
    journal = connect()
    head = await write(journal, await claim(journal), b"a")
    await journal.close()
    stored = path.read_bytes()
    path.write_bytes(stored[:8192].ljust(len(stored), b"\xff"))
    with pytest.raises(errors.JournalDamagedError, match="backup"):
        await connect().load([Span(head)])


async def test_commit_that_timed_out_on_a_lock_can_be_repeated(connect, path):
    head, journal = await claim(connect()), connect(request_timeout_s=0.1)
    with contextlib.closing(sqlite3.connect(path)) as other:
        other.execute("BEGIN IMMEDIATE")
        with pytest.raises(errors.JournalUnavailableError, match=r"lock"):
            await journal.append([commit(head, b"a")])
        assert await connect().append([check(head)]) == [DONE]
    await write(connect(), head, b"a")
    await journal.close()
    assert [entry.data for entry in await read_all(connect())] == [b"a"]


async def test_erased_data_is_not_left_in_the_file(connect, path):
    journal = connect()
    await journal.erase(await write(journal, await claim(journal), b"private", b"private" * 5000))
    await journal.close()
    assert files(path) == ["journal.db", "journal.db.confirmed"]
    assert b"private" not in path.read_bytes()


async def test_commits_proceed_beside_a_busy_event_loop(connect):
    journal = connect()
    heads = await claim_all(journal, names(256))
    append = asyncio.create_task(journal.append([commit(head, b"x") for head in heads]))
    while not append.done():  # the request's own timeout ends a starved append
        until = time.perf_counter() + 0.001
        while time.perf_counter() < until:
            pass
        await asyncio.sleep(0)
    assert append.result() == [DONE] * 256


@pytest.mark.parametrize("count", [1, 256])
def test_no_statement_scans_a_growing_table(count):
    statements = [*sqlite_statements.ERASE_ROWS, *sqlite_statements.SETTLE_MARKS]
    statements += [sqlite_tables.META, sqlite_tables.KEEP_POSITION]
    statements += [
        text
        for name, text in vars(sqlite_statements).items()
        if re.fullmatch("[A-Z][A-Z_]+", name) and isinstance(text, str) and name != "TYPES"
    ]
    widths = {"ADD_TYPES": 3, "CLAIM": 3, "ADD_KINDS": 3, "ADD_EVENTS": 5, "SET_SNAPSHOTS": 5}
    widths |= {"SET_VALUES": 4}
    widths = {getattr(sqlite_statements, name): width for name, width in widths.items()}
    with contextlib.closing(sqlite3.connect(":memory:")) as db:
        db.executescript(sqlite_tables.TABLES)
        db.executescript(sqlite_tables.ADDED_TABLES.format(database="main"))
        db.executescript(";".join(sqlite_statements.INDEX_OUTCOMES))
        for statement in statements:
            whole = statement.replace("{selection}", sqlite_statements.EXPIRED)
            text = with_values(
                whole.replace("{table}", "receipts"), count, widths.get(statement, 7)
            )
            numbers = len(re.findall(r"\?(?!\d)", text)) + len({*re.findall(r"\?\d", text)})
            for *_, step in db.execute(f"EXPLAIN QUERY PLAN {text}", [1] * numbers):
                scan = r"SCAN (tenure_\w+|[cefhmrs])\b(?!.*_pending)|.*TEMP B-TREE FOR .*ORDER"
                assert not re.match(scan, step), text
                if "key, stream) IN" in text or "stream, key) IN" in text:
                    assert not step.endswith("(stream=?)"), text


async def test_documented_backup_and_restore(connect, path):
    journal = connect()
    identity, saved = await journal.identity(), await write(journal, await claim(journal), b"a")
    run_documented("sqlite-backup", path.parent)
    stale = await write(journal, await claim(journal), b"lost")
    assert await replay(connect(path.parent / "backup.db", read_only=True), saved) == [b"a"]
    await journal.close()
    run_documented("sqlite-restore", path.parent)
    journal = connect()
    head = await write(journal, await claim(journal), b"b")
    assert await journal.append([commit(stale, b"late")]) == [FENCED]
    assert (await journal.identity(), await replay(journal, head)) == (identity, [b"a", b"b"])


def test_documented_examples(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    exec(block("docs/custom-stores.md", "conformance"), defined := {})
    suite = defined["TestMyJournal"]()
    suite.folder = tmp_path
    assert isinstance(suite, JournalContract)
    assert asyncio.run(suite.connect()).path == tmp_path / "journal.db"


@pytest.mark.slow
async def test_full_disk_loses_nothing(connect):
    with small_disk() as disk:
        await fill_and_recover(connect(disk / "journal.db"), disk)


@pytest.mark.slow
def test_killed_writer_loses_no_acknowledged_commit(path):
    async def stored():
        journal = SqliteJournal(path)
        try:
            return await replay(journal, await claim(journal))
        finally:
            await journal.close()

    for _ in range(3):
        command = [sys.executable, "-c", WRITER, path]
        with subprocess.Popen(command, stdout=subprocess.PIPE) as writer:
            lines = [writer.stdout.readline() for _ in range(50)]
            writer.kill()
            acknowledged = int([*lines, *writer.stdout][-1])
        events = asyncio.run(stored())
        assert events == [b"%d" % number for number in range(len(events))]
        assert len(events) - acknowledged in (0, 1)
