"""Present failover results as a matrix of levels and faults, in Markdown and as timelines."""

from __future__ import annotations

import html
from collections.abc import Sequence
from pathlib import Path
from string import Template
from typing import TYPE_CHECKING

from bench.failover.rounds import Picture
from bench.gossip.results import machine
from bench.reporting.report import Row, shown

if TYPE_CHECKING:
    from matplotlib.axes import Axes

LEVELS = {
    "none": "none",
    "downing": "downing",
    "lease": "downing + lease",
    "lease+guard": "downing + lease, crash guard",
}
ACTS, HOLDS, TWO, MARK = "#1f5fa8", "#c3d9f2", "#c0392b", "#555555"
HTML = Template("""<!doctype html>
<html lang="en"><meta charset="utf-8"><title>Failover, measured</title>
<style>
body { font: 15px/1.5 system-ui, sans-serif; margin: 2rem auto; max-width: 62rem; padding: 0 1rem }
table { border-collapse: collapse; margin: 1rem 0 } td, th { border: 1px solid #ccc;
padding: .4rem .7rem; text-align: left } .two { background: #fbe3e1 } .one { background: #e5f4e9 }
img { max-width: 100% } code { background: #f3f3f3; padding: 0 .2rem }
@media (prefers-color-scheme: dark) { body { background: #16181c; color: #e6e6e6 }
.two { background: #4a2422 } .one { background: #1f3a29 } td, th { border-color: #444 }
code { background: #2a2d33 } img { background: #fff } }
</style>
<h1>Failover, measured</h1>
<p>Real processes, real faults, on one machine. $machine Each cell: how long nobody acted (median of
the rounds), and for how long two instances acted at once (the worst of all rounds).</p>
$matrix
$pictures
</html>
""")


def cell_of(rows: Sequence[Row], level: str, fault: str) -> dict[str, Row]:
    """The rows of one cell by metric."""
    about = f"{fault} at level {level};"
    return {row.metric: row for row in rows if row.note.startswith(about)}


def matrix(rows: Sequence[Row], levels: Sequence[str], faults: Sequence[str]) -> list[list[str]]:
    """Texts: a heading, then a line per fault."""
    lines = [["fault", *(LEVELS[level] for level in levels)]]
    for fault in faults:
        line = [fault]
        for level in levels:
            cell = cell_of(rows, level, fault)
            gap, overlap = cell.get("unavailable_s"), cell.get("acting_overlap_s")
            if any(row.error for row in cell.values()):
                line.append("**refused: see its rows**")
                continue
            if gap is None or overlap is None or gap.median is None or overlap.max is None:
                line.append("–")
                continue
            two = f"**two act for {overlap.max:.3g} s**" if overlap.max > 0 else "never two"
            line.append(f"{gap.median:.3g} s without one; {two}")
        lines.append(line)
    return lines


def markdown(
    rows: Sequence[Row],
    levels: Sequence[str],
    faults: Sequence[str],
    command: str,
    notes: Sequence[str],
) -> str:
    """The page."""
    head, *body = matrix(rows, levels, faults)
    lines = [
        "# Failover, measured",
        "",
        f"    {command}",
        "",
        machine(),
        "",
        "How long nobody acted (median), and whether two instances did at once (worst round).",
        "",
        f"| {' | '.join(head)} |",
        f"| {' | '.join('---' for _ in head)} |",
        *(f"| {' | '.join(line)} |" for line in body),
        "",
        "![one round of each cell](failover.svg)",
        "",
        *(f"- {note}" for note in notes),
        "",
        "| cell | metric | median | least … most | n | target | | predicted |",
        "| --- | --- | ---: | --- | ---: | ---: | --- | --- |",
    ]
    for row in rows:
        about, _, rest = row.note.partition("; ")
        predicted = rest.partition("predicted ")[2]
        figures = [
            "–" if value is None else shown(value) for value in (row.median, row.min, row.max)
        ]
        met = {True: "met", False: "**missed**", None: ""}[row.met]
        target = "" if row.target is None else f"≤ {shown(row.target)}"
        lines.append(
            f"| {about} | `{row.metric}` | {figures[0]} {row.unit} | {figures[1]} … {figures[2]} | "
            f"{row.n} | {target} | {row.error or met} | {predicted} |"
        )
    return "\n".join(lines) + "\n"


