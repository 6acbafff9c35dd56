"""A refused call of an SQL transaction. Its sender is gone, so it is kept for operators instead."""

import functools
from dataclasses import dataclass

from node.actors.supervision import describe
from node.journal.store import Kind, Reminder
from node.serialization.domain_errors import DomainError
from node.storage.commits.transaction import Transaction
from node.storage.work import outbox, payloads
from node.storage.work.life_cycle import NEW
from node.storage.work.pending import PendingWork, WorkItem

KEPT_S = 7 * 24 * 3600.0


@dataclass(slots=True, eq=False)
class KeptRefusal(WorkItem):
    """Its data is `[recipient, message]`, and its status has the error. It is due at its expiry."""

    PREFIX = b"\xffK"
    WHAT = "a refused call"

    path: str

    @classmethod
    def of(
        cls, work: PendingWork, path: str, kind: Kind, payload: bytes, error: DomainError
    ) -> KeptRefusal:
        """Return the row of a call that has just been refused."""
        key = cls.PREFIX + outbox.next_number(work)
        status = NEW.ended(describe(error), work.runtime.wall_clock())
        data = payloads.join(path, payload)
        return cls(work, key, kind, data, work.now() + KEPT_S, path, status=status)

    @classmethod
    def read(cls, work: PendingWork, key: bytes, row: Reminder, due: float) -> KeptRefusal:
        """Build the entry of a stored row."""
        return cls(work, key, row.kind, row.data, due, payloads.first_part(row.data, ""))

    @property
    def label(self) -> str:
        return self.path

    def check(self) -> None:
        """Accept the row always, because expiring needs none of the application's code."""

    def added(self, transaction: Transaction | None) -> None:
        """Store the error, and arm the row's expiry."""
        work = self.work
        if transaction is not None:
            work.record(transaction, self)
            transaction.emit(functools.partial(self._report, self.status.error))
        work.arm(self)

    def _report(self, error: str) -> None:
        runtime = self.work.runtime
        runtime.count("sql: refused calls")
        text = "a call of an SQL transaction was refused; `tenure work` can send it again"
        runtime.log(
            text, self.work.cell.path, recipient=self.path, type=self.kind.name, error=error
        )

    def may_begin(self) -> bool:
        """Delete the row, and return False."""
        if self.is_current and not self.work.cell.closed:
            self.work.write({self.key: None})
        return False

    def send_again(self) -> None:
        """Move the call to the end of its recipient's queue."""
        work = self.work
        transaction = Transaction(work.cell)
        outbox.forward(work, transaction, self.path, self.kind, payloads.last_part(self.data))
        work.stage(transaction, self.key, None)
        work.commit(transaction)
        work.writer.submit(transaction)


def drop_surplus(work: PendingWork, transaction: Transaction) -> None:
    """Delete the oldest refusals beyond the limits of an outbox, because all are in memory."""
    size = 0
    dropped = 0
    for count, entry in enumerate(reversed([*work.rows(KeptRefusal.PREFIX).values()])):
        size += len(entry.data)
        if count >= outbox.MESSAGES_MAX or size > outbox.BYTES_MAX:
            work.stage_uncounted(transaction, entry.key, None)
            dropped += 1
    if dropped:
        text = "the oldest refused calls can no longer be sent again, because there are too many"
        work.runtime.log(text, work.cell.path, count=dropped)
