"""Absence: whether members that are proven dead may have downed us before they died.

A proven crash shrinks the electorate without a vote, down to one member. But the proof tells that a
process ended, not what it decided: while we stood still or were cut off, a side may have downed us,
admitted others and died. Nobody we know is left to say so then, and we would act beside its heirs.

Decides: whom we are out of touch with, and whether those that died so were a side. Does not decide
what is proof (`gossip`). Part of `downing.machine`; `downing.contact` tells it who answers.
"""

from __future__ import annotations

import math
from collections.abc import Iterable

from downing.strategies import Strategy
from gossip.membership import Cause, Member, MembershipView, NodeId, Status


class Absence:
    """Of one node. contact_s: a member that has not answered for so long is out of touch."""

    def __init__(self, strategy: Strategy, contact_s: float) -> None:
        self._strategy = strategy
        self._contact_s = contact_s
        self._unheard_since: dict[NodeId, float] = {}
        self._dead: dict[NodeId, tuple[Member, Cause]] = {}  # out of touch; as last seen alive

    def asked(self, nodes: Iterable[NodeId], now: float) -> None:
        """These owe an answer."""
        for node in nodes:
            self._unheard_since.setdefault(node, now)

    def paused(self, nodes: Iterable[NodeId], gap_s: float) -> None:
        """We did not run for so long, and these may have."""
        if gap_s >= self._contact_s:
            self._unheard_since = dict.fromkeys(nodes, -math.inf)

    def heard(self, node: NodeId, asked_at: float, now: float) -> None:
        """It had neither downed us nor promised to when it answered the ping of that instant."""
        if now - asked_at < self._contact_s:
            self._unheard_since.pop(node, None)

    def is_out_of_touch(self, now: float) -> bool:
        """True while somebody has to be asked, though nothing here needs contact."""
        return now - min(self._unheard_since.values(), default=now) >= self._contact_s

    def rest(self) -> None:
        """Nobody is asked any more, so a last answer that is lost means nothing."""
        self._unheard_since.clear()

    def agreed(self) -> None:
        """All that are left agree on a view with us in it."""
        self._dead.clear()

    def dead_side(
        self, before: MembershipView, view: MembershipView, base: Iterable[Member], now: float
    ) -> frozenset[NodeId]:
        """Take in the next view. Returns those that died out of touch since the last agreed one,
        `base`, if they could have downed us; else nobody."""
        for member in before.members if before.members != view.members else ():
            node, after = member.id, view.by_id.get(member.id)
            if member.status >= Status.DOWN or (after and after.status < Status.DOWN):
                continue
            unheard_s = now - self._unheard_since.pop(node, now)
            cause = after.cause if after else view.gone.get(node, Cause.NONE)
            if cause.is_proof and (unheard_s >= self._contact_s or node in before.unreachable):
                self._dead[node] = (member, cause)
        dead = self._dead
        # Of leavers alone we knew that they were going.
        if not any(cause is Cause.CRASHED for _, cause in dead.values()):
            return frozenset()
        # They may have agreed on a later view than we know of.
        latest = (*view.members, *(member for member, _ in dead.values()))
        could = any(self._strategy.may_have_won(each, dead) for each in (base, latest))
        return frozenset(dead if could else ())
