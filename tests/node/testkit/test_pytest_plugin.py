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
    example = block("docs/testing-reference.md", "fixtures").replace("nodes=3", "nodes=3, seed=1")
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
