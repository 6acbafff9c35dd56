"""A campaign against the rule for a stopped cluster, with one guard directory for all members.

Each seed kills some or all members amid pauses, joins, leaves, partitions and a stale record.
To play a range of seeds: `python -m tests.scenarios.downing.restarts FIRST LAST`.
"""

from __future__ import annotations

import logging
import random
import sys
from collections import Counter

from node import Settings
from node.control.discovery.record import decode, record_name
from node.testkit import CheckFailedError
from tests.scenarios.subject import LedgerWorld

RECORD = record_name("tenure")
NAMES = "a b c d e f"
STRATEGIES = ("witness-majority", "witness-majority", "keep-majority", "lease-majority", "store")
GAPS_S = (0.0, 0.0, 0.001, 0.02, 0.1, 0.5, 1.0, 3.0, 7.0)


class SharedGuards(LedgerWorld):
    """The first `count` nodes run. No lease covers the singleton, so only the record does."""

    def __init__(self, seed=1, count=3, *, guard="default", one_host=True, **values):
        settings = Settings(**{"store": "sqlite:store.db", "protection": "downing", **values})
        absent = " ".join(NAMES.split()[count:])
        super().__init__(
            seed, NAMES, watch=False, settings=settings, seeds="", absent=absent, one_host=one_host
        )
        self._guarded_by = guard
        self._guards_share = True
        self.stopped = set()  # the clusters that a guard has marked as stopped
        self.newest = self[count - 1]  # the node that was started last
        self._records = self.lease_store.store
        self.ready()
        self.run_for(s=3.0)
        self.timeline.watchers.append(self._check_stopped)

    def _check_stopped(self):
        stored = self._records.peek(RECORD)
        if ".guard." in stored.write_id:
            self.stopped.add(decode(stored).cluster_id)
        for node in self.running if self.stopped else ():
            if node.view and node.view.cluster_id in self.stopped and _may_act(node):
                text = f"{node.name} has contact although a guard has marked its cluster as stopped"
                raise CheckFailedError(self.timeline.report(text))

    def join_unrecorded(self, where):
        """Start a process, and cut it and all others off the store once it has found them."""
        node = self.newest = self[where]
        self.lease_store.cut_off.update(each.name for each in self.running)
        self.start(node)
        self.timeline.run(self.now + 1.0, lambda: node.view is not None)
        self.lease_store.cut_off.add(node.name)

    def until_acting(self, *, within_s):
        """Run until an instance of the singleton takes a step."""
        began = self.now
        self.run_until(lambda: self.log.steps[-1].at_s > began, within_s=within_s)
        assert self.log.overlaps() == []


def _may_act(node):
    return node.system.runtime.gate.until > node.environment.clock()


def play(seed):
    """Play one seed, and return how many clusters a guard has marked as stopped."""
    dice = random.Random(f"restarts {seed}")
    guard = dice.choice(("default", "restart", "sidecar"))
    one_host = dice.random() < 0.5
    downing = dice.choice(STRATEGIES)
    count = dice.randint(1, 4)
    with SharedGuards(seed, count, guard=guard, one_host=one_host, downing=downing) as world:
        for _ in range(3):
            for _ in range(dice.randint(0, 4)):
                dice.choice(_FAULTS)(world, dice)
                world.run_for(s=dice.choice(GAPS_S))
            _kill_and_restart(world, dice)
            world.run_for(s=dice.choice((1.0, 4.0, 8.0)))
        world.heal_all()
        for _ in range(30):  # longer than the wait for a record; a supervisor would restart too
            if not world.running:
                _start(world, dice)
            world.run_for(s=3.0)
            if world.log.steps[-1].at_s > world.now - 0.2:
                break
        world.until_acting(within_s=1.0)
        return len(world.stopped)


def _kill_and_restart(world, dice):
    victims = dice.sample(world.running, len(world.running))
    if len(victims) > 1 and dice.random() < 0.6:
        spared = world.newest if world.newest.running else dice.choice(victims)
        victims.remove(spared)
        if not spared.paused and dice.random() < 0.7:
            world.pause(spared, s=dice.choice((1.0, 2.0, 6.0)))
    for node in victims:
        if node.running:
            world.crash(node)
        world.run_for(s=dice.choice((0.0, 0.0, 0.001, 0.05)))
    world.lease_store.cut_off.clear()
    for _ in range(dice.randint(1, 2)):
        _start(world, dice)


def _start(world, dice):
    if idle := [node for node in world.nodes if not node.running]:
        world.newest = dice.choice(idle)
        world.start(world.newest)


def _join_unrecorded(world, dice):
    if idle := [node for node in world.nodes if not node.running]:
        world.join_unrecorded(dice.choice(idle))
        world.run_for(s=dice.choice((0.01, 0.5, 1.0, 2.0)))


def _one_of(world, dice):
    awake = [node for node in world.running if node.opened and not node.paused]
    return dice.sample(awake, min(1, len(awake)))


def _pause(world, dice):
    for node in _one_of(world, dice):
        world.pause(node, s=dice.choice((0.5, 2.0, 8.0, 20.0)))


def _isolate(world, dice):
    for node in () if world.one_host else _one_of(world, dice):
        world.cut(node)
        world.after(dice.choice((2.0, 8.0, 20.0)), world.heal, node)


def _leave(world, dice):
    for node in _one_of(world, dice):
        node.loop.call_soon(node.loop.create_task, node.system.leave())
        world.run_for(s=0.001)


def _crash(world, dice):
    for node in _one_of(world, dice):
        world.crash(node)


_FAULTS = (_start, _join_unrecorded, _join_unrecorded, _pause, _pause, _isolate, _leave, _crash)

if __name__ == "__main__":
    logging.disable()
    stops = Counter()
    for number in range(int(sys.argv[1]), int(sys.argv[2])):
        try:
            stops[play(number)] += 1
        except AssertionError as error:
            stops["failed"] += 1
            print(number, str(error).partition("\n")[0], flush=True)  # noqa: T201
    print("runs by their number of stops:", dict(stops))  # noqa: T201
    sys.exit("failed" in stops)
