"""The fields of a dataclass, named tuple or pydantic model, and their defaults."""

import builtins
import copy
import dataclasses
import enum
import sys
import types
from collections.abc import Callable, Mapping
from typing import Any

from node.errors import MessageError
from node.serialization.fields import ABSENT, DEPTH_MAX, Field
from node.serialization.models import EXTRA, FIELDS_SET, is_model

_PURE = frozenset(
    {"bool", "int", "float", "str", "bytes", "list", "tuple", "set", "frozenset", "dict"}
    | {"Decimal", "timedelta"}
)


def is_named_tuple(cls: type) -> bool:
    """Return whether `cls` is a named tuple."""
    return issubclass(cls, tuple) and hasattr(cls, "_field_defaults")


def is_record(cls: type) -> bool:
    """Return whether `cls` is a dataclass, a named tuple or a pydantic model."""
    return dataclasses.is_dataclass(cls) or is_named_tuple(cls) or is_model(cls)


def is_pydantic_dataclass(cls: type) -> bool:
    """Return whether pydantic generated the constructor of a dataclass."""
    owner = next(base for base in cls.__mro__ if "__init__" in vars(base))
    return "pydantic.dataclasses" in sys.modules and "__pydantic_fields__" in vars(owner)


def fields_of(cls: type, depth: int = 0) -> list[Field]:
    """Return the fields of a record class, in order. Raises `MessageError`."""
    found = {field.name: field for field in _declared(cls, depth)}
    former = getattr(cls, "__former_defaults__", {})
    if not isinstance(former, Mapping) or not former.keys() <= found.keys():
        raise MessageError(
            f"{cls.__name__}: invalid __former_defaults__ {former!r}: expected a dict that maps "
            f"current fields ({', '.join(found)}) to values"
        )
    for name, value in former.items():
        found[name] = dataclasses.replace(found[name], if_absent=_copies(value), is_constant=True)
    return list(found.values())


def _copies(value: object) -> Callable[[dict[str, Any]], object]:
    return lambda _: copy.deepcopy(value)


def _declared(cls: Any, depth: int) -> list[Field]:
    if is_model(cls):
        found = [_from_info(name, info, True, depth) for name, info in cls.model_fields.items()]
        found.append(_field(FIELDS_SET, None, None, True, depth, f"sorted(o.{FIELDS_SET})"))
        if cls.model_config.get("extra") == "allow":
            found.append(_field(EXTRA, ABSENT, dict, True, depth))
        return found
    if is_named_tuple(cls):
        defaults = cls._field_defaults
        return [
            _field(name, defaults.get(name, ABSENT), None, False, depth) for name in cls._fields
        ]
    if not dataclasses.is_dataclass(cls):
        raise MessageError(f"{cls.__qualname__} is neither a dataclass nor a named tuple")
    return [_from_dataclass(cls, each, depth) for each in dataclasses.fields(cls)]


def _from_dataclass(cls: Any, declared: dataclasses.Field[Any], depth: int) -> Field:
    name = declared.name
    by_keyword = declared.kw_only is True
    default = ABSENT if declared.default is dataclasses.MISSING else declared.default
    factory = None if declared.default_factory is dataclasses.MISSING else declared.default_factory
    if name in getattr(cls, "__pydantic_fields__", ()):  # `default` may be a `pydantic.Field`
        field = _from_info(name, cls.__pydantic_fields__[name], by_keyword, depth)
    else:
        field = _field(name, default, factory, by_keyword, depth)
    if declared.init:
        return field
    return dataclasses.replace(
        field,
        is_argument=False,
        read=f"getattr(o, {name!r}, ABSENT)",
        if_absent=field.if_absent or (lambda _: ABSENT),  # the class's hook may set it
    )


def _from_info(name: str, info: Any, by_keyword: bool, depth: int) -> Field:
    if info.is_required():
        return _field(name, ABSENT, None, by_keyword, depth)
    if info.default_factory is None:  # pydantic copies a mutable default
        field = _field(name, ABSENT, info.get_default, by_keyword, depth)
        return dataclasses.replace(field, is_constant=True, is_default_constant=True)
    field = _field(name, ABSENT, info.default_factory, by_keyword, depth)
    if getattr(info, "default_factory_takes_validated_data", False):
        return Field(name, True, field.default, by_keyword, if_absent=info.default_factory)
    return field


def _field(
    name: str,
    value: object,
    factory: Callable[[], object] | None,
    by_keyword: bool,
    depth: int,
    read: str | None = None,
) -> Field:
    if factory is None and value is ABSENT:
        return Field(name, False, lambda: ABSENT, by_keyword, read)
    default = factory or (lambda: value)
    is_constant = factory is None or _is_pure(factory, depth)
    return Field(
        name, True, default, by_keyword, read, lambda _: default(), is_constant, is_constant
    )


def _is_pure(factory: Any, depth: int) -> bool:
    """Return whether a factory evidently gives equal values every time.

    Calling it to find out could use up a number of a sequence.
    """
    if depth >= DEPTH_MAX:
        return False
    if type(factory) is types.FunctionType:  # such as `lambda: [Decimal(0)]`
        return _is_pure_function(factory, depth)
    if not isinstance(factory, type):
        return False
    if is_record(factory):
        return all(
            each.is_constant or not each.has_default for each in _declared(factory, depth + 1)
        )
    is_standard = factory.__module__ in ("builtins", "decimal", "datetime")
    return issubclass(factory, enum.Enum) or (is_standard and factory.__name__ in _PURE)


def _is_pure_function(function: types.FunctionType, depth: int) -> bool:
    """Return whether a function names nothing but pure classes and the members of enums."""
    code = function.__code__
    scope = vars(builtins) | function.__globals__
    used = [scope[name] for name in code.co_names if name in scope]
    enum_members = {name for each in used for name in getattr(each, "_member_names_", ())}
    if code.co_argcount or code.co_freevars:
        return False
    if any(type(each) is types.CodeType for each in code.co_consts):
        return False  # Nested code has names of its own.
    if not all(name in scope or name in enum_members for name in code.co_names):
        return False
    return all(isinstance(each, type) and _is_pure(each, depth + 1) for each in used)
