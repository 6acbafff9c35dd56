"""Run the parts. Each is a module whose `ratios(system)` yields its rows, in a new member."""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import importlib
import logging
import tempfile

from bench.harness import flags
from bench.paths.measuring import measure
from bench.reporting.pages import Page
from bench.reporting.report import Row, draw, publish
from node import ActorSystem

PAGE = Page(
    "paths.md",
    "Common paths",
    "Counts, and one event loop's CPU time as a ratio to a baseline that is measured in turns.",
)
PARTS = ("awaits", "counts", "models", "starts")
SIZES = {"rounds": (7, 1, "rounds")}
TIMEOUT_S = 900.0


def add_arguments(parser: argparse.ArgumentParser) -> None:
    text = f"comma-separated: {', '.join(PARTS)} (all)"
    parser.add_argument("--parts", type=flags.names(PARTS), help=text)
    parser.add_argument("--rows", default="", help="only the rows whose names contain this text")
    flags.add_sizes(parser, SIZES)
    flags.add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    rounds = flags.chosen_sizes(arguments, SIZES)["rounds"]
    logging.disable(logging.WARNING)  # the work blocks the event loop on purpose
    rows = []
    for part in arguments.parts or PARTS:
        if found := asyncio.run(_measure(part, arguments.rows, rounds)):
            draw(f"bench paths: {part}", found, with_p95=False)
            rows += found
            if arguments.results is not None:
                given = flags.spelled(arguments, "rows", "quick", *SIZES)
                command = f"python -m bench paths --parts {part}{given}"
                PAGE.write(arguments.results, part.capitalize(), command, found)
    if not rows:
        print(f"--rows {arguments.rows!r} matches no row")
        return 2
    return publish(arguments.json, "paths", {"rounds": rounds}, rows)


async def _measure(part: str, text: str, rounds: int) -> list[Row]:
    module = importlib.import_module(f"bench.paths.{part}")  # a part may need FastAPI
    with tempfile.TemporaryDirectory() as directory:
        async with (
            asyncio.timeout(TIMEOUT_S),
            ActorSystem(port=0, found=True, journal=f"sqlite://{directory}/journal.db") as system,
            contextlib.aclosing(module.ratios(system)) as ratios,
        ):
            return [await measure(each, rounds) async for each in ratios if text in each.name]
