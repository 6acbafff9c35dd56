"""Promises, which ensure that a member has lost contact before it is marked down.

A member that promises never grants the subject contact again. It reports the time since its last
grant, so one round trip is usually enough. Promises outlive the decider: each member repeats its
own to the current decider, which carries them out.
"""

import math
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field

from downing.messages import PromiseDown, ProposeDown
from downing.settings import DowningSettings
from gossip.effects import Send
from gossip.membership import MembershipView, NodeId

REMINDERS_MIN = 2  # one member's report of its promise does not doom a healthy member
DIRECT_TRIES = 1
"""After this many direct attempts, a proposal is also relayed."""
REPEATS_MAX = 8
"""The silent members that are asked again at once. If more are silent, they are probably slow."""


@dataclass(slots=True)
class _Promiser:
    tries: int = 0
    ready_at: dict[NodeId, float] = field(default_factory=dict)  # by subject


class Round:
    """One proposal to down `subjects`. `number` is unique for this decider."""

    def __init__(
        self,
        number: int,
        subjects: frozenset[NodeId],
        settings: DowningSettings,
        send: Callable[[Send], None],
    ) -> None:
        self.number = number
        self.subjects = subjects
        self._settings = settings
        self._send = send
        self._proposal = ProposeDown(number, tuple(sorted(subjects)))
        self._asked: dict[NodeId, _Promiser] = {}
        self._resend_at = math.inf

    def due(self, now: float) -> float:
        """The next time at which a proposal is repeated or a promise takes effect."""
        waits = (at for asked in self._asked.values() for at in asked.ready_at.values())
        return min([self._resend_at, *(at for at in waits if at > now)])

    def ask(self, members: Iterable[NodeId], helpers: list[NodeId], now: float) -> None:
        """Send the proposal to new members, and repeat it to silent ones when due."""
        asked = set(members)
        for node in [node for node in self._asked if node not in asked]:
            del self._asked[node]
        fresh = sorted(asked - self._asked.keys())
        for node in fresh:
            self._asked[node] = _Promiser(tries=1)
            self._send(Send(node, self._proposal))
        if now >= self._resend_at:
            silent = [node for node in self.silent if node not in fresh]
            silent.sort(key=lambda node: self._asked[node].tries)
            for node in silent[:REPEATS_MAX]:
                promiser = self._asked[node]
                promiser.tries += 1
                self._send(Send(node, self._proposal))
                if promiser.tries > DIRECT_TRIES:
                    through = [helper for helper in helpers if helper != node]
                    for nth in range(min(self._settings.helpers, len(through))):
                        helper = through[(promiser.tries + nth) % len(through)]
                        self._send(Send(node, self._proposal, via=helper))
        if fresh or now >= self._resend_at:
            self._resend_at = now + self._settings.ack_timeout_s
        if not self._asked or not self.silent:
            self._resend_at = math.inf

    def promised(
        self, sender: NodeId, promises: Iterable[tuple[NodeId, float]], now: float
    ) -> bool:
        """Record a member's promises. Return False if it was not asked."""
        promiser = self._asked.get(sender)
        if promiser is None:
            return False
        for subject, quiet_s in promises:
            if subject in self.subjects and quiet_s >= 0.0:
                ready_at = now + max(0.0, self._settings.quiet_needed_s - quiet_s)
                promiser.ready_at.setdefault(subject, ready_at)
        return True

    @property
    def silent(self) -> list[NodeId]:
        """The members whose promises are incomplete, sorted."""
        return sorted(n for n, asked in self._asked.items() if not self._has_answered(n, asked))

    def _has_answered(self, node: NodeId, promiser: _Promiser) -> bool:
        return promiser.ready_at.keys() >= self.subjects - {node}

    def may_mark(
        self,
        own: Mapping[NodeId, float],
        survives: Callable[[Collection[NodeId]], bool],
        now: float,
    ) -> list[NodeId]:
        """The subjects for which the promises of the whole side have taken effect.

        `own` holds the times at which this member's promises take effect.
        """
        marked = []
        for subject in sorted(self.subjects):
            others = {node: asked for node, asked in self._asked.items() if node != subject}
            ready = [asked.ready_at.get(subject, math.inf) for asked in others.values()]
            if max([own.get(subject, math.inf), *ready]) <= now and survives(others.keys()):
                marked.append(subject)
        return marked


class Promises:
    """The promises of this member, and those that peers have reported.

    `made` maps each subject to the time at which our promise takes effect.
    """

    def __init__(self, settings: DowningSettings) -> None:
        self.made: dict[NodeId, float] = {}
        self.remind_at = math.inf
        self._reporters: dict[NodeId, set[NodeId]] = {}  # the peers that promised, by subject
        self._settings = settings

    def promise(
        self, subjects: Iterable[NodeId], given: Mapping[NodeId, float], now: float
    ) -> None:
        """Promise never to grant `subjects` contact again."""
        for subject in subjects:
            if subject not in self.made and len(self.made) < self._settings.subjects_max:
                given_at = given.get(subject, -math.inf)
                self.made[subject] = max(now, given_at + self._settings.quiet_needed_s)
        if self.made and self.remind_at == math.inf:
            self.remind_at = now + self._settings.doomed_told_s

    def reminder(self, given: Mapping[NodeId, float], now: float) -> PromiseDown | None:
        """Return the periodic report to the decider, if one is due."""
        if not self.made:
            self.remind_at = math.inf
        if now < self.remind_at:
            return None
        self.remind_at = now + self._settings.doomed_told_s
        return self.as_told(0, sorted(self.made), given, now)

    def reported(self, sender: NodeId, subjects: Iterable[NodeId]) -> None:
        """Record a peer's `reminder`."""
        for subject in subjects:
            self._reporters.setdefault(subject, set()).add(sender)

    def doomed(self, view: MembershipView | None) -> frozenset[NodeId]:
        """The subjects of our promises and of credible reports."""
        if view is None or not self._reporters:
            return frozenset(self.made)
        doubted = view.unreachable | view.suspects
        found = (n for n, by in self._reporters.items() if len(by) >= REMINDERS_MIN or n in doubted)
        return frozenset((*self.made, *found))

    def keep_only(self, members: Collection[NodeId]) -> None:
        """Forget the reports about every other member."""
        self._reporters = {node: by for node, by in self._reporters.items() if node in members}

    def as_told(
        self, round_: int, subjects: Iterable[NodeId], given: Mapping[NodeId, float], now: float
    ) -> PromiseDown:
        """Our promises about `subjects`, as a message."""
        longest_s = 2 * self._settings.quiet_needed_s
        return PromiseDown(
            round_,
            tuple(
                (subject, min(longest_s, now - given.get(subject, -math.inf)))
                for subject in subjects
                if subject in self.made
            ),
        )

    def due(self, now: float) -> float:
        """When the next of our promises takes effect."""
        return min((at for at in self.made.values() if at > now), default=math.inf)

    def forget(self, gone: Collection[NodeId]) -> None:
        """Drop promises about members that are down or removed, which get no grant anyway."""
        for node in [node for node in self.made if node in gone]:
            del self.made[node]
