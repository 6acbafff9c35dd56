"""A member warns where copying an initial state, or not copying it, gives wrong results."""

import datetime
import decimal
import functools
import logging
import pathlib
import re
import types
import uuid
import zoneinfo
from dataclasses import dataclass

import pydantic
import pytest

from node import PersistentEntity, command, message
from node.testkit import World

pytestmark = pytest.mark.asyncio_versions


@message("shared_state.booked")
class Booked:
    seat: str


@dataclass
class Seats:
    guests: dict
    extra: object = None


class Plain:
    def __init__(self, value=0):
        self.value = value

    def __contains__(self, key):
        return key in self.value


class Hashed(Plain):
    def __hash__(self):
        return 1


class Show(PersistentEntity[Seats], name="shared_state.show"):
    snapshot_every = None

    def __init__(self, entity_id: str, build) -> None:
        self.state = Seats({})
        self.is_taken = lambda seat: False
        build(self)

    def apply(self, event: Booked) -> None:
        self.state.guests[event.seat] = True

    @command
    def book(self, seat: str) -> bool:
        if self.is_taken(seat):
            return False
        self.persist(Booked(seat))
        return True


def book_twice(build, caplog):
    """Return whether the second booking of a seat succeeds, and the warnings of two entities."""
    with World(nodes="a", setup=lambda system: system.host(Show, build)) as world:
        shows = world.until_all_up().system().entities(Show)
        replies = [world.run(shows[name].book("A1")) for name in ("one", "two", "two")]
    return replies[-1], [text for text in caplog.messages if "initial state" in text]


@pytest.mark.parametrize(
    ("shared", "name"),
    [
        (Plain(), "Plain"),
        ({"deep": [(Plain(),)]}, "Plain"),
        ({Hashed()}, "Hashed"),
        (types.SimpleNamespace(), "SimpleNamespace"),
    ],
)
def test_a_shared_object_that_stays_in_the_state_is_reported_once(shared, name, caplog):
    _, [warning] = book_twice(lambda show: setattr(show.state, "extra", shared), caplog)
    assert f"Show has a {name} " in warning


def test_constants_copies_and_own_objects_are_not_reported(caplog):
    constants = [decimal.Decimal(1), datetime.date.min, uuid.UUID(int=1), pathlib.Path(), object()]
    constants += [zoneinfo.ZoneInfo("UTC"), re.compile(""), frozenset("a"), len, book_twice]
    defaults = Seats({"B2": True})

    def build(show):
        show.state = Seats(defaults.guests, [constants, defaults, Plain(), {Plain()}, show.context])
        show.alias = show.state.guests
        show.log = logging.getLogger("shop")
        show.is_taken = lambda seat: seat in show.alias

    assert book_twice(build, caplog) == (False, [])


def test_the_defaults_of_a_model_are_not_reported(caplog):
    class Webhook(pydantic.BaseModel):
        url: pydantic.HttpUrl = pydantic.HttpUrl("https://example.com")
        secret: pydantic.SecretStr = pydantic.SecretStr("")
        topics: list[str] = ["booked"]

    _, warnings = book_twice(lambda show: setattr(show.state, "extra", Webhook()), caplog)
    assert warnings == []


VIEWS = {
    "keys": lambda guests: guests.keys().__contains__,
    "method": lambda guests: guests.get,
    "closure": lambda guests: lambda seat: seat in guests,
    "partial": lambda guests: functools.partial(dict.get, guests),
    "helper": lambda guests: Plain(guests).__contains__,
}


@pytest.mark.parametrize("logged", ["nothing", "part", "view"])
@pytest.mark.parametrize("view", VIEWS)
def test_a_view_stays_attached_or_is_reported(view, logged, caplog):
    def build(show):
        show.is_taken = VIEWS[view](show.state.guests)
        value = {"part": show.state.guests, "view": show.is_taken}.get(logged)
        logging.getLogger("shop").warning("%s starts with %s", "show", value)  # caplog keeps it

    is_sold_twice, warnings = book_twice(build, caplog)
    if logged == "nothing":
        assert (is_sold_twice, warnings) == (False, [])
    else:
        assert ["self.is_taken" in each for each in warnings] == [True]
