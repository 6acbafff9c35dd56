"""Find out at startup whether this code can read the event classes that a type has stored.

Listing the classes would need a scan of all events. Instead, the catalog has the place of one
sample event for each version of each class, which the first member to write that version adds. A
starting member decodes the samples. So a refusal always names a stored and intact event.
"""

from __future__ import annotations

import functools
import hashlib
from collections.abc import Iterable
from typing import Any

from node.actors.supervision import describe
from node.errors import MessageError
from node.journal.errors import JournalDamagedError
from node.journal.store import Commit, Event, Kind, Loaded, Name, Span
from node.persistence import records
from node.persistence.catalog import Catalog, Record
from node.persistence.commits.client import JournalClient
from node.persistence.state import retention
from node.persistence.state.recovery import reader_for
from node.persistence.state_forms import CHANGED, DURABLE_CLASSES, known_form
from node.serialization.json_form import json_form
from node.serialization.shapes import Shape

SEARCH_PAGES_MAX = 100
"""Bounds the search for samples, which is needed if a type has none or one has disappeared."""

Place = list[Any]  # the entity id in hex, and the sequence number or 0 for a retained snapshot


class EventSamples:
    """The samples of one sharded type or one singleton, which may have the same name."""

    def __init__(
        self, client: JournalClient, catalog: Catalog, type_name: str, *, is_sharded: bool
    ) -> None:
        self._client = client
        self._catalog = catalog
        self._type_name = type_name
        self._is_sharded = is_sharded
        self._key = f"{'entities' if is_sharded else 'singleton'}/{type_name}"
        self._sampled: set[Kind] | None = None  # None before the first check
        self._found: dict[str, Place] = {}  # to add to the catalog, by digest of the kind
        self._gone: dict[str, Place] = {}  # to remove from it
        self._is_saving = False

    async def check(self, actor: type) -> str:
        """Describe a stored event that `actor` cannot read; empty if there is none."""
        places = await self._catalog.read(self._key)
        is_durable = actor in DURABLE_CLASSES  # each of its events replaces the one before
        loaded = [await self._load(place, is_latest=is_durable) for place in places.values()]
        samples = {found[1][0]: found for found in loaded if found}
        kept = {_digest(kind) for kind in samples}
        gone = {digest: place for digest, place in places.items() if digest not in kept}
        self._found |= {
            _digest(k): at for k, (at, _) in samples.items() if _digest(k) not in places
        }
        if gone or not places:
            for kind, (place, event) in (await self._search()).items():
                if kind not in samples:
                    samples[kind], self._found[_digest(kind)] = (place, event), place
            self._gone |= gone
            self._save_soon()
        self._sampled = set(samples)
        for (entity_id, seq), event in samples.values():
            if why := _why_unreadable(actor, event):
                if not seq:
                    return f"a snapshot stands for the events of {self._name(entity_id)}: {why}"
                return f"event {seq} of {self._name(entity_id)} is a {event[0].name!r}: {why}"
        return ""

    def wrote(self, entity_id: bytes, commit: Commit) -> None:
        """Note the events and the retained snapshot of a durable commit."""
        sampled = self._sampled
        if sampled is not None:
            stored: Iterable[tuple[int, Event]] = enumerate(commit.events, commit.seq + 1)
            if commit.snapshot is not None and commit.snapshot.shape == retention.RETAINED:
                stored = [*stored, (0, retention.as_event(commit.snapshot))]
            for seq, (kind, _) in stored:
                if kind not in sampled:
                    sampled.add(kind)
                    self._found[_digest(kind)] = [entity_id.hex(), seq]
                    self._save_soon()

    def _name(self, entity_id: str) -> Name:
        return Name(self._catalog.cluster, self._type_name, bytes.fromhex(entity_id))

    async def _load(self, place: Place, *, is_latest: bool) -> tuple[Place, Event] | None:
        """Return a sample or its stream's latest event, or None if that is deleted or damaged."""
        journal, (entity_id, seq) = self._catalog.journal, place
        head = await journal.head(self._name(entity_id))
        if head is not None and not seq:
            (page,) = await journal.load([Span(head, 0, retention.RETAINED, False, 1)])
            snapshot = page.snapshot if isinstance(page, Loaded) else None
            is_retained = snapshot is not None and snapshot.shape == retention.RETAINED
            return (place, retention.as_event(snapshot)) if snapshot and is_retained else None
        if head is None or not head.erased < seq <= head.seq:
            return None
        seq = head.seq if is_latest else seq
        (page,) = await journal.load([Span(head, seq - 1, reminders=False, limit=1)])
        return ([entity_id, seq], page.events[0]) if isinstance(page, Loaded) else None

    async def _search(self) -> dict[Kind, tuple[Place, Event]]:
        catalog, position = self._catalog, 0
        found: dict[Kind, tuple[Place, Event]] = {}
        for _ in range(SEARCH_PAGES_MAX):
            try:
                entries, position = await catalog.journal.read_remaining(
                    catalog.cluster, self._type_name, position
                )
            except JournalDamagedError as error:
                if error.position is None:
                    break
                position = error.position
                continue
            if not entries:
                break
            for _, entity_id, seq, kind, data in entries:
                if kind not in found and bool(entity_id) == self._is_sharded:
                    found[kind] = [entity_id.hex(), seq], (kind, data)
        return found

    def _save_soon(self) -> None:
        if not self._is_saving and (self._found or self._gone):
            self._is_saving = True
            self._client.start(self._save)

    async def _save(self) -> None:
        while self._found or self._gone:
            change = functools.partial(_merged, self._found, self._gone)
            self._found, self._gone = {}, {}
            update = functools.partial(self._catalog.update, self._key, change)
            await self._client.insist(self._key, update)
        self._is_saving = False


def _merged(found: Record, gone: Record, stored: Record) -> Record:
    return found | {digest: place for digest, place in stored.items() if gone.get(digest) != place}


def _digest(kind: Kind) -> str:
    return hashlib.sha256(kind.name.encode() + b"\0" + kind.shape).hexdigest()[:16]


def _why_unreadable(actor: type, event: Event) -> str:
    kind, data = event
    try:
        packed = records.unpack(data)
        json_form(Shape(kind.shape), packed)
    except MessageError:
        return ""  # it is damaged, so no other code can read it either
    if kind.name == CHANGED and actor in DURABLE_CLASSES and known_form(actor) is None:
        return ""  # only an instance knows the type of its state
    try:
        reader_for(actor, kind)(packed)
    except Exception as error:  # noqa: BLE001 - a class may run its own code
        return str(error) if isinstance(error, MessageError) else describe(error)
    return ""
