"""Deploys under steady jobs, with the manual's settings for steps of a minute."""

import asyncio
import random
from collections import Counter

import pytest

from node import Entity, JobEnded, Limit, Run, Singleton, command, job, on
from tests.docs.pages import section
from tests.scenarios.days.events import EVENTS
from tests.scenarios.days.fleet import Fleet

JOB_EVERY_S = 2.0
JOBS_MAX = 1000


def first_table(page, title):
    table = next(each for each in section(page, title).split("\n\n") if each.startswith("|"))
    return [line.strip("| ").split(" | ") for line in table.splitlines()[2:]]


RECIPE = first_table("docs/production.md", "Allow time to stop")
DRAIN_S, SHUTDOWN_TIMEOUT_S, GRACE_PERIOD_S = (int(row[2]) for row in RECIPE[:3])
DEPLOYS = ["Rolling update", "Surge: each replacement starts first", "Scale-down to one member"]
WAIT_MAX_S = 1


def renderer(base, **declared):
    class Renderer(base[None], **declared):
        def __init__(self, *arguments):
            self.studio = arguments[-1]

        @command
        def begin(self, key: str) -> None:
            self.render.start(key, key)

        @job(drain_s=DRAIN_S)
        async def render(self, run: Run, key: str) -> None:
            self.studio.used_attempts += run.attempt - 1
            await run.step("fetch", self.studio.work, f"{key}/fetch")
            await run.limited(self.studio.limit).step("draw", self.studio.work, f"{key}/draw")
            await run.step("send", self.studio.work, f"{key}/send")

        @on(JobEnded)
        def ended(self, ended: JobEnded) -> None:
            self.studio.outcomes[ended.key] = ended.outcome

    return Renderer


Film = renderer(Entity, name="days-film", shard_count=12)
Trailer = renderer(Singleton, name="days-trailer")


class Studio(Fleet):
    def __init__(self, seed):
        super().__init__(seed, shutdown_timeout_s=SHUTDOWN_TIMEOUT_S)
        self.limit = Limit("days-renders", running=20)
        self.calls = Counter()
        self.outcomes = {}
        self.used_attempts = 0
        self.waits_s = []
        self.is_open = True
        self._dice = random.Random(seed)

    def _host(self, system):
        system.host(Film, self)
        system.host(Trailer, self)

    def terminate(self, name):
        assert self.leave(name, within_s=GRACE_PERIOD_S).exit_code == 0

    async def work(self, name):
        self.calls[name] += 1
        await asyncio.sleep(min(60, self._dice.uniform(1, 70)))

    async def order(self, client):
        for number in range(JOBS_MAX):
            actor = client.entities(Film)[str(number)] if number % 5 else client.singleton(Trailer)
            began_at = self.now
            await actor.begin(str(number))
            self.waits_s.append(self.now - began_at)
            await asyncio.sleep(JOB_EVERY_S)
            if not self.is_open:
                return


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize("event", DEPLOYS)
def test_a_deploy_repeats_no_step(event, how_many):
    for seed in range(1, 1 + how_many(short=1, long=5)):
        with Studio(seed) as studio:
            client = studio.connect()
            orders = studio["web"].call(asyncio.ensure_future, studio.order(client))
            studio.run_for(s=40)
            EVENTS[event](studio)
            studio.run_for(s=20)  # the last rebalance begins
            studio.is_open = False
            studio.poll(orders.done, 2 * JOB_EVERY_S)
            studio.poll(lambda: len(studio.outcomes) == len(studio.waits_s), 600)
            assert (orders.exception(), set(studio.outcomes.values())) == (None, {"done"})
            assert studio.calls.total() == 3 * len(studio.outcomes)
            assert (studio.used_attempts, studio.exits) == (0, [])
            assert max(studio.waits_s) <= WAIT_MAX_S
