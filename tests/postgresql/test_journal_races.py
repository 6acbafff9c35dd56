"""Rules that keep the PostgreSQL journal correct, each raced against a real server.

A trigger pauses one client inside its transaction, so each interleaving is certain to occur.
"""

import asyncio
import contextlib
import random

import asyncpg
import pytest

from node.journal.conformance import (
    BUSY,
    DONE,
    FENCED,
    NAME,
    TYPE,
    advanced,
    check,
    claim,
    claim_all,
    commit,
    names,
    read_all,
    replay,
    settle,
    write,
)
from node.journal.errors import JournalUnavailableError
from node.journal.postgresql import PostgresJournal
from tests.postgresql.requests import PATIENCE_S, cancelling_standby_waits
from tests.support.servers.postgresql import Postgresql

pytestmark = pytest.mark.postgresql

SYNC = b"S\0\0\0\4"
PAUSE = """
CREATE FUNCTION {schema}.pause() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS $$
BEGIN
    IF current_setting('application_name') = 'slow' THEN
        PERFORM pg_advisory_xact_lock_shared(7);
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER pause {when} ON {schema}.tenure_journal_{table} EXECUTE FUNCTION {schema}.pause();
SELECT pg_advisory_lock(7);"""
WAITING = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"


@pytest.fixture
def connect(url, open_store):
    return lambda query="": open_store(url + query, PostgresJournal)


@pytest.fixture
def journal(connect):
    return connect()


@pytest.fixture
def slow(connect):
    return connect("&application_name=slow")


@pytest.fixture
async def admin(server):
    connection = await asyncpg.connect(server.url())
    yield connection
    await connection.close()


@pytest.fixture
def paused(admin, schema):
    """Start a call of the `slow` journal and hold it at a trigger until the block ends."""

    @contextlib.asynccontextmanager
    async def pause(call, when, table):
        await admin.execute(PAUSE.format(schema=schema, when=when, table=table))
        task = asyncio.create_task(call)
        async with asyncio.timeout(PATIENCE_S):
            while not await admin.fetchval(WAITING):
                assert not task.done(), task.result()
                await asyncio.sleep(0.005)
        try:
            yield task
            assert not task.done()
        finally:
            await admin.execute("SELECT pg_advisory_unlock(7)")
            await asyncio.wait([task])

    return pause


@contextlib.asynccontextmanager
async def proxy(port, forward):
    """Relay connections to `port` and yield URL parameters that use the relay.

    `forward` sees each request that contains the marker `payload`. It returns what to send on, and
    whether to close the connection instead of delivering the reply.
    """
    writers = []

    async def relay(reader, writer):
        far_reader, far_writer = await asyncio.open_connection("127.0.0.1", port)
        writers.extend([writer, far_writer])
        cut = False

        async def up():
            nonlocal cut
            while data := await reader.read(65536):
                if b"payload" in data:
                    data, cut = forward(data)
                if not data:
                    break
                far_writer.write(data)
            far_writer.close()

        async def down():
            while (data := await far_reader.read(65536)) and not cut:
                writer.write(data)
            writer.close()

        await asyncio.gather(up(), down(), return_exceptions=True)

    async with await asyncio.start_server(relay, "127.0.0.1", 0) as server:
        try:
            yield f"&sslmode=disable&port={server.sockets[0].getsockname()[1]}"
        finally:
            for writer in writers:
                writer.close()


# A lone commit takes a shortcut in the procedure, so these tests also run with a second commit.
with_batch_sizes = pytest.mark.parametrize("size", [1, 2])


@with_batch_sizes
async def test_1_claim_cannot_pass_a_commit_in_progress(journal, slow, paused, size):
    heads = await claim_all(slow, names(size))
    append = slow.append([commit(head, b"a") for head in heads])
    async with paused(append, "AFTER INSERT", "events") as task:
        assert await journal.claim([NAME]) == [None]
        assert await journal.erase(heads[0]) is BUSY
    assert task.result() == [DONE] * size
    assert await replay(journal, await claim(journal)) == [b"a"]


@with_batch_sizes
async def test_1_commit_is_fenced_by_a_claim_after_its_statement_began(journal, slow, paused, size):
    heads = await claim_all(slow, names(size))
    append = slow.append([commit(head, b"a") for head in heads])
    async with paused(append, "BEFORE UPDATE", "streams") as task:
        new = await claim(journal)
    assert task.result() == [FENCED, DONE][:size]
    assert await journal.head(NAME) == new


async def test_2_claim_and_load_see_a_commit_made_after_the_claim_began(journal, slow, paused):
    old = await claim(journal)
    async with paused(claim(slow), "BEFORE UPDATE", "streams") as task:
        await write(journal, old, b"a")
    assert await replay(slow, task.result()) == [b"a"]


async def test_3_locked_or_stale_stream_does_not_hold_up_its_batch(journal, slow, paused):
    heads = await claim_all(journal, names(100))
    await claim(journal, heads[1].name)
    batch = [commit(head, b"a") for head in heads]
    async with paused(claim(slow), "AFTER UPDATE", "streams"):
        assert await journal.append(batch) == [BUSY, FENCED, *[DONE] * 98]
    assert await journal.append(batch) == [FENCED, FENCED, *[DONE] * 98]
    assert len(await read_all(journal)) == 98


