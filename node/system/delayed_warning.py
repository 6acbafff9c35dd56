"""A warning about a condition that is normal for a short time, as during a rolling update."""

import asyncio
from collections.abc import Callable


class DelayedWarning:
    """Warns only if a condition still holds `after_s` after it began."""

    def __init__(self, loop: asyncio.AbstractEventLoop, after_s: float) -> None:
        self._loop = loop
        self._after_s = after_s
        self._timer: asyncio.TimerHandle | None = None

    def begin(self, warn: Callable[[], None]) -> None:
        """Call `warn` after the delay, instead of the function that was passed before."""
        self.end()
        self._timer = self._loop.call_later(self._after_s, warn)

    def end(self) -> None:
        """Cancel the pending warning, if there is one."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
