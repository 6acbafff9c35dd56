"""The examples in docs/sharding.md run. `tests/scenarios/overload/` tests the refusals."""

import sys

from node.testkit import World
from tests.docs.pages import load


def test_a_call_that_is_admitted_returns_200(monkeypatch):
    monkeypatch.setitem(sys.modules, "app", load("docs/getting-started.md", "app"))
    example = load("docs/sharding.md", "fail-fast")
    with World(1, "a", setup=[example.Counter]) as world:
        client = world.until_all_up().client("web")
        assert world.run(example.visit(client, "home"), node="web") == (200, "1 visits")


def test_the_producer_waits_for_the_printer_and_loses_no_line(capsys):
    example = load("docs/sharding.md", "send")
    with World(1) as world:
        world.run(example.print_report(world.system()), within_s=20)
        printed = capsys.readouterr().out.splitlines()
        assert 100 - 11 <= len(printed) < 100  # ten are queued, and one is being printed
        world.run_for(s=2)
    assert printed + capsys.readouterr().out.splitlines() == [f"line {n}" for n in range(100)]
