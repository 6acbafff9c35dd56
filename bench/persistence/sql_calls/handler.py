"""What each tool's handler does with a call. Standard library only, for the peers' environments."""

from __future__ import annotations

import functools
import os

from bench.harness.facts import boottime_s

HANDLED = "BENCH_HANDLED"
"""The environment variable that names the file of handled calls."""
DATABASE = "BENCH_DATABASE"


def note(number: int) -> None:
    """Append the call's number and the time."""
    os.write(_file(), f"{number} {boottime_s()}\n".encode())


@functools.cache
def _file() -> int:
    return os.open(os.environ[HANDLED], os.O_WRONLY | os.O_APPEND | os.O_CREAT)
