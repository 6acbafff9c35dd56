"""Keep the calls of concurrent tasks in the order in which they were made.

A call may first wait for the journal. The run queue can start a later one after that wait has ended
and before the earlier one is resumed, and it would then be sent first.
"""

import asyncio
from collections import OrderedDict
from collections.abc import Awaitable


class Line:
    """The calls of one execution that are being prepared, in the order in which they were made."""

    __slots__ = ("_places",)

    def __init__(self) -> None:
        self._places = OrderedDict[object, asyncio.Future[None] | None]()  # None while it prepares

    async def after(self, preparation: Awaitable[None]) -> None:
        """Await `preparation`, and then wait until all earlier calls of `after` have returned."""
        places = self._places
        places[preparation] = None
        try:
            await preparation
            if next(iter(places)) is not preparation:
                ready = places[preparation] = asyncio.get_running_loop().create_future()
                await ready
        finally:
            was_first = next(iter(places)) is preparation
            del places[preparation]
            if was_first:
                self._release()

    def _release(self) -> None:
        """Wake the prepared tasks at the head of the line together, so that they share a turn."""
        for ready in self._places.values():
            if ready is None or ready.done():
                return
            ready.set_result(None)
