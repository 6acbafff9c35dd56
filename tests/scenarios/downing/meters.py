"""A cluster whose oldest member hosts an entity that acts all the time, and its coordinator."""

import dataclasses
from itertools import pairwise

from node import Actor, Settings, message, on
from node.testkit import StepLog, World
from node.testkit.subject import Subject

TICK_S = 0.05
STORE = "sqlite:leases.db"


@message("meters.read")
class Read:
    pass


class Meter(Actor):
    def __init__(self, entity_id, log):
        self.life = log.begin(entity_id)

    @on(Read)
    def read(self, _read):
        self.life.step("work")


class ClosingMeter(Meter):
    def post_stop(self, _reason):
        self.life.end()


class Reader(Actor):
    def __init__(self, meter):
        self.meter = meter

    def pre_start(self):
        self.context.timers.every("read", TICK_S, Read())

    @on(Read)
    def read(self, read):
        self.meter.tell(read)


class Meters(World):
    """`host` has the entity `meter`, which `reader` calls. `unfenced` members do not self-fence."""

    def __init__(self, seed=1, nodes=3, *, actor=Meter, leader=False, unfenced="", **settings):
        self.actor, self.has_leader, self.unfenced, self.regions = actor, leader, unfenced, {}
        settings = Settings(**{"lease": STORE, "protection": "downing+lease"} | settings)
        super().__init__(seed, nodes, settings=settings, setup=self.start_actors)
        self.log = StepLog(self)
        self.until_all_up().run_for(s=3)
        by_age = sorted(self.nodes[0].view.members, key=lambda member: member.age_key)
        self.host, *self.others = (member.name for member in by_age)
        self.reader = by_age[-1].name
        region = self.regions[self.reader]
        for number in range(30):
            self[self.reader].call(region[str(number)].tell, Read())
        self.run_for(s=3)
        here = (each.subject for each in self.log.running() if each.node == self.host)
        self.meter = next(subject for subject in here if subject != "leader")
        self.spawn(Reader, region[self.meter], node=self.reader)
        self.run_for(s=1 + 3 * self.rng.random())  # any phase of the pings and renewals
        self.began = self.now

    def settings_of(self, where):
        settings = super().settings_of(where)
        if self[where].name in self.unfenced:
            return dataclasses.replace(settings, self_fencing=False)
        return settings

    def start_actors(self, system):
        if self.has_leader:
            args = (self.log, "leader", TICK_S)
            system.cluster.singleton.start(type_name="leader", actor=Subject, args=args)
        self.regions[system.settings.name] = system.cluster.sharding.start(
            type_name="meter", actor=self.actor, args=(self.log,), shard_count=12
        )

    def instances(self, subject=None):
        return [each for each in self.log.instances if each.subject == (subject or self.meter)]

    def until_moved(self, subject=None):
        """Run until a successor acts, and return the gap."""
        subject = subject or self.meter
        self.run_until(lambda: self.instances(subject)[-1].node != self.host, within_s=60)
        self.run_for(s=0.3)
        assert self.log.overlaps() == []
        return self.gap_s(subject)

    def gap_s(self, subject=None):
        steps = (step for step in self.log.steps if step.subject == (subject or self.meter))
        times = [step.at_s for step in steps if step.kind != "stop"] + [self.now]
        return max(later - earlier for earlier, later in pairwise(times) if later > self.began)

    def exits(self):
        return {node.name: node.ended and node.ended.exit_code for node in self if not node.running}

    def assert_unharmed(self, *, but=()):
        """The first instance still acts, and no other process has ended."""
        assert self.exits().keys() == set(but)
        assert len(self.instances()) == 1
        last = next(step for step in reversed(self.log.steps) if step.subject == self.meter)
        assert last.at_s > self.now - 0.5
