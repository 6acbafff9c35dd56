"""Run the `lazy` imports whose classes must be known by wire name before code first uses them.

Python resolves `except SoldOutError` only after that error was decoded, and `persist(Paid())` only
after the stored events were read. No other lazy import runs, because it may be meant for a worker.
An import that fails here raises its error again at its first use.
"""

import contextlib
import functools
import importlib
import inspect
import sys
import weakref
from collections.abc import Iterator, Sequence
from types import CodeType, FunctionType, LazyImportType, MethodType, ModuleType
from typing import Any, cast

MODULES_MAX = 64
_DEPTH_MAX = 16  # of packages, and of decorators
_WRAPPED = ("function", "__wrapped__", "func")  # of `@command`, `wraps` and `cached_property`

_resolved: weakref.WeakSet[type] = weakref.WeakSet()  # an actor class may be spawned often


def import_if_pending(name: str, modules: Sequence[object]) -> None:
    """Import the class `name` or the `modules` of its bases, if this process has done so lazily.

    Both come from a peer, which therefore cannot cause any other import.
    """
    for module in modules[:MODULES_MAX]:
        parts = module.split(".", _DEPTH_MAX) if isinstance(module, str) else []
        for end in range(1, len(parts) + 1):
            _import_pending(".".join(parts[:end]))
    for pending in sorted(sys.lazy_modules):  # `lazy from api import NAME`, where api exports it
        module, _, last = pending.rpartition(".")
        if module and last == name:
            with contextlib.suppress(Exception):
                getattr(importlib.import_module(module), name)


def _import_pending(module: str) -> None:
    if module in sys.lazy_modules:
        with contextlib.suppress(Exception):
            importlib.import_module(module)


def resolve_in_class(cls: type) -> None:
    """Resolve the lazily imported names that the methods of a class use."""
    for base in cls.__mro__:
        if base not in _resolved:
            _resolved.add(base)
            for value in list(vars(base).values()):
                resolve_in_function(value)


def resolve_in_function(value: object) -> None:
    """Resolve the lazily imported names that a function uses, also behind its decorators."""
    for _ in range(_DEPTH_MAX):
        if type(value) is FunctionType:
            _resolve(value.__globals__, sorted(set(_names_in(value.__code__))), set())
        if (value := _wrapped_by(value)) is None:
            return


def _wrapped_by(value: object) -> object:
    """An attribute of a class can be a proxy, such as Django's settings, so no lookup runs code."""
    if type(value) in (staticmethod, classmethod, MethodType):
        return cast("Any", value).__func__
    if type(value) is property:
        return value.fget
    if type(value) is functools.partial:
        return value.func
    found = (inspect.getattr_static(value, name, None) for name in _WRAPPED)
    return next((each for each in found if type(each) is FunctionType), None)


def _resolve(namespace: dict[str, object], names: list[str], seen: set[ModuleType]) -> None:
    """Code lists its attributes among its names, so `shop.errors.SoldOutError` is found too."""
    for name in names:
        value = namespace.get(name)
        if type(value) is LazyImportType:
            with contextlib.suppress(Exception):
                value = value.resolve()
        if type(value) is ModuleType and value not in seen:
            seen.add(value)
            prefix = f"{value.__name__}."
            for module in sorted(
                each for each in sys.lazy_modules.copy() if each.startswith(prefix)
            ):
                if all(part in names for part in module.removeprefix(prefix).split(".")):
                    _import_pending(module)
            _resolve(vars(value), names, seen)


def _names_in(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for inner in code.co_consts:
        if isinstance(inner, CodeType):
            yield from _names_in(inner)
