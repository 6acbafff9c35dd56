"""The real parsers accept the manual's commands and settings, including those that no test runs."""

from __future__ import annotations

import argparse
import re
import shlex
from unittest import mock

import pytest

from bench.__main__ import main as bench_main
from lease.cli import main as lease_main
from node.cli.entry import main as tenure_main
from node.cli.parser import CHECK, CRASH_GUARD, DEV, FAILOVER, member_parser
from node.settings.loader import load_values
from tests.docs.documents import DOCUMENTS
from tests.docs.pages import block, blocks
from tests.style.sources import ROOT

PAGES = [str(path.relative_to(ROOT)) for path in DOCUMENTS]
PROGRAMS = {
    "tenure": tenure_main,
    "node": tenure_main,
    "lease": lease_main,
    "bench": lambda _: bench_main(),
}
# A program's name and its arguments, up to a comment, a redirection or the next command.
COMMAND = re.compile(
    r"""(?:(?:^|\s|bin/|\()(tenure)|python3? -m (node|lease|bench))(?= +[-\w])"""
    r"""((?:'[^']*'|"[^"]*"|(?! 2>)[^#|&;<>)])*)"""
)
PLACEHOLDERS = {"START": "2026-03-01T09:30Z", "END": "2026-03-01T09:50Z"}


class ParserReachedError(Exception):
    """Carries a program's parser and arguments out of `main`, before the command can run."""


def commands(script: str) -> list[list[str]]:
    lines = script.replace("\\\n", " ").splitlines()
    return [
        [name or module, *(PLACEHOLDERS.get(word, word) for word in shlex.split(arguments))]
        for line in lines
        for name, module, arguments in COMMAND.findall(re.sub(r"(^|\s)#.*", "", line))
    ]


def is_accepted(program: str, *words: str) -> bool:
    def stop(parser, arguments=None, namespace=None):
        raise ParserReachedError(parser, words if arguments is None else arguments)

    try:
        with mock.patch.object(argparse.ArgumentParser, "parse_known_args", stop):
            return PROGRAMS[program](words) == 0  # `help` or an unknown command
    except ParserReachedError as reached:
        parser, arguments = reached.args
    try:
        if PROGRAMS[program] is tenure_main and words[0] in (CHECK, CRASH_GUARD, DEV, FAILOVER):
            member_parser().parse_args(parser.parse_known_args(arguments)[1])
        else:
            getattr(parser, "parse_in_any_order", parser.parse_args)(arguments)
    except SystemExit as ended:
        return ended.code == 0
    return True


def test_every_command_parses(tmp_path, monkeypatch):
    # The benchmark's parser reads its `--config`.
    (tmp_path / "cluster.toml").write_text(block("docs/production.md", "settings"))
    monkeypatch.chdir(tmp_path)
    shown = []
    for path in PAGES:
        typed = re.findall(r"(?m)^\$ (.*)", "".join(blocks(path, "(?:console|text)")))
        for script in [*blocks(path, "(?:sh|bash)"), *typed]:
            shown += [(path, command) for command in commands(script)]
    assert {command[0] for _, command in shown} == set(PROGRAMS)
    assert len(shown) > 100
    assert [(path, command) for path, command in shown if not is_accepted(*command)] == []


@pytest.mark.parametrize(
    "script",
    [
        "tenure stats",
        "TENURE_LOG=json tenure --sead a:1 2>a.log & a=$!",
        "tenure check --members 3 \\\n  --hots 10.0.0.1",
        "kubectl exec shop -- tenure work list --failing",
        "python -m bench failover --rounds many",
    ],
)
def test_a_mistake_is_found(script):
    (command,) = commands(script)
    assert not is_accepted(*command)


@pytest.mark.parametrize("path", [path for path in PAGES if blocks(path, "toml")])
def test_every_setting_is_known(path, tmp_path):
    file = tmp_path / "cluster.toml"
    for settings in blocks(path, "toml"):
        file.write_text(settings)
        assert load_values({}, {}, str(file), is_client=True)
