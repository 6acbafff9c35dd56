"""The events and effects that all state machines share. They need `NodeId`, so they are here."""

from gossip.frozen import frozen
from gossip.membership import NodeId


@frozen
class PeerMessage:
    """Event: a control message arrived from `sender`.

    `via` is the member that relayed it, if any. The sender's identity then rests on that member's
    honesty, and a reply takes the same route.
    """

    sender: NodeId
    message: object
    via: NodeId | None = None


@frozen
class Paused:
    """Event: this process was paused for `gap_s` seconds."""

    gap_s: float


@frozen
class Send:
    """Effect: send a control message, through the member `via` if set. Loss is not reported."""

    to: NodeId
    message: object
    via: NodeId | None = None


@frozen
class Publish:
    """Effect: publish an event to the other state machines and to subscribers."""

    fact: object
