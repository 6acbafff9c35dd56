"""The kind of a model's field whose type only pydantic knows, such as a URL.

A value is packed in pydantic's JSON form, if validating that form gives the value back. Otherwise,
as with a validator that is not idempotent or an alias in a nested model, it is packed in the *exact
form*: the bytes of `[shape, packed value]`, in which pydantic handles only the innermost unknown
types, without validators. No JSON form is bytes, and no type accepts these as text.
"""

from __future__ import annotations

import contextlib
import datetime as dt
import functools
import operator
import types
import typing
from collections.abc import Callable
from dataclasses import replace
from typing import Annotated, Any, get_args, get_origin

import msgpack

from node.errors import MessageError
from node.serialization.class_fields import is_record
from node.serialization.fields import FieldKind, any_kind
from node.serialization.shape_format import (
    SchemaOf,
    ShapeCache,
    parse_shape,
)
from node.serialization.shape_reader import ShapeReader
from node.serialization.value_schemas import ValueSchema

# These checks depend on the time and the host, so a value that passed them can fail them later.
_CHECKS = ("AfterValidator", "PathType")
_CHECKED_TYPES = {
    "FutureDate": dt.date,
    "PastDate": dt.date,
    "FutureDatetime": dt.datetime,
    "PastDatetime": dt.datetime,
}


def adapted_kind(
    cls: Any, name: str, where: str, exact: Callable[[Any], ValueSchema], schema_of: SchemaOf
) -> FieldKind:
    """The kind of a model's field. `exact` compiles the exact form of an annotation.

    Raises `MessageError` if pydantic cannot serialize the type either.
    """
    info = cls.model_fields[name]
    annotation = Annotated[info.annotation, *info.metadata] if info.metadata else info.annotation
    json = json_kind(cls, annotation, where)
    unchecked = functools.cache(lambda: json_kind(cls, _stripped(annotation, _CHECKS), where))
    schema_of_exact = functools.cache(lambda: exact(_stripped(annotation)))
    shapes, reader = ShapeCache(schema_of), ShapeReader(schema_of)

    def pack(value: object, depth: int) -> object:
        try:
            return _verified(json, value, depth)
        except MessageError:
            with contextlib.suppress(MessageError, TypeError, ValueError):
                schema = schema_of_exact()
                schema.kind.check(value, depth)
                return msgpack.packb([shapes[schema], schema.pack(value)])
            raise

    def unpack(value: object, depth: int) -> object:
        if type(value) is bytes:
            return _read_exact(value, schema_of_exact(), shapes, reader, depth)
        try:
            return json.unpack(value, depth)
        except MessageError:
            return unchecked().unpack(value, depth)

    def check(value: object, depth: int) -> None:
        pack(value, depth)

    name = getattr(info.annotation, "__name__", str(info.annotation))
    return replace(
        json, name=name, check=check, pack=pack, unpack=unpack, values=_records_in(annotation)
    )


def _records_in(annotation: Any) -> tuple[type, ...]:
    if type(annotation) is not types.GenericAlias and isinstance(annotation, type):
        return (annotation,) if is_record(annotation) else ()
    return tuple(cls for arg in get_args(annotation) for cls in _records_in(arg))


def _read_exact(
    data: bytes, schema: ValueSchema, shapes: ShapeCache, reader: ShapeReader, depth: int
) -> object:
    try:
        shape, packed = msgpack.unpackb(data, strict_map_key=False)
        if shape == shapes[schema]:
            return schema.kind.unpack(packed, depth + 1)
        return reader.read_value(packed, lambda: parse_shape(shape), schema, depth + 1)
    except MessageError:
        raise
    except (ValueError, TypeError, msgpack.UnpackException) as error:
        raise MessageError(f"{schema.where}: invalid data ({error!r:.100})") from None


def json_kind(cls: Any, annotation: Any, where: str) -> FieldKind:
    """The kind that packs a type of the model `cls` in its JSON form. Raises `MessageError`."""
    import pydantic

    config = pydantic.ConfigDict(use_enum_values=bool(cls.model_config.get("use_enum_values")))
    try:
        adapter = pydantic.TypeAdapter(list[annotation], config=config)
    except pydantic.PydanticUserError as error:
        raise MessageError(
            f"{where}: {_stripped(annotation)} cannot be serialized, by tenure or by pydantic; use "
            f"another type"
        ) from error

    def pack(value: object, _depth: int) -> object:
        try:
            return adapter.dump_python([value], mode="json", round_trip=True, warnings="error")[0]
        except Exception as error:
            why = f"{type(error).__name__}: {error}"
            raise MessageError(f"{where}: pydantic cannot serialize it ({why})") from error

    def unpack(value: object, _depth: int) -> object:
        try:
            return adapter.validate_python([value], strict=False)[0]
        except Exception as error:
            why = f"{type(error).__name__}: {error}"
            raise MessageError(f"{where}: pydantic cannot read it ({why})") from error

    def check(value: object, depth: int) -> None:
        _verified(kind, value, depth)

    kind = replace(
        any_kind(where),
        name=where,
        check=check,
        pack=pack,
        unpack=unpack,
        pack_large=None,
        inline_large=None,
        form="adapted",
    )
    return kind


_plain = functools.lru_cache(maxsize=1024)(any_kind)


def _verified(json: FieldKind, value: object, depth: int) -> object:
    """Return the JSON form of a value. Raises `MessageError` if it would arrive changed."""
    assert json.pack is not None
    packed = json.pack(value, depth)
    _plain(json.name).check(packed, depth)
    if json.unpack(packed, depth) != value:
        raise MessageError(
            f"{json.name}: a {type(value).__name__} changes when it is serialized, as a secret "
            f"does; use a plain type such as str"
        )
    return packed


def _stripped(annotation: Any, only: tuple[str, ...] | None = None) -> Any:
    """Remove the metadata at any depth of an annotation, or `only` that of these classes."""
    origin, args = get_origin(annotation), get_args(annotation)
    if origin is Annotated:
        inner = _stripped(args[0], only)
        kept = [each for each in args[1:] if only is not None and type(each).__name__ not in only]
        return Annotated[inner, *kept] if kept else inner
    if origin in (typing.Union, types.UnionType):
        return functools.reduce(operator.or_, [_stripped(arg, only) for arg in args])
    if isinstance(origin, type) and args:
        return types.GenericAlias(origin, tuple(_stripped(arg, only) for arg in args))
    if getattr(annotation, "__module__", "") == "pydantic.types":
        return _CHECKED_TYPES.get(getattr(annotation, "__name__", ""), annotation)
    return annotation
