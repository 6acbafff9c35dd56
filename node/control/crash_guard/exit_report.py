"""The report with which a guard tells other machines that a member's process has exited.

A member keeps its guard supplied with an `ExitReport`. Once the exit is proven, the guard connects
to the listed peers under the member's id and key, and sends `Exited`. The id includes the uid,
which is new at every start, so a report that is late, repeated or delivered to another process
cannot concern a member that is running.
"""

import heapq
import json
from collections.abc import Iterable

from gossip.frozen import frozen
from gossip.membership import MembershipView, NodeId, Status
from gossip.messages import Exited, Head
from node.network.transport import wire

PEERS_MAX = 8  # gossip tells the others; a line then fits into one atomic write to a pipe
KNOWN_MAX = 32  # the discovery record names no more, and the line must still fit
STARTED_LINE = b'{"started": true}\n'
"""Tells the supervisor that the member's settings and setup have worked."""
FINAL_LINE = b'{"final": true}\n'
"""Tells the supervisor not to restart the member, whatever its clean-up does."""
SHUTDOWN_LINE = b'{"shutdown": true}\n'
"""Tells the supervisor that the member has begun to shut down."""
OUTDATED_LINE = b'{"outdated": true}\n'
"""Tells the supervisor that the member may have a newer view than it has reported."""


@frozen
class ExitReport:
    """What a guard needs to speak for `member`. `peers` pairs ids with public keys.

    `known` has the uids of all members that may outlive it, or is None if they are not listed.
    """

    member: NodeId
    data_port: int
    cluster_id: int
    peers: tuple[tuple[NodeId, bytes], ...]
    known: tuple[int, ...] | None

    def frame(self) -> bytes:
        """Encode the control frame that announces the exit."""
        return wire.encode_head(Head(self.cluster_id)) + wire.encode(Exited())

    def line(self) -> bytes:
        """Encode the report for the pipe to the supervisor, or for a guard file."""
        peers = [(*peer, key.hex()) for peer, key in self.peers]
        fields = (self.member, self.data_port, self.cluster_id, peers)
        return json.dumps({"exit_report": fields, "known": self.known}).encode() + b"\n"


def exit_report(view: MembershipView, doubted: Iterable[int] | None = ()) -> ExitReport:
    """Return the report for this view. It goes to the leader first, whom all others believe.

    `doubted` is the `known` of the previous report, if members that have departed since may have
    downed this one.
    """
    peers = heapq.nsmallest(
        PEERS_MAX,
        (
            member
            for member in view.members
            if member.id != view.self_id and member.status < Status.DOWN
        ),
        key=lambda member: (member.id in view.unreachable, not member.counts, member.id),
    )
    listed = tuple((member.id, member.public_key) for member in peers)
    data_port = view.by_id[view.self_id].data_port
    return ExitReport(view.self_id, data_port, view.cluster_id, listed, _known(view, doubted))


def _known(view: MembershipView, doubted: Iterable[int] | None) -> tuple[int, ...] | None:
    if doubted is None:
        return None
    uids = {member.id.uid for member in view.members if member.status < Status.DOWN}
    uids.update(doubted)
    return tuple(sorted(uids)) if len(uids) <= KNOWN_MAX else None


def parse_exit_report(line: bytes) -> ExitReport | None:
    """Parse the result of `ExitReport.line`. Return None for any other line."""
    try:
        found = json.loads(line)
        member, data_port, cluster_id, peers = found["exit_report"]
        listed = tuple((NodeId(*peer), bytes.fromhex(key)) for *peer, key in peers)
        uids = found.get("known", None if listed else ())
        known = None if uids is None else tuple(map(int, uids))
        return ExitReport(NodeId(*member), data_port, cluster_id, listed, known)
    except ValueError, TypeError, KeyError:
        return None
