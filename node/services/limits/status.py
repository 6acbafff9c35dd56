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
    """Return the limits in a member's memory: the paused, then those with the longest queue."""
    ledgers = persistence.limits if persistence else ()
    found: list[Status] = [ledger.status.inline() for ledger in ledgers]
    return sorted(found, key=urgency)


def urgency(status: Status) -> tuple[bool, int, int, str]:
    """Return the key that sorts first what needs attention."""
    return not status.is_paused, -status.waiting, -status.running, status.name


def stalls(persistence: Persistence | None) -> list[tuple[str, float]]:
    """Return the name and `Queue.stalled_s` of each limit in a member's memory."""
    ledgers = persistence.limits if persistence else ()
    return [(ledger.context.entity_id, ledger.stalled_s.inline()) for ledger in ledgers]
