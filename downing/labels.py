"""The labels by which a member says whether its blocking code stops within its grace period.

A quorum takes over early only if every member shows `GRANTS_LABEL`.
"""

from gossip.membership import Member, MembershipView, NodeId, Status

GRANTS_LABEL = "downing:grants"
UNFENCED_LABEL = "downing:unfenced"
THREADED_LABEL = "downing:threaded"
UNTIMED_LABEL = "downing:untimed"

_REASONS = {
    UNFENCED_LABEL: "self-fencing is off there; remove --no-self-fencing (self_fencing=False)",
    THREADED_LABEL: "its event loop is not on the main thread, so no alarm can hold its actors",
    UNTIMED_LABEL: "it cannot create a kernel timer; run it on Linux, and allow timer_create",
}
_NO_LABEL = "it runs a release before 0.15; finish the upgrade"


def slower_members(view: MembershipView) -> list[tuple[NodeId, str]]:
    """Return the members for whose sake a takeover waits longer, each with the reason."""
    members = [member for member in view.members if member.status < Status.DOWN]
    slower = [(each.id, _reason(each)) for each in members if GRANTS_LABEL not in each.types]
    return slower if len(members) > 1 else []


def _reason(member: Member) -> str:
    return next((why for label, why in _REASONS.items() if label in member.types), _NO_LABEL)
