"""Drive state machines in virtual time, on links whose faults a seed determines.

This is the driver of every test and benchmark that runs bare state machines; `node.testkit` runs
whole members. A suite subclasses `Process` to perform its machine's effects, and `Network` to check
its invariant after every step.
"""

from __future__ import annotations

import itertools
import math
import random
from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass
from heapq import heappop, heappush
from typing import Protocol

LATE_S = (0.1, 1.5)
LINKS_MAX = 200_000  # idle links are forgotten beyond this


class Machine(Protocol):
    """The shape that ARCHITECTURE.md gives to every state machine."""

    @property
    def deadline(self) -> float: ...

    def handle(self, event: object, now: float) -> list[object]: ...

    def tick(self, now: float) -> list[object]: ...


class ViolationError(AssertionError):
    """A suite's invariant is broken. Tests of injected faults accept no other failure."""


@dataclass(slots=True, kw_only=True)
class Faults:
    """What `Network.send` does to a message. It may be changed during a run."""

    delay_s: tuple[float, float] = (0.0, 0.0)
    loss: float = 0.0
    duplication: float = 0.0
    lateness: float = 0.0  # the probability of a delay from `LATE_S`
    is_ordered: bool = True  # a message never overtakes another on its link


class Network:
    """The true time, the scheduled calls, and the links between named processes."""

    steps_max: float = 100_000  # in one call of `run_until_time`

    def __init__(self, rng: random.Random, faults: Faults | None = None) -> None:
        self.now = 0.0
        self.rng = rng
        self.faults = faults or Faults()
        self.cuts: set[tuple[Hashable, Hashable]] = set()  # a pair cuts one direction
        self._calls: list[tuple[float, int, Callable[..., object], tuple[object, ...]]] = []
        self._order = itertools.count()
        self._arrivals: dict[tuple[Hashable, Hashable], float] = {}  # the latest on each link

    def check(self) -> None:
        """Raise `ViolationError` if the suite's invariant does not hold. Runs after every step."""

    def at(self, at_s: float, call: Callable[..., object], *args: object) -> None:
        """Schedule a call. Calls for one instant run in the order in which they were scheduled."""
        heappush(self._calls, (at_s, next(self._order), call, args))

    def after(self, delay_s: float, call: Callable[..., object], *args: object) -> None:
        self.at(self.now + delay_s, call, *args)

    def run_for(self, for_s: float) -> None:
        self.run_until_time(self.now + for_s)

    def run_until_time(self, end_s: float) -> None:
        calls, steps = self._calls, 0
        while calls and calls[0][0] <= end_s:
            self.now, _, call, args = heappop(calls)
            call(*args)
            self.check()
            steps += 1
            assert steps < self.steps_max, f"the machines are still busy after {steps} steps"
        self.now = end_s
        self.check()

    def run_until(self, fact: Callable[[], bool], *, within_s: float, step_s: float = 0.01) -> bool:
        """Advance time until a condition holds. Return False on timeout."""
        end_s = self.now + within_s
        while not fact():
            if self.now >= end_s:
                return False
            self.run_until_time(min(self.now + step_s, end_s))
        return True

    def mute(self, senders: Iterable[str], receivers: Iterable[str]) -> None:
        """Cut the links from one group to another."""
        self.cuts |= {(a, b) for a, b in itertools.product(senders, receivers) if a != b}

    def cut(self, one: str, other: str) -> None:
        """Cut the links between two groups, such as "a b" and "c", in both directions."""
        self.mute(one.split(), other.split())
        self.mute(other.split(), one.split())

    def heal(self) -> None:
        self.cuts.clear()

    def delay_s(self) -> float:
        """Draw the delay of one message."""
        return self.rng.uniform(*self.faults.delay_s)

    def send(
        self, sender: Hashable, to: Hashable, call: Callable[..., object], *args: object
    ) -> None:
        """Make the call when a message would arrive: never, once or twice."""
        faults, draw = self.faults, self.rng.random
        if (sender, to) in self.cuts or draw() < faults.loss:
            return
        for _ in range(2 if faults.duplication and draw() < faults.duplication else 1):
            is_late = faults.lateness and draw() < faults.lateness
            delay_s = self.rng.uniform(*LATE_S) if is_late else self.delay_s()
            self.at(self.arrival_s(sender, to, delay_s), call, *args)

    def arrival_s(self, sender: Hashable, to: Hashable, delay_s: float) -> float:
        """Return when a message with this delay arrives, and keep later ones behind it."""
        at_s = self.now + delay_s
        if self.faults.is_ordered:
            if len(self._arrivals) > LINKS_MAX:
                self._arrivals = {link: s for link, s in self._arrivals.items() if s > self.now}
            at_s = self._arrivals[sender, to] = max(at_s, self._arrivals.get((sender, to), 0.0))
        return at_s


