"""Workers under each way to run a member, and after the death of its process."""

import contextlib
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness.ports import ports_in_a_row
from bench.harness.processes import ROOT, clean_environment
from tests.node.services.workers.functions import pids_in
from tests.node.services.workers.watching import block_until_dead
from tests.support.agents import monitored
from tests.support.waiting import block_until

pytestmark = [pytest.mark.linux("workers need Linux"), pytest.mark.slow, pytest.mark.core]

APP = "tests.node.services.workers.reports"
MEMBER = ["-m", "node", "--app", f"{APP}:setup"]
FORKING = """
import asyncio, os, signal
from node import Workers
from tests.node.services.workers.functions import stubborn

async def main():
    workers = Workers(1)
    await workers.run(abs, 0)
    if not os.fork():
        open("forked", "w").close()
        signal.pause()
    await workers.run(stubborn, ".")

asyncio.run(main())
"""


def settings(port):
    return {
        "TENURE_PORT": str(port),
        "TENURE_SEEDS": f"127.0.0.1:{port}",
        "TENURE_PROTECTION": "downing+lease",
        "TENURE_LEASE": "sqlite:leases.db",
    }


@contextlib.contextmanager
def python(folder, *arguments, **variables):
    env = clean_environment() | {"PYTHONPATH": str(ROOT)} | variables
    command = [sys.executable, *map(str, arguments)]
    with subprocess.Popen(command, cwd=folder, env=env, start_new_session=True) as process:
        try:
            yield process
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


def check_drain(process, folder, number):
    """A signal to the member's whole group lets the call finish, and no process stays."""
    block_until(lambda: pids_in(folder), "the call begins")
    pids = pids_in(folder)
    assert len(os.listdir(f"/proc/{pids[0]}/task")) == 1, "the keeper runs foreign threads"
    os.killpg(process.pid, number)
    (folder / "go").touch()
    process.wait(90)
    assert (folder / "whole").exists()
    assert pids_in(folder) == pids
    block_until_dead(pids)


@pytest.mark.parametrize("host", ["plain", "supervised", "dev", "uvicorn"])
def test_a_call_finishes_during_the_drain(tmp_path, host):
    ports = ports_in_a_row(6)
    dev = ["dev", APP, "--port", ports[0], "--http", f"127.0.0.1:{ports[3]}"]
    arguments = {
        "plain": MEMBER,
        "supervised": [*MEMBER, "--processes", 1],
        "dev": ["-m", "node", *dev],
        "uvicorn": ["-m", "uvicorn", f"{APP}:asgi", "--port", ports[3]],
    }
    with python(tmp_path, *arguments[host], **settings(ports[0])) as process:
        check_drain(process, tmp_path, signal.SIGINT)


@pytest.mark.agents
@pytest.mark.parametrize("agent", ["opentelemetry", "profiler"])
def test_a_call_finishes_under_an_agent(tmp_path, agent):
    with monitored(tmp_path) as agents:
        process = agents.start(agent, *MEMBER, log="member.log", **settings(25520))
        check_drain(process, tmp_path, signal.SIGTERM)


def test_no_process_outlives_a_killed_member_even_beside_its_fork(tmp_path):
    """I-1190."""
    with python(tmp_path, "-c", FORKING) as member:
        block_until(lambda: pids_in(tmp_path) and Path(tmp_path, "forked").exists())
        keeper, worker, inside, outside = pids_in(tmp_path)
        # The supervisor releases the leases at once, so the group must not wait for the keeper.
        os.kill(keeper, signal.SIGSTOP)
        try:
            member.kill()
            block_until_dead([worker, inside])
        finally:
            os.kill(keeper, signal.SIGCONT)
        block_until_dead([keeper, outside])


def test_a_member_without_workers_loads_only_their_counters():
    program = "import sys; from node import ActorSystem; ActorSystem(); print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", program], text=True).split()
    assert [name for name in loaded if "node.services.workers." in name] == [
        "node.services.workers.counters"
    ]
