"""A field of a result that fitted its annotation must fit later ones. Any other stays as it was."""

import dataclasses
import sys
from collections import defaultdict
from collections.abc import Sequence
from decimal import Decimal
from typing import Annotated, Literal

import pytest
from pydantic import BaseModel, create_model

from node import Entity, Run, command, job
from node.errors import MessageError
from node.jobs.forms import results
from node.testkit import World

type OldPrice = str
RETYPED_ALIAS = type(OldPrice)("OldPrice", int)


class Word(str):
    __slots__ = ()


class Page[T](BaseModel):
    items: list[T]


@pytest.fixture
def define(monkeypatch):
    """Return a function that defines a class of this module, or replaces it like a deploy."""

    def define(name, base=BaseModel, **fields):
        if base is BaseModel:
            declared = {field: (kind, ...) for field, kind in fields.items()}
            cls = create_model(name, __module__=__name__, **declared)
        else:
            cls = dataclasses.make_dataclass(name, fields.items(), module=__name__)
        monkeypatch.setattr(sys.modules[__name__], name, cls, raising=False)
        return getattr(cls, "model_construct", cls)

    return define


def stored(value):
    return results.encode_step(value, None)


def replayed(data):
    return results.replay(data, None)


both_kinds = pytest.mark.parametrize("base", [BaseModel, dataclasses.dataclass])


@both_kinds
@pytest.mark.parametrize(
    "later", [Literal["stop", "length"] | None, Literal["stop", "refusal"], int]
)
def test_a_value_that_did_not_fit_stays_under_any_annotation(define, base, later):
    data = stored(
        define("Reply", base, id=int, reason=Literal["stop"] | None)(id=1, reason="refusal")
    )
    define("Reply", base, reason=later, id=int | None)
    assert (replayed(data).id, replayed(data).reason) == (1, "refusal")


@both_kinds
@pytest.mark.parametrize(
    ("old", "value", "new"),
    [
        (str, "5", int),
        (OldPrice, "5", RETYPED_ALIAS),
        (Literal["a", "b"], "b", Literal["a"]),
        (int | None, None, int),
        (float, 5.0, Decimal),
        (list[str], ["5"], list[int]),
        (Sequence[str], ("5",), list[str]),
        (dict[str, str], {"a": "5"}, dict[str, int]),
        (tuple[str, int], ("a", 5), tuple[str, int, int]),
        (Annotated[str, ["unhashable"]], "5", Annotated[int, ["unhashable"]]),
    ],
)
def test_a_retyped_field_beside_an_unfit_one_is_refused(define, base, old, value, new):
    data = stored(define("Quote", base, price=old, note=str)(price=value, note=None))
    assert (replayed(data).price, replayed(data).note) == (value, None)
    define("Quote", base, note=str, price=new)
    with pytest.raises(MessageError, match=r"Quote\.price"):
        replayed(data)


def test_each_record_has_its_own_verdicts(define):
    choice, module = define("Choice", reason=Literal["stop"]), sys.modules[__name__]
    reply = define("Reply", choices=list[module.Choice])
    data = stored(reply(choices=[choice(reason="refusal"), choice(reason="stop")]))

    define("Choice", reason=Literal["stop", "length"])
    define("Reply", choices=list[module.Choice | str])
    assert [each.reason for each in replayed(data).choices] == ["refusal", "stop"]

    define("Reply", choices=list[str])
    with pytest.raises(MessageError, match=r"Reply\.choices"):
        replayed(data)

    define("Choice", reason=Literal["length"])
    define("Reply", choices=list[module.Choice])
    with pytest.raises(MessageError, match=r"Choice\.reason"):
        replayed(data)


@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (Word, Word("a")),
        (defaultdict[str, int], defaultdict(int, a=1)),
        (Page[int], Page[int].model_construct(items=["a"])),
        (int, True),
        ("Undefined", 5),
    ],
)
def test_an_unchanged_class_reads_whatever_it_has_stored(define, kind, value):
    odd = define("Odd", dataclasses.dataclass, value=kind, note=str)
    assert replayed(stored(odd(value, None))) == odd(value, None)


class Chat(Entity[None], name="field-fit.chat"):
    @command
    def begin(self) -> None:
        self.answer.start("answer")

    @job
    async def answer(self, run: Run) -> str:
        reply = await run.step("ask", lambda: globals()["Reply"].model_construct(reason="refusal"))
        await run.sleep("review", 3600)
        return reply.reason


def test_a_job_goes_on_after_its_sdk_has_widened_a_literal(define):
    define("Reply", reason=Literal["stop"] | None)
    with World(1, "a", setup=[Chat]) as world:
        world.run(world.until_all_up().system().entities(Chat)["a"].begin())
        world.run_for(s=1)
        define("Reply", reason=Literal["stop", "length"] | None)
        world.deploy([Chat])
        world.skip(s=3601)
        assert world.run(world.system().entities(Chat)["a"].answer.result("answer")) == "refusal"
