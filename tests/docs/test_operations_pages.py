"""The commands and settings that the operations pages show are valid."""

from __future__ import annotations

import inspect
import re
import shlex
from pathlib import Path

import pytest

from node import Settings
from node.cli.parser import member_parser
from node.cli.supervisor import KILL_AFTER_S, UNNAMED_SEEDS
from node.jobs.api import job
from node.methods.calls import TIMEOUT_S
from node.settings.loader import load_settings
from node.settings.model import DEFAULT_PORT
from node.settings.one_cluster import check_one_cluster
from tests.docs.pages import blocks, section

PAGES = ("production", "security")


@pytest.mark.parametrize("name", PAGES)
def test_the_members_shown_have_valid_settings(name: str) -> None:
    shown = "".join(blocks(f"docs/{name}.md", "sh")).replace("\\\n", "")
    commands = re.findall(r"(?m)^tenure (?!--config)(--.+)$", shown)
    assert commands
    for command in commands:
        flags = vars(member_parser().parse_args(shlex.split(command)))
        defaults = {"port": DEFAULT_PORT}
        if flags["processes"]:
            defaults["seeds"] = UNNAMED_SEEDS
        for own in ("loop", "config", "processes", "no_restart", "guard_fd"):
            del flags[own]
        settings = load_settings(flags, {}, None, defaults=defaults)
        check_one_cluster(settings)
        assert settings.host == "127.0.0.1" or settings.cluster_key or settings.keys, command
        assert not (settings.app or "").startswith("examples"), "the wheel has no examples"


def test_the_settings_file_is_valid(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "db.password").write_text("secret\n")
    (file := tmp_path / "cluster.toml").write_text("".join(blocks("docs/production.md", "toml")))
    settings = load_settings({}, {}, str(file), defaults={"port": DEFAULT_PORT})
    check_one_cluster(settings)
    assert settings.leases_singletons
    assert settings.journal == settings.lease == settings.store


def test_the_times_to_stop_follow_the_defaults_and_their_rules() -> None:
    rows = re.findall(r"\| (\d+) \| (\d+) \|", section("docs/production.md", "Allow time to stop"))
    defaults, larger = ([int(cell) for cell in column] for column in zip(*rows, strict=True))
    drain_s = inspect.signature(job).parameters["drain_s"].default
    shutdown_s = Settings().shutdown_timeout_s
    assert defaults == [drain_s, shutdown_s, shutdown_s + 10, TIMEOUT_S]
    assert defaults[2] > shutdown_s + KILL_AFTER_S
    assert larger[1:] == [2 * larger[0] + each for each in defaults[1:]]
