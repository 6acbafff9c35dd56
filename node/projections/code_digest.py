"""Notice a corrected migration, which the shapes of the classes do not show.

The digest covers the code of some functions, and the functions, classes and plain values that they
reach by name. It omits file names and line numbers, and what a function reads from elsewhere.
"""

from __future__ import annotations

import dataclasses
import datetime
import enum
import functools
import hashlib
import numbers
import re
import sys
import uuid
from collections import deque
from collections.abc import Iterable, Iterator
from types import CodeType, FunctionType, MappingProxyType, MethodType, ModuleType
from typing import Any

VALUES_MAX = 100_000  # the nearest ones count
_PLAIN = (
    str, bytes, numbers.Number, enum.Enum, re.Pattern, uuid.UUID, range,
    datetime.date, datetime.time, datetime.timedelta,
)  # fmt: skip
_LIBRARIES = {*sys.stdlib_module_names, "node", "pydantic", "pydantic_core"}
_METHODS = FunctionType, staticmethod, classmethod, property


def code_digest(functions: Iterable[object]) -> str:
    """Return a text that is equal in all processes with the same code and version of Python."""
    digest = hashlib.sha256()
    pending = deque(functions)
    # This keeps each value alive, so that no other gets its id.
    seen: dict[int, object] = {}
    for _ in range(VALUES_MAX):
        if not pending:
            break
        value = pending.popleft()
        digest.update(_text(value).encode(errors="replace") + b"\0")
        # Whether equal constants are one object depends on how their module was loaded.
        if id(value) not in seen or isinstance(value, tuple | frozenset | CodeType):
            seen[id(value)] = value
            pending.extend(_parts(value))
    return digest.hexdigest()[:16]


def _text(value: object) -> str:
    if isinstance(value, _PLAIN):
        return repr(value)
    return (value if isinstance(value, type | FunctionType) else type(value)).__qualname__


def _parts(value: Any) -> Iterable[object]:
    match value:
        case CodeType():
            return value.co_code, value.co_names, value.co_consts
        case FunctionType() if _is_application(value.__module__):
            return value.__code__, value.__defaults__, value.__kwdefaults__, *_named_by(value)
        case type() if _is_application(value.__module__):
            items = vars(value).items()
            own = [each for name, each in items if name[:2] != "__" or isinstance(each, _METHODS)]
            fields = getattr(value, "model_fields", {}).values()
            defaults = [(each.default, each.default_factory) for each in fields]
            return *value.__bases__, *own, *defaults
        case MethodType() | classmethod():
            return value.__func__, getattr(value, "__self__", None)
        case property():
            return [value.fget]
        case functools.partial():
            return value.func, value.args, value.keywords
    return _contents(value)


def _contents(value: Any) -> Iterable[object]:
    if isinstance(value, dict | MappingProxyType):
        return list(value.items())
    if isinstance(value, list | tuple):
        return value
    if isinstance(value, set | frozenset):
        return sorted(code_digest([each]) for each in value if isinstance(each, (*_PLAIN, tuple)))
    if _is_application(type(value).__module__):
        fields = dataclasses.fields(value) if dataclasses.is_dataclass(type(value)) else ()
        return type(value), *(getattr(value, each.name, None) for each in fields)
    return [getattr(value, "__wrapped__", None)] if callable(value) else ()


def _named_by(function: FunctionType) -> Iterator[object]:
    for cell in function.__closure__ or ():
        try:
            yield cell.cell_contents
        except ValueError:  # its variable has no value yet
            continue
    names = sorted(_names_in(function.__code__))
    scopes = [function.__globals__]
    for scope in scopes:
        for value in (scope[name] for name in names if name in scope):
            if not isinstance(value, ModuleType):
                yield value
            elif _is_application(value.__name__) and all(vars(value) is not s for s in scopes):
                scopes.append(vars(value))


def _names_in(code: CodeType) -> set[str]:
    inner = (_names_in(each) for each in code.co_consts if isinstance(each, CodeType))
    return set(code.co_names).union(*inner)


def _is_application(module: str | None) -> bool:
    return (module or "").partition(".")[0] not in _LIBRARIES
