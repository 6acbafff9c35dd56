"""`Feed`: the class attribute that declares a feed, and gives each instance its `Publisher`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Self, overload

from node.actors.actor import Actor
from node.actors.declaring.spawning import is_persistent
from node.services.feeds.declaration import NAME_MAX, Declaration, not_persistent

if TYPE_CHECKING:
    from node.services.feeds.host.publisher import Publisher


KEEP_MAX = 1_000_000


class Feed[T](Declaration[T]):
    """A numbered sequence of items that an entity or singleton publishes to its subscribers.

    A subscriber gets each item once and in order, also through a failover::

        class Room(Entity[None], name="room"):
            lines = Feed[str](keep=200)

            @command
            def say(self, text: str) -> None:
                self.lines.publish(text)

        room = client.entities(Room)["lobby"]
        await room.say("hello")
        async with room.subscribe(Room.lines) as lines:
            assert await anext(lines) == (1, "hello")  # or: async for offset, line in lines

    The attribute's name identifies the feed, also in the journal. docs/feeds.md has the
    exact rules.

    Args:
        keep: The number of the latest items that a subscriber can get.
        durable: Whether items are stored with the handler's commit, which needs a persistent actor.
    """

    def __init__(self, *, keep: int = 1000, durable: bool = True) -> None:
        if type(keep) is not int or not 0 < keep <= KEEP_MAX:
            raise ValueError(f"invalid keep={keep!r}: expected an int from 1 to {KEEP_MAX}")
        super().__init__(keep, durable)

    def __set_name__(self, owner: type[Any], name: str) -> None:
        where = f"{owner.__qualname__}.{name}"
        if self.name:
            raise TypeError(f"{where} is the feed {self.name!r} again: create a Feed for each name")
        if len(name.encode()) > NAME_MAX:
            raise TypeError(f"{where}: the name of a feed has at most {NAME_MAX} bytes")
        if self.durable and issubclass(owner, Actor) and not is_persistent(owner):
            raise TypeError(not_persistent(where))
        self.name = name
        self._module = owner.__module__

    @overload
    def __get__(self, actor: None, owner: type[Any]) -> Self: ...
    @overload
    def __get__(self, actor: object, owner: type[Any]) -> Publisher[T]: ...
    def __get__(self, actor: Any, owner: type[Any]) -> Self | Publisher[T]:
        if actor is None:
            return self
        from node.services.feeds.host.publisher import Publisher  # a client only declares its feeds

        publisher = vars(actor)[self.name] = Publisher(self, actor.context._cell)
        return publisher

    if not TYPE_CHECKING:  # a type checker keeps reporting unknown attributes

        def __getattr__(self, name: str) -> object:
            raise AttributeError(
                f"a Feed has no attribute {name!r}: declare it in the body of an actor class, as "
                f"lines = Feed[Line](), and use it in a handler, as self.lines.publish(line)"
            )

    def __repr__(self) -> str:
        return f"<Feed {self.name}, keep={self.keep}, durable={self.durable}>"
