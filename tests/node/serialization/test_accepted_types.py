"""A type that is accepted accepts all its values. Any other is refused at the start, by name."""

from collections import deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Annotated, Any, Never, TypedDict

import numpy
import pytest
from pydantic import MISSING, BaseModel, model_validator

from node import DomainError, Entity, MessageError, PersistentEntity, command, message, query
from node.actors.calls.digests import digest_of
from node.serialization.freezing import frozen
from node.storage.receipts.fingerprints import fingerprint_of
from node.testkit import World
from tests.node.methods.hosted import hosted


def shelf_of(kind):
    class Shelf(Entity[list[kind]], name="accepted.shelf"):
        @command
        def put(self, value: kind) -> None:
            self.state.append(value)

        @query
        def get(self) -> kind:
            return self.state[0]

    return Shelf


def stored(kind, value):
    """Return what a client reads back after a crash."""
    shelf = shelf_of(kind)
    with World(1, "a", setup=[shelf]) as world:
        proxy = world.until_all_up().client("web").entities(shelf)["x"]
        world.run(proxy.put(value), node="web")
        world.crash("a")
        world.restart("a")
        return world.until_all_up().run(proxy.get(), node="web")


@dataclass(frozen=True)
class Request:
    headers: Mapping[str, str] = frozendict()


class Labelled(BaseModel):
    labels: frozendict[str, int]
    notes: Mapping[str, int] = frozendict()


class Closed(TypedDict, extra_items=Never):
    total: int


DAY = date(2027, 1, 1)
ARRIVALS = {
    "default": (Request, Request(), Request({})),
    "Mapping": (Mapping[date, int] | None, frozendict({DAY: 1}), {DAY: 1}),
    "Any": (Any, frozendict(a=[frozendict(b=(1,))]), {"a": [{"b": (1,)}]}),
    "frozendict": (frozendict[str, date], frozendict(a=DAY), frozendict(a=DAY)),
    "key": (set[frozendict[date, int]], {frozendict({DAY: 1})}, {frozendict({DAY: 1})}),
    "numpy": (frozendict[str, int], frozendict(a=numpy.int64(1)), frozendict(a=1)),
    "model": (Labelled, Labelled(labels={"a": 1}), Labelled(labels={"a": 1}, notes={})),
    "no extra items": (Closed, {"total": 1}, {"total": 1}),
}


@pytest.mark.parametrize(("kind", "value", "expected"), ARRIVALS.values(), ids=ARRIVALS)
def test_a_value_is_sent_and_stored(kind, value, expected):
    """Covers I-1803."""
    assert repr(stored(kind, value)) == repr(expected)


def test_a_frozendict_is_the_same_argument_as_its_dict():
    sent, arrived = Request(frozendict(a="1", b="2")), Request({"b": "2", "a": "1"})
    assert digest_of(sent) == digest_of(arrived)
    assert fingerprint_of(sent) == fingerprint_of(arrived)


def test_the_copy_of_a_frozendict_shares_no_list():
    value = frozendict(a=[1])
    copy = frozen(value)
    value["a"].append(2)
    assert copy == frozendict(a=[1])


def test_a_change_inside_a_frozendict_is_stored_or_undone():
    class Lists(Entity[frozendict[str, list[int]]], name="accepted.lists"):
        def __init__(self, entity_id):
            self.state = frozendict(a=[])

        @command
        def add(self, number: int) -> list[int]:
            self.state["a"].append(number)
            if number < 0:
                raise DomainError
            return self.state["a"]

    with World(1, "a", setup=[Lists]) as world:
        add = world.until_all_up().client("web").entities(Lists)["x"].add
        for number in 1, 2:
            world.run(add(number), node="web")
        with pytest.raises(DomainError):
            world.run(add(-1), node="web")
        world.run(add(3), node="web")
        world.crash("a")
        world.restart("a")
        assert world.until_all_up().run(add(4), node="web") == [1, 2, 3, 4]


def test_entities_do_not_share_the_lists_in_a_default_frozendict():
    shared = frozendict(a=[])

    @message("accepted.added")
    class Added:
        number: int

    class Log(PersistentEntity[frozendict[str, list[int]]], name="accepted.log"):
        def __init__(self, entity_id):
            self.state = shared

        def apply(self, event: Added):
            self.state["a"].append(event.number)

        @command
        def add(self, number: int) -> list[int]:
            self.persist(Added(number))
            return self.state["a"]

    with World(1, "a", setup=[Log]) as world:
        logs = world.until_all_up().client("web").entities(Log)
        assert [world.run(logs[name].add(1), node="web") for name in "xy"] == [[1], [1]]


class Counts(TypedDict, extra_items=int):
    total: int


class MoreCounts(Counts):
    other: int


class Patch(BaseModel):
    count: int | MISSING = MISSING


class Holder[T](BaseModel):
    item: T


class Wrapped[T](BaseModel):
    item: T
    inner: Holder[Wrapped[T]] | None = None


@pytest.mark.parametrize(
    ("kind", "feature"),
    [
        (Counts, "extra_items"),
        (list[MoreCounts], "extra_items"),
        (Holder[Counts], "extra_items"),
        (Holder[Sequence[Counts]], "extra_items"),
        (Patch, "MISSING"),
        (Holder[Patch], "MISSING"),
        (Wrapped[int], "Wrapped[int].inner: a generic model that contains itself"),
        (Holder[Annotated[int | MISSING, "a note"] | None], "MISSING"),
    ],
)
def test_a_type_with_values_that_cannot_be_sent_is_refused_at_the_start(kind, feature, caplog):
    """Covers I-1803."""
    shelf = shelf_of(kind)
    with World(1, "a", setup=[shelf]) as world:
        world.until_all_up()
    errors = {each.message: vars(each) for each in caplog.records}
    assert feature in errors["a message class cannot be serialized"]["error"]
    assert feature in errors["this member cannot store a type"]["why"]


class Tree[T](BaseModel):
    item: T
    children: list[Tree[T]] = []
    spare: Tree[T] | None = None

    @model_validator(mode="after")
    def unchanged(self):
        return self


def test_a_generic_model_that_contains_itself_is_sent_and_stored():
    """Covers I-1803."""
    tree = Tree[date](item=DAY, children=[{"item": DAY, "spare": {"item": DAY}}])
    assert stored(Tree[date], tree) == tree


class Hooked(BaseModel):
    prices: deque[int]

    def model_post_init(self, _):
        pass


class Restored(BaseModel):
    prices: deque[int]

    def model_post_init(self, _):
        self.prices = deque(self.prices, 3)


@pytest.mark.parametrize(
    "value",
    [
        Holder[deque[int]](item=deque(maxlen=3)),
        Holder[dict[str, deque[int]]](item={"a": deque(), "b": deque([1], 3)}),
        Holder[Hooked | Restored](item=Hooked(prices=deque(maxlen=3))),
        Hooked(prices=deque(maxlen=3)),
    ],
    ids=repr,
)
def test_a_model_whose_deque_would_lose_its_maxlen_is_refused(value):
    class Ticker(Entity[int], name="accepted.ticker"):
        @command
        def fill(self, window: type(value)) -> None:
            pass

    with hosted(Ticker) as host, pytest.raises(MessageError, match="maxlen"):
        host.run(host.proxy.fill(value))


def test_a_model_that_restores_its_maxlen_is_sent_and_stored():
    assert repr(stored(Restored, Restored(prices=[1]))) == "Restored(prices=deque([1], maxlen=3))"
