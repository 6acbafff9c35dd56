"""The comparison's metrics, tables and chart."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING

from bench.failover.contest.lane import IDLE
from bench.failover.contest.roster import CONTESTANTS, FAULTS
from bench.failover.contest.trial import BLOCK_S
from bench.reporting import plots
from bench.reporting.report import Metric, Row

if TYPE_CHECKING:
    from matplotlib.axes import Axes

COSTS = {
    "replicas_cpu": "Three replicas, % of a core",
    "replicas_mb": "Three replicas, MB",
    "store_cpu": "Store, % of a core",
    "store_mb": "Store, MB",
}
SIDECAR_COSTS = {
    "sidecar_cpu": "% of a core",
    "sidecar_rss_mb": "RSS, MB",
    "sidecar_pss_mb": "PSS, MB",
    "sidecar_mb": "PSS without mapped files, MB",
}
SIDECAR_TARGETS = {"sidecar_cpu": 0.5, "sidecar_pss_mb": 30.0}
CRASH_GUARD_GAP_S = 0.5  # This is the target after a killed container.
TENURE_COLOUR, PEER_COLOUR, LATE_COLOUR = "#1f6fb4", "#a9b1ba", "#c62828"


def metrics_of(name: str, step: str) -> dict[str, Metric]:
    """Return the metrics of one step of a contestant, by the keys of the step's figures."""
    contestant = CONTESTANTS[name]
    if step == IDLE:
        keys = [key for key in COSTS if contestant.servers or key.startswith("replicas")]
        keys += SIDECAR_COSTS if contestant.crash_guard == "sidecar" else ()
        return {
            key: Metric(
                metric_name(name, step, key),
                "%" if "cpu" in key else "MB",
                target=SIDECAR_TARGETS.get(key),
            )
            for key in keys
        }
    target_s = CRASH_GUARD_GAP_S if contestant.crash_guard and step == "container" else None
    times = {"gap_s": Metric(metric_name(name, step, "gap_s"), "s", target=target_s)}
    if contestant.has_calls:
        times["call_s"] = Metric(metric_name(name, step, "call_s"), "s")
    if step == "block" and not contestant.replaces_blocked_code:
        times = {"successors": Metric(metric_name(name, step, "successors"))}
    late = Metric(metric_name(name, step, "late_acts"))
    if contestant.is_guarded(step):
        late = Metric(late.name, target=0, by_worst=True, is_guard=True)
    return times | {"late_acts": late}


def metric_name(name: str, step: str, key: str) -> str:
    return f"{name}_{step}_{key}".replace("-", "_")


def rounded(value: float | None) -> str:
    """Format a figure with two significant digits, and no more than two decimals."""
    if value is None:
        return "failed"
    decimals = 0 if value >= 9.95 else 1 if value >= 0.995 else 2
    return f"{value:.{decimals}f}"


def with_range(row: Row) -> str:
    low, middle, high = map(rounded, (row.min, row.median, row.max))
    return middle if low == high else f"{middle} ({low}–{high})"


def _is_time(gap: Row) -> bool:
    """Return False for the count of successors, which replaces a gap that has no end."""
    return gap.unit == "s"


def _gap(row: Row) -> str:
    if _is_time(row):
        return with_range(row)
    return "a successor in some rounds" if row.max else f"no successor in {BLOCK_S:g} s"


def worst(row: Row) -> str:
    return f"**{row.max:.0f}**" if row.max else "0"


def table(
    heads: Sequence[str], rows: Mapping[str, Sequence[Row | None]], show: Callable[[Row], str]
) -> str:
    """Return a Markdown table with a line for each label that has a row, or "" if none has."""

    def cell(row: Row | None) -> str:
        if row is None:
            return ""
        if not row.n:
            return "failed"
        return show(row) + (f", {row.n} of {row.expected} rounds" if row.error else "")

    body = [[label, *map(cell, own)] for label, own in rows.items() if any(own)]
    lines = [heads, ["---", *["---:"] * (len(heads) - 1)], *body]
    return "\n".join(f"| {' | '.join(line)} |" for line in lines) if body else ""


