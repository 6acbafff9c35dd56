"""Inject faults into a `Cluster` round by round, for the failover benchmark."""

from __future__ import annotations

import random
import signal
import sys
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

from bench.harness.cluster import Cluster
from bench.harness.facts import boottime_s
from bench.harness.processes import NotSeenError
from bench.harness.steps import Instance
from bench.reporting.report import Samples


class Rounds(ABC):
    """Rounds of one fault on one cluster. `timeout_s` bounds each wait for an outcome."""

    def __init__(
        self, cluster: Cluster, rng: random.Random, samples: Samples, timeout_s: float
    ) -> None:
        self.cluster = cluster
        self.rng = rng
        self.samples = samples
        self.timeout_s = timeout_s

    @abstractmethod
    def run(self) -> None:
        """Run one round. After a `NotSeenError` the cluster is unusable."""

    def prepare(self, jitter_s: float) -> Instance:
        """Wait for a healthy cluster and return its active instance.

        A random delay keeps the fault out of phase with probes and lease renewals.
        """
        instance = self.cluster.settle()
        self.cluster.wait_until(boottime_s() + 1.0 + self.rng.random() * jitter_s)
        return self.cluster.acting() or instance

    def recover(self, observe_s: float) -> None:
        """Wait for a healthy cluster again, then keep observing it."""
        self.cluster.settle(self.timeout_s)
        self.cluster.wait_until(boottime_s() + observe_s)

    def wait_for_successor(self, old: Instance, since_s: float) -> float:
        """Return the time of another instance's first step."""
        steps = self.cluster.steps
        first_s: float = self.cluster.wait(
            "another instance runs", lambda: steps.first_of_another(old, since_s), self.timeout_s
        )
        return first_s

    @contextmanager
    def crashed(self, old: Instance) -> Iterator[float]:
        """Kill the instance's host, yield the time, and restart the host after the block.

        An immediate restart would reveal the crash by joining from the same address.
        """
        cluster = self.cluster
        life = cluster.life_of(old)
        cluster.restarts = False
        old.ended_at_s = cluster.signal(life, signal.SIGKILL)
        yield old.ended_at_s
        cluster.wait("the killed process exits", lambda: not life.running, self.timeout_s)
        cluster.restarts = True
        cluster.start_one(life.host)

    def pause(self, old: Instance, during: Callable[[float], object]) -> tuple[float, float]:
        """Stop the instance's host while `during(stop time)` runs. Return stop and resume time."""
        life = self.cluster.life_of(old)
        stopped_s = self.cluster.signal(life, signal.SIGSTOP)
        try:
            during(stopped_s)
        finally:
            resumed_s = self.cluster.signal(life, signal.SIGCONT)
        return stopped_s, resumed_s


def run_rounds(
    count: int,
    clusters_max: int,
    open_rounds: Callable[[], AbstractContextManager[Rounds]],
    advance: Callable[[int], object],
) -> None:
    """Run `count` rounds, calling `advance` with the number of each finished one.

    A timeout is recorded in the samples and the cluster is replaced, up to `clusters_max` in all.
    """
    done = 0
    for _ in range(clusters_max):
        if done == count:
            return
        with open_rounds() as rounds:
            try:
                rounds.cluster.start()
                while done < count:
                    done += 1
                    try:
                        rounds.run()
                    finally:
                        advance(done)
            except NotSeenError as error:
                print(error, file=sys.stderr)
                rounds.samples.fail(error)