async def test_3_batches_in_opposite_orders_do_not_deadlock(journal, connect):
    other, heads = connect(), await claim_all(journal, names(50))
    for _ in range(30):
        batch = [commit(head, b"a") for head in heads]
        ours, theirs = await asyncio.gather(journal.append(batch), other.append(batch[::-1]))
        assert all(
            DONE in pair and FENCED not in pair for pair in zip(ours, theirs[::-1], strict=True)
        )
        heads = [advanced(head, 1) for head in heads]
    assert len(await read_all(journal)) == 1500


@pytest.mark.parametrize("pooled", [False, True])
async def test_4_client_paused_before_its_sync_holds_no_lock(
    server, pooler, journal, connect, pooled
):
    head = await claim(journal)
    port = pooler.port if pooled else server.port
    async with proxy(port, lambda data: (data.removesuffix(SYNC), False)) as query:
        stuck = asyncio.create_task(connect(query).append([commit(head, b"payload")]))
        async with asyncio.timeout(PATIENCE_S):
            while await journal.head(NAME) == head:
                await asyncio.sleep(0.005)
        (new,) = await journal.claim([NAME])
        assert await replay(journal, new) == [b"payload"]
        assert stuck.cancel()


async def test_5_lost_requests_and_replies_store_each_commit_once(server, journal, connect):
    chance, losses = random.Random(5), []

    def forward(data):
        losses.append(chance.choice(["request", "reply", None, None]))
        return (b"" if losses[-1] == "request" else data), losses[-1] == "reply"

    expected = [b"payload %d" % number for number in range(20)]
    async with proxy(server.port, forward) as query, asyncio.timeout(PATIENCE_S):
        lossy, head = connect(query), await claim(journal)
        while head.seq < len(expected):
            with contextlib.suppress(JournalUnavailableError):
                head = await write(lossy, head, expected[head.seq])
    assert {"request", "reply"} <= set(losses)
    assert [entry.data for entry in await read_all(journal)] == expected


@with_batch_sizes
async def test_5_repeat_that_overtakes_its_original_is_stored_once(journal, slow, paused, size):
    batch = [commit(head, b"a") for head in await claim_all(journal, names(size))]
    async with paused(slow.append(batch), "BEFORE UPDATE", "streams") as task:
        assert await journal.append(batch) == [DONE] * size
    assert FENCED not in task.result()
    assert await slow.append(batch) == [DONE] * size
    assert len(await read_all(journal)) == size


async def test_6_nothing_is_confirmed_without_the_synchronous_standby(open_store):
    with Postgresql(tcp=True) as primary:
        head, erased = await claim_all(open_store(primary.url(), PostgresJournal), names(2))
        primary.ask("ALTER SYSTEM SET synchronous_standby_names = 'absent'")
        primary.restart()
        url = primary.url("options=-c%20client_min_messages=error")
        journal = open_store(url, PostgresJournal)
        calls = [lambda: settle(journal, commit(head, b"a")), lambda: journal.erase(erased)]
        async with cancelling_standby_waits(primary):
            for call in [*calls, lambda: read_all(journal)] * 2:
                with pytest.raises(JournalUnavailableError, match="may not be replicated"):
                    await call()
        primary.ask("ALTER SYSTEM RESET synchronous_standby_names")
        primary.restart()
        journal = open_store(primary.url(), PostgresJournal)
        assert [await call() for call in calls] == [DONE, DONE]
        assert [entry.data for entry in await read_all(journal)] == [b"a"]


@pytest.mark.core
async def test_7_epoch_is_not_issued_twice_after_a_rollback(journal, sql):
    first, forgotten = await claim(journal), await claim(journal)
    sql(f"UPDATE tenure_journal_streams SET epoch = {first.epoch}")
    await write(journal, await claim(journal), b"new")
    assert await journal.append([commit(forgotten, b"old")]) == [FENCED]


@pytest.mark.core
async def test_7_epoch_grows_while_the_clock_is_behind(journal, sql):
    await claim(journal)
    sql("UPDATE tenure_journal_streams SET epoch = epoch + 3600e6")
    ahead = await journal.head(NAME)
    assert (await claim(journal)).epoch == ahead.epoch + 1


async def test_8_late_claim_costs_a_recovery_but_no_event(journal, slow, paused):
    await claim(journal)
    async with paused(claim(slow), "BEFORE UPDATE", "streams") as late:
        rightful = await write(journal, await claim(journal), b"a")
    assert late.result().epoch > rightful.epoch
    assert await journal.append([commit(rightful, b"b")]) == [FENCED]
    assert await replay(journal, await write(journal, await claim(journal), b"b")) == [b"a", b"b"]


async def test_9_check_passes_only_until_the_next_claim_commits(journal, slow, paused):
    old = await claim(journal)
    async with paused(claim(slow), "AFTER UPDATE", "streams") as task:
        assert await journal.append([check(old)]) == [DONE]
    assert await journal.append([check(old)]) == [FENCED]
    assert await journal.append([check(task.result())]) == [DONE]


