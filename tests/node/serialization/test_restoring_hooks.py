"""A hook's value for a field is kept if, and only if, it serializes like the one that was sent."""

import dataclasses
import datetime as dt
import enum
import math
from collections import Counter, OrderedDict, defaultdict, deque, namedtuple
from collections.abc import Mapping
from decimal import Decimal
from types import MappingProxyType
from typing import Annotated, Any
from zoneinfo import ZoneInfo

import numpy as np
import pydantic
import pytest

from node import Ask, PersistentActor, message, on
from node.testkit import World
from tests.node.serialization.sending import sent

BERLIN = ZoneInfo("Europe/Berlin")
WINTER = dt.datetime(2027, 1, 10, 8, tzinfo=dt.UTC)


class Size(enum.StrEnum):
    SMALL = "small"


class Tags(frozenset):
    pass


@dataclasses.dataclass
class Stop:
    at: dt.datetime
    cents: int = 1


def in_berlin(at):
    return at.astimezone(BERLIN)


def stops_in_berlin(stops):
    for stop in stops:
        stop.at = in_berlin(stop.at)
    return stops


def with_hook(annotation, convert, **options):
    """Return a dataclass whose hook converts `value` and doubles `cents`."""

    def hook(self):
        object.__setattr__(self, "value", convert(self.value))
        object.__setattr__(self, "cents", 2 * self.cents)

    fields = [("value", annotation), ("cents", int, 1)]
    return dataclasses.make_dataclass("C", fields, namespace={"__post_init__": hook}, **options)


@pytest.mark.parametrize(
    ("annotation", "convert", "value"),
    [
        (dt.datetime, in_berlin, WINTER),
        (list[Stop] | None, stops_in_berlin, [Stop(WINTER)]),
        (dict[str, float], lambda d: defaultdict(float, d), {"nan": math.nan}),
        (dict[str, np.ndarray], lambda d: defaultdict(list, d), {"a": np.array([1.0, math.nan])}),
        (Mapping[str, int], lambda d: MappingProxyType(dict(d)), {"a": 1}),
        (tuple[int, int], namedtuple("Point", "x y")._make, (1, 2)),
        (str, Size, "small"),
        (Any, Size, "small"),
        (float, round, 2.2),
    ],
)
def test_a_hook_restores_what_serialization_loses(annotation, convert, value, caplog):
    for options in ({}, {"frozen": True, "slots": True}):
        original = with_hook(annotation, convert, **options)(value)
        assert repr(sent(original)) == repr(original)
    assert not caplog.records


def test_the_order_of_a_set_is_not_a_difference():
    def reordered(groups):  # 0 and 8 collide, so each copy has them in the other order
        return {key: (Tags(reversed([*tags])),) for key, (tags,) in groups.items()}

    cls = with_hook(dict[str, tuple[frozenset[int] | None]], reordered)
    assert type(sent(cls({"a": (frozenset([0, 8]),)})).value["a"][0]) is Tags


def modified(change):
    return lambda value: (change(value), value)[1]


@pytest.mark.parametrize(
    ("annotation", "convert", "value"),
    [
        (Any, bool, 1),
        (Any, float, 1),
        (float, int, 1.0),
        (float, abs, -0.0),
        (list[int | bool], lambda items: items[::-1], [1, True]),
        (list[int], tuple, [1]),
        (list[int], iter, [1]),
        (Decimal, Decimal.normalize, Decimal("1.50")),
        (dt.datetime, in_berlin, WINTER),
        (dict[str, int], lambda d: dict(sorted(d.items())), {"b": 1, "a": 2}),
        (np.ndarray, lambda a: a.astype(float), np.array([1, 2])),
        (np.ndarray, modified(lambda a: a.fill(0)), np.array([1, 2])),
        (np.ndarray, modified(lambda a: a.resize((2, 1), refcheck=False)), np.array([1, 2])),
        (deque[int], modified(deque.pop), deque([1, 2])),
        (Counter[str], modified(lambda c: c.update("ab")), Counter("a")),
        (OrderedDict[str, int], modified(lambda d: d.move_to_end("a")), OrderedDict(a=1, b=2)),
        (list[Stop], modified(lambda stops: stops.pop().missing), [Stop(WINTER)]),  # it raises
    ],
)
def test_a_hook_cannot_change_a_value_even_to_an_equal_one(annotation, convert, value):
    original = with_hook(annotation, lambda value: value)(value)
    for options in ({}, {"frozen": True, "slots": True}):
        assert repr(sent(original, with_hook(annotation, convert, **options))) == repr(original)


def test_a_kept_value_does_not_follow_an_object_that_is_restored():
    @dataclasses.dataclass(slots=True)
    class Pair:
        one: list[int]
        other: list[int]

        def __post_init__(self):
            self.one.append(1)
            self.other = self.one

    pair = Pair([], [])
    pair.one = []
    assert dataclasses.astuple(sent(pair)) == ([], [1])


def test_an_attribute_is_derived_from_the_restored_value():
    @dataclasses.dataclass
    class Trip:
        at: dt.datetime
        cents: int

        def __post_init__(self):
            self.at = in_berlin(self.at)
            self.cents *= 100
            self.label = f"{self.at.tzinfo} {self.cents}"

    assert sent(Trip(WINTER, 5)).label == "Europe/Berlin 500"


def test_every_kind_of_record_restores_its_values():
    @pydantic.dataclasses.dataclass
    class Validated:
        at: Annotated[dt.datetime, pydantic.AfterValidator(in_berlin)] = pydantic.Field(alias="At")
        cents: Annotated[int, pydantic.AfterValidator(lambda cents: 2 * cents)] = 1

    class Model(pydantic.BaseModel):
        at: dt.datetime
        cents: int

        def model_post_init(self, _context):
            self.at = in_berlin(self.at)
            self.cents *= 2

    class Tuple(namedtuple("Tuple", "at cents")):
        __slots__ = ()
        at: dt.datetime
        cents: int

        def __new__(cls, at, cents):
            return super().__new__(cls, in_berlin(at), 2 * cents)

    for record in (Validated(At=WINTER, cents=1), Model(at=WINTER, cents=1), Tuple(WINTER, 1)):
        holder = dataclasses.make_dataclass("Holder", [("records", dict[str, list[type(record)]])])
        (arrived,) = sent(holder({"a": [record]})).records["a"]
        assert (arrived.at.tzinfo, arrived.cents) == (BERLIN, 2)


@message("restoring.booked")
class Booked(Ask[str]):
    at: dt.datetime

    def __post_init__(self):
        object.__setattr__(self, "at", in_berlin(self.at))


class Calendar(PersistentActor[list[str]]):
    def __init__(self):
        self.state = []

    def apply(self, event):
        self.state.append(f"{(event.at + dt.timedelta(days=180)).astimezone(dt.UTC):%H:%M}")

    @on(Booked)
    def book(self, command):
        self.persist(command)
        return " ".join(self.state)


def test_an_event_has_its_time_zone_when_it_is_applied_and_replayed():
    with World(seed=1) as world:
        for expected in ("07:00", "07:00 07:00"):
            calendar = world.spawn(Calendar, persistence_id="calendar")
            assert world.run(calendar.ask(Booked(WINTER))) == expected
            world.stop(calendar)
            world.run_for(s=1)
