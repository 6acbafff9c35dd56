"""The faults that the membership experiments inject into real processes, and their samples."""

from __future__ import annotations

import random
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from bench.gossip.processes_cluster import GONE, Cluster
from bench.harness.child import NotMeasuredError
from bench.harness.facts import boottime_s, cpu_s
from bench.harness.namespaces import NotPossibleError, traffic
from bench.harness.processes import ROOT, NotSeenError, Process
from bench.reporting.report import Samples

SEEN_TIMEOUT_S = 60.0
PHASE_S = 1.0  # Faults start at a random phase of the probe interval.
SUSPECTED = frozenset({"suspect"})
BACK = frozenset({"recovered", "reachable", "up"})
SHORT_S = 2.0  # A pause this short must never cause a verdict.
IMPORTS = "import asyncio, uvloop, node.cli.entry, node.system.actor_system, node.environment.real"
GIVEN_UP = (NotSeenError, NotMeasuredError, NotPossibleError, subprocess.SubprocessError, OSError)


@dataclass(frozen=True, slots=True, kw_only=True)
class Lengths:
    """Durations of the timed phases."""

    warm_s: float = 5.0
    idle_s: float = 20.0
    after_s: float = 2.0
    pauses_s: tuple[float, ...] = (1.0, 2.0, 5.0, 10.0)


QUICK = Lengths(warm_s=1.0, idle_s=2.0, after_s=0.5, pauses_s=(2.0,))


@dataclass(frozen=True, slots=True)
class Run:
    """The rounds of an experiment that run on one cluster."""

    cluster: Cluster
    rounds: int
    rng: random.Random
    lengths: Lengths
    samples: Samples


def form(run: Run) -> None:
    """Start the cluster and wait until it settles."""
    run.cluster.start()
    run.cluster.go()
    run.cluster.settle()


def kill(run: Run) -> None:
    """Kill a member, wait for every survivor's verdict, and restart it."""
    cluster, samples = run.cluster, run.samples
    form(run)
    for _ in range(run.rounds):
        victim = _victim(run)
        others, mark = cluster.others(victim.name), cluster.mark()
        killed_s = victim.signal(signal.SIGKILL)
        gone_s = cluster.wait_all(mark, GONE, victim.name, others, SEEN_TIMEOUT_S)
        samples.add("r1_first_s", min(gone_s.values()) - killed_s)
        samples.add("r1_all_s", max(gone_s.values()) - killed_s)
        samples.add("r1_observer_s", *(at_s - killed_s for at_s in gone_s.values()))
        _start_again(run, victim.name)
        samples.add("r1_false_deaths", _deaths_of_others(cluster, mark, victim.name))


def pause(run: Run) -> None:
    """Pause a member once for each duration."""
    form(run)
    for _ in range(run.rounds):
        for pause_s in run.lengths.pauses_s:
            _pause_once(run, _victim(run), pause_s)


def _pause_once(run: Run, victim: Process, pause_s: float) -> None:
    cluster, samples, address = run.cluster, run.samples, victim.name
    others, mark = cluster.others(address), cluster.mark()
    stopped_s = victim.signal(signal.SIGSTOP)
    try:
        time.sleep(max(0.0, stopped_s + pause_s - boottime_s()))
    finally:
        continued_s = victim.signal(signal.SIGCONT)
    cluster.settle()
    time.sleep(run.lengths.after_s)  # Leave time for false verdicts after it resumes.
    cluster.settle()
    suspected_s = cluster.first_by_observer(mark, SUSPECTED, address, others)
    deaths_s = cluster.first_by_observer(mark, GONE, address, others)
    elsewhere = _deaths_of_others(cluster, mark, address)
    back_s = {
        fact.observer: fact.at_s
        for fact in cluster.after(mark, BACK, who=address)
        if fact.at_s >= continued_s and fact.observer in others
    }
    if pause_s <= SHORT_S:
        samples.add("r2_false_deaths", len(deaths_s) + elsewhere)
        if back_s:
            samples.add("r2_back_s", max(back_s.values()) - continued_s)
    else:
        samples.add(f"deaths_{pause_s:g}", len(deaths_s) / len(others))
        samples.add("elsewhere", elsewhere)
    if pause_s >= SHORT_S:
        samples.add("r2_unseen", not suspected_s)
    if pause_s >= SHORT_S and suspected_s:
        samples.add("r2_suspect_s", min(suspected_s.values()) - stopped_s)
        samples.add("r2_suspect_all_s", max(suspected_s.values()) - stopped_s)


