"""The warning of docs/monitoring.md appears. `test_reference.py` runs the other examples."""

import pytest

from node.testkit import World
from tests.docs.pages import load


@pytest.mark.parametrize("is_listed", [True, False])
def test_only_an_unlisted_attribute_causes_a_warning(is_listed, expect_warning):
    app = load("docs/monitoring.md", "transient")
    if not is_listed:
        del app.Door.__transient__
        expect_warning("last_visitor")
    with World(seed=1, nodes="a", setup=app) as world:
        world.run(world.until_all_up().system("a").entities(app.Door)["front"].enter("Ada"))
