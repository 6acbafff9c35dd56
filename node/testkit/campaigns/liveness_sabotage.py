"""Injected bugs that leave the callers of a healthy majority without replies."""

from collections.abc import Callable, Collection
from dataclasses import replace
from typing import Any

from downing.joiners import Joiners
from downing.view import PartitionView
from gossip.membership import NodeId
from node.persistence.hosting.fitness import Fitness
from singleton import election
from singleton.machine import SingletonMachine
from singleton.preference import Preference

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
    names = ("without", "ignored")
    return [(Joiners, name, lambda *_: frozenset()) for name in names]


def _elect_from_memory() -> Patches:
    elected, remembered = SingletonMachine._elected, None

    def from_memory(self: SingletonMachine) -> NodeId | None:
        nonlocal remembered
        remembered = self._preference._terms
        return elected(self)

    return [
        (SingletonMachine, "_elected", from_memory),
        (election, "preferred_terms", lambda *_: remembered),
        (Preference, "_is_confirmed", lambda self, node: node in self._candidates.claims),
    ]


SABOTAGES: dict[str, tuple[str, Callable[[], Patches]]] = {
    "last-words-count": (
        "a lost member that was another's only accuser is taken for a failed link",
        _last_words_count,
    ),
    "joiners-count": ("every lost joiner restarts the wait for a stable view", _joiners_count),
    "elect-from-memory": (
        "with downing+lease: each member prefers the configuration of the last host that it saw",
        _elect_from_memory,
    ),
    "unfit-keeps-actors": (
        "with persistence: a member that alone cannot commit keeps its persistent actors",
        lambda: [(Fitness, "declines", lambda *_, **__: False)],
    ),
}
