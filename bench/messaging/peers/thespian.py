# mypy: disable-error-code="import-not-found, misc, no-untyped-def"
"""thespian: the TCP base for two processes, the synchronous base for one. Calls block."""

from __future__ import annotations

import logging
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Any

from thespian.actors import Actor, ActorSystem

from bench.harness.driver import Ledger, Side
from bench.harness.ports import free_port

ANSWER_TIMEOUT_S = 30.0


class Receiver(Actor):
    """Handles (number, data), "count" and "totals"."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.ledger = Ledger()

    def receiveMessage(self, message: Any, sender: Any) -> None:  # noqa: N802 - thespian's API
        if message == "count":
            self.send(sender, self.ledger.asked())
        elif message == "totals":
            self.send(sender, self.ledger.totals())
        elif isinstance(message, tuple):
            self.ledger.told(*message)


class ThespianSide:
    """A `Side` outside the actor system, limited to one blocking ask at a time."""

    def __init__(self, system: Any, address: Any) -> None:
        self._system = system
        self._address = address

    def tell(self, message: tuple[int, bytes]) -> None:
        self._system.tell(self._address, message)

    def message(self, number: int, data: bytes) -> tuple[int, bytes]:
        return number, data

    async def ask(self) -> int:
        answer: int = self._system.ask(self._address, "count", ANSWER_TIMEOUT_S)
        return answer

    async def totals(self) -> list[int]:
        answer: list[int] = self._system.ask(self._address, "totals", ANSWER_TIMEOUT_S)
        return answer


@asynccontextmanager
async def drive(port: int) -> AsyncIterator[Side]:
    """Start an actor in a second process."""
    logging.disable(logging.CRITICAL)
    system = ActorSystem("multiprocTCPBase", capabilities={"Admin Port": free_port()})
    try:
        yield ThespianSide(system, system.createActor(Receiver))
    finally:
        system.shutdown()


@asynccontextmanager
async def local() -> AsyncIterator[tuple[Side, Callable[[int], Awaitable[object]]]]:
    """Run everything in the calling thread."""
    logging.disable(logging.CRITICAL)
    system = ActorSystem("simpleSystemBase")

    async def spawn(_number: int) -> object:
        return system.createActor(Receiver)

    try:
        yield ThespianSide(system, system.createActor(Receiver)), spawn
    finally:
        system.shutdown()
