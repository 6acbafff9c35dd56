"""The examples in docs/messaging.md run, type-check and do what the page says."""

import asyncio
import re
import subprocess
import sys
import types
from dataclasses import make_dataclass

import pytest

import node
from node.serialization.shapes import Shape, describe
from node.testkit import World
from tests.style.sources import ROOT

PAGE = (ROOT / "docs" / "messaging.md").read_text()
BLOCKS = re.findall(r"^```python\n(.*?)^```$", PAGE, re.DOTALL | re.MULTILINE)


@pytest.fixture(scope="module")
def page():
    module = types.ModuleType("messaging_page")
    sys.modules[module.__name__] = module
    for block in BLOCKS:
        lines_before = PAGE[: PAGE.index(block)].count("\n")
        exec(compile("\n" * lines_before + block, "docs/messaging.md", "exec"), module.__dict__)
    yield module.__dict__
    del sys.modules[module.__name__]


def test_first_example_returns_the_remaining_stock(page):
    assert asyncio.run(page["buy"]()) == 7


def test_full_mailbox_raises(page):
    assert "the mailbox is full (2 messages)" in asyncio.run(page["bounded"]())


def test_address_resolves_to_a_remote_ref(page):
    with World(seed=1) as world:
        ref = world[0].call(page["remote_shop"], world.system())
        assert (ref.node[:2], ref.path) == (("127.0.0.1", 25521), "/user/shop")
        assert not ref.is_local


def test_renamed_field_is_read_from_the_former_class(page):
    former = make_dataclass("Pay", [("account", str), ("cents", int), ("fee", int)])
    assert Shape(describe(former)).read(["a", 500, 30], page["Pay"]) == page["Pay"]("a", 500)


async def test_thread_hands_its_calls_to_the_loop(page):
    async with node.ActorSystem() as system:
        shop = system.spawn(page["Shop"], 10)
        loop = asyncio.get_running_loop()
        assert await asyncio.to_thread(page["order_from_thread"], loop, shop) == 7


def test_named_errors_are_public():
    errors = set(re.findall(r"`([A-Z][A-Za-z]+Error)`", PAGE))
    assert errors >= {"AskTimeoutError", "SendTimeoutError"}
    assert errors <= set(node.__all__)


@pytest.mark.slow
def test_examples_type_check(tmp_path):
    program = tmp_path / "messaging_page.py"
    program.write_text("\n".join(BLOCKS))
    command = [sys.executable, "-m", "mypy", "--strict", "--config-file", "pyproject.toml"]
    result = subprocess.run(
        [*command, str(program)], cwd=ROOT, capture_output=True, text=True, timeout=300, check=False
    )
    assert result.returncode == 0, result.stdout
