"""Generate the functions of a `Schema`. Atoms are checked inline; other fields cost a call."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Generic, Protocol, TypeVar

from node.errors import MessageError
from node.serialization.fields import SMALL, Convert, Extension, Field, FieldKind, Large, wrong
from node.serialization.messages import Ask
from node.serialization.models import is_model, model_builder, model_fields

T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)
T_contra = TypeVar("T_contra", contravariant=True)


class _Check(Protocol[T_contra]):
    def __call__(self, obj: T_contra, depth: int = 0, /) -> None: ...


class _Pack(Protocol[T_contra]):
    def __call__(self, obj: T_contra, depth: int = 0, /) -> list[Any]: ...


class _Unpack(Protocol[T_co]):
    def __call__(self, packed: object, depth: int = 0, /) -> T_co: ...


@dataclass(frozen=True, slots=True)
class Schema(Generic[T]):
    """The compiled functions of one class, and its fields in order.

    - `check(obj)` raises a `MessageError` that names the field, the expected and the actual type.
    - `pack(obj)` returns the positional list of an object that passed `check`.
    - `pack_with_large(obj)` also wraps large `bytes` (except map keys) in `Large`, so that the data
      lane can send them separately without a search. It is `pack` if no field can hold any.
    - `check_and_pack(obj)` combines `check` and `pack_with_large`.
    - `unpack(list)` builds an object from untrusted msgpack output and raises only `MessageError`.
      The object may share lists and dicts with its input.
    """

    cls: type[T]
    check: _Check[T]
    pack: _Pack[T]
    pack_with_large: _Pack[T]
    check_and_pack: _Pack[T]
    unpack: _Unpack[T]
    fields: tuple[tuple[Field, FieldKind], ...] = ()

    def builder(self) -> Callable[[list[Any]], T]:
        """Return a function that calls the constructor with one value per field."""
        return _build(self.cls, [field for field, _ in self.fields])


def is_named_tuple(cls: type) -> bool:
    """Return whether `cls` is a named tuple."""
    return issubclass(cls, tuple) and hasattr(cls, "_field_defaults")


def fields_of(cls: type) -> list[Field]:
    """Return the fields of a dataclass, named tuple or pydantic model, in order."""
    if is_model(cls):
        return model_fields(cls)
    if is_named_tuple(cls):
        shape: Any = cls
        defaults: dict[str, object] = shape._field_defaults
        return [
            Field(name, name in defaults, _constant(defaults.get(name)), by_keyword=False)
            for name in shape._fields
        ]
    if not dataclasses.is_dataclass(cls):
        raise MessageError(f"{cls.__qualname__} is neither a dataclass nor a named tuple")
    found = []
    for field in dataclasses.fields(cls):
        by_keyword = field.kw_only is True
        if not field.init:
            raise MessageError(
                f"{cls.__name__}.{field.name}: a field with init=False cannot be serialized"
            )
        factory = field.default_factory
        if factory is not dataclasses.MISSING:
            found.append(Field(field.name, True, factory, by_keyword))
        else:
            has_default = field.default is not dataclasses.MISSING
            found.append(Field(field.name, has_default, _constant(field.default), by_keyword))
    return found


def _constant(value: object) -> Callable[[], object]:
    return lambda: value


def generate(cls: type[T], fields: list[tuple[Field, FieldKind]]) -> Schema[T]:
    """Generate and compile the functions of a class. `d` is the nesting depth of the object."""
    name = cls.__name__
    namespace: dict[str, Any] = {
        "cls": cls,
        "wrong_class": lambda value: wrong(name, name, value),
        "wrong_list": lambda value: wrong(name, "a list of fields", value),
        "unpack_resized": _unpack_resized(cls, fields),
        "build": _build(cls, [field for field, _ in fields]),
        "Extension": Extension,
        "Large": Large,
        "SMALL": SMALL,
    }
    check = ["def check(o, d=0):", "  if type(o) is not cls: wrong_class(o)"]
    values = "".join(f"v{i}, " for i in range(len(fields)))
    unpack = [
        "def unpack(w, d=0):",
        "  if type(w) is not list: wrong_list(w)",
        f"  if len(w) != {len(fields)}: return unpack_resized(w, d)",
        *([f"  {values}= w"] if fields else []),
    ]
    packed: list[str] = []
    packed_large: list[str] = []
    packed_checked: list[str] = []
    for i, (field, kind) in enumerate(fields):
        namespace |= {f"check{i}": kind.check, f"unpack{i}": kind.unpack}
        namespace |= {f"pack{i}": kind.pack, f"large{i}": kind.pack_large}
        unless = "" if kind.inline is None else f"if not ({kind.inline.format(v=f'v{i}')}): "
        read = field.read or f"o.{field.name}"
        check += [f"  v{i} = {read}", f"  {unless}check{i}(v{i}, d)"]
        unpack.append(f"  {unless}v{i} = unpack{i}(v{i}, d)")
        for value, into in ((read, packed_large), (f"v{i}", packed_checked)):
            into.append(
                _packed(value, kind.pack, kind.inline_pack, f"pack{i}")
                if kind.pack_large is None
                else _packed(value, kind.pack_large, kind.inline_large, f"large{i}")
            )
        packed.append(_packed(read, kind.pack, kind.inline_pack, f"pack{i}"))
    builder = _fast_builder(cls, [field.name for field, _ in fields], namespace)
    unpack += builder or [f"  return build([{values}])"]
    pack = [f"def pack(o, d=0): return [{', '.join(packed)}]", "pack_large = pack"]
    if packed_large != packed:
        pack[1] = f"def pack_large(o, d=0): return [{', '.join(packed_large)}]"
    both = [
        check[0].replace("check", "check_and_pack"),
        *check[1:],
        f"  return [{', '.join(packed_checked)}]",
    ]
    exec("\n".join([*check, *pack, *both, *unpack]), namespace)
    return Schema(
        cls,
        namespace["check"],
        namespace["pack"],
        namespace["pack_large"],
        namespace["check_and_pack"],
        namespace["unpack"],
        tuple(fields),
    )


def _packed(value: str, pack: Convert | None, inline: str | None, function: str) -> str:
    """Return the expression that packs the expression `value`."""
    if inline is not None:
        return inline.format(v=f"(x := {value})", f=function)
    return value if pack is None else f"{function}({value}, d)"


def _build(cls: type[T], fields: list[Field]) -> Callable[[list[Any]], T]:
    """Return a function that calls the constructor with a list of all field values."""
    if is_model(cls):
        return model_builder(cls, [field.name for field in fields])
    keywords = [field.name for field in fields if field.by_keyword]
    order = [i for i, field in enumerate(fields) if not field.by_keyword]
    named = [i for i, field in enumerate(fields) if field.by_keyword]

    def build(values: list[Any]) -> T:
        try:
            if not named:
                return cls(*values)
            in_keywords = {name: values[i] for name, i in zip(keywords, named, strict=True)}
            return cls(*[values[i] for i in order], **in_keywords)
        except MessageError:
            raise
        except Exception as error:
            raise MessageError(f"{cls.__name__}: its constructor failed ({error})") from error

    return build


def _unpack_resized(
    cls: type[T], fields: list[tuple[Field, FieldKind]]
) -> Callable[[list[Any], int], T]:
    """Return a function that unpacks a list with fewer or more fields than the local class."""
    build = _build(cls, [field for field, _ in fields])
    required = 1 + max((i for i, (f, _) in enumerate(fields) if not f.has_default), default=-1)

    def unpack(packed: list[Any], depth: int) -> T:
        if len(packed) < required:
            raise MessageError(
                f"{cls.__name__}: expected at least {required} fields, got {len(packed)}"
            )
        present = [
            kind.unpack(value, depth) for (_, kind), value in zip(fields, packed, strict=False)
        ]
        missing = fields[len(present) :]
        return build([*present, *(field.default() for field, _ in missing)])

    return unpack


def _fast_builder(cls: type, names: list[str], namespace: dict[str, Any]) -> list[str] | None:
    """Return code that bypasses the constructor, or None if that does more than store fields.

    The constructor of a frozen class calls `object.__setattr__` per field, which dominates the cost
    of unpacking. The code fills an unfrozen twin with the same slots, then changes its class.
    """
    if cls.__bases__ == (tuple,) and is_named_tuple(cls):
        if cls.__new__.__code__.co_name != "<lambda>":
            return None
        namespace["new_tuple"] = tuple.__new__
        return [f"  return new_tuple(cls, ({''.join(f'v{i}, ' for i in range(len(names)))}))"]
    init = getattr(cls.__init__, "__code__", None)  # type: ignore[misc]
    is_plain = (
        type(cls) is type
        and cls.__bases__ in ((object,), (Ask,))
        and cls.__dict__.get("__slots__") == tuple(names)
        and not hasattr(cls, "__post_init__")
        and "__new__" not in cls.__dict__
        and _is_frozen(cls)
        and init is not None
        and "__create_fn__" in init.co_qualname
        and set(init.co_varnames[1 : 1 + init.co_argcount + init.co_kwonlyargcount]) == set(names)
    )
    if not is_plain:
        return None
    namespace["Twin"] = type(cls.__name__, cls.__bases__, {"__slots__": tuple(names)})
    return [
        "  o = Twin()",
        *(f"  o.{name} = v{i}" for i, name in enumerate(names)),
        "  o.__class__ = cls",
        "  return o",
    ]


def _is_frozen(cls: Any) -> bool:
    return bool(cls.__dataclass_params__.frozen)
