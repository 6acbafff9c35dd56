"""A child process controlled over its pipes. `bench.harness.session` defines the protocol."""

from __future__ import annotations

import contextlib
import json
import os
import selectors
import signal
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Self

from bench.harness.processes import ROOT, Process, clean_environment

REPLY_TIMEOUT_S = 60.0
END_TIMEOUT_S = 5.0
LOG_LINES = 3
READ_BYTES = 65536


class NotMeasuredError(Exception):
    """A measurement failed or its figures were rejected. The message gives the reason."""


class Child(Process):
    """Starts `command` with its stderr in `log`. Use it as a context manager or in a group."""

    def __init__(self, command: Sequence[str], log: Path) -> None:
        with log.open("ab") as errors:
            process = subprocess.Popen(
                command,
                cwd=ROOT,
                env=clean_environment(),
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=errors,
                start_new_session=True,
            )
        super().__init__(log.stem, process, log)
        assert process.stdin is not None
        assert process.stdout is not None
        self._stdin, self._stdout = process.stdin, process.stdout
        self._buffer = b""
        self._selector = selectors.DefaultSelector()
        self._selector.register(self._stdout, selectors.EVENT_READ)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.reap()

    def send(self, row: str, **arguments: object) -> None:
        """Send a request without waiting for the reply."""
        try:
            self._stdin.write(json.dumps({"row": row, **arguments}).encode() + b"\n")
            self._stdin.flush()
        except BrokenPipeError as error:
            raise self._failure("the process has already exited") from error

    def receive(self, timeout_s: float) -> dict[str, Any] | None:
        """Return the next object, or None on timeout. Raises `NotMeasuredError` after an exit."""
        deadline = time.monotonic() + timeout_s
        while True:
            line, found, rest = self._buffer.partition(b"\n")
            if found:
                self._buffer = rest
                if line.startswith(b"{"):  # Some libraries print banners.
                    return dict(json.loads(line))
            elif not self._selector.select(max(0.0, deadline - time.monotonic())):
                return None
            elif data := os.read(self._stdout.fileno(), READ_BYTES):
                self._buffer += data
            else:
                raise self._failure(f"the process ended with exit code {self.process.wait()}")

    def reply(self, timeout_s: float = REPLY_TIMEOUT_S) -> dict[str, Any]:
        """Return the next reply. Raises `NotMeasuredError` for an error reply or a timeout."""
        reply = self.receive(timeout_s)
        if reply is None:
            # A late reply would be mistaken for the reply to the next request.
            self.process.kill()
            raise self._failure("timed out waiting for a reply")
        for key in ("refused", "failed"):
            if key in reply:
                raise NotMeasuredError(f"{key}: {reply[key]}")
        return reply

    def ask(self, row: str, within_s: float = REPLY_TIMEOUT_S, **arguments: Any) -> dict[str, Any]:
        self.send(row, **arguments)
        return self.reply(within_s)

    def measure(self, row: str, for_s: float) -> Mapping[str, float]:
        """Run a workload for `for_s` seconds and return its figures."""
        return self.ask(row, for_s + REPLY_TIMEOUT_S, for_s=for_s)

    def reap(self) -> None:
        """Close stdin and allow a few seconds to exit, then kill the child and its descendants."""
        with contextlib.suppress(BrokenPipeError):
            self._stdin.close()
        try:
            self.process.wait(END_TIMEOUT_S)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self._selector.close()
        self._stdout.close()

    def kill(self) -> None:
        self.process.kill()
        self.reap()

    def _failure(self, reason: str) -> NotMeasuredError:
        excerpt = " / ".join(self.log().splitlines()[-LOG_LINES:])
        return NotMeasuredError(f"failed: {reason}" + (f"; log: {excerpt}" if excerpt else ""))
