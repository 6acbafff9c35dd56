"""A function that is hard to stop, and the file in which it acts.

All processes append to one file, so its order shows an overlap without any clock. A line is
`EVENT SUBJECT INSTANCE MEMBER`, where the event is `start` or `act`.
"""

from __future__ import annotations

import ctypes
import os
import shlex
import sys
from collections import Counter
from collections.abc import Iterable

ACTS, MEMBER = "BENCH_ACTS", "BENCH_MEMBER"  # environment variables
_PROGRAM = """
import os, sys, time
for _ in range(30_000):
    os.write(1, sys.argv[1].encode())
    time.sleep(0.02)
"""


def note_start(subject: str, instance: str) -> None:
    with open(os.environ[ACTS], "a") as file:
        file.write(f"start {subject} {instance} {os.environ[MEMBER]}\n")


def act(subject: str, instance: str) -> None:
    """Wait in C, with the GIL and without reacting to SIGINT, for a subprocess that acts."""
    line = f"act {subject} {instance} {os.environ[MEMBER]}\n"
    program = shlex.join([sys.executable, "-Sc", _PROGRAM, line])
    command = f"trap '' INT TERM; exec {program} >> {shlex.quote(os.environ[ACTS])}"
    ctypes.PyDLL(None).system(command.encode())


class Acts:
    """Follows the file. An act is late if a newer instance of its subject has started."""

    def __init__(self) -> None:
        self.late = 0
        self._newest: dict[str, tuple[str, str]] = {}
        self._counts: Counter[str] = Counter()

    def read(self, lines: Iterable[str]) -> None:
        for event, subject, instance, member in map(str.split, lines):
            if event == "start":
                self._newest[subject] = instance, member
            else:
                self._counts[instance] += 1
                self.late += self._newest[subject][0] != instance

    def hosts(self) -> dict[str, str]:
        """Return the member of each subject whose newest instance has acted for a while."""
        newest = self._newest.items()
        return {name: member for name, (instance, member) in newest if self._counts[instance] >= 10}
