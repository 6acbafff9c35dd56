"""Run a page's shell commands as a reader who pastes them would."""

import os
import re
import shlex
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from bench.harness.ports import free_ports
from bench.harness.processes import ROOT, clean_environment
from tests.support.waiting import PATIENCE_S

# uvicorn raises SIGTERM again after its graceful shutdown, so `wait` reports that signal.
ACCEPT_SIGTERM = 'wait() { builtin wait "$@" || test $? = 143; }\n'


def on_free_ports(script: str) -> str:
    """Replace each port that the pages use."""
    pattern = r"\b(?:2552|855|800)\d\b"
    shown = sorted(set(re.findall(pattern, script)))
    ports = dict(zip(shown, free_ports(len(shown)), strict=True))
    return re.sub(pattern, lambda port: str(ports[port[0]]), script)


def _start_shell(script: str, directory: Path) -> subprocess.Popen[bytes]:
    environment = clean_environment() | {"PYTHONPATH": str(ROOT), "no_proxy": "127.0.0.1"}
    environment["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{environment['PATH']}"
    with open(directory / "terminal.log", "w") as output:
        return subprocess.Popen(
            ["bash", "-ec", script],
            cwd=directory,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=output,
            start_new_session=True,
        )


@contextmanager
def in_foreground(command: str, directory: Path) -> Iterator[subprocess.Popen[bytes]]:
    """Run one command that lasts until it is stopped. Its standard output is in `terminal.log`."""
    process = _start_shell(f"exec {command}", directory)
    try:
        yield process
    finally:
        process.terminate()  # A killed supervisor would leave its members running.
        process.wait(PATIENCE_S)


def paste(script: str, directory: Path) -> str:
    """Return the script's standard output. The first command that fails ends the test."""
    shell = _start_shell(script, directory)
    try:
        shell.wait(timeout=280)
    finally:
        with suppress(ProcessLookupError):
            os.killpg(shell.pid, signal.SIGKILL)  # members that a failed script left running
        shell.wait()
    logs = sorted([*directory.glob("*.log"), *directory.glob("*.txt")])
    assert shell.returncode == 0, "\n".join(f"{log.name}:\n{log.read_text()}" for log in logs)
    return (directory / "terminal.log").read_text()


def attempt(script: str, directory: Path, **variables: str) -> str:
    """Return all output. As in a terminal, a command that fails does not stop the next."""
    settings = "".join(f"export {name}={shlex.quote(each)}\n" for name, each in variables.items())
    return paste(f"set +e; exec 2>&1\n{settings}{script}\ntrue", directory)
