"""Record what an actor does, for `bench.harness.steps` to check.

A line is `at_s node subject instance kind held_s token work`, with `-` for a missing value.
`held_s` is the remaining authority and `work` the number of the handled message. Each line is one
unbuffered append, so processes can share the file, and SIGKILL loses nothing.
"""

from __future__ import annotations

import functools
import os
import secrets

from bench.harness.facts import boottime_s
from node.actors.gating.authority import Authority

STEPS = "BENCH_STEPS"  # The environment variable that names the file.

STOP, DONE = "stop", "done"
"""Kinds that are not steps: the instance stopped, or a step ended."""


@functools.cache
def _opened(path: str) -> int:
    return os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_CLOEXEC, 0o644)


class StepWriter:
    """Writes the lines of one new instance of `subject`."""

    def __init__(
        self, node: str, subject: str, authority: Authority | None = None, path: str = ""
    ) -> None:
        self._authority = authority
        self._about = f"{node} {subject} {node}/{secrets.token_hex(8)}"
        self._file = _opened(path or os.environ[STEPS])

    def write(self, kind: str, work: int | str = "-") -> None:
        at_s = boottime_s()  # Read first, so that a pause here cannot overstate the authority.
        held = "- -"
        if (authority := self._authority) is not None:
            held_s, token = authority.remaining_s(), authority.token
            held = f"{held_s:.6f} {'-' if token is None else token}"
        os.write(self._file, f"{at_s:.6f} {self._about} {kind} {held} {work}\n".encode())
