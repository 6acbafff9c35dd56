"""Seeded campaigns of random faults at level none, each followed by a full heal.

After every step, two instances may run only while the views differ. Within 30 s of the heal there
must be one view, one host and little traffic. No running member may ever be removed: at level none
that takes proof of a crash. `make test-all` runs 13 seeds and `make test-long` 2,000.
"""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Callable

import pytest

from gossip.membership import MembershipView, Status
from node.errors import TenureError
from node.testkit import WorldError, check_one_view
from node.testkit.network import UNACKED_S
from tests.conftest import HowMany
from tests.scenarios.subject import Entry, LedgerWorld
from tests.scenarios.witness import Witness
from tests.support.marks import long_after, slow_after_first

NAMES = "abcde"
PARTS = 8
HEALED_WITHIN_S = 30.0
HOUR_S = 3600.0
LOSSY_GRACE_S = 8.0
CALM_FRAMES_PER_S_MAX = 40  # per member
FAULTS = (
    "crash", "silent crash", "restart", "mass restart", "start", "leave", "pause",
    "cut", "one-way cut", "pair cut", "one-way pair cut", "flapping link", "flapping member",
    "lossy", "drift", "clock jump", "wall clock jump",
)  # fmt: skip


class Campaign(LedgerWorld):
    """One seeded run. `did` counts the injected faults by kind."""

    def __init__(self, seed: int) -> None:
        self.rng = random.Random(f"campaign {seed}")
        self.did: Counter[str] = Counter()
        self.sent = 0
        self.calm_since: float | None = None
        self.healed = False
        self.together = self.rng.random() < 0.5
        super().__init__(
            seed,
            nodes=" ".join(NAMES),
            seeds="a b c",
            one_host=self.together,
            into_cut=self.rng.choice(["held", "lost"]),
            start_spread_s=self.rng.choice([0.0, 0.3, 2.0]),
        )
        self.witness = Witness(self)

    def send_entry(self) -> None:
        """Send one entry from a random running node."""
        if self.calm_since is not None:
            return
        ready = [node for node in self.running if not node.paused and node.view is not None]
        if ready:
            node = self.rng.choice(ready)
            self.sent += 1
            node.call(self.refs[node.name].tell, Entry(self.sent))

    def faults(self) -> None:
        """Inject eight faults at random intervals while messages are sent."""
        self.every(0.2, self.send_entry)
        for _ in range(8):
            self.run_for(s=self.rng.choice([0.01, 0.3, 1.0, 4.0, 12.0]))
            self.fault(self.rng.choice(FAULTS), self.rng.choice(NAMES))

    def fault(self, kind: str, name: str) -> None:
        """Inject one fault into one node, if possible."""
        node = self[name]
        if kind == "start":
            gone = [other for other in self.nodes if not other.running and not other.is_due]
            if gone:
                self.did[kind] += 1
                self.start(self.rng.choice(gone))
            return
        if not node.running or node.paused or node.built is None:
            return
        if "cut" in kind or "flapping" in kind:
            self.link_fault(kind, name)
        elif "clock" in kind or kind == "drift":
            self.clock_fault(kind, name)
        elif not self.process_fault(kind, name):
            return
        self.did[kind] += 1

    def process_fault(self, kind: str, name: str) -> bool:
        """Inject a process fault. Return False if that is not possible now."""
        node, others_run = self[name], len(self.running) > 2
        match kind:
            case "crash" if others_run:
                self.crash(name)
            case "silent crash" if others_run and not self.together:
                self.crash(name, silent=True)
            case "restart":
                self.restart(name)
            case "mass restart":
                others = [other.name for other in self.running if other.name != name]
                names = [name, *self.rng.sample(others, len(others) // 2)]
                if not any(is_up(self[other].view) for other in others if other not in names):
                    self.witness.all_up_restart()
                self.restart(names)
            case "leave" if others_run:
                self.witness.leaves(name)
                node.call(lambda system=node.system: node.loop.create_task(system.leave()))
            case "pause":
                self.pause(name, s=self.rng.choice([0.3, 1.0, 5.0, 15.0]))
            case "lossy":
                loss = self.rng.choice([0.1, 0.25])
                # The younger host asks once a second, and up to a quarter of the frames are lost
                # each way.
                self.checker.grace_s = LOSSY_GRACE_S
                self.shape(name, loss=loss, duplicate=0.1, reorder=self.rng.random() < 0.5)
            case _:
                return False
        return True

    def clock_fault(self, kind: str, name: str) -> None:
        match kind:
            case "drift":
                self.drift_clock(name, rate=self.rng.choice([0.99, 1.01]))
            case "clock jump":
                self.jump_clock(name, s=HOUR_S)
            case _:
                self.jump_wall_clock(name, s=self.rng.choice([-HOUR_S, HOUR_S]))

    def link_fault(self, kind: str, name: str) -> None:
        """Temporarily cut the links between a node and one or all of the others."""
        others = [other.name for other in self.nodes if other.name != name]
        if "pair" in kind or "link" in kind:
            others = [self.rng.choice(others)]
        turned = self.rng.random() < 0.5

        def apply(act: Callable[..., None]) -> None:
            if "one-way" not in kind:
                act(name, from_=others)
            elif turned:
                act(others, to=name)
            else:
                act(name, to=others)

        times, off_s = 1, self.rng.choice([0.5, 3.0, 20.0])
        if "flapping" in kind:
            times, off_s = 5, self.rng.choice([0.3, 2.0, 5.0])

        def cut() -> None:
            if not self.healed:
                apply(self.cut)

        for turn in range(times):
            self.after(2 * turn * off_s, cut)
            self.after((2 * turn + 1) * off_s, apply, self.heal)

    def calm(self) -> None:
        """End all faults, restart stopped nodes and check the cluster."""
        self.run_for(s=self.rng.choice([0.5, 8.0, 25.0]))
        self.healed = True
        self.heal_all()
        self.shape(loss=0.0, duplicate=0.0, reorder=False)
        self.start_stopped()
        self.every(1.0, self.start_stopped)
        self.run_until(lambda: not any(node.paused for node in self.running))
        self.until_all_up(within_s=HEALED_WITHIN_S)
        self.until_hosted(within_s=30)
        self.run_for(s=UNACKED_S + 1)  # connections that lost data have closed by then
        self.calm_since = self.now
        frames = self.network.frames_sent
        self.run_for(s=1)
        assert self.network.frames_sent - frames < CALM_FRAMES_PER_S_MAX * len(self.running)
        check_one_view(self)
        assert len(self.hosts) == 1
        self.witness.check()
        self.check_messages()

    def start_stopped(self) -> None:
        """Start every stopped node, as a supervisor would."""
        for node in self.nodes:
            if not node.running and not node.is_due:
                self.start(node)

    def check_messages(self) -> None:
        """Check that delivery was at most once and that every ask now succeeds."""
        if not self.did["lossy"]:  # unlike TCP, a lossy path may duplicate frames
            often = {number: n for number, n in Counter(self.taken).items() if n > 1}
            assert not often, f"handled more than once: {often}"
        for node in self.running:
            assert not node.system.counters()["effects-failed"]
            ref = self.refs[node.name]
            answers = [self.run(ref.ask(Entry(-1)), node=node.name) for _ in range(3)]
            assert answers == list(range(answers[0], answers[0] + 3))


def is_up(view: MembershipView | None) -> bool:
    me = None if view is None else view.by_id.get(view.self_id)
    return me is not None and me.status is Status.UP


def run_seed(seed: int) -> Counter[str]:
    """Run one campaign and return its fault counts."""
    with Campaign(seed) as world:
        world.faults()
        world.calm()
        return world.did


@pytest.mark.slow
@pytest.mark.parametrize("part", long_after(1, range(PARTS)))
def test_campaign(part: int, how_many: HowMany) -> None:
    """The seeds are split into parts so that they can run in parallel."""
    did: Counter[str] = Counter()
    seeds = range(part, how_many(short=100, long=2_000), PARTS)
    for seed in seeds:
        try:
            did.update(run_seed(seed).keys())
        except (WorldError, AssertionError, TenureError) as error:
            pytest.fail(f"seed {seed}: {error}")
    # Check that the faults really occurred. Some are rarely possible, so a short run may miss a
    # few.
    absent = set(FAULTS) - set(did)
    assert len(absent) <= (0 if len(seeds) >= 100 else 4), absent


@pytest.mark.parametrize("seed", slow_after_first([204, 776, 1660, 1691]))
def test_regression_seeds(seed: int) -> None:
    """A paused leader that stayed unconfirmed after convergence; a restart of all up members; the
    first message on a path that had failed long before.
    """
    run_seed(seed)
