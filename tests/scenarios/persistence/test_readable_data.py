"""A member is not ready if its code cannot read a value that only some entities have stored."""

import logging
import re
from dataclasses import make_dataclass
from typing import Literal, TypedDict

import pydantic
import pytest

from node import message
from node.journal.store import PAGE_EVENTS
from node.persistence.hosting import event_samples
from node.serialization.schema import value_schema
from node.serialization.shape_coverage import reads_all
from node.serialization.shapes import describe, strict_shape
from node.storage.state import stored_events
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


@pytest.mark.parametrize(
    ("stored", "rare", "text"),
    [
        (in_state, Buy(seats=3), "event 1 of tenure/account/1 .* Plan.seats is unknown"),
        (in_state, Buy("GOLD"), "event 1 of tenure/account/1 .* no member 'GOLD'"),
        (in_events, Buy(seats=3), "event 1 of tenure/account/1 .* Plan.seats is unknown"),
        (in_snapshots, Buy("GOLD"), "snapshot stands for .*account/1: .* no member 'GOLD'"),
        (in_feed, Buy("GOLD"), "item 1 of the feed plans of tenure/account/1: .* 'GOLD'"),
    ],
)
def test_a_rollback_is_refused_once_one_entity_has_used_what_is_new(stored, rare, text):
    with Accounts(stored(plan("GOLD", seats=0))) as world:
        world.buy(Buy(), rare, Buy())
        assert re.search(text, world.deploy(stored(plan())))


@pytest.mark.parametrize("stored", [in_state, in_feed])
def test_a_rollback_is_ready_if_what_is_new_is_no_longer_stored(stored):
    with Accounts(stored(plan("GOLD", seats=0))) as world:
        for commands in ([Buy("GOLD")] * 2, [Buy()] * 2, [Buy()] * 2):
            world.buy(*commands)
        assert world.deploy(stored(plan())) == ""
        world.buy(Buy())


@pytest.mark.parametrize("stored", [in_state, in_feed])
def test_a_union_of_models_is_searched_although_its_shape_never_changes(stored, monkeypatch):
    basic, silver, gold = (
        pydantic.create_model(name, tier=(Literal[name], name))
        for name in ("BASIC", "SILVER", "GOLD")
    )
    old = pydantic.create_model("Plan", kind=(basic | silver, ...))
    new = pydantic.create_model("Plan", kind=(basic | silver | gold, ...))
    monkeypatch.setattr(plans, "bought", lambda cls, buy: cls(kind={"tier": buy.tier}))
    with Accounts(stored(new)) as world:
        world.buy(Buy(), Buy("GOLD"))
        assert "account/1" in world.deploy(stored(old))


RENAMED = make_dataclass("Plan", [("level", str)])


def test_an_item_is_found_by_its_sample_also_after_newer_ones_have_replaced_it(monkeypatch):
    monkeypatch.setattr(event_samples, "SEARCH_PAGES_MAX", 0)  # as in a very large journal
    with Accounts(in_feed(plan())) as world:
        for _ in range(4):
            world.buy(Buy())
        assert "item 3 of the feed plans" in world.deploy(in_feed(RENAMED))
        assert world.deploy(in_state(RENAMED)) == ""  # code without that feed reads no item
        assert "item 3 of the feed plans" in world.deploy(in_feed(RENAMED))


def test_items_without_samples_are_searched_as_far_as_the_feed_keeps_them(monkeypatch):
    monkeypatch.setattr(event_samples.Samples, "wrote", lambda *_: None)  # as in release 0.3
    with Accounts(in_feed(plan("GOLD"))) as world:
        world.buy(Buy(), Buy("GOLD"))
        world.buy(Buy(), Buy())
        assert "item 1 of the feed plans of tenure/account/1" in world.deploy(in_feed(plan()))
        assert world.deploy(in_feed(plan(), keep=1)) == ""


def test_only_a_doubtful_deploy_searches_and_it_warns_at_the_limit(monkeypatch, caplog):
    monkeypatch.setattr(event_samples, "DOUBT_PAGES_MAX", 0)
    caplog.set_level(logging.WARNING)
    with Accounts(in_state(plan("GOLD"))) as world:
        world.buy(Buy(), Buy())
        assert world.deploy(in_state(plan("GOLD", "SILVER", seats=0))) == ""
        assert "too much stored data" not in caplog.text
        assert world.deploy(in_state(plan())) == ""
        assert "too much stored data" in caplog.text


def test_a_rollback_finds_a_new_event_behind_more_history_than_is_searched(monkeypatch):
    monkeypatch.setattr(event_samples, "DOUBT_PAGES_MAX", 2)
    monkeypatch.setattr(stored_events, "PAGES_BEFORE_TAILS", 1)
    filler = message("readable.filler")(make_dataclass("Filler", []))

    def with_history(cls):
        class Account(in_events(cls)):
            def apply(self, event):
                pass

            def pre_start(self):
                if self.context.entity_id == "0" and not self.sequence_number:
                    self.persist(*[filler()] * 2 * PAGE_EVENTS)

        return Account

    with Accounts(with_history(plan("GOLD"))) as world:
        world.buy(Buy(), Buy("GOLD"))
        assert "event 1 of tenure/account/1" in world.deploy(with_history(plan()))


@pytest.mark.parametrize(
    ("narrow", "wide"),
    [
        (int, int | None),
        (list[int] | None, list[int] | tuple[int, ...] | None),
        (dict[str, Literal["a"]], dict[str, Literal["a", "b"]]),
        (tuple[int, Literal["a"]], tuple[int, str]),
        (set[plan().tier.__class__], set[plan("GOLD").tier.__class__]),
        (plan() | None, plan(seats=0) | None),
        (TypedDict("T", {"a": int}), TypedDict("T", {"a": int, "b": int}, total=False)),
    ],
)
def test_a_wider_type_reads_all_values_of_a_narrower_one_but_not_the_reverse(narrow, wide):
    narrow, wide = value_schema(narrow, "value"), value_schema(wide, "value")
    assert reads_all(strict_shape(describe(narrow)), wide)
    assert not reads_all(strict_shape(describe(wide)), narrow)
