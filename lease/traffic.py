"""What the keepers that share a store object know about that store's load and health."""

import asyncio
import math
import weakref

from lease.record import LeaseRecord
from lease.store import LeaseStore

FRESH_S = 0.5
"""For this long, the outcome of a `look` at one lease stands for the store as a whole."""
STRAINED_S = 30.0
"""For this long after a failed request, the requests of standbys are rationed."""
RATION_PER_S = 1.0
RATION_BURST = 16.0
"""With these, a process with a few leases is never held back."""


class StoreTraffic:
    """Times are on the event loop's clock.

    `paused_until` is the end of the latest `Retry-After`. Until then no keeper reads or starts a
    watch, which leaves the store's capacity to renewals.

    A store need not send that hint, and it cannot tell one process's renewals from another's reads.
    So every process that sees a failure rations its own standbys' requests for a while.
    """

    def __init__(self) -> None:
        self.paused_until = -math.inf
        self._strained_until = -math.inf
        self._ration = RATION_BURST
        self._ration_at = -math.inf
        self._looked_at = -math.inf
        self._look_error: Exception | None = None
        self._looks: dict[asyncio.Event, None] = {}  # in progress, oldest first

    def failed(self, now: float, retry_after_s: float) -> None:
        """Record a failed request of any kind and its hint (0 for none)."""
        self.strained(now)
        if self._look_error is None:
            self._looked_at = -math.inf
        if retry_after_s:
            self.paused_until = max(self.paused_until, now + retry_after_s)

    def strained(self, now: float) -> None:
        """Record a sign of overload: a request that failed or timed out."""
        self._strained_until = now + STRAINED_S

    def admits_standby(self, now: float) -> bool:
        """Return whether a standby may make a request now, and charge it to the ration if so."""
        if now >= self._strained_until:
            return True
        self._ration = min(RATION_BURST, self._ration + (now - self._ration_at) * RATION_PER_S)
        self._ration_at = now
        if self._ration < 1:
            return False
        self._ration -= 1
        return True

    async def look(self, store: LeaseStore, name: str) -> LeaseRecord | None:
        """Call `store.look` and remember the outcome."""
        now, ended = asyncio.get_running_loop().time, asyncio.Event()
        self._looks[ended] = None
        try:
            record = await store.look(name)
        except Exception as error:
            self._looked_at = now()
            self._look_error = error
            raise
        finally:
            del self._looks[ended]
            ended.set()
        self._looked_at = now()
        self._look_error = None
        return record

    async def recent_outcome(self) -> Exception | bool:
        """Return True if a `look` has just succeeded, its error if it failed, or False if there
        was none. Waits for one that is in progress."""
        if self._looks:
            await next(iter(self._looks)).wait()
        if asyncio.get_running_loop().time() - self._looked_at >= FRESH_S:
            return False
        return self._look_error or True


# Stores need not be hashable, so the key is their id. Each keeper keeps its store and loop alive.
_SHARED: weakref.WeakValueDictionary[tuple[int, int], StoreTraffic] = weakref.WeakValueDictionary()


def traffic_of(store: LeaseStore, loop: asyncio.AbstractEventLoop) -> StoreTraffic:
    """Return the object shared by all keepers of `store` on `loop`."""
    return _SHARED.setdefault((id(store), id(loop)), StoreTraffic())
