"""The methods that take the most time and the busiest actors: of a member, and of the cluster.

All figures are per minute, because the members have measured for different lengths of time.
"""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from node.actors.reporting.figures import Figures
from node.operations.reports.target import parse_target
from node.operations.reports.texts import PATH_MAX, short

METHODS_MAX = 20
ACTORS_MAX = 5  # by calls, and as many by time

Json = dict[str, Any]


class MethodRow(NamedTuple):
    """The recent runs of a method."""

    type: str
    method: str
    kind: str
    calls: float
    failures: float
    spent_s: float


class BusyRow(NamedTuple):
    """The recent runs of an actor's handlers. `share` is its part of its member's calls."""

    path: str
    calls: float
    spent_s: float
    share: float


class Busy(NamedTuple):
    """A member's part."""

    methods: tuple[MethodRow, ...]
    actors: tuple[BusyRow, ...]


def busy_here(figures: Figures, now: float, rows_max: int) -> Busy:
    """Return at most `rows_max` rows of each kind."""
    totals, period = figures.recent(now)
    minutes = max(now - period.began_at, 1.0) / 60
    handled = sum(each.calls for method, each in totals.items() if method.kind != "job")
    methods = [
        MethodRow(short(type_name), short(name), kind, *(value / minutes for value in each))
        for (type_name, name, kind), each in totals.items()
    ]
    actors = []
    for path in period.busiest(min(ACTORS_MAX, rows_max // 2)):
        calls, spent_s = period.calls[path], period.spent_s[path]
        name = short(path, PATH_MAX)
        actors.append(BusyRow(name, calls / minutes, spent_s / minutes, calls / handled))
    return Busy(tuple(_costliest(methods)[:rows_max]), tuple(actors))


def busy_in_cluster(members: Mapping[str, Busy | None]) -> Json:
    """Add up the members' parts, by address. A member without one is listed as `omitted`."""
    methods: dict[tuple[str, ...], MethodRow] = {}
    actors: list[Json] = []
    for address, busy in members.items():
        for row in busy.methods if busy else ():
            old = methods.get(row[:3], MethodRow(*row[:3], 0.0, 0.0, 0.0))
            methods[row[:3]] = row._replace(
                calls=old.calls + row.calls,
                failures=old.failures + row.failures,
                spent_s=old.spent_s + row.spent_s,
            )
        actors += (
            {"name": _name_of(each.path), **each._asdict(), "member": address}
            for each in (busy.actors if busy else ())
        )
    actors.sort(key=lambda row: (-row["calls"], row["path"]))
    by_time = sorted(actors[ACTORS_MAX:], key=lambda row: -row["spent_s"])
    return {
        "methods": [row._asdict() for row in _costliest(methods.values())],
        "entities": actors[:ACTORS_MAX] + by_time[:ACTORS_MAX],
        "omitted": sorted(address for address, busy in members.items() if busy is None),
    }


def _costliest(rows: Iterable[MethodRow]) -> list[MethodRow]:
    return sorted(rows, key=lambda row: (-row.spent_s, -row.calls, row))[:METHODS_MAX]


def _name_of(path: str) -> str:
    try:
        return parse_target(path).name
    except ValueError:  # it was shortened
        return path
