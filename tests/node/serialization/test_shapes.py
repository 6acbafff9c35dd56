"""The evolution rules: a value packed with one version of a class is read with another."""

import contextlib
import datetime as dt
import enum
from dataclasses import dataclass
from decimal import Decimal
from typing import Any, Literal, NamedTuple

import msgpack
import pytest
from hypothesis import given
from hypothesis import strategies as st

from node import MessageError, message
from node.serialization.schema import schema_of
from node.serialization.shapes import Shape, describe
from tests.node.network.remote.releases import releases


class Refused(str):
    """The expected error, as a regular expression."""


def convert(old_source, value, new_source):
    """Pack `value` with the old release and read it with the new; return it and that release."""
    with releases() as registry:
        old, new = registry.load(old_source), registry.load(new_source)
    sent = eval(value, vars(old))
    schema = schema_of(old.Pay)
    schema.check(sent)
    stored = msgpack.packb([describe(old.Pay), schema.pack(sent)])
    data, packed = msgpack.unpackb(stored, strict_map_key=False)
    return Shape(data).read(packed, new.Pay), new


def check(old_source, value, new_source, expected):
    if isinstance(expected, Refused):
        with pytest.raises(MessageError, match=rf"cannot read test\.pay: {expected}"):
            convert(old_source, value, new_source)
    else:
        got, new = convert(old_source, value, new_source)
        assert repr(got) == repr(eval(expected, vars(new)))


def pay(fields, before=""):
    return f"{before}\n@message('test.pay')\nclass Pay: {fields}"


BASE = "fee: int; cents: int"
RENAMED = "fee: int; amount: int = 0; __former_fields__ = {'cents': 'amount'}"
REPLACED = "cents: int; tip: int = 7; __former_fields__ = {'fee': None}"
FIELD_CHANGES = [
    (BASE, "fee=1, cents=2", "cents: int", "cents=2"),
    (BASE, "fee=1, cents=2", "fee: int", "fee=1"),
    (BASE, "fee=1, cents=2", "cents: int; fee: int", "fee=1, cents=2"),
    (BASE, "fee=1, cents=2", "fee: int; tip: int = 7; cents: int = 0", "fee=1, tip=7, cents=2"),
    (BASE, "fee=1, cents=2", BASE + "; x: list = field(default_factory=list)", "fee=1, cents=2"),
    (BASE, "fee=1, cents=2", BASE + "; tip: int", Refused(r"{}\.tip is missing")),
    (BASE, "fee=1, cents=2", "fee: int; amount: int", Refused(r"{}\.amount is missing")),
    (BASE, "fee=1, cents=2", "fee: int; amount: int = 0", Refused(r"{}\.amount .*'cents'")),
    (BASE, "fee=1, cents=2", "fee: int; cents: str", Refused(r"{}\.cents: expected str, got int")),
    (BASE, "fee=1, cents=2", RENAMED, "fee=1, amount=2"),
    (RENAMED, "fee=1, amount=2", BASE, "fee=1, cents=2"),
    (BASE, "fee=1, cents=2", REPLACED, "cents=2, tip=7"),
    (REPLACED, "cents=2, tip=3", "cents: int; fee: int = 9", "cents=2, fee=9"),
    (REPLACED, "cents=2, tip=3", BASE, Refused(r"{}\.fee is missing")),
    ("cents: int", "cents=2", BASE, Refused(r"{}\.fee is missing")),
]
PLACES = [
    ("Part", "{}"),
    ("list[Part]", "[{}]"),
    ("tuple[int, Part]", "(5, {})"),
    ("tuple[Part, ...]", "({},)"),
    ("dict[str, list[Part]]", "{{'k': [{}]}}"),
    ("dict[tuple[int, int], Part]", "{{(1, 2): {}}}"),
    ("Part | None", "{}"),
    ("Part | list[int] | str", "{}"),
]


@pytest.mark.parametrize(("old", "value", "new", "expected"), FIELD_CHANGES)
def test_fields_are_matched_by_name_at_every_level(old, value, new, expected):
    def result(cls, template):
        if isinstance(expected, Refused):
            return Refused(expected.format(cls))
        return template.format(f"{cls}({expected})")

    check(pay(old), f"Pay({value})", pay(new), result("Pay", "{}"))
    for annotation, place in PLACES:
        old_source, new_source = (
            pay(f"x: {annotation}", f"@message('test.part')\nclass Part: {fields}")
            for fields in (old, new)
        )
        template = f"Pay({place})"
        check(old_source, template.format(f"Part({value})"), new_source, result("Part", template))


