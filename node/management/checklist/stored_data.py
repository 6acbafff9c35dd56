"""Try actor classes on a read-only journal, with the readers that a member would use.

Streams are read one by one. Reading a type by position would store the positions.
"""

from __future__ import annotations

import asyncio
import contextlib
import random
from collections import Counter, deque
from collections.abc import AsyncIterator, Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from node.actors.handlers import find_handler
from node.actors.spawning import is_persistent
from node.actors.supervision import describe
from node.entities.entity import PREFIX as ENTITY_PREFIX
from node.errors import MessageError
from node.feeds.declaration import feeds_of
from node.feeds.host.stored import feeds_with_items
from node.feeds.host.stored_items import stored_items
from node.feeds.topics import TYPE_NAME as TOPICS
from node.journal.errors import JournalDamagedError, JournalNotFoundError
from node.journal.store import Event, Head, Journal, Loaded, Name, Range, Reminder, Span
from node.limits.bounds import TYPE_NAME as LIMITS
from node.management.checklist.rules import Finding
from node.monitoring.inspection.trial import job_values
from node.persistence.formats.state_forms import DURABLE_CLASSES, known_form
from node.persistence.hosting.catalog import TYPE_NAME as CATALOG
from node.persistence.hosting.catalog import Catalog
from node.persistence.hosting.event_samples import Source, sampled
from node.persistence.hosting.survey import survey
from node.persistence.state import retention
from node.persistence.state.maps.samples import stored_entries
from node.persistence.state.maps.stored import ENTRIES, ENTRIES_END
from node.persistence.state.stored_events import StoredEvents
from node.persistence.state.stored_states import StoredStates
from node.persistence.work.job.declarations import why_no_method
from node.persistence.work.rows import describe_row, is_resumable
from node.projections.api import PREFIX as PROJECTION_PREFIX
from node.serialization.messages import READ_ONLY, message_class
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

    def __str__(self) -> str:
        return f"the {'entity type' if self.is_sharded else 'singleton'} {self.name}"


class Code(NamedTuple):
    """`classes` has all that members will host, unless the application `has_setup`."""

    classes: Mapping[StoredType, type]
    has_setup: bool
    ignored_types: Collection[str]


async def check_stored_data(
    journal: Journal, cluster: str, code: Code, duration_s: float
) -> Finding:
    """Passes only if it has tried everything. Raises what the journal raises."""
    try:
        found = await survey(journal, cluster)
    except JournalNotFoundError:
        return Finding("skipped", f"there is no journal at {journal.location}")
    if found.retired:
        return Finding("failed", found.retired)
    if misnamed := sorted(found.elsewhere.keys() & {each.name for each in code.classes}):
        return Finding("failed", found.why_misnamed(misnamed[0]))
    stored = await _stored_types(journal, cluster)
    if not stored:
        return Finding("skipped", f"{journal.location} has no data of the cluster {cluster!r}")
    tally = _Tally()
    known = [each for each in stored if _is_triable(code.classes.get(each))]
    trials = [_Trial(journal, cluster, each, code, tally) for each in known]
    parts = [part for trial in trials for part in trial.parts()]
    parts += [_find_data(journal, cluster, e, code, tally) for e in stored if e not in known]
    is_complete = await _take_turns(parts, duration_s)
    if not is_complete:
        tally.gaps.add(f"there is more than fits in --trial-s {duration_s:g}")
        for trial in trials:
            await trial.try_samples()
    return tally.finding(len(trials))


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
        if not _is_of_runtime(name):
            found.append(StoredType(name, bool(entity_id)))
        after = Name(cluster, name, entity_id and max(entity_id, _AFTER_ALL_IDS))
    return list(dict.fromkeys(found))


def _type_at(path: str) -> StoredType | None:
    """Return the application's type that an outbox message is for, if it is for one."""
    for prefix, is_sharded in ((ENTITY_PREFIX, True), (SingletonType._tenure_prefix, False)):
        name = path.removeprefix(prefix).partition("/")[0]
        if path.startswith(prefix) and not _is_of_runtime(name):
            return StoredType(name, is_sharded)
    return None