async def test_10_reader_gets_a_batch_that_commits_out_of_order(journal, slow, paused):
    early, late = await claim_all(journal, names(2))
    await write(journal, late, b"registers the kind")
    late, (start,) = advanced(late, 1), await read_all(journal)
    async with paused(write(slow, early, b"early"), "AFTER INSERT", "events"):
        await write(journal, late, b"late")
        (seen,) = await read_all(journal, start.position)
    assert [seen.data, *(e.data for e in await read_all(journal, seen.position))] == [
        b"late",
        b"early",
    ]


async def test_10_paused_reader_delays_no_writer(journal, slow, paused):
    head = await write(journal, await claim(journal), b"a")
    async with paused(read_all(slow), "AFTER UPDATE", "types") as task:
        await write(journal, head, b"b")
        await write(journal, await claim(journal, names(2)[1]), b"c")
    assert [entry.data for entry in task.result()] == [b"a", b"b", b"c"]


@pytest.mark.core
async def test_a_page_is_not_empty_because_a_state_is_replaced_during_the_read(
    journal, slow, paused
):
    head = await write(journal, await claim(journal), b"old")
    async with paused(slow.read(*TYPE), "AFTER UPDATE", "types") as reading:
        await write(journal, head, b"new", superseded=1)
    assert [entry.data for entry in (await reading).entries] == [b"new"]


async def position_after_opening(journal, slow, head):
    """Each writer that opens the journal makes the next positions jump, so pass that gap."""
    await slow.identity()
    head = await write(journal, head, b"first")
    return head, (await journal.read(*TYPE)).position


@pytest.mark.core
async def test_a_page_is_not_the_last_if_it_lacks_a_state_that_is_replaced_during_the_read(
    journal, slow, paused
):
    replaced, other = await claim_all(journal, names(2))
    other, start = await position_after_opening(journal, slow, other)
    replaced = await write(journal, replaced, b"old")
    await write(journal, other, b"other")
    async with paused(slow.read(*TYPE, start), "AFTER UPDATE", "types") as reading:
        await write(journal, replaced, b"new", superseded=1)
    first = await reading
    second = await slow.read(*TYPE, first.position)
    pages = [([entry.data for entry in page.entries], page.is_last) for page in (first, second)]
    assert pages == [([b"other"], False), ([b"new"], True)]


@pytest.mark.core
@pytest.mark.parametrize("after", [0, 1])
async def test_a_page_with_the_latest_states_is_the_last_while_commits_go_on(
    journal, slow, paused, after
):
    """Otherwise a projection of a busy type would never catch up."""
    busy, erased, later = await claim_all(journal, names(3))
    erased, start = await position_after_opening(journal, slow, erased)
    busy = await write(journal, busy, b"1", b"2")
    await journal.read(*TYPE, start)
    await write(journal, busy, b"3", superseded=2)
    assert await journal.erase(erased) is DONE
    async with paused(slow.read(*TYPE, start + after), "AFTER UPDATE", "types") as reading:
        await write(journal, later, b"later")
    page = await reading
    assert [entry.data for entry in page.entries] == [b"3"]
    assert (len(page.erasures), page.is_last) == (1, True)


@pytest.mark.core
async def test_a_page_with_the_erasure_of_an_unread_state_is_the_last(journal, slow):
    """Otherwise a projection would never catch up with a type whose entities are short-lived."""
    brief, other = await claim_all(journal, names(2))
    other, start = await position_after_opening(journal, slow, other)
    await write(journal, await write(journal, brief, b"brief"), erases=True)
    await write(journal, other, b"other")
    page = await slow.read(*TYPE, start)
    assert [entry.data for entry in page.entries] == [b"other"]
    assert (len(page.erasures), page.is_last) == (1, True)


@pytest.mark.core
async def test_a_page_is_not_the_last_if_it_lacks_a_state_that_is_erased_during_the_read(
    journal, slow, paused
):
    erased, other = await claim_all(journal, names(2))
    other, start = await position_after_opening(journal, slow, other)
    erased = await write(journal, erased, b"old")
    await write(journal, other, b"other")
    async with paused(slow.read(*TYPE, start), "AFTER UPDATE", "types") as reading:
        await write(journal, erased, erases=True)
    page = await reading
    assert [entry.data for entry in page.entries] == [b"other"]
    assert (len(page.erasures), page.is_last) == (0, False)


@pytest.mark.core
async def test_an_erasure_does_not_stand_for_a_later_state_that_is_replaced_during_the_read(
    journal, slow, paused
):
    revived, other = await claim_all(journal, names(2))
    other, start = await position_after_opening(journal, slow, other)
    revived = await write(journal, revived, b"erased", erases=True)
    revived = await write(journal, revived, b"old")
    await write(journal, other, b"other")
    async with paused(slow.read(*TYPE, start), "AFTER UPDATE", "types") as reading:
        await write(journal, revived, b"new", superseded=2)
    page = await reading
    assert [entry.data for entry in page.entries] == [b"other"]
    assert (len(page.erasures), page.is_last) == (1, False)
