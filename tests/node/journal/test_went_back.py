"""An SQLite journal that lacks confirmed commits is refused, and an intact one never is."""

# ruff: noqa: ASYNC240

import asyncio
import contextlib
import os
import random
import re
import shutil
import sqlite3
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness.processes import ROOT
from lease import from_url
from node.cli import entry
from node.journal.conformance import DUE, RECEIPT, claim, replay, write
from node.journal.errors import JournalDamagedError
from node.journal.sqlite_database import Database
from tests.node.journal.copies import closing, opened, run_copy
from tests.node.journal.starts import Page, member, visit, warnings
from tests.support.checklist import check, shows
from tests.support.waiting import until

pytestmark = pytest.mark.core

URL = "sqlite:journal.db"
JOURNAL, LOG, MARK = map(Path, ("journal.db", "journal.db-wal", "journal.db.confirmed"))

KILLED_MEMBER = """
import asyncio, os, sys
from tests.node.journal.starts import Page, member

async def main():
    async with member("sqlite:journal.db", lease=sys.argv[1], downing="keep-majority") as system:
        for _ in range(3):
            await system.entities(Page)["home"].visit.options(timeout_s=60)()
        os._exit(0)

asyncio.run(main())
"""

WRITER = """
import asyncio, sys
from node.journal.conformance import NAME, claim, write
from node.journal.sqlite import SqliteJournal

async def main():
    journal = SqliteJournal("journal.db")
    head = await claim(journal, NAME._replace(entity_id=sys.argv[1].encode()))
    print(flush=True)
    for _ in range(100_000):
        head = await write(journal, head, b"x")
        await asyncio.sleep(0.001)

asyncio.run(main())
"""


@pytest.fixture(autouse=True)
def _in_directory(tmp_path, monkeypatch):
    (tmp_path / "data").mkdir()
    monkeypatch.chdir(tmp_path / "data")
    monkeypatch.setenv("PYTHONPATH", str(ROOT))


async def store(*events, url=URL):
    """Append events, and return all that the stream has."""
    async with opened(url) as journal:
        head = await claim(journal)
        return await replay(journal, await write(journal, head, *events) if events else head)


def files():
    return {each: each.read_bytes() for each in Path().iterdir()}


def put_back(contents):
    for path, content in contents.items():
        path.write_bytes(content)


async def crash_after(*events):
    """Leave the files of a killed member. Return its log as it was before the events."""
    async with opened(URL) as journal:
        head = await claim(journal)
        earlier = LOG.read_bytes()
        await write(journal, head, *events)
        left = files()
    put_back(left)
    return earlier


async def refusal():
    with pytest.raises(JournalDamagedError, match="went back") as raised:
        await store()
    return str(raised.value)


async def command(*words):
    assert await asyncio.to_thread(entry.main, ["journal", *words]) == 0


@pytest.mark.slow
@pytest.mark.parametrize("lease", ["sqlite:leases.db", URL])
async def test_a_member_refuses_a_journal_without_its_log_until_that_is_back(lease):
    """Covers I-1820."""
    settings = {"lease": lease, "downing": "keep-majority"}  # no start waits for the killed member
    assert await visit(URL, **settings) == 1
    killed = [sys.executable, "-c", KILLED_MEMBER, lease]
    await asyncio.to_thread(subprocess.run, killed, check=True, timeout=300)
    log = LOG.read_bytes()
    for each in Path().glob("journal.db-*"):
        each.unlink()
    async with member(URL, **settings) as system:
        await until(lambda: "went back" in system.ready()[1])
        assert not system.ready()[0]
        with pytest.raises(TimeoutError):
            await system.entities(Page)["home"].visits.options(timeout_s=0.2)()
    LOG.write_bytes(log)
    assert await visit(URL, **settings) == 5


@pytest.mark.parametrize("is_young", [True, False])
@pytest.mark.parametrize("loss", ["deleted", "emptied", "truncated"])
async def test_a_lost_log_is_refused_without_a_change_and_can_be_put_back(loss, is_young):
    kept = [] if is_young else await store(b"old")
    earlier = await crash_after(b"new")
    log = LOG.read_bytes()
    LOG.unlink()
    if loss != "deleted":
        LOG.write_bytes(earlier if loss == "truncated" else b"")
    mark = MARK.read_bytes()
    for _ in range(2):
        assert "-wal" in await refusal()
    assert MARK.read_bytes() == mark
    LOG.write_bytes(log)
    assert await store() == [*kept, b"new"]


@pytest.mark.parametrize(
    "change", [{"values": {b"k": b"v"}}, {"receipts": {b"k": RECEIPT}}, {"reminders": {b"r": DUE}}]
)
async def test_the_loss_of_one_commit_without_events_is_refused(change):
    """Covers I-1820."""
    async with opened(URL) as journal:
        head = await write(journal, await claim(journal), b"kept")
        before = files()
        await write(journal, head, **change)
    del before[MARK]
    put_back(before)
    await refusal()


async def test_an_older_copy_is_refused_until_the_suggested_command_has_run(tmp_path):
    os.chdir(Path().absolute().rename(tmp_path / "it's $HOME"))
    await store(b"old")
    older = JOURNAL.read_bytes()
    await store(b"lost")
    JOURNAL.write_bytes(older)
    accept = re.findall("`(.+?)`", await refusal())[-1]
    shell = await asyncio.create_subprocess_shell(accept)
    assert await shell.wait() == 0
    assert await store(b"new") == [b"old", b"new"]
    JOURNAL.write_bytes(older)
    await refusal()


