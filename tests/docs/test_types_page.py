"""The example of docs/types.md runs, and is well typed."""

import pytest

from node.testkit import World
from tests.docs.pages import blocks, load, type_check

PAGE = "docs/types.md"


def test_the_example_returns_what_is_shown():
    example = load(PAGE)
    with World(1, "a b", setup=example.setup) as world:
        client = world.until_all_up().client("web")
        assert world.run(example.buy(client), node="web") == "70 cents left"


@pytest.mark.slow
def test_the_example_is_well_typed(tmp_path):
    type_check(tmp_path, *blocks(PAGE, "python"))
