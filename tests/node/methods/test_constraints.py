"""Every constraint holds for the value that a method gets, and no valid value is refused."""

import sys
from collections import Counter, deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import InitVar, dataclass, field
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from typing import Annotated, Any, Literal, NamedTuple, NewType, NotRequired, Protocol, TypedDict
from uuid import UUID

import annotated_types as at
import fastapi
import httpx
import numpy
import pydantic
import pytest
from pydantic import (
    AfterValidator,
    BeforeValidator,
    Field,
    PlainValidator,
    PositiveInt,
    StringConstraints,
    WrapValidator,
)

from node import DomainError, Entity, command, message
from node.methods.constraints import check_of
from node.testkit import World
from node.web import router
from tests.node.methods.hosted import hosted

PAST = datetime(2020, 1, 1, tzinfo=UTC)
Cents = NewType("Cents", PositiveInt)
type Nested[T] = T | list[Nested[T]]


def never(*_):
    raise AssertionError("a validator has run on the host")


@dataclass
class Line:
    count: PositiveInt


@dataclass
class Spelled:
    count: int = Field(gt=0)


@dataclass
class Unstated:
    count: int = Field(default=0, gt=0)
    tags: list[str] = Field(default_factory=list, min_length=1)  # noqa: RUF009


@pydantic.with_config(regex_engine="python-re")
@dataclass
class Password:
    text: Annotated[str, Field(pattern=r"(?=.*\d)")]


@dataclass
class Tree:
    count: PositiveInt
    children: list[Tree] = field(default_factory=list)


@dataclass
class Box[T = PositiveInt]:
    item: T


@dataclass
class Bounded[T: PositiveInt]:
    item: T


@message("constraints.sale")
class Sale:
    count: PositiveInt


@message("constraints.refund")
class Refund:
    count: int


class Row(NamedTuple):
    count: PositiveInt


class Form(TypedDict):
    count: NotRequired[Annotated[int, Field(alias="qty", gt=0)]]


class Model(pydantic.BaseModel):
    cents: Annotated[int, Field(le=20), AfterValidator(lambda euros: euros * 100)]


@dataclass
class Odd:
    """Only `count` and `size` may cause a refusal."""

    name: str = "a"
    count: PositiveInt = 0
    scale: InitVar[int] = 1
    size: PositiveInt = field(init=False)
    tags: Annotated[list[str], Field(min_length=1)] = field(default_factory=list)
    at: Annotated[datetime, pydantic.FutureDatetime()] | None = None
    limit: Decimal = Decimal(0)
    extra: Any = None
    data: numpy.ndarray | None = None
    model: Model | None = None
    type: Literal["a"] = "a"

    def __post_init__(self, scale):
        self.size = len(self.name)


@dataclass
class Tagged:
    count: int = field(metadata={"gt": 0, "title": "how many"})
    name: str = field(default="", metadata={"min_length": 1, "unit": "none"})


@dataclass
class Link:
    target: PositiveInt | pydantic.AnyUrl


class Basket(TypedDict):
    cents: Annotated[int, Field(le=20), AfterValidator(lambda euros: euros * 100)]
    line: Line


class Cart[T](pydantic.BaseModel):
    item: T
    cents: Annotated[int, Field(le=20), AfterValidator(lambda euros: euros * 100)] = 0
    unchecked: pydantic.SkipValidation[Line | None] = None
    default: Line = Line(0)


class Chain(pydantic.BaseModel):
    line: Line
    link: Link | None = None
    other: Line | pydantic.AnyUrl | None = None
    next: Chain | None = None


class Branch[T](pydantic.BaseModel):
    item: T
    children: list[Branch[T]] = []


@pydantic.dataclasses.dataclass
class Crate:
    line: Line
    cents: Annotated[int, Field(le=20), AfterValidator(lambda euros: euros * 100)] = 0


def in_a_model(kind, good, bad):
    """What the model has validated or skipped causes no refusal."""
    cls = Cart[kind]
    return cls, cls(item=good, cents=5, unchecked=Line(0)), cls(item=bad)


