"""The membership of one node, as a pure state machine: no clock, no sockets, a seeded generator.

`GossipMachine` routes the events of `gossip.events` and the messages of peers to its components:

- joining: `joining` and `bootstrap` before this process is a member, `admission` afterwards
- failure detection: `probing`, `suspicion`, `unreachable` and `evidence`
- updates: `merging` checks them (with `validation` and `corroboration`), and `roster` applies them
- agreement: `convergence`, `leadership` and `views`
- exit: `leaving`
"""

from __future__ import annotations

import math
import random
from collections.abc import Callable
from dataclasses import replace

from gossip.admission import GONE_EXIT, Admission
from gossip.agreement import Agreement, Equivalent
from gossip.convergence import Convergence
from gossip.corroboration import VOICES, Corroborator, Departure, Promotion
from gossip.dissemination import RumourQueue
from gossip.effects import Paused, Send
from gossip.events import (
    BootstrapRequested,
    CloseLinks,
    ConvergenceBlocked,
    Dialled,
    Exit,
    LeaveRequested,
    LinkLost,
    MembersDoomed,
    MembersDowned,
    PeerFrame,
    ProcessEnded,
    ReachabilityChanged,
    SeedsResolved,
    Started,
    TypesHosted,
    WatchRefused,
)
from gossip.evidence import LinkEvidence
from gossip.joining import Joiner
from gossip.leader_steps import JoinTimers
from gossip.leadership import LEADS, Leadership  # noqa: F401
from gossip.member_list import MemberList
from gossip.membership import NUMBER_MAX, Cause, Member, MembershipView, NodeId, Status, Tombstone
from gossip.messages import (
    JOIN_MESSAGES,
    Ack,
    Agreed,
    Dissolve,
    Gossip,
    Head,
    IAm,
    Invite,
    JoinChallenge,
    JoinConfirm,
    JoinRequest,
    LinkAnswer,
    LinkQuestion,
    Nack,
    Notice,
    Ping,
    PingRequest,
    Suspicion,
    SyncOffer,
    SyncReply,
    ViewSeen,
    ViewSeenAck,
    Welcome,
    WhoAreYou,
    YouAreGone,
)
from gossip.probing import Prober
from gossip.reachability import Record
from gossip.roster import CLOSE_DELAY_S, Roster  # noqa: F401
from gossip.settings import GossipSettings
from gossip.state import GossipState
from gossip.survivors import SurvivorSearch
from gossip.validation import Validator, facts_of, flaw_of

BLOCKED_REPEAT_S = 60.0
SETTLE_STEPS_MAX = 64
TICK_PASSES_MAX = 4
VERDICT_VALID_S = 10.0
VERDICT_ASKS = 3
EXIT_BY_CAUSE = {
    Cause.LEFT: (0, "left"),
    Cause.DOWNED: (10, "downed"),
    Cause.ORDERED: (11, "downed by an operator's order"),
}


