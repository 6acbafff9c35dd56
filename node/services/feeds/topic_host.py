"""The built-in entity behind each topic."""

from typing import Any

from node.actors.actor import Actor, on
from node.errors import MessageError
from node.placement.entities.api import Sharding
from node.placement.entities.handle import Entities
from node.services.feeds.feed import Feed
from node.services.feeds.topics import KEEP, SHARD_COUNT, TYPE_NAME, Publish


class TopicEntity(Actor):
    """One topic."""

    items = Feed[Any](keep=KEEP, durable=False)

    def __init__(self, name: str) -> None:
        pass

    @on(Publish)
    def publish(self, request: Publish) -> None:
        """Publish the item. One that is too large is reported, and the topic continues."""
        try:
            self.items.publish_encoded(request.body)
        except MessageError as error:
            self.context.fail(error)


def start_topics(sharding: Sharding) -> Entities[Any]:
    """Return the entities of all topics, and host them here from now on."""
    try:
        return sharding.get(TYPE_NAME)
    except LookupError:
        return sharding.start(type_name=TYPE_NAME, actor=TopicEntity, shard_count=SHARD_COUNT)
