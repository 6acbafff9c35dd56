"""Read a type's stored states without their actors, for `tenure migrate` and `tenure state`."""

import asyncio
import contextlib
from collections import Counter
from collections.abc import Awaitable, Callable, Sequence
from typing import Any

import msgpack

from node.errors import MessageError
from node.journal.errors import JournalDamagedError, JournalUnavailableError
from node.journal.store import Event, Head, Journal, Kind, Loaded, Name
from node.serialization import json_limits
from node.serialization.collisions import read_from_outside
from node.serialization.fields import ABSENT
from node.serialization.json_edits import check_times, is_surely_larger, packed_from_json
from node.serialization.json_form import json_form
from node.serialization.shapes import strict_shape
from node.storage.commits.transaction import COMMIT_BYTES_MAX
from node.storage.formats import records
from node.storage.formats.state_forms import CHANGED, StateForm, version_of
from node.storage.maps.declaration import map_form
from node.storage.maps.stored import Scan
from node.storage.state.rewriting import Rewrite, last_of, plan

# `tenure migrate` pauses after each page of this size, which leaves the journal to callers.
PAGE_STREAMS = 512
STATES_TOGETHER = 128  # each may have 1 MiB
TRIALS_TOGETHER = 32  # each may have long feeds
PAGE_S = 2.0  # a page ends early after this long
READS_MAX = 20  # of a state that keeps changing
UNREADABLE = (MessageError, JournalDamagedError)

Json = dict[str, Any]
Row = Event | JournalDamagedError
Trial = Callable[[Journal, type, Sequence[Head]], Awaitable[dict[bytes, str]]]
"""Tries an actor class on more than the states, and returns a problem by entity id."""


class ChangingError(JournalUnavailableError):
    """A state is replaced faster than it can be read."""


def intact(row: Row) -> Event:
    """Return a state. Raises one of `UNREADABLE`."""
    if isinstance(row, JournalDamagedError):
        raise row
    if row[0].name != CHANGED:
        raise MessageError("a PersistentActor has written this stream")
    return row


