"""Decide whether this member may host persistent types: all their hosts must share one journal.

A member first *proposes* its journal's id in its member record. It *establishes* the id, and may
host, once its record has converged and no reachable member shows another one. It yields to another
id that is established or that an older member proposes, so a misconfigured newcomer cannot disturb
a running cluster. A member that has yielded stays excluded until it restarts: otherwise it would
take over with an empty journal when the others fail.
"""

from __future__ import annotations

import math

from gossip.membership import Member, MembershipView, Status

PROPOSED, ESTABLISHED = "journal?", "journal:"
ID_MAX = 64
CONVERGE_S = 5.0  # the longest wait for convergence, which an unreachable member blocks


class JournalAgreement:
    """A pure state machine for one member. `label` is what its member record should show."""

    def __init__(self, identity: str) -> None:
        self._identity = identity[:ID_MAX]
        self._proposed_at = math.inf
        self.is_established = False
        self.conflict = ""

    @property
    def label(self) -> str | None:
        """The label for the member record, or None after a conflict."""
        prefix = ESTABLISHED if self.is_established else PROPOSED
        return None if self.conflict else prefix + self._identity

    def update(self, view: MembershipView, now: float) -> None:
        """Consider the latest view. Call it periodically too, until the id is established."""
        me = view.by_id.get(view.self_id)
        if self.conflict or me is None:
            return
        is_contested = False
        for member in view.members:
            label = next((t for t in member.types if t.startswith((PROPOSED, ESTABLISHED))), "")
            identity = label[len(PROPOSED) :]
            if member is me or not label or identity == self._identity:
                continue
            is_established = label.startswith(ESTABLISHED)
            if _rank(member, is_established) < _rank(me, self.is_established):
                self.conflict = (
                    f"{member.id.address} uses the journal with id {identity}, and this member's "
                    f"has id {self._identity}"
                )
                self.is_established = False
                return
            is_contested |= member.status < Status.DOWN and member.id not in view.unreachable
        if me.status is Status.UP and self.label in me.types and not is_contested:
            self._proposed_at = min(self._proposed_at, now)
            self.is_established |= view.converged or now >= self._proposed_at + CONVERGE_S


def _rank(member: Member, is_established: bool) -> tuple[object, ...]:
    return not is_established, not member.up_number, member.age_key
