"""No message of a client or of `tenure ask` makes a member convert values without a limit."""

import json
import random
from dataclasses import dataclass, make_dataclass
from datetime import datetime
from decimal import Decimal
from pathlib import PurePosixPath
from typing import Any, TypedDict
from uuid import UUID
from zoneinfo import ZoneInfo

import msgpack
import pytest
from pydantic import AwareDatetime, BaseModel, HttpUrl

from node import ActorFailedError, Entity, MessageError, UnhandledMessageError, message, query
from node.client import value_limit
from node.client.protocol import JsonCall
from node.serialization.json_limits import has_more_values
from node.serialization.json_messages import message_from_json
from node.serialization.payloads import message_parts
from node.serialization.shapes import MESSAGE_SHAPES, Shape
from node.services.feeds import topics
from node.testkit import World

BUILT = []
STARTS = []
ZONED = datetime(2027, 1, 1, tzinfo=ZoneInfo("Europe/Berlin"))
Wide = make_dataclass("Wide", [(f"f{n}", int, 0) for n in range(500)], module=__name__)


@dataclass
class Point:
    x: int
    y: int

    def __post_init__(self):
        BUILT.append(self)


@dataclass
class Left:
    items: list[Left] | tuple[Left, ...]


class Model(BaseModel):
    x: int = 0


@dataclass
class Batch:
    model: Model
    path: PurePosixPath
    rows: list[list[str]]


@message("value-limits.upload")
class Upload:
    numbers: list[int | None] | None = None
    amounts: list[Decimal] | None = None
    models: list[Model] | None = None
    paths: list[PurePosixPath] | None = None
    batch: Batch | None = None
    anything: Any = None
    wide: list[Wide] | None = None
    left: Left | None = None
    ids: set[UUID] | None = None
    by_id: dict[UUID, int] | None = None


@message("value-limits.nested")
class Mixed:
    batch: Batch


class Page(BaseModel):
    url: HttpUrl = HttpUrl("https://example.com")
    words: list[str] = []
    times: list[AwareDatetime] = []


class Site(BaseModel):
    start: Page | Model


@message("value-limits.visit")
class Visit:
    site: Site


class File(TypedDict):
    path: PurePosixPath
    words: list[str]


@message("value-limits.crawl")
class Crawl:
    found: list[Page] | tuple[PurePosixPath, list[str]] | dict[str, File] | None = None
    by_id: dict[tuple[int], Page | None] | None = None


class Track(Entity[int], name="value-limits.track"):
    @query
    def count(self, points: list[Point]) -> int:
        return len(points)

    @query
    def cells(self, rows: list[list[None]]) -> int:
        return sum(map(len, rows))

    @query
    def pages(self, count: int) -> list[Page]:
        return [Page(times=[ZONED] * 10)] * count

    @query
    def untyped(self, count: int) -> Any:
        return Upload(amounts=[Decimal(1)] * count)

    def pre_start(self) -> None:
        STARTS.append(self)


@pytest.fixture
def world():
    with World(seed=1, nodes="a", setup=[Track]) as world:
        yield world.until_all_up()


def test_a_member_refuses_json_before_it_converts_any(world):
    """Covers I-1812."""
    track = world.client("web").entities("value-limits.track")["1"]

    def count(points):
        text = json.dumps({"points": [{"x": 1, "y": 2}] * points})
        return world.run(track.ask(JsonCall("count", text, "key"), 5), node="web")

    BUILT.clear()
    with pytest.raises(UnhandledMessageError, match=r"at most 50000 values.* Client"):
        count(16_667)
    assert not BUILT
    assert count(3) == "3"


def test_a_member_turns_no_reply_with_too_many_values_into_json(world, monkeypatch):
    """Covers I-2150."""
    monkeypatch.setattr(value_limit, "VALUES_MAX", 1_000)
    client = world.client("web")
    track = client.entities("value-limits.track")["1"]

    def pages(count, method="pages"):
        call = JsonCall(method, json.dumps({"count": count}), "key")
        return json.loads(world.run(track.ask(call, 5), node="web"))

    STARTS.clear()
    with pytest.raises(ActorFailedError, match=r"has run.* 1000 values.* Client"):
        pages(6)
    with pytest.raises(ActorFailedError, match="1000 values"):
        pages(70, "untyped")
    assert len(pages(4)) == 4
    assert len(world.run(client.entities(Track)["1"].pages(6), node="web")) == 6
    assert len(STARTS) == 1


@pytest.mark.slow
@pytest.mark.core
def test_the_client_and_the_member_refuse_too_many_values(world, monkeypatch):
    """Covers I-1813."""
    track = world.client("web").entities(Track)["1"]
    rows = [[None] * 1_000] * 1_200
    with pytest.raises(MessageError, match=r"at most 1200000 values.* in parts"):
        world.run(track.cells(rows), node="web")
    assert world.run(track.cells(rows[:250]), node="web") == 250_000
    monkeypatch.setattr("node.client.dispatcher.check_values", lambda *_: None)
    with pytest.raises(UnhandledMessageError, match="at most 1200000 values"):
        world.run(track.cells(rows), node="web")
    assert world.run(track.cells([]), node="web") == 0


