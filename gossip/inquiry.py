"""Find out on demand, and quickly, whether a member's whole process is silent.

An inquiry is a probe that accuses no member, so a wrong result changes no view. It pings the peer.
Without a prompt ack it also dials it, and asks a panel of members to ping it. The peer is *silent*
if none of that reaches it, while at least half of the panel replies. So a failed link, a blocked
event loop (whose I/O thread answers the dial) and the isolation of this member are not silence.

It uses only the messages of the failure detector, so members of any release can be on the panel.
"""

import heapq
import math
from collections.abc import Iterable
from dataclasses import dataclass, field
from hashlib import blake2b

from gossip.events import Dial, Dialled, DialOutcome, Inquire, Inquired
from gossip.membership import Cause, NodeId
from gossip.messages import Ping, PingRequest
from gossip.state import GossipState

# A larger cluster is judged by a sample, so a large minority may take itself for the majority.
PANEL_MAX = 12
OPEN_MAX = 64
UNIT_MIN_S = 0.25  # the steps are measured in ack timeouts, but in no shorter ones than this
WIDEN_AFTER, DECIDE_AFTER, GIVE_UP_AFTER = 0.2, 1.0, 3.0  # each from the previous step


def ranked(members: Iterable[NodeId], subject: object, count: int) -> list[NodeId]:
    """Pick by rendezvous hashing, so that members with similar views agree without a message."""

    def weight(member: NodeId) -> bytes:
        return blake2b(f"{member.uid} {subject}".encode(), digest_size=8).digest()

    return heapq.nlargest(count, members, key=weight)


@dataclass(slots=True)
class _Inquiry:
    request: Inquire
    due_at: float
    is_down: bool  # the peer needs no probe, and the others only have to show that they are there
    panel: frozenset[NodeId] = frozenset()  # empty until it is widened
    witnesses: set[NodeId] = field(default_factory=set)
    was_extended: bool = False
    may_decide: bool = False
    awaits_dial: bool = False  # a dial takes several turns of the event loop, which may be slow


class Inquiries:
    """The open inquiries, at most one per peer. Each ends by publishing `Inquired`."""

    def __init__(self, state: GossipState) -> None:
        self.deadline = math.inf  # may be early
        self._state = state
        self._unit_s = max(UNIT_MIN_S, state.settings.ack_timeout_s)
        self._open: dict[int, _Inquiry] = {}  # by the number of their pings and dial

    def begin(self, event: Inquire, now: float) -> None:
        """Start an inquiry, or hurry it. A member that has left gracefully is never silent."""
        state, peer = self._state, event.peer
        due_at = now + (1.0 if event.is_routine else WIDEN_AFTER) * self._unit_s
        if begun := next((i for i in self._open.values() if i.request.peer == peer), None):
            begun.request = event
            if not begun.panel:
                begun.due_at = min(begun.due_at, due_at)
                self.deadline = min(self.deadline, due_at)
            return
        if len(self._open) >= OPEN_MAX:
            return
        member, is_down = state.table.members.get(peer), not state.table.live(peer)
        cause = member.cause if member else state.table.gone.get(peer, Cause.LEFT)
        if is_down and cause is Cause.LEFT:
            state.publish(Inquired(peer))
            return
        seq = state.next_seq()
        self._open[seq] = _Inquiry(event, due_at, is_down)
        self.deadline = min(self.deadline, due_at)
        if not is_down:
            state.send(peer, Ping(seq, peer))

    def tick(self, now: float) -> None:
        """Take the steps that are due."""
        if now < self.deadline:
            return
        for seq, inquiry in list(self._open.items()):
            if now >= inquiry.due_at:
                self._step(seq, inquiry, now)
        self.deadline = min((each.due_at for each in self._open.values()), default=math.inf)

    def _step(self, seq: int, inquiry: _Inquiry, now: float) -> None:
        short_s = WIDEN_AFTER * self._unit_s
        if not inquiry.panel:
            inquiry.due_at = now + DECIDE_AFTER * self._unit_s
            self._widen(seq, inquiry)
        elif inquiry.may_decide:
            inquiry.awaits_dial = False  # `dial_timeout_s` may be longer than an inquiry
            self._decide(seq, inquiry)
            if seq in self._open:
                self._end(seq, Inquired(inquiry.request.peer))
        elif now - inquiry.due_at > short_s and not inquiry.was_extended:
            inquiry.was_extended = True  # this member is late, so the ack may be in its socket
            inquiry.due_at = now + short_s
        else:
            inquiry.may_decide = True
            inquiry.due_at = now + GIVE_UP_AFTER * self._unit_s
            self._decide(seq, inquiry)

    def _widen(self, seq: int, inquiry: _Inquiry) -> None:
        state, peer = self._state, inquiry.request.peer
        # Unreachable members count too, or a minority would soon be its own panel.
        others = (node for node in (state.self_id, *state.peers()) if node != peer)
        inquiry.panel = frozenset(ranked(others, peer.uid, PANEL_MAX))
        inquiry.witnesses.add(state.self_id)
        inquiry.is_down |= not state.table.live(peer)
        if inquiry.request.trusts_dial and not inquiry.is_down:
            inquiry.awaits_dial = True
            state.out.append(Dial(peer, seq))
        for helper in sorted(inquiry.panel | inquiry.request.also_ask):
            if helper != state.self_id and helper not in state.unreachable:
                state.send(helper, Ping(seq, helper) if inquiry.is_down else PingRequest(seq, peer))

    def _decide(self, seq: int, inquiry: _Inquiry) -> None:
        voters = len(inquiry.panel) + (not inquiry.is_down)
        is_due = inquiry.may_decide and not inquiry.awaits_dial
        if is_due and 2 * len(inquiry.witnesses & inquiry.panel) >= voters:
            self._end(seq, Inquired(inquiry.request.peer, frozenset(inquiry.witnesses)))

    def _end(self, seq: int, result: Inquired) -> None:
        del self._open[seq]
        self._state.publish(result)

    def paused(self) -> None:
        """Give up the open inquiries, because the silence may have been this member's own."""
        for seq, inquiry in list(self._open.items()):
            self._end(seq, Inquired(inquiry.request.peer))

    def acked(self, sender: NodeId, seq: int) -> bool:
        """Handle an ack. Returns False if its number is not that of an open inquiry."""
        inquiry = self._open.get(seq)
        if inquiry is None or inquiry.is_down:
            return self.nacked(sender, seq)
        self._end(seq, Inquired(inquiry.request.peer, has_answered=True))
        return True

    def nacked(self, sender: NodeId, seq: int) -> bool:
        """Count a member that cannot reach the peer either. Returns like `acked`."""
        inquiry = self._open.get(seq)
        if inquiry is not None:
            inquiry.witnesses.add(sender)
            self._decide(seq, inquiry)
        return inquiry is not None

    def dialled(self, event: Dialled) -> bool:
        """Handle the result of a dial. Returns like `acked`."""
        inquiry = self._open.get(event.attempt)
        if inquiry is None or inquiry.request.peer != event.peer:
            return False
        if event.control is DialOutcome.ANSWERED and inquiry.request.trusts_dial:
            self._end(event.attempt, Inquired(event.peer, has_answered=True))
        else:
            inquiry.awaits_dial = False
            self._decide(event.attempt, inquiry)
        return True
