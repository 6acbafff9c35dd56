"""Renew a member's contact while its event loop is blocked, as a pure state machine.

It sends the member's ordinary requests, so the peers decide how long a block may last, and each
reply is their usual promise. The result only postpones the exit (`downing.block_deadline`), and
never opens the gate.

It runs between two steps of the member's other machines, and reads their state. It changes only
the record of the grants that this member has given. Its view is as old as the block, like that of a
member that is cut off, so the argument for contact covers it.
"""

import math
from collections.abc import Callable

from downing.machine import DowningMachine
from downing.messages import BLOCKED_SEQ, ContactAck, ContactPing, Grant, is_of_blocked_loop
from downing.store.machine import StoreMachine
from gossip.effects import PeerMessage, Send
from gossip.frozen import frozen
from gossip.membership import MembershipView, NodeId, Status


@frozen
class ReadMembership:
    """Effect: find out whether the membership record permits this member to act."""

    sent_at: float


@frozen
class RepeatRenewal:
    """Effect: repeat this member's last renewal of the cluster's record, if the store has it."""

    sent_at: float
    number: int  # differs in each request of this process


class Renewal:
    """One member's requests during all its blocks.

    Members that block together grant each other contact for the first `grants_for_s` of a block.
    """

    def __init__(self, downing: DowningMachine | StoreMachine, grants_for_s: float) -> None:
        self._downing = downing
        self._settings = downing.settings
        self._grants_for_s = grants_for_s
        self._seq = BLOCKED_SEQ
        self._sent_at: dict[int, float] = {}  # when each recent round began
        self._received: dict[NodeId, float] = {}  # the latest ping that each peer has granted
        self._stored_until = -math.inf  # what the store has confirmed, directly or to a peer
        self._next_at = -math.inf
        self._knocked_at = -math.inf

    def until(self) -> float:
        """Return the end of the contact that this machine has won, by the current electorates."""
        if isinstance(self._downing, StoreMachine):
            return self._stored_until
        contact = self._downing.contact
        recorded_until = max(contact.recorded_until, self._stored_until)
        return min(contact.given_by(self._received), recorded_until)

    def confirmed(self, until: float) -> None:
        """Note the result of a request to the store."""
        self._stored_until = max(self._stored_until, until)

    def knocked(self, now: float) -> None:
        """Note that another process tries to reach this member."""
        self._knocked_at = now

    def handle(self, event: PeerMessage, blocked_s: float, now: float) -> list[object]:
        """Take a message that the loop will get too. `now` must be later than its arrival."""
        downing, sender, message = self._downing, event.sender, event.message
        if isinstance(downing, StoreMachine):
            return []
        if isinstance(message, ContactAck) and message.seq in self._sent_at:
            sent_at = self._sent_at[message.seq]
            self.confirmed(downing.contact.recorded_by(message, sent_at))
            if message.grant is Grant.GIVEN:
                self._received[sender] = max(sent_at, self._received.get(sender, -math.inf))
        elif is_of_blocked_loop(message) and event.via is None and blocked_s < self._grants_for_s:
            assert isinstance(message, ContactPing)
            return [Send(sender, downing.reply_to(sender, message, now))]
        return []

    def tick(
        self, view: MembershipView, is_linked: Callable[[NodeId], bool], now: float
    ) -> list[object]:
        """Begin a round if one is due. A direct ping precedes those that its peer has to relay."""
        downing = self._downing
        if now < self._next_at:
            return []
        self._next_at = now + self._settings.ping_interval_s
        if isinstance(downing, StoreMachine):
            return [ReadMembership(now)] if downing.contact_until > -math.inf else []
        self._open_round(now)
        if peers := peers_of(view):
            return self._ping(peers, is_linked, ContactPing(self._seq, downing.contact.base_digest))
        return [RepeatRenewal(now, self._seq)] if self._is_record_due(downing, now) else []

    def _open_round(self, now: float) -> None:
        self._seq += 1
        self._sent_at[self._seq] = now
        self._sent_at.pop(self._seq - self._settings.pings_per_contact, None)
        since = now - self._settings.quiet_needed_s
        self._received = {node: at for node, at in self._received.items() if at > since}

    def _ping(
        self, peers: list[NodeId], is_linked: Callable[[NodeId], bool], ping: ContactPing
    ) -> list[object]:
        """No link can be dialled during a block, so the others are reached through helpers."""
        linked = list(filter(is_linked, peers))
        sends: list[object] = [Send(peer, ping) for peer in linked]
        unlinked = sorted(set(peers).difference(linked)) if linked else []
        for nth, peer in enumerate(unlinked, self._seq):  # the helpers change with each round
            sends.append(Send(peer, ping, via=linked[nth % len(linked)]))
        return sends

    def _is_record_due(self, downing: DowningMachine, now: float) -> bool:
        """A newcomer waits for the record to stand still, so a hung member must stop renewing."""
        is_alone = now > self._knocked_at + self._settings.store_quiet_s
        recorded_until = max(downing.contact.recorded_until, self._stored_until)
        is_ending = now + self._settings.down_after_s > recorded_until
        return is_alone and is_ending and not downing.may_be_downed


def peers_of(view: MembershipView) -> list[NodeId]:
    """Return the other members that are not down."""
    return [m.id for m in view.members if m.id != view.self_id and m.status < Status.DOWN]
