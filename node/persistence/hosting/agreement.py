"""Decide whether this member may host persistent types: all their hosts must share one journal.

A member first *proposes* its journal's id in its member record. It *establishes* the id, and may
host, once its record has converged and no reachable member shows another one. It yields to another
id that is established or that an older member proposes, so a misconfigured newcomer cannot disturb
a running cluster.

A member that has yielded stays excluded until it restarts, and is a *witness* of the cluster's id
meanwhile. Otherwise it or a newcomer would take over with an empty journal when the hosts fail.
An operator ends that by declaring that another journal replaces the witnessed one.
"""

import math
from collections.abc import Collection

from gossip.membership import Member, MembershipView, Status

ESTABLISHED, WITNESSED, PROPOSED = _STAGES = ("journal:", "journal!", "journal?")  # by precedence
ID_MAX = 64
CONVERGE_S = 5.0  # the longest wait for convergence, which an unreachable member blocks


class JournalAgreement:
    """A pure state machine for one member. `label` is what its member record should show.

    `replaces` has the ids of the journals that an operator has given up for this member's.
    """

    def __init__(self, identity: str, replaces: Collection[str] = ()) -> None:
        self.identity = identity[:ID_MAX]
        self._replaces = replaces
        self._stage = PROPOSED
        self._proposed_at = math.inf
        self.conflict = ""
        self.is_abandoned = False  # only witnesses showed the id that this member yielded to

    @property
    def label(self) -> str:
        """The label for the member record."""
        return self._stage + self.identity

    @property
    def is_established(self) -> bool:
        """Whether this member may host."""
        return self._stage == ESTABLISHED

    def withdraw(self) -> None:
        """Become a witness, because this member's journal has been replaced."""
        self._stage = WITNESSED

    def update(self, view: MembershipView, now: float) -> None:
        """Consider the latest view. Call it periodically too, until the id is established."""
        me = view.by_id.get(view.self_id)
        if me is None:
            return
        others = [
            (member, label)
            for member in view.members
            for label in member.types
            if member is not me and label.startswith(_STAGES) and not self._is_void(member, label)
        ]
        if others:
            member, label = min(others, key=lambda each: _rank(*each))
            self._yield_if_outranked(me, member, label)
        is_contested = any(self._contests(member, label, view) for member, label in others)
        is_shown = me.status is Status.UP and self.label in me.types
        if self._stage == PROPOSED and is_shown and not is_contested:
            self._proposed_at = min(self._proposed_at, now)
            if view.converged or now >= self._proposed_at + CONVERGE_S:
                self._stage = ESTABLISHED

    def _yield_if_outranked(self, me: Member, member: Member, label: str) -> None:
        """Become a witness of the id in a member's label, if it differs and takes precedence."""
        identity = label[len(PROPOSED) :]
        if identity != self.identity and _rank(member, label) < _rank(me, self.label):
            self.conflict = self.conflict or (
                f"the cluster uses the journal with id {identity} according to "
                f"{member.id.address}, and this member's has id {self.identity}"
            )
            self.is_abandoned = label.startswith(WITNESSED)
            self._stage = WITNESSED
            self.identity = identity

    def _contests(self, member: Member, label: str, view: MembershipView) -> bool:
        """Return whether a reachable member has proposed or established another id."""
        return (
            not label.startswith(WITNESSED)
            and label[len(PROPOSED) :] != self.identity
            and member.status < Status.DOWN
            and member.id not in view.unreachable
        )

    def _is_void(self, member: Member, label: str) -> bool:
        """A replaced journal counts only while a member may still host with it."""
        may_host = not label.startswith(WITNESSED) and member.status < Status.DOWN
        return label[len(PROPOSED) :] in self._replaces and not may_host


def cluster_identity(view: MembershipView) -> str | None:
    """Return the journal id that the cluster has agreed on, if it has."""
    shown = [
        (_rank(member, label), label[len(PROPOSED) :])
        for member in view.members
        for label in member.types
        if label.startswith((ESTABLISHED, WITNESSED))
    ]
    return min(shown)[1] if shown else None


def _rank(member: Member, label: str) -> tuple[object, ...]:
    return _STAGES.index(label[: len(PROPOSED)]), not member.up_number, member.age_key
