"""The image and the Compose file on a real engine."""

from __future__ import annotations

import json
import shlex
import shutil
import urllib.request

import pytest

from tests.deployment.engine import shop
from tests.deployment.engine.calls import Calls
from tests.docs.pages import block
from tests.support.engine.commands import run, succeeds

pytestmark = pytest.mark.containers

MEMBERS = ("member-1", "member-2", "member-3")


def compose(*arguments: str) -> str:
    return run("docker", "compose", *arguments)


def tenure(*arguments: str) -> str:
    return compose("exec", "member-1", "tenure", *arguments)


@pytest.fixture
def project(built_image, checkout, monkeypatch):
    monkeypatch.setenv("COMPOSE_FILE", str(checkout / "examples/docker/compose.yaml"))
    monkeypatch.setenv("POSTGRES_PASSWORD", "choose-one")
    monkeypatch.setenv("DOCKER_BUILDKIT", "0")  # Debian 12 has no buildx
    yield
    print(compose("logs", "--tail", "60"))  # noqa: T201 - pytest shows it on failure
    succeeds("docker", "rm", "--force", "load")
    compose("down", "--volumes")


def test_the_health_check_and_the_commands_compile_nothing(built_image) -> None:
    imports = "python -v -c 'import urllib.request, node.cli.member' 2>&1"
    lines = run("docker", "run", "--rm", built_image, "sh", "-c", imports).splitlines()
    loaded = [line for line in lines if line.startswith("# code object from")]
    assert any("urllib" in line for line in loaded)
    assert [line for line in loaded if ".pyc" not in line] == []


def test_the_documented_commands_start_a_cluster(project, checkout) -> None:
    run("sh", "-ec", block("docs/operations.md", "compose"), cwd=checkout)
    for port in (8550, 8551, 8552):
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/cluster", timeout=60) as response:
            assert len(json.load(response)["members"]) == 3
    assert tenure("ask", "counter", "counter.add", '{"amount": 2}') == "2\n"


def test_an_upgrade_under_load_and_a_restart_lose_nothing(project, checkout, monkeypatch) -> None:
    application = checkout / "examples/shop.py"
    shutil.copy(shop.__file__, application)
    monkeypatch.setenv("TENURE_APP", "examples.shop")
    compose("up", "--build", "--wait")
    calls = start_load()
    calls.wait_for_progress()

    old = compose("ps", "--quiet", *MEMBERS).split()
    application.write_text(f"{application.read_text()}RELEASE = 2\n")
    for member in MEMBERS:
        compose("up", "--build", "--no-deps", "--wait", member)
        calls.wait_for_progress()
    assert set(old).isdisjoint(compose("ps", "--quiet", *MEMBERS).split())
    run("docker", "kill", "--signal", "TERM", "load")
    totals = calls.audit()

    compose("stop")
    assert compose("ps", "--all", "--format", "{{.ExitCode}}", *MEMBERS).split() == ["0"] * 3
    compose("up", "--wait")
    assert {name: int(tenure("ask", name, "total")) for name in totals} == totals
    assert "account.add" in tenure("state", "history", "account/0")  # it needs the token


def start_load() -> Calls:
    keygen = "tenure keygen --cluster-key /key/cluster.key --client-key $TENURE_CLIENT_KEY"
    seeds = ",".join(f"{member}:25520" for member in MEMBERS)
    run(
        "docker", "run", "--detach", "--name=load", "--network=tenure_default",
        "--volume=tenure_key:/key:ro", "--workdir=/app/examples",
        "--env=TENURE_CLIENT_KEY=/tmp/client.key", f"--env=TENURE_SEEDS={seeds}",
        "tenure-member-1", "sh", "-c", f"{keygen} && exec {shlex.join(shop.LOAD)} 2>&1",
    )  # fmt: skip
    return Calls(lambda: run("docker", "logs", "load"))
