"""Job queues: the jobs that wait for the job under their key to end.

The head of a queue is an ordinary job. The others are values of the stream, which a recovery does
not load: `Q`, the digest of the key and a position in 8 bytes. A queue with such values has one row
that counts them. It is due exactly while its key has neither a job nor a `JobEnded`. One commit
then turns the first value into a job.
"""

import asyncio
from dataclasses import dataclass
from typing import Any, NamedTuple, cast

from node.actors.calls.execution import hash_of
from node.errors import MessageError
from node.jobs import ended
from node.jobs import entry as jobs
from node.jobs.actor_work import ActorWork
from node.jobs.awaiting import watcher_rows
from node.jobs.awaiting.outcomes import note_end, note_start
from node.jobs.declarations import encode_request
from node.journal.errors import JournalDamagedError
from node.journal.store import DELAY_MAX_S, Kind, Range, Receipt, Reminder
from node.storage.commits.queue import Extras
from node.storage.commits.transaction import StoredMessage, Transaction
from node.storage.errors import JobCancelledError, PersistError
from node.storage.work import payloads
from node.storage.work.life_cycle import NEW
from node.storage.work.pending import WorkItem, encode_key

WAITING_MAX = 200_000
WAITING_BYTES_MAX = 1 << 30
VALUES = (b"Q", b"R")  # the range of the keys of all waiting jobs
_KIND = Kind("tenure.job-queue", b"")
_DAMAGED = Kind("tenure.damaged-job", b"")  # no class has this name, so such a job is parked


class Extent(NamedTuple):
    """The positions `first <= position < end` of the waiting jobs, and their number of bytes."""

    first: int = 0
    end: int = 0
    size: int = 0


@dataclass(slots=True, eq=False)
class QueueEntry(WorkItem):
    """The row of a queue. Each change replaces it, so that a rollback needs no undo."""

    PREFIX = ended.QUEUE_PREFIX
    WHAT = "a job queue"

    work: ActorWork
    name: bytes
    extent: Extent | None  # None if it cannot be read
    promotion: Promotion | None = None  # of the first job; a successor with that job takes it over
    starter: bytes = b""  # the key of the job's call that has just enqueued; not in the row
    is_promoted: bool = False  # its first job has begun
    is_fresh: bool = False  # the queue is new, or this transaction has cleared it first

    @classmethod
    def read(cls, work: ActorWork, key: bytes, row: Reminder, due: float) -> QueueEntry:
        """Build the entry of a stored row."""
        try:
            extent = Extent(*payloads.split(row.data, bytes, int, int, int)[1:])
        except MessageError:
            extent = None
        return cls(work, key, row.kind, row.data, due, payloads.first_part(row.data, b""), extent)

    def check(self) -> None:
        """Raise `MessageError` unless the queue's positions can be read."""
        payloads.split(self.data, bytes, int, int, int)

    @property
    def label(self) -> str:
        """The user's key."""
        return self.name.decode(errors="replace")

    @property
    def count(self) -> int:
        """The number of waiting jobs."""
        return 0 if self.extent is None else self.extent.end - self.extent.first

    @property
    def is_starting(self) -> bool:
        """True for any readable queue, so that its entity stays in memory between two jobs."""
        return self.extent is not None

    def added(self, transaction: Transaction | None) -> None:
        """Promote the first job unless the queue is blocked. After a recovery that needs an
        attempt, like all work that can start an entity. Otherwise the next job's record is
        enough."""
        starter, self.starter = self.starter, b""
        if transaction is not None:
            note_start(transaction, self.name, starter)
        if self.due > self.work.now() + DELAY_MAX_S / 2:
            return
        if transaction is None:
            self.work.arm(self)
        elif self.promotion is None and self.extent is not None:
            self.promotion = Promotion(self.work, self.key, self.extent.first)
            transaction.emit(self.promotion.read)

    def removed(self, transaction: Transaction, successor: WorkItem | None) -> None:
        """Delete the values that the successor does not count, and clear the record."""
        extras = transaction.extras = transaction.extras or Extras()
        following = cast("QueueEntry | None", successor)
        if following.is_fresh if following else not self.is_promoted:
            error = JobCancelledError(f"the queue {self.label!r} was cleared before the job began")
            note_end(transaction, self.name, "unknown", Receipt(b"", payloads.encode_error(error)))
        if following is None:
            extras.clear(*_value_range(self.key))
            extras.clear(*_starter_range(self.key))
            if jobs.find_job(self.work, transaction, self.name) is None:
                watcher_rows.notify(self.work, transaction, self.name, None)
        elif self.extent and following.extent and following.extent.first > self.extent.first:
            extras.values[_value_key(self.key, self.extent.first)] = None
            extras.values[_starter_key(self.key, self.extent.first)] = None
        if self.status is not NEW or not self.is_known:
            self.status = NEW
            self.work.record(transaction, self)

    def unblock(self, transaction: Transaction) -> None:
        """Make the queue due in the commit that frees its key, so that no crash comes between."""
        self.work.make_due(self, transaction)
        self.added(transaction)

    def fire(self) -> None:
        """Begin to promote the first waiting job, unless another row has replaced this one."""
        if self.is_current and self.promotion is None and self.extent is not None:
            self.promotion = Promotion(self.work, self.key, self.extent.first)
            self.promotion.read()


