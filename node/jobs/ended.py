"""The end of a job: the row of its `JobEnded`, its stored outcome, and the release of its key."""

from __future__ import annotations

from dataclasses import dataclass
from hashlib import blake2b
from typing import TYPE_CHECKING, Protocol, cast, get_args

from node.actors.calls.execution import hash_of
from node.actors.parts import State
from node.actors.supervision import describe
from node.errors import MessageError
from node.jobs.actor_work import ActorWork
from node.jobs.api import JobEnded, JobOutcome
from node.jobs.awaiting.outcomes import Starter, keep_listed
from node.jobs.awaiting.result_queries import schema_of_job, store_outcome
from node.jobs.forms import results
from node.journal.store import Hold, Receipt, Reminder
from node.serialization.domain_errors import DomainError
from node.storage.commits.transaction import COMMIT_BYTES_MAX, Transaction
from node.storage.errors import JobCancelledError
from node.storage.formats.job_rows import JOB_PREFIX
from node.storage.work import payloads
from node.storage.work.pending import MessageEntry, WorkItem

if TYPE_CHECKING:
    from node.jobs.entry import JobEntry

QUEUE_PREFIX = b"\xffQ"
_COUNTERS = {"done": "jobs: done", "cancelled": "jobs: cancelled", "failed": "jobs: failed"}


class Queue(Protocol):
    """The jobs that wait for a key. `QueueEntry` implements and documents it."""

    def unblock(self, transaction: Transaction) -> None: ...


@dataclass(slots=True, eq=False)
class EndedEntry(MessageEntry):
    """The `JobEnded` of a job, until a handler has committed it."""

    PREFIX = b"\xffE"
    WHAT = "the end of a job"
    EXTRA_BYTES = COMMIT_BYTES_MAX  # a full state must not keep a job from ending

    work: ActorWork
    name: bytes
    outcome: str
    starter_hold: Starter = None  # the job that has started this one; not stored in the row
    is_urgent: bool = True

    @classmethod
    def read(cls, work: ActorWork, key: bytes, row: Reminder, due: float) -> EndedEntry:
        """Build the entry of a stored row."""
        try:
            outcome = payloads.split(row.data, bytes, str, bytes, bytes)[1]
        except MessageError:
            outcome = "unknown"
        return cls(work, key, row.kind, row.data, due, payloads.first_part(row.data, b""), outcome)

    def check(self) -> None:
        """Raise `MessageError` if the actor handles `JobEnded`, and this one cannot be read."""
        if self.work.cell.handler_for(JobEnded) is not None:
            self.content()

    @property
    def label(self) -> str:
        return self.name.decode(errors="replace")

    @property
    def user_key(self) -> bytes:
        return self.name

    def content(self) -> JobEnded:
        _, outcome, answer, payload = payloads.split(self.data, bytes, str, bytes, bytes)
        if outcome not in get_args(JobOutcome):
            raise MessageError(f"unknown outcome {outcome!r}")
        key = self.name.decode("utf-8", "surrogatepass")
        request = payloads.decode_message(self.kind, payload)
        return JobEnded(key, request, outcome, *results.decode(answer, schema_of_job(self.kind)))

    @property
    def _encoded_result(self) -> bytes:
        return cast(bytes, payloads.split(self.data, bytes, str, bytes, bytes)[2])

    def added(self, transaction: Transaction | None) -> None:
        """Store the job's outcome, and queue `JobEnded` first, so that no message sees the job as
        inactive before the actor knows. If its handler crashes, the job's own record counts
        that."""
        cell = self.work.cell
        if transaction is not None:
            cell.runtime.count(_COUNTERS[self.outcome])
            keep_outcome(
                self, transaction, None if self.outcome == "cancelled" else self._encoded_result
            )
        if transaction is None or not self.is_urgent:
            self.work.arm(self)
        elif cell.state in (State.RUNNING, State.STARTING):
            mailbox = cell.ensure_mailbox()
            others = (at for at, item in enumerate(mailbox) if type(item) is not EndedEntry)
            mailbox.insert(next(others, len(mailbox)), self)
            cell.wake()

    def removed(self, transaction: Transaction, successor: WorkItem | None) -> None:
        """Let the next job under its key start."""
        unblock_queue(self.work, transaction, self.name)

    def open(self) -> object:
        """Return the `JobEnded` to handle. If the actor has no handler, delete the row instead."""
        if self.is_current and self.work.cell.handler_for(JobEnded) is None:
            self.work.consume(self)
            if self.outcome == "failed":
                self._report_refusal()
        return MessageEntry.open(self)

    def _report_refusal(self) -> None:
        """Log the `DomainError` that has ended the job. Its attempt has logged any other error."""
        cell, error = self.work.cell, payloads.decode_outcome(self._encoded_result)[1]
        if isinstance(error, DomainError):
            text = "a job was refused, and its actor does not handle JobEnded"
            cell.runtime.log(
                text, cell.path, key=self.label, type=self.kind.name, error=describe(error)
            )


def keep_outcome(
    job: JobEntry | EndedEntry, transaction: Transaction, outcome: bytes | None
) -> None:
    """Store a job's outcome for `result` and the list of ended jobs. None is a cancellation."""
    if outcome is None:
        outcome = payloads.encode_error(JobCancelledError(f"the job {job.label!r} was cancelled"))
    receipt = Receipt(hash_of(job.kind.name.encode()), outcome)
    work, starter, has_result = job.work, job.starter_hold, schema_of_job(job.kind) is not None
    if has_result:
        is_last = work.get(queue_key(job.name), transaction) is None
        store_outcome(work, transaction, job.name, receipt, starter, is_last=is_last)
    is_dated = has_result and not isinstance(starter, Hold)  # a hold replaces the receipt's time
    keep_listed(work, transaction, job.name, receipt, is_dated=is_dated)


def queue_key(name: bytes) -> bytes:
    """Return the key of a queue's row. The user's key may be too long to be part of it."""
    return QUEUE_PREFIX + blake2b(name, digest_size=16).digest()


def is_taken(work: ActorWork, transaction: Transaction | None, name: bytes) -> bool:
    """Return whether a user's key has a job or a `JobEnded` after the transaction."""
    groups = JOB_PREFIX, EndedEntry.PREFIX
    return any(each.group in groups for each in work.named(name, transaction))


def unblock_queue(work: ActorWork, transaction: Transaction, name: bytes) -> None:
    """Let the next job of a queue start, if the transaction frees its key."""
    if not work.rows(QUEUE_PREFIX):
        return
    key = queue_key(name)
    queue = work.rows(QUEUE_PREFIX).get(key)
    is_replaced = key in (transaction.work_changes or ())  # by a row that knows of this change
    if queue is not None and not is_replaced and not is_taken(work, transaction, name):
        cast(Queue, queue).unblock(transaction)
