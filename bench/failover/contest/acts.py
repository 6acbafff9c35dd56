"""Record a scheduler's acts, and find the gap and the late acts among them.

Uses the standard library only, because it also runs in the environments of the peers.
"""

from __future__ import annotations

import itertools
import os
import secrets
import time
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from bench.harness.facts import boottime_s

DIRECTORY, REPLICA = "BENCH_DIRECTORY", "BENCH_REPLICA"  # These name environment variables.
FILE = "acts"
TICK_S = 0.05


class Act(NamedTuple):
    """`number` is the act's place in a stored schedule, or 0 if the acts are not numbered."""

    at_s: float
    replica: str
    instance: str
    pid: int = 0
    number: int = 0

    @classmethod
    def parse(cls, line: str) -> Act:
        at_s, replica, instance, pid, number = line.split()
        return cls(float(at_s), replica, instance, int(pid), int(number))


class Recorder:
    """Writes the acts of one new instance. Each is one append, so SIGKILL loses none."""

    def __init__(self) -> None:
        directory, instance = Path(os.environ[DIRECTORY]), secrets.token_hex(8)
        self._about = f"{os.environ[REPLICA]} {instance} {os.getpid()}"
        self._path = directory / FILE
        self._request, self._block = block_files(directory, instance)

    def act(self, number: int = 0) -> None:
        """Act once, or on request keep acting without returning. That is the fault `block`."""
        self._write(number)
        if self._request.exists():
            self._request.rename(self._block)
            while self._block.exists():
                time.sleep(TICK_S)
                self._write(number)

    def _write(self, number: int) -> None:
        line = f"{boottime_s():.6f} {self._about} {number}\n"
        with self._path.open("ab", buffering=0) as file:
            file.write(line.encode())


def block_files(directory: Path, instance: str) -> tuple[Path, Path]:
    """Return the file that asks an instance to block, and the name that the instance gives it.

    The block lasts until that file is deleted. No successor blocks, even in the same replica.
    """
    return directory / f"{instance}.block", directory / f"{instance}.blocked"


def ready_file(directory: Path, replica: str) -> Path:
    """Return the file that exists once a replica competes for the scheduler."""
    return directory / f"{replica}.ready"


def report_ready() -> None:
    """Create the `ready_file` of this process's replica."""
    ready_file(Path(os.environ[DIRECTORY]), os.environ[REPLICA]).touch()


def gap_s(acts: Sequence[Act], until_s: float) -> float:
    """Return the longest time without an act, from the first act to `until_s`."""
    times = sorted([*(act.at_s for act in acts), until_s])
    return max(later - earlier for earlier, later in itertools.pairwise(times))


def count_late(acts: Sequence[Act]) -> int:
    """Count the acts that an instance made after one of its successors had acted.

    A numbered schedule may return to a former process. So there an act is late only if a successor
    had already reached its number.
    """
    reached: dict[str, int] = {}  # The instances are in the order of their first acts.
    late = 0
    for act in sorted(acts):
        reached[act.instance] = max(act.number, reached.get(act.instance, 0))
        instances = list(reached)
        successors = instances[instances.index(act.instance) + 1 :]
        late += any(reached[successor] >= act.number for successor in successors)
    return late
