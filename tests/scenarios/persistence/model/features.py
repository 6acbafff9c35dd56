"""The model's entity with the features that a seed draws."""

import asyncio
from dataclasses import dataclass, field
from datetime import timedelta

from node import DurableMap, Feed, Limit, Run, job, query
from tests.scenarios.persistence.model.app import QUEUES, Box, Log
from tests.scenarios.persistence.model.plain import migrated

FEATURES = ("feed", "map", "history", "repair", "migration", "waits", "table", "stand-in", "limit")


@dataclass
class Wait:
    """A job waits until its entity has `target` steps. Each attempt adds to the lists."""

    entity_id: str
    target: int
    timeout_s: float
    began_s: list[float] = field(default_factory=list)
    first_seen: list[int] = field(default_factory=list)
    outcomes: list[tuple[int | None, float]] = field(default_factory=list)  # with their times


@dataclass
class Extras:
    """What all members share besides the `Recording`."""

    features: set[str]
    limit: Limit | None
    waits: dict[int, list[Wait]] = field(default_factory=dict)  # by the token of their job
    uses: list[list[float]] = field(default_factory=list)  # when each limited step was seen running


class FullBox(Box, name="model-full-box", shard_count=6):
    items = Feed[int](keep=10_000)

    def __init__(self, entity_id, recording, extras):
        super().__init__(entity_id, recording)
        self.extras = extras

    def step(self, *cause, **options):
        if "feed" in self.extras.features:
            self.items.publish(len(self.recording.steps))
        return super().step(*cause, **options)

    def use_work(self, kind, rng, token):
        if kind == "limit":
            queue = rng.choice(QUEUES)  # whose jobs other handlers cancel
            self.limited.enqueue(queue, token)
            return queue, token
        if kind != "wait":
            return super().use_work(kind, rng, token)
        count = len(self.state.steps)
        self.extras.waits[token] = [
            Wait(self.context.entity_id, count + rng.randint(1, 12), rng.choice([0.5, 4, 15]))
            for _ in range(rng.randint(1, 3))
        ]
        self.waiting.start(str(token), token)
        return str(token), token

    @job(attempts=20)
    async def waiting(self, run: Run, token: int) -> int:
        waits = enumerate(self.extras.waits[token])
        await asyncio.gather(*(self.wait(run, *each) for each in waits))
        self.recording.job_results.add(token)
        return token

    async def wait(self, run, number, wait):
        def reached():
            nonlocal is_first
            count = len(self.state.steps)
            if is_first:
                wait.first_seen.append(count)
            is_first = False
            return count if count >= wait.target else None

        is_first = True
        wait.began_s.append(self.recording.clock())
        outcome = await run.wait(str(number), reached, wait.timeout_s)
        wait.outcomes.append((outcome, self.recording.clock()))

    @job(backoff_s=0.1)
    async def limited(self, run: Run, token: int) -> int:
        await run.limited(self.extras.limit, tenant=self.context.entity_id).step("use", self.use)
        self.recording.job_results.add(token)
        return token

    async def use(self):
        self.extras.uses.append(times := [])
        for _ in range(4):
            times.append(self.recording.clock())
            await asyncio.sleep(0.1)
        if self.recording.happens(0.2):
            raise ZeroDivisionError

    @query
    def snapshot(self) -> tuple[list[int], str]:
        return self.state.steps, self.items.cursor


def upgraded(old: Log) -> Log:
    return Log(old.steps, old.version + 1, old.corrected)


def release(features, *, is_new):
    """Return the entity's class before or after the migration."""
    options = {"history": timedelta(days=1)} if "history" in features else {}
    if is_new:
        options["upgrades"] = [upgraded, DurableMap.upgrade(migrated)]
    return type("DrawnBox", (FullBox,), {"stand_in": "stand-in" in features}, **options)
