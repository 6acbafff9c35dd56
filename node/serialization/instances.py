"""Read and write the attributes of records without running their constructors or `__setattr__`.

A *record* is an instance of a dataclass, a named tuple or a pydantic model.
"""

import contextlib
import dataclasses
import functools
import inspect
import types
from collections.abc import Callable
from typing import Any

from node.errors import MessageError
from node.serialization.fields import ABSENT


@functools.lru_cache(maxsize=4096)
def slots_of(cls: type) -> dict[str, Any]:
    """Return the descriptor of each slot of a class and its bases."""
    found = {name: each for base in reversed(cls.__mro__) for name, each in vars(base).items()}
    return {
        name: each
        for name, each in found.items()
        if type(each) is types.MemberDescriptorType and "__slots__" in vars(each.__objclass__)
    }


@functools.lru_cache(maxsize=4096)
def managed_fields(cls: type) -> frozenset[str]:
    """Return the fields of a dataclass that a property or another descriptor stores."""
    names = [each.name for each in dataclasses.fields(cls)] if dataclasses.is_dataclass(cls) else []
    return frozenset(
        name
        for name in names
        if name not in slots_of(cls)
        and inspect.isdatadescriptor(inspect.getattr_static(cls, name, None))
    )


@functools.lru_cache(maxsize=4096)
def allocator(cls: type) -> Any:
    """Return the built-in `__new__` of a class, which may override it."""
    found = (vars(base).get("__new__") for base in cls.__mro__)
    return next(each for each in found if type(each) is types.BuiltinFunctionType)


def dict_setter(cls: type) -> Callable[[object, dict[str, Any]], None]:
    """Return the function that replaces the `__dict__` of an instance."""
    descriptor = next(vars(base)["__dict__"] for base in cls.__mro__ if "__dict__" in vars(base))
    setter: Callable[[object, dict[str, Any]], None] = descriptor.__set__
    return setter


def blank(cls: type) -> Any:
    """Return an instance without attributes."""
    return allocator(cls)(cls)


def attributes(record: object) -> dict[str, Any]:
    """Return all that an instance stores, in its `__dict__` and its slots."""
    cls: type = type(record)
    found = dict(vars(record)) if cls.__dictoffset__ else {}
    for name, slot in slots_of(cls).items():
        with contextlib.suppress(AttributeError):
            found[name] = slot.__get__(record)
    return found


def set_attribute(record: object, name: str, value: object) -> None:
    """Store a value in a slot or in the `__dict__`."""
    cls: type = type(record)
    slot = slots_of(cls).get(name)
    if slot is None:
        vars(record)[name] = value
    else:
        slot.__set__(record, value)


def set_field(record: object, name: str, value: object) -> None:
    """Make a field read as `value`. Raises `MessageError` if its descriptor prevents that."""
    cls: type = type(record)
    if name not in managed_fields(cls):
        set_attribute(record, name, value)
        return
    with contextlib.suppress(Exception):
        object.__setattr__(record, name, value)
    read = read_attribute(record, name)
    if read is value or (type(read) is type(value) and read == value):
        return
    # The descriptor converted the value again or refused it, so write to its storage.
    stored = attributes(record)
    for key in [*(key for key, each in stored.items() if each is read), f"_{name}"]:
        with contextlib.suppress(TypeError):  # the class has no such slot
            set_attribute(record, key, value)
        if read_attribute(record, name) is value:
            return
        if key in stored:
            set_attribute(record, key, stored[key])
    raise MessageError(
        f"{cls.__name__}.{name}: its descriptor changes or refuses the value that it returned; "
        f"make it a plain field, and convert the value in __post_init__"
    )


def read_attribute(record: object, name: str) -> object:
    """Return an attribute, or `ABSENT` if reading it fails."""
    try:
        return getattr(record, name)
    except Exception:  # noqa: BLE001 - user code
        return ABSENT


def shallow_copy(record: object) -> Any:
    """Copy an instance of a dataclass. `copy.copy` would pass slots through `__setattr__`."""
    cls: type = type(record)
    result = blank(cls)
    if cls.__dictoffset__ and not slots_of(cls):
        vars(result).update(vars(record))
        return result
    for name, value in attributes(record).items():
        set_attribute(result, name, value)
    return result
