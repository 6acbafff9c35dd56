"""The names of the membership experiments and their results page."""

from __future__ import annotations

import argparse
from collections.abc import Collection, Sequence
from pathlib import Path

from bench.harness import flags
from bench.reporting.pages import Page
from bench.reporting.report import Row

TITLES = {
    "S1": "Simulated host loss",
    "S2": "Simulated process crash",
    "S3": "Simulated repeated pauses",
    "speed": "Simulator speed",
}
PAGE = Page(
    "gossip.md",
    "Membership results",
    "Simulated experiments run the gossip state machine in virtual time, so a seed gives the same\n"
    "figures on any hardware. A *verdict* is one\n"
    "member marking another as unreachable, down or removed.",
    order=tuple(TITLES.values()),
)


def add_experiment_flag(parser: argparse.ArgumentParser, codes: Collection[str]) -> None:
    choices = ", ".join(f"{code} ({TITLES[code].lower()})" for code in codes)
    parser.add_argument(
        "--experiment", type=flags.names(codes, allow_all=True), required=True, metavar="NAME,…",
        help=f"{choices}, or all",
    )  # fmt: skip


def write_section(
    directory: Path,
    code: str,
    command: str,
    rows: Sequence[Row],
    plot: str | None = None,
    notes: Sequence[str] = (),
) -> Path:
    plots = {f"gossip-{code}.svg": plot} if plot else {}
    return PAGE.write(directory, TITLES[code], command, rows, notes, plots=plots)
