"""Other users cannot read a new SQLite file, its group can, and an existing one keeps its mode."""

import asyncio
import os
from pathlib import Path

import pytest

from lease import from_url
from node.cli import entry
from node.entity_stores.urls import entity_store_of
from node.journal.conformance import claim, write
from node.services.projections.sqlite import SqliteFileDatabase
from tests.node.journal.copies import closing, opened


@pytest.fixture(autouse=True)
def _usual_umask(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    before = os.umask(0o022)
    yield
    os.umask(before)


def modes(name):
    return [each.stat().st_mode & 0o777 for each in Path().glob(f"{name}*")]


async def modes_of_an_open_journal(name="journal.db", url="sqlite:journal.db"):
    async with opened(url) as journal:
        await write(journal, await claim(journal), b"secret")
        return modes(name)


async def test_a_new_journal_and_its_logs():
    assert await modes_of_an_open_journal() == [0o640] * 4


async def test_a_new_journal_behind_a_link():
    os.symlink("real.db", "link")
    assert await modes_of_an_open_journal("real.db", "sqlite:link") == [0o640] * 4


async def test_a_stricter_umask_applies():
    os.umask(0o077)
    assert await modes_of_an_open_journal() == [0o600] * 4


async def test_an_existing_journal_keeps_its_mode():
    await modes_of_an_open_journal()
    os.chmod("journal.db", 0o664)
    assert await modes_of_an_open_journal() == [0o664] * 4


async def test_new_stores_of_leases_entities_and_read_models():
    async with (
        closing(from_url("sqlite:leases.db")) as leases,
        closing(entity_store_of("sqlite:entities.db")) as entities,
        closing(SqliteFileDatabase("model.db")) as model,
    ):
        await leases.read("any")
        await entities.load("any", 0)
        async with model.transaction():
            assert modes("") == [0o640] * 9


def test_new_backups_and_copies_of_a_journal_that_all_can_read():
    asyncio.run(modes_of_an_open_journal())
    Path("journal.db").chmod(0o644)
    for command in (
        "backup backup.db",
        "restore backup.db",
        "copy sqlite:journal.db sqlite:copy.db",
    ):
        assert entry.main(["journal", *command.split()]) == 0
    assert modes("backup.db") + modes("copy.db") == [0o640] * 2
    assert set(modes("journal.db")) == {0o644}

    Path("backup.db").chmod(0o644)
    assert entry.main(["journal", "restore", "backup.db", "--journal", "sqlite:new.db"]) == 0
    assert modes("new.db") == [0o640]
