"""Common annotations arrive equal: on the wire, through shapes, from JSON and from the journal."""

import asyncio
import dataclasses
import datetime as dt
import enum
import functools
import ipaddress
import itertools
import json
import types
import typing
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Collection, Iterable, Mapping, MutableMapping, Sequence, Set
from pathlib import Path, PurePosixPath
from typing import Any, Final, Generic, LiteralString, NamedTuple, TypedDict, TypeVar
from zoneinfo import ZoneInfo

import msgpack
import numpy as np
import pydantic
import pytest
from numpy.typing import NDArray
from typing_extensions import TypeAliasType

from node import (
    ActorFailedError,
    Ask,
    DurableActor,
    MessageError,
    PersistentActor,
    message,
    on,
)
from node.serialization.json_form import json_form
from node.serialization.json_messages import message_from_json
from node.serialization.schema import answer_schema, schema_of, value_schema
from node.serialization.shapes import Shape, describe
from node.testkit import World

T = TypeVar("T")
Text = TypeVar("Text", bound=str)


@dataclasses.dataclass
class Page(Generic[T]):
    items: list[T]
    following: "Page[T] | None" = None


@dataclasses.dataclass
class Keyed(Page[dt.date], Generic[T]):
    key: T | None = None


@dataclasses.dataclass
class Named(Generic[Text]):
    name: Text


@dataclasses.dataclass
class Growing(Generic[T]):
    inner: "Growing[list[T]] | None"


class Pair(NamedTuple, Generic[T]):
    first: T


class Box(TypedDict, Generic[T]):
    item: T


class Colour(enum.StrEnum):
    RED = "red"


UserId = TypeAliasType("UserId", int)
Maybe = TypeAliasType("Maybe", T | None, type_params=(T,))
Json = TypeAliasType("Json", "dict[str, Json] | list[Json] | str | int | None")
OldJson = dict[str, "OldJson"] | int
DAY = dt.date(2024, 2, 29)

EQUAL = [
    (Sequence[int], [1]),
    (Sequence[int], (1, 2)),
    (typing.Sequence[Page[int]] | None, (Page([1]),)),
    (Sequence[str] | str, "text"),
    (Collection[int], [1]),
    (Iterable[dt.date], (DAY,)),
    (Set[int], {1}),
    (Set[int], frozenset({1})),
    (Mapping[str, Sequence[int]], {"a": (1,)}),
    (MutableMapping[dt.date, int], {DAY: 1}),
    (OrderedDict[str, int], OrderedDict(b=1, a=2)),
    (Counter[str], Counter("aab")),
    (deque[int], deque([1, 2])),
    (Final[int], 1),
    (LiteralString, "a"),
    (dt.time, dt.time(10, 0, 1, 2)),
    (dt.time, dt.time(10, tzinfo=dt.UTC)),
    (Path, Path("/a/b")),
    (dict[PurePosixPath, int], {PurePosixPath("a"): 1}),
    (ipaddress.IPv4Network, ipaddress.IPv4Network("10.0.0.0/8")),
    (Page[dt.date], Page([DAY], Page([DAY]))),
    (tuple[Page[int], Page[dt.date]], (Page([1]), Page([DAY]))),
    (Page, Page([1, "a"])),
    (Keyed[Path], Keyed([DAY], None, Path("a"))),
    (Named, Named("a")),
    (Pair[dt.date], Pair(DAY)),
    (Box[dt.date], {"item": DAY}),
    (UserId, 1),
    (list[Maybe[dt.date]], [DAY, None]),
    (Json, {"a": [1, {"b": None}]}),
    (OldJson, {"a": {"b": 1}}),
    (dict[str, Any], {"a": (1, [(), {"b": (b"x",)}])}),
    (np.float32, np.float32(0.1)),
    (np.uint64 | None, np.uint64(2**64 - 1)),
    (np.bool_, np.True_),
    (np.ndarray, np.arange(6, dtype=">i2").reshape(2, 3).T),
    (NDArray[np.floating] | None, np.zeros((0, 3), np.float32)),
    (NDArray[np.str_], np.array("text")),
]
PLAIN = [
    (Mapping[str, int] | None, types.MappingProxyType({"a": 1}), {"a": 1}),
    (dict[str, Any], {Colour.RED: [Colour.RED]}, {"red": ["red"]}),
    (dict[str, Any], {"a": (np.float64(1.5), np.True_)}, {"a": (1.5, True)}),
    (float, np.float32(1.5), 1.5),
    (int | None, np.int64(1), 1),
    (Page[int], Page([np.uint8(1)]), Page([1])),
    (Counter[int], Counter({np.int64(1): 2}), Counter({1: 2})),
    (np.float32, 1, np.float32(1)),
]
_numbers = itertools.count()


