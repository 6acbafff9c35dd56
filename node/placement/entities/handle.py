"""`Entities`: a member's handle of a sharded type."""

from __future__ import annotations

from collections.abc import AsyncIterator
from typing import (
    TYPE_CHECKING,
)

from lease.delays import Delay, seconds
from node.placement.entities import listing
from node.placement.entities.entity import entity_id_of
from node.placement.entities.ref import EntityRef
from node.placement.entities.region import Region
from node.serialization.messages import AskOf

if TYPE_CHECKING:
    from node.actors.runtime import Runtime


@listing.not_a_collection
class Entities[M]:
    """All entities of one type. `entities["c-42"]` is the ref of one, wherever it runs."""

    def __init__(self, runtime: Runtime, region: Region) -> None:
        self._runtime = runtime
        self._region = region

    @property
    def type_name(self) -> str:
        """The name that the type was started with."""
        return self._region.type_name

    def __getitem__(self, entity_id: str) -> EntityRef[M]:
        """Return an entity's ref without starting it. Raises `ValueError` unless the id is a string
        of 1 to 256 characters.
        """
        return EntityRef(self._runtime, self._region, entity_id)

    def tell(self, message: M) -> None:
        """Send a message to the entity whose id it contains. Raises `MessageError` unless its class
        was declared with `@message(…, entity_id="field")`.
        """
        self[entity_id_of(message)].tell(message)

    async def send(self, message: M, timeout_s: Delay | None = None) -> None:
        """Send a message as `tell` does, but with backpressure; see `ActorRef.send`."""
        await self[entity_id_of(message)].send(message, timeout_s=timeout_s)

    async def ask[T](self, message: AskOf[M, T], timeout_s: Delay = 5.0) -> T:
        """Send a message as `tell` does, and return the reply; see `ActorRef.ask`."""
        return await self[entity_id_of(message)].ask(message, timeout_s)

    def ids(self, *, after: str = "", timeout_s: Delay = listing.TIMEOUT_S) -> AsyncIterator[str]:
        """Yield the ids that have stored state, events or feeds, without starting their entities.

        They come in the order of their UTF-8 bytes, and include every id that existed at the call
        and has not been erased. Raises `JournalUnavailableError` if a page takes more than
        `timeout_s`, and `JournalError` if the type is not persistent.
        """
        timeout_s = seconds(timeout_s)
        return listing.stored_ids(self._runtime.ref_at(None, self._region.prefix), after, timeout_s)

    def __repr__(self) -> str:
        return f"<Entities {self.type_name}>"
