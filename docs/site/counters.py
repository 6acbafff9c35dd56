"""Make the page of the metrics' counters from `counters.toml`."""

from __future__ import annotations

import tomllib


def page(source: str) -> str:
    """Return the Markdown page for the text of `counters.toml`, with a table for each group."""
    data = tomllib.loads(source)
    lines = ["# Counters", "", data["introduction"]]
    for group in data["groups"]:
        lines += ["", f"## {group['title']}", ""]
        if "note" in group:
            lines += [group["note"], ""]
        lines += ["| Counter | Counts |", "| --- | --- |"]
        for row in group["counters"]:
            names = ", ".join(f"`{name}`" for name in row["names"])
            lines.append(f"| {names} | {row['counts']} |")
    return "\n".join(lines) + "\n"
