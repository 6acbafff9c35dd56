"""Start a region machine, and read its effects."""

from __future__ import annotations

from gossip.membership import NodeId
from sharding.events import ShardsWanted
from sharding.messages import BeginHandOff, Homes, HomesAre, WantHomes
from tests.sharding.worlds import TYPE, RegionDriver, sent


def homes(driver: RegionDriver, at: NodeId, *shards: int, whole: bool = False) -> list[object]:
    """Announce homes to the region."""
    return driver.hear("a", HomesAre(TYPE, driver.term, (Homes(at, shards),), whole))


def begin(driver: RegionDriver, *shards: int) -> list[object]:
    """Announce a move to the region."""
    return driver.hear("a", BeginHandOff(TYPE, driver.term, shards))


def wanted(driver: RegionDriver, *shards: int) -> list[object]:
    """Report buffered messages to the region."""
    return driver.take(ShardsWanted(TYPE, shards))


def asked_for(effects: list[object]) -> list[tuple[NodeId, tuple[int, ...]]]:
    """Return the shards whose homes it requested."""
    return [(to, want.shards) for to, want in sent(effects, WantHomes)]
