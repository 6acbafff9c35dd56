"""Steps per second of CPU time, as a ratio to the latest release.

Each round starts a member of each version, and they take turns at each workload. A sample is the
median ratio of a round's turns. The journal is in memory, so that no database hides the cost of
steps. A replay includes the load of its passivated entity, and the end of its job.
"""

from __future__ import annotations

import argparse
import statistics
import sys
import tempfile
from collections import defaultdict
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from bench.harness import flags
from bench.harness.child import Child, NotMeasuredError
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish

PAGE = Page("step-rate.md", "The rate of steps", __doc__ or "")
SIZES = {
    "rounds": (5, 1, "pairs of members"),
    "turns": (8, 1, "turns of each member at each workload"),
    "steps": (2_000, 60, "steps of a long job"),
}
RATIO_MIN = 0.95
BRANCHES = 20


class _Workload(NamedTuple):
    jobs: int
    branches: int
    steps: int
    is_replay: bool = False


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    sizes = flags.chosen_sizes(arguments, SIZES)
    steps, per_branch = sizes["steps"], max(sizes["steps"] // BRANCHES, 1)
    workloads = {
        "short_jobs": _Workload(per_branch, 1, 3),
        "long_job": _Workload(1, 1, steps),
        "parallel_job": _Workload(1, BRANCHES, per_branch),
        "long_replay": _Workload(1, 1, steps, is_replay=True),
        "parallel_replay": _Workload(1, BRANCHES, per_branch, is_replay=True),
    }
    ratios = defaultdict(list)
    for _ in range(sizes["rounds"]):
        with tempfile.TemporaryDirectory() as directory, ExitStack() as stack:
            members = _start_members(Path(directory), stack)
            for name, workload in workloads.items():
                ratios[name].append(_ratio(*members, workload, sizes["turns"]))
    rows = [
        Metric(name, "×", "/ the latest release", RATIO_MIN, at_least=True).row(each, len(each))
        for name, each in ratios.items()
    ]
    draw("bench step-rate", rows, with_p95=False)
    if arguments.results is not None:
        spelled = "python -m bench step-rate" + flags.spelled(arguments, "quick", *SIZES)
        PAGE.write(arguments.results, "Results", spelled, rows)
    return publish(arguments.json, "step-rate", sizes, rows)


def _start_members(directory: Path, stack: ExitStack) -> tuple[Child, Child]:
    from tests.compat import release

    def start(name: str, source: Path) -> Child:
        variables = (f"{key}={value}" for key, value in release.environment(source).items())
        command = ["env", *variables, sys.executable, "-m", "bench.persistence.step_rate.member"]
        member = stack.enter_context(Child(command, directory / f"{name}.log"))
        if (found := member.reply()["source"]) != str(source):
            raise NotMeasuredError(f"the member of the {name} runs the code in {found}")
        return member

    released = release.extract(directory / "release")
    return start("checkout", release.ROOT), start("release", released)


def _ratio(checkout: Child, released: Child, workload: _Workload, turns: int) -> float:
    def cpu_s(member: Child) -> float:
        reply = member.ask("play", **workload._asdict())
        if reply["calls"] != workload.jobs * workload.branches * workload.steps:
            raise NotMeasuredError(f"{workload} has made {reply['calls']} calls on {member.name}")
        return float(reply["cpu_s"])

    ratios = []
    for turn in range(1 + turns):
        order = (checkout, released) if turn % 2 else (released, checkout)
        used_s = {member.name: cpu_s(member) for member in order}
        ratios.append(used_s[released.name] / used_s[checkout.name])
    return statistics.median(ratios[1:])  # the first turn warms up
