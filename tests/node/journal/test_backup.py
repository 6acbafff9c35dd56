"""`tenure journal backup` and `restore`."""

import asyncio
import contextlib
import json
import os
import shutil
import sqlite3
import stat
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness.processes import ROOT
from node.cli import entry as cli
from node.journal.conformance import NAME, claim, read_all, replay, write
from node.journal.errors import JournalWentBackError
from tests.compat.record import FOLDERS
from tests.node.journal.copies import fill, observed, opened
from tests.node.journal.sqlite_files import WRITER
from tests.node.journal.support import small_disk

URL = "sqlite:journal.db"

# Ends the process, as a kill would, before the call with the given number that changes the disk.
KILLED = """
import os, sys
from node.cli import entry

left = int(sys.argv[1])

def counted(function):
    def call(*arguments, **options):
        global left
        if not (left := left - 1):
            os._exit(9)
        return function(*arguments, **options)
    return call

for name in ("fsync", "link", "rename", "replace", "unlink"):
    setattr(os, name, counted(getattr(os, name)))
sys.exit(entry.main(["journal", *sys.argv[2:]]))
"""


@pytest.fixture(autouse=True)
def in_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def run(capsys):
    def run_command(*words):
        code = cli.main(["journal", *words])
        out, error = capsys.readouterr()
        return code, out and json.loads(out), error

    return run_command


def store(*events, url=URL):
    """Append events, and return all that the stream has."""

    async def work():
        async with opened(url) as journal:
            head = await claim(journal)
            return await replay(journal, await write(journal, head, *events) if events else head)

    return asyncio.run(work())


def crash_after(event):
    """Leave the files of a killed member, whose last commit is only in the log."""

    async def work():
        async with opened(URL) as journal:
            await write(journal, await claim(journal), event)
            return files()

    for name, content in asyncio.run(work()).items():
        Path(name).write_bytes(content)


def files():
    return {each.name: each.read_bytes() for each in Path().iterdir()}


def execute(file, sql):
    with contextlib.closing(sqlite3.connect(file)) as database:
        database.executescript(sql)


@pytest.mark.slow
def test_restore_brings_back_every_kind_of_row(run):
    asyncio.run(fill(URL))
    before = asyncio.run(observed(URL))
    code, result, _ = run("backup", "it's 100%?.db")
    assert (code, result["rows"]["events"], result["damaged_rows"]) == (0, 1111, 0)
    os.remove("journal.db")
    assert run("restore", "it's 100%?.db")[1] == result | {"replaced": None}
    assert asyncio.run(observed(URL)) == before
    assert sorted(files()) == ["it's 100%?.db", "journal.db"]


def test_restore_keeps_the_replaced_journal_with_its_log_and_readers_notice(run):
    async def read(after):
        async with opened(URL) as journal:
            return (await read_all(journal, after))[-1].position

    store(b"saved")
    run("backup", "backup.db")
    store(b"lost")
    position = asyncio.run(read(0))
    crash_after(b"in the log")
    code, result, error = run("restore", "backup.db")
    assert code == 0, error
    assert store(b"next") == [b"saved", b"next"]
    with pytest.raises(JournalWentBackError):
        asyncio.run(read(position))
    assert run("restore", result["replaced"])[0] == 0
    assert store() == [b"saved", b"lost", b"in the log"]


@pytest.mark.parametrize("content", [None, b"", b"not a database" * 100, 8192])
def test_restore_replaces_a_ruined_journal_and_sets_its_log_aside(run, content):
    store(b"saved")
    run("backup", "backup.db")
    crash_after(b"lost")
    if content is None:
        os.remove("journal.db")
    elif isinstance(content, int):
        os.truncate("journal.db", content)
    else:
        Path("journal.db").write_bytes(content)
    log = files()["journal.db-wal"]
    code, result, error = run("restore", "backup.db", "--journal", URL)
    assert code == 0, error
    assert store() == [b"saved"]
    if not content:
        assert Path(result["replaced"] + "-wal").read_bytes() == log