def _is_of_runtime(name: str) -> bool:
    return "/" in name or name in (CATALOG, LIMITS, TOPICS) or name.startswith(PROJECTION_PREFIX)


async def _heads(journal: Journal, cluster: str, stored: StoredType) -> AsyncIterator[list[Head]]:
    after = None
    while heads := await journal.streams(cluster, stored.name, after=after, limit=STREAMS_PER_READ):
        after = heads[-1].name
        yield [head for head in heads if bool(head.name.entity_id) == stored.is_sharded]


async def _find_data(
    journal: Journal, cluster: str, stored: StoredType, code: Code, tally: _Tally
) -> Steps:
    """Report a type that cannot be tried, unless all its streams are erased or empty."""
    async for heads in _heads(journal, cluster, stored):
        if await _have_data(journal, heads):
            break
        yield
    else:
        return
    actor = code.classes.get(stored)
    is_durable = actor is not None and is_persistent(actor)
    if stored.name in code.ignored_types and not is_durable:
        tally.ignored.add(stored.name)
    elif code.has_setup or is_durable:
        tally.unknown.add(stored.name)
    else:
        tally.unhosted.add(stored)


async def _have_data(journal: Journal, heads: Sequence[Head]) -> bool:
    if any(head.seq > head.erased for head in heads):
        return True
    pages = await journal.load([Span(head, head.seq) for head in heads]) if heads else []
    if any(not isinstance(page, Loaded) or page.reminders for page in pages):
        return True
    return await _have_entries(journal, heads) or bool(await _feeds_in(journal, heads))


async def _have_entries(journal: Journal, heads: Sequence[Head]) -> bool:
    if not heads or journal.revision < 2:
        return False
    return any(await journal.values([Range(head, ENTRIES, ENTRIES_END, 1) for head in heads]))


async def _feeds_in(journal: Journal, heads: Sequence[Head]) -> set[str]:
    return set() if journal.revision < 2 else await feeds_with_items(journal.values, heads)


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
        self.unhosted: set[StoredType] = set()
        self.unknown: set[str] = set()
        self.ignored: set[str] = set()
        self.gaps: set[str] = set()

    def fail(self, what: str, why: object) -> None:
        self.failed += 1
        if len(self.problems) < LISTED_MAX:
            self.problems.append(f"{what}: {why!s:.{PROBLEM_MAX}}")

    def finding(self, types: int) -> Finding:
        parts = [f"{count} {what}" for what, count in sorted(self.tried.items()) if count]
        amounts = ", ".join(parts) or "nothing"
        if failures := self._failures(amounts):
            return Finding("failed", ". Also, ".join(failures))
        ignored = f"; ignored on request: {', '.join(sorted(self.ignored))}" if self.ignored else ""
        if gaps := self._gaps():
            return Finding("skipped", f"read {amounts}, but {'; '.join(gaps)}{ignored}")
        return Finding("ok", f"read {amounts} in {types} stored types{ignored}")

    def _failures(self, amounts: str) -> list[str]:
        found = []
        if self.problems:
            found.append(
                f"tried {amounts}, and this code cannot read {self.failed} of them: "
                f"{'; '.join(self.problems)}. Keep the stored classes and methods, or add upgrades="
            )
        if unhosted := sorted(self.unhosted):
            name = unhosted[0].name
            found.append(
                f"this code does not host {' or '.join(map(str, unhosted))}, for which data or "
                f"work is stored: keep each type's name and kind. If it was dropped on purpose or "
                f"another application hosts it, pass --ignore-type {name}"
            )
        return found

    def _gaps(self) -> list[str]:
        found = sorted(self.gaps)
        if unknown := sorted(self.unknown):
            found.append(
                f"no class with a declared state is known for the stored {', '.join(unknown)}: if "
                f"that was not renamed or removed, pass --actor {unknown[0]}=MODULE:CLASS"
            )
        if self.foreign:
            found.append(f"{self.foreign} outbox messages for other actors have unknown classes")
        return found


