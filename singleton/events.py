"""Events that a singleton manager receives or publishes.

A manager also receives `MembershipView`, `PeerMessage` and `Paused` from `gossip`.
"""

import enum

from gossip.frozen import frozen
from gossip.membership import NodeId
from singleton.settings import SingletonSettings


@frozen
class StartRequested:
    """The user called `start`, so this node may host. This cancels a `StopRequested`."""

    type_name: str
    settings: SingletonSettings


@frozen
class StopRequested:
    """This node does not host until the next `StartRequested`."""

    type_name: str
    is_by_user: bool = True  # otherwise persistence withholds the type, and may offer it again


@frozen
class MoveRequested:
    """An operator wants to move the instance. The request is forwarded to the host."""

    type_name: str
    to: NodeId
    drain_s: float = 0.0  # the longest wait for the instance's jobs


@frozen
class InstanceDrained:
    """Answer to `DrainInstance`: no job is waited for any more, so the move can begin."""

    type_name: str
    to: NodeId


@frozen
class LeaveStarted:
    """This process is shutting down gracefully. Sent to the managers of all types."""


@frozen
class LeaseTold:
    """An event of `lease.events` about the lease of this type."""

    type_name: str
    fact: object


@frozen
class InstanceStarted:
    """Reply to `StartInstance`: the actor accepts messages."""

    type_name: str
    attempt: int


@frozen
class InstanceStopped:
    """Reply to `StopInstance`: the actor has terminated. `state` is for its successor."""

    type_name: str
    attempt: int
    reason: str = ""
    state: bytes | None = None


@frozen
class InstanceFailed:
    """The actor terminated by itself or failed to start."""

    type_name: str
    attempt: int
    reason: str = ""


class InstanceEvent(enum.StrEnum):
    """The names of instance events in the history file."""

    STARTING = "starting"
    STARTED = "started"
    SUSPENDED = "suspended"  # handles its mailbox, but accepts no new messages
    RESUMED = "resumed"
    STOPPING = "stopping"
    STOPPED = "stopped"


@frozen
class InstanceChanged:
    """Published: an entry for the history."""

    type_name: str
    event: InstanceEvent
    attempt: int
    detail: str = ""


@frozen
class SingletonStateChanged:
    """Published: the state or the known host changed. `attempt` is 0 if no instance runs here."""

    type_name: str
    state: str
    host: NodeId | None
    attempt: int
    explain: str


@frozen
class FitnessChanged:
    """Published: this node withdrew because it cannot reach the lease store, or is back."""

    type_name: str
    is_fit: bool
    explain: str


@frozen
class StateTooLarge:
    """Published as a warning: the state exceeds the size limit and is not handed over."""

    type_name: str
    byte_count: int


@frozen
class TermsDiffer:
    """Published as a warning: this node cannot host, as its configuration differs from `other`'s.

    `other` is None once they agree again.
    """

    type_name: str
    other: NodeId | None
    explain: str


@frozen
class HandOverStalled:
    """Published as a warning: no instance starts until this reachable member replies or is gone."""

    type_name: str
    silent_peer: NodeId
    waited_s: float


@frozen
class UniquenessNotProven:
    """Published as a warning: hosting begins although these peers may be running an instance."""

    type_name: str
    silent_peers: tuple[NodeId, ...]
    waited_s: float
