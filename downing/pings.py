"""Decide whom to ask for grants, and when. Part of `downing.contact`.

No choice that is made here affects safety. A wrong one is like a lost or delayed message, which
can only shorten contact. `Contact` and `Hubs` date the grants, so `now` must reach them unchanged.

A *round* pings some peers, and later relays the unanswered pings through those that did answer.
In a large cluster the grants arrive through `downing.hubs`. A round then has a fixed number of
pings and relays (`downing.ping_budget`), however many replies are late.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection
from typing import TYPE_CHECKING

from downing.crashes import can_prove_crashes
from downing.ping_budget import LATE_MAX, PingBudget
from downing.settings import DowningSettings
from gossip.effects import Send
from gossip.membership import MembershipView, NodeId, Status

if TYPE_CHECKING:
    from downing.contact import Contact

HURRY_GAP_S = 0.05
"""The minimum interval between rounds that view changes trigger."""
CONGESTED_ROUNDS = 4
"""While the cluster is congested, only one round in this many does more than exchange grants."""
ROUND_SPREAD = 0.1
"""With hubs, a member's rounds are shorter by up to this share. If all stayed in step, the first
member would always fetch grants that are a whole round old, and the hubs would work in bursts."""
_PACES = 97  # a member's uid selects one of this many intervals within `ROUND_SPREAD`


class Pings:
    """The rounds of one member."""

    def __init__(
        self,
        contact: Contact,
        settings: DowningSettings,
        send: Callable[[Send], None],
        doubted: Callable[[float], Collection[NodeId]],
        refusing: Callable[[], Collection[NodeId]],
    ) -> None:
        self._contact = contact
        self._hubs = contact.hubs
        self._settings = settings
        self._send = send

        # When to ping.
        self.is_active = False  # this member runs rounds
        self._needs_grants = False  # otherwise it is active only to give its own through hubs
        self._expects_proofs = False  # crashes can be proven, so a standby member needs grants too
        self._next_at = math.inf  # when the next round begins
        self._relay_at = math.inf  # when the newest round relays its unanswered pings

        # Whom to ping.
        self.asked: tuple[NodeId, ...] = ()  # the peers that the newest round has pinged
        self._targets: list[NodeId] = []  # the peers that are not down
        self._asks_all = False  # a decision needs every peer's reply, not only a quorum
        self._offset = 0  # where in `_targets` the last rotating quorum began

        # Whom to ping beside the hubs.
        self.is_congested = False  # gossip has found this member overloaded
        self._budget = PingBudget(settings)
        self._doubted = doubted  # the peers to ping even if a hub carries their grants
        self._refusing = refusing  # the peers whose ports refuse our connections
        self._asked_directly: set[NodeId] = set()  # peers pinged once outside the budget
        self._unrelayed: set[NodeId] = set()  # the hubs to which the newest round relays no ping

    @property
    def deadline(self) -> float:
        """When `tick` is due."""
        return min(self._next_at, self._relay_at)

    def ask(self, now: float, *, wanted: bool, all_members: bool) -> None:
        """Start or stop pinging. A greater need than before begins a round early."""
        needs_grants = wanted or all_members or self._expects_proofs
        needs_more = (
            not self.is_active
            or (all_members and not self._asks_all)
            or (needs_grants and not self._needs_grants)
        )
        self._needs_grants = needs_grants
        self._asks_all = all_members
        self.is_active = needs_grants or bool(self._hubs.chosen)
        if not self.is_active:
            self._next_at = self._relay_at = math.inf
        elif needs_more:
            self.hurry(now)

    def hurry(self, now: float) -> None:
        """Begin the next round as soon as possible. With hubs, rounds keep their pace."""
        if self.is_active:
            gap_s = self._settings.ping_interval_s if self._hubs.chosen else HURRY_GAP_S
            self._next_at = min(self._next_at, max(now, self._contact.round_began_at + gap_s))

    def members_changed(self, view: MembershipView) -> None:
        """Ping the peers of this view from now on."""
        self._expects_proofs = can_prove_crashes(view.members)
        self._targets = [
            member.id
            for member in view.members
            if member.status < Status.DOWN and member.id != view.self_id
        ]
        self._asked_directly.intersection_update(view.by_id)
        self._budget.keep_only(set(self._targets))

    def tick(self, now: float) -> None:
        """Relay unanswered pings and begin the next round, when due."""
        if now >= self._relay_at:
            self._relay_at = math.inf
            if self._hubs.chosen:
                self._retry_beside_hubs(now)
            else:
                self._ask_through_others()
            self._contact.refresh(now)
        if now >= self._next_at:
            self._begin_round(now)
            self._contact.refresh(now)

    def _begin_round(self, now: float) -> None:
        contact = self._contact
        self._next_at = now + self._settings.ping_interval_s
        contact.open_round(now)
        if self._hubs.chosen:
            spread_s = self._settings.ping_interval_s * ROUND_SPREAD
            self._next_at -= spread_s * (contact.view.self_id.uid % _PACES) / _PACES
            self._exchange_with_hubs(now)
            self.asked = tuple(self._beside_hubs(now))
        else:
            self.asked = tuple(self._all_or_quorum())
        self._relay_at = min(now + self._settings.ack_timeout_s, self._next_at)
        contact.forget_expired_grants(now)
        ping = contact.ping()
        for node in self.asked:
            self._send(Send(node, ping))

    def _silent(self) -> list[NodeId]:
        """The peers that have not answered the newest round."""
        since = self._contact.round_began_at
        return [node for node in self.asked if not self._contact.has_answered(node, since)]

    # without hubs

    def _all_or_quorum(self) -> list[NodeId]:
        """All peers, or in a large cluster a rotating quorum with some spares."""
        targets, settings = self._targets, self._settings
        if len(targets) <= settings.pinged_max or self._asks_all or not targets:
            return targets
        self._offset = (self._offset + 1) % len(targets)
        ring = targets[self._offset :] + targets[: self._offset]
        enough = self._contact.peers_needed(ring)
        return ring if enough is None else ring[: enough + settings.pinged_spare]

    def _ask_through_others(self) -> None:
        silent = self._silent()
        answered = [node for node in self.asked if node not in silent]
        ping = self._contact.ping()
        relays = 0
        for index, node in enumerate(silent):
            for nth in range(min(self._settings.helpers, len(answered))):
                if relays >= self._settings.relays_max:
                    return
                helper = answered[(ping.seq + index + nth) % len(answered)]
                self._send(Send(node, ping, via=helper))
                relays += 1

    # with hubs

    @property
    def _turn(self) -> int:
        """Grows with each round. It differs between members, so they choose different peers."""
        return self._contact.view.self_id.uid + self._contact.seq

    @property
    def _is_lean(self) -> bool:
        """True if this round omits the requests that mostly find slow peers, not lost ones."""
        return self.is_congested and self._turn % CONGESTED_ROUNDS > 0 and self._contact.was_granted

    def _exchange_with_hubs(self, now: float) -> None:
        contact, hubs = self._contact, self._hubs
        contact.count_grants_held_as_hub()
        are_hubs_slow = self.is_congested and hubs.are_silent(now)
        if len(hubs.overdue(now)) > LATE_MAX and not are_hubs_slow:
            hubs.need_spares(now)  # those members may not reach the hubs
        contact.grant_through(hubs.begin_round(contact.seq, now), now)

    def _beside_hubs(self, now: float) -> list[NodeId]:
        """The hubs, one peer to test its link, and a few whose grants are late."""
        contact = self._contact
        view = contact.view
        carried = self._hubs.carried(now)
        doubted = self._doubted(now)
        in_turn = self._targets[self._turn % len(self._targets)]
        self._unrelayed = set(self._hubs.chosen).difference(doubted, [in_turn])
        if contact.recorded_until - now < (self._settings.run_without_store_s or 0.0) / 3:
            skipped = set()  # any peer may be the one that still reaches the store
        elif self._is_lean:
            return self._budget.choose((), self._turn, now)
        elif self._needs_grants:
            skipped = carried.difference(contact.refusals, doubted)
        else:
            return self._hubs.asked
        # A peer whose grant arrives knows this member, so one request is usually enough.
        first = sorted(carried - contact.direct_grantors - self._asked_directly)
        self._asked_directly.update(first)
        skipped &= contact.direct_grantors
        asked = [*self._hubs.asked, *(node for node in first if node in view.by_id), in_turn]
        # Each ping of a killed member costs a dial, and the failure detector notices its return.
        skipped.update(asked, self._unrelayed, view.unreachable.intersection(self._refusing()))
        late = [node for node in self._targets if node not in skipped]
        return list(dict.fromkeys([*asked, *self._budget.choose(late, self._turn, now)]))

    def _retry_beside_hubs(self, now: float) -> None:
        """Turn to spare hubs if the hubs are silent, and relay a few of the unanswered pings."""
        contact, hubs = self._contact, self._hubs
        wait_s = 2 * self._settings.ping_interval_s if self.is_congested else 0.0
        if hubs.are_silent(now - wait_s) and hubs.need_spares(now):
            contact.grant_through(hubs.spares(now), now)
        silent = self._silent()
        helpers = []
        if len(silent) < len(self.asked):  # otherwise this member is late or isolated itself
            unfit = {*silent, *hubs.chosen}
            helpers = [node for node in contact.received if node not in unfit] or hubs.asked
        # A relayed ping would add to the work of a hub that is only late.
        silent = [node for node in silent if node not in self._unrelayed]
        ping = contact.ping()
        for node, helper in self._budget.relays(silent, helpers, self._turn, now):
            if helper != node:
                self._send(Send(node, ping, via=helper))

    def note_route(self, sender: NodeId, via: NodeId | None, now: float) -> None:
        """Note whether a reply, however late, came directly or through `via`."""
        if self._hubs.chosen:
            self._budget.answered(sender, via, now)

    @property
    def defers_counting(self) -> bool:
        """Beside hubs, a few direct grants are rarely enough. They can wait for the `refresh` at
        the end of this round, if contact lasts until then."""
        ends_at = self._contact.round_began_at + self._settings.ping_interval_s
        return bool(self._hubs.chosen) and self._contact.until > ends_at

    def end_round_if_answered(self, now: float) -> None:
        """Save a large cluster one wake-up per round, if no ping is left to relay."""
        if self._hubs.chosen and self._relay_at < math.inf and not self._silent():
            self._contact.refresh(now)
            if self._contact.until > self._next_at:
                self._relay_at = math.inf
