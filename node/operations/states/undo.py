"""Take back an entity's bad commits: each value that they changed gets its earlier one.

A value must still be the one that they left, and no other commit may have changed it since. The
first rule also holds across a gap; the second finds a value that was changed and changed back.
"""

import asyncio
import copy
from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Any

import msgpack

from node.journal.store import Event, Head
from node.operations.inspection.preview import declared_fields
from node.operations.states.differences import are_equal, differences, first_of
from node.operations.states.periods import BadCommits, ConflictError
from node.operations.states.state_inquiries import Difference
from node.serialization.fields import ABSENT
from node.serialization.models import is_model
from node.storage.formats import records
from node.storage.formats.history import Entry
from node.storage.maps import stored
from node.storage.maps.contents import BYTES_MAX, ENTRIES_MAX
from node.storage.maps.declaration import map_form
from node.storage.maps.form import MapForm
from node.storage.maps.table import size_of
from node.storage.state.history import PAGE_RECORDS, History
from node.storage.state.rewriting import Rewrite
from node.storage.state.stored_states import StoredStates

Path = tuple[Any, ...]
"""One of the roots below, and then a map's row key, or the keys of nested `_parts`."""

_STATE = "state"
_MAP = "an entry of its map"


class Undo:
    """Every method raises `ConflictError`. `name` is the one in this repair's own records."""

    def __init__(self, states: StoredStates, bad: BadCommits, name: str) -> None:
        # The differences between the current state and the latest result.
        self.diff: list[Difference] = []
        self._states = states
        self._bad = bad
        self._name = name
        self._pairs: list[tuple[Any, Any]] = []
        # Each changed entry of the map, as it was before and after the bad commits.
        self._entries: dict[bytes, tuple[bytes | None, bytes | None]] = {}
        # The time since which the value at each path has been wrong.
        self._wrong_us: dict[Path, int] = {}
        # The time since which some part of the value at each path has been wrong.
        self._partly_wrong_us: dict[Path, int] = {}
        self._checked_us = bad.series[-1].at_us
        for each in bad.series:
            if each.before is None:
                raise ConflictError("one of these calls has created it")
            (before, old), (after, new) = map(states.form.upgrade, (each.before, each.after))
            if each.more_entries or not _is_same(old, new):  # a migration moves those into the map
                raise ConflictError("its history lacks some of the changed entries of its map")
            self._pairs.append((before, after))
            for key, first, last in each.entries:
                self._entries[key] = first, self._entries.get(key, (first, last))[1]
            for path in _changed_paths(before, after, each.entries):
                self._wrong_us[path] = each.at_us
                self._partly_wrong_us |= dict.fromkeys(_prefixes(path), each.at_us)

    async def state(self, history: History, row: Event) -> Event:
        """Return the repaired form of the current state. A repeat reads only the new records."""
        form = self._states.form
        current = form.load(row)
        state = current
        for before, after in self._pairs:
            state = _undone(state, before, after, (_STATE,))
        await self._check_later(history, current)
        self.diff = first_of(differences(current, state, _STATE))
        return form.kind, form.dump(state)

    async def plan(self, history: History, head: Head, row: Event) -> Rewrite:
        """Plan to store the repaired state and entries."""
        rewrite = await self._states.plan(head, row, await self.state(history, row))
        if self._entries:
            await self._add_entries(rewrite, history, head)
            self.diff.append({"path": f"{len(self._entries)} entries of its map"})
        return rewrite

    async def _check_later(self, history: History, after: object) -> None:
        bad = self._bad
        checked_us = self._checked_us
        async for at_us, record in history.latest(PAGE_RECORDS):
            if at_us <= self._checked_us:
                break
            checked_us = max(checked_us, at_us)
            if record.state is None:
                continue
            before = self._states.form.load(await history.event(record.state))
            is_bad = await bad.period.matches(history, at_us, record)
            is_repair = record.name == self._name
            if not (is_bad or is_repair or await bad.is_done(history, at_us, record)):
                for path in _changed_paths(before, after, record.entries):
                    times = [self._wrong_us.get(each, at_us) for each in _prefixes(path)]
                    if min(*times, self._partly_wrong_us.get(path, at_us)) < at_us:
                        raise _conflict(path)
            after = before
            await asyncio.sleep(0)  # a state may be large
        self._checked_us = checked_us

    async def _add_entries(self, rewrite: Rewrite, history: History, head: Head) -> None:
        form = map_form(self._states.actor)
        rows = rewrite.extras.values
        keys = [stored.SUMMARY, *self._entries]
        now = await history.values(keys) | rows  # the rewrite may have converted entries
        if form is None or (summary := now.get(stored.SUMMARY)) is None:
            raise ConflictError("these calls have changed a map that it no longer has")
        _, count, size = records.unpack(summary)[:3]
        for key, pair in self._entries.items():
            record = now.get(key)
            current, before, after = [await _entry(history, form, e) for e in (record, *pair)]
            if not _is_same(current, after):
                raise _conflict((_MAP,))
            rows[key] = None if before is ABSENT else form.record(before)
            count += (before is not ABSENT) - (current is not ABSENT)
            size += size_of(key, rows[key]) - size_of(key, record)
            rewrite.size += size_of(key, rows[key])
        if count > ENTRIES_MAX or size > BYTES_MAX:
            raise ConflictError("its map has no room for the earlier entries")
        rows[stored.SUMMARY] = msgpack.packb(stored.Summary(head.version, count, size))
        rows[stored.FORMATS + form.tag] = form.format.encode()


