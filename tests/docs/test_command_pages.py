"""The examples on the pages for settings, commands, routes and metrics work as written."""

import os
import re
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import ROOT, clean_environment
from node.cli.member_settings import member_settings
from node.cli.parser import member_parser
from tests.docs.pages import block, blocks, markers

CLI = "docs/cli.md"
CONFIGURATION = "docs/configuration.md"
HTTP_API = "docs/http-api.md"


def settings_of(marker):
    variables, _, flags = block(CONFIGURATION, marker).partition("tenure ")
    environment = dict(each.split("=") for each in variables.split())
    return member_settings(member_parser().parse_args(flags.split()), environment)


def test_flags_and_variables_override_the_file(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("cluster.toml").write_text(block(CONFIGURATION, "file"))
    settings = settings_of("start")
    assert (settings.port, settings.log_level, settings.lease_ttl_s) == (25521, "info", 20)
    assert (settings.lease, settings.downing) == ("sqlite:leases.db", "keep-majority")
    held_until = datetime.fromisoformat(str(settings_of("hold").hold_timers_until))
    assert held_until == datetime(2026, 3, 1, 9, 30, tzinfo=UTC)


@pytest.mark.slow
def test_the_commands_work_on_the_tutorials_member(tmp_path):
    assert markers(CLI, "sh") == ["help", "member", "status", "ask", "journal"]
    ports = dict(zip(("25520", "8550"), map(str, free_ports(2)), strict=True))
    (tmp_path / "app.py").write_text(block("docs/getting-started.md", "app"))
    (tmp_path / "http.token").write_text("a-token-for-this-test")
    environment = clean_environment() | {"PYTHONPATH": str(ROOT), "no_proxy": "127.0.0.1"}
    environment["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{environment['PATH']}"
    place = {"cwd": tmp_path, "env": environment}

    def shell(script):
        return ["bash", "-ec", re.sub("|".join(ports), lambda port: ports[port[0]], script)]

    def run(script):
        return subprocess.check_output(shell(script), text=True, timeout=120, **place)

    start = f"exec {block(CLI, 'member').strip()} --http-token-file http.token"
    with subprocess.Popen(shell(start), **place) as member:
        try:
            assert "retry" in run(block(CLI, "help"))
            run("tenure members --http 127.0.0.1:8550 --timeout-s 60")
            assert run(block(CLI, "ask")) == "1\n1\n"
            with_token = "export TENURE_HTTP_TOKEN_FILE=http.token\n"
            assert "page/home" in run(with_token + block(CLI, "status"))
            assert '"home"' in run(block(CLI, "journal"))
            assert markers(HTTP_API, "sh") == ["routes"]
            requests = block(HTTP_API, "routes").replace("curl ", "curl -w '\\n' ")
            ready, entities, state, work, change = filter(None, run(requests).splitlines())
            assert '"ready":true' in ready
            assert '"home"' in entities
            assert '"count":0' in work
            assert "page" in change
            assert '"state":1' in state
            metrics = run("curl -fsS 127.0.0.1:8550/metrics")
            assert "\ntenure_ready 1.0\n" in metrics
            assert re.search(r"tenure_\w+\{", blocks(HTTP_API, "promql")[0])[0] in metrics
        finally:
            member.kill()