class Process[M: Machine]:
    """One machine with its timer, and a clock that reads `offset_s + rate * now`."""

    def __init__(self, net: Network, machine: M, offset_s: float = 0.0, rate: float = 1.0) -> None:
        self.net = net
        self.machine = machine
        self.offset_s = offset_s
        self.rate = rate
        self.is_running = True
        self.is_paused = False
        self.paused_at = self.paused_until = 0.0
        self.inbox: list[object] = []  # what arrived during a pause
        self.deadline = math.inf  # the machine's, as of the end of its last step
        self._timer_s = math.inf  # the one scheduled `_fire` that counts; never after the deadline

    @property
    def clock(self) -> float:
        return self.offset_s + self.net.now * self.rate

    def perform(self, effects: list[object]) -> None:
        """Perform the effects of one step."""
        raise NotImplementedError

    def take(self, event: object) -> None:
        """Deliver an event now, or when the pause ends."""
        if self.is_paused:
            self.inbox.append(event)
        else:
            self.handle(event)

    def handle(self, event: object) -> None:
        """Deliver an event now, unless the process has ended."""
        if self.is_running:
            self.perform(self.machine.handle(event, self.clock))
            self.arm()

    def tick(self) -> None:
        now = max(self.clock, self.deadline)  # the clock may be a rounding error short
        effects = self.machine.tick(now)
        assert self.machine.deadline > now, f"{self.machine} would spin at {self.net.now:.3f} s"
        self.perform(effects)
        self.arm()

    def arm(self) -> None:
        """Set the timer. Call this also after changing the clock."""
        self.deadline = self.machine.deadline
        # An overdue timer fires now, after the events that are already due.
        due_s = max((self.deadline - self.offset_s) / self.rate, self.net.now)
        if due_s < self._timer_s and self.is_running:
            self._timer_s = due_s
            self.net.at(due_s, self._fire, due_s)

    def _fire(self, at_s: float) -> None:
        if at_s != self._timer_s:
            return
        self._timer_s = math.inf
        if self.is_running and not self.is_paused:
            if (self.deadline - self.offset_s) / self.rate <= at_s:
                self.tick()
            else:
                self.arm()

    def pause(self, for_s: float = math.inf) -> None:
        """Queue the input and hold the timer. The end of this pause replaces an earlier one's."""
        self.is_paused = True
        self.paused_at, self.paused_until = self.net.now, self.net.now + for_s
        if for_s < math.inf:
            self.net.after(for_s, self._wake)

    def _wake(self) -> None:
        if self.net.now >= self.paused_until:
            self.resume()

    def resume(self) -> None:
        """End a pause. The queued input comes before the timer."""
        if self.is_paused and self.is_running:
            self.is_paused = False
            inbox, self.inbox = self.inbox, []
            self.resumed(inbox)
            self.arm()

    def resumed(self, inbox: list[object]) -> None:
        """Deliver the input that arrived during a pause."""
        for event in inbox:
            self.handle(event)
