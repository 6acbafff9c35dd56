"""`tenure state`: export an actor's stored state as JSON, or replace it."""

from __future__ import annotations

import argparse
import json
import sys
from typing import Any

from lease.terminal import note, printable
from node.cli.inspection import Get, route
from node.cli.usage import fail
from node.cli.work import COMMAND_S, Post
from node.errors import MessageError
from node.exit_codes import OK, USAGE

FILE_BYTES_MAX = 64 << 20  # with its indentation
_EXPORT = frozenset({"name", "seq", "version"})


def add_state_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the arguments of both actions."""
    add = parser.add_argument
    add("action", metavar="get|set", choices=("get", "set"), help="print the state, or replace it")
    add("name", metavar="NAME", help="TYPE/ID of an entity, or TYPE of a singleton")
    add("file", metavar="FILE", nargs="?", help="for set: the edited output of get; - for stdin")
    text = "for set: the seq that get has shown, if FILE is a bare state or another export"
    add("--if-seq", metavar="N", type=int, help=text)


def run_state(arguments: argparse.Namespace, get: Get, post: Post) -> int:
    """Run an action, and return its exit code."""
    if arguments.action == "get":
        if arguments.file is not None or arguments.if_seq is not None:
            return fail("get takes only NAME: redirect its output to a file", USAGE)
        found = get(route("/state", name=arguments.name), COMMAND_S)
        print(json.dumps(found, indent=2))
        if "problem" in found:
            note(f"its actor cannot start: {found['problem']}")
        return OK
    if arguments.file is None:
        return fail("set needs the new state: pass NAME FILE", USAGE)
    try:
        change = _change(_read(arguments.file), arguments.name, arguments.if_seq)
    except (OSError, MessageError) as error:
        return fail(f"cannot use {arguments.file}: {error}", USAGE)
    done = post("/state/set", change | {"timeout_s": arguments.timeout_s}, COMMAND_S)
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
