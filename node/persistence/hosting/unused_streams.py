"""Remove the streams of ids that were called but never stored anything, and of limits' idle keys.

`commits/empty_streams.py` removes most of them when their entity stops. That misses a stream whose
host has crashed, and one that had receipts, as after a refused command.

Only a shard's host knows that an entity is not running. A running one would take the removal of its
stream for a loss of the journal, once the log of claims has forgotten it.
"""

import contextlib
from collections.abc import Container, Mapping
from dataclasses import dataclass, field

from node.journal.store import Journal, Name
from node.journal.streams import LIMITS_TYPE
from node.storage.due.poller import PolledType
from sharding.settings import shard_of

PAGE = 1000
FRUITLESS_PAGES = 5  # per type and sweep


@dataclass(slots=True, eq=False, repr=False)
class UnusedStreams:
    """Walks through the streams of one member's sharded types, a part in each sweep."""

    _journal: Journal
    _cluster: str
    _types: Mapping[str, PolledType]
    _running: Container[Name]
    _cursors: dict[str, bytes] = field(default_factory=dict)

    async def sweep(self) -> None:
        """Go on for as long as that removes streams, so that a flood of ids cannot outrun it."""
        for type_name, polled in list(self._types.items()):
            if polled.shards is not None and polled.shards():
                # The requests of actors report an outage, and the next sweep goes on.
                with contextlib.suppress(Exception):
                    await self._sweep_type(type_name, polled)

    async def _sweep_type(self, type_name: str, polled: PolledType) -> None:
        assert polled.shards is not None
        assert polled.shard_count is not None
        fruitless = 0
        while fruitless < FRUITLESS_PAGES:
            after = Name(self._cluster, type_name, self._cursors.get(type_name, b""))
            heads = await self._journal.streams(*after[:2], after=after, limit=PAGE)
            self._cursors[type_name] = heads[-1].name.entity_id if len(heads) == PAGE else b""
            shards, count = set(polled.shards()), polled.shard_count
            with_erased = type_name == LIMITS_TYPE
            prune = self._journal._prune_erased if with_erased else self._journal.prune
            unused = [
                head
                for head in heads
                if head.seq == (head.erased if with_erased else 0)
                and head.name not in self._running
                and shard_of(head.name.entity_id.decode(errors="replace"), count) in shards
            ]
            if not (unused and await prune(unused)):
                fruitless += 1
            if len(heads) < PAGE:
                return
