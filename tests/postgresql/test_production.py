"""The production page and the leader guide, with real members and a real database."""

import asyncio
import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import asyncpg
import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import ROOT, clean_environment
from examples import leader
from node import Client
from node.cli import main
from tests.docs.pages import block, page
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = pytest.mark.postgresql
PAGE = "docs/production.md"


@pytest.fixture
def database_url(server, schema, sql):
    sql(f"CREATE SCHEMA {schema} AUTHORIZATION app")
    return server.url(f"search_path={schema}")


async def test_the_table_rejects_an_earlier_leader(database_url):
    async with asyncpg.create_pool(database_url, min_size=1) as pool:
        await pool.execute(leader.TABLES)
        assert await pool.fetchval(leader.ADD, 7, 1, 100) == 1
        assert await pool.fetchval(leader.CLAIM, 8) == 8
        assert await pool.fetchval(leader.ADD, 7, 2, 100) is None
        assert await pool.fetchval(leader.CLAIM, 7) is None
        assert await pool.fetchval("SELECT count(*) FROM trades") == 1


@pytest.fixture
def shell(tmp_path, monkeypatch):
    """Start scripts in the test's directory. SIGTERM ends those that still run."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", str(Path(sys.executable).parent), prepend=os.pathsep)
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    started = []

    def start(script):
        started.append(subprocess.Popen(["bash", "-ec", script], env=clean_environment()))
        return started[-1]

    yield start
    for process in started:
        process.terminate()
    for process in started:
        process.wait(PATIENCE_S)


@pytest.mark.linux("binds a second loopback address")
def test_a_leader_deployed_as_documented_loses_no_trade(
    shell, url, database_url, sql, monkeypatch, capsys
):
    assert block("docs/leader.md", "leader") in page("examples/leader.py")
    port, data_port, http, exchange_port = map(str, free_ports(4))
    hosts = ("127.0.0.1", "127.0.0.2", "127.0.0.3")

    def shown(marker, host=hosts[0]):
        names = {"25520": port, "25521": data_port, "127.0.0.1:8550": f"{host}:{http}"}
        names |= {"10.0.0.1": host, "postgresql://app@db.example.com/app": url}
        return re.sub("|".join(map(re.escape, names)), lambda m: names[m[0]], block(PAGE, marker))

    def run(command, code=0):
        assert main(command.split()[1:]) == code
        return capsys.readouterr().out

    def progresses(leaders):
        query = "SELECT count(*), count(DISTINCT token) FROM trades"
        before = int(sql(query)[-1].split("|")[0])

        def has_more():
            rows, tokens = map(int, sql(query)[-1].split("|"))
            return rows > before + 3 and tokens >= leaders

        block_until(has_more, f"trades of leader {leaders}")

    monkeypatch.setenv("DATABASE_URL", database_url)
    monkeypatch.setenv("EXCHANGE_PORT", exchange_port)
    shutil.copy(leader.__file__, "app.py")
    Path("cluster.toml").write_text(shown("settings"))
    assert shell(shown("secrets")).wait(PATIENCE_S) == 0
    assert "7 ok, 1 failed" in run(shown("start").splitlines()[0], 1)  # the server has fsync=off
    exchange = shell("exec python app.py")
    supervisors = {
        f"{host}:{port}": shell(f"exec {shown('start', host).splitlines()[1]} --http {host}:{http}")
        for host in hosts
    }
    status, check = (f"{line} --timeout-s {PATIENCE_S}" for line in shown("verify").splitlines())

    def settled_host():
        def is_settled():
            state.update(json.loads(run(f"{status} --json")))
            is_agreed = state["converged"] and state["downing"]["agreed_members"] == 3
            is_up = [member["status"] for member in state["members"]] == ["up"] * 3
            return is_agreed and is_up and state["singletons"][0]["host"]

        state = {}
        block_until(is_settled, "three members and a leader")
        return supervisors[state["singletons"][0]["host"]]

    settled_host()
    assert "fsync=off" in run(check, 1)
    assert "6 ok, 0 failed" in run(f"{check} --ignore replication")
    asyncio.run(connect_client(list(supervisors)))
    block_until(lambda: sql("SELECT to_regclass('trades') IS NULL")[-1] == "f", "the table")
    progresses(leaders=1)
    exchange.terminate()
    exchange.wait(PATIENCE_S)
    shell("exec python app.py")
    progresses(leaders=1)
    os.kill(child_of(settled_host().pid), signal.SIGKILL)
    progresses(leaders=2)
    settled_host().terminate()
    progresses(leaders=3)
    assert sql("SELECT count(*) = max(seq) FROM trades")[-1] == "t"
    late = "SELECT count(*) FROM trades a JOIN trades b ON b.seq = a.seq + 1 AND b.token < a.token"
    assert sql(late)[-1] == "0"


async def connect_client(seeds):
    async with Client(seeds=seeds, client_key="client.key", connect_timeout_s=PATIENCE_S):
        pass


def child_of(pid):
    for status in Path("/proc").glob("[0-9]*/status"):
        with contextlib.suppress(OSError):
            if f"\nPPid:\t{pid}\n" in status.read_text():
                return int(status.parent.name)
    raise AssertionError("the supervisor has no member")
