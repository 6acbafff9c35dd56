"""Inject each kind of fault at each protocol state of a membership change.

Random seeds rarely hit a state that lasts for a millisecond. So a change is first played without
faults, to find the steps at which any member's state changes. A *schedule* replays it up to one
such step, and injects one fault there. `make test-all` plays a sample, and `--long` all of them.
"""

from __future__ import annotations

import dataclasses
import itertools
import random
from dataclasses import dataclass

import pytest

from node import Settings
from node.testkit import CheckFailedError
from tests.scenarios.downing.partitions import Downing

pytestmark = pytest.mark.slow

SAMPLE = 4  # schedules for each change, configuration and kind of fault
OUTCOME_WITHIN_S = 30.0
DETECTED_WITHIN_S = 4.0  # until then, agreed views may only mean that the fault is unnoticed
CALM_S = 1.0
CHECK_S = 0.25


@dataclass(frozen=True)
class Change:
    """Addresses rise in the order of `nodes`, so `a` joins as the leader and `z` does not."""

    nodes: str
    joins: str = ""
    leaves: str = ""
    lost: str = ""
    joins_after_s: float = 0.0
    lasts_s: float = 3.0

    @property
    def unchanged(self):
        return set(self.nodes.split()) - {*self.joins.split(), *self.leaves.split()}

    def electorates(self):
        """The voters before, during and after the change, in whichever order it proceeds."""
        changing = (*self.joins.split(), *self.leaves.split())
        for count in range(len(changing) + 1):
            yield from (
                self.unchanged.union(some) for some in itertools.combinations(changing, count)
            )


CHANGES = {
    "leader joins": Change("a m n o", joins="a"),
    "follower joins": Change("m n o z", joins="z"),
    "two join": Change("a m n o z", joins="a z"),
    "pair grows": Change("a m n", joins="a"),
    "host leaves": Change("m n o p", leaves="m"),
    "one of five leaves": Change("m n o p q", leaves="m"),
    "two leave": Change("m n o p q", leaves="m q"),
    "replacement": Change("a m n o", leaves="n", joins="a", joins_after_s=0.1),
    "takeover": Change("m n o p q", lost="m", lasts_s=12.0),
}
CONFIGURATIONS = {
    "downing": Settings(downing="keep-majority"),
    "chart": Settings(
        protection="downing+lease",
        downing="witness-majority",
        discovery="lease",
        lease="sqlite:leases.db",
    ),
}
FAULTS = {
    "lost host": lambda world, names: world.crash(names, silent=True),
    "killed process": lambda world, names: world.crash(names),
    "partition": lambda world, names: world.cut(names, severed=True),
    "deaf member": lambda world, names: world.cut(world.nodes, to=names, severed=True),
}


@dataclass(frozen=True)
class Moment:
    """The step after which a protocol state is first reached."""

    step: int
    at_s: float
    running: tuple[str, ...]
    views: str


