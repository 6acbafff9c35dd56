"""All processes see one SQLite database when its files are copied, deleted or replaced."""

import asyncio
import contextlib
import os
import selectors
import shutil
import sqlite3
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest
import pytest_asyncio

from lease import LeaseRecord, LeaseUnavailableError, SqliteStore, WriteConflict
from node.entity_stores.sqlite import SqliteEntityStore
from tests.lease.sqlite_threads import listen_to, thread_busy
from tests.style.sources import ROOT
from tests.support.marks import slow_after_first
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.linux("uses OFD locks")

WISH = LeaseRecord(name="job", holder="a#1", token=None, ttl_s=15.0, write_id="1")
SUFFIXES = ("", "-wal", "-shm")
READ_WITH_A_STORE = """
import asyncio, sys
from lease import SqliteStore
async def main():
    store = SqliteStore(sys.argv[1], request_timeout_s=20)
    record = await store.read("job")
    print(record and record.version)
    await store.close()
asyncio.run(main())
"""
READ_WITH_SQLITE = """
import sqlite3, sys
connection = sqlite3.connect(sys.argv[1])
print(connection.execute("SELECT version FROM tenure_leases").fetchone()[0])
connection.close()
"""


@pytest_asyncio.fixture
async def store(tmp_path):
    made = SqliteStore(tmp_path / "leases.db", request_timeout_s=PATIENCE_S)
    yield made
    await made.close()


