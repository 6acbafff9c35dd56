"""The application of the size benchmark: `--app bench.harness.sharding_app:setup`.

It serves requests over `bench.harness.session`.
"""

from __future__ import annotations

import asyncio
import os
from collections import Counter
from collections.abc import Callable, Sequence
from time import perf_counter
from typing import Any

from bench.harness.session import facts, report_failure, requests, say
from bench.harness.step_writer import STOP, StepWriter
from gossip.membership import Status
from node import Actor, ActorRef, ActorSystem, Ask, message, on
from node.actors.supervision import StopReason
from node.placement.entities.handle import Entities
from node.system.history import boottime_s

TICK_S = 0.005
ASK_TIMEOUT_S = 5.0
LONG_TIMEOUT_S = 90.0
FAILURES_SHOWN = 3


@message("bench.sharding.step")
class Step(Ask[int]):
    """One step. `number` is unique per ask."""

    number: int


@message("bench.sharding.touch")
class Touch(Ask[int]):
    """Starts an entity."""


class Idle(Actor):
    """An entity with one field, for simulated clusters."""

    def __init__(self, entity_id: str) -> None:
        self.count = 0

    @on(Touch)
    def touch(self, _msg: Touch) -> int:
        self.count += 1
        return self.count


class Walker(Actor):
    """An entity that records its start, its steps and its stop."""

    def __init__(self, entity_id: str, node: str, path: str) -> None:
        self._steps = StepWriter(node, entity_id, path=path)

    def pre_start(self) -> None:
        self._steps.write("start")

    @on(Step)
    def step(self, msg: Step) -> int:
        self._steps.write("work", msg.number)
        return msg.number

    def post_stop(self, _reason: StopReason) -> None:
        self._steps.write(STOP)


