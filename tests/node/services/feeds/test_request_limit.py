"""The limit on a subscribing process's requests, which all start at once after a crash."""

import asyncio

from node.services.feeds.subscriber.requests import STALLED_S, RequestLimit, Requests
from tests.node.services.feeds.rooms import chat

LIMIT, JOBS = 8, 80


def run(scenario):
    with chat() as room:
        client = room.world.client("throttle")

        async def start():
            return await scenario(RequestLimit(Requests(client.runtime), LIMIT))

        return room.world.run(start(), node="throttle")


def test_a_slow_host_gets_no_more_requests_than_the_limit():
    async def scenario(throttle):
        started, waiting = [], []
        for _ in range(JOBS):
            throttle.add(lambda: started.append(None))
        for ended in range(JOBS):
            await asyncio.sleep(STALLED_S / 3)
            waiting.append(len(started) - ended)
            throttle.done()
        return max(waiting), len(started)

    assert run(scenario) == (LIMIT, JOBS)


def test_a_silent_host_does_not_hold_up_the_other_requests():
    async def scenario(throttle):
        started = []
        for _ in range(2 * LIMIT):
            throttle.add(lambda: started.append(None))
        await asyncio.sleep(1.5 * STALLED_S)
        return len(started)

    assert run(scenario) == 2 * LIMIT
