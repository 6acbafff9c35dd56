"""The examples of docs/methods.md run and pass the type checker."""

import pytest

from node import UnhandledMessageError
from node.testkit import World
from tests.docs.pages import blocks, load, type_check

PAGE = "docs/methods.md"


def test_the_examples_run(expect_warning):
    expect_warning("internal method from a client")
    page = load(PAGE)
    with World(1, "a", setup=page) as world:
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
