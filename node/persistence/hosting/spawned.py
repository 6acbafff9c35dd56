"""Keep actors with a `persistence_id` off a journal that their member knows to be a wrong one.

Singletons and entities are handed over in that case. A spawned actor has no other place to run.
"""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

from node.journal.store import Name
from node.persistence.errors import RecoveryError

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor


class SpawnedActors:
    """`executors` has the actors by stream, and `barred` says why they may not run."""

    def __init__(self) -> None:
        self.executors: dict[Name, PersistentExecutor] = {}
        self.barred = ""
        self._is_final = False
        self._updated = asyncio.Event()

    def update(self, barred: str, *, is_final: bool) -> None:
        """End the claims of running actors if `barred`, so that each has to be admitted again."""
        is_new = bool(barred) and not self.barred
        self.barred = barred
        self._is_final = is_final
        if is_new:
            for executor in list(self.executors.values()):
                executor.writer.give_up(barred)
                executor.wake()
        self._updated.set()
        self._updated.clear()

    async def admit(self, stream: Name) -> None:
        """Wait while a spawned actor is barred. Raises `RecoveryError` if only a restart helps."""
        while self.barred and stream in self.executors:
            if self._is_final:
                raise RecoveryError(stream, None, self.barred)
            await self._updated.wait()
