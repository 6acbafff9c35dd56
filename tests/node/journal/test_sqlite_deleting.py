"""Bulk deletions leave an SQLite journal to other writers, and its log gives its space back."""

import asyncio

import pytest

from lease import sqlite_file
from node.journal import errors, sqlite_database, sqlite_deleting
from node.journal.conformance import (
    DONE,
    NAME,
    RECEIPT,
    claim,
    claim_all,
    commit,
    names,
    release,
    write,
)
from node.journal.sqlite_database import FileDatabase
from node.journal.store import Hold, Receipt
from tests.node.journal.sqlite_files import connect, count, database
from tests.node.journal.support import (
    check_expiry_by_digest,
    check_expiry_of_holds,
    check_pruning_of_erased_streams,
)

__all__ = ["connect", "database"]

ROWS, STEP_ROWS, STEP_BYTES, LOG_BYTES = 45, 10, 50_000, 100_000


@pytest.fixture(autouse=True)
def _small_limits(monkeypatch):
    monkeypatch.setattr(sqlite_deleting, "STEP_ROWS", STEP_ROWS)
    monkeypatch.setattr(sqlite_deleting, "STEP_BYTES", STEP_BYTES)
    for module in (sqlite_file, sqlite_database):
        monkeypatch.setattr(module, "LOG_BYTES_KEPT", LOG_BYTES)


def receipts(data=b"", rows=ROWS):
    return {b"%d" % number: Receipt(b"", data) for number in range(rows)}


def after_each_transaction(monkeypatch, action):
    transact = FileDatabase.transact

    def watched(file, *arguments):
        result = transact(file, *arguments)
        action(file)
        return result

    monkeypatch.setattr(FileDatabase, "transact", watched)


async def expired(journal, head, data):
    await write(journal, head, receipts=receipts(data))
    await journal.expire_receipts(-60)


async def no_longer_held(journal, head, data):
    holds = dict.fromkeys(receipts(), Hold(head.id, b"a job that has ended"))
    await write(journal, head, receipts=receipts(data), holds=holds)
    await journal.expire_receipts(-60)


async def erased(journal, head, data):
    await journal.erase(await write(journal, head, *[data] * ROWS, receipts=receipts(data)))


async def erased_by_itself(journal, head, data):
    await write(journal, await write(journal, head, *[data] * ROWS), erases=True)
    await journal.compact()


async def released(journal, head, data):
    await release(journal, head, *[data] * ROWS)
    await journal.compact()


async def released_by_many(journal, _head, data):
    for head in await claim_all(journal, names(ROWS)):
        await release(journal, head, data)
    await journal.compact()


@pytest.mark.parametrize(
    ("size", "most"), [(1, STEP_ROWS), pytest.param(STEP_BYTES // 4, 4, marks=pytest.mark.slow)]
)
@pytest.mark.parametrize(
    "delete", [expired, no_longer_held, erased, erased_by_itself, released, released_by_many]
)
async def test_a_transaction_deletes_few_rows_and_bytes(connect, monkeypatch, delete, size, most):
    def note(file):
        left.append(count(file, "receipts") + count(file, "events WHERE stream > 0"))

    journal, left = connect(), []
    after_each_transaction(monkeypatch, note)
    await delete(journal, await claim(journal), b"x" * size)
    assert left[-1] == 0
    assert max(map(int.__sub__, left, left[1:], strict=False)) == most


@pytest.mark.slow
async def test_all_members_commit_during_a_long_expiry(connect, monkeypatch):
    monkeypatch.setattr(sqlite_deleting, "STEP_ROWS", 1)
    journals = [connect() for _ in range(3)]
    head = await write(journals[0], await claim(journals[0]), receipts=receipts(rows=20_000))
    expiries = [asyncio.create_task(each.expire_receipts(-60)) for each in journals[:2]]
    for journal in journals * 10:
        head = await write(journal, head, b"x")
    assert [each.cancel() for each in expiries] == [True, True]
    await asyncio.wait(expiries)


@pytest.mark.parametrize("finisher", ["claim", "compact", "erase"])
async def test_no_writer_sees_the_receipts_of_an_interrupted_erasure(connect, database, finisher):
    journal = connect()
    head = await write(journal, await claim(journal), receipts=receipts())
    database.execute(
        """CREATE TRIGGER fail BEFORE DELETE ON tenure_journal_receipts
        WHEN (SELECT count(*) FROM tenure_journal_receipts) < 30
        BEGIN SELECT abs(-9223372036854775808); END"""
    )
    with pytest.raises(errors.JournalUnavailableError, match="overflow"):
        await journal.erase(head)
    database.execute("DROP TRIGGER fail")
    assert await journal.append([commit(head, b"late")]) != [DONE]
    assert not any(await journal.receipts([(head, key) for key in receipts()]))
    assert await journal.receipt_keys([head], ROWS) == [[]]
    assert await journal.compact(1) == 1
    assert [each is None for each in await journal.claim(names(2))] == [True, False]
    if finisher == "claim":
        await claim(journal)
    else:
        await (journal.compact() if finisher == "compact" else journal.erase(head))
    assert count(database, "receipts") == 0
    await write(journal, *await journal.claim([NAME]), receipts={b"new": RECEIPT})
    assert await journal.erase(head) is DONE
    await journal.compact()
    assert (count(database, "receipts"), count(database, "marks")) == (1, 0)


async def test_an_erasure_keeps_what_an_earlier_release_writes_meanwhile(
    connect, database, monkeypatch
):
    def claim_and_write(file):
        monkeypatch.undo()
        file.execute("UPDATE tenure_journal_streams SET epoch = epoch + 1")
        insert = "INSERT INTO tenure_journal_receipts VALUES (?, 'new', ?, 0, x'', x'')"
        file.execute(insert, head.id, file.now_us())

    journal = connect()
    head = await write(journal, await claim(journal), receipts=receipts())
    after_each_transaction(monkeypatch, claim_and_write)
    assert await journal.erase(head) is DONE
    assert database.execute("SELECT key FROM tenure_journal_receipts").fetchall() == [("new",)]


@pytest.mark.parametrize("is_idle", [False, True])
async def test_the_log_shrinks_after_a_long_reader(connect, database, tmp_path, is_idle):
    journal, log = connect(request_timeout_s=3600), tmp_path / "journal.db-wal"
    head = await claim(journal)
    database.execute("BEGIN").execute("SELECT * FROM sqlite_schema").fetchall()
    head = await write(journal, head, b"x" * 5_000_000)
    await journal.compact()  # it does not wait for the reader
    assert log.stat().st_size > 5_000_000
    database.execute("COMMIT")
    if is_idle:
        await journal.compact()
    else:
        await write(journal, await write(journal, head, b"x"), b"x")
    assert log.stat().st_size <= LOG_BYTES


async def test_receipts_expire_by_digest_within_a_period(connect):
    await check_expiry_by_digest(connect())


@pytest.mark.parametrize("limit", [4, 1000])
async def test_the_calls_of_a_waiting_job_are_examined_once_a_day(connect, database, limit):
    await check_expiry_of_holds(connect(), database.execute, limit)


async def test_an_erased_stream_can_be_removed(connect):
    await check_pruning_of_erased_streams(connect())
