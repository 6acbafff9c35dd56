"""Members exit when their benchmark is killed."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.waiting import block_until

MEMBER = """
import asyncio, os, pathlib, sys
from bench.harness.facts import exit_with_parent

async def main() -> None:
    exit_with_parent(asyncio.get_running_loop(), os.getppid())
    pathlib.Path(sys.argv[1]).touch()
    await asyncio.Event().wait()

asyncio.run(main())
"""
BENCH = """
import subprocess, sys
print(subprocess.Popen([sys.executable, "-c", *sys.argv[1:]]).pid, flush=True)
sys.stdin.read()
"""


@pytest.mark.linux("reads /proc")
@pytest.mark.slow
def test_member_exits_after_its_benchmark_is_killed(tmp_path: Path) -> None:
    file = tmp_path / "ready"
    with subprocess.Popen(
        [sys.executable, "-c", BENCH, MEMBER, str(file)],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as bench:
        assert bench.stdout is not None
        member = int(bench.stdout.readline())
        try:
            block_until(file.exists)
            bench.send_signal(signal.SIGKILL)
            bench.wait()
            block_until(lambda: not runs(member))
        finally:
            if runs(member):
                os.kill(member, signal.SIGKILL)


def runs(pid: int) -> bool:
    """Return whether the process exists and is not a zombie."""
    try:
        state = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0]
    except OSError:
        return False
    return state != "Z"
