"""The events, states and retained snapshots of a type, as `event_samples` checks them."""

import itertools
from collections.abc import AsyncIterator, Collection, Iterable, Iterator, Sequence

from node.errors import MessageError
from node.journal.errors import JournalDamagedError
from node.journal.store import Commit, Event, Head, Journal, Kind, Loaded, Name, Span
from node.serialization.json_form import json_form
from node.serialization.messages import message_class
from node.serialization.shape_coverage import reads_all
from node.serialization.shapes import Shape, strict_shape
from node.serialization.value_schemas import ValueSchema
from node.storage.formats import records
from node.storage.formats.filled_defaults import Reading
from node.storage.formats.state_forms import (
    CHANGED,
    DURABLE_CLASSES,
    form_of,
    known_form,
    version_of,
)
from node.storage.state import retention
from node.storage.state.recovery import reader_for

SNAPSHOTS_PER_PAGE = 32
PAGES_BEFORE_TAILS = 500
"""A history is read from its start, but what a rollback cannot read is at its end, which a bounded
search may not reach. So after this many pages, the last events of each stream come first."""
TAILS_PER_PAGE = 128
TAIL_EVENTS = 8


class StoredEvents:
    """Implements `Source`. A number is a sequence number, or 0 for a retained snapshot."""

    key_prefix = ""
    options = ""

    def __init__(self, journal: Journal, actor: type) -> None:
        self._journal = journal
        self._actor = actor

    def classes(self, names: Iterable[str]) -> list[type | ValueSchema]:
        """Return each version of a stored state, and the classes of these events."""
        names = list(names)
        form = known_form(self._actor) if self._actor in DURABLE_CLASSES else None
        if retention.SNAPSHOT in names:
            form = known_form(self._actor) or form_of(self._actor)
        states = [each.holder for each in form.versions()] if form else []
        return [*states, *filter(None, map(message_class, names))]

    def written(self, commit: Commit) -> Iterator[tuple[int, Kind]]:
        """Yield the events and the retained snapshot of a commit."""
        for seq, (kind, _) in enumerate(commit.events, commit.seq + 1):
            yield seq, kind
        if commit.snapshot is not None and commit.snapshot.shape == retention.RETAINED:
            yield 0, retention.as_event(commit.snapshot)[0]

    async def load(self, head: Head, number: int) -> list[tuple[int, Event]]:
        """Return that event or, for a `DurableActor`, the one that has replaced it."""
        if not number:
            return [(0, event) for _, _, event in await self._snapshots([head])]
        if not head.erased < number <= head.seq:
            return []
        seq = head.seq if self._actor in DURABLE_CLASSES else number
        (page,) = await self._journal.load([Span(head, seq - 1, reminders=False, limit=1)])
        return [(seq, page.events[0])] if isinstance(page, Loaded) else []

    async def pages(
        self, cluster: str, type_name: str, kinds: Collection[Kind]
    ) -> AsyncIterator[list[tuple[bytes, int, Event]]]:
        """Yield the snapshots if one of `kinds` is theirs, and the events unless all are."""
        after, wanted = None, [kind.name == retention.SNAPSHOT for kind in kinds]
        while any(wanted) and (
            heads := await self._journal.streams(
                cluster, type_name, after=after, limit=SNAPSHOTS_PER_PAGE
            )
        ):
            after = heads[-1].name
            yield await self._snapshots(heads)
        if wanted and all(wanted):
            return
        position = 0
        for count in itertools.count():
            if count == PAGES_BEFORE_TAILS and self._actor not in DURABLE_CLASSES:
                async for page in self._tails(cluster, type_name):
                    yield page
            try:
                entries, position = await self._journal.read_remaining(cluster, type_name, position)
            except JournalDamagedError as error:
                if error.position is None:
                    return
                position = error.position
                yield []
                continue
            if not entries:
                return
            yield [(entity_id, seq, (kind, data)) for _, entity_id, seq, kind, data in entries]

    async def pages_of(
        self, heads: Sequence[Head]
    ) -> AsyncIterator[list[tuple[bytes, int, Event]]]:
        """Yield each stream's state, or its retained snapshot and the events after that."""
        heads = [head for head in heads if head.seq > head.erased]
        if self._actor in DURABLE_CLASSES:
            spans = [Span(head, head.seq - 1, reminders=False) for head in heads]
        else:
            spans = [Span(head, 0, retention.RETAINED, reminders=False) for head in heads]
        while spans:
            pages = zip(spans, await self._journal.load(spans), strict=True)
            loaded = [(span.head, page) for span, page in pages if isinstance(page, Loaded)]
            yield [each for head, page in loaded for each in _values_in(head, page)]
            spans = [Span(h, page.seq, reminders=False) for h, page in loaded if page.seq < h.seq]

    async def _tails(
        self, cluster: str, type_name: str
    ) -> AsyncIterator[list[tuple[bytes, int, Event]]]:
        after = None
        while heads := await self._journal.streams(
            cluster, type_name, after=after, limit=TAILS_PER_PAGE
        ):
            after = heads[-1].name
            spans = [
                Span(head, max(head.erased, head.seq - TAIL_EVENTS), reminders=False)
                for head in heads
            ]
            yield [
                (span.head.name.entity_id, seq, event)
                for span, page in zip(spans, await self._journal.load(spans), strict=True)
                if isinstance(page, Loaded)
                for seq, event in enumerate(page.events, span.after + 1)
            ]

    async def _snapshots(self, heads: list[Head]) -> list[tuple[bytes, int, Event]]:
        spans = [Span(head, 0, retention.RETAINED, False, 1) for head in heads]
        return [
            (head.name.entity_id, 0, retention.as_event(page.snapshot))
            for head, page in zip(heads, await self._journal.load(spans), strict=True)
            if isinstance(page, Loaded)
            and page.snapshot is not None
            and page.snapshot.shape == retention.RETAINED
        ]

    def read(self, event: Event) -> None:
        """Decode an event as a recovery would."""
        kind, data = event
        if kind.name == CHANGED and self._actor in DURABLE_CLASSES:
            if form := known_form(self._actor):  # a migration that raises fails only its entity
                form.at(version_of(kind)).load(event)
        else:
            reader_for(self._actor, kind)(records.unpack(data))

    def check_intact(self, event: Event) -> None:
        """Decode an event by its own shape."""
        json_form(Shape(event[0].shape), records.unpack(event[1]))

    def reads_all(self, kind: Kind) -> bool:
        """Return whether this code reads any value of a kind, of which it has read one."""
        if self._is_unknown(kind):
            return True
        if kind.name in (CHANGED, retention.SNAPSHOT):
            try:
                return (known_form(self._actor) or form_of(self._actor)).reads_all(kind)
            except MessageError:
                return False
        target = message_class(kind.name)  # events are too many to search for hidden classes
        return target is not None and reads_all(strict_shape(kind.shape), target)

    def reading(self, kind: Kind) -> Reading | None:
        """Return the class of an event, or that of a state before any migration."""
        if kind.name in (CHANGED, retention.SNAPSHOT) and not self._is_unknown(kind):
            form = (known_form(self._actor) or form_of(self._actor)).at(version_of(kind))
            return Reading(f"state {form.version}", kind.shape, form.holder)
        target = message_class(kind.name)
        return Reading(f"event {kind.name}", kind.shape, target) if target else None

    def packed(self, event: Event) -> object:
        """Return the packed fields of an event."""
        return records.unpack(event[1])

    def _is_unknown(self, kind: Kind) -> bool:
        """Only an instance knows the type of a state that its class does not declare."""
        is_state = kind.name == CHANGED and self._actor in DURABLE_CLASSES
        return is_state and known_form(self._actor) is None

    def describe(self, name: Name, number: int, kind: Kind) -> str:
        """Name an event or a snapshot."""
        if not number:
            return f"a snapshot stands for the events of {name}"
        return f"event {number} of {name} is a {kind.name!r}"


def _values_in(head: Head, page: Loaded) -> Iterator[tuple[bytes, int, Event]]:
    entity_id = head.name.entity_id
    if page.snapshot is not None and page.snapshot.shape == retention.RETAINED:
        yield entity_id, 0, retention.as_event(page.snapshot)
    for seq, event in enumerate(page.events, page.seq - len(page.events) + 1):
        yield entity_id, seq, event
