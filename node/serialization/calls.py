"""Find the argument of a call that this process's version of the method would lose.

Any member reads a call leniently, so that it can forward it. Its host applies the rule of stored
data, for which the caller sends its defaults along with the shape.
"""

from __future__ import annotations

import functools
from typing import Any, NamedTuple

from node.errors import MessageError
from node.serialization.shape_format import parse_shape
from node.serialization.shape_notes import split_note
from node.serialization.shape_reader import UnknownFieldError
from node.serialization.shapes import READER

# This field holds the key of a command without `key=`. It is not an argument of the method.
KEY_FIELD = "idempotency_key"


class UnknownArgument(NamedTuple):
    """A parameter, or a field in one. Release 0.4 does not say whether it has its default."""

    name: str
    may_be_default: bool


def unknown_argument(cls: type, shape: bytes, fields: list[Any]) -> UnknownArgument | None:
    """Search the packed fields of a call that was read as `cls`. Raises nothing."""
    try:
        root, has_defaults = _parsed(shape)
        READER.read_class(fields, root, cls, 0)
    except UnknownFieldError as error:
        return UnknownArgument(error.field.removeprefix(f"{cls.__name__}."), not has_defaults)
    except MessageError as error:  # its defaults are malformed
        return UnknownArgument(f"({error})", False)
    return None


@functools.lru_cache(maxsize=256)
def _parsed(shape: bytes) -> tuple[Any, bool]:
    root: Any = parse_shape(shape, is_strict=True)
    root.optional = (KEY_FIELD,)
    return root, split_note(shape)[1] is not None
