"""The safety property of downing: a member that is marked down has no contact from then on.

The machines run on `tests.downing.net` with clock drift of up to 1 %, partitions, pauses, crashes,
leaves, orders and arbitrary reachability records.
"""

from __future__ import annotations

import contextlib
import random
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager

import pytest

import downing.hubs
from bench.harness.network import ViolationError
from downing.contact import Contact
from downing.hubs import Hubs
from downing.messages import ContactAck
from downing.peers import Peers
from downing.state import DowningState
from gossip.membership import NodeId
from node.testkit.campaigns.sabotage import sabotage
from tests.conftest import HowMany
from tests.downing.net import Net
from tests.support.marks import slow

KINDS = (
    "split", "split", "split", "mute", "heal", "pause", "nap", "order", "leave", "leader cut",
    "crash", "lie", "truth",
)  # fmt: skip
Step = tuple[float, str, str, str]


class Schedule:
    """The seeded faults of one small cluster. `str` gives enough to reproduce the run."""

    def __init__(self, seed: int) -> None:
        dice = self.dice = random.Random(f"schedule {seed}")
        self.seed = seed
        self.names = "abcde"[: dice.choice([3, 3, 4, 5])]
        self.strategy = dice.choice([
            *["keep-majority"] * 3,
            f"static-quorum:quorum_size={len(self.names) // 2 + 1}",
            "keep-oldest",
            "keep-oldest:down_if_alone=false",
            f"keep-referee:referee={self.names[0]}:25520",
        ])  # fmt: skip
        self.rates = [dice.choice([0.99, 1.0, 1.01]) for _ in self.names]
        self.delay_s = dice.choice([(0.001, 0.02), (0.04, 0.12)])
        self.steps: list[Step] = []
        at_s = 0.3 + 2.0 * dice.random()
        for _ in range(dice.randint(1, 4)):
            getattr(self, "_" + dice.choice(KINDS).replace(" ", "_"))(at_s)
            at_s += dice.choice([0.02, 0.2, 1.0, 1.4, 2.0])
        self.until_s = at_s + 3.5

    def play(self) -> Net:
        """Run the schedule. Raises ViolationError."""
        net = Net(
            self.names,
            self.steps,
            seed=self.seed,
            strategy=self.strategy,
            rates=self.rates,
            delay_s=self.delay_s,
        )
        try:
            net.run_for(self.until_s)
        except AssertionError as error:
            error.add_note(str(self))
            raise
        return net

    def __str__(self) -> str:
        return f"seed {self.seed}: {self.names} {self.strategy} {self.rates} {self.steps}"

    def _sides(self) -> tuple[str, str]:
        side = self.dice.sample(self.names, self.dice.randint(1, len(self.names) - 1))
        return "".join(sorted(side)), "".join(n for n in self.names if n not in side)

    def _lost(self, at_s: float, observers: str, subjects: str, within_s: float) -> None:
        for one in observers:
            for other in subjects:
                self.steps.append((at_s + self.dice.uniform(0.05, within_s), "lose", one, other))

    def _cut(self, at_s: float, side: str, rest: str, within_s: float) -> None:
        self.steps.append((at_s, "cut", side, rest))
        self._lost(at_s, side, rest, within_s)
        self._lost(at_s, rest, side, within_s)

    def _split(self, at_s: float) -> None:
        self._cut(at_s, *self._sides(), self.dice.choice([0.1, 0.5, 2.0]))

    def _mute(self, at_s: float) -> None:
        side, rest = self._sides()
        self.steps.append((at_s, "mute", side, rest))
        self._lost(at_s, rest, side, self.dice.choice([0.1, 0.5, 2.0]))

    def _heal(self, at_s: float) -> None:
        self.steps.append((at_s, "heal", "", ""))
        for name in self.names:
            self.steps.append((at_s + 0.3 * self.dice.random(), "find", name, self.names))

    def _pause(self, at_s: float) -> None:
        who = self._sides()[0] if self.dice.random() < 0.3 else self.dice.choice(self.names)
        self.steps.append((at_s, "pause", who, str(self.dice.choice([2, 6, 15, 30]))))

    def _nap(self, at_s: float) -> None:
        """Order a member down that pauses while grants are on their way to it."""
        name = self.dice.choice(self.names)
        by = self.dice.choice([other for other in self.names if other != name])
        self.steps.append((at_s, "pause", name, "9"))
        self.steps.append((at_s + 0.1 * self.dice.random(), "down", by, name))

    def _order(self, at_s: float) -> None:
        name, by = self.dice.sample(self.names, 2)
        self.steps.append((at_s, "down", by, name))

    def _leave(self, at_s: float) -> None:
        self.steps.append((at_s, "leave", self.dice.choice(self.names), ""))

    def _leader_cut(self, at_s: float) -> None:
        """Partition the cluster during a leader action."""
        self.steps.append((at_s, "leave", self.dice.choice(self.names[1:]), ""))
        cut_at_s = at_s + self.dice.uniform(0.1, 0.4)
        self._cut(cut_at_s, self.names[0], self.names[1:], 0.5)

    def _crash(self, at_s: float) -> None:
        self.steps.append((at_s, "crash", self.dice.choice(self.names), ""))

    def _lie(self, at_s: float) -> None:
        self.steps.append((at_s, "lose", *self._sides()))

    def _truth(self, at_s: float) -> None:
        self.steps.append((at_s, "find", self.names, self.names))


