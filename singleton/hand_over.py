"""Confirm that no other instance runs, before an elected member starts one.

The candidate asks every member that might run an instance, and starts once each has replied `NONE`
in the current round. Only silence counts towards `hand_over_timeout_s`; any reply restarts it.
Under a strategy, a silent member is waited for until it is down, because it may still have contact.

`NONE` is a promise to ask the asker before starting. A candidate replies `BUSY` to a younger asker.
It replies `NONE` to an older one only after starting a new round, which discards its own replies.
So if two members both held a full set of replies, the one that replied last would have asked the
other afterwards, when the other no longer replies `NONE`.
"""

import math
from collections.abc import Collection
from dataclasses import dataclass

from gossip.effects import Send
from gossip.membership import Cause, Member, MembershipView, NodeId, Status
from singleton.candidates import Candidates
from singleton.election import has_role, hosted, may_ask, peers_to_ask
from singleton.events import HandOverStalled
from singleton.messages import AnswerKind, HandOverAnswer, HandOverAsk
from singleton.state import Context

HELPERS = 3  # an unanswered request is relayed through this many members
RECORDS_SPREAD_S = 10.0  # the time allowed for member records to spread after a start
DOWNED_CAUSES = (Cause.DOWNED, Cause.ORDERED)


class AskSet:
    """The members that a candidate must ask, including former ones that may still be running."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._view: MembershipView | None = None
        self._peers: set[NodeId] = set()
        self._promised: set[NodeId] = set()  # got our `NONE` although they lack our role
        self._all_until = -math.inf  # ask members of every role until then
        self._former: dict[NodeId, float] = {}  # removed without proof of exit: ask until then
        self._gone_seen: set[NodeId] = set()

    def type_started(self, now: float) -> None:
        """Ask all members for a while, since one may host the type under another role."""
        self._all_until = now + RECORDS_SPREAD_S
        self._find_peers(now)

    def view_changed(self, view: MembershipView, asked: Collection[NodeId], now: float) -> None:
        """Apply a new view. Former members do not expire while they are in `asked`."""
        before, settings = self._view.by_id if self._view else {}, self._context.settings
        self._view = view
        gone = {**view.gone, **{m.id: m.cause for m in view.members if m.status >= Status.DOWN}}
        self._former = {
            peer: until
            for peer, until in self._former.items()
            if peer in gone and not self._is_final(gone[peer]) and (now < until or peer in asked)
        }
        for peer in sorted(gone.keys() - self._gone_seen):
            if self._is_final(gone[peer]) or gone[peer] is Cause.NEVER_UP:
                continue
            member = view.by_id.get(peer) or before.get(peer)
            if member is not None and not self._may_have_hosted(member):
                continue
            if len(self._former) >= settings.former_max:
                self._context.ignored["too many former members"] += 1
            else:
                self._former[peer] = now + settings.former_kept_s
        self._gone_seen = set(gone)
        self._promised = {peer for peer in self._promised if may_ask(view.by_id.get(peer))}
        self._find_peers(now)

    def _may_have_hosted(self, member: Member) -> bool:
        """True if the member has been up, and had the role, the type or our `NONE`."""
        context = self._context
        offers = has_role(member, context.settings.role) or hosted(member, context.type_name)
        return member.up_number > 0 and bool(offers or member.id in self._promised)

    def _is_final(self, cause: Cause) -> bool:
        # A member that a strategy downed had already lost contact.
        return cause.is_proof or (self._context.settings.downing and cause in DOWNED_CAUSES)

    def has_stopped(self, view: MembershipView, peer: NodeId) -> bool:
        """True if the view proves that `peer` runs no instance."""
        cause = view.by_id[peer].cause if peer in view.by_id else view.gone.get(peer)
        return cause is not None and self._is_final(cause)

    def _find_peers(self, now: float) -> None:
        if self._view is not None:
            role = None if now < self._all_until else self._context.settings.role
            self._peers = peers_to_ask(self._view, self._context.type_name, role, self._promised)

    def promise(self, peer: NodeId) -> None:
        """Add a member that is about to get our `NONE`."""
        if peer not in self._peers:
            self._promised.add(peer)
            self._peers.add(peer)

    def drop_former(self, peer: NodeId) -> None:
        """Forget a former member that replied `NONE`. It cannot start again without a warning."""
        self._former.pop(peer, None)

    def members(self, asked: Collection[NodeId], now: float) -> set[NodeId]:
        """The members to ask now."""
        return self._peers | {p for p, until in self._former.items() if now < until or p in asked}


@dataclass(slots=True)
class _Reply:
    heard_at: float  # the peer's silence counts from here
    kind: AnswerKind | None = None
    why: str = ""
    stopping_since: float | None = None
    is_reported: bool = False  # as overdue


class HandOverRound:
    """The requests of a candidate and the replies to them."""

    def __init__(self, context: Context, candidates: Candidates) -> None:
        self.number = 0
        self.ask_set = AskSet(context)
        self.asked: dict[NodeId, _Reply] = {}
        self.handed: tuple[int, bytes] | None = None  # the previous host's epoch and actor state
        self.resend_at = math.inf
        self._context = context
        self._candidates = candidates
        self._yielded: dict[NodeId, int] = {}  # the latest round of each older candidate

    def view_changing(self, view: MembershipView, now: float) -> None:
        """Apply a new view, before `Candidates` does."""
        self.ask_set.view_changed(view, self.asked, now)
        self.restart_timeouts(self._candidates.doubted - view.unreachable - view.suspects, now)
        self._yielded = {peer: n for peer, n in self._yielded.items() if peer in view.by_id}

    def restart_timeouts(self, peers: Collection[NodeId], now: float) -> None:
        """Count the silence of these peers from now."""
        for peer in self.asked.keys() & peers:
            self.asked[peer].heard_at = now

    def begin(self, now: float, *, is_first: bool = False) -> None:
        """Ask all peers in a new round. The timeouts of silent peers keep running."""
        if is_first:
            self.asked.clear()
            self._yielded.clear()
        self.handed = None  # a member that we yield to may host before us
        self.number += 1
        self.resend_at = now + self._context.settings.ask_resend_s
        for reply in self.asked.values():
            if reply.kind is not None:
                reply.kind = None
                reply.why = ""
                reply.heard_at = now
        before = set(self.asked)
        self._update_asked(now)
        for peer in sorted(before & self.asked.keys()):
            self.ask(peer)

    def drop(self) -> None:
        """Abandon the round."""
        self.handed = None
        self.asked.clear()

    def yield_to(self, peer: NodeId, round_: int) -> bool:
        """Note the request of an older candidate. Return False if it is a repetition."""
        is_new = self._yielded.get(peer) != round_
        self._yielded[peer] = round_
        return is_new

    def resend(self, now: float) -> None:
        """Repeat open requests when due, also through others in case only one link has failed."""
        if now < self.resend_at:
            return
        self.resend_at = now + self._context.settings.ask_resend_s
        for peer, reply in sorted(self.pending.items()):
            self.ask(peer)
            if reply.kind is None:
                helpers = sorted(self._candidates.reachable - {peer})
                for helper in self._context.rng.sample(helpers, min(HELPERS, len(helpers))):
                    self.ask(peer, via=helper)
        self._report_overdue(now)

    def _report_overdue(self, now: float) -> None:
        """Warn once of each healthy member whose silence no timeout and no downing will end."""
        context = self._context
        for peer, reply in sorted(self.pending.items()):
            silent_s = now - reply.heard_at
            if silent_s < context.settings.hand_over_timeout_s or reply.is_reported:
                continue
            if self._must_reply(peer) and peer not in self._candidates.doubted:
                reply.is_reported = True
                context.publish(HandOverStalled(context.type_name, peer, silent_s))

    def _must_reply(self, peer: NodeId) -> bool:
        candidates = self._candidates
        is_member = peer in candidates.reachable or peer in candidates.doubted
        return is_member and self._context.settings.downing

    def answered(self, peer: NodeId, answer: HandOverAnswer, now: float) -> None:
        """Record the reply of a peer in `asked`."""
        reply = self.asked[peer]
        reply.kind = answer.kind
        reply.why = answer.why
        reply.heard_at = now
        if answer.kind is AnswerKind.STOPPING and reply.stopping_since is None:
            reply.stopping_since = now
        if answer.kind is AnswerKind.NONE:
            self.ask_set.drop_former(peer)

    def refused_by(self, host: NodeId, now: float) -> None:
        """Treat a host's notice as a refusal."""
        if reply := self.asked.get(host):
            reply.kind = AnswerKind.REFUSED
            reply.heard_at = now

    @property
    def pending(self) -> dict[NodeId, _Reply]:
        """The peers that have not replied `NONE`."""
        return {p: reply for p, reply in self.asked.items() if reply.kind is not AnswerKind.NONE}

    @property
    def timeout_at(self) -> float:
        """When the last pending peer times out: under a strategy, never while one is a member."""
        pending = self.pending
        if not pending or any(map(self._must_reply, pending)):
            return math.inf
        heard_at = max(reply.heard_at for reply in pending.values())
        return heard_at + self._context.settings.hand_over_timeout_s

    def is_covered(self, now: float) -> bool:
        """Ask any new peers. Return True if all have replied `NONE` or timed out."""
        self._update_asked(now)
        return not self.pending or now >= self.timeout_at

    def _update_asked(self, now: float) -> None:
        peers = self.ask_set.members(self.asked, now)
        self.asked = {peer: reply for peer, reply in self.asked.items() if peer in peers}
        for peer in sorted(peers - self.asked.keys()):
            self.asked[peer] = _Reply(heard_at=now)
            self.ask(peer)

    def ask(self, peer: NodeId, via: NodeId | None = None) -> None:
        """Send the request of the current round."""
        ask = HandOverAsk(self._context.type_name, self.number, self._candidates.up_number)
        self._context.out.append(Send(peer, ask, via=via))

    def explain(self, now: float) -> str:
        """Describe what the round is waiting for."""
        settings, pending = self._context.settings, self.pending
        parts = [_explain_reply(peer, reply, now) for peer, reply in sorted(pending.items())]
        wait_s = max(0.0, self.timeout_at - now)
        is_overdue = wait_s < settings.hand_over_timeout_s - settings.ask_resend_s
        if is_overdue and all(reply.kind is None for reply in pending.values()):
            if settings.leased:
                parts.append(f"requests the lease anyway in {wait_s:.1f} s")
            else:
                parts.append(f"hosts anyway in {wait_s:.1f} s, uniqueness not proven")
        return "; ".join(parts) or "asking whether an instance runs elsewhere"


def _explain_reply(peer: NodeId, reply: _Reply, now: float) -> str:
    match reply.kind:
        case AnswerKind.STOPPING:
            since_s = now - (now if reply.stopping_since is None else reply.stopping_since)
            return f"{peer.address} has been stopping its instance for {since_s:.1f} s"
        case AnswerKind.BUSY:
            return f"{peer.address} is an older candidate"
        case AnswerKind.REFUSED:
            return f"{peer.address} refuses: {reply.why or 'it hosts'}"
    silent_s = max(0.0, now - reply.heard_at)
    return f"asked {peer.address} whether it runs an instance, waiting for {silent_s:.1f} s"
