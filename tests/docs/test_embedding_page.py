"""The service in docs/client.md fails over, and ends when its member is downed."""

import os
import re
import signal
import subprocess
import sys
import time
import tomllib
from contextlib import asynccontextmanager

import httpx
import pytest

from bench.harness.ports import free_port
from node import Entity, Settings, query
from node.testkit import World
from tests.docs.pages import block, load, markers
from tests.docs.terminal import ACCEPT_SIGTERM, on_free_ports, paste
from tests.scenarios.days.test_scheduler import RESTART_S, Service

PAGE = "docs/client.md"


@pytest.mark.slow
def test_the_service_serves_until_its_member_is_downed(tmp_path):
    (tmp_path / "service.py").write_text(
        "\n".join([block(PAGE, "service"), block(PAGE, "tuning"), "prepare_process()"])
    )
    port, web, admin = free_port(), free_port(), f"127.0.0.1:{free_port()}"
    variables = {
        "TENURE_PORT": str(port),
        "TENURE_SEEDS": f"127.0.0.1:{port}",
        "TENURE_HTTP": admin,
    }
    with (
        open(tmp_path / "log", "w") as log,
        httpx.Client(base_url=f"http://127.0.0.1:{web}", timeout=60, trust_env=False) as http,
        subprocess.Popen(
            [sys.executable, "-m", "uvicorn", "service:app", "--port", str(web)],
            cwd=tmp_path,
            env=os.environ | variables,
            stdout=log,
            stderr=log,
        ) as server,
    ):
        try:
            while not is_ready(http):
                assert server.poll() is None, (tmp_path / "log").read_text()
                time.sleep(0.1)
            assert http.get("/process").json() == server.pid
            down = [sys.executable, "-m", "node", "down", f"127.0.0.1:{port}", "--http", admin]
            subprocess.run(down, capture_output=True, timeout=120)
            assert server.wait(120) in (0, -signal.SIGTERM)
        finally:
            server.kill()
    assert "member ended" in (tmp_path / "log").read_text()


def is_ready(http):
    try:
        return http.get("/ready").status_code == 200
    except httpx.ConnectError:
        return False


def test_every_example_is_covered():
    """`test_reference.py` checks the effect of the last one."""
    assert markers(PAGE, "python") == ["service", "testing", "sources", "yields", "tuning"]


@pytest.mark.slow
@pytest.mark.linux("the kernel must prove a crash")
def test_the_reports_continue_under_a_higher_token(tmp_path):
    (tmp_path / "service.py").write_text(block(PAGE, "service"))
    settings = block(PAGE, "settings").replace("/dev/shm", str(tmp_path))
    (tmp_path / "cluster.toml").write_text(settings)
    output = paste(ACCEPT_SIGTERM + on_free_ports(block(PAGE, "run")) + "echo $a $b", tmp_path)
    assert re.findall(r"(?m)^\d+$", output) == output.splitlines()[-1].split()
    reports = re.findall(r"(\w)\.log:report (\d+), token (\d+)", output)
    numbers = [int(number) for _, number, _ in reports]
    assert numbers == sorted(numbers)
    assert set(numbers) == set(range(1, numbers[-1] + 1))
    tokens = {replica: int(token) for replica, _, token in reports}
    assert tokens["a"] < tokens["b"]
    assert list(tmp_path.glob("tenure-*/")), "the replicas have created the guard's directory"


def test_the_settings_for_several_machines_are_those_of_production():
    parts = [block("docs/production.md", marker) for marker in ("settings", "crash-guard")]
    production = tomllib.loads("".join(parts))
    shown = tomllib.loads(block(PAGE, "production"))
    assert shown.pop("run_without_store_s") == Settings().lease_ttl_s
    assert shown.pop("cluster_name") == "reports"
    assert shown.items() <= production.items()


@pytest.mark.parametrize("where", [(PAGE, "settings"), ("README.md", "service")])
def test_a_killed_sole_replica_restarts_within_two_ttls(where):
    timings = {key: int(value) for key, value in re.findall(r"(\w+_s) ?= ?(\d+)", block(*where))}
    with Service(1, "a", **timings) as service:
        service.run_for(s=10)
        service.kill_all()
        service.ticks.clear()
        service.run_until(lambda: service.ticks, within_s=RESTART_S + 2 * timings["lease_ttl_s"])


@pytest.mark.slow
def test_the_shown_test_touches_no_data_of_the_development_server(tmp_path):
    files = {"service.py": "service", "cluster.toml": "settings", "test_service.py": "testing"}
    for name, marker in files.items():
        (tmp_path / name).write_text(block(PAGE, marker).replace("/dev/shm", str(tmp_path)))
    command = [sys.executable, "-B", "-m", "pytest", "-p", "no:cacheprovider", "--basetemp=own"]
    subprocess.run(command, cwd=tmp_path, check=True, timeout=300)
    assert {path.name for path in tmp_path.iterdir()} == {*files, "own"}


def test_only_merged_settings_read_the_file_and_the_variables(tmp_path, monkeypatch):
    (tmp_path / "cluster.toml").write_text(block(PAGE, "settings"))
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("TENURE_NAME", "other")
    monkeypatch.setenv("TENURE_LEASE_TTL_S", "7")
    shown = load(PAGE, "sources")
    assert (shown.merged.name, shown.merged.lease_ttl_s, shown.merged.port) == ("web", 7, 0)
    assert shown.explicit.lease_ttl_s == 15


class Order(Entity[None], name="embedding-order"):
    def __init__(self, entity_id, pool):
        self.pool = pool

    @query
    def use(self) -> None:
        self.pool.append("used")

    def post_stop(self, reason):
        self.pool.append("stopped")


def test_the_pool_closes_after_the_actors_have_stopped():
    events = []

    @asynccontextmanager
    async def open_pool():
        yield events
        events.append("closed")

    shown = load(PAGE, "yields")
    vars(shown).update(open_pool=open_pool, Order=Order)
    with World(1, "a", setup=shown.setup) as world:
        world.run(world.until_all_up().system().entities(Order)["7"].use())
    assert events == ["used", "stopped", "closed"]
