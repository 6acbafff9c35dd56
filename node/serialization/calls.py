"""Find the argument of a call that this process's version of the method would lose.

Any member reads a call leniently, so that it can forward it. Its host applies the rule of stored
data, for which the caller sends its defaults along with the shape.
"""

import functools
from typing import Any

from node.errors import MessageError
from node.serialization.shape_format import parse_shape
from node.serialization.shape_reader import UnknownFieldError
from node.serialization.shapes import READER

# This field holds the key of a command without `key=`. It is not an argument of the method.
KEY_FIELD = "idempotency_key"


def unknown_argument(cls: type, shape: bytes, fields: list[Any]) -> str | None:
    """Name a parameter, or a field in one, that reading a call as `cls` loses. Raises nothing."""
    try:
        READER.read_class(fields, _parsed(shape), cls, 0)
    except UnknownFieldError as error:
        return error.field.removeprefix(f"{cls.__name__}.")
    except MessageError as error:  # its defaults are malformed
        return f"({error})"
    return None


@functools.lru_cache(maxsize=256)
def _parsed(shape: bytes) -> Any:
    root: Any = parse_shape(shape, is_strict=True)
    root.optional = (KEY_FIELD,)
    return root
