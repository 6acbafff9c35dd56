"""A cluster with a singleton and entities, whose members can be replaced."""

from __future__ import annotations

import dataclasses

from node import Settings
from node.testkit.checkers import overlaps
from node.testkit.stores import SimStore
from node.testkit.subject import Subject, Work
from tests.scenarios.downing.partitions import Downing

LEASE = "lease-majority"
ENTITIES = [str(number) for number in range(6)]


class Entity(Subject):
    def __init__(self, entity_id, log):
        super().__init__(log, entity_id, 0.25)


class DowningWithStore(Downing):
    """Runs a singleton and, if `sharded`, entities. Every member has a simulated lease store."""

    def __init__(self, nodes, strategy="keep-majority", seed=1, *, sharded=False, **world):
        self.sharded = sharded
        lease = "sqlite:simulated.db" if strategy == LEASE else None
        settings = Settings(protection="downing", lease=lease) if lease else Settings()
        super().__init__(nodes, strategy, seed, settings=settings, into_cut="lost", **world)
        self.store = SimStore(self, seed)

    def settings_of(self, where):
        node = self[where]
        node.environment = dataclasses.replace(
            node.environment, open_store=lambda url: self.store.door(node.name)
        )
        return super().settings_of(where)

    def host_ledger(self, system):
        super().host_ledger(system)
        if self.sharded:
            system.cluster.sharding.start(type_name="entity", actor=Entity, args=(self.log,))

    def wake_entities(self):
        for name in self.living.split() if self.sharded else ():
            entities = self[name].system.cluster.sharding.get("entity")
            for entity_id in ENTITIES:
                self[name].call(entities[entity_id].tell, Work())

    def check_only(self, names, *, after_s=15.0):
        """Only these members are left, one hosts, and no subject ever ran twice."""
        self.run_for(s=after_s)
        self.wake_entities()
        self.run_for(s=2)
        for subject in {step.subject for step in self.log.steps}:
            assert overlaps([step for step in self.log.steps if step.subject == subject]) == []
        assert self.living == names
        assert len(self.hosts) == 1
        assert self.now - self.last_step(self.hosts[0]) < 1
