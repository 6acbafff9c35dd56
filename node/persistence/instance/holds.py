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

# The actor goes on after this time, even if the operator's command has died.
HOLD_S = 3.0
# `take` waits this long for a running instance to end, and checks this often.
END_S = 1.0
POLL_S = 0.01


class Holds:
    """The holds on the actors of one member."""

    def __init__(self, executors: Mapping[Name, PersistentExecutor]) -> None:
        self._executors = executors
        # Each hold has an event that is set at its end, and the timer that limits it.
        self._held: dict[Name, tuple[asyncio.Event, asyncio.TimerHandle]] = {}
        # A new instance of each of these actors waits for its hold to end.
        self._waiting: set[Name] = set()

    async def take(self, name: Name) -> bool:
        """End the running instance after its current message. False if that takes too long."""
        # A hold is never prolonged.
        if name not in self._held:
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
        if name not in self._held:
            return
        released, timer = self._held.pop(name)
        self._waiting.discard(name)
        released.set()
        timer.cancel()

    async def wait(self, name: Name) -> None:
        """Return once a new instance may claim its stream."""
        if name not in self._held:
            return
        released, _ = self._held[name]
        self._waiting.add(name)
        await released.wait()