def idle(run: Run) -> None:
    """Measure the CPU, traffic and memory of an idle cluster."""
    cluster, samples = run.cluster, run.samples
    form(run)
    bare_mib = bare_pss_mib(cluster.side.python)
    imports_mib = bare_mib
    if cluster.side.command is None:
        imports_mib = bare_pss_mib(cluster.side.python, IMPORTS)
    for _ in range(run.rounds):
        time.sleep(run.lengths.warm_s)
        members, mark = cluster.running, cluster.mark()
        began_s, before = time.monotonic(), [cpu_s(one.process.pid) for one in members]
        traffic_before = traffic()
        time.sleep(run.lengths.idle_s)
        took_s, traffic_after = time.monotonic() - began_s, traffic()
        after = [cpu_s(one.process.pid) for one in members]
        cluster.read()
        used = (b - a for a, b in zip(before, after, strict=True))
        samples.add("r4_cpu_percent", *(100 * one_s / took_s for one_s in used))
        each_s = len(members) * took_s
        byte_count = traffic_after.byte_count - traffic_before.byte_count
        samples.add("r4_bytes_per_s", byte_count / each_s)
        samples.add("r4_packets_per_s", (traffic_after.packets - traffic_before.packets) / each_s)
        pss_mib = [pss(one.process.pid) for one in members]
        samples.add("r4_pss_mib", *pss_mib)
        samples.add("r4_pss_above_mib", *(one_mib - bare_mib for one_mib in pss_mib))
        samples.add("r4_pss_own_mib", *(one_mib - imports_mib for one_mib in pss_mib))
        samples.add("r4_false_suspects", len(cluster.after(mark, SUSPECTED | GONE)))


def _victim(run: Run) -> Process:
    """Wait for a random phase and pick a member other than the seed."""
    cluster = run.cluster
    victim = run.rng.choice([one for one in cluster.running if one.name != cluster.seed])
    time.sleep(run.rng.uniform(0, PHASE_S))
    return victim


def _start_again(run: Run, address: str) -> None:
    """Restart a member, and wait until all others see it up."""
    cluster = run.cluster
    mark, begun_s = cluster.mark(), boottime_s()
    cluster.start_one(address)
    cluster.wait_ready([address], begun_s)
    cluster.wait_all(mark, {"up"}, address, cluster.others(address), SEEN_TIMEOUT_S)
    cluster.settle()


def _deaths_of_others(cluster: Cluster, mark: int, *but: str) -> int:
    """Count the verdicts about cluster members other than those in `but`."""
    cluster.read()
    facts = cluster.after(mark, GONE)
    return sum(one.who in cluster.members and one.who not in but for one in facts)


def pss(pid: int) -> float:
    """Return the proportional set size of a process in MiB."""
    for line in Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines():
        if line.startswith("Pss:"):
            return int(line.split()[1]) / 1024
    raise NotPossibleError("this kernel does not report PSS")


def bare_pss_mib(python: str, code: str = "pass") -> float:
    """Return the proportional set size of an interpreter that has run only `code`."""
    command = [python, "-c", f"{code}\nprint(flush=True); input()"]
    with subprocess.Popen(
        command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as process:
        assert process.stdout is not None
        process.stdout.readline()
        try:
            return pss(process.pid)
        finally:
            process.kill()
