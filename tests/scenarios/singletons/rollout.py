"""A cluster in which a deploy changes one setting or declaration, member by member."""

import asyncio
import dataclasses

from node import Settings, TenureError
from node.testkit import World
from node.testkit.checkers import StepLog
from node.testkit.subject import PlainSubject, Work

PRODUCTION = Settings(
    store="postgresql://app@127.0.0.1/app",
    protection="downing+lease",
    downing="witness-majority",
    roles=("worker",),
)
SETTINGS = {
    "longer ttl": {"lease_ttl_s": 30.0},
    "shorter ttl": {"lease_ttl_s": 6.0, "acquire_retry_interval_s": 1.0},
    "strategy": {"downing": "lease-majority", "run_without_store_s": 60.0},
    "preset": {"preset": "local", "ack_timeout_s": 0.1},
}
OF_BOTH_TYPES = {
    "role": {"role": "worker"},
    "no lease": {"lease": False},
    "lease store": {"lease": "sqlite:other.db"},
}
OF_SHARDS = {
    "shard count": {"shard_count": 7},
    "remembering": {"remember": "sqlite:ids.db"},
    "allocation": {"allocation": "rendezvous"},
}
CHANGES = (*SETTINGS, *OF_BOTH_TYPES, *OF_SHARDS)
IDS = ("1", "2", "3", "4")


class Entity(PlainSubject):
    def __init__(self, entity_id, log):
        super().__init__(log, entity_id)


class Rollout(World):
    """A process has the `change` if its node is in `changed` when it starts."""

    def __init__(self, change, seed=1, nodes=3, settings=PRODUCTION):
        super().__init__(seed, nodes, settings=settings, setup=self._set_up)
        self.change = change
        self.changed = set()
        self.log = StepLog(self)

    def _changes(self, table, node):
        return table.get(self.change, {}) if node.name in self.changed else {}

    def settings_of(self, where):
        changes = self._changes(SETTINGS, self[where])
        return dataclasses.replace(super().settings_of(where), seeds=(), **changes)

    def _set_up(self, system):
        options = {"args": (self.log,)} | self._changes(OF_BOTH_TYPES, self.here())
        system.cluster.singleton.start(type_name="subject", actor=PlainSubject, **options)
        options |= {"shard_count": 4} | self._changes(OF_SHARDS, self.here())
        system.cluster.sharding.start(type_name="entity", actor=Entity, **options)

    def by_age(self):
        members = self.until_all_up(within_s=60).running[0].view.members
        return [each.name for each in sorted(members, key=lambda each: each.age_key)]

    @property
    def host(self):
        (instance,) = self.log.running("subject")
        return instance.node

    def replace(self, name, *, is_changed, is_killed=False):
        (self.changed.add if is_changed else self.changed.discard)(name)
        if not is_killed:
            self.leave(name)
        self.restart(name, after_s=1)
        self.until_all_up(within_s=60).run_for(s=1)

    def replace_one(self, rng):
        """Take a step of a deploy or of its rollback."""
        name = rng.choice([self.host, *self.by_age()])
        self.replace(name, is_changed=rng.random() < 0.5, is_killed=rng.random() < 0.4)

    def is_served(self, name):
        async def ask():
            cluster = self[name].system.cluster
            refs = [cluster.sharding.get("entity")[each] for each in IDS]
            try:
                await cluster.singleton.start_proxy(type_name="subject").ask(Work(), 45)
            except TenureError:
                return False
            asks = (ref.ask(Work(), 45) for ref in refs)
            replies = await asyncio.gather(*asks, return_exceptions=True)
            return not any(isinstance(each, TenureError) for each in replies)

        return self.run(ask(), node=name)

    def check(self):
        """All members get replies, except those with another shard count than the coordinator."""
        names = {node.name for node in self.running}
        groups = [self.changed, names - self.changed] if self.change == "shard count" else [names]
        assert set(filter(self.is_served, sorted(names))) in filter(None, groups)
        assert [each for name in ("subject", *IDS) for each in self.log.overlaps(name)] == []
