"""The form of a result that names its own classes. It is part of the journal's format.

A class is `[module, qualified name, shape]`. A node of the tree is an atom,
`[name of a container, nodes]` or `[index of a class, packed]`.

A record can also be `[index, unfit, a node for each field, {other attribute: node}]`, which keeps
what it holds even if its class declares something else: generic classes need that, and the models
that an SDK builds without validation. `unfit` lists the positions of the fields that did not fit
their annotations. They are returned as they were stored, and all others must fit later annotations.

Up to 0.14, `unfit` is nil and is not read. Those releases check each field whose annotation has
another checksum than the note of the class's shape. That shape may have only untyped fields.
"""

import contextlib
import dataclasses
import functools
import zlib
from collections import Counter, OrderedDict, deque
from itertools import chain
from typing import Any

import msgpack

from node.errors import MessageError
from node.jobs.forms.field_fit import check_fit, unfit_positions
from node.jobs.forms.first_modules import stored_name, with_first_modules
from node.jobs.forms.stored_classes import find_class
from node.jobs.forms.union_spellings import spellings_of
from node.serialization.class_fields import fields_of, is_record
from node.serialization.codegen import Schema, generate
from node.serialization.fields import ABSENT, DEPTH_MAX, any_kind
from node.serialization.losses import other_attributes, set_other_attribute
from node.serialization.models import FIELDS_SET, is_model
from node.serialization.schema import schema_of, value_schema
from node.serialization.shape_format import SCALAR_WIRES, ShapeCache
from node.serialization.shape_notes import split_note, with_note
from node.serialization.shape_reader import ShapeReader
from node.serialization.shapes import SHAPES, Shape
from node.serialization.value_schemas import ValueSchema
from node.storage.formats import migrating_reader
from node.storage.formats.class_versions import histories, stamped

ATOMS = frozenset({type(None), bool, int, float, str, bytes})
UNFIT = (MessageError, TypeError, ValueError, OverflowError, RecursionError, AttributeError)
_TO_ATOM: dict[type, Any] = {
    str: str.__str__,
    int: int.__int__,
    float: float.__float__,
    bytes: bytes.__bytes__,
}
_CONTAINERS: dict[str, Any] = {
    each.__name__: each
    for each in (list, tuple, set, frozenset, deque, dict, frozendict, OrderedDict, Counter)
}
_local_classes: dict[tuple[str, str], type] = {}  # those defined in a function, as in tests


@functools.cache
def schema_if_any(annotation: Any, module: str) -> ValueSchema | None:
    """Return the schema of a type, or None if it cannot be serialized."""
    try:
        return value_schema(annotation, "result", module=module)
    except MessageError:
        return None


@functools.cache
def _untyped_schema(cls: Any) -> Schema[Any]:
    """Return a schema whose fields take any value. An SDK's real one takes seconds to compile."""
    return generate(cls, [(each, any_kind(each.name)) for each in fields_of(cls)], lambda _: [])


_UNTYPED_SHAPES, _UNTYPED_READER = ShapeCache(_untyped_schema), ShapeReader(_untyped_schema)


class TreeWriter:
    """Builds a tree. With `by_field`, each field is a node, unless its record may be migrated."""

    def __init__(self, *, by_field: bool) -> None:
        self.classes: dict[tuple[type, bool], list[Any]] = {}
        self._by_field = by_field

    def node(self, value: Any, depth: int = 0) -> object:
        """Return the tree of `value`, and add its classes to `classes`. Raises one of `UNFIT`."""
        cls: Any = type(value)
        if cls in ATOMS:
            return value
        if depth >= DEPTH_MAX:
            raise MessageError("it is nested too deeply")
        if is_record(cls):
            return self._record_node(value, depth)
        if base := next((each for each in cls.__mro__ if each in _CONTAINERS.values()), None):
            is_dict = isinstance(value, dict | frozendict)
            items = chain.from_iterable(value.items()) if is_dict else value
            return [base.__name__, [self.node(each, depth + 1) for each in items]]
        if schema := schema_if_any(cls, cls.__module__):
            return self._packed_node(value, cls, schema)
        return self._as_base(value)

    def _as_base(self, value: Any) -> object:
        """Store a subclass of a scalar, such as a database driver's UUID, as that scalar."""
        for base in type(value).__mro__[1:-1]:
            if base in _TO_ATOM:
                return _TO_ATOM[base](value)
            schema = schema_if_any(base, base.__module__)
            if schema is not None and schema.kind.form in SCALAR_WIRES:
                return self._packed_node(value, base, schema)
        raise MessageError(
            f"{type(value).__qualname__} cannot be serialized; convert it inside the function, as "
            f"with dict(row) or response.json()"
        )

    def _packed_node(self, value: object, cls: type, schema: ValueSchema) -> object:
        packed = schema.pack(schema.accept(value))
        return [self._class_index(cls, schema), packed]

    def _record_node(self, value: Any, depth: int) -> object:
        cls: Any = type(value)
        is_in_state = cls in histories().by_class or bool(histories().meanings(cls))
        schema = schema_if_any(cls, cls.__module__) if is_in_state or not self._by_field else None
        if schema is not None:
            try:
                return self._packed_node(value, cls, schema)
            except MessageError:
                if not (self._by_field or vars(cls).get("__parameters__")):
                    raise
        elif not self._by_field:
            raise MessageError(f"{cls.__qualname__} cannot be serialized")
        items, fields = [], []
        for name in (each.name for each in fields_of(cls)):
            try:
                items.append(item := getattr(value, name))
                fields.append(self.node(sorted(item) if name == FIELDS_SET else item, depth + 1))
            except MessageError as error:
                raise MessageError(f"{cls.__name__}.{name}: {error}") from None
        generic = getattr(cls, "__pydantic_generic_metadata__", {}).get("origin")
        stored = generic if generic and schema is None else cls
        index = self._class_index(stored, schema)
        return [index, unfit_positions(stored, items), fields, self._attributes(value, depth)]

    def _attributes(self, record: object, depth: int) -> dict[str, object]:
        """Return the nodes of a record's attributes beyond its fields, where they can be stored."""
        nodes = {}
        for name, item in other_attributes(record).items() if self._by_field else ():
            classes = dict(self.classes)
            try:
                msgpack.packb(node := self.node(item, depth + 1))
                nodes[name] = node
            except UNFIT:
                self.classes = classes
        return nodes

    def _class_index(self, cls: Any, schema: ValueSchema | None) -> int:
        key = cls, schema is None
        if key not in self.classes:
            if "<locals>" in cls.__qualname__:
                _local_classes[cls.__module__, cls.__qualname__] = cls
            class_named(cls.__module__, cls.__qualname__, cls.__module__)  # it must be readable
            if schema is None:
                shape = with_note(_UNTYPED_SHAPES[cls], msgpack.packb(_checksums(cls)))
            else:
                shape = stamped(schema, SHAPES[schema])
            self.classes[key] = [*stored_name(cls), shape]
        return list(self.classes).index(key)


