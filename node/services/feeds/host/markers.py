"""Find the entities whose stored roster has names, so that their next host can report `Left`.

Nothing else would start an entity whose subscribers ended together with its host. Each such entity
therefore has a *marker*: a stream without commits, of the type `presence/TYPE`.

A marker is claimed before the first name is stored, and again by each instance that finds names.
It is discarded only under the epoch of that claim, and after the roster was durably empty. So a
former host cannot remove its successor's marker, and a leftover one costs only a start.
"""

from __future__ import annotations

import asyncio
import contextlib
import functools
from collections.abc import Callable
from typing import TYPE_CHECKING, cast

from node.actors.runtime import Runtime
from node.journal.store import Head, Name
from node.placement.entities.entity import PREFIX as SHARDED
from node.placement.entities.entity import escaped
from node.placement.entities.region import Region
from node.services.feeds.declaration import feeds_of

if TYPE_CHECKING:
    from node.persistence.service import Persistence

TYPE_PREFIX = "presence/"  # no actor's type has a slash
PAGE = 1000
GATHER_S = 0.1  # shards that open together share a scan
RESCAN_S = 60.0  # for a start that failed, and for what the other side of a split brain stored


class Markers:
    """The markers of one member. `found(path, feed)` is called for each of a local shard."""

    def __init__(self, runtime: Runtime, found: Callable[[str, str], None]) -> None:
        self._runtime = runtime
        self._found = found
        self._held: dict[str, Head] = {}  # by the entity's path
        self._opened: dict[str, asyncio.Event] = {}  # by type, if it is being scanned

    @property
    def _persistence(self) -> Persistence:
        return cast("Persistence", self._runtime.persistence())

    def _name(self, type_name: str, entity_id: bytes) -> Name:
        return Name(self._persistence.cluster, TYPE_PREFIX + type_name, entity_id)

    def lacks(self, path: str) -> bool:
        """Return whether an actor must `claim` before it stores a name. A singleton always runs."""
        return path.startswith(SHARDED) and path not in self._held

    async def claim(self, path: str, stream: Name) -> None:
        """Create the marker of an entity, or take it over."""
        name = self._name(stream.type_name, stream.entity_id)
        self._held[path] = await self._persistence.client.claim(name)

    def discard(self, path: str) -> None:
        """Remove the marker of an entity whose stored rosters are empty."""
        if head := self._held.pop(path, None):
            self._persistence.empty_streams.add(head)

    def forget(self, path: str) -> None:
        """Leave a marker to the entity's next instance."""
        self._held.pop(path, None)

    def shard_opened(self, region: Region) -> None:
        """Scan the markers of a type soon, if it has a durable feed."""
        if region.type_name not in self._opened:
            kind = region.lifecycle.kind
            feeds = {} if kind is None else feeds_of(cast(type, kind.actor))
            feed = next((name for name, each in feeds.items() if each.durable), None)
            if feed is None:
                return
            self._opened[region.type_name] = asyncio.Event()
            self._persistence.client.start(functools.partial(self._follow, region, feed))
        self._opened[region.type_name].set()

    async def _follow(self, region: Region, feed: str) -> None:
        opened = self._opened[region.type_name]
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(RESCAN_S):
                    await opened.wait()
            await asyncio.sleep(GATHER_S)
            opened.clear()
            if region.local_shards():
                await self._scan(region, feed)

    async def _scan(self, region: Region, feed: str) -> None:
        client, after = self._persistence.client, self._name(region.type_name, b"")
        while True:
            request = functools.partial(
                client.journal.streams, after.cluster, after.type_name, after=after, limit=PAGE
            )
            heads = await client.insist(f"list {after.type_name}", request)
            for head in heads:
                entity_id = head.name.entity_id.decode(errors="replace")
                try:
                    shard = region.shard_of(entity_id)
                except ValueError:  # a daemon beyond the current count
                    continue
                if region.here[shard] is not None:
                    self._found(region.prefix + escaped(entity_id), feed)
            if len(heads) < PAGE:
                return
            after = heads[-1].name
