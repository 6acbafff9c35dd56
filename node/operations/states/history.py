"""List the changes in an actor's history. docs/http-api.md has the document.

Values are read only through their classes, because a shape does not show which fields are hidden.
"""

import asyncio
import json
from collections.abc import Iterator
from itertools import chain
from typing import Any

from node.errors import MessageError
from node.journal.store import Event
from node.operations.inspection.preview import declared_fields, preview
from node.operations.inspection.stored import MESSAGE_BYTES
from node.operations.states.differences import differences, first_of, item_path
from node.operations.states.state_inquiries import Change, Difference, HistoryPage
from node.serialization.fields import ABSENT
from node.serialization.plain_types import kinds_within
from node.serialization.schema import schema_of
from node.serialization.shape_notes import split_note
from node.storage.formats import records
from node.storage.formats.history import RECORDS, Record, key_at
from node.storage.formats.migrating_reader import message_from
from node.storage.formats.state_forms import version_of
from node.storage.maps import stored
from node.storage.maps.declaration import map_form
from node.storage.state.history import History, time_text
from node.storage.state.stored_states import UNREADABLE, Row, StoredStates, intact

HIDDEN = "<hidden>"
UNKNOWN = "<unknown>"
NOT_READABLE = "<this code cannot read it>"


class Listing:
    """Raises what `History` raises."""

    def __init__(self, states: StoredStates, history: History, bytes_max: int) -> None:
        self._states = states
        self._history = history
        self._bytes_max = bytes_max
        self._hidden = _hidden_names(states)

    async def page(self, current: Row, before_us: int | None, limit: int) -> HistoryPage:
        """A change's result is what the next one has replaced, so a page starts at the `next` of
        the previous one."""
        history = self._history
        room = self._bytes_max
        changes: list[Change] = []
        position = await history.position()
        state = self._state(current)
        start = RECORDS if before_us is None else key_at(before_us)
        at_us = None
        async for at_us, record in history.records(start, page=limit + 2):
            if at_us == before_us:
                position = record.before
                state = await self._replaced(record)
            if at_us == before_us or record.next_seq > position[0]:
                continue  # it was listed, or committed after `current` was read
            if not record.leads_to(position):
                changes.append({"at": time_text(at_us), "gap": True})
                state = state if record.next_seq == position[0] else UNKNOWN
            position = record.before
            if record.cause:
                old = await self._replaced(record)
                change = await self._change(record, old, state)
                changes.append({"at": time_text(at_us), **change})
                state = old
                room -= len(json.dumps(changes[-1]))
                if len(changes) >= limit or room < 0:
                    return {"changes": changes, "next": time_text(at_us), "since": None}
                await asyncio.sleep(0)
        return {"changes": changes, "next": None, "since": time_text(at_us) if at_us else None}

    async def _change(self, record: Record, old: object, new: object) -> Change:
        change: Change = {"seq": record.next_seq, "cause": record.cause, "detail": record.detail}
        change["call"] = record.name
        if record.call is not None:
            call = await self._history.event(record.call)
            change |= {"call": call[0].name, "arguments": _arguments(call, self._hidden)}
        found = chain(differences(old, new, "state"), await self._entries(record))
        return change | {"diff": first_of(found), "more_entries": record.more_entries}

    async def _replaced(self, record: Record) -> object:
        return (
            ABSENT if record.state is None else self._state(await self._history.event(record.state))
        )

    def _state(self, row: Row) -> object:
        """Each in its own version, so that a migration shows what it has done."""
        form = self._states.form
        try:
            return form.at(version_of(intact(row)[0])).load(intact(row))
        except UNREADABLE:
            return NOT_READABLE

    async def _entries(self, record: Record) -> Iterator[Difference]:
        tags = {each[: stored.TAG_BYTES] for _, *pair in record.entries for each in pair if each}
        formats = {tag: await self._history.value(stored.FORMATS + tag) for tag in sorted(tags)}
        return chain.from_iterable(self._entry(formats, *entry) for entry in record.entries)

    def _entry(
        self, formats: dict[bytes, Any], key: bytes, old: bytes | None, new: bytes | None
    ) -> Iterator[Difference]:
        form = map_form(self._states.actor)
        values = []
        path = "map"
        for record in (old, new):
            value = ABSENT if record is None else NOT_READABLE
            if record and form and (data := formats[record[: stored.TAG_BYTES]]):
                its_format = stored.Format.decode(data)
                path = item_path(form.name, its_format.key_of(key))
                try:
                    value = form.reader(its_format, migrates=False)(record)
                except MessageError:
                    value = NOT_READABLE
            values.append(value)
        return differences(values[0], values[1], path)


def _hidden_names(states: StoredStates) -> set[str]:
    entries = map_form(states.actor)
    roots = [states.form.field_kind, *([entries.values.field_kind] if entries else ())]
    classes = (each.record for each in kinds_within(roots, schema_of) if each.record)
    fields = (field for cls in classes for field in (declared_fields(cls) or {}).items())
    return {name for name, is_shown in fields if not is_shown}


def _arguments(call: Event, hidden: set[str]) -> object:
    """An argument cannot declare `repr=False`, so it follows the stored fields of its name."""
    kind, data = call
    try:
        message = message_from(
            kind.name, records.unpack(data), split_note(kind.shape)[0], lenient=True
        )
    except MessageError:
        return NOT_READABLE
    shown = preview(message, MESSAGE_BYTES)
    if isinstance(shown, dict):
        shown |= dict.fromkeys(hidden & shown.keys(), HIDDEN)
    return shown
