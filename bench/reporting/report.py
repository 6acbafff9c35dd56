"""Collect samples, summarize them as rows, and print or save the rows.

A benchmark declares each `Metric`, adds its measurements to `Samples` and passes the resulting
rows to `publish`. Missing or invalid samples make a row an error. An error or a missed guard fails
the run, and a missed target does not.
"""

from __future__ import annotations

import json
import math
import os
import platform
import statistics
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import KW_ONLY, asdict, dataclass, field, replace
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path
from typing import TYPE_CHECKING, Any

from lease.version import VERSION

if TYPE_CHECKING:
    from rich.console import Console

TABLE_COLUMNS = 140  # the width that a table with notes needs


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """The statistics of one metric: `n` samples were taken out of `expected`."""

    metric: str
    unit: str
    n: int
    expected: int
    median: float | None
    min: float | None
    p95: float | None
    p99: float | None
    max: float | None
    target: float | None
    met: bool | None
    note: str
    at_least: bool = False
    is_guard: bool = False
    error: str | None = None


@dataclass(frozen=True)
class Metric:
    """A measured quantity. `target` is an upper bound, or with `at_least` a lower bound.

    The median must meet the target, or with `by_worst` every sample. With `is_guard`, the target is
    not a goal: released code meets it, so a miss is a regression or a wrong result.
    """

    name: str
    unit: str = ""
    note: str = ""
    target: float | None = None
    _: KW_ONLY
    at_least: bool = False
    by_worst: bool = False
    is_guard: bool = False

    def row(self, values: Sequence[float], expected: int, failures: Sequence[str] = ()) -> Row:
        """Summarize `values`. The row has an error if any are missing or there are `failures`."""
        ordered = sorted(values)
        error = median = met = None
        if len(ordered) != expected or failures:
            reasons = "; ".join(failures) or "no reason recorded"
            error = f"{len(ordered)} of {expected} samples: {reasons}"
        if ordered:
            median = statistics.median(ordered)
            judged = ordered[0 if self.at_least else -1] if self.by_worst else median
            if self.target is not None:
                met = judged >= self.target if self.at_least else judged <= self.target
        low, p95, p99, high = (_rounded(percentile(ordered, rank)) for rank in (0, 95, 99, 100))
        return Row(
            metric=self.name, unit=self.unit, n=len(ordered), expected=expected,
            median=_rounded(median), min=low, p95=p95, p99=p99, max=high, target=self.target,
            met=met, note=self.note, at_least=self.at_least, is_guard=self.is_guard, error=error,
        )  # fmt: skip


@dataclass(eq=False)
class Samples:
    """Measurements by metric name. `outcomes` tallies anything else that is worth reporting."""

    values: dict[str, list[float]] = field(default_factory=dict)
    failures: list[str] = field(default_factory=list)
    expected: Counter[str] = field(default_factory=Counter)
    outcomes: Counter[str] = field(default_factory=Counter)
    _errors: dict[str, list[str]] = field(default_factory=dict)
    _notes: dict[str, list[str]] = field(default_factory=dict)

    def expect(self, *names: str, count: int = 1) -> None:
        """Announce `count` more samples of each metric, so that missing ones are noticed."""
        self.expected.update(dict.fromkeys(names, count))

    def add(self, name: str, *values: float) -> None:
        self.values.setdefault(name, []).extend(values)

    def note(self, name: str, text: str) -> None:
        self._notes.setdefault(name, []).append(text)

    def fail(self, reason: object, *names: str) -> None:
        """Make the named metrics errors. Without names, explain any metric that lacks samples."""
        line = str(reason).partition("\n")[0]
        for name in names:
            self._errors.setdefault(name, []).append(line)
        if not names:
            self.failures.append(line)

    def rows(self, metrics: Sequence[Metric]) -> list[Row]:
        """Return a row for each of `metrics` that was announced with `expect`."""
        rows = []
        for metric in metrics:
            if expected := self.expected[name := metric.name]:
                values = self.values.get(name, [])
                causes = self.failures if len(values) != expected else []
                row = metric.row(values, expected, self._errors.get(name, causes))
                note = "; ".join(filter(None, (metric.note, *self._notes.get(name, ()))))
                rows.append(replace(row, note=note))
        return rows


def percentile(ordered: Sequence[float], percent: float) -> float | None:
    """Return the nearest-rank percentile of sorted samples, or None if there are none."""
    return ordered[max(0, math.ceil(len(ordered) * percent / 100) - 1)] if ordered else None


