"""Publish which configuration this member wants the next host to have, while members differ in it.

A member prefers the configuration of the last host that it saw. Members remember different hosts,
and a new process none, so the election never reads this memory. It reads the labels in the view.

Releases up to 0.4 publish nothing and elect from their own memory, so such a member may not know
that it is elected. If it does not start to host, this member gives up its preference.
"""

from __future__ import annotations

import math

from gossip.membership import NodeId
from singleton.candidates import Candidates
from singleton.election import preference_label
from singleton.settings import without_ttl
from singleton.state import Context


class Preference:
    """`update` must be called after each event, and at `deadline`."""

    def __init__(self, context: Context, candidates: Candidates) -> None:
        self.deadline = math.inf
        self._context = context
        self._candidates = candidates
        self._terms: str | None = None
        self._last_host: NodeId | None = None
        self._last_asker: NodeId | None = None
        self._awaited: NodeId | None = None

    @property
    def label(self) -> str | None:
        """The label for the member record, if one is needed."""
        if self._terms is None or not self._candidates.is_mixed:
            return None
        return preference_label(self._context.type_name, self._terms)

    def asked_by(self, peer: NodeId) -> None:
        """Note a hand-over request, which shows that `peer` considers itself elected."""
        self._last_asker = peer

    def update(self, elected: NodeId | None, now: float) -> None:
        """Follow the result of the election."""
        candidates, settings = self._candidates, self._context.settings
        if elected in candidates.terms and self._is_confirmed(elected):
            self._last_host = elected
            self._terms = candidates.terms[elected]
        awaited = elected if elected is not None and self._may_be_unaware(elected) else None
        if awaited != self._awaited:
            self._awaited = awaited
            self.deadline = math.inf if awaited is None else now + settings.hand_over_timeout_s
        elif now >= self.deadline:
            self.deadline = math.inf
            alike = (node for node, terms in candidates.terms.items() if terms == settings.terms)
            self._terms = settings.terms if next(alike, None) == self._context.self_id else None

    def _is_confirmed(self, elected: NodeId) -> bool:
        hosts = elected in self._candidates.claims and not self._candidates.is_successor(elected)
        return hosts or elected == self._context.self_id

    def _may_be_unaware(self, elected: NodeId) -> bool:
        candidates = self._candidates
        if not candidates.is_mixed or elected == self._last_host:
            return False
        if elected in candidates.undecided or candidates.shows_preference(elected):
            return False
        # A candidate may be waiting for a lease that this member would not respect.
        theirs, ours = candidates.terms.get(elected, ""), self._context.settings.terms
        return elected != self._last_asker or without_ttl(theirs) == without_ttl(ours)
