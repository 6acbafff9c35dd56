"""Keep this release apart from members whose protocol it no longer speaks, and say why.

Every release reads the same control lane, so such a process gets a refusal that it understands.
Left without a reply, it could take the cluster for lost and bootstrap another.
"""

from __future__ import annotations

from gossip.events import JoinerTooOld
from gossip.membership import NodeId, Status
from gossip.messages import JoinRefused, JoinRequest, RefusalKind, Welcome
from gossip.state import GossipState, Throttle

RELEASE = "0.14"
# The earlier releases that share a protocol with this one, oldest first. Only the last is supported
# beside it, so an upgrade goes through each of them.
ADMITTED_RELEASES = ("0.8", "0.9", "0.10", "0.11", "0.12", "0.13")
REPORT_EVERY_S = 60.0  # for each address, because a refused process is usually restarted
_OLD_REFUSAL = "upgrade the older side"  # how earlier releases end the refusal of a protocol


def too_old_text(node: NodeId) -> str:
    """Say why a process cannot run beside this one, and which releases to go through."""
    route = " and then ".join(ADMITTED_RELEASES)
    return (
        f"{node.address} runs a release before {ADMITTED_RELEASES[0]}, which cannot run beside "
        f"{RELEASE}: go through {route} on all members, or stop all of them first"
    )


def reason_of(sender: NodeId, refusal: JoinRefused) -> str:
    """Return the reason of a refusal, with the advice that an older member cannot give."""
    if refusal.kind is RefusalKind.PROTOCOL and refusal.reason.endswith(_OLD_REFUSAL):
        return too_old_text(sender)
    return refusal.reason


class Skew:
    """Compares the protocols of other processes with the oldest one that this member speaks."""

    def __init__(self, state: GossipState) -> None:
        self._state = state
        self._reports = Throttle(REPORT_EVERY_S, state.settings.pending_joins_max)

    def refuses(self, sender: NodeId, request: JoinRequest, now: float) -> bool:
        """Refuse the request if its sender is too old, and return whether it was."""
        state = self._state
        is_ours = request.cluster_name == state.cluster_name
        if not is_ours or request.member.protocol_max >= state.me.protocol_min:
            return False
        state.send(sender, JoinRefused(RefusalKind.PROTOCOL, too_old_text(sender)))
        if self._reports.allows(sender.address, now):
            state.publish(JoinerTooOld(sender))
        return True

    def why_unfit(self, welcome: Welcome) -> str:
        """Return why this process must leave the cluster that has admitted it, or "".

        A member of an earlier release may admit it beside members that are too old for it.
        """
        for member in welcome.view.members:
            if member.status < Status.DOWN and member.protocol_max < self._state.me.protocol_min:
                return too_old_text(member.id)
        return ""
