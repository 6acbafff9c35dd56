"""The shell commands in the guides work as written."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from bench.harness.ports import free_ports, ports_in_a_row
from bench.harness.processes import ROOT, Members, clean_environment
from tests.docs.pages import block, markers

GETTING_STARTED, OPERATIONS = "docs/getting-started.md", "docs/operations.md"
PORTS = ("25520", "25521", "25522", "8550", "8551", "8552")


def test_every_command_is_covered() -> None:
    """`test_demo.py` runs the demos, and the tests below run the other blocks."""
    assert markers(GETTING_STARTED, "sh") == ["demo", "demo-sharding", "three-members"]
    assert markers(OPERATIONS, "sh") == ["supervisor"]
    assert block(GETTING_STARTED, "demo") == "make demo\n"
    assert block(GETTING_STARTED, "demo-sharding") == "make demo-sharding\n"


def test_three_members_by_hand(members: Members, tmp_path: Path) -> None:
    """The block as it is pasted, on free ports: members join, are shown, one leaves, the rest end.

    Nothing waits here: every line must work right after the one before.
    """
    commands = block(GETTING_STARTED, "three-members")
    for shown, free in zip(PORTS, free_ports(len(PORTS)), strict=True):
        commands = commands.replace(shown, str(free))
    commands = commands.replace("--state-dir state", f"--state-dir {tmp_path}")
    venv, *lines = commands.splitlines()
    assert venv == ". .venv/bin/activate"
    http = [re.findall(r"--http (\S+)", line)[0] for line in lines[:3]]
    # What `activate` does, for the environment that runs this test.
    script = [f'PATH="{Path(sys.executable).parent}:$PATH"', "set -m", *lines, "wait"]
    process = subprocess.Popen(
        ["bash", "-c", "\n".join(script)],
        cwd=ROOT,
        env=clean_environment(),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        start_new_session=True,
    )
    try:
        output, errors = process.communicate(timeout=60)
    finally:
        end_jobs(http)
    assert process.returncode == 0, errors
    assert "tenure: " not in errors
    assert '"ready":true' in output
    assert '"members":[{' in output
    assert "the member is leaving gracefully" in output
    assert output.count(" up reachable ") >= 2


def test_members_under_a_supervisor(tmp_path: Path) -> None:
    """On free ports; all are up, one command looks inside, one signal ends them in order."""
    shown = block(OPERATIONS, "supervisor")
    port, http = ports_in_a_row(3)[0], ports_in_a_row(3)[0]
    command = shown.replace("25520", str(port)).replace("8550", str(http)).split()
    assert command[0] == "python"
    process = subprocess.Popen(
        [sys.executable, *command[1:], "--state-dir", str(tmp_path)],
        cwd=ROOT,
        env=clean_environment(),
        stdin=subprocess.DEVNULL,
        stderr=subprocess.PIPE,
        text=True,
    )
    try:
        until = time.monotonic() + 40
        shown = ""
        while shown.count(" up ") < 3 and time.monotonic() < until:
            asked = [sys.executable, "-m", "node", "members", "--http", f"127.0.0.1:{http + 2}"]
            shown = subprocess.run(
                asked,
                cwd=ROOT,
                env=clean_environment(),
                capture_output=True,
                text=True,
                check=False,
            ).stdout
        assert shown.count(" up ") == 3
    finally:
        process.terminate()
        _, errors = process.communicate(timeout=40)
    assert process.returncode == 0, errors


def end_jobs(http: list[str]) -> None:
    """End those of our members that the script left, known by their HTTP address."""
    for process in Path("/proc").glob("[0-9]*"):
        try:
            words = (process / "cmdline").read_bytes().decode().split("\0")
        except OSError:
            continue  # it ended meanwhile
        if "-m" in words and any(address in words for address in http):
            with suppress(ProcessLookupError):
                os.kill(int(process.name), signal.SIGKILL)
