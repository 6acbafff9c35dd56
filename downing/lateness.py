"""Find members that are too slow to keep contact, but too alive for the failure detector.

A grant must arrive within `contact_s`, whereas a much later ack still ends a suspicion. A member
between the two would stay reachable with its instances suspended, so the members that have contact
quarantine it. Part of `downing.machine`.
"""

import math
from collections.abc import Collection
from dataclasses import dataclass

from downing.contact import Contact
from downing.settings import DowningSettings
from gossip.membership import NodeId

PINGS_MIN = 5  # without a timely reply
CONTACT_FOR = 2  # times down_after_s


@dataclass(slots=True)
class _Late:
    since: float
    pings: int = 0


class LatePeers:
    """The peers that have replied after `contact_s`, and not in time since.

    Only their own replies count: a slow member may still send grants through the hubs in time.
    """

    def __init__(self, contact: Contact, settings: DowningSettings) -> None:
        self._contact = contact
        self._settings = settings
        self._late: dict[NodeId, _Late] = {}
        self._counted_seq = 0
        self.contact_from = math.inf  # the start of this member's unbroken contact and pings
        self._contact_until = -math.inf

    @property
    def peers(self) -> Collection[NodeId]:
        """The peers to keep pinging."""
        return self._late.keys()

    def replied(self, peer: NodeId, seq: int, now: float) -> None:
        """Note a reply to the ping of round `seq`."""
        if self._contact.is_late(seq, now):
            self._late.setdefault(peer, _Late(now))
        else:
            self._late.pop(peer, None)

    def too_slow(self, members: Collection[NodeId], now: float) -> list[NodeId]:
        """Return the peers to quarantine now. Call it after each event.

        It takes a long time with contact, so a cluster that is slow as a whole loses no member.
        """
        contact, settings = self._contact, self._settings
        if self._contact_until <= now:
            self.contact_from = now
        # A member that is a quorum by itself has contact without pings, and learns nothing then.
        self._contact_until = min(contact.until, contact.round_began_at + settings.contact_s)
        seq, asked = contact.newest_round
        if not self._late or seq == self._counted_seq:
            return []
        self._counted_seq = seq
        self._late = {peer: late for peer, late in self._late.items() if peer in members}
        for peer in self._late.keys() & asked:
            self._late[peer].pings += 1
        if now < self.contact_from + CONTACT_FOR * settings.down_after_s:
            return []
        # Some strategies give contact without a majority, also to a member that is slow itself.
        if 2 * (len(contact.known_since(now - settings.contact_s)) + 1) <= len(members):
            return []
        found = [
            peer
            for peer, late in self._late.items()
            if late.pings > PINGS_MIN and now >= late.since + settings.down_after_s
        ]
        for peer in found:
            del self._late[peer]
        return found
