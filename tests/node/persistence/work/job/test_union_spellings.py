"""A step's result that Python 3.11 has stored is read as it was, although `repr` has changed."""

import zlib
from typing import Annotated, Literal

import pytest
from pydantic import create_model

from node.errors import MessageError
from node.persistence.work.job import result_trees, results

Reason = Literal["stop"]
# Each text is the `repr` that Python 3.11 gives for one way to write that annotation.
TEXTS = [
    (Reason | None, "typing.Optional[typing.Literal['stop']]"),
    (Reason | int, "typing.Union[typing.Literal['stop'], int]"),
    (Reason | int | None, "typing.Union[typing.Literal['stop'], int, NoneType]"),
    (int | None, "typing.Optional[int]"),
    (int | None, "int | None"),
    (list[int | bytes] | None, "typing.Optional[list[int | bytes]]"),
    (list[int | None] | None, "list[typing.Optional[int]] | None"),
    (
        dict[str, Annotated[int | None, "note"]],
        "dict[str, typing.Annotated[typing.Optional[int], 'note']]",
    ),
]


def stored_under(text, annotation, monkeypatch):
    """Store an SDK's reply, whose value is outside its annotation, with the checksum of `text`."""
    reply = create_model("Reply", reason=(annotation, ...), __module__=__name__)
    monkeypatch.setitem(globals(), "Reply", reply)
    checksums = [zlib.crc32(text.encode()), *result_trees._checksums(reply)[1:]]
    with monkeypatch.context() as patch:
        patch.setattr(result_trees, "_checksums", lambda _: checksums)
        return results.encode_step(reply.model_construct(reason="refusal"), None)


@pytest.mark.parametrize(("annotation", "text"), TEXTS)
def test_an_unchanged_annotation_keeps_a_value_outside_it(annotation, text, monkeypatch):
    stored = stored_under(text, annotation, monkeypatch)
    assert results.decode(stored, None)[0].reason == "refusal"


def test_a_changed_annotation_still_refuses_it(monkeypatch):
    stored = stored_under("typing.Optional[str]", Reason | None, monkeypatch)
    with pytest.raises(MessageError, match="refusal"):
        results.decode(stored, None)
