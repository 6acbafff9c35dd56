"""A function that is hard to stop, and the file in which it acts.

All processes append to one file, so its order shows an overlap without any clock. A line is
`EVENT SUBJECT INSTANCE MEMBER`. The event is `start`, one of `KINDS` for an act, `resume`, or
`stopped` for the end of `post_stop`.
"""

from __future__ import annotations

import ctypes
import os
import shlex
import sys
from collections import Counter
from collections.abc import Iterable, Sequence

ACTS, MEMBER = "BENCH_ACTS", "BENCH_MEMBER"  # environment variables
ALL_KINDS = "BENCH_ALL_KINDS"  # if this variable is set, tasks and threads act too
KINDS = TASK, THREAD, WORKER = "task", "thread", "worker"
_PROGRAM = """
import os, sys, time
for _ in range(30_000):
    os.write(1, sys.argv[1].encode())
    time.sleep(0.02)
"""


def note(event: str, subject: str, instance: str) -> None:
    with open(os.environ[ACTS], "a") as file:
        file.write(f"{event} {subject} {instance} {os.environ[MEMBER]}\n")


def act(subject: str, instance: str) -> None:
    """Wait in C, with the GIL and without reacting to SIGINT, for a subprocess that acts."""
    line = f"{WORKER} {subject} {instance} {os.environ[MEMBER]}\n"
    program = shlex.join([sys.executable, "-Sc", _PROGRAM, line])
    command = f"trap '' INT TERM; exec {program} >> {shlex.quote(os.environ[ACTS])}"
    ctypes.PyDLL(None).system(command.encode())


class Acts:
    """Follows the file. An act is late if a newer instance of its subject has started.

    A pause can fall between a check of authority and its act. So after a line `resume`, the next
    act of each of that member's threads, including its event loop, counts as `begun` instead.
    """

    def __init__(self, kinds: Sequence[str] = (WORKER,)) -> None:
        self.late_by_kind: Counter[str] = Counter()
        self.begun = 0
        self.stopped: set[str] = set()  # instances
        self._kinds = kinds
        self._newest: dict[str, tuple[str, str]] = {}
        self._counts: Counter[tuple[str, str]] = Counter()
        self._threads: set[tuple[str, str]] = set()
        self._resumed: set[tuple[str, str]] = set()

    @property
    def late(self) -> int:
        return self.late_by_kind.total()

    def read(self, lines: Iterable[str]) -> None:
        for event, subject, instance, member in map(str.split, lines):
            if event == "start":
                self._newest[subject] = instance, member
            elif event == "stopped":
                self.stopped.add(instance)
            elif event == "resume":
                self._resumed = {thread for thread in self._threads if thread[0] == member}
            else:
                self._counts[event, instance] += 1
                has_begun = event != WORKER and self._has_begun(event, instance, member)
                if self._newest[subject][0] != instance:
                    self.begun += has_begun
                    self.late_by_kind[event] += not has_begun

    def _has_begun(self, kind: str, instance: str, member: str) -> bool:
        thread = member, "loop" if kind == TASK else instance
        self._threads.add(thread)
        has_begun = thread in self._resumed
        self._resumed.discard(thread)
        return has_begun

    def hosts(self) -> dict[str, str]:
        """Return the member of each subject whose newest instance has acted for a while."""
        found = {name: self.acting(name, self._kinds) for name in self._newest}
        return {name: each[1] for name, each in found.items() if each is not None}

    def acting(self, subject: str, kinds: Sequence[str]) -> tuple[str, str] | None:
        """Return a subject's newest instance and its member, if it has acted for a while."""
        instance, member = self._newest.get(subject, ("", ""))
        has_acted = all(self._counts[kind, instance] >= 10 for kind in kinds)
        return (instance, member) if has_acted else None
