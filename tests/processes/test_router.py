"""`node.web.router` under uvicorn, with outside clients: a fuzzer, TypeScript and a browser."""

from __future__ import annotations

import contextlib
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import httpx
import pytest

from bench.harness import programs
from bench.harness.ports import free_ports
from tests.docs.pages import block
from tests.processes.web_workers import LONG_S, host_of, is_serving, served
from tests.support.browser import chromium

ACTORS, WEB = "tests.node.web.claims", "tests.node.web.claims:served"
LINE = {"at": "2027-01-01T00:00:00Z"}
CHECKS = (
    "not_a_server_error",
    "status_code_conformance",
    "content_type_conformance",
    "response_headers_conformance",
    "response_schema_conformance",
    "negative_data_rejection",
)
NGINX = """
daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
http {
  access_log off; client_body_temp_path t; proxy_temp_path t;
  fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
  server { listen 127.0.0.1:%d; location / { proxy_pass http://127.0.0.1:%d; } }
}
"""


@pytest.fixture
def site(members, tmp_path):
    with served(members, tmp_path, ACTORS, WEB, 1, "--factory") as found:
        yield found


def output_of(*command, cwd):
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, timeout=500)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.dev_extra
def test_schemathesis_finds_no_failure_and_no_contradiction(site, tmp_path, monkeypatch):
    """It leaves out the feed, because each stream lasts 20 s."""
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    command = [Path(sys.executable).with_name("schemathesis"), "run", "--seed=1"]
    command += [f"http://{site[1]}/openapi.json", f"--checks={','.join(CHECKS)}"]
    command += ["--exclude-path-regex=/news$", "--max-examples=100", "--request-timeout=120"]
    command += ["--suppress-health-check=all", "--continue-on-failure", "--no-shrink"]
    assert "Tested: 9" in output_of(*command, cwd=tmp_path)


@pytest.mark.typescript
def test_a_generated_typescript_client_type_checks_and_calls(site, tmp_path):
    tools = Path(programs.find("openapi-typescript")).resolve().parents[2]
    (tmp_path / "node_modules").symlink_to(tools)
    shutil.copy(Path(__file__).with_name("router_client.mts"), tmp_path)
    url = f"http://{site[1]}"
    (tmp_path / "api.json").write_text(httpx.get(f"{url}/openapi.json", trust_env=False).text)
    generate = ["api.json", "--output=api.d.ts", "--default-non-nullable=false"]
    node = programs.find("node")  # the tools' own first line would take the one on PATH
    output_of(node, tools / ".bin/openapi-typescript", *generate, cwd=tmp_path)
    options = ["--strict", "--module", "nodenext", "--target", "es2022", "router_client.mts"]
    output_of(node, tools / ".bin/tsc", *options, cwd=tmp_path)
    printed = output_of(node, "router_client.mjs", url, cwd=tmp_path)
    assert printed == '[1,1,"web-test.too-high",["ann"],"0.10","0.12345678901234567890"]\n'


@pytest.mark.chromium
@pytest.mark.linux("the kernel must prove a crash")
def test_a_browser_misses_and_repeats_nothing_although_the_host_is_killed(site, members, tmp_path):
    started, address = site
    http = httpx.Client(base_url=f"http://{address}", trust_env=False, timeout=LONG_S)
    with contextlib.closing(http), chromium(tmp_path) as page:
        page.call("Page.navigate", url=f"http://{address}/")
        members.wait("the page", lambda: page.evaluate("location.host") == address, LONG_S)
        page.evaluate("""
            var seen = [], source = new EventSource("/web-claim/x/news?after=end");
            source.onmessage = event => seen.push(Number(JSON.parse(event.data).amount));
        """)
        members.wait("the stream", lambda: page.evaluate("source.readyState") == 1, LONG_S)
        for number in range(40):
            response = http.post("/web-claim/x/add", json={"line": LINE | {"amount": number}})
            assert response.json() == number + 1
            if number == 20:
                host_of(started, "web-claim/x").signal(signal.SIGKILL)
        members.wait("the last item", lambda: 39 in page.evaluate("seen"), LONG_S)
        assert page.evaluate("seen") == list(range(40))


@pytest.mark.chromium
@pytest.mark.nginx
def test_the_manuals_page_misses_nothing_through_a_restart_and_an_outage(members, tmp_path):
    seed, proxy, reading, writing = free_ports(4)

    def start_member(name):
        flags = ["--journal", f"sqlite://{tmp_path}/journal.db"]
        return members.start(name, port=seed, app=ACTORS, arguments=flags)

    def start_web(name, port):
        command = [sys.executable, "-m", "uvicorn", WEB, "--factory", f"--port={port}"]
        process = members.spawn(name, command, TENURE_SEEDS=f"127.0.0.1:{seed}")
        members.wait(name, lambda: is_serving(port), LONG_S)
        return process

    def add(amount):
        http.post("/web-claim/x/add", json={"line": LINE | {"amount": amount}}).raise_for_status()

    def until(condition):
        members.wait(condition, lambda: page.evaluate(condition), LONG_S)

    members.poll_s = 0.05
    member, web = start_member("a"), start_web("web", reading)
    start_web("writer", writing)
    (tmp_path / "nginx.conf").write_text(NGINX % (proxy, reading))
    nginx = [programs.find("nginx"), "-p", str(tmp_path), "-c", "nginx.conf", "-e", "stderr"]
    members.spawn("nginx", nginx)
    members.wait("nginx", lambda: is_serving(proxy), LONG_S)
    http = httpx.Client(base_url=f"http://127.0.0.1:{writing}", trust_env=False, timeout=LONG_S)
    with contextlib.closing(http), chromium(tmp_path) as page:
        page.call("Page.navigate", url=f"http://127.0.0.1:{proxy}/")
        until(f"location.port == {proxy}")
        page.evaluate("""
            var seen = [], sources = [];
            EventSource = class extends EventSource {
              constructor(url) { super(url); sources.push(this); }
            };
        """)
        page.evaluate(block("docs/fastapi.md", "listen"))
        page.evaluate("listen('/web-claim/x/news', line => seen.push(Number(line.amount)))")
        until("sources.at(-1).readyState == 1")

        web.signal(signal.SIGTERM)
        members.wait_end(web, LONG_S)  # although the tab is open
        assert "shutdown complete" in web.log()
        add(1)
        until(f"sources.length > {page.evaluate('sources.length') + 1}")  # one has got 502
        start_web("restarted", reading)
        until("seen.includes(1)")

        member.signal(signal.SIGKILL)
        until(f"sources.length > {page.evaluate('sources.length') + 1}")  # a guard has failed
        start_member("b")
        add(2)
        until("seen.includes(2)")
        assert page.evaluate("seen") == [1, 2]
