"""`tenure state`: its arguments, and exporting or replacing an actor's stored state as JSON."""

import argparse
import json
import sys
from typing import Any

from lease.terminal import note, printable
from node.base.exit_codes import OK, USAGE
from node.base.times import parse_time
from node.cli.inspection import Get, route
from node.cli.state_history import print_history
from node.cli.usage import fail
from node.cli.work import COMMAND_S, Post
from node.errors import MessageError

FILE_BYTES_MAX = 64 << 20  # with its indentation
_EXPORT = frozenset({"name", "seq", "version"})
_PERIOD = frozenset({"since", "until", "method"})
_USAGES = {
    "get": ("NAME [--at TIME]; redirect its output to a file", {"at"}),
    "set": ("NAME FILE [--if-seq N]", {"file", "if_seq"}),
    "history": ("NAME [--limit N]", {"limit"}),
    "repair": (
        (
            "TYPE [MODULE:FUNCTION] --since TIME --until TIME --method NAME, or TYPE "
            "MODULE:FUNCTION [--at TIME]; and [--dry-run] [--label TEXT] [--after ID]; with a "
            "function, also [--include-changed]"
        ),
        {"file", "at", "dry_run", "label", "after", "include_changed", *_PERIOD},
    ),
}


def add_state_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the arguments of all actions."""
    add = parser.add_argument
    text = "print the state, replace it, list its changes, or repair a type's states"
    add("action", metavar="|".join(_USAGES), choices=_USAGES, help=text)
    add("name", metavar="NAME", help="TYPE/ID of an entity; TYPE for a singleton, and for repair")
    text = "for set: the edited output of get, or - for stdin; for repair: MODULE:FUNCTION"
    add("file", metavar="FILE", nargs="?", help=text)
    text = "for set: the seq that get has shown, if FILE is a bare state or another export"
    add("--if-seq", metavar="N", type=int, help=text)
    text = "for get and repair: the state at this time, such as 2026-03-01T09:30:00Z"
    add("--at", metavar="TIME", type=_time, help=text)
    add("--since", metavar="TIME", type=_time, help="for repair: when the bad code first ran")
    add("--until", metavar="TIME", type=_time, help="for repair: when the bad code last ran")
    text = "for repair: a method whose changes were wrong, or '*' for all; can be repeated"
    add("--method", metavar="NAME", action="append", help=text)
    text = "for repair with a function: also take the states that may be correct by now"
    add("--include-changed", action="store_true", default=None, help=text)
    add("--after", metavar="ID", help="for repair: continue a run, as its last report says")
    add("--limit", metavar="N", type=int, help="for history: print only the latest changes (all)")
    text = "for repair: show counts and sample differences; change nothing"
    add("--dry-run", action="store_true", default=None, help=text)
    text = "for repair: name a separate repair, which may change the same states again"
    add("--label", metavar="TEXT", help=text)


def _time(text: str) -> str:
    """Return one spelling of each time, because it is part of a repair's name."""
    try:
        return parse_time(text).isoformat()
    except ValueError as error:
        raise argparse.ArgumentTypeError(str(error)) from None


def misuse_of_state(arguments: argparse.Namespace) -> str:
    """Return what is wrong with the arguments of an action; empty if nothing."""
    usage, allowed = _USAGES[arguments.action]
    options = {name for _, names in _USAGES.values() for name in names}
    given = {name for name in options if getattr(arguments, name) is not None}
    needed = allowed & {"file"}
    if given & _PERIOD:
        needed, allowed = set(_PERIOD), allowed - {"at"}
    if "include_changed" in given:
        needed.add("file")
    if given - allowed or needed - given:
        return f"{arguments.action} takes {usage}"
    if "since" in given and arguments.since > arguments.until:
        return "--since must not be after --until"
    return "--limit must be 1 or more" if "limit" in given and arguments.limit < 1 else ""


def run_state(arguments: argparse.Namespace, get: Get, post: Post) -> int:
    """Run an action on one actor, and return its exit code."""
    if arguments.action == "history":
        return print_history(arguments, get)
    if arguments.action == "get":
        time = {} if arguments.at is None else {"at": arguments.at}
        found = get(route("/state", name=arguments.name, **time), COMMAND_S)
        if text := found.pop("note", ""):
            note(text)
        print(json.dumps(found, indent=2))
        if "problem" in found:
            note(f"its actor cannot start{' with it' if time else ''}: {found['problem']}")
        return OK
    try:
        change = _change(_read(arguments.file), arguments.name, arguments.if_seq)
    except (OSError, MessageError) as error:
        return fail(f"cannot use {arguments.file}: {error}", USAGE)
    done = post("/state/set", change | {"timeout_s": arguments.timeout_s}, COMMAND_S)
    if "note" in done:
        note(f"{done['note']}; check the effects of its calls")
    line = f"replaced the state of {done['name']}, which now has seq {done['seq']}"
    print(json.dumps(done) if arguments.json else printable(line))
    return OK


def _read(path: str) -> object:
    from node.serialization.json_edits import parse_json

    with sys.stdin.buffer if path == "-" else open(path, "rb") as file:
        data = file.read(FILE_BYTES_MAX + 1)
    if len(data) > FILE_BYTES_MAX:
        raise MessageError(f"it has more than {FILE_BYTES_MAX} bytes")
    return parse_json(data)


def _change(document: Any, name: str, seq: int | None) -> dict[str, Any]:
    is_export = isinstance(document, dict) and document.keys() >= _EXPORT
    change: dict[str, Any] = document if is_export else {"state": document}
    if seq is not None:
        return change | {"name": name, "seq": seq}
    if not is_export:
        raise MessageError(
            "it lacks the name, seq and version that `state get` prints; keep those, or pass a "
            "bare state with --if-seq"
        )
    if change["name"] != name:
        raise MessageError(f"it is the state of {change['name']!r:.80}; to copy it, pass --if-seq")
    return change
