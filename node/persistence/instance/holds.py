"""Keep an actor from starting for a moment, so that a repair of its state drops no message.

A hold only spares conflicts. The stream's claim and sequence number are what makes a repair safe.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from typing import TYPE_CHECKING

from node.actors.parts import State
from node.journal.store import Name

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

HOLD_S = 3.0  # after which the actor goes on, even if the operator's command has died
END_S, POLL_S = 1.0, 0.01  # of the wait for a running instance to end


class Holds:
    """Those of one member."""

    def __init__(self, executors: Mapping[Name, PersistentExecutor]) -> None:
        self._executors = executors
        self._held: dict[Name, tuple[asyncio.Event, asyncio.TimerHandle]] = {}
        self._waiting: set[Name] = set()

    async def take(self, name: Name) -> bool:
        """End the running instance after its current message. False if that takes too long."""
        if name not in self._held:  # it is never prolonged
            timer = asyncio.get_running_loop().call_later(HOLD_S, self.release, name)
            self._held[name] = asyncio.Event(), timer
        for _ in range(int(END_S / POLL_S)):
            executor = self._executors.get(name)
            if executor is None or name in self._waiting:
                return True
            if executor.writer.claim is None and executor.cell.state is not State.STARTING:
                return True
            if not executor.writer.must_end:
                executor.writer.end_soon("an operator is repairing its state")
            await asyncio.sleep(POLL_S)
        return False

    def release(self, name: Name) -> None:
        """Let the actor start, if it is held."""
        if held := self._held.pop(name, None):
            self._waiting.discard(name)
            held[0].set()
            held[1].cancel()

    async def wait(self, name: Name) -> None:
        """Return once a new instance may claim its stream."""
        if held := self._held.get(name):
            self._waiting.add(name)
            await held[0].wait()