URL = pydantic.AnyUrl("https://shop.test/")
ODD = Odd(
    at=PAST, limit=Decimal("Infinity"), extra={"a": (1,)}, data=numpy.zeros(2), model=Model(cents=5)
)
CASES = {
    "dataclass": (list[Line], [Line(1)], [Line(1), Line(-5)]),
    "Field as a default": (Spelled, Spelled(1), Spelled(0)),
    "recursive record": (Tree, Tree(1, [Tree(2)]), Tree(1, [Tree(2, [Tree(0)])])),
    "recursive alias": (Nested[PositiveInt], [[1]], [[[0]]]),
    "type argument": (Box[Line], Box(Line(1)), Box(Line(0))),
    "type default": (Box, Box(1), Box(0)),
    "type bound": (Bounded, Bounded(1), Bounded(0)),
    "skipped": (tuple[pydantic.SkipValidation[PositiveInt], PositiveInt], (-1, 1), (1, -1)),
    "named tuple": (Row, Row(1), Row(0)),
    "TypedDict": (list[Form], [{}, {"count": 1}], [{"count": 0}]),
    "valid neighbours": (Odd, ODD, Odd(count=-1)),
    "computed field": (Odd, Odd("ab"), Odd("")),
    "NewType": (Cents, 1, 0),
    "union of records": (Sale | Refund, Refund(-1), Sale(-1)),
    "convertible member": (Annotated[str, Field(max_length=2)] | int, 12345, "12345"),
    "infinite member": (PositiveInt | Decimal, Decimal("Infinity"), -5),
    "two ranges": (PositiveInt | Annotated[int, Field(lt=-9)], -10, -5),
    "around a union": (Annotated[int | float, Field(gt=0)], 0.5, 0),
    "around an optional": (Annotated[str | None, Field(pattern="^a")], None, "b"),
    "Iterable": (Iterable[PositiveInt], (1,), {0}),
    "Sequence": (Annotated[Sequence[int], Field(max_length=1)], (1,), [1, 2]),
    "deque": (deque[PositiveInt], deque([1]), deque([0])),
    "key": (Mapping[PositiveInt, int], {1: 0}, {0: 1}),
    "Counter": (Counter[PositiveInt], Counter([1]), Counter([0])),
    "tuple": (tuple[int, PositiveInt], (0, 1), (1, 0)),
    "after": (Annotated[int, AfterValidator(never), Field(gt=0)], 5, -5),
    "before": (Annotated[list[str], BeforeValidator(never), Field(min_length=1)], ["a"], []),
    "wrap": (Annotated[int, Field(gt=0), WrapValidator(never)], 5, -5),
    "plain": (Annotated[int, Field(gt=0), PlainValidator(never)], 5, -5),
    "lower": (Annotated[str, StringConstraints(to_lower=True, max_length=3)], "Ann", "Anna"),
    "strip": (Annotated[str, StringConstraints(strip_whitespace=True, max_length=2)], " a", " a "),
    "ascii": (Annotated[str, StringConstraints(ascii_only=True)], "a", "ä"),
    "digits": (Annotated[Decimal, Field(decimal_places=2)], Decimal("1.25"), Decimal("1.255")),
    "finite": (pydantic.FiniteFloat, 1.0, float("inf")),
    "interval": (Annotated[int, at.Interval(ge=1, le=2)], 2, 3),
    "predicate": (at.LowerCase[str], "a", "A"),
    "FastAPI": (Annotated[int, fastapi.Query(gt=0)], 1, 0),
    "path": (pydantic.FilePath, Path(__file__), Path("no such file")),
    "metadata": (Tagged, Tagged(1), Tagged(0)),
    "in a model": in_a_model(Line, Line(1), Line(-500)),
    "in a model's list": in_a_model(Sequence[Line] | None, [Line(1)], [Line(1), Line(0)]),
    "in a model's union": in_a_model(Sale | Refund, Refund(-1), Sale(-1)),
    "in a model's TypedDict": in_a_model(
        Basket, {"cents": 5, "line": Line(1)}, {"cents": 5, "line": Line(0)}
    ),
    "default of a Field in a model": in_a_model(Unstated, {}, Unstated(-1, [])),
    "Python's pattern in a model": in_a_model(Password, {"text": "a1"}, Password("a")),
    "generic in a model": in_a_model(Box[PositiveInt], Box(1), Box(0)),
    "metadata in a model": in_a_model(Tagged, Tagged(1), Tagged(0)),
    "beside pydantic's types": (
        Chain,
        Chain(line=Line(1), link=Link(URL), other=URL),
        Chain(line=Line(1), next=Chain(line=Line(0))),
    ),
    "in a root model": (
        pydantic.RootModel[dict[str, Line]],
        pydantic.RootModel[dict[str, Line]]({"a": Line(1)}),
        pydantic.RootModel[dict[str, Line]]({"a": Line(0)}),
    ),
    "in a recursive generic model": (
        Branch[Line],
        Branch[Line](item=Line(1), children=[{"item": Line(1)}]),
        Branch[Line](item=Line(1), children=[{"item": Line(0)}]),
    ),
    "in a pydantic dataclass": (Box[Crate], Box(Crate(Line(1), 5)), Box(Crate(Line(0)))),
    "UUID": (pydantic.UUID4, UUID(int=1, version=4), UUID(int=1, version=1)),
}


def taking(kind):
    class Taker(Entity[int], name="constraints.taker"):
        @command
        def put(self, item: kind) -> str:
            self.state += 1
            return f"{self.state} {item!r}"

    return Taker


@pytest.mark.parametrize(("kind", "good", "bad"), CASES.values(), ids=CASES)
def test_only_a_valid_value_arrives_and_it_is_unchanged(kind, good, bad):
    with hosted(taking(kind)) as host:
        with pytest.raises(DomainError, match=r"invalid item for Taker\.put"):
            host.run(host.proxy.put(bad))
        assert host.run(host.proxy.put(good)) == f"1 {good!r}"


def test_a_refusal_names_the_part():
    with (
        hosted(taking(dict[str, list[Line]])) as host,
        pytest.raises(DomainError, match=r"a\.1\.count: .*greater than 0"),
    ):
        host.run(host.proxy.put({"a": [Line(1), Line(0)]}))


