"""Control messages between the managers of one singleton type. `node.network.transport.wire` tags
them.

A `round` is a counter that only grows within a process. It identifies late messages without a
clock.
"""

import enum

from gossip.frozen import frozen
from gossip.membership import NodeId


class AnswerKind(enum.IntEnum):
    """The reply to a hand-over request. Anything but `NONE` keeps the asker waiting."""

    NONE = 0  # no instance runs here, and none will start before the asker has been asked
    STOPPING = 1  # an instance is stopping; `NONE` follows when it has terminated
    BUSY = 2  # the sender, `who`, is an older candidate
    REFUSED = 3  # `why` gives the reason, and `who` names the host


class NoticeKind(enum.IntEnum):
    """What a manager announces about itself."""

    HOLDS = 0  # it hosts: its instance is running or starting
    RELEASED = 1  # it no longer hosts, and its instance has terminated
    WITHDRAWN = 2  # it has left the election; its instance may still be stopping
    MOVES = 3  # it names `who` as successor, which must still ask all peers
    DRAINS = 4  # its instance is still draining; sent to members that become reachable


@frozen
class HandOverAsk:
    """Ask whether an instance exists. Repeated until `NONE`. `up_number` is the asker's age."""

    type_name: str
    round: int
    up_number: int


@frozen
class HandOverAnswer:
    """Reply to the `HandOverAsk` of `round`.

    `epoch` is the highest that the sender knows. `since_s` is how long it has been stopping.
    """

    type_name: str
    round: int
    kind: AnswerKind
    epoch: int = 0
    who: NodeId | None = None
    why: str = ""
    since_s: float = 0.0


@frozen
class HostNotice:
    """An announcement of a current or former host. `round` is the sender's."""

    type_name: str
    kind: NoticeKind
    round: int
    epoch: int
    who: NodeId | None = None


@frozen
class HandOverState:
    """The state of the instance that ran in `epoch`, for its successor. Sent before `NONE`."""

    type_name: str
    epoch: int
    state: bytes


@frozen
class MoveAsk:
    """An operator's request to move, forwarded to the host. It has no reply."""

    type_name: str
    to: NodeId
    drain_s: float = 0.0  # the longest wait for the instance's jobs
