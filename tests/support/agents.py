"""Run Python under real monitoring agents, which can reach nothing but a local stub.

Mark the test `agents`, and start its servers and clients inside the block too::

    with monitored(tmp_path) as agents:
        output = agents.run("ddtrace", "program.py")
        member = agents.start("opentelemetry", "-m", "node", log="member.log")

The agents' OpenTelemetry shares its namespace package with the newer one of the tests. A module
that only the newer one has may fail to import, and FastAPI imports one.
"""

from __future__ import annotations

import contextlib
import functools
import http.server
import os
import signal
import socket
import subprocess
import sys
import threading
from pathlib import Path

from bench.harness.namespaces import own_network

ROOT = Path(__file__).resolve().parents[2]
LAUNCHERS = {
    "opentelemetry": "opentelemetry-instrument",
    "ddtrace": "ddtrace-run",
    "profiler": "ddtrace-run",
}
_STUB_PORT = 18126
_QUIET = {
    "DD_TRACE_AGENT_URL": f"http://127.0.0.1:{_STUB_PORT}",
    "DD_DOGSTATSD_URL": "udp://127.0.0.1:18125",
    "DD_INSTRUMENTATION_TELEMETRY_ENABLED": "0",
    "DD_REMOTE_CONFIGURATION_ENABLED": "0",
    "DD_CRASHTRACKING_ENABLED": "0",
    "DD_SYMBOL_DATABASE_UPLOAD_ENABLED": "0",
    "DD_RUNTIME_METRICS_ENABLED": "0",
    "DD_TRACE_ENABLED": "1",  # The next variable would turn off ddtrace's tracer too.
    "OTEL_TRACES_EXPORTER": "none",
    "OTEL_METRICS_EXPORTER": "none",
    "OTEL_LOGS_EXPORTER": "none",
    "OTEL_EXPERIMENTAL_RESOURCE_DETECTORS": "otel",
}


@functools.cache
def find_packages() -> str:
    """Return the folder with the agents for this interpreter; empty if they are not installed."""
    command = [ROOT / "tests/support/install.sh", "--find", "agents"]
    env = os.environ | {"PYTHON": sys.executable}
    found = subprocess.run(command, env=env, capture_output=True, text=True, check=False)
    return found.stdout.strip()


class Agents:
    """Starts Python in `folder`. `agent` is any number of `LAUNCHERS`, separated by spaces.

    To stack them, name OpenTelemetry first. In the other order, it keeps ddtrace from loading.
    """

    def __init__(self, folder: Path, cleanup: contextlib.ExitStack) -> None:
        self.folder = folder
        self._cleanup = cleanup
        self._interfaces = socket.if_nameindex()

    def start(self, agent: str, *arguments: object, log: str, **variables: str) -> subprocess.Popen:
        """Start a process that writes to the file `log`. Its group is killed after the block."""
        assert socket.if_nameindex() == self._interfaces, "this thread is outside the namespace"
        command = [sys.executable]
        for name in agent.split():
            command += [f"{find_packages()}/bin/{LAUNCHERS[name]}", sys.executable]
        env = {
            "PATH": os.environ["PATH"],
            "HOME": str(self.folder),
            "PYTHONPATH": os.pathsep.join([str(ROOT), find_packages()]),
            "DD_PROFILING_ENABLED": str("profiler" in agent),
        }
        with (self.folder / log).open("w") as output:
            process = subprocess.Popen(
                [*command, *map(str, arguments)],
                cwd=self.folder,
                env=env | _QUIET | variables,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )
        self._cleanup.callback(_kill, process)
        return process

    def run(self, agent: str, *arguments: object, **variables: str) -> str:
        """Run a program that must succeed, and return its standard output and error."""
        code = self.start(agent, *arguments, log="run.log", **variables).wait(300)
        output = (self.folder / "run.log").read_text()
        assert code == 0, output
        return output


@contextlib.contextmanager
def monitored(folder: Path):
    """Move this thread into a network that has only loopback and the stub, and yield `Agents`."""
    with own_network() as is_isolated, contextlib.ExitStack() as cleanup:
        assert is_isolated, "agents run only in a network namespace, which needs root"
        stub = http.server.ThreadingHTTPServer(("127.0.0.1", _STUB_PORT), _Stub)
        cleanup.enter_context(stub)
        threading.Thread(target=stub.serve_forever, args=(0.05,), daemon=True).start()
        cleanup.callback(stub.shutdown)
        yield Agents(folder, cleanup)


def _kill(process: subprocess.Popen) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


class _Stub(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        with contextlib.suppress(ConnectionError):
            self.rfile.read(int(self.headers.get("content-length", 0)))
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: 2\r\n\r\n{}")

    do_POST = do_PUT = do_GET  # noqa: N815 - the base class chooses these names
