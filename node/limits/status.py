"""What operators see of a limit."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    pass


class Status(NamedTuple):
    """One limit. `overridden` names the `bounds` that an operator has set."""

    name: str
    running: int
    waiting: int
    oldest_s: float
    bounds: dict[str, float]
    overridden: tuple[str, ...]
    is_paused: bool
