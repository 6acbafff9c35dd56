"""Write and read the undo log of one stream. `node.storage.formats.history` has its format."""

from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any

import msgpack

from node.journal.errors import JournalDamagedError
from node.journal.store import PAGE_EVENTS, Event, Head, Kind, Range
from node.storage.commits.client import JournalClient
from node.storage.commits.queue import Extras
from node.storage.formats import history, records
from node.storage.formats.history import RECORDS, RECORDS_END, TAG_BYTES, Entry, Record, key_at
from node.storage.maps import stored

PAGE_RECORDS = 100
SEARCHED_MAX = 1000  # records that are read only for a warning
_pack = msgpack.Packer().pack


class GapError(Exception):
    """The history does not show the state at some time."""


def kept_for(actor: type | None) -> timedelta | None:
    """Return the `history=` of any actor class."""
    return getattr(actor, "_tenure_history", None)


def now_us(client: JournalClient) -> int:
    """Return this member's time, or else the journal's if that proves it wrong.

    The offset alone is too late by as long as its request took, which can be seconds at a start.
    """
    runtime = client.runtime
    now_s = runtime.wall_clock()
    if runtime.journal_offset_s is not None:
        latest_s = runtime.clock() + runtime.journal_offset_s
        earliest_s = latest_s - client.clock_error_s
        now_s = now_s if earliest_s <= now_s <= latest_s else earliest_s
    return int(now_s * 1e6)


def time_text(at_us: int) -> str:
    """Return a time in the form that `--at` takes, without rounding."""
    time = datetime.fromtimestamp(0, UTC) + timedelta(microseconds=at_us)
    return time.isoformat(timespec="microseconds").replace("+00:00", "Z")


def _summary_of(head: Head) -> Range:
    return Range(head, stored.SUMMARY, stored.END, 1)


def _map_writer(summary: Any) -> int:
    is_stored = isinstance(summary, list) and summary
    return int(records.unpack(summary[0][1])[0]) if is_stored else history.NO_MAP


@dataclass(slots=True, eq=False, repr=False)
class Recorder:
    """Adds records to the commits of one claim. Each of those must then be submitted."""

    _client: JournalClient
    _seq: int
    _has_state: bool
    _map_writer: int = history.NO_MAP
    _last_us: int = 0  # times ascend within a stream, even if the clocks of its writers disagree
    _recorded_seq: int | None = None  # that the newest record has left
    _tags: set[bytes] = field(default_factory=set)  # whose kinds are stored

    @classmethod
    async def open(cls, client: JournalClient, head: Head) -> Recorder:
        """Continue the history of a claimed stream. A damaged record must not stop its actor."""
        if client.runtime.journal_offset_s is None:  # a wrong time would date later records too
            await client.read_clock()
        recorder = cls(client, head.seq, head.seq > head.erased)
        if recorder._has_state:
            bounds = (RECORDS, RECORDS_END, 1), (history.KINDS, history.KINDS_END, PAGE_EVENTS)
            ranges = [_summary_of(head), *(Range(head, *each) for each in bounds)]
            summary, newest, kinds = await client.values.submit_all(ranges)
            recorder._map_writer = _map_writer(summary)
            if isinstance(newest, list) and newest:
                recorder._last_us = history.time_of(newest[0][0])
                recorder._recorded_seq = Record.decode(newest[0][1]).next_seq
            if isinstance(kinds, list):
                recorder._tags = {key[-TAG_BYTES:] for key, _ in kinds}
        return recorder

    def add(
        self,
        extras: Extras,
        events: int,
        origin: tuple[str, str, str],
        call: Event | None,
        state: Event | None,
        entries: Sequence[Entry] = (),
        more_entries: int = 0,
    ) -> int:
        """Record a commit, and return the size. `origin` is a `Record`'s cause, detail and name."""
        values, before = extras.values, (self._seq, self._map_writer)
        if summary := values.get(stored.SUMMARY):
            self._map_writer = records.unpack(summary)[0]
        self._seq += events
        parts = self._tagged(values, call), self._tagged(values, state if self._has_state else None)
        data = _pack((*before, self._seq, self._map_writer, *origin, *parts, entries, more_entries))
        self._has_state = True
        self._store(values, data)
        return len(data)

    def close_gap(self, extras: Extras) -> None:
        """Add a mark, unless the newest record leads to the current state."""
        if self._has_state and self._recorded_seq != self._seq:
            self._store(extras.values, history.mark((self._seq, self._map_writer)))

    def _store(self, values: dict[bytes, bytes | None], record: bytes) -> None:
        self._last_us = max(now_us(self._client), self._last_us + 1)
        self._recorded_seq = self._seq
        values[key_at(self._last_us)] = record

    def _tagged(self, values: dict[bytes, bytes | None], event: Event | None) -> bytes | None:
        if event is None:
            return None
        tag, kind = history.described(event[0])
        if tag not in self._tags:
            self._tags.add(tag)
            values[history.KINDS + tag] = kind
        return tag + event[1]


