"""`tenure limits`: list the limits of steps, and change or pause one."""

import argparse
import json

from lease.terminal import note, printable
from node.base.exit_codes import FAILED, OK, USAGE
from node.cli.inspection import Get, gaps, span
from node.cli.usage import fail
from node.cli.work import COMMAND_S, Json, Post

ACTIONS = ("list", "set", "reset", "pause", "resume")
_BOUNDS = ("running", "running_per_tenant", "per_second")
_IDLE = {"running": 0, "waiting": 0, "oldest_s": 0.0, "overridden": [], "is_paused": False}


def add_limits_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the arguments of all actions."""
    add = parser.add_argument
    text = "set overrides bounds until reset; pause starts no more steps until resume (list)"
    add("action", metavar="|".join(ACTIONS), choices=ACTIONS, nargs="?", default="list", help=text)
    add("name", metavar="NAME", nargs="?", help="a limit with all its keys, or NAME/KEY for one")
    add("--running", type=int, metavar="N", help="for set: steps at once")
    add("--running-per-tenant", type=int, metavar="N", help="for set: steps of one tenant at once")
    add("--per-second", type=float, metavar="N", help="for set: starts per second")


def run_limits(arguments: argparse.Namespace, get: Get, post: Post) -> int:
    """Run an action, and return its exit code. That is 1 for an incomplete list."""
    bounds = {each: value for each in _BOUNDS if (value := getattr(arguments, each)) is not None}
    if (arguments.name is None) != (arguments.action == "list"):
        return fail("list takes no NAME, and each other action needs one", USAGE)
    if bool(bounds) != (arguments.action == "set"):
        return fail("pass --running, --running-per-tenant or --per-second to set only", USAGE)
    if arguments.action == "list":
        found = get("/limits", COMMAND_S)
        rows, missing = found["limits"], gaps(found)
        count = found.get("count", 0)  # release 0.14 sends none
        if is_cut := count > len(rows):
            note(f"these are {len(rows)} of {count} limits: the paused and the busiest")
        unlisted = found["declared"].keys() - {row["name"] for row in rows}
        idle = () if missing or is_cut else sorted(unlisted)
        rows += [_IDLE | {"name": name, "bounds": found["declared"][name]} for name in idle]
    else:
        order = {"name": arguments.name, "timeout_s": arguments.timeout_s, **bounds}
        rows, missing = [post(f"/limits/{arguments.action}", order, COMMAND_S)], []
    if not arguments.json:
        print(f"{'NAME':<28} {'RUNNING':>7} {'WAITING':>7} {'OLDEST':>7}  BOUNDS")
    for row in rows:
        print(json.dumps(row) if arguments.json else printable(_line(row)))
    for gap in missing:
        note(gap)
    return FAILED if missing else OK


def _line(row: Json) -> str:
    words = ["paused"] if row["is_paused"] else []
    for name, value in row["bounds"].items():
        words.append(f"{name}={value:g}{' (overridden)' if name in row['overridden'] else ''}")
    oldest = span(row["oldest_s"]) if row["waiting"] else "-"
    start = f"{row['name']:<28} {row['running']:>7} {row['waiting']:>7}"
    return f"{start} {oldest:>7}  {', '.join(words)}"
