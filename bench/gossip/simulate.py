"""`python -m bench gossip simulate`: run the membership experiments in virtual time.

A seed gives the same figures on any machine, except in the `speed` experiment.
"""

from __future__ import annotations

import argparse
import math
import os
import sys
import time
from collections.abc import Sequence

from bench.gossip import experiments_blocking as blocking
from bench.gossip import experiments_crash as crash
from bench.gossip.experiments import Experiment, Results, Scale, run_all
from bench.gossip.results import TITLES, add_experiment_flag, write_section
from bench.harness import flags
from bench.reporting import report
from bench.reporting.report import Row

EXPERIMENTS: dict[str, Experiment] = {
    "S1": crash.S1,
    "S2": crash.S2,
    "S3": blocking.S3,
    "speed": crash.SPEED,
}


EXTRA_SEEDS_S = 420.0  # By default, optional seeds start only this long, to finish in 10 minutes.


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add_experiment_flag(parser, EXPERIMENTS)
    parser.add_argument("--members", type=flags.sizes(4), metavar="N,…", help="cluster sizes")
    parser.add_argument("--seeds", type=flags.above(0), metavar="K", help="seeds per configuration")
    size = parser.add_mutually_exclusive_group()
    size.add_argument("--full", action="store_true", help="all configurations; takes hours")
    flags.add_quick(size)
    parser.add_argument("--jobs", type=flags.above(0), metavar="J", help="processes (one per core)")
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    scale = Scale(
        members=arguments.members,
        seeds=arguments.seeds,
        is_full=arguments.full,
        is_quick=arguments.quick,
    )
    jobs = arguments.jobs or os.cpu_count() or 1
    rows: list[Row] = []
    settings: dict[str, object] = {"scale": _scale_name(scale), "jobs": jobs}
    for name in arguments.experiment:
        experiment = EXPERIMENTS[name]
        results = _simulate(name, experiment, scale, jobs)
        found = experiment.rows(results)
        cells = _cells(results)
        settings[name] = cells
        report.draw(f"gossip simulate, {TITLES[name]}: {cells['words']}", found)
        for failure in results.failures:
            print(failure, file=sys.stderr)
        rows += found
        if arguments.results is not None:
            notes = [f"Run: {cells['words']}.", *filter(None, [experiment.note])]
            command, plot = _command(name, arguments), experiment.plot(results)
            write_section(arguments.results, name, command, found, plot, notes)
    return report.publish(arguments.json, "gossip simulate", settings, rows)


def _simulate(name: str, experiment: Experiment, scale: Scale, jobs: int) -> Results:
    runs = experiment.plan(scale)
    is_bounded = not (scale.is_full or scale.seeds)
    extra_until = time.monotonic() + EXTRA_SEEDS_S if is_bounded else math.inf
    results = Results(planned=len(runs))
    with report.progress(TITLES[name], len(runs)) as advance:
        for one, outcome in run_all(runs, experiment.simulate, jobs, extra_until=extra_until):
            if isinstance(outcome, str):
                results.failures.append(outcome)
            else:
                results.outcomes.append((one, outcome))
            advance()
    return results


def _cells(results: Results) -> dict[str, object]:
    """Describe the sizes, seeds and conditions that actually ran."""
    runs = [run for run, _ in results.outcomes]
    conditions: dict[str, list[object]] = {}
    for run in runs:
        for key, value in run.cell.items():
            values = conditions.setdefault(key, [])
            if value not in values:
                values.append(value)
    members = sorted({run.members for run in runs})
    seeds = sorted({run.seed for run in runs})
    words = [f"{len(runs)} of {results.planned} runs", f"N = {_listed(members)}"]
    words += [f"{key} = {_listed(_ordered(values))}" for key, values in conditions.items()]
    words.append(f"seeds {seeds[0]} to {seeds[-1]}" if seeds else "no seed")
    return {
        "runs": len(runs),
        "planned": results.planned,
        "cpu_s": round(sum(results.values("cpu_s")), 1),
        "members": members,
        "seeds": seeds,
        "cells": conditions,
        "words": "; ".join(words),
    }


def _ordered(values: Sequence[object]) -> list[object]:
    return sorted(values, key=lambda value: (isinstance(value, str), value))


def _listed(values: Sequence[object]) -> str:
    return ", ".join(f"{value:g}" if isinstance(value, float) else str(value) for value in values)


def _scale_name(scale: Scale) -> str:
    return "quick" if scale.is_quick else "full" if scale.is_full else "default"


def _command(name: str, arguments: argparse.Namespace) -> str:
    words = [f"python -m bench gossip simulate --experiment {name}"]
    if arguments.members:
        words.append(f"--members {','.join(map(str, arguments.members))}")
    if arguments.seeds:
        words.append(f"--seeds {arguments.seeds}")
    words += [f"--{flag}" for flag in ("full", "quick") if getattr(arguments, flag)]
    return " ".join(words)