class _Trial:
    """One class on the streams of its type."""

    def __init__(
        self, journal: Journal, cluster: str, stored: StoredType, code: Code, tally: _Tally
    ) -> None:
        actor = code.classes[stored]
        self._journal = journal
        self._cluster = cluster
        self._type = stored
        self._actor = actor
        self._tally = tally
        self._code = code
        self._events = StoredEvents(journal, actor)
        self._values: list[tuple[str, Source]] = [
            *(("map entries", each) for each in stored_entries(journal, actor)),
            *(("feed items", each) for each in stored_items(journal, actor)),
        ]

    def parts(self) -> list[Steps]:
        first = self._states() if self._actor in DURABLE_CLASSES else self._histories()
        return [
            first,
            self._work(),
            self._undeclared(),
            *(self._pages(*each) for each in self._values),
        ]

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

    def _heads(self) -> AsyncIterator[list[Head]]:
        return _heads(self._journal, self._cluster, self._type)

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

    async def _undeclared(self) -> Steps:
        """A member runs without these declarations, and leaves their values stored."""
        has_map = getattr(self._actor, "_tenure_map", None) is not None
        feeds = {feed.name for feed in feeds_of(self._actor).values() if feed.durable}
        async for heads in self._heads():
            parts = [f"feed {name}" for name in await _feeds_in(self._journal, heads) - feeds]
            if not has_map and await _have_entries(self._journal, heads):
                parts.append("map")
            self._tally.gaps.update(
                f"the {part} of {self._type.name} is stored, and this code would not see it: "
                f"keep its declaration, unless it is no longer needed"
                for part in parts
            )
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
                keys = [key for key, row in page.reminders.items() if not is_resumable(key, row)]
                async for what, why in job_values(self._journal, self._actor, span.head, keys):
                    self._tally.tried[f"{what}s"] += 1
                    if why:
                        self._tally.fail(f"a {what} of {span.head.name}", why)
                    yield
            yield

    def _read_work(self, head: Head, key: bytes, row: Reminder) -> None:
        try:
            found = describe_row(key, row)
        except Exception as error:  # noqa: BLE001 - a class may run its own code
            found = {"kind": "work", "key": row.kind.name, "error": _text(error)}
        if found.get("state") in ("resumable", "watcher"):
            return  # it ends without its code
        is_pending = found.get("state") == "pending"
        recipient = _type_at(found["key"]) if found["kind"] == "outbox" else self._type
        if recipient not in self._code.classes:
            if recipient is not None and recipient.name in self._code.ignored_types:
                self._tally.ignored.add(recipient.name)
                return
            if recipient is not None and is_pending and not self._code.has_setup:
                self._tally.unhosted.add(recipient)
                return
            if message_class(row.kind.name) is None:
                self._tally.foreign += 1  # only its recipient has to know the class
                return
        self._tally.tried["reminders, jobs and outbox messages"] += 1
        why = found["error"]
        if not why and is_pending and found["kind"] == "job":
            why = why_no_method(self._actor, found["message"])
        elif not why and is_pending and recipient and recipient in self._code.classes:
            self._review_delivery(found["kind"], type(found["message"]), recipient)
        if why:
            self._tally.fail(f"{found['kind']} {found['key']!r} of {head.name}", why)

    def _review_delivery(self, kind: str, message: type, recipient: StoredType) -> None:
        """Only running it shows whether a query changes anything, or a behaviour takes it."""
        work = f"stored {kind} messages of {self._type.name}"
        if find_handler(self._code.classes[recipient], message) is None:
            self._tally.gaps.add(
                f"{recipient.name} has no handler for {message.__name__}, which {work} need"
            )
        elif message in READ_ONLY:
            self._tally.gaps.add(
                f"{work} call {message.__name__}, which is a query, so they will keep failing if "
                f"it changes anything: make it a command"
            )


def _text(error: Exception) -> str:
    return str(error) if isinstance(error, MessageError) else describe(error)