@pytest.mark.parametrize("default", [Field(gt=0), fastapi.Body(5, gt=0)])
def test_field_as_the_default_of_a_parameter_is_refused(default):
    with pytest.raises(TypeError, match=r"cents.*Annotated"):

        class Wallet(Entity[int], name="constraints.default"):
            @command
            def withdraw(self, cents: int = default) -> None: ...


def test_a_constraint_that_cannot_be_checked_is_refused_at_the_start(monkeypatch):
    with World(1, "a") as world:
        with pytest.raises(TypeError, match=r"(?s)Taker\.put.*item.*pydantic rejects"):
            world.system("a").host(taking(Annotated[str, Field(pattern="(")]))
        monkeypatch.setitem(sys.modules, "pydantic", None)
        with pytest.raises(TypeError, match="needs pydantic"):
            world.system("a").host(taking(Annotated[int, at.Gt(0)]))


@dataclass
class Booking:
    day: date = field(metadata={"pattern": "^2027"})


@pytest.mark.parametrize(
    ("annotation", "text"),
    [
        (Booking, "day.*pattern does not apply.* date"),
        (Annotated[date | None, Field(pattern="^2027")], "pattern does not apply.* date"),
        (Annotated[list[str], Field(min_length=1, pattern="^a")], "pattern does not apply.* list"),
        (Annotated[int, at.Gt(0), at.MaxLen(3)], "max_length does not apply.* int"),
        (Annotated[int | str, at.Gt(0)], "gt does not apply.* str"),
    ],
)
def test_a_limit_that_does_not_fit_its_type_is_refused_at_the_start(annotation, text):
    """Covers I-1951."""
    with World(1, "a") as world, pytest.raises(TypeError, match=rf"(?s)Taker\.put.*item.*{text}"):
        world.system("a").host(taking(annotation))


IN_CENTS = AfterValidator(lambda euros: euros * 100)


class Till(Entity[int], name="constraints.till"):
    @command
    def pay(self, amount: Annotated[int, Field(gt=0), IN_CENTS]) -> int:
        return amount

    @command
    def tip(self, amount: Annotated[int, Field(le=20), IN_CENTS]) -> int:
        return amount

    @command
    def order(self, amount: Spelled) -> int:
        return amount.count

    @command
    def file(self, amount: Form) -> int:
        return amount["count"]

    @command
    def split(self, amount: Nested[PositiveInt]) -> int:
        return 0


def test_the_router_converts_once_and_admits_no_violation():
    requests = [
        ("pay", 5, 200),
        ("pay", -5, 422),
        ("tip", 5, 409),
        ("order", {"count": 5}, 200),
        ("order", {"count": -5}, 409),
        ("file", {"count": 5}, 200),
        ("file", {"count": -5}, 409),
        ("split", [[1]], 200),
        ("split", [[0]], 409),
    ]

    async def post(client):
        app = fastapi.FastAPI()
        exposed = [Till.pay, Till.tip, Till.order, Till.file, Till.split]
        app.include_router(router(client, Till, expose=exposed, public=True))
        async with httpx.AsyncClient(
            transport=httpx.ASGITransport(app), base_url="http://shop"
        ) as http:
            return [
                await http.post(f"/constraints.till/a/{name}", json={"amount": amount})
                for name, amount, _ in requests
            ]

    with World(1, "a", setup=[Till]) as world:
        responses = world.run(post(world.until_all_up().client("web")), node="web")
    assert [each.status_code for each in responses] == [status for _, _, status in requests]
    assert responses[0].json() == 500


@dataclass
class Hidden:
    count: OnlyForTypeCheckers  # noqa: F821


class Named(Protocol):
    name: str


UNCHANGED = PlainValidator(lambda value: value), pydantic.PlainSerializer(lambda value: value)


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (type[Hidden] | None, None),
        (type[Line] | Line, Line(1)),
        (Callable[[Hidden], Line] | None, None),
        (Mapping[str, Hidden], {}),
        (Annotated[Named, *UNCHANGED] | Line, 1),
    ],
    ids=["type", "type or record", "callable", "rebuilt", "protocol"],
)
def test_a_field_that_only_pydantic_understands_stops_no_call(kind, value):
    model = pydantic.create_model("Form", item=kind, line=Line)
    model.model_rebuild(_types_namespace={"OnlyForTypeCheckers": int})

    class Desk(Entity[int], name="constraints.desk"):
        @command
        def file(self, form: model) -> int:
            return form.line.count

    with hosted(Desk) as host:
        assert host.run(host.proxy.file(model(item=value, line=Line(2)))) == 2
        with pytest.raises(DomainError, match=r"line\.count"):
            host.run(host.proxy.file(model(item=value, line=Line(0))))


def test_a_check_calls_no_factory_of_the_application():
    serials = [1]

    @dataclass
    class Ticket:
        serial: int = Field(default_factory=serials.pop, gt=0)

    check_of(Ticket, "")
    assert serials == [1]
