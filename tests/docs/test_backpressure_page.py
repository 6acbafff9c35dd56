"""The example in docs/backpressure.md runs. `tests/scenarios/overload/` tests the refusals."""

from node.testkit import World
from tests.docs.pages import load


def test_a_call_that_is_admitted_returns_200():
    example = load("docs/backpressure.md")
    with World(1, "a", setup=[example.Page]) as world:
        client = world.until_all_up().client("web")
        assert world.run(example.visit(client, "home"), node="web") == (200, "1 visits")