class StoredStates:
    """The methods raise what the journal raises, and claim no stream."""

    def __init__(self, journal: Journal, actor: type, form: StateForm) -> None:
        self.form = form
        self.actor = actor
        self.surveyed_kinds: set[Kind] = set()
        self._journal = journal

    async def read(self, name: Name) -> tuple[Head, Row] | None:
        """Return a stream's state, if it has one."""
        for _ in range(READS_MAX):
            head = await self._journal.head(name)
            if head is None or head.seq == head.erased:
                return None
            (page,) = await self._journal.load([last_of(head)])
            if page is not None:
                return head, page.events[0] if isinstance(page, Loaded) else page
        raise ChangingError(f"{name} has changed during each of {READS_MAX} reads")

    async def read_all(self, names: Sequence[Name]) -> dict[Name, tuple[Head, Row]]:
        """Return the intact states that two requests find. `read` must try the others."""
        heads = [
            each for each in await self._journal.heads(names) if each and each.seq > each.erased
        ]
        pages = zip(heads, await self._journal.load(list(map(last_of, heads))), strict=True)
        return {
            head.name: (head, page.events[0]) for head, page in pages if isinstance(page, Loaded)
        }

    async def _page(self, cluster: str, type_name: str, after: str | None) -> list[Head]:
        start = None if after is None else Name(cluster, type_name, after.encode())
        return await self._journal.streams(cluster, type_name, after=start, limit=PAGE_STREAMS)

    # Migrations

    async def survey(
        self,
        cluster: str,
        type_name: str,
        after: str | None,
        *,
        tries: bool,
        trial: Trial | None = None,
    ) -> Json:
        """Count a page's `versions`, and list its `outdated` and `failed` ids. `next` continues.

        With `tries`, also read and migrate each entity in memory.
        """
        heads = await self._page(cluster, type_name, after)
        return await self.survey_of(heads, tries=tries, trial=trial)

    async def survey_of(
        self, heads: list[Head], *, tries: bool, trial: Trial | None = None
    ) -> Json:
        """Like `survey`, for at most a page of streams in the order of their ids."""
        found: Json = {"versions": Counter(), "outdated": [], "failed": {}, "next": None}
        loop = asyncio.get_running_loop()
        until = loop.time() + PAGE_S
        together = STATES_TOGETHER if trial is None else TRIALS_TOGETHER
        for first in range(0, len(heads), together):
            group = heads[first : first + together]
            problems = {} if trial is None else await trial(self._journal, self.actor, group)
            part = [head for head in group if head.seq > head.erased]
            pages = await self._journal.load([last_of(head) for head in part]) if part else []
            loaded = dict(zip(part, pages, strict=True))
            for head in group:
                if why := problems.get(head.name.entity_id):
                    found["failed"][head.name.entity_id.decode()] = f"{why:.500}"
                if isinstance(page := loaded.get(head), Loaded):
                    await self._note(found, head, page.events[0], tries=tries)
                elif head in loaded and (again := await self.read(head.name)):
                    await self._note(found, *again, tries=tries)
                # A slow trial must not be repeated for each stream of its group.
                if loop.time() > until and (trial is None or head is group[-1]):
                    return found | {"next": head.name.entity_id.decode()}
        return found | {"next": _next_after(heads)}

    async def _note(self, found: Json, head: Head, row: Row, *, tries: bool) -> None:
        entity_id = head.name.entity_id.decode()
        try:
            version = version_of(intact(row)[0])
            found["versions"][str(version)] += 1
            self.surveyed_kinds.add(intact(row)[0])
            if tries:
                await self._try(head, intact(row), reads_entries=True)
        except UNREADABLE as error:
            found["failed"][entity_id] = f"{error!s:.500}"
        else:
            if version != self.form.version and entity_id not in found["failed"]:
                found["outdated"].append(entity_id)

    async def migration_problem(self, head: Head, event: Event, *, reads_entries: bool) -> str:
        """Return why a recovery could not migrate a stream with this state; empty if it could."""
        try:
            if version_of(event[0]) != self.form.version:
                await self._try(head, event, reads_entries=reads_entries)
        except UNREADABLE as error:
            return str(error)
        return ""

    async def _try(self, head: Head, event: Event, *, reads_entries: bool) -> None:
        """A failure counts only if no commit has changed the map under the scan."""
        for left in reversed(range(READS_MAX)):
            try:
                return await self._try_once(head, event, reads_entries)
            except MessageError:
                if (again := await self.read(head.name)) is None:
                    break
                if again[0].version == head.version or not left:
                    raise
                head, event = again[0], intact(again[1])
        return None

    async def _try_once(self, head: Head, event: Event, reads_entries: bool) -> None:
        await asyncio.sleep(0)
        await plan(self._journal.values, head, self.actor, self.form, *self.form.upgrade(event))
        if reads_entries and (entries := map_form(self.actor)) is not None:
            scan = Scan(head)
            async for page in scan.pages(self._journal.values):
                for _, record in page:
                    entries.reader(scan.format_of(record), migrates=False)(record)

    # Repairs

    async def ids(self, cluster: str, type_name: str, after: str | None) -> Json:
        """Return the `ids` of a page that have a state. `next` continues."""
        heads = await self._page(cluster, type_name, after)
        ids = [head.name.entity_id.decode() for head in heads if head.seq > head.erased]
        return {"ids": ids, "next": _next_after(heads)}

    async def export(self, head: Head, row: Row) -> Json:
        """Like `export_state`, and with a `problem` also if the map cannot be migrated."""
        found = self.export_state(row)
        if "problem" in found:
            return found
        problem = await self.migration_problem(head, intact(row), reads_entries=True)
        return {"problem": problem} | found if problem else found

    def export_state(self, row: Row) -> Json:
        """Return the `state` and its `version`. With a `problem`, that is the nearest to be had."""
        form = self.form
        try:
            state = form.json(form.load(intact(row)), with_zones=True)
            return {"version": form.version, "state": state}
        except UNREADABLE as error:
            problem = str(error)
        with contextlib.suppress(*UNREADABLE):
            old = form.at(version_of(intact(row)[0]))
            state = old.json(old.load(intact(row)), with_zones=True)
            return {"version": old.version, "problem": problem, "state": state}
        with contextlib.suppress(*UNREADABLE):
            kind, data = intact(row)
            fields: Any = json_form(strict_shape(kind.shape), records.unpack(data), with_zones=True)
            return {"version": version_of(kind), "problem": problem, "state": fields["state"]}
        return {"version": form.version, "problem": problem}

    async def replacement(self, head: Head, row: Row, version: int, state: object) -> Rewrite:
        """Plan to store an edited export. Raises one of `UNREADABLE`."""
        given, old = self.form.at(version), ABSENT
        # A migration may move an oversized state that is stored into the map.
        size = max(COMMIT_BYTES_MAX, 0 if isinstance(row, JournalDamagedError) else len(row[1]))
        if is_surely_larger(state, given.kind.shape, size):
            raise MessageError(
                f"the new state exceeds the limit of {COMMIT_BYTES_MAX} bytes; move a collection "
                "into the map"
            )
        if not isinstance(row, JournalDamagedError):
            with contextlib.suppress(MessageError):
                old = records.unpack(given.dump(given.load(row)))[0]
        written = strict_shape(given.kind.shape).root().parts[0]
        with json_limits.budget(json_limits.STATE_VALUES_MAX, json_limits.STATE_REMEDY):
            packed = [packed_from_json(state, written, "state", old), *given.suffix]
        event = given.kind, msgpack.packb(packed)
        if (stored := given.dump(read_from_outside(given.load, event))) != event[1]:
            check_times(state, event[1], stored)
        return await self.plan(head, row, event)

    async def plan(self, head: Head, row: Row, event: Event) -> Rewrite:
        """Plan to store a state in place of `row`. Raises one of `UNREADABLE`."""
        form, version, added = self.form, version_of(event[0]), {}
        if not isinstance(row, JournalDamagedError):
            stored = version_of(intact(row)[0])
            if not stored <= version:
                raise MessageError(f"it has version {version}, and the stored one has {stored}")
            skipped = [step for step in form.upgrades.steps if stored <= step.version < version]
            if any(step.adds_entries for step in skipped):
                added = form.upgrade(row)[1]  # an export lacks them
        new, more = form.upgrade(event)
        return await plan(self._journal.values, head, self.actor, form, new, added | more)


def _next_after(page: list[Head]) -> str | None:
    return None if len(page) < PAGE_STREAMS else page[-1].name.entity_id.decode()
