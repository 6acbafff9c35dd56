"""Measure another library's failover with its script in `bench/failover/peers`."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

from bench.harness.environments import CACHE, PEERS, interpreter_of
from bench.reporting.report import Metric, Row

ADAPTERS = {"casty": Path(__file__).parent / "peers" / "casty_kill.py"}
ROUND_S = 100.0


def measure(peer: str, rounds: int) -> Row:
    """Return the peer's row. Raises `NotAvailableError` if it cannot be installed."""
    python = interpreter_of(PEERS[peer], CACHE)
    failures = []
    gaps: list[float] = []
    try:
        done = subprocess.run(
            [str(python), str(ADAPTERS[peer]), str(rounds)],
            capture_output=True,
            text=True,
            timeout=ROUND_S * rounds,
            check=True,
        )
        gaps = [float(gap) for gap in json.loads(done.stdout)]
    except (OSError, ValueError, subprocess.SubprocessError) as error:
        failures.append(f"{peer}: {error}")
    note = f"crash at level {peer}, a peer; default settings; SIGKILL to the next reply"
    return Metric("unavailable_s", "s", note).row(gaps, rounds, failures)
