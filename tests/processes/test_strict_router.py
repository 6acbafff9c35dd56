"""A strict router under uvicorn, with a fuzzer, TypeScript, and a browser behind nginx."""

import contextlib
import signal
import sys
from pathlib import Path

import httpx
import pytest

from bench.harness import programs
from bench.harness.ports import free_ports
from tests.docs.pages import block
from tests.processes.test_router import CHECKS, LINE, output_of
from tests.processes.web_workers import LONG_S, is_serving, served
from tests.support.browser import chromium

ACTORS, WEB = "tests.node.web.claims", "tests.node.web.strict_claims:served"
NGINX = """
daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
http {
  access_log off; client_body_temp_path t; proxy_temp_path t;
  fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
  server { listen 127.0.0.1:%d; location / { proxy_pass http://127.0.0.1:%d; } }
}
"""


@pytest.fixture
def url(members, tmp_path):
    with served(members, tmp_path, ACTORS, WEB, 1, "--factory") as (_, address):
        yield f"http://{address}"


@pytest.mark.dev_extra
def test_schemathesis_finds_no_failure_and_no_contradiction(url, tmp_path, monkeypatch):
    """It leaves out the feed, because each stream lasts 20 s."""
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    command = [Path(sys.executable).with_name("schemathesis"), "run", "--seed=1"]
    command += [f"{url}/openapi.json", f"--checks={','.join(CHECKS)}"]
    command += ["--exclude-path-regex=/news$", "--max-examples=100", "--request-timeout=120"]
    command += ["--suppress-health-check=all", "--continue-on-failure", "--no-shrink"]
    assert "Tested: 9" in output_of(*command, cwd=tmp_path)


@pytest.mark.typescript
def test_a_generated_typescript_client_type_checks_and_calls(url, tmp_path):
    """It is the client of `allow=`, but posts the arguments of its query."""
    tools = Path(programs.find("openapi-typescript")).resolve().parents[2]
    (tmp_path / "node_modules").symlink_to(tools)
    source = Path(__file__).with_name("router_client.mts").read_text()
    got = 'GET("/web-claim/{id}/users", { params: { path, query: { kinds: ["travel"] } } })'
    posted = 'POST("/web-claim/{id}/users", { params: { path }, body: { kinds: ["travel"] } })'
    (tmp_path / "client.mts").write_text(source.replace(got, posted))
    (tmp_path / "api.json").write_text(httpx.get(f"{url}/openapi.json", trust_env=False).text)
    generate = ["api.json", "--output=api.d.ts", "--default-non-nullable=false"]
    output_of(tools / ".bin/openapi-typescript", *generate, cwd=tmp_path)
    options = ["--strict", "--module", "nodenext", "--target", "es2022", "client.mts"]
    output_of(tools / ".bin/tsc", *options, cwd=tmp_path)
    printed = output_of(programs.find("node"), "client.mjs", url, cwd=tmp_path)
    assert printed == '[1,1,"web-test.too-high",["ann"],"0.10","0.12345678901234567890"]\n'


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
