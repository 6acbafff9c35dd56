"""`python -m bench overload`: method calls and messages beyond the capacity.

It exits with 1 if a call or message has the wrong outcome.
"""

from __future__ import annotations

import argparse
import asyncio
import tempfile
from contextlib import AsyncExitStack
from dataclasses import replace
from pathlib import Path

from bench.harness import flags
from bench.harness.databases import open_store
from bench.overload import messages
from bench.overload.calls.rig import Rig
from bench.overload.calls.scenarios import GOODPUT_MIN, LOADS, SCENARIOS
from bench.reporting import plots, report
from bench.reporting.pages import Page
from bench.reporting.report import Metric, Row
from node.cli.member import loop_factory

PAGE = Page(
    "overload.md",
    "Overload",
    "Written by `python -m bench overload`. "
    "[Running the benchmarks](../README.md#overload) describes the method.",
    order=[title for title, _ in SCENARIOS.values()],
)
QUICK_SCALE = 0.1
WRONG = Metric("wrong_totals", "", "entities that lack a call, or have one that was not handled", 0)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    names = [*SCENARIOS, "messages"]
    parser.add_argument(
        "--only",
        type=flags.names(names, allow_all=True),
        metavar="NAME,…",
        help=f"{', '.join(names)}, or all (all but the last, which --for-s selects)",
    )
    text = f"seconds of overload with messages ({messages.FULL.for_s:g})"
    parser.add_argument("--for-s", type=flags.above(1, float), metavar="S", help=text)
    flags.add_quick(parser)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    names = arguments.only or (["messages"] if arguments.for_s else list(SCENARIOS))
    rows = []
    for name in names:
        if name == "messages":
            rows += messages.run(arguments, PAGE)
        else:
            rows += [replace(row, metric=f"{name}_{row.metric}") for row in _run(name, arguments)]
    sizes = {"only": list(names), "for_s": arguments.for_s, "quick": arguments.quick}
    return report.publish(arguments.json, "overload", sizes, rows)


def _run(name: str, arguments: argparse.Namespace) -> list[Row]:
    with (
        tempfile.TemporaryDirectory(prefix="tenure-bench-") as directory,
        open_store("postgresql", Path(directory)) as store,
        asyncio.Runner(loop_factory=loop_factory("auto")) as runner,
    ):
        scale = QUICK_SCALE if arguments.quick else 1.0
        rows = runner.run(_measure(name, Path(directory), store.new_url(), scale))
    title = SCENARIOS[name][0]
    report.draw(title, rows, with_p95=False)
    if arguments.results is not None:
        command = f"python -m bench overload --only {name}{flags.spelled(arguments, 'quick')}"
        plot = _plot(title, rows) if name in ("cpu", "database") else None
        drawn = {f"overload-{name}.svg": plot} if plot else None
        PAGE.write(arguments.results, title, command, rows, plots=drawn)
    return rows


async def _measure(name: str, directory: Path, url: str, scale: float) -> list[Row]:
    async with AsyncExitStack() as stack:
        rig = Rig(stack, directory, url)
        rows = [metric.row([value], 1) async for metric, value in SCENARIOS[name][1](rig, scale)]
        wrong = await rig.wrong_totals()
    return [*rows, WRONG.row([wrong], 1, ["wrong totals"] if wrong else [])]


def _plot(title: str, rows: list[Row]) -> str | None:
    values = {row.metric: row.median or 0.0 for row in rows}
    series = {
        label: [(load, values[key]) for load in LOADS if (key := f"{way}_{load:g}") in values]
        for way, label in (("fast", "callers fail fast"), ("waiting", "callers wait"))
    }
    return plots.lines(title, "load / capacity", series, GOODPUT_MIN, unit="goodput / capacity")