class Promotion(StoredMessage):
    """Turns the first value of a queue into a job, between two messages."""

    __slots__ = ("_key", "_last_starter", "_position", "_starter", "_value", "_work")

    def __init__(self, work: ActorWork, key: bytes, position: int) -> None:
        self._work = work
        self._key = key
        self._position = position
        self._starter = self._last_starter = b""
        self._value = b""  # empty if it is damaged or missing

    def _queue_if_current(self) -> QueueEntry | None:
        entry = _queue_row(self._work, self._key, None)
        return entry if entry is not None and entry.promotion is self else None

    def read(self) -> None:
        """Read the first waiting job, and then join the mailbox. A stale read is fenced later."""
        claim, key = self._work.writer.claim, _value_key(self._key, self._position)
        if claim is not None and self._queue_if_current() is not None:
            keys = key, _starter_key(self._key, self._position), _starter_range(self._key)[0]
            ranges = [Range(claim.head, each, each + b"\0") for each in keys]
            self._work.client.values.submit_all(ranges).add_done_callback(self._on_read)

    def _on_read(self, lookup: asyncio.Future[list[Any]]) -> None:
        if lookup.cancelled() or self._queue_if_current() is None:
            return
        self._value, self._starter, self._last_starter = (
            page[0][1] if page and not isinstance(page, JournalDamagedError) else b""
            for page in lookup.result()
        )
        self._work.cell.push(self)

    def open(self) -> None:
        """Turn the value that was read into a job, and remove it from the queue, in one commit."""
        work, queue = self._work, self._queue_if_current()
        if queue is None or queue.extent is None:
            return
        if ended.is_taken(work, None, queue.name):  # a handler has put its `JobEnded` back
            work.write({queue.key: _new_entry(work, queue.name, queue.extent, is_blocked=True)})
            return
        # In data of release 0.6, the position may belong to another job.
        _, _, starter = self._starter.partition(hash_of(self._value))
        starter = starter or (self._last_starter if queue.count == 1 else b"")
        try:
            job = jobs.new_job(work, queue.name, *read_value(self._value), starter)
        except MessageError:
            job = jobs.new_job(work, queue.name, _DAMAGED, b"")
        try:
            job.check()
        except MessageError:
            job.status = job.status.due()  # unlike a new one, it is checked and then parked
        first, end, size = queue.extent
        rest = Extent(first + 1, end, size - len(self._value))
        following = _new_entry(work, queue.name, rest, is_blocked=True) if first + 1 < end else None
        queue.is_promoted = True
        work.write({queue.key: following, job.key: job})


