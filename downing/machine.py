"""The split brain resolver of one node, as a pure state machine run by `node.control.core`.

Winning: the *decider* of a side, normally its leader, waits until the view has been stable for
`down_after_s` and every voter is unreachable or *known*, meaning that it answered a ping sent after
the last change. The side must survive by its strategy in both the current view and the base. The
decider then collects promises (`promises`) and marks the other members down.

Losing: each member uses its own timer and counts unknown members as unreachable. It exits once its
side would have lost throughout `down_after_s`, or if crashed members may have downed it.

Without a strategy (level none), the machine only carries out an operator's orders.
"""

from __future__ import annotations

import functools
import math
from collections import Counter
from collections.abc import Callable, Collection
from dataclasses import replace
from operator import attrgetter
from typing import Any

from downing import events, messages
from downing.arbitration import arbitration_for
from downing.contact import Contact
from downing.lateness import LatePeers
from downing.links import LinkReports, OwnLinks
from downing.messages import ContactAck, ContactPing, Grant, LinkFailed, StopOrder, Stopped
from downing.orders import ManualDowning, StopRequests
from downing.promises import REMINDERS_MIN as REMINDERS_MIN
from downing.promises import Promises, Round
from downing.settings import DowningSettings
from downing.stability import UNSETTLED_AFTER as UNSETTLED_AFTER
from downing.stability import Stability
from downing.strategies import (
    DownAll,
    Proposal,
    ProposalKind,
    Strategy,
    down_everything,
    warnings,
)
from downing.view import COUNTED, PartitionView, addresses
from gossip.effects import Paused, PeerMessage, Publish, Send
from gossip.events import Exit, LinkChanged, MemberTooSlow, PortRefused
from gossip.membership import Cause, Member, MembershipView, NodeId, Status

DOWNED_EXIT = 10
BY_OPERATOR_EXIT = 11
COUNTED_FROM_0 = ("contact-gained", "contact-lost", "rounds", "unsettled")
"""Counters that exist from the start, so that an alert sees their first increment."""
_JUDGED_MAX = 16
_PROMISING = (messages.ProposeDown, messages.PromiseDown)
RELAYABLE = (ContactPing, ContactAck, *_PROMISING, StopOrder, Stopped, LinkFailed)
_OF_HUBS = (messages.GrantsShared, messages.GrantsHeld)
MESSAGES = (*RELAYABLE, *_OF_HUBS, messages.OrderDown, messages.SideLost)
_judged_part = attrgetter("self_id", "members", "unreachable", "records", "held")


