"""`--callers resume`: how soon calls and stored work resume, at level downing + lease.

Each fault has a cluster of its own. `m0` hosts the singletons and the coordinators. The client has
a separate host, so that a member can lose the database and still be called.
"""

from __future__ import annotations

import contextlib
import json
import math
import random
import sys
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from bench.failover import resume_app
from bench.failover.callers_app import COVERED, PLAIN, SINGLETON
from bench.failover.callers_cluster import stop
from bench.failover.hosts import Site
from bench.failover.hosts_cluster import START_TIMEOUT_S, HostedCluster
from bench.harness.child import Child, NotMeasuredError
from bench.harness.facts import boottime_s
from bench.harness.processes import NotSeenError
from bench.reporting.report import Metric, Row, Samples
from node.settings.model import Settings
from node.testkit.campaigns.failover import SETTLE_PROBES

HOSTS = 4  # the client has that of `m3`
ENTITIES = 60
RATE = 8.0  # calls per second
SPREAD_S = 2.5, 4.5  # before each cluster's fault, so that the takeovers do not coincide
WATCH_S = 20.0  # longer than a failover that waits for a lease
CALL_S, WORK_S, DATABASE_S = 1.0, 2.0, 15.0


@dataclass(frozen=True)
class Fault:
    """What happens to the member `victim`."""

    name: str
    text: str
    members: int = 3
    victim: str = "m0"
    is_in_deploy: bool = False
    is_of_database: bool = False

    def metrics(self) -> list[Metric]:
        call_s, work_s = (DATABASE_S, DATABASE_S) if self.is_of_database else (CALL_S, WORK_S)
        gaps = (f"{self.name}_{work}_gap_s" for work in resume_app.WORK)
        return [
            Metric(f"{self.name}_call_s", "s", self.text, call_s, by_worst=True),
            *(Metric(name, "s", target=work_s, by_worst=True) for name in gaps),
            Metric(f"{self.name}_failed_calls", target=0, by_worst=True),
        ]


# The faults that need the processor longest come first, while the other clusters are idle.
FAULTS = (
    Fault("deploy", "the coordinator is lost while another member restarts", is_in_deploy=True),
    Fault("database", "the coordinator loses only the database", is_of_database=True),
    Fault("coordinator", "the coordinator is lost, of three machines"),
    Fault("member", "another of three machines is lost", victim="m2"),
    Fault("two", "the coordinator is lost, of two machines", members=2),
)


class Trial:
    """One cluster and its fault. Call the methods in the order of their definition."""

    def __init__(
        self, site: Site, hosted: HostedCluster, url: str, fault: Fault, downing: str | None
    ) -> None:
        self._hosted = hosted
        self._fault = fault
        self._fault_at_s = math.inf
        flags = ["--store", url, *(["--downing", downing] if downing else [])]
        flags += ["--cluster-key", str(site.key), "--processes", "1"]
        self._commands = hosted.commands(resume_app.__name__, flags, has_seed=False)
        self._names = list(self._commands)[: fault.members]
        self._start("m0")
        settings = {
            "seeds": hosted.addresses[: fault.members],
            "cluster_name": hosted.directory.name,
            "cluster_key": str(site.key),
        }
        program = (sys.executable, "-m", resume_app.__name__, json.dumps(settings))
        self._client = Child((*hosted.prefix("m3"), *program), hosted.directory / "client.log")
        hosted.processes.append(self._client)

    def _start(self, name: str) -> None:
        self._hosted.spawn(name, self._commands[name])

    def grow(self) -> None:
        """Add the other members once the first one hosts everything."""
        self._client.reply(START_TIMEOUT_S)
        self._locate()
        for name in self._names[1:]:
            self._start(name)

    def _locate(self) -> list[list[str]]:
        """Return the hosts of each sharded type's entities, followed by that of its singleton."""
        numbers, ask = [*range(ENTITIES), SINGLETON], self._client.ask
        found = [ask("locate", kind=kind, numbers=numbers)["members"] for kind in (COVERED, PLAIN)]
        return [*found, ask("locate_workers", count=ENTITIES)["members"]]

    def wait_for_shards(self) -> None:
        """Wait until each member has begun to receive its share."""

        def is_spread() -> bool:
            time.sleep(0.5)
            return all(len(set(hosts)) == len(self._names) for hosts in self._locate())

        self._hosted.wait("all members host shards", is_spread, START_TIMEOUT_S)

    def begin(self) -> None:
        """Start the calls and the stored work, on actors of the victim."""
        victim, located = self._fault.victim, self._locate()
        covered, plain, workers = (
            [number for number in range(ENTITIES) if hosts[number].startswith(victim)]
            for hosts in located
        )
        if not (covered and plain and len(workers) >= len(resume_app.WORK)):
            raise NotMeasuredError(f"failed: {victim} hosts too few entities")
        partner = next(n for n, name in enumerate(located[-1]) if name.startswith("m1"))
        self._client.ask("start_work", numbers=workers[: len(resume_app.WORK)], partner=partner)
        self._client.ask("start", numbers=[SINGLETON, *covered[:3]], rate=RATE)
        if self._fault.is_of_database:
            self._client.ask("start", numbers=[SINGLETON, *plain[:3]], rate=RATE, kind=PLAIN)

    def strike(self) -> None:
        """Cause the fault."""
        self._fault_at_s = boottime_s()
        if self._fault.is_in_deploy:
            self._hosted.terminate("m2")
            self._start("m2")
        if self._fault.is_of_database:
            self._hosted.cut_off_store(self._fault.victim)
        else:
            self._hosted.lose(self._fault.victim)

    def values(self) -> list[float]:
        """Return a value for each of the fault's metrics."""
        seen, gaps = stop(self._client), self._client.ask("gaps")
        longest_s = seen.between(self._fault_at_s, math.inf)[-1]
        return [longest_s, *(gaps[work] for work in resume_app.WORK), seen.errors.total()]


def measure(
    site: Site,
    new_database: Callable[[str], str],
    rounds: int,
    jobs: int,
    downing: str | None = None,
) -> list[Row]:
    """Try each fault in each round, `jobs` at a time."""
    samples, queue = Samples(), FAULTS * rounds
    for first in range(0, len(queue), jobs):
        faults = queue[first : first + jobs]
        names = [metric.name for fault in faults for metric in fault.metrics()]
        samples.expect(*names)
        try:
            values = _side_by_side(site, new_database, faults, downing)
            for name, value in zip(names, values, strict=True):
                samples.add(name, value)
        except (NotMeasuredError, NotSeenError) as error:
            samples.fail(error)
    return samples.rows([metric for fault in FAULTS for metric in fault.metrics()])


def _side_by_side(
    site: Site, new_database: Callable[[str], str], faults: Sequence[Fault], downing: str | None
) -> list[float]:
    with contextlib.ExitStack() as stack:
        trials = []
        for fault in faults:
            hosted = stack.enter_context(site.cluster())
            trials.append(Trial(site, hosted, new_database(hosted.directory.name), fault, downing))
        for trial in trials:
            trial.grow()
        for trial in trials:
            trial.wait_for_shards()
        time.sleep(SETTLE_PROBES * Settings().gossip().probe_interval_s)
        for trial in trials:
            trial.begin()
            time.sleep(random.uniform(*SPREAD_S))
            trial.strike()
        time.sleep(WATCH_S)
        return [value for trial in trials for value in trial.values()]
