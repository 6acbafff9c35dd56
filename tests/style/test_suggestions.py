"""A value in a suggested command goes through `lease.shell`, because users paste the command."""

import ast
import re

import pytest

from tests.style.sources import WHEEL_PACKAGES, files, tree

# The text before a value that is a word of a command, or the value of a flag to pass.
_COMMAND = re.compile(
    r"`(?:tenure|python|chmod|chown|kubectl|psql|sqlite3|rm|mv|cp) [^`]*$"
    r"|(?<!cannot )\b(?:pass|run|use|add|set|with|and) --[a-z-]+[ =]$"
)
# Constants, the quoting functions, and `shlex` in `gossip`, which cannot import `lease`.
_SAFE = re.compile(r"(\w+\.)?[A-Z_]+|(shell_(word|option|command)|shlex\.(quote|join))\(.*\)")
ALLOWED = {("node/cli/parser.py", "word")}  # the name of one of tenure's commands


def unquoted(module):
    for node in ast.walk(module):
        before = ""
        for part in node.values if isinstance(node, ast.JoinedStr) else ():
            if isinstance(part, ast.Constant):
                before += part.value
                continue
            value = ast.unparse(part.value)
            if _COMMAND.search(before) and not _SAFE.fullmatch(value):
                yield value
            before += "VALUE"


@pytest.mark.parametrize(
    "source", ['f"pass --after {after!r}"', 'f"run `tenure inspect {KIND}.{after}`"']
)
def test_an_unquoted_value_is_found(source):
    assert list(unquoted(ast.parse(source))) == ["after"]


def test_suggested_commands_are_quoted():
    found = {(str(path), each) for path in files(*WHEEL_PACKAGES) for each in unquoted(tree(path))}
    assert found == ALLOWED
