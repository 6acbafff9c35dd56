"""When a guard of a directory may report an exit. It may always release the leases.

A report is true however late it comes, but it is no vote (docs/internals/downing.md). A peer that
gets a late one may have no recent grant from the dead member, and then exits where it could have
survived.
"""

from collections.abc import Iterable

from downing.strategies import LeaseMajority, Strategy, WitnessMajority
from gossip.membership import Member

FRESH_S = 0.5


def allows_report(strategy: Strategy | None, members: Iterable[Member]) -> bool:
    """Return False while the cluster follows `lease-majority`.

    A stall or a fork can delay the proof. The survivors would then exit on a report, but win the
    lease without it.
    """
    if isinstance(strategy, WitnessMajority):
        return not strategy.is_mixed(members)
    return not isinstance(strategy, LeaseMajority)


def is_witness(held_at: float, now: float) -> bool:
    """Return whether a guard that last saw the lock held at `held_at` has seen the exit happen."""
    return now - held_at < FRESH_S
