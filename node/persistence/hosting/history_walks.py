"""Decide which shards the upkeep of history walks, and from which id. It does no I/O.

The catalog has one record per type, so a shard's next host continues where the last has stopped.

A stream is *settled* if it has no instance and nothing that will expire. Only a new claim can end
that, and it raises the epoch to the journal's time. So a walk finds the least epoch of an unsettled
stream, and the next one reads no stream below that.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from node.journal.store import Head
from node.persistence.hosting.catalog import Record


class Walk(NamedTuple):
    """The latest walk through a shard. It counts only for a host that has the same `basis`."""

    basis: str
    began_us: int
    # This is the least epoch of an unsettled stream that it has met, or that can still appear.
    least_unsettled: int
    # This is the `least_unsettled` of the previous walk.
    settled_below: int = 0
    # This is the last id that it has covered, in hex, or None once it has ended.
    after: str | None = ""

    def must_visit(self, head: Head) -> bool:
        """Return whether a stream of its shard is still ahead, and may be unsettled."""
        is_ahead = self.after is not None and head.name.entity_id.hex() > self.after
        return is_ahead and head.epoch >= self.settled_below

    def after_page(self, heads: Sequence[Head], unsettled: Sequence[int]) -> Walk:
        """Return the walk after a page with these unsettled epochs. An empty page ends it."""
        after = max(self.after or "", heads[-1].name.entity_id.hex()) if heads else None
        return self._replace(after=after, least_unsettled=min([self.least_unsettled, *unsettled]))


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
        settled_below = min(walks[shard].least_unsettled for shard in ended)
        walks |= dict.fromkeys(ended, new._replace(settled_below=settled_below))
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
