"""Token order, isolation between leases and clients, durability and connection use."""

from __future__ import annotations

import asyncio
import contextlib

import asyncpg
import pytest

from bench.harness.relays import Relays
from lease import LeaseRecord, LeaseUnavailableError, WriteConflict
from lease.conformance import Contender
from lease.settings import LeaseSettings
from node.entity_stores.urls import entity_store_of
from node.errors import EntityStoreUnavailableError
from tests.postgresql.requests import (
    PATIENCE_S,
    acquire,
    cancelling_standby_waits,
    eventually,
    renew,
    until,
)
from tests.support.servers.postgresql import Postgresql

pytestmark = pytest.mark.postgresql

SYNC = b"S\0\0\0\4"


@contextlib.asynccontextmanager
async def open_transaction(server, statement):
    connection = await asyncpg.connect(server.url())
    try:
        await connection.execute(f"BEGIN; {statement}")
        yield
    finally:
        await connection.close()


@pytest.mark.parametrize(
    "damage",
    [
        "DELETE FROM tenure_leases",
        "TRUNCATE tenure_leases, tenure_lease_counters",
        "DROP TABLE tenure_leases, tenure_lease_counters, tenure_formats",
        "DELETE FROM tenure_leases; UPDATE tenure_lease_counters SET counter = 1",
    ],
)
@pytest.mark.core
async def test_tokens_grow_after_data_is_lost(url, open_store, sql, damage):
    store = open_store(url)
    first = await acquire(store)
    sql(damage)
    assert (await acquire(store)).token > first.token


@pytest.mark.core
async def test_tokens_grow_while_the_server_clock_is_behind(url, open_store, sql):
    store = open_store(url)
    first = await acquire(store)
    sql("UPDATE tenure_lease_counters SET counter = counter + 3600e6")
    ahead = await acquire(store, after=first)
    sql("DELETE FROM tenure_leases")
    assert (await acquire(store)).token == ahead.token + 1


@pytest.mark.parametrize("level", ["repeatable\\%20read", "serializable"])
async def test_races_have_one_winner_at_any_default_isolation_level(url, open_store, level):
    options = f"options=-c%20default_transaction_isolation={level}"
    stores = [open_store(f"{url}&{options}") for _ in range(4)]
    held = None
    for _ in range(20):
        results = await asyncio.gather(
            *(acquire(store, after=held) for store in stores), return_exceptions=True
        )
        (winner,) = [each for each in results if not isinstance(each, WriteConflict)]
        assert held is None or winner.token > held.token
        held = winner


async def test_a_grant_survives_a_crash_despite_asynchronous_commit(server, url, open_store):
    store = open_store(f"{url}&options=-c%20synchronous_commit=off")
    await store.read("job")
    # Without this delay the WAL writer would flush an asynchronous commit before the crash.
    server.ask("ALTER SYSTEM SET wal_writer_delay = '10s'; SELECT pg_reload_conf()")
    held = await acquire(store)
    await asyncio.to_thread(server.restart)
    server.ask("ALTER SYSTEM RESET wal_writer_delay; SELECT pg_reload_conf()")
    assert await eventually(lambda: store.read("job")) == held


async def test_200_watches_share_one_poll_and_two_connections(url, schema, open_store, sql):
    holder, watcher = (open_store(f"{url}&application_name={schema}{n}") for n in "hw")
    held = await asyncio.gather(*(acquire(holder, f"job-{number}") for number in range(200)))
    watches = [asyncio.create_task(watcher.changed(each.name, each.version)) for each in held]
    await asyncio.gather(*(renew(holder, each) for each in held[1:]))
    await asyncio.wait_for(asyncio.gather(*watches[1:]), PATIENCE_S)
    assert not watches[0].done()
    assert holder.requests == 4
    assert watcher.requests < 100
    connections = (
        f"SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE '{schema}_' "
        "GROUP BY application_name ORDER BY application_name"
    )
    # The watcher makes no renewal, and opens that connection in the background.
    await until(lambda: sql(connections) == ["2", "2"])
    await watcher.close()
    with pytest.raises(LeaseUnavailableError, match="closed by this process"):
        await watches[0]


async def test_a_locked_row_delays_no_other_lease_in_its_batch(server, schema, url, open_store):
    store = open_store(url)
    locked, free = await acquire(store, "locked"), await acquire(store, "free")
    lock = f"SELECT FROM {schema}.tenure_leases WHERE name = 'locked' FOR UPDATE"
    async with open_transaction(server, lock):
        waiting = asyncio.create_task(renew(store, locked))
        await asyncio.create_task(renew(store, free))
        assert not waiting.done()
    assert (await waiting).token == locked.token


@pytest.mark.core
async def test_two_creations_that_overlap_have_one_winner(server, schema, url, open_store, sql):
    """A new lease has no row to lock. The locked counters stop a writer after its comparison."""

    def have_both_tried():
        waiting = sql("SELECT count(*) FROM pg_locks WHERE NOT granted")
        return waiting == ["2"] or sum(store.requests for store in stores) > before + 2

    stores = open_store(url), open_store(url)
    for store in stores:
        await store.read("job")
    before = sum(store.requests for store in stores)
    async with open_transaction(server, f"LOCK {schema}.tenure_lease_counters"):
        race = asyncio.gather(*map(acquire, stores), return_exceptions=True)
        await until(have_both_tried)
    assert {type(outcome) for outcome in await race} == {LeaseRecord, WriteConflict}


