"""Drain the jobs of a shard or a singleton that a state machine is about to move."""

import asyncio
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import partial

from node.placement.entities.router import Regions
from node.system.journal import LazyPersistence
from sharding.effects import DrainJobs
from sharding.events import JobsDrained
from singleton.effects import DrainInstance
from singleton.events import InstanceDrained

REBALANCE_DRAIN_MAX_S = 600.0


@dataclass(eq=False, repr=False)
class JobMoves:
    """Performs the machines' requests, and passes the replies to `_feed`."""

    _persistence: LazyPersistence
    _regions: Regions
    _feed: Callable[[object], None]

    def drain_shards(self, effect: DrainJobs) -> None:
        """Drain each shard by itself, so that a long job delays no other shard."""
        name, drains = effect.type_name, self._persistence.get().job_tables.drains
        drains.shard_of[name] = self._regions.by_type[name].shard_of
        drains.request(
            {(name, each): partial(self._feed, JobsDrained(name, each)) for each in effect.shards},
            REBALANCE_DRAIN_MAX_S,
        )

    def drain_singleton(self, effect: DrainInstance) -> None:
        """Drain a singleton. A member without a journal has no jobs."""
        drained = partial(self._feed, InstanceDrained(effect.type_name, effect.to))
        if (persistence := self._persistence.opened) is None:
            asyncio.get_running_loop().call_soon(drained)
        else:
            persistence.job_tables.drains.request(
                {(effect.type_name, None): drained}, effect.within_s
            )

    def stopped(self, type_name: str, shards: Iterable[int | None]) -> None:
        """End the drains of actors that have stopped, and may soon return to this member."""
        if (persistence := self._persistence.opened) is not None:
            for shard in shards:
                persistence.job_tables.drains.end((type_name, shard))
