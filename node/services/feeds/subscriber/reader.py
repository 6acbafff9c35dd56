"""One task's subscription: a cursor on the pages of its process's `SharedSubscription`."""

import asyncio
import math
from collections.abc import Callable
from types import TracebackType
from typing import Any, Self

from node.actors.gating.authority import Authority
from node.actors.gating.hook import GATED_CELL
from node.actors.runtime import Runtime
from node.actors.subscribing import After
from node.errors import MessageError, TenureError
from node.services.feeds import cursors
from node.services.feeds.errors import FeedError, FeedGapError, FeedTimeoutError
from node.services.feeds.events import Reset
from node.services.feeds.protocol import Position
from node.services.feeds.subscriber.pages import Cache, Decode, DecodedPage, find
from node.services.feeds.subscriber.shared import SharedSubscription

_COUNT_MAX = 1 << 20  # more than a page has
_NO_ITEMS: list[tuple[int, Any]] = []
_NOT_OPEN = "a subscription is read inside its block: async with ref.subscribe(…) as items"
_DIVERGED = "its actor was erased or repaired, or the journal has lost items that it had read"


class Reader[T]:
    """Implements `Subscription`. `join` adds it to its `SharedSubscription`, and returns that.

    `_offset` and `_stamp` are those of the last of `_items`, of which `_left` are unread.
    Those belong to `_page`, which the cache may take back at any time.
    """

    __slots__ = (
        "_after",
        "_authority",
        "_cache",
        "_count",
        "_decode",
        "_error",
        "_floats_until",
        "_has_errors",
        "_is_begun",
        "_items",
        "_join",
        "_left",
        "_offset",
        "_page",
        "_runtime",
        "_shared",
        "_stamp",
        "_timeout_s",
        "_waiter",
        "name",
    )

    def __init__(
        self,
        runtime: Runtime,
        cache: Cache,
        join: Callable[[Reader[Any]], SharedSubscription],
        decode: Decode,
        after: After,
        name: str | None,
        timeout_s: float,
    ) -> None:
        self.name = name
        self._decode = decode
        self._runtime = runtime
        self._after = after
        self._timeout_s = timeout_s
        self._join: Callable[[Reader[Any]], SharedSubscription] | None = join
        self._shared: SharedSubscription | None = None
        self._authority: Authority | None = None
        self._items: list[tuple[int, Any]] = []
        self._page: DecodedPage | None = None
        self._cache = cache
        self._count = _COUNT_MAX  # the items to fetch at once; few if it cannot finish its pages
        self._left = self._offset = 0
        self._stamp: int | None = None  # unknown before the first item, if it began in the middle
        self._floats_until = 0  # without an offset, it may skip the items up to this one
        self._waiter: asyncio.Future[DecodedPage | None] | None = None
        self._error: TenureError | None = None
        self._is_begun = self._has_errors = False

    @property
    def offset(self) -> int:
        return self._offset - self._left

    @property
    def cursor(self) -> str:
        """The offset, with the stamp of its item if that is known."""
        return cursors.encode(self.offset, self.stamp)

    @property
    def stamp(self) -> int | None:
        """The stamp of the item at `offset`."""
        return self._stamp if self._page is None else self._page.stamps[-1 - self._left]

    # Opening and closing

    async def __aenter__(self) -> Self:
        join, self._join = self._join, None
        if join is None:
            raise RuntimeError("a subscription is opened once; call subscribe again")
        output, cell = self._runtime.check_thread(), GATED_CELL.get()
        self._authority = None if cell is None else cell.authority
        shared = self._shared = join(self)
        try:
            if output is not None:
                output.before_await(self._runtime.ref_at(None, shared.path))
            deadline = self._runtime.clock() + self._timeout_s
            while not self._is_begun and self._error is None:
                await self._wait(shared, deadline)
            if self._error is not None:
                raise self._error
        except BaseException:
            self.close()
            raise
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self.close()

    def close(self) -> None:
        """End the iteration. Idempotent."""
        shared, self._shared = self._shared, None
        self._put_down()
        if shared is not None:
            shared.remove(self)
            self.wake(None)

    def _put_down(self) -> None:
        """Let go of the page in hand, and stay at the last item that was returned."""
        page = self._page
        self._stamp = self.stamp
        self._offset -= self._left
        self._left = 0
        self._items = _NO_ITEMS
        self._page = None
        if page is not None:
            self._cache.release(page, self)

    # For the cache and the shared subscription

    def page_evicted(self) -> None:
        """Give up the unread items, and fetch only as many next time as it has managed to read."""
        self._count = max(1, len(self._items) - self._left)
        self._put_down()

    def begin(self, position: Position) -> None:
        """Choose the starting point."""
        assert self._shared is not None
        after, (first, last, stamp), shared = self._after, position, self._shared
        self._is_begun = True
        if after is None:
            self._offset = first - 1
            self._floats_until = last
        elif after == "end":
            self._offset = last
        else:
            self._offset, self._stamp = cursors.decode(after)
        is_kept, is_same = first - 1 <= self._offset <= last, self._stamp in (None, stamp)
        if not shared.is_durable:
            self._stamp = stamp if is_kept and is_same else 0  # no feed has 0, so `Reset` follows
        elif not is_kept:
            self._error = self._gap(shared, position)
        elif self._offset == last and not is_same:
            self._error = self._gap(shared, position, _DIVERGED)
        elif self._offset == last:
            self._stamp = stamp
        self.wake(None)

    def fail(self, error: TenureError) -> None:
        """End it with an error, which follows the items that it has in hand."""
        self._error = error
        shared, self._shared = self._shared, None
        if shared is not None:
            shared.remove(self)
        self.wake(None)

    def wake(self, page: DecodedPage | None) -> None:
        """Resume a waiting task. It gets a new `page` even if the feed no longer keeps that."""
        waiter = self._waiter
        if waiter is not None and not waiter.done():
            waiter.set_result(page)

    # Reading

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> tuple[int, T]:
        if self._authority is not None and not self._authority.is_open:
            await asyncio.sleep(0)  # an actor's task is suspended here
        if not self._left:
            await self._refill()
        left = self._left
        self._left = left - 1
        entry = self._items[-left]
        if left == 1:  # its task may never come back for more
            self._items = _NO_ITEMS
            if self._page is not None:
                self._put_down()
        if self._has_errors and isinstance(entry[1], MessageError):
            raise MessageError(f"cannot read item {entry[0]} of {self._shared}: {entry[1]}")
        return entry

    def take_more(self, limit_bytes: int) -> list[tuple[tuple[int, T], int]]:
        """Take about that much of the items in hand, with their stamps, unless one is an error."""
        page, left = self._page, self._left
        if page is None or self._has_errors:
            return []
        count = min(left, limit_bytes * len(page.items) // page.size)
        taken = list(zip(self._items[-left:][:count], page.stamps[-left:], strict=False))
        self._left -= count
        if not self._left:
            self._put_down()
        return taken

    async def _refill(self) -> None:
        deadline, page = math.inf, None
        if self._count < _COUNT_MAX:
            self._count *= 2
        while True:
            shared = self._shared
            if self._error is not None:
                raise self._error
            if shared is None:
                raise RuntimeError(_NOT_OPEN) if self._join else StopAsyncIteration
            if (page is not None and self._enter(shared, page)) or self._look(shared):
                return
            page = None  # an idle reader holds no page
            if shared.link is not None and self._offset == shared.position.last:
                deadline = math.inf
            elif deadline == math.inf:
                deadline = self._runtime.clock() + self._timeout_s
            page = await self._wait(shared, deadline)

    def _enter(self, shared: SharedSubscription, page: DecodedPage) -> bool:
        """Take the next items from a page, if it has them."""
        if page.failure and page.after == self._offset:
            raise FeedError(f"cannot read {shared}: {page.failure}")
        if not page.after <= self._offset < page.end:
            return False
        if self._stamp is not None and self._stamp != page.stamps[self._offset - page.after]:
            if shared.is_durable:
                raise self._gap(shared, shared.position, _DIVERGED)
            return False
        typed = page.read_by(self._decode)
        self._items = typed.items
        self._has_errors = typed.has_errors
        self._left = page.end - self._offset
        self._offset = page.end
        self._stamp = page.stamps[-1]
        if self._left > 1:  # the first is returned at once
            self._page = page
            self._cache.hold(page, self)
        self._floats_until = 0
        return True

    def _look(self, shared: SharedSubscription) -> bool:
        """Take the next items from the cache, or else have them fetched, or return False."""
        first, last, stamp = position = shared.position
        if not shared.is_durable and self._stamp != stamp:
            page = shared.shelf.get(self._offset)
            if page is None or not self._enter(shared, page):
                self._offset = first - 1
                self._stamp = stamp
                self._floats_until = last
                self._items = [(first - 1, Reset())]
                self._left = 1
            return True
        if self._offset < first - 1 <= self._floats_until:
            self._offset = first - 1
            self._stamp = None if shared.is_durable else stamp
        if self._offset == last and self._stamp in (stamp, None):
            return False
        if self._offset >= last:
            raise self._gap(shared, position, _DIVERGED)
        if self._offset < first - 1:
            raise self._gap(shared, position)
        page = find(shared.shelf, self._offset)
        if page is not None and self._enter(shared, page):
            return True
        shared.read(self._offset, self._count)
        return False

    async def _wait(self, shared: SharedSubscription, deadline: float) -> DecodedPage | None:
        runtime, timer = self._runtime, None
        if self._waiter is not None:
            raise RuntimeError("another task is reading this subscription; give each its own")
        if deadline != math.inf:
            if (left_s := deadline - runtime.clock()) <= 0:
                why = shared.trouble or "its actor has not replied"
                raise FeedTimeoutError(f"no host for {shared} within {self._timeout_s:g} s: {why}")
            timer = runtime.loop.call_later(max(left_s, 0.001), self.wake, None)
        waiter: asyncio.Future[DecodedPage | None] = runtime.loop.create_future()
        self._waiter = waiter
        try:
            return await waiter
        finally:
            self._waiter = None
            if timer is not None:
                timer.cancel()

    def _gap(self, shared: SharedSubscription, position: Position, why: str = "") -> FeedGapError:
        first, last, _ = position
        if not why:
            why = "the items after it were deleted"
            why = "it is beyond the end" if self._offset > last else why
        kept = f"items {first} to {last}" if first <= last else f"no item, and ends at {last}"
        error = FeedGapError(
            f"{shared} cannot continue after offset {self._offset}: {why}. It keeps {kept}; "
            f"subscribe again with after=None or after='end'"
        )
        error.first = first
        error.last = last
        self._runtime.count("feeds: gaps")
        return error
