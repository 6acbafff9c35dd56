"""Group commit as a pure state machine: which changes go into the next batch, and what follows.

A member has one batch in flight. Changes that arrive meanwhile form the next one, merged into one
commit per stream. A commit that was sent is repeated unchanged until it is done or fenced. Changes
that write nothing become a check of the stream's epoch and version, so neither a fenced writer nor
one whose commits the journal has lost can serve a read.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Protocol

from node.journal.store import Commit, Event, Head, Hold, Kind, Outcome, Receipt, Reminder, Snapshot

BATCH_STREAMS_MAX = 1024
BATCH_BYTES_MAX = 8 << 20  # only a batch of one commit is larger
COMMIT_BYTES = 64  # what a commit adds to the size of a batch, besides its data
PENDING_BYTES_MAX = 64 << 20  # unconfirmed data per member
STREAM_CHANGES_MAX = 1000  # unconfirmed messages per stream
STREAM_BYTES_MAX = 4 << 20  # unconfirmed data per stream
DONE = Outcome.DONE  # a global is faster to look up than an enum member
_FILLER: Event = (Kind("tenure.filler", b""), b"")  # its own commit erases it, so none is ever read


@dataclass(slots=True)
class Extras:
    """The parts of a change that few messages have. `Commit` documents them."""

    values: dict[bytes, bytes | None] = field(default_factory=dict)
    cleared: list[tuple[bytes, bytes]] = field(default_factory=list)
    holds: dict[bytes, Hold] = field(default_factory=dict)
    released: int = 0
    erases: bool = False  # no later change of its claim has events
    raises_erased: bool = False  # its erasure must raise `Head.erased`, even without a new event
    erases_reminders: bool = False  # no later change of its claim sets one

    def clear(self, start: bytes, end: bytes) -> None:
        """Delete the values with `start <= key < end`, including those that were set before."""
        self.values = {key: data for key, data in self.values.items() if not start <= key < end}
        self.cleared.append((start, end))

    def add(self, later: Extras) -> None:
        """Merge the parts of a later change into these."""
        for start, end in later.cleared:
            self.clear(start, end)
        self.values |= later.values
        self.holds |= later.holds
        self.released = max(self.released, later.released)
        self.erases |= later.erases
        self.raises_erased |= later.raises_erased
        self.erases_reminders |= later.erases_reminders


class Change(Protocol):
    """What one message writes. `size` is its number of bytes, and is 0 if it writes nothing."""

    events: list[Event]
    receipts: dict[bytes, Receipt] | None
    unused_key: bytes | None  # the one of `receipts` that must be new
    work_rows: dict[bytes, Reminder | None] | None
    snapshot: Snapshot | None
    superseded: int
    extras: Extras | None
    size: int


class Stream[C: Change, Writer]:
    """One claim of a stream, and its unconfirmed changes: those `sent` and those still
    `waiting`."""

    __slots__ = (
        "commit",
        "doubts",
        "head",
        "is_fenced",
        "owner",
        "sent",
        "seq",
        "size",
        "version",
        "waiting",
    )

    def __init__(self, head: Head, owner: Writer) -> None:
        self.head = head
        self.owner = owner
        self.version = head.version  # this and `seq` are as confirmed
        self.seq = head.seq
        self.waiting: list[C] = []
        self.sent: list[C] = []
        self.commit: Commit | None = None  # of the changes in `sent`
        self.size = 0  # of all unconfirmed changes
        self.is_fenced = False
        self.doubts = 0  # the number of changes that an attempt without an outcome may have stored

    @property
    def is_settled(self) -> bool:
        """Whether every change has been confirmed or dropped."""
        return not (self.waiting or self.sent)

    @property
    def sent_size(self) -> int:
        """The number of bytes in `commit`."""
        return sum([change.size for change in self.sent]) if self.waiting else self.size

    @property
    def is_full(self) -> bool:
        """Whether its actor must wait before it handles another message."""
        count = len(self.waiting) + len(self.sent)
        return count >= STREAM_CHANGES_MAX or self.size >= STREAM_BYTES_MAX


class CommitQueue[C: Change, Writer]:
    """The unconfirmed changes of all streams of one member.

    `size` is their number of bytes, and the length is the number of streams ready for a batch.
    """

    def __init__(self) -> None:
        self.size = 0
        self._ready: dict[Stream[C, Writer], None] = {}  # oldest first

    def __len__(self) -> int:
        return len(self._ready)

    @property
    def is_full(self) -> bool:
        """Whether all actors must wait before they handle another message."""
        return self.size >= PENDING_BYTES_MAX

    def add(self, stream: Stream[C, Writer], change: C) -> None:
        """Queue a change of a stream that is not fenced."""
        stream.waiting.append(change)
        stream.size += change.size
        self.size += change.size
        if stream.commit is None:
            self._ready[stream] = None

    def take(
        self, limit: int = BATCH_BYTES_MAX
    ) -> tuple[list[tuple[Stream[C, Writer], Commit]], int]:
        """Return the next batch and its size. Each stream's outcome must be passed to `resolve`.

        It exceeds `limit` only if it is one change, or one commit that was sent before.
        """
        batch: list[tuple[Stream[C, Writer], Commit]] = []
        size = 0
        for stream in self._ready:
            if stream.commit is None:
                its_size = stream.size
                if batch and size + its_size + COMMIT_BYTES > limit:
                    break
                stream.sent, stream.waiting = stream.waiting, []
                if its_size > limit:
                    its_size = _keep_first(stream, limit)
                stream.commit = _merged(stream, writes=its_size > 0)
            else:
                its_size = stream.sent_size
                if batch and size + its_size + COMMIT_BYTES > limit:
                    break
            batch.append((stream, stream.commit))
            size += its_size + COMMIT_BYTES
            if len(batch) >= BATCH_STREAMS_MAX:
                break
        for stream, _ in batch:
            del self._ready[stream]
        return batch, size

    def reopen(self, stream: Stream[C, Writer], head: Head) -> bool:
        """Take back a commit with an unknown outcome, given a claim made after it was last sent.

        That claim has fenced the commit. If it shows that the stream is unchanged, the changes
        wait again under the new epoch, and may be merged differently. Otherwise this returns False.
        """
        expected = (stream.head.id, stream.version, stream.seq, stream.head.erased)
        if stream.commit is None or (head.id, head.version, head.seq, head.erased) != expected:
            return False
        stream.head = stream.head._replace(epoch=head.epoch)
        stream.doubts = 0
        stream.waiting = stream.sent + stream.waiting
        stream.sent = []
        stream.commit = None
        return True

    def resolve(self, stream: Stream[C, Writer], outcome: Outcome | None) -> Sequence[C]:
        """Record an outcome, None if it is unknown, and return the changes that it finished.

        They are durable unless the stream is fenced now.
        """
        commit = stream.commit
        if commit is None:
            return ()  # dropped while it was in flight
        done: Sequence[C] = ()
        if outcome is DONE:
            size = stream.sent_size if stream.waiting else stream.size
            stream.doubts = 0
            done = stream.sent
            stream.sent = []
            stream.commit = None
            if commit.version is not None:
                stream.version += 1
                stream.seq += len(commit.events)
                stream.size -= size
                self.size -= size
        elif outcome is Outcome.FENCED or outcome is Outcome.WENT_BACK:
            return self.drop(stream)
        elif outcome is None and commit.version is not None:
            stream.doubts = len(stream.sent)
        if stream.waiting or stream.sent:
            self._ready[stream] = None
        return done

    def drop(self, stream: Stream[C, Writer]) -> list[C]:
        """Give up a claim, and return its unconfirmed changes. They may still be written."""
        dropped = stream.sent + stream.waiting
        self._ready.pop(stream, None)
        self.size -= stream.size
        stream.sent = []
        stream.waiting = []
        stream.commit = None
        stream.size = 0
        stream.is_fenced = True
        return dropped


def _keep_first[C: Change, Writer](stream: Stream[C, Writer], limit: int) -> int:
    """Let the changes in `sent` beyond `limit` wait, except the first. Returns the others' size."""
    size = count = 0
    for change in stream.sent:
        if count and size + change.size > limit:
            break
        size += change.size
        count += 1
    stream.waiting = stream.sent[count:]
    stream.sent = stream.sent[:count]
    return size


