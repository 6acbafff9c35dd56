"""The shell commands in the guides work as written."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness.ports import free_ports, ports_in_a_row
from bench.harness.processes import ROOT, clean_environment
from tests.docs.pages import block, markers
from tests.docs.terminal import paste
from tests.support.waiting import PATIENCE_S, block_until

GETTING_STARTED, OPERATIONS = "docs/getting-started.md", "docs/production.md"
PORTS = ("25520", "25521", "25522", "8550", "8551", "8552")
FILES = {"app.py": "app", "cluster.toml": "settings", "visit.py": "client"}
STEPS = ("start", "visit", "grow", "kill", "restart", "stop")


def test_every_command_is_covered() -> None:
    """`test_wheel.py` installs the package, and the tests below run the other blocks, except
    those that need Docker or systemd (see `tests/deployment/`) or PostgreSQL (the first four).
    `test_operations_pages.py` checks the settings in the blocks without a marker."""
    assert markers(GETTING_STARTED, "sh") == ["install", *STEPS]
    assert [marker for marker in markers(OPERATIONS, "sh") if marker] == [
        *("secrets", "start", "verify", "pause"),
        *("supervisor", "compose", "systemd"),
    ]


def run_tutorial(directory: Path, steps: tuple[str, ...]) -> dict[str, str]:
    """Save the tutorial's files, run `steps` in one shell on free ports, and return their outputs.

    The test adds no waits, and the first command that fails ends the script.
    """
    ports = dict(zip(PORTS, map(str, free_ports(len(PORTS))), strict=True))

    def text(marker: str) -> str:
        return re.sub("|".join(PORTS), lambda port: ports[port[0]], block(GETTING_STARTED, marker))

    for name, marker in FILES.items():
        (directory / name).write_text(text(marker))
    script = "".join(f"{{\n{text(step)}}} >{step}.txt 2>&1\n" for step in steps)
    paste(script, directory)
    return {path.stem: path.read_text() for path in sorted(directory.glob("*.txt"))}


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.slow
def test_the_counts_survive_every_kill(tmp_path: Path) -> None:
    outputs = run_tutorial(tmp_path, STEPS)
    for step in STEPS:
        shown = re.findall(r"# prints (.+)", block(GETTING_STARTED, step))
        assert re.findall(r"(?m)^(?:[a-z]+ )?\d+$", outputs[step]) == shown, outputs
    assert "home 4" in outputs["restart"]
    assert outputs["grow"].count('"ready":true') == 2


@pytest.mark.slow
def test_members_under_a_supervisor(tmp_path: Path) -> None:
    """On free ports, three members come up, and SIGTERM stops them gracefully."""
    shown = block(OPERATIONS, "supervisor")
    port, http = ports_in_a_row(3)[0], ports_in_a_row(3)[0]
    command = shown.replace("25520", str(port)).replace("8550", str(http)).split()
    assert command[0] == "tenure"
    (tmp_path / "app.py").write_text("def setup(system):\n    pass\n")
    process = subprocess.Popen(
        [sys.executable, "-m", "node", *command[1:]],
        cwd=tmp_path,
        env=clean_environment() | {"PYTHONPATH": str(ROOT)},
        stdin=subprocess.DEVNULL,
        stderr=subprocess.PIPE,
        text=True,
    )

    def listed() -> str:
        asked = [sys.executable, "-m", "node", "members", "--http", f"127.0.0.1:{http + 2}"]
        environment = clean_environment()
        done = subprocess.run(asked, cwd=ROOT, env=environment, capture_output=True, text=True)
        return done.stdout

    try:
        block_until(lambda: listed().count(" up ") == 3, "three members are up")
    finally:
        process.terminate()
        _, errors = process.communicate(timeout=PATIENCE_S)
    assert process.returncode == 0, errors