def enqueue(work: ActorWork, transaction: Transaction, key: str, request: object) -> None:
    """Add a job to the transaction, behind the others under `key`."""
    name = encode_key(key, "job")
    kind, payload = encode_request(work, request)
    old = _queue_row(work, ended.queue_key(name), transaction)
    is_blocked = ended.is_taken(work, transaction, name)
    if old is None:
        jobs.check_count(work, transaction)
        if not is_blocked:
            job = jobs.new_job(work, name, kind, payload, jobs.starter_of(transaction))
            work.stage(transaction, job.key, job)
            return
    extent = Extent() if old is None else old.extent
    if extent is None:
        raise PersistError(f"the job queue {key!r} is parked, because this code cannot read it")
    value = payloads.join(kind.name, kind.shape, payload)
    first, end, size = extent
    if end - first >= WAITING_MAX or size + len(value) > WAITING_BYTES_MAX:
        raise PersistError(
            f"the job queue {key!r} is full: {end - first} jobs with {size} bytes are waiting, and "
            f"the limits are {WAITING_MAX} and {WAITING_BYTES_MAX}; check jobs.pending first"
        )
    new = _new_entry(work, name, Extent(first, end + 1, size + len(value)), is_blocked=is_blocked)
    new.is_fresh = old is None or (old.is_fresh and not old.is_current)
    if old is not None:
        new.promotion = old.promotion
    value_key = _value_key(new.key, end)
    extras = transaction.extend(len(value_key) + len(value))
    work.stage(transaction, new.key, new)  # it may raise, so it precedes the other change
    extras.values[value_key] = value
    if starter := jobs.starter_of(transaction):
        extras.values[_starter_key(new.key, end)] = hash_of(value) + starter
        new.starter = starter


def clear(work: ActorWork, transaction: Transaction, key: str) -> int:
    """Add the deletion of the waiting jobs to the transaction, and return their number."""
    queue = _queue_row(work, ended.queue_key(encode_key(key, "job")), transaction)
    if queue is None:
        return 0
    work.stage(transaction, queue.key, None)
    transaction.extend(0).clear(*_value_range(queue.key))
    transaction.extend(0).clear(*_starter_range(queue.key))
    return queue.count


def pending(work: ActorWork, transaction: Transaction | None, key: str) -> int:
    """Return the number of jobs under `key` that have not ended."""
    name = encode_key(key, "job")
    queue = _queue_row(work, ended.queue_key(name), transaction)
    has_head = jobs.find_job(work, transaction, name) is not None
    return has_head + (0 if queue is None else queue.count)


def waiting_behind(job: jobs.JobEntry | ended.EndedEntry) -> int:
    """Return the number of jobs that wait for this one."""
    queue = _queue_row(job.work, ended.queue_key(job.name), None)
    return 0 if queue is None else queue.count


def read_value(data: bytes) -> tuple[Kind, bytes]:
    """Return the kind and the serialized request of a waiting job. Raises `MessageError`."""
    type_name, shape, payload = payloads.split(data, str, bytes, bytes)
    return Kind(type_name, shape), payload


def _queue_row(work: ActorWork, key: bytes, transaction: Transaction | None) -> QueueEntry | None:
    return cast("QueueEntry | None", work.get(key, transaction))


def _new_entry(work: ActorWork, name: bytes, extent: Extent, *, is_blocked: bool) -> QueueEntry:
    due = work.now() + (DELAY_MAX_S if is_blocked else 0.0)
    data = payloads.join(name, *extent)
    return QueueEntry(work, ended.queue_key(name), _KIND, data, due, name, extent)


def _value_key(row_key: bytes, position: int) -> bytes:
    return b"Q" + row_key[len(QueueEntry.PREFIX) :] + position.to_bytes(8, "big")


def _starter_key(row_key: bytes, position: int) -> bytes:
    """Return the key of the value that names the job which has enqueued the one at `position`."""
    return b"P" + _value_key(row_key, position)[1:]


def _starter_range(row_key: bytes) -> tuple[bytes, bytes]:
    """Return the key range of a queue's starters. Data of release 0.6 has only its first key."""
    return _starter_key(row_key, 0)[:-8], _starter_key(row_key, 2**64 - 1)


def _value_range(row_key: bytes) -> tuple[bytes, bytes]:
    return _value_key(row_key, 0), _value_key(row_key, 2**64 - 1)
