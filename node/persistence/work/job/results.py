"""The stored form of what a job or a step returns. It is part of the journal's format.

The first of these forms that fits is used:

- Plain data and messages are stored like an untyped reply, which release 0.3 reads too.
- `[3, shape, packed]` is a value of the annotated type, and evolves like a reply.
- `[4, classes, tree]` names its own classes, for a function without an annotation, such as a
  lambda. A class is `[module, qualified name, shape]`. A node of the tree is an atom,
  `[name of a container, nodes]` or `[index of a class, packed]`. A generic dataclass, whose
  instances do not know their type arguments, can also be `[index, nil, a node for each field]`.
  Reading imports nothing.

Each shape has the stamps for `node.persistence.formats.migrating_reader`.

A step wraps the first form as `[5, data]` if it fits its annotation, and must then fit a later one.
"""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import inspect
import sys
from collections import Counter, OrderedDict, deque
from itertools import chain
from typing import Any, Generic, get_origin

import msgpack

from node.errors import MessageError, TenureError
from node.persistence.commits.transaction import COMMIT_BYTES_MAX
from node.persistence.errors import PersistError
from node.persistence.formats import migrating_reader, records
from node.persistence.formats.class_versions import classes_of, stamped
from node.persistence.formats.state_forms import Changed
from node.persistence.work import payloads
from node.serialization.definitions import current_module
from node.serialization.fields import ABSENT
from node.serialization.messages import wire_name
from node.serialization.schema import DEPTH_MAX, ValueSchema, schema_of, value_schema
from node.serialization.shapes import READER, SHAPES, Shape

_ANNOTATED, _DESCRIBED, _CHECKED = 3, 4, 5
_ATOMS = frozenset({type(None), bool, int, float, str, bytes})
_CONTAINERS: dict[str, Any] = {
    each.__name__: each for each in (list, tuple, set, frozenset, deque, dict, OrderedDict, Counter)
}
_ANNOTATE = "return it from a function with a return annotation, and not from a lambda"
_UNFIT = (MessageError, TypeError, ValueError, OverflowError, RecursionError)
# tenure's own classes are stored under their first module, so that every release can read them.
_STORED_MODULES = {Changed.__module__: "node.persistence.state_forms"}
_CURRENT_MODULES = {stored: current for current, stored in _STORED_MODULES.items()}
_local_classes: dict[tuple[str, str], type] = {}  # those defined in a function, as in tests


def schema_of_result(function: Any) -> ValueSchema | None:
    """Return the schema of a function's return annotation, if it has a serializable one."""
    while isinstance(function, functools.partial):
        function = function.func
    try:
        function = inspect.unwrap(function)
        return _schema(function.__annotations__["return"], function.__module__)
    except (AttributeError, KeyError, NameError, TypeError):
        return None


@functools.cache
def _schema(annotation: Any, module: str) -> ValueSchema | None:
    try:
        return value_schema(annotation, "result", module=module)
    except MessageError:
        return None


def encode(value: object, schema: ValueSchema | None) -> bytes:
    """Serialize a result. Raises `MessageError`, or `PersistError` if it is too large."""
    data = _encode(value, schema)
    if len(data) > COMMIT_BYTES_MAX:
        raise PersistError(
            f"the result has {len(data)} bytes, and the limit is {COMMIT_BYTES_MAX}; store "
            f"large data elsewhere and return a reference to it"
        )
    return data


def encode_step(value: object, schema: ValueSchema | None) -> bytes:
    """Like `encode`, for a value that the code of a later deploy may get."""
    data = encode(value, schema)
    if schema is not None and _is_plain(value, 0):
        with contextlib.suppress(*_UNFIT):
            schema.accept(value)
            return payloads.join(_CHECKED, data)
    return data


def _encode(value: object, schema: ValueSchema | None) -> bytes:
    if wire_name(type(value)) is None and not _is_plain(value, 0):
        if schema is not None and not schema.takes_any:
            with contextlib.suppress(*_UNFIT):  # an annotation may be wrong
                packed = schema.pack(schema.accept(value))
                return bytes(msgpack.packb([_ANNOTATED, stamped(schema, SHAPES[schema]), packed]))
        try:
            classes: dict[type, list[Any]] = {}
            tree = _describe(value, classes, 0)
            return bytes(msgpack.packb([_DESCRIBED, list(classes.values()), tree]))
        except _UNFIT as error:
            with contextlib.suppress(MessageError):  # such as a subclass of dict
                return payloads.encode_result(value)
            raise MessageError(f"{payloads.RESULT_RULE}: {error}") from None
    return payloads.encode_result(value)


def _is_plain(value: Any, depth: int) -> bool:
    kind = type(value)
    if kind is dict and all(type(key) in (str, int, bytes) for key in value):
        value = value.values()
    elif kind is not list and kind is not tuple:
        return kind in _ATOMS
    return depth < DEPTH_MAX and all(_is_plain(each, depth + 1) for each in value)


