"""The CPU time of a process that imports tenure, against one that imports only its dependencies."""

from __future__ import annotations

import argparse
import subprocess
import sys
import tempfile

from bench.harness import flags
from bench.harness.processes import ROOT, clean_environment
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish

PAGE = Page("imports.md", "Imports", "CPU time of a new process until its imports have finished.")
SIZES = {"rounds": (5, 1, "rounds")}
DEPENDENCIES = "import asyncio, zmq, msgpack, uvloop"
TARGETS = {"Client": 2.0, "ActorSystem": 3.0}
TIMEOUT_S = 120.0


def add_arguments(parser: argparse.ArgumentParser) -> None:
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    rounds = flags.chosen_sizes(arguments, SIZES)["rounds"]
    statements = ["pass", *(f"from node import {name}" for name in TARGETS)]
    with tempfile.TemporaryDirectory() as cache:
        _cpu_ms("; ".join(statements), cache)  # writes the bytecode, as an installation does
        times = [[_cpu_ms(each, cache) for each in statements] for _ in range(rounds)]
    bases, *others = zip(*times, strict=True)
    rows = [Metric("dependencies", "ms", DEPENDENCIES).row(bases, rounds)]
    for (name, target), values in zip(TARGETS.items(), others, strict=True):
        ratios = [value / base for value, base in zip(values, bases, strict=True)]
        rows.append(Metric(name, "ms", "including the dependencies").row(values, rounds))
        rows.append(Metric(f"{name} / dependencies", "×", target=target).row(ratios, rounds))
    draw("bench imports", rows, with_p95=False)
    if arguments.results is not None:
        command = "python -m bench imports" + flags.spelled(arguments, "quick", *SIZES)
        PAGE.write(arguments.results, "Results", command, rows)
    return publish(arguments.json, "imports", {"rounds": rounds}, rows)


def _cpu_ms(statement: str, cache: str) -> float:
    program = f"{DEPENDENCIES}; {statement}; import time; print(time.process_time())"
    variables = clean_environment() | {"PYTHONPYCACHEPREFIX": cache, "PYTHONDONTWRITEBYTECODE": ""}
    command = [sys.executable, "-c", program]
    output = subprocess.check_output(command, cwd=ROOT, env=variables, timeout=TIMEOUT_S)
    return 1000 * float(output)
