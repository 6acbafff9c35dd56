"""A member pauses a client whose messages wait in the cluster, and loses none of them."""

from __future__ import annotations

import asyncio

import pytest

from node import Actor, Ask, message, on
from node.client import budget, connection
from tests.node.client.raw_clients import HELLO, request
from tests.node.client.raw_clients import raw as raw  # the fixture
from tests.node.client.support import LONG_S, gateway
from tests.support.waiting import until

BUDGET, SIZE, COUNT = 1024 * 1024, 50_000, 200
HELD_MAX = BUDGET + connection.WINDOW_BYTES + 3 * SIZE


@message("budget.put")
class Put(Ask[int]):
    number: int
    data: bytes


class Slow(Actor):
    def __init__(self, *id_and_world):
        self.world = id_and_world[-1]

    @on(Put)
    async def put(self, put: Put) -> int:
        if put.data:
            await self.world.is_open.wait()
            self.world.numbers.append(put.number)
        return put.number


class World:
    """Actors that handle no data until `is_open` is set."""

    def __init__(self, cluster):
        self.is_open = asyncio.Event()
        self.numbers = []
        self._cluster = cluster

    async def start(self, *, is_remote=False, **options):
        """Return the member that clients connect to, which is a proxy if `is_remote`."""

        def host(system):
            spec = {"actor": Slow, "args": (self,), **options}
            system.cluster.singleton.start(type_name="slow", **spec)
            system.cluster.sharding.start(type_name="slows", shard_count=2, **spec)

        def proxy(system):
            system.cluster.singleton.start_proxy(type_name="slow")

        self.host = member = await self._cluster.member(host, pending_bytes_max=BUDGET)
        await member.cluster.sharding.get("slows")["warm"].ask(Put(0, b""), LONG_S)
        if is_remote:
            member = await self._cluster.member(proxy, pending_bytes_max=BUDGET)
        return member


@pytest.fixture
async def world(cluster):
    started = World(cluster)
    yield started
    started.is_open.set()


def used(member):
    return gateway(member).budgets.used


async def paused(client):
    """Wait until the client is paused, and the member has read all that it has sent."""
    connections = client._dispatcher._connections.values()
    await until(
        lambda: any(each._is_paused and not each._unconfirmed_count for each in connections)
    )


@pytest.mark.parametrize("is_remote", [False, True], ids=["local", "forwarded"])
async def test_tells_pause_their_client_and_all_arrive_in_order(cluster, world, is_remote):
    member = await world.start(is_remote=is_remote)
    client = await cluster.client(member)
    for number in range(COUNT):
        client.singleton("slow").tell(Put(number, bytes(SIZE)))
    await paused(client)
    assert BUDGET < used(member) < HELD_MAX
    assert client.ready()[0]
    other = await cluster.client(world.host)
    assert await other.entities("slows")["other"].ask(Put(7, b""), LONG_S) == 7
    world.is_open.set()
    await until(lambda: len(world.numbers) == COUNT and not used(member))
    assert world.numbers == list(range(COUNT))


@pytest.mark.slow
@pytest.mark.parametrize("method", ["ask", "send"])
async def test_asks_and_sends_pause_their_client_too(cluster, world, method):
    member = await world.start()
    client = await cluster.client(member)
    call = getattr(client.entities("slows")["a"], method)
    calls = asyncio.gather(*(call(Put(n, bytes(SIZE)), timeout_s=LONG_S) for n in range(COUNT)))
    await paused(client)
    assert used(member) < HELD_MAX
    world.is_open.set()
    await calls
    await until(lambda: len(world.numbers) == COUNT and not used(member))


@pytest.mark.parametrize("is_remote", [False, True], ids=["local", "forwarded"])
async def test_a_full_mailbox_still_drops_tells_and_frees_their_bytes(cluster, world, is_remote):
    member = await world.start(is_remote=is_remote, mailbox_max=3)
    slow = (await cluster.client(member)).singleton("slow")
    for number in range(COUNT):
        slow.tell(Put(number, bytes(SIZE)))
    await until(lambda: world.host.counters().get("dead letters: mailbox_full", 0) >= COUNT - 4)
    world.is_open.set()
    await until(lambda: not used(member))


async def test_clients_that_ignore_the_pause_or_reconnect_are_refused(world, raw):
    member = await world.start()
    gateway(member).budgets.slack = 0
    tell = request("/singleton/slow", "budget.put", [0, bytes(SIZE)], corr=0)

    def settled():
        refused = member.counters().get("dead letters: link_full", 0)
        return refused + used(member) // (SIZE + budget.TELL_BYTES) + 1  # one is being handled

    for number in range(1, 7):
        await raw(member, HELLO, *[tell] * 30)
        await until(lambda number=number: settled() >= 30 * number)
        assert used(member) < min(number, budget.TOTAL_BUDGETS) * (BUDGET + 2 * SIZE)
    assert used(member) > budget.TOTAL_BUDGETS * BUDGET
