"""Jobs of one step under `running=20`, in one process on PostgreSQL with fsync on.

A backlog has left memory before it is drained. The DBOS queue has the same concurrency, and polls
every 10 ms instead of its default of 1 s.
"""

from __future__ import annotations

import argparse
import json
import subprocess
import sys
import tempfile
from pathlib import Path

from bench.harness import environments, flags
from bench.harness.databases import open_store
from bench.harness.processes import ROOT
from bench.persistence.database.sides import DBOS
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish

PAGE = Page("limits.md", "Limits across the cluster", __doc__ or "")
SIZES = {"waiting": (1_000, 40, "steps in a backlog, which is compared with ten times as many")}
TIMEOUT_S = 600.0
METRICS = (
    Metric("permits_in_use", "%", "with steps of 1 s", 90, at_least=True),
    Metric("commits_unlimited", "", "per job without a limit"),
    Metric("commits_free", "", "per job that gets a permit at once", 7),
    Metric("commits_waiting", "", "per job that waits", 13),
    Metric("cpu_per_step", "ms", "in the member, with empty steps"),
    Metric("cpu_ratio", "×", "with ten times the backlog", 1.3),
    Metric("steps", "/s", "empty steps through one limit"),
    Metric("dbos_steps", "/s", "through one queue"),
    Metric("dbos_ratio", "×", "steps / dbos_steps"),
)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    parser.add_argument("--dbos", action="store_true", help="install DBOS, and compare with it")
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    def measure(*program: str) -> dict[str, float]:
        command = [*program, store.new_url(), str(sizes["waiting"])]
        output = subprocess.check_output(command, cwd=ROOT, timeout=TIMEOUT_S)
        return dict(json.loads(output.splitlines()[-1]))

    sizes = flags.chosen_sizes(arguments, SIZES)
    with tempfile.TemporaryDirectory() as folder, open_store("postgresql", Path(folder)) as store:
        found = measure(sys.executable, "-m", "bench.persistence.limits.member")
        if arguments.dbos:
            python = environments.interpreter_of(DBOS, environments.CACHE)
            found |= measure(*DBOS.command(python, "bench.persistence.peers.dbos_queue"))
            found["dbos_ratio"] = found["steps"] / found["dbos_steps"]
    rows = [each.row([found[each.name]], 1) for each in METRICS if each.name in found]
    draw("bench limits", rows, with_p95=False)
    if arguments.results is not None:
        command = "python -m bench limits" + flags.spelled(arguments, "quick", "dbos", *SIZES)
        PAGE.write(arguments.results, "Results", command, rows)
    return publish(arguments.json, "limits", sizes, rows)
