"""`@frozen`: `@dataclass(frozen=True, slots=True)` for the many small events, effects and messages.

`dataclass` compiles six functions for each such class, which would be most of the time that a
member takes to import. These classes share their methods' code instead.
"""

import dataclasses
import functools
from collections.abc import Callable
from operator import attrgetter
from types import CodeType, FunctionType
from typing import Any, NoReturn, cast, dataclass_transform

INIT_FILE = "<@frozen>"


@dataclasses.dataclass(frozen=True, slots=True)
class _Model:
    """Lends its recorded options, which subclasses and serialization read."""


@dataclass_transform(frozen_default=True)
def frozen[T](written: type[T]) -> type[T]:
    """Raises `TypeError` for a class with a base, `field(…)` or `__post_init__`."""
    members = vars(written)
    has_options = any(isinstance(each, dataclasses.Field) for each in members.values())
    if has_options or written.__bases__ != (object,) or "__post_init__" in members:
        raise TypeError(f"{written.__name__} needs @dataclass: @frozen takes only plain fields")
    written.__doc__ = written.__doc__ or written.__name__  # `dataclass` is slow to invent one
    cls: Any = dataclasses.dataclass(init=False, repr=False, eq=False, slots=True)(written)
    cls.__dataclass_params__ = vars(_Model)["__dataclass_params__"]
    cls.__init__ = _init_of(cls)
    cls.__setattr__ = cls.__delattr__ = _refuse
    for name, method in _methods_of(cls.__match_args__).items():
        if name not in members:
            setattr(cls, name, method)
    return cast("type[T]", cls)


def _init_of(cls: Any) -> FunctionType:
    fields = dataclasses.fields(cls)
    names = tuple(each.name for each in fields)
    defaults = tuple(each.default for each in fields if each.default is not dataclasses.MISSING)
    if any(each.default is dataclasses.MISSING for each in fields[len(names) - len(defaults) :]):
        raise TypeError(f"{cls.__name__}: move the fields that have defaults to the end")
    code = _init_code(len(names)).replace(
        co_varnames=("self", *names), co_qualname=f"{cls.__qualname__}.__init__"
    )
    setters = {f"set{n}": getattr(cls, name).__set__ for n, name in enumerate(names)}
    init = FunctionType(code, setters, argdefs=defaults or None)
    init.__annotations__ = {each.name: each.type for each in fields} | {"return": None}
    init.__module__ = cls.__module__
    return init


@functools.cache
def _init_code(count: int) -> CodeType:
    parameters = "".join(f", value{n}" for n in range(count))
    body = "; ".join(f"set{n}(self, value{n})" for n in range(count)) or "pass"
    module = compile(f"def __init__(self{parameters}): {body}", INIT_FILE, "exec")
    return next(each for each in module.co_consts if isinstance(each, CodeType))


def _refuse(self: object, name: str, value: object = None) -> NoReturn:
    raise dataclasses.FrozenInstanceError(f"cannot change field {name!r}")


def _methods_of(names: tuple[str, ...]) -> dict[str, Callable[..., object]]:
    def few_values(self: object) -> tuple[object, ...]:
        return (getattr(self, names[0]),) if names else ()

    values = attrgetter(*names) if len(names) > 1 else few_values

    def equals(self: object, other: object) -> object:
        return values(self) == values(other) if type(other) is type(self) else NotImplemented

    def hashed(self: object) -> int:
        return values(self).__hash__()

    def describe(self: object) -> str:
        shown = ", ".join(f"{name}={getattr(self, name)!r}" for name in names)
        return f"{type(self).__qualname__}({shown})"

    def get_state(self: Any) -> list[object]:
        return [getattr(self, each.name) for each in dataclasses.fields(self)]

    def set_state(self: Any, state: list[object]) -> None:
        for each, value in zip(dataclasses.fields(self), state, strict=True):
            object.__setattr__(self, each.name, value)

    return {
        "__eq__": equals,
        "__hash__": hashed,
        "__repr__": describe,
        "__getstate__": get_state,
        "__setstate__": set_state,
    }
