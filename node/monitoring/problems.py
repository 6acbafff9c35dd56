"""Find the lasting problems of members that may well be ready, from their reports.

Scripts gate on `tenure check`, so each rule waits for longer than a deploy or a failover takes.
"""

from __future__ import annotations

import enum
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from lease.sqlite_file import MOUNTED_ALONE
from node.monitoring.report import CoordinatorRow, ProjectionRow, Report
from sharding.settings import COORDINATOR_PREFIX

ABSENT_S = 30.0
FAILURES_MIN = 6
SLOW_FAILURES_MIN = 2  # An attempt that times out takes long, so fewer count after `LAG_S`.
LAG_S = 60.0
NAMED_MAX = 5

Reports = Mapping[str, Report]  # by address


class Kind(enum.StrEnum):
    """The values are part of the response of `/problems`."""

    STALLS = "stalls"
    COORDINATOR = "coordinator"
    PROJECTION = "projection"
    TABLE_ROWS = "table-rows"
    JOURNAL_MOUNT = "journal-mount"


class Problem(NamedTuple):
    """`names` are those of members, types or projections. `explain` ends with the remedy."""

    kind: Kind
    names: list[str]
    explain: str


def find_problems(reports: Reports, *, is_complete: bool) -> list[Problem]:
    """Return likely causes before their effects. `is_complete` means that no report is missing."""
    reports = dict(sorted(reports.items()))
    return [
        *_stalls(reports),
        *_absent_coordinators(reports, is_complete),
        *_failing_projections(reports),
        *_mounted_journals(reports),
    ]


def _stalls(reports: Reports) -> Iterator[Problem]:
    if counts := {address: each.stalls for address, each in reports.items() if each.stalls}:
        members = _listed([f"{address} ({count} pauses)" for address, count in counts.items()])
        text = (
            f"{members} kept stalling in the last minute: provide more CPU, and look for a CPU "
            "limit, swapping or a blocking handler"
        )
        yield Problem(Kind.STALLS, list(counts), text)


def _absent_coordinators(reports: Reports, is_complete: bool) -> Iterator[Problem]:
    rows: dict[str, list[CoordinatorRow]] = {}
    running: set[str] = set()
    for report in reports.values():
        is_complete &= report.coordinators is not None and not report.is_truncated
        running.update(each.name for each in report.singletons if each.running_for_s is not None)
        for row in report.coordinators or ():
            rows.setdefault(row.name, []).append(row)
    overdue = {
        name.removeprefix(COORDINATOR_PREFIX): absent_s
        for name in sorted(rows.keys() - running)
        if (absent_s := _absent_s(rows[name], is_complete)) >= _allowed_s(rows[name])
    }
    if overdue:
        text = (
            f"the coordinator of {_listed(list(overdue))} has been absent for "
            f"{min(overdue.values()):.0f} s or more, so no shard can start or move: check the "
            "members' CPU and the lease store, and read the details in `tenure status`"
        )
        yield Problem(Kind.COORDINATOR, list(overdue), text)


def _absent_s(rows: list[CoordinatorRow], is_complete: bool) -> float:
    """A member without a row may have run it until now, unless another has been a candidate."""
    sought_s = max(row.wanted_s if is_complete else row.candidate_s for row in rows)
    return min(sought_s, *(row.ran_ago_s for row in rows))


def _allowed_s(rows: list[CoordinatorRow]) -> float:
    return max(ABSENT_S, *(2 * row.timeout_s for row in rows))


def _failing_projections(reports: Reports) -> Iterator[Problem]:
    for address, report in reports.items():
        for row in report.projections:
            subject = f"the projection {row.name} on {address}"
            if _keeps_failing(row):
                text = (
                    f"{subject} has failed {row.failures} times in a row ({row.error}): fix the "
                    f"cause that `tenure inspect projection.{row.name}` shows"
                )
                yield Problem(Kind.PROJECTION, [row.name], text)
            elif row.error and not row.failures:
                text = f"{subject} runs, but {row.error}: read the error column of its table"
                yield Problem(Kind.TABLE_ROWS, [row.name], text)


def _keeps_failing(row: ProjectionRow) -> bool:
    return row.failures >= (SLOW_FAILURES_MIN if row.lag_s >= LAG_S else FAILURES_MIN)


def _mounted_journals(reports: Reports) -> Iterator[Problem]:
    if found := [address for address, each in reports.items() if each.is_journal_mounted_alone]:
        yield Problem(Kind.JOURNAL_MOUNT, found, f"the journal of {_listed(found)} {MOUNTED_ALONE}")


def _listed(names: list[str]) -> str:
    more = f" and {len(names) - NAMED_MAX} more" if names[NAMED_MAX:] else ""
    return ", ".join(names[:NAMED_MAX]) + more