class Changing(Downing):
    """A cluster in which a change has just begun. Every such world repeats the same steps."""

    def __init__(self, change, settings):
        super().__init__(
            change.nodes, settings.downing, settings=settings, absent=change.joins, supervised=True
        )
        self.change = change

    def settings_of(self, where):
        settings = super().settings_of(where)
        return dataclasses.replace(settings, seeds=()) if settings.lease else settings

    def begin(self):
        self.until_all_up(within_s=90)
        self.until_hosted()
        self.run_for(s=2)
        for name in self.change.leaves.split():
            self[name].call(self[name].loop.create_task, self.system(name).leave())
        self.crash(self.change.lost, silent=True)
        self.after(self.change.joins_after_s, self.start, self.change.joins)

    def find_moments(self):
        moments, steps, state = [], itertools.count(1), self.protocol_state()

        def note():
            nonlocal state
            step, before, state = next(steps), state, self.protocol_state()
            if state != before:
                running = tuple(node.name for node in self.running)
                moments.append(Moment(step, self.now, running, self.describe_views()))

        self.timeline.watchers.append(note)
        self.run_for(s=self.change.lasts_s)
        return moments

    def run_to(self, moment):
        steps = itertools.count()
        self.run_until(lambda: next(steps) == moment.step)
        assert self.now == moment.at_s, "the replay has diverged"

    def protocol_state(self):
        """Each member's view, the size of its base, and the members that it considers doomed."""
        members = (node for node in self.running if node.view is not None)
        states = (node.call(node.system.cluster.state)["downing"] for node in members)
        return self.describe_views(), [(s["agreed_members"], s["doomed"]) for s in states]

    def describe_views(self):
        def describe(view):
            return ", ".join(
                f"{member.name} {member.status.name.lower()}"
                + (" (unreachable)" if member.id in view.unreachable else "")
                for member in view.members
            )

        return "; ".join(f"{n.name} sees {describe(n.view)}" for n in self.running if n.view)

    def must_survive(self, victims):
        """The other unchanged members, if a majority of every electorate is left.

        A leaver may exit before the fault is noticed, so it does not count. A joiner counts, but
        may have to restart: it cannot know whether a member that crashed has downed it.
        """
        change = self.change
        rest = {node.name for node in self.running} - {*victims, *change.leaves.split()}
        is_majority = all(2 * len(rest & voters) > len(voters) for voters in change.electorates())
        return rest & change.unchanged if is_majority else set()

    @property
    def was_led_without_base(self):
        """A known limit: a joiner that leads before it has seen an agreed view downs its side."""
        leader = self.nodes[0]
        has_ended = leader.name in self.change.joins.split() and leader.ended is not None
        return has_ended and "has not seen a converged view" in leader.ended.reason

    @property
    def is_acting(self):
        return any(s.kind != "stop" and self.now - s.at_s < CHECK_S for s in self.log.steps[-10:])

    def run_until_calm(self):
        """Run until an instance has acted under agreed views for a while, or for the limit."""
        self.run_for(s=DETECTED_WITHIN_S)
        calm_since = self.now
        for _ in range(int((OUTCOME_WITHIN_S - DETECTED_WITHIN_S) / CHECK_S)):
            self.run_for(s=CHECK_S)
            views = self.views().values()
            if not (self.is_acting and all(v and v.agreed and not v.unreachable for v in views)):
                calm_since = self.now
            elif self.now - calm_since >= CALM_S:
                return


def victims_of(fault, names):
    """Each member, or for a partition each of its smaller sides."""
    if fault != "partition":
        return [(name,) for name in names]
    sizes = range(1, len(names) // 2 + 1)
    sides = (side for size in sizes for side in itertools.combinations(names, size))
    return [side for side in sides if 2 * len(side) < len(names) or names[0] in side]


def play(change, settings, moment, fault, victims):
    """Return what went wrong in one schedule, if anything did."""
    with Changing(change, settings) as world:
        world.begin()
        world.run_to(moment)
        survivors = world.must_survive(victims)
        FAULTS[fault](world, victims)
        try:
            world.run_until_calm()
        except CheckFailedError as error:
            return f"UNSAFE: {str(error).splitlines()[0]}"
        if overlaps := world.log.overlaps():
            return f"UNSAFE: {overlaps[0]}"
        if world.was_led_without_base:
            return ""
        for name in sorted(survivors):
            if (ended := world[name].ended) is not None:
                return f"the healthy member {name} exited: {ended.reason}"
        return "no instance runs" if survivors and not world.is_acting else ""


@pytest.fixture(scope="module", params=itertools.product(CHANGES, CONFIGURATIONS), ids="-".join)
def recorded(request):
    change, settings = CHANGES[request.param[0]], CONFIGURATIONS[request.param[1]]
    with Changing(change, settings) as world:
        world.begin()
        return change, settings, world.find_moments()


@pytest.mark.parametrize("fault", FAULTS)
def test_fault_during_a_change_is_safe_and_spares_a_healthy_majority(recorded, fault, how_many):
    change, settings, moments = recorded
    schedules = [(each, victims) for each in moments for victims in victims_of(fault, each.running)]
    count = how_many(short=SAMPLE, long=len(schedules))
    failures = [
        f"{fault} of {' '.join(victims)} at step {moment.step} ({moment.views}): {failure}"
        for moment, victims in random.Random(f"{change} {fault}").sample(schedules, count)
        if (failure := play(change, settings, moment, fault, victims))
    ]
    assert schedules
    assert not failures, "\n".join(failures)
