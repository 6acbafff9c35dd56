"""Present failover results as a matrix of levels and faults, in Markdown and as timelines."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from bench.failover.rounds import Picture
from bench.reporting import plots, report
from bench.reporting.pages import Page
from bench.reporting.report import Row

if TYPE_CHECKING:
    from matplotlib.axes import Axes

LEVELS = {
    "none": "none",
    "downing": "downing",
    "lease": "downing + lease",
    "lease+guard": "downing + lease, supervisor",
}
ACTS, HOLDS, TWO, MARK = "#1f5fa8", "#c3d9f2", "#c0392b", "#555555"
PAGE = Page(
    "failover.md",
    "Failover results",
    "The *gap* is the longest time in which no instance ran (median of the rounds). The *overlap*\n"
    "is how long two instances ran at once (worst round). The raw rows are in\n"
    "[failover.json](failover.json).",
)


def matrix(rows: Sequence[Row], levels: Sequence[str], faults: Sequence[str]) -> list[list[str]]:
    """Return a heading and one line of cell texts per fault."""
    lines = [[fault, *(_summary(rows, level, fault) for level in levels)] for fault in faults]
    return [["Fault", *(LEVELS[level] for level in levels)], *lines]


def _summary(rows: Sequence[Row], level: str, fault: str) -> str:
    cell = {row.metric: row for row in rows if row.note.startswith(f"{fault} at level {level};")}
    gap, overlap = cell.get("unavailable_s"), cell.get("acting_overlap_s")
    if any(row.error for row in cell.values()):
        return "**invalid: see its rows**"
    if gap is None or overlap is None or gap.median is None or overlap.max is None:
        return "–"
    two = f"**overlap {overlap.max:.3g} s**" if overlap.max > 0 else "no overlap"
    return f"gap {gap.median:.3g} s; {two}"


def write(
    directory: Path,
    command: str,
    cells: list[list[str]],
    rows: Sequence[Row],
    notes: Sequence[str],
    timelines: str,
) -> None:
    """Write the page as Markdown and HTML. `cells` is the `matrix` and `timelines` its plot."""
    from markdown_it import MarkdownIt  # A dependency of rich.

    head, *body = cells
    table = "\n".join(f"| {' | '.join(line)} |" for line in (head, ["---"] * len(head), *body))
    listed = ["\n".join(f"- {note}" for note in notes)]
    plot = {"failover.svg": timelines}
    page = PAGE.write(directory, "Results", command, rows, listed, lead=[table], plots=plot)
    html = MarkdownIt("js-default").render(page.read_text())
    report.write(page.with_suffix(".html"), f'<meta charset="utf-8">\n{html}')


def draw(
    rows: Sequence[Row],
    levels: Sequence[str],
    faults: Sequence[str],
    pictures: dict[tuple[str, str], Picture],
) -> str:
    """Plot each cell's summary above the timeline of its first round."""
    from matplotlib.patches import Patch

    faults = [one for one in faults if any((level, one) in pictures for level in levels)] or faults
    _, *texts = matrix(rows, levels, faults)
    figure = plots.new_figure(max(7.0, 3.4 * len(levels) + 0.6), 1.45 * len(faults) + 0.9)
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
    keys = {"has authority": HOLDS, "runs": ACTS, "two instances run": TWO}
    figure.legend(
        handles=[Patch(color=colour, label=label) for label, colour in keys.items()],
        title="bars: the first round, in seconds since the fault; figures: all rounds",
        loc="outside lower center", ncols=len(keys), frameon=False, fontsize=8, title_fontsize=8,
    )  # fmt: skip
    return plots.svg(figure)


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
    for at_s, what in picture.marks:
        axis.axvline(at_s, color=MARK, linewidth=0.6, linestyle=":", zorder=0)
        axis.text(at_s, -0.6, f" {what}", fontsize=7, color=MARK)
    axis.set_yticks(range(len(nodes)), ["host", *["other"] * (len(nodes) - 1)])
    axis.set_ylim(max(2, len(nodes)) - 0.4, -1.0)
    axis.locator_params(axis="x", nbins=5)
    axis.tick_params(labelsize=7, left=False)
    axis.spines[["top", "right", "left"]].set_visible(False)