TYPES = """
class Level(enum.IntEnum): LOW = 1; HIGH = 2
class Word(enum.StrEnum): A = 'a'; B = 'b'
class Point(NamedTuple): x: int; y: int
@dataclass
class Plain: cents: int
@message('test.deposit')
class Deposit: cents: int
@message('test.withdraw')
class Withdraw: cents: int
"""
SAME = object()
NO = Refused(r"Pay\.x")


@pytest.mark.parametrize(
    ("old", "value", "new", "expected"),
    [
        ("int", "1", "float", "1.0"),
        ("int", "2**60 + 1", "float", NO),
        ("float", "1", "int", NO),
        ("float", "1.5", "int", NO),
        ("bool", "True", "int", NO),
        ("int", "1", "bool", NO),
        ("str", "'a'", "bytes", NO),
        ("int", "1", "int | None", SAME),
        ("int | None", "1", "int", SAME),
        ("int | None", "None", "int", NO),
        ("int", "1", "Decimal", NO),
        ("Decimal", "Decimal('1.5')", "Decimal | None", SAME),
        ("dt.date", "dt.date(2020, 1, 1)", "dt.datetime", NO),
        ("dt.date", "dt.date(2020, 1, 1)", "Any", NO),
        ("str", "'a'", "Word", "Word.A"),
        ("str", "'z'", "Word", NO),
        ("Word", "Word.A", "str", "'a'"),
        ("Level", "Level.LOW", "Word", NO),
        ("Level | float", "1", "Level | float | None", "1.0"),
        ("Literal['a', 'b']", "'b'", "Literal['a']", NO),
        ("Literal['a', Level.LOW]", "Level.LOW", "Level", SAME),
        ("Level", "Level.HIGH", "Literal[Level.LOW]", NO),
        ("list[int]", "[1, 2]", "tuple[float, ...]", "(1.0, 2.0)"),
        ("list[int]", "[1, 2]", "set[int]", "{1, 2}"),
        ("list[int]", "[1, 1]", "set[int]", NO),
        ("list[int]", "[1]", "list[int] | set[int]", SAME),
        ("list[int] | set[int]", "{1}", "set[int]", SAME),
        ("tuple[int, int]", "(1, 2)", "tuple[int, int, int]", NO),
        ("tuple[int, int]", "(1, 2)", "Point", NO),
        ("Point", "Point(1, 2)", "list[int]", NO),
        ("dict[str, int]", "{'a': 1}", "dict[Word, float]", "{Word.A: 1.0}"),
        ("dict[Level, int]", "{Level.LOW: 1}", "list[list[int]]", NO),
        ("dict[str, list[int]]", "{'a': [1]}", "Any", SAME),
        ("dict[float, int]", "{1.5: 1}", "Any", NO),
        ("Any", "{'a': [1]}", "dict[str, tuple[int, ...]]", "{'a': (1,)}"),
        ("Any", "[1]", "Deposit", NO),
        ("Deposit", "Deposit(1)", "Any", NO),
        ("Deposit", "Deposit(1)", "Withdraw", NO),
        ("Plain", "Plain(1)", "Deposit", "Deposit(1)"),
        ("Plain", "Plain(1)", "Deposit | Withdraw", NO),
        ("Deposit", "Deposit(1)", "Withdraw | Deposit", SAME),
        ("Deposit | Withdraw", "Deposit(1)", "Deposit", SAME),
        ("Deposit | Withdraw", "Withdraw(1)", "Deposit", NO),
        ("Deposit | Withdraw", "Withdraw(1)", "Plain", NO),
    ],
)
def test_retyped_field_keeps_its_value_or_is_refused(old, value, new, expected):
    if expected is not NO:
        expected = f"Pay({value if expected is SAME else expected})"
    check(pay(f"x: {old}", TYPES), f"Pay({value})", pay(f"x: {new}", TYPES), expected)


@pytest.mark.parametrize(
    ("old", "member", "new", "expected"),
    [
        ("A = 1; B = 2", "B", "A = 1; NEW = 2; B = 3", "Pay(E.B)"),
        ("A = 1; B = 2", "B", "A = 1; C = 2", Refused(r"Pay\.x: E has no member 'B'")),
        ("A = 1; B = 2", "B", "A = 'a'; B = 'b'", "Pay(E.B)"),
        ("A = (1,); B = (2,)", "B", "B = 1", "Pay(E.B)"),
        ("A = 1; B = 2", "B", "A = 1; C = 2; B = 2", "Pay(E.C)"),
        ("A = 1; C = 2; B = 2", "C", "A = 1; B = 2", "Pay(E.B)"),
    ],
)
def test_enum_members_are_matched_by_name(old, member, new, expected):
    old, new = (pay("x: E", f"class E(enum.Enum): {members}") for members in (old, new))
    check(old, f"Pay(E.{member})", new, expected)