class Load:
    """Asks `refs` in turn at a fixed rate without retries, numbering the asks from `first`.

    It also tracks the minimum of `hosts()`.
    """

    def __init__(
        self,
        refs: Sequence[ActorRef[Any]],
        per_s: float,
        timeout_s: float,
        first: int,
        hosts: Callable[[], int],
    ) -> None:
        self._first = first
        self._refs = refs
        self._per_s = per_s
        self._timeout_s = timeout_s
        self._asked = 0
        self._spans_s: list[float] = []
        self._failed: Counter[str] = Counter()
        self._examples: list[str] = []
        self._late_s = 0.0
        self._hosts = hosts
        self._fewest_hosts = hosts()
        self._ends = False
        self._under_way: set[asyncio.Task[None]] = set()
        self._task = asyncio.get_running_loop().create_task(self._run())

    async def _run(self) -> None:
        loop = asyncio.get_running_loop()
        begun_at = loop.time()
        while not self._ends:
            self._fewest_hosts = min(self._fewest_hosts, self._hosts())
            due = int((loop.time() - begun_at) * self._per_s)
            self._late_s = max(self._late_s, (due - self._asked) / self._per_s)
            while self._asked < due:
                task = loop.create_task(self._ask(self._first + self._asked))
                self._under_way.add(task)
                task.add_done_callback(self._under_way.discard)
                self._asked += 1
            await asyncio.sleep(TICK_S)
        self._for_s = loop.time() - begun_at

    async def _ask(self, number: int) -> None:
        ref = self._refs[number % len(self._refs)]
        begun_at = perf_counter()
        try:
            answer = await ref.ask(Step(number), timeout_s=self._timeout_s)
        except Exception as error:  # noqa: BLE001 - counted as a failed ask
            self._failed[type(error).__name__] += 1
            if len(self._examples) < FAILURES_SHOWN:
                self._examples.append(f"{boottime_s():.3f} {ref.path}: {error}")
            return
        if answer != number:
            self._failed["wrong reply"] += 1
        self._spans_s.append(perf_counter() - begun_at)

    async def end(self) -> dict[str, object]:
        """Stop, wait for outstanding asks and return the statistics."""
        self._ends = True
        await self._task
        await asyncio.gather(*self._under_way)
        ordered = sorted(self._spans_s)
        return {
            "first": self._first,
            "asked": self._asked,
            "answered": len(ordered),
            "unanswered": dict(self._failed),
            "examples": self._examples,
            "per_s": self._asked / self._for_s,
            "p50_ms": ordered[len(ordered) // 2] * 1000 if ordered else None,
            "p99_ms": ordered[len(ordered) * 99 // 100] * 1000 if ordered else None,
            "slowest_s": ordered[-1] if ordered else None,
            "late_s": self._late_s,
            "fewest_hosts": self._fewest_hosts,
        }


class Member:
    """Serves requests `{"row": NAME, …}` by calling the public coroutine NAME."""

    def __init__(self, system: ActorSystem) -> None:
        self._system = system
        self._sharding = system.cluster.sharding
        self._node = system.cluster.self_id.address
        self._entities: dict[str, Entities[Any]] = {}
        self._role: str | None = None
        self._load: Load | None = None
        self._later: asyncio.Task[dict[str, object]] | None = None
        self._task = asyncio.get_running_loop().create_task(self._serve())
        self._task.add_done_callback(report_failure)

    async def _serve(self) -> None:
        say(ready=facts() | {"address": self._node})
        async for request in requests():
            try:
                say(**await getattr(self, request.pop("row"))(**request))
            except Exception as error:  # noqa: BLE001 - reported to the benchmark
                say(failed=f"{type(error).__name__}: {error}")
        os._exit(1)  # The benchmark has exited without stopping this member.

    async def host(
        self, type_name: str, shard_count: int, role: str | None, steps: str
    ) -> dict[str, object]:
        """Host an entity type. `steps` is the file in which its entities record their steps."""
        self._role = role
        self._entities[type_name] = self._sharding.start(
            type_name=type_name,
            actor=Walker,
            args=(self._node, steps),
            shard_count=shard_count,
            role=role,
            idle_s=None,
        )
        return {}

    async def proxy(self, type_name: str, shard_count: int, role: str | None) -> dict[str, object]:
        """Start a proxy for an entity type."""
        self._role = role
        self._entities[type_name] = self._sharding.start_proxy(
            type_name=type_name, shard_count=shard_count, role=role
        )
        return {}

    async def state(self) -> dict[str, object]:
        """Return the sharding state by entity type."""
        return {one["type"]: one for one in self._sharding.state()}

    async def up(self, count: int) -> dict[str, object]:
        """Wait until `count` members are up."""
        await self._system.cluster.up(count, timeout_s=LONG_TIMEOUT_S)
        return {}

    async def load(self, ids: int, per_s: float, first: int = 0) -> dict[str, object]:
        """Start a `Load` on `ids` entities."""
        walkers = self._entities["walker"]
        refs = [walkers[f"w{number}"] for number in range(ids)]
        self._load = Load(refs, per_s, ASK_TIMEOUT_S, first, self._hosts)
        return {"at_s": boottime_s()}

    def _hosts(self) -> int:
        """Count the eligible hosts that are up in this member's view."""
        view = self._system.cluster.view
        return sum(
            member.status is Status.UP and (self._role is None or self._role in member.roles)
            for member in (view.members if view is not None else ())
        )

    async def end_load(self) -> dict[str, object]:
        assert self._load is not None
        return await self._load.end()

    async def ask_each(self, ids: list[str], first: int) -> dict[str, object]:
        """Start one ask per entity with a long timeout. `answers` returns the results."""

        async def all_of_them() -> dict[str, object]:
            walkers = self._entities["walker"]
            answered: list[float] = []
            failed: list[str] = []

            async def one(number: int, entity_id: str) -> None:
                try:
                    await walkers[entity_id].ask(Step(number), timeout_s=LONG_TIMEOUT_S)
                    answered.append(boottime_s())
                except Exception as error:  # noqa: BLE001 - counted as a failed ask
                    failed.append(f"{entity_id}: {error}")

            await asyncio.gather(*[one(*each) for each in enumerate(ids, first)])
            return {"answered": sorted(answered), "failures": failed}

        self._later = asyncio.get_running_loop().create_task(all_of_them())
        return {"at_s": boottime_s()}

    async def answers(self) -> dict[str, object]:
        assert self._later is not None
        return await self._later


def setup(system: ActorSystem) -> None:
    Member(system)
