"""Serve an example with three members and uvicorn, and use its page."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import sys

import httpx

from bench.harness.ports import free_port

LONG_S = 120.0
MARKUP = "<img src=x onerror=alert(1)>"


@contextlib.contextmanager
def served(members, directory, app, web, workers, *options, flags=None):
    """Start three members and the web workers, and yield the members and the workers' address."""
    flags = flags or ["--journal", f"sqlite://{directory}/journal.db"]
    started, port = members.start_three(http=True, app=app, arguments=flags), free_port()
    members.poll_s = 0.05
    uvicorn = members.spawn(
        "uvicorn",
        [sys.executable, "-m", "uvicorn", web, f"--workers={workers}", f"--port={port}", *options],
        TENURE_SEEDS=",".join(each.address for each in started),
        UVICORN_TIMEOUT_WORKER_HEALTHCHECK="120",
    )
    try:
        members.wait("workers", lambda: uvicorn.log().count("startup complete") == workers, LONG_S)
        members.wait_all_up(started)
        members.wait("the port", lambda: is_serving(port), LONG_S)
        yield started, f"127.0.0.1:{port}"
        assert "Traceback" not in uvicorn.log()
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(uvicorn.process.pid, signal.SIGKILL)  # its workers too


def is_serving(port):
    with contextlib.suppress(httpx.TransportError):
        return httpx.get(f"http://127.0.0.1:{port}", trust_env=False, timeout=LONG_S).is_success


def host_of(started, name):
    url = f"http://{next(each for each in started if each.running).http}/entities/inspect"
    params = {"name": name}
    address = httpx.get(url, params=params, trust_env=False, timeout=LONG_S).json()["member"]
    return next(each for each in started if each.address == address)


def submit(members, page, text):
    is_enabled = "document.querySelector('form button')?.disabled === false"
    members.wait("the form", lambda: page.evaluate(is_enabled), LONG_S)
    page.evaluate(f"document.querySelector('input').value = {json.dumps(text)}")
    page.evaluate("document.querySelector('form button').click()")
