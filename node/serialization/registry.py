"""What a message class declares: its wire name and its reply. Schemas are compiled from this."""

import dataclasses
from collections.abc import Mapping
from typing import (
    TYPE_CHECKING,
    Any,
    Self,
    get_args,
    get_origin,
)


class Ask[T]:
    """Base class of a message that expects a reply of type `T`: `class Add(Ask[int])`."""

    __slots__ = ()

    if TYPE_CHECKING:

        def _tenure_ask(self) -> tuple[Self, T]: ...


@dataclasses.dataclass(frozen=True, slots=True)
class Registration:
    """The wire name and options of a message class."""

    name: str
    # The locals of the function that defined the class, which its annotations may name.
    scope: Mapping[str, object] | None
    entity_id: str | None = None


# Only `@message` writes to this table.
REGISTRATIONS: dict[type, Registration] = {}
CALLS: set[type] = set()
"""The message classes that were generated for methods."""


def wire_name(cls: type) -> str | None:
    """Return the wire name of a class, or None if it is not registered."""
    entry = REGISTRATIONS.get(cls)
    return None if entry is None else entry.name


def entity_field(cls: type) -> str | None:
    """Return the `entity_id` that was passed to `@message`, if any."""
    entry = REGISTRATIONS.get(cls)
    return None if entry is None else entry.entity_id


def defining_scope(cls: type) -> Mapping[str, object] | None:
    """Return the names visible to a message class defined in a function, otherwise None."""
    entry = REGISTRATIONS.get(cls)
    return None if entry is None else entry.scope


def answer_annotation(cls: type) -> Any:
    """Return the unresolved `T` of the class's `Ask[T]` base, or None if it has none."""
    for base in cls.__mro__:
        for generic in base.__dict__.get("__orig_bases__", ()):
            if get_origin(generic) is Ask:
                return get_args(generic)[0]
    return None
