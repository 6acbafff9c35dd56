"""Make a page of docstrings for each table of docs/api.md, and link the table's names to it.

That page lists the names of each part of the API, and `members.toml` the members of its classes.
The page's last section explains the errors that those parts list, so its tables get no pages.
"""

from __future__ import annotations

import dataclasses
import enum
import inspect
import pkgutil
import re
import tomllib
from pathlib import Path

# The classes that have a table of members, but that a program only receives from the system.
NOT_EXPORTED = {
    "BoundJob": "node.methods.calls",
    "BoundMethod": "node.methods.calls",
    "Cluster": "node.services.cluster.api",
    "Sharding": "node.placement.entities.api",
    "Singletons": "node.placement.singletons.api",
}
SHOWN = tomllib.loads(Path(__file__).with_name("members.toml").read_text())
ERRORS = "\n## Errors\n"
ROW = re.compile(r"\| (?P<names>`[^|]+`) \|")
NAME = re.compile(r"`(?:await )?(?P<name>[\w.]+)[^`]*`")


@dataclasses.dataclass
class Table:
    """A table of names, or of the members of the class `owner`. Each path is fully qualified."""

    part: str
    title: str
    owner: str
    paths: list[str] = dataclasses.field(default_factory=list)


def read(index: str) -> tuple[str, list[Table]]:
    """Return `index` with its names linked, and its tables of names."""
    tables: list[Table] = []
    lines = []
    part = heading = ""
    names, separator, errors = index.partition(ERRORS)

    def link(found: re.Match[str]) -> str:
        scope = tables[-1].owner or heading.strip("`") or "node"
        path = found["name"] if "." in found["name"] else f"{scope}.{found['name']}"
        tables[-1].paths.append(path)
        return f"[{found[0]}](#{path})"

    for line in names.splitlines():
        if line.startswith("## "):
            part = line[3:]
            heading = ""
        elif line.startswith("### "):
            heading = line[4:]
        elif row := ROW.match(line):
            line = f"| {NAME.sub(link, row['names'])} |{line[row.end() :]}"
        elif part and line.startswith("| ") and "---" not in line:
            header = re.sub(r"\[|\]\(.*?\)", "", line.split("|")[1]).strip()
            owner = f"{NOT_EXPORTED.get(heading, 'node')}.{heading}" if header == "Member" else ""
            tables.append(Table(part, heading.strip("`") or header, owner))
        lines.append(line)
    return "\n".join(lines) + "\n" + separator + errors, tables


def table_pages(tables: list[Table]) -> dict[str, str]:
    """Return the page of each table, by file name."""
    owners = {table.owner for table in tables}
    pages = {}
    for table in tables:
        if table.owner:
            entries = [_entry(table.owner, [path.rpartition(".")[2] for path in table.paths])]
        else:
            entries = [_entry(path) for path in table.paths if path not in owners]
        pages[_file(table.title)] = _page(table.title, ".. highlight:: python\n", *entries)
    return pages


def part_pages(tables: list[Table]) -> dict[str, str]:
    """Return the page of each part, which lists those of its tables, by file name."""
    pages = {}
    for part in dict.fromkeys(table.part for table in tables):
        entries = [f"   {_file(table.title)}" for table in tables if table.part == part]
        pages[_file(part)] = _page(part, ".. toctree::\n   :maxdepth: 2\n", *entries)
    return pages


def _file(title: str) -> str:
    return re.sub(r"\W+", "-", title.lower()) + ".rst"


def _page(title: str, *lines: str) -> str:
    return "\n".join([title, "=" * len(title), "", *lines, ""])


def _entry(path: str, members: list[str] | None = None) -> str:
    value = pkgutil.resolve_name(path)
    if not inspect.isclass(value):
        return f".. autofunction:: {path}\n"
    # An empty signature hides a constructor that only the system calls.
    is_called = value.__name__ in SHOWN["constructed"] or (_fields(value) and not members)
    lines = [f".. autoclass:: {path}{'' if is_called else '()'}"]
    always = value.__members__ if issubclass(value, enum.Enum) else _fields(value)
    if shown := members or [*always, *SHOWN["members"].get(value.__name__, ())]:
        lines += [f":members: {', '.join(shown)}", ":undoc-members:"]
    if issubclass(value, BaseException) or value.__name__ in SHOWN["derived"]:
        lines.append(":show-inheritance:")
    return "\n   ".join(lines) + "\n"


def _fields(cls: type) -> list[str]:
    if dataclasses.is_dataclass(cls):
        return [field.name for field in dataclasses.fields(cls) if field.name[0] != "_"]
    return list(getattr(cls, "_fields", ()))
