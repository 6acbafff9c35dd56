"""The search for unreadable values is not repeated at a restart, and still finds new ones."""

from typing import Annotated, Literal, NotRequired, TypedDict

import pydantic
import pytest

from node import DurableActor, DurableMap, on
from node.errors import MessageError
from node.persistence.hosting.event_samples import Samples
from node.serialization.reading_rules import reading_rules
from node.serialization.schema import value_schema
from tests.scenarios.persistence import plans
from tests.scenarios.persistence.plans import (
    Accounts,
    Buy,
    in_events,
    in_feed,
    in_snapshots,
    in_state,
    plan,
)


def in_map(cls):
    class Account(DurableActor[int]):
        plans = DurableMap[str, cls]()

        @on(Buy)
        def buy(self, command):
            self.plans["last"] = plans.bought(cls, command)

    return Account


def model(*tiers, seats=int):
    """Return a class with a field in pydantic's JSON form."""
    union = pydantic.create_model("BASIC", tier=(Literal["BASIC"], ...), seats=(seats, 0))
    for name in ("SILVER", *tiers):
        union |= pydantic.create_model(name, tier=(Literal[name], ...))
    return pydantic.create_model("Plan", kind=(union, ...))


def two_hosts(actor):
    return Accounts(actor, "a b", one_host=True)


def buy(world, node, entity_id, command):
    accounts = world.system(node).cluster.sharding.get("account")
    world.run(accounts[entity_id].ask(command), node=node)


def restart(world, node, actor):
    """Kill the node if it runs, and start it with other code."""
    world.actor = actor
    world.restart(node)
    world.until_all_up().run_for(s=2)


@pytest.fixture
def scans(monkeypatch):
    """The keys of the sources that members have begun to read through."""
    keys = []
    pages = Samples._pages

    def counted(samples, kinds, pages_max):
        keys.extend([samples.key] if kinds else [])
        return pages(samples, kinds, pages_max)

    monkeypatch.setattr(Samples, "_pages", counted)
    return keys


@pytest.mark.parametrize("stored", [in_state, in_map, in_feed, in_events, in_snapshots])
def test_narrowed_classes_are_searched_again_only_after_other_classes_have_run(stored, scans):
    with Accounts(stored(plan("GOLD"))) as world:
        world.buy(Buy(), Buy())
        assert world.deploy(stored(plan())) == ""
        assert scans
        scans.clear()
        assert (world.deploy(stored(plan())), scans) == ("", [])
        assert world.deploy(stored(plan("GOLD"))) == ""
        world.buy(Buy(), Buy("GOLD"))
        for _ in range(2):
            assert "account/1" in world.deploy(stored(plan()))


@pytest.mark.parametrize("stored", [in_state, in_map, in_feed])
def test_the_json_form_is_searched_only_by_other_classes(stored, scans, monkeypatch):
    monkeypatch.setattr(plans, "bought", lambda cls, buy: cls(kind={"tier": buy.tier}))
    with Accounts(stored(model("GOLD"))) as world:
        world.buy(Buy(), Buy("GOLD"))
        scans.clear()
        assert (world.deploy(stored(model("GOLD"))), scans) == ("", [])
        assert "account/1" in world.deploy(stored(model()))


def test_the_end_of_a_rolling_deploy_stores_the_result(scans):
    with two_hosts(in_state(plan("GOLD"))) as world:
        buy(world.until_all_up(), "a", "0", Buy())
        for searches in (3, 0):
            scans.clear()
            for node in "ab":
                restart(world, node, in_state(plan()))
            assert len(scans) == searches


def test_a_value_that_an_old_host_writes_after_the_search_of_a_new_one_is_found():
    with two_hosts(in_state(plan("GOLD"))) as world:
        buy(world.until_all_up(), "a", "0", Buy())
        restart(world, "a", in_state(plan()))
        world.leave("a")
        buy(world, "b", "1", Buy("GOLD"))
        restart(world, "a", in_state(plan()))
        assert "account/1" in world.system("a").ready()[1]


def test_a_host_that_finds_an_unreadable_value_stores_no_result():
    with two_hosts(in_state(plan("GOLD"))) as world:
        buy(world.until_all_up(), "a", "0", Buy())
        restart(world, "a", in_state(plan()))
        for number in range(1, 6):  # only those on the old host succeed
            world.system("b").cluster.sharding.get("account")[str(number)].tell(Buy("GOLD"))
        world.run_for(s=1)
        world.leave("b")
        world.run_for(s=5)
        restart(world, "b", in_state(plan()))
        assert "no member 'GOLD'" in world.system("b").ready()[1]


def lenient(seats):
    return seats


def strict(seats):
    assert seats < 5
    return seats


def rules(annotation):
    return repr(reading_rules(value_schema(annotation, "value", module=__name__)))


def test_classes_differ_by_their_constraints_validators_and_required_keys():
    marks = [*map(pydantic.AfterValidator, (lenient, strict)), pydantic.Field(lt=5), "none"]
    assert len({rules(model(seats=Annotated[int, each])) for each in marks * 2}) == len(marks)
    assert rules(TypedDict("Plan", {"a": int})) != rules(TypedDict("Plan", {"a": NotRequired[int]}))
    with pytest.raises(MessageError, match="no source"):
        rules(model(seats=Annotated[int, pydantic.AfterValidator(eval("lambda seats: seats"))]))
