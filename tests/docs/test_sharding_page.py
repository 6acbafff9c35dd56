"""The examples of docs/sharding.md run, and the table that it links to has the options."""

import inspect
import re

from node import message
from node.entities.api import Sharding
from node.testkit import World
from sharding.settings import shard_of
from tests.docs.pages import load, page, section

PAGE = "docs/sharding.md"


@message("sharding-page.wake")
class Wake:
    pass


def test_all_members_reach_the_same_cart():
    example = load(PAGE, "cart", "listing")
    shop = example.shop
    with World(1, "a b", setup=example.setup) as world:
        world.until_all_up()
        assert [world.run(shop(world.system(name)), node=name) for name in "ab"] == [1, 2]
        assert world.run(example.all_carts(world.system())) == ["c-42"]
    assert f"shard {shard_of('c-42', 64)} of 64" in page(PAGE)


def test_daemons_and_remembered_entities_start_without_a_message(capsys):
    example = load(PAGE, "cart", "remembered")
    example.Poller.receive = lambda self, message: None
    daemons = [f"polling {number}" for number in range(8)]
    with World(1, "a", setup=example.setup_pollers) as world:
        sharding = world.until_all_up().system().cluster.sharding
        world.run_for(s=2)
        assert sorted(capsys.readouterr().out.splitlines()) == daemons
        world["a"].call(lambda: sharding.get("device")["pump"].tell(Wake()))
        world.run_for(s=1)
        assert capsys.readouterr().out == "polling pump\n"
        world.deploy(example.setup_pollers)
        world.run_for(s=2)
        assert sorted(capsys.readouterr().out.splitlines()) == [*daemons, "polling pump"]


def test_the_table_of_options_has_the_arguments_of_start():
    cells = re.findall(r"(?m)^\| ([^|]+) \|", section("docs/methods.md", "Where options go"))
    listed = {
        "self",
        "declared",
        "type_name",
        "actor",
        "args",
        *re.findall(r"`(\w+)", " ".join(cells)),
    }
    assert set(inspect.signature(Sharding.start).parameters) - listed == set()
