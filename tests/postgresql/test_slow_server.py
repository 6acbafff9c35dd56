"""A slow server costs no connection, and stops neither calls nor a takeover."""

import asyncio
import contextlib
import functools
import os

import pytest
import pytest_asyncio

from bench.harness.ports import free_ports
from bench.harness.relays import Relays
from lease import LeaseUnavailableError
from node import ActorSystem, Entity, Singleton, command
from node.journal.errors import JournalUnavailableError
from tests.postgresql.requests import PATIENCE_S, acquire, eventually, renew, until

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


class Latency:
    """A relay that delays each reply until `delay_s` after its request."""

    def __init__(self):
        self.relays = Relays()
        self.delay_s = 0.0
        self.connections = 0
        self.round_trips = 0
        self.dead = set()  # the numbers of the connections that pass nothing

    def gates(self):
        number, loop = self.connections, asyncio.get_running_loop()
        self.connections += 1
        due_at = None

        async def forward(_):
            nonlocal due_at
            if number in self.dead:
                await asyncio.Event().wait()
            if due_at is None:
                self.round_trips += 1
                due_at = loop.time() + self.delay_s

        async def backward(_):
            nonlocal due_at
            if due_at is not None:
                await asyncio.sleep(due_at - loop.time())
                due_at = None

        return forward, backward


@pytest_asyncio.fixture
async def slow(server, url):
    latency = Latency()
    there = ("127.0.0.1", server.port)
    port = await latency.relays.listen(("127.0.0.1", 0), there, latency.gates)
    latency.url = f"{url}&port={port}&sslmode=disable"
    yield latency
    await latency.relays.close()


async def process_of(client, timeout_s=PATIENCE_S):
    (pid,) = await client.ask_primary("pg_backend_pid()", timeout_s=timeout_s)
    return pid


@pytest.mark.parametrize("delay_s", [0.3, 0.8], ids=["before-a-login", "during-a-login"])
async def test_a_callers_deadline_discards_no_connection(slow, open_store, delay_s):
    """Covers I-1832."""
    store = open_store(slow.url)
    store._use_for_lookup()  # so that it opens no second connection
    await store.read("job")
    pid = await process_of(store._client)
    slow.delay_s = delay_s
    for _ in range(2):
        with pytest.raises(LeaseUnavailableError, match="no reply"):
            await process_of(store._client, timeout_s=0.05)
        assert await process_of(store._client) == pid
    slow.delay_s = 0
    before = slow.round_trips
    assert await store.read("job") is None
    assert slow.round_trips == before + 1  # nothing is left over on the server


async def test_a_slow_query_keeps_its_connection_although_logins_are_fast(url, open_store):
    client = open_store(url)._client
    ask = functools.partial(client.ask_primary, "pg_backend_pid(), pg_sleep(0.8)::text")
    first = await ask(timeout_s=PATIENCE_S)
    with pytest.raises(LeaseUnavailableError, match="no reply"):
        await ask(timeout_s=0.05)
    assert await process_of(client) == first[0]


async def test_a_dead_connection_is_replaced_on_a_slow_server_and_ends_no_other(slow, open_store):
    """The login takes longer than `connect_timeout`. Covers I-1832."""
    url = f"{slow.url}&connect_timeout=2"
    dead, busy = (open_store(url)._client for _ in range(2))
    pids = [await eventually(lambda: process_of(dead))]
    slow.dead.update(range(slow.connections))
    pids.append(await eventually(lambda: process_of(busy)))
    slow.delay_s = 0.7
    with pytest.raises(LeaseUnavailableError, match="no reply"):
        await process_of(dead, timeout_s=0.05)
    assert await process_of(busy) == pids[1]
    replaced = asyncio.create_task(eventually(lambda: process_of(dead)))
    while not replaced.done():
        assert await process_of(busy) == pids[1]
    assert await replaced not in pids


async def test_a_queue_times_out_only_when_its_connection_is_silent(slow, connect):
    journal = connect(slow.url, request_timeout_s=4)
    await journal.identity()
    await journal._clock_us()
    slow.delay_s = 0.25
    assert all(await asyncio.gather(*(journal._clock_us() for _ in range(20))))
    slow.dead.update(range(1000))
    calls = [journal._clock_us() for _ in range(100)]
    failures = await asyncio.wait_for(asyncio.gather(*calls, return_exceptions=True), PATIENCE_S)
    assert {type(each) for each in failures} == {JournalUnavailableError}


async def test_a_standbys_first_writes_take_one_round_trip_each(slow, url, open_store):
    await open_store(url).read("job")
    standby = open_store(slow.url)
    await standby.read("job")
    await standby._renewal_client.connect()
    before = slow.round_trips
    await renew(standby, await acquire(standby))
    assert slow.round_trips == before + 2


async def test_polls_give_way_to_reads(slow, open_store):
    store = open_store(slow.url)
    held = await acquire(store)
    await store._renewal_client.connect()
    slow.delay_s = 0.2
    await store.read("job")
    watch = asyncio.create_task(store.changed("job", "outdated"))
    for _ in range(4):
        assert await store.read("job") == held
    assert not watch.done()
    async with asyncio.timeout(PATIENCE_S):  # but not forever
        while not watch.done():
            await store.read("job")
    await watch


class Leader(Singleton[int], name="slow-server.leader"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


class Account(Entity[int], name="slow-server.account"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state


class TestDefaultTimeouts:
    @pytest.fixture(autouse=True)
    def _environment(self, monkeypatch):
        """Replaces the fixture that lengthens the timeouts."""
        for name in [name for name in os.environ if name.startswith("PG")]:
            monkeypatch.delenv(name)

    @pytest.mark.parametrize("delay_s", [0.35, 2])
    async def test_calls_and_a_takeover_go_on(self, slow, delay_s):
        """Covers I-1833."""

        async def add_to_all(member):
            handles = [
                member.singleton(Leader),
                *(member.entities(Account)[each] for each in "abcd"),
            ]
            calls = (each.add.options(timeout_s=2 * PATIENCE_S)() for each in handles)
            return set(await asyncio.gather(*calls))

        async with contextlib.AsyncExitStack() as stack:
            members = []
            for port in free_ports(2):
                member = ActorSystem(port=port, store=slow.url, cluster_name="shop")
                members.append(await stack.enter_async_context(member))
                member.host(Leader)
                member.host(Account)
                assert await add_to_all(member) == {len(members)}
            first, second = members
            await until(lambda: second.ready()[0])
            stack.callback(setattr, slow, "delay_s", 0)
            slow.delay_s = delay_s
            assert await add_to_all(second) == {3}
            await first.leave()
            assert await add_to_all(second) == {4}
            ((lease,), _) = second.leases.by_name().values()
            renewals = lease.counts["renewals"]
            await until(lambda: lease.counts["renewals"] > renewals)
