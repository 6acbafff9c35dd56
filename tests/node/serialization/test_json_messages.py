"""A message that is built from JSON equals the one whose JSON form that was."""

from __future__ import annotations

import enum
import json
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from typing import Any, Literal, TypedDict
from uuid import UUID

import msgpack
import pydantic
import pytest

from node import MessageError, message
from node.serialization.json_form import json_form
from node.serialization.json_messages import message_from_json
from node.serialization.schema import schema_of
from node.serialization.shapes import SHAPES, Shape


class Size(enum.Enum):
    SMALL = "s"
    LARGE = "l"


@dataclass
class Point:
    x: float
    y: float = 0.0


class Window(TypedDict):
    opens: date


class Model(pydantic.BaseModel):
    count: int = pydantic.Field(gt=0)


@message("json.card")
class Card:
    number: str


@message("json.cash")
class Cash:
    number: str


@message("json.everything")
class Everything:
    text: str = ""
    data: bytes = b""
    size: Size = Size.SMALL
    choice: Literal["a", 2] = "a"
    at: datetime | None = None
    wait: timedelta = timedelta(0)
    key: UUID | str = ""
    price: Decimal = Decimal(0)
    point: Point | None = None
    pair: tuple[int, date] | None = None
    tags: frozenset[str] = frozenset()
    by_number: dict[int, Size] = field(default_factory=dict)
    by_name: dict[str, list[Point]] = field(default_factory=dict)
    payment: Card | Cash | None = None
    window: Window | None = None
    model: Model | None = None
    plain: Any = None


def test_every_form_is_read_back():
    day = date(2030, 1, 2)
    sent = Everything(
        *("größe", b"\0\xff", Size.LARGE, 2, datetime(2030, 1, 2, tzinfo=UTC), timedelta(0, 1.5)),
        *("k", Decimal("1.10"), Point(float("inf"), 2.0), (1, day), frozenset("ab")),
        *({1: Size.SMALL}, {"p": [Point(1.0)]}, Cash("7"), {"opens": day}, Model(count=1)),
        {"a": [1, None]},
    )
    packed = msgpack.unpackb(msgpack.packb(schema_of(Everything).pack(sent)), strict_map_key=False)
    text = json.dumps(json_form(Shape(SHAPES[Everything]), packed))
    assert message_from_json("json.everything", text) == sent
    assert message_from_json("json.everything", '{"size": "l"}') == Everything(size=Size.LARGE)


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ("[]", "expected a JSON object"),
        ("{", "not valid JSON"),
        ("[" * 9_000, "not valid JSON"),
        ("[" * 100_000, "at most 50000 values"),
        ('{"txt": ""}', "no field 'txt'"),
        ('{"text": 1}', "Everything.text: expected str"),
        ('{"data": "!"}', "Everything.data: invalid bytes"),
        ('{"size": "XL"}', "Everything.size: invalid Size"),
        ('{"choice": "b"}', "Everything.choice: expected Literal"),
        ('{"at": "2030-01-02T00:00"}', "without time zone"),
        ('{"wait": 1e300}', "Everything.wait: invalid"),
        ('{"price": "much"}', "Everything.price: invalid"),
        ('{"point": {}}', "Point.x is missing"),
        ('{"pair": [1]}', "Everything.pair: invalid"),
        ('{"by_number": [1]}', "Everything.by_number: invalid"),
        ('{"payment": {"number": "7"}}', r"wire name in '\$type'"),
        ('{"model": {"count": 0}}', "greater than 0"),
    ],
    ids=lambda value: value[:30],
)
def test_invalid_json_names_the_field(fields, text):
    with pytest.raises(MessageError, match=text):
        message_from_json("json.everything", fields)


class Fee(pydantic.BaseModel, extra="allow"):
    amount: Decimal = pydantic.Field(gt=0)


@message("json-messages.prices")
class Prices:
    one: Decimal | None = None
    many: tuple[Decimal, ...] = ()
    fee: Fee | None = None
    either: Decimal | float = 0.0
    anything: Any = None


@pytest.mark.parametrize("text", ["100", "0.1", "19.90", "1E+400", "12345678901234567890.123456"])
def test_a_number_for_a_decimal_keeps_its_digits(text):
    fields = f'{{"one": {text}, "many": [{text}], "fee": {{"amount": {text}}}}}'
    prices = message_from_json("json-messages.prices", fields)
    for value in (prices.one, *prices.many, prices.fee.amount):
        assert repr(value) == f"Decimal('{text}')"


@pytest.mark.parametrize("text", ["true", "NaN", "1e9999999", "1" * 2000], ids=lambda t: t[:9])
def test_a_decimal_refuses_other_values(text):
    with pytest.raises(MessageError, match=r"Prices\.one"):
        message_from_json("json-messages.prices", f'{{"one": {text}}}')


@pytest.mark.parametrize("text", ["1", "1.50"])
def test_a_number_is_a_plain_float_wherever_one_fits(text):
    fields = f'{{"either": {text}, "anything": {{"a": [1.50]}}, "fee": {{"amount": 1, "x": 1.50}}}}'
    prices = message_from_json("json-messages.prices", fields)
    assert {*map(type, (prices.either, prices.anything["a"][0], prices.fee.x))} == {float}
