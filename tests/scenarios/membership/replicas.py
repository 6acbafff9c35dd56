"""Members that find each other through the lease store."""

from dataclasses import replace

import pytest

from gossip.events import ClusterFounded
from node import Settings
from node.control.discovery.record import decode
from node.testkit import StepLog, World
from node.testkit.checkers import view_differences
from node.testkit.subject import Subject

RECORD = "tenure/discovery"
TTL_S = 15.0
OUTAGE_S, WAIT_S = 30.0, 32.8  # without the store, and with the margin


class Replicas(World):
    """Members without seeds. It records each bootstrap, and the members that ran beside it."""

    def __init__(self, seed=1, nodes="a b c", *, settings=None, hosts=False, **options):
        values = {"store": "sqlite:store.db", "protection": "downing", **(settings or {})}
        options.setdefault("seeds", "")
        super().__init__(seed, nodes, settings=Settings(**values), setup=self._set_up, **options)
        self.founders, self.rivals, self.exits, self.overrides = [], [], [], {}
        self.log = StepLog(self) if hosts else None

    def settings_of(self, where):
        return replace(super().settings_of(where), **self.overrides.get(self[where].name, {}))

    def _set_up(self, system):
        def founded(_):
            self.founders.append(system.settings.name)
            self.rivals += [n.name for n in self.members if n.system is not system]

        system.events.subscribe(ClusterFounded, founded)
        if self.log is not None:
            system.cluster.singleton.start(type_name="subject", actor=Subject, args=(self.log,))

    def exit(self, where):
        if self[where].ended.exit_code:
            self.exits.append((self[where].name, self[where].ended.exit_code))
        super().exit(where)

    @property
    def members(self):
        joined = (node for node in self.running if node.view is not None)
        return [n for n in joined if not n.system.ready()[1].startswith(("ending", "leaving"))]

    @property
    def record(self):
        return decode(self.lease_store.store.peek(RECORD))

    @property
    def hosts(self):
        return [instance.node for instance in self.log.running("subject")]

    def put(self, stored):
        """Overwrite the record, as an operator or a restored backup might."""
        store = self.lease_store.store
        current = store.peek(RECORD)
        with pytest.raises(StopIteration):
            store.write(stored, if_version=current and current.version).send(None)

    def move(self, names):
        self.change_address(names)
        self.start(names)

    def stop_together(self, names):
        for name in names.split():
            self[name].loop.create_task(self.system(name).leave())
        self.run_until(lambda: not any(self[name].running for name in names.split()))

    def supervise(self):
        def restart():
            for node in self:
                if not node.running and not node.is_due and node.ended and node.ended.exit_code:
                    self.start(node)

        self.every(1.0, restart)

    def is_whole(self):
        return bool(self.running) and not view_differences(self.views())

    def settle(self, within_s=WAIT_S + 5):
        """Run until all are up in one cluster, and return how long that took."""
        began = self.now
        self.run_until(lambda: not any(node.is_due for node in self))
        self.run_until(self.is_whole, within_s=within_s)
        took_s = self.now - began
        self.run_for(s=1.5)
        return took_s

    def explain(self, name):
        return self.system(name).cluster.state()["explain"]

    def assert_undisturbed(self, founders=1):
        assert (len(self.founders), self.rivals, self.exits) == (founders, [], [])
        assert self.record.cluster_id == self.members[0].view.cluster_id


def acting(world):
    """The members on which the singleton takes a step within the next 1.5 s."""
    first = len(world.log.steps)
    world.run_for(s=1.5)
    return sorted({step.node for step in world.log.steps[first:] if step.kind != "stop"})
