"""What the runtime tells a feed's actor and its subscribers."""

from node.serialization.messages import message


@message("tenure.feed.joined")
class Joined:
    """To the actor: its feed `feed` has the first subscription with this `name`."""

    feed: str
    name: str


@message("tenure.feed.left")
class Left:
    """To the actor: the last subscription with this `name` to its feed `feed` has ended."""

    feed: str
    name: str


@message("tenure.feed.reset")
class Reset:
    """In place of an item: a non-durable feed has started again, and items may be missing."""
