"""A cluster of real processes that is stopped or killed as a whole, and started again."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import sys
from collections.abc import Sequence
from pathlib import Path

from bench.harness.facts import boottime_s
from bench.harness.processes import WAIT_S, Line, Process, ProcessGroup, Tail
from examples.tally import Tally
from node import BlockingClient

CLUSTER = "restarts"


class Restarts(ProcessGroup):
    """`count` members that host `Tally`, as processes of their own or under one supervisor."""

    poll_s = 0.01

    def __init__(
        self, directory: Path, count: int, flags: Sequence[str], *, is_supervised: bool = False
    ) -> None:
        super().__init__(directory)
        self.lines: list[Line] = []  # of all histories, since the latest stop
        self._count = count
        self._flags = ["--app=examples.tally", "--port=0", f"--cluster-name={CLUSTER}", *flags]
        self._is_supervised = is_supervised
        self._tails: dict[Path, Tail] = {}
        self._calls = 0

    @property
    def running(self) -> list[Process]:
        return [each for each in self.processes if each.running]

    def poll(self) -> None:
        for path in self.directory.glob("*.history*"):
            tail = self._tails.setdefault(path, Tail(path))
            self.lines += [Line(**json.loads(line)) for line in tail.read()]

    def seen(self, event: str) -> list[Line]:
        """Return the history events with this name since the latest stop."""
        return [line for line in self.lines if line.event == event]

    def launch(self, *flags: str) -> Process:
        """Start one process."""
        name = f"process-{len(self.processes)}"
        history = f"--history={self.directory}/{name}.history"
        return self.spawn(name, [sys.executable, "-m", "node", *self._flags, history, *flags])

    def start(self) -> float:
        """Start all members, and return the seconds from the first open port to the first reply."""
        if not self._is_supervised:
            for _ in range(self._count):
                self.launch()
        elif not self.running:
            self.launch(f"--processes={self._count}")
        took_s = self.call()
        self.wait("all see all up", lambda: len(self.seen("member_up")) >= self._count**2)
        return took_s

    def call(self) -> float:
        """Call an entity through the first member that has bound its port since the latest stop."""
        bound: Line = self.wait("an open port", lambda: self.seen("bound"))[0]
        client = BlockingClient(seeds=[bound.detail.split()[0]], cluster_name=CLUSTER)
        with contextlib.closing(client):
            total = client.entities(Tally)["one"].add.options(timeout_s=WAIT_S)(1)
            took_s = boottime_s() - bound.at_s
        self._calls += 1
        assert total == self._calls, f"{self._calls} calls have added up to {total}"
        return took_s

    def stop(self) -> None:
        """Stop all processes gracefully, one at a time."""
        for process in self.running:
            process.signal(signal.SIGTERM)
            self.wait_end(process)
        self.forget_events()

    def kill(self) -> None:
        """Kill all members at once. A supervisor survives."""
        pids = self._member_pids()
        for pid in pids:  # so that none outlives the others
            os.kill(pid, signal.SIGSTOP)
        self.forget_events()
        for pid in pids:
            os.kill(pid, signal.SIGKILL)
        for process in () if self._is_supervised else self.processes:
            process.reap()

    def forget_events(self) -> None:
        self.poll()
        self.lines.clear()

    def _member_pids(self) -> list[int]:
        pids = [each.process.pid for each in self.running]
        if not self._is_supervised:
            return pids
        files = (Path(f"/proc/{pid}/task/{pid}/children") for pid in pids)
        return [int(child) for file in files for child in file.read_text().split()]

    def close(self) -> None:
        with contextlib.suppress(OSError):  # a supervisor's members would outlive it
            for pid in self._member_pids():
                os.kill(pid, signal.SIGKILL)
        super().close()
