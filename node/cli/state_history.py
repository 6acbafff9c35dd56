"""`tenure state history`: print the changes of an actor, newest first."""

import argparse
import json
from collections.abc import Iterator
from typing import Any

from lease.terminal import note, printable
from node.base.exit_codes import OK
from node.cli.inspection import Get, route
from node.cli.work import COMMAND_S

PAGE = 100

Json = dict[str, Any]


def print_history(arguments: argparse.Namespace, get: Get) -> int:
    """Print page by page, and return the exit code."""
    before, left = "", arguments.limit or float("inf")
    while before is not None and left > 0:
        query = {"name": arguments.name, "before": before, "limit": min(left, PAGE)}
        page = get(route("/state/history", **query), COMMAND_S)
        for change in page["changes"]:
            lines = [json.dumps(change)] if arguments.json else _lines(change)
            print("\n".join(map(printable, lines)), flush=True)
        before, left = page["next"], left - len(page["changes"])
    if page["kept_s"] is None:
        note("its class records no history: add history=timedelta(days=7) to the class statement")
    elif page["since"]:
        note(f"its history begins at {page['since']}")
    return OK


def _lines(change: Json) -> Iterator[str]:
    if change.get("gap"):
        yield f"{change['at']}  gap: after this time, code without history= has changed it"
        return
    given = change.get("arguments")
    if isinstance(given, dict):
        given = ", ".join(f"{name}={_text(value)}" for name, value in given.items())
    call = change["call"] + ("" if given is None else f"({given})")
    yield f"{change['at']}  {call}  by {change['cause']} {change['detail']}".rstrip()
    yield from diff_lines(change["diff"])
    if change["more_entries"]:
        yield f"    and {change['more_entries']} entries of its map that are not recorded"


def diff_lines(diff: list[Json]) -> Iterator[str]:
    """Format the differences of one change."""
    for each in diff:
        old, new = (_text(each[side]) if side in each else "(none)" for side in ("old", "new"))
        yield f"    {each['path']}: {old} -> {new}" if len(each) > 1 else f"    {each['path']}"
    if not diff:
        yield "    no visible difference"


def _text(value: object) -> str:
    return json.dumps(value, ensure_ascii=False)
