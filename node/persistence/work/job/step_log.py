"""What a job has done: the outcomes of its steps, and of the calls that no receipt would keep.

They are values of the actor's stream, and part of the journal's format. A key is `S`, the job's run
id and a descending position, so the newest comes first. A value is `[label, outcome, Unix time,
number of steps so far]`. The label of a step is its name, and that of a call is a digest in bytes.
A step's failures have the label `FAILURE` and its name in bytes. Only that value is overwritten.
The start of a wait has the label `WAIT` and its name, and `[Unix time, first deadline]`.
`LOST` and a name mark a wait that the job has cancelled before it rested.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import islice
from typing import NamedTuple

from node.journal.errors import JournalDamagedError
from node.journal.store import PAGE_EVENTS, Head, Range
from node.persistence.commits.transaction import Transaction
from node.persistence.errors import PersistError
from node.persistence.receipts.run_keys import JOB_PREFIX
from node.persistence.work import payloads
from node.persistence.work.pending import PendingWork

ENTRIES_MAX = 100_000
BYTES_MAX = 64 << 20
WITHIN = "\N{RIGHTWARDS ARROW}"  # between the names of an outer and an inner step
FAILURE = b"failure of "
WAIT = b"start of "
LOST = b"loss of "
_POSITION_MAX = 2**32 - 2

Label = str | bytes


class Logged(NamedTuple):
    """One value."""

    label: Label
    outcome: bytes
    at: int
    steps: int

    @property
    def failed_step(self) -> str:
        """The name of the step whose failures it has; empty for any other value."""
        if isinstance(self.label, bytes) and self.label.startswith(FAILURE):
            return self.label.removeprefix(FAILURE).decode(errors="replace")
        return ""


def range_of(head: Head, row_key: bytes, limit: int = PAGE_EVENTS) -> Range:
    """Return the request for the newest values of a job."""
    return Range(head, *_bounds(row_key), limit)


def _bounds(row_key: bytes) -> tuple[bytes, bytes]:
    start = b"S" + row_key[len(JOB_PREFIX) :]
    return start, start + b"\xff" * 4


def read_value(data: bytes) -> Logged:
    """Decode one value. Raises `MessageError`."""
    label = str if payloads.first_part(data, "") else bytes
    return Logged(*payloads.split(data, label, bytes, int, int))


class StepLog:
    """The values of one job, including those that are not confirmed yet."""

    __slots__ = ("_entries", "_row_key", "_size", "failed_steps", "is_loaded", "steps")

    def __init__(self, row_key: bytes, *, is_loaded: bool) -> None:
        self.is_loaded = is_loaded
        self.steps = 0
        self.failed_steps: dict[str, int] = {}  # with the positions of their values
        self._row_key = row_key
        self._entries: dict[Label, Logged] = {}  # oldest first
        self._size = 0

    async def load(self, work: PendingWork) -> None:
        """Read what earlier instances have stored. Raises `JournalDamagedError`."""
        assert work.writer.claim is not None
        client, rest = work.persistence.client, range_of(work.writer.claim.head, self._row_key)
        found: list[Logged] = []
        size = 0
        while client.journal.revision >= 2 and (page := await client.values.submit(rest)):
            if isinstance(page, JournalDamagedError):
                raise page
            found += [read_value(data) for _, data in page]
            size += sum(len(data) for _, data in page)
            rest = rest._replace(start=page[-1][0] + b"\0")
        if self.is_loaded:  # by another caller, which may have added values since
            return
        self._entries = {each.label: each for each in reversed(found)}
        values = enumerate(self._entries.values())
        self.failed_steps = {step: at for at, each in values if (step := each.failed_step)}
        self._size = size
        self.steps = found[0].steps if found else 0
        self.is_loaded = True

    def get(self, label: Label) -> Logged | None:
        """Return the entry of a step or a call."""
        return self._entries.get(label)

    def failure_of(self, step: str) -> bytes | None:
        """Return the outcome that `set_failure` has stored."""
        return self._entries[FAILURE + step.encode()].outcome if step in self.failed_steps else None

    def step_names(self) -> list[str]:
        """Return the labels of the stored steps, oldest first."""
        return [label for label in self._entries if isinstance(label, str)]

    def open_waits(self) -> list[str]:
        """Return the labels of the waits that have begun, and have no outcome."""
        starts = (key for key in self._entries if isinstance(key, bytes) and key.startswith(WAIT))
        labels = (key.removeprefix(WAIT).decode() for key in starts)
        return [label for label in labels if label not in self._entries]

    def newest(self, limit: int) -> Iterable[Logged]:
        """Return the last entries, newest first."""
        return islice(reversed(self._entries.values()), limit)

    @property
    def is_half_full(self) -> bool:
        """Whether the remaining room is reserved for steps."""
        return 2 * len(self._entries) >= ENTRIES_MAX or 2 * self._size >= BYTES_MAX

    def check_room(self, running: int) -> None:
        """Raise `PersistError` unless a step may begin beside those that are `running`."""
        if len(self._entries) + running >= ENTRIES_MAX or self._size >= BYTES_MAX:
            raise PersistError(
                f"this job has stored {len(self._entries)} steps and calls with {self._size} "
                f"bytes, and the limits are {ENTRIES_MAX} and {BYTES_MAX}; end it, and let its "
                f"JobEnded start another job for the rest"
            )

    def add(self, transaction: Transaction, label: Label, outcome: bytes) -> None:
        """Store an outcome in a transaction that is certain to be submitted."""
        if label in self._entries:
            return
        self.steps += type(label) is str
        entry = Logged(label, outcome, int(transaction.runtime.wall_clock()), self.steps)
        self._put(transaction, len(self._entries), entry)

    def set_failure(self, transaction: Transaction, step: str, outcome: bytes) -> None:
        """Like `add`, but replace the step's earlier failures, so that retries need no room."""
        label = FAILURE + step.encode()
        if (old := self._entries.get(label)) is None:
            self.failed_steps[step] = len(self._entries)
            self.add(transaction, label, outcome)
        else:
            self._size -= len(payloads.join(*old))
            self._put(transaction, self.failed_steps[step], old._replace(outcome=outcome))

    def _put(self, transaction: Transaction, position: int, entry: Logged) -> None:
        key = _bounds(self._row_key)[0] + (_POSITION_MAX - position).to_bytes(4)
        data = transaction.ensure_extras().values[key] = payloads.join(*entry)
        transaction.size += len(data)  # a message's limit does not include it
        self._entries[entry.label] = entry
        self._size += len(data)

    def delete(self, transaction: Transaction) -> None:
        """Delete all values, with the row of their job."""
        if self._entries or not self.is_loaded:
            transaction.ensure_extras().clear(*_bounds(self._row_key))
