"""A semaphore for gated code. asyncio's loses a place if the gate closes a woken coroutine."""

import asyncio
from collections import OrderedDict


class Semaphore:
    """Grants up to `size` places, in the order of the requests."""

    def __init__(self, loop: asyncio.AbstractEventLoop, size: int) -> None:
        self._loop = loop
        self._free = size  # It is 0 while any task waits.
        self._waiting = OrderedDict[asyncio.Future[None], None]()

    @property
    def waiting(self) -> int:
        """The number of tasks that wait for a place."""
        return len(self._waiting)

    def reserve(self) -> bool:
        """Take a place if that needs no wait, and return whether it was taken."""
        if not self._free:
            return False
        self._free -= 1
        return True

    async def acquire(self) -> None:
        """Take a place, after the tasks that already wait for one."""
        if self.reserve():
            return
        granted: asyncio.Future[None] = self._loop.create_future()
        self._waiting[granted] = None
        try:
            await granted
        except BaseException:
            self._waiting.pop(granted, None)
            if granted.done() and not granted.cancelled():
                self.release()
            raise

    def release(self) -> None:
        """Pass a place to the task that has waited longest, or else free it."""
        while self._waiting and not self._loop.is_closed():
            granted, _ = self._waiting.popitem(last=False)
            if not granted.cancelled():
                granted.set_result(None)
                return
        self._free += 1
