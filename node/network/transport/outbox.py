"""The send queue of one connection, used by both the real and the simulated transport.

`ControlOutbox` batches messages behind one frame head. `DataOutbox` also alternates the chunks of
large messages with frames of small ones, so that neither blocks the other. Messages to one
recipient keep their order: those that follow a large one wait for its last chunk.

This is the hot path: a message costs one addition, one comparison and two appends.
"""

import asyncio
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple, Protocol

from node.network.transport.chunking import OPEN_MAX, Buffer, Piece, only_piece, pieces
from node.network.transport.interning import Names
from node.serialization.shape_tables import SentShapes

# Frames are filled up to this size. A larger payload gets a frame of its own.
FRAME_BYTES_TARGET = 64 * 1024
# Memory charged per queued message besides its payload, because the object is kept until sent.
ITEM_BYTES = 200


class Frame(NamedTuple):
    """One ZeroMQ message. `items` are lost if it is not sent; sending frees `cost` pending
    bytes."""

    parts: tuple[Buffer, ...]
    items: Sequence[object]
    cost: int


class Outbox(Protocol):
    """A link's view of its queue. `is_dirty` is true from a `wake` until the queue is emptied."""

    is_dirty: bool

    @property
    def pending_bytes(self) -> int:
        """The size of the queue in bytes."""

    def next_frame(self, *, full_only: bool) -> Frame | None:
        """Return the next frame, or None. With `full_only`, a partly filled one is held back."""

    def sent(self, frame: Frame) -> None:
        """Record that the socket accepted a frame."""

    def drain(self) -> Iterator[object]:
        """Empty the queue and yield the unsent items in order."""

    def bar(self) -> None:
        """Reject new messages until `unbar`, because the peer is unreachable."""

    def unbar(self) -> None:
        """Accept messages again, because the connection is established."""

    def close(self) -> None:
        """Reject all further messages, because the connection has ended."""


class ControlOutbox:
    """The queue of a control link. `head()` starts each frame; `wake()` signals new data."""

    __slots__ = ("_head", "_pending_bytes_max", "_queue", "_wake", "is_dirty", "pending_bytes")

    def __init__(
        self, head: Callable[[], bytes], wake: Callable[[], None], *, pending_bytes_max: int
    ) -> None:
        self._head = head
        self._wake = wake
        self.is_dirty = False
        self._pending_bytes_max = pending_bytes_max
        self._queue: deque[bytes] = deque()
        self.pending_bytes = 0

    def push(self, payload: bytes) -> bool:
        """Queue a payload. Return False if the queue is full."""
        size = len(payload)
        if self.pending_bytes + size > self._pending_bytes_max:
            return False
        self._queue.append(payload)
        self.pending_bytes += size
        if not self.is_dirty or self.pending_bytes >= FRAME_BYTES_TARGET:
            self.is_dirty = True
            self._wake()
        return True

    def next_frame(self, *, full_only: bool) -> Frame | None:
        queue = self._queue
        if full_only and self.pending_bytes < FRAME_BYTES_TARGET:
            return None
        if not queue:
            return None
        head = self._head()
        batch = [queue.popleft()]
        size = len(head) + len(batch[0])
        while queue and size + len(queue[0]) <= FRAME_BYTES_TARGET:
            size += len(queue[0])
            batch.append(queue.popleft())
        return Frame((b"".join([head, *batch]),), batch, size - len(head))

    def sent(self, frame: Frame) -> None:
        self.pending_bytes -= frame.cost

    def drain(self) -> Iterator[object]:
        while self._queue:
            yield self._queue.popleft()
        self.pending_bytes = 0

    def bar(self) -> None:
        """Do nothing: control messages are few and probe the peer, so they await the next dial."""

    def unbar(self) -> None:
        pass

    def close(self) -> None:
        """Do nothing: no sender waits for a control link."""


class _Stream:
    """A large message in progress. Messages that must not overtake it wait in `followers`."""

    __slots__ = ("cost", "followers", "item", "pieces")

    def __init__(self, chunks: Iterator[Piece], item: object, cost: int) -> None:
        self.pieces = chunks
        self.item = item
        self.cost = cost
        self.followers: list[_Waiting] = []


