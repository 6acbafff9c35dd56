"""Choose the few peers that a round pings and relays to, in a cluster with hubs.

If every late reply caused another request, a slow cluster would keep itself slow. Peers that do not
fit into a round take turns instead. Part of `downing.pings`.
"""

import math
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from itertools import islice

from downing.settings import DowningSettings
from gossip.membership import NodeId

LATE_MAX = 3
WATCHED_MAX = 3
GUESSES_MAX = 2  # relays through a helper that has not reached the peer before


@dataclass(slots=True)
class _Watch:
    answered_at: float
    helper: NodeId | None  # None from its use until it has relayed the reply


class PingBudget:
    """A *watched* peer answers only through a helper. It is pinged in every round, because the
    decider acts only on a failed link that is reported without a break."""

    def __init__(self, settings: DowningSettings) -> None:
        self._settings = settings
        self._watched: dict[NodeId, _Watch] = {}
        self._last_turn: dict[NodeId, int] = {}
        self._direct_at: dict[NodeId, float] = {}  # the arrival of each peer's last direct reply

    def choose(self, late: Sequence[NodeId], turn: int, now: float) -> list[NodeId]:
        """The watched peers, and those of `late` that have waited longest.

        `turn` grows with each round. It differs between members, so they choose different peers.
        """
        since = now - self._settings.contact_s
        self._watched = {n: each for n, each in self._watched.items() if each.answered_at > since}
        waiting = [node for node in _rotated(late, turn) if node not in self._watched]
        waiting.sort(key=lambda node: self._last_turn.get(node, 0))
        chosen = waiting[:LATE_MAX]
        self._last_turn.update(dict.fromkeys(chosen, turn))
        return [*self._watched, *chosen]

    def answered(self, peer: NodeId, via: NodeId | None, now: float) -> None:
        """Note a reply, however late, which `via` has relayed."""
        if via is None:
            self._watched.pop(peer, None)
            self._direct_at[peer] = now
        elif not self._is_linked(peer, now) and (
            peer in self._watched or len(self._watched) < WATCHED_MAX
        ):
            self._watched[peer] = _Watch(now, via)

    def _is_linked(self, peer: NodeId, now: float) -> bool:
        return now < self._direct_at.get(peer, -math.inf) + self._settings.contact_s

    def relays(
        self, silent: Sequence[NodeId], helpers: Sequence[NodeId], turn: int, now: float
    ) -> list[tuple[NodeId, NodeId]]:
        """The peers to ping again, each with its helper.

        A peer that has just replied directly is only late, and a relay would add to its work.
        """
        silent = [node for node in silent if not self._is_linked(node, now)]
        relays, others = [], []
        for node in _rotated(silent, turn):
            watch = self._watched.get(node)
            if watch is None:
                others.append(node)
            elif watch.helper is None:
                others.insert(0, node)
            else:
                relays.append((node, watch.helper))
                watch.helper = None
        guesses = (
            (node, helpers[(turn + index + nth) % len(helpers)])
            for nth in range(min(self._settings.helpers, len(helpers)))
            for index, node in enumerate(others)
        )
        return [*relays, *islice(guesses, GUESSES_MAX)]

    def keep_only(self, members: Collection[NodeId]) -> None:
        """Forget every other peer."""
        self._watched = {node: each for node, each in self._watched.items() if node in members}
        self._last_turn = {node: turn for node, turn in self._last_turn.items() if node in members}
        self._direct_at = {node: at for node, at in self._direct_at.items() if node in members}


def _rotated(nodes: Sequence[NodeId], turn: int) -> list[NodeId]:
    first = turn % len(nodes) if nodes else 0
    return [*nodes[first:], *nodes[:first]]
