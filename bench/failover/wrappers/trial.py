"""Inject one fault into the holder or its store, and measure the failover."""

from __future__ import annotations

import signal

from bench.failover.contest import acts
from bench.failover.contest.acts import Act
from bench.failover.contest.deployment import Deployment, send
from bench.failover.contest.trial import WATCH_S, Trial
from bench.failover.wrappers.contestants import PROGRAM, TTL_S, Wrapper, processes_of_holder
from bench.harness.facts import boottime_s
from bench.harness.processes import ProcessGroup, Tail

FAULTS = {
    "term": "SIGTERM to the wrapper",
    "term-all": "SIGTERM to all processes",
    "program": "Program killed",
    "wrapper": "Wrapper killed",
    "container": "Container killed",
    "pause": "Wrapper paused",
    "partition": "Partition",
    "outage": "Store outage",
}
OUTAGE_S = 1.5 * TTL_S
PATIENCE_S = TTL_S + WATCH_S  # Within this time, a lock that is not renewed has passed on.
STARTS = 3


def time_start_s(deployment: Deployment) -> float:
    """Return the time from the start of the program, without a wrapper, to its first act.

    The fastest of `STARTS` counts, because a slow one would shorten the reported hand-over.
    """
    directory = deployment.directory / "alone"
    directory.mkdir(exist_ok=True)

    def once(name: str) -> float:
        tail = Tail(directory / acts.FILE)
        tail.read()
        environment = {acts.DIRECTORY: str(directory), acts.REPLICA: name}
        with ProcessGroup(directory) as group:
            began_s = boottime_s()
            group.spawn(name, PROGRAM, **environment)
            return Act.parse(group.wait("the program acts", tail.read)[0]).at_s - began_s

    return min(once(f"start{number}") for number in range(STARTS))


class WrapperTrial(Trial):
    """One of `FAULTS`. It repairs nothing, because every fault gets a new deployment."""

    def __init__(self, wrapper: Wrapper, deployment: Deployment) -> None:
        super().__init__(wrapper, deployment, None)
        self._wrapper = wrapper
        self._holder, self._program = processes_of_holder(deployment)
        self._pids = self._holder[:1]  # The inherited pause stops these.

    def run(self, fault: str) -> dict[str, float]:
        return {
            "term": self._terminate,
            "term-all": lambda: self._hand_over([*self._holder, self._program]),
            "program": lambda: self._kill([self._program]),
            "wrapper": lambda: self._kill(self._pids),
            "container": self._kill_container,
            "pause": self._pause,
            "partition": self._cut_off_store,
            "outage": self._stop_store,
        }[fault]()

    def _terminate(self) -> dict[str, float]:
        if self._wrapper.forwards_sigterm:
            return self._hand_over(self._pids)
        send(self._pids, signal.SIGTERM)
        self._deployment.wait_until(boottime_s() + PATIENCE_S)
        late_acts = self._figures()["late_acts"]
        return {
            "successors": len({act.instance for act in self._successors_acts()}),
            "late_acts": late_acts,
        }

    def _hand_over(self, pids: list[int]) -> dict[str, float]:
        start_s = time_start_s(self._deployment)
        signalled_s = boottime_s()
        send(pids, signal.SIGTERM)
        self._watch_failover(is_announced=True, is_restarted=True)
        figures = self._figures()
        start_s = min(start_s, time_start_s(self._deployment))
        handover_s = self._successors_acts()[0].at_s - signalled_s - start_s
        return figures | {"start_s": start_s, "handover_s": handover_s}

    def _kill(self, pids: list[int]) -> dict[str, float]:
        send(pids, signal.SIGKILL)
        self._watch_failover(is_announced=True, is_restarted=True)
        return self._figures()

    def _stop_store(self) -> dict[str, float]:
        self._wrapper.store.kill()
        self._deployment.wait_until(boottime_s() + OUTAGE_S)
        self._wrapper.start_store(self._deployment)
        # A restarted etcd gives each of its leases a new TTL, so a successor can come that late.
        self._deployment.wait_until(boottime_s() + PATIENCE_S)
        return self._figures()

    def _successors_acts(self) -> list[Act]:
        return [act for act in self._acts() if act.instance != self._last.instance]
