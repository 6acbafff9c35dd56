"""The processes of `bench.failover.callers`, which controls them through their pipes.

A member runs `--app bench.failover.callers_app:setup`, and the client runs this module with its
settings as JSON. Both offer the methods of `Caller`. Every ask is a keyed write.
"""

from __future__ import annotations

import asyncio
import itertools
import json
import random
import sys
import uuid
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

import uvloop

from bench.harness.facts import boottime_s
from bench.harness.session import report_failure, requests, say
from node import ActorSystem, Ask, Client, DurableActor, TenureError, message, on

COVERED, PLAIN = "covered", "plain"  # each names a singleton and a sharded type
SINGLETON = -1  # in place of an entity's number
SHARDS = 30
TIMEOUT_S = 60.0
BATCH = 200

Json = dict[str, Any]
_tasks: set[asyncio.Task[None]] = set()


@message("bench.callers.add", idempotency_key="key")
class Add(Ask[str]):
    """Replies with the name of the member that stored it."""

    key: str


@dataclass
class Total:
    count: int = 0


class Plain(DurableActor[Total]):
    """A counter without stand-ins."""

    def __init__(self, _entity_id: str, member: str) -> None:
        self.state = Total()
        self._member = member

    @on(Add)
    def add(self, _add: Add) -> str:
        self.state.count += 1
        return self._member


class Covered(Plain):
    """The same counter with stand-ins."""

    stand_in = True


class Caller:
    """Asks the actors. `kind` is a type's name, and `numbers` select its actors."""

    def __init__(
        self,
        singletons: Mapping[str, Any],
        entities: Mapping[str, Any],
        counters: Callable[[], Mapping[str, float]] = dict,
    ) -> None:
        self._singletons = singletons
        self._entities = entities
        self._counters = counters
        self._keys = map(f"{uuid.uuid4().hex[:12]}-{{}}".format, itertools.count())
        self._waits: list[tuple[float, float]] = []  # when an ask was due, and how long it took
        self._errors: Counter[str] = Counter()
        self._loads: list[asyncio.Task[None]] = []
        self._is_stopped = False

    async def serve(self) -> None:
        """Perform the benchmark's requests until it closes the pipe."""
        say(ready={})
        async for request in requests():
            say(**await getattr(self, request.pop("row"))(**request))

    async def _ask(self, kind: str, number: int) -> str:
        ref = self._singletons[kind] if number == SINGLETON else self._entities[kind][str(number)]
        return str(await ref.ask(Add(next(self._keys)), TIMEOUT_S))

    async def counters(self) -> Json:
        return dict(self._counters())

    async def locate(self, kind: str, numbers: list[int]) -> Json:
        """Ask each actor once. Return their members, and the time of the last reply."""
        members: list[str] = []
        for first in range(0, len(numbers), BATCH):
            asks = (self._ask(kind, number) for number in numbers[first : first + BATCH])
            members += await asyncio.gather(*asks)
        return {"members": members, "at_s": boottime_s()}

    async def saturate(self, kind: str, numbers: list[int], callers: int, for_s: float) -> Json:
        """Return the asks per second of `callers` that each wait for their last reply."""
        began_s, turns = boottime_s(), itertools.count()

        async def keep_asking() -> None:
            while boottime_s() < began_s + for_s:
                await self._ask(kind, numbers[next(turns) % len(numbers)])

        await asyncio.gather(*(keep_asking() for _ in range(callers)))
        return {"rate": next(turns) / (boottime_s() - began_s)}

    async def start(
        self, numbers: list[int], rate: float, sampled: int = 1, kind: str = COVERED
    ) -> Json:
        """Ask actors at a fixed rate until `stop`, and time one in `sampled`."""
        self._loads.append(asyncio.create_task(self._offer(kind, numbers, rate, sampled)))
        return {}

    async def stop(self) -> Json:
        """End the load, and wait for the last replies."""
        self._is_stopped = True
        await asyncio.gather(*self._loads)
        self._loads = []
        self._is_stopped = False
        return {}

    async def seen(self) -> Json:
        """Return the times and errors since the last such request."""
        seen = {"waits": self._waits, "errors": self._errors}
        self._waits = []
        self._errors = Counter()
        return seen

    async def _offer(self, kind: str, numbers: list[int], rate: float, sampled: int) -> None:
        """A wait counts from when its ask was due, so that a caller's own delay hides nothing."""
        random.shuffle(numbers)
        began_s, count = boottime_s() + random.random() / rate, 0
        async with asyncio.TaskGroup() as group:
            while not self._is_stopped:
                now_s = boottime_s()
                while (due_s := began_s + count / rate) <= now_s:
                    number = numbers[count % len(numbers)]
                    group.create_task(self._timed(kind, number, due_s, count % sampled == 0))
                    count += 1
                await asyncio.sleep(max(due_s - now_s, 0.002))

    async def _timed(self, kind: str, number: int, due_s: float, is_sampled: bool) -> None:
        try:
            await self._ask(kind, number)
        except TenureError as error:
            self._errors[type(error).__name__] += 1
        if is_sampled:
            self._waits.append((due_s, boottime_s() - due_s))


def setup(system: ActorSystem) -> None:
    """Host both types, and take requests once this member is up."""
    cluster, name = system.cluster, system.settings.name
    singletons, entities = {}, {}
    for kind, actor in {COVERED: Covered, PLAIN: Plain}.items():
        singletons[kind] = cluster.singleton.start(
            type_name=f"one-{kind}", actor=actor, args=("", name)
        )
        entities[kind] = cluster.sharding.start(
            type_name=kind, actor=actor, args=(name,), shard_count=SHARDS
        )

    async def serve() -> None:
        await cluster.up(timeout_s=TIMEOUT_S)
        await Caller(singletons, entities, system.counters).serve()

    task = asyncio.create_task(serve())
    task.add_done_callback(report_failure)
    _tasks.add(task)


async def run_client(settings: Json) -> None:
    async with Client(**settings, connect_timeout_s=TIMEOUT_S) as client:
        singletons = {kind: client.singleton(f"one-{kind}") for kind in (COVERED, PLAIN)}
        entities = {kind: client.entities(kind) for kind in (COVERED, PLAIN)}
        await Caller(singletons, entities).serve()


if __name__ == "__main__":
    uvloop.run(run_client(json.loads(sys.argv[1])))
