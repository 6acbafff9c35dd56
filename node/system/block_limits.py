"""How long a singleton or entity may block the event loop before a successor can start.

Both limits count from the end of the member's contact, after which no peer may take over for
`grace_s`. Peers that can still connect to the member wait longer before they give up on it.
"""

from __future__ import annotations

from typing import NamedTuple

from downing.settings import DowningSettings
from downing.store.pings import SILENT_ROUNDS
from downing.strategies import StoreDecides, Strategy
from gossip.settings import GossipSettings
from gossip.suspicion import suspicion_min_s

EXIT_AHEAD_MAX_S = 1.0


class BlockLimits(NamedTuple):
    """`log_s` is the part of the remaining time that the exit may spend on its log."""

    isolated_s: float
    connected_s: float
    log_s: float


def block_limits(
    strategy: Strategy, gossip: GossipSettings, downing: DowningSettings, member_count: int
) -> BlockLimits:
    """Return the limits among this many running members, which all have the same timings."""
    if isinstance(strategy, StoreDecides):
        patience_s = SILENT_ROUNDS * downing.ping_interval_s
    else:
        patience_s = suspicion_min_s(gossip.suspicion_mult, member_count, gossip.probe_interval_s)
        # The I/O thread still answers dials, which earns the longest suspicion. But a suspicion
        # that no third member could confirm is always the shortest.
        if member_count > 2:
            patience_s *= gossip.suspicion_max_mult
    ahead_s = min(EXIT_AHEAD_MAX_S, downing.grace_s / 2)
    isolated_s = downing.grace_s - ahead_s
    return BlockLimits(isolated_s, isolated_s + patience_s, ahead_s / 2)
