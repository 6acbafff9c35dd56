"""An addition is named exactly if the earlier class really cannot read a value that uses it."""

import re
import sys
import types

import pytest

from node.errors import MessageError
from node.serialization.shape_additions import additions
from node.serialization.shapes import strict_shape
from node.storage.formats.state_forms import StateForm

HEAD = """
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import Enum
from typing import *
from pydantic import AfterValidator, AnyUrl, BaseModel, Field
from typing_extensions import TypedDict
"""
LINE = "record L: a: int = 0<~; b: int = 0>\n"
PAYMENTS = "".join(f"class {c}(BaseModel): {f}: int = 0\n" for c, f in ("Aa", "Bb", "Ca"))

# `<old~new>` is what differs between the two releases.
CASES = [
    ("record S: a: int = 0<~; x: int = 0>", "1", ".x"),
    (LINE + "record S: x: dict[str, list[L | None]]", "{'k': [L(b=1)]}", ".x[*][*].b"),
    (LINE + "record S: x: tuple[int, L]", "(1, L(b=1))", ".x[1].b"),
    (LINE + "class S(BaseModel): x: Sequence[L]", "[L(b=1)]", ".x[*].b"),
    (LINE + "class S(BaseModel): x: tuple[AnyUrl, L]", "('a://b', L(b=1))", ".x[1].b"),
    ("class S(BaseModel): x: Annotated[Literal[1<~, 2>], AfterValidator(abs)]", "2", ".x = 2"),
    ("class S(BaseModel): x: Sequence[Literal[1<~, 2>]] = Field(max_length=3)", "[2]", ".x[*] = 2"),
    ("record S: next: 'S | None' = None<~; x: int = 0>", "1", ".x"),
    ("class K(TypedDict): a: int<~; b: int>\nrecord S: x: K", "K(a=1, b=1)", ".x.b"),
    ("class E(Enum): A = 1<~; B = 2>\nrecord S: x: E", "E.B", ".x = B"),
    ("class E(Enum): A = 1<~; B = 2>\nrecord S: x: dict[E, int]", "{E.B: 1}", ".x key = B"),
    ("class E(Enum): <A~B> = 1\nrecord S: x: E", "E.B", ".x = B"),
    ("class E(Enum): <~B = 1; >A = 1\nrecord S: x: E", "E.B", ""),
    ("class E(Enum): A = 1; B = 2\nrecord S: x: Literal[E.A<~, E.B>]", "E.B", ".x = B"),
    ("class E(Enum): A = 'a'\nrecord S: x: <str~E>", "E.A", ""),
    ("record S: x: Literal['a'<~, 'b'>] | None", "'b'", ".x = 'b'"),
    ("record S: x: <Literal['a']~str>", "'b'", ".x as str"),
    ("record S: x: <str~Literal['a']>", "'a'", ""),
    ("record S: x: int<~ | None>", "None", ".x as None"),
    ("record S: x: int<~ | date>", "date.min", ".x as date"),
    ("record S: x: int< | None~>", "1", ""),
    ("record S: x: <int~float>", "1.5", ".x as float"),
    ("record S: x: <float~int>", "1", ""),
    ("record S: x: <list~set>[int]", "{1}", ""),
    ("record S: x: tuple[int, str<~ | int>]", "(1, 1)", ".x[1] as int"),
    ("record S: x: <Any~dict[str, list[int]]>", "{'k': [1]}", ""),
    ("record S: x: dict[str, Any]", "{'k': [1]}", ""),
    (PAYMENTS + "class S(BaseModel): x: A | B<~ | C>", "C()", ".x as C"),
    (PAYMENTS + "class S(BaseModel): x: A<~ | B>", "B()", ".x as B"),
    (PAYMENTS + "class S(BaseModel): x: <A~C> | B", "C()", ""),
    (PAYMENTS + "class S(BaseModel): x: <A~C>", "C()", ""),
    ("record S: <w: int~x: int; __former_fields__ = {'w': 'x'}>", "1", ""),
    ("record S: x: int; <w: int = 0~__former_fields__ = {'w': None}>", "1", ""),
    (
        "record S: x: int; <w: int~__former_fields__ = {'w': None}>",
        "1",
        " without w (which had no constant default)",
    ),
]
DATACLASS = r"@dataclass\nclass \1:"


@pytest.fixture
def release(monkeypatch):
    def define(source, number, record=DATACLASS):
        module = types.ModuleType(f"additions_{number}")
        monkeypatch.setitem(sys.modules, module.__name__, module)
        source = re.sub("<(.*?)~(.*?)>", lambda found: found[number], source)
        exec(HEAD + re.sub(r"record (\w):", record, source), vars(module))
        return vars(module), StateForm(module.S, module.__name__)

    return define


def added(new, *olds):
    first, *rest = (strict_shape(each.kind.shape).root().parts[0] for each in (new, *olds))
    return additions(first, rest, "")


@pytest.mark.parametrize("record", [DATACLASS, r"class \1(BaseModel):"], ids=["dataclass", "model"])
@pytest.mark.parametrize(("source", "value", "named"), CASES)
def test_it_agrees_with_the_reader(source, value, named, record, release):
    _, old = release(source, 1, record)
    names, new = release(source, 2, record)
    event = new.kind, new.dump(eval(f"S(x={value})", names))
    new.load(event)
    if named:
        with pytest.raises(MessageError):
            old.load(event)
    else:
        old.load(event)
    assert added(new, old) == ([named] if named else [])
    assert added(new, old, new) == []


@pytest.mark.parametrize("fields", ["a: int = 0<~; x: int = 0>", "<w~x>: int = 0"])
def test_a_refusal_advises_restoring_the_field_before_what_deletes_it(fields, release):
    _, old = release(f"record S: {fields}", 1)
    names, new = release(f"record S: {fields}", 2)
    with pytest.raises(MessageError, match=r"restore .*declaration.*__former_fields__") as raised:
        old.load((new.kind, new.dump(names["S"](x=1))))
    assert "delete" in str(raised.value)
