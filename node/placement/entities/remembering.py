"""Keep one region's remembered entity ids in their store.

A shard is released only after its writes have completed, so that a late write cannot undo one by
the next host. A failed request is retried with backoff while the region buffers the messages. If
the store has lost its data, the ids of the local entities are written again.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from itertools import islice
from typing import TYPE_CHECKING

from node.actors.service_tasks import start_service_task
from node.errors import EntityStoreFullError, EntityStoreUnavailableError
from sharding.settings import shard_of

if TYPE_CHECKING:
    from node.actors.runtime import Runtime
    from node.entity_stores.store import EntityStore


RETRY_S, RETRY_MAX_S = 0.25, 5.0
REQUESTS_MAX = 32
"""Concurrent loads and updates. More would time out in the store's queue."""
LOOK_S = 5.0
"""The interval between checks for data loss in the store."""


class _Writes:
    """One shard's pending writes: each id, and whether to add or remove it."""

    __slots__ = ("is_awaited", "lost", "task", "then", "wanted")

    def __init__(self) -> None:
        self.lost = False  # all live ids must be written again
        self.wanted: dict[str, bool] = {}
        self.then: list[Callable[[], None]] = []
        self.is_awaited = False  # the shard is released after them
        self.task: asyncio.Task[None] | None = None


class _Troubles:
    """Descriptions of problems, by kind and shard. Every ask that times out reads them."""

    def __init__(self) -> None:
        self._by_kind: dict[str, dict[int, tuple[int, str]]] = {}  # newest last
        self._count = 0

    def add(self, kind: str, shard: int, words: str) -> None:
        self.remove(kind, shard)
        self._count += 1
        self._by_kind.setdefault(kind, {})[shard] = (self._count, words)

    def remove(self, kind: str, shard: int) -> str:
        return self._by_kind.get(kind, {}).pop(shard, (0, ""))[1]

    def newest(self) -> tuple[str, ...]:
        last = [next(reversed(each.values())) for each in self._by_kind.values() if each]
        return tuple(dict.fromkeys(words for _, words in sorted(last, reverse=True)))


