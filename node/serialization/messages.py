"""The `@message` decorator, and the class of each wire name."""

import dataclasses
import functools
import inspect
import logging
import re
import types
from collections.abc import Callable, Collection
from typing import (
    Any,
    Protocol,
    cast,
    dataclass_transform,
)

from node.base import interpreter
from node.errors import MessageError, TenureError
from node.serialization import definitions
from node.serialization.definitions import qualified
from node.serialization.models import is_model
from node.serialization.registry import (
    REGISTRATIONS,
    Registration,
    wire_name,
)
from node.serialization.schema import check_types
from node.serialization.typed_dicts import is_typed_dict

logger = logging.getLogger(__name__)

WIRE_NAME_MAX = 128
_NAME = re.compile(rf"[A-Za-z0-9_][A-Za-z0-9_.:/-]{{0,{WIRE_NAME_MAX - 1}}}")


class AskOf[M, T](Protocol):
    """For type checkers: a message that is both an `M` and an `Ask[T]`."""

    def _tenure_ask(self) -> tuple[M, T]: ...


_by_name: dict[str, type] = {}
_unchecked: list[type] = []
KEYED: dict[type, str] = {}
"""The message classes that have an idempotency key, and the name of that field."""
READ_ONLY: set[type] = set()
"""The classes of queries."""
FROM_MEMORY: set[type] = set()
"""The queries that a persistent actor answers without its journal."""
REPEATED: dict[type, str | None] = {}
"""The keyed classes and queries. `ask` repeats a query, and a message whose key is not None."""


@dataclass_transform(frozen_default=True, field_specifiers=(dataclasses.field,))
def message[T](
    name: str,
    *,
    entity_id: str | None = None,
    idempotency_key: str | None = None,
    read_only: bool = False,
    from_memory: bool = False,
) -> Callable[[type[T]], type[T]]:
    """Register a class under a wire name, and make it a frozen dataclass with slots.

    A dataclass, named tuple or pydantic model stays as it is. A field whose type cannot be
    serialized is logged as an error now, and raises `MessageError` when the message is sent.

    Other members identify the class by `name`, so keep it stable. `entity_id` names the field that
    holds the id of the target entity, for `Entities.tell`.

    `idempotency_key` names the field that identifies one request. A `PersistentActor` handles each
    key once and repeats its reply. `ask` resends such a message after a failover, so any other
    recipient must tolerate duplicates.

    `read_only` makes it a query, whose handler changes nothing. `ask` resends it after a failover,
    and withdraws it if the caller is cancelled. A persistent actor answers it even while an async
    handler is suspended. With `from_memory` too, it answers from its last confirmed commit without
    waiting for the journal. docs/state.md says when that can be stale.

    Raises `MessageError` if the name is invalid or belongs to another class. If the same class
    is defined again, received messages have the new one.
    """
    if not isinstance(name, str):
        raise MessageError(f"@message needs a wire name, got {name!r}: write @message('some.name')")
    check_wire_name(name)
    if type(read_only) is not bool or (read_only and idempotency_key is not None):
        raise MessageError(
            f"{name}: invalid read_only={read_only!r}: expected False, or True without an "
            f"idempotency_key, because a query stores no receipt"
        )
    if type(from_memory) is not bool or (from_memory and not read_only):
        raise MessageError(
            f"{name}: invalid from_memory={from_memory!r}: expected False, or True together with "
            f"read_only=True, because only a query can do without the journal"
        )
    scope = interpreter.variables_of_caller()

    def register(cls: type[T]) -> type[T]:
        result, field_names = _as_record(cls)
        for option, field in (("entity_id", entity_id), ("idempotency_key", idempotency_key)):
            if field is not None and field not in field_names:
                raise MessageError(
                    f"{qualified(result)} has no field {field!r}: {option} must name the "
                    f"field that holds the {option.replace('_', ' ')}"
                )
        if (known := wire_name(result)) not in (None, name):
            raise MessageError(
                f"{qualified(result)} already has the wire name {known!r}: register it once"
            )
        definitions.register(_by_name, name, result)
        local = "<locals>" in result.__qualname__
        entry = Registration(name, {**scope, result.__name__: result} if local else None, entity_id)
        REGISTRATIONS[result] = entry
        if idempotency_key is not None:
            KEYED[result] = idempotency_key
            REPEATED[result] = idempotency_key
        elif read_only:
            READ_ONLY.add(result)
            REPEATED[result] = None
        if from_memory:
            FROM_MEMORY.add(result)
        _unchecked.append(result)
        report_unsupported(result)
        return cast(type[T], result)

    return register


