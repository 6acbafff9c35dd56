"""The examples of docs/blocking-code.md, with real workers."""

import asyncio
import importlib
import os
import re
import signal
import sys
from itertools import groupby

import pytest

from bench.harness.ports import free_port, ports_in_a_row
from bench.harness.processes import ProcessGroup
from node import ActorSystem, WorkerError, Workers
from tests.docs.pages import block, output_of, type_check
from tests.docs.terminal import in_foreground
from tests.node.services.workers import functions
from tests.support.waiting import block_until

pytestmark = [pytest.mark.slow, pytest.mark.linux("workers need Linux")]

PAGE = "docs/blocking-code.md"
MISTAKES = """
async def mistakes() -> str:
    await WORKERS.run(count_primes, "ten")  # type: ignore[arg-type]
    return await WORKERS.run(count_primes, 10)  # type: ignore[arg-type]
"""
# Its function ends by itself if a failed test leaves it behind.
LEADER = """
import os, time
from node import Actor, Workers

WORKERS = Workers(1)

def act(member):
    for _ in range(2400):
        with open("acts", "a") as acts:
            print(member, file=acts)
        time.sleep(0.05)

class Leader(Actor):
    def pre_start(self):
        self.context.create_task(WORKERS.run(act, os.getpid()), supervised=True)

def setup(system):
    system.cluster.singleton.start(type_name="leader", actor=Leader)
"""


@pytest.mark.core
def test_the_client_gets_the_count(tmp_path):
    (tmp_path / "primes.py").write_text(block(PAGE, "primes"))
    port = str(free_port())
    command = [sys.executable, "-m", "node", "--app", "primes", "--journal", "memory:"]
    command += ["--port", port, "--seed", f"127.0.0.1:{port}"]
    with ProcessGroup(tmp_path) as group:
        member = group.spawn("member", command, PYTHONPATH=str(tmp_path))
        group.wait("the member is up", lambda: "member up" in member.log())
        assert output_of(block(PAGE, "client").replace("25520", port), tmp_path) == "1229\n"


@pytest.mark.core
async def test_a_worker_logs_its_key_and_token(tmp_path, monkeypatch, capfd):
    (tmp_path / "newspaper.py").write_text(block(PAGE, "steps"))
    monkeypatch.syspath_prepend(tmp_path)
    stores = {"journal": "memory:", "lease": f"sqlite:{tmp_path}/leases.db"}
    async with ActorSystem(port=0, found=True, protection="downing+lease", **stores) as system:
        newspaper = system.host(importlib.import_module("newspaper").Newspaper)
        await newspaper.begin("monday")
        assert await newspaper.publish.result("monday") == 12
    assert re.search(r"typesetting monday with key \S+ and token \d", capfd.readouterr().err)


@pytest.mark.core
def test_a_blocking_function_moves_to_the_next_leaders_worker(tmp_path):
    def has_joined():
        histories = [path.read_text() for path in tmp_path.glob("history.?")]
        return sum(each.count('"member_up"') >= 3 for each in histories) == 3

    def acts():
        return (tmp_path / "acts").read_text().split()

    (tmp_path / "leader.py").write_text(LEADER)
    (tmp_path / "acts").touch()
    command = "tenure --app leader --processes 3 --store sqlite:leases.db --history history"
    with in_foreground(f"{command} --port {ports_in_a_row(3)[0]}", tmp_path):
        block_until(lambda: has_joined() and acts(), "a worker of three members")
        (first,) = set(acts())
        os.kill(int(first), signal.SIGKILL)
        block_until(lambda: sum(each != first for each in acts()) >= 10, "a successor acts")
        assert len(list(groupby(acts()))) == 2


@pytest.fixture
def example(tmp_path, monkeypatch):
    """Import an example from a file, where its workers find it too."""
    monkeypatch.syspath_prepend(tmp_path)

    def imported(marker):
        (tmp_path / f"example_{marker}.py").write_text(block(PAGE, marker))
        return importlib.import_module(f"example_{marker}")

    return imported


@pytest.mark.core
async def test_an_allocation_beyond_the_limit_fails_only_its_call(example):
    workers = example("memory").WORKERS
    with pytest.raises(MemoryError):
        await workers.run(functions.allocate, 2**30)
    assert await workers.run(functions.allocate, 2**29) == 2**29
    assert await Workers(1).run(functions.allocate, 2**30) == 2**30


@pytest.mark.core
async def test_an_http_error_is_a_worker_error_unless_the_function_catches_it(example, monkeypatch):
    async def refuse(reader, writer):
        status = (await reader.readuntil(b"\r\n\r\n")).split()[1][1:]
        writer.write(b"HTTP/1.0 %s Refused\r\n\r\n" % status)
        writer.close()

    monkeypatch.setenv("no_proxy", "*")
    workers, download = Workers(1), example("errors").download
    async with await asyncio.start_server(refuse, "127.0.0.1", 0) as server:
        url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        assert await workers.run(download, f"{url}/404") is None
        with pytest.raises(WorkerError, match="HTTP Error 503"):
            await workers.run(download, f"{url}/503")


@pytest.mark.core
async def test_only_a_result_of_a_librarys_class_imports_it(tmp_path, monkeypatch):
    (tmp_path / "slow_library.py").write_text("class Score(float): pass")
    monkeypatch.syspath_prepend(tmp_path)
    workers, score = Workers(1), "__import__('slow_library').Score(0.5)"
    assert await workers.run(eval, f"float({score})", {}) == 0.5
    assert "slow_library" not in sys.modules
    assert await workers.run(eval, score, {}) == 0.5
    assert sys.modules.pop("slow_library", None)


@pytest.mark.dev_extra
def test_arguments_and_results_are_typed(tmp_path):
    others = [block(PAGE, marker) for marker in ("steps", "errors", "memory")]
    type_check(tmp_path, block(PAGE, "primes") + MISTAKES, *others)
