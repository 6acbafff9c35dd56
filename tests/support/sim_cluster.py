"""`SimCluster`: a `World` with what the simulated clusters of several areas need."""

import asyncio
import dataclasses

from node.testkit import World


class SimCluster(World):
    """`common` overrides the settings that `World` gives to every node, such as its seeds.

    `changes` has further overrides by node name. A node reads both at each of its starts.
    """

    def __init__(self, seed, nodes, *, common=None, changes=None, **options):
        self.common = common or {}
        self.changes = changes or {}
        super().__init__(seed, nodes, **options)

    def settings_of(self, where):
        overrides = self.common | self.changes.get(self[where].name, {})
        return dataclasses.replace(super().settings_of(where), **overrides)

    def join(self, name):
        """Start a node, and run until it is up."""
        self.start(name)
        self.run(self.system(name).cluster.up(), node=name)

    def down(self, name, by):
        self.run(self.system(by).cluster.down(self[name].address), node=by)

    def lose(self, where):
        """Lose the hosts, so that no socket closes and nothing proves the crash."""
        self.crash(where, silent=True)

    def client_through(self, seed, name="client"):
        """Open a client whose only seed is that member."""
        return self.client(name, seeds=[self[seed].address])

    def start_task(self, awaitable, node):
        """Like `run`, but return a future without advancing time."""
        return self[node].call(asyncio.ensure_future, awaitable)

    def total(self, counter):
        """Return the sum of a counter over the running members."""
        return sum(each.system.counters().get(counter, 0) for each in self.running if each.opened)
