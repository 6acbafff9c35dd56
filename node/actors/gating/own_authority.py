"""The authority that application code sees, which ends for good when its actor stops.

The runtime's authorities belong to the member, so they outlast an actor that moves or passivates.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import weakref
from collections.abc import Iterator
from typing import TYPE_CHECKING

from node.actors.gating.authority import Authority, lost
from node.actors.parts import State

if TYPE_CHECKING:
    from node.actors.cell import Cell


class OwnAuthority(Authority):
    """`shared`, until the singleton or entity in `cell` has stopped, or waits only for its threads.

    Each value is read before `_is_over`, so that a delayed thread cannot get a successor's.
    """

    __slots__ = ("_cell", "_shared")

    def __init__(self, shared: Authority, cell: Cell) -> None:
        super().__init__(shared._gate)
        self._shared = shared
        self._cell = weakref.ref(cell)  # a cycle would keep a passivated actor in memory

    @property
    def _is_over(self) -> bool:
        cell = self._cell()
        return cell is None or cell.runtime.threads.is_waiting(cell) or cell.state is State.STOPPED

    @property
    def token(self) -> int | None:
        token = self._shared.token
        return None if self._is_over else token

    @property
    def valid_until(self) -> float:
        until = self._shared.valid_until
        return -math.inf if self._is_over else until

    @property
    def held(self) -> bool:
        return self._shared.held and not self._is_over

    @property
    def open_until(self) -> float:
        until = self._shared.open_until
        return -math.inf if self._is_over else until

    @property
    def is_open(self) -> bool:
        return self._shared.is_open and not self._is_over

    @property
    def longest_s(self) -> float:
        return self._shared.longest_s

    async def prove(self) -> None:
        cell = self._cell()
        if cell is None or self._is_over:  # a proof would renew a successor's lease
            raise lost("")
        try:
            async with asyncio.timeout(None) as timeout:
                with _expiring_at_stop(timeout, cell):
                    await self._shared.prove()
        except TimeoutError:
            raise lost("") from None
        if self._is_over:
            raise lost("")


@contextlib.contextmanager
def _expiring_at_stop(timeout: asyncio.Timeout, cell: Cell) -> Iterator[None]:
    """End a wait for contact, which a member that hosts nothing no longer renews."""

    def expire(_reason: object) -> None:
        timeout.reschedule(-math.inf)

    cell.on_stopped = [*(cell.on_stopped or ()), expire]
    try:
        yield
    finally:
        if cell.on_stopped is not None:
            cell.on_stopped.remove(expire)
