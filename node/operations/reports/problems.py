"""Find the lasting problems of members that may well be ready, from their reports.

Scripts gate on `tenure check`, so each rule waits for longer than a deploy or a failover takes.
"""

import enum
from collections.abc import Iterator
from typing import NamedTuple

from lease.shell import shell_command
from node.operations.reports.absences import (
    Absence,
    Reports,
    absent_coordinators,
    find_absences,
    furthest,
    singleton_rows,
)
from node.operations.reports.report import ProjectionRow
from sharding.settings import COORDINATOR_PREFIX

FAILURES_MIN = 6
SLOW_FAILURES_MIN = 2  # An attempt that times out takes long, so fewer count after `LAG_S`.
LAG_S = 60.0
JOURNAL_FAILING_S = 30.0  # A restart or a failover of the database takes less.
NAMED_MAX = 5


class Kind(enum.StrEnum):
    """The values are part of the response of `/problems`."""

    STALLS = "stalls"
    COORDINATOR = "coordinator"
    SINGLETON = "singleton"
    PROJECTION = "projection"
    TABLE_ROWS = "table-rows"
    JOURNAL = "journal"
    HANDLER = "handler"
    STOPPED_WORK = "stopped-work"


class Problem(NamedTuple):
    """`names` are those of what the `kind` is about, such as members. `explain` has the remedy."""

    kind: Kind
    names: list[str]
    explain: str


def find_problems(reports: Reports, *, is_complete: bool) -> list[Problem]:
    """Return likely causes before their effects. `is_complete` means that no report is missing."""
    reports = dict(sorted(reports.items()))
    return [
        *_failing_journals(reports),
        *_stalls(reports),
        *_absent_coordinators(reports, is_complete),
        *_idle_singletons(reports, is_complete),
        *_stopped_work(reports),
        *_failing_projections(reports),
        *_slow_handlers(reports),
    ]


def _failing_journals(reports: Reports) -> Iterator[Problem]:
    found = [at for at, each in reports.items() if each.journal_failing_s >= JOURNAL_FAILING_S]
    if found:
        first = reports[found[0]]
        text = (
            f"journal requests have failed on {_listed(found)} for {JOURNAL_FAILING_S:.0f} s or "
            f"more ({first.journal_problem}): restore the database, or the access to it"
        )
        yield Problem(Kind.JOURNAL, found, text)


def _stalls(reports: Reports) -> Iterator[Problem]:
    if counts := {address: each.stalls for address, each in reports.items() if each.stalls}:
        members = _listed([f"{address} ({count} pauses)" for address, count in counts.items()])
        text = (
            f"{members} kept stalling in the last minute: provide more CPU, and look for a CPU "
            "limit, swapping or a blocking handler"
        )
        yield Problem(Kind.STALLS, list(counts), text)


def _absent_coordinators(reports: Reports, is_complete: bool) -> Iterator[Problem]:
    if overdue := absent_coordinators(reports, is_complete=is_complete):
        text = (
            f"the coordinator of {_listed(list(overdue))} has been absent for "
            f"{min(overdue.values()):.0f} s or more, so no shard can start or move: check the "
            "members' CPU and the lease store, and read the details in `tenure status`"
            f"{_store_error(reports)}"
        )
        yield Problem(Kind.COORDINATOR, list(overdue), text)


def _idle_singletons(reports: Reports, is_complete: bool) -> Iterator[Problem]:
    texts = dict(_failing_tasks(reports))
    for name, absence in find_absences(reports, is_complete=is_complete).items():
        if absence.is_overdue and not name.startswith(COORDINATOR_PREFIX):
            texts[name] = (
                f"the singleton {name} has not run for {absence.absent_s:.0f} s or more, "
                f"{_why_absent(name, absence, reports)}"
            )
    names = sorted(texts)
    for name in names[:NAMED_MAX]:
        yield Problem(Kind.SINGLETON, [name], texts[name])
    if rest := names[NAMED_MAX:]:
        text = f"further singletons are absent or keep failing ({_listed(rest)}): fix those above"
        yield Problem(Kind.SINGLETON, rest, text)


