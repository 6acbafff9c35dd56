"""A step's result of an earlier Python is read as it was, although `repr` has changed."""

import zlib
from collections.abc import Callable
from typing import Annotated, Literal

import pytest
from pydantic import create_model

from node.errors import MessageError
from node.jobs.forms import result_trees, results
from node.jobs.forms.union_spellings import SPELLINGS_MAX, spellings_of

Reason = Literal["stop"]
type Tier = Literal["free"]
type Page[T] = list[T]
# Each text is the `repr` that an earlier Python gives for one way to write that annotation.
TEXTS = [
    (Reason | None, "typing.Optional[typing.Literal['stop']]"),
    (Reason | int, "typing.Union[typing.Literal['stop'], int]"),
    (Reason | int | None, "typing.Union[typing.Literal['stop'], int, NoneType]"),
    (int | None, "typing.Optional[int]"),
    (int | None, "int | None"),
    (list[int | bytes] | None, "typing.Optional[list[int | bytes]]"),
    (list[int | None] | None, "list[typing.Optional[int]] | None"),
    (tuple[int | None, int | None], "tuple[typing.Optional[int], int | None]"),
    (dict[int | str, int | str | None], "dict[typing.Union[int, str], int | str | None]"),
    (list[Tier], "list[Tier]"),
    (Page[Tier | None], "Page[typing.Optional[Tier]]"),
    (
        dict[str, Annotated[int | None, "note"]],
        "dict[str, typing.Annotated[typing.Optional[int], 'note']]",
    ),
]


def stored_under(text, annotation, monkeypatch):
    """Store an SDK's reply, whose value is outside its annotation, with the checksum of `text`.

    Like the releases up to 0.14, this does not store which fields have fitted.
    """
    reply = create_model("Reply", id=(int, ...), reason=(annotation, ...), __module__=__name__)
    monkeypatch.setitem(globals(), "Reply", reply)
    checksums = [*result_trees._checksums(reply)]
    checksums[1] = zlib.crc32(text.encode())
    with monkeypatch.context() as patch:
        patch.setattr(result_trees, "_checksums", lambda _: checksums)
        patch.setattr(result_trees, "unfit_positions", lambda *_: None)
        return results.encode_step(reply.model_construct(id=1, reason="refusal"), None)


@pytest.mark.parametrize(("annotation", "text"), TEXTS)
def test_an_unchanged_annotation_keeps_a_value_outside_it(annotation, text, monkeypatch):
    stored = stored_under(text, annotation, monkeypatch)
    assert results.decode(stored, None)[0].reason == "refusal"


def test_its_field_may_have_moved(monkeypatch):
    stored = stored_under("typing.Optional[int]", int | None, monkeypatch)
    moved = create_model("Reply", reason=(int | None, ...), id=(int, ...), __module__=__name__)
    monkeypatch.setitem(globals(), "Reply", moved)
    assert results.decode(stored, None)[0].reason == "refusal"


@pytest.mark.parametrize("annotation", [Reason | None, int | bytes | None, int | bytes])
def test_a_changed_annotation_still_refuses_it(annotation, monkeypatch):
    stored = stored_under("typing.Optional[int]", annotation, monkeypatch)
    with pytest.raises(MessageError, match=r"Reply\.reason"):
        results.decode(stored, None)


def test_the_parameters_of_a_callable_have_earlier_spellings():
    text = "collections.abc.Callable[[typing.Optional[int]], str]"
    assert text in spellings_of(Callable[[int | None], str])


def test_the_spellings_of_nested_unions_are_bounded():
    nested = int
    for _ in range(4):
        nested = int | str | list[nested] | dict[str, nested] | None
    assert len(spellings_of(nested)) == SPELLINGS_MAX
