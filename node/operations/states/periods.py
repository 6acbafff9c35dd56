"""Find the commits that some methods made in a period, and that no repair has covered yet.

An entity stores the periods that its repairs have covered in the commit of each repair. So no
commit is repaired twice, whatever bounds, methods or function a later run has.
"""

from dataclasses import dataclass, field
from typing import NamedTuple

import msgpack

from node.errors import MessageError
from node.journal.store import Event
from node.storage.commits.transaction import COMMIT_BYTES_MAX
from node.storage.formats import records
from node.storage.formats.history import Entry, Record, key_at
from node.storage.state.history import PAGE_RECORDS, GapError, History, time_text

# This limits the states and entries that are kept in memory for one entity.
BYTES_MAX = 4 * COMMIT_BYTES_MAX
# A series counts as this many bytes, besides its states.
SERIES_BYTES = 16


class ConflictError(MessageError):
    """A commit cannot be taken back without the operator's decision."""


class Period(NamedTuple):
    """The commits of some methods with `since_us <= time <= until_us`. Its fields are stored."""

    since_us: int
    until_us: int
    # Each is a wire name, a class name, the last part of either, or "*".
    methods: list[str]

    async def matches(self, history: History, at_us: int, record: Record) -> set[str]:
        """Return those of `methods` that select a commit."""
        if record.cause in ("operator", "migration") or not self.since_us <= at_us <= self.until_us:
            return set()
        name = record.name if record.call is None else (await history.event(record.call))[0].name
        return {"*", name, name.rpartition(".")[2]}.intersection(self.methods)


@dataclass(slots=True, eq=False, repr=False)
class Series:
    """Adjacent bad commits, with the time of one of them, and the states around all."""

    at_us: int
    after: Event
    # This is None if the commits have created the entity.
    before: Event | None = None
    # The entries of the map that the commits have changed, latest first.
    entries: list[Entry] = field(default_factory=list)
    more_entries: int = 0
    # The sequence number of the state `before`.
    seq: int = 0
    # A series has a call only if it was found `by_call`, and so is a single commit.
    call: Event | None = None


@dataclass(slots=True, eq=False, repr=False)
class BadCommits:
    """Those of one entity. The methods raise what `History` raises."""

    period: Period
    # Earlier runs of the same repair have covered these periods.
    done: list[Period]
    # The commits that are still to be repaired, latest first.
    series: list[Series] = field(default_factory=list)
    # These methods have a commit in the period, even if it is already repaired.
    met: set[str] = field(default_factory=set)

    @classmethod
    async def open(cls, history: History, period: Period, key: bytes) -> BadCommits:
        """Read what the repair with this key has covered.

        The period is cut at the latest commit, so that no future one counts as repaired.
        """
        data = await history.value(key)
        async for at_us, _ in history.latest(page=1):
            period = period._replace(until_us=min(period.until_us, at_us))
            break
        return cls(period, [Period(*each) for each in records.unpack(data)] if data else [])

    def covered(self) -> bytes:
        """Return the value that the repair's commit stores under its key."""
        return bytes(msgpack.packb([*self.done, self.period]))

    async def is_done(self, history: History, at_us: int, record: Record) -> bool:
        """Return whether an earlier run has repaired a commit."""
        return any([await each.matches(history, at_us, record) for each in self.done])

    async def find(self, history: History, current: Event, *, by_call: bool = False) -> None:
        """Fill `series` and `met`. Raises `GapError` and `ConflictError`.

        With `by_call`, adjacent commits are not merged.
        """
        period = self.period
        room = BYTES_MAX
        series: Series | None = None
        later: Record | None = None
        if (state := await history.state_at(period.until_us, current)) is None:
            return
        async for at_us, record in history.records(key_at(period.until_us), PAGE_RECORDS):
            if later and not record.leads_to(later.before):
                break
            if at_us < period.since_us:
                return
            later = record
            if not record.cause:
                continue
            before = None if record.state is None else await history.event(record.state)
            methods = await period.matches(history, at_us, record)
            self.met |= methods
            if methods and not await self.is_done(history, at_us, record):
                if series is None or by_call:
                    series = Series(at_us, state)
                    self.series.append(series)
                    room -= SERIES_BYTES + 2 * len(state[1])
                if by_call:
                    series.call = await _call_of(history, at_us, record)
                    room -= len(series.call[1])
                series.before = before
                series.seq = record.seq
                series.entries += record.entries
                series.more_entries += record.more_entries
                room -= sum(len(part or b"") for entry in record.entries for part in entry)
            else:
                series = None
            if room < 0:
                raise ConflictError("it has too many changes; repair shorter periods, latest first")
            if before is None:
                return
            state = before
        raise GapError(f"its history has a gap after {time_text(period.since_us)}, or began later")


async def _call_of(history: History, at_us: int, record: Record) -> Event:
    if record.call is None:
        raise ConflictError(
            f"the arguments of {record.name} at {time_text(at_us)} were not kept; leave out that "
            f"method or that time, or first repair that commit without `call`"
        )
    return await history.event(record.call)


async def other_correction(history: History, seqs: range, own_name: str) -> str:
    """Describe a change of the states `seqs` that may have corrected them; empty if there is none.

    Only the repair `own_name` is known to have covered other commits.
    """
    seq = seqs.stop
    async for at_us, record in history.latest(PAGE_RECORDS):
        if seq <= seqs.start or record.next_seq != seq:
            break
        if record.cause == "operator" and record.seq != seq and record.name != own_name:
            return f"`{record.name}` at {time_text(at_us)}"
        seq = record.seq
    return "a change in a gap of its history" if seq > seqs.start else ""