def scramble(offset):
    def change(path):
        content = path.read_bytes()
        path.write_bytes(content[:offset] + b"\xff" * 4096 + content[offset + 4096 :])

    return change


@pytest.mark.parametrize(
    ("ruin", "exit_code"),
    [
        (os.remove, 66),
        *((lambda path, n=n: os.truncate(path, n), 65) for n in (0, 1, 100, 8192)),
        (lambda path: os.truncate(path, path.stat().st_size - 1), 65),
        (scramble(0), 65),
        (scramble(8192), 65),
        (lambda path: execute(path, "DROP TABLE tenure_journal_meta"), 65),
        (lambda path: execute(path, "UPDATE tenure_journal_meta SET format = 2"), 1),
    ],
)
def test_unusable_file_is_neither_restored_nor_backed_up(run, ruin, exit_code):
    store(b"saved")
    run("backup", "backup.db")
    ruin(Path("backup.db"))
    before = files()
    assert run("restore", "backup.db", "--force")[0] == exit_code
    assert run("backup", "new.db", "--journal", "sqlite:backup.db")[0] == exit_code
    assert files() == before


@pytest.mark.parametrize(
    ("change", "text"),
    [
        ("UPDATE tenure_journal_events SET data = x'00'", "checksums"),
        ("DELETE FROM tenure_journal_streams", "no actor's data"),
        ("UPDATE tenure_journal_meta SET journal_id = 'other'", "with id other"),
    ],
)
def test_doubtful_backup_needs_force(run, change, text):
    store(b"saved")
    run("backup", "backup.db")
    execute("backup.db", change)
    before = files()
    code, _, error = run("restore", "backup.db")
    assert (code, text in error, files()) == (1, True, before)
    assert run("restore", "backup.db", "--force")[0] == 0


def test_retired_source_of_a_copy_needs_force(run):
    store(b"saved")
    run("backup", "backup.db")
    run("copy", URL, "sqlite:copy.db")
    before = files()
    code, _, error = run("restore", "backup.db")
    assert (code, "copy.db" in error, files()) == (1, True, before)
    assert run("restore", "backup.db", "--force")[0] == 0
    assert "retired_for" not in run("info")[1]


@pytest.mark.parametrize(
    "variables",
    [
        {"TENURE_SEEDS": "127.0.0.1:26620"},
        {"TENURE_PORT": "26620"},
        {"TENURE_BIND_PORT": "26620", "TENURE_DATA_PORT": "26621"},
    ],
)
def test_incomplete_network_settings_do_not_matter(run, monkeypatch, variables):
    store(b"saved")
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    for words in (["info"], ["streams"], ["backup", "backup.db"], ["restore", "backup.db"]):
        assert run(*words)[0] == 0


def test_journal_that_a_member_has_created_after_the_loss_needs_no_force(run):
    store(b"saved")
    run("backup", "backup.db")
    os.remove("journal.db")
    store()
    assert "no actor has stored" in run("backup", "empty.db")[2]
    assert (run("restore", "backup.db")[0], store()) == (0, [b"saved"])


def test_backup_of_damaged_rows_is_written_but_is_no_success(run):
    store(b"saved")
    execute("journal.db", "UPDATE tenure_journal_events SET data = x'00'")
    code, result, _ = run("backup", "backup.db")
    assert (code, result["damaged_rows"], "backup.db" in files()) == (65, 1, True)


@pytest.mark.parametrize(
    ("words", "exit_code", "text"),
    [
        ("backup backup.db", 1, "exists"),
        ("backup stale.db", 1, "stale.db-wal exists"),
        ("backup nowhere/backup.db", 1, "cannot write"),
        ("backup sqlite:new.db", 2, "path of a file"),
        ("restore backup.db --journal sqlite:nowhere/journal.db", 1, "cannot write"),
        *(
            (f"{command} {rest}", exit_code, text)
            for command in ("backup", "restore")
            for rest, exit_code, text in (
                *((name, 1, "itself") for name in ("journal.db", "journal.db-wal", "soft", "hard")),
                ("x.db --journal postgresql://app:hunter2@127.0.0.1:1/app", 2, "pg_dump"),
            )
        ),
    ],
)
def test_mistakes_change_nothing(run, words, exit_code, text):
    store(b"saved")
    run("backup", "backup.db")
    os.symlink("journal.db", "soft")
    os.link("journal.db", "hard")
    Path("stale.db-wal").write_bytes(b"log")
    before = files()
    code, _, error = run(*words.split())
    assert (code, text in error, "hunter2" in error) == (exit_code, True, False), error
    assert files() == before


