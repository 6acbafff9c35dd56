"""Decide which shards the upkeep of history walks, and from which id. It does no I/O.

The catalog has one record per type, so a shard's next host continues where the last has stopped.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import NamedTuple

from node.persistence.hosting.catalog import Record


class Walk(NamedTuple):
    """The latest walk through a shard. It counts only for a host that has the same `basis`."""

    basis: str
    began_us: int
    # This is the last id that it has covered, in hex, or None once it has ended.
    after: str | None = ""

    def has_covered(self, entity_id: bytes) -> bool:
        """Return whether an id needs no visit. Ids have the same order in hex."""
        return self.after is None or entity_id.hex() <= self.after

    def reaching(self, entity_id: bytes | None) -> Walk:
        """Return the walk once it has covered the ids up to this one, or with None all."""
        if entity_id is None:
            return self._replace(after=None)
        return self if self.has_covered(entity_id) else self._replace(after=entity_id.hex())


def due(
    stored: Mapping[int, Walk], shards: Collection[int], new: Walk, every_us: float
) -> dict[int, Walk]:
    """Return the walks to begin or to resume, by shard.

    Listing one shard costs as much as listing all, so a member repeats its walks together.
    """
    valid = {shard: walk for shard, walk in stored.items() if walk.basis == new.basis}
    walks = {shard: valid.get(shard, new) for shard in shards}
    ended = [shard for shard, walk in walks.items() if walk.after is None]
    if any(abs(new.began_us - walks[shard].began_us) > every_us for shard in ended):
        walks |= dict.fromkeys(ended, new)
    return {shard: walk for shard, walk in walks.items() if walk.after is not None}


def walks_in(record: Record) -> dict[int, Walk]:
    """Return the walks of a stored record, by shard."""
    return {shard: Walk(*walk) for shards, *walk in record.get("walks", ()) for shard in shards}


def with_walks(record: Record, walks: Mapping[int, Walk]) -> Record:
    """Return a record in which `walks` replace those of their shards."""
    shards: dict[Walk, list[int]] = {}
    for shard, walk in sorted({**walks_in(record), **walks}.items()):
        shards.setdefault(walk, []).append(shard)
    return record | {"walks": [[each, *walk] for walk, each in shards.items()]}
