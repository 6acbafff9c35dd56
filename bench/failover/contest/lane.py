"""The process that takes one contestant through one round: `python -m MODULE PLAN DIRECTORY`.

It has its own network, process and mount namespaces, so all that it starts ends with it. It appends
one JSON line to `RESULTS` for each step of its plan, and exits at the first step that fails.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass
from pathlib import Path

from bench.failover.contest import usage
from bench.failover.contest.caller import Caller
from bench.failover.contest.contestants.base import START_TIMEOUT_S, Contestant
from bench.failover.contest.deployment import CLIENT_HOST, HOST_COUNT, INIT, Deployment
from bench.failover.contest.roster import CONTESTANTS
from bench.failover.contest.trial import Trial, settle
from bench.harness.facts import boottime_s
from bench.harness.namespaces import Hosts

IDLE = "idle"
RESULTS, STARTED, GO = "results", "started", "go"  # These are files in a lane's directory.
SIDECAR_MEMORY = {
    "sidecar_rss_mb": usage.RSS,
    "sidecar_pss_mb": usage.PSS,
    "sidecar_mb": usage.WITHOUT_FILES,
}
CONFINED = (
    *("setpriv", "--pdeathsig", "KILL"),
    *("unshare", "--net", "--ipc", "--pid", "--mount-proc", "--kill-child"),
    # The names of the hosts are private, so that they neither collide nor outlast a killed run.
    *("sh", "-c", 'mkdir -p /run/netns && mount -t tmpfs hosts /run/netns && exec "$@"', "mount"),
    *INIT,
)


@dataclass(frozen=True)
class Plan:
    """`steps` are faults, optionally after `IDLE`. The first fault waits for `delay_s`."""

    name: str
    python: str
    steps: list[str]
    phase: float
    idle_s: float
    delay_s: float

    def command(self, directory: Path) -> list[str]:
        """Return the command of the lane, whose module is the one that defines the plan's class."""
        arguments = (json.dumps(asdict(self)), str(directory))
        return [*CONFINED, sys.executable, "-m", type(self).__module__, *arguments]


def _measure_idle(deployment: Deployment, for_s: float) -> dict[str, float]:
    sidecars = deployment.crash_guard_pids()
    replicas = [pid for replica in deployment.addresses for pid in deployment.pids(replica)]
    groups = {"replicas": replicas + sidecars, "store": usage.family(deployment.store_pids)}
    began_s = boottime_s()
    before = usage.cpu_s(groups["replicas"] + groups["store"])
    deployment.wait_until(began_s + for_s)

    def cpu_percent(pids: list[int]) -> float:
        used_s = sum(after_s - before[pid] for pid, after_s in usage.cpu_s(pids).items())
        return 100 * used_s / (boottime_s() - began_s)

    figures = {}
    for group, pids in groups.items():
        figures[f"{group}_cpu"] = cpu_percent(pids)
        figures[f"{group}_mb"] = usage.memory_mb(pids)
    if sidecars:
        figures["sidecar_cpu"] = max(cpu_percent([pid]) for pid in sidecars)
        for key, names in SIDECAR_MEMORY.items():
            figures[key] = max(usage.memory_mb([pid], names) for pid in sidecars)
    return figures


def _wait_ready(contestant: Contestant, deployment: Deployment) -> float:
    deployment.wait("ready replicas", lambda: contestant.is_ready(deployment), START_TIMEOUT_S)
    return boottime_s()


def start(contestant: Contestant, deployment: Deployment) -> float:
    """Start a contestant, wait for the other lanes, and return when its replicas were ready."""
    contestant.start(deployment)
    ready_s = _wait_ready(contestant, deployment)
    (deployment.directory / STARTED).touch()
    deployment.wait(
        "the other contestants", (deployment.directory / GO).exists, 3 * START_TIMEOUT_S
    )
    return ready_s


def _measure(plan: Plan, deployment: Deployment) -> Iterator[dict[str, float]]:
    contestant = CONTESTANTS[plan.name]
    ready_s = start(contestant, deployment)
    if IDLE in plan.steps:
        deployment.wait_until(boottime_s() + plan.idle_s / 2)  # The work of the start ends first.
        yield _measure_idle(deployment, plan.idle_s)
    caller = None
    if contestant.has_calls:
        caller = Caller(contestant.connect(deployment))
        deployment.resources.callback(caller.stop)
        deployment.wait("the first reply", lambda: caller.has_reply_after(0.0))
    deployment.wait_until(boottime_s() + plan.delay_s)
    for number, fault in enumerate(step for step in plan.steps if step != IDLE):
        if number:
            ready_s = _wait_ready(contestant, deployment)
        settle(contestant, deployment, ready_s, plan.phase)
        yield Trial(contestant, deployment, caller).run(fault)


def main(
    plan: Plan,
    directory: Path,
    measure: Callable[[Plan, Deployment], Iterator[dict[str, float]]] = _measure,
) -> None:
    """Write each step's figures as an object, or the reason for its failure as a string."""
    with (
        (directory / RESULTS).open("a", buffering=1) as results,
        Hosts(HOST_COUNT) as hosts,
        hosts.inside(CLIENT_HOST),
        Deployment(directory, hosts, plan.python) as deployment,
    ):
        try:
            for figures in measure(plan, deployment):
                print(json.dumps(figures), file=results)
        except Exception as error:
            print(json.dumps(str(error).partition("\n")[0] or repr(error)), file=results)
            raise


if __name__ == "__main__":
    main(Plan(**json.loads(sys.argv[1])), Path(sys.argv[2]))
