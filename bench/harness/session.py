"""The child's side of the pipe protocol of `bench.harness.child`: one JSON object per line.

The child sends `{"ready": …}` and then answers each `{"row": NAME, …}` with figures, `{"refused":
reason}` or `{"failed": reason}`. It exits when stdin closes. Standard library only.
"""

from __future__ import annotations

import asyncio
import json
import os
import platform
import sys
from collections.abc import AsyncIterator, Awaitable, Callable
from pathlib import Path
from typing import Any

from bench.harness.driver import Figures, RefusedError, shown

REQUEST_BYTES_MAX = 1 << 24

Perform = Callable[[str, float], Awaitable[Figures]]


def say(**content: Any) -> None:
    """Send one object to the benchmark."""
    print(json.dumps(content), flush=True)


def facts() -> dict[str, object]:
    """Describe this process for the `ready` message."""
    loop = type(asyncio.get_running_loop()).__module__.split(".")[0]
    return {"pid": os.getpid(), "python": platform.python_version(), "loop": loop}


def resident_bytes(pid: int | None = None) -> int:
    """Return the resident memory of a process, by default this one. Requires Linux."""
    status = Path(f"/proc/{pid or 'self'}/status")
    for line in status.read_text().splitlines():
        if line.startswith("VmRSS:"):
            return int(line.split()[1]) * 1024
    raise OSError(f"{status} has no VmRSS: measuring memory requires Linux")


async def requests() -> AsyncIterator[dict[str, Any]]:
    """Yield the benchmark's requests until stdin closes."""
    lines = asyncio.StreamReader(REQUEST_BYTES_MAX)
    loop = asyncio.get_running_loop()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    while line := await lines.readline():
        yield json.loads(line)


async def serve(perform: Perform, **more: object) -> None:
    """Report readiness, then run each requested workload."""
    say(ready=facts() | more)
    async for request in requests():
        try:
            say(**shown(await perform(request["row"], request["for_s"])))
        except RefusedError as refusal:
            say(refused=str(refusal))
        except Exception as error:  # noqa: BLE001 - reported to the benchmark
            say(failed=f"{type(error).__name__}: {error}")


def report_failure(task: asyncio.Task[None]) -> None:
    """A done callback that sends a task's exception to the benchmark."""
    if not task.cancelled() and (error := task.exception()) is not None:
        say(failed=f"{type(error).__name__}: {error}")
