"""A message with fields of many types, and its round trip through the wire format."""

from __future__ import annotations

import dataclasses
import enum
from typing import Any, NamedTuple, NewType

import msgpack
from hypothesis import strategies as st

from node.serialization.messages import message
from node.serialization.registry import Ask

UserId = NewType("UserId", str)


class Color(enum.IntEnum):
    RED = 1
    BLUE = 2


class Spot(NamedTuple):
    x: int
    label: str = "-"


@message("test.schema.line")
class Line:
    item: str
    count: int = 1


@message("test.schema.other")
class Other:
    flag: bool


@message("test.schema.order")
class Order(Ask[Line]):
    id: str
    size: int
    price: float
    urgent: bool
    blob: bytes
    nothing: None
    tags: list[str]
    by_name: dict[str, int]
    by_spot: dict[Spot, Color]
    pairs: tuple[tuple[int, str], ...]
    fixed: tuple[int, float]
    color: Color
    spot: Spot
    line: Line
    lines: list[Line]
    maybe: int | None
    either: str | int | list[int]
    one_of: Line | Other | None
    anything: Any
    user: UserId
    more: float | None = None
    made: list[int] = dataclasses.field(default_factory=list)


def through_wire(packed: object) -> Any:
    return msgpack.unpackb(msgpack.packb(packed), strict_map_key=False)


WIRE = st.recursive(
    st.none()
    | st.booleans()
    | st.integers(-(2**63), 2**64 - 1)
    | st.floats()
    | st.text(max_size=5)
    | st.binary(max_size=5),
    lambda inner: (
        st.lists(inner, max_size=4)
        | st.dictionaries(st.text(max_size=3) | st.integers(0, 9), inner, max_size=3)
    ),
    max_leaves=12,
)
TEXT = st.text(max_size=5)
INT = st.integers(-(2**63), 2**64 - 1)
LINES = st.builds(Line, TEXT, INT)
ORDERS = st.builds(
    Order,
    id=TEXT,
    size=INT,
    price=st.floats(allow_nan=False),
    urgent=st.booleans(),
    blob=st.binary(max_size=5),
    nothing=st.none(),
    tags=st.lists(TEXT, max_size=3),
    by_name=st.dictionaries(TEXT, INT, max_size=3),
    by_spot=st.dictionaries(st.builds(Spot, INT, TEXT), st.sampled_from(Color), max_size=2),
    pairs=st.lists(st.tuples(INT, TEXT), max_size=3).map(tuple),
    fixed=st.tuples(INT, st.floats(allow_nan=False)),
    color=st.sampled_from(Color),
    spot=st.builds(Spot, INT, TEXT),
    line=LINES,
    lines=st.lists(LINES, max_size=2),
    maybe=st.none() | INT,
    either=TEXT | INT | st.lists(INT, max_size=2),
    one_of=st.none() | LINES | st.builds(Other, st.booleans()),
    anything=WIRE.filter(lambda value: "nan" not in repr(value)),
    user=TEXT,
)
