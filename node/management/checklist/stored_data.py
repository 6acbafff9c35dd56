"""Try actor classes on a read-only journal, with the readers that a member would use.

Streams are read one by one. Reading a type by position would store the positions.
"""

from __future__ import annotations

import asyncio
import contextlib
import random
from collections import Counter, deque
from collections.abc import AsyncIterator, Iterable, Mapping, Sequence
from typing import NamedTuple

from node.actors.spawning import is_persistent
from node.actors.supervision import describe
from node.entities.entity import PREFIX as ENTITY_PREFIX
from node.errors import MessageError
from node.feeds.host.stored_items import stored_items
from node.feeds.topics import TYPE_NAME as TOPICS
from node.journal.errors import JournalDamagedError, JournalNotFoundError
from node.journal.store import Event, Head, Journal, Loaded, Name, Range, Reminder, Span
from node.management.checklist.rules import Finding
from node.persistence.catalog import TYPE_NAME as CATALOG
from node.persistence.catalog import Catalog
from node.persistence.event_samples import Source, sampled
from node.persistence.state import retention
from node.persistence.state.maps.samples import stored_entries
from node.persistence.state.stored_events import StoredEvents
from node.persistence.state.stored_states import StoredStates
from node.persistence.state_forms import DURABLE_CLASSES, known_form
from node.persistence.survey import survey
from node.persistence.work import job_queues, jobs, payloads
from node.persistence.work.rows import describe_row
from node.projections.api import PREFIX as PROJECTION_PREFIX
from node.serialization.messages import message_class
from node.singletons.declaration import SingletonType

STREAMS_PER_READ = 32
LISTED_MAX = 3
PROBLEM_MAX = 400
_AFTER_ALL_IDS = b"\xff"  # no text starts with it

Steps = AsyncIterator[None]  # yields after each read, so that the types take turns


class StoredType(NamedTuple):
    """A singleton and a sharded type may have the same name."""

    name: str
    is_sharded: bool


async def check_stored_data(
    journal: Journal, cluster: str, classes: Mapping[StoredType, type], duration_s: float
) -> Finding:
    """Passes only if it has tried everything. Raises what the journal raises."""
    try:
        found = await survey(journal, cluster)
    except JournalNotFoundError:
        return Finding("skipped", f"there is no journal at {journal.location}")
    if misnamed := sorted(found.elsewhere.keys() & {each.name for each in classes}):
        return Finding("failed", found.why_misnamed(misnamed[0]))
    stored = await _stored_types(journal, cluster)
    if not stored:
        return Finding("skipped", f"{journal.location} has no data of the cluster {cluster!r}")
    known = {each: classes[each] for each in stored if _is_triable(classes.get(each))}
    tally = _Tally()
    trials = [_Trial(journal, cluster, *each, classes, tally) for each in known.items()]
    is_complete = await _take_turns([s for trial in trials for s in trial.parts()], duration_s)
    if not is_complete:
        for trial in trials:
            await trial.try_samples()
    if tally.problems:
        return Finding(
            "failed",
            f"tried {tally.amounts()}, and this code cannot read {tally.failed} of them: "
            f"{'; '.join(tally.problems)}. Keep the stored classes and methods, or add upgrades=",
        )
    gaps = [] if is_complete else [f"there is more than fits in --trial-s {duration_s:g}"]
    if unknown := sorted({each.name for each in stored if each not in known}):
        gaps.append(
            f"no class with a declared state is known for the stored {', '.join(unknown)}: if "
            f"that was not renamed or removed, pass --actor {unknown[0]}=MODULE:CLASS"
        )
    if tally.foreign:
        gaps.append(f"{tally.foreign} outbox messages for other actors have unknown classes")
    if gaps:
        return Finding("skipped", f"read {tally.amounts()}, but {'; '.join(gaps)}")
    return Finding("ok", f"read {tally.amounts()} in {len(trials)} stored types")


def _is_triable(actor: type | None) -> bool:
    """Only an instance knows the type of a state that its class does not declare."""
    if actor is None or not is_persistent(actor):
        return False
    return actor not in DURABLE_CLASSES or known_form(actor) is not None


