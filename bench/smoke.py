"""`python -m bench smoke`: startup, join, failover, memory and simulation speed.

Times come from the members' history files, so polling does not affect them.
"""

from __future__ import annotations

import argparse
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from bench.harness import flags
from bench.harness.ports import free_port
from bench.harness.processes import ROOT, Member, Members, NotSeenError, clean_environment
from bench.reporting import report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row, Samples
from node.system.history import boottime_s

PAGE = Page(
    "smoke.md",
    "Startup and memory",
    "Real processes run on one machine, with the defaults.",
)
SINGLETON = "counter"
IDLE_S = 5.0

# The imports of a member without --http: a lower bound for join3_s.
IMPORTS = """
import asyncio, uvloop, node.cli.entry, node.system.actor_system, node.control.environment.real
from node.system.history import boottime_s
print(boottime_s())
"""

SIMULATE = """
import time
from gossip.membership import Status
from node.testkit import World
with World(seed=11, nodes=5) as world:
    world.run_until(lambda: [
        sum(member.status is Status.UP for member in view.members)
        for view in world.views().values() if view is not None
    ] == [5] * 5)
    begun_at = time.perf_counter()
    world.run_for(s=60)
    print(time.perf_counter() - begun_at)
"""

METRICS = (
    Metric("start_s", "s", "process start to both lanes bound", 0.25),
    Metric("imports3_s", "s", "three processes that only import"),
    Metric("join3_s", "s", "first process start until all see three members up", 0.6),
    Metric("join3_http_s", "s", "the same, with --http", 1.0),
    Metric("kill9_gap_s", "s", "SIGKILL of the host to the successor's start", 0.5),
    Metric("leave_gap_ms", "ms", "old instance stopped to new instance started", 50),
    Metric("idle_rss_mb", "MB", "5 s after up, the largest of three", 36),
    Metric("idle_rss_http_mb", "MB", "the same, with --http", 52),
    Metric("simulate_60s_s", "s", "5 nodes, 60 virtual seconds idle, one core", 0.6),
)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_quick(parser)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    rows = measure(quick=arguments.quick)
    report.draw("bench smoke", rows)
    if arguments.results is not None:
        command = "python -m bench smoke" + flags.spelled(arguments, "quick")
        PAGE.write(arguments.results, "Results", command, rows)
    settings = {
        "quick": arguments.quick,
        "loop": "uvloop",
        "protection": "downing",
        "preset": "lan",
    }
    return report.publish(arguments.json, "smoke", settings, rows)


def measure(*, quick: bool) -> list[Row]:
    samples = Samples()

    def repeat(runs: int, once: Callable[[Members], Sequence[float]], *names: str) -> None:
        samples.expect(*names, count=runs)
        for _ in range(runs):
            with (
                tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory,
                Members(Path(directory)) as members,
            ):
                try:
                    for name, value in zip(names, once(members), strict=True):
                        samples.add(name, value)
                except (NotSeenError, subprocess.SubprocessError, ValueError) as error:
                    print(error, file=sys.stderr)
                    samples.fail(error, *names)

    many, few = (2, 1) if quick else (5, 5)
    repeat(many, _start, "start_s")
    repeat(many, _imports, "imports3_s")
    repeat(many, _failover, "join3_s", "kill9_gap_s", "leave_gap_ms")
    repeat(many, lambda members: [_join3(members, http=True)[1]], "join3_http_s")
    repeat(few, lambda members: [_idle_rss_mb(members, http=False)], "idle_rss_mb")
    repeat(few, lambda members: [_idle_rss_mb(members, http=True)], "idle_rss_http_mb")
    repeat(few, _simulate, "simulate_60s_s")
    return samples.rows(METRICS)


def _start(members: Members) -> list[float]:
    member = members.start("a", port=free_port(), app=None)
    members.wait("both lanes bound", lambda: member.seen("bound"))
    return [member.seen("bound")[0].at_s - member.started_at_s]


def _imports(members: Members) -> list[float]:
    begun_at_s = boottime_s()
    processes = [
        subprocess.Popen(
            [sys.executable, "-c", IMPORTS],
            cwd=ROOT,
            env=clean_environment(),
            stdout=subprocess.PIPE,
            text=True,
        )
        for _ in range(3)
    ]
    try:
        done = [float(process.communicate(timeout=60)[0]) for process in processes]
    finally:
        for process in processes:
            process.kill()
            process.wait()
    return [max(done) - begun_at_s]


def _join3(members: Members, *, http: bool) -> tuple[list[Member], float]:
    three = members.start_three(http=http)
    members.wait_all_up(three)
    last = max(member.saw_up_at_s(3) for member in three)
    return three, last - three[0].started_at_s


def _failover(members: Members) -> list[float]:
    """Form a cluster, kill the host, then let the next host leave."""
    _, join_s = _join3(members, http=False)
    first = members.host_of(SINGLETON)
    killed_at_s = members.end(first, signal.SIGKILL)
    second = members.host_of(SINGLETON, but=[first])
    kill_gap_s = second.seen("started", singleton=SINGLETON)[-1].at_s - killed_at_s
    members.end(second, signal.SIGTERM)
    third = members.host_of(SINGLETON, but=[first, second])
    members.wait_end(second)
    stopped_at_s = second.seen("stopped", singleton=SINGLETON)[-1].at_s
    started_at_s = third.seen("started", singleton=SINGLETON)[-1].at_s
    if started_at_s < stopped_at_s:
        raise ValueError("the new instance started before the old one stopped")
    return [join_s, kill_gap_s, (started_at_s - stopped_at_s) * 1000]


def _idle_rss_mb(members: Members, *, http: bool) -> float:
    three, _ = _join3(members, http=http)
    time.sleep(IDLE_S)
    return max(_rss_mb(member.process.pid) for member in three)


def _rss_mb(pid: int) -> float:
    for line in Path(f"/proc/{pid}/status").read_text().splitlines():
        if line.startswith("VmRSS:"):
            return int(line.split()[1]) / 1024
    raise ValueError(f"process {pid} has no VmRSS: it ended")


def _simulate(members: Members) -> list[float]:
    core = min(os.sched_getaffinity(0))
    result = subprocess.run(
        [sys.executable, "-c", f"import os; os.sched_setaffinity(0, {{{core}}})\n{SIMULATE}"],
        cwd=ROOT,
        env=clean_environment(),
        capture_output=True,
        text=True,
        timeout=300,
        check=False,
    )
    if result.returncode:
        raise ValueError(f"the simulation failed: {(result.stderr.splitlines() or ['?'])[-1]}")
    return [float(result.stdout)]
