"""examples/stream.py on three members, audited against the entries of a real Redis."""

import asyncio
import contextlib
import signal

import pytest

from node import ActorSystem, Client
from tests.docs.movements import expected, movements, observed, position_of
from tests.processes.conftest import members
from tests.support.servers.redis import redis_server
from tests.support.waiting import PATIENCE_S

__all__ = ["members", "redis_server"]

pytestmark = [
    pytest.mark.core,
    pytest.mark.postgresql,
    pytest.mark.redis,
    pytest.mark.linux("self-fencing needs its timers"),
]


async def test_each_entry_counts_once_through_kills_of_the_leader_and_of_redis(
    members, redis_server, url, monkeypatch
):
    from redis.asyncio import Redis  # only the `dev` extra has it

    from examples.stream import STREAM, Consumer

    async def produce(seed, count):
        async with Redis.from_url(redis_server.url) as redis, redis.pipeline() as pipeline:
            for fields in movements(seed, count):
                pipeline.xadd(STREAM, fields)
            return position_of((await pipeline.execute())[-1])

    async def until_position(least):
        async with asyncio.timeout(2 * PATIENCE_S):
            while await client.singleton(Consumer).position() < least:
                await asyncio.sleep(0.02)

    async def reads():
        async with Redis.from_url(redis_server.url) as redis:
            return (await redis.info("commandstats")).get("cmdstat_xread", {"calls": 0})["calls"]

    async def pause_in_mid_stream(leader):
        """Add 11 batches, and repeat that if this process was too slow to catch the leader."""
        last = (0, 0)
        for seed in range(10, 15):
            before, begun = await reads(), (last[0], last[1] + 1)
            last = await produce(seed, 1000)
            await until_position(begun)
            await asyncio.sleep(0.03)  # into the next batch
            leader.signal(signal.SIGSTOP)
            if await reads() < before + 10:
                return last
            leader.signal(signal.SIGCONT)
            await until_position(last)
        pytest.fail("the leader always reached the end of the stream")

    async def audit(last):
        await until_position(last)
        async with Redis.from_url(redis_server.url) as redis:
            wanted = expected(await redis.xrange(STREAM))
        for _ in range(int(PATIENCE_S)):  # an outbox may be behind
            counts, rejected = await observed(client)
            assert counts == wanted[0]
            if len(rejected) >= len(wanted[1]):
                break
            await asyncio.sleep(1)
        assert rejected == wanted[1]

    monkeypatch.setenv("REDIS_URL", redis_server.url)
    flags = ["--store", url, "--cluster-name", "stock"]
    started = members.start_three(app="examples.stream", arguments=flags)
    members.wait_all_up(started)
    leader = members.host_of("stream.consumer")
    seeds = [each.address for each in started if each is not leader]
    async with Client(seeds=seeds, cluster_name="stock", connect_timeout_s=PATIENCE_S) as client:
        last = await pause_in_mid_stream(leader)
        leader.signal(signal.SIGKILL)
        successor = members.host_of("stream.consumer", but=[leader])
        await audit(last)

        await produce(2, 500)
        redis_server.crash()
        members.wait("a failed read", lambda: "ConnectionError" in successor.log())
        redis_server.start()
        await audit(await produce(3, 100))
    assert [each.running for each in started].count(True) == 2


@pytest.mark.parametrize("query", ["protocol=2", "protocol=3"])
async def test_the_consumer_reads_either_protocol(redis_server, monkeypatch, query):
    from redis.asyncio import Redis

    from examples import stream

    monkeypatch.setenv("REDIS_URL", f"{redis_server.url}?{query}")
    async with Redis.from_url(redis_server.url) as redis:
        last = position_of(await redis.xadd(stream.STREAM, {"product": "tea", "change": 5}))
    async with (
        ActorSystem(port=0, found=True, journal="memory:") as system,
        contextlib.asynccontextmanager(stream.setup)(system),
        asyncio.timeout(PATIENCE_S),
    ):
        while await system.singleton(stream.Consumer).position() < last:
            await asyncio.sleep(0.02)
        assert await system.entities(stream.Stock)["tea"].count() == 5