def report(bench: str, settings: Mapping[str, object], rows: Sequence[Row]) -> dict[str, Any]:
    """Build the JSON object of a run. `load` is the one-minute load average."""
    return {
        "bench": bench,
        "version": VERSION,
        "settings": dict(settings),
        "machine": {
            "cores": os.cpu_count(),
            "python": platform.python_version(),
            "load": round(os.getloadavg()[0], 2),
        },
        "rows": [
            {key: value for key, value in asdict(one).items() if key != "error" or value}
            for one in rows
        ],
    }


def publish(
    path: Path | None, bench: str, settings: Mapping[str, object], rows: Sequence[Row]
) -> int:
    """Write the JSON object if `path` is given. Return the exit code."""
    if path is not None:
        write(path, report(bench, settings, rows))
        print(f"written to {path}")
    return exit_code(rows)


def exit_code(rows: Sequence[Row]) -> int:
    """Return 1 if a row has an error or misses its guard, and otherwise 0."""
    return int(any(row.error or (row.is_guard and row.met is False) for row in rows))


def write(path: Path, content: str | Mapping[str, object]) -> None:
    """Replace a file atomically with text or JSON."""
    partial = path.with_name(path.name + ".part")
    text = content if isinstance(content, str) else json.dumps(content, indent=2) + "\n"
    partial.write_text(text)
    partial.replace(path)


def version_of(package: str) -> str:
    try:
        return version(package)
    except PackageNotFoundError:
        return "unknown"


def draw(title: str, rows: Sequence[Row], *, with_p95: bool = True) -> None:
    """Print the rows as a table."""
    from rich.console import Console
    from rich.table import Table
    from rich.text import Text

    console = Console()
    console = console if console.is_terminal else Console(width=TABLE_COLUMNS)
    if console.width < TABLE_COLUMNS:
        _draw_by_note(console, title, rows)
        return
    table = Table(title=title, title_justify="left", title_style="bold")
    columns = ("median", "min", "p95", "max") if with_p95 else ("median", "min", "max")
    for heading in ("metric", "n", *columns, "target", "", "note"):
        is_text = heading in ("metric", "note")
        table.add_column(
            heading, justify="left" if is_text else "right", no_wrap=heading == "metric"
        )
    for one in rows:
        note = Text(one.error, "bold red") if one.error else Text(one.note)
        table.add_row(*_cells(one, columns), note)
    console.print(table)


def _draw_by_note(console: Console, title: str, rows: Sequence[Row]) -> None:
    """Fit a narrow terminal: each note heads a table of its own, which has no p95."""
    from rich.table import Table
    from rich.text import Text

    console.print(Text(title, "bold"))
    columns = ("median", "min", "max")
    for note in dict.fromkeys(one.note for one in rows):
        group = [one for one in rows if one.note == note]
        table = Table(box=None, padding=(0, 0, 0, 1))
        is_short = all(len(one.metric) <= console.width // 3 for one in group)
        table.add_column("metric", no_wrap=is_short, overflow="fold")
        for heading in ("n", *columns, "target", ""):
            table.add_column(heading, justify="right", no_wrap=heading != "target", overflow="fold")
        for one in group:
            table.add_row(*_cells(one, columns))
        console.print(Text(f"\n{note}"), table)
        for error in dict.fromkeys(one.error for one in group if one.error):
            console.print(Text(error, "bold red"))
    console.print()


def _cells(row: Row, columns: Sequence[str]) -> list[str]:
    verdict = {True: "[green]met", False: "[bold red]missed", None: ""}[row.met]
    values = (shown(getattr(row, name), row.unit) for name in columns)
    return [row.metric, f"{row.n}/{row.expected}", *values, target_of(row), verdict]


@contextmanager
def progress(title: str, total: int) -> Iterator[Callable[[], None]]:
    """Show a progress bar if stderr is a terminal. Yields a function that advances it by one."""
    from rich.console import Console
    from rich.progress import Progress

    console = Console(stderr=True)
    with Progress(console=console, transient=True, disable=not console.is_terminal) as bar:
        task = bar.add_task(title, total=total)
        yield lambda: bar.advance(task)


def target_of(row: Row) -> str:
    """Format the target, such as `≤ 0.5 s`."""
    if row.target is None:
        return ""
    bound = f"{'≥' if row.at_least else '≤'} {shown(row.target, row.unit)}"
    return f"{bound} (guard)" if row.is_guard else bound


def shown(value: float | None, unit: str = "") -> str:
    """Format a value with four significant digits, such as `1,903,000` or `0.2924`."""
    if value is None:
        return "-"
    if abs(value) >= 1000:
        return f"{round(value, 4 - len(str(int(abs(value))))):,.0f} {unit}".rstrip()
    return f"{value:.4g} {unit}".rstrip()


def _rounded(value: float | None) -> float | None:
    return None if value is None else round(value, 6)
