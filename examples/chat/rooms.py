"""The chat's rooms, which run on the members."""

from node import Entity, Feed, Joined, Left, Reset, command, message, on, query


@message("room.line")
class Line:
    """What a user has said."""

    user: str
    text: str
    line_id: str = ""  # chosen by the page that has sent it


class Room(Entity[None], name="room", shard_count=30):
    """Its lines are all the state that it needs."""

    lines = Feed[Line](keep=200)
    # A feed of their own: a restart of the web server makes two notes per user, which would push
    # the history out.
    notes = Feed[Line | Reset](keep=10_000, durable=False)

    @command(key="line_id")
    def say(self, user: str, text: str, line_id: str) -> None:
        """Every subscriber gets the line once it is durable. A repeat publishes nothing."""
        self.lines.publish(Line(user, text, line_id))

    @on(Joined)
    def joined(self, joined: Joined) -> None:
        """A line without a user is the room's own."""
        self.notes.publish(Line("", f"{joined.name} has joined"))

    @on(Left)
    def left(self, left: Left) -> None:
        """This also happens when the user's web worker is killed."""
        self.notes.publish(Line("", f"{left.name} has left"))

    @query
    def who(self) -> list[str]:
        """List the named subscribers."""
        return self.lines.subscribers()
