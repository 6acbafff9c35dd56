"""An entity whose handlers run random operations, and record what they saw outside the cluster.

Its state lists the handler runs that were committed, so the model can replay exactly those.
"""

import asyncio
import itertools
import random
from collections import defaultdict
from dataclasses import dataclass, field
from typing import NamedTuple

from node import (
    DomainError,
    DurableMap,
    Entity,
    JobEnded,
    Run,
    Undeliverable,
    command,
    job,
    on,
    query,
)

IDS = "xyz"
QUEUES = "pq"
REMINDERS = "rst"
KEYS = list(itertools.product(("", "a", "a\0", "ab", "é"), (-1, 0, 255, 256)))
WORK_OPERATIONS = {
    "once": 2,
    "every": 1,
    "unset": 1,
    "enqueue": 4,
    "cancel": 1,
    "clear": 1,
    "pending": 1,
    "send": 1,
}
MAP_OPERATIONS = {"put": 3, "grow": 2, "pop": 1, "popitem": 1, "wipe": 1, "range": 2}
OPERATIONS = WORK_OPERATIONS | MAP_OPERATIONS
"""The weight of each kind."""


@dataclass
class Log:
    """`steps` has indexes of `Recording.steps`, and `version` counts the migrations."""

    steps: list[int] = field(default_factory=list)
    version: int = 0
    corrected: list[int] = field(default_factory=list)  # the steps that a repair was given


View = tuple[list[int], int, list[tuple[tuple[str, int], list[int]]]]


class RefusedError(DomainError, name="model.refused"):
    pass


class Step(NamedTuple):
    """One run of a handler. `rows` and `reminders` are what it saw at its end."""

    cause: tuple
    at_s: float
    operations: list[tuple]
    rows: list
    reminders: set[str]
    version: int


class Recording:
    """What all members share. Once `is_calm`, handlers start no work and do not fail."""

    def __init__(self, seed, clock):
        self.rng = random.Random(seed)
        self.clock = clock
        self.tokens = itertools.count(1)
        self.is_calm = False
        self.operations = OPERATIONS
        self.steps = []
        self.run_keys = defaultdict(set)
        self.job_results = set()

    def happens(self, probability):
        return not self.is_calm and self.rng.random() < probability


def copied(rows):
    return [(key, list(value)) for key, value in rows]


class Box(Entity[Log], name="model-box", shard_count=6):
    rows = DurableMap[tuple[str, int], list[int]]()

    def __init__(self, entity_id, recording):
        self.recording = recording

    def operate(self, weights, most):
        rng = self.recording.rng
        count = 0 if self.recording.is_calm else rng.randint(0, most)
        done = []
        for kind in rng.choices(list(weights), weights.values(), k=count):
            perform = self.use_map if kind in MAP_OPERATIONS else self.use_work
            done.append((kind, *perform(kind, rng, next(self.recording.tokens))))
        return done

    def use_map(self, kind, rng, token):
        key = rng.choice(KEYS)
        match kind:
            case "put":
                self.rows[key] = [token % 3]  # often equal to the stored value
                return key, [token % 3]
            case "grow":
                value = self.rows.get(key, [])
                value.append(token)
                self.rows[key] = value
                return key, token
            case "pop":
                return key, self.rows.pop(key, None)
            case "popitem":
                return (self.rows.popitem() if self.rows else None,)
            case "wipe":
                self.rows.clear()
                return ()
            case "range":
                options = {
                    "start": rng.choice([None, key]),
                    "stop": rng.choice([None, rng.choice(KEYS)]),
                    "prefix": rng.choice([None, key[:1]]),
                    "reverse": rng.choice([False, True]),
                    "limit": rng.choice([None, 0, 2]),
                }
                return options, copied(self.rows.range(**options))

    def use_work(self, kind, rng, token):
        queue = rng.choice(QUEUES)
        reminder = rng.choice(REMINDERS)
        match kind:
            case "once" | "every":
                delay_s = rng.choice([0, 0.01, 1, 8] if kind == "once" else [2, 7])
                getattr(self.reminders, kind)(reminder, delay_s, self.ring.message(reminder, token))
                return reminder, token, self.recording.clock() + delay_s
            case "unset":
                self.reminders.cancel(reminder)
                return (reminder,)
            case "enqueue":
                rng.choice([self.work, self.throttled]).enqueue(queue, queue, token)
                return queue, token
            case "cancel" | "clear" | "pending":
                return queue, getattr(self.jobs, kind)(queue)
            case "send":
                recipient = rng.choice(IDS)
                other = self.context.entities(type(self))[recipient]
                self.outbox.send(other, other.post.message(self.context.entity_id, token))
                return recipient, token

    def step(self, *cause, most=2, earlier=()):
        recording = self.recording
        operations = [*earlier, *self.operate(recording.operations, most)]
        active = {name for name in REMINDERS if self.reminders.is_active(name)}
        self.state.steps.append(len(recording.steps))
        seen = copied(self.rows.items()), active, self.state.version
        recording.steps.append(Step(cause, recording.clock(), operations, *seen))
        if recording.happens(0.04):
            self.context.passivate()
        if recording.happens(0.12):
            raise recording.rng.choice([RefusedError, RefusedError, ZeroDivisionError])
        return len(self.state.steps)

    @command
    def plain(self, token: int) -> int:
        return self.step("call", token, most=6)

    @command
    async def suspending(self, token: int) -> int:
        earlier = self.operate(WORK_OPERATIONS, 3)
        await asyncio.sleep(self.recording.rng.choice([0, 0.01, 0.5]))
        return self.step("call", token, most=4, earlier=earlier)

    @command
    def ring(self, reminder: str, token: int) -> None:
        earlier = []
        if self.recording.is_calm:
            self.reminders.cancel(reminder)
            earlier.append(("unset", reminder))
        self.step("ring", reminder, token, earlier=earlier)

    @command
    def post(self, sender: str, token: int) -> None:
        self.step("post", sender, token)

    @command
    def progress(self, queue: str, token: int) -> None:
        self.step("progress", queue, token)

    @on(Undeliverable)
    def returned(self, refused: Undeliverable) -> None:
        self.step("returned", refused.message.token)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.step("ended", ended.key, ended.request.token, ended.outcome, ended.result, most=3)

    async def attempt(self, run, queue, token):
        recording = self.recording
        recording.run_keys[token].add(run.key)
        if wait_s := recording.rng.choice([0, 0, 0.01, 0.4, 0.4, 3]):
            await asyncio.sleep(wait_s)
        if recording.rng.random() < 0.4:
            await run.commit(self.progress.message(queue, token))
        if recording.happens(0.2):
            raise ZeroDivisionError
        recording.job_results.add(token)
        return token

    @job(backoff_s=[0.1, 15], drain_s=1)
    async def work(self, run: Run, queue: str, token: int) -> int:
        return await self.attempt(run, queue, token)

    @job(running_max=1, timeout_s=2, attempts=2, drain_s=0)
    async def throttled(self, run: Run, queue: str, token: int) -> int:
        return await self.attempt(run, queue, token)

    @query
    def read(self) -> View:
        return self.state.steps, self.state.version, self.rows.range()

    @query(from_memory=True)
    def peek(self) -> View:
        return self.state.steps, self.state.version, self.rows.range()