class Remembering:
    """One type's client of an `EntityStore`."""

    def __init__(
        self, runtime: Runtime, store: EntityStore, type_name: str, shard_count: int
    ) -> None:
        self.store = store
        self._shard_count = shard_count
        self._resharding: asyncio.Task[None] | None = None
        self._runtime = runtime
        self._type_name = type_name
        self._loads: dict[int, asyncio.Task[None]] = {}
        self._writes: dict[int, _Writes] = {}
        self._living: dict[int, set[str]] = {}  # the ids that the store should have, by shard
        self._losses: int | None = None  # the store's loss count at the last check
        self._closing: dict[int, Callable[[], None]] = {}  # what to call at each one's release
        self._settling: list[int] = []  # those that have yet to be checked for data loss
        self._abandoned: set[int] = set()  # see `stop_waiting`
        self._is_closed = False
        self._settler: asyncio.Task[None] | None = None
        self._requests = asyncio.Semaphore(REQUESTS_MAX)
        self._refused: dict[int, dict[str, None]] = {}  # live ids that the full store rejected
        self._troubles = _Troubles()
        # Its checks also keep a standby's connection open, which a full server would refuse later.
        note = runtime.diagnostics.note_ended_task
        self._watcher = runtime.context.copy().run(
            start_service_task, runtime.loop, self._watch(), lambda: self._is_closed, note
        )

    @property
    def troubles(self) -> tuple[str, ...]:
        """The newest description of each kind of problem, most recent first."""
        return self._troubles.newest()

    def load(self, shard: int, then: Callable[[frozenset[str]], None]) -> None:
        """Load a shard's ids and pass them to `then`, unless `forget` is called first."""
        self._loads[shard] = self._runtime.loop.create_task(self._load(shard, then))

    def forget(self, shard: int) -> bool:
        """Cancel a shard's load, and return whether one was running."""
        task = self._loads.pop(shard, None)
        if task is None:
            return False
        task.cancel()
        return True

    def write(self, shard: int, entity_id: str, *, lives: bool, then: Callable[[], None]) -> None:
        """Add or remove an id, and call `then` once that is stored. The last write wins."""
        living = self._living.setdefault(shard, set())
        (living.add if lives else living.discard)(entity_id)
        writes = self._writes_of(shard)
        writes.wanted.pop(entity_id, None)
        writes.wanted[entity_id] = lives
        writes.then.append(then)

    def settled(self, shard: int, then: Callable[[], None]) -> None:
        """Call `then` after a check for data loss, once the shard's writes have completed."""
        self._closing[shard] = then
        if shard in self._abandoned:
            self._release(shard)
            return
        self._settling.append(shard)
        if self._settler is None:
            self._settler = self._runtime.loop.create_task(self._settle())

    def stop_waiting(self) -> None:
        """Release the present shards without their pending writes, as a crash would."""
        self._abandoned = set(self._living)
        for shard in list(self._closing):
            self._release(shard)

    def close(self) -> None:
        """Cancel all requests."""
        self._is_closed = True
        writers = (writes.task for writes in self._writes.values())
        for task in (
            *self._loads.values(),
            *writers,
            self._settler,
            self._watcher,
            self._resharding,
        ):
            if task is not None:
                task.cancel()
        self._loads.clear()
        self._writes.clear()

    async def _load(self, shard: int, then: Callable[[frozenset[str]], None]) -> None:
        if not self._living:  # the count cannot change while this member hosts a shard
            await self._reshard(distrusts_counts=False)
        ids = await self._read(shard)
        if len(own := self._own(shard, ids)) < len(ids):
            await self._reshard(distrusts_counts=True)  # release 0.2 does not store its count
            own = self._own(shard, await self._read(shard))
        self._loads.pop(shard, None)
        self._living[shard] = set(own)
        self._runtime.isolate(then, own)

    def _own(self, shard: int, ids: frozenset[str]) -> frozenset[str]:
        """Leave out the ids of other shards, whose hosts would run them too."""
        return frozenset(each for each in ids if shard_of(each, self._shard_count) == shard)

    async def _read(self, shard: int) -> frozenset[str]:
        async def request() -> frozenset[str]:
            if self._losses is None:
                self._losses = await self.store.losses()
            return frozenset(await self.store.load(self._type_name, shard))

        return await self._retry("read", shard, request)

    async def _reshard(self, *, distrusts_counts: bool) -> None:
        """Wait until the ids are stored under this member's count. Concurrent loads share this."""
        from node.placement.entities.resharding import Resharding

        async def add(shard: int, ids: Sequence[str]) -> Sequence[str]:
            return await self._add_what_fits(shard, ids, len(ids))

        async def run() -> None:
            resharding = Resharding(
                self._shard_count, self._read, add, lambda shard, ids: self._update(shard, (), ids)
            )
            moved, left = await resharding.run(distrusts_counts=distrusts_counts)
            path, count = f"/sharding/{self._type_name}", self._shard_count
            if moved:
                text = "shard_count has changed; remembered entities were moved to their new shards"
                self._runtime.log(text, path, shard_count=count, moved=moved)
            if left:
                text = "remembered entities do not fit into their new shards; raise shard_count"
                self._runtime.log(text, path, level=logging.ERROR, shard_count=count, left=left)

        if self._resharding is None or self._resharding.done():
            self._resharding = self._runtime.loop.create_task(run())
        await asyncio.shield(self._resharding)

    async def _watch(self) -> None:
        while True:
            await asyncio.sleep(LOOK_S)
            await self._check_for_loss()

    async def _check_for_loss(self) -> None:
        """Write all live ids again if the store has lost its data."""
        try:
            losses = await self.store.losses()
        except EntityStoreUnavailableError:
            return  # the next write or check reports it
        except Exception as error:  # noqa: BLE001  # a custom store may raise anything
            path = f"/sharding/{self._type_name}"
            self._runtime.log("cannot check the entity store for data loss", path, exc_info=error)
            return
        before, self._losses = self._losses, losses
        if self._living and before is not None and before != losses:
            self._write_again()

    def _write_again(self) -> None:
        from node.placement.entities.resharding import COUNTS_SHARD

        self._runtime.count("sharding: entity store losses")
        words = "the entity store lost its data; the ids of local entities are written again"
        path, store = f"/sharding/{self._type_name}", self.store.identity
        self._runtime.log(words, path, level=logging.ERROR, store=store)
        self._writes_of(COUNTS_SHARD).wanted[str(self._shard_count)] = True
        for shard in [shard for shard, living in self._living.items() if living]:
            self._writes_of(shard).lost = True
            self._troubles.add("lost", shard, f"{words}: {store}")

    def _writes_of(self, shard: int) -> _Writes:
        """Return a shard's pending writes, and make sure that a task performs them."""
        writes = self._writes.setdefault(shard, _Writes())
        if writes.task is None:
            writes.task = self._runtime.loop.create_task(self._write(shard, writes))
        return writes

    async def _settle(self) -> None:
        """Release shards in batches that share one check for data loss."""
        await asyncio.sleep(0)  # an eager task must not finish before it is assigned
        try:
            while self._settling:
                batch, self._settling = self._settling, []
                await self._check_for_loss()
                for shard in filter(self._closing.__contains__, batch):
                    writes = self._writes.get(shard)
                    if writes is None:
                        self._release(shard)
                    else:
                        writes.is_awaited = True
        finally:
            self._settler = None

    async def _write(self, shard: int, writes: _Writes) -> None:
        while writes.wanted or writes.lost:
            wanted, writes.wanted = writes.wanted, {}
            then, writes.then = writes.then, []
            lost, writes.lost = writes.lost, False
            if lost:
                wanted = dict.fromkeys(sorted(self._living[shard]), True) | wanted
            await self._write_all(shard, wanted)
            if lost and not writes.lost:
                self._troubles.remove("lost", shard)
            for callback in then:
                self._runtime.isolate(callback)
        del self._writes[shard]
        if writes.is_awaited:
            self._release(shard)

    def _release(self, shard: int) -> None:
        if (writes := self._writes.pop(shard, None)) and writes.task is not None:
            writes.task.cancel()
            self._troubles.remove("lost", shard)
        self._abandoned.discard(shard)
        self._living.pop(shard, None)
        self._refused.pop(shard, None)
        self._troubles.remove("full", shard)
        self._runtime.isolate(self._closing.pop(shard))

    async def _write_all(self, shard: int, wanted: dict[str, bool]) -> None:
        remove = [entity_id for entity_id, lives in wanted.items() if not lives]
        refused = {each: None for each in self._refused.get(shard, ()) if each not in wanted}
        add = [entity_id for entity_id, lives in wanted.items() if lives]
        add += islice(refused, len(remove))  # each removal makes space for one
        for entity_id in add:
            refused.pop(entity_id, None)
        error = await self._update(shard, add, remove)
        if error is not None:
            if remove:
                await self._update(shard, (), remove)
            left = await self._add_what_fits(shard, add, len(add) if remove else len(add) // 2)
            refused |= dict.fromkeys(left)
            self._is_full(shard, error, len(left))
        self._refused[shard] = refused
        if not refused:
            self._troubles.remove("full", shard)

    async def _add_what_fits(self, shard: int, ids: Sequence[str], part: int) -> Sequence[str]:
        """Add ids in ever smaller batches, starting at `part`; return those that do not fit."""
        while part and ids:
            if await self._update(shard, ids[:part], ()) is None:
                ids = ids[part:]
            else:
                part //= 2
        return ids

    async def _update(
        self, shard: int, add: Sequence[str], remove: Sequence[str]
    ) -> EntityStoreFullError | None:
        """Update the store, and return the error if it is full."""

        async def request() -> EntityStoreFullError | None:
            try:
                await self.store.update(self._type_name, shard, add=add, remove=remove)
            except EntityStoreFullError as error:
                return error
            return None

        return await self._retry("written", shard, request)

    async def _retry[T](self, what: str, shard: int, request: Callable[[], Awaitable[T]]) -> T:
        """Retry a request with backoff until it succeeds."""
        pause_s = RETRY_S
        try:
            while True:
                try:
                    async with self._requests:
                        return await request()
                except asyncio.CancelledError as error:
                    if _is_cancelled():
                        raise
                    self._failed(what, shard, error)  # a task inside the store was cancelled
                # any error of a store counts as unavailability
                except Exception as error:  # noqa: BLE001
                    self._failed(what, shard, error)
                await asyncio.sleep(pause_s)
                pause_s = min(2 * pause_s, RETRY_MAX_S)
        finally:
            self._troubles.remove(what, shard)

    def _is_full(self, shard: int, error: EntityStoreFullError, count: int) -> None:
        """Report ids that were not stored. Their entities run, but do not restart after a move."""
        if not count:
            return
        self._runtime.count("sharding: entities not remembered", count)
        words = "the entity store is full; the newest entities will not be restarted elsewhere"
        self._troubles.add("full", shard, f"{words}: {error}")
        path = f"/sharding/{self._type_name}"
        self._runtime.log(words, path, shard=shard, count=count, why=str(error))

    def _failed(self, what: str, shard: int, error: BaseException) -> None:
        self._runtime.count("sharding: entity store failures")
        path = f"/sharding/{self._type_name}"
        is_known = isinstance(error, EntityStoreUnavailableError)
        why = str(error) if is_known else f"{type(error).__name__}: {error}"
        words = f"the entity store is unavailable: {why}"
        if self._troubles.remove(what, shard) != words and not is_known:
            text = "the entity store raised an unexpected exception; retrying"
            self._runtime.log(text, path, shard=shard, exc_info=error)
        self._troubles.add(what, shard, words)
        self._runtime.log(f"the entity store cannot be {what} now", path, shard=shard, why=why)


def _is_cancelled() -> bool:
    task = asyncio.current_task()
    return task is None or task.cancelling() > 0