def declared(**fields):
    name = f"Annotated{next(_numbers)}"
    return message(name)(type(name, (), {"__annotations__": fields, "__module__": __name__}))


def packed(sent):
    schema = schema_of(type(sent))
    schema.check(sent)
    return msgpack.unpackb(msgpack.packb(schema.pack(sent)), strict_map_key=False)


@pytest.mark.parametrize(
    ("annotation", "value", "expected"), [*((a, v, v) for a, v in EQUAL), *PLAIN]
)
def test_a_value_arrives_with_its_type(annotation, value, expected):
    cls, newer = declared(value=annotation), declared(added=int, value=annotation)
    wire, shape = packed(newer(0, value)), Shape(describe(newer))
    for received in (schema_of(cls).unpack(packed(cls(value))), shape.read(wire, cls)):
        assert repr(received.value) == repr(expected)
    shown = json_form(shape, wire)
    if "Any" not in str(annotation):  # JSON has one kind of collection, and no untyped bytes
        from_json = message_from_json(newer.__name__, json.dumps(shown))
        assert json_form(shape, packed(from_json)) == shown


@pytest.mark.parametrize(
    ("annotation", "value", "text"),
    [
        (Sequence[str], "text", "got str"),
        (Iterable[int], iter([1]), "got list_iterator"),
        (Page[int], Page(["a"]), r"Page.items\[\*\]: expected int"),
        (Page[int], Page([], Page(["a"])), "expected int"),
        (Keyed[int], Keyed([1]), "expected date"),
        (Named, Named(1), "expected str"),
        (Maybe[int], "a", "got str"),
        (Growing[int], None, "ever deeper"),
        (defaultdict[str, int], {}, "cannot be serialized"),
        (deque[int], deque(maxlen=3), "maxlen"),
        (dt.time, dt.time(1, tzinfo=ZoneInfo("Europe/Berlin")), "no offset"),
        (Any, Pair(1), "got Pair"),
        (int, np.float32(1), "expected int"),
        (float, np.datetime64(1, "ns"), "expected float"),
        (np.float32, 0.1, "exactly"),
        (np.uint8, 256, "exactly"),
        (np.ndarray, np.array([None]), "dtype object"),
        (np.ndarray, np.ma.array([1]), "got MaskedArray"),
        (NDArray[np.float32], np.zeros(1), "float32, got one of float64"),
        (list[float], np.zeros(1), "got ndarray"),
    ],
)
def test_a_value_that_would_change_is_refused(annotation, value, text):
    with pytest.raises(MessageError, match=text):
        packed(declared(value=annotation)(value))


@pytest.mark.parametrize(
    "header", [["|O", [1]], ["<f8", [2**40]], ["<f8", "a"], ["a,b", [1]], 1, ["|S0", [2**40]]]
)
def test_a_damaged_array_is_refused(header):
    with pytest.raises(MessageError):
        value_schema(np.ndarray, "value").unpack(msgpack.packb(header) + bytes(8))


@pytest.mark.parametrize(
    ("old", "new", "value", "expected"),
    [
        (list[int], Sequence[int], [1], [1]),
        (tuple[int, int], Sequence[int], (1, 2), (1, 2)),
        (Sequence[int], list[int], (1,), [1]),
        (dict[str, int], Counter[str], {"a": 1}, Counter("a")),
        (str, Path, "a", Path("a")),
        (dt.time, str, dt.time(10), "10:00:00"),
        (Any, list[int], (1,), [1]),
        (Page[int], Page[float], Page([1]), Page([1.0])),
    ],
)
def test_a_field_can_change_to_and_from_these_types(old, new, value, expected):
    writer = declared(value=old)
    read = Shape(describe(writer)).read(packed(writer(value)), declared(value=new))
    assert repr(read.value) == repr(expected)


