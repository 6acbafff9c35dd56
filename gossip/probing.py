"""The SWIM failure detector (DSN 2002) with the Lifeguard extensions (2018).

Each interval, the prober pings the next member of a shuffled list and one watched member, and then
asks helpers to ping those that do not reply. A failed probe starts a suspicion
(`gossip.suspicion`), and an expired suspicion makes the member unreachable (`gossip.unreachable`).
"""

from __future__ import annotations

import math
from dataclasses import dataclass, field

from gossip.events import Dial, Dialled, DialOutcome, HeardNobody, KeepLinks, LinkChanged
from gossip.health import LocalHealth
from gossip.membership import NUMBER_MAX, NodeId, Status
from gossip.messages import Ack, Gossip, Nack, Ping, PingRequest, Suspicion
from gossip.reachability import Record
from gossip.state import GossipState
from gossip.suspicion import suspicion_min_s, suspicion_timeout_s
from gossip.watching import Watch

OPEN_PINGS_MAX = 4096
WITNESSES_MAX = 3
"""The limit of records per unreachable member. Losing half of N members would otherwise cause
N²/4."""
NACK_SHARE = 0.8
"""The share of the ack timeout after which a helper sends its nack, so that it arrives in time."""
ASK_AFTER_PAUSE = 3
CHOOSE_AFTER_S = 1.0
LATE_SHARE = 0.5
SILENT_INTERVALS = 4
ISOLATED_FROM_MIN = 3  # one or two peers may well fail together
ISOLATED_MULT = 2  # an isolated node gives up on a suspect after this many maximum timeouts
PINGS_KEPT_S = 60.0
REDIALS_PER_SUBJECT_S = 50  # for all members together
BYSTANDER_WAIT_S = (0.1, 0.4)
LAST_QUESTIONS = 4
"""How often a suspect is dialled and pinged before its suspicion expires."""


@dataclass(slots=True)
class _Probe:
    target: NodeId
    indirect_at: float
    is_watch: bool
    acked: bool = False
    acked_directly: bool = False
    helpers: frozenset[NodeId] = frozenset()
    acked_by: set[NodeId] = field(default_factory=set)
    nacked_by: set[NodeId] = field(default_factory=set)

    @property
    def is_missed(self) -> bool:
        """True if neither we nor most of the helpers got an ack."""
        return not self.acked_directly and 2 * len(self.acked_by) <= len(self.helpers)


@dataclass(slots=True)
class _Ping:
    """A ping that awaits its ack. `origin` is set if we sent it as that member's helper."""

    target: NodeId
    sent_at: float
    origin: NodeId | None = None
    origin_seq: int = 0


@dataclass(slots=True)
class _Suspect:
    incarnation: int
    since: float
    deadline: float
    accusers: set[NodeId] = field(default_factory=set)
    reporters: set[NodeId] = field(default_factory=set)  # the peers that delivered the accusations
    attempts: set[int] = field(default_factory=set)  # the ids of our final dials
    asked_at: float = math.inf  # the time of the next final check
    asked_from: float = math.inf  # the time of the first final check
    is_alive: bool = False  # its process answered a dial