class Network:
    """Relays to the server. `stall` stops the existing connections, and new ones still work."""

    def __init__(self):
        self.relays = Relays()
        self.connections = 0
        self._stalled = range(0)

    async def listen(self, port):
        return await self.relays.listen(("127.0.0.1", 0), ("127.0.0.1", port), self._gates)

    def stall(self, count):
        self._stalled = range(count)

    def _gates(self):
        number = self.connections
        self.connections += 1

        async def gate(_):
            if number in self._stalled:
                await asyncio.Event().wait()

        return gate, gate


async def test_renewals_do_not_queue_behind_other_requests(server, url, open_store):
    network = Network()
    store = open_store(f"{url}&port={await network.listen(server.port)}")
    async with contextlib.AsyncExitStack() as stack:
        stack.push_async_callback(network.relays.close)
        held = await acquire(store)
        network.stall(1)
        stuck = [acquire(store, "other"), store.read("job"), store.changed("job", held.version)]
        tasks = [asyncio.create_task(each) for each in stuck]
        await renew(store, held)
        assert [task.cancel() for task in tasks] == [True] * 3


async def test_a_silently_dropped_connection_does_not_cost_the_lease(server, url, open_store):
    network = Network()
    store = open_store(f"{url}&port={await network.listen(server.port)}")
    holder = Contender(store, LeaseSettings(name="job", owner="a", ttl_s=20, renewal_s=0.5))
    async with contextlib.AsyncExitStack() as stack:
        stack.push_async_callback(network.relays.close)
        stack.push_async_callback(holder.lease.close)
        await holder.hold()
        counts = holder.lease.counts
        await until(lambda: counts["renewals"] >= 1)
        network.stall(network.connections)
        goal = counts["renewals"] + 2  # the reply to one may already have passed the relay
        await until(lambda: counts["renewals"] >= goal or holder.lost)
        assert not holder.lost


@pytest.mark.parametrize("pooled", [False, True])
async def test_a_client_paused_before_its_sync_message_holds_no_lock(
    server, pooler, url, open_store, pooled
):
    other = open_store(url)
    first = await acquire(other)
    paused, writers = asyncio.Event(), []

    async def copy(reader, writer):
        while data := await reader.read(65536):
            if b"if_version" in data and data.endswith(SYNC):
                data = data.removesuffix(SYNC)
                paused.set()
            writer.write(data)

    async def relay(reader, writer):
        port = pooler.port if pooled else server.port
        far_reader, far_writer = await asyncio.open_connection("127.0.0.1", port)
        writers.extend([writer, far_writer])
        await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer))

    async with await asyncio.start_server(relay, "127.0.0.1", 0) as proxy:
        store = open_store(f"{url}&sslmode=disable&port={proxy.sockets[0].getsockname()[1]}")
        stuck = asyncio.create_task(renew(store, first))
        try:
            await asyncio.wait_for(paused.wait(), PATIENCE_S)
            await asyncio.wait_for(other.changed("job", first.version), PATIENCE_S)
            assert (await acquire(other, after=await other.read("job"))).token > first.token
            assert not stuck.done()
        finally:
            stuck.cancel()
            for writer in writers:
                writer.close()


async def test_standbys_are_never_used_and_tokens_grow_across_a_lossy_failover(open_store):
    with Postgresql(tcp=True) as primary:
        replicated = await acquire(open_store(primary.url()))
        with Postgresql(tcp=True, standby_of=primary) as standby:
            with pytest.raises(LeaseUnavailableError, match="standby or read-only"):
                await open_store(standby.url()).read("job")
            ports = f"{standby.port},{primary.port}"
            store = open_store(primary.url(f"host=127.0.0.1,127.0.0.1&port={ports}"))
            assert await store.read("job") == replicated
            standby.crash()
            lost = await acquire(store, after=replicated)
            primary.crash()
            standby.start()
            standby.ask("SELECT pg_promote()")
            assert await eventually(lambda: store.read("job")) == replicated
            assert (await acquire(store, after=replicated)).token > lost.token


@pytest.mark.core
async def test_a_commit_that_missed_its_synchronous_standby_is_never_confirmed(open_store):
    with Postgresql(tcp=True) as primary:
        await open_store(primary.url()).read("job")
        await open_store(primary.url(), entity_store_of).load("t", 0)
        primary.ask("ALTER SYSTEM SET synchronous_standby_names = 'absent'")
        primary.restart()
        url = primary.url("options=-c%20client_min_messages=error")
        store, entities = open_store(url), open_store(url, entity_store_of)
        async with cancelling_standby_waits(primary):
            for request in (
                lambda: acquire(store),
                lambda: store.read("job"),
                lambda: acquire(store),
            ):
                with pytest.raises(LeaseUnavailableError, match="may not be replicated"):
                    await request()
            for _ in range(2):
                with pytest.raises(EntityStoreUnavailableError, match="may not be replicated"):
                    await entities.update("t", 0, add=["a"])
        primary.ask("ALTER SYSTEM RESET synchronous_standby_names; SELECT pg_reload_conf()")
        assert await eventually(lambda: store.read("job"))
