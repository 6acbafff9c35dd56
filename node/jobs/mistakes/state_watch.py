"""Find the job that changes `self.state`, by comparing the state around each resumption.

No other task runs during a resumption, so a change that appears within one is the job's own. Only
the top level of a large state is compared, except in `World(interrupt=True)`. The next handler
finds and undoes a deeper change.
"""

from collections.abc import Awaitable, Callable
from typing import Any, Protocol, cast

from node.actors.cell import Cell
from node.actors.pipe import Pipe


class StateOwner(Protocol):
    """The executor of a persistent actor, which has the committed copy of its state."""

    def is_state_changed(self, *, is_thorough: bool) -> bool: ...
    def undo_change(self) -> bool: ...


class JobPipe(Pipe):
    """The pipe of an attempt. Unlike that of `pipe_to_self`, it brings no message of its own."""

    __slots__ = ()


class WatchedPipe(JobPipe):
    """Calls `on_change` after a resumption that changed the state, unless it is being cancelled."""

    __slots__ = ("_on_change", "_state", "_was_unchanged")

    def __init__(
        self,
        cell: Cell,
        awaitable: Awaitable[Any],
        on_end: Callable[[Any], object],
        on_change: Callable[[StateOwner], None],
    ) -> None:
        self._on_change = on_change
        self._state = cast(StateOwner, cell.executor)
        self._was_unchanged = False
        super().__init__(cell, awaitable, on_end, on_end)

    def _is_changed(self) -> bool:
        return self._state.is_state_changed(is_thorough=self._cell.runtime.interrupter is not None)

    def _on_resume(self) -> None:
        super()._on_resume()
        self._was_unchanged = not (self._cancels or self._is_changed())

    def _on_yield(self) -> None:
        if self._was_unchanged and not self.is_lost and self._is_changed():
            self._on_change(self._state)
        super()._on_yield()