def _why_absent(name: str, absence: Absence, reports: Reports) -> str:
    if absence.starter is None:
        address, row = furthest(singleton_rows(reports)[name])
        return (
            f"and is in the state {row.state} on {address} ({row.explain}); read the details in "
            f"`tenure status` on that member, and check the lease store{_store_error(reports)}"
        )
    where, last = f"its start on {absence.starter}", absence.last_failure
    if last is not None and last.during in ("start", "recovery"):
        return f"because {where} fails (last error: {last.error}): {_fix_the_cause(name)}"
    error = "no error" if last is None else f"last error: {last.error} in {last.during}"
    return (
        f"because {where} has not finished ({error}): read that member's log, and if it shows no "
        "cause, look for a call in `pre_start` that has no timeout"
    )


def _store_error(reports: Reports) -> str:
    """Name the member, because the one that should start the singleton may have stopped asking."""
    for address, report in reports.items():
        if report.lease_store_problem:
            return f"; {address} reports: {report.lease_store_problem}"
    return ""


def _failing_tasks(reports: Reports) -> Iterator[tuple[str, str]]:
    for address, report in reports.items():
        for row in report.vacancies:
            if (found := row.failing_task) is not None:
                text = (
                    f"the singleton {row.name} keeps failing on {address}, where its "
                    f"{found.during} has raised {found.repeats} times in {found.span_s:.0f} s "
                    f"(last error: {found.error}): {_fix_the_cause(row.name)}"
                )
                yield row.name, text


def _fix_the_cause(name: str) -> str:
    command = shell_command("tenure inspect", name)
    return f"fix the cause that `{command}` and that member's log show"


def _stopped_work(reports: Reports) -> Iterator[Problem]:
    """A stop needs a decision, so this rule does not wait."""
    if rows := [row for report in reports.values() for row in report.stopped_work]:
        items = _listed([f"the {row.kind} {row.key!r} of {row.path}" for row in rows])
        text = (
            f"a handler is stopped, or keeps getting the first reply of a command, and holds up "
            f"{items}: `tenure work list` shows the `in_retry` block to add, and `tenure work "
            f"retry` with --skip or --repeat ends a stop"
        )
        yield Problem(Kind.STOPPED_WORK, list(dict.fromkeys(row.path for row in rows)), text)


def _failing_projections(reports: Reports) -> Iterator[Problem]:
    for address, report in reports.items():
        for row in report.projections:
            subject = f"the projection {row.name} on {address}"
            if _keeps_failing(row):
                command = shell_command("tenure inspect", f"projection.{row.name}")
                text = (
                    f"{subject} has failed {row.failures} times in a row ({row.error}): fix the "
                    f"cause that `{command}` shows"
                )
                yield Problem(Kind.PROJECTION, [row.name], text)
            elif row.error and not row.failures:
                text = f"{subject} runs, but {row.error}: read the error column of its table"
                yield Problem(Kind.TABLE_ROWS, [row.name], text)


def _keeps_failing(row: ProjectionRow) -> bool:
    return row.failures >= (SLOW_FAILURES_MIN if row.lag_s >= LAG_S else FAILURES_MIN)


def _slow_handlers(reports: Reports) -> Iterator[Problem]:
    found = [(row, address) for address, each in reports.items() for row in each.slow_handlers]
    if not found:
        return
    found.sort(key=lambda each: -each[0].running_s)
    (oldest, address), runs = found[0], sum(row.runs for row, _ in found)
    names = list(dict.fromkeys(row.handler for row, _ in found))
    others = f" ({runs} handlers are slow in all: {_listed(names)})" if runs > 1 else ""
    text = (
        f"{oldest.handler} has been running for {oldest.running_s:.0f} s in {oldest.path} on "
        f"{address}{others}, and blocks that actor's other commands until it ends or is "
        "interrupted after an hour: give each of its calls a timeout, or move long work into a job"
    )
    yield Problem(Kind.HANDLER, names, text)


def _listed(names: list[str]) -> str:
    more = f" and {len(names) - NAMED_MAX} more" if names[NAMED_MAX:] else ""
    return ", ".join(names[:NAMED_MAX]) + more
