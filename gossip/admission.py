"""Admit joiners, and detect other clusters of the same name.

A joiner must echo a challenge first, and meanwhile its data port is checked, so a process that
cannot receive from us on both lanes never enters the view. If a member already has the joiner's
address, that member is probed. When two clusters meet, the smaller one stops. `gossip.joining` is
the joiner's side of the protocol.

A removed process never returns under its uid. While its tombstone is kept, that refuses it. Once
the tombstone is pruned, the cluster's floor is above the floor of that process, which can only
cover removals that preceded its own. So a process is introduced again only if its floor is not
lower. Both ends check this, because the floor can rise between the invitation and the request.
"""

import math
import shlex
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial

from gossip.agreement import Agreement
from gossip.data_ports import PortChecks, blocked_text
from gossip.dissemination import Rumour
from gossip.events import Address, ClusterReplaced, Exit, IslandMet, JoinPostponed, SurvivorMet
from gossip.lineage import parse_address
from gossip.membership import Cause, Member, NodeId, Status
from gossip.messages import (
    Dissolve,
    IAm,
    Invite,
    JoinChallenge,
    JoinConfirm,
    JoinRefused,
    JoinRequest,
    Ping,
    RefusalKind,
    Standing,
    Welcome,
    WhoAreYou,
    YouAreGone,
)
from gossip.state import GossipState, Throttle

GONE_EXIT = 12
GUEST_S = 2.0
REMOVED_ASKED_S = 600.0
ASKERS = 2
SURVIVOR_REPEAT_S = 60.0


@dataclass(slots=True)
class _Pending:
    """A join request that waits for its nonce to be echoed, or for its address to be free."""

    member: Member
    nonce: int
    at: float
    occupant: NodeId | None = None  # the member at that address, while it is being probed
    occupant_seq: int = 0
    has_echoed: bool = False
    is_port_open: bool | None = None  # None until its first check has ended