@pytest.mark.parametrize("former", ["{'a': 'nothing'}", "{'cents': None}", "['a']", "{1: None}"])
def test_invalid_former_fields_are_reported(former):
    with pytest.raises(MessageError, match="Pay: invalid __former_fields__"):
        convert(pay(f"{BASE}; __former_fields__ = {former}"), "Pay(1, 2)", pay(BASE))


def test_named_tuple_can_declare_a_rename():
    old = pay("x: P", "class P(NamedTuple): a: int; b: int")
    new = pay("x: P", "class P(NamedTuple): c: int; a: int; __former_fields__ = {'b': 'c'}")
    check(old, "Pay(P(a=1, b=2))", new, "Pay(P(a=1, c=2))")


class Colour(enum.Enum):
    BLUE = 1
    RED = 2


class Point(NamedTuple):
    y: int
    x: int


@dataclass
class Tree:
    children: "list[Tree]"
    label: str


@message("shapes.stored")
class Stored:
    extra: Any
    tree: Tree
    points: dict[Colour, Point]
    price: Decimal | None
    mode: Literal["on", "off"]
    either: list[int] | frozenset[str]
    names: dict[str, tuple[bytes, bool]]
    day: dt.date = dt.date(2020, 1, 1)


FORMAT_1 = [
    1,
    0,
    [
        [
            "class",
            "Stored",
            "shapes.stored",
            [
                ["mode", ["literal", ["on", "str"], ["off", "str"]]],
                ["cost", ["union", "decimal", "none"]],
                ["tree", 1],
                ["points", ["pairs", 2, 3]],
                ["either", ["union", ["tagged", ["[list]", ["list", "int"]]]]],
                ["names", ["map", "str", ["fixed", "bytes", "bool"]]],
                ["extra", "any"],
            ],
            {"price": "cost"},
        ],
        ["class", "Tree", None, [["label", "str"], ["children", ["list", 1]]], {}],
        ["enum", "Colour", [[1, ["RED"]], [2, ["BLUE"]]]],
        ["class", "Point", None, [["x", "int"], ["y", "int"]], {}],
    ],
]
PACKED = [
    "off",
    msgpack.ExtType(20, b"1.5"),
    ["root", [["leaf", []]]],
    [[1, [3, 4]]],
    ["[list]", [5]],
    {"k": [b"v", True]},
    {"a": [None]},
]


def test_shape_of_format_1_stays_readable():
    """Shapes may be stored, so this test must never change."""
    assert Shape(msgpack.packb(FORMAT_1)).read(PACKED, Stored) == Stored(
        extra={"a": [None]},
        tree=Tree([Tree([], "leaf")], "root"),
        points={Colour.RED: Point(x=3, y=4)},
        price=Decimal("1.5"),
        mode="off",
        either=[5],
        names={"k": (b"v", True)},
    )


def test_later_format_is_refused():
    with pytest.raises(MessageError, match="format 2, and this release reads format 1"):
        Shape(msgpack.packb([2, "anything"])).read(PACKED, Stored)


def test_depth_of_a_recursive_class_is_limited():
    tree = ["leaf", []]
    for _ in range(40):
        tree = ["branch", [tree]]
    with pytest.raises(MessageError, match="deeper than 32"):
        Shape(msgpack.packb(FORMAT_1)).read([*PACKED[:2], tree, *PACKED[3:]], Stored)


def variants(value, junk):
    """Copies of a value with one of its nodes replaced."""
    yield junk
    if type(value) is list:
        for index, item in enumerate(value):
            for variant in variants(item, junk):
                yield [*value[:index], variant, *value[index + 1 :]]


@pytest.mark.parametrize(
    "junk", [None, True, -1, 1, 3, 1.5, "any", "ref", b"", [], [[]], {}, ["union"], ["fixed"]]
)
def test_corrupt_shape_or_value_raises_only_message_error(junk):
    pairs = [(shape, PACKED) for shape in variants(FORMAT_1, junk)]
    pairs += [(FORMAT_1, packed) for packed in variants(PACKED, junk)]
    for shape, packed in pairs:
        with contextlib.suppress(MessageError):
            assert type(Shape(msgpack.packb(shape)).read(packed, Stored)) is Stored


@pytest.mark.slow
@given(st.binary(max_size=40))
def test_random_bytes_are_refused_as_a_shape(data):
    with pytest.raises(MessageError):
        Shape(data).read(PACKED, Stored)
