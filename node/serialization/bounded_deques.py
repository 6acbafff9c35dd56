"""Refuse a model whose `deque` would arrive without its `maxlen`, which pydantic's JSON lacks.

A hook or a validator may restore it, so only a copy of the whole model can tell.
"""

from collections import Counter, deque
from dataclasses import replace

from node.errors import MessageError
from node.serialization.copies import as_received
from node.serialization.fields import Check, Convert, any_kind
from node.serialization.parts import parts_within


def maxlen_check(cls: type, names: list[str], pack: Convert, unpack: Convert) -> Check:
    """Return the check of a model whose fields are valid. The fields `names` may hold deques."""
    unchecked = replace(any_kind(""), check=lambda *_: None, pack=pack, unpack=unpack)

    def check(model: object, _depth: int) -> None:
        sent = {name: found for name in names if (found := _maxlens(getattr(model, name)))}
        copy = as_received(model, unchecked) if sent else model
        for name, maxlens in sent.items():
            if maxlens != _maxlens(getattr(copy, name)):
                raise MessageError(
                    f"{cls.__name__}.{name}: a deque would lose its maxlen; use one without a "
                    f"limit, or set it in model_post_init"
                )

    return check


def _maxlens(value: object) -> Counter[int]:
    deques = (each for each in parts_within(value) if isinstance(each, deque))
    return Counter(each.maxlen for each in deques if each.maxlen is not None)
