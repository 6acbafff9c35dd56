"""`python -m bench recovery`: how long members with many types and a CPU limit take to recover.

It requires Linux and PostgreSQL. The exit code is 1 if a cluster does not recover.
"""

from __future__ import annotations

import argparse
import asyncio
import tempfile
from pathlib import Path

from bench.harness import flags
from bench.harness.processes import Members, NotSeenError
from bench.recovery.trial import FAULTS, PROMPT_S, Trial
from bench.reporting import report
from bench.reporting.report import Metric, Samples

TARGET_S = 60.0
SIZES: flags.Sizes = {
    "types": (50, 3, "entity types"),
    "cpu-m": (100, 1000, "the CPU limit of each member, in thousandths of a core"),
    "runs": (5, 1, "clusters per fault"),
}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    text = f"a comma-separated selection of {', '.join(FAULTS)} (all)"
    parser.add_argument("--faults", type=flags.names(FAULTS), default=FAULTS, help=text)
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser)


def run(arguments: argparse.Namespace) -> int:
    sizes, samples = flags.chosen_sizes(arguments, SIZES), Samples()
    for fault in arguments.faults:
        names = [metric.name for metric in _metrics(fault)]
        for _ in range(sizes["runs"]):
            samples.expect(*names)
            try:
                for name, value in _measure(fault, sizes["types"], sizes["cpu_m"]).items():
                    samples.add(f"{fault}.{name}", value)
            except NotSeenError as error:
                samples.fail(error, *names)
    rows = samples.rows([metric for fault in arguments.faults for metric in _metrics(fault)])
    report.draw(f"bench recovery, {sizes['types']} types at {sizes['cpu_m']}m", rows)
    return report.publish(arguments.json, "recovery", sizes, rows)


def _metrics(fault: str) -> list[Metric]:
    return [
        Metric(f"{fault}.idle_cpu", "m", "per member, before the limit"),
        Metric(f"{fault}.coordinators", "s", "until all keep running", TARGET_S, by_worst=True),
        Metric(f"{fault}.calls", "s", f"until none takes over {PROMPT_S:g} s"),
    ]


def _measure(fault: str, types: int, cpu_m: int) -> dict[str, float]:
    from tests.support.servers.postgresql import Postgresql

    with (
        tempfile.TemporaryDirectory() as directory,
        Postgresql(tcp=True) as server,
        Members(Path(directory)) as members,
    ):
        return asyncio.run(Trial(members, server, types).measure(fault, cpu_m / 1000))
