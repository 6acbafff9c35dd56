"""Describe Python objects and command lines as JSON, and list incompatible differences."""

from __future__ import annotations

import argparse
import ast
import dataclasses
import enum
import functools
import importlib
import inspect
import re
import textwrap
from pathlib import Path
from unittest import mock

from node.jobs.forms.first_modules import stored_name
from tests.compat.release import PRODUCT

PROTOCOL_METHODS = {
    *("__aenter__", "__aexit__", "__enter__", "__exit__", "__await__", "__call__"),
    *("__getitem__", "__iter__", "__len__", "__contains__", "__aiter__", "__anext__", "__next__"),
    *("__setitem__", "__delitem__", "__reversed__", "__init_subclass__"),
}
POSITIONAL = ("positional_only", "positional_or_keyword")
VARIADIC = ("var_positional", "var_keyword")


def resolve(dotted):
    """The object at `module.name`."""
    module, _, name = dotted.rpartition(".")
    return getattr(importlib.import_module(module), name)


def class_path(cls):
    """What a journal stores to find a class again."""
    return ":".join(stored_name(cls))


def describe(value):
    """The parts of a class, function or constant on which a caller can depend."""
    if inspect.isclass(value):
        return _describe_class(value)
    if inspect.isroutine(value):
        return _describe_function(value)
    return {"kind": "attribute"}


def _describe_function(function, *, bound=False):
    parameters = list(inspect.signature(function).parameters.values())[bound:]
    return {
        "kind": "async function" if inspect.iscoroutinefunction(function) else "function",
        "parameters": [
            f"{each.name} {each.kind.name.lower()} "
            + ("required" if each.default is each.empty else "optional")
            for each in parameters
        ],
    }


def _describe_class(cls):
    found = {"kind": "class", "bases": [base.__name__ for base in cls.__mro__[1:-1]]}
    if issubclass(cls, enum.Enum):
        # The values of a string enum are prose here; programs compare the members.
        found["enum"] = {
            name: member.value if isinstance(member.value, int) else None
            for name, member in cls.__members__.items()
        }
    elif inspect.isfunction(cls.__init__) or inspect.isfunction(cls.__new__):
        constructor = cls.__init__ if inspect.isfunction(cls.__init__) else cls.__new__
        found["parameters"] = _describe_function(constructor, bound=True)["parameters"]
    found["abstract"] = sorted(getattr(cls, "__abstractmethods__", ()))
    found["members"] = members = {}
    for owner in reversed(cls.__mro__):
        if owner.__module__.partition(".")[0] not in (*PRODUCT, "examples", "tests"):
            continue
        members |= {name: {"kind": "attribute"} for name in _instance_attributes(owner)}
        for name, member in vars(owner).items():
            if name.startswith("_") and name not in PROTOCOL_METHODS:
                continue
            if isinstance(member, staticmethod | classmethod):
                members[name] = _describe_function(getattr(cls, name))
            elif inspect.isfunction(member):
                members[name] = _describe_function(member, bound=True)
            else:
                members[name] = {"kind": "attribute"}
    return found


@functools.cache
def _instance_attributes(cls):
    """Public dataclass fields, and public attributes that the constructor assigns."""
    if dataclasses.is_dataclass(cls):
        names = {field.name for field in dataclasses.fields(cls)}
    elif inspect.isfunction(vars(cls).get("__init__")):
        names = {
            node.attr
            for node in ast.walk(ast.parse(textwrap.dedent(inspect.getsource(cls.__init__))))
            if isinstance(node, ast.Attribute)
            and isinstance(node.ctx, ast.Store)
            and ast.unparse(node.value) == "self"
        }
    else:
        names = set()
    return sorted(name for name in names if not name.startswith("_"))


def breaks(name, old, new):
    """Every way in which code written for the description `old` can fail with `new`."""
    if new is None:
        return [f"{name} was removed"]
    if old["kind"] != new["kind"] and old["kind"] != "attribute":
        return [f"{name} changed from {old['kind']} to {new['kind']}"]
    if old["kind"] == "attribute":
        return [f"{name} became a {new['kind']}"] if "function" in new["kind"] else []
    found = _parameter_breaks(name, old.get("parameters"), new.get("parameters"))
    found += [
        f"{name} no longer inherits from {base}"
        for base in old.get("bases", ())
        if base not in new["bases"] and not base.startswith("_")
    ]
    if "BaseException" in old.get("bases", ()) and "Exception" not in old["bases"]:
        found += [f"{name} is now caught by `except Exception`"] * ("Exception" in new["bases"])
    found += [
        f"{name}.{method} is a new abstract method"
        for method in new.get("abstract", ())
        if method not in old["abstract"]
    ]
    found += [
        f"{name}.{member} was removed or changed its value"
        for member, value in old.get("enum", {}).items()
        if new.get("enum", {}).get(member, "missing") != value
    ]
    for member, description in old.get("members", {}).items():
        found += breaks(f"{name}.{member}", description, new["members"].get(member))
    return found


