"""The faults of the partition benchmark. A member that exits is restarted and must rejoin."""

from __future__ import annotations

import random
import statistics
from collections.abc import Sequence
from itertools import pairwise

from bench.harness.cluster import Cluster, Life, Link, links_between
from bench.harness.facts import boottime_s
from bench.harness.rounds import Rounds
from bench.harness.steps import Instance
from bench.reporting.report import Samples

DOWNED, NO_MEMBER = 10, 12  # Exit codes.
FAULTS = ("lone-host", "one-way", "host-leader-link", "side", "pause", "crash")
EVERY_ROUND = ("survivor_sides", "acting_overlap_s", "overrun_s")
HEAL_SPREAD_S = 0.3
# Per preset: `down_after_s`, how long a single link stays down, and the timeout for an outcome.
# An isolated member is the last to detect the partition; with `wan` that takes over a minute.
TIMINGS = {"lan": (5.0, 20.0, 90.0), "wan": (10.0, 45.0, 240.0)}


class PartitionRounds(Rounds):
    """Appends each takeover time to `takeovers_s`.

    With `sweep`, a partition heals within `HEAL_SPREAD_S` of the median of those times, so that
    healing races with the downing decision. With `evicts`, the store can end a loser before that
    member has detected the fault.
    """

    def __init__(
        self,
        cluster: Cluster,
        rng: random.Random,
        samples: Samples,
        fault: str,
        preset: str,
        takeovers_s: list[float],
        sweep: bool,
        evicts: bool,
    ) -> None:
        self._down_after_s, self._link_down_s, timeout_s = TIMINGS[preset]
        super().__init__(cluster, rng, samples, timeout_s)
        self._fault = fault
        self._takeovers_s = takeovers_s
        self._sweep = sweep
        self._evicts = evicts
        self._count = 0

    def run(self) -> None:
        cluster, samples = self.cluster, self.samples
        self._count += 1
        old = self.prepare(1.0)
        before = cluster.running
        begun_s = boottime_s()
        sides = None
        match self._fault:
            case "host-leader-link":
                self._one_link(old)
            case "pause":
                self._pause(old)
            case "crash":
                samples.expect("new_instance_s")
                with self.crashed(old) as at_s:
                    self._takeover(old, at_s)
            case _:
                sides = self._partition(old)
        self.recover(1.0)
        samples.add("acting_overlap_s", cluster.steps.overlap_s(begun_s))
        samples.add("overrun_s", cluster.steps.overrun_s(begun_s))
        if self._fault != "crash" and (proven := cluster.proven_crashes(begun_s)):
            samples.fail(f"a crash was proven between hosts: {proven[0].detail}")
        exited = [life for life in before if not life.running]
        # The cluster has converged again, so any survivors form one side.
        samples.add("survivor_sides", float(len(exited) < len(before) if sides is None else sides))
        samples.outcomes[f"{len(exited)} exited"] += 1
        for life in exited:
            code = life.process.returncode
            if not life.member.was_stopped and code not in (DOWNED, NO_MEMBER):
                samples.fail(f"{life.member.name} exited with {code}")
            samples.outcomes[f"exit code {code}"] += 1

    def _partition(self, old: Instance) -> int | None:
        """Isolate the host's side. Return the number of surviving sides, if known before healing.

        `one-way` drops the host's outgoing traffic in odd rounds and its incoming traffic in even.
        """
        cluster = self.cluster
        losers = [cluster.life_of(old).host]
        if self._fault == "side":
            rest = [host for host in cluster.hosts if host not in losers]
            losers += self.rng.sample(rest, (len(cluster.hosts) - 1) // 2 - 1)
        others = [host for host in cluster.hosts if host not in losers]
        losing = [life for life in cluster.running if life.host in losers]
        winning = [life for life in cluster.running if life.host in others]
        links = links_between(losers, others)
        if self._fault == "one-way":
            links = links[::2] if self._count % 2 else links[1::2]
        if self._sweep:
            self._heal_at_decision(links)
            return None
        self.samples.expect("new_instance_s", "loser_exit_s")
        if not self._evicts:
            self.samples.expect("loser_exit_from_detection_s")
        at_s = cluster.cut(links)
        self._takeover(old, at_s)
        self._wait_for_exits(losing, at_s)
        sides = sum(any(life.running for life in side) for side in (losing, winning))
        cluster.heal(links)
        return None if self._fault == "one-way" else sides

    def _heal_at_decision(self, links: Sequence[Link]) -> None:
        decision_s = self.cluster.cut(links) + statistics.median(self._takeovers_s)
        self.cluster.wait_until(decision_s + self.rng.uniform(-HEAL_SPREAD_S, HEAL_SPREAD_S))
        self.cluster.heal(links)
        # By then any decision about the partition has been carried out.
        self.cluster.wait_until(decision_s + self._down_after_s)

    def _one_link(self, old: Instance) -> None:
        """Disconnect the host from the leader only. Relays should keep the singleton running."""
        cluster = self.cluster
        host, leader = cluster.life_of(old).host, cluster.leader()
        if leader == host:
            leader = min(one for one in cluster.hosts if one != host)
        self.samples.expect("link_silence_s")
        links = links_between([host], [leader])
        at_s = cluster.cut(links)
        cluster.wait_until(at_s + self._link_down_s)
        exited = [life.member.name for life in cluster.lives if (life.ended_at_s or 0.0) >= at_s]
        if exited:
            self.samples.fail(f"{', '.join(exited)} exited while one link was down")
        steps = [at_s, *old.steps_from(at_s), boottime_s()]
        self.samples.add("link_silence_s", max(b - a for a, b in pairwise(steps)))
        cluster.heal(links)

    def _pause(self, old: Instance) -> None:
        """Pause the host for three times `down_after_s`."""
        cluster = self.cluster
        life = cluster.life_of(old)
        self.samples.expect("new_instance_s", "steps_after_pause", "exit_after_pause_s")

        def during(at_s: float) -> None:
            self._takeover(old, at_s)
            cluster.wait_until(at_s + 3 * self._down_after_s)

        _, resumed_s = self.pause(old, during)
        exit_s = cluster.wait(f"{life.member.name} exits", lambda: life.ended_at_s, self.timeout_s)
        self.samples.add("steps_after_pause", float(len(old.steps_from(resumed_s))))
        self.samples.add("exit_after_pause_s", exit_s - resumed_s)

    def _takeover(self, old: Instance, at_s: float) -> None:
        self._takeovers_s.append(self.wait_for_successor(old, at_s) - at_s)
        self.samples.add("new_instance_s", self._takeovers_s[-1])

    def _wait_for_exits(self, lives: Sequence[Life], at_s: float) -> None:
        what = f"{', '.join(life.member.name for life in lives)} exit"
        self.cluster.wait(what, lambda: not any(life.running for life in lives), self.timeout_s)
        exits = {life: life.ended_at_s for life in lives if life.ended_at_s is not None}
        self.samples.add("loser_exit_s", max(exits.values()) - at_s)
        from_detection = [
            exit_s - seen[-1].at_s
            for life, exit_s in exits.items()
            if (seen := life.lines("unreachable", at_s))
        ]
        if from_detection and not self._evicts:
            self.samples.add("loser_exit_from_detection_s", max(from_detection))
