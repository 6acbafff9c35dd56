"""The compiled functions of a single value, such as a reply. `schema` builds them."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from node.serialization.fields import FieldKind, any_kind

_ANY_KIND = any_kind("value")


@dataclass(frozen=True, slots=True, eq=False)
class ValueSchema:
    """The equivalent of `Schema` for a single value of an annotated type.

    `is_flat` means that the check is trivial, and `takes_any` that the type is `Any`. A direct
    instance of `as_is` that msgpack accepts needs none of the functions.

    `accept` checks a reply and returns it with numpy scalars converted; an untyped reply may also
    be a message. `accept_locally` does that for an asker in this process, or is None if such a
    reply needs no check. Neither is needed for the types in `always_valid`, of which an
    int must also fit 63 bits.
    """

    name: str
    check: Callable[[Any], None]
    pack: Callable[[Any], Any]
    pack_with_large: Callable[[Any], Any]
    unpack: Callable[[Any], Any]
    is_flat: bool
    takes_any: bool
    as_is: type | None = None
    kind: FieldKind = _ANY_KIND
    where: str = "value"
    accept: Callable[[Any], Any] = lambda value: value
    always_valid: frozenset[type] = frozenset()
    accept_locally: Callable[[Any], Any] | None = None
