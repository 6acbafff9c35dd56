"""Retention, long erasures, failover and migration of a PostgreSQL journal."""

import functools

import pytest

from node.journal import errors
from node.journal.conformance import (
    DONE,
    NAME,
    RECEIPT,
    TYPE,
    claim,
    claim_all,
    commit,
    compact,
    names,
    read_all,
    replay,
    values,
    write,
)
from node.persistence.reader import erase_stream
from tests.node.journal.support import (
    check_expiry_of_holds,
    check_pruning_of_erased_streams,
    sizes_under_retention,
)
from tests.postgresql.journals import LIMIT_DELETIONS
from tests.postgresql.requests import eventually
from tests.support.servers.postgresql import Postgresql

pytestmark = pytest.mark.postgresql

# A commit waits for the transaction that has changed the marks of its stream.
SETTLED_PER_TRANSACTION = """
SELECT count(*) FROM tenure_journal_marks WHERE NOT is_pending GROUP BY xmin::text"""


@pytest.fixture
def count(sql):
    def count_rows(tables):
        counts = (f"(SELECT count(*) FROM tenure_journal_{table})" for table in tables.split())
        return [int(each) for each in sql(f"SELECT {', '.join(counts)}")[0].split("|")]

    return count_rows


@pytest.mark.parametrize("supersedes", [False, True])
async def test_rows_do_not_grow_under_retention(connect, count, supersedes):
    measure = functools.partial(count, "events batches marks")
    sizes = await sizes_under_retention(connect(), measure, supersedes=supersedes)
    assert sizes == [[20, 1, 20]] * 4


async def test_erasing_leaves_one_stream_row_and_one_notice_per_used_stream(connect, count):
    journal = connect()
    heads = await claim_all(journal, names(6))
    extras = {"receipts": {b"k": RECEIPT}, "values": {b"k": b""}}
    await journal.append([commit(head, b"shared batch", **extras) for head in heads[:4]])
    await read_all(journal)
    for _ in range(2):
        await write(journal, await claim(journal), b"unread")
        for head in heads:
            await erase_stream(journal, head.name)
    tables = "streams erasures events batches receipts values marks"
    assert count(tables) == [4, 4, 0, 0, 0, 4, 0]  # each value is a cut


async def test_reader_needs_few_requests_for_sparse_events(connect):
    journal = connect()
    for head in await claim_all(journal, names(10)):
        await write(journal, head, *[b"x"] * 1500, superseded=1499)
    assert len(await read_all(journal)) == 10
    await compact(journal)
    before = journal.requests
    assert len((await journal.read(*TYPE)).entries) == 10
    assert journal.requests == before + 2  # the second proves that the page is the last


async def test_erasure_shrinks_its_steps_until_the_server_accepts_them(connect, sql, count):
    journal = connect()
    head = await write(journal, await claim(journal), *[b"x"] * 3000)
    sql(LIMIT_DELETIONS.format(most=200, table="events", also="false"))
    assert await journal.erase(head) is DONE
    assert count("events") == [0]


async def test_interrupted_erasure_shows_nothing_and_is_completed(connect, sql, count):
    journal, keys = connect(), [b"%03d" % number for number in range(300)]
    extras = {"receipts": dict.fromkeys(keys, RECEIPT), "values": dict.fromkeys(keys, b"")}
    head = await write(journal, await claim(journal), b"x", **extras)
    second_step = "(SELECT count(*) FROM tenure_journal_receipts) < 172"
    sql(LIMIT_DELETIONS.format(most=1000, table="receipts", also=second_step))
    with pytest.raises(errors.JournalUnavailableError):
        await journal.erase(head)
    assert count("receipts values events") == [172, 300, 1]
    assert await journal.receipts([(head, key) for key in keys]) == [None] * 300
    assert (await values(journal, head), await journal.receipt_keys([head], 9)) == ({}, [[]])
    assert (await read_all(journal), await journal.claim([NAME])) == ([], [None])
    sql("DROP TRIGGER refuse ON tenure_journal_receipts")
    await compact(journal, 100)
    assert count("receipts values events batches") == [0] * 4
    assert await replay(journal, await claim(journal)) == []