def _merged[C: Change, Writer](stream: Stream[C, Writer], *, writes: bool) -> Commit:
    head = stream.head
    commit = Commit(head.id, head.epoch)
    commit.confirmed = stream.version
    if not writes:
        return commit
    commit.version = stream.version
    commit.seq = stream.seq
    events: list[Event] = []
    receipts: dict[bytes, Receipt] = {}
    unused: list[bytes] = []
    reminders: dict[bytes, Reminder | None] = {}
    extras: Extras | None = None
    for change in stream.sent:
        if not (change.extras and change.extras.erases):
            events += change.events
        if change.receipts:
            receipts |= change.receipts
            if change.unused_key is not None:
                unused.append(change.unused_key)
        if change.work_rows:
            reminders |= change.work_rows
        if change.superseded > commit.superseded:
            commit.superseded = change.superseded
        if change.snapshot:
            commit.snapshot = change.snapshot
        if len(stream.sent) == 1:
            extras = change.extras
        elif change.extras:
            extras = extras or Extras()
            extras.add(change.extras)
    if extras:
        commit.values = extras.values or None
        commit.cleared = extras.cleared
        commit.holds = extras.holds or None
        if extras.erases:
            commit.erases = True
            commit._erases_reminders = extras.erases_reminders
            commit.snapshot = None
            commit.superseded = 0
            if extras.raises_erased and stream.seq + len(events) == head.erased:
                events.append(_FILLER)
        else:
            commit.released = extras.released
    commit.unused_keys = unused
    commit.events = events
    commit.receipts = receipts or None
    commit.reminders = reminders or None
    return commit
