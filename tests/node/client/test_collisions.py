"""Keys with the same hash are refused when they come from outside, but not when they are stored."""

import json
import sys
from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any
from uuid import UUID

import pytest
from pydantic import BaseModel, HttpUrl

from node import Entity, MessageError, UnhandledMessageError, command, message, query
from node.client.permissions import forbidden_in
from node.serialization.collisions import read_from_outside
from node.serialization.payloads import message_from, message_parts
from node.serialization.shapes import MESSAGE_SHAPES, Shape
from node.services.feeds import topics
from node.testkit import World
from tests.support.work_commands import Operator

REFUSAL = "more than 16 of its keys have the same hash; use a list"
COMPARED = []


def numbers(count):
    return [n * sys.hash_info.modulus for n in range(count)]


def ids(count):
    return [UUID(int=each) for each in numbers(count)]


@dataclass(frozen=True)
class Key:
    id: UUID

    def __eq__(self, other):
        COMPARED.append(self)
        return self.id == other.id

    def __hash__(self):
        return hash(self.id)


class Native(BaseModel):
    ids: set[UUID]


class Linked(BaseModel):
    """Only pydantic serializes a URL, so it builds these collections."""

    by_id: dict[UUID, HttpUrl] = {}
    by_number: dict[int, HttpUrl] = {}


@message("collisions.keys")
class Keys:
    keys: frozenset[Key]


@message("collisions.old-keys")
class OldKeys:
    keys: list[Key]


@dataclass
class Seen:
    ids: set[UUID] = field(default_factory=set)


class Index(Entity[Seen], name="collisions.index"):
    @query
    def of_ids(self, value: set[UUID]) -> None: ...

    @query
    def of_decimals(self, value: list[frozenset[Decimal]] | None) -> None: ...

    @query
    def of_tuples(self, value: dict[tuple[UUID, int], int]) -> None: ...

    @query
    def of_records(self, value: Mapping[Key, Any]) -> None: ...

    @query
    def of_model(self, value: Native) -> None: ...

    @query
    def of_links(self, value: Linked) -> None: ...

    @command
    def add(self, more: list[UUID]) -> int:
        self.state.ids.update(more)
        return len(self.state.ids)


URL = "https://example.org/"
CALLS = [
    ("of_ids", lambda n: set(ids(n))),
    ("of_decimals", lambda n: [frozenset(map(Decimal, numbers(n)))]),
    ("of_tuples", lambda n: {(each, 1): 1 for each in ids(n)}),
    ("of_records", lambda n: dict.fromkeys(map(Key, ids(n)))),
    ("of_model", lambda n: Native(ids=ids(n))),
    ("of_links", lambda n: Linked(by_id=dict.fromkeys(ids(n), URL))),
    ("of_links", lambda n: Linked(by_number=dict.fromkeys(numbers(n), URL))),
]


@pytest.fixture
def world():
    with World(seed=1, nodes="a", setup=[Index]) as world:
        yield world.until_all_up()


def test_a_member_refuses_a_clients_colliding_keys(world):
    """Covers I-1950."""
    index = world.client("web").entities(Index)["1"]
    for name, make in CALLS:
        with pytest.raises(UnhandledMessageError, match=REFUSAL):
            world.run(getattr(index, name)(make(17)), node="web")
        world.run(getattr(index, name)(make(16)), node="web")


def test_an_edit_is_refused_but_a_stored_state_opens(world, tmp_path, monkeypatch, capsys):
    """Covers I-1950."""
    index = world.client("web").entities(Index)["1"]
    assert world.run(index.add(ids(40)), node="web") == 40
    operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
    export = json.JSONDecoder().raw_decode(operator.run("state", "get", "collisions.index/1"))[0]
    assert len(export["state"]["ids"]) == 40

    def edit(count):
        state = {"ids": list(map(str, ids(count)))}
        return world.run(operator.post("/state/set", export | {"state": state}), node="a")

    refused = edit(17)
    assert (refused.status, REFUSAL in refused.body.decode()) == (400, True)
    assert edit(16).status == 200
    assert world.run(index.add(ids(40)), node="web") == 40
    world.restart("a")
    world.until_all_up()
    assert world.run(index.add([]), node="web") == 40


@pytest.mark.parametrize("sent", [Keys, OldKeys])
def test_the_refusal_comes_before_the_set_is_built(sent):
    fields = message_parts(OldKeys(list(map(Key, ids(200)))))[1]
    arguments = "collisions.keys", fields, Shape(MESSAGE_SHAPES[sent])
    COMPARED.clear()
    with pytest.raises(MessageError, match=REFUSAL):
        read_from_outside(message_from, *arguments)
    assert len(COMPARED) < 17 * 17
    assert len(message_from(*arguments).keys) == 200


def test_the_item_of_a_topic_is_checked_too():
    def check(count):
        item = Keys(frozenset(map(Key, ids(count))))
        return read_from_outside(forbidden_in, topics.publication(item))

    assert check(16) is None
    with pytest.raises(MessageError, match=REFUSAL):
        check(17)
