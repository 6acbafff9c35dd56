"""The examples of docs/sharding.md run. `tests/scenarios/overload/` tests the refusals."""

from node import message
from node.testkit import World
from sharding.settings import shard_of
from tests.docs.pages import load, markers, page

PAGE = "docs/sharding.md"


@message("sharding-page.wake")
class Wake:
    pass


def test_every_example_is_covered():
    assert markers(PAGE, "python") == ["cart", "remembered", "fail-fast"]


def test_all_members_reach_the_same_cart():
    example = load(PAGE, "cart")
    shop = example.shop
    with World(1, "a b", setup=example.setup) as world:
        world.until_all_up()
        assert [world.run(shop(world.system(name)), node=name) for name in "ab"] == [1, 2]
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


def test_a_call_that_is_admitted_returns_200():
    example = load(PAGE, "cart", "fail-fast")
    with World(1, "a", setup=example.setup) as world:
        client = world.until_all_up().client("web")
        assert world.run(example.add_book(client, "c-42"), node="web") == (200, "1 items")