@pytest.mark.parametrize(
    ("make", "most"),
    [
        (lambda n: Upload(numbers=[1] * n), 989),
        (lambda n: Upload(anything={"a": [[None]] * n}), 329),
        (lambda n: Upload(amounts=[Decimal(1)] * n), 65),
        (lambda n: Upload(paths=[PurePosixPath("a")] * n), 65),
        (lambda n: Upload(models=[Model()] * n), 58),
        (lambda n: Mixed(Batch(Model(), PurePosixPath("a"), [["a"]] * n)), 321),
        (lambda n: Crawl([Page(words=["a"] * n)]), 953),
        (lambda n: Crawl((PurePosixPath("a"), ["a"] * n)), 978),
        (lambda n: Crawl({"a": {"path": PurePosixPath("a"), "words": ["a"] * n}}), 978),
        (lambda n: Crawl(by_id={(1,): Page(words=["a"] * n), (2,): None}), 944),
        (lambda n: Crawl([Page(times=[ZONED] * n)]), 63),
        (lambda n: Visit(Site(start=Page(times=[ZONED] * n))), 62),
        (lambda n: topics.publication(Upload(amounts=[Decimal(1)] * n)), 65),
    ],
)
def test_a_costly_value_counts_several_times_and_its_neighbours_once(monkeypatch, make, most):
    monkeypatch.setattr(value_limit, "VALUES_MAX", 1_000)

    def check(content):
        tag, fields = message_parts(content)
        shape = Shape(MESSAGE_SHAPES[type(content)])
        for each in (fields, msgpack.unpackb(msgpack.packb(fields))):  # as sent, and as received
            value_limit.check_values(tag, shape, each)

    check(make(most))
    with pytest.raises(MessageError, match="at most 1000 values"):
        check(make(most + 1))


def test_a_message_with_another_version_of_its_class_is_counted_too(monkeypatch):
    monkeypatch.setattr(value_limit, "VALUES_MAX", 1_000)
    other = Shape(MESSAGE_SHAPES[Mixed])
    value_limit.check_values("value-limits.upload", other, [[1] * 990])
    with pytest.raises(MessageError, match="at most 1000 values"):
        value_limit.check_values("value-limits.upload", other, [[1] * 1_000])


@pytest.mark.parametrize("length", [1, 30])
def test_a_record_with_fewer_or_more_fields_than_its_shape_is_counted(monkeypatch, length):
    monkeypatch.setattr(value_limit, "VALUES_MAX", 1_000)
    tag, fields = message_parts(Upload(numbers=[1] * 1_000))
    with pytest.raises(MessageError, match="at most 1000 values"):
        value_limit.check_values(tag, Shape(MESSAGE_SHAPES[Upload]), (fields * 30)[:length])


def random_json(rng, depth=0):
    """Return a value, and how many it consists of."""
    if depth > 5 or rng.random() < 0.4:
        return rng.choice([None, True, -1.5e30, 7, "", 'a", [{: \\', "\\", "é]"]), 1
    parts = [random_json(rng, depth + 1) for _ in range(rng.randrange(4))]
    items = [value for value, _ in parts]
    keyed = {f'"{n}\\:[': value for n, value in enumerate(items)}
    return rng.choice([items, keyed]), 1 + sum(count for _, count in parts)


def test_the_values_of_a_text_are_counted_exactly():
    rng = random.Random(1)
    for _ in range(300):
        value, count = random_json(rng)
        layout = rng.choice([{}, {"indent": 1}, {"separators": (" , ", " : ")}])
        text = f" {json.dumps(value, **layout)} "
        assert not has_more_values(text, count)
        assert has_more_values(text, count - 1)


@pytest.mark.parametrize("filler", ['"', '\\"', ",", " ", "]", ":", '"a":'])
def test_a_long_invalid_text_is_refused(filler):
    with pytest.raises(MessageError, match=r"not valid JSON|at most"):
        message_from_json("value-limits.upload", "[" + filler * 200_000)


def nested(value, wrap, depth):
    return value if depth == 0 else nested(wrap(value), wrap, depth - 1)


def test_the_count_follows_the_deepest_valid_message_but_no_endless_exact_forms():
    shape = Shape(MESSAGE_SHAPES[Upload])
    deep = Upload(left=nested(Left([]), lambda inner: Left([inner]), 14))
    tag, fields = message_parts(deep)
    value_limit.check_values(tag, shape, fields)
    endless = nested(b"", lambda inner: msgpack.packb([b"", inner]), 200)
    with pytest.raises(MessageError):
        value_limit.check_values("value-limits.visit", Shape(MESSAGE_SHAPES[Visit]), [[endless]])


COLLIDING = [str(UUID(int=n * (2**61 - 1))) for n in range(20)]


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ({"wide": [{}] * 200}, "at most 2000"),
        ({"anything": nested([0] * 600, lambda inner: [inner], 25)}, "at most 2000"),
        ({"left": nested(0, lambda inner: {"items": [inner]}, 10)}, "at most 2000"),
        ({"ids": COLLIDING}, "same hash"),
        ({"by_id": dict.fromkeys(COLLIDING, 1)}, "same hash"),
    ],
)
def test_few_values_that_are_costly_to_convert_are_refused(monkeypatch, fields, text):
    monkeypatch.setattr("node.serialization.json_limits.ASK_VALUES_MAX", 2_000)
    with pytest.raises(MessageError, match=text):
        message_from_json("value-limits.upload", json.dumps(fields))
    numbers = [1, None] * 990
    plain = message_from_json("value-limits.upload", json.dumps({"numbers": numbers}))
    assert plain.numbers == numbers