class GossipMachine:
    """The membership of one node. `handle` and `tick` return the effects to perform, in order.

    `member` is our own record, with status joining. `agreement` holds the settings that a joiner
    must share with the members; see `gossip.agreement` for `equivalent`.
    """

    def __init__(
        self,
        member: Member,
        *,
        cluster_name: str,
        settings: GossipSettings,
        rng: random.Random,
        agreement: tuple[tuple[str, str], ...] = (),
        equivalent: Equivalent | None = None,
    ) -> None:
        self._state = state = GossipState(member, cluster_name, settings, rng)
        shared = Agreement(agreement, equivalent)
        self._joiner = Joiner(state, shared)
        self._admission = Admission(state, shared)
        self._prober = Prober(state)
        self._evidence = LinkEvidence(state, self._prober)
        self._validator = Validator(state)
        self._corroborator = Corroborator(state)
        self._verdicts: dict[NodeId, float] = {}  # peers that report us as gone, and since when
        self._verdict_asked_at = -math.inf
        self._dissolvers: set[NodeId] = set()
        self._convergence = Convergence(state)
        self._timers = JoinTimers(state)
        self._survivors = SurvivorSearch(state)
        self._notified_gone_at: dict[NodeId, float] = {}
        self._corrected_at: dict[NodeId, float] = {}
        self._gossip_at = math.inf
        self._gossip_gap_s = settings.gossip_interval_s
        self._gossiped_at = -math.inf
        self._head = Head(counter=-1)
        self._settled: tuple[object, ...] = ()  # the `_inputs` of the last settling
        self._settle_by = math.inf
        self._followed_roster = -1
        self._leave_by = math.inf
        self._vote_by = math.inf  # a requested leave waits for downing until then
        self._blocked_at = math.inf  # when to publish `ConvergenceBlocked`
        self._view: MembershipView | None = None
        self._view_key: object = None
        self._view_version = 0
        self._roster = roster = Roster(
            state, self._prober, self._evidence, self._admission, self._validator,
            self._corroborator, self._convergence, self._timers, self._survivors,
        )  # fmt: skip
        self._leadership = Leadership(state, roster, self._convergence, self._timers, self._prober)
        self._member_list = MemberList(state)
        self._ended = False
        self._doomed: frozenset[NodeId] = frozenset()  # members that we have promised to down
        self._handlers: dict[type, Callable[..., None]] = {
            PeerFrame: self._peer_frame,
            LinkLost: lambda event, now: self._evidence.link_lost(event.peer, now),
            Dialled: self._dialled,
            ProcessEnded: self._roster.process_ended,
            WatchRefused: lambda event, now: self._evidence.watch_refused(event.peer),
            Paused: self._paused,
            Started: self._started,
            SeedsResolved: self._seeds_resolved,
            BootstrapRequested: lambda event, now: self._joiner.force(now),
            LeaveRequested: self._leave_requested,
            MembersDowned: self._roster.members_downed,
            MembersDoomed: self._members_doomed,
            TypesHosted: self._roster.types_hosted,
        }
        self._messages = self._message_handlers()

    def _message_handlers(self) -> dict[type, Callable[..., None]]:
        return {
            Ping: lambda sender, message, now: self._prober.pinged(sender, message),
            Ack: self._acked,
            PingRequest: self._prober.ping_requested,
            Nack: self._prober.nacked,
            Gossip: self._apply,
            Notice: self._noticed,
            ViewSeen: lambda sender, message, now: None,
            ViewSeenAck: self._view_seen_acked,
            Agreed: self._leadership.agreed,
            SyncOffer: self._sync_offered,
            SyncReply: self._sync_replied,
            JoinRequest: self._admission.requested,
            JoinConfirm: self._join_confirmed,
            JoinChallenge: self._admission.challenged,
            Invite: self._admission.invited,
            WhoAreYou: self._admission.asked_who,
            IAm: self._identified,
            Dissolve: self._dissolved,
            YouAreGone: self._told_we_are_gone,
            LinkQuestion: lambda sender, message, now: self._evidence.questioned(sender, message),
            LinkAnswer: self._evidence.answered,
        }

    # inputs

    def handle(self, event: object, now: float) -> list[object]:
        """Handle an event and return its effects."""
        if not self._ended:
            self._handlers[type(event)](event, now)
            self._settle(now)
        return self._take_out()

    def tick(self, now: float) -> list[object]:
        """Run everything that is due, including what becomes due as a result."""
        effects: list[object] = []
        for _ in range(TICK_PASSES_MAX):
            if not self._ended:
                self._joiner.tick(now)
                if self._state.cluster_id:
                    self._member_tick(now)
                self._settle(now)
            effects += self._take_out()
            if self.deadline > now:
                break
        return effects

    @property
    def deadline(self) -> float:
        """When `tick` is due; `math.inf` when idle or stopped."""
        if self._ended:
            return math.inf
        if not self._state.cluster_id:
            return self._joiner.deadline
        return min(
            self._prober.deadline,
            self._evidence.deadline,
            self._admission.deadline,
            self._corroborator.deadline,
            self._convergence.deadline,
            self._survivors.deadline,
            self._gossip_at,
            self._leave_by,
            self._vote_by if self._leave_by == math.inf else math.inf,
            self._blocked_at,
            self._roster.deadline,
            self._settle_by,
        )

    def _take_out(self) -> list[object]:
        state = self._state
        effects, state.out = state.out, []
        if len(effects) == 1 and type(effects[0]) is Send:
            return effects  # the common case
        if any(type(effect) is Exit for effect in effects):
            self._ended = True
        return effects

    # queries

    @property
    def self_id(self) -> NodeId:
        """Our id. It changes only if a cluster refuses the join because it has removed that uid."""
        return self._state.self_id

    @property
    def roles(self) -> tuple[str, ...]:
        """Our own roles."""
        return self._state.me.roles

    @property
    def cluster_id(self) -> int:
        """The id of our cluster, or 0 while there is none."""
        return self._state.cluster_id

    @property
    def head(self) -> Head:
        """The summary of our view for the head of each control frame."""
        table, cluster_id = self._state.table, self._state.cluster_id
        head = self._head
        if head.counter != table.counter or head.cluster_id != cluster_id:
            head = self._head = Head(
                cluster_id, table.members_digest, table.reach_digest, table.counter
            )
        return head

    @property
    def view(self) -> MembershipView | None:
        """The last published view, or None while there is no cluster."""
        return self._view

    @property
    def counters(self) -> dict[str, int]:
        """The numbers of dropped and ignored inputs, by reason."""
        return {**self._state.counters, "table-dropped": self._state.table.dropped}

    @property
    def local_health(self) -> int:
        """The local health score. 0 is healthy, and each point lengthens probes by one interval."""
        return self._prober.health_score

    def failing_links(self) -> list[tuple[NodeId, NodeId]]:
        """Return the sorted (observer, subject) pairs of all records and of our own failed
        links."""
        own = self._state.self_id
        failing = {(own, node) for node in self._prober.failing_links}
        return sorted(failing.union(self._standing_records()))

    def seen_by(self) -> frozenset[NodeId]:
        """Return the members that are known to hold our view, including this one."""
        return self._convergence.seen_by | {self._state.self_id}

    def _standing_records(self) -> tuple[tuple[NodeId, NodeId], ...]:
        table = self._state.table
        return tuple(
            sorted(
                (observer, subject)
                for subject in table.unreachable
                for observer in table.accusers(subject)
            )
        )

    def explain(self, now: float) -> str:
        """Describe why there is no cluster yet, or what blocks convergence."""
        if self._joiner.looking:
            return self._joiner.waiting_for(now)
        view = self._view
        if self._prober.suspicions.is_isolated(now):
            return (
                f"no member has said anything for {self._prober.suspicions.silent_s(now):.0f} s: "
                f"most likely this node is cut off"
            )
        if view is None or view.converged:
            return "converged"
        blocked_by = self.blocked_by
        if not blocked_by:
            return "waiting for the leader to acknowledge this view"
        undecided = [node.address for node in blocked_by if node in view.unreachable]
        if undecided:
            by = "or the proof that the process ended"
            if self._state.settings.downing:
                by = "the proof that the process ended, or by the downing strategy"
            return (
                f"convergence waits for {', '.join(undecided)}, unreachable and not known to be "
                f"gone: settled by a return, a restart, {by}"
            )
        silent = ", ".join(node.address for node in blocked_by)
        return f"convergence waits for the report of {silent}"

    def bootstrap_refusal(self, now: float) -> str | None:
        """Return why `BootstrapRequested` would be ignored now, or None if it would not be."""
        return "this member is shutting down" if self._ended else self._joiner.force_refusal(now)

    def accepts(self, sender: NodeId, head: Head) -> bool:
        """Return True if the frame's messages for other state machines may be delivered.

        Removed members are accepted too, because a hand-over waits for their confirmation of a
        stop.
        """
        state = self._state
        if not state.cluster_id or head.cluster_id != state.cluster_id:
            return False
        return sender in state.table.members or sender in state.table.gone

    # events

    def _started(self, event: Started, now: float) -> None:
        self._member_list.start(event.lineage)
        self._joiner.start(event, now)

    def _seeds_resolved(self, event: SeedsResolved, now: float) -> None:
        added = self._joiner.resolved(event, now)
        if self._state.cluster_id:
            self._admission.ask_outside(added)

    def _peer_frame(self, event: PeerFrame, now: float) -> None:
        sender, head, state = event.sender, event.head, self._state
        if sender == state.self_id:
            self._count("frame-from-ourselves")
            return
        for message in event.messages:
            if type(message) in JOIN_MESSAGES:
                self._join_message(sender, message, now)
            elif self._is_peer(sender, head, now):
                self._validator.confirm(sender, sender)
                self._corroborator.heard(sender)
                self._member_list.heard(sender)
                self._prober.frame_came(now)
                self._messages[type(message)](sender, message, now)
            elif self._is_non_member(sender, head):
                self._non_member_message(sender, message, now)
            elif isinstance(message, YouAreGone) and self._accuses_back(sender, head):
                self._told_we_are_gone(sender, message, now)
        if state.cluster_id and head.cluster_id == state.cluster_id:
            self._convergence.reported(sender, head, event.messages, now)

    def _join_message(self, sender: NodeId, message: object, now: float) -> None:
        if self._state.cluster_id:
            handler = self._messages.get(type(message))
            if handler is None:
                self._count("join-message-to-member")
            else:
                handler(sender, message, now)
            return
        self._joiner.peer_message(sender, message, now)
        if isinstance(message, Welcome) and 0 != message.cluster_id == self._state.cluster_id:
            self._welcomed(sender, message.view, now)
            told = next(m for m in message.view.members if m.id == self._state.self_id)
            if told.record_version != self._state.me.record_version:
                # Our record has changed since the join request.
                self._state.originate(self._state.me)

    def _is_peer(self, sender: NodeId, head: Head, now: float) -> bool:
        """Return True for a live member of our cluster. A member that is gone is notified."""
        state = self._state
        if not state.cluster_id or head.cluster_id != state.cluster_id:
            self._count("foreign-cluster")
            return False
        if self._validator.is_live_member(sender):
            return True
        member = state.table.members.get(sender)
        gone = state.table.gone.get(sender)
        if gone is None and member is None:
            return False
        if now - self._notified_gone_at.get(sender, -math.inf) >= state.settings.gossip_interval_s:
            if len(self._notified_gone_at) >= state.settings.pending_joins_max:
                self._notified_gone_at.clear()
            self._notified_gone_at[sender] = now
            cause = gone if gone is not None else (member.cause if member else Cause.DOWNED)
            state.send(sender, YouAreGone(sender.uid, int(cause)))
        self._count("frame-from-gone")
        return False

    def _is_non_member(self, sender: NodeId, head: Head) -> bool:
        """Return True for an unknown process that has our cluster id."""
        state = self._state
        return (
            state.cluster_id != 0
            and head.cluster_id == state.cluster_id
            and sender not in state.table.members
            and sender not in state.table.gone
        )

    def _non_member_message(self, sender: NodeId, message: object, now: float) -> None:
        """Merge nothing from a non-member, but answer its ping: others may have admitted it."""
        self._admission.met_stranger(sender, now)
        if isinstance(message, Ping):
            self._prober.pinged(sender, message)
            return
        self._validator.refuse("no-standing", sender)
        if isinstance(message, YouAreGone) and not self._state.reachable_peers():
            # It knows our uid, so all members were replaced while we were away.
            self._told_we_are_gone(sender, message, now)

    def _accuses_back(self, sender: NodeId, head: Head) -> bool:
        """Return True if we must yield to a removed member that considers us gone in turn.

        This applies only without reachable peers, and if we were never up or are the younger one.
        """
        state, me = self._state, self._state.me
        if head.cluster_id != state.cluster_id or state.reachable_peers():
            return False
        known = state.table.members.get(sender)
        theirs = known.up_number if known is not None else 0
        return me.up_number == 0 or (theirs > 0 and (theirs, sender) < me.age_key)

    def _dialled(self, event: Dialled, now: float) -> None:
        confirmed = self._corroborator.dialled(event)
        if confirmed is not None:
            self._roster.apply_claims(confirmed, now)
        elif self._prober.suspicions.dialled(event, now):
            return
        elif event.attempt == 0:
            self._joiner.dialled(event, now)
        elif self._evidence.dialled(event, now):
            self._roster.process_ended(ProcessEnded(event.peer), now)

    def _members_doomed(self, event: MembersDoomed, now: float) -> None:
        self._doomed = event.members

    def _paused(self, event: Paused, now: float) -> None:
        self._convergence.void_all()
        self._joiner.void(now)
        self._prober.paused(event.gap_s, now)
        self._corroborator.paused(now)

    def _leave_requested(self, event: LeaveRequested, now: float) -> None:
        if not self._state.cluster_id:
            self._state.out.append(Exit(0, "stopped before a cluster was found"))
        elif not self._must_stay_to_vote(now):
            self._announce_leave(now)

    def _must_stay_to_vote(self, now: float) -> bool:
        """Return True while a pending downing decision may need our vote, up to a timeout."""
        if not self._state.settings.downing or not self._convergence.undecided:
            return False
        if self._vote_by == math.inf:
            self._vote_by = now + self._state.settings.vote_timeout_s
        return now < self._vote_by

    def _announce_leave(self, now: float) -> None:
        state = self._state
        if not state.reachable_peers():
            state.out.append(Exit(0, "left; no other reachable member"))
            return
        self._leave_by = now + state.settings.leave_timeout_s
        self._roster.move(state.me, Status.LEAVING, now)
        peers = state.reachable_peers()
        if len(peers) <= state.settings.notice_fanout_max:
            # The peers relay it too, because we may exit before it has reached all of them.
            news = Gossip(members=(state.me,), floor=state.table.floor)
            for peer in peers:
                state.send(peer, news)

    # messages

    def _acked(self, sender: NodeId, message: Ack, now: float) -> None:
        if self._admission.acked(sender, message.seq) or self._corroborator.acked(
            sender, message.seq
        ):
            return
        self._prober.acked(sender, message, now)

    def _join_confirmed(self, sender: NodeId, message: JoinConfirm, now: float) -> None:
        member = self._admission.confirmed(sender, message, now)
        if member is not None:
            self._roster.take_member(member, now, spread=False)
            self._validator.vouch(member)
            self._admission.admitted(sender, now)

    def _identified(self, sender: NodeId, message: IAm, now: float) -> None:
        if self._admission.identified(sender, message, now):
            self._member_list.add_rival(sender)

    def _dissolved(self, sender: NodeId, message: Dissolve, now: float) -> None:
        """Stop with the cluster if two peers or the leader say so; otherwise ask the other one."""
        state = self._state
        is_of_ours = message.other_member in state.table.members
        if message.other_cluster_id == state.cluster_id and is_of_ours:
            return
        self._dissolvers.add(sender)
        if len(self._dissolvers) < VOICES and not self._leadership.is_trusted(sender, now):
            self._admission.ask_who(message.other_member)
            return
        self._member_list.add_rival(message.other_member)
        self._state.out.append(Exit(GONE_EXIT, message.reason))

    def _told_we_are_gone(self, sender: NodeId, message: YouAreGone, now: float) -> None:
        if message.uid == self._state.self_id.uid:
            how = f"told by {sender.address}: it was decided while this node was not reached"
            self._verdict(sender, message.cause, how, now)

    def _verdict(self, sender: NodeId, cause: int, how: str, now: float) -> None:
        """Handle a peer's report that we are down or removed.

        We exit if it comes from the leader or two members, if no other peer is reachable, or if we
        are leaving anyway. Otherwise we ping other peers, which reply with `YouAreGone` if they
        agree.
        """
        state = self._state
        self._verdicts = {
            node: at for node, at in self._verdicts.items() if now - at < VERDICT_VALID_S
        }
        self._verdicts.setdefault(sender, now)
        others = [node for node in state.reachable_peers() if node not in self._verdicts]
        if (
            self._leave_by < math.inf
            or len(self._verdicts) >= VOICES
            or not others
            or self._leadership.is_trusted(sender, now)
        ):
            self._exit_as_gone(cause, how)
            return
        self._count("verdict-of-one")
        if now - self._verdict_asked_at >= state.settings.gossip_interval_s:
            self._verdict_asked_at = now
            for node in state.sample(others, VERDICT_ASKS):
                self._prober.ping(node, now)

    def _exit_as_gone(self, cause: int, how: str) -> None:
        known = Cause(cause) if cause in Cause.__members__.values() else Cause.NONE
        code, word = EXIT_BY_CAUSE.get(known, (GONE_EXIT, f"no longer a member ({known.name})"))
        if self._leave_by < math.inf:
            code, word = 0, "left"
        self._state.out.append(Exit(code, f"{word}: {how}"))

    # merging news

    def _welcomed(self, sender: NodeId, view: Gossip, now: float) -> None:
        """Adopt the view of the member that admitted us. None of it is relayed."""
        state = self._state
        if 0 <= view.floor <= NUMBER_MAX:
            state.table.raise_floor(view.floor)
        for member in view.members:
            if flaw_of(member) is not None:
                self._validator.refuse("status-impossible", sender)
            elif member.id == state.self_id:
                if member.status < Status.LEAVING:
                    ours = replace(state.me, status=member.status, up_number=member.up_number)
                    self._roster.take_member(ours, now)
            else:
                limit = state.table.incarnation_limit(member.id)
                if member.incarnation > limit:
                    member = replace(member, incarnation=limit)
                self._roster.take_member(member, now)
        for stone in view.tombstones:
            if stone.id != state.self_id and 0 < stone.number <= NUMBER_MAX:
                self._roster.take_tombstone(stone, now)
        for record in view.records:
            self._merge_record(sender, record, now)
        state.rumours = RumourQueue(state.settings.rumours_max)
        state.has_new_verdict = False

    def _noticed(self, sender: NodeId, message: Notice, now: float) -> None:
        self._state.is_relaying = False
        self._apply(sender, message.news, now)
        self._state.is_relaying = True

    def _apply(self, sender: NodeId, news: Gossip, now: float) -> None:
        """Merge the items of an update that the sender is entitled to report."""
        state, validator = self._state, self._validator
        if news.floor > state.table.floor and validator.check_floor(sender, news.floor):
            state.table.raise_floor(news.floor)
        for member in news.members:
            if member.id == state.self_id:
                self._merge_own_member(sender, member, now)
            elif member == state.table.members.get(member.id) and member.id != sender:
                validator.confirm(member.id, sender)
                self._prober.suspicions.remind(sender, member.id, member.incarnation, now)
            else:
                self._merge_member(sender, member, now)
        for stone in news.tombstones:
            self._merge_tombstone(sender, stone, now)
        for record in news.records:
            self._merge_record(sender, record, now)
        for suspicion in news.suspicions:
            if suspicion.subject == state.self_id:
                self._refute(sender, suspicion.incarnation, now)
            elif self._is_refuted(suspicion):
                accused = state.table.members[suspicion.subject]
                self._correct(sender, accused.id, accused, now)
            elif suspicion.accuser == state.self_id:
                continue  # an echo of our own suspicion, or a forgery
            elif validator.check_suspicion(sender, suspicion):
                self._prober.suspicions.suspect(
                    suspicion.subject,
                    suspicion.incarnation,
                    suspicion.accuser,
                    now,
                    reporter=sender,
                )

    def _is_refuted(self, suspicion: Suspicion) -> bool:
        """Return True if the suspect has already refuted the suspicion."""
        member = self._state.table.members.get(suspicion.subject)
        return member is not None and member.incarnation > suspicion.incarnation

    def _correct(self, sender: NodeId, key: NodeId, member: Member, now: float) -> None:
        """Correct the sender's stale record, at most once per gossip interval and key."""
        state = self._state
        interval_s = state.settings.gossip_interval_s
        if now - self._corrected_at.get(key, -math.inf) >= interval_s:
            if len(self._corrected_at) >= state.settings.pending_joins_max:
                self._corrected_at.clear()
            self._corrected_at[key] = now
            state.send(sender, Gossip(members=(member,), floor=state.table.floor))

    def _merge_record(self, sender: NodeId, record: Record, now: float) -> None:
        state = self._state
        if not self._validator.check_record(sender, record):
            return
        if record.observer == state.self_id:
            self._merge_own_record(sender, record)
            return
        if state.table.put_record(record):
            state.relay(record)
        if record.subject == state.self_id and record.unreachable:
            self._refute(sender, record.subject_incarnation, now)

    def _merge_own_record(self, sender: NodeId, record: Record) -> None:
        """Ignore the echo of a record of ours, and override a forged one."""
        own = self._state.table.records.get(record.key)
        if record.subject not in self._state.table.members or record == own:
            return
        if own is None or record.version >= own.version:
            self._validator.refuse("own-record-forged", sender)
            self._prober.unreachable.reassert(record)

    def _refute(self, sender: NodeId, incarnation: int, now: float) -> None:
        """Refute an accusation against this node with a higher incarnation."""
        me = self._state.me
        if incarnation < me.incarnation:
            self._correct(sender, sender, me, now)  # it missed our refutation
            return
        if not self._validator.can_refute(incarnation):
            # No honest member accepts an incarnation this far above ours.
            self._validator.refuse("incarnation-forged", sender)
            return
        self._prober.refuted_ourselves()
        # The new incarnation may bring records that were too high to refute into range.
        while incarnation >= me.incarnation:
            me = replace(me, incarnation=incarnation + 1)
            self._state.table.put_member(me)
            incarnation = max(filter(self._validator.can_refute, self._accused_at()), default=-1)
        self._state.originate(me)

    def _accused_at(self) -> list[int]:
        """Return the incarnations at which records mark this node unreachable."""
        return [
            record.subject_incarnation
            for record in self._state.table.records.values()
            if record.subject == self._state.self_id and record.unreachable
        ]

    def _merge_own_member(self, sender: NodeId, claim: Member, now: float) -> None:
        """Accept only promotion, the progress of our leave, and downing from a record about us."""
        me = self._state.me
        if flaw_of(claim) is not None:
            self._validator.refuse("status-impossible", sender)
            return
        self._override_forgery(sender, claim)
        if claim.status is Status.DOWN:
            self._verdict(sender, int(claim.cause), "the members decided it", now)
            return
        promoted = claim.up_number > 0 and (
            me.up_number == 0 or claim.up_number < me.up_number
        ) and self._may_promote(sender, claim, now)  # fmt: skip
        status = me.status
        if claim.status is Status.WEAKLY_UP or (promoted and status < Status.UP):
            status = max(status, min(claim.status, Status.UP))
        if claim.status in (Status.LEAVING, Status.EXITING):
            if me.status >= Status.LEAVING:
                status = max(status, claim.status)
            else:
                self._validator.refuse("leave-forged", sender)
        up_number = claim.up_number if promoted else me.up_number
        self._roster.take_member(replace(me, status=status, up_number=up_number), now)

    def _override_forgery(self, sender: NodeId, claim: Member) -> None:
        """Override a record about us that we never wrote."""
        state, me = self._state, self._state.me
        if claim.record_version > me.record_version or (
            claim.record_version == me.record_version and claim.types != me.types
        ):
            self._validator.refuse("own-record-forged", sender)
            version = min(claim.record_version + 1, NUMBER_MAX)
            later = replace(me, record_version=version)
            state.table.put_member(later, first_hand=True)
            state.originate(later)
        elif facts_of(claim) != facts_of(me):
            self._validator.refuse("own-record-forged", sender)
            state.send(sender, Gossip(members=(me,), floor=state.table.floor))

    def _merge_member(self, sender: NodeId, told: Member, now: float) -> None:
        """Merge another member's record, moving its status only as far as the sender may."""
        table = self._state.table
        claim = self._validator.check_member(sender, told, now)
        if claim is None:
            return
        self._prober.suspicions.remind(sender, claim.id, claim.incarnation, now)
        ours = table.members.get(claim.id)
        status, up_number, cause = (
            (Status.JOINING, 0, Cause.NONE)
            if ours is None
            else (ours.status, ours.up_number, ours.cause)
        )
        if claim.status >= Status.LEAVING:
            if self._may_depart(sender, claim, ours, now):
                status, cause = max(status, claim.status), max(cause, claim.cause)
        elif claim.status is Status.WEAKLY_UP:
            status = max(status, claim.status)
        if claim.up_number > 0 and (up_number == 0 or claim.up_number < up_number):
            # The age of a leaving member no longer matters.
            ends = status >= Status.LEAVING
            if ends or self._may_promote(sender, claim, now):
                status, up_number = max(status, Status.UP), claim.up_number
        first_hand = sender == claim.id
        if (claim.status, claim.up_number, claim.cause) != (status, up_number, cause):
            claim = replace(claim, status=status, up_number=up_number, cause=cause)
        self._roster.take_member(claim, now, first_hand=first_hand)
        if first_hand and told.status < Status.LEAVING:
            self._corroborator.stays(claim.id, now)

    def _may_promote(self, sender: NodeId, claim: Member, now: float) -> bool:
        return self._leadership.is_trusted(sender, now) or self._corroborator.promoted(
            sender, Promotion(claim.id, claim.up_number), now
        )

    def _may_depart(
        self, sender: NodeId, claim: Member, ours: Member | None, now: float
    ) -> bool:  # fmt: skip
        """Return True if this report is enough to consider the member leaving or gone."""
        if sender == claim.id:
            return claim.status is not Status.DOWN
        if ours is None:
            # An unknown member that is down is harmless, but a leaving one could become the leader.
            return claim.status is Status.DOWN or self._leadership.is_trusted(sender, now)
        if ours.status >= Status.LEAVING:
            return True
        return self._accepts_departure(sender, Departure(claim.id, claim.status, claim.cause), now)

    def _accepts_departure(self, sender: NodeId, claim: Departure, now: float) -> bool:
        """Accept a departure on our own evidence, from the leader, or once it is corroborated."""
        node = claim.subject
        return (
            node in self._doomed
            or self._prober.unreachable.doubts(node)
            or self._evidence.is_examining(node)
            or self._leadership.is_trusted(sender, now)
            or self._corroborator.departed(sender, claim, now)
        )

    def _merge_tombstone(self, sender: NodeId, stone: Tombstone, now: float) -> None:
        state, node = self._state, stone.id
        if node == state.self_id:
            self._verdict(sender, int(stone.cause), "removed from the cluster", now)
            return
        if not self._validator.check_tombstone(sender, stone):
            return
        ours = state.table.members.get(node)
        if (
            ours is None
            or ours.status >= Status.LEAVING
            or self._accepts_departure(
                sender, Departure(node, Status.REMOVED, stone.cause, stone.number), now
            )
        ):
            self._roster.take_tombstone(stone, now)

    # comparing views

    def _view_seen_acked(self, sender: NodeId, message: ViewSeenAck, now: float) -> None:
        if sender != self._state.leader:
            return
        if message.counter > self._state.table.counter:
            self._validator.refuse("number-impossible", sender)
            return
        self._convergence.acked(message.counter)

    def _sync_offered(self, sender: NodeId, message: SyncOffer, now: float) -> None:
        table = self._state.table
        if message.floor > table.floor and self._validator.check_floor(sender, message.floor):
            table.raise_floor(message.floor)
        self._state.send(sender, table.answer(message))

    def _sync_replied(self, sender: NodeId, message: SyncReply, now: float) -> None:
        self._apply(sender, message.news, now)
        wanted = self._state.table.pick(
            message.want_members, message.want_tombstones, message.want_records
        )
        if wanted.members or wanted.tombstones or wanted.records:
            self._state.send(sender, wanted)

    # time

    def _member_tick(self, now: float) -> None:
        state = self._state
        self._prober.tick(now)
        self._evidence.tick(now)
        self._roster.apply_claims(self._corroborator.tick(now), now)
        for occupant in self._admission.tick(now):
            self._roster.superseded(occupant, now)
        self._admission.island_tick(self._joiner.outside_addresses, now)
        for node in self._survivors.due(now):
            self._admission.ask_who(node)
        if now >= self._gossip_at:
            self._gossip_tick(now)
        self._convergence.tick(now)
        self._roster.close_links_due(now)
        if now >= self._blocked_at:
            self._blocked_at = now + BLOCKED_REPEAT_S
            state.publish(ConvergenceBlocked(self._convergence.undecided, self.explain(now)))
        if now >= self._leave_by:
            if self._must_stay_to_vote(now):
                self._leave_by = min(now + state.settings.leave_timeout_s, self._vote_by)
            else:
                why = "left; the others did not acknowledge it in time"
                state.out.append(Exit(0, why))

    def _gossip_tick(self, now: float) -> None:
        state, settings = self._state, self._state.settings
        self._gossip_at = math.inf
        self._gossiped_at = now
        self._gossip_gap_s = min(2 * self._gossip_gap_s, settings.gossip_interval_s)
        for peer in state.sample(state.reachable_peers(), settings.gossip_fanout):
            news = state.take_rumours()
            if news is None:
                break
            state.send(peer, news)

    def _plan_gossip(self, now: float) -> None:
        """Schedule a round if there are rumours. After a verdict, rounds start fast and back
        off."""
        state = self._state
        if state.has_new_verdict:
            state.has_new_verdict = False
            self._gossip_gap_s = state.settings.hurry_s
        if len(state.rumours):
            due = max(now, self._gossiped_at + self._gossip_gap_s)
            self._gossip_at = min(self._gossip_at, due)

    # settling after each event

    def _settle(self, now: float) -> None:
        state = self._state
        if not state.cluster_id:
            state.urgent.clear()
            return
        if not self._settled:  # the process has just joined or bootstrapped
            self._admission.start_island_probe(now)
        if self._inputs() != self._settled or now >= self._settle_by:
            for _ in range(SETTLE_STEPS_MAX):
                self._follow_table(now)
                if not self._leadership.lead(now):
                    break
            else:
                raise AssertionError("leader actions do not come to rest")
            self._leadership.announce_agreed()
            self._publish_view()
            self._note_blocked(now)
            self._member_list.update()
            self._settled = self._inputs()
            self._settle_by = self._leadership.next_action_at()
        waits = self._vote_by < math.inf and self._leave_by == math.inf
        if waits and not self._must_stay_to_vote(now):
            self._vote_by = math.inf
            self._announce_leave(now)
        if state.urgent:
            state.flush_urgent()
        self._convergence.plan_report(now)
        self._plan_gossip(now)

    def _inputs(self) -> tuple[object, ...]:
        """Return everything, except time, that `_settle` depends on."""
        state = self._state
        return (
            state.table.version, self._prober.suspicions.version, self._convergence.version,
            state.is_confirmed, self._leadership.agreed_digest,
        )  # fmt: skip

    def _follow_table(self, now: float) -> None:
        """Update the unreachable set, the leader and convergence from the table."""
        state, table = self._state, self._state.table
        if table.orphans:
            # Losing an accuser is not a sign of life.
            orphans, table.orphans = table.orphans, set()
            for node in sorted(orphans - {state.self_id}):
                self._prober.unreachable.take_over(node, now)
        unreachable = table.unreachable
        if state.self_id in unreachable:
            unreachable -= {state.self_id}
        moved = unreachable != state.unreachable
        if moved:
            changed = unreachable ^ state.unreachable
            for node in sorted(changed):
                self._timers.reachability_changed(node, node not in unreachable, now)
                if node in unreachable:
                    self._convergence.void(node)
                    # A new connection notices a healed partition at once, whereas the old one would
                    # wait for TCP to retransmit.
                    state.out.append(CloseLinks(node))
                if node in table.members:
                    state.publish(ReachabilityChanged(node, node not in unreachable))
            state.unreachable = unreachable
            self._prober.reachability_changed(changed, now)
        if moved or self._followed_roster != table.roster:
            self._followed_roster = table.roster
            self._prober.roster_changed(now)
        self._leadership.update()
        self._convergence.follow()
        if self._leave_by < math.inf and not state.reachable_peers():
            state.out.append(Exit(0, "left; no other reachable member"))

    # publishing

    def _publish_view(self) -> None:
        state, table = self._state, self._state.table
        convergence = self._convergence
        if self._state.leader == state.self_id:
            converged = convergence.is_complete
        else:
            converged = not convergence.undecided and convergence.is_acked
        suspects = self._prober.suspicions.suspects
        unresponsive = self._prober.suspicions.unresponsive & suspects
        key = (
            table.version, state.unreachable, suspects, unresponsive, self._state.leader, converged,
            convergence.undecided, self._leadership.agreed_digest == table.members_digest,
        )  # fmt: skip
        if key == self._view_key:
            return
        self._view_key = key
        self._view_version += 1
        self._view = MembershipView(
            self_id=state.self_id,
            cluster_id=state.cluster_id,
            members=tuple(table.members[node] for node in table.nodes),
            unreachable=state.unreachable,
            suspects=suspects,
            unresponsive=unresponsive,
            gone=table.gone,
            leader=self._state.leader,
            converged=converged,
            blocked_by=self.blocked_by,
            version=self._view_version,
            records=self._standing_records(),
            members_digest=table.members_digest,
            agreed=self._leadership.agreed_digest == table.members_digest,
            held=frozenset(
                node for node in state.unreachable if any(r.held for r in table.standing(node))
            ),
        )
        state.publish(self._view)

    @property
    def blocked_by(self) -> tuple[NodeId, ...]:
        """The members that currently block convergence, sorted."""
        convergence = self._convergence
        if self._state.leader != self._state.self_id:
            return convergence.undecided
        return tuple(sorted({*convergence.undecided, *convergence.silent}))

    def _note_blocked(self, now: float) -> None:
        if not self._convergence.undecided:
            self._blocked_at = math.inf
        elif self._blocked_at == math.inf:
            self._blocked_at = now + self._state.settings.weakly_up_after_s

    def _count(self, reason: str) -> None:
        self._state.counters[reason] += 1
