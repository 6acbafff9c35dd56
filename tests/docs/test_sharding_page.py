"""The example of docs/sharding.md runs, and its table lists the arguments of `start`."""

import inspect
import re

from node.entities.api import Sharding
from node.testkit import World
from tests.docs.pages import load, section

PAGE = "docs/sharding.md"


def test_all_members_reach_the_same_cart():
    example = load(PAGE)
    shop = example.shop
    with World(1, "a b", setup=example.setup) as world:
        world.until_all_up()
        assert [world.run(shop(world.system(name)), node=name) for name in "ab"] == [1, 2]


def test_the_settings_are_the_arguments_of_start():
    cells = re.findall(r"(?m)^\| (`[^|]+) \|", section(PAGE, "Settings"))
    listed = {"self", "declared", "type_name", "actor", *re.findall(r"\w+", " ".join(cells))}
    assert listed == set(inspect.signature(Sharding.start).parameters)
