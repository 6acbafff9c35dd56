"""One member's part of `tenure migrate` and `tenure state`. No actor is started for them."""

from __future__ import annotations

import asyncio
import logging
from typing import TYPE_CHECKING, Any

from node.journal.errors import JournalDamagedError
from node.journal.store import Head, Name
from node.monitoring.inspection.trial import problems_of
from node.persistence.formats.cuts import cut_values
from node.persistence.formats.state_forms import DURABLE_CLASSES, known_form, version_of
from node.persistence.state import rewriting
from node.persistence.state.stored_states import (
    STATES_TOGETHER,
    UNREADABLE,
    StoredStates,
    intact,
)
from sharding.settings import COORDINATOR_PREFIX

if TYPE_CHECKING:
    from node.entities.region import Region
    from node.persistence.service import Persistence

logger = logging.getLogger(__name__)

ATTEMPTS, PAUSE_S = 50, 0.1  # for a stream that is locked, or whose actor is starting

Json = dict[str, Any]


def keeper_of(persistence: Persistence, type_name: str, region: Region | None) -> Keeper | None:
    """Return None unless this member has a type's class, and knows how it stores its state."""
    actor = persistence.actor_of(type_name)
    if actor is None or actor not in DURABLE_CLASSES or (form := known_form(actor)) is None:
        return None
    states = StoredStates(persistence.client.journal, actor, form)
    return Keeper(persistence, type_name, region, states)


class Keeper:
    """Each public method is an inquiry. A refusal has an HTTP `status`, and an explanation."""

    def __init__(
        self, persistence: Persistence, type_name: str, region: Region | None, states: StoredStates
    ) -> None:
        self._persistence = persistence
        self._client = persistence.client
        self._type_name = type_name
        self._region = region
        self._states = states

    def _name(self, entity_id: str) -> Name:
        return Name(self._persistence.cluster, self._type_name, entity_id.encode())

    def _is_home(self, entity_id: str) -> bool:
        if self._region is None or not entity_id:
            return self._name(entity_id) in self._persistence.executors
        return self._region.here[self._region.shard_of(entity_id)] is not None

    @property
    def _may_write(self) -> bool:
        """A member that waits for older ones must store nothing that those cannot read."""
        prefix = "" if self._region is None else COORDINATOR_PREFIX
        return self._persistence.types.may_write(prefix + self._type_name)

    async def describe(self, entity_id: str) -> Json:
        """Say what this member could do for an entity."""
        version, is_home = self._states.form.version, self._is_home(entity_id)
        return {"version": version, "may_write": self._may_write, "is_home": is_home}

    async def survey(self, after: str | None, tries: bool) -> Json:
        """See `StoredStates.survey`."""
        cluster, trial = self._persistence.cluster, problems_of if tries else None
        return await self._states.survey(cluster, self._type_name, after, tries=tries, trial=trial)

    async def migrate(self, ids: list[str], version: int, only_home: bool) -> Json:
        """Return the `outcomes` by id: why it has failed, or an empty string."""
        wanted = (each for each in ids if not only_home or self._is_home(each))
        outcomes: dict[str, str] = {}

        async def work() -> None:
            for entity_id in wanted:
                if not self._may_write or version != self._states.form.version:
                    return
                name = self._name(entity_id)
                lock = self._persistence.migrating.setdefault(name, asyncio.Lock())
                try:
                    async with lock:  # a repeated page must not fence a long migration
                        outcomes[entity_id] = await self._migrate(name)
                except UNREADABLE as error:
                    outcomes[entity_id] = f"{error!s:.500}"

        await asyncio.gather(*(work() for _ in range(STATES_TOGETHER)))
        return {"outcomes": outcomes}

    async def _migrate(self, name: Name) -> str:
        """An instance that starts here meanwhile claims later, so it is never the one fenced."""
        for _ in range(ATTEMPTS):
            if name not in self._persistence.executors:
                (head,) = await self._client.try_claim([name])
                if head is not None and await self._rewrite(head):
                    return ""
            elif self._persistence.executors[name].is_reliable:
                return ""
            await asyncio.sleep(PAUSE_S)
            found = await self._states.read(name)
            if found is None or version_of(intact(found[1])[0]) == self._states.form.version:
                return ""
        return "its stream stays locked, or its actor does not start; see `tenure inspect`"

    async def _rewrite(self, head: Head) -> bool:
        client, form = self._client, self._states.form
        page = (
            await client.loads.submit(rewriting.last_of(head)) if head.seq > head.erased else None
        )
        if page is None:
            return False
        event = intact(page if isinstance(page, JournalDamagedError) else page.events[0])
        if version_of(event[0]) == form.version:
            return True
        return await rewriting.migrate(client, head, self._states.actor, form, event) is not None

    async def get(self, entity_id: str) -> Json:
        """Return the `seq` of a state, and its `StoredStates.export`."""
        if (found := await self._states.read(self._name(entity_id))) is None:
            return self._missing(entity_id)
        return {"seq": found[0].seq, **await self._states.export(*found)}

    async def set(self, entity_id: str, seq: int, version: int, state: object, by: str) -> Json:
        """Replace the state that has the number `seq`. Invalid input fences no instance."""
        name = self._name(entity_id)
        if (found := await self._states.read(name)) is None:
            return self._missing(entity_id)
        seen, row = found
        if seen.seq != seq:
            return _changed(seq)
        try:
            await self._states.replacement(seen, row, version, state)
            head = await self._client.claim(name)
            if (head.id, head.seq, head.erased) != (seen.id, seq, seen.erased):
                self._restart(name)
                return _changed(seq)
            rewrite = await self._states.replacement(head, row, version, state)  # with its last map
        except rewriting.EntryError as error:
            return {"status": 422, "explain": f"its map: {error}; nothing was changed"}
        except (*UNREADABLE, RecursionError) as error:
            return {"status": 400, "explain": f"invalid state: {error}; nothing was changed"}
        feeds = self._client.runtime.publishing
        if feeds.first_ranges(self._states.actor):
            rewrite.extras.values |= cut_values(head)
        after = await rewriting.commit(self._client, head, rewrite)
        self._restart(name)
        feeds.close_feeds(name, is_local=self._is_home(entity_id))
        extra = {
            "stream": str(name),
            "seq": seq,
            "by": by,
            "outcome": "done" if after else "unknown",
        }
        logger.warning("an operator has replaced a state", extra=extra)
        if after is None:
            return {"status": 504, "explain": "its actor has claimed the stream meanwhile"}
        return {"seq": after.seq}

    def _missing(self, entity_id: str) -> Json:
        if self._region is not None and not entity_id:
            return {"status": 400, "explain": f"it has entities, so pass {self._type_name}/ID"}
        return {"status": 404, "explain": "it has no stored state"}

    def _restart(self, name: Name) -> None:
        if running := self._persistence.executors.get(name):
            running.writer.give_up("an operator has claimed its stream")
            running.wake()


def _changed(seq: int) -> Json:
    return {"status": 409, "explain": f"its state no longer has seq {seq}; nothing was changed"}
