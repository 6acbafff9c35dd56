"""The application on separate hosts: `--app bench.failover.hosts_app:setup`.

A singleton and a few entities record each step.
The singleton steps on a timer. The entities step when they are asked, which every member does.
Each member records the replies that it gets in a second file.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
from pathlib import Path
from typing import Any

from bench.harness.step_writer import STEPS, StepWriter
from node import Actor, ActorRef, ActorSystem, Ask, TenureError, message, on

# Environment variables.
MEMBERS = "BENCH_MEMBERS"  # The asks begin once this many members are up.
ASKS = "BENCH_ASKS"  # Asks per member, entity and tick.
REPLIES = "BENCH_REPLIES"  # The file of the replies.

SINGLETON = "singleton"
TICK_S = 0.05

_tasks: set[asyncio.Task[None]] = set()


@message("bench.hosts.work")
class Work(Ask[int]):
    """Handled in one step."""


@message("bench.hosts.tick")
class Tick:
    """A timer message."""


class Recorder(Actor):
    """Records its start and each message."""

    def __init__(self, subject: str, member: str) -> None:
        self._steps = StepWriter(member, subject)

    def pre_start(self) -> None:
        self._steps.write("start")

    @on(Work)
    def work(self, _work: Work) -> int:
        self._steps.write("work")
        return 1


class Ticker(Recorder):
    """The singleton."""

    def pre_start(self) -> None:
        super().pre_start()
        self.context.timers.every("tick", TICK_S, Tick())

    @on(Tick)
    def tick(self, _tick: Tick) -> None:
        self._steps.write("tick")


def setup(system: ActorSystem) -> None:
    """Start the singleton, the sharded type and the asks."""
    args = (system.settings.name,)
    system.cluster.singleton.start(type_name=SINGLETON, actor=Ticker, args=(SINGLETON, *args))
    entities = system.cluster.sharding.start(type_name="entity", actor=Recorder, args=args)
    count = int(os.environ[MEMBERS])
    _spawn(_keep_asking(system, {f"e{n}": entities[f"e{n}"] for n in range(count)}))


async def _keep_asking(system: ActorSystem, entities: dict[str, ActorRef[Any]]) -> None:
    """Ask the entities, of which each member gets one if all are up before the first ask."""
    # The file tells a restarted member not to wait for peers, which may be lost.
    has_begun = Path(f"{os.environ[STEPS]}.{system.settings.name}.asking")
    needed = 1 if has_begun.exists() else len(entities)  # noqa: ASYNC240
    while _up_count(system) < needed:  # noqa: ASYNC110
        await asyncio.sleep(TICK_S)
    has_begun.touch()  # noqa: ASYNC240
    member, path = system.settings.name, os.environ[REPLIES]
    asks = [(entity, StepWriter(member, name, path=path)) for name, entity in entities.items()]
    while True:
        await asyncio.sleep(TICK_S)
        for entity, replies in asks * int(os.environ[ASKS]):
            _spawn(_ask(entity, replies))


def _up_count(system: ActorSystem) -> int:
    view = system.cluster.view
    return sum(member.counts for member in view.members) if view and system.ready()[0] else 0


async def _ask(entity: ActorRef[Any], replies: StepWriter) -> None:
    with contextlib.suppress(TenureError, TimeoutError):
        await entity.ask(Work())
        replies.write("reply")


def _spawn(work: Any) -> None:
    task = asyncio.create_task(work)
    _tasks.add(task)
    task.add_done_callback(_tasks.discard)
