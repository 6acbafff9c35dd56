"""The chat's rooms, which run on the members."""

from node import ActorSystem, Ask, DurableActor, EntityType, Feed, Joined, Left, Reset, message, on


@message("room.say", idempotency_key="key")
class Say(Ask[None]):
    """Add a line. The key makes that happen once, even if the room moves meanwhile."""

    user: str
    text: str
    key: str


@message("room.line")
class Line:
    """What a user has said."""

    user: str
    text: str


@message("room.who", read_only=True)
class Who(Ask[list[str]]):
    """Return the users who are in the room."""


ROOM = EntityType[Say | Who]("room", shard_count=30)


class Room(DurableActor[None]):
    """Its lines are all the state that it needs."""

    lines = Feed[Line](keep=200)
    # A feed of their own: a restart of the web server makes two notes per user, which would push
    # the history out.
    notes = Feed[Line | Reset](keep=10_000, durable=False)

    @on(Say)
    def say(self, say: Say) -> None:
        """Every subscriber gets the line once it is durable."""
        self.lines.publish(Line(say.user, say.text))

    @on(Joined)
    def joined(self, joined: Joined) -> None:
        """A line without a user is the room's own."""
        self.notes.publish(Line("", f"{joined.name} has joined"))

    @on(Left)
    def left(self, left: Left) -> None:
        """This also happens when the user's web worker is killed."""
        self.notes.publish(Line("", f"{left.name} has left"))

    @on(Who)
    def who(self, _who: Who) -> list[str]:
        """List the named subscribers."""
        return self.lines.subscribers()


def setup(system: ActorSystem) -> None:
    """Offer to host rooms."""
    system.cluster.sharding.start(ROOM, actor=Room)
