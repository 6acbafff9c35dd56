"""Run `python -m node --processes N`, and observe its members."""

from __future__ import annotations

import json
import signal
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from bench.harness.ports import ports_in_a_row
from bench.harness.processes import ROOT, clean_environment
from tests.conftest import loop_name
from tests.support.waiting import PATIENCE_S

APP = "tests.processes.apps:"


class Supervised:
    """A supervisor and its members, on consecutive ports."""

    def __init__(self, directory: Path, count: int, *flags: str, app: str = "counting") -> None:
        self.count = count
        self.directory = directory
        self.port, self.http = ports_in_a_row(count)[0], ports_in_a_row(count)[0]
        self.log = directory / "log"
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                [
                    *(sys.executable, "-m", "node", "--processes", str(count)),
                    *("--port", str(self.port), "--http", f"127.0.0.1:{self.http}"),
                    *("--history", str(directory / "history"), "--loop", loop_name()),
                    *("--app", f"{APP}{app}", *flags),
                ],
                cwd=ROOT,
                env=clean_environment() | {"DIRECTORY": str(directory)},
                stdout=log,
                stderr=log,
            )

    def wait(self, what: str, fact: Callable[[], Any]) -> Any:
        """Return the first truthy value of `fact()`, retrying on errors."""
        until = time.monotonic() + 2 * PATIENCE_S  # the supervisor starts, and then its members
        while time.monotonic() < until:
            try:
                if value := fact():
                    return value
            except OSError, ValueError, IndexError:
                pass
            assert self.process.poll() is None, self.log.read_text()
            time.sleep(0.02)
        raise AssertionError(f"not seen: {what}\n{self.log.read_text()}")

    def ask(self, member: int, path: str) -> Any:
        url = f"http://127.0.0.1:{self.http + member}{path}"
        with urllib.request.urlopen(url, timeout=PATIENCE_S) as answer:
            return json.loads(answer.read())

    def until_up(self) -> int:
        """Wait until all members are up and the counter runs. Return the host's index."""

        def hosted() -> Any:
            for member in range(self.count):
                state = self.ask(member, "/cluster")
                ups = [row for row in state["members"] if row["status"] == "up"]
                if len(ups) != self.count or not state["converged"]:
                    return None
                downing = state["downing"]
                if downing["strategy"] != "none" and downing["agreed_members"] != self.count:
                    return None
            return self.events(0.0, "started") and self.ask(0, "/singletons")[0]["host"]

        host: str = self.wait("all are up", hosted)
        return int(host.rpartition(":")[2]) - self.port

    def pid(self, member: int) -> int:
        """Return the pid of the member's current process."""
        mine = f"\0--port\0{self.port + member}\0"
        me = self.process.pid
        children = Path(f"/proc/{me}/task/{me}/children").read_text().split()
        return next(
            int(child) for child in children if mine in Path(f"/proc/{child}/cmdline").read_text()
        )

    def events(self, since_s: float, *names: str) -> list[tuple[float, int]]:
        """Return the time and member of each matching singleton event."""
        found = []
        for member in range(self.count):
            for line in Path(f"{self.directory}/history.{member}").read_text().splitlines():
                entry = json.loads(line)
                if entry["at_s"] >= since_s and entry["event"] in names and entry["singleton"]:
                    found.append((entry["at_s"], member))
        return sorted(found)

    def end(self) -> int:
        """Send SIGTERM and return the exit code."""
        self.process.send_signal(signal.SIGTERM)
        return self.process.wait(timeout=PATIENCE_S)


@pytest.fixture
def supervised(tmp_path: Path) -> Iterator[Callable[..., Supervised]]:
    started: list[Supervised] = []

    def start(count: int, *flags: str, app: str = "counting") -> Supervised:
        started.append(Supervised(tmp_path, count, *flags, app=app))
        return started[-1]

    yield start
    for each in started:
        if each.process.poll() is None:
            each.process.terminate()
            try:
                each.process.wait(timeout=15)
            except subprocess.TimeoutExpired:
                each.process.kill()
                each.process.wait()
