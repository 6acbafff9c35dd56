"""The examples of docs/workers.md, with real workers."""

import importlib
import re
import sys

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import ProcessGroup
from node import ActorSystem
from tests.docs.pages import block, output_of, type_check

pytestmark = [pytest.mark.slow, pytest.mark.linux("workers need Linux")]

PAGE = "docs/workers.md"
MISTAKES = """
async def mistakes() -> str:
    await WORKERS.run(count_primes, "ten")  # type: ignore[arg-type]
    return await WORKERS.run(count_primes, 10)  # type: ignore[arg-type]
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


@pytest.mark.dev_extra
def test_arguments_and_results_are_typed(tmp_path):
    type_check(tmp_path, block(PAGE, "primes") + MISTAKES, block(PAGE, "steps"))
