"""List a member's running async handlers, and interrupt those that take too long.

Such a handler keeps all other commands of its actor waiting. It is interrupted as in a deploy, and
does not fail: a failure would end a begun command halfway, whereas an interruption runs it again
with the same keys. All handlers share one timer, which outlasts them.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from node.actors.cell import Cell
    from node.actors.runtime import Runtime
    from node.persistence.instance.executor import PersistentExecutor
    from node.storage.commits.transaction import Transaction

LIMIT_S = 3600.0
PRECISION_S = 1.0
OVERDUE = (
    "a handler has not ended within an hour, and is interrupted as in a deploy; give each of its "
    "calls a timeout, or move long work into a job"
)


class RunningHandler(NamedTuple):
    """`name` is that of its method or message class."""

    cell: Cell
    name: str
    running_s: float


class SlowHandlers:
    """The open transactions of async handlers. Hooks and jobs have no limit."""

    __slots__ = ("_executors", "_timer")

    def __init__(self) -> None:
        self._executors: dict[Transaction, PersistentExecutor] = {}
        self._timer: asyncio.TimerHandle | None = None

    def add(self, transaction: Transaction, executor: PersistentExecutor) -> None:
        """Note a handler that begins."""
        self._executors[transaction] = executor
        if self._timer is None:
            self._check_after(transaction.runtime, LIMIT_S)

    def remove(self, transaction: Transaction) -> None:
        """Forget a handler that has ended, or a hook that was never added."""
        self._executors.pop(transaction, None)

    def running(self) -> Iterator[RunningHandler]:
        """Yield the handlers that have not ended."""
        for transaction, executor in list(self._executors.items()):
            # An abandoned handler is removed only when its task next runs.
            if executor.transaction is transaction and transaction.began_at is not None:
                running_s = transaction.runtime.clock() - transaction.began_at
                yield RunningHandler(executor.cell, transaction.execution.name, running_s)

    def close(self) -> None:
        """Cancel the timer."""
        if self._timer is not None:
            self._timer.cancel()

    def _check_after(self, runtime: Runtime, delay_s: float) -> None:
        context = runtime.context.copy()
        self._timer = runtime.loop.call_later(delay_s, self._check, runtime, context=context)

    def _check(self, runtime: Runtime) -> None:
        self._timer = None
        ages_s = []
        for cell, name, running_s in self.running():
            if running_s < LIMIT_S:
                ages_s.append(running_s)
            elif not cell.lifecycle.must_end:  # otherwise the stop timeout ends it
                error = TimeoutError(OVERDUE)
                cell.lifecycle.cancel_handler(error)
                runtime.actor_failed(cell, error, name, "restart")
        if ages_s:
            self._check_after(runtime, max(LIMIT_S - max(ages_s), PRECISION_S))
