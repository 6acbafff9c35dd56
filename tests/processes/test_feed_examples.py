"""The agent in a browser, while its member is killed."""

from __future__ import annotations

import http.server
import json
import signal
import threading
import time
from pathlib import Path

import httpx
import pytest

from examples.agent.sessions import COSTLY_CHARACTERS
from tests.processes.web_workers import LONG_S, MARKUP, host_of, served, submit
from tests.support.browser import chromium

pytestmark = [pytest.mark.slow, pytest.mark.chromium]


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
