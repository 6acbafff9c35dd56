"""Injected bugs that stop a healthy majority. `node.simulation.liveness` must detect them."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace
from typing import Any

from downing.joiners import Joiners
from downing.view import PartitionView
from gossip.membership import NodeId

Patches = list[tuple[object, str, Any]]


def _last_words_count() -> Patches:
    without = PartitionView.without_last_words

    def unless_only_accuser(self: PartitionView, heard: Collection[NodeId]) -> PartitionView:
        milder = without(self, heard)
        adopted = {subject for _, subject in {*milder.records} - {*self.records}}
        kept = [record for record in milder.records if record[1] not in adopted]
        return replace(self, records=(*kept, *(r for r in self.records if r[1] in adopted)))

    return [(PartitionView, "without_last_words", unless_only_accuser)]


def _joiners_count() -> Patches:
    names = ("without", "ignored", "without_vote")
    return [(Joiners, name, lambda *_: frozenset()) for name in names]


SABOTAGES: dict[str, tuple[str, Callable[[], Patches]]] = {
    "last-words-count": (
        "a lost member that was another's only accuser is taken for a failed link",
        _last_words_count,
    ),
    "joiners-count": ("every lost joiner restarts the wait for a stable view", _joiners_count),
}