async def _stored_types(journal: Journal, cluster: str) -> list[StoredType]:
    """List the application's types, without markers and the runtime's own actors."""
    found, after = [], Name(cluster, CATALOG, _AFTER_ALL_IDS)
    while heads := await journal.streams(cluster, after=after, limit=1):
        _, name, entity_id = heads[0].name
        if not ("/" in name or name in (CATALOG, TOPICS) or name.startswith(PROJECTION_PREFIX)):
            found.append(StoredType(name, bool(entity_id)))
        after = Name(cluster, name, entity_id and max(entity_id, _AFTER_ALL_IDS))
    return list(dict.fromkeys(found))


async def _take_turns(parts: Iterable[Steps], duration_s: float) -> bool:
    """Return whether all parts have ended in time."""
    loop, waiting = asyncio.get_running_loop(), deque(parts)
    until = loop.time() + duration_s
    while waiting and loop.time() < until:
        part = waiting.popleft()
        with contextlib.suppress(StopAsyncIteration):
            await anext(part)
            waiting.append(part)
    return not waiting


class _Tally:
    def __init__(self) -> None:
        self.tried = Counter[str]()
        self.failed = 0
        self.foreign = 0
        self.problems: list[str] = []

    def fail(self, what: str, why: object) -> None:
        self.failed += 1
        if len(self.problems) < LISTED_MAX:
            self.problems.append(f"{what}: {why!s:.{PROBLEM_MAX}}")

    def amounts(self) -> str:
        parts = [f"{count} {what}" for what, count in sorted(self.tried.items()) if count]
        return ", ".join(parts) or "nothing"


