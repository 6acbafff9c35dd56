"""Convert a message to its wire name and packed fields and back, and validate actor paths."""

from typing import Any

from node.errors import MessageError
from node.serialization.messages import message_class
from node.serialization.registry import wire_name
from node.serialization.schema import schema_of
from node.serialization.shapes import Shape

PATH_MAX = 1_024


def class_for_message(name: str) -> str:
    """Describe the mistake of sending the class `name` itself."""
    return f"expected a message, got a class: create an instance, as in {name}(…) instead of {name}"


def require_wire_name(cls: type) -> str:
    """Return the wire name of a class. Raises `MessageError` if it is not registered."""
    name = wire_name(cls)
    if name is None:
        if issubclass(cls, type):
            raise MessageError(class_for_message("Name"))
        raise MessageError(
            f"{cls.__qualname__} is not a registered message and cannot leave the process; "
            f'decorate the class with @message("some.name")'
        )
    return name


def message_parts(message: object, *, large: bool = False) -> tuple[str, list[Any]]:
    """Return the wire name and packed fields. `large` marks large bytes for separate transfer."""
    name = require_wire_name(type(message))
    schema = schema_of(type(message))
    return name, schema.pack_with_large(message) if large else schema.pack(message)


def message_from(tag: str, body: object, shape: Shape | None = None) -> object:
    """Build the message with this wire name: by field name if the sender's `shape` is known,
    otherwise by position. Raises `MessageError` for an unknown name or incompatible fields."""
    cls = message_class(tag)
    if cls is None:
        raise MessageError(f"unknown message type {tag!r}; import its module on the receiver")
    if shape is None or shape.is_that_of(cls):
        return schema_of(cls).unpack(body)
    return shape.read(body, cls)


def is_path(path: str) -> bool:
    """Return whether `path` is a well-formed actor path."""
    return path.startswith("/") and len(path) <= PATH_MAX


def check_path(path: str) -> None:
    """Raise `MessageError` for a path that a receiver would reject."""
    if not is_path(path) or not (path.isascii() or path == path.encode(errors="replace").decode()):
        raise MessageError(
            f"invalid actor path {path[:80]!r} ({len(path)} characters): expected valid Unicode "
            f"that starts with / and has at most {PATH_MAX} characters"
        )