class DowningMachine:
    """`handle` and `tick` return effects in order.

    `strategy` is None at level none. `seen_by` returns the members known to hold the current view.
    `has_store` says that the driver answers `UpdateDownedList`. Invalid input from peers is counted
    in `ignored` and never raises.
    """

    def __init__(
        self,
        self_id: NodeId,
        strategy: Strategy | None,
        settings: DowningSettings,
        seen_by: Callable[[], frozenset[NodeId]],
        *,
        has_store: bool = False,
    ) -> None:
        self.self_id = self_id
        self.strategy = strategy
        self.settings = settings
        self.ignored: Counter[str] = Counter()
        self.counters: Counter[str] = Counter(dict.fromkeys(COUNTED_FROM_0, 0))
        self._seen_by = seen_by
        self._out: list[object] = []
        self._emit = emit = self._out.append
        self._arbiter = arbiter = arbitration_for(strategy, emit, has_store=has_store)
        # A crashed holder's arbiter lease must expire before the others ask for it.
        self._heeds_refusals = strategy is not None and not arbiter.uses_lease
        self._stability = Stability(settings)
        self._promises = Promises(settings)
        self._links = OwnLinks()
        self._contact = Contact(
            strategy or DownAll(),  # level none never consults contact, so any strategy will do
            settings,
            emit,
            verifies_crashes=arbiter.keeps_list,
            promised=lambda: self._promises.made,
            doubted=self._doubted,
        )
        self._late_peers = LatePeers(self._contact, settings)
        self._link_reports = LinkReports(settings)
        self._orders = ManualDowning(settings, emit)
        self._stops = StopRequests(settings.ack_timeout_s)
        self._latest_view: MembershipView | None = None
        self._alive: frozenset[NodeId] = frozenset()  # the members of the view that are not down
        self._voters: frozenset[NodeId] = frozenset()
        self._judged: dict[object, Proposal] = {}  # the strategy's latest results for this view
        self._accused: frozenset[NodeId] = frozenset()  # the subjects of the view's records
        self._proposal: Proposal | None = None
        self._link_verdict: Proposal | None = None
        self._round: Round | None = None
        self._round_number = 0
        self._mark_by = math.inf  # some subjects are ready; wait for the others until then
        self._doubtful_until = -math.inf  # a member that does not lead has asked us to stop
        self._stop_asker: NodeId | None = None
        self._all_stopped = False
        self._needs_contact = False
        self._exit_reason = ""
        self._deadline = math.inf
        # The values last emitted, so that only changes are.
        self._set_contact = self._current_contact()
        self._has_contact = False
        self._noted: frozenset[NodeId] = frozenset()
        self._warnings: tuple[str, ...] = ()
        self._warned_base: tuple[Member, ...] | None = None

    def handle(self, event: object, now: float) -> list[object]:
        """Apply an event of `downing.events`."""
        match event:
            case PeerMessage() if self._latest_view is None:
                self.ignored["no view yet"] += 1
            case PeerMessage():
                self._on_message(event.sender, event.message, event.via, now)
            case MembershipView():
                self._on_view(event, now)
            case Paused():
                self._stability.paused(event.gap_s, now)
                self._contact.hurry(now)
            case LinkChanged():
                self._links.changed(event)
            case PortRefused():
                if self._heeds_refusals:
                    self._stability.refusing.add(event.peer)
            case events.RecordRenewed():
                self._contact.record_renewed(event.until)
            case events.GraceWanted():
                self._contact.want_grace(now)
            case events.ContactWanted():
                self._needs_contact = event.wanted
            case events.DownRequested() if event.subject == self.self_id:
                self._exit("an operator ordered it", BY_OPERATOR_EXIT)
            case events.DownRequested():
                self._orders.add(event.subject, now, leads=self._leads)
            case events.NothingRuns():
                self._all_stopped = True
                if self._stop_asker is not None:
                    self._send(self._stop_asker, Stopped())
            case _:
                self._on_store(event, now)
        return self._finish(now)

    def tick(self, now: float) -> list[object]:
        """Do what is due at `now`. An early call is harmless."""
        self._contact.tick(now)
        return self._finish(now)

    @property
    def deadline(self) -> float:
        """When `tick` is due."""
        return self._deadline

    @property
    def contact_until(self) -> float:
        """Singletons and entities may run before this time, which is infinite at level none."""
        return math.inf if self.strategy is None else self._contact.until

    @property
    def doomed(self) -> frozenset[NodeId]:
        """The members that will be downed because of promises, ours or those of others."""
        return self._promises.doomed(self._latest_view)

    @property
    def may_be_downed(self) -> bool:
        """True while the lease store has yet to show that crashed members did not down this one."""
        return bool(self._contact.unverified)

    @property
    def _view(self) -> MembershipView:
        assert self._latest_view is not None
        return self._latest_view

    @property
    def _lost(self) -> frozenset[NodeId]:
        return self._stability.lost

    def _is_alive(self, node: NodeId) -> bool:
        return node in self._alive

    def _on_view(self, view: MembershipView, now: float) -> None:
        before = self._latest_view
        self._latest_view = view
        self.self_id = view.self_id
        self._alive = alive = frozenset(m.id for m in view.members if m.status < Status.DOWN)
        self._voters = frozenset(m.id for m in view.members if m.status in COUNTED)
        if before is None or _judged_part(before) != _judged_part(view):
            self._judged.clear()
            self._accused = frozenset(subject for _, subject in view.records) | view.unreachable
        self._contact.view_changed(view, now)
        self._stability.refusing &= view.unreachable | view.suspects
        if before and before.unreachable == view.unreachable and before.members == view.members:
            return
        self._promises.forget((view.by_id.keys() - alive) | view.gone.keys())
        for part in (self._promises, self._orders, self._arbiter.downed_list, self._links):
            part.keep_only(alive)
        self._stops.asked &= alive
        self._stops.stopped.intersection_update(view.by_id)
        if self.strategy is None:
            return
        was_split = bool(self._lost)
        if self._stability.view_changed(view, before, now):
            self._proposal = None
            self._contact.hurry(now)
        if bool(self._lost) is not was_split:
            self._arbiter.watch(wanted=not was_split)
        if gone := self._contact.crashes.may_have_downed_us:
            self._exit(f"{addresses(gone)} crashed while this member had no contact with them, "
                       "and may have downed it")  # fmt: skip
        else:
            self._arbiter.downed_list.verify(self._contact.unverified)

    def _on_store(self, event: object, now: float) -> None:
        arbiter = self._arbiter
        match event:
            case events.ArbiterGranted() | events.ArbiterDenied() | events.ArbiterUnknown() if (
                not arbiter.answered(event.attempt)
            ):
                self.ignored["late answer of the arbiter"] += 1
            case events.ArbiterGranted() if self._proposal is not None:
                self._decided(self._proposal)
                if self.self_id in self._proposal.downed:
                    self._exit(self._proposal.why)
                arbiter.is_held = True
                arbiter.status = "was granted"
                self._contact.hold_arbiter(event.until, now)
            case events.ArbiterGranted():  # the view has changed since the request
                self._emit(events.ReleaseArbiter())
            case events.ArbiterExtended():
                arbiter.is_held = event.until > now
                self._contact.hold_arbiter(event.until, now)
            case events.ArbiterDenied():
                arbiter.status = "was denied"
                self._concede(event.holder)
            case events.ArbiterUnknown():
                arbiter.status = f"store does not reply ({event.why})"
                arbiter.ask_at = now + self.settings.arbiter_retry_s
            case events.DownedListUpdated(lists_us=True):
                self._exit("the lease store lists this member as downed")
            case events.DownedListUpdated(request=request):
                arbiter.downed_list.confirmed(request.add)
                if request.crashed:
                    self._contact.crashes_verified(request.crashed, now)
            case _:
                raise KeyError(type(event))

    def _concede(self, holder: str) -> None:
        if self._proposal is None or self.strategy is None:
            return
        verdict = self.strategy.reverse(self._partition(self._lost), self._proposal)
        why = f"{verdict.why} ({holder})"
        for member in self._view.members:
            if member.id in verdict.downed and member.id not in (self._lost | {self.self_id}):
                self._emit(Send(member.id, messages.SideLost(why)))
        self._decided(verdict)
        self._exit(why)

    # messages from peers

    def _on_message(self, sender: NodeId, message: object, via: NodeId | None, now: float) -> None:
        match message:
            case ContactPing():
                self._on_ping(sender, message, via, now)
            case ContactAck():
                self._on_ack(sender, message, via, now)
            case messages.GrantsShared():
                self._contact.hubs.serve(sender, message, now)
            case messages.GrantsHeld():
                if not self._contact.hub_answered(sender, message, now):
                    self.ignored["ack unasked"] += 1
            case messages.ProposeDown():
                self._on_proposal(sender, message, via, now)
            case messages.PromiseDown():
                self._on_promise(sender, message, now)
            case LinkFailed():
                self._on_link_failed(sender, message.peer, now)
            case messages.OrderDown():
                self._on_order(sender, message.subject, now)
            case StopOrder():
                self._on_stop_order(sender, message, via, now)
            case Stopped() if sender in self._stops.asked:
                self._stops.stopped.add(sender)
            case Stopped():
                self.ignored["stopped unasked"] += 1
            case messages.SideLost():
                if self._arbiter.uses_lease and self._may_decide(sender):
                    self._exit(f"decided by {sender.address}: {message.reason[:500]}")
                else:
                    self.ignored["verdict of one that does not lead"] += 1

    def _on_ping(self, sender: NodeId, ping: ContactPing, via: NodeId | None, now: float) -> None:
        self._note_base(sender, ping.base_digest)
        if not self._is_alive(sender):
            grant = Grant.GONE
        elif sender in self._promises.made:
            grant = Grant.PROMISED
        else:
            grant = Grant.UNREACHABLE if sender in self._view.unreachable else Grant.GIVEN
        self._contact.asked(sender, ping, via, grant, now)

    def _note_base(self, peer: NodeId, digest: int) -> None:
        if self.strategy is not None and self._is_alive(peer):
            self._stability.joiners.base_heard(peer, digest)

    def _doubted(self, now: float) -> Collection[NodeId]:
        """The peers whose own replies are needed, even if a hub carries their grants."""
        if now < self._doubtful_until:
            return self._alive
        late = set(self._late_peers.peers).difference(self._contact.hubs.chosen)
        return self._links.doubted | self._view.unreachable | late

    def _on_ack(self, sender: NodeId, ack: ContactAck, via: NodeId | None, now: float) -> None:
        self._late_peers.replied(sender, ack.seq, now)
        if not self._contact.answered(sender, ack, now, via):
            self.ignored["ack unasked"] += 1
            return
        self._note_base(sender, ack.base_digest)
        if self._links.answered(sender, ack.seq, via):
            if self._leads:
                self._on_link_failed(self.self_id, sender, now)
            elif (decider := self._decider) is not None:
                self._send(decider, LinkFailed(sender))
        if ack.grant is Grant.PROMISED:
            # Exit if the rest can never be a side, or if enough promises confirm a `StopOrder`.
            refusing = self._contact.refused_for_good
            enough = min(REMINDERS_MIN, len(self._view.members) - 1)
            is_confirmed = now < self._doubtful_until and len(refusing) >= enough
            if is_confirmed or not self._may_survive_without(refusing):
                self._exit(f"{addresses(refusing)} promised to down this node during a partition")

    def _may_survive_without(self, refusing: set[NodeId]) -> bool:
        view = self._view
        if not self._contact.base:
            return True
        rest = view.by_id.keys() - refusing
        if self._lost:  # no smaller base can be agreed before these members are downed
            rest = set(filter(self._is_alive, rest - self._lost.intersection(self._promises.made)))
        # The lease may still save this member, but it is requested only during a partition.
        return self._contact.survives(rest, with_lease=not self._is_settled)

    @property
    def _is_settled(self) -> bool:
        return not self._lost and self._contact.base_digest == self._view.members_digest

    def _on_proposal(
        self, sender: NodeId, proposal: messages.ProposeDown, via: NodeId | None, now: float
    ) -> None:
        too_many = len(proposal.subjects) > self.settings.subjects_max
        if too_many or not self._may_decide(sender, proposal.subjects):
            self.ignored["proposal of one that does not lead"] += 1
            return
        subjects = [node for node in proposal.subjects if node != self.self_id]
        self._promises.promise(subjects, self._contact.given, now)
        promise = self._promises.as_told(proposal.round, subjects, self._contact.given, now)
        without_grace = tuple(node for node in subjects if node not in self._contact.given_grace)
        self._emit(Send(sender, replace(promise, without_grace=without_grace), via=via))

    def _may_decide(self, sender: NodeId, subjects: Collection[NodeId] = ()) -> bool:
        """True if `sender` is not doomed here, and no lower address is left that could lead."""
        view, member = self._view, self._view.by_id.get(sender)
        if member is None or member.status not in COUNTED or sender in self._promises.made:
            return False
        out = {*subjects, *view.unreachable, *view.suspects, *self._promises.made}
        return sender == view.leader or not any(
            m.id < sender and m.status in COUNTED and m.id not in out for m in view.members
        )

    def _on_promise(self, sender: NodeId, promise: messages.PromiseDown, now: float) -> None:
        if not self._is_alive(sender):
            self.ignored["promise of one that is down"] += 1
        elif promise.round == 0:
            self._promises.reported(sender, (n for n, _ in promise.promises if self._is_alive(n)))
        elif self._round is None or promise.round != self._round.number:
            self.ignored["promise of another round"] += 1
        elif not self._round.promised(
            sender, promise.promises, now, self._stability.refusing & {*promise.without_grace}
        ):
            self.ignored["promise of one not asked"] += 1

    def _on_link_failed(self, sender: NodeId, peer: NodeId, now: float) -> None:
        view, strategy, ends = self._view, self.strategy, sorted({sender, peer})
        alive = self._alive
        if strategy is None or not self._leads or len(alive.intersection(ends)) != 2:
            self.ignored["link report"] += 1
            return
        is_lasting = self._link_reports.reported(sender, peer, now)
        # One decision at a time: a partition or a pending downing may resolve the link as well.
        if not is_lasting or self._lost or self._subjects() or self._exit_reason:
            return
        end = self._link_reports.end_to_down(
            ends, view, lambda node: strategy.survives(view.members, alive - {node})
        )
        kind = ProposalKind.DOWN_INDIRECTLY_CONNECTED
        why = f"the link between {ends[0].address} and {ends[1].address} keeps failing"
        self._link_verdict = Proposal(kind, kind, (end,), why)
        self._decided(self._link_verdict)
        if end == self.self_id:
            self._exit(why)
        else:
            self._promises.promise([end], self._contact.given, now)

    def _on_order(self, sender: NodeId, subject: NodeId, now: float) -> None:
        if not self._is_alive(sender) or not self._leads:
            self.ignored["order to one that does not lead"] += 1
        elif subject == self.self_id:
            self._exit(f"an operator ordered it at {sender.address}", BY_OPERATOR_EXIT)
        elif subject in self._view.by_id:
            self._orders.add(subject, now, leads=True)

    def _on_stop_order(
        self, sender: NodeId, order: StopOrder, via: NodeId | None, now: float
    ) -> None:
        if not self._may_decide(sender):
            # The sender may lead because its side promised to down us. Pings will show that.
            self.ignored["stop order of one that does not lead"] += 1
            if self.strategy is not None:
                self._doubtful_until = now + self.settings.contact_s
                self._contact.hurry(now)
            return
        self._stop_asker = sender
        if self._all_stopped:
            self._emit(Send(sender, Stopped(), via=via))
        code = BY_OPERATOR_EXIT if order.by_operator else DOWNED_EXIT
        self._exit(f"decided by {sender.address}: {order.reason[:500]}", code)

    def _send(self, to: NodeId, message: object) -> None:
        self._emit(Send(to, message, via=self._links.helper_for(to)))

    def _decided(self, proposal: Proposal) -> None:
        decision = events.DowningDecided(str(proposal.decision), proposal.downed, proposal.why)
        self._emit(Publish(decision))

    def _exit(self, why: str, code: int = DOWNED_EXIT) -> None:
        if not self._exit_reason:
            self._exit_reason = f"downed: {why}"
            self._emit(Exit(code, self._exit_reason))

    # after each event

    def _finish(self, now: float) -> list[object]:
        if self._latest_view is not None:
            if not self._exit_reason:
                if self.strategy is not None:
                    self._decide(now)
                self._orders.expire(now)
                self._carry_out(now)
                self._inform_decider(now)
            if self.strategy is not None:
                self._check_strategy()
                self._maintain_contact(now)
            self._deadline = self._next_deadline(now)
        if (noted := frozenset(self._promises.made)) != self._noted:
            self._noted = noted
            self._emit(events.NoteDoomed(noted))
        effects = self._out[:]
        self._out.clear()
        return effects

    def _inform_decider(self, now: float) -> None:
        decider, me = self._decider, self.self_id
        reminder = self._promises.reminder(self._contact.given, now)
        if reminder is not None and decider is not None and decider != me:
            self._emit(Send(decider, reminder))
        # A leader that only we consider doomed still decides for the other members.
        others = sorted({n for n in (decider, self._view.leader) if n is not None and n != me})
        self._orders.forward(others, now, leads=decider == me)

    def _check_strategy(self) -> None:
        if (base := self._contact.base) is not self._warned_base:
            self._warned_base = base
            if (found := tuple(warnings(self.strategy, base or ()))) != self._warnings:
                self._warnings = found
                self._emit(Publish(events.DowningDoubted(found)))

    def _maintain_contact(self, now: float) -> None:
        contact = self._contact
        is_deciding = self._has_unreachable or self._round is not None or now < self._doubtful_until
        ping_all = is_deciding or self._links.needs_pings
        # A member that hosts nothing also pings while a peer may be too slow.
        is_wanted = self._needs_contact or bool(self._late_peers.peers or self._view.unresponsive)
        contact.ask(now, wanted=is_wanted, all_members=ping_all)
        contact.tick(now)
        self._out += map(MemberTooSlow, self._late_peers.too_slow(self._alive, now))
        previous_until = self._set_contact.until
        if (current := self._current_contact()) != self._set_contact:
            self._set_contact = current
            self._emit(current)
        held, was_held = contact.until > now, self._has_contact
        self._has_contact = held
        if held is not was_held and self._needs_contact:
            self.counters["contact-gained" if held else "contact-lost"] += 1
            is_early = not held and previous_until > now
            self._emit(Publish(events.ContactChanged(held, contact.explain(now), is_early)))

    def _current_contact(self) -> events.SetContact:
        is_short = self._heeds_refusals and not self._contact.has_grace
        limit_s = self.settings.short_grace_s if is_short else math.inf
        return events.SetContact(self._contact.until, limit_s)

    def _next_deadline(self, now: float) -> float:
        due = [self._contact.deadline]
        if self._needs_contact and self._has_contact:
            due.append(self._contact.until)
        if self._exit_reason:
            return min(due)
        due += (self._promises.remind_at, self._orders.deadline, self._stops.deadline)
        due += (self._arbiter.release_at, self._mark_by)
        if self._has_unreachable:
            # A time in the past waits for an event instead: a reply, or leading again.
            times = (self._stability.stable_at, self._arbiter.ask_at)
            due.append(next((at for at in times if at > now), math.inf))
            due.append(self._stability.deadline(self._unstable_limit_s))
        if self._round is not None:
            due += (self._round.due(now), self._promises.due(now))
        return min(due)

    # deciding

    @property
    def _has_unreachable(self) -> bool:
        """Unlike `_lost`, this includes members that are down and only await removal."""
        return self.strategy is not None and bool(self._view.unreachable - {self.self_id})

    @property
    def _decider(self) -> NodeId | None:
        """The leader of this side, or the next member if the leader is doomed."""
        view, doomed = self._latest_view, self.doomed
        if view is None or view.leader not in doomed:
            return None if view is None else view.leader
        return min(self._voters - view.unreachable - doomed, default=None)

    @property
    def _leads(self) -> bool:
        return self._decider == self.self_id

    def _known(self, now: float) -> set[NodeId]:
        """This member, and the live members that have answered since the last change.

        An unreachable member must keep answering. Its renewed silence changes no view, so it would
        otherwise be counted and waited for indefinitely.
        """
        recent = now - self.settings.contact_s
        silent = {node for node in self._lost if not self._contact.has_answered(node, recent)}
        known = self._contact.known_since(self._stability.changed_at) - silent
        return known & self._alive | {self.self_id}

    def _unknown(self, known: set[NodeId]) -> frozenset[NodeId]:
        return self._voters - self._lost - known

    def _partition(self, lost: frozenset[NodeId]) -> PartitionView:
        view, ignored = self._view, self._stability.ignored
        silent = lost - view.unreachable
        records = tuple(record for record in view.records if record[1] not in ignored)
        return PartitionView(
            members=view.members,
            unreachable=lost | (view.unreachable - ignored - {self.self_id}),
            records=records + tuple((self.self_id, node) for node in sorted(silent)),
            # A flapping member counts as unheard, or its observers would be downed along with it.
            seen_by=self._seen_by() - silent - view.held,
            self_id=self.self_id,
            without_vote=self._without_vote(lost),
        )

    def _without_vote(self, lost: frozenset[NodeId]) -> frozenset[NodeId]:
        contact = self._contact
        return self._stability.joiners.without_vote(lost, contact.base, contact.base_digest)

    def _ask_strategy(self, lost: frozenset[NodeId], known: set[NodeId]) -> Proposal:
        """Apply the strategy, unless its inputs are unchanged, as they are after most frames."""
        heard = (lost | self._view.unreachable) & known
        seen_by = self._seen_by() & self._accused  # no other part of it is read
        inputs = lost, heard, seen_by, self._without_vote(lost)
        if inputs not in self._judged:
            if len(self._judged) >= _JUDGED_MAX:
                self._judged.clear()
            self._judged[inputs] = self._judge(self._partition(lost), heard)
        return self._judged[inputs]

    def _judge(self, partition: PartitionView, heard: frozenset[NodeId]) -> Proposal:
        """Ignore the last observations of lost members if the strategy then downs fewer."""
        assert self.strategy is not None
        proposal = self.strategy.decide(partition)
        without = partition.without_last_words(heard)
        milder = proposal if without is partition else self.strategy.decide(without)
        downs_fewer = set(milder.downed) < set(proposal.downed)
        return milder if downs_fewer and self.self_id not in milder.downed else proposal

    def _decide(self, now: float) -> None:
        is_settled = self._is_settled and not self._promises.made
        if self._lost:
            self._arbiter.release_at = math.inf
            if self._arbiter.is_held and not self._leads:
                # Our own leader would be denied the lease, and end this side.
                self._arbiter.give_up()
                self._contact.hold_arbiter(-math.inf, now)
        elif self._arbiter.release(self._view, now, is_settled=is_settled):
            self._contact.hold_arbiter(-math.inf, now)
        if not self._has_unreachable:
            return
        known = self._known(now)
        unknown = self._unknown(known)
        proposal = self._ask_strategy(self._lost, known)
        worst = functools.partial(self._ask_strategy, self._lost | unknown, known)
        if self._arbiter.uses_lease and not self._contact.survives(known - {*proposal.downed}):
            proposal = proposal.with_lease()  # a majority of this view may be half of the base
        by_lease, has_base = proposal.kind.asks_lease, self._contact.base is not None
        joint = self._may_get_lease(known) if by_lease else self._may_win_vote(known)
        loses = not joint or (not by_lease and self.self_id in worst().downed)
        if self._stability.has_lost(loses, now):
            self._lose(worst(), joint, unknown)
        else:
            self._check_unsettled(now)
        if self._exit_reason:
            return
        is_stable = now >= self._stability.stable_at and not unknown
        if not (is_stable and joint and has_base) or (loses and self._lost):
            self._proposal = None
            return
        held = self._proposal
        if held is None or (held.downed, held.kind.asks_lease) != (proposal.downed, by_lease):
            self._proposal = proposal
            if self._leads and not by_lease:
                self._decided(proposal)
        if by_lease and self._leads:
            self._arbiter.ask(proposal, self._stability.stable_at, now)

    def _may_win_vote(self, present: Collection[NodeId]) -> bool:
        """A voter without a base cannot decide, and exits so that it does not block others."""
        if self._contact.base is None:
            me = self._view.by_id.get(self.self_id)
            return not (me and me.counts)
        return self._survives_in_base(present)

    def _survives_in_base(self, present: Collection[NodeId], with_lease: bool = False) -> bool:
        assert self.strategy is not None
        survives = self.strategy.survives_with_lease if with_lease else self.strategy.survives
        return survives(self._contact.base or (), present)

    def _may_get_lease(self, present: Collection[NodeId]) -> bool:
        """Only a voter that leads and has a base requests it. Other sides would wait forever."""
        if self._contact.base is None:
            if self._leads:
                return False
        elif not self._survives_in_base(present, with_lease=True):
            return False
        return any(m.counts and m.id not in self._lost for m in self._view.members)

    def _lose(self, verdict: Proposal, joint: bool, unknown: frozenset[NodeId]) -> None:
        if self.self_id not in verdict.downed and not joint:
            why = "this node has not seen a converged view yet"
            if base := self._contact.base:
                why = f"too few of the {len(base)} members of the last converged view reply"
            kind = ProposalKind.DOWN_REACHABLE
            verdict = Proposal(kind, kind, (self.self_id,), f"{self.strategy}: {why}")
        self._decided(verdict)
        silent = f"; no reply from {addresses(unknown)}" if unknown else ""
        self._exit(f"{verdict.why}{silent}; unreachable: {addresses(self._lost)}")

    @property
    def _unstable_limit_s(self) -> float | None:
        """A side that only waits for the lease store is stable, and is never downed for that."""
        awaits_lease = self._proposal is not None and self._proposal.kind.asks_lease
        return None if awaits_lease else self.settings.down_all_when_unstable_s

    def _check_unsettled(self, now: float) -> None:
        for_s, limit_s = self._stability.undecided_s(now), self._unstable_limit_s
        if limit_s is not None and for_s > self.settings.down_after_s + limit_s:
            why = f"the view did not settle for {for_s:.1f} s"
            why += f" (down_all_when_unstable_s={limit_s:g})"
            self._decided(down_everything(self._partition(self._lost), why))
            self._exit(f"{why}; unreachable: {addresses(self._lost)}")
        elif self._stability.should_warn(now):
            self.counters["unsettled"] += 1
            self._emit(Publish(events.DowningUnsettled(for_s, self.explain(now))))

    # carrying out a decision

    def _subjects(self) -> frozenset[NodeId]:
        """The members that this member must down if it is the decider."""
        found = {*self.doomed, *self._orders.accepted}
        if self._proposal and (not self._proposal.kind.asks_lease or self._arbiter.is_held):
            found.update(self._proposal.downed)
        return frozenset(filter(self._is_alive, found)) - {self.self_id}

    def _carry_out(self, now: float) -> None:
        subjects = self._subjects() if self._leads else frozenset()
        if not subjects:
            self._round = None
            self._stops.deadline = self._mark_by = math.inf
            return
        ordered, unreachable = self._orders.accepted, self._view.unreachable
        if self.strategy is None:  # the order is enough, but a reachable member gets time to stop
            wait_s = self.settings.stop_timeout_s
            overdue = {node for node in subjects if now >= ordered.get(node, now) + wait_s}
            silent = overdue | (subjects & unreachable)
        else:
            silent = self._silenced_by_promises(subjects, now)
        left = subjects & self._stops.stopped
        done = left | silent
        # Mark all subjects together if possible, because a half-downed side counts differently.
        if done:
            self._mark_by = min(self._mark_by, now + self.settings.down_after_s)
        if done == subjects or now >= self._mark_by:
            self._mark_by = math.inf
            manual = silent.intersection(ordered) - left
            groups = {Cause.LEFT: left, Cause.ORDERED: manual, Cause.DOWNED: silent - left - manual}
            self._out += (events.MarkDown(tuple(sorted(n)), c) for c, n in groups.items() if n)
        reachable = subjects - done - (unreachable - self._known(now))
        for node in self._stops.due(sorted(reachable), now):
            why = "an operator ordered it" if node in ordered else self._why_down(node)
            self._send(node, StopOrder(node in ordered, why))

    def _silenced_by_promises(self, subjects: frozenset[NodeId], now: float) -> set[NodeId]:
        """Run the promise round, and return the subjects that may be marked down."""
        without_grace = self._stability.refusing - self._contact.given_grace
        self._promises.promise(sorted(subjects), self._contact.given, now, without_grace)
        if self._round is None or self._round.subjects != subjects:
            self.counters["rounds"] += 1
            self._round_number += 1
            self._round = Round(self._round_number, subjects, self.settings, self._emit)
        known = self._known(now)
        side = self._side(known)
        self._round.ask(side, sorted(known.intersection(side)), now)
        with_lease = self._holds_lease(now) and self._arbiter.record(subjects)
        wins = functools.partial(self._wins, with_lease=with_lease)
        return set(self._round.may_mark(self._promises.made, wins, now))

    def _holds_lease(self, now: float) -> bool:
        return self._arbiter.is_held and self._contact.arbiter_until > now

    def _side(self, known: set[NodeId]) -> list[NodeId]:
        """The peers that must promise, including unreachable ones that still answer.

        Exiting members still count in the base. Members that promised to down us ignore proposals.
        """
        out = {self.self_id, *self._contact.refused_for_good, *(self._lost - known)}
        members = self._view.members
        return [m.id for m in members if Status.UP <= m.status < Status.DOWN and m.id not in out]

    def _wins(self, promisers: Collection[NodeId], *, with_lease: bool) -> bool:
        """True if this member and `promisers` are a surviving side."""
        if all(self._view.by_id[node].status > Status.UP for node in (self.self_id, *promisers)):
            # The other side removes leaving members without a vote, so they cannot decide alone.
            return False
        return self._contact.survives({*promisers, self.self_id}, with_lease=with_lease)

    def _why_down(self, node: NodeId) -> str:
        for verdict in (self._proposal, self._link_verdict):
            if verdict is not None and node in verdict.downed:
                return verdict.why
        return "the members promised to down it while it was unreachable"

    # status

    def state(self, now: float) -> dict[str, Any]:
        """The `downing` object of `/cluster`."""
        stable_s = max(0.0, now - self._stability.changed_at)
        left_s = max(0.0, self._stability.stable_at - now)
        base, until = self._contact.base, self._contact.until
        doomed = self.doomed if self.strategy else self._orders.accepted.keys()
        contact = {
            "asked": self._needs_contact,
            "held": until > now,
            "for_s": None if until == math.inf else round(max(0.0, until - now), 3),
            "explain": self._contact.explain(now),
        }
        return {
            "strategy": str(self.strategy or "none"),
            "verdict": self._verdict() if self.strategy else None,
            "stable_for_s": round(stable_s, 3) if self._lost else None,
            "decides_in_s": round(left_s, 3) if self._lost and not self._proposal else None,
            "explain": self.explain(now),
            "doomed": sorted(node.address for node in doomed),
            "warnings": list(self._warnings),
            "agreed_members": len(base) if self.strategy and base is not None else None,
            "contact": contact if self.strategy else None,
        }

    def _verdict(self) -> str | None:
        if self._exit_reason:
            return "this node ends"
        if self._proposal is not None:
            return str(self._proposal.kind)
        if self._stability.exit_at < math.inf:
            return "loses"
        return "waits" if self._lost else None

    def explain(self, now: float) -> str:
        """Describe for an operator what was decided, or what the decision is waiting for."""
        if self._exit_reason:
            return f"this node is exiting: {self._exit_reason}"
        if self._latest_view is None:
            return "not a member of a cluster yet"
        parts = [self._explain_partition(now)] if self._lost else []
        if self._round is not None:
            parts.append(f"downing {addresses(self._round.subjects)}: {self._explain_round(now)}")
        elif nodes := {*self._orders.accepted, *self._orders.forwarded}:
            parts.append(f"an operator asked to down {addresses(nodes)}")
        if parts or self.strategy is not None:
            return "; ".join(parts) or "nothing is unreachable"
        return (
            "level none: a member stays unreachable until it returns, restarts, is proven to "
            "have crashed, or is removed with `python -m node down ADDRESS`"
        )

    def _explain_partition(self, now: float) -> str:
        parts = [f"unreachable: {addresses(self._lost)}"]
        if self._stability.exit_at < math.inf:
            exit_s = max(0.0, self._stability.exit_at - now)
            parts.append(f"this side loses; exiting in {exit_s:.1f} s unless the partition heals")
        elif self._proposal is not None:
            parts.append(self._proposal.why)
            if self._proposal.kind.asks_lease and not self._arbiter.is_held:
                parts.append(f"the lease {self._arbiter.status or 'was requested'}")
            elif not self._leads and self._decider is not None:
                parts.append(f"{self._decider.address} decides for this side")
        elif (left_s := self._stability.stable_at - now) > 0:
            expected = self._ask_strategy(self._lost, self._known(now)).why
            parts.append(f"decision in {left_s:.1f} s if nothing changes ({expected})")
        if unknown := self._unknown(self._known(now)):
            parts.append(f"no reply from {addresses(unknown)} since the last change")
        if self._contact.base is None:
            parts.append("no converged view was seen yet")
        return "; ".join(parts)

    def _explain_round(self, now: float) -> str:
        if self._round is not None and self._round.silent:
            return f"waiting for the promise of {addresses(self._round.silent)}"
        if not self._wins(self._side(self._known(now)), with_lease=self._holds_lease(now)):
            return f"this side would not survive under {self.strategy}"
        if self._arbiter.downed_list.is_writing:
            return "waiting for the lease store to record it"
        return "waiting for their last grants to expire"
