"""A journal in memory, with injectable faults, for tests and the simulator.

It uses no threads and is deterministic if it is given a clock and an identity. It stores the same
checksummed rows as the other journals, so injected damage is detected by the same code.
"""

from __future__ import annotations

import asyncio
import bisect
import contextlib
import secrets
import time
from collections.abc import AsyncIterator, Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from node.journal import rows
from node.journal.errors import (
    JournalDamagedError,
    JournalFullError,
    JournalReplacedError,
    JournalUnavailableError,
    read_only_error,
    unavailable_error,
)
from node.journal.store import (
    PAGE_EVENTS,
    RECEIPT_TTL_S,
    Commit,
    Due,
    Head,
    Journal,
    Kind,
    Loaded,
    Name,
    Outcome,
    Page,
    Receipt,
    Span,
)


@dataclass(slots=True)
class Faults:
    """The faults of one connection to a `MemoryJournal`. Change them at any time."""

    unavailable: bool = False
    """Calls fail without effect. A call that is waiting for its reply loses that reply."""
    lost_requests: int = 0
    """This many further calls fail without effect."""
    lost_replies: int = 0
    """This many further calls take effect and then fail."""
    only: str | None = None
    """Lose only the requests and replies of this method, such as "append"."""
    delay_s: float = 0.0
    """The time before a call takes effect."""
    reply_delay_s: float = 0.0
    """The time between the effect of a call and its reply."""
    full: bool = False
    """Claims, erases and appends that would write raise `JournalFullError`."""
    busy: set[Name] = field(default_factory=set)
    """Streams that appear to be locked by another transaction."""
    no_fencing: bool = False
    """A deliberate bug for testing checkers: stale commits are added to the end of their stream,
    and epoch checks always pass."""


@dataclass(slots=True)
class _Stream:
    """The last column of every row is its data."""

    head: Head
    erased_by: int = 0
    events: list[list[Any]] = field(default_factory=list)
    snapshot: list[Any] | None = None
    receipts: dict[bytes, list[Any]] = field(default_factory=dict)
    reminders: dict[bytes, list[Any]] = field(default_factory=dict)


@dataclass(slots=True)
class _Data:
    """The state that all connections share."""

    identity: str
    is_replaced: bool = False
    position: int = 0
    by_name: dict[Name, _Stream] = field(default_factory=dict)
    by_id: dict[int, _Stream] = field(default_factory=dict)
    with_reminders: dict[int, _Stream] = field(default_factory=dict)
    kinds: dict[int, Kind] = field(default_factory=dict)
    logs: dict[tuple[str, str], list[tuple[int, _Stream, list[Any]]]] = field(default_factory=dict)
    """(position, stream, event row) by cluster and type."""


