"""Tell a process that keeps stalling from one that was paused in a single burst."""

import asyncio
import itertools
from collections import deque
from collections.abc import Callable
from contextvars import Context

SAMPLE_S = 5.0
SAMPLES = 12  # They cover a minute.
PAUSES_MIN = 6  # This is the rate at which the alert TenureMemberStalling begins.
PERIODS_MIN = 3


class Stalls:
    """Samples the total that `pauses` returns, until it is closed."""

    def __init__(self, loop: asyncio.AbstractEventLoop, pauses: Callable[[], int]) -> None:
        self._loop = loop
        self._pauses = pauses
        self._totals: deque[int] = deque(maxlen=SAMPLES)
        self._sample()

    def count(self) -> int:
        """Return the pauses of about the last minute, or 0 if they were few or came in a burst."""
        totals = (*self._totals, self._pauses())
        counts = [after - before for before, after in itertools.pairwise(totals) if after > before]
        return sum(counts) if sum(counts) >= PAUSES_MIN and len(counts) >= PERIODS_MIN else 0

    def close(self) -> None:
        """Cancel the timer, which would keep the system in memory."""
        self._timer.cancel()

    def _sample(self) -> None:
        self._totals.append(self._pauses())
        self._timer = self._loop.call_later(SAMPLE_S, self._sample, context=Context())
