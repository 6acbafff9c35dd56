"""Describe a stream from the journal alone. It is never claimed, and only its end is read."""

from typing import Any

from gossip.frozen import frozen
from node.errors import MessageError
from node.journal.errors import JournalDamagedError, JournalTrimmedError
from node.journal.store import Event, Head, Journal, Kind, Loaded, Span
from node.operations.inspection.actor_inquiries import EventRow, StreamReply
from node.operations.inspection.preview import preview
from node.serialization.json_form import json_form
from node.serialization.shapes import Shape
from node.storage.formats import records
from node.storage.formats.state_forms import CHANGED, DURABLE_CLASSES, known_form
from node.storage.state.stored_states import StoredStates

MESSAGE_BYTES = 1_000
# A larger event is not decoded, because that would take too long.
JOURNAL_TIMEOUT_S = 4.0  # for the reads of one inquiry
DECODED_BYTES_MAX = 64 << 10


class StaleHeadError(Exception):
    """The stream has changed so that its head must be looked up again."""


def is_stored(head: Head) -> bool:
    """Return whether a stream has content. A claim alone creates an empty one."""
    return head.seq > head.erased or (head.version > 0 and not head.erased)


@frozen
class StreamView:
    """The application's data is shown only if `is_private`. `actor` is the class, if known."""

    journal: Journal
    head: Head
    actor: type | None
    is_private: bool

    async def describe(self, events_max: int, state_bytes_max: int) -> StreamReply:
        """Return the last `events`, or a `DurableActor`'s `state`, or a `problem`.

        Raises `StaleHeadError`, and what the journal raises.
        """
        head = self.head
        try:
            page = await self._load(max(head.erased, head.seq - events_max))
        except JournalDamagedError as error:
            return {"problem": str(error)}
        if page.events and page.events[-1][0].name == CHANGED:
            if not self.is_private:
                return {}
            state = preview(self._decoded(*page.events[-1]), state_bytes_max)
            return {"state": state, **await self._migration_problem(page.events[-1])}
        first = page.seq - len(page.events) + 1
        rows = [self._event(seq, *event) for seq, event in enumerate(page.events, first)]
        return {"events": {"count": head.seq - head.erased, "rows": rows}}

    async def _migration_problem(self, event: Event) -> StreamReply:
        actor = self.actor
        if actor is None or actor not in DURABLE_CLASSES or (form := known_form(actor)) is None:
            return {}
        states = StoredStates(self.journal, actor, form)
        problem = await states.migration_problem(self.head, event, reads_entries=False)
        return {"problem": problem} if problem else {}

    async def _load(self, after: int) -> Loaded:
        (page,) = await self.journal.load([Span(self.head, after, reminders=False)])
        if isinstance(page, JournalTrimmedError) and page.seq is not None:
            (page,) = await self.journal.load([Span(self.head, page.seq, reminders=False)])
        if not isinstance(page, Loaded):
            raise page or StaleHeadError
        return page

    def _event(self, seq: int, kind: Kind, data: bytes) -> EventRow:
        row: EventRow = {"seq": seq, "message": kind.name}
        if self.is_private:
            is_large = len(data) > DECODED_BYTES_MAX
            fields = f"<{len(data)} bytes>" if is_large else self._decoded(kind, data)
            row["data"] = preview(fields, MESSAGE_BYTES)
        return row

    def _decoded(self, kind: Kind, data: bytes) -> object:
        """Prefer the class, which knows the hidden fields. The shape also fits a removed class."""
        try:
            packed = records.unpack(data)
            try:
                event: Any = records.reader_of(kind, self.actor)[1](packed)
            except MessageError:
                fields: Any = json_form(Shape(kind.shape), packed)
                return fields["state"] if kind.name == CHANGED else fields
        except MessageError as error:
            return f"<unreadable: {error}>"
        return event.state if kind.name == CHANGED else event
