"""The task that every side runs, and the files that steer it. Standard library only."""

from __future__ import annotations

import fcntl
import os
import time
from pathlib import Path

from bench.harness.facts import boottime_s

WORKERS = 3
SLOTS = 4
"""The number of tasks that one worker runs at once."""
CUSTOMERS = 200

DIRECTORY, STORE = "BENCH_DIRECTORY", "BENCH_STORE"
"""Environment variables: the directory of the files below, and the URL of the side's store."""
GATE = "gate"
"""Tasks wait while this file is locked, which lets a backlog build up."""
COMPUTE = "compute"
"""Tasks compute while this file exists."""
RUNS = "runs"
READY = "ready"

COMPUTE_CHECK_S = 0.1


def perform(number: int) -> int:
    """Pass the gate, record the run, and compute if the benchmark asks for that."""
    directory = os.environ[DIRECTORY]
    with open(f"{directory}/{GATE}", "rb", buffering=0) as gate:
        fcntl.flock(gate, fcntl.LOCK_SH)
    with open(f"{directory}/{RUNS}", "ab", buffering=0) as runs:
        runs.write(f"{number} {boottime_s()}\n".encode())
    while os.path.exists(f"{directory}/{COMPUTE}"):
        # The checks are rare because each one releases the GIL.
        until_s = time.monotonic() + COMPUTE_CHECK_S
        while time.monotonic() < until_s:
            sum(n % 7 for n in range(1000))
    return number


def report_ready() -> None:
    """Tell the benchmark that this worker takes tasks."""
    with Path(os.environ[DIRECTORY], READY).open("a") as ready:
        ready.write("ready\n")
