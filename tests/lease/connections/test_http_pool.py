"""The request slots that the etcd and Kubernetes stores share."""

import asyncio

from lease.connections.http_pool import REQUESTS_MAX, HttpPool, Priority


async def test_the_newest_waiter_is_served_first_and_cancellation_loses_no_slot():
    pool, count, served = HttpPool(), REQUESTS_MAX[Priority.OTHER], []

    async def occupy(name, done):
        async with pool.slot(Priority.OTHER, 60.0):
            served.append(name)
            await done.wait()

    async def settle():
        for _ in range(5):
            await asyncio.sleep(0)

    first, rest = asyncio.Event(), asyncio.Event()
    tasks = [asyncio.create_task(occupy(n, rest if n else first)) for n in range(count + 4)]
    await settle()
    tasks[count + 3].cancel()
    first.set()
    await asyncio.sleep(0)
    tasks[count + 2].cancel()  # it has just been handed the slot
    await settle()
    assert served[count:] == [count + 1]
    rest.set()
    await asyncio.gather(*tasks, return_exceptions=True)

    served.clear()
    rest.clear()
    tasks = [asyncio.create_task(occupy(n, rest)) for n in range(count + 1)]
    await settle()
    assert len(served) == count
    rest.set()
    await asyncio.gather(*tasks)
