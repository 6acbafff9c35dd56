"""Delay the votes of new members, so that those that die young cannot outvote the established ones.

A new member is up and hosts at once. Its record shows `NO_VOTE` until it takes its vote, and then
`NEW_VOTE` until it is established. Safety rests on `downing.view.voting` alone, which is a function
of the member list. When a vote is taken affects only availability.
"""

from __future__ import annotations

import math
from collections.abc import Sequence

from downing.strategies import Strategy
from downing.view import NEW_VOTE, NO_VOTE, counted, is_established, voting
from gossip.membership import Member, MembershipView, NodeId, Status

ESTABLISHED_AFTER_S = 60.0


def first_label(strategy: Strategy | None) -> str:
    """The label with which a member joins."""
    return NO_VOTE if strategy is not None and strategy._delays_votes else ""


def awaiting_vote(strategy: Strategy | None, members: Sequence[Member]) -> set[NodeId]:
    """The members that are up, and that the strategy will count but does not count yet."""
    role = getattr(strategy, "role", "")
    return {m.id for m in counted(members, role)} - {m.id for m in voting(members, role)}


class OwnVote:
    """Chooses the label of this member. It is empty once the member is established."""

    def __init__(self, strategy: Strategy | None, wait_s: float) -> None:
        self.label = first_label(strategy)
        self.deadline = math.inf
        self._strategy = strategy
        self._wait_s = wait_s
        self._based_at = math.inf
        self._judged: MembershipView | None = None

    def update(self, view: MembershipView, now: float, *, has_base: bool) -> bool:
        """Return True if the label has changed."""
        if not self.label or not has_base:
            return False
        # A new record ends the agreement on the list, so the others get `wait_s` to learn of it.
        self._based_at = min(self._based_at, now)
        self.deadline = self._based_at + self._wait_s
        if now < self.deadline:
            return False
        before = self.label
        self.deadline = self._based_at + ESTABLISHED_AFTER_S
        if now >= self.deadline:
            self.label = ""
            self.deadline = math.inf
        elif self.label == NO_VOTE and view is not self._judged:
            self._judged = view
            self.label = self._label_in(view)
        return self.label != before

    def _label_in(self, view: MembershipView) -> str:
        """Vote if the established members can still do without all new ones.

        Each new voter notes how many voters there then are. Replacements vote up to that number.
        """
        assert self._strategy is not None
        members = counted(view.members, getattr(self._strategy, "role", ""))
        staying = [member for member in members if member.status is Status.UP]
        established = sum(map(is_established, staying))
        noted = (
            label.removeprefix(NEW_VOTE)
            for member in staying
            for label in member.types
            if label.startswith(NEW_VOTE)
        )
        voters_max = max(
            [
                self._strategy._voters_max(established) if established else len(staying),
                *(int(number) for number in noted if number.isdecimal()),
            ]
        )
        me = view.by_id[view.self_id]
        # Older members that wait come first, so those that decide at once do not exceed the limit.
        ahead = sum(NO_VOTE not in m.types or m.age_key < me.age_key for m in staying)
        if established and ahead >= voters_max:
            return NO_VOTE
        return f"{NEW_VOTE}{min(len(staying), voters_max)}"
