"""The chat and the agent in a browser, while their member is killed."""

from __future__ import annotations

import contextlib
import http.server
import json
import os
import signal
import sys
import threading
import time
from pathlib import Path

import httpx
import pytest
from websockets.sync.client import connect

from bench.harness.ports import free_port
from examples.agent.sessions import COSTLY_CHARACTERS
from tests.support.browser import chromium

pytestmark = [pytest.mark.slow, pytest.mark.chromium]

LONG_S = 120.0
MARKUP = "<img src=x onerror=alert(1)>"


@contextlib.contextmanager
def served(members, directory, app, web, workers, *options):
    """Start three members and the web workers, and yield the members and the workers' address."""
    flags = ["--journal", f"sqlite://{directory}/journal.db"]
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
    is_enabled = "document.querySelector('button')?.disabled === false"
    members.wait("the form", lambda: page.evaluate(is_enabled), LONG_S)
    page.evaluate(f"document.querySelector('input').value = {json.dumps(text)}")
    page.evaluate("document.querySelector('button').click()")


@pytest.mark.linux("the kernel must prove a crash")
def test_the_chat_shows_every_line_once_although_its_room_is_killed(members, tmp_path):
    site = served(members, tmp_path, "examples.chat.rooms", "examples.chat.web:app", 2)
    with site as (started, address), chromium(tmp_path) as page:

        def shows(text, selector="main p"):
            members.wait(text, lambda: page.texts(selector)[-1:] == [text], LONG_S)

        page.resize(720, 440)
        page.call("Page.navigate", url=f"http://{address}/?user=alice")
        shows("alice has joined")
        url = f"ws://{address}/lines?room=lobby&user=bob"
        with connect(url, proxy=None, open_timeout=LONG_S) as bob:
            shows("Here: alice, bob", "#who")
            submit(members, page, "Is the room still there after a crash?")
            shows("aliceIs the room still there after a crash?")
            for number in range(1, 5):
                bob.send(f"test {number}")
                if number == 2:
                    host_of(started, "room/lobby").signal(signal.SIGKILL)
            shows("bobtest 4")
            submit(members, page, "Yes, and no line is missing.")
            shows("aliceYes, and no line is missing.")
            page.screenshot(tmp_path / "chat.png")
            bob.send(MARKUP)
            shows(f"bob{MARKUP}")
            shown, lines = page.texts("main p:not(.note)"), []
            while len(lines) < len(shown):
                lines += [line for line in [json.loads(bob.recv(LONG_S))] if line["user"]]
        assert [line["offset"] for line in lines] == list(range(1, len(shown) + 1))
        assert [line["user"] + line["text"] for line in lines] == shown
        said = [line["text"] for line in lines if line["user"] == "bob"]
        assert said == ["test 1", "test 2", "test 3", "test 4", MARKUP]
        shows("Here: alice", "#who")
        assert page.seen("Runtime.exceptionThrown") == []


@pytest.mark.linux("the kernel must prove a crash")
def test_the_agents_answer_survives_a_reload_and_a_crash(members, tmp_path):
    site = served(members, tmp_path, "examples.agent.sessions:setup", "examples.agent.web:app", 1)
    with site as (started, address), chromium(tmp_path) as page:

        def answer_has(text):
            members.wait(text, lambda: text in "".join(page.texts(".answer")[-1:]), LONG_S)

        def outcomes_are(*outcomes):
            members.wait("the end", lambda: page.texts(".note") == list(outcomes), LONG_S)

        page.resize(720, 440)
        page.call("Page.navigate", url=f"http://{address}/#one")
        submit(members, page, MARKUP)
        answer_has(" 3 ")
        host_of(started, "conversation/one").signal(signal.SIGKILL)
        answer_has(" 20 ")
        for url in ("about:blank", f"http://{address}/#one"):  # `Page.reload` would not wait
            page.call("Page.navigate", url=url)
        outcomes_are("done")
        numbers = " ".join(map(str, range(1, 81)))
        assert page.texts(".answer") == [f"You asked: {MARKUP} I can only count: {numbers} "]
        page.screenshot(tmp_path / "agent.png")

        url, headers = f"http://{address}/sessions/one/steps?after=0", {"Last-Event-ID": "40"}
        with httpx.stream("GET", url, headers=headers, trust_env=False, timeout=LONG_S) as events:
            assert next(events.iter_lines()).startswith("id: 41-")

        assert page.evaluate("document.querySelector('#approve').hidden")
        submit(members, page, "?" * (COSTLY_CHARACTERS + 1))
        outcomes_are("done", "held")
        for url in ("about:blank", f"http://{address}/#one"):
            page.call("Page.navigate", url=url)
        outcomes_are("done", "held")
        page.screenshot(tmp_path / "held.png")
        page.evaluate("document.querySelector('#approve:not([hidden])').click()")
        outcomes_are("done", "done")
        assert page.seen("Runtime.exceptionThrown") == []


def test_the_agents_page_goes_on_after_a_bad_gateway(tmp_path):
    """The server stands for a proxy whose upstream fails every other request."""
    requests = []
    turn = {"question": "?", "answer": "", "outcome": "running"}
    replies = {
        "/": ("text/html", (Path(__file__).parents[2] / "examples/agent/page.html").read_text()),
        "/sessions/one": ("application/json", json.dumps({"turns": [turn], "cursor": "1-a"})),
        "/sessions/one/steps?after=1-a": (
            "text/event-stream",
            'retry: 10\nid: 2-a\ndata: {"kind": "token", "text": "yes"}\n\n',
        ),
        "/sessions/one/steps?after=2-a": (
            "text/event-stream",
            'retry: 600000\nid: 3-a\ndata: {"kind": "ended", "text": "done"}\n\n',
        ),
    }

    class Proxy(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            requests.append(self.path)
            kind, body = replies[self.path]
            self.send_response(200 if len(requests) % 2 else 502)
            self.send_header("Content-Type", kind)
            self.end_headers()
            self.wfile.write(body.encode())

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Proxy) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            with chromium(tmp_path) as page:
                page.call("Page.navigate", url=f"http://127.0.0.1:{server.server_port}/#one")
                until = time.monotonic() + LONG_S
                while page.texts(".note") != ["done"]:
                    assert time.monotonic() < until, requests
                    time.sleep(0.1)
                assert page.texts(".answer") == ["yes"]
        finally:
            server.shutdown()
