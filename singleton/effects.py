"""Effects of a singleton manager, besides `Send` and `Publish` of `gossip.effects`."""

import enum

from gossip.frozen import frozen
from gossip.membership import NodeId


@frozen
class StartInstance:
    """Spawn the actor with any handed-over `state`. Reply: `InstanceStarted` or
    `InstanceFailed`."""

    type_name: str
    attempt: int
    state: bytes | None = None


class StopCause(enum.Enum):
    """Why an instance must stop."""

    LEAVING = enum.auto()  # this process is shutting down gracefully
    STOPPED = enum.auto()  # the user stopped the type on this node
    STOOD_DOWN = enum.auto()  # another member hosts, or this one is no longer eligible
    LEASE_LOST = enum.auto()  # another member may hold the lease


@frozen
class StopInstance:
    """Stop the actor, even if it is still starting. Reply: `InstanceStopped`, after `post_stop`.

    With `unguarded`, it drains its mailbox although the lease is lost. With `at_once`, another
    instance is running, so it handles nothing more and a running coroutine is cancelled.
    """

    type_name: str
    attempt: int
    cause: StopCause
    reason: str
    unguarded: bool = False
    at_once: bool = False


@frozen
class DrainInstance:
    """Let the actor's jobs finish before a move, while this is repeated. Reply: `InstanceDrained`,
    at most `within_s` after the first request."""

    type_name: str
    to: NodeId
    within_s: float


@frozen
class WantLease:
    """Acquire and renew the type's lease. Replies are `LeaseTold`. Repeated only after a loss."""

    type_name: str


@frozen
class DropLease:
    """Release the lease or cancel the request. Reply: `LeaseTold` with `LeaseReleased`."""

    type_name: str


@frozen
class WatchLease:
    """Start or stop polling the lease record, to know its age. A repetition reads it at once."""

    type_name: str
    wanted: bool


@frozen
class RouteSingleton:
    """Make the proxy send to `host`, or buffer if that is None.

    `epoch` is 0 if the host is only elected. With `former_in_reach`, the previous host can still
    forward messages, so their order can be kept.
    """

    type_name: str
    host: NodeId | None
    epoch: int
    former_in_reach: bool = False


@frozen
class SingletonReleased:
    """Emitted once after `LeaveStarted`: no instance runs here, and none will."""

    type_name: str


@frozen
class OfferType:
    """Show `label` in this node's member record, provided that it has `role`. It replaces the label
    with the same `type_name`, for which a type's second label uses a key of its own."""

    type_name: str
    label: str
    role: str | None


@frozen
class WithdrawType:
    """Remove the type from this node's member record."""

    type_name: str
