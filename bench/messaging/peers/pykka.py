# mypy: disable-error-code="import-not-found, misc, no-untyped-def"
"""pykka: a thread for each actor, in one process only."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Any

import pykka

from bench.harness.driver import Ledger, Side

ANSWER_TIMEOUT_S = 30.0


class Receiver(pykka.ThreadingActor):
    """Handles (number, data), "count" and "totals"."""

    use_daemon_thread = True

    def __init__(self) -> None:
        super().__init__()
        self.ledger = Ledger()

    def on_receive(self, message: Any) -> Any:
        if message == "count":
            return self.ledger.asked()
        if message == "totals":
            return self.ledger.totals()
        return self.ledger.told(*message)


class PykkaSide:
    """A `Side` for pykka. Its futures block, so each asker first lets the others send."""

    def __init__(self, ref: Any) -> None:
        self._ref = ref
        self.tell = ref.tell

    def message(self, number: int, data: bytes) -> tuple[int, bytes]:
        return number, data

    async def ask(self) -> int:
        future = self._ref.ask("count", block=False)
        await asyncio.sleep(0)
        answer: int = future.get(timeout=ANSWER_TIMEOUT_S)
        return answer

    async def totals(self) -> list[int]:
        answer: list[int] = self._ref.ask("totals", timeout=ANSWER_TIMEOUT_S)
        return answer


@asynccontextmanager
async def local() -> AsyncIterator[tuple[Side, Callable[[int], Awaitable[object]]]]:

    async def spawn(_number: int) -> object:
        return Receiver.start()

    try:
        yield PykkaSide(Receiver.start()), spawn
    finally:
        pykka.ActorRegistry.stop_all(block=False)
