"""docs/actors.md: the examples run, type-check and behave as described."""

from __future__ import annotations

import re
import subprocess
import sys
import types
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from node import UnhandledMessageError
from node.testkit import World
from tests.style.sources import ROOT

PAGE = (ROOT / "docs" / "actors.md").read_text()
BLOCKS = re.findall(r"^```python\n(.*?)^```$", PAGE, re.DOTALL | re.MULTILINE)


@pytest.fixture(scope="module")
def page() -> Iterator[dict[str, Any]]:
    """The names that the examples define."""
    module = types.ModuleType("actors_page")
    sys.modules[module.__name__] = module
    for block in BLOCKS:
        lines_before = PAGE[: PAGE.index(block)].count("\n")
        exec(compile("\n" * lines_before + block, "docs/actors.md", "exec"), module.__dict__)
    yield module.__dict__
    del sys.modules[module.__name__]


def test_closed_shop_rejects_orders(page: dict[str, Any]) -> None:
    with World(seed=1) as world:
        shop = world.spawn(page["Shop"], 10)
        assert world.run(shop.ask(page["Order"]("tea", 3))) == 7
        shop.tell(page["Close"]())
        with pytest.raises(UnhandledMessageError):
            world.run(shop.ask(page["Order"]("tea", 3)))


def test_piped_price_arrives_as_a_message(page: dict[str, Any]) -> None:
    with World(seed=1) as world:
        probe = world.probe()
        prices = world.spawn(page["Prices"], probe.ref)
        assert world.run(prices.ask(page["Order"]("tea", 1))) == 0
        world.run_for(s=1.0)
        assert probe.messages == [page["Price"]("tea", 2.5)]


def test_biller_sends_each_item(page: dict[str, Any]) -> None:
    with World(seed=1) as world:
        probe = world.probe()
        world.spawn(page["Biller"], probe.ref).tell(page["Bill"](["tea", "milk"]))
        world.run_for(s=1.0)
        assert probe.messages == [page["Order"]("tea", 1), page["Order"]("milk", 1)]


@pytest.mark.parametrize("name", ["shops", "shops_by_item"])
def test_routees_reply(page: dict[str, Any], name: str) -> None:
    with World(seed=1) as world:
        system = world.system()
        ref = world[0].call(page[name], system)
        answers = [world.run(ref.ask(page["Order"]("tea", 1))) for _ in range(4)]
        assert answers == ([9, 9, 9, 9] if name == "shops" else [9, 8, 7, 6])


def test_named_classes_are_exported(page: dict[str, Any]) -> None:
    """Names of errors, directives and events in the text are importable from `node`."""
    import node

    words = set(re.findall(r"`([A-Z][A-Za-z]+)(?:\(|`)", PAGE)) - {"Shop", "None"}
    assert words >= {"AllForOne", "LoopBlocked", "RandomChoice"}
    assert words <= set(node.__all__)


def test_examples_type_check(tmp_path: Path) -> None:
    """mypy --strict, with the project's configuration."""
    program = tmp_path / "actors_page.py"
    program.write_text("\n".join(BLOCKS))
    command = [sys.executable, "-m", "mypy", "--strict", "--config-file", "pyproject.toml"]
    result = subprocess.run(
        [*command, str(program)], cwd=ROOT, capture_output=True, text=True, timeout=300, check=False
    )
    assert result.returncode == 0, result.stdout
