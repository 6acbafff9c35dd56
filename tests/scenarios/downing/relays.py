"""A seeded campaign of whole members, with random link faults around joiners.

The host `d` is separated from its peers, which down it and admit the successor `j`. A pause or an
unreachable store keeps it from exiting. The *relays* are joiners whose links to both sides come and
go, while the winners leave or crash. Many faults follow a change of some view at once, because the
states that matter last for a millisecond. In the end everything heals.

    python -m tests.scenarios.downing.relays 0 100 protection=downing downing=keep-majority
"""

import logging
import random
import sys
from collections import Counter
from typing import NamedTuple

from gossip.membership import Cause, Status
from tests.scenarios.downing.changing import Changing

RECOVERS_WITHIN_S = 60.0


class Outcome(NamedTuple):
    """`ending` is "hosting", "ended" if no member that was up is left, or else "stuck"."""

    violations: list
    ending: str


def play(seed, settings):
    """Play one seed. `settings` holds the arguments of `Settings`."""
    with Relays(seed, settings) as world:
        world.settle()
        world.separate_host()
        world.replace_host()
        world.connect_relays()
        world.end_winners()
        return world.recover()


class Relays(Changing):
    def __init__(self, seed, settings):
        self.dice = dice = random.Random(seed)
        self.violations = []
        self.has_store = "lease" in settings
        self.winners = ["m"] if self.has_store and dice.random() < 0.8 else ["m", "n"]
        self.relays = dice.choice([["k"], ["k", "q"]])
        self.winners_crash = dice.random() < 0.3
        others = [*self.winners, "j", *self.relays]
        dice.shuffle(others)
        super().__init__(
            seed,
            " ".join(["d", *others]),
            settings,
            absent=" ".join(["j", *self.relays]),
            into_cut=dice.choice(["lost", "lost", "lost", "held"]),
            one_host=self.winners_crash,  # so that crashes are proven across the partition
        )
        if "discovery" not in settings:
            self.seeds_of = {"d": "d", "m": "d", "n": "d", "j": "m"}
            self.seeds_of |= {name: dice.choice(["d", "d", "d m"]) for name in self.relays}
        self.every(0.1, self.check_believed_members)

    # the phases of a run

    def separate_host(self):
        """Partition the network before the relays start, or at some step of their join."""
        dice = self.dice
        is_paused = len(self.winners) > 1  # a minority would exit, whereas a half awaits the store
        if is_paused or dice.random() < 0.3:
            self.start(self.relays)
            viewer, status = dice.choice([("m", Status.JOINING), ("d", Status.UP)])
            self.wait(5, lambda: self.status(viewer, "k") is status)
        else:
            self.cut(self.relays, from_=self.winners)
        self.cut("d", from_=[*self.winners, "j"], severed=True)
        self.cut("j", from_=self.some(self.relays, 0.6))
        if self.has_store:
            self.lease_store.cut_off.add("d")
        if is_paused:
            self.run_for(s=0.005)
            self.pause("d", s=dice.uniform(11, 16))

    def replace_host(self):
        """Let the winners down the host and admit `j`, which some relays miss."""
        if self.dice.random() < 0.7:
            self.start("j")
        self.wait(20, self.is_host_doomed)
        self.cut(self.some(self.relays, 0.9), from_=self.winners, severed=True)
        self.wait(5, lambda: self.status("m", "d") is None)
        self.start([name for name in ("j", *self.relays) if not self[name].starts])
        self.wait(self.dice.choice([1, 1, 10]), lambda: self.status("j", "j") is Status.UP)
        self.run_for(s=0.1)

    def connect_relays(self):
        self.heal(self.some(self.relays, 0.9), from_=self.winners)
        self.wait(8, lambda: self.status("m", "k") is not None)
        if self.dice.random() < 0.4:
            self.wait(12, lambda: self.status("d", "k") is Status.UP)
        self.change_links()
        self.linger()

    def end_winners(self):
        winners = [name for name in self.winners if self[name].running]
        if self.winners_crash:
            self.crash(winners)
        else:
            self.stop_members(winners)
        self.wait(0.3, lambda: all(self.status("k", name) is not Status.UP for name in winners))
        self.cut(self.some(self.relays, 0.5), from_=self.winners, severed=True)
        self.stop_members(self.some(self.relays, 0.2))
        self.change_links()
        self.run_for(s=12)

    def recover(self):
        self.heal_all()
        if self.has_store:
            self.lease_store.heal()
        for _ in range(int(RECOVERS_WITHIN_S / 2)):
            self.run_for(s=2)
            if self.ending != "stuck":
                break
        overlaps = [f"two instances acted on {each.nodes}" for each in self.log.overlaps()]
        return Outcome([*overlaps, *self.violations], self.ending)

    # random choices

    def some(self, names, share):
        return [name for name in names if self.dice.random() < share]

    def linger(self):
        """Go on at once, after a random time, or when the view of a random member changes."""
        node = self.dice.choice(self.nodes)
        view, is_aligned = node.view, self.dice.random() < 0.3
        at_most_s = self.dice.choice([0, 1, 1, 6]) * self.dice.uniform(0.5, 1.5)
        self.wait(at_most_s, lambda: is_aligned and node.view is not view)

    def change_links(self):
        """Cut or heal a few links of the relays, in one direction or in both."""
        dice = self.dice
        for _ in range(dice.choice([0, 0, 1, 3])):
            self.linger()
            ends = [dice.choice(self.relays), dice.choice(["d", "j", *self.winners])]
            dice.shuffle(ends)
            change = dice.choice([self.cut, self.heal])
            change(ends[0], **{dice.choice(["to", "from_"]): ends[1]})

    def stop_members(self, names):
        self.begin_leave(" ".join(n for n in names if self[n].running and self[n].opened))

    # observations

    def is_host_doomed(self):
        if not self["m"].running or self.status("m", "d") is None:
            return True
        return bool(self["m"].system.cluster.state()["downing"]["doomed"])

    @property
    def ending(self):
        views = [node.view for node in self.running if node.view]
        if not any(view.by_id[view.self_id].counts for view in views):
            return "ended"
        is_settled = all(m.status is Status.UP for view in views for m in view.members)
        return "hosting" if is_settled and len(self.acting) == 1 else "stuck"

    def check_believed_members(self):
        """A relay that the removed host believes must hold that removal, or be downed itself."""
        host, winner = self["d"].view, self["m"].view
        if not (host and winner) or winner.gone.get(host.self_id) is not Cause.DOWNED:
            return
        for name in self.relays:
            is_between = None not in (self.status("m", name), self.status(name, "d"))
            if is_between and self.status("d", name) is Status.UP:
                self._report_violation(f"d believes {name}, which lacks the agreed removal of d")

    def _report_violation(self, violation):
        """Play on, to see whether the actors overlap too."""
        if violation not in self.violations:
            self.violations.append(violation)


def main(first, end, *pairs):
    logging.disable(logging.CRITICAL)
    settings, counts = dict(pair.split("=", 1) for pair in pairs), Counter()
    for seed in range(int(first), int(end)):
        violations, ending = play(seed, settings)
        counts["violated" if violations else ending] += 1
        print(seed, ending, *violations, sep="; ", flush=True)  # noqa: T201
    print(dict(counts))  # noqa: T201
    return bool(counts["violated"] or counts["stuck"])


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
