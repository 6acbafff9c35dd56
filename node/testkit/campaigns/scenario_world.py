"""What a fault scenario can see and do. The checks on the outcome are in the subclasses."""

import contextlib
import inspect
import random
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from typing import Any

from node.actors.ref import ActorRef
from node.errors import MemberEndedError
from node.system.actor_system import ActorSystem
from node.testkit.campaigns.liveness import Liveness
from node.testkit.campaigns.outcome import Run
from node.testkit.campaigns.store_faults import StoreFaults
from node.testkit.campaigns.workloads import SUBJECT
from node.testkit.checkers import StepLog
from node.testkit.world import World


class ScenarioWorld(World, ABC):
    """A world with the operations that scenarios are written in. A subclass draws its layout."""

    dice: random.Random
    told: Run
    log: StepLog
    liveness: Liveness
    store_faults: StoreFaults | None
    store_delay_s: float
    core: list[str]
    spare: list[str]
    extra_seeds: tuple[str, ...]
    survivors: dict[str, int]
    healed: bool
    takes_toil: bool

    @abstractmethod
    def start_subject(self, system: ActorSystem) -> ActorRef[Any]:
        """Start the singleton on a node."""

    def start_hosting(self, system: ActorSystem) -> None:
        """Make a node host the actors that this run checks."""
        self.start_subject(system)

    @abstractmethod
    def acting(self) -> list[str]:
        """Return the nodes on which those actors run."""

    @abstractmethod
    def expect_survivors(self, side: Sequence[str]) -> None:
        """Expect no member to be downed on the side that survives this partition."""

    def _report_violation(self, violation: str) -> None:
        """Let the run continue, so that it also shows the consequences."""
        self.told.violations.append(f"{violation} (at {self.now:.3f} s)")

    def lose_frames(self, share: float) -> None:
        """Make every link lossy. No member counts as connected after that."""
        self.shape(loss=share)
        if share:
            self.liveness.give_up()

    @property
    def host(self) -> str:
        """The node that runs the instance."""
        running = self.log.running(SUBJECT)
        return running[0].node if running else self.core[0]

    @property
    def leader(self) -> str:
        """The running node with the lowest address."""
        return min(node.name for node in self.running)

    def others(self, *names: str) -> list[str]:
        """Return the running core nodes except `names`."""
        return [name for name in self.core if name not in names and self[name].running]

    def sample(self, least: int, most: int, among: Sequence[str]) -> list[str]:
        """Draw `least` to `most` of the names."""
        most = min(most, len(among))
        return self.dice.sample(list(among), self.dice.randint(min(least, most), most))

    def wait(self, least_s: float = 8.0, most_s: float = 45.0) -> None:
        """Advance time by a random duration."""
        self.run_for(s=self.dice.uniform(least_s, most_s))

    def split(self, side: Sequence[str]) -> None:
        """Cut `side` off from all other nodes."""
        rest = [name for name in (*self.core, *self.spare) if name not in side]
        if self.host in side and 2 * len(side) < len(self.core):
            self.told.covered.add("minority host")
        self.cut(list(side), from_=rest)

    def try_call(self, name: str, work: Callable[[ActorSystem], object]) -> None:
        """Call `work` on a node if it is able to run. A coroutine result becomes a task."""
        node = self[name]
        if node.running and not node.paused and node.built is not None and node.opened:
            result = node.call(work, node.system)
            if inspect.iscoroutine(result):
                node.call(node.loop.create_task, result)

    def begin_leave(self, name: str) -> None:
        """Start a graceful leave without waiting for it."""
        self.told.covered.add("leave")
        self.liveness.touched([name])
        self.try_call(name, ActorSystem.leave)

    def request_down(self, name: str, by: str) -> None:
        """Ask `by` to down `name`. The request may fail."""
        self.told.covered.add("order")
        self.liveness.touched([name])
        address = self[name].address

        async def down(system: ActorSystem) -> None:
            with contextlib.suppress(TimeoutError, LookupError, MemberEndedError):
                await system.cluster.down(address, timeout_s=40.0)

        self.try_call(by, down)

    def try_pause(self, name: str, s: float) -> None:
        """Pause a node if it is running."""
        if self[name].running and not self[name].paused:
            self.told.covered.add("pause")
            self.pause(name, s=s)

    def try_block(self, name: str, s: float) -> None:
        """Block a node's event loop if that is running."""
        if self[name].running and self[name].opened and not self[name].paused:
            self.told.covered.add("block")
            self.block(name, s=s)

    def try_crash(self, name: str) -> None:
        """Crash a node if it is running, usually silently."""
        if self[name].running:
            self.crash(name, silent=self.dice.random() < 0.7)

    def try_start(self, *names: str) -> None:
        """Start those nodes that are neither running nor about to start."""
        for name in names:
            if not self[name].running and not self[name].is_due:
                self.start(name)

    def draw_pause_s(self) -> float:
        """Draw the length of a pause."""
        return self.dice.choice([0.1, 0.6, 2.0, 4.0, 8.0, 20.0, 60.0])