def _describe(value: Any, classes: dict[type, list[Any]], depth: int) -> object:
    cls: Any = type(value)
    if cls in _ATOMS:
        return value
    if depth >= DEPTH_MAX:
        raise MessageError("it is nested too deeply")
    if cls in _CONTAINERS.values():
        items = chain.from_iterable(value.items()) if isinstance(value, dict) else value
        return [cls.__name__, [_describe(each, classes, depth + 1) for each in items]]
    try:
        return _describe_instance(value, classes, depth)
    except MessageError as error:
        if not isinstance(value, Generic) or _ANNOTATE in str(error):
            raise
        raise MessageError(f"{cls.__name__} is generic, so {_ANNOTATE} ({error})") from None


def _describe_instance(value: Any, classes: dict[type, list[Any]], depth: int) -> object:
    cls: Any = type(value)
    schema = _schema(cls, cls.__module__)
    if schema is None:
        raise MessageError(f"{cls.__qualname__} cannot be serialized")
    if cls not in classes:
        if "<locals>" in cls.__qualname__:
            _local_classes[cls.__module__, cls.__qualname__] = cls
        _schema_named(cls.__module__, cls.__qualname__, cls.__module__)  # it must be readable
        module = _STORED_MODULES.get(cls.__module__, cls.__module__)
        classes[cls] = [module, cls.__qualname__, stamped(schema, SHAPES[schema])]
    index = list(classes).index(cls)
    try:
        return [index, schema.pack(schema.accept(value))]
    except MessageError:
        if not (dataclasses.is_dataclass(type(value)) and vars(cls).get("__parameters__")):
            raise
    fields = [getattr(value, each.name) for each, _ in schema_of(cls).fields]
    return [index, None, [_describe(each, classes, depth + 1) for each in fields]]


def decode(
    data: bytes, schema: ValueSchema | None, module: str = ""
) -> tuple[Any, TenureError | None]:
    """Return a stored result or error, for the code in `module`. Raises `MessageError`."""
    match records.unpack(data):
        case [3, bytes(shape), packed]:
            if schema is None or schema.takes_any:
                raise MessageError("it was stored with its function's return type; annotate that")
            return migrating_reader.read_value(shape, packed, schema), None
        case [4, list(classes), tree]:
            return _read_described(classes, tree, schema, module), None
        case [5, bytes(plain)]:
            value = payloads.decode_outcome(plain)[0]
            return value if schema is None else schema.accept(value), None
    return payloads.decode_outcome(data)


def _read_described(
    classes: list[Any], tree: object, schema: ValueSchema | None, module: str
) -> Any:
    """An annotation that was added later names the class, if the stored name is of no use."""
    try:
        readers = [(shape, _schema_named(of, name, module)) for of, name, shape in classes]
        return _build(tree, readers)
    except MessageError:
        if schema is None or not classes or not classes_of(schema):
            raise
        outer = classes_of(schema)[0]
        if (len(classes) > 1 and not get_origin(outer)) or not (named := _schema(outer, module)):
            raise
    inner = [(shape, _schema_named(of, name, module)) for of, name, shape in classes[1:]]
    return schema.accept(_build(tree, [(classes[0][2], named), *inner]))


def replay(data: bytes, schema: ValueSchema | None, module: str = "") -> Any:
    """Return a stored result, or raise a stored error."""
    value, error = decode(data, schema, module)
    if error is not None:
        raise error
    return value


def _schema_named(module: str, name: str, reader: str) -> ValueSchema:
    module = _CURRENT_MODULES.get(module, module)
    found: Any = sys.modules.get(current_module(module, reader))
    for part in name.split("."):
        found = getattr(found, part, None)
    found = found or _local_classes.get((module, name))
    if not isinstance(found, type) or (schema := _schema(found, found.__module__)) is None:
        raise MessageError(f"its class {module}.{name} is unknown; import it under that name")
    return schema


def _build(node: Any, readers: list[tuple[bytes, ValueSchema]]) -> object:
    if type(node) is not list:
        return node
    tag, content, *fields = node
    if type(tag) is int:
        shape, schema = readers[tag]
        if not fields:
            return migrating_reader.read_value(shape, content, schema)
        written: Any = Shape(shape).root()
        migrating_reader.check_unmigrated(shape, written.name, schema.kind.record)
        record: Any = schema_of(schema.kind.record)
        positions = READER.match_fields(written, schema.kind.record)[0]
        return record.build(
            [ABSENT if at is None else _build(fields[0][at], readers) for at in positions]
        )
    cls, items = _CONTAINERS[tag], [_build(each, readers) for each in content]
    return cls(dict(zip(items[::2], items[1::2], strict=True)) if issubclass(cls, dict) else items)
