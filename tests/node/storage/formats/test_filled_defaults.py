"""Two releases agree on a default if, and only if, it gives stored values the same meaning."""

import json
import sys
import types

import pytest

from node.serialization.shapes import describe_stored
from node.storage.formats.filled_defaults import Default, Reading, filled_in

HEAD = """
import itertools, os, pathlib, uuid
from dataclasses import dataclass, field, make_dataclass
from datetime import UTC, datetime
from decimal import Decimal
from enum import Enum
import pydantic

def record(name, **defaults):
    fields = [(key, type(value), value) for key, value in defaults.items()]
    return make_dataclass(name, fields, frozen=True)

def built(function):
    return field(default_factory=function)
"""


@pytest.fixture
def filled(monkeypatch):
    def load(before, declaration):
        module = types.ModuleType("release")
        monkeypatch.setitem(sys.modules, "release", module)
        source = f"{HEAD}\n{before}\n@dataclass\nclass Price:\n    cents: int\n    {declaration}"
        exec(source, vars(module))
        return module.Price

    def find(release):
        shape = describe_stored(load("", ""))
        before, _, declaration = release.rpartition("\n")
        return list(filled_in(Reading("state 1", shape, load(before, declaration))))

    return find


def agree(filled, old, new):
    (earlier,), (later,) = filled(old), filled(new)
    assert earlier.keys == later.keys
    return later.agrees_with(Default(*json.loads(json.dumps(earlier.default))))


def level(members, default):
    return f"L = Enum('L', {members!r})\nx: L = L.{default}"


def nested(name, **defaults):
    return f"A = record({name!r}, **{defaults})\nx: A = A()"


MANY = {f"option_{n}": n for n in range(50)}
UNION = "A = record('Cash', n=1); B = record('Card', n=1)\n"
TAGGED = (
    f"from node import message\n{UNION}message('filled.%s.cash')(A); message('filled.%s.card')(B)\n"
)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("x: int = 1", "x: float | None = 1.0"),
        ("x: float = 0.1", "x: Decimal = Decimal('0.10')"),
        ("x: float = float('nan')", "x: float = float('nan')"),
        ("x: str = 'a'", "x: pathlib.Path = pathlib.Path('a')"),
        ("x: tuple[int, ...] = (1, 2)", "x: list[int] = built(lambda: [1, 2])"),
        ("x: list[int] = built(list)", "x: set[int] = built(set)"),
        ("x: tuple[set[int]] = ({8, 0},)", "x: tuple[set[int]] = ({0, 8},)"),
        ("x: tuple[dict] = ({'a': 1, 'b': 2},)", "x: tuple[dict] = ({'b': 2, 'a': 1},)"),
        ("x: str = 'eur'", level({"EURO": "eur"}, "EURO")),
        (level("LOW HIGH", "LOW"), level("MINOR HIGH", "MINOR")),
        (level("LOW HIGH", "LOW"), level("NONE LOW HIGH", "LOW")),
        (nested("Address", city="Bonn"), nested("Place", city="Bonn", floor=1)),
        (nested("Options", **MANY), nested("Options", added=1, **MANY)),
    ],
)
def test_the_same_value_in_another_form_is_no_change(filled, old, new):
    assert agree(filled, old, new)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("x: bool = False", "x: bool = True"),
        ("x: str = None", "x: str = 'USD'"),
        ("x: str = '1'", "x: int = 1"),
        ("x: list[str] | None = None", "x: list[str] = built(list)"),
        ("x: list[str] = built(list)", "x: list[str] = built(lambda: ['a'])"),
        ("x: tuple[int, ...] = (1, 2)", "x: tuple[int, ...] = (2, 1)"),
        ("x: tuple[int, ...] = (*range(99), 1)", "x: tuple[int, ...] = (*range(99), 2)"),
        (level("LOW HIGH", "LOW"), level("LOW HIGH", "HIGH")),
        (level("LOW HIGH", "LOW"), level("NONE LOW HIGH", "NONE")),
        (nested("Address", city="Bonn"), nested("Address", city="Rome")),
        (TAGGED % (1, 1) + "x: A | B = A()", TAGGED % (2, 2) + "x: A | B = B()"),
    ],
)
def test_another_value_is_a_change(filled, old, new):
    assert not agree(filled, old, new)


@pytest.mark.parametrize(
    "release",
    [
        "x: uuid.UUID = built(uuid.uuid4)",
        "x: datetime = built(lambda: datetime.now(UTC))",
        "x: int = built(itertools.count().__next__)",
        "x: str = built(lambda: os.environ['PATH'])",
        "x: int = field(init=False, default=0); __post_init__ = lambda self: None",
        "class A(pydantic.BaseModel):\n id: str = ''\n"
        " def model_post_init(self, _): self.id = uuid.uuid4().hex\nx: A = built(A)",
        "x: int = object()",
    ],
)
def test_a_default_that_varies_or_is_computed_is_not_compared(filled, release):
    assert filled(release) == []