@pytest.mark.slow
def test_member_marked_down_has_no_contact(how_many: HowMany) -> None:
    """I-88, I-89: A good share of the runs must mark a member down, or nothing was tested."""
    count = how_many(short=200, long=10_000)
    marked = sum(bool(Schedule(seed).play().marks) for seed in range(count))
    assert marked > count / 4


@contextlib.contextmanager
def patched(owner: type, name: str, make: Callable[..., object]) -> Iterator[None]:
    """Replace a method with a wrapper of it."""
    before = vars(owner)[name]
    setattr(owner, name, make(before))
    try:
        yield
    finally:
        setattr(owner, name, before)


def from_the_ack() -> AbstractContextManager[None]:
    """Fault: a grant counts from the arrival of the reply."""

    def make(answered: Callable[..., bool]) -> Callable[..., bool]:
        def late(self: Contact, sender: NodeId, ack: ContactAck, now: float, via) -> bool:
            if ack.seq in self._sent_at:
                self._sent_at[ack.seq] = now
            return answered(self, sender, ack, now, via)

        return late

    return patched(Contact, "answered", make)


def grants_after_a_promise() -> AbstractContextManager[None]:
    """Fault: a member keeps granting after its promise."""

    def make(grant_for: Callable[..., object]) -> Callable[..., object]:
        def forgetful(self: Peers, *args: object) -> object:
            made, self._state.promises.made = self._state.promises.made, {}
            grant = grant_for(self, *args)
            self._state.promises.made = made
            return grant

        return forgetful

    return patched(Peers, "grant_for", make)


FAULTS: dict[str, Callable[[], AbstractContextManager[None]]] = {
    "no contact": lambda: sabotage("no-contact"),
    "no quiet": lambda: sabotage("no-quiet"),
    "no joint": lambda: sabotage("no-joint"),
    "from the ack": from_the_ack,
    "grants after a promise": grants_after_a_promise,
}
RARE = ("no joint", "from the ack")  # about one schedule in a hundred shows them


@pytest.mark.parametrize("fault", [slow(name) if name in RARE else name for name in FAULTS])
def test_injected_fault_is_detected(fault: str) -> None:
    with FAULTS[fault](), pytest.raises(ViolationError):
        all(Schedule(seed).play() for seed in range(1000))


def ageless_grants() -> AbstractContextManager[None]:
    """Fault: the hub `a` reports every grant that it holds as new."""

    def make(serve: Callable[..., None]) -> Callable[..., None]:
        def as_new(self: Hubs, sender: NodeId, shared: object, now: float) -> None:
            if shared.hub.host == "a":
                self._held = {node: (now, to) for node, (_, to) in self._held.items()}
            serve(self, sender, shared, now)

        return as_new

    return patched(Hubs, "serve", make)


def shares_after_a_promise() -> AbstractContextManager[None]:
    """Fault: a member keeps granting through the hubs after its promise."""

    def make(share: Callable[..., object]) -> Callable[..., object]:
        return lambda self, hubs, seq, promised, now: share(self, hubs, seq, (), now)

    return patched(Hubs, "share", make)


@pytest.mark.slow
def test_member_marked_down_has_no_contact_through_hubs(
    how_many: HowMany, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(downing.hubs, "DIRECT_MEMBERS_MAX", 2)
    count = how_many(short=40, long=10_000)
    marked = sum(bool(Schedule(seed).play().marks) for seed in range(count))
    assert marked > count / 4


@pytest.mark.slow
def test_sharing_after_a_promise_is_detected() -> None:
    """The member to be downed is no hub, and never exits."""
    schedule = [(2.0, "down", "a", "k")]
    deaf = patched(DowningState, "exit", lambda _: lambda *_: None)
    with deaf:
        net = Net("abcdefghijk", schedule)
        net.run_for(4.0)
        assert net.marks
        with shares_after_a_promise(), pytest.raises(ViolationError):
            Net("abcdefghijk", schedule).run_for(4.0)


@pytest.mark.slow
def test_hub_that_hides_the_age_of_grants_is_detected(monkeypatch: pytest.MonkeyPatch) -> None:
    """Only the majority notices the partition, which leaves a hub with the minority."""
    monkeypatch.setattr(downing.hubs, "DIRECT_MEMBERS_MAX", 2)
    schedule = [(1.0, "cut", "ae", "bcd"), (1.1, "lose", "bcd", "ae")]
    net = Net("abcde", schedule)
    net.run_for(4.0)
    assert net.marks
    with ageless_grants(), pytest.raises(ViolationError):
        Net("abcde", schedule).run_for(4.0)