class Prober:
    """Sends and answers probes, and passes their results to `suspicions` and `unreachable`."""

    def __init__(self, state: GossipState) -> None:
        self._state = state
        self._is_plain = not state.settings.lifeguard
        self._health = LocalHealth(state.settings.health_max)
        self._watch = Watch(state.settings.watched)
        self._order: list[NodeId] = []
        self._probes: dict[int, _Probe] = {}
        self._pings: dict[int, _Ping] = {}
        self._relays: list[tuple[float, int]] = []
        self._suspects: dict[NodeId, _Suspect] = {}
        self._suspects_due = math.inf  # may be early
        self._lost: set[NodeId] = set()  # given up on by this node, and silent since
        self._reminded_at: dict[NodeId, float] = {}
        self._acked_since_redial: set[NodeId] = set()
        self._redials: dict[NodeId, int] = {}  # pings of each member since its last reply
        self._next_at = math.inf
        self._was_late = False
        self._heard_any_at = -math.inf
        self._reported_isolation = False
        self._choose_at = math.inf
        self._redial_at = math.inf
        self._redialled: NodeId | None = None
        self.version = 0  # grows when `suspects` or `unresponsive` may have changed

    # the probe list

    def add(self, node: NodeId, now: float) -> None:
        """Insert a new member at a random place in the current round."""
        self._order.insert(self._state.rng.randint(0, len(self._order)), node)
        self._watch.add(node)
        if self._next_at == math.inf:
            interval_s = self._factor * self._state.settings.probe_interval_s
            self._next_at = now + interval_s * self._state.rng.random()

    def remove(self, node: NodeId) -> None:
        """Stop probing and suspecting a member that is down or removed."""
        if node in self._order:
            self._order.remove(node)
        self._watch.remove(node)
        self._end_suspicion(node)
        self._lost.discard(node)
        self._reminded_at.pop(node, None)
        self._redials.pop(node, None)
        self._acked_since_redial.discard(node)
        for seq in [seq for seq, probe in self._probes.items() if probe.target == node]:
            del self._probes[seq]

    @property
    def suspects(self) -> frozenset[NodeId]:
        """The members that are suspected here and not yet unreachable."""
        return frozenset(self._suspects) - self._state.unreachable

    @property
    def unresponsive(self) -> frozenset[NodeId]:
        """The suspects that still complete the handshake, so their event loop may be blocked."""
        return frozenset(n for n, s in self._suspects.items() if s.is_alive)

    @property
    def health_score(self) -> int:
        """The local health score; 0 is healthy."""
        return self._health.score

    @property
    def _factor(self) -> int:
        return 1 if self._is_plain else self._health.factor

    @property
    def deadline(self) -> float:
        """When `tick` is due; may be early."""
        due = min(self._next_at, self._redial_at, self._suspects_due, self._choose_at)
        for probe in self._probes.values():
            if not probe.acked and probe.indirect_at < due:
                due = probe.indirect_at
        if self._relays and self._relays[0][0] < due:
            due = self._relays[0][0]
        return due

    # time

    def tick(self, now: float) -> None:
        """Run everything that is due."""
        if not self._is_plain:
            self._note_lag(now)
        for seq, probe in self._probes.items():
            if not probe.acked and now >= probe.indirect_at:
                probe.indirect_at = math.inf
                self._probe_indirectly(seq, probe)
        if now >= self._next_at:
            self._end_probes(now)
            self._begin_probes(now)
        if now >= self._suspects_due:
            self._end_suspicions(now)
        while self._relays and now >= self._relays[0][0]:
            _, seq = self._relays.pop(0)
            ping = self._pings.pop(seq, None)
            if ping is not None and ping.origin is not None and not self._is_plain:
                self._state.send(ping.origin, Nack(ping.origin_seq))
        if now >= self._redial_at:
            self._redial(now)
        if now >= self._choose_at:
            self._choose_watched()

    def _note_lag(self, now: float) -> None:
        """Extend the probes if this node is running late: their acks may be in its sockets."""
        settings = self._state.settings
        late_s = max(
            (now - p.indirect_at for p in self._probes.values() if not p.acked), default=0.0
        )
        late_s = max(late_s, now - self._next_at if self._probes else 0.0)
        if late_s < LATE_SHARE * settings.ack_timeout_s or self._was_late:
            return
        self._was_late = True  # once per round, or a node that is always late would never probe
        self._state.counters["late"] += 1
        self._health.worse()
        extra_s = min(late_s, settings.ack_timeout_s)
        for probe in self._probes.values():
            if now >= probe.indirect_at:
                probe.indirect_at = now + extra_s
        self._next_at = max(self._next_at, now) + extra_s

    def _begin_probes(self, now: float) -> None:
        state, settings = self._state, self._state.settings
        factor = self._factor
        self._next_at = now + factor * settings.probe_interval_s
        self._was_late = False
        self._forget_old_pings(now)
        target = self._next_target()
        if target is None:
            if not state.peers():
                self._next_at = math.inf
            return
        indirect_at = now + factor * settings.ack_timeout_s
        self._probes[self._ping(target, now)] = _Probe(target, indirect_at, is_watch=False)
        watched = None if self._is_plain else self._watch.next_subject()
        if watched not in (None, target):
            self._probes[self._ping(watched, now)] = _Probe(watched, indirect_at, is_watch=True)

    def _next_target(self) -> NodeId | None:
        members, unreachable = self._state.table.members, self._state.unreachable
        for _ in range(2):
            while self._order:
                node = self._order.pop()
                member = members.get(node)
                if member is None or member.status >= Status.DOWN or node in unreachable:
                    continue
                return node
            self._order = self._state.peers()[:]
            self._state.rng.shuffle(self._order)
        return None

    def _ping(self, target: NodeId, now: float) -> int:
        state = self._state
        seq = state.next_seq()
        self._pings[seq] = _Ping(target, now)
        state.send(target, Ping(seq, target))
        suspect = self._suspects.get(target)
        if suspect is not None and not self._is_plain:
            # Lifeguard's buddy system: the suspect learns of the suspicion with the ping.
            accusation = Suspicion(target, suspect.incarnation, state.self_id)
            state.send(target, Gossip(suspicions=(accusation,), floor=state.table.floor))
        news = state.take_rumours()
        if news is not None:
            state.send(target, news)
        return seq

    def _forget_old_pings(self, now: float) -> None:
        # A late ack still counts, so pings are kept well beyond their probe.
        limit_s = max(PINGS_KEPT_S, 20 * self._state.settings.probe_interval_s)
        while self._pings:
            seq = next(iter(self._pings))
            if now - self._pings[seq].sent_at < limit_s and len(self._pings) < OPEN_PINGS_MAX:
                return
            del self._pings[seq]

    def _probe_indirectly(self, seq: int, probe: _Probe) -> None:
        state = self._state
        helpers = state.sample(
            (
                node
                for node in state.reachable_peers()
                if node != probe.target and (self._is_plain or node not in self._suspects)
            ),
            state.settings.indirect_probes,
        )
        probe.helpers = frozenset(helpers)
        for helper in helpers:
            state.send_with_rumours(helper, PingRequest(seq, probe.target))

    def _end_probes(self, now: float) -> None:
        probes, self._probes = self._probes, {}
        for probe in probes.values():
            if not self._is_plain:
                self._learn_from(probe, now)
            member = self._state.table.members.get(probe.target)
            if probe.acked or member is None or member.status >= Status.DOWN:
                continue
            if not self._is_plain and self._accuses_too_many():
                self._state.counters["accusations-withheld"] += 1
                continue
            self.suspect(probe.target, member.incarnation, self._state.self_id, now)

    def _learn_from(self, probe: _Probe, now: float) -> None:
        """Update the local health, the link state and the member's probe history."""
        if probe.acked:
            self._health.better()
            changed = self._watch.linked(probe.target, probe.acked_directly)
            if changed is not None:
                self._state.publish(LinkChanged(probe.target, changed))
        else:
            missed = len(probe.helpers) - len(probe.nacked_by)
            self._health.worse(missed if probe.helpers else 1)
        if not probe.is_watch:
            if probe.acked:
                self._health.answered(in_time=not probe.helpers)
            return
        # A blocked event loop is not packet loss.
        is_missed = probe.is_missed and probe.target not in self.unresponsive
        if self._watch.probed(probe.target, is_missed, self._health.loss) and self._is_healthy:
            self._state.counters["held-for-losses"] += 1
            self._hold(probe.target, now)

    @property
    def _is_healthy(self) -> bool:
        """True if this node is healthy enough to judge others as flapping."""
        return self._health.score <= 1

    def _accuses_too_many(self) -> bool:
        """Return True if this node is unhealthy and already suspects many members."""
        own = self._state.self_id
        return self._health.score > 0 and (
            sum(own in suspect.accusers for suspect in self._suspects.values())
            >= self._state.settings.accusations_max
        )

    def _redial(self, now: float) -> None:
        state, settings = self._state, self._state.settings
        lost = [node for node in state.peers() if node in state.unreachable]
        if not lost:
            self._redial_at = math.inf
            return
        self._redial_at = now + settings.redial_interval_s
        count = min(len(lost), settings.redials_per_s_max)
        begin = 0
        if self._redialled is not None and count < len(lost):
            begin = sum(node <= self._redialled for node in lost) % len(lost)
        chosen = [lost[(begin + i) % len(lost)] for i in range(count)]
        self._redialled = chosen[-1]
        # A host that returns must not receive a thousand dials per second.
        share = REDIALS_PER_SUBJECT_S / max(REDIALS_PER_SUBJECT_S, len(state.peers()))
        if share < 1.0:
            chosen = [node for node in chosen if state.rng.random() < share]
        for node in dict.fromkeys([*self._watch.held, *chosen]):
            if self._watch.is_held(node):
                self._watch.pinged_held(node, node in self._acked_since_redial)
                self._acked_since_redial.discard(node)
                if self._watch.may_return(node):
                    self._release(node)
            self._redials[node] = self._redials.get(node, 0) + 1
            self._ping(node, now)
            # If its refutation was lost, this makes it repeat it, which voids all such records.
            for record in state.table.standing(node)[:1]:
                state.send(node, Gossip(records=(record,), floor=state.table.floor))

    def reachability_changed(self, changed: frozenset[NodeId], now: float) -> None:
        """Stop probing and suspecting the members that became unreachable."""
        state = self._state
        for node in changed:
            self.version += 1
            if node in state.unreachable:
                suspect = self._suspects.pop(node, None)
                if suspect is not None and state.self_id in suspect.accusers:
                    self._lost.add(node)
                for seq in [s for s, probe in self._probes.items() if probe.target == node]:
                    del self._probes[seq]
            else:
                self._redials.pop(node, None)
                self._watch.returned(node, now)
        if state.unreachable and self._redial_at == math.inf:
            self._redial_at = now + state.settings.redial_interval_s

    def roster_changed(self, now: float) -> None:
        """Choose the watched members again after a delay, so that mass joins cause few dials."""
        if not self._state.reachable_peers():
            self._state.is_confirmed = True  # no peer is left to confirm our membership
        if not self._is_plain:
            self._choose_at = min(self._choose_at, now + CHOOSE_AFTER_S)

    def _choose_watched(self) -> None:
        self._choose_at = math.inf
        state = self._state
        if self._watch.follow(state.self_id, state.unreachable):
            state.out.append(KeepLinks(self._watch.subjects))

    def paused(self, gap_s: float, now: float) -> None:
        """Discard the open probes after a pause of this process, and ping a few peers.

        Until one replies, this node may have been removed, so it neither leads nor acts as a
        helper.
        """
        if self._is_plain:
            return
        state = self._state
        self._probes.clear()
        self._relays.clear()
        self._health.worse()
        for suspect in self._suspects.values():
            suspect.since += gap_s
            suspect.asked_at += gap_s
            suspect.asked_from += gap_s
            suspect.deadline += gap_s
        self._suspects_due += gap_s
        if self._next_at < math.inf:
            self._next_at = now + state.settings.probe_interval_s
        asked = state.sample(state.reachable_peers(), ASK_AFTER_PAUSE)
        self._pings.clear()  # their acks would be stale
        state.is_confirmed = not asked
        for node in asked:
            self._ping(node, now)

    def probe_soon(self, node: NodeId, now: float) -> None:
        """Ping a member now, out of turn."""
        self._ping(node, now)

    # messages

    def pinged(self, sender: NodeId, message: Ping) -> None:
        """Answer a ping, unless it is meant for another process at this address."""
        state = self._state
        if message.target.uid not in (0, state.self_id.uid):
            state.counters["ping-for-another"] += 1
            return
        if sender in state.table.members:
            state.send_with_rumours(sender, Ack(message.seq))
        else:
            state.send(sender, Ack(message.seq))  # rumours are for members only

    def ping_requested(self, sender: NodeId, message: PingRequest, now: float) -> None:
        """Ping the target for the sender, and relay its ack or send a nack."""
        state = self._state
        if message.target == state.self_id:
            state.send(sender, Ack(message.seq))
            return
        if (
            message.target not in state.table.members
            or len(self._pings) >= OPEN_PINGS_MAX
            or not state.is_confirmed
        ):
            state.counters["ping-request-dropped"] += 1
            return
        seq = state.next_seq()
        self._pings[seq] = _Ping(message.target, now, sender, message.seq)
        self._relays.append((now + NACK_SHARE * state.settings.ack_timeout_s, seq))
        state.send(message.target, Ping(seq, message.target))

    def nacked(self, sender: NodeId, message: Nack, now: float) -> None:
        """Record that a helper got no ack either, so the failure is not local."""
        probe = self._probes.get(message.seq)
        if probe is None or sender not in probe.helpers:
            self._state.counters["nack-unasked"] += 1
        else:
            probe.nacked_by.add(sender)

    def acked(self, sender: NodeId, message: Ack, now: float) -> None:
        """Handle an ack from the target or from one of the probe's helpers.

        Only the target's own ack ends a suspicion. A helper's ack only prevents a new one.
        """
        ping = self._pings.get(message.seq)
        if ping is None:
            self._state.counters["ack-unasked"] += 1
            return
        direct = ping.target == sender
        if ping.origin is not None:
            if direct:
                del self._pings[message.seq]
                self._state.send(ping.origin, Ack(ping.origin_seq))
                self.heard(sender, now)
            return
        probe = self._probes.get(message.seq)
        if direct:
            del self._pings[message.seq]
            self.heard(sender, now)
        elif probe is None or sender not in probe.helpers:
            self._state.counters["ack-for-another"] += 1
            return
        if probe is not None:
            probe.acked = True
            if direct:
                probe.acked_directly = True
            else:
                probe.acked_by.add(sender)

    def heard(self, node: NodeId, now: float) -> None:
        """End our suspicion and our record of a member that has answered a ping."""
        self._state.is_confirmed = True
        self._end_suspicion(node)
        self._lost.discard(node)
        self._redials.pop(node, None)
        if self._watch.is_held(node):
            self._acked_since_redial.add(node)
            return
        own = self._state.table.records.get((self._state.self_id, node))
        if own is not None and own.unreachable:
            self._record(node, unreachable=False)

    @property
    def failing_links(self) -> list[NodeId]:
        """The members that answer only indirect probes, sorted."""
        return self._watch.failing_links

    # verdicts

    def doubts(self, node: NodeId) -> bool:
        """Return True if our own probes of this member have failed."""
        suspect = self._suspects.get(node)
        return node in self._lost or (
            suspect is not None and self._state.self_id in suspect.accusers
        )

    def suspect(
        self, node: NodeId, incarnation: int, accuser: NodeId, now: float,
        *, reporter: NodeId | None = None,
    ) -> bool:  # fmt: skip
        """Start or confirm a suspicion. `reporter` is the peer that delivered it, if any.

        A confirmation needs a new accuser and a new peer, so one member cannot confirm itself under
        other names.
        """
        state = self._state
        member = state.table.members.get(node)
        if member is None or member.status >= Status.DOWN or incarnation < member.incarnation:
            return False
        if node in state.unreachable:
            return False
        suspect = self._suspects.get(node)
        if suspect is not None and incarnation > suspect.incarnation:
            suspect = None
        if suspect is None:
            suspect = self._suspects[node] = _Suspect(incarnation, now, math.inf)
            self.version += 1
        is_known = accuser in suspect.accusers
        is_enough = len(suspect.accusers) > state.settings.suspicion_confirmations
        suspect.reporters.add(reporter or state.self_id)
        # Always record our own accusation, because accusers make the final checks.
        if not is_known and (not is_enough or accuser == state.self_id):
            suspect.accusers.add(accuser)
        self._set_deadline(suspect)
        if is_known or (is_enough and accuser != state.self_id):
            return False
        suspect.accusers.add(accuser)
        accusation = Suspicion(node, incarnation, accuser)
        state.rumours.add(accusation)
        if accuser == state.self_id and not self._is_plain:
            state.urgent.append(accusation)
            state.send(node, Gossip(suspicions=(accusation,), floor=state.table.floor))
        return True

    def _set_deadline(self, suspect: _Suspect) -> None:
        confirmations = min(len(suspect.accusers), len(suspect.reporters)) - 1
        if suspect.is_alive:
            confirmations = 0  # confirmations add nothing about a live process
        self._end_by(suspect, suspect.since + self._timeout_s(confirmations))

    def _end_by(self, suspect: _Suspect, due: float) -> None:
        """Bring the expiry forward to `due`, and schedule the final checks if we are an accuser."""
        is_accuser = self._state.self_id in suspect.accusers
        if due < suspect.deadline and (is_accuser or suspect.asked_at == math.inf):
            suspect.deadline = due
        if is_accuser and not self._is_plain:
            last_questions_s = LAST_QUESTIONS * self._state.settings.dial_timeout_s
            suspect.asked_at = min(suspect.asked_at, suspect.deadline - last_questions_s)
        self._suspects_due = min(self._suspects_due, suspect.asked_at, suspect.deadline)

    def _end_suspicions(self, now: float) -> None:
        state, suspects = self._state, self._suspects
        timeout_s = state.settings.dial_timeout_s
        is_isolated = self.is_isolated(now)
        put_off_s = self._isolated_max_s() - LAST_QUESTIONS * timeout_s
        for node in sorted(n for n, s in suspects.items() if now >= min(s.asked_at, s.deadline)):
            suspect = suspects[node]
            if is_isolated and now < suspect.since + put_off_s:
                if not self._reported_isolation:
                    self._reported_isolation = True
                    state.publish(HeardNobody(self.silent_s(now)))
                # The fault is probably local, so postpone the expiry.
                suspect.deadline = now + state.settings.probe_interval_s
                suspect.asked_at = suspect.asked_from = math.inf
                continue
            is_accuser = state.self_id in suspect.accusers
            if now < suspect.deadline:
                suspect.asked_at = now + timeout_s
                suspect.asked_from = min(suspect.asked_from, now)
                attempt = state.next_seq()
                suspect.attempts.add(attempt)
                state.out.append(Dial(node, attempt))
                self._ping(node, now)
            elif self._is_plain or now >= suspect.asked_from + (LAST_QUESTIONS - 1) * timeout_s:
                self._end_suspicion(node)
                self.mark_unreachable(node, suspect.incarnation, now)
            else:
                # Always check a suspect before giving up on it. A non-accuser waits at random
                # first, or every member would write a record at the same moment.
                begin = suspect.asked_from
                if begin == math.inf:
                    wait_s = 0.0 if is_accuser else state.rng.uniform(*BYSTANDER_WAIT_S)
                    begin = suspect.asked_at = now + wait_s
                suspect.deadline = begin + LAST_QUESTIONS * timeout_s
                suspect.asked_at = max(suspect.asked_at, now)
        self._suspects_due = min(
            (min(s.asked_at, s.deadline) for s in suspects.values()), default=math.inf
        )

    def take_over(self, node: NodeId, now: float) -> None:
        """Accuse a member whose last accuser is gone, if it has not answered us either."""
        member = self._state.table.members.get(node)
        if member is not None and (node in self._lost or self._redials.get(node, 0) >= 2):
            self.mark_unreachable(node, member.incarnation, now)

    def silent_s(self, now: float) -> float:
        """Return the time since the last frame from any member."""
        return now - self._heard_any_at

    def is_isolated(self, now: float) -> bool:
        """Return True if several peers should have sent something recently and none has."""
        state = self._state
        silence_s = SILENT_INTERVALS * state.settings.probe_interval_s
        return (
            not self._is_plain
            and now - self._heard_any_at >= silence_s
            and len(state.reachable_peers()) >= ISOLATED_FROM_MIN
        )

    def _isolated_max_s(self) -> float:
        return ISOLATED_MULT * self._state.settings.suspicion_max_mult * self._min_s()

    def frame_came(self, now: float) -> None:
        """Record a frame from a member; return True if it ends a period of isolation.

        The suspicions then start again, because their refutations may be on the way.
        """
        silent_s = self.silent_s(now)
        # A node that probes slowly also hears little. Treating the gaps between the frames of its
        # last peer as isolation would postpone its suspicions forever.
        usual_s = SILENT_INTERVALS * self._factor * self._state.settings.probe_interval_s
        was_isolated = bool(self._suspects) and silent_s >= usual_s and self.is_isolated(now)
        self._heard_any_at = now
        self._reported_isolation = False
        if not was_isolated or silent_s == math.inf:
            return
        self._state.counters["isolated"] += 1
        self._probes.clear()
        low_s = self._min_s()
        for suspect in self._suspects.values():
            suspect.since += silent_s
            suspect.deadline = suspect.asked_at = suspect.asked_from = math.inf
            self._end_by(suspect, max(now, suspect.since) + low_s)

    def dialled(self, event: Dialled, now: float) -> bool:
        """Handle the result of a final dial; return True if the dial was ours."""
        suspect = self._suspects.get(event.peer)
        if suspect is None or event.attempt not in suspect.attempts:
            return False
        if event.control is DialOutcome.ANSWERED and not suspect.is_alive:
            suspect.is_alive = True
            if suspect.since + self._timeout_s(confirmations=0) > suspect.deadline:
                # Repeat the final checks before the new expiry.
                suspect.deadline = suspect.asked_at = suspect.asked_from = math.inf
                self._set_deadline(suspect)
            self.version += 1
            self._state.counters["unresponsive"] += 1
        return True

    def _end_suspicion(self, node: NodeId) -> None:
        if self._suspects.pop(node, None) is not None:
            self.version += 1

    def suspect_at_minimum(self, node: NodeId, now: float) -> None:
        """Suspect a member with the minimum timeout, on stronger evidence than silence."""
        member = self._state.table.members.get(node)
        if member is None:
            return
        self.suspect(node, member.incarnation, self._state.self_id, now)
        suspect = self._suspects.get(node)
        if suspect is not None:
            self._end_by(suspect, now + self._min_s())

    def _min_s(self) -> float:
        settings = self._state.settings
        low_s = suspicion_min_s(
            settings.suspicion_mult, len(self._state.table.members), settings.probe_interval_s
        )
        return low_s if self._is_plain else low_s * self._health.patience

    def _timeout_s(self, confirmations: int) -> float:
        settings = self._state.settings
        low_s = self._min_s()
        if self._is_plain:
            return low_s
        # Neither the suspect nor this node can confirm.
        expected = min(settings.suspicion_confirmations, len(self._state.reachable_peers()) - 1)
        return suspicion_timeout_s(
            low_s, low_s * settings.suspicion_max_mult, confirmations, expected
        )

    def refuted(self, node: NodeId, incarnation: int) -> None:
        """End the suspicions that the member has refuted with a higher incarnation."""
        suspect = self._suspects.get(node)
        if suspect is not None and incarnation > suspect.incarnation:
            self._end_suspicion(node)
        self._state.rumours.drop_suspicions_of(node)

    def refuted_ourselves(self) -> None:
        """Lower the local health, because this node had to refute an accusation."""
        if not self._is_plain:
            self._health.worse()

    def remind(self, sender: NodeId, node: NodeId, incarnation: int, now: float) -> None:
        """Send our suspicion to the suspect and to a peer that reports it alive without
        refuting."""
        state = self._state
        suspect = self._suspects.get(node)
        if suspect is None or self._is_plain or incarnation > suspect.incarnation:
            return
        interval_s = state.settings.gossip_interval_s
        if now - self._reminded_at.get(node, -math.inf) < interval_s:
            return
        self._reminded_at[node] = now
        accusation = Suspicion(node, suspect.incarnation, min(suspect.accusers))
        news = Gossip(suspicions=(accusation,), floor=state.table.floor)
        for to in dict.fromkeys((sender, node)):
            state.send(to, news)

    def mark_unreachable(self, node: NodeId, incarnation: int, now: float) -> None:
        """Record that the member is unreachable from this node, or quarantine it if it flaps."""
        state = self._state
        member = state.table.members.get(node)
        if member is None or member.status >= Status.DOWN:
            return
        self._end_suspicion(node)
        if incarnation < member.incarnation:
            return
        self._lost.add(node)
        if self._watch.is_flapping(node, now) and self._is_healthy and not self._is_plain:
            state.counters["held-for-flapping"] += 1
            self._hold(node, now)
            return
        own = state.table.records.get((state.self_id, node))
        if own is not None and own.unreachable and own.subject_incarnation >= member.incarnation:
            return
        if len(state.table.accusers(node)) < WITNESSES_MAX:
            self._record(node, unreachable=True)

    def _hold(self, node: NodeId, now: float) -> None:
        """Quarantine a member: it stays unreachable until it has answered for long enough."""
        self._end_suspicion(node)
        self._watch.hold(node)
        own = self._state.table.records.get((self._state.self_id, node))
        if own is None or not (own.unreachable and own.held):
            self._record(node, unreachable=True, held=True)

    def _release(self, node: NodeId) -> None:
        self._watch.release(node)
        own = self._state.table.records.get((self._state.self_id, node))
        if own is not None and own.unreachable:
            self._record(node, unreachable=False)

    def reassert(self, forged: Record) -> None:
        """Replace a record that was forged in our name with a later, true version."""
        state = self._state
        own = state.table.records.get(forged.key)
        subject = state.table.members.get(forged.subject)
        if subject is None or forged.observer != state.self_id:
            return
        record = Record(
            state.self_id,
            forged.subject,
            own is not None and own.unreachable,
            forged.version + 1,
            subject.incarnation,
            own is not None and own.held,
        )
        if forged.version >= NUMBER_MAX:
            # No later version exists, so all members keep this one. Its subject can refute it.
            record = forged
        if state.table.put_record(record):
            state.originate(record)

    def _record(self, node: NodeId, *, unreachable: bool, held: bool = False) -> None:
        state = self._state
        own = state.table.records.get((state.self_id, node))
        record = Record(
            state.self_id,
            node,
            unreachable,
            1 if own is None else min(own.version + 1, NUMBER_MAX),
            state.table.members[node].incarnation,
            held,
        )
        if state.table.put_record(record):
            state.originate(record)