def test_a_model_keeps_the_form_in_which_release_0_2_stored_it():
    class Model(pydantic.BaseModel, arbitrary_types_allowed=True):
        numbers: Sequence[int]
        page: Page[dt.time]
        array: np.ndarray

    wire = packed(Model(numbers=[1], page=Page([dt.time(10)]), array=np.ones(2)))
    assert wire[:2] == [[1], {"items": ["10:00:00"], "following": None}]
    assert schema_of(Model).unpack(wire).array.tolist() == [1, 1]


def test_a_reply_type_is_found_through_a_generic_base():
    class Query(Ask[Page[T]]):
        pass

    class Days(Query[dt.date]):
        pass

    answer_schema(Days).check(Page([DAY]))
    with pytest.raises(MessageError, match="expected date"):
        answer_schema(Days).check(Page([1]))


@pytest.mark.asyncio_versions
def test_the_type_statement():
    type Pages[Item] = list[Page[Item]]
    cls = declared(value=Pages[dt.date])
    assert schema_of(cls).unpack(packed(cls([Page([DAY])]))).value == [Page([DAY])]


def test_a_message_can_use_super_and_cached_properties():
    @message("annotations.base")
    class Base:
        amount: int

        def total(self):
            return self.amount

    @message("annotations.derived")
    class Derived(Base):
        @property
        def doubled(self):
            return 2 * super().total()

    @message("annotations.caching")
    class Caching(Base):
        @functools.cached_property
        def parts(self):
            return [super().total()]

    received = schema_of(Caching).unpack(packed(Caching(2)))
    assert (Derived(2).doubled, received.parts) == (4, [2])
    assert received.parts is received.parts


@message("annotations.add", idempotency_key="key")
class AddVector(Ask[NDArray[np.float64]]):
    key: str
    times: int
    vector: NDArray[np.float64] | None = None
    notes: Mapping[str, Any] | None = None


@dataclasses.dataclass
class Sum:
    vector: np.ndarray = dataclasses.field(default_factory=lambda: np.zeros(5000))
    notes: Any = None
    total: int = 0


class Summing(PersistentActor[Sum]):
    snapshot_every = 2

    def __init__(self):
        self.state = Sum()

    def apply(self, event: AddVector):
        self.state.vector += event.vector * event.times
        self.state.notes = event.notes

    @on(AddVector)
    def add(self, msg):
        assert self.state.notes in (None, msg.notes)
        self.persist(msg)
        return self.state.vector


class DurableSumming(DurableActor[Sum]):
    @on(AddVector)
    def add(self, msg):
        assert self.state.notes in (None, msg.notes)
        Summing.apply(self, msg)
        self.state.total = self.state.vector.astype(int).sum()
        return self.state.vector


@pytest.mark.parametrize("actor", [Summing, DurableSumming])
def test_a_held_reply_does_not_show_later_changes_of_its_array(actor):
    async def add_twice(ref):
        return await asyncio.gather(*(ref.ask(AddVector(key, 1, np.ones(1))) for key in "ab"))

    with World(1) as world:
        replies = world.run(add_twice(world.spawn(actor, persistence_id="sum")))
    assert [each[0] for each in replies] == [1, 2]


@pytest.mark.slow
@pytest.mark.parametrize("actor", [Summing, DurableSumming])
def test_arrays_and_tuples_survive_keyed_asks_and_a_move(actor):
    def setup(system):
        system.cluster.singleton.start(type_name="sum", actor=actor)

    with World(1, "a b", setup=setup) as world:
        summing = world.until_all_up().client("web").singleton("sum")

        def add(key, vector):
            request = AddVector(key, np.int64(2), vector, {"pair": (1, 2)})
            return world.run(summing.ask(request, 60), node="web")[2500]

        assert [add(key, np.ones(5000)) for key in "1231"] == [2, 4, 6, 2]
        other = np.ones(5000)
        other[2500] = 0
        with pytest.raises(ActorFailedError, match="IdempotencyKeyError"):
            add("1", other)
        assert "journal: snapshots skipped" not in world.system("a").counters()
        world.leave("a")
        world.run_for(s=10)
        assert add("4", np.ones(5000)) == 8
