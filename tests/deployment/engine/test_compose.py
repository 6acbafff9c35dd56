"""The image and the Compose file on a real engine."""

from __future__ import annotations

import json
import re
import shlex
import shutil
import urllib.request

import pytest

from tests.deployment.engine import shop, ticker
from tests.deployment.engine.acts import LEASE_TTL_S, Acts
from tests.deployment.engine.calls import Calls
from tests.docs.pages import block
from tests.support.containers.sandbox import http_get, until
from tests.support.engine.commands import run, succeeds

pytestmark = pytest.mark.containers

MEMBERS = ("member-1", "member-2", "member-3")
PORTS = dict(zip(MEMBERS, (8550, 8551, 8552), strict=True))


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
    run("sh", "-ec", block("docs/production.md", "compose"), cwd=checkout)
    for port in PORTS.values():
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


def test_a_sibling_releases_the_lease_of_a_killed_container(start_tickers) -> None:
    """Docker does not restart a container after `kill`, so only a sibling can release its lease."""
    # An older image, which lacks the mount point, would leave such a volume: empty, and root's.
    run("docker", "volume", "create", "tenure_guard")
    acts = start_tickers(environment={"TENURE_LEASE_TTL_S": LEASE_TTL_S})
    killed = acts.check_failover(lambda host: compose("kill", host))
    metrics = "".join(get(member, "/metrics") for member in MEMBERS if member != killed)
    counts = re.findall(r"(?m)^tenure_crash_guard_exits_total\S* (\S+)", metrics)
    assert sorted(map(float, counts)) == [0, 1]


def test_self_fencing_ends_a_blocked_process_1_before_its_successor_acts(start_tickers) -> None:
    """Process 1 ignores the timer's SIGKILL, and here no init or supervisor stands in for it."""
    member = ["python", "-m", "node"]
    acts = start_tickers(entrypoint=member, restart="no")
    blocked = acts.check_failover(lambda host: compose("exec", host, "touch", str(ticker.BLOCK)))
    exit_code = ("ps", "--all", "--status=exited", "--format", "{{.ExitCode}}", blocked)
    assert until("the exit", lambda: compose(*exit_code).strip()) == "13"
    assert "process 1 ignores SIGKILL" in compose("logs", blocked)


@pytest.fixture
def start_tickers(project, checkout, tmp_path, monkeypatch):
    """Start the Compose file with `ticker.py`, and with the given keys in each member's service."""

    def has_agreed() -> bool:
        views = [json.loads(get(member, "/cluster")) for member in MEMBERS]
        return [view["downing"]["agreed_members"] for view in views] == [3] * 3

    def start(**service: object) -> Acts:
        override.write_text(json.dumps({"services": dict.fromkeys(MEMBERS, service)}))
        compose("up", "--build", "--wait")
        until("the cluster", has_agreed)
        return Acts(lambda: compose("logs", *MEMBERS))

    shutil.copy(ticker.__file__, checkout / "examples")
    override = tmp_path / "override.json"
    monkeypatch.setenv("TENURE_APP", "examples.ticker")
    monkeypatch.setenv("COMPOSE_FILE", f"{checkout}/examples/docker/compose.yaml:{override}")
    return start


def get(member: str, path: str) -> str:
    return http_get(f"http://127.0.0.1:{PORTS[member]}{path}", 60)[1].decode()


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
