"""Drive headless Chromium through its DevTools pipe. It can reach loopback addresses only."""

from __future__ import annotations

import base64
import contextlib
import itertools
import json
import os
import signal
import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path

from bench.harness import programs

FLAGS = (
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--no-proxy-server",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-breakpad",
    "--disable-dev-shm-usage",
    "--hide-scrollbars",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    "--remote-debugging-pipe",
)
TIMEOUT_S = 120.0
EVENTS_MAX = 100_000  # while one command is waiting for its result


class Page:
    """One tab. `events` collects the browser's notifications about it."""

    def __init__(self, pipe: socket.socket) -> None:
        self.events: list[dict] = []
        self._pipe = pipe
        self._buffer = b""
        self._numbers = itertools.count(1)
        self._session = {}
        target = self.call("Target.createTarget", url="about:blank")
        self._session = self.call("Target.attachToTarget", **target, flatten=True)
        for domain in ("Runtime", "Log", "Network"):
            self.call(f"{domain}.enable")

    def call(self, method: str, **params) -> dict:
        number = next(self._numbers)
        command = {"id": number, "method": method, "params": params, **self._session}
        self._pipe.sendall(json.dumps(command).encode() + b"\0")
        for _ in range(EVENTS_MAX):
            message = self._receive()
            if message.get("id") == number:
                assert "error" not in message, message
                return message["result"]
            self.events.append(message)
        raise AssertionError(f"no result for {method}")

    def _receive(self) -> dict:
        while b"\0" not in self._buffer:
            data = self._pipe.recv(1 << 20)
            assert data, "the browser has exited; see browser.log"
            self._buffer += data
        message, _, self._buffer = self._buffer.partition(b"\0")
        return json.loads(message)

    def evaluate(self, expression: str):
        result = self.call("Runtime.evaluate", expression=expression, returnByValue=True)
        assert "exceptionDetails" not in result, result
        return result["result"].get("value")

    def texts(self, selector: str) -> list[str]:
        """Return the rendered text of each matching element."""
        elements = f"[...document.querySelectorAll({json.dumps(selector)})]"
        return self.evaluate(f"{elements}.map(node => node.innerText)")

    def seen(self, method: str) -> list[dict]:
        return [event["params"] for event in self.events if event.get("method") == method]

    def resize(self, width: int, height: int) -> None:
        size = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}
        self.call("Emulation.setDeviceMetricsOverride", **size)

    def screenshot(self, path: Path) -> None:
        shot = self.call(
            "Page.captureScreenshot", captureBeyondViewport=True, optimizeForSpeed=True
        )
        path.write_bytes(base64.b64decode(shot["data"]))


@contextlib.contextmanager
def chromium(directory: Path) -> Iterator[Page]:
    """Start a browser with an empty profile in `directory`, and yield a tab."""
    sandbox = ["--no-sandbox"] if os.geteuid() == 0 else []  # it refuses to start as root otherwise
    flags = [*FLAGS, *sandbox, f"--user-data-dir={directory / 'profile'}"]
    # The browser reads commands from descriptor 3 and writes to descriptor 4.
    command = [
        "sh",
        "-c",
        'exec "$@" 3<&0 4>&0 </dev/null',
        "sh",
        programs.find("chromium"),
        *flags,
    ]
    ours, theirs = socket.socketpair()
    with ours:
        with theirs, (directory / "browser.log").open("wb") as log:
            process = subprocess.Popen(
                command, stdin=theirs, stdout=log, stderr=log, start_new_session=True
            )
        try:
            ours.settimeout(TIMEOUT_S)
            yield Page(ours)
        finally:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()
