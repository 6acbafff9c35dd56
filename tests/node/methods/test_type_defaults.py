"""A type parameter's default counts wherever its class or alias is named without an argument."""

import enum
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple, TypedDict

import pytest
from pydantic import BaseModel

from node import Entity, MessageError, PersistentEntity, command, message, query
from node.serialization.schema import value_schema
from node.testkit import World

if TYPE_CHECKING:
    from decimal import Decimal


class Status(enum.StrEnum):
    OPEN = "open"


OPEN = Status.OPEN


@dataclass
class Ticket[S = Status]:
    status: S


@dataclass
class Urgent(Ticket):
    pass


@dataclass
class Change[A = Status, B = list[A]]:
    status: B


@dataclass
class Note[T = Note]:
    status: Status
    parent: T | None = None


@dataclass
class Tagged[T = Decimal]:
    status: Status


class Row[S = Status](NamedTuple):
    status: S


class Form[S = Status](TypedDict):
    status: S


class Page[S = Status](BaseModel):
    status: S


class Desk(BaseModel):
    ticket: Ticket


type Keyed[K, V = Status] = dict[K, V]


def after_restart(actor, call, read):
    with World(1, "a", setup=[actor]) as world:
        world.run(call(world.until_all_up().system().entities(actor)["x"]))
        world.skip(s=200)
        return world.run(read(world.system().entities(actor)["x"]))


@pytest.mark.parametrize(
    ("kind", "value", "status_of"),
    [
        (Ticket, Ticket(OPEN), lambda got: got.status),
        (Urgent, Urgent(OPEN), lambda got: got.status),
        (Change, Change([OPEN]), lambda got: got.status[0]),
        (Note, Note(OPEN), lambda got: got.status),
        (Tagged, Tagged(OPEN), lambda got: got.status),
        (Row, Row(OPEN), lambda got: got.status),
        (Form, {"status": OPEN}, lambda got: got["status"]),
        (Page, Page(status=OPEN), lambda got: got.status),
        (Desk, Desk(ticket=Ticket(OPEN)), lambda got: got.ticket.status),
        (Keyed[int], {1: OPEN}, lambda got: got[1]),
    ],
)
def test_an_omitted_argument_is_its_default(kind, value, status_of):
    class Shelf(Entity[list[kind]], name="type-defaults.shelf"):
        @command
        def put(self, value: kind) -> None:
            self.state.append(value)

        @query
        def get(self) -> kind:
            return self.state[0]

    assert status_of(after_restart(Shelf, lambda it: it.put(value), lambda it: it.get())) is OPEN


class Stack[T = Status](Entity[list[T]]):
    @command
    def put(self, value: T) -> None:
        self.state.append(value)

    @query
    def get(self) -> T:
        return self.state[0]


class BareBase(Stack, name="type-defaults.bare"):
    pass


class Generic[U = Status](Stack[U], name="type-defaults.generic"):
    pass


@pytest.mark.parametrize("actor", [BareBase, Generic])
def test_the_default_of_an_actor_class_counts(actor):
    assert after_restart(actor, lambda it: it.put(OPEN), lambda it: it.get()) is OPEN


def test_only_an_explicit_argument_admits_another_type():
    value_schema(Ticket[Any], "value").check(Ticket(5))
    with pytest.raises(MessageError, match="Status"):
        value_schema(Ticket, "value").check(Ticket(5))


@message("type-defaults.set")
class Set[T = int]:
    value: T


class Box(PersistentEntity[str], name="type-defaults.box"):
    def __init__(self, entity_id):
        self.state = ""

    def apply(self, event):
        self.state = event.value

    @command
    def put[T = int](self, value: T) -> None:
        self.persist(Set[T](value))

    @query
    def get(self) -> str:
        return self.state


def test_a_default_binds_no_call_and_no_event():
    assert after_restart(Box, lambda it: it.put("x"), lambda it: it.get()) == "x"