def check_wire_name(name: str) -> None:
    """Raise `MessageError` if `name` is not a valid wire name."""
    if not isinstance(name, str) or not _NAME.fullmatch(name):
        raise MessageError(
            f"invalid wire name {name!r}: expected 1 to 128 letters, digits and _ . : / -, "
            f"such as 'jobs.schedule'"
        )


def _as_record(cls: Any) -> tuple[Any, Collection[str]]:
    """Return the class to register, and the names of its fields."""
    if is_typed_dict(cls):
        raise MessageError(
            f"{qualified(cls)} is a TypedDict, whose values are plain dicts that no handler can "
            f"be selected for: use it as a field or a reply of a @message class"
        )
    if issubclass(cls, TenureError):
        raise MessageError(
            f"{qualified(cls)} is an error, not a message: write "
            f"class {cls.__name__}(DomainError, name=…) without @message"
        )
    if is_model(cls):
        return cls, cls.model_fields
    if issubclass(cls, tuple) and hasattr(cls, "_fields"):
        return cls, cls._fields
    if "__dataclass_fields__" not in vars(cls):
        inherited = getattr(cls, "__dataclass_params__", None)  # a subclass cannot differ
        members = [each for base in cls.__mro__ for each in vars(base).values()]
        caches = any(isinstance(each, functools.cached_property) for each in members)  # in __dict__
        written = cls
        is_frozen = inherited is None or inherited.frozen
        cls = dataclasses.dataclass(frozen=is_frozen, slots=not caches)(cls)
        _repair_super(written, cls)
    return cls, cls.__dataclass_fields__


def _repair_super(written: type, cls: type) -> None:
    """Point `super()` at the class with slots, which replaces the one that was written."""
    for member in vars(written).values():
        parts = (member.fget, member.fset, member.fdel) if isinstance(member, property) else ()
        for function in parts or (member,):
            if isinstance(function, types.FunctionType | classmethod | staticmethod):
                function = inspect.unwrap(cast(Any, function))
            if isinstance(function, types.FunctionType):
                cells = zip(function.__code__.co_freevars, function.__closure__ or (), strict=True)
                for name, cell in cells:
                    if name == "__class__" and cell.cell_contents is written:
                        cell.cell_contents = cls


def report_unsupported(only: type | None = None) -> None:
    """Log an error for each new message class that cannot be serialized.

    With `only`, check that class, and leave it for later if it names a type that is not defined
    yet. This does not raise, because a program may define a class that it never sends.
    """
    for cls in list(_unchecked) if only is None else [only]:
        try:
            check_types(cls)
        except MessageError as error:
            if only is not None and isinstance(error.__cause__, NameError):
                continue
            from node.logs import show_fields  # no system may exist yet

            show_fields()
            logger.error("a message class cannot be serialized", extra={"error": str(error)})
        _unchecked.remove(cls)


def unsupported_messages() -> list[str]:
    """Return the flaw of each registered class that cannot be serialized."""
    flaws = []
    for cls in list(_by_name.values()):
        try:
            check_types(cls)
        except MessageError as error:
            flaws.append(str(error))
    return flaws


def message_class(name: str) -> type | None:
    """Return the class registered under a wire name, or None."""
    return _by_name.get(name)
