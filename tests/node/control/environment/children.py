"""Start child processes, and observe their state and their end."""

from __future__ import annotations

import asyncio
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from gossip.membership import NodeId
from node.control.environment.real import start_ticks_of
from tests.node.network.zeromq.stage import WAIT_S

PEER = NodeId("127.0.0.1", 25520, 7)


@contextmanager
def child(code: str = "import sys; sys.stdin.read()") -> Iterator[subprocess.Popen[bytes]]:
    """A process that waits; killed and reaped at the end."""
    process = subprocess.Popen(
        [sys.executable, "-c", code], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    )
    with process:
        try:
            yield process
        finally:
            process.kill()


class Ends:
    """Counts calls and lets a test wait for one."""

    def __init__(self) -> None:
        self.count = 0
        self._called = asyncio.Event()

    def __call__(self) -> None:
        self.count += 1
        self._called.set()

    async def wait(self) -> None:
        async with asyncio.timeout(WAIT_S):
            await self._called.wait()


def ticks(process: subprocess.Popen[bytes]) -> int:
    """Return the start time of a running child."""
    found = start_ticks_of(process.pid)
    assert found is not None
    return found


def state_of(process: subprocess.Popen[bytes]) -> bytes:
    """Return the process state; Z is a zombie."""
    return Path(f"/proc/{process.pid}/stat").read_bytes().rpartition(b")")[2].split()[0]
