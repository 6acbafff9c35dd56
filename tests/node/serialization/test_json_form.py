"""Packed values become JSON data from their shapes alone."""

import datetime as dt
import enum
import math
from decimal import Decimal
from typing import Any, Literal

import msgpack
import pytest

from node.errors import MessageError
from node.serialization.json_form import json_form
from node.serialization.schema import value_schema
from node.serialization.shapes import Shape, describe


class Size(enum.Enum):
    SMALL = (1, 1)
    LARGE = (2, 2)


def shape_of(annotation):
    return Shape(describe(value_schema(annotation, "value", module=__name__)))


@pytest.mark.parametrize(
    ("annotation", "value", "expected"),
    [
        (list[float], [math.nan, -math.inf, 1], ["NaN", "-Infinity", 1]),
        (Decimal, Decimal("NaN"), "NaN"),
        (dict[int, str], {1: "a"}, [[1, "a"]]),
        (dict[int, str], {}, []),
        (dict[bytes, bytes], {b"a": b""}, [["YQ==", ""]]),
        (dict[Size, int], {Size.LARGE: 1}, [["LARGE", 1]]),
        (Literal[Size.SMALL, 3], Size.SMALL, "SMALL"),
        (list[dt.date | int | None], [dt.date(2020, 1, 2), 3, None], ["2020-01-02", 3, None]),
        (list[int] | tuple[str, ...], ("a",), ["a"]),
        (Any, {"a": [math.nan, b"a"]}, {"a": ["NaN", "YQ=="]}),
    ],
)
def test_values_have_their_documented_form(annotation, value, expected):
    packed = value_schema(annotation, "value", module=__name__).pack(value)
    stored = msgpack.unpackb(msgpack.packb(packed), strict_map_key=False)
    assert json_form(shape_of(annotation), stored) == expected


@pytest.mark.parametrize(
    ("annotation", "packed"),
    [(int, "1"), (Size, "HUGE"), (tuple[int, int], [1]), (dt.date, msgpack.ExtType(17, b""))],
)
def test_a_value_that_does_not_fit_its_shape_is_an_error(annotation, packed):
    with pytest.raises(MessageError, match="the stored value"):
        json_form(shape_of(annotation), packed)
