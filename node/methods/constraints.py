"""Check the constraints in an annotation, such as that of pydantic's `PositiveInt`."""

from __future__ import annotations

import contextlib
import typing
from collections.abc import Callable, Iterator
from typing import Annotated, Any

from node.serialization.class_fields import is_pydantic_dataclass, is_record
from node.serialization.domain_errors import DomainError
from node.serialization.models import is_model
from node.serialization.typed_dicts import is_typed_dict

_LIBRARIES = ("annotated_types", "pydantic", "msgspec")
_CONVERSIONS = ("strip_whitespace", "to_lower", "to_upper")
_DESCRIPTIONS = frozenset(
    {"Doc", "DocInfo", "Examples", "PlainSerializer", "Unit", "WithJsonSchema", "WrapSerializer"}
)


def rules_in(annotation: Any, *, in_records: bool, seen: tuple[Any, ...] = ()) -> Iterator[Any]:
    """Yield the metadata that restricts or converts a value. A model enforces its own."""
    origin, parts = typing.get_origin(annotation) or annotation, typing.get_args(annotation)
    if origin is Annotated:
        for each in parts[1:]:
            if library_of(each) is not None and type(each).__name__ not in _DESCRIPTIONS:
                yield from getattr(each, "metadata", [each])  # that of a `pydantic.Field`
        parts = parts[:1]
    elif origin in seen:
        pass
    elif isinstance(origin, typing.NewType):
        parts = (origin.__supertype__,)
    elif type(origin).__name__ == "TypeAliasType":
        parts += (origin.__value__,)
    elif in_records and isinstance(origin, type) and _is_plain_record(origin):
        with contextlib.suppress(NameError):
            parts += tuple(typing.get_type_hints(origin, include_extras=True).values())
    for part in parts:
        yield from rules_in(part, in_records=in_records, seen=(*seen, origin))


def library_of(value: object) -> str | None:
    """Return the validation library that a value comes from, if any."""
    library = type(value).__module__.partition(".")[0]
    return library if library in _LIBRARIES else None


def _is_plain_record(cls: type) -> bool:
    is_pydantic = is_model(cls) or is_pydantic_dataclass(cls)
    return (is_record(cls) or is_typed_dict(cls)) and not is_pydantic


def _only_checks(rule: object) -> bool:
    """A validator expects raw input, and a second run on a valid value may change or refuse it."""
    converts = any(getattr(rule, name, None) for name in _CONVERSIONS)
    name = type(rule).__name__
    return library_of(rule) != "msgspec" and not (converts or name.endswith(("Validator", "Json")))


def check_of(annotation: Any, where: str) -> Callable[[object], None] | None:
    """Return a function that raises `DomainError`, or None if there is nothing it can enforce."""
    rules = list(rules_in(annotation, in_records=False))
    if not rules or not all(map(_only_checks, rules)):
        return None
    try:
        import pydantic

        config = pydantic.ConfigDict(arbitrary_types_allowed=True)
        adapter = pydantic.TypeAdapter(list[annotation], config=config)
    except Exception:  # noqa: BLE001 - pydantic is missing or rejects the type, which is warned of
        return None

    def check(value: object) -> None:
        try:
            adapter.validate_python([value])
        except pydantic.ValidationError as error:
            raise DomainError(f"{where}: {error.errors()[0]['msg']}") from None

    return check


def is_enforced(annotation: Any) -> bool:
    """Return whether `check_of` covers all rules in a parameter's annotation."""
    own, every = (len([*rules_in(annotation, in_records=deep)]) for deep in (False, True))
    return not every or (own == every and check_of(annotation, "") is not None)
