"""pydantic models, typed dicts and existing dataclasses as messages, fields and replies."""

from __future__ import annotations

import dataclasses
import datetime
import enum
from decimal import Decimal
from typing import Any, NamedTuple, NotRequired, TypedDict

import msgpack
import pydantic
import pytest
import typing_extensions

from node import Ask, MessageError, PersistentActor, message, on
from node.actors.calls.digests import digest_of
from node.serialization.freezing import frozen
from node.serialization.json_form import json_form
from node.serialization.messages import report_unsupported
from node.serialization.schema import schema_of
from node.serialization.shapes import SHAPES, Shape
from node.testkit import World


class Size(enum.Enum):
    SMALL = "small"


class Line(typing_extensions.TypedDict):
    item: str
    price: Decimal
    note: NotRequired[str]


class Address(pydantic.BaseModel):
    model_config = pydantic.ConfigDict(extra="allow", use_enum_values=True)
    city: str = pydantic.Field(alias="town")
    site: pydantic.HttpUrl | None = None
    size: Size | None = None
    floor: int = 0

    @pydantic.field_validator("city")
    @classmethod
    def greet(cls, city):
        return f"dear {city}"


class Basket(pydantic.BaseModel):
    lines: list[Line] = []


@message("types.order", entity_id="cart")
class Order(pydantic.BaseModel, Ask[Basket]):
    cart: str
    lines: list[Line]
    address: Address
    at: pydantic.AwareDatetime | None = None


ORDER = Order(
    cart="c1",
    lines=[],
    address=Address(town="Oslo", site="https://shop.example/a", size=Size.SMALL, door=3),
    at=datetime.datetime(2026, 1, 2, tzinfo=datetime.UTC),
).model_copy(update={"lines": [Line(item="tea", price=Decimal("1.10"))]})


def packed(value):
    schema = schema_of(type(value))
    schema.check(value)
    return msgpack.unpackb(msgpack.packb(schema.pack(value)))


def read_as(value, cls):
    return Shape(SHAPES[type(value)]).read(packed(value), cls)


def test_a_model_arrives_equal_without_running_its_validators_again():
    copy = read_as(ORDER, Order)
    assert copy == ORDER
    assert copy.address.city == "dear Oslo"
    assert copy.model_dump(exclude_unset=True) == ORDER.model_dump(exclude_unset=True)
    assert "floor" not in copy.address.model_fields_set
    assert digest_of(copy) == digest_of(ORDER) != digest_of(copy.model_copy(update={"cart": "c"}))
    shown = json_form(Shape(SHAPES[Order]), packed(ORDER))
    assert shown["lines"] == [{"item": "tea", "price": "1.10"}]


class Cart(PersistentActor[Basket]):
    snapshot_every = 1

    def __init__(self, _id):
        self.state = Basket()

    def apply(self, event):
        self.state.lines.extend(event.lines)

    @on(Order)
    def order(self, msg):
        self.persist(msg)
        return self.state


def test_models_work_as_commands_events_replies_and_state():
    def setup(system):
        system.cluster.sharding.start(type_name="cart", actor=Cart)

    with World(seed=1, nodes="a b", setup=setup) as world:
        world.until_all_up()
        carts = {name: world[name].system.cluster.sharding.get("cart") for name in "ab"}
        replies = [world.run(carts[name]["c1"].ask(ORDER), node=name) for name in "abab"]
        assert [reply.lines for reply in replies] == [ORDER.lines * n for n in (1, 2, 3, 4)]
        counts = [world[name].system.counters() for name in "ab"]
        assert sum(each["journal: snapshots"] for each in counts) == 4


def test_a_held_reply_does_not_follow_later_changes():
    basket = Basket()
    held = frozen(basket)
    basket.lines.append(ORDER.lines[0])
    assert held.lines == []


def test_a_dataclass_can_become_a_model_and_a_plain_dict_a_typed_one():
    class Tags(TypedDict):
        a: int
        b: NotRequired[int]

    before = dataclasses.make_dataclass("Before", [("tags", dict[str, Any])])
    after = pydantic.create_model("After", tags=(dict[str, int], ...), count=(int, 1))
    typed = dataclasses.make_dataclass("Typed", [("tags", Tags)])
    assert read_as(before({"a": 1}), after).count == 1
    assert read_as(after(tags={"a": 1}), before) == before({"a": 1})
    assert read_as(before({"a": 1}), typed) == typed({"a": 1})
    assert read_as(typed({"a": 1, "b": 2}), before) == before({"a": 1, "b": 2})
    with pytest.raises(MessageError, match="has no key 'c'"):
        read_as(before({"a": 1, "c": 2}), typed)


@pytest.mark.parametrize(
    ("line", "text"),
    [
        ({"item": "tea"}, "required key 'price'"),
        ({"item": "tea", "price": Decimal(1), "size": 1}, "has no key 'size'"),
        ({"item": 1, "price": Decimal(1)}, "Line.item: expected str"),
        ([], "expected Line, got list"),
    ],
)
def test_a_typed_dict_is_checked(line, text):
    with pytest.raises(MessageError, match=text):
        packed(Basket.model_construct(lines=[line]))


def test_a_value_that_pydantic_masks_is_refused():
    login = pydantic.create_model("Login", password=(pydantic.SecretStr, ...))
    with pytest.raises(MessageError, match=r"Login\.password: a SecretStr changes"):
        packed(login(password="hunter2"))


@pytest.mark.parametrize("options", [{}, {"frozen": True}, {"slots": True}, {"kw_only": True}])
def test_an_existing_dataclass_is_registered_as_it_is(options):
    @dataclasses.dataclass(**options)
    class Existing:
        count: int

    @message("types.derived")
    class Derived(Existing, Ask[int]):
        pass

    assert message("types.existing", entity_id="count")(Existing) is Existing
    for cls in (Existing, Derived):
        assert read_as(cls(count=3), cls) == cls(count=3)
    with pytest.raises(MessageError, match="already has the wire name"):
        message("types.second-name")(Existing)


def test_a_named_tuple_can_be_a_message_and_a_typed_dict_cannot():
    @message("types.point")
    class Point(NamedTuple):
        x: int

    assert read_as(Point(1), Point) == Point(1)
    with pytest.raises(MessageError, match="use it as a field"):
        message("types.line")(Line)


def test_an_unsupported_type_is_reported_before_any_message_is_sent(caplog):
    report_unsupported()
    caplog.clear()

    @message("types.unsupported")
    class Unsupported:
        items: list[complex]

    @message("types.undefined")
    class Undefined(Ask["Nowhere"]):
        pass

    assert ["Unsupported.items[*]: complex" in each.error for each in caplog.records] == [True]
    report_unsupported()  # as when a system opens
    assert "Nowhere" in caplog.records[1].error
    with pytest.raises(MessageError, match="complex"):
        packed(Unsupported([]))