class MemoryJournal(Journal):
    """A connection to a journal in this process. `clock` is the store's clock, in seconds.

    `connect` opens further connections to the same data, each with its own `faults`. Every call
    yields to the event loop at least once, as a real store does. `calls` counts them.
    """

    def __init__(
        self,
        clock: Callable[[], float] = time.time,
        *,
        identity: str | None = None,
        read_only: bool = False,
    ) -> None:
        self.faults = Faults()
        self.calls = 0
        self._clock = clock
        self._read_only = read_only
        self._data = _Data(identity or secrets.token_hex(16))
        self._closed = False

    def connect(self, *, read_only: bool = False) -> MemoryJournal:
        """Open another connection to this journal, without faults. This one may be closed."""
        other = MemoryJournal(self._clock, identity=self._data.identity, read_only=read_only)
        other._data = self._data
        return other

    def damage_event(self, name: Name, seq: int) -> None:
        """Corrupt a stored event. Like the other `damage_` methods, raises LookupError if the row
        does not exist."""
        _corrupt({row[0]: row for row in self._data.by_name[name].events}[seq])

    def damage_snapshot(self, name: Name) -> None:
        """Corrupt a stream's snapshot."""
        _corrupt(self._data.by_name[name].snapshot or [])

    def damage_receipt(self, name: Name, key: bytes) -> None:
        """Corrupt a stored receipt."""
        _corrupt(self._data.by_name[name].receipts[key])

    def damage_reminder(self, name: Name, key: bytes) -> None:
        """Corrupt a stored reminder."""
        _corrupt(self._data.by_name[name].reminders[key])

    def delete(self) -> None:
        """Make every connection raise `JournalReplacedError` from now on."""
        self._data.is_replaced = True

    @property
    def location(self) -> str:
        """See `Journal`."""
        return "memory:"

    async def identity(self) -> str:
        """See `Journal`."""
        async with self._call("identity"):
            return self._data.identity

    async def claim(self, names: Sequence[Name]) -> list[Head | None]:
        """See `Journal`."""
        for name in names:
            rows.check_name(name)
        async with self._call("claim", writes=True):
            heads = {name: self._claim(name) for name in names if name not in self.faults.busy}
            return rows.claimed(names, heads)

    async def load(self, spans: Sequence[Span]) -> list[Loaded | JournalDamagedError | None]:
        """See `Journal`."""
        rows.check_spans(spans)
        async with self._call("load"):
            return [self._load(span) for span in spans]

    async def append(self, commits: Sequence[Commit]) -> list[Outcome]:
        """See `Journal`."""
        rows.Batch(commits)  # validates the whole batch before any of it is stored
        async with self._call("append", writes=any(c.version is not None for c in commits)):
            return [self._append(commit) for commit in commits]

    async def receipts(
        self, keys: Sequence[tuple[Head, bytes]]
    ) -> list[Receipt | JournalDamagedError | None]:
        """See `Journal`."""
        rows.check_keys(keys)
        async with self._call("receipts"):
            found = [self._stream(head).receipts.get(key) for head, key in keys]
            return [
                rows.receipt(head, key, row and row[1:])
                for (head, key), row in zip(keys, found, strict=True)
            ]

    async def expire_receipts(self, age_s: float = RECEIPT_TTL_S, limit: int = 10_000) -> int:
        """See `Journal`."""
        age_us = rows.microseconds("age", age_s)
        rows.check_number("limit", limit, 1)
        async with self._call("expire_receipts", writes=True):
            before = self._now_us() - age_us
            expired = [
                (stream, key)
                for stream in self._data.by_id.values()
                for key, row in stream.receipts.items()
                if row[0] <= before
            ][:limit]
            for stream, key in expired:
                del stream.receipts[key]
            return len(expired)

    async def due(
        self,
        cluster: str,
        type_name: str,
        shards: Sequence[int] | None = None,
        *,
        shard_count: int | None = None,
        after: Due | None = None,
        limit: int = 1000,
    ) -> list[Due]:
        """See `Journal`."""
        rows.check_query(cluster, type_name, limit)
        rows.check_shards(shards, shard_count)
        async with self._call("due"):
            now = self._now_us()
            found = {
                Due(at_us, stream.head.id, stream.head.name)
                for stream in self._data.with_reminders.values()
                if stream.head.name[:2] == (cluster, type_name)
                for at_us, shard, *_ in stream.reminders.values()
                if at_us <= now
                and (shards is None or (shard % shard_count if shard_count else shard) in shards)
            }
            return sorted(due for due in found if after is None or due > after)[:limit]

    async def read(
        self, cluster: str, type_name: str, after: int = 0, limit: int = PAGE_EVENTS
    ) -> Page:
        """See `Journal`."""
        rows.check_query(cluster, type_name, limit)
        rows.check_number("position", after, 0)
        async with self._call("read"):
            log = self._data.logs.get((cluster, type_name), [])
            first = bisect.bisect_right(log, after, key=lambda entry: entry[0])
            found = rows.within_page(
                (position, stream.head.name.entity_id, stream.head.id, *row)
                for position, stream, row in log[first : first + limit]
            )
            return rows.page(cluster, type_name, after, found, self._data.kinds)

    async def erase(self, head: Head) -> Outcome:
        """See `Journal`."""
        async with self._call("erase", writes=True):
            stream = self._data.by_id.get(head.id)
            if stream is None or head.epoch not in (stream.head.epoch, stream.erased_by):
                return Outcome.FENCED
            if stream.head.name in self.faults.busy:
                return Outcome.BUSY
            if stream.erased_by != head.epoch:
                stream.head = self._claim(stream.head.name)._replace(erased=stream.head.seq)
                stream.erased_by, stream.snapshot = head.epoch, None
                stream.events, stream.receipts, stream.reminders = [], {}, {}
                log = self._data.logs.get(stream.head.name[:2], [])
                log[:] = [entry for entry in log if entry[1] is not stream]
            return Outcome.DONE

    async def head(self, name: Name) -> Head | None:
        """See `Journal`."""
        rows.check_name(name)
        async with self._call("head"):
            stream = self._data.by_name.get(name)
            return None if stream is None else stream.head

    async def streams(
        self,
        cluster: str | None = None,
        type_name: str | None = None,
        *,
        after: Name | None = None,
        limit: int = 1000,
    ) -> list[Head]:
        """See `Journal`."""
        rows.check_query(cluster, type_name, limit, after)
        async with self._call("streams"):
            return sorted(
                stream.head
                for name, stream in self._data.by_name.items()
                if cluster in (None, name.cluster)
                and type_name in (None, name.type_name)
                and (after is None or name > after)
            )[:limit]

    async def close(self) -> None:
        """See `Journal`."""
        self._closed = True

    @contextlib.asynccontextmanager
    async def _call(self, method: str, *, writes: bool = False) -> AsyncIterator[None]:
        """Apply the faults around the body, which runs without yielding."""
        if writes and self._read_only:
            raise read_only_error(self.location)
        self.calls += 1
        await asyncio.sleep(self.faults.delay_s)
        faults = self.faults
        can_lose = faults.only in (None, method)
        self._check_reachable()
        if can_lose and faults.lost_requests > 0:
            faults.lost_requests -= 1
            raise _unavailable("the request was lost (injected fault)")
        if self._data.is_replaced:
            raise JournalReplacedError("the journal memory: was deleted (injected fault)")
        if writes and faults.full:
            raise JournalFullError("the journal memory: has no space left (injected fault)")
        yield
        is_lost = can_lose and faults.lost_replies > 0
        faults.lost_replies -= is_lost
        if faults.reply_delay_s:
            await asyncio.sleep(faults.reply_delay_s)
            self._check_reachable()
        if is_lost:
            raise _unavailable("the reply was lost (injected fault)")

    def _check_reachable(self) -> None:
        if self._closed:
            raise _unavailable("it was closed by this process")
        if self.faults.unavailable:
            raise _unavailable("it cannot be reached (injected fault)")

    def _now_us(self) -> int:
        return round(self._clock() * 1e6)

    def _stream(self, head: Head) -> _Stream:
        return self._data.by_id.get(head.id) or _Stream(head)

    def _claim(self, name: Name) -> Head:
        data = self._data
        stream = data.by_name.get(name)
        if stream is None:
            stream = _Stream(Head(name, len(data.by_id) + 1, 0, 0, 0))
            data.by_name[name] = data.by_id[stream.head.id] = stream
        stream.head = stream.head._replace(epoch=max(stream.head.epoch + 1, self._now_us()))
        return stream.head

    def _load(self, span: Span) -> Loaded | JournalDamagedError | None:
        head, stream, now = span.head, self._stream(span.head), self._now_us()
        if stream.head.erased != head.erased:
            return None
        start = rows.start_of(span, stream.snapshot)
        last = min(start.seq + span.limit, head.seq)
        events = rows.within_page(stream.events[start.seq - head.erased : last - head.erased])
        stored = sorted(stream.reminders.items()) if span.reminders else []
        reminders = [(key, row[0] - now, *row[1:]) for key, row in stored]
        return rows.loaded(head, start, events, reminders, self._data.kinds)

    def _append(self, commit: Commit) -> Outcome:
        stream = self._data.by_id.get(commit.stream)
        if stream is None:
            return Outcome.FENCED
        head = stream.head
        is_current = head.epoch == commit.epoch
        if not is_current and not self.faults.no_fencing:
            return Outcome.FENCED
        if commit.version is None:
            return Outcome.DONE
        if head.name in self.faults.busy:
            return Outcome.BUSY
        at = (head.version, head.seq)
        if is_current and at == (commit.version + 1, commit.seq + len(commit.events)):
            return Outcome.DONE
        if at != (commit.version, commit.seq):
            if not self.faults.no_fencing:
                return Outcome.FENCED
            commit = Commit(
                head.id, head.epoch, *at, commit.events, commit.receipts, commit.reminders
            )
        self._store(stream, rows.Batch([commit]))
        return Outcome.DONE

    def _store(self, stream: _Stream, batch: rows.Batch) -> None:
        data, head, now = self._data, stream.head, self._now_us()
        stream.head = head._replace(version=head.version + 1, seq=head.seq + len(batch.events))
        data.kinds.update(batch.kinds)
        for _, *event in batch.events:
            data.position += 1
            stream.events.append(event)
            data.logs.setdefault(head.name[:2], []).append((data.position, stream, event))
        for _, key, *receipt in batch.receipts:
            stream.receipts[key] = [now, *receipt]
        for _, key in batch.cancelled:
            stream.reminders.pop(key, None)
        for _, key, delay_us, *reminder in batch.reminders:
            stream.reminders[key] = [now + delay_us, *reminder]
        for _, *snapshot in batch.snapshots:
            stream.snapshot = snapshot
        if stream.reminders:
            data.with_reminders[head.id] = stream
        else:
            data.with_reminders.pop(head.id, None)


def _unavailable(reason: str) -> JournalUnavailableError:
    return unavailable_error("memory:", reason)


def _corrupt(row: list[Any]) -> None:
    row[-1] += b"?"