class _Waiter:
    """A sender that waits for capacity, at most until the total cost sent reaches `due`."""

    __slots__ = ("due", "woken")

    def __init__(self, woken: asyncio.Future[None], due: int) -> None:
        self.woken = woken
        self.due = due


class _Waiting(NamedTuple):
    key: str
    payload: bytes | _Stream
    item: object


class DataOutbox:
    """The queue of a data link. It implements `DataLink` and lasts as long as its connection.

    `head(version, is_piece)` returns the head of a frame. `wake()` signals new data or a full
    frame. `names` is the connection's interning table.
    """

    __slots__ = (
        "_active",
        "_frames",
        "_head",
        "_is_barred",
        "_items",
        "_mixed",
        "_number",
        "_payloads",
        "_pending_bytes_max",
        "_room_waiters",
        "_sealed_cost",
        "_sent_cost",
        "_size",
        "_takes_piece",
        "_wake",
        "is_dirty",
        "is_ended",
        "is_streaming",
        "names",
        "takes_short",
        "urgent_count",
        "version",
    )

    def __init__(
        self,
        head: Callable[[int, bool], bytes],
        wake: Callable[[], None],
        *,
        version: int,
        pending_bytes_max: int,
    ) -> None:
        self.version = version
        self.names = Names(SentShapes())
        self._sealed_cost = 0  # of everything queued except the open frame
        self.is_streaming = False  # a large message is queued or in progress
        self.is_ended = False
        self.is_dirty = False
        self.takes_short = True
        self.urgent_count = 0
        self._is_barred = False  # it counts as full, but can be reopened, unlike an ended one
        self._head = head
        self._wake = wake
        self._pending_bytes_max = pending_bytes_max
        self._payloads: list[bytes] = []  # of the open frame
        self._items: list[object] = []
        self._size = 0
        # Sealed frames: (payloads or one chunk, items, cost).
        self._frames: deque[tuple[list[bytes] | Piece, Sequence[object], int]] = deque()
        self._mixed: deque[_Waiting] = deque()  # while streaming: everything, in order
        self._active: dict[str, _Stream] = {}  # recipient -> large message in progress
        self._takes_piece = True  # chunks and other frames alternate, so that neither starves
        self._number = 0  # of the latest large message
        self._sent_cost = 0  # total since the start
        self._room_waiters: deque[_Waiter] = deque()

    # Queueing

    @property
    def pending_bytes(self) -> int:
        """The queued bytes, plus `ITEM_BYTES` per message."""
        return self._sealed_cost + self._size + ITEM_BYTES * len(self._items)

    @property
    def is_full(self) -> bool:
        """Whether new messages are rejected."""
        return self.pending_bytes >= self._pending_bytes_max or self.is_ended or self._is_barred

    @property
    def is_busy(self) -> bool:
        """Whether it is full only because of the byte limit."""
        return self.is_full and not (self.is_ended or self._is_barred)

    @property
    def takes_answers(self) -> bool:
        """Whether replies and other awaited messages fit. Their limit is twice as high."""
        return (
            self.pending_bytes < 2 * self._pending_bytes_max
            and not self.is_ended
            and not self._is_barred
        )

    def _update_takes_short(self) -> None:
        self.takes_short = not (self.is_streaming or self.is_full)

    def send(self, payload: bytes, item: object, key: str) -> None:
        """Queue a message for the recipient `key`. `drain` yields `item` if it is never sent.

        Check `is_full` first. The byte limit may be exceeded by one message.
        """
        if self.is_streaming:
            self._sealed_cost += len(payload) + ITEM_BYTES
            self._mixed.append(_Waiting(key, payload, item))
            self.is_dirty = True
            self._wake()
        else:
            self.send_short(payload, item)

    def send_short(self, payload: bytes, item: object) -> None:
        """The fast path of `send`, if `takes_short`. The limit may be exceeded by one frame."""
        size = self._size + len(payload)
        if size > FRAME_BYTES_TARGET and self._size:
            self._seal()
            self._payloads.append(payload)
            self._items.append(item)
            self._size = size = len(payload)
            if self.pending_bytes >= self._pending_bytes_max:
                self.takes_short = False
            self.is_dirty = True
            self._wake()
            return
        self._payloads.append(payload)
        self._items.append(item)
        self._size = size
        if not self.is_dirty:
            self.is_dirty = True
            self._wake()

    def hurry(self) -> None:
        """Send the open frame now, instead of at the end of the turn."""
        if self._size and not self.is_streaming:
            self._seal()
            self.is_dirty = True
            self._wake()

    def send_piece(self, piece: Piece, item: object) -> None:
        """Queue a message of one chunk. Requires `takes_short`; the envelope may use `names`."""
        if self._size:
            self._seal()
        cost = len(piece.header) + len(piece.data) + ITEM_BYTES
        self._frames.append((piece, (item,), cost))
        self._sealed_cost += cost
        if self._sealed_cost >= self._pending_bytes_max:
            self.takes_short = False
        self.is_dirty = True
        self._wake()

    def send_large(self, envelope: bytes, parts: Sequence[bytes], item: object, key: str) -> None:
        """Queue a message in chunks. `envelope` must not depend on `names`."""
        if len(parts) == 1 and not self.is_streaming:
            piece = only_piece(envelope, parts[0])
            if piece is not None:
                self.send_piece(piece, item)
                return
        cost = len(envelope) + sum(map(len, parts)) + ITEM_BYTES
        self._sealed_cost += cost
        if not self.is_streaming:
            if self._size:
                self._seal()
            self.is_streaming = True
            self.takes_short = False
        self._number += 1
        stream = _Stream(pieces(self._number, envelope, parts), item, cost)
        self._mixed.append(_Waiting(key, stream, item))
        self.is_dirty = True
        self._wake()

    def revise(self, replace: Callable[[object], bytes | None]) -> int:
        """See `DataLink`. A large message stays once its first chunk has been sent."""
        if not self.pending_bytes:
            return 0
        before = self.pending_bytes
        if self._size:
            self._seal()
        frames, self._frames = self._frames, deque()
        for payloads, items, cost in frames:
            self._sealed_cost -= cost
            if isinstance(payloads, Piece):
                if replace(items[0]) is None:
                    self._frames.append((payloads, items, cost))
                    self._sealed_cost += cost
                continue
            for payload, item in zip(payloads, items, strict=True):
                other = replace(item)
                if other != b"":
                    self._payloads.append(other or payload)
                    self._items.append(None if other else item)
                    self._size += len(other or payload)
            if self._size:
                self._seal()
        mixed, self._mixed = self._mixed, deque()
        for waiting in mixed:
            if replace(waiting.item) is None:
                self._mixed.append(waiting)
            elif isinstance(waiting.payload, _Stream):
                self._sealed_cost -= waiting.payload.cost
            else:
                self._sealed_cost -= len(waiting.payload) + ITEM_BYTES
        self._sent_cost += before - self.pending_bytes
        self._update_takes_short()
        self._wake_first()
        return len(self._mixed) + sum(len(items) for _, items, _ in self._frames)

    async def room(self) -> None:
        """Wait for capacity, in FIFO order. Return immediately if the link is barred or closed.

        A sender proceeds when the queue is less than half full, which leaves capacity for `tell`,
        or when everything queued before it has been sent, so that `tell` cannot starve it.
        """
        if not self._room_waiters and self._has_room(0):
            return
        loop = asyncio.get_running_loop()
        waiter = _Waiter(loop.create_future(), self._sent_cost + self.pending_bytes)
        self._room_waiters.append(waiter)
        try:
            while True:
                await waiter.woken
                if self._has_room(waiter.due):
                    return
                waiter.woken = loop.create_future()  # lost the race; keep the position
        finally:
            self._room_waiters.remove(waiter)
            self._wake_first()

    def _has_room(self, due: int) -> bool:
        """Return whether a waiter with this `due` may send one message."""
        if self.is_ended or self._is_barred:
            return True
        if self.pending_bytes * 2 < self._pending_bytes_max:
            return True
        return 0 < due <= self._sent_cost and self.pending_bytes < self._pending_bytes_max

    # Sending

    def next_frame(self, *, full_only: bool) -> Frame | None:
        if self._frames:
            payloads, items, cost = self._frames.popleft()
        elif self._size and not full_only:
            payloads, items = self._payloads, self._items  # `_seal`, inlined
            cost = self._size + ITEM_BYTES * len(items)
            self._sealed_cost += cost
            self._payloads = []
            self._items = []
            self._size = 0
            self.urgent_count = 0
        elif self.is_streaming and not self._size:
            return self._next_mixed()
        else:
            return None
        parts: tuple[Buffer, ...]
        if isinstance(payloads, list):
            parts = (b"".join([self._head(self.version, False), *payloads]),)
        else:
            parts = (self._head(self.version, True) + payloads.header, payloads.data)
        return tuple.__new__(Frame, (parts, items, cost))  # skips a constructor in Python

    def sent(self, frame: Frame) -> None:
        self._sealed_cost -= frame.cost
        self._sent_cost += frame.cost
        if not self.takes_short:
            self._update_takes_short()
        if self._room_waiters:
            self._wake_first()

    def drain(self) -> Iterator[object]:
        frames, self._frames = self._frames, deque()
        for _, items, _ in frames:
            yield from items
        items, self._items = self._items, []
        self._payloads = []
        self._size = 0
        yield from items
        active, self._active = self._active, {}
        mixed, self._mixed = self._mixed, deque()
        self.is_streaming = False
        self._sealed_cost = 0
        for stream in active.values():
            yield stream.item
            for follower in stream.followers:
                yield follower.item
        for waiting in mixed:
            yield waiting.item

    def bar(self) -> None:
        self._is_barred = True
        self.takes_short = False
        self._wake_waiters()

    def unbar(self) -> None:
        self._is_barred = False
        self._update_takes_short()

    def close(self) -> None:
        self.is_ended = True
        self.takes_short = False
        self._wake_waiters()

    def _wake_first(self) -> None:
        """Wake the first waiter, which wakes the next when it proceeds or is cancelled."""
        if self._room_waiters:
            first = self._room_waiters[0]
            if not first.woken.done() and self._has_room(first.due):
                first.woken.set_result(None)

    def _wake_waiters(self) -> None:
        for waiter in self._room_waiters:
            if not waiter.woken.done():
                waiter.woken.set_result(None)

    def _seal(self) -> None:
        cost = self._size + ITEM_BYTES * len(self._items)
        self._frames.append((self._payloads, self._items, cost))
        self._sealed_cost += cost
        self._payloads = []
        self._items = []
        self._size = 0
        self.urgent_count = 0

    def _next_mixed(self) -> Frame | None:
        """Alternate between chunks and frames of small messages."""
        self._takes_piece = not self._takes_piece
        if self._takes_piece and self._active:
            return self._next_piece()
        frame = self._next_small()
        if frame is None and self._active:
            frame = self._next_piece()
        if not self._active and not self._mixed:
            self.is_streaming = False
        return frame

    def _next_piece(self) -> Frame:
        key = next(iter(self._active))
        stream = self._active.pop(key)
        piece = next(stream.pieces)
        parts = (self._head(self.version, True) + piece.header, piece.data)
        if not piece.is_last:
            self._active[key] = stream  # round robin
            cost = min(len(piece.data), stream.cost)
            stream.cost -= cost
            return Frame(parts, (), cost)
        # Its followers precede everything that was queued later.
        self._mixed.extendleft(reversed(stream.followers))
        if not self._active and not self._mixed:
            self.is_streaming = False
        return Frame(parts, (stream.item,), stream.cost)

    def _next_small(self) -> Frame | None:
        """Build a frame of unblocked small messages, and start the large ones that are next."""
        mixed, active = self._mixed, self._active
        payloads: list[bytes] = []
        items: list[Any] = []
        size = 0
        while mixed:
            waiting = mixed[0]
            blocking = active.get(waiting.key)
            payload = waiting.payload
            if blocking is not None:
                blocking.followers.append(mixed.popleft())
            elif isinstance(payload, _Stream):
                if len(active) >= OPEN_MAX or payloads:
                    break  # send the earlier messages first
                active[waiting.key] = payload
                mixed.popleft()
            else:
                if payloads and size + len(payload) > FRAME_BYTES_TARGET:
                    break
                size += len(payload)
                payloads.append(payload)
                items.append(waiting.item)
                mixed.popleft()
        if not payloads:
            return None
        cost = size + ITEM_BYTES * len(payloads)
        return Frame((b"".join([self._head(self.version, False), *payloads]),), items, cost)
