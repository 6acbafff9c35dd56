"""An edited export is read back exactly, or refused with the place and the expected form."""

import enum
import json
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from typing import Any, Literal, TypedDict
from uuid import UUID

import pytest
from pydantic import BaseModel, Field

from node import message
from node.errors import MessageError
from node.serialization.json_edits import is_surely_larger
from node.storage.formats.state_forms import StateForm
from tests.node.serialization.edits import read


class Plan(enum.Enum):
    FREE = 1


@dataclass
class Price:
    cents: int = 0

    def __post_init__(self):
        self.cents *= 100


class Model(BaseModel):
    plan: Plan = Field(alias="Plan")
    note: bytes = b"\xff"


class Keys(TypedDict):
    day: date


@message("json-edits.card")
class Card:
    number: int


@message("json-edits.bank")
class Bank:
    number: int


@pytest.mark.parametrize(
    ("annotation", "value"),
    [
        (Decimal | None, Decimal("0.10000000000000000000000000000001")),
        (
            tuple[datetime, timedelta, time],
            (datetime(2027, 1, 1, tzinfo=UTC), timedelta(1), time(1)),
        ),
        (dict[UUID, set[int]], {UUID(int=1): {2}}),
        (dict[int, float], {1: float("inf")}),
        (list[Card | Bank | None], [Bank(1), None, Card(2)]),
        (list[Literal["a", 2, Plan.FREE]], ["a", 2, Plan.FREE]),
        (list[float | int | bool], [1.0, 1, True]),
        (Price, Price(2)),
        (tuple[Plan, bytes, str, int, int], (Plan.FREE, b"a", "a", -32, 65_535)),
        (Model, Model(Plan=1)),
        (Keys, {"day": date(2027, 1, 1)}),
        (Any, {"a": [1, 2.5, "abcd", "NaN", None, True, [[1, 2]]]}),
    ],
)
def test_every_form_is_read_back(annotation, value):
    exported = json.loads(json.dumps(StateForm(annotation, __name__).json(value)))
    assert repr(read(annotation, exported)) == repr(value)
    form = StateForm(list[annotation], __name__)
    assert not is_surely_larger([exported] * 50, form.kind.shape, len(form.dump([value] * 50)))


@pytest.mark.parametrize("item", [300, 0.5, "x", [1], {"key": None}])
def test_an_oversized_value_is_recognized_without_packing_it(item):
    assert is_surely_larger([item] * 600, StateForm(Any, __name__).kind.shape, 1024)


def test_unchanged_parts_keep_what_json_cannot_show():
    old = {"bytes": [b"a", b"b"], "tuple": (1, 2), "keys": {1: 2}, "count": 1}
    edited = StateForm(Any, __name__).json(old) | {"count": True, "tuple": [1, 3]}
    del edited["bytes"][0]
    assert repr(read(Any, edited, old)) == repr(
        old | {"bytes": [b"b"], "tuple": (1, 3), "count": True}
    )


@pytest.mark.parametrize(
    ("annotation", "value", "error"),
    [
        (int, True, "an integer"),
        (int | None, 1.5, "an integer"),
        (int, 2**64, "64 bits"),
        (Decimal, 19.99, '"19.99"'),
        (Decimal, "19,99", '"19.99"'),
        (datetime, "2027-01-01T00:00", "time zone"),
        (date, "01/02/2027", "2027-01-31"),
        (str, "\ud800", "a string"),
        (Plan, "free", '"FREE"'),
        (list[Price], [{}], r"state\[0\] lacks cents"),
        (Price, {"cent": 1}, "no field 'cent'"),
        (Card | Bank, {"number": 1}, r"\$type"),
        (tuple[int, int], [1], "2 items"),
        (dict[int, int], [[1, 1], [1, 2]], "twice"),
        (Keys, {"days": 1}, "unknown"),
    ],
)
def test_a_wrong_value_is_refused(annotation, value, error):
    with pytest.raises(MessageError, match=error):
        read(annotation, value)
