"""The JSON object, results page and plot of the messaging benchmark."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from bench.harness.environments import PEERS
from bench.messaging.rounds import Plan, Round
from bench.messaging.table import CURVE, PLAIN, PROTECTED, RAW
from bench.reporting import plots, report
from bench.reporting.pages import Page
from bench.reporting.report import Row, shown

PAGE = Page(
    "messaging.md",
    "Messaging results",
    "All implementations run the same workloads, remote ones between two processes on loopback.\n"
    "Those in Python use uvloop. They take turns within each round, and ratios are computed per\n"
    "round. Receivers check the count and order of messages; a workload that fails the check gets\n"
    "no figure. A *guard* is a bound set from earlier results, to reveal a regression.\n\n"
    "The rows `protected_*` have a store, encryption and handlers that suspend. The remote\n"
    "handlers of casty, xoscar and Erlang suspend too. tenure's other rows have level none and\n"
    "plain handlers.",
    order=("Main metrics", "Absolute figures"),
)
PANELS = {
    "ask_p50_us": "ask latency, median, µs (lower is better)",
    "asks64_per_s": "asks per second, 64 outstanding",
    "asks1024_per_s": "asks per second, 1,024 outstanding",
    "tell_per_s": "tells of 100 B per second",
    "bulk_64k_mb_per_s": "tells of 64 KiB, MB/s",
    "bulk_1m_mb_per_s": "tells of 1 MiB, MB/s",
}
PREFIXES = {
    PROTECTED: "protected",
    **{name: name for name in PEERS},
    CURVE: "curve",
    PLAIN: "remote",
    RAW: "raw",
}
COLOURS = {PROTECTED: "#1f6f5c", CURVE: "#4e9481", PLAIN: "#7db8a6", RAW: "#9a9a9a"}


def content(
    plan: Plan,
    rows: Sequence[Row],
    rounds: Sequence[Round],
    facts: Mapping[str, Any],
    load_before: float,
) -> dict[str, Any]:
    """Build the common JSON object, plus medians by name, versions and every round's figures."""
    settings = {
        "load_before": load_before, "rounds": plan.rounds, "row_s": plan.for_s,
        "peers": list(plan.peers), "loop": "uvloop", "rows": sorted(plan.only) or "all",
    }  # fmt: skip
    return report.report("messaging", settings, rows) | {
        "metrics": {one.metric: one.median for one in rows},
        "packages": {name: report.version_of(name) for name in ("pyzmq", "msgpack", "uvloop")},
        "sides": dict(facts),
        "rounds": [
            {f"{side}/{row}": figures for (side, row), figures in one.figures.items()}
            for one in rounds
        ],
    }


def write_page(
    directory: Path,
    command: str,
    written: Mapping[str, Any],
    main_rows: Sequence[Row],
    others: Sequence[Row],
) -> Path:
    versions = [f"{name} {number}" for name, number in written["packages"].items()]
    for name, side in written["sides"].items():
        versions += [side["version"]] if "version" in side else []
        versions += [
            f"{line.replace('==', ' ')} on Python {side.get('python', '?')}"
            for line in side.get("packages", ())
            if line.lower().startswith(f"{name}==")
        ]
    lead = [f"Load before the run: {written['settings']['load_before']}. {', '.join(versions)}."]
    plot = {"messaging.svg": _plot([*main_rows, *others])}
    PAGE.write(directory, PAGE.order[0], command, main_rows, lead=lead, plots=plot)
    return PAGE.write(directory, PAGE.order[1], command, others)


def _plot(rows: Sequence[Row]) -> str:
    """Draw a panel per workload, with the median and range of each implementation."""
    by_name = {row.metric: row for row in rows}
    figure = plots.new_figure(10.5, 6.5)
    for axes, (suffix, title) in zip(figure.subplots(3, 2).flat, PANELS.items(), strict=True):
        for side, prefix in PREFIXES.items():
            row = by_name.get(f"{prefix}_{suffix}")
            if row is None or row.median is None or row.min is None or row.max is None:
                continue
            spread = [[row.median - row.min], [row.max - row.median]]
            bar = axes.barh(side, row.median, xerr=spread, color=COLOURS.get(side, "#c8894b"))
            axes.bar_label(bar, [shown(row.median)], padding=4)
        axes.set(title=title, xticks=[], xmargin=0.2)
        axes.invert_yaxis()
        axes.spines[["top", "right", "bottom"]].set_visible(False)
    return plots.svg(figure)
