"""Stop entities that are idle, or least recently used beyond `entities_max`."""

import asyncio
import math
from collections import OrderedDict
from collections.abc import Iterator

from node.actors.cell import Cell
from node.actors.gating.authority import Authority
from node.actors.runtime import Runtime
from node.actors.supervision import PASSIVATION
from node.placement.entities.entity import Entity, LocalShard
from node.placement.entities.pacing import Pacer
from sharding.settings import ShardingSettings

SWEEPS = 8  # idle checks per `idle_s`
SWEEP_MIN_S = 0.01
CHECKS_PER_STEP = 16  # checking an entity is much cheaper than stopping it
LOOKS, ROOM_PAUSE_S = 100, 0.05  # eviction candidates per batch, and the pause between batches


class Passivation:
    """Passivation for one type. Each delivery copies `tick` and updates `lru` itself, for speed."""

    def __init__(
        self, runtime: Runtime, authority: Authority, shards: list[LocalShard | None]
    ) -> None:
        self.tick = 0
        self.lru: OrderedDict[Entity, None] | None = None
        self.woken = OrderedDict[Entity, None]()  # those of `lru` that stored work has started
        self._runtime = runtime
        self._authority = authority
        self._shards = shards
        self.limit: int | None = None
        self._idle_s: float | None = None
        self._is_exempt = False
        self._counts_any = False
        self._is_closed = False
        self._pacer = Pacer(runtime)
        self._sweeper: asyncio.TimerHandle | None = None
        self._evictor: asyncio.TimerHandle | None = None

    def configure(self, settings: ShardingSettings, *, is_remembered: bool) -> None:
        """Apply new settings. Daemons and remembered entities never count as idle."""
        self.limit = settings.entities_max
        self._idle_s = settings.idle_s
        self._is_exempt = is_remembered or settings.daemons
        self._counts_any = settings.activity == "any"
        if self.limit is not None and self.lru is None:
            self.lru = OrderedDict.fromkeys(self._entities())
        self.evict()
        if self._sweeper is None:
            self._sweep_later()

    @property
    def sweep_s(self) -> float:
        """The interval between two sweeps."""
        return max(SWEEP_MIN_S, (self._idle_s or 0.0) / SWEEPS)

    def quiet_sweeps(self) -> float:
        """Return how many of the next sweeps cannot stop an entity, unless one changes.

        A simulation may leave those out, and adds their number to `tick`.
        """
        resting = (entity.used for entity in self._entities() if not entity.is_busy)
        used = math.inf if self._is_exempt else min(resting, default=math.inf)
        if self._counts_any and used < math.inf:
            return 0  # only a sweep notices their activity
        return max(0, used + SWEEPS - self.tick)

    def track(self, entity: Entity) -> None:
        """Count an entity towards `entities_max`."""
        if self.lru is not None:
            if self.limit is not None and entity.cell is None and self.count >= self.limit:
                self.shrink(self.limit - 1)  # so that the stop precedes the start
            self.lru[entity] = None

    def forget(self, entity: Entity) -> None:
        """Undo `track`."""
        if self.lru is not None:
            self.lru.pop(entity, None)
            self.woken.pop(entity, None)

    def mark_woken(self, entity: Entity) -> None:
        """Note that no caller has asked for an entity, so that `shrink` stops it first."""
        if self.lru is not None and entity in self.lru:
            self.woken[entity] = None

    @property
    def count(self) -> int:
        """The entities that count towards `entities_max`. Those that are stopping do not."""
        return len(self.lru or ())

    def shrink(self, count: int) -> bool:
        """Passivate entities that are not busy until `count` remain. Return whether any stopped.

        It checks a bounded number, and moves the busy ones back for the next call.
        """
        before = self.count
        for entities in (self.woken, self.lru) if self.lru and self._authority.is_open else ():
            for _ in range(min(LOOKS, len(entities))):
                if self.count <= count:
                    break
                entity = next(iter(entities))
                if entity.is_busy:
                    entities.move_to_end(entity)
                else:
                    self._passivate(entity)
        return self.count < before

    def evict(self) -> None:
        """Passivate the least recently used entities beyond the limit. A busy one is left for
        later, because its remaining messages would start it again."""
        limit = self.limit
        if limit is None or self.count <= limit:
            return
        self.shrink(limit)
        if self.count <= limit:
            return
        if self._evictor is None and not self._is_closed:
            self._evictor = self._runtime.loop.call_later(ROOM_PAUSE_S, self._evict_again)

    def _evict_again(self) -> None:
        self._evictor = None
        self.evict()

    def _passivate(self, entity: Entity) -> Cell | None:
        """Return the cell that this stops, if any."""
        self.forget(entity)
        cell = entity.cell
        if cell is None or cell.closed:
            return None
        self._runtime.stop(cell.ref, PASSIVATION)
        return cell

    def _entities(self) -> Iterator[Entity]:
        for shard in filter(None, self._shards):
            yield from list(shard.entities.values())

    def _sweep_later(self) -> None:
        self._sweeper = None
        if self._idle_s is not None and not self._is_closed:
            self._sweeper = self._runtime.loop.call_later(self.sweep_s, self._sweep)

    def _sweep(self) -> None:
        self.tick += 1
        self._sweep_later()
        if not self._is_exempt and not self._pacer.has_jobs:
            self._pacer.add(self._stop_idle())

    def _stop_idle(self) -> Iterator[Cell | None]:
        for number, entity in enumerate(self._entities(), 1):
            if self._counts_any:
                self._note_activity(entity)
            if entity.used < self.tick - SWEEPS and not entity.shard.closing:
                if entity.is_busy:
                    entity.used = self.tick
                else:
                    yield self._passivate(entity)
            if number % CHECKS_PER_STEP == 0:
                yield None

    def _note_activity(self, entity: Entity) -> None:
        """Count the messages that reached the entity since the last sweep, but were not routed."""
        cell = entity.cell
        if cell is not None and cell.release_mailbox() and entity.used < self.tick - 1:
            entity.used = self.tick - 1
            if self.lru is not None and entity in self.lru:
                self.lru.move_to_end(entity)

    def close(self) -> None:
        """Cancel the timers."""
        self._is_closed = True
        self._pacer.close()
        for timer in filter(None, (self._sweeper, self._evictor)):
            timer.cancel()
