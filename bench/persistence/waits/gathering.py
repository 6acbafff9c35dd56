"""One job gathers steps on SQLite, in turns with release 0.6, which kept no order of outcomes.

The steps end `together`, or `spread` over 0.1 s. A `busy` member loses 1 ms per loop iteration.
"""

from __future__ import annotations

import argparse
import json
import subprocess
import sys
import tempfile
from pathlib import Path

from bench.harness import flags
from bench.harness.processes import ROOT, clean_environment
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish

PAGE = Page("gathering.md", "Gathering steps", __doc__ or "")
SIZES = {"rounds": (5, 1, "rounds"), "steps": (1_000, 50, "steps of the job")}
TIMEOUT_S = 300.0


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    from tests.compat import release

    sizes = flags.chosen_sizes(arguments, SIZES)
    rounds, rows = sizes["rounds"], []
    with tempfile.TemporaryDirectory() as folder:
        sides = [release.environment(each) for each in (release.extract(Path(folder), "0.6"), ROOT)]
        pairs = [[_seconds(each, sizes["steps"]) for each in sides] for _ in range(rounds)]
    for name in pairs[0][0]:
        ratios = [new[name] / old[name] for old, new in pairs]
        rows.append(Metric(name, "ms").row([1000 * new[name] for _, new in pairs], rounds))
        rows.append(Metric(f"{name}_ratio", "×", "/ release 0.6", 2.0).row(ratios, rounds))
    draw("bench gathering", rows, with_p95=False)
    if arguments.results is not None:
        command = "python -m bench gathering" + flags.spelled(arguments, "quick", *SIZES)
        PAGE.write(arguments.results, "Results", command, rows)
    return publish(arguments.json, "gathering", sizes, rows)


def _seconds(variables: dict[str, str], steps: int) -> dict[str, float]:
    program, environment = Path(__file__).with_name("gatherer.py"), clean_environment() | variables
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, str(program), f"sqlite:///{folder}/journal.db", str(steps)]
        return dict(
            json.loads(subprocess.check_output(command, env=environment, timeout=TIMEOUT_S))
        )
