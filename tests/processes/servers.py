"""Run a web server or task queue in its own process group, and send it requests."""

import contextlib
import http.client
import os
import signal
import socket
import subprocess
import sys

import pytest

from bench.harness.processes import ROOT, clean_environment

LONG_S = 120.0
APPS = "tests.processes.server_apps"


@contextlib.contextmanager
def running(command, directory, sockets=(), **variables):
    """Run a server in its own process group, and yield it with the path of its log."""
    log = directory / "server.log"
    environment = clean_environment() | {"PYTHONPATH": str(ROOT), "HOME": str(directory)}
    with log.open("w") as file:
        server = subprocess.Popen(
            command,
            cwd=directory,
            env=environment | variables,
            stdin=subprocess.DEVNULL,
            stdout=file,
            stderr=file,
            pass_fds=[each.fileno() for each in sockets],
            start_new_session=True,
        )
    try:
        yield server, log
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(server.pid, signal.SIGKILL)
        server.wait()
        sys.stdout.write(log.read_text())


@pytest.fixture
def listener():
    """A socket for the server, at which requests wait until it is ready."""
    with socket.create_server(("127.0.0.1", 0)) as listening:
        yield listening


def request(listener, path="/"):
    connection = http.client.HTTPConnection(*listener.getsockname(), timeout=LONG_S)
    connection.request("GET", path)
    return contextlib.closing(connection)


def get(listener):
    with request(listener) as connection:
        return connection.getresponse().read().decode()
