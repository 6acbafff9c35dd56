"""The demos succeed and clean up, even when interrupted."""

from __future__ import annotations

import re
import signal
import sys
from pathlib import Path

import pytest

from bench.harness.namespaces import can_make_networks
from bench.harness.processes import Members, spawn
from node import Settings
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.slow


def left_over(directory: Path) -> list[str]:
    """Command lines of processes that were started with a file in `directory`."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        try:
            line = (process / "cmdline").read_bytes().replace(b"\0", b" ").decode()
        except OSError:
            continue  # The process has exited.
        if str(directory) in line and "bench.demo" not in line:
            found.append(line)
    return found


@pytest.mark.linux("reads /proc")
def test_the_demo_shows_both_gaps_and_leaves_no_process(tmp_path: Path) -> None:
    log = tmp_path / "demo.log"
    files = tmp_path / "files"
    files.mkdir()
    demo = spawn([sys.executable, "-m", "bench.demo"], log, TMPDIR=str(files))
    assert demo.wait(timeout=280) == 0, log.read_text()
    text = log.read_text()
    killed = re.search(r"After the crash: ([\d.]+) s", text)
    left = re.search(r"After the graceful leave: ([\d.]+) ms", text)
    assert killed is not None
    assert left is not None
    for gap_s in (float(killed[1]), float(left[1]) / 1000):
        assert 0 <= gap_s < Settings().hand_over_timeout_s, "neither waits for a timeout"
    assert "\x1b" not in text
    for level in ("downing", "downing + lease"):
        pattern = rf"^{re.escape(level)}: unavailable for ([\d.]+) s, never more than one"
        shown = re.search(pattern, text, re.MULTILINE)
        assert shown is not None, text
        assert 1.0 < float(shown[1]) < 10.0
    if can_make_networks():
        assert re.search(r"^none: .* two instances ran at once for [\d.]+ s$", text, re.MULTILINE)
    recoveries = re.findall(r"recovered (\d) charged and (\d) pending jobs", text)
    assert recoveries[0] == ("0", "0")
    assert int(recoveries[-1][0]) >= 1
    assert sum(map(int, recoveries[-1])) == 5
    assert "The gateway made 5 payments for 5 invoices." in text
    assert re.search(r"^A stand-in on \w replied after [\d.]+ s", text, re.MULTILINE)
    assert "9 deposits, and a balance of 9." in text
    assert left_over(files) == []
    assert list(files.iterdir()) == []


@pytest.mark.linux("reads /proc")
def test_ctrl_c_ends_the_demo_and_its_members(tmp_path: Path) -> None:
    log = tmp_path / "demo.log"
    files = tmp_path / "files"
    files.mkdir()
    demo = spawn([sys.executable, "-m", "bench.demo"], log, TMPDIR=str(files))
    watcher = Members(tmp_path)
    watcher.wait("a host", lambda: "starts the counter" in log.read_text())
    watcher.wait("running members", lambda: left_over(files))  # the demo stops them in turn
    demo.send_signal(signal.SIGINT)
    assert demo.wait(timeout=PATIENCE_S) == 130, log.read_text()
    assert left_over(files) == []
    assert list(files.iterdir()) == []


@pytest.mark.linux("reads /proc")
def test_sharding_demo_loses_no_ask_on_graceful_moves(tmp_path: Path) -> None:
    log = tmp_path / "demo.log"
    files = tmp_path / "files"
    files.mkdir()
    demo = spawn([sys.executable, "-m", "bench.demo_sharding"], log, TMPDIR=str(files))
    assert demo.wait(timeout=280) == 0, log.read_text()
    text = log.read_text()
    assert len(re.findall(r"^\d+ asks, none failed; the slowest took \d+ ms\.$", text, re.M)) >= 2
    assert "--contact-s=8" in text
    assert "\x1b" not in text
    assert left_over(files) == []
    assert list(files.iterdir()) == []
