"""A member's jobs, outboxes and failing reminders, counted in slices for its report."""

from __future__ import annotations

import asyncio
from itertools import islice
from typing import TYPE_CHECKING, Any, NamedTuple

from node.operations.reports.texts import PATH_MAX, error_class, short

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.persistence.service import Persistence
    from node.storage.work.pending import PendingWork

SLICE = 500  # actors that are counted between two awaits
FAILING_MAX = 10


class TotalRow(NamedTuple):
    """The rows of one kind of work. `oldest_s` is the time since the oldest was due."""

    kind: str
    pending: int = 0
    failing: int = 0
    oldest_s: float = 0.0


class FailingRow(NamedTuple):
    """A job, a reminder, or an outbox's messages for the recipient `key`, that keeps failing."""

    path: str
    kind: str
    key: str
    pending: int
    failures: int
    error: str


class Backlog(NamedTuple):
    """The work of a member's running actors."""

    totals: tuple[TotalRow, ...] = ()
    failing: tuple[FailingRow, ...] = ()


class BacklogCounter:
    """With more than `SLICE` working actors, `read` returns what an earlier call has counted."""

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._latest = Backlog()
        self._task: asyncio.Task[None] | None = None

    def read(self, persistence: Persistence | None) -> Backlog:
        """Return the latest count."""
        if persistence is None or (self._task is not None and not self._task.done()):
            return self._latest
        books = list(persistence.work_tables.working)
        if len(books) <= SLICE:
            self._latest = _added(Backlog(), books)
        else:
            context = self._runtime.context.copy()
            self._task = self._runtime.loop.create_task(self._count(books), context=context)
        return self._latest

    async def _count(self, books: list[PendingWork]) -> None:
        backlog = Backlog()
        for start in range(0, len(books), SLICE):
            some = books[start : start + SLICE]
            backlog = _added(backlog, [each for each in some if each in each.tables.working])
            await asyncio.sleep(0)
        self._latest = backlog


def _added(backlog: Backlog, books: list[PendingWork]) -> Backlog:
    from node.persistence.work.rows import summarize

    found, before = summarize(books), {row.kind: row for row in backlog.totals}
    totals = []
    for kind, new in found["totals"].items():
        _, pending, failing, oldest_s = before.get(kind, TotalRow(kind))
        pending, failing = pending + new["pending"], failing + new["failing"]
        totals.append(TotalRow(kind, pending, failing, max(oldest_s, new["oldest_s"])))
    rows = map(_failing_row, found["failing"])
    worst = sorted([*backlog.failing, *rows], key=lambda row: -row.failures)
    return Backlog(tuple(totals), tuple(worst[:FAILING_MAX]))


def stopped_work(persistence: Persistence | None) -> list[FailingRow]:
    """Return some of the rows whose error names the stop of a handler."""
    if persistence is None:
        return []
    from node.persistence.work.rows import stopped_rows

    return list(map(_failing_row, islice(stopped_rows(persistence.stopped_work()), FAILING_MAX)))


def _failing_row(row: dict[str, Any]) -> FailingRow:
    path, key = short(row["path"], PATH_MAX), short(row["key"], PATH_MAX)
    error = error_class(row["error"])
    return FailingRow(path, row["kind"], key, row["pending"], row["failures"], error)
