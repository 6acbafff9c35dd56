"""The examples of docs/retries.md run."""

import pytest

from node import ActorFailedError
from node.testkit import World
from tests.docs.pages import load, markers

PAGE = "docs/retries.md"


def test_every_example_is_covered():
    assert markers(PAGE, "python") == ["top-up", "chat", "billing"]


def test_a_restore_keeps_the_key_of_the_payment_but_not_that_of_the_mail():
    page = load(PAGE)
    keys = set()
    page.call_service = lambda _cents, key: keys.add(key)
    with World(1, "a", setup=[page.Prepaid], interrupt=True) as world:
        backup = world.until_all_up().journal.backup()
        for count in 1, 2:
            wallet = world.until_all_up().system("a").entities(page.Prepaid)["ann"]
            world.run(wallet.top_up("p-1", 500))
            world.run(wallet.collect.result("p-1"))
            assert "purchase/p-1" in keys
            assert len(keys) == 1 + count  # each receipt has a new key
            world.crash("a")
            world.journal.restore(backup)
            world.restart("a")


def test_an_interrupted_command_charges_one_credit():
    page = load(PAGE)
    with World(1, "a", setup=page, interrupt=True) as world:
        system = world.until_all_up().system("a")
        world.run(system.entities(page.Chat)["ann"].say("why?"))
        (entry,) = world.run(system.journal.read("credits")).entries
        assert entry.event.state == 1


@pytest.mark.parametrize(("method", "states"), [("bill", [100, 119]), ("book", [100, 0, 100])])
def test_a_retry_skips_the_fee_and_repeats_the_refunded_charge(method, states, expect_warning):
    async def call_service(_cents, _key):
        if errors:
            raise errors.pop()

    page, errors = load(PAGE), [ConnectionError()]
    page.call_service = call_service
    expect_warning("actor failed")
    with World(1, "a", setup=page) as world:
        system = world.until_all_up().system("a")
        call = getattr(system.entities(page.Billing)["ann"], method).options(key="may")
        with pytest.raises(ActorFailedError, match="ConnectionError"):
            world.run(call())
        world.run(call())
        (entry,) = world.run(system.journal.read("credits")).entries[-1:]
        assert (entry.seq, entry.event.state) == (len(states), states[-1])


@pytest.mark.parametrize(("method", "total"), [("bill", 119), ("book", 100)])
def test_the_billing_passes_when_each_handler_fails_once(method, total):
    page = load(PAGE)
    with World(1, "a", setup=page, interrupt=True) as world:
        system = world.until_all_up().system("a")
        world.run(getattr(system.entities(page.Billing)["ann"], method)())
        assert world.run(system.journal.read("credits")).entries[-1].event.state == total
