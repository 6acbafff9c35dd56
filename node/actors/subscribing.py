"""What `ActorRef.subscribe` takes and returns; `node.services.feeds` implements and documents
it."""

from types import TracebackType
from typing import Any, Protocol, Self

After = int | str | None  # an offset, a cursor or "end", or None for the oldest item
TIMEOUT_S = 30.0


class Readable[T](Protocol):
    """A `Feed`, as its subscribers see it."""

    name: str

    def decode(self, body: bytes) -> T: ...


class Subscription[T](Protocol):
    """An async context manager, and inside it an async iterator of `(offset, item)`.

    To continue later, keep its `cursor`. This reads the room of the example in `Feed`::

        room = client.entities(Room)["lobby"]
        async with room.subscribe(Room.lines, after="end") as lines:
            cursor = lines.cursor
        await room.say("missed")
        async with room.subscribe(Room.lines, after=cursor) as lines:
            assert await anext(lines) == (1, "missed")
    """

    @property
    def offset(self) -> int:
        """The offset of the last item that was returned, or the one before the first."""

    @property
    def cursor(self) -> str:
        """Like `offset`, but a subscription after it also notices a restore of the journal."""

    async def __aenter__(self) -> Self: ...
    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None: ...
    def __aiter__(self) -> Self: ...
    async def __anext__(self) -> tuple[int, T]: ...


class Subscribing(Protocol):
    """The subscriptions of one process."""

    def subscribe[T](
        self, path: str, feed: Readable[T] | str, after: After, name: str | None, timeout_s: float
    ) -> Subscription[Any]: ...
