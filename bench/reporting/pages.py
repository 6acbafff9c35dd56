"""Write results as Markdown pages. Rerunning a measurement replaces only its own section."""

from __future__ import annotations

import fcntl
import os
import platform
import re
import sysconfig
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from bench.reporting.report import Row, shown, target_of, write
from lease.version import VERSION

TABLE_HEAD = (
    "| Metric | Median | Range | Samples | Guard | Result | Note |\n"
    "| --- | ---: | ---: | ---: | ---: | --- | --- |"
)


@dataclass(frozen=True)
class Page:
    """A results page. Sections follow `order`, and otherwise the alphabet.

    A page shows guards only. A target is a goal for tuning, and promises nothing.
    """

    file: str
    title: str
    introduction: str
    order: Sequence[str] = ()

    def write(
        self,
        directory: Path,
        section: str,
        command: str,
        rows: Sequence[Row],
        notes: Sequence[str] = (),
        *,
        lead: Sequence[str] = (),
        plots: Mapping[str, str] | None = None,
    ) -> Path:
        """Add or replace one section and return the page's path.

        `lead` and `notes` are paragraphs above and below the table. `plots` maps file names to SVG
        text. Concurrent writers wait for each other.
        """
        directory.mkdir(parents=True, exist_ok=True)
        parts = [f"## {section}", f"    {command}", machine()]
        if "--quick" in command:
            parts.append("**Smoke test: these figures are unreliable.**")
        parts += lead
        for name, svg in (plots or {}).items():
            write(directory / name, svg)
            parts.append(f"![Plot: {section}]({name})")
        parts += ["\n".join([TABLE_HEAD, *map(_table_line, rows)]), *notes]
        path = directory / self.file
        lock = os.open(directory, os.O_RDONLY | os.O_DIRECTORY)
        try:
            fcntl.flock(lock, fcntl.LOCK_EX)
            old = path.read_text() if path.exists() else ""
            write(path, self._merge(old, "\n\n".join(parts)))
        finally:
            os.close(lock)
        print(f"written to {path}")
        return path

    def _merge(self, page: str, section: str) -> str:
        texts = [*re.split(r"^(?=## )", page, flags=re.MULTILINE)[1:], section]
        sections = {text[3:].partition("\n")[0]: text.rstrip() for text in texts}
        titles = dict.fromkeys([*self.order, *sorted(sections)])
        ordered = [sections[title] for title in titles if title in sections]
        return "\n\n".join([f"# {self.title}", self.introduction, *ordered]) + "\n"


def machine() -> str:
    """Describe the machine, the versions and the date in one line."""
    cpus = Path("/proc/cpuinfo")
    model = re.search(r"(?m)^model name\s*: (.+)", cpus.read_text()) if cpus.exists() else None
    is_optimized = "--enable-optimizations" in (sysconfig.get_config_var("CONFIG_ARGS") or "")
    return (
        f"{model[1] if model else platform.machine()}, "
        f"{os.cpu_count()} cores, load {os.getloadavg()[0]:.1f}; tenure {VERSION} on "
        f"Python {platform.python_version()}, built {'with' if is_optimized else 'without'} "
        f"`--enable-optimizations`. Measured on {time.strftime('%Y-%m-%d')}."
    )


def _table_line(row: Row) -> str:
    note = f"**{row.error}**" if row.error else row.note
    cells = (
        f"`{row.metric}`",
        shown(row.median, row.unit),
        f"{shown(row.min)} … {shown(row.max)}" if row.n else "-",
        f"{row.n}" if row.n == row.expected else f"{row.n} of {row.expected}",
        target_of(row).removesuffix(" (guard)") if row.is_guard else "",
        {True: "met", False: "**missed**", None: ""}[row.met] if row.is_guard else "",
        note.replace("|", "\\|").replace("\n", " "),
    )
    return "| " + " | ".join(cells) + " |"
