"""The stored form of what a job or a step returns. It is part of the journal's format.

The first of these forms that fits is used:

- Plain data and messages are stored like an untyped reply.
- `[3, shape, packed]` is a value of the annotated type, and evolves like a reply.
- `[4, classes, tree]` names its own classes (`result_trees`), for a function without an annotation,
  such as a lambda, and for a value of which the other forms would lose something.

Each shape has the stamps for `node.storage.formats.migrating_reader`.

A step wraps the first form as `[5, data]` if it fits its annotation, and must then fit a later one.
"""

import contextlib
import functools
import inspect
import logging
from collections.abc import Callable, Iterator
from typing import Any, get_origin

import msgpack

from node.errors import MessageError, TenureError
from node.jobs.forms.result_trees import (
    ATOMS,
    UNFIT,
    TreeWriter,
    build,
    class_named,
    schema_if_any,
)
from node.serialization.fields import DEPTH_MAX
from node.serialization.losses import losses
from node.serialization.models import is_model
from node.serialization.registry import wire_name
from node.serialization.shapes import SHAPES
from node.serialization.signatures import own_annotations
from node.serialization.value_schemas import ValueSchema
from node.storage.commits.transaction import COMMIT_BYTES_MAX
from node.storage.errors import PersistError
from node.storage.formats import migrating_reader, records
from node.storage.formats.class_versions import classes_of, stamped
from node.storage.work import payloads

logger = logging.getLogger(__name__)

_ANNOTATED, _DESCRIBED, _CHECKED = 3, 4, 5


def schema_of_result(function: Any) -> ValueSchema | None:
    """Return the schema of a function's return annotation, if it has a serializable one."""
    while isinstance(function, functools.partial):
        function = function.func
    try:
        function = inspect.unwrap(function)
        return schema_if_any(own_annotations(function)["return"], function.__module__)
    except AttributeError, KeyError, NameError, TypeError:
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
    """Like `encode`, but mark plain data that fits `schema`, so that a replay checks it again."""
    data = encode(value, schema)
    if schema is not None and _is_plain(value, 0):
        with contextlib.suppress(*UNFIT):
            schema.accept(value)
            return payloads.join(_CHECKED, data)
    return data


def _encode(value: object, schema: ValueSchema | None) -> bytes:
    """Return the first form that loses nothing, or warn and return the one that loses least."""
    if _is_plain(value, 0):
        return payloads.encode_result(value)
    best: tuple[bool, int, set[str], bytes] | None = None
    errors: list[Exception] = []
    for data in _forms(value, schema, errors):
        try:
            lost = set(losses(value, decode(data, schema)[0]))
        except UNFIT as error:
            errors.append(error)
            continue
        found = len(data) > COMMIT_BYTES_MAX, len(lost), lost, data
        best = found if best is None or found[:2] < best[:2] else best
        if not lost:
            break
    if best is None:
        raise MessageError(f"{payloads.RESULT_RULE}: {errors[-1]}")
    for each in sorted(best[2]):
        _warn_of_loss(each)
    return best[3]


def _forms(value: Any, schema: ValueSchema | None, errors: list[Exception]) -> Iterator[bytes]:
    """Yield `value` in each stored form, best first. Add the failures of forms to `errors`."""

    def annotated() -> bytes:
        assert schema is not None
        packed = schema.pack(schema.accept(value))
        return bytes(msgpack.packb([_ANNOTATED, stamped(schema, SHAPES[schema]), packed]))

    def tree(*, by_field: bool = False) -> bytes:
        writer = TreeWriter(by_field=by_field)
        root = writer.node(value)
        return bytes(msgpack.packb([_DESCRIBED, list(writer.classes.values()), root]))

    forms: list[Callable[[], bytes]] = [tree, functools.partial(tree, by_field=True)]
    if wire_name(type(value)) is not None:
        forms[0] = functools.partial(payloads.encode_result, value)
    elif schema is not None and not schema.takes_any:
        forms.insert(0, annotated)  # the annotation may be wrong
    if is_model(type(value)) and any(name.startswith("_") for name in vars(value)):
        forms.insert(0, forms.pop())  # as in the response of an SDK, whose schema is very large
    for form in forms:
        try:
            yield form()
        except UNFIT as error:
            errors.append(error)


@functools.lru_cache(maxsize=1024)  # once for each
def _warn_of_loss(what: str) -> None:
    logger.warning(
        "a part of a step's or a job's result cannot be stored, and the job does not get it; "
        "return only what the job needs",
        extra={"lost": what},
    )


def _is_plain(value: Any, depth: int) -> bool:
    kind = type(value)
    if kind is dict and all(type(key) in (str, int, bytes) for key in value):
        value = value.values()
    elif kind is not list and kind is not tuple:
        return kind in ATOMS
    return depth < DEPTH_MAX and all(_is_plain(each, depth + 1) for each in value)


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


def _read_described(classes: list[Any], tree: Any, schema: ValueSchema | None, module: str) -> Any:
    """Decode a tree. A class that is not found by its stored name is taken from `schema`."""

    def named(of: str, name: str) -> Any:
        try:
            return class_named(of, name, module)
        except MessageError:  # it may have moved
            moved = [each for each in classes_of(schema) if each.__name__ == name] if schema else []
            if len(moved) != 1:
                raise
            return moved[0]

    try:
        return build(tree, [(shape, named(of, name)) for of, name, shape in classes])
    except MessageError:
        if schema is None or not classes or not classes_of(schema):
            raise
        outer = classes_of(schema)[0]
        is_root = type(tree) is list and type(tree[0]) is int
        if len(classes) > 1 and not (get_origin(outer) or is_root):
            raise
    at = tree[0] if is_root else 0
    found = [(s, outer if i == at else named(of, name)) for i, (of, name, s) in enumerate(classes)]
    return schema.accept(build(tree, found))


def replay(data: bytes, schema: ValueSchema | None, module: str = "") -> Any:
    """Return a stored result, or raise a stored error."""
    value, error = decode(data, schema, module)
    if error is not None:
        raise error
    return value
