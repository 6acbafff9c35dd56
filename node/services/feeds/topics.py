"""Topics: publish and subscribe by name, through the non-durable feed of a built-in entity.

A member starts that sharded type when it or one of its clients first uses a topic.
"""

from typing import Any

from lease.delays import Delay
from node.actors.ref import ActorRef
from node.actors.subscribing import TIMEOUT_S, After, Subscription
from node.errors import MessageError
from node.serialization.messages import message
from node.services.feeds import items

TYPE_NAME = "tenure.topics"
SHARD_COUNT = 64
KEEP = 10_000
FEED = "items"


@message("tenure.topic.publish")
class Publish:
    """An item that its publisher has encoded, so the host need not know its class."""

    body: bytes


def publication(item: object) -> Publish:
    """Encode an item. Raises `MessageError`."""
    body = items.encode(items.any_item(), item)
    if len(body) > items.PAGE_BYTES:
        raise MessageError(
            f"an item of a topic has {len(body)} bytes, and the limit is {items.PAGE_BYTES}; "
            f"publish it in parts, or publish a reference to it"
        )
    return Publish(body)


class Topic[T]:
    """A cluster-wide topic. Its items are `@message`s or plain values, and are not stored."""

    def __init__(self, ref: ActorRef[Any]) -> None:
        self._ref = ref

    def publish(self, item: T) -> None:
        """Publish without waiting, as `tell` sends: at most once, in order per publisher.

        Raises `MessageError` for an item that cannot be encoded or is too large.
        """
        self._ref.tell(publication(item))

    async def send(self, item: T, timeout_s: Delay | None = None) -> None:
        """Publish, and wait while the topic's host is behind; see `ActorRef.send`."""
        await self._ref.send(publication(item), None, timeout_s)

    def subscribe(self, *, after: After = "end", timeout_s: Delay = TIMEOUT_S) -> Subscription[T]:
        """Return a subscription to the items from now on; see `ActorRef.subscribe`."""
        return self._ref.subscribe(FEED, after=after, timeout_s=timeout_s)

    def __repr__(self) -> str:
        return f"<Topic {self._ref.path.rpartition('/')[2]}>"