def page(rows: Sequence[Row], levels: Sequence[str], faults: Sequence[str], pictures: Path) -> str:
    """The HTML page; it shows the picture beside it."""
    head, *body = matrix(rows, levels, faults)
    table = ["<table><tr>" + "".join(f"<th>{html.escape(text)}</th>" for text in head) + "</tr>"]
    for line in body:
        cells = [f"<th>{html.escape(line[0])}</th>"]
        for text in line[1:]:
            kind = "two" if "**" in text else "one" if "never" in text else ""
            cells.append(f'<td class="{kind}">{html.escape(text.replace("**", ""))}</td>')
        table.append("<tr>" + "".join(cells) + "</tr>")
    return HTML.substitute(
        machine=html.escape(machine()),
        matrix="\n".join([*table, "</table>"]),
        pictures=f'<img src="{html.escape(pictures.name)}" alt="one round of each cell">',
    )


def draw(
    rows: Sequence[Row],
    levels: Sequence[str],
    faults: Sequence[str],
    pictures: dict[tuple[str, str], Picture],
    file: Path,
) -> None:
    """The matrix as a picture: in each cell its figures, over the timeline of its first round."""
    import matplotlib
    from matplotlib.figure import Figure
    from matplotlib.patches import Patch

    faults = [one for one in faults if any((level, one) in pictures for level in levels)] or faults
    _, *texts = matrix(rows, levels, faults)
    size = (max(7.0, 3.4 * len(levels) + 0.6), 1.45 * len(faults) + 0.9)
    figure = Figure(figsize=size, layout="constrained")
    grid = figure.subplots(len(faults), len(levels), squeeze=False, sharex="row")
    for axes, (fault, *line) in zip(grid, texts, strict=True):
        for axis, level, text in zip(axes, levels, line, strict=True):
            if (level, fault) not in pictures:
                axis.set_axis_off()
                continue
            _timeline(axis, pictures[level, fault])
            colour = TWO if "**" in text else "black"
            axis.set_title(text.replace("**", ""), loc="left", fontsize=9, color=colour)
        _heading(axes[0], fault, (0, 0.5), (-52, 0), rotation=90)
    for axis, level in zip(grid[0], levels, strict=True):
        _heading(axis, LEVELS[level], (0.5, 1), (0, 28), rotation=0)
    keys = {"has authority": HOLDS, "acts": ACTS, "two act at once": TWO}
    figure.legend(
        handles=[Patch(color=colour, label=label) for label, colour in keys.items()],
        title="bars: the first round, in seconds since the fault; figures: all rounds",
        loc="outside lower center", ncols=len(keys), frameon=False, fontsize=8, title_fontsize=8,
    )  # fmt: skip
    # Letters as text, not as outlines: a fraction of the size.
    with matplotlib.rc_context({"svg.fonttype": "none", "svg.hashsalt": "failover"}):
        figure.savefig(
            file, format="svg", metadata=dict.fromkeys(("Creator", "Date", "Format", "Type"))
        )


def _heading(
    axis: Axes, text: str, at: tuple[float, float], points: tuple[int, int], *, rotation: int
) -> None:
    axis.annotate(
        text, at, points, xycoords="axes fraction", textcoords="offset points", ha="center",
        va="center", fontsize=10, fontweight="bold", rotation=rotation,
    )  # fmt: skip


def _timeline(axis: Axes, picture: Picture) -> None:
    """Draw one row per node that ran an instance, with the failed host on top."""
    nodes = list(dict.fromkeys(picture.node_of.values()))
    twice = [
        (name, max(begin, other_begin), min(end, other_end))
        for name, begin, end in picture.spans
        for other, other_begin, other_end in picture.spans
        if other != name and max(begin, other_begin) <= min(end, other_end)
    ]
    for spans, colour, height in (
        (picture.held, HOLDS, 0.8), (picture.spans, ACTS, 0.4), (twice, TWO, 0.4),
    ):  # fmt: skip
        for name, begin, end in spans:
            row = nodes.index(picture.node_of[name])
            # The edge keeps a span of a millisecond visible.
            axis.broken_barh([(begin, end - begin)], (row - height / 2, height), color=colour, lw=1)
    for mark in picture.marks:
        axis.axvline(mark.at_s, color=MARK, linewidth=0.6, linestyle=":", zorder=0)
        axis.text(mark.at_s, -0.6, f" {mark.what}", fontsize=7, color=MARK)
    axis.set_yticks(range(len(nodes)), ["host", *["another"] * (len(nodes) - 1)])
    axis.set_ylim(max(2, len(nodes)) - 0.4, -1.0)
    axis.locator_params(axis="x", nbins=5)
    axis.tick_params(labelsize=7, left=False)
    axis.spines[["top", "right", "left"]].set_visible(False)
