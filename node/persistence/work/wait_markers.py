"""Mark the entities that have a stored backoff or postponement, so that operators can find them.

All other work in trouble stays due, which the journal has an index for. A stored wait looks like
healthy waiting work. Its entity therefore has a *marker*: a stream without commits, of the type
`failing/TYPE`. No decision about the work depends on it. An orphaned schedule gets one too.

A marker is claimed after each commit that stores a wait. A sweep discards it under the epoch that
it had before the entity's rows were read, so the marker of a later wait stays.
"""

import asyncio
import contextlib
from collections.abc import Mapping

from node.journal.errors import JournalDamagedError
from node.journal.store import Head, Journal, Name
from node.persistence.work.stored_rows import read_rows
from node.storage.commits.client import JournalClient
from node.storage.due.poller import PolledType
from node.storage.work.orphans import is_orphan
from sharding.settings import shard_of

TYPE_PREFIX = "failing/"  # no actor's type has a slash
PAGE = 200
CLOSE_S = 1.0  # the longest delay of a member's shutdown


def marker_of(stream: Name) -> Name:
    """Return the name of an entity's marker."""
    return stream._replace(type_name=TYPE_PREFIX + stream.type_name)


async def marked_after(journal: Journal, stream: Name) -> list[Head]:
    """Return a page of the markers of a type, beginning after the id of `stream`."""
    after = marker_of(stream)
    return await journal.streams(after.cluster, after.type_name, after=after, limit=PAGE)


class WaitMarkers:
    """Adds and removes the markers of the entities of one member's `types`."""

    def __init__(self, client: JournalClient, cluster: str, types: Mapping[str, PolledType]):
        self._client = client
        self._cluster = cluster
        self._types = types
        self._wanted: dict[Name, None] = {}
        self._done: asyncio.Event | None = None  # exists while `_create_markers` does
        self._cursors: dict[str, bytes] = {}  # where the next sweep of each type begins

    def add(self, stream: Name) -> None:
        """Mark an entity soon. Other actors need no marker, because they are not passivated."""
        polled = self._types.get(stream.type_name)
        if polled is not None and polled.shards is not None and stream.entity_id:
            self._wanted[marker_of(stream)] = None
            if self._done is None:
                self._done = asyncio.Event()
                self._client.start(self._create_markers)

    async def _create_markers(self) -> None:
        while self._wanted:
            names = list(self._wanted)
            self._wanted.clear()
            heads = await self._client.try_claim(names)
            if busy := [name for name, head in zip(names, heads, strict=True) if head is None]:
                self._wanted.update(dict.fromkeys(busy))
                await self._client.pause(0)
        assert self._done is not None
        self._done.set()
        self._done = None

    async def finish(self) -> None:
        """Wait briefly for the remaining claims, unless the journal is failing."""
        if self._done is not None and not self._client.problem:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(CLOSE_S):
                    await self._done.wait()

    async def sweep(self) -> None:
        """Discard the markers of local entities whose work no longer fails, a few pages at a
        time."""
        for type_name, polled in list(self._types.items()):
            # The requests of actors report an outage, and the next sweep goes on.
            with contextlib.suppress(Exception):
                while await self._sweep_page(type_name, polled):
                    pass

    async def _sweep_page(self, type_name: str, polled: PolledType) -> bool:
        """Discard the needless markers on one page, and return whether to read the next."""
        journal, shards = self._client.journal, set(polled.shards() if polled.shards else ())
        if not shards or polled.shard_count is None:
            return False
        after = Name(self._cluster, type_name, self._cursors.pop(type_name, b""))
        markers, leftovers = await marked_after(journal, after), []
        if len(markers) == PAGE:
            self._cursors[type_name] = markers[-1].name.entity_id
        for marker in markers:
            stream = marker.name._replace(type_name=type_name)
            is_local = shard_of(stream.entity_id.decode(), polled.shard_count) in shards
            if is_local and not await self._has_failing_work(stream):
                leftovers.append(marker)
        if leftovers:
            await journal.discard(leftovers)
        return bool(leftovers) and len(markers) == PAGE

    async def _has_failing_work(self, stream: Name) -> bool:
        journal = self._client.journal
        if (head := await journal.head(stream)) is None:
            return False
        try:
            rows = await read_rows(journal, head, 0.0)
        except JournalDamagedError:
            return True
        return not rows.is_complete or any(
            item.status.error or is_orphan(item) for item in rows.items
        )
