# mypy: disable-error-code="import-not-found, misc, untyped-decorator, no-untyped-def"
"""casty: two nodes on loopback, the receiver pinned to its node and without a replica."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from casty import ActorSystem, Askable, Cluster, Context, Limits, actor

from bench.harness.driver import Ledger, Side
from bench.harness.ports import free_port

# Limits sized for 1 MiB messages. The defaults work but are slower.
LIMITS = Limits(frame=2**20, message=8 * 2**20, window=4 * 2**20)
JOIN_TIMEOUT_S = 20.0
POLL_S = 0.02


@dataclass(frozen=True)
class Blob:
    """A numbered message with a payload."""

    number: int
    data: bytes


@dataclass(frozen=True)
class Count(Askable[int]):
    """Asks how many tells have arrived."""

    unused: int = 0


@dataclass(frozen=True)
class PlainCount(Askable[int]):
    """Asks the same of a handler that does not suspend."""

    unused: int = 0


@dataclass(frozen=True)
class Totals(Askable[str]):
    """Asks for the receiver's totals."""

    unused: int = 0


@actor(initial=0, pinned=True, replicas=1)
async def receiver(ctx: Context[int, Blob | Count | PlainCount | Totals]) -> None:
    await _count(ctx, suspends=True)


@actor(initial=0, replicas=1, write="one")
async def entity(ctx: Context[int, Blob | Count | Totals]) -> None:
    """The receiver of the local workloads, as a keyed actor."""
    await _count(ctx, suspends=False)


async def _count(ctx: Any, *, suspends: bool) -> None:
    ledger = Ledger()
    async for message in ctx.inbox:
        match message:
            case PlainCount():
                message.reply_to.tell(ledger.asked())
            case Blob():
                if suspends:
                    await asyncio.sleep(0)
                ledger.told(message.number, message.data)
            case Count():
                if suspends:
                    await asyncio.sleep(0)
                message.reply_to.tell(ledger.asked())
            case Totals():
                message.reply_to.tell(json.dumps(ledger.totals()))


class CastySide:
    """A `Side` over a ref."""

    def __init__(self, ref: Any, count: Callable[[], object] = Count) -> None:
        self._ref = ref
        self._count = count
        self.tell = ref.tell
        self.message = Blob

    def plain(self) -> CastySide:
        return CastySide(self._ref, PlainCount)

    async def ask(self) -> int:
        answer: int = await self._ref.ask(self._count())
        return answer

    async def totals(self) -> list[int]:
        answer: list[int] = json.loads(await self._ref.ask(Totals()))
        return answer


@asynccontextmanager
async def receive(port: int) -> AsyncIterator[None]:
    """The first node of the cluster."""
    async with ActorSystem(cluster=Cluster(bind=f"127.0.0.1:{port}", limits=LIMITS)):
        yield


@asynccontextmanager
async def drive(port: int) -> AsyncIterator[Side]:
    """Start the second node and wait until the receiver responds."""
    cluster = Cluster(bind=f"127.0.0.1:{free_port()}", seeds=(f"127.0.0.1:{port}",), limits=LIMITS)
    async with ActorSystem(cluster=cluster) as system:
        side = CastySide(system.ref(receiver, "x", at=f"127.0.0.1:{port}"))
        async with asyncio.timeout(JOIN_TIMEOUT_S):
            while True:
                if len(system.members) == 2 and await _answers(side):
                    break
                await asyncio.sleep(POLL_S)
        yield side


@asynccontextmanager
async def local() -> AsyncIterator[tuple[Side, Callable[[int], Awaitable[object]]]]:
    """A system without a cluster."""
    async with ActorSystem(idle_after=timedelta(minutes=10)) as system:
        side = CastySide(system.ref(entity, "x"))
        await side.ask()

        async def spawn(number: int) -> object:
            return await system.ref(entity, f"spawned-{number}").ask(Count())

        yield side, spawn


async def _answers(side: CastySide) -> bool:
    try:
        await side.ask()
    except Exception:  # noqa: BLE001 - the key may not be placed yet
        return False
    return True
