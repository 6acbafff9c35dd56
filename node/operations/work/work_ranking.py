"""Choose and order the items of a list of stored work that has no room for all."""

from collections.abc import Iterable, Mapping
from itertools import chain, zip_longest
from typing import Any

# Work that is still stuck has rank 0. Failed jobs stay for days, and slow work may be healthy.
_RANKS = {"failed": 1, "running": 2, "orphaned": 2}


def ranked[Row: Mapping[str, Any]](rows: Iterable[Row]) -> list[Row]:
    """Sort stuck work before failed jobs, and those before the rest. Then the oldest is first."""

    def order(row: Row) -> tuple[object, ...]:
        return _RANKS.get(row["status"], 0), -row["for_s"], row["name"], row["key"]

    return sorted(rows, key=order)


def foremost[Row: Mapping[str, Any]](rows: Iterable[Row], limit: int) -> list[Row]:
    """Return the oldest rows of each status, taken in turn, so that no status hides another.

    A choice from the choices of several members equals the choice from all their rows.
    """
    by_status: dict[str, list[Row]] = {}
    for row in ranked(rows):
        by_status.setdefault(row["status"], []).append(row)
    statuses = sorted(by_status, key=lambda status: (_RANKS.get(status, 0), status))
    turns = chain.from_iterable(zip_longest(*(by_status[status] for status in statuses)))
    return ranked([row for row in turns if row is not None][:limit])
