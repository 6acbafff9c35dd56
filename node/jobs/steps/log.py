"""What a job has done: the outcomes of its steps, and of the calls that no receipt would keep.

They are values of the actor's stream, and part of the journal's format. A key is `S`, the job's run
id and a descending position, so the newest comes first. A value is `[label, outcome, Unix time,
number of steps so far]`. The label of a step is its name, and that of a call is a digest in bytes.
The labels of the other values begin with one of the constants below.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import count, takewhile
from math import inf
from typing import NamedTuple

import msgpack

from node.jobs.actor_work import ActorWork
from node.jobs.steps.labels import WITHIN, steps_around
from node.journal.errors import JournalDamagedError
from node.journal.store import PAGE_EVENTS, Head, Range
from node.storage.commits.transaction import Transaction
from node.storage.errors import PersistError
from node.storage.formats.job_rows import JOB_PREFIX
from node.storage.work import payloads

ENTRIES_MAX = 100_000
BYTES_MAX = 64 << 20
# Each of these precedes the name of a step.
FAILURE = b"failure of "  # see `failures.py`
WAIT = b"start of "  # `[Unix time, first deadline]`
DELAY = b"delay of "  # a wait's first delay, if the wait began too late for `WAIT` to show it
LOST = b"loss of "  # in data up to release 0.14: the job has cancelled this wait
WATCHED = b"watched by "  # the Unix time at which a `run.result` last had a watcher, or nothing
AGAIN = b"again "  # the failure that a `run.result` had, until it has asked again
BATCH = b"batch from "  # the number of steps, from this one on, that the job has got together
AHEAD = b"ahead "  # a deploy has put this step before some that were stored earlier
QUEUED = b"queued "  # see `permits.py`
# These four extend another mark by bytes that no name has.
DEADLINE = DELAY + b"\xff"  # a wait's deadline if it has moved; -inf once the job has left the wait
SLEPT = AHEAD + b"\xff"  # see `sleeps.py`
MISSED = AHEAD + b"\xfe"  # whether the last failed attempt has reached none of the queued steps
WAIVED = AHEAD + b"\xfd"  # see `waivers.py`
EXPIRY = b"expiry %d"  # see `expiries.py`
STARTER = b"starter"  # the key of the job's call that has started this one
_MARKS = FAILURE, WAIT, DELAY, LOST, WATCHED, AGAIN, BATCH, AHEAD, QUEUED, EXPIRY[:-2], STARTER
_POSITION_MAX = 2**32 - 2

Label = str | bytes
# The place of an outcome or a failure in the job's history: how many steps were stored before it,
# and then the failure's number, or inf for an outcome. So failures precede the next stored step.
Rank = tuple[int, float]


class Logged(NamedTuple):
    """One value of the log: the outcome of a step or a call, or a note of the runtime."""

    label: Label
    outcome: bytes
    at: int
    steps: int

    @property
    def failed_step(self) -> str:
        """The name of the step whose failures this value has; empty for any other value."""
        if isinstance(self.label, bytes) and self.label.startswith(FAILURE):
            return self.label.removeprefix(FAILURE).decode(errors="replace")
        return ""

    @property
    def is_mark(self) -> bool:
        """Whether this value is a note of the runtime, not the outcome of a step or call."""
        return isinstance(self.label, bytes) and self.label.startswith(_MARKS)


def _step_of(label: bytes) -> str:
    """Return the step whose failures or start a value has, or "" for any other value."""
    mark = next(filter(label.startswith, (FAILURE, WAIT)), None)
    return "" if mark is None else label.removeprefix(mark).decode(errors="replace")


def range_of(head: Head, row_key: bytes, limit: int = PAGE_EVENTS) -> Range:
    """Return the request for the newest values of a job."""
    return Range(head, *_key_range(row_key), limit)


def _key_range(row_key: bytes) -> tuple[bytes, bytes]:
    start = b"S" + row_key[len(JOB_PREFIX) :]
    return start, start + b"\xff" * 4


def read_value(data: bytes) -> Logged:
    """Decode one value. Raises `MessageError`."""
    label = str if payloads.first_part(data, "") else bytes
    return Logged(*payloads.split(data, label, bytes, int, int))


class StepLog:
    """The values of one job, including those that are not confirmed yet."""

    def __init__(self, row_key: bytes, *, is_loaded: bool) -> None:
        self.is_loaded = is_loaded
        self.steps = 0
        self.names: dict[int, str] = {}  # the labels of the stored steps, by their number
        self.failed_steps: dict[str, None] = {}
        self.begun_waits: set[str] = set()
        self.outer_steps: dict[str, dict[str, None]] = {}  # each with the logged steps within it
        self._row_key = row_key
        self._entries: dict[Label, Logged] = {}
        self._positions: dict[Label, int] = {}
        self._size = 0
        self._uncounted = 0  # `DEADLINE`, `SLEPT` and `WAIVED` take no room from steps

    async def load(self, work: ActorWork) -> None:
        """Read what earlier instances have stored. Raises `JournalDamagedError`."""
        assert work.writer.claim is not None
        client, rest = work.client, range_of(work.writer.claim.head, self._row_key)
        found: list[Logged] = []
        size = 0
        while page := await client.values.submit(rest):
            if isinstance(page, JournalDamagedError):
                raise page
            found += [read_value(data) for _, data in page]
            size += sum(len(data) for _, data in page)
            rest = rest._replace(start=page[-1][0] + b"\0")
        if self.is_loaded:  # by another caller, which may have added values since
            return
        for position, entry in enumerate(reversed(found)):
            self._add_to_indexes(position, entry)
        self._size = size
        self.steps = found[0].steps if found else 0
        self.is_loaded = True

    def get(self, label: Label) -> Logged | None:
        """Return the entry of a step or a call."""
        return self._entries.get(label)

    def failure_of(self, step: str) -> bytes | None:
        """Return a step's stored failures, for `Kept.read`, or None if it has none."""
        return self._entries[FAILURE + step.encode()].outcome if step in self.failed_steps else None

    def stored(self, step: str) -> object:
        """Return a step's result or else its failures, or None if it has stored neither."""
        return self.get(step) or self.failure_of(step)

    def first_failure(self, step: str) -> Logged | None:
        """Return the value with a step's failures, which has the place of its first one."""
        return self.get(FAILURE + step.encode())

    @property
    def has_outcomes(self) -> bool:
        """Whether the log has a step, failure, wait or timeout for an attempt to replay."""
        return bool(self.steps or self.failed_steps or self.waits() or self.get(EXPIRY % 0))

    def waits(self, mark: bytes = WAIT) -> list[str]:
        """Return the labels of the waits that have begun, or of the `QUEUED` ones, oldest first."""
        starts = (key for key in self._entries if isinstance(key, bytes) and key.startswith(mark))
        return [key.removeprefix(mark).decode() for key in starts]

    def path(self) -> list[str]:
        """Return the steps with an outcome or a failure, and the begun waits, oldest first."""
        steps = [each if isinstance(each, str) else _step_of(each) for each in self._entries]
        return list(dict.fromkeys(filter(None, steps)))

    def path_within(self, spans: Sequence[tuple[Label, Label]]) -> Iterator[str]:
        """Yield the steps from the first start of the spans to their last end. An end that is not
        stored lies in the future."""
        first = min(self._positions[start] for start, _ in spans)
        last = max(self._positions.get(end, inf) for _, end in spans)
        return (each for each in self.path() if first < (self.position_of(each) or 0) < last)

    def dropped_expiries(self) -> list[bytes]:
        """Return the labels of the expiries that a failure has emptied."""
        logged = takewhile(bool, (self.get(EXPIRY % number) for number in count()))
        return [EXPIRY % number for number, each in enumerate(logged) if each and not each.outcome]

    def position_of(self, step: str) -> int | None:
        """Return the position of a step's outcome, or else of its failures or its start."""
        name = step.encode()
        labels = step, FAILURE + name, WAIT + name
        return next((self._positions[each] for each in labels if each in self._positions), None)

    def waits_after_failure(self, step: str) -> list[str]:
        """Return the waits that began after a step had first failed, oldest first."""
        at = self._positions
        failed_at = at.get(FAILURE + step.encode(), inf)
        return [each for each in self.waits() if at[WAIT + each.encode()] > failed_at]

    def is_open_wait(self, step: str) -> bool:
        """Return whether a wait has begun, and the job has not left it."""
        return step in self.begun_waits and self.deadline_of(step) > -inf

    def times_of(self, wait: str) -> tuple[float | None, float | None]:
        """Return the first start and the first deadline of a wait."""
        logged = self.get(WAIT + wait.encode())
        since, first_at = (None, None) if logged is None else msgpack.unpackb(logged.outcome)
        return since, first_at

    def deadline_of(self, wait: str) -> float:
        """Return a wait's latest deadline: inf if it has none, and -inf if the job has left it."""
        if moved := self.get(DEADLINE + wait.encode()):
            return float(msgpack.unpackb(moved.outcome))
        return -inf if self.get(LOST + wait.encode()) else self.times_of(wait)[1] or inf

    def unfinished_waits(self) -> Iterator[tuple[str, str]]:
        """Yield each wait without an outcome, or for a permit not yet granted, with its step."""
        steps = {wait: wait for wait in self.waits()}
        for wait in self.waits(QUEUED):
            _, _, ask_at, *_ = msgpack.unpackb(self._entries[QUEUED + wait.encode()].outcome)
            if ask_at:
                steps[wait] = next(steps_around(wait))
        for wait, step in steps.items():
            if not any(map(self.get, (step, *steps_around(step)))):
                yield wait, step

    @property
    def awaits_permit(self) -> bool:
        """Whether one of the unfinished waits is for a permit."""
        return any(self.get(QUEUED + wait.encode()) for wait, _ in self.unfinished_waits())

    @property
    def has_missed_permits(self) -> bool:
        """Whether the last failed attempt has reached none of the steps that were queued."""
        logged = self.get(MISSED)
        return logged is not None and bool(msgpack.unpackb(logged.outcome))

    def attempt_failed(self, transaction: Transaction, asked: Iterable[str]) -> None:
        """Store `has_missed_permits` for an attempt that has `asked` for these steps."""
        steps = (next(steps_around(wait)) for wait in self.waits(QUEUED))
        queued = {step for step in steps if not self.get(step)}
        has_missed = bool(queued) and queued.isdisjoint(asked)
        if has_missed != self.has_missed_permits:
            self.set(transaction, MISSED, msgpack.packb(has_missed))

    def has_steps_within(self, outer: str) -> bool:
        """Return whether a step within this one has a stored outcome."""
        stored = self.names.values() if outer in self.outer_steps else ()
        return any(outer in steps_around(each) for each in stored)

    def is_within_stored(self, step: str) -> bool:
        """Return whether a step around this one has an outcome, so that no replay reaches it."""
        return WITHIN in step and any(map(self.get, steps_around(step)))

    def is_enclosed(self, step: str) -> bool:
        """Return whether a step around this one has ended, so that a replay may not reach it."""
        return any(self.get(each) or each in self.failed_steps for each in steps_around(step))

    @property
    def _count(self) -> int:
        return len(self._entries) - self._uncounted

    @property
    def is_half_full(self) -> bool:
        """Whether the log is at half of a limit. The other half is reserved for steps."""
        return 2 * self._count >= ENTRIES_MAX or 2 * self._size >= BYTES_MAX

    def check_room(self, running: int) -> None:
        """Raise `PersistError` unless a step may begin beside those that are `running`."""
        if self._count + running >= ENTRIES_MAX or self._size >= BYTES_MAX:
            raise PersistError(
                f"this job has stored {self._count} steps and calls with {self._size} "
                f"bytes, and the limits are {ENTRIES_MAX} and {BYTES_MAX}; end it, and let its "
                f"JobEnded start another job for the rest"
            )

    def add(self, transaction: Transaction, label: Label, outcome: bytes) -> None:
        """Store an outcome in a transaction that is certain to be submitted."""
        if label in self._entries:
            return
        if type(label) is str:
            self.steps += 1
        entry = Logged(label, outcome, int(transaction.runtime.wall_clock()), self.steps)
        self._write_value(transaction, len(self._entries), entry)

    def set(
        self, transaction: Transaction, label: Label, outcome: bytes, replaces: Label = ""
    ) -> None:
        """Like `add`, but overwrite the value with this label, or the one that it `replaces`."""
        if (old := self._entries.get(replaces or label)) is None:
            self.add(transaction, label, outcome)
            return
        if replaces:
            del self._entries[replaces]
            self.names.pop(old.steps, None)
        self._size -= len(payloads.join(*old))
        position = self._positions.pop(old.label)
        self._write_value(transaction, position, old._replace(label=label, outcome=outcome))

    def _add_to_indexes(self, position: int, entry: Logged) -> None:
        label = entry.label
        is_uncounted = isinstance(label, bytes) and label.startswith((DEADLINE, SLEPT, WAIVED))
        if is_uncounted and label not in self._entries:
            self._uncounted += 1
        self._entries[label] = entry
        self._positions[label] = position
        if isinstance(label, str):
            step = self.names[entry.steps] = label
        elif step := entry.failed_step:
            self.failed_steps[step] = None
        elif label.startswith(WAIT):
            step = label.removeprefix(WAIT).decode()
            self.begun_waits.add(step)
        if WITHIN in step:
            for outer in steps_around(step):
                self.outer_steps.setdefault(outer, {})[step] = None

    def _write_value(self, transaction: Transaction, position: int, entry: Logged) -> None:
        key = _key_range(self._row_key)[0] + (_POSITION_MAX - position).to_bytes(4)
        data = transaction.ensure_extras().values[key] = payloads.join(*entry)
        transaction.size += len(data)  # a message's limit does not include it
        self._add_to_indexes(position, entry)
        self._size += len(data)

    def delete(self, transaction: Transaction) -> None:
        """Delete all values, with the row of their job."""
        if self._entries or not self.is_loaded:
            transaction.ensure_extras().clear(*_key_range(self._row_key))
