"""The service in docs/client.md fails over, and ends when its member is downed."""

import os
import re
import signal
import subprocess
import sys
import time
from contextlib import asynccontextmanager

import httpx
import pytest

from bench.harness.ports import free_port
from node import Entity, Settings, query, settings_from_environment
from node.testkit import World
from tests.docs.pages import block, load, markers, output_of, page, quoted
from tests.docs.terminal import ACCEPT_SIGTERM, on_free_ports, paste
from tests.scenarios.days.scheduler import RESTART_S, Service
from tests.scenarios.downing.restarts import SharedGuards

PAGE = "docs/client.md"
FAILOVER = """
get() {{ curl -fs --retry 60 --retry-delay 1 --retry-all-errors "127.0.0.1:$1" && echo; }}
reported() {{ for _ in $(seq 600); do grep -q ^report $1 && return; sleep 0.1; done; false; }}
{first} >a.log 2>&1 & a=$!
get 8000/ready
{second} >b.log 2>&1 & b=$!
get 8001/ready
get 8001/process
reported a.log; kill -9 $a
get 8001/process
reported b.log; kill $b; wait $b
grep ^report a.log b.log
echo $a $b
"""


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
    """`test_client_pages.py` runs the first two."""
    assert markers(PAGE, "python")[2:] == ["service", "yields", "tuning", "testing"]


def test_the_tuning_example_configures_the_process():
    report = "import gc, logging; print(logging.root.level, gc.get_freeze_count() > 0)"
    assert output_of(block(PAGE, "tuning") + "prepare_process()\n" + report) == "20 True\n"


@pytest.mark.slow
def test_the_reports_continue_under_a_higher_token(tmp_path):
    (tmp_path / "service.py").write_text(block(PAGE, "service"))
    start = block(PAGE, "run").strip()
    script = FAILOVER.format(first=start, second=start.replace("8000", "8001"))
    output = paste(ACCEPT_SIGTERM + on_free_ports(script), tmp_path)
    assert re.findall(r"(?m)^\d+$", output) == output.splitlines()[-1].split()
    reports = re.findall(r"(\w)\.log:report (\d+), token (\d+)", output)
    numbers = [int(number) for _, number, _ in reports]
    assert numbers == sorted(numbers)
    assert set(numbers) == set(range(1, numbers[-1] + 1))
    tokens = {replica: int(token) for replica, _, token in reports}
    assert tokens["a"] < tokens["b"]


def timings_in(advice):
    return {key: int(value) for key, value in re.findall(r"(?!every_s)\b(\w+_s) ?= ?(\d+)", advice)}


def test_the_readmes_killed_service_restarts_within_two_ttls():
    timings = timings_in(page("examples/service.py"))
    with SharedGuards(count=1, protection="downing+lease", **timings) as world:
        world.restart("a", after_s=RESTART_S)
        world.until_acting(within_s=RESTART_S + 2 * timings["lease_ttl_s"])


def test_a_killed_sole_replica_restarts_within_two_ttls():
    timings = timings_in(quoted(PAGE, "run_without_store_s ="))
    ttl_s = timings.get("lease_ttl_s", Settings().lease_ttl_s)
    with Service(1, "a", **timings) as service:
        service.run_for(s=10)
        service.kill_all()
        service.ticks.clear()
        service.run_until(lambda: service.ticks, within_s=RESTART_S + 2 * ttl_s)


@pytest.mark.slow
def test_the_shown_test_touches_no_data_of_the_development_server(tmp_path):
    files = {"service.py": "service", "test_service.py": "testing"}
    for name, marker in files.items():
        (tmp_path / name).write_text(block(PAGE, marker))
    command = [sys.executable, "-B", "-m", "pytest", "-p", "no:cacheprovider", "--basetemp=own"]
    subprocess.run(command, cwd=tmp_path, check=True, timeout=300)
    assert {path.name for path in tmp_path.iterdir()} == {*files, "own"}


def test_only_merged_settings_read_the_file_and_the_variables(tmp_path, monkeypatch):
    (tmp_path / "cluster.toml").write_text('store = "sqlite:leases.db"\nport = 0\nlease_ttl_s = 5')
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("TENURE_NAME", "other")
    monkeypatch.setenv("TENURE_LEASE_TTL_S", "7")
    merged = settings_from_environment("cluster.toml", name="web")
    assert (merged.name, merged.lease_ttl_s, merged.port) == ("web", 7, 0)
    assert Settings().lease_ttl_s == 15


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
