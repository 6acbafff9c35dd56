"""Write `released.json` by running the release's code: `python -m tests.api.record`."""

from __future__ import annotations

import ast
import dataclasses
import json
import re
import sys
import tempfile
from pathlib import Path

from node.metrics import metric_name

import node
from tests.api import observed, surface
from tests.api import test_public_api as api
from tests.compat import release

COUNTER_TABLES = ("counters", "counts", "ignored")
COUNTING_CALLS = ("count", "_count", "refuse", "_refuse", "_refused", "refused", "_count_refused")
KUBERNETES_VERBS = ("create", "get", "update")  # arguments of an unrelated `_refused`

# These members have no underscore only because other modules of the product call them.
_REF_INTERNALS = ("link", "names", "silence", "target")
INTERNAL = {
    "node.ActorRef": _REF_INTERNALS,
    "node.EntityRef": _REF_INTERNALS,
    "node.Authority": ("hold", "forget", "open_until"),
    "system.cluster": ("view_changed",),
    "context.timers": ("end", "take"),
}


def counter_strings():
    """The string literals from which the release builds the names of its counters."""
    for tree in surface.product_trees():
        for each in ast.walk(tree):
            if isinstance(each, ast.Subscript) and _last_name(each.value) in COUNTER_TABLES:
                keys = [each.slice]
            elif isinstance(each, ast.Call) and _last_name(each.func) in COUNTING_CALLS:
                keys = each.args[:1]
            elif isinstance(each, ast.Call) and _last_name(each.func) == "frame_refused":
                keys = each.args[1:2]
            else:
                continue
            for key in keys:
                if isinstance(key, ast.Constant | ast.JoinedStr):
                    text = next(surface.string_literals(key), "")
                    if re.search("[a-z]", text) and text not in KUBERNETES_VERBS:
                        yield text


def _last_name(expression):
    return getattr(expression, "attr", getattr(expression, "id", None))


def record(source):
    values = {name: surface.resolve(name) for name in api.NAMES}
    with tempfile.TemporaryDirectory() as directory:
        member = observed.observe_member(Path(directory), api.ROUTES)
        events = {line["event"] for line in observed.observe_history(Path(directory))}
    assert member["statuses"] == api.ROUTES
    assert api.COMMON_EVENTS <= events <= api.COMMON_EVENTS | api.RARE_EVENTS, events
    assert {name: surface.resolve(name) for name in api.EXIT_CODES} == api.EXIT_CODES
    found = {
        "commit": release.COMMIT,
        "names": {name: surface.describe(value) for name, value in values.items()},
        "defined_at": {
            name: f"{value.__module__}.{value.__name__}"
            for name, value in values.items()
            if hasattr(value, "__name__") and value.__module__.partition(".")[0] in release.PRODUCT
        },
        "reachable": {
            expression: _without_constructor(surface.describe(cls))
            for expression, cls in observed.reachable_classes().items()
        },
        "settings": dataclasses.asdict(node.Settings()),
        "commands": {command: surface.describe_command(command) for command in api.COMMANDS},
        "json_keys": member["json_keys"],
        "metrics": member["metrics"],
        "counters": {text: metric_name(text) for text in sorted(counter_strings())},
    }
    for name, members in INTERNAL.items():
        for internal in members:
            del (found["names"] | found["reachable"])[name]["members"][internal]
    assert release.loaded_sources() == {source}
    # One line for each member, flag or metric keeps the file short enough to read.
    text = re.sub(
        r'(?<=": )\{\n(?:[^{}"]|"[^"]*")*\}',
        lambda flat: _one_line(flat[0]),
        json.dumps(found, indent=1),
    )
    api.RECORD.write_text(text + "\n")


def _one_line(text):
    line = json.dumps(json.loads(text))
    return line if text.startswith(("kind", "takes_value", "type"), text.index('"') + 1) else text


def _without_constructor(description):
    return {key: value for key, value in description.items() if key != "parameters"}


if __name__ == "__main__":
    if len(sys.argv) > 1:
        record(sys.argv[1])
    else:
        with tempfile.TemporaryDirectory() as temporary:
            sys.exit(release.rerun_on_release("tests.api.record", Path(temporary)))
