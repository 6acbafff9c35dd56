"""What a member publishes about stand-ins on its event stream."""

from dataclasses import dataclass

from gossip.membership import NodeId


@dataclass(frozen=True, slots=True)
class HostSilent:
    """This member diverts its asks from `host`. The oldest has waited for about `waited_s`."""

    host: NodeId
    waited_s: float


@dataclass(frozen=True, slots=True)
class HostAnswered:
    """A host that was found silent has answered, so that was a false alarm."""

    host: NodeId


@dataclass(frozen=True, slots=True)
class StandInStarted:
    """A stand-in for `host` has recovered on this member."""

    path: str
    host: NodeId


@dataclass(frozen=True, slots=True)
class StandInStopped:
    """A stand-in on this member has terminated."""

    path: str
    host: NodeId
