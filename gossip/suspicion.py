"""How long a suspicion lasts. Pure arithmetic, called by `gossip.probing`."""

from __future__ import annotations

import math


def suspicion_min_s(mult: float, member_count: int, probe_interval_s: float) -> float:
    """Return the minimum suspicion timeout (SWIM section 4.2, with memberlist's log10 rule)."""
    return mult * max(1.0, math.log10(max(1, member_count))) * probe_interval_s


def suspicion_timeout_s(low_s: float, high_s: float, confirmations: int, expected: int) -> float:
    """Return a suspicion's timeout (Lifeguard section IV-B). Raises ValueError if low_s > high_s.

    It falls from `high_s` to `low_s` as `confirmations` approaches `expected`.
    """
    if low_s > high_s:
        raise ValueError(f"low_s={low_s} must not exceed high_s={high_s}")
    if expected <= 0:
        return low_s
    fallen = math.log(confirmations + 1) / math.log(expected + 1)
    return max(low_s, high_s - (high_s - low_s) * fallen)
