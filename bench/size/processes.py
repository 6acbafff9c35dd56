"""Clusters of real processes with sharding: their idle cost, and kills under load."""

from __future__ import annotations

import json
import time
from pathlib import Path

from bench.harness.facts import boottime_s, cpu_s
from bench.harness.fleet import SHARDS, Fleet, Node
from bench.harness.processes import Line, Tail
from bench.reporting.report import Samples

TYPE = "walker"
ENTITIES = 16 * SHARDS  # enough to reach every shard
WAIT_S = 90.0


class Cluster(Fleet):
    """One member that asks, and hosts that are added by `grow`. All share one history file.

    The kernel's proof of a crash is ignored, as if each member had its own machine. With that proof
    a killed member would never be unreachable, which is the expensive state.
    """

    def __init__(self, directory: Path, level: str, preset: str) -> None:
        history = directory / "history"
        flags = ["--protection", level, "--crash-evidence", "never", "--history", str(history)]
        flags += ["--preset", preset]
        self._tail = Tail(history)
        self._lines: list[Line] = []
        super().__init__(directory, TYPE, flags=flags)

    def poll(self) -> None:
        self._lines += [Line(**json.loads(line)) for line in self._tail.read()]

    def grow(self, members: int) -> None:
        """Add hosts until there are `members`, and wait until the shards have settled."""
        for _ in range(members - 1 - len(self.hosts)):
            self.start_host()
        self.all_up()
        self._ask_all()
        self.settle()

    def replace_killed(self, members: int, samples: Samples) -> None:
        """Like `grow`, and count the members that the join and the moves of shards suspend."""
        begun_at = boottime_s()
        self.grow(members)
        self.poll()
        suspended = {line.node for line in self._since(begun_at, "authority_lost")}
        samples.add("suspended_by_join", len(suspended))

    def idle_percent(self, for_s: float) -> float:
        """Return the mean share of a core that a member uses."""
        pids = [one.process.pid for one in self.processes]
        begun_at, before_s = boottime_s(), sum(map(cpu_s, pids))
        time.sleep(for_s)
        return 100 * (sum(map(cpu_s, pids)) - before_s) / (boottime_s() - begun_at) / len(pids)

    def kill_under_load(self, victim: Node, per_s: float, calm_s: float, samples: Samples) -> None:
        """Ask for `calm_s` before a kill, and until `calm_s` after all members have removed it."""
        begun_at = self.first.ask("load", ids=ENTITIES, per_s=per_s)["at_s"]
        self.wait_until(begun_at + calm_s)
        killed_at = self.kill(victim)
        survivors = {one.address for one in (self.first, *self.hosts)}

        def have_removed() -> bool:
            removals = self._since(killed_at, "member_removed")
            done = {line.node for line in removals if line.detail.split()[0] == victim.address}
            return all(one.address in done or not one.running for one in (self.first, *self.hosts))

        self.wait("all members remove the killed one", have_removed, WAIT_S)
        samples.add("removed_s", boottime_s() - killed_at)
        self.wait_until(boottime_s() + calm_s)
        load = self.first.ask("end_load")
        self.poll()
        suspended = {line.node for line in self._since(begun_at, "authority_lost")}
        downed = {line.detail.split()[0] for line in self._since(begun_at, "downed")}
        downed |= {one.address for one in self.hosts if not one.running}
        samples.add("healthy_suspended", len(suspended & survivors))
        samples.add("healthy_downed", len(downed & survivors))
        samples.add("asks_per_s", load["per_s"])
        samples.add("failed_asks", load["asked"] - load["answered"])
        self.hosts = [one for one in self.hosts if one.running]

    def _since(self, at_s: float, event: str) -> list[Line]:
        return [line for line in self._lines if line.at_s >= at_s and line.event == event]

    def _ask_all(self) -> None:
        ids = [f"w{number}" for number in range(ENTITIES)]
        for first in range(0, ENTITIES, SHARDS):  # a region buffers a limited number of messages
            self.first.ask("ask_each", ids=ids[first : first + SHARDS], first=first)
            self.first.ask("answers", WAIT_S)
