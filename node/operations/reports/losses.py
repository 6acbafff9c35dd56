"""Remember the members that were lost, because the membership soon forgets them."""

from collections.abc import Callable
from typing import NamedTuple

from gossip.events import MemberChanged, MemberRemoved
from gossip.membership import Cause, NodeId, Status
from node.actors.events import EventStream

KEPT_S = 300.0
LOSSES_MAX = 50


class Loss(NamedTuple):
    """A member that was up, and then crashed or was downed instead of leaving."""

    node: NodeId
    name: str
    cause: str
    at: float


class Losses:
    """The losses that this member has seen."""

    def __init__(self, events: EventStream, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._names: dict[NodeId, str] = {}  # of the members that may still be lost
        self._losses: list[Loss] = []
        events.subscribe(MemberChanged, self._member_changed)
        events.subscribe(MemberRemoved, lambda event: self._departed(event.id, event.cause))

    def recent(self) -> list[Loss]:
        """Return the losses of the last `KEPT_S`, oldest first."""
        return [each for each in self._losses if self._clock() - each.at < KEPT_S]

    def _member_changed(self, event: MemberChanged) -> None:
        member = event.member
        if member.status is Status.DOWN:
            self._departed(member.id, member.cause)
        elif member.status in (Status.UP, Status.LEAVING):
            self._names[member.id] = member.name
        else:  # A joiner runs nothing yet, and an exiting member has handed everything over.
            self._names.pop(member.id, None)

    def _departed(self, node: NodeId, cause: Cause) -> None:
        name = self._names.pop(node, None)
        if name is not None and cause is not Cause.LEFT:
            self._losses.append(Loss(node, name, cause.name.lower(), self._clock()))
            del self._losses[:-LOSSES_MAX]
