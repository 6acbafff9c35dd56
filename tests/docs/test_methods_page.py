"""The examples of docs/methods.md run and pass the type checker."""

import inspect
import re

import pytest

import node
from node import DomainError, UnhandledMessageError
from node.actors.option_places import OPTIONS
from node.actors.supervision import DEFAULT_SUPERVISION
from node.entities.api import EntityOptions, Sharding
from node.settings.loader import flag_name
from node.singletons.api import SingletonOptions, Singletons
from node.testkit import World
from tests.docs.pages import blocks, load, section, type_check

PAGE = "docs/methods.md"


def test_the_examples_run(expect_warning):
    expect_warning("internal method from a client")
    page = load(PAGE)
    with World(1, "a", setup=[page.Account, page.Allowance]) as world:
        client, system = world.until_all_up().client("web"), world.system("a")
        assert world.run(page.pay_in(client), node="web") == 5
        with pytest.raises(UnhandledMessageError, match="internal"):
            world.run(client.entities(page.Allowance)["alice"].pay(10), node="web")
        world.run(system.entities(page.Allowance)["alice"].begin(10))
        world.skip(15 * 86_400)
        assert world.run(system.entities(page.Account)["alice"].balance()) == 25
    with World(1, "a", setup=[page.Wallet, page.LoudTranslator]) as world:
        system = world.until_all_up().system("a")
        assert world.run(system.entities(page.Wallet)["w"].pay_in(amount=3)) == 3
        assert world.run(system.entities(page.Translator)["t"].translate("hi")) == "HI"


@pytest.mark.dev_extra
def test_the_examples_are_typed(tmp_path):
    type_check(tmp_path, "\n\n".join(blocks(PAGE, "python")))


def test_hosting_and_calling():
    page = load(PAGE)
    with World(1, "a", setup=page) as world:
        client = world.until_all_up().client("web")
        assert world.run(client.entities(page.Shop)["x"].label(3), node="web") == "3 EUR"
        assert world.run(page.use(client), node="web") == ["bob"]
        assert world.run(client.entities(page.Account)["bob"].deposit(0), node="web") == 15


def test_an_inline_call_and_a_constraint():
    page = load(PAGE)
    with World(1, "a", setup=[page.Savings, page.Jar]) as world:
        savings = world.until_all_up().system().entities(page.Savings)["x"]
        world.run(savings.deposit(500))
        assert world.run(savings.add_interest()) == 505
        jar = world.system().entities(page.Jar)["x"]
        world.run(jar.tip(1))
        with pytest.raises(DomainError, match="cents"):
            world.run(jar.tip(0))


def option_rows():
    """Return each option's name, place, classes and default."""
    table = section(PAGE, "Where options go").replace("`", "")
    return re.findall(r"(?m)^\| ([a-z_]+) \| (\w+) \| (\w+) \| ([^|]+) \|", table)


def keywords_of(function):
    parameters = inspect.signature(function).parameters.values()
    return {each.name: each.default for each in parameters if each.kind is each.KEYWORD_ONLY}


def test_the_table_has_every_option_in_its_place():
    classes = {
        "": "all",
        "an entity": "entities",
        "a singleton": "singletons",
        "a class that stores its state": "state",
        "a class that stores events": "events",
    }
    expected = {name: (each.place, classes[each.only_for]) for name, each in OPTIONS.items()}
    expected["table"] = ("host", "state")  # the projection refuses an event-sourced class
    assert {name: (place, kind) for name, place, kind, _ in option_rows()} == expected
    assert {*EntityOptions.__annotations__, *SingletonOptions.__annotations__} <= {*expected}


def test_the_table_has_the_defaults_of_the_code():
    defaults = {"table": None} | keywords_of(Singletons.start) | keywords_of(Sharding.start)
    defaults |= keywords_of(node.DurableActor.__init_subclass__)
    defaults |= {"shard_count": node.EntityType("x").shard_count}
    defaults |= {"supervision": DEFAULT_SUPERVISION}
    in_words = {
        "name": "required",
        "lease": "by protection level",
        "buffer_size": f"{defaults['buffer_size']}; singletons: {flag_name('buffer_size')}",
    }
    for name, place, _, shown in option_rows():
        default = getattr(node.PersistentEntity, name) if place == "body" else defaults.get(name)
        if name in in_words:
            assert shown == in_words[name]
        elif shown == flag_name(name):
            assert default is None
            assert hasattr(node.Settings, name)
        else:
            assert eval(shown, {"Restart": node.Restart}) == default, name
