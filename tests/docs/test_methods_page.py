"""The examples of docs/methods.md run and type-check, and it lists every option of a type."""

import asyncio
import inspect
import re
from dataclasses import make_dataclass

import pytest

import node
from node.actors.declaring.option_places import OPTIONS
from node.actors.supervision import DEFAULT_SUPERVISION
from node.placement.entities.api import EntityOptions, Sharding
from node.placement.singletons.api import SingletonOptions, Singletons
from node.serialization.shapes import Shape, describe
from node.settings.loader import flag_name
from node.testkit import World
from tests.docs.pages import blocks, load, markers, page, section, type_check

PAGE = "docs/methods.md"


def test_every_example_is_covered():
    assert markers(PAGE, "python") == ["account", "rename", "former-fields"]


def test_only_the_deposit_with_a_key_counts_once():
    examples = load(PAGE)
    with World(1, "a", setup=examples) as world:
        client = world.until_all_up().client("web")
        assert [world.run(examples.pay_in(client), node="web") for _ in range(2)] == [10, 10]
        assert world.run(client.entities(examples.Account)["alice"].balance(), node="web") == 15


def test_a_renamed_method_takes_its_new_parameter():
    wallet = load(PAGE).Wallet
    with World(1, "a", setup=[wallet]) as world:
        assert world.run(world.until_all_up().system().entities(wallet)["w"].pay_in(amount=3)) == 3


def test_renamed_field_is_read_from_the_former_class():
    examples = load(PAGE)
    former = make_dataclass("Pay", [("account", str), ("cents", int), ("fee", int)])
    assert Shape(describe(former)).read(["a", 500, 30], examples.Pay) == examples.Pay("a", 500)


async def test_a_thread_hands_a_method_call_to_the_loop():
    class Shelf(node.Entity[int], name="threads-shelf"):
        @node.command
        def restock(self, count: int) -> int:
            self.state += count
            return self.state

    def restock():
        return asyncio.run_coroutine_threadsafe(shelf.restock(5), loop).result()

    async with node.ActorSystem(port=0, found=True, journal="memory:") as system:
        shelf = system.host(Shelf)["tea"]
        loop = asyncio.get_running_loop()
        assert await asyncio.to_thread(restock) == 5


def test_named_errors_are_public():
    errors = set(re.findall(r"`([A-Z][A-Za-z]+Error)`", page(PAGE)))
    assert errors >= {"MessageError", "ActorFailedError"}
    assert errors <= {*node.__all__, "TypeError"}


@pytest.mark.slow
def test_the_examples_are_typed(tmp_path):
    type_check(tmp_path, "\n\n".join(blocks(PAGE, "python")))


def listed_options():
    """Yield each option's name, the line that introduces its list, and its default."""
    lists = re.findall(r"(?m)^In the (.*):\n\n((?:- .*\n)+)", section(PAGE, "Where options go"))
    for title, items in lists:
        for name, shown in re.findall(r"`(\w+)` \(((?:`[^`]*`|[^`)])+)\)", items):
            yield name, title.partition(", as in")[0], shown.replace("`", "")


def keywords_of(function):
    parameters = inspect.signature(function).parameters.values()
    return {each.name: each.default for each in parameters if each.kind is each.KEYWORD_ONLY}


def test_the_lists_have_every_option_in_its_place():
    places = {"statement": "class statement", "body": "class body", "host": "call of `host`"}
    classes = {"an entity": ", for entities", "a singleton": ", for singletons"}
    expected = {
        name: places[each.place] + (classes.get(each.only_for, "") if each.place == "host" else "")
        for name, each in OPTIONS.items()
    }
    assert {name: title for name, title, _ in listed_options()} == expected
    assert {*EntityOptions.__annotations__, *SingletonOptions.__annotations__} <= {*expected}


def test_the_lists_have_the_arguments_of_start():
    unlisted = set(inspect.signature(Sharding.start).parameters)
    unlisted -= {name for name, _, _ in listed_options()}
    assert unlisted <= {"self", "declared", "type_name", "actor", "args"}


def test_the_lists_have_the_defaults_of_the_code():
    defaults = {"table": None} | keywords_of(Singletons.start) | keywords_of(Sharding.start)
    defaults |= keywords_of(node.DurableActor.__init_subclass__)
    defaults |= {"shard_count": node.EntityType("x").shard_count}
    defaults |= {"supervision": DEFAULT_SUPERVISION}
    in_words = {
        "name": "required",
        "lease": "by protection level",
        "buffer_size": f"{defaults['buffer_size']}; singletons: {flag_name('buffer_size')}",
    }
    for name, title, shown in listed_options():
        default = getattr(node.PersistentEntity, name) if "body" in title else defaults.get(name)
        if name in in_words:
            assert shown == in_words[name]
        elif shown == flag_name(name):
            assert default is None
            assert hasattr(node.Settings, name)
        else:
            assert eval(shown, {"Restart": node.Restart}) == default, name
