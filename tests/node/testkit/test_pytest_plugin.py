"""The pytest plugin, in projects of their own."""

import os
import re
import subprocess
import sys

import pytest

from tests.docs.pages import block

ACTORS = """
from node import Entity, command

class Counter(Entity[int], name="counter"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state
"""
TESTS = """
@pytest.mark.anyio
@pytest.mark.parametrize("anyio_backend", ["asyncio"])
async def test_anyio(system):
    assert await system.entities(shop.Counter)["a"].add() == 1

def test_unlucky(world):
    raise AssertionError(f"drew {world.rng.random()}")
"""


def run_pytest(directory, *arguments):
    (directory / "pytest.ini").write_text("[pytest]\naddopts = --strict-markers\n")
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "pytest_tenure", "--tb=line", *arguments],
        cwd=directory,
        env={**os.environ, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        capture_output=True,
        text=True,
        timeout=280,
        check=False,
    )
    return done.stdout + done.stderr


def test_fixtures_work_and_the_printed_seed_repeats_a_failure(tmp_path):
    (tmp_path / "shop.py").write_text(ACTORS)
    example = block("docs/testing.md", "fixtures").replace("nodes=3", "nodes=3, seed=1")
    (tmp_path / "test_shop.py").write_text(example + TESTS)
    plugins = ("-p", "pytest_asyncio.plugin", "-p", "anyio.pytest_plugin")
    output = run_pytest(tmp_path, *plugins, "-p", "xdist.plugin", "-n", "1")
    assert "1 failed, 3 passed" in output, output
    (again,) = re.findall(r"(?m)^pytest (test_shop.py::test_unlucky) (--tenure-seed=\d+)$", output)
    repeated = run_pytest(
        tmp_path, *plugins, "--asyncio-mode=auto", again[1], "-k", "unlucky or real"
    )
    assert "1 failed, 1 passed" in repeated, repeated
    assert re.search(r"drew \S+", output)[0] == re.search(r"drew \S+", repeated)[0]
    assert not list(tmp_path.glob("*.db"))


LIFESPAN = """
import pytest
from node import Actor

class Cart(Actor):
    def __init__(self, limit=10): ...

log = []

async def setup(system):
    system.cluster.sharding.start(type_name="cart", actor=Cart, shard_count=2)
    log.append("opened")
    yield
    log.append("closed")

pytestmark = pytest.mark.tenure(setup=setup)

def test_world(world):
    assert log == ["opened"]

@pytest.mark.anyio
@pytest.mark.parametrize("anyio_backend", ["asyncio"])
async def test_member(system):
    assert log == ["opened", "closed", "opened"]

def test_afterwards():
    assert log == ["opened", "closed"] * 2
"""


@pytest.mark.slow
def test_setup_may_yield_and_its_warnings_reach_the_summary(tmp_path):
    (tmp_path / "test_lifespan.py").write_text(LIFESPAN)
    output = run_pytest(tmp_path, "-p", "anyio.pytest_plugin")
    assert "3 passed" in output
    assert output.count("Cart(limit=") == 1


@pytest.mark.slow
def test_project_that_does_not_use_tenure_is_undisturbed(tmp_path):
    (tmp_path / "node.py").write_text("OWN = True")
    (tmp_path / "test_own.py").write_text(
        "import sys, pytest, node\n"
        "@pytest.fixture\n"
        "def world(): return 'own'\n"
        "def test_own(world):\n"
        "    assert node.OWN and world == 'own'\n"
        "    assert not {'zmq', 'lease', 'gossip', 'msgpack'} & set(sys.modules)\n"
        "def test_failing(world): assert False\n"
    )
    output = run_pytest(tmp_path)
    assert "1 failed, 1 passed" in output, output
    assert "seed" not in output


SPARED = """
import asyncio, os, subprocess, sys, time
from unittest import mock
from node import Actor, Settings, embed
from node.settings.process_ends import is_self_fencing

class Hanging(Actor):
    async def post_stop(self, reason):
        await asyncio.Event().wait()

async def run(then):
    settings = Settings(
        port=0, found=True, lease=f"sqlite:{then.__name__}.db", lease_ttl_s=2, stop_timeout_s=0.1
    )
    setup = lambda system: system.cluster.singleton.start(type_name="a", actor=Hanging)
    async with asyncio.timeout(60), embed(settings, setup=setup) as system:
        while system.runtime.cell_at("/singleton/a", 0) is None:
            await asyncio.sleep(0.01)
        await then(system)

async def blocks(system):
    time.sleep(2.5)

async def is_downed(system):
    await system.cluster.down(system.cluster.self_id.address)
    assert (await system.terminated).exit_code
    await asyncio.sleep(1.5)

async def leaves(system):
    pass

@mock.patch.dict(os.environ, clear=True)
def test_members():
    for then in (blocks, is_downed, leaves):
        asyncio.run(run(then))

def test_an_explicit_value_applies():
    assert is_self_fencing(Settings(self_fencing=True))

def test_a_subprocess_keeps_the_default():
    assert subprocess.call([sys.executable, __file__]) == 13

if __name__ == "__main__":
    asyncio.run(run(leaves))
"""


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.linux("self-fencing needs its timers")
def test_no_default_ends_the_process_of_pytest(tmp_path):
    (tmp_path / "test_spared.py").write_text(SPARED)
    output = run_pytest(tmp_path)
    assert "3 passed" in output, output