def in_another_process(program, path):
    command = [sys.executable, "-c", program, str(path)]
    done = subprocess.run(
        command, cwd=ROOT, capture_output=True, text=True, timeout=60, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


def remove(path, suffixes):
    for suffix in suffixes:
        Path(f"{path}{suffix}").unlink()


def open_files():
    return [os.path.realpath(f"/proc/self/fd/{fd}") for fd in os.listdir("/proc/self/fd")]


def open_and_close(path):
    for suffix in SUFFIXES:
        Path(f"{path}{suffix}").read_bytes()


async def test_copying_the_files_does_not_let_another_client_delete_the_log(store):
    record = await store.write(WISH, if_version=None)
    open_and_close(store.path)
    log = os.stat(f"{store.path}-wal").st_ino
    for _ in range(2):
        assert in_another_process(READ_WITH_SQLITE, store.path) == record.version
        assert os.stat(f"{store.path}-wal").st_ino == log
        record = await store.write(record, if_version=record.version)


async def test_copying_the_files_during_a_transaction_admits_no_second_writer(store, monkeypatch):
    program = READ_WITH_A_STORE.replace("=20", "=0.3").replace(
        'record = await store.read("job")',
        'record, = await asyncio.gather(store.look("job"), return_exceptions=True); print(record)'
        "; record = None",
    )
    outcomes = []

    def before(statement):
        if statement == "COMMIT":
            open_and_close(store.path)
            outcomes.append(in_another_process(program, store.path))

    listen_to(store, monkeypatch, before)
    await store.write(WISH, if_version=None)
    assert "lock" in outcomes[0]


@pytest.mark.parametrize(
    "suffixes", slow_after_first([("-wal",), ("-shm",), ("-wal", "-shm")]), ids="".join
)
async def test_deleting_the_log_loses_no_record(store, suffixes):
    """The store is idle meanwhile, and so is a second one in the same process."""
    idle = SqliteStore(store.path, request_timeout_s=PATIENCE_S)
    record = await store.write(WISH, if_version=None)
    assert await idle.read("job") == record
    remove(store.path, suffixes)
    assert in_another_process(READ_WITH_A_STORE, store.path) == record.version
    renewed = await store.write(record, if_version=record.version)
    assert await idle.read("job") == renewed
    await idle.close()


async def test_no_new_log_is_started_while_another_program_uses_the_deleted_one(store):
    """A member of release 0.1 is such a program: it never notices the deletion."""
    record = await store.write(WISH, if_version=None)
    other = SqliteStore(store.path, request_timeout_s=0.2)
    with contextlib.closing(sqlite3.connect(store.path)) as unaware:
        unaware.execute("SELECT * FROM tenure_leases").fetchall()
        remove(store.path, ("-wal", "-shm"))
        with pytest.raises(LeaseUnavailableError, match="lock"):
            await other.read("job")
        assert os.listdir(store.path.parent) == ["leases.db"]
    assert await store.read("job") == record
    await other.close()


async def test_a_log_started_by_another_program_is_joined_and_tokens_still_grow(store):
    first = await store.write(WISH, if_version=None)
    with contextlib.closing(sqlite3.connect(store.path)) as connection:
        connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    lost = await store.write(replace(WISH, holder="b#1"), if_version=first.version)
    with thread_busy(store):  # the store must not notice first
        remove(store.path, ("-wal", "-shm"))
        assert in_another_process(READ_WITH_SQLITE, store.path) == first.version
    with pytest.raises(WriteConflict):
        await store.write(lost, if_version=lost.version)
    taken = await store.write(WISH, if_version=first.version)
    assert taken.token > lost.token
    assert in_another_process(READ_WITH_SQLITE, store.path) == taken.version


@pytest.mark.parametrize("how", slow_after_first(["deleted", "restored"]))
async def test_a_replaced_database_does_not_inherit_the_old_log(store, tmp_path, how):
    first = await store.write(WISH, if_version=None)
    with contextlib.closing(sqlite3.connect(store.path)) as connection:
        connection.execute("VACUUM INTO ?", (str(tmp_path / "backup"),))
    last = await store.write(replace(WISH, holder="b#1"), if_version=first.version)
    version = first.version if how == "restored" else None
    if how == "restored":
        shutil.move(tmp_path / "backup", store.path)
    else:
        store.path.unlink()
    assert in_another_process(READ_WITH_A_STORE, store.path) == str(version)
    with pytest.raises(WriteConflict):
        await store.write(last, if_version=last.version)
    assert (await store.write(WISH, if_version=version)).token > last.token


async def test_remembered_entities_survive_a_copy_and_a_deleted_log(tmp_path):
    path = tmp_path / "entities.db"
    one, other = (
        SqliteEntityStore(path, request_timeout_s=PATIENCE_S),
        SqliteEntityStore(path, request_timeout_s=PATIENCE_S),
    )
    await one.update("cart", 1, add=["a"])
    open_and_close(path)
    in_another_process(READ_WITH_A_STORE, path)
    await one.update("cart", 1, add=["b"])
    remove(path, ("-wal", "-shm"))
    await other.update("cart", 1, add=["c"])
    assert await one.load("cart", 1) == {"a", "b", "c"}
    assert await one.losses() == 0
    await one.close()
    await other.close()


async def test_closing_the_last_store_leaves_one_file_and_no_descriptor(tmp_path):
    stores = [SqliteStore(tmp_path / "leases.db", request_timeout_s=PATIENCE_S) for _ in range(3)]
    await asyncio.gather(*(store.read("job") for store in stores))
    for store in stores:
        await store.close()
    assert os.listdir(tmp_path) == ["leases.db"]
    targets = open_files()
    assert not [target for target in targets if target.startswith(str(tmp_path))]


class GreedySelector(selectors.DefaultSelector):
    """Keeps the GIL while the loop is busy.

    A real poll releases the GIL, but retakes it before a thread on another core has woken up. That
    race depends on the machine's load, so this selector makes its outcome certain.
    """

    def select(self, timeout=None):
        return [] if timeout == 0 else super().select(timeout)


@pytest.mark.parametrize("kind", ["leases", "entities"])
def test_store_thread_gets_the_gil_beside_a_busy_event_loop(tmp_path, kind):
    async def main():
        if kind == "leases":
            store = SqliteStore(tmp_path / "x.db", request_timeout_s=10)
            request = asyncio.create_task(store.write(WISH, if_version=None))
        else:
            store = SqliteEntityStore(tmp_path / "x.db", request_timeout_s=10)
            request = asyncio.create_task(store.update("cart", 1, add=["a"]))
        while not request.done():
            await asyncio.sleep(0)
        await store.close()
        request.result()

    interval_s = sys.getswitchinterval()
    sys.setswitchinterval(60)
    try:
        with asyncio.Runner(
            loop_factory=lambda: asyncio.SelectorEventLoop(GreedySelector())
        ) as run:
            run.run(main())
    finally:
        sys.setswitchinterval(interval_s)
