"""Draw plots with matplotlib, imported on first use. The same data gives the same SVG text."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from bench.reporting.report import shown

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

Point = tuple[float, float]


def new_figure(width: float = 7.5, height: float = 4.0) -> Figure:
    from matplotlib.figure import Figure

    return Figure(figsize=(width, height), layout="constrained")


def svg(figure: Figure) -> str:
    from matplotlib import rc_context

    output = io.StringIO()
    metadata = dict.fromkeys(("Creator", "Date", "Format", "Type"))
    # Text instead of glyph outlines makes the file much smaller.
    with rc_context({"svg.fonttype": "none", "svg.hashsalt": "bench"}):
        figure.savefig(output, format="svg", metadata=metadata)
    return output.getvalue()


def lines(
    title: str,
    x_label: str,
    series: Mapping[str, Sequence[Point]],
    limit: float | None = None,
    *,
    unit: str = "s",
) -> str | None:
    """Plot values over a logarithmic x axis, with `limit` as a dashed line. None without data."""
    ticks = sorted({x for points in series.values() for x, _ in points})
    if not ticks:
        return None
    figure = new_figure()
    axes = figure.subplots()
    for name, points in series.items():
        axes.plot([x for x, _ in points], [y for _, y in points], marker="o", label=name)
    axes.set(xscale="log", xlabel=x_label)
    axes.set_xticks(ticks, [shown(tick) for tick in ticks])
    axes.minorticks_off()
    _decorate(axes, title, unit, limit)
    return svg(figure)


def bars(
    title: str,
    unit: str,
    groups: Mapping[str, Mapping[str, float]],
    limit: float | None = None,
    *,
    log: bool = False,
) -> str | None:
    """Plot one labelled bar per group and name. None without data."""
    names = list(dict.fromkeys(name for group in groups.values() for name in group))
    if not names:
        return None
    figure = new_figure()
    axes = figure.subplots()
    width = 0.8 / len(names)
    for place, name in enumerate(names):
        values = {x: group[name] for x, group in enumerate(groups.values()) if name in group}
        offsets = [x - 0.4 + (place + 0.5) * width for x in values]
        drawn = axes.bar(offsets, list(values.values()), width * 0.9, label=name)
        axes.bar_label(drawn, [shown(value) for value in values.values()], fontsize=8)
    axes.set_xticks(range(len(groups)), list(groups))
    if log:
        axes.set_yscale("symlog")  # Unlike "log", it can show zero.
    _decorate(axes, title, unit, limit)
    return svg(figure)


def _decorate(axes: Axes, title: str, unit: str, limit: float | None) -> None:
    if limit is not None:
        axes.axhline(limit, color="#b00020", linestyle="--", label=f"target {shown(limit)}")
    axes.set(title=title, ylabel=unit, ylim=(0, None))
    axes.spines[["top", "right"]].set_visible(False)
    axes.legend(loc="upper left", bbox_to_anchor=(1, 1), frameon=False)