@functools.cache
def _checksums(cls: Any) -> list[int]:
    """Return a checksum of the annotation of each field of a class."""
    return [_checksum(repr(each)) for each in _annotations(cls)]


def _checksum(annotation: str) -> int:
    return zlib.crc32(with_first_modules(annotation).encode())


@functools.lru_cache(maxsize=4096)
def _is_respelled(cls: Any, index: int, checksum: int) -> bool:
    """Return whether an earlier Python had this checksum for the annotation of a field."""
    texts = spellings_of(_annotations(cls)[index])
    return any(_checksum(each) == checksum for each in texts)


def _is_retyped(cls: Any, index: int, checksum: int) -> bool:
    return checksum != _checksums(cls)[index] and not _is_respelled(cls, index, checksum)


def _annotations(cls: Any) -> list[object]:
    if is_model(cls):
        declared = {name: info.annotation for name, info in cls.model_fields.items()}
    else:
        is_dataclass = dataclasses.is_dataclass(cls)
        declared = (
            {each.name: each.type for each in dataclasses.fields(cls)} if is_dataclass else {}
        )
    return [declared.get(each.name) for each in fields_of(cls)]


def class_named(module: str, name: str, reader: str) -> type:
    """Return a stored class, for code in the module `reader`. Raises `MessageError`."""
    found = find_class(module, name, reader) or _local_classes.get((module, name))
    if found is None:
        raise MessageError(f"its class {module}.{name} is unknown; import it under that name")
    return found


def build(node: Any, classes: list[tuple[bytes, Any]]) -> object:
    """Reverse `TreeWriter.node`, given each stored shape and its class. Raises `MessageError`."""
    if type(node) is not list:
        return node
    tag, content, *fields = node
    if type(tag) is not int:
        cls, items = _CONTAINERS[tag], [build(each, classes) for each in content]
        is_dict = issubclass(cls, dict | frozendict)
        return cls(dict(zip(items[::2], items[1::2], strict=True)) if is_dict else items)
    shape, cls = classes[tag]
    if fields:
        return _build_by_field(shape, cls, classes, content, *fields)
    if (schema := schema_if_any(cls, cls.__module__)) is None:
        raise MessageError(f"its class {cls.__qualname__} can no longer be serialized")
    return migrating_reader.read_value(shape, content, schema)


def _build_by_field(
    shape: bytes,
    record: Any,
    classes: list[tuple[bytes, Any]],
    unfit: list[int] | None,
    nodes: list[Any],
    others: Any = None,
) -> object:
    """Rebuild an instance of `record` from the nodes of its fields and of its other attributes."""
    cls = getattr(record, "__origin__", record)
    if not is_record(cls):
        raise MessageError(f"{cls.__qualname__} is no longer a class with fields")
    written, checksums = _root_and_checksums(shape)
    migrating_reader.check_unmigrated(shape, written.name, record)
    positions = _UNTYPED_READER.match_fields(written, cls)[0]
    values = [ABSENT if at is None else build(nodes[at], classes) for at in positions]
    for index, at in enumerate(positions):
        if at is None:
            continue
        if unfit is not None:
            if at not in unfit:
                check_fit(cls, index, values[index])
        elif checksums and _is_retyped(cls, index, checksums[at]) and _has_schema(record):
            schema_of(record).fields[index][1].check(values[index], 0)
    built = _untyped_schema(cls).build(values)
    for name, node in (others or {}).items():
        with contextlib.suppress(AttributeError, TypeError):  # its class has no such slot now
            set_other_attribute(built, name, build(node, classes))
    return built


def _has_schema(record: Any) -> bool:
    is_generic = getattr(record, "__parameters__", ())
    return not is_generic and schema_if_any(record, record.__module__) is not None


@functools.lru_cache(maxsize=1024)
def _root_and_checksums(shape: bytes) -> tuple[Any, list[int]]:
    note = split_note(shape)[1]
    return Shape(shape).root(), msgpack.unpackb(note) if note else []
