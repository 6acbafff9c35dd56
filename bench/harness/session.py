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
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

from bench.harness.driver import Driver, Figures, RefusedError, Side, shown

Perform = Callable[[str, float], Awaitable[Figures]]


def say(**content: Any) -> None:
    """Send one object to the benchmark."""
    print(json.dumps(content), flush=True)


def facts() -> dict[str, object]:
    """Describe this process for the `ready` message."""
    loop = type(asyncio.get_running_loop()).__module__.split(".")[0]
    return {"pid": os.getpid(), "python": platform.python_version(), "loop": loop}


def resident_bytes() -> int:
    """Return this process's resident memory. Requires Linux."""
    for line in Path("/proc/self/status").read_text().splitlines():
        if line.startswith("VmRSS:"):
            return int(line.split()[1]) * 1024
    raise OSError("/proc/self/status has no VmRSS: the memory of an actor is measured on Linux")


async def serve(perform: Perform, **more: object) -> None:
    """Say that we are ready, then perform row after row until the input ends."""
    lines = asyncio.StreamReader()
    loop = asyncio.get_running_loop()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    say(ready=facts() | more)
    while line := await lines.readline():
        order = json.loads(line)
        try:
            say(**shown(await perform(order["row"], order["for_s"])))
        except RefusedError as refusal:
            say(refused=str(refusal))
        except Exception as error:  # noqa: BLE001 - whatever a side raises is said, not hidden
            say(failed=f"{type(error).__name__}: {error}")


async def serve_side(side: Side, **more: object) -> None:
    """Perform the rows of the driver on a side."""
    await serve(Driver(side).run, **more)


async def input_ends() -> None:
    """Wait until nobody wants us any more."""
    lines = asyncio.StreamReader()
    loop = asyncio.get_running_loop()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    while await lines.readline():
        pass
