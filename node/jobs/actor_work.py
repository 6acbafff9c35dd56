"""The stored work of one actor, with what only its jobs need."""

from __future__ import annotations

from typing import TYPE_CHECKING
from weakref import WeakValueDictionary

from node.journal.store import Name
from node.storage.commits.transaction import Transaction
from node.storage.commits.writer import StreamWriter
from node.storage.work.pending import PendingWork
from node.storage.work.tables import WorkTables

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt
    from node.jobs.awaiting.result_queries import ResultWaiters
    from node.jobs.entry import JobEntry
    from node.jobs.tables import JobTables


class ActorWork(PendingWork):
    """Every `PendingWork` is of this class. A separate object would cost each actor memory."""

    __slots__ = (
        "job_tables",
        "must_replay",
        "returned",
        "waiters",
        "with_conditions",
        "with_waits",
    )

    def __init__(
        self, tables: WorkTables, job_tables: JobTables, name: Name, writer: StreamWriter
    ) -> None:
        super().__init__(tables, name, writer)
        self.job_tables = job_tables
        self.waiters: ResultWaiters | None = None  # created for the first `JOB.result` query
        self.with_waits: dict[JobEntry, int] = {}  # the jobs that have ever waited, with a rank
        # These include all jobs whose waits a commit can end, so it need not visit the others.
        self.with_conditions: dict[JobEntry, None] = {}
        self.must_replay = False  # some of those jobs rest, and are not replayed yet
        # By key, the attempts that have returned and still have tasks.
        self.returned: WeakValueDictionary[bytes, Attempt] | None = None

    def clear(self, *, comes_back: bool) -> None:
        super().clear(comes_back=comes_back)
        self.with_waits = {}
        self.with_conditions = {}

    def _halt(self) -> None:
        super()._halt()
        if self.waiters is not None:
            self.waiters.close()
            self.waiters = None

    def _recheck_waits(self, transaction: Transaction | None) -> None:
        if self.with_conditions:
            next(iter(self.with_conditions)).rows_deleted(transaction)