async def test_a_replaced_journal_lacks_the_commits_since_its_restore():
    """It has had more commits than the restored one."""
    await store(b"old")
    await command("backup", "backup.db")
    for _ in range(5):
        await store(b"replaced")
    await command("restore", "backup.db")
    assert await store(b"new") == [b"old", b"new"]
    (replaced,) = Path().glob("journal.db.replaced-*")
    replaced.rename(JOURNAL)
    await refusal()


@pytest.mark.slow
def test_the_check_and_a_copy_refuse_it_and_a_restore_ends_that(capsys):
    """Covers I-1820."""

    def checked():
        return check(capsys, "--found", f"--journal=sqlite://{JOURNAL.absolute()}")["journal"]

    asyncio.run(store(b"old"))
    asyncio.run(command("backup", "backup.db"))
    asyncio.run(crash_after(b"lost"))
    assert shows(checked(), "skipped", "can be written")
    shutil.copy("backup.db", JOURNAL)
    assert shows(checked(), "failed", "went back")
    code, _, error = run_copy(capsys, URL, "sqlite:copy.db")
    assert (code, "went back" in error, Path("copy.db").exists()) == (65, True, False)
    asyncio.run(command("restore", "backup.db"))
    assert shows(checked(), "skipped", "can be written")
    assert asyncio.run(store()) == [b"old"]


async def test_intact_journals_open_wherever_they_are_moved(tmp_path, caplog):
    """Covers I-1821."""
    await crash_after(b"1")
    shutil.copytree(".", tmp_path / "killed")
    with contextlib.closing(sqlite3.connect(JOURNAL)) as other:  # it removes the log
        other.executescript("VACUUM")
    shutil.copy(JOURNAL, "lone.db")
    await store(b"2")
    assert await store(url=f"sqlite://{tmp_path}/killed/journal.db") == [b"1"]
    assert await store(url="sqlite:lone.db") == [b"1"]

    os.chdir(Path().absolute().rename(tmp_path / "moved"))
    JOURNAL.rename("away.db")
    Path("link.db").symlink_to("away.db")
    await store(b"3", url="sqlite:link.db")
    Path("away.db").rename(JOURNAL)
    assert await store() == [b"1", b"2", b"3"]
    assert warnings(caplog) == []


@pytest.mark.parametrize("successor", ["none", "empty file", "lease store", "journal", "copy"])
async def test_the_mark_of_a_deleted_journal_does_not_affect_its_successor(successor):
    """Covers I-1821."""
    await store(url="sqlite:other.db")
    await store(b"deleted")
    JOURNAL.unlink()
    match successor:
        case "empty file":
            JOURNAL.touch()
        case "lease store":
            async with closing(from_url(URL)) as leases:
                await leases.read("any")
        case "journal":
            shutil.copy("other.db", JOURNAL)
        case "copy":
            await command("copy", "sqlite:other.db", URL)
    assert await store(b"new") == [b"new"]
    assert await store() == [b"new"]


@pytest.mark.parametrize("jump_s", [-86_400, 86_400])
async def test_a_jump_of_the_clock_neither_causes_nor_hides_a_refusal(monkeypatch, jump_s):
    await store(b"1")
    older, now_us = JOURNAL.read_bytes(), Database.now_us
    with monkeypatch.context() as patched:
        patched.setattr(Database, "now_us", lambda self: now_us(self) + jump_s * 10**6)
        await store(b"2")
    newer = JOURNAL.read_bytes()
    JOURNAL.write_bytes(older)
    await refusal()
    JOURNAL.write_bytes(newer)
    await store(b"3")
    assert await store() == [b"1", b"2", b"3"]


async def test_a_torn_or_damaged_mark_is_replaced():
    await store(b"1")
    intact = MARK.read_bytes()
    for damaged in (b"", bytes(len(intact)), b"9" + intact[1:], intact[:9], b"\xff" * 9999):
        MARK.write_bytes(damaged)
        older = JOURNAL.read_bytes()
        assert await store() == [b"1"]
    JOURNAL.write_bytes(older)
    await refusal()


async def test_a_mark_that_cannot_be_written_costs_one_warning(caplog):
    MARK.symlink_to("victim")
    assert await store(b"1") == [b"1"]
    (warning,) = warnings(caplog)
    assert ("may go unnoticed" in warning, Path("victim").exists()) == (True, False)


async def test_an_idle_sweep_writes_nothing():
    async with opened(URL) as journal:
        await claim(journal)
        before = LOG.read_bytes(), MARK.read_bytes()
        await journal.expire_receipts()
        assert (LOG.read_bytes(), MARK.read_bytes()) == before


@pytest.mark.slow
async def test_a_journal_opens_beside_writers_and_after_their_kills(how_many):
    """Covers I-1821."""
    rng = random.Random(1)
    for _ in range(how_many(short=2, long=100)):
        with contextlib.ExitStack() as stack:
            for name in "ab":
                program = [sys.executable, "-c", WRITER, name]
                writer = stack.enter_context(subprocess.Popen(program, stdout=subprocess.PIPE))  # noqa: ASYNC220
                stack.callback(writer.kill)
                assert writer.stdout.readline() == b"\n"
            for _ in range(rng.randint(10, 30)):
                async with opened(URL) as journal:
                    await journal.identity()
        await store()