def test_mode_owner_and_symbolic_link_are_kept(run):
    os.symlink("real.db", "journal.db")
    store(b"saved")
    os.chmod("real.db", 0o640)
    owner = (1234, 1234) if os.geteuid() == 0 else (os.geteuid(), os.getegid())
    os.chown("real.db", *owner)
    run("backup", "backup.db")
    assert stat.S_IMODE(os.stat("backup.db").st_mode) == 0o640
    os.chmod("backup.db", 0o444)
    assert run("restore", "backup.db")[0] == 0
    found = os.stat("real.db")
    assert (stat.S_IMODE(found.st_mode), found.st_uid, found.st_gid) == (0o640, *owner)
    assert Path("journal.db").is_symlink()


def test_journal_of_0_2_is_backed_up_and_restored(run):
    shutil.copy(FOLDERS["0.2"] / "journal.sqlite", "journal.db")
    code, result, _ = run("backup", "backup.db")
    assert (code, run("restore", "backup.db")[1]["rows"]) == (0, result["rows"])


@pytest.mark.slow
def test_running_writer_allows_a_backup_but_no_restore(run):
    command, environment = [sys.executable, "-c", WRITER, "journal.db"], {"PYTHONPATH": str(ROOT)}
    with subprocess.Popen(command, stdout=subprocess.PIPE, env=os.environ | environment) as writer:
        try:
            acknowledged = [int(writer.stdout.readline()) for _ in range(50)][-1]
            assert run("backup", "backup.db")[0] == 0
            code, _, error = run("restore", "backup.db", "--force")
            assert (code, "is in use" in error, writer.poll()) == (1, True, None)
        finally:
            writer.kill()

    async def saved():
        async with opened("sqlite:backup.db") as journal:
            return await replay(journal, await journal.head(NAME._replace(entity_id=b"1")))

    events = asyncio.run(saved())
    assert events == [b"%d" % number for number in range(max(len(events), acknowledged))]


@pytest.mark.slow
def test_full_disk_leaves_every_file_as_it_was(run, monkeypatch):
    with small_disk() as disk, monkeypatch.context() as patch:
        patch.chdir(disk)
        store(os.urandom(600_000))
        assert run("backup", "backup.db")[0] == 0
        before = files()
        for words in (("backup", "second.db"), ("restore", "backup.db")):
            code, _, error = run(*words)
            assert (code, "full" in error, files() == before) == (1, True, True), error


@pytest.mark.slow
@pytest.mark.parametrize("command", ["backup new.db", "restore backup.db"])
def test_kill_at_any_step_leaves_the_old_state_or_the_new_one(run, command):
    store(b"saved")
    run("backup", "backup.db")
    crash_after(b"later")
    before, seen = files(), set()
    for step in range(1, 30):
        for name in files():
            os.remove(name)
        for name, content in before.items():
            Path(name).write_bytes(content)
        code = subprocess.run(
            [sys.executable, "-c", KILLED, str(step), *command.split()],
            env=os.environ | {"PYTHONPATH": str(ROOT)},
            timeout=120,
        ).returncode
        others = sorted([*Path().glob("new.db"), *Path().glob("journal.db.replaced-*")])
        assert all(store(url=f"sqlite:{each}") == [b"saved", b"later"] for each in others)
        assert store() == [b"saved", b"later"] or (store() == [b"saved"] and others)
        assert files()["backup.db"] == before["backup.db"]
        seen.add((code, bool(others)))
        if code != 9:
            break
    assert seen == {(9, False), (9, True), (0, True)}
