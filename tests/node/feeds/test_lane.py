"""The limit on a subscribing process's requests, which all start at once after a crash."""

import asyncio

from node.feeds.subscriber.requests import STALLED_S, Lane, Requests
from tests.node.feeds.rooms import chat

LIMIT, JOBS = 8, 80


def run(scenario):
    with chat() as room:
        client = room.world.client("lanes")

        async def start():
            return await scenario(Lane(Requests(client.runtime), LIMIT))

        return room.world.run(start(), node="lanes")


def test_a_slow_host_gets_no_more_requests_than_the_limit():
    async def scenario(lane):
        started, waiting = [], []
        for _ in range(JOBS):
            lane.add(lambda: started.append(None))
        for ended in range(JOBS):
            await asyncio.sleep(STALLED_S / 3)
            waiting.append(len(started) - ended)
            lane.done()
        return max(waiting), len(started)

    assert run(scenario) == (LIMIT, JOBS)


def test_a_silent_host_does_not_hold_up_the_other_requests():
    async def scenario(lane):
        started = []
        for _ in range(2 * LIMIT):
            lane.add(lambda: started.append(None))
        await asyncio.sleep(1.5 * STALLED_S)
        return len(started)

    assert run(scenario) == 2 * LIMIT
