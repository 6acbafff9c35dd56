"""What operators see of a limit."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from node.persistence.service import Persistence


class Status(NamedTuple):
    """One limit. `overridden` names the `bounds` that an operator has set."""

    name: str
    running: int
    waiting: int
    oldest_s: float
    bounds: dict[str, float]
    overridden: tuple[str, ...]
    is_paused: bool


def statuses(persistence: Persistence | None) -> list[Status]:
    """Return the limits in a member's memory, those with the most waiting steps first."""
    found: list[Status] = [read() for read in persistence.limits.values()] if persistence else []
    return sorted(found, key=lambda each: (-each.waiting, -each.running, each.name))
