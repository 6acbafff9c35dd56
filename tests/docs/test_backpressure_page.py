"""The example in docs/backpressure.md runs. `tests/scenarios/overload/` tests the refusals."""

import sys

from node.testkit import World
from tests.docs.pages import load


def test_a_call_that_is_admitted_returns_200(monkeypatch):
    monkeypatch.setitem(sys.modules, "app", load("docs/getting-started.md", "app"))
    example = load("docs/backpressure.md")
    with World(1, "a", setup=[example.Counter]) as world:
        client = world.until_all_up().client("web")
        assert world.run(example.visit(client, "home"), node="web") == (200, "1 visits")
