"""A child process that has an owner from its first instant.

asyncio forks first, and then takes a thread or a descriptor with which to wait. If none is free,
it raises although the child runs.
"""

import asyncio
import contextlib
import queue
import signal
import subprocess
from collections.abc import Sequence
from typing import Any

from lease.connections.shortages import start_thread


class ChildProcess:
    """Starts `command` with the options of `subprocess.Popen`. Create it on an event loop.

    Raises OSError if it cannot start, and then no process exists.
    """

    def __init__(self, command: Sequence[str], **options: Any) -> None:
        loop = asyncio.get_running_loop()
        self._exited = asyncio.Event()
        started = queue.SimpleQueue[subprocess.Popen[bytes] | None]()

        def reap() -> None:
            if (process := started.get()) is not None:
                process.wait()
                with contextlib.suppress(RuntimeError):  # the loop is closed
                    loop.call_soon_threadsafe(self._exited.set)

        start_thread(reap, "tenure-child")
        try:
            self._process = subprocess.Popen(command, **options)
        except BaseException:
            started.put(None)
            raise
        started.put(self._process)
        self.pid = self._process.pid

    @property
    def returncode(self) -> int | None:
        """The exit code, which is negative for a signal, or None until the child is reaped."""
        return self._process.returncode

    async def wait(self) -> int:
        """Wait until the child is reaped, and return its exit code."""
        await self._exited.wait()
        return self._process.returncode

    def send_signal(self, number: int) -> None:
        """Signal the child, unless it has exited."""
        self._process.send_signal(number)

    def kill(self) -> None:
        """Kill the child, unless it has exited."""
        self.send_signal(signal.SIGKILL)
