"""Type variables and constraints are honoured, or the host warns."""

from dataclasses import dataclass
from datetime import datetime
from typing import Annotated, TypeVar

import pytest
from pydantic import (
    AfterValidator,
    BaseModel,
    Field,
    FutureDatetime,
    PositiveInt,
    StringConstraints,
)

from node import DomainError, Entity, command
from node.methods.review import warnings_about
from tests.node.methods.hosted import hosted

T = TypeVar("T")
U = TypeVar("U")


@dataclass
class Book:
    title: str


@dataclass
class Line:
    count: PositiveInt


class Order(BaseModel):
    count: PositiveInt


class Shelf(Entity[None]):
    @command
    def count(self, limit: PositiveInt = 0) -> int:
        return limit


class Box(Entity[list[T]]):
    @command
    def add(self, item: "T") -> list[T]:
        self.state.append(item)
        return self.state


def box_of(kind):
    class Typed(Box[kind], name="annotations-box"):
        pass

    return Typed


def test_type_variable_is_bound_through_several_bases():
    class Rows(Box[list[U]]):
        pass

    class Books(Rows[Book], name="annotations-books"):
        pass

    with hosted(Books) as host:
        assert host.run(host.proxy.add([Book("x")])) == [[Book("x")]]


@pytest.mark.parametrize(
    ("kind", "good", "bad"),
    [
        (PositiveInt, 5, -500),
        (PositiveInt | None, None, 0),
        (dict[str, PositiveInt], {"a": 1}, {"a": 0}),
        (Annotated[str, Field(pattern="^a")], "ab", "b"),
        (Annotated[list[Book], Field(min_length=1)], [Book("x")], []),
    ],
)
def test_host_refuses_a_value_outside_its_constraint(kind, good, bad):
    with hosted(box_of(kind)) as host:
        with pytest.raises(DomainError, match=r"invalid item for Typed\.add"):
            host.run(host.proxy.add(bad))
        assert host.run(host.proxy.add(good)) == [good]


def test_override_keeps_a_constraint_and_its_default_is_exempt():
    class Plain(Shelf, name="annotations-shelf"):
        @command
        def count(self, limit: int = 0) -> int:
            return limit

    with hosted(Plain) as host:
        assert host.run(host.proxy.count()) == 0
        with pytest.raises(DomainError, match="limit"):
            host.run(host.proxy.count(-1))


@pytest.mark.parametrize(
    ("kind", "expected"),
    [
        (Annotated[int, AfterValidator(abs)], ["of item", "return type"]),
        (Annotated[str, StringConstraints(to_lower=True)], ["of item", "return type"]),
        (Annotated[datetime, FutureDatetime()], ["of item", "return type"]),
        (Line, ["return type"]),
        (PositiveInt, ["return type"]),
        (Order, []),
        (Annotated[int, "cents", Field(description="cents")], []),
    ],
)
def test_rule_that_is_not_applied_is_warned_of(kind, expected):
    texts = [text for _, text in warnings_about(box_of(kind))]
    assert all(part in text for part, text in zip(expected, texts, strict=True))
