"""`tenure journal copy` between SQLite files."""

import asyncio
import random
import shutil
import sqlite3
import tracemalloc
from contextlib import closing

import pytest

from node.cli.journal_copy import copy
from node.journal.conformance import NAME, claim, write
from node.journal.copying.tables import STORED
from node.journal.errors import JournalDamagedError
from node.journal.store import Span
from node.persistence.hosting import deployment
from node.persistence.hosting.catalog import Catalog
from tests.compat.record import FOLDERS
from tests.node.journal.copies import CopyContract, RefusalContract, fill, opened, run_copy


@pytest.fixture
def source(tmp_path):
    return f"sqlite://{tmp_path}/source.db"


@pytest.fixture
def target(tmp_path):
    return f"sqlite://{tmp_path}/target.db"


@pytest.fixture
def execute(tmp_path):
    def execute_in_source(sql):
        with closing(sqlite3.connect(tmp_path / "source.db", isolation_level=None)) as database:
            return database.execute(sql).fetchall()

    return execute_in_source


class TestSqliteToSqlite(CopyContract, RefusalContract):
    pass


@pytest.mark.slow
def test_command_shows_progress_and_leaves_the_source_as_it_was(
    source, target, execute, tmp_path, capsys
):
    asyncio.run(fill(source))
    tables = {name for (name,) in execute("SELECT tbl_name FROM sqlite_schema")}
    assert tables - STORED == {"tenure_stamp"}
    execute("CREATE TABLE balances (cents)")
    before = (tmp_path / "source.db").read_bytes()
    code, result, error = run_copy(capsys, source, target, "--keep-source")
    assert (code, result["location"], result["not_copied"]) == (0, target, ["balances"])
    for step in ("counting", "copying", "verifying"):
        assert f"{step} events: 1,111 of 1,111 rows" in error
    assert (tmp_path / "source.db").read_bytes() == before
    names = sorted(each.name for each in tmp_path.iterdir())
    assert names == ["source.db", "source.db.confirmed", "target.db"]


@pytest.mark.parametrize(
    ("words", "exit_code", "text"),
    [
        ("sqlite:missing.db sqlite:target.db", 66, "there is no journal"),
        ("sqlite:source.db sqlite:source.db", 1, "to itself"),
        ("sqlite:source.db sqlite:link.db", 1, "itself"),
        ("sqlite:source.db memory:", 2, "name SQLite or PostgreSQL"),
        ("sqlite:source.db sqlite:nowhere/target.db", 2, "no folder"),
        ("sqlite:source.db sqlite:notes.txt", 2, "not an SQLite database"),
        ("sqlite:notes.txt sqlite:target.db", 65, "not a database"),
        ("sqlite:source.db postgresql://app:hunter2@localhost/app?oops=1", 2, "oops"),
        ("postgres//app:hunter2@localhost/app sqlite:target.db", 2, "URL"),
        ("sqlite:source.db sqlite:target.db postgresql://app:hunter2@localhost/x", 2, "unrecog"),
    ],
)
def test_bad_arguments_create_nothing_and_show_no_password(
    source, tmp_path, monkeypatch, capsys, words, exit_code, text
):
    async def create():
        async with opened(source) as journal:
            await claim(journal)

    asyncio.run(create())
    monkeypatch.chdir(tmp_path)
    (tmp_path / "link.db").symlink_to("source.db")
    (tmp_path / "notes.txt").write_text("not a journal" * 100)
    before = set(tmp_path.iterdir())
    code, _, error = run_copy(capsys, *words.split())
    assert (code, text in error, "hunter2" in error) == (exit_code, True, False), error
    assert set(tmp_path.iterdir()) == before


@pytest.mark.parametrize(
    ("change", "exit_code", "text"),
    [
        ("CREATE TABLE tenure_journal_future (x)", 1, "tenure_journal_future"),
        ("UPDATE tenure_journal_meta SET format = 2", 1, "format 2"),
        ("UPDATE tenure_journal_meta SET format = 0", 1, "has not finished"),
        ("UPDATE tenure_journal_values SET data = 7", 65, "members refuse"),
    ],
)
def test_source_that_cannot_be_copied_whole_is_refused(
    source, target, execute, capsys, change, exit_code, text
):
    asyncio.run(fill(source))
    execute(change)
    code, _, error = run_copy(capsys, source, target)
    assert (code, text in error) == (exit_code, True), error


async def test_damage_is_reported_and_stays_damage(source, target, execute, capsys):
    await fill(source)
    for table in ("events", "snapshots", "receipts", "reminders", "values"):
        execute(f"""UPDATE tenure_journal_{table} SET checksum = checksum + 1
            WHERE checksum = (SELECT checksum FROM tenure_journal_{table} WHERE stream > 0)""")
    assert (await copy(source, target))["damaged_rows"] == 5
    assert str(NAME) in capsys.readouterr().err
    async with opened(target) as journal:
        (page,) = await journal.load([Span(await journal.head(NAME))])
    assert isinstance(page, JournalDamagedError)


@pytest.mark.slow
def test_copy_of_damaged_rows_does_not_exit_as_a_success(source, target, execute, capsys):
    asyncio.run(fill(source))
    execute("UPDATE tenure_journal_values SET checksum = checksum + 1")
    for _ in range(2):  # a repeat finds the copy complete
        code, _, error = run_copy(capsys, source, target)
        assert (code, "members refuse" in error) == (65, False), error


async def test_copy_keeps_the_catalog_but_belongs_to_no_lease_store(source, target):
    async with opened(source) as journal:
        catalog = Catalog(journal, "shop", random.Random(1))
        await deployment.enter(catalog, "leases.db in the journal's directory")
        await catalog.update("samples", lambda _: {"kept": True})
    await copy(source, target)
    async with opened(target) as journal:
        catalog = Catalog(journal, "shop", random.Random(1))
        assert await catalog.read("samples") == {"kept": True}
        assert (await deployment.enter(catalog, "the journal's database")).admits(
            "the journal's database"
        )


async def test_journal_of_0_2_is_copied_without_being_upgraded(source, target, execute, tmp_path):
    shutil.copy(FOLDERS["0.2"] / "journal.sqlite", tmp_path / "source.db")
    await copy(source, target)
    assert execute("SELECT 1 FROM sqlite_schema WHERE name = 'tenure_journal_values'") == []
    async with opened(source, read_only=True) as old, opened(target) as new:
        heads = [head for head in await old.streams() if head.name.type_name]
        spans = [Span(head, reminders=False) for head in heads]
        assert await new.load(spans) == await old.load(spans) != []


@pytest.mark.slow
async def test_memory_does_not_grow_with_the_journal(source, target, monkeypatch):
    monkeypatch.setattr("node.journal.copying.sqlite.CHUNK_BYTES", 1 << 18)
    async with opened(source) as journal:
        await write(journal, await claim(journal), *[bytes(1 << 16)] * 128)
    tracemalloc.start()
    try:
        await copy(source, target)
        assert tracemalloc.get_traced_memory()[1] < 2 << 20  # of 8 MiB
    finally:
        tracemalloc.stop()
