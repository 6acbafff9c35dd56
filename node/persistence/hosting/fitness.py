"""Decide whether this member alone cannot commit, from its own test commits and those of its peers.

A member whose test commits fail shows a numbered *question* in its record. A peer shows that number
once a test commit that it began later has succeeded. Two such confirmations, `GRACE_S` apart, make
the member *unfit*. A record that merely shows no problem proves nothing, because its member may be
idle, or may not have noticed an outage yet.
"""

import math

from gossip.membership import Member, MembershipView, Status
from lease.backoff import doubled_s

FAILING_S = 1.0  # without a successful test commit
GRACE_S = 4.0  # an outage may reach the members this far apart
REPLY_S = 3.0  # a later second confirmation counts as a first one
RESPITE_S = 2.0  # commits that back off after an error can miss a shorter one
# A peer confirms nothing this soon after its own failure. With `GRACE_S` that exceeds the journal's
# request timeout, for which a member can remain stuck after an outage.
SETTLE_S = 7.0
RECOVERY_S, RECOVERY_MAX_S = 10.0, 120.0  # of successful tests; doubles with each relapse
RELAPSE_S = 300.0

_QUESTION, _CONFIRMED = "commits?", "commits:"


def is_failing(member: Member) -> bool:
    """Return whether a member's record shows that it cannot commit."""
    return any(label.startswith(_QUESTION) for label in member.types)


def _shown(view: MembershipView, prefix: str) -> frozenset[str]:
    return frozenset(
        question
        for member in view.members
        if member.status < Status.DOWN and member.id not in view.unreachable
        for label in member.types
        if label.startswith(prefix) and member.id != view.self_id
        for question in label.removeprefix(prefix).split()
    )


class Fitness:
    """A pure state machine for the member with this `uid`. One test commit runs at a time."""

    def __init__(self, uid: int) -> None:
        self.is_failing = False
        self.is_alone = False  # peers have committed throughout the present failure
        self.is_unfit = False  # from then until it has recovered
        self.recovery_s = RECOVERY_S
        self._uid = uid
        self._number = 0
        self._unproven_since = math.inf  # the start of the first test since the last success
        self._failed_at = self._refused_at = self._recovered_at = -math.inf
        self._confirmed_at = -math.inf  # the first confirmation of the present failure
        self._ask_again_at = math.inf
        self._relapses = 0
        self._confirmations: frozenset[str] = frozenset()  # by the peers
        self._asked: frozenset[str] = frozenset()  # by the peers
        self._testing: frozenset[str] = frozenset()  # those that preceded the latest test
        self._answered: frozenset[str] = frozenset()

    @property
    def label(self) -> str:
        """The label for the member record; empty for none."""
        if self.is_failing:
            return _QUESTION + self._question
        return _CONFIRMED + " ".join(sorted(self._answered)) if self._answered else ""

    @property
    def _question(self) -> str:
        return f"{self._uid:x}.{self._number}"

    @property
    def wants_test(self) -> bool:
        """Whether a test commit is needed even if all other requests succeed."""
        is_in_doubt = self._unproven_since < math.inf or self._confirmed_at > -math.inf
        return self.is_unfit or is_in_doubt or self._asked != self._answered

    def declines(self, *, is_hosted: bool, has_successor: bool) -> bool:
        """Return whether to leave a type to others. One that no peer can take stays here, or
        returns as soon as commits succeed."""
        if is_hosted:
            return self.is_alone and has_successor
        return self.is_unfit and (self.is_failing or has_successor)

    def view_changed(self, view: MembershipView) -> None:
        """Read the peers' questions and confirmations."""
        self._asked = _shown(view, _QUESTION)
        self._confirmations = _shown(view, _CONFIRMED)
        self._answered &= self._asked

    def test_began(self, now: float) -> None:
        """Note the start of a test commit."""
        self._unproven_since = min(self._unproven_since, now)
        self._testing = self._asked

    def test_refused(self, now: float) -> None:
        """Note that a test commit has raised an error. A slow one may only mean overload."""
        self._refused_at = now

    def test_succeeded(self, now: float) -> None:
        """Note the success of the latest test commit."""
        self._unproven_since = math.inf
        if now >= self._refused_at + RESPITE_S:
            self._confirmed_at = -math.inf
            self._ask_again_at = math.inf
        self.is_failing = self.is_alone = False
        if now >= self._failed_at + SETTLE_S:
            self._answered = self._testing & self._asked
        if self.is_unfit and now >= self._failed_at + self.recovery_s:
            self.is_unfit = False
            self._recovered_at = now

    def tick(self, now: float) -> None:
        """Call this several times within `FAILING_S`."""
        if now < self._unproven_since + FAILING_S:
            return
        self._failed_at = now
        self._answered = frozenset()
        if not self.is_failing or now >= self._ask_again_at:
            self.is_failing = True
            self._number += 1
        if now >= self._ask_again_at:
            self._ask_again_at = math.inf
        is_waiting = self._ask_again_at == math.inf and not self.is_alone
        if is_waiting and self._question in self._confirmations:
            self._confirmed(now)

    def _confirmed(self, now: float) -> None:
        if now > self._confirmed_at + GRACE_S + REPLY_S:
            self._confirmed_at = now
            self._ask_again_at = now + GRACE_S
            return
        self.is_alone = True
        if not self.is_unfit:
            self.is_unfit = True
            self._relapses = self._relapses + 1 if now < self._recovered_at + RELAPSE_S else 0
            self.recovery_s = doubled_s(RECOVERY_S, self._relapses, RECOVERY_MAX_S)
