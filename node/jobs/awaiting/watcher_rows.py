"""The awaited actor's side of `run.result`: rows that tell other jobs of a job's end.

A *watcher* is a row of the awaited actor. It is not due until the commit that ends the last job
under its key. That commit adds the outcome, which is then sent until the awaiting actor has it.
"""

from dataclasses import dataclass
from typing import Any, NamedTuple

from node.actors.calls.ask import LocalAsk
from node.actors.calls.execution import hash_of
from node.actors.calls.pending_call import start_ask
from node.actors.supervision import describe
from node.errors import MessageError, TenureError
from node.jobs.actor_work import ActorWork
from node.jobs.awaiting.outcomes import read_for_step
from node.journal.errors import JournalDamagedError
from node.journal.store import DELAY_MAX_S, Kind, Receipt, Reminder
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.storage.commits.transaction import Transaction
from node.storage.errors import JobNotFoundError
from node.storage.work import payloads
from node.storage.work.life_cycle import DELAYS_S, Rules
from node.storage.work.outbox import ref_at
from node.storage.work.pending import WorkItem

TIMEOUT_S = 60.0
_KIND = Kind("tenure.job-watcher", b"")
_RULES = Rules(delays_s=(*DELAYS_S, 600.0), stored_from_s=60.0)


@message("tenure.job.ended", read_only=True)
class Ended(Ask[None]):
    """The outcome for the step `label` of the job with the row `row_key`. It can be repeated."""

    row_key: bytes
    label: str
    outcome: bytes


class Watched(NamedTuple):
    """The data of a watcher's row: who awaits which job. It is part of the journal's format."""

    name: bytes  # the awaited key
    job: str  # the wire name of the awaited method
    path: str  # of the awaiting actor
    directions: list[Any]
    row_key: bytes
    label: str
    outcome: bytes = b""

    @property
    def key(self) -> bytes:
        """The key of the watcher's row, which is unique to the awaiting step."""
        parts = self.path.encode(), self.row_key, self.label.encode()
        return WatcherEntry.PREFIX + hash_of(*parts)

    def outcome_in(self, kept: Receipt | None) -> bytes:
        """Return the outcome in `kept` if it is the awaited method's, else `JobNotFoundError`."""
        if kept is not None and kept.digest == hash_of(self.job.encode()):
            return kept.answer
        key = self.name.decode(errors="replace")
        error = JobNotFoundError(f"{self.job} has no job under the key {key!r:.300}")
        return payloads.encode_error(error)


@dataclass(slots=True, eq=False)
class WatcherEntry(WorkItem):
    """The row that stands for one `run.result` step of another job."""

    PREFIX = b"\xffW"
    WHAT = "the outcome for an awaiting job"

    work: ActorWork

    @classmethod
    def read(cls, work: ActorWork, key: bytes, row: Reminder, due: float) -> WatcherEntry:
        """Build the entry of a stored row."""
        return cls(work, key, row.kind, row.data, due)

    @classmethod
    def of(cls, work: ActorWork, watched: Watched) -> WatcherEntry:
        """Return a new watcher's row, which is not due until `notify` is called."""
        return cls(work, watched.key, _KIND, payloads.join(*watched), work.now() + DELAY_MAX_S)

    @property
    def user_key(self) -> bytes:
        """The awaited key."""
        return payloads.first_part(self.data, b"")

    @property
    def watched(self) -> Watched:
        """The row's decoded data. Raises `MessageError`."""
        return Watched(*payloads.split(self.data, bytes, str, str, list, bytes, str, bytes))

    @property
    def label(self) -> str:
        return payloads.first_part(self.data, b"").decode(errors="replace")

    @property
    def rules(self) -> Rules:
        return _RULES

    @property
    def is_starting(self) -> bool:
        """Whether the row is armed or being sent. Once due, it keeps its entity in memory."""
        return self.has_record or self.timer is not None

    def check(self) -> None:
        """Raise `MessageError` unless the row can be read and names an actor."""
        if not self.watched.path:
            raise MessageError("it names no actor")

    def fire(self) -> None:
        """Read the awaited job's outcome, and send it to the awaiting actor."""
        if self.is_current:  # the next instance reads it again if this one is fenced
            read_for_step(self.work, self.watched, self._send, lambda: None)

    def _send(self, outcome: bytes | JournalDamagedError) -> None:
        runtime, watched = self.work.runtime, self.watched
        try:
            if isinstance(outcome, JournalDamagedError):
                raise outcome
            ref = ref_at(runtime, watched.path, watched.directions)
        except TenureError as error:
            self.work.failed(self, describe(error))
            return
        ended = Ended(watched.row_key, watched.label, outcome)
        start_ask(runtime, ref, ended, TIMEOUT_S, self._delete_or_retry)

    def _delete_or_retry(self, ask: LocalAsk) -> None:
        if ask.error is not None:
            self.work.failed(self, describe(ask.error))
        elif self.is_current:
            self.work.write({self.key: None})


def is_watched(work: ActorWork, name: bytes) -> bool:
    """Return whether a `run.result` step awaits the key `name`."""
    return any(isinstance(each, WatcherEntry) for each in work.named(name, None))


def notify(work: ActorWork, transaction: Transaction, name: bytes, kept: Receipt | None) -> None:
    """Make the watchers of a key due, in a transaction that `commit` is applying.

    Without `kept`, its queue was cleared between two jobs, and they read the earlier outcome.
    """
    for entry in work.named(name, None):
        if not isinstance(entry, WatcherEntry) or entry.status.error:
            continue
        if (watched := entry.watched).outcome or entry.has_record:
            continue
        if kept is not None:
            entry.data = payloads.join(*watched._replace(outcome=watched.outcome_in(kept)))
        transaction.size += len(entry.data)
        work.make_due(entry, transaction)
        work.arm(entry)