@dataclass(slots=True, eq=False, repr=False)
class History:
    """Reads without a claim, after `head`. Raises `JournalDamagedError` and `MessageError`."""

    _read: stored.ReadValues
    _head: Head
    _values: dict[bytes, bytes | None] = field(default_factory=dict)

    async def _rows(self, start: bytes, end: bytes, limit: int) -> stored.Rows:
        (rows,) = await self._read([Range(self._head, start, end, limit)])
        if isinstance(rows, JournalDamagedError):
            raise rows
        return rows

    async def value(self, key: bytes) -> bytes | None:
        """Return a value of the stream that never changes."""
        if key not in self._values:
            self._values[key] = (await self.values([key])).get(key)
        return self._values[key]

    async def values(self, keys: Sequence[bytes]) -> dict[bytes, bytes]:
        """Return the current values of those keys that exist."""
        found: dict[bytes, bytes] = {}
        for rows in await self._read([Range(self._head, key, key + b"\0", 1) for key in keys]):
            if isinstance(rows, JournalDamagedError):
                raise rows
            found.update(rows)
        return found

    async def position(self) -> tuple[int, int]:
        """Return the one that the newest record should have left."""
        return self._head.seq, _map_writer((await self._read([_summary_of(self._head)]))[0])

    async def records(self, start: bytes, page: int) -> AsyncIterator[tuple[int, Record]]:
        """Yield the records from a key on with their times, newest first."""
        while rows := await self._rows(start, RECORDS_END, page):
            for key, data in rows:
                yield history.time_of(key), Record.decode(data)
            start = rows[-1][0] + b"\0"

    def latest(self, page: int) -> AsyncIterator[tuple[int, Record]]:
        """Yield all `records`, except those of states that are newer than `head`."""
        found = self.records(RECORDS, page)
        return (each async for each in found if each[1].next_seq <= self._head.seq)

    async def may_have_changed_map(self, since_us: int) -> bool:
        """Return False if the latest records show that no entry has changed after a time."""
        writer, left = (await self.position())[1], SEARCHED_MAX
        if writer == history.NO_MAP:
            return False
        async for at_us, record in self.records(RECORDS, PAGE_RECORDS):
            if at_us <= since_us:
                return record.next_map_writer != writer
            left -= 1
            if record.entries or record.more_entries or not left:
                break
        return True

    async def event(self, tagged: bytes) -> Event:
        """Return the call or the state of a record."""
        if (kind := await self.value(history.KINDS + tagged[:TAG_BYTES])) is None:
            raise GapError("its history has just been deleted")
        return Kind(*records.unpack(kind)), tagged[TAG_BYTES:]

    async def state_at(self, at_us: int, current: Any) -> Any:
        """Return an event, the `current` state, or None if there was none. Raises `GapError`."""
        earlier = await self._rows(key_at(at_us), RECORDS_END, 1)
        later_us, later = await self._first_after(at_us)
        if later is not None and later.cause and later.state is None:
            return None
        until = f"until {time_text(later_us)}" if later else "so far"
        if not earlier:
            raise GapError(f"its history has nothing {until}: it began later, or has expired")
        seq = self._head.seq if later is None else later.seq
        if Record.decode(earlier[0][1]).next_seq != seq or (later and later.state is None):
            raise GapError(
                f"its history has a gap from {time_text(history.time_of(earlier[0][0]))} {until}, "
                f"in which code without history= has changed it"
            )
        return await self.event(later.state) if later and later.state else current

    async def _first_after(self, at_us: int) -> tuple[int, Record | None]:
        """Keys can only be read towards the past, so halve the time that may hold an older one."""
        first: tuple[int, Record | None] = 0, None
        rows = await self._rows(RECORDS, key_at(at_us), 1)
        while rows:
            first = history.time_of(rows[0][0]), Record.decode(rows[0][1])
            middle_us = (at_us + first[0]) // 2
            if not (rows := await self._rows(key_at(middle_us), key_at(at_us), 1)):
                at_us = middle_us
                rows = await self._rows(key_at(first[0] - 1), key_at(at_us), 1)
        return first
