"""The examples of docs/state.md run, and its members are those of the code."""

import re
from dataclasses import dataclass

import pytest

from node import ActorFailedError, Entity, Reminders, command, query
from node.persistence.actor import StoredActor
from node.testkit import World
from tests.docs.pages import blocks, load, markers, section, type_check

PAGE = "docs/state.md"


def test_every_public_member_is_listed():
    actor = section(PAGE, "Reference")
    timers = section("docs/state.md", "Reminders") + section("docs/state.md", "Cron schedules")
    for cls, listed in (
        (StoredActor, re.findall(r"`(\w+)(?:\(\))?`", actor)),
        (Reminders, re.findall(r"(?m)(?:^\| `|`self\.reminders\.)(\w+)", timers)),
    ):
        assert {name for name in vars(cls) if name[0] != "_"} <= set(listed)


@pytest.fixture(scope="module")
def page():
    return load(PAGE)


def test_every_example_is_covered():
    expected = "check defaults versions receipts memory output exists erase"
    assert markers(PAGE, "python") == expected.split()


def test_one_list_in_two_places_is_refused(page, expect_warning):
    expect_warning("PersistError")
    with World(1, "a", setup=page.Roster) as world:
        roster = world.until_all_up().system().entities(page.Roster)["x"]
        with pytest.raises(ActorFailedError, match="friday"):
            world.run(roster.share(["ann"]))
        world.run(roster.assign(["ann"]))


def test_a_default_that_varies_is_stored_without_a_command(page):
    @dataclass
    class Profile:
        email: str = ""

    class Old(Entity[Profile], name="docs-profile"):
        @command
        def create(self) -> None:
            self.state.email = "ann@example.com"

    class New(Entity[page.Profile], name="docs-profile"):
        @query
        def read(self) -> page.Profile:
            return self.state

    with World(1, "a", setup=Old) as world:
        world.run(world.until_all_up().system().entities(Old)["x"].create())
        found = []
        for _ in range(2):
            world.deploy(New)
            found.append(world.run(world.system().entities(New)["x"].read()))
    assert found == [page.Profile("ann@example.com", [], found[0].token)] * 2


def test_a_purse_passes_through_both_migrations(page):
    class Old(Entity[float], name="purse"):
        @command
        def fill(self) -> None:
            self.state = 19.99

    class New(page.Purse):
        @query
        def read(self) -> dict[str, int]:
            return self.state

    with World(1, "a", setup=Old) as world:
        world.run(world.until_all_up().system().entities(Old)["x"].fill())
        world.deploy(New)
        assert world.run(world.system().entities(New)["x"].read()) == {"EUR": 1999}


def test_each_entity_has_its_own_receipts(page, expect_warning):
    expect_warning("already used for a different message")
    with World(1, "a", setup=page.Stock) as world:
        stocks = world.until_all_up().system().entities(page.Stock)
        for product in ("tea", "rice"):
            with pytest.raises(ActorFailedError) as refusal:
                world.run(page.restock(stocks[product]))
            assert refusal.value.type_name == "IdempotencyKeyError"


def test_the_shelf_is_read_during_an_outage(page, expect_warning):
    expect_warning("a journal request failed")
    with World(1, "a b", setup=page.Shelf) as world:
        shelf = world.until_all_up().client().entities(page.Shelf)["tea"]
        world.run(shelf.add(3), node="client")
        for name in "ab":
            world.journal_faults(name).unavailable = True
        with pytest.raises(TimeoutError):
            world.run(shelf.add.options(timeout_s=1)(4), node="client")
        assert world.run(shelf.available(), node="client") == 3


def test_a_delivery_is_unloaded_once(page):
    with World(1, "a", setup=[page.Stock, page.Delivery]) as world:
        system = world.until_all_up().system()
        for _ in range(2):
            world.run(system.entities(page.Delivery)["7"].unload(5))
        assert world.run(system.entities(page.Stock)["tea"].add(0)) == 5


def test_a_coupon_exists_until_it_is_redeemed_or_withdrawn(page):
    async def use(system):
        coupons = system.entities(page.Coupon)
        await coupons["winter"].issue(500)
        await coupons["spring"].issue(300)
        assert [await coupons["winter"].redeem() for _ in range(2)] == [500, 0]
        assert [each async for each in coupons.ids()] == ["spring"]
        assert await page.withdraw(system)
        assert await coupons["spring"].redeem() == 0

    with World(1, "a", setup=page.Coupon) as world:
        world.run(use(world.until_all_up().system()))


@pytest.mark.slow
def test_the_examples_are_typed(tmp_path):
    type_check(tmp_path, "\n\n".join(blocks(PAGE, "python")))
