"""Combine the members' evidence into how long each singleton has had no running instance.

Each duration is a lower bound. `vacancies.py` keeps the evidence of one member.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from node.operations.reports.report import (
    CoordinatorRow,
    Report,
    SingletonRow,
    StreakRow,
    VacancyRow,
)
from node.services.cluster.api import SUSPENDED
from sharding.settings import COORDINATOR_PREFIX
from singleton.state import State

ABSENT_S = 30.0
_PROGRESS = (
    State.RUNNING, SUSPENDED, State.STARTING, State.STOPPING, State.RELEASING, State.ACQUIRING,
    State.ASKING, State.LATCHED, State.STANDBY,
)  # fmt: skip
_RANK: dict[str, int] = {state: rank for rank, state in enumerate(_PROGRESS)}

Reports = Mapping[str, Report]  # by address
Seen = list[tuple[str, SingletonRow]]  # each member's address and row


class Absence(NamedTuple):
    """A singleton that should run and does not. `starter` hosts it without a started actor."""

    absent_s: float
    is_overdue: bool  # a failover or a deploy would have ended by now
    starter: str | None
    last_failure: StreakRow | None  # on `starter`


def singleton_rows(reports: Reports) -> dict[str, Seen]:
    """Return the members' rows of each singleton, in the order of the reports."""
    seen: dict[str, Seen] = {}
    for address, report in reports.items():
        for row in report.singletons:
            seen.setdefault(row.name, []).append((address, row))
    return seen


def furthest(seen: Seen) -> tuple[str, SingletonRow]:
    """Return the member that is furthest along. It explains best why a singleton does not run."""
    return min(seen, key=lambda item: _RANK.get(item[1].state, len(_RANK)))


def after_departure(report: Report, ago_s: float) -> Report:
    """Return the report as if its member had seen the departure of another, `ago_s` ago.

    A report can predate a departure, which removes the report of the member that ran a singleton.
    """

    def capped[Row: (CoordinatorRow, VacancyRow)](rows: tuple[Row, ...]) -> tuple[Row, ...]:
        return tuple(row._replace(ran_ago_s=min(row.ran_ago_s, ago_s)) for row in rows)

    return replace(
        report, coordinators=capped(report.coordinators), vacancies=capped(report.vacancies)
    )


def find_absences(reports: Reports, *, is_complete: bool) -> dict[str, Absence]:
    """Return the absent singletons and coordinators. `is_complete` means no report is missing."""
    rows: dict[str, dict[str, VacancyRow]] = {}
    for address, report in reports.items():
        is_complete &= not report.is_truncated
        for row in report.vacancies:
            rows.setdefault(row.name, {})[address] = row
    seen = singleton_rows(reports)
    found = {name: _absence(rows[name], seen[name], is_complete) for name in sorted(rows)}
    return {name: absence for name, absence in found.items() if absence is not None}


def _absence(rows: dict[str, VacancyRow], seen: Seen, is_complete: bool) -> Absence | None:
    starters = {address: row for address, row in rows.items() if row.starting_s > 0}
    for address, each in seen:
        has_instance = each.running_for_s is not None or each.state == State.STOPPING
        if has_instance and address not in starters:
            return None
    evidence = list(rows.values())
    absent_s, starter, failure = _absent_s(evidence, is_complete), None, None
    if starters:
        # A host needs no other member's word, so no departure or missing report hides its start.
        starter, row = max(starters.items(), key=lambda item: item[1].starting_s)
        absent_s, failure = max(absent_s, row.starting_s), row.last_failure
    if absent_s <= 0:
        return None
    return Absence(absent_s, absent_s >= _allowed_s(evidence), starter, failure)


def absent_coordinators(reports: Reports, *, is_complete: bool) -> dict[str, float]:
    """Return the overdue coordinators by type."""
    rows: dict[str, list[CoordinatorRow]] = {}
    running: set[str] = set()
    for report in reports.values():
        is_complete &= not report.is_truncated
        running.update(each.name for each in report.singletons if each.running_for_s is not None)
        for row in report.coordinators:
            rows.setdefault(row.name, []).append(row)
    return {
        name.removeprefix(COORDINATOR_PREFIX): absent_s
        for name in sorted(rows.keys() - running)
        if (absent_s := _absent_s(rows[name], is_complete)) >= _allowed_s(rows[name])
    }


def _absent_s(rows: Sequence[CoordinatorRow | VacancyRow], is_complete: bool) -> float:
    """A member without a row may have run it until now, unless another has been a candidate."""
    sought_s = max(row.wanted_s if is_complete else row.candidate_s for row in rows)
    return min(sought_s, *(row.ran_ago_s for row in rows))


def _allowed_s(rows: Sequence[CoordinatorRow | VacancyRow]) -> float:
    return max(ABSENT_S, *(2 * row.timeout_s for row in rows))
