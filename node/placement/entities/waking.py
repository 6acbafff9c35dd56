"""Start entities for their stored work, within `entities_max`.

A message starts its entity even beyond the limit, because its sender waits. Stored work can wait
instead, so it takes the place of an entity that has stopped, and leaves some places to callers.
"""

import itertools
from collections.abc import Callable

from node.actors.runtime import Runtime
from node.placement.entities.entity import Entity
from node.placement.entities.lifecycle import EntityLifecycle

SPARE_PART = 10  # a tenth of the limit is left to callers, and a tenth is assured to stored work
STALLED_S = 30.0


class Waking:
    """`wake` starts the entity with an id, and returns it unless it is known or not local."""

    def __init__(
        self,
        runtime: Runtime,
        path: str,
        lifecycle: EntityLifecycle,
        wake: Callable[[str], Entity | None],
    ) -> None:
        self._runtime = runtime
        self._path = path
        self._lifecycle = lifecycle
        self._passivation = lifecycle.passivation
        self._wake = wake
        self._full_since: float | None = None

    @property
    def remembers(self) -> bool:
        """Whether the entities start with their shard, and a passivation would forget them."""
        kind = self._lifecycle.kind
        return kind is not None and kind.store is not None

    def start(self, entity_id: str) -> None:
        """Start an entity without a message."""
        if (entity := self._wake(entity_id)) is not None:
            self._passivation.mark_woken(entity)

    def make_room(self, wanted: int) -> int:
        """Return how many of `wanted` entities may start now, and passivate others for the rest."""
        passivation, limit = self._passivation, self._passivation.limit
        if limit is None or not wanted:
            return wanted
        spare = limit // SPARE_PART
        level = limit - spare
        wanted = min(wanted, level)
        is_coming = passivation.shrink(level - wanted) or passivation.count < level
        room = level - self._lifecycle.entity_count
        if room <= 0 and not is_coming:
            # Busy entities fill the limit. If they are the callers', the backlog gets its share.
            share = max(1, spare)
            busy = (entity for entity in passivation.woken if entity.is_busy)
            room = share - len(list(itertools.islice(busy, share)))
        if room > 0:
            self._full_since = None
            return min(room, wanted)
        return wanted if self._is_stalled(limit) else 0

    def _is_stalled(self, limit: int) -> bool:
        """Jobs can keep their entities busy for days, and other work must not wait for that."""
        now = self._runtime.loop.time()
        if self._full_since is None:
            self._full_since = now
        if now - self._full_since < STALLED_S:
            return False
        self._full_since = None
        text = "starting entities with due work beyond entities_max, because all others stay busy"
        self._runtime.log(text, self._path, entities_max=limit)
        return True