class _Trial:
    """One class on the streams of its type."""

    def __init__(
        self,
        journal: Journal,
        cluster: str,
        stored: StoredType,
        actor: type,
        classes: Iterable[StoredType],
        tally: _Tally,
    ) -> None:
        self._journal = journal
        self._cluster = cluster
        self._type = stored
        self._actor = actor
        self._tally = tally
        self._own_paths = tuple(
            f"{ENTITY_PREFIX if is_sharded else SingletonType._tenure_prefix}{name}/"
            for name, is_sharded in classes
        )
        self._events = StoredEvents(journal, actor)
        self._values: list[tuple[str, Source]] = [
            *(("map entries", each) for each in stored_entries(journal, actor)),
            *(("feed items", each) for each in stored_items(journal, actor)),
        ]

    def parts(self) -> list[Steps]:
        first = self._states() if self._actor in DURABLE_CLASSES else self._histories()
        return [first, self._work(), *(self._pages(*each) for each in self._values)]

    async def try_samples(self) -> None:
        """Read one value of each version of each class, as a starting member does."""
        catalog = Catalog(self._journal, self._cluster, random.Random())
        name, is_sharded = self._type
        for source in (self._events, *(source for _, source in self._values)):
            for value in await sampled(catalog, source, name, is_sharded=is_sharded):
                self._read("samples", source, *value)

    def _is_own(self, entity_id: bytes | str) -> bool:
        return bool(entity_id) == self._type.is_sharded

    def _name(self, entity_id: bytes) -> Name:
        return Name(self._cluster, self._type.name, entity_id)

    async def _heads(self) -> AsyncIterator[list[Head]]:
        after = None
        while heads := await self._journal.streams(
            self._cluster, self._type.name, after=after, limit=STREAMS_PER_READ
        ):
            after = heads[-1].name
            yield [head for head in heads if self._is_own(head.name.entity_id)]

    def _read(self, what: str, source: Source, entity_id: bytes, number: int, event: Event) -> None:
        self._tally.tried[what] += 1
        try:
            source.read(event)
        except Exception as error:  # noqa: BLE001 - a class may run its own code
            place = source.describe(self._name(entity_id), number, event[0])
            self._tally.fail(place, _text(error))

    async def _states(self) -> Steps:
        form, after = known_form(self._actor), None
        assert form is not None
        states = StoredStates(self._journal, self._actor, form)
        while True:
            page = await states.survey(self._cluster, self._type.name, after, tries=True)
            self._tally.tried["states"] += page["versions"].total()
            for entity_id, why in page["failed"].items():
                if self._is_own(entity_id):
                    self._tally.fail(str(self._name(entity_id.encode())), why)
            if (after := page["next"]) is None:
                return
            yield

    async def _pages(self, what: str, source: Source) -> Steps:
        async for page in source.pages(self._cluster, self._type.name, ()):
            for value in page:
                if self._is_own(value[0]):
                    self._read(what, source, *value)
            yield

    async def _histories(self) -> Steps:
        """Read what a recovery can need: the retained snapshot, and the events after it."""
        async for heads in self._heads():
            spans = [Span(head, 0, retention.RETAINED, reminders=False) for head in heads]
            while spans:
                pages = await self._load(spans)
                for span, page in pages:
                    self._read_history(span.head, page)
                spans = [
                    Span(span.head, page.seq, reminders=False)
                    for span, page in pages
                    if page.seq < span.head.seq
                ]
                yield

    def _read_history(self, head: Head, page: Loaded) -> None:
        entity_id = head.name.entity_id
        if page.snapshot is not None:
            try:
                self._read(
                    "snapshots", self._events, entity_id, 0, retention.as_event(page.snapshot)
                )
            except MessageError as error:
                self._tally.fail(f"the snapshot of {head.name}", error)
        for seq, event in enumerate(page.events, page.seq - len(page.events) + 1):
            self._read("events", self._events, entity_id, seq, event)

    async def _load(self, spans: Sequence[Span]) -> list[tuple[Span, Loaded]]:
        """Leave out damaged streams, and those whose writer has replaced the data meanwhile."""
        found = []
        for span, page in zip(spans, await self._journal.load(spans) if spans else (), strict=True):
            if isinstance(page, JournalDamagedError):
                self._tally.fail(str(span.head.name), page)
            elif page is not None:
                found.append((span, page))
        return found

    async def _work(self) -> Steps:
        async for heads in self._heads():
            for span, page in await self._load([Span(head, head.seq) for head in heads]):
                for key, row in page.reminders.items():
                    self._read_work(span.head, key, row)
                if any(key.startswith(jobs.QUEUE_PREFIX) for key in page.reminders):
                    async for _ in self._queued_jobs(span.head):
                        yield
            yield

    def _read_work(self, head: Head, key: bytes, row: Reminder) -> None:
        try:
            found = describe_row(key, row)
        except Exception as error:  # noqa: BLE001 - a class may run its own code
            found = {"kind": "work", "key": row.kind.name, "error": _text(error)}
        is_foreign = found["kind"] == "outbox" and not f"{found['key']}/".startswith(
            self._own_paths
        )
        if is_foreign and message_class(row.kind.name) is None:
            self._tally.foreign += 1  # only its recipient has to know the class
            return
        self._tally.tried["reminders, jobs and outbox messages"] += 1
        why = found["error"]
        if not why and found["kind"] == "job" and found["state"] == "pending":
            why = jobs.why_no_method(self._actor, found["message"])
        if why:
            self._tally.fail(f"{found['kind']} {found['key']!r} of {head.name}", why)

    async def _queued_jobs(self, head: Head) -> Steps:
        start, end = job_queues.VALUES
        while rows := (await self._journal.values([Range(head, start, end)]))[0]:
            if isinstance(rows, JournalDamagedError):
                self._tally.fail(f"the queued jobs of {head.name}", rows)
                return
            for _, value in rows:
                self._tally.tried["queued jobs"] += 1
                try:
                    request = payloads.decode_message(*job_queues.read_value(value))
                    why = jobs.why_no_method(self._actor, request)
                except Exception as error:  # noqa: BLE001 - a class may run its own code
                    why = _text(error)
                if why:
                    self._tally.fail(f"a queued job of {head.name}", why)
            start = rows[-1][0] + b"\0"
            yield


def _text(error: Exception) -> str:
    return str(error) if isinstance(error, MessageError) else describe(error)
