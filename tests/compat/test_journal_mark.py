"""The mark of an SQLite journal's last commit, beside a release that knows none."""

import asyncio
import os
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing

import pytest

from node.journal.conformance import claim, replay, write
from node.journal.errors import JournalDamagedError
from tests.compat import release as releases
from tests.node.journal.copies import opened

pytestmark = pytest.mark.core

URL = "sqlite:journal.db"


@pytest.fixture(autouse=True)
def _in_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture(scope="module")
def old(tmp_path_factory):
    source = releases.extract(tmp_path_factory.mktemp("release"), releases.LATEST)

    def run(*words, calls=()):
        return subprocess.run(
            [sys.executable, "-m", *words],
            env=os.environ | releases.environment(source),
            input="".join(f"{each}\n" for each in calls),
            stdout=subprocess.PIPE,
            text=True,
            check=True,
            timeout=120,
        ).stdout

    return run


def store(*events, url=URL):
    async def work():
        async with opened(url) as journal:
            return await replay(journal, await write(journal, await claim(journal), *events))

    return asyncio.run(work())


def store_with(old, event):
    calls = "claim(journal)", f"write(journal, _, {event!r})"
    assert "Error" not in old("tests.compat.journal_shell", URL, calls=calls)


@pytest.mark.slow
def test_a_rollback_and_its_commands_leave_a_journal_that_opens(old):
    """Covers I-1821."""
    store_with(old, b"1")
    shutil.copy("journal.db", "unstamped.db")
    store(b"2")
    store_with(old, b"3")
    old("node", "journal", "backup", "backup.db")
    assert store(b"lost") == [b"1", b"2", b"3", b"lost"]

    old("node", "journal", "restore", "backup.db")
    store_with(old, b"4")
    assert store() == [b"1", b"2", b"3", b"4"]
    old("node", "journal", "copy", URL, "sqlite:copy.db", "--keep-source")
    assert store(url="sqlite:copy.db") == [b"1", b"2", b"3", b"4"]

    shutil.copy("unstamped.db", "journal.db")
    with pytest.raises(JournalDamagedError, match="went back"):
        store()


def test_the_stored_forms_of_the_stamp_and_the_mark(tmp_path):
    def execute(script):
        with closing(sqlite3.connect("journal.db")) as database:
            database.executescript(script)

    store(b"1")
    execute("UPDATE tenure_journal_meta SET journal_id = 'copy.0123'")
    (tmp_path / "journal.db.confirmed").write_text("04000000000000000000 a39ac577\n")
    execute("UPDATE tenure_stamp SET stamp = 3999999999999999999")
    with pytest.raises(JournalDamagedError, match="went back"):
        store()
    execute("UPDATE tenure_stamp SET stamp = 4000000000000000000")
    assert store() == [b"1"]
