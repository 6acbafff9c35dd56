"""Run `python -m lease` as a subprocess."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest


class Shell:
    """Runs commands on one store, and kills the processes that it started."""

    def __init__(self, folder: Path) -> None:
        self.url = f"sqlite://{folder / 'leases.db'}"
        self.folder = folder
        self.started: list[subprocess.Popen[str]] = []

    def words(self, *words: str, url: str = "") -> list[str]:
        command, *rest = words
        return [sys.executable, "-m", "lease", command, url or self.url, *rest]

    def run(self, *words: str) -> tuple[int, str, str]:
        done = subprocess.run(self.words(*words), capture_output=True, text=True, timeout=60)
        return done.returncode, done.stdout, done.stderr

    def start(self, *words: str, setup: str = "", name: str = "", url: str = "", **options):
        """`setup` is code that runs in the process first, and `name` replaces its `argv[0]`."""
        python, *rest = self.words(*words, url=url)
        if setup:
            rest[:2] = ["-c", f"{setup}\nimport runpy; runpy.run_module('lease', None, '__main__')"]
        options = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE} | options
        process = subprocess.Popen([name or python, *rest], executable=python, text=True, **options)
        self.started.append(process)
        return process

    def show(self, name: str = "demo") -> dict[str, object]:
        code, out, _ = self.run("show", name, "--json")
        assert code == 0
        found: dict[str, object] = json.loads(out)
        return found


@pytest.fixture
def shell(tmp_path: Path) -> Iterator[Shell]:
    one = Shell(tmp_path)
    yield one
    for process in one.started:
        process.kill()
        process.communicate()


def has_signal(pid: int, mask: str, number: int) -> bool:
    """Return whether the process handles (`SigCgt`) or blocks (`SigBlk`) the signal."""
    status = Path(f"/proc/{pid}/status").read_text()
    bits = int(next(x for x in status.splitlines() if x.startswith(mask)).split()[1], 16)
    return bool(bits >> (number - 1) & 1)