def _parameter_breaks(name, old, new):
    old, new = ([text.split() for text in texts or ()] for texts in (old, new))
    by_name = {each[0]: each for each in new}
    positional = [each for each in new if each[1] in POSITIONAL]
    found, matched = [], set()
    for index, (parameter, kind, need) in enumerate(old):
        if kind in VARIADIC:
            if kind not in [each[1] for each in new]:
                found.append(f"{name} no longer accepts variadic {parameter}")
            elif kind == "var_positional" and len(positional) != index:
                found.append(f"{name} moved variadic {parameter}")
            continue
        now = by_name.get(parameter)
        if kind in POSITIONAL:
            at_index = positional[index] if index < len(positional) else None
            if kind == "positional_only":
                now = at_index
            elif now is not None and now is not at_index:
                found.append(f"{name} moved positional parameter {parameter}")
        if now is None or (kind != "positional_only" and now[1] in (POSITIONAL[0], *VARIADIC)):
            found.append(f"{name} no longer accepts {parameter}")
            continue
        matched.add(now[0])
        if (need, now[2]) == ("optional", "required"):
            found.append(f"{name} now requires {parameter}")
    return found + [
        f"{name} has the new required parameter {parameter}"
        for parameter, kind, need in new
        if need == "required" and kind not in VARIADIC and parameter not in matched
    ]


class _ParserFoundError(Exception):
    pass


def describe_command(command):
    """The arguments of `python -m COMMAND` and of its subcommands, keyed by the full command."""
    package, *words = command.split()
    main = resolve("bench.__main__.main" if package == "bench" else f"{package}.cli.main")

    def capture(parser, *_arguments, **_options):
        raise _ParserFoundError(parser)

    with (
        mock.patch.object(argparse.ArgumentParser, "parse_known_args", capture),
        mock.patch("sys.argv", [package, *words]),
    ):
        try:
            main() if package == "bench" else main(words)
        except _ParserFoundError as found:
            return describe_parser(command, found.args[0])
    return {}


def describe_parser(command, parser):
    """The flags and positional arguments of `parser` and of its subparsers."""
    flags, positionals, found = {}, [], {}
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for word, child in action.choices.items():
                found |= describe_parser(f"{command} {word}", child)
            continue
        argument = {
            "takes_value": action.nargs != 0,
            "repeats": isinstance(action, argparse._AppendAction),
            "required": action.required,
            "choices": action.choices and sorted(map(str, action.choices)),
        }
        flags |= dict.fromkeys(action.option_strings, argument)
        if not action.option_strings:
            positionals.append((action.dest, argument))
    flags |= {f"#{index} {dest}": each for index, (dest, each) in enumerate(positionals, 1)}
    return {command: flags, **found}


def command_breaks(command, old, new):
    """Every way in which a command line that was valid for `old` can be invalid for `new`."""
    if new is None:
        return [f"{command} was removed"]
    found = [
        f"{command} requires {flag}"
        for flag, now in new.items()
        if now["required"] and not old.get(flag, {}).get("required")
    ]
    for flag, was in old.items():
        now = new.get(flag)
        if now is None:
            found.append(f"{command} {flag} was removed")
        elif now["takes_value"] != was["takes_value"] or was["repeats"] > now["repeats"]:
            found.append(f"{command} {flag} takes its value differently")
        elif now["choices"] and not set(was["choices"] or [None]) <= set(now["choices"]):
            found.append(f"{command} {flag} accepts fewer values")
    return found


def product_trees():
    """The syntax tree of each module of the imported product, without the simulator."""
    for package in PRODUCT:
        for path in sorted(Path(importlib.import_module(package).__file__).parent.rglob("*.py")):
            if "testkit" not in path.parts and path.name != "conformance.py":
                yield ast.parse(path.read_text())


def string_literals(tree):
    """The string literals below `tree`; an f-string has `{}` in place of each expression."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.value
        elif isinstance(node, ast.JoinedStr):
            yield "".join(
                part.value if isinstance(part, ast.Constant) else "{}" for part in node.values
            )


def json_keys(value, prefix=""):
    """The dotted path of each key in a JSON value. Keys that are addresses are data."""
    if isinstance(value, list):
        return {key for item in value for key in json_keys(item, prefix)}
    if not isinstance(value, dict):
        return set()
    keys = [key for key in value if re.fullmatch(r"[a-z_]+", key)]
    return {
        path for key in keys for path in (prefix + key, *json_keys(value[key], f"{prefix}{key}."))
    }
