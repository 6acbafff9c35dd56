"""Random faults and views with advancing time, which the exhaustive search omits.

Covers I-26, I-31 and I-38: two instances run only after a warning, and one host remains.
"""

from __future__ import annotations

import random

import pytest

from gossip.effects import Paused
from gossip.membership import Cause
from node.testkit.checkers import overlapping
from singleton.events import LeaveStarted, MoveRequested, StartRequested, StopRequested
from singleton.settings import SingletonSettings
from tests.conftest import HowMany
from tests.singleton.troupe import Troupe
from tests.singleton.worlds import TYPE, node

FAULT_S, CALM_S = 60.0, 30.0


class Chaos:
    """One run: a minute of faults, followed by correct views and working links."""

    def __init__(self, seed: int) -> None:
        self.rng = random.Random(seed)
        self.mover = random.Random(
            f"moves {seed}"
        )  # a separate generator, so that existing seeds keep their runs
        self.names = "a b c d"[: self.rng.choice((3, 5, 7))].split()
        self.troupe = Troupe(
            " ".join(self.names),
            delay_s=self.rng.choice((0.001, 0.05, 0.3)),
            stop_s=self.rng.choice((0.0, 0.5, 4.0)),
        )
        self.crashed: dict[str, Cause] = {}
        self.left: set[str] = set()
        self.stopped: set[str] = set()

    def run(self) -> Troupe:
        """Inject faults, then let the cluster recover."""
        troupe, rng = self.troupe, self.rng
        for name in self.names:
            troupe.after(rng.uniform(0.0, 3.0), troupe.show, name)
        while troupe.now < FAULT_S:
            troupe.run_for(rng.choice((0.01, 0.2, 1.0, 6.0)))
            rng.choice((self.cut, self.cut, self.heal, self.look, self.look, self.rare))()
        troupe.run_for(12.0)  # let pending stops finish
        troupe.heal()
        for name in sorted(self.stopped):
            troupe.tell(name, StartRequested(TYPE, SingletonSettings()))
        gone = dict.fromkeys(self.crashed, Cause.CRASHED)
        gone |= dict.fromkeys(self.left, Cause.LEFT)
        alive = [name for name in self.names if name not in gone]
        for name in self.names:
            troupe.show(name, " ".join(alive), gone=gone)
        troupe.run_for(CALM_S)
        return troupe

    def cut(self) -> None:
        """Some links break, both ways or one."""
        one, other = self.rng.sample(self.names, 2)
        self.troupe.cut(one, other)
        if self.rng.random() < 0.3:
            self.troupe.cuts.discard((other, one))

    def heal(self) -> None:
        """All links work again."""
        self.troupe.heal()

    def look(self) -> None:
        """Give a node a view that matches its links, or a random one."""
        name = self.rng.choice(self.names)
        others = [each for each in self.names if each != name]
        if self.rng.random() < 0.7:
            lost = [each for each in others if (each, name) in self.troupe.cuts]
        else:
            lost = self.rng.sample(others, self.rng.randrange(len(others) + 1))
        gone = {each: cause for each, cause in self.crashed.items() if self.rng.random() < 0.8}
        seen = " ".join(each for each in self.names if each not in gone or each == name)
        if name not in gone:
            self.troupe.show(name, seen, unreachable=" ".join(lost), gone=gone)

    def rare(self) -> None:
        """Inject a crash, leave, pause, stop, start, instance failure or move."""
        if self.mover.random() < 0.3:
            one, other = self.mover.sample(self.names, 2)
            self.troupe.tell(one, MoveRequested(TYPE, node(other)))
        name = self.rng.choice(self.names)
        match self.rng.randrange(6):
            case 0 if len(self.crashed) + len(self.left) < len(self.names) - 1:
                if name not in self.left:
                    self.troupe.crash(name)
                    self.crashed[name] = self.rng.choice((Cause.CRASHED, Cause.DOWNED))
            case 1 if len(self.crashed) + len(self.left) < len(self.names) - 1:
                if name not in self.crashed:
                    self.left.add(name)
                    self.troupe.tell(name, LeaveStarted())
            case 2:
                self.stopped.add(name)
                self.troupe.tell(name, StopRequested(TYPE))
            case 3 if name in self.stopped:
                self.stopped.discard(name)
                self.troupe.tell(name, StartRequested(TYPE, SingletonSettings()))
            case 4:
                self.troupe.tell(name, Paused(self.rng.uniform(0.5, 20.0)))
            case _:
                self.troupe.end_instance(name)


def check(seed: int) -> bool:
    """Run one seed; True when two instances overlapped."""
    chaos = Chaos(seed)
    troupe = chaos.run()
    pairs = list(overlapping(troupe.tenures, lambda one: (TYPE, one.began_at, one.ended_at)))
    for one, other in pairs:
        named = node(other.name) in one.unproven or node(one.name) in other.unproven
        assert named, f"seed {seed}: {one} and {other} without a warning"
    running = troupe.running.split()
    assert len(running) == 1, f"seed {seed}: {running} run in the end"
    alive = [each for each in chaos.names if each not in {*chaos.crashed, *chaos.left}]
    hosts = {troupe.hosts.get(each) for each in alive}
    assert hosts == {node(running[0])}, f"seed {seed}: {hosts} are named, {running} runs"
    for name in alive:
        machine = troupe.nodes[name].machine
        former = machine._round.ask_set._former
        assert len(machine._early) + len(machine._waiting) + len(former) < 64
    return bool(pairs)


def test_restarted_type_recovers_from_a_lost_notice() -> None:
    """The user stops and starts the type behind a failed link."""
    check(4673)


@pytest.mark.slow
def test_two_instances_only_with_a_warning_and_one_in_the_end(how_many: HowMany) -> None:
    """Some runs must overlap, or nothing was tested."""
    count = how_many(short=150, long=5_000)
    overlaps = sum(check(seed) for seed in range(count))
    assert overlaps >= count // 50


@pytest.mark.parametrize("seed", [0, 7])
def test_the_same_seed_gives_the_same_run(seed: int) -> None:
    first, second = Chaos(seed).run(), Chaos(seed).run()
    assert repr(first.tenures) == repr(second.tenures)
