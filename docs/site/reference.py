"""Make a page of docstrings for each table of docs/api.md, and link the table's names to it."""

from __future__ import annotations

import dataclasses
import enum
import importlib
import inspect
import re

# The classes that have a table of members, but that a program only receives from the system.
NOT_EXPORTED = {
    "Cluster": "node.cluster.api",
    "Sharding": "node.entities.api",
    "Singletons": "node.singletons.api",
}
# Internal members whose names the manual uses for something else.
INTERNAL = {
    "Authority": {"watch", "unwatch"},
    "BlockingClient": {"runtime"},
    "Client": {"runtime"},
    "Feed": {"schema", "stored", "decode"},
    "Settings": {"gossip", "strategy", "singleton", "agreement"},
}
ROW = re.compile(r"\| (?P<names>`[^|]+`) \|")
NAME = re.compile(r"(?P<code>`(?:await )?(?P<name>\w+)[^`]*`)")


def expand(index: str, manual: str) -> tuple[str, dict[str, str]]:
    """Return `index` with its names linked, and the pages that they link to, by file name."""
    groups: dict[str, list[str]] = {}
    members: dict[str, list[str]] = {}
    module = owner = title = ""
    lines = []
    for line in index.splitlines():
        if line.startswith("## "):
            module, owner = line[3:].strip("`"), ""
        elif line.startswith("### "):
            owner = f"{NOT_EXPORTED.get(line[4:], module)}.{line[4:]}"
            groups[line[4:]], members[owner] = [owner], []
        elif row := ROW.match(line):
            names = [found["name"] for found in NAME.finditer(row["names"])]
            if owner:
                members[owner] += names
            else:
                groups.setdefault(title, []).extend(f"{module}.{name}" for name in names)
            links = NAME.sub(rf"[\g<code>](#{owner or module}.\g<name>)", row["names"])
            line = f"| {links} |{line[row.end() :]}"
        elif line.startswith("| ") and "---" not in line:
            header = re.sub(r"\[|\]\(.*?\)", "", line.split("|")[1]).strip()
            title = module if header == "Name" else header
        lines.append(line)

    code = " ".join(re.findall(r"(?s)```.*?```|`[^`]+`", manual))
    listed = {_resolve(path) for paths in groups.values() for path in paths}
    pages = {}
    for title, paths in groups.items():
        here = [path for path in paths if path not in members or len(paths) == 1]
        entries = [_entry(path, members.get(path), listed, code) for path in here]
        name = re.sub(r"\W+", "-", title.lower())
        pages[f"{name}.rst"] = "\n".join([title, "=" * len(title), "", *entries])
    return "\n".join(lines) + "\n", pages


def _resolve(path: str) -> object:
    module, _, name = path.rpartition(".")
    return getattr(importlib.import_module(module), name)


def _entry(path: str, members: list[str] | None, listed: set[object], code: str) -> str:
    value = _resolve(path)
    if not inspect.isclass(value):
        return f".. autofunction:: {path}\n"
    # An empty signature hides a constructor that only the system calls.
    is_called = _fields(value) or re.search(rf"\b{value.__name__}(\[\w+\])?\(", code)
    lines = [f".. autoclass:: {path}{'' if is_called else '()'}"]
    if shown := members or _documented_members(value, listed, code):
        lines += [f":members: {', '.join(shown)}", ":undoc-members:"]
    if issubclass(value, BaseException) or listed.issuperset(value.__bases__):
        lines.append(":show-inheritance:")
    return "\n   ".join(lines) + "\n"


def _fields(cls: type) -> list[str]:
    if dataclasses.is_dataclass(cls):
        return [field.name for field in dataclasses.fields(cls)]
    return list(getattr(cls, "_fields", ()))


def _documented_members(cls: type, listed: set[object], code: str) -> list[str]:
    """The fields, and the members that the manual uses, which are those that a release promises.

    Members of a base class that has its own entry are left to that entry.
    """
    package = cls.__module__.partition(".")[0]
    bases = [base for base in cls.__mro__ if base.__module__.partition(".")[0] == package]
    names = {base: {*inspect.get_annotations(base), *vars(base)} for base in bases}
    inherited = {name for base in bases[1:] if base in listed for name in names[base]}
    own = set().union(*names.values()) - inherited - INTERNAL.get(cls.__name__, set())
    always = cls.__members__ if issubclass(cls, enum.Enum) else _fields(cls)
    used = {name for name in own if name in always or re.search(rf"[.`]{name}\b", code)}
    return sorted(name for name in used if not name.startswith("_"))
