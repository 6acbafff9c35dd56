"""Real connection pools and locks lose no slot when the actors that use them lose authority."""

import asyncio
import contextlib
import math
import random
import time

import pytest

from node import Actor, AuthorityLostError, on
from node.actors.gating import scope
from node.actors.runtime import Runtime
from tests.support.runtimes import Add
from tests.support.servers.postgresql import USER, Postgresql

pytestmark = pytest.mark.asyncio_versions

SIZE = 3
# So many that a pool's queue never runs empty: see "psycopg" in docs/internals/actors.md.
ACTORS = 24
WAIT_S = 20.0


@pytest.fixture(autouse=True)
def _cancel_early(monkeypatch):
    """Leave most of the grace period to cleanup, which is slow on a busy machine."""
    monkeypatch.setattr(scope, "PARKED_SHARE", 0.05)


@contextlib.asynccontextmanager
async def http_server():
    async def serve(reader, writer):
        with contextlib.closing(writer), contextlib.suppress(OSError, EOFError):
            for _ in range(100_000):
                await reader.readuntil(b"\r\n\r\n")
                await asyncio.sleep(0.003)
                writer.write(b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n")
                await asyncio.sleep(0.002)
                if writer.is_closing():
                    break
                writer.write(b"ok")

    handlers = []
    server = await asyncio.start_server(
        lambda *streams: handlers.append(asyncio.create_task(serve(*streams))), "127.0.0.1", 0
    )
    try:
        yield f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}/"
    finally:
        server.close()
        for handler in handlers:
            handler.cancel()
        await asyncio.gather(*handlers, return_exceptions=True)


# Each pool yields `use(during)`, which takes one slot and awaits `during()` while it holds it.


@contextlib.asynccontextmanager
async def httpx_pool():
    import httpx

    limits = httpx.Limits(max_connections=SIZE)
    async with (
        http_server() as url,
        httpx.AsyncClient(limits=limits, timeout=WAIT_S, trust_env=False, verify=False) as client,
    ):

        async def use(during):
            async with client.stream("GET", url) as response:
                await during()
                await response.aread()

        yield use


@contextlib.asynccontextmanager
async def aiohttp_pool():
    import aiohttp

    connector = aiohttp.TCPConnector(limit=SIZE)
    async with http_server() as url, aiohttp.ClientSession(connector=connector) as session:

        async def use(during):
            async with session.get(url) as response:
                await during()
                await response.read()

        yield use


def holding(*primitives):
    turns = iter(range(10**9))

    async def use(during):
        async with primitives[next(turns) % len(primitives)]:
            await during()
            await asyncio.sleep(0.003)

    return contextlib.nullcontext(use)


def asyncio_semaphore():
    return holding(asyncio.Semaphore(SIZE))


def asyncio_locks():
    return holding(asyncio.Lock(), asyncio.Lock(), asyncio.Condition())


def anyio_semaphore():
    import anyio

    return holding(anyio.Semaphore(SIZE))


def anyio_locks():
    import anyio

    return holding(anyio.Lock(), anyio.CapacityLimiter(1), anyio.Condition())


@contextlib.asynccontextmanager
async def asyncpg_pool(host):
    import asyncpg

    pool = await asyncpg.create_pool(host=host, user=USER, min_size=SIZE, max_size=SIZE)

    async def use(during):
        async with pool.acquire(timeout=WAIT_S) as connection, connection.transaction():
            await during()
            await connection.execute("select pg_sleep(0.003)")

    try:
        yield use
    finally:
        pool.terminate()


@contextlib.asynccontextmanager
async def psycopg_pool(host):
    from psycopg_pool import AsyncConnectionPool

    pool = AsyncConnectionPool(f"host={host} user={USER}", min_size=SIZE, open=False)

    async def use(during):
        await pool.open()  # the first handler starts the pool's workers
        async with pool.connection() as connection:
            await during()
            await connection.execute("select pg_sleep(0.003)")

    try:
        yield use
    finally:
        await pool.close()


@contextlib.asynccontextmanager
async def sqlalchemy_pool(host, driver):
    from sqlalchemy import text
    from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine

    url = f"postgresql+{driver}://{USER}@/postgres?host={host}"
    engine = create_async_engine(url, pool_size=SIZE, max_overflow=0)
    sessions = async_sessionmaker(engine)

    async def use(during):
        async with sessions() as session:
            await session.execute(text("select pg_sleep(0.003)"))
            await during()
            await session.commit()

    try:
        yield use
    finally:
        await engine.dispose()


def sqlalchemy_asyncpg(host):
    return sqlalchemy_pool(host, "asyncpg")


def sqlalchemy_psycopg(host):
    return sqlalchemy_pool(host, "psycopg")


class User(Actor):
    def __init__(self, use, uses):
        self.use, self.uses = use, uses

    async def count(self):
        self.uses.append(None)

    @on(Add)
    async def work(self, msg):
        for _ in range(msg.amount):
            if len(self.uses) % 2:
                await self.use(self.count)
            else:
                await asyncio.gather(self.use(self.count))
        return msg.amount


async def lose_authority(pool, loss, rounds):
    """Close the gate at random moments under load, and take all slots at once after each time."""
    loop, dice, uses = asyncio.get_running_loop(), random.Random(1), []
    runtime = Runtime(loop=loop, clock=time.monotonic, rng=dice)
    gate = runtime.gate
    gate.grace_s = 12.0 if loss == "long" else 1_200.0
    async with pool as use, asyncio.timeout(WAIT_S * rounds):
        refs = [
            runtime.spawn_at(f"/singleton/{number}", User, (use, uses), gated=True)
            for number in range(ACTORS)
        ]
        for _ in range(rounds):
            uses.clear()
            work = Add(100_000 if loss == "long" else 4)
            asks = asyncio.gather(*(ref.ask(work, WAIT_S) for ref in refs), return_exceptions=True)
            while len(uses) < ACTORS and not asks.done():
                await asyncio.sleep(0.001)
            gate.extend(time.monotonic() + dice.uniform(0.0, 0.01))
            if loss == "brief":
                await asyncio.sleep(0.15)
                gate.extend(math.inf)
                assert await asks == [4] * ACTORS
            else:
                assert [type(each) for each in await asks] == [AuthorityLostError] * ACTORS
                gate.extend(math.inf)
            barrier = asyncio.Barrier(SIZE)
            async with asyncio.timeout(WAIT_S / 2):
                await asyncio.gather(*(use(barrier.wait) for _ in range(SIZE)))
        assert await runtime.shutdown()
    assert "abandoned coroutines" not in runtime.counters


losses = pytest.mark.parametrize("loss", ["brief", pytest.param("long", marks=pytest.mark.slow)])


@pytest.mark.slow
@losses
@pytest.mark.parametrize(
    "pool",
    [httpx_pool, aiohttp_pool, asyncio_semaphore, asyncio_locks, anyio_semaphore, anyio_locks],
)
async def test_no_slot_leaks(pool, loss, how_many):
    await lose_authority(pool(), loss, how_many(short=2, long=25))


@pytest.fixture(scope="module")
def server():
    with Postgresql() as server:
        yield server


@pytest.mark.postgresql
@losses
@pytest.mark.parametrize(
    "pool", [asyncpg_pool, psycopg_pool, sqlalchemy_asyncpg, sqlalchemy_psycopg]
)
async def test_no_database_connection_leaks(pool, loss, server, how_many):
    await lose_authority(pool(server.host), loss, how_many(short=2, long=25))