class Results:
    """Presents rows. Contestants and faults without a row are left out."""

    def __init__(self, rows: Sequence[Row]) -> None:
        self._rows = {row.metric: row for row in rows}
        self._names = [
            name for name in CONTESTANTS if any(self._row(name, fault, "gap_s") for fault in FAULTS)
        ]
        self._faults = [
            fault
            for fault in FAULTS
            if any(self._row(name, fault, "gap_s") for name in self._names)
        ]

    def _row(self, name: str, step: str, key: str) -> Row | None:
        row = self._rows.get(metric_name(name, step, key))
        if row is None and key == "gap_s":
            return self._row(name, step, "successors")
        return row

    def tables(self) -> list[str]:
        """Return the Markdown tables of the gaps, late acts, calls and idle costs."""

        def by_fault(key: str) -> dict[str, tuple[str, str]]:
            return {FAULTS[fault]: (fault, key) for fault in self._faults}

        def idle(costs: Mapping[str, str]) -> dict[str, tuple[str, str]]:
            return {head: (IDLE, key) for key, head in costs.items()}

        tables = [
            self._table("Gap, seconds", by_fault("gap_s"), _gap),
            self._table("Late acts, worst round", by_fault("late_acts"), worst),
            self._table("Longest call, seconds", by_fault("call_s"), with_range),
            self._table("Idle", idle(COSTS), with_range),
            self._table("One idle sidecar", idle(SIDECAR_COSTS), with_range),
        ]
        return [table for table in tables if table]

    def _table(
        self, title: str, columns: Mapping[str, tuple[str, str]], show: Callable[[Row], str]
    ) -> str:
        rows = {
            CONTESTANTS[name].label: [self._row(name, *column) for column in columns.values()]
            for name in self._names
        }
        return table([title, *columns], rows, show)

    def chart(self) -> str:
        """Return the SVG text of the gaps, with one panel per fault and one scale for all."""
        columns = min(4, len(self._faults))
        lines = -(-len(self._faults) // columns)
        figure = plots.new_figure(10.5, 0.9 + lines * (0.5 + 0.23 * len(self._names)))
        panels = list(figure.subplots(lines, columns, sharey=True, squeeze=False).flat)
        gaps_s = [row.max for name, row in self._rows.items() if "gap_s" in name and row.max]
        longest_s = max(gaps_s, default=1.0)
        for axes, fault in zip(panels, self._faults, strict=False):
            self._draw_panel(axes, fault)
            axes.set_xlim(0, longest_s * 1.6)  # The labels stand to the right of the bars.
        for axes in panels[len(self._faults) :]:
            axes.set_visible(False)
        title = "Seconds without an acting scheduler: median and range, shorter is better"
        figure.suptitle(f"{title}\nThe acts of a lost machine or of blocked code do not count")
        legend = (
            "Red: a former holder still acted after its successor (late acts in the worst round)"
        )
        figure.supxlabel(legend, color=LATE_COLOUR, fontsize=9)
        return plots.svg(figure)

    def _draw_panel(self, axes: Axes, fault: str) -> None:
        for place, name in enumerate(self._names):
            gap = self._row(name, fault, "gap_s")
            late = self._row(name, fault, "late_acts")
            if gap is None or gap.median is None or gap.min is None or gap.max is None:
                text = " failed" if gap else " has no separate store"
                axes.text(0, place, text, va="center", fontsize=8, color="dimgray")
                continue
            text = rounded(gap.median) if _is_time(gap) else _gap(gap)
            colour = TENURE_COLOUR if name.startswith("tenure") else PEER_COLOUR
            ink = "black" if _is_time(gap) else "dimgray"
            if late is not None and late.max:
                text += f", {late.max:.0f} late"
                colour = LATE_COLOUR
                ink = LATE_COLOUR
            if not _is_time(gap):
                axes.text(0, place, f" {text}", va="center", fontsize=8, color=ink)
                continue
            axes.barh(place, gap.median, 0.7, color=colour)
            axes.hlines(place, gap.min, gap.max, color="black", linewidth=0.8)
            axes.annotate(
                text, (gap.max, place), (3, 0), textcoords="offset points", va="center",
                fontsize=9, color=ink,
            )  # fmt: skip
        labels = [CONTESTANTS[name].label.replace("`", "") for name in self._names]
        axes.set_yticks(range(len(labels)), labels, fontsize=9)
        axes.set(ylim=(len(labels) - 0.4, -0.6), xticks=[])
        axes.set_title(FAULTS[fault], loc="left", fontsize=10, fontweight="bold")
        axes.tick_params(left=False)
        axes.spines[["top", "right", "bottom"]].set_visible(False)
