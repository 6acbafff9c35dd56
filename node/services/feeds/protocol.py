"""The messages between a subscribing process and a feed's host. All are plain asks and tells.

`Attach` goes to the actor, wherever it runs, and gives the process a subscription to one feed. All
subscriptions of a process on one member share a *link*. The process keeps one `Poll` per link
waiting at that member, which replies when any of them has news. The next poll is thus the flow
control and the sign of life. Pushed items only save a request: `Read` gets any that are missing.

Each item has the *stamp* of its writer and that of the item before it. One writer gives an offset
only one item, so a subscriber that finds its last stamp has not passed into another history.
"""

from typing import NamedTuple

from node.serialization.messages import message
from node.serialization.registry import Ask

PREFIX = "/feeds/"
HOSTS = PREFIX + "host"  # a kind, in the terms of a client's directory


def host_path(uid: int) -> str:
    """Return the path at which any member reaches the feeds of the member `uid`."""
    return f"{HOSTS}/{uid:x}"


class Position(NamedTuple):
    """A feed keeps the items from `first` to `last`. `stamp` is that of item `last`."""

    first: int = 1
    last: int = 0
    stamp: int = 0


class Update(NamedTuple):
    """The news of the subscription `number`, which has `version`. `records` end at `position.last`.

    A higher `serial` of one link is newer. `roster` has the names of a non-durable feed if they
    have changed. A process that takes changes gets `roster_changes` instead: whether each name is
    on it now. A subscription that `is_ended` must attach again.
    """

    number: int
    version: int
    serial: int
    position: Position
    records: list[bytes]
    roster: list[str] | None = None
    is_ended: bool = False
    roster_changes: dict[str, bool] | None = None


class Attached(NamedTuple):
    """The reply to `Attach`: the member, the token of its link and an update, or a refusal.

    If the actor `has_stand_ins`, the link's polls carry a request id, which asks to be told of the
    host's silence. One that `is_stand_in` reports no presence, so the process must leave its
    subscription on the host in place.
    """

    host: int = 0
    token: int = 0
    is_durable: bool = False
    update: Update | None = None
    refusal: str = ""
    has_stand_ins: bool = False
    is_stand_in: bool = False


class NameChange(NamedTuple):
    """How the names of `version` differ from those of the version `base`."""

    base: int
    version: int
    added: list[str]
    removed: list[str]


class Records(NamedTuple):
    """The reply to `Read`: consecutive items after the offset `after`, or an error."""

    after: int
    records: list[bytes]
    error: str = ""


@message("tenure.feed.attach")
class Attach(Ask[Attached]):
    """Create the subscription `number` of `process`, or give it the names of a higher `version`.

    `roster` is the last one that the process got, under the stamp `stamp`.

    A request with a `change` has version 0, so a host that lacks its base keeps the names. The
    version in the reply shows that, and the process sends them all.
    """

    feed: str
    process: int
    number: int
    version: int
    names: list[str]
    roster: list[str]
    stamp: int
    takes_changes: bool = False  # only a host of 0.14 reads it, and needs True to send changes
    change: NameChange | None = None


@message("tenure.feed.poll")
class Poll(Ask[list[Update] | None]):
    """Wait for news; the reply is None if the link has ended.

    `turn` grows with each poll, and `received` is the last one whose reply arrived. `dropped`
    repeats the `Drop`s since then, which may have been lost.
    """

    process: int
    token: int
    turn: int
    received: int
    dropped: list[tuple[int, int]]


@message("tenure.feed.drop")
class Drop:
    """Remove a subscription, unless it has attached with a higher version."""

    process: int
    number: int
    version: int


@message("tenure.feed.read")
class Read(Ask[Records]):
    """Return one page of the kept items with `after < offset <= until`."""

    process: int
    number: int
    after: int
    until: int


@message("tenure.feed.recount")
class Recount:
    """From the host to its actor: the names of a feed's subscribers have changed."""

    feed: str


@message("tenure.feed.rosters")
class Rosters:
    """To all members: the path, name and roster of non-durable feeds that have left their host.

    `closed` has the paths of actors that were erased or repaired from outside.
    """

    feeds: list[tuple[str, str, list[str]]]
    closed: tuple[str, ...] = ()
