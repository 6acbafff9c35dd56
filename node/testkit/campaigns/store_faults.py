"""How partitions and settings vary in runs whose members depend on the lease store."""

import dataclasses
import random
from collections.abc import Sequence
from typing import Protocol

from downing.strategies import LeaseMajority, StoreDecides, WitnessMajority
from node.journal.memory import Faults
from node.settings.model import Settings
from node.testkit.campaigns.outcome import Run
from node.testkit.stores import SimStore

STORE_KINDS = ("store zone", "store zone", "second set", "power loss")
STORE_KINDS_SHARE = 0.3
"""The share of the runs with discovery through the store that draw from `STORE_KINDS`."""
RUN_WITHOUT_STORE_S = (6.0, 12.0, 30.0)
REPLACED_WITHIN_S = 40.0  # the longest of these, with its margin
MIXED_SHARE = 0.3
"""The share of the `witness-majority` runs in which some processes have `lease-majority`."""


class _World(Protocol):
    seed: int
    told: Run
    healed: bool

    @property
    def lease_store(self) -> SimStore: ...
    def journal_faults(self, name: str, /) -> Faults: ...


class StoreFaults:
    """Places the stores in partitions, and varies the settings that may differ between members."""

    def __init__(self, world: _World, seed: int, settings: Settings) -> None:
        self._world = world
        self._dice = dice = random.Random(f"stores {seed}")
        self.discovers = settings.discovery == "lease"
        has_kind = self.discovers and dice.random() < STORE_KINDS_SHARE
        self.kind = dice.choice(STORE_KINDS) if has_kind else None
        is_witness = isinstance(settings.strategy(), WitnessMajority)
        self.mixes_strategies = is_witness and dice.random() < MIXED_SHARE

    def vary(self, settings: Settings, name: str, start: int) -> Settings:
        """Return the settings for one process of a node."""
        dice = random.Random(f"settings {self._world.seed} {name} {start}")
        if self.mixes_strategies and dice.random() < 0.3:
            self._world.told.covered.add("mixed strategies")
            downing = settings.downing.replace(WitnessMajority.name, LeaseMajority.name)
            settings = dataclasses.replace(settings, downing=downing)
        if not self.discovers:
            return settings
        if isinstance(settings.strategy(), StoreDecides):
            return dataclasses.replace(settings, seeds=())
        return dataclasses.replace(
            settings,
            seeds=(),
            run_without_store_s=max(
                dice.choice(RUN_WITHOUT_STORE_S), 2 * settings.downing_settings().contact_s
            ),
            lease_ttl_s=settings.lease_ttl_s * dice.choice([0.5, 1.0]),
        )

    def partitioned(self, side: Sequence[str], rest: Sequence[str]) -> None:
        """Put the stores on one side of a new partition, or leave them reachable from both."""
        if self.kind is None:
            self.cut_off(self._dice.choice([(), side, rest]))

    def cut_off(self, names: Sequence[str]) -> None:
        """Cut these nodes off from the lease store and the journal."""
        world = self._world
        for name in () if world.healed else names:
            world.told.covered.add("store in a partition")
            world.lease_store.cut_off.add(name)
            world.journal_faults(name).unavailable = True