@pytest.mark.parametrize("is_running", [False, True])
async def test_sequences_behind_their_rows_are_repaired(connect, sql, is_running):
    journal = connect()
    head, *_ = await claim_all(journal, names(3))
    for _ in range(3):
        head = await write(journal, head, b"x")
    for table in ("streams", "batches"):  # as after logical replication
        sql(f"ALTER TABLE tenure_journal_{table} ALTER id RESTART")
    if is_running:
        await journal.identity()
    else:
        journal = connect()
    await write(journal, head, b"x")
    assert (await journal.claim(names(4)[3:]))[0].id > 3
    assert [entry.seq for entry in await read_all(journal)] == [1, 2, 3, 4]


async def test_reader_learns_of_a_failover_only_if_it_lost_its_position(connect):
    with Postgresql(tcp=True) as primary:
        old = connect(primary.url())
        head = await write(old, await claim(old), b"replicated")
        _, valid = await old.read(*TYPE)
        with Postgresql(tcp=True, standby_of=primary) as standby:
            standby.crash()
            await write(old, head, b"lost")
            _, lost = await old.read(*TYPE)
            primary.crash()
            standby.start()
            standby.ask("SELECT pg_promote()")
            new = connect(standby.url())
            await write(new, await eventually(lambda: claim(new)), b"a", b"b")
            assert [entry.data for entry in await read_all(new, valid)] == [b"a", b"b"]
            with pytest.raises(errors.JournalWentBackError) as raised:
                await new.read(*TYPE, lost)
            assert raised.value.position == valid


@pytest.mark.core
@pytest.mark.parametrize("limit", [4, 1000])
async def test_the_calls_of_a_waiting_job_are_examined_once_a_day(connect, sql, limit):
    await check_expiry_of_holds(connect(), sql, limit)


@pytest.mark.core
async def test_an_erased_stream_can_be_removed(connect):
    await check_pruning_of_erased_streams(connect())


@pytest.mark.core
async def test_neither_a_restart_nor_a_day_makes_a_write_sweep_all_streams(connect, sql, count):
    async def rewrite(heads):
        heads = await claim_all(journal, [head.name for head in heads])
        await journal.append([commit(head, b"x", b"y", superseded=head.seq + 1) for head in heads])

    journal = connect()
    heads = await claim_all(journal, names(400))
    await rewrite(heads)
    await compact(journal, 100)
    for change in ("SELECT", "SELECT", "UPDATE tenure_journal_sweeps SET at_us = 0"):
        sql(change)
        journal = connect()  # the positions jump
        await rewrite(heads[:1])
        assert await journal.compact(100) < 100
    await rewrite(heads)
    await compact(journal, 100)
    assert count("batches") == [1]
    await write(journal, await claim(journal), erases=True)
    sql("UPDATE tenure_journal_sweeps SET at_us = 0")
    assert await journal.compact(100) >= 400


@pytest.mark.core
async def test_a_compaction_locks_few_streams_at_once_and_still_reaches_its_limit(connect, sql):
    journal = connect()
    heads = await claim_all(journal, names(400))
    await journal.append([commit(head, b"x", b"y", superseded=1) for head in heads])
    for limit, settled in ((1200, 120), (10_000, 400)):
        await journal.compact(limit)
        per_transaction = [int(each) for each in sql(SETTLED_PER_TRANSACTION)]
        assert sum(per_transaction) == settled
        assert max(per_transaction) <= 50


@pytest.mark.core
async def test_a_compaction_deletes_erased_events_up_to_its_limit(connect, count):
    journal = connect()
    await write(journal, await claim(journal), *[b"x"] * 4000)
    await write(journal, await claim(journal), erases=True)
    (hidden,) = count("events")
    assert await journal.compact(1700) >= 1700
    assert count("events") == [hidden - 1700]
    await journal.compact()
    assert count("events marks") == [0, 0]
