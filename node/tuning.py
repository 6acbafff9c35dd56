"""Garbage collector and allocator tuning for a process that mainly runs actors.

The settings are process-wide, so the command line applies them and the library does not.
"""

from __future__ import annotations

import asyncio
import gc
import logging
import sys
import time
from collections.abc import Callable
from typing import Protocol

from node.libc import linux_function

logger = logging.getLogger(__name__)

YOUNG_MAX = 10_000
YOUNG_ROUNDS = 20
OLD_ROUNDS = 20
KEPT_BYTES_MAX = 64 * 1024 * 1024
MAPPED_BYTES_MIN = 16 * 1024 * 1024
ACTORS_MIN = 25_000
GROWTH_MAX = 2.0
SLOW_S = 0.5

_M_TRIM_THRESHOLD, _M_MMAP_THRESHOLD = -1, -3  # from glibc's malloc.h


def tune_process() -> None:
    """Collect garbage less often and keep freed memory for reuse. Call it once, after loading.

    CPython looks for cycles every 700 container allocations, which can cost a busy member a quarter
    of its time. This raises the threshold to 10,000 and exempts existing objects.

    glibc returns freed blocks of 128 KiB or more to the kernel and faults them in again, which
    costs a third of the time of 1 MiB messages. This makes it keep up to 64 MiB. Other C libraries
    are not tuned.
    """
    gc.freeze()
    gc.set_threshold(YOUNG_MAX, YOUNG_ROUNDS, OLD_ROUNDS)
    mallopt = linux_function("mallopt")
    if mallopt is not None:  # musl has none
        mallopt(_M_TRIM_THRESHOLD, KEPT_BYTES_MAX)
        mallopt(_M_MMAP_THRESHOLD, MAPPED_BYTES_MIN)


class _Runtime(Protocol):
    loop: asyncio.AbstractEventLoop

    @property
    def actor_count(self) -> int: ...


def limit_collection_pauses(runtime: _Runtime) -> Callable[[], None]:
    """Keep the collector from blocking a member with very many actors. Pass `system.runtime`.

    CPython's full collection visits every object without a break, which takes seconds for a few
    hundred thousand entities, and runs whenever the heap has grown by a quarter. From `ACTORS_MIN`
    actors on, the survivors of young collections are therefore frozen, which hides them from the
    collector. Reference counting still frees them, unless they are part of a cycle. To reclaim
    those, a full collection runs when the heap is `GROWTH_MAX` times as large as the number of
    actors explains.

    Returns a function that ends this.
    """
    return _Freezer(runtime).close


class _Freezer:
    """Heap sizes are counted in the allocator's blocks."""

    def __init__(self, runtime: _Runtime) -> None:
        self._runtime = runtime
        self._empty_blocks = sys.getallocatedblocks()
        self._actors = 0  # when `_blocks` was measured; 0 while nothing is being frozen
        self._blocks = 0
        self._most_actors = 0  # since then, so that a leave or a hand-off causes no collection
        self._is_due = False
        gc.callbacks.append(self._collected)

    def close(self) -> None:
        if self._collected in gc.callbacks:
            gc.callbacks.remove(self._collected)
            if self._actors:
                gc.unfreeze()

    def _collected(self, phase: str, info: dict[str, int]) -> None:
        """Called by the collector, on any thread."""
        if phase != "stop" or info["generation"] == 0 or self._is_due:
            return
        if not self._actors and not self._measure():
            return
        gc.freeze()
        self._most_actors = max(self._most_actors, self._runtime.actor_count)
        per_actor = max(0, self._blocks - self._empty_blocks) / self._actors
        explained = self._blocks + per_actor * (self._most_actors - self._actors)
        loop = self._runtime.loop
        if sys.getallocatedblocks() > GROWTH_MAX * explained and not loop.is_closed():
            self._is_due = True  # a collection cannot start inside another
            loop.call_soon_threadsafe(self._collect_all)

    def _measure(self) -> bool:
        """Take the present heap as the expected one, and return whether to freeze."""
        count = self._runtime.actor_count
        self._blocks = sys.getallocatedblocks() if count >= ACTORS_MIN else 0
        # Another allocator reports no blocks, so growth could not be noticed.
        self._actors = self._most_actors = count if self._blocks else 0
        return bool(self._actors)

    def _collect_all(self) -> None:
        begun_at = time.monotonic()
        gc.unfreeze()
        freed = gc.collect()
        if self._measure():
            gc.freeze()
        self._is_due = False
        if (took_s := time.monotonic() - begun_at) >= SLOW_S:
            logger.warning(
                "a full garbage collection blocked the event loop; avoid reference cycles in "
                "actors, run fewer per member, or raise contact_s and down_after_s",
                extra={"took_s": round(took_s, 3), "actors": self._actors, "freed": freed},
            )