async def _entry(history: History, form: MapForm, record: bytes | None) -> object:
    """Return the value of a map's record in today's form."""
    if record is None:
        return ABSENT
    if record.startswith(form.tag):
        return form.reader(form.format)(record)
    if (data := await history.value(stored.FORMATS + record[: stored.TAG_BYTES])) is None:
        raise ConflictError("the earlier type of its map's entries is no longer stored")
    return form.reader(stored.Format.decode(data))(record)


def _conflict(path: Path) -> ConflictError:
    """Name a value without its keys, because those may be hidden."""
    text = ".".join(each for each in path if isinstance(each, str))
    return ConflictError(f"{text} has changed again since")


def _prefixes(path: Path) -> Iterator[Path]:
    return (path[: end + 1] for end in range(len(path)))


def _parts(value: Any) -> dict[Any, Any] | None:
    """Return a value's fields by name and its items by `(key,)`; None if it counts as one."""
    if isinstance(value, dict):
        return {(key,): item for key, item in value.items()}
    if (names := declared_fields(type(value))) is None:
        return None
    extra = _parts(value.model_extra) if is_model(type(value)) else None
    return {name: getattr(value, name) for name in names} | (extra or {})


def _is_same(old: Any, new: Any) -> bool:
    """Compare what is stored. `==` may ignore a field, compare identities, or return an array."""
    if type(old) is not type(new):
        return False
    if isinstance(old, list | tuple):
        return len(old) == len(new) and all(map(_is_same, old, new, strict=False))
    if _parts(old) is not None:
        return not any(_changed(old, new, (_STATE,)))
    if hasattr(old, "dtype"):
        return (old.dtype, old.shape, old.tobytes()) == (new.dtype, new.shape, new.tobytes())
    return are_equal(old, new)


def _changed(old: object, new: object, path: Path) -> Iterator[Path]:
    first = _parts(old)
    last = _parts(new)
    if type(old) is type(new) and first is not None and last is not None:
        for key in first | last:
            yield from _changed(first.get(key, ABSENT), last.get(key, ABSENT), (*path, key))
    elif not _is_same(old, new):
        yield path


def _changed_paths(before: object, after: object, entries: Sequence[Entry]) -> Iterator[Path]:
    return chain(_changed(before, after, (_STATE,)), ((_MAP, key) for key, _, _ in entries))


def _undone(now: Any, before: Any, after: Any, path: Path) -> Any:
    """Return `now` without the change from `before` to `after`. No argument is modified."""
    if _is_same(before, after):
        return now
    if _is_same(now, after):
        return before
    current = _parts(now)
    old = _parts(before) or {}
    new = _parts(after) or {}
    if current is None or not type(now) is type(before) is type(after):
        raise _conflict(path)
    now = copy.copy(now)
    for key in old | new:
        part = current.get(key, ABSENT)
        value = _undone(part, old.get(key, ABSENT), new.get(key, ABSENT), (*path, key))
        if value is not part:
            _put(now, key, value, before)
    return now


def _put(target: Any, key: Any, value: object, before: Any) -> None:
    """Set one of `_parts`, even of a frozen class, and without running a validator."""
    name = key if isinstance(key, str) else key[0]
    items = target
    if is_model(type(target)):
        items = target.model_extra
        target.model_fields_set.discard(name)
        target.model_fields_set.update({name} & before.model_fields_set)
    if isinstance(key, str):
        object.__setattr__(target, name, value)
    elif value is ABSENT:
        del items[name]
    else:
        items[name] = value