class Admission:
    """The member's side of the join protocol.

    `admit` adds a new member to the view, and `is_converged` describes the latest view.
    """

    def __init__(
        self, state: GossipState, agreement: Agreement, checks: PortChecks,
        admit: Callable[[Member, float], None], is_converged: Callable[[], bool],
    ) -> None:  # fmt: skip
        self._state = state
        self._checks = checks
        self._admit = admit
        self._is_converged = is_converged
        self._agreement = agreement
        self._pending: dict[NodeId, _Pending] = {}
        self._asked: dict[Address, int] = {}  # nonce of the last WhoAreYou per address
        self._mutual_strangers: dict[NodeId, float] = {}  # unknown to each other since then
        self._ask_back = Throttle(state.settings.island_probe_s, state.settings.pending_joins_max)
        self._strangers: dict[NodeId, float] = {}  # non-members with our cluster id: met or invited
        self._invited: set[NodeId] = set()  # among the strangers
        self._newcomers: dict[NodeId, None] = {}  # admitted here and not yet announced
        self._welcomed: dict[NodeId, float] = {}  # recently welcomed; they get notices until then
        self._notice_at = math.inf
        self._removed: dict[NodeId, float] = {}  # their addresses are probed until then
        self._removed_at = math.inf
        self._survivor_noted_at = -math.inf
        self._asked_again: dict[NodeId, float] = {}  # members to which we reintroduced ourselves
        self._invited_at: dict[NodeId, float] = {}  # each peer's first invitation that we declined
        self._island_at = math.inf
        self.deadline = math.inf

    def requested(self, sender: NodeId, request: JoinRequest, now: float) -> None:
        """Refuse or challenge a join request, or repeat a welcome that was lost."""
        state = self._state
        member = request.member
        if not state.is_confirmed:
            state.counters["joins-dropped"] += 1
            self._ask_predecessor(sender, request, now)
            return  # we may have been removed while paused
        if member.id != sender:
            state.counters["join-forged"] += 1
            return
        refusal = self._refusal(request)
        if refusal is not None:
            state.send(sender, refusal)
            return
        if sender in state.table.members:
            self._welcome(sender)
            return
        pending = self._pending.get(sender)
        if pending is None:
            if len(self._pending) >= state.settings.pending_joins_max:
                state.counters["joins-dropped"] += 1
                return
            pending = _Pending(member, state.rng.getrandbits(62), now)
            self._pending[sender] = pending
            self._probe_occupant(pending, state.member_at(sender[:2]))
        pending.at = now
        self._rearm()
        if not member.data_port or member.status is not Status.JOINING:
            pending.is_port_open = True  # a member that introduces itself again is checked later
        if not pending.is_port_open:
            self._checks.begin(sender, member.data_port, partial(self._port_checked, sender))
        self._challenge(pending)

    def _challenge(self, pending: _Pending) -> None:
        if pending.occupant is None and pending.is_port_open is not False:
            fingerprint = self._agreement.fingerprint
            challenge = JoinChallenge(pending.nonce, self._state.me.data_port, fingerprint)
            self._state.send(pending.member.id, challenge)

    def _port_checked(self, node: NodeId, works: bool | None, now: float) -> None:
        """Without evidence a joiner may enter, unless its port was blocked before."""
        state, pending = self._state, self._pending.get(node)
        if pending is None:
            return
        was_blocked = pending.is_port_open is False
        pending.is_port_open = not was_blocked if works is None else works
        if not pending.is_port_open:
            pending.has_echoed = False  # it may join another cluster meanwhile
            reason = blocked_text(state.self_id, node, pending.member.data_port)
            state.send(node, JoinRefused(RefusalKind.LATER, reason))
            if not was_blocked:
                state.publish(JoinPostponed(reason))
        elif was_blocked:
            self._challenge(pending)
        elif pending.has_echoed:
            self.confirmed(node, JoinConfirm(pending.nonce), now)

    def _ask_predecessor(self, sender: NodeId, request: JoinRequest, now: float) -> None:
        """Probe the member whose address or state directory the joiner has.

        If all other members were replaced while this process was paused, none of them can tell it.
        """
        state = self._state
        members = state.table.members
        former = (members[node] for node in request.lineage.former if node in members)
        occupant = state.member_at(sender[:2]) or next(former, None)
        is_bounded = len(self._pending) < state.settings.pending_joins_max
        if occupant is None or request.member.id != sender or not is_bounded:
            return
        if sender not in self._pending and occupant.id not in (sender, state.self_id):
            pending = _Pending(request.member, state.rng.getrandbits(62), now)
            self._pending[sender] = pending
            self._probe_occupant(pending, occupant)
            self._rearm()

    def _refusal(self, request: JoinRequest) -> JoinRefused | None:
        state, member = self._state, request.member
        me = state.me
        if request.cluster_name != state.cluster_name:
            return JoinRefused(
                RefusalKind.CLUSTER_NAME,
                f"your cluster name is {request.cluster_name!r}, but this cluster's is "
                f"{state.cluster_name!r}: correct --cluster-name or --seed",
            )
        if member.protocol_max < me.protocol_min or member.protocol_min > me.protocol_max:
            return JoinRefused(
                RefusalKind.PROTOCOL,
                f"your protocol, {member.protocol_min}..{member.protocol_max}, does not overlap "
                f"ours, {me.protocol_min}..{me.protocol_max}: upgrade the older side",
            )
        if (reason := self._agreement.refusal(request.agreement)) is not None:
            return JoinRefused(RefusalKind.AGREEMENT, reason, self._agreement.fingerprint)
        known = state.table.members.get(member.id)
        if member.id in state.table.tombstones or (known and known.status is Status.DOWN):
            return JoinRefused(RefusalKind.TOMBSTONE, "this uid was removed: rejoin with a new one")
        if me.status not in (Status.JOINING, Status.WEAKLY_UP, Status.UP):
            return JoinRefused(RefusalKind.LATER, "this member is leaving: ask another one")
        if len(state.table.members) >= state.settings.members_max:
            return JoinRefused(
                RefusalKind.LATER, f"the cluster is full ({state.settings.members_max} members)"
            )
        return None

    def confirmed(self, sender: NodeId, message: JoinConfirm, now: float) -> None:
        """Admit a joiner that has echoed its challenge, as soon as its data port is open."""
        pending = self._pending.get(sender)
        if (
            pending is None
            or pending.nonce != message.nonce
            or pending.occupant is not None
            or not self._state.is_confirmed
        ):
            self._state.counters["join-confirm-unasked"] += 1
            return
        pending.has_echoed = True
        if not pending.is_port_open:
            return
        del self._pending[sender]
        member = replace(
            pending.member, status=Status.JOINING, up_number=0, incarnation=0, cause=Cause.NONE
        )
        self._admit(member, now)
        self._welcome(sender)
        self._newcomers[sender] = None
        self._welcomed[sender] = now + GUEST_S
        self._notice_at = min(self._notice_at, now + self._state.settings.notice_gap_s)
        self._rearm()

    def _announce_newcomers(self, now: float) -> None:
        table = self._state.table
        self._notice_at = math.inf
        newcomers, self._newcomers = self._newcomers, {}
        self._welcomed = {node: until for node, until in self._welcomed.items() if now < until}
        rumours: list[Rumour] = [table.members[n] for n in newcomers if n in table.members]
        self._state.notify(rumours, self._welcomed)

    def _welcome(self, sender: NodeId) -> None:
        state = self._state
        state.send(sender, Welcome(state.cluster_id, state.table.everything()))

    # the previous occupant of an address

    def _probe_occupant(self, pending: _Pending, occupant: Member | None) -> None:
        state = self._state
        if occupant is None or occupant.id == pending.member.id:
            return
        pending.occupant = occupant.id
        pending.occupant_seq = state.next_seq()
        state.send(occupant.id, Ping(pending.occupant_seq, occupant.id))

    def acked(self, sender: NodeId, seq: int) -> bool:
        """Return True if the ack is from an address's occupant, and refuse the joiner if so."""
        for node, pending in list(self._pending.items()):
            if pending.occupant == sender and pending.occupant_seq == seq:
                del self._pending[node]
                self._rearm()
                if node[:2] != sender[:2]:
                    return True  # the joiner only has a copy of this member's state
                self._state.send(
                    node,
                    JoinRefused(
                        RefusalKind.ADDRESS_IN_USE,
                        f"address {node.address} is in use by a running member (uid "
                        f"{sender.uid:016x}; yours is {node.uid:016x}): stop that "
                        f"process or choose another --port",
                    ),
                )
                return True
        return False

    def tick(self, now: float) -> list[NodeId]:
        """Announce new members and expire requests; return the occupants that did not reply."""
        if now >= self._notice_at:
            self._announce_newcomers(now)
        if now >= self._removed_at:
            self._ask_removed(now)
        silent: list[NodeId] = []
        timeout_s = self._state.settings.ack_timeout_s
        for node, pending in list(self._pending.items()):
            if pending.occupant is not None:
                if now < pending.at + timeout_s:
                    continue
                if pending.occupant not in silent:
                    silent.append(pending.occupant)
                if self._state.settings.downing or not self._state.is_confirmed:
                    # It may still be running, so the joiner retries until it is downed.
                    del self._pending[node]
                    self._state.send(node, _wait_for(pending.occupant))
                    continue
                pending.occupant = None
                pending.at = now
                self._challenge(pending)
            elif now >= pending.at + self._state.settings.answer_valid_s:
                del self._pending[node]
        self._rearm()
        return silent

    def free_address(self, occupant: NodeId) -> None:
        """Let joiners take the address of a member that is known to be gone."""
        for pending in self._pending.values():
            if pending.occupant == occupant:
                pending.occupant = None
                self._challenge(pending)

    # processes of our cluster that are missing from a view

    def met_stranger(self, stranger: NodeId, now: float) -> None:
        """Handle a process that has our cluster id but is not in our view.

        Usually it has just been admitted. If no update about it arrives, because all members that
        knew us both are gone, it is invited to introduce itself like a joiner.
        """
        state = self._state
        since = self._strangers.get(stranger)
        if since is None:
            if len(self._strangers) >= state.settings.pending_joins_max:
                self._strangers.clear()
                self._invited.clear()
            self._strangers[stranger] = now
        elif now - since >= state.settings.island_probe_s:
            self._strangers[stranger] = now
            self._invited.add(stranger)
            state.send(stranger, Invite(state.cluster_name, state.table.floor))

    def introduced(self, sender: NodeId, request: JoinRequest, now: float) -> None:
        """Handle the join request of a process that has our cluster id already."""
        state = self._state
        if sender in state.table.members or request.floor >= state.table.floor:
            self.requested(sender, request, now)
        elif sender in self._invited:
            state.send(sender, YouAreGone(sender.uid, int(Cause.NONE)))
        else:  # a new joiner's last retry can be sent with the head that follows its welcome
            state.counters["joins-dropped"] += 1

    def invited(self, sender: NodeId, message: Invite, now: float) -> bool:
        """Introduce ourselves to a peer that does not know us. Return True instead if the peer may
        have removed us and pruned our tombstone."""
        state = self._state
        if not state.table.live(sender) or message.cluster_name != state.cluster_name:
            state.counters["invite-ignored"] += 1
            return False
        if message.floor > state.table.floor:
            return self._is_invitation_repeated(sender, now)
        if len(self._asked_again) >= state.settings.pending_joins_max:
            self._asked_again.clear()
        self._asked_again[sender] = now
        agreement = tuple(sorted(self._agreement.pairs))
        request = JoinRequest(state.me, state.cluster_name, agreement, (), floor=state.table.floor)
        state.send(sender, request)
        return False

    def _is_invitation_repeated(self, sender: NodeId, now: float) -> bool:
        """A single invitation proves nothing: it may have been sent before we joined."""
        settings = self._state.settings
        if len(self._invited_at) >= settings.pending_joins_max:
            self._invited_at.clear()
        return now - self._invited_at.setdefault(sender, now) >= settings.island_probe_s / 2

    def challenged(self, sender: NodeId, message: JoinChallenge, now: float) -> None:
        """Echo the challenge of a peer to which we introduced ourselves."""
        asked_at = self._asked_again.pop(sender, -math.inf)
        if now - asked_at > self._state.settings.answer_valid_s:
            self._state.counters["join-message-to-member"] += 1
            return
        self._state.send(sender, JoinConfirm(message.nonce))

    # other clusters of the same name

    def start_island_probe(self, now: float) -> None:
        """Start asking the addresses outside our view which cluster they are in."""
        self._island_at = now + self._state.settings.island_probe_s * self._state.rng.random()
        self._rearm()

    def island_tick(self, addresses: tuple[Address, ...], now: float) -> None:
        """Ask the given addresses and one unreachable member, whose address may be reused."""
        if now < self._island_at:
            return
        state = self._state
        self._island_at = now + state.settings.island_probe_s
        self._rearm()
        lost = [node for node in state.peers() if node in state.unreachable]
        asked = state.sample(lost, self._asks_now(len(lost), 1))  # the other members ask too
        self.ask_outside([*addresses, *(node[:2] for node in asked)])

    def ask_outside(self, addresses: list[Address]) -> None:
        """Ask each of these addresses which cluster it is in, unless a reachable member has it."""
        state = self._state
        within = {node[:2] for node in (state.self_id, *state.reachable_peers())}
        for address in dict.fromkeys(addresses):
            if address not in within:
                self.ask_who(NodeId(*address, 0))

    def removed(self, node: NodeId, now: float) -> None:
        """Probe a downed member's address for a while: its side may have removed us in turn."""
        if len(self._removed) >= self._state.settings.remembered_max:
            del self._removed[next(iter(self._removed))]
        self._removed[node] = now + REMOVED_ASKED_S
        self._removed_at = min(self._removed_at, now + self._state.settings.redial_interval_s)
        self._rearm()

    def _ask_removed(self, now: float) -> None:
        state = self._state
        self._removed = {node: until for node, until in self._removed.items() if now < until}
        self._removed_at = math.inf
        if not self._removed:
            return
        self._removed_at = now + state.settings.redial_interval_s
        within = {node[:2] for node in state.reachable_peers()}
        count = self._asks_now(len(self._removed), state.settings.redials_per_s_max)
        for node in state.sample(list(self._removed), count):
            if node[:2] not in within:
                self.ask_who(NodeId(node.host, node.port, 0))

    def _asks_now(self, silent: int, most: int) -> int:
        """How many of the `silent` addresses to ask. Each question costs several dials, so a large
        cluster shares the work: about `ASKERS` members ask each address."""
        state = self._state
        if not (state.is_large and silent):
            return most
        return int(state.rng.random() < ASKERS * silent / len(state.reachable_peers()))

    def ask_who(self, peer: NodeId) -> None:
        """Ask a process which cluster it is in."""
        state = self._state
        nonce = state.rng.getrandbits(62)
        address = peer[:2]
        if address not in self._asked and len(self._asked) >= state.settings.pending_joins_max:
            self._asked.clear()
        self._asked[address] = nonce
        size, _ = state.own_side()
        store = (self._agreement.store, self._agreement.is_recorded, self._agreement.fingerprint)
        state.send(peer, WhoAreYou(state.cluster_name, state.cluster_id, size, nonce, *store))

    def asked_who(self, sender: NodeId, message: WhoAreYou, now: float) -> None:
        """Reply, and ask in return: only a reply to our own question is fresh enough to stop us."""
        state = self._state
        if not state.is_confirmed:
            # If all our peers were replaced during our pause, only their successors can tell us.
            is_ours = message.cluster_id == state.cluster_id and sender not in state.table.members
            if is_ours and self._ask_back.allows(sender[:2], now):
                self.ask_who(sender)
            return
        size, oldest = state.own_side()
        you_are = Standing.UNKNOWN
        if sender in state.table.gone:
            if state.settings.downing and not state.me.up_number:
                return  # our side may be the one that was downed, which a joiner cannot tell
            you_are = Standing.GONE
        elif sender in state.table.members:
            you_are = Standing.MEMBER
        answer = IAm(
            state.cluster_name, state.cluster_id, size, message.nonce, *oldest, you_are,
            state.replaced, state.table.floor, self._is_converged(),
        )  # fmt: skip
        state.send(sender, answer)
        is_other = message.cluster_id != state.cluster_id or sender not in state.table.members
        is_same_name = message.cluster_name == state.cluster_name
        if is_other and is_same_name and self._ask_back.allows(sender[:2], now):
            self.ask_who(sender)

    def identified(self, sender: NodeId, message: IAm, now: float) -> bool:
        """Handle the reply of a process outside our view; return True if our cluster must stop.

        A process without a cluster is invited. Of two clusters, or two disjoint parts of one, the
        smaller stops. In a tie, the later cluster or the part with the younger oldest member does.
        A cluster that the other has replaced in the lease store stops whatever its size. So does
        a process that the other part has removed, unless its own view has converged without it.
        """
        state = self._state
        # The reply to a question for a virtual address comes from the process's own address.
        asked = next((a for a, nonce in self._asked.items() if nonce == message.nonce), None)
        if asked is None:
            state.counters["island-answer-unasked"] += 1
            return False
        del self._asked[asked]
        if message.cluster_name != state.cluster_name:
            state.counters["other-cluster-name"] += 1
            return False
        if message.cluster_id == 0:
            state.send(sender, Invite(state.cluster_name))
            return False
        size, _ = state.own_side()
        rule = "the smaller one stops"
        if message.cluster_id != state.cluster_id:
            we_stop = (size, -state.cluster_id) < (message.cluster_size, -message.cluster_id)
            is_replaced = state.cluster_id in message.replaced
            if is_replaced != (message.cluster_id in state.replaced):
                we_stop, rule = is_replaced, "the one that was replaced in the lease store stops"
            state.publish(
                IslandMet(sender.address, message.cluster_id, message.cluster_size, we_stop)
            )
            what = f"two clusters are named {state.cluster_name!r}"
        elif sender in state.table.members:
            return False
        elif message.you_are is Standing.MEMBER:
            if sender in state.table.gone:
                # It has not learned of its removal yet.
                state.send(sender, YouAreGone(sender.uid, int(state.table.gone[sender])))
            return False
        elif self._is_left_behind(sender, message):
            return False  # it exits when it asks us in turn
        elif sender in state.table.gone:
            we_stop = self._is_smaller(message)
            self._note_survivor(sender, message.cluster_size, we_stop, now)
            what = "two parts of this cluster have removed each other"
        elif message.you_are is Standing.GONE and not self._is_current:
            absence = "unreachable" if state.is_confirmed else "paused"
            reason = f"this member was removed while it was {absence}, says {sender.address}"
            state.out.append(Exit(GONE_EXIT, reason))
            return True
        else:
            if not self._is_stranger_for_long(sender, now):
                return False
            if message.floor > state.table.floor and not self._is_current:
                state.out.append(Exit(GONE_EXIT, f"no longer a member: {forgotten_text(sender)}"))
                return True
            we_stop = self._is_smaller(message)
            what = "two parts of this cluster do not know each other"
        if we_stop:
            reason = (
                f"{what}: {sender.address} is in a cluster of {message.cluster_size} and ours has "
                f"{size}; {rule}"
            )
            self._dissolve(Dissolve(message.cluster_id, sender, reason))
        return we_stop

    def replaced(self, event: ClusterReplaced, now: float) -> None:
        """Stop, and notify the peers, which may be unable to read the lease store."""
        address = next(filter(None, map(parse_address, event.members)), None)
        if address is None:
            self._state.out.append(Exit(GONE_EXIT, event.reason))
        else:
            self._dissolve(Dissolve(event.other_cluster_id, NodeId(*address, 0), event.reason))

    def _dissolve(self, message: Dissolve) -> None:
        for peer in self._state.peers():
            self._state.send(peer, message)
        self._state.out.append(Exit(GONE_EXIT, message.reason))

    @property
    def _is_current(self) -> bool:
        """False while our view may describe a cluster that has moved on without us."""
        return self._state.is_confirmed and self._is_converged()

    def _is_left_behind(self, sender: NodeId, message: IAm) -> bool:
        """Return True if the sender's size comes from a view that preceded its removal."""
        table = self._state.table
        is_removed = sender in table.gone or message.floor < table.floor
        return is_removed and message.you_are is Standing.UNKNOWN and not message.is_converged

    def _is_smaller(self, message: IAm) -> bool:
        size, oldest = self._state.own_side()
        if size != message.cluster_size:
            return size < message.cluster_size
        return oldest > (message.oldest_number, message.oldest)

    def _is_stranger_for_long(self, sender: NodeId, now: float) -> bool:
        """Return True if no update about the sender has arrived since we first met it."""
        since = self._mutual_strangers.setdefault(sender, now)
        if len(self._mutual_strangers) > self._state.settings.pending_joins_max:
            self._mutual_strangers.clear()
        return now - since >= self._state.settings.island_probe_s

    def _note_survivor(self, sender: NodeId, size: int, we_stop: bool, now: float) -> None:
        if we_stop or now >= self._survivor_noted_at + SURVIVOR_REPEAT_S:
            self._survivor_noted_at = now
            cause = self._state.table.gone[sender]
            self._state.publish(SurvivorMet(sender.address, cause, size, we_stop))

    def _rearm(self) -> None:
        settings = self._state.settings
        expiries = (
            pending.at + (settings.ack_timeout_s if pending.occupant else settings.answer_valid_s)
            for pending in self._pending.values()
        )
        self.deadline = min(self._island_at, self._notice_at, self._removed_at, *expiries)


def forgotten_text(peer: NodeId) -> str:
    """Explain an exit because of a peer that may have pruned our tombstone."""
    return (
        f"{peer.address} does not know this member, and may have removed it too long ago to "
        "remember; only a new process can join"
    )


def _wait_for(occupant: NodeId) -> JoinRefused:
    return JoinRefused(
        RefusalKind.LATER,
        f"address {occupant.address} belongs to a member that does not reply (uid "
        f"{occupant.uid:016x}): wait for the downing strategy, or run "
        f"`tenure down {shlex.quote(occupant.address)}`",
    )
