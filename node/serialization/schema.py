"""Compile annotated classes into functions that check, pack and unpack them.

An object is packed as a positional list of its fields, which `node.network.remote.codec` or
`node.network.transport.wire` turns into bytes. This works for `@message` classes, control messages
(plain frozen dataclasses), named tuples and pydantic models. docs/methods.md lists the field types.

`unpack` reads by position: a missing trailing field takes its default and an extra one is ignored.
Control messages evolve that way. `shapes` matches the fields of user messages by name.
"""

import contextlib
import dataclasses
import enum
import logging
import types
import typing
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Mapping, MutableMapping, MutableSequence, Sequence
from itertools import takewhile
from typing import (
    Annotated,
    Any,
    Literal,
    Union,
    get_args,
    get_origin,
)

from node.errors import MessageError
from node.serialization import containers, fields
from node.serialization.adapted import Compilers, adapted_kind, json_kind
from node.serialization.annotations import Bindings, bare, bindings_by_class, expanded, records_in
from node.serialization.class_fields import fields_of, is_record
from node.serialization.codegen import Schema, generate
from node.serialization.copies import as_received, unchanged_types
from node.serialization.fields import (
    ANY_NAME,
    DEPTH_MAX,
    Convert,
    Extension,
    Field,
    FieldKind,
)
from node.serialization.models import holds_enum_values, is_model, model_annotations
from node.serialization.numpy_kinds import numpy_kind
from node.serialization.numpy_scalars import without_numpy
from node.serialization.registry import CALLS, Ask, answer_annotation, defining_scope, wire_name
from node.serialization.scalars import SCALARS, enum_kind, literal_kind, text_kind
from node.serialization.signatures import own_annotations
from node.serialization.typed_dicts import (
    check_no_extra_items,
    is_typed_dict,
    typed_dict_kind,
    unqualified,
)
from node.serialization.unions import union_kind
from node.serialization.value_schemas import ValueSchema

logger = logging.getLogger(__name__)

# Large bytes are the exception: they are packed as `Large`.
_SAME_ON_THE_WIRE = ((int,), (str,), (bytes,), (bool,), (type(None),))

# One generic class can be nested in itself this often, as in `Page[Page[int]]`.
_VERSIONS_NESTED_MAX = 8

_ATOMS = fields.ALWAYS_VALID | {int}

# The key is a class, with its type arguments if it has any.
_compiled: dict[Any, Schema[Any]] = {}


def schema_of[T](cls: type[T]) -> Schema[T]:
    """Return the schema of a dataclass or named tuple, compiling it on first use.

    Raises `MessageError` if the type of a field cannot be serialized.
    """
    try:
        return _compiled[cls]
    except KeyError:
        return _Compiler(defining_scope(get_origin(cls) or cls)).schema(cls)


def _kinds_of(record: Any) -> list[FieldKind]:
    return [kind for _, kind in schema_of(record).fields]


def check_types(cls: type) -> None:
    """Raise `MessageError` if a field or the reply of a class has an unsupported type."""
    scope = defining_scope(cls)
    compiler = _Compiler(scope, only_checks=True)
    compiler.field_kinds(cls)
    compiler.answer_kind(cls)


def check_value_type(annotation: Any) -> None:
    """Raise `MessageError` if a resolved annotation is an unsupported type."""
    _Compiler(None, only_checks=True).value_kind(annotation, "value", "")


def answer_schema(cls: type) -> ValueSchema:
    """Return the schema of the reply to an `Ask` class, or of `Any` for other classes."""
    return ANSWERS[cls]


class _Answers(dict[type, ValueSchema]):
    def __missing__(self, cls: type) -> ValueSchema:
        kind = _Compiler(defining_scope(cls)).answer_kind(cls)
        found = _value_schema(kind, f"answer to {cls.__name__}")
        if wire_name(cls) is None and not found.is_flat:  # no other process can ask this
            found = dataclasses.replace(found, accept_locally=None)
        elif cls in CALLS:
            found = dataclasses.replace(found, accept_locally=_copying(found))
        self[cls] = found
        return found


def _copying(schema: ValueSchema) -> Callable[[Any], Any]:
    """Return `accept_locally` for a method, whose caller gets the same reply wherever it runs."""
    accept = schema.accept_locally or schema.accept
    unchanged = unchanged_types(schema.kind)

    def copy(value: object) -> object:
        value = accept(value)
        return value if type(value) in unchanged else as_received(value, schema.kind)

    return copy


ANSWERS: dict[type, ValueSchema] = _Answers()
"""`ANSWERS[cls]` is `answer_schema(cls)` without a function call."""


def value_schema(
    annotation: Any, where: str, *, module: str = "", scope: Mapping[str, object] | None = None
) -> ValueSchema:
    """Compile the schema of one value, or raise `MessageError`.

    `where` prefixes error messages. String annotations are resolved in `module` and `scope`.
    """
    return _value_schema(_Compiler(scope).value_kind(annotation, where, module), where)


def _value_schema(kind: FieldKind, where: str) -> ValueSchema:
    pack = _at_top(kind.pack)
    accept = _accepting(kind)
    is_flat = kind.inline is not None and kind.pack is None
    takes_any = kind.name == ANY_NAME
    return ValueSchema(
        kind.name,
        lambda value: kind.check(value, 0),
        pack,
        pack if kind.pack_large is None else _at_top(kind.pack_large),
        lambda value: kind.unpack(value, 0),
        is_flat=is_flat,
        takes_any=takes_any,
        kind=kind,
        where=where,
        as_is=kind.types[0] if kind.types in _SAME_ON_THE_WIRE else None,
        accept=accept,
        always_valid=_ATOMS if takes_any else _ATOMS & {kind.exact},
        accept_locally=accept if is_flat else _accepting(kind, only_warns=True),
    )


def _accepting(kind: FieldKind, *, only_warns: bool = False) -> Callable[[Any], Any]:
    """Return `ValueSchema.accept`. With `only_warns` it logs one refusal, and raises none."""
    has_warned = False

    def check_untyped(value: object, depth: int) -> None:
        if wire_name(type(value)) is None:
            kind.check(value, depth)
        else:
            schema_of(type(value)).check(value, 1)  # at depth 0 it would replace numpy scalars

    check = check_untyped if kind.name == ANY_NAME else kind.check

    def convert(value: object) -> object:
        nonlocal has_warned
        try:
            plain = without_numpy(value)
            check(plain, 0)
        except Exception as error:
            if not only_warns:
                raise
            if not has_warned:
                has_warned = True
                text = "a reply would be refused if its asker were in another process"
                logger.warning(text, extra={"error": str(error)})
            return value
        return plain

    # Skip the wrapper of a record's check, which only improves the error.
    record = _compiled.get(kind.record)
    quick_check, depth = (check, 0) if record is None else (record.check, 1)

    def accept(value: object) -> object:
        try:
            quick_check(value, depth)
        except Exception:  # noqa: BLE001 - `convert` meets the same error
            return convert(value)
        return value

    return accept


def _at_top(pack: Convert | None) -> Callable[[Any], Any]:
    return (lambda value: value) if pack is None else (lambda value: pack(value, 0))


class _Checks(dict[type, Callable[[Any], None]]):
    """Maps a type to its check. Other classes than `@message` stay local and are not checked."""

    def __missing__(self, cls: type) -> Callable[[Any], None]:
        if wire_name(cls) is None:
            self[cls] = _no_check
        else:
            self[cls] = schema_of(cls).check
        return self[cls]


def _no_check(_value: object) -> None:
    return None


CHECKS: dict[type, Callable[[Any], None]] = _Checks()
"""`CHECKS[type(value)](value)` is the cheapest way to check an outgoing message."""


def _hints(
    cls: type, scope: Mapping[str, object] | None, where: str | None = None
) -> dict[str, Any]:
    try:
        if is_model(cls):
            return model_annotations(cls, dict(scope or {}))
        localns = dict(scope) if scope else None
        return typing.get_type_hints(cls, localns=localns, include_extras=is_typed_dict(cls))
    except Exception as error:
        raise MessageError(
            f"{where or cls.__qualname__}: an annotation cannot be resolved ({error}); define the "
            f"type at module level, before the class"
        ) from error


class _Compiler:
    """Compiles one class and the classes in its fields; `scope` resolves names of local ones.

    With `only_checks` it generates and caches nothing.
    """

    def __init__(self, scope: Mapping[str, object] | None, *, only_checks: bool = False) -> None:
        self._scope = scope
        self._only_checks = only_checks
        self._checked: set[Any] = set()
        self._in_progress: list[Any] = []

    def schema[T](self, cls: type[T]) -> Schema[T]:
        known = _compiled.get(cls)
        if known is not None:
            return known
        result = generate(get_origin(cls) or cls, self.field_kinds(cls), _kinds_of)
        _compiled[cls] = result
        return result

    def field_kinds(self, record: Any) -> list[tuple[Field, FieldKind]]:
        cls = get_origin(record) or record
        self._enter(record)
        try:
            hints = _hints(cls, defining_scope(cls) or self._scope)
            if is_model(cls):
                return [
                    (f, self._model_field_kind(cls, f.name, hints[f.name])) for f in fields_of(cls)
                ]
            bindings = self._bindings(record)
            return [
                (
                    f,
                    self.kind(
                        self._expand(hints[f.name], bindings[f.name]), f"{cls.__name__}.{f.name}"
                    ),
                )
                for f in fields_of(cls)
            ]
        finally:
            self._in_progress.pop()

    def _enter(self, record: Any) -> None:
        cls = get_origin(record)
        if cls and [*map(get_origin, self._in_progress)].count(cls) >= _VERSIONS_NESTED_MAX:
            raise MessageError(f"{cls.__name__} contains ever deeper versions of itself")
        self._in_progress.append(record)

    def _bindings(self, record: Any) -> Mapping[str, Bindings]:
        """Return, for each field, the type arguments of the class that declares it."""
        by_class = bindings_by_class(record, self._argument)
        found = defaultdict[str, Bindings](dict)
        for cls, bindings in by_class.items():  # bases first
            is_flat = is_typed_dict(cls)  # it repeats the annotations of its bases
            for name in own_annotations(cls) if any(by_class.values()) else ():
                found[name] = {**found[name], **bindings} if is_flat else bindings
        return found

    def _argument(self, annotation: Any, bindings: Bindings, cls: type) -> Any:
        try:
            return self._expand(self._resolve(annotation, cls.__module__), bindings)
        except MessageError:  # it matters only if a field has this type
            return _Unresolved

    def _expand(self, annotation: Any, bindings: Bindings) -> Any:
        try:
            return expanded(annotation, bindings, self._resolve)
        except NameError as error:  # the value of an alias is evaluated lazily
            raise MessageError(f"{annotation} cannot be resolved ({error})") from error

    def _resolve(self, annotation: Any, module: str, where: str | None = None) -> Any:
        holder = type(
            "Holder", (), {"__annotations__": {"value": annotation}, "__module__": module}
        )
        return _hints(holder, self._scope, where or str(annotation))["value"]

    def _model_field_kind(self, cls: type, name: str, annotation: Any) -> FieldKind:
        """A type that `_FormerCompiler` refuses is stored in pydantic's form, if it has one."""
        where = f"{cls.__name__}.{name}"
        try:
            _FormerCompiler(self._scope, only_checks=True).kind(annotation, where)
            kind = self.kind(annotation, where)
        except MessageError as error:
            if isinstance(error.__cause__, NameError):
                raise
        else:
            if not holds_enum_values(cls, kind) and not self._has_init_false(annotation, set()):
                return kind
        try:
            return adapted_kind(_compilers(self._scope, cls), name, where)
        except MessageError:
            with contextlib.suppress(MessageError):
                return self.kind(self._expand(annotation, {}), where)
            raise

    def _has_init_false(self, annotation: Any, seen: set[type]) -> bool:
        """Inside a model, such a dataclass is stored in its JSON form."""
        annotation = _underlying(annotation)
        cls = get_origin(annotation) or annotation
        parts = [*get_args(annotation)]
        if isinstance(cls, type) and cls not in seen and not is_model(cls):
            seen.add(cls)
            if is_record(cls) and not all(field.is_argument for field in fields_of(cls)):
                return True
            if is_record(cls) or is_typed_dict(cls):
                parts += _hints(cls, defining_scope(cls) or self._scope).values()
        return any(self._has_init_false(part, seen) for part in parts)

    def value_kind(self, annotation: Any, where: str, module: str) -> FieldKind:
        return self.kind(self._expand(self._resolve(annotation, module, where), {}), where)

    def answer_kind(self, cls: type) -> FieldKind:
        where = f"answer to {cls.__name__}"
        declared = answer_annotation(cls)
        if declared is None:
            return fields.any_kind(where)
        by_class = bindings_by_class(cls, self._argument)
        owners = (
            base
            for base in cls.__mro__
            if any(get_origin(each) is Ask for each in vars(base).get("__orig_bases__", ()))
        )
        annotation = self._resolve(declared, cls.__module__, where)
        return self.kind(self._expand(annotation, by_class.get(next(owners), {})), where)

    def kind(self, annotation: Any, where: str) -> FieldKind:
        annotation = _underlying(annotation)
        origin = get_origin(annotation) or annotation
        args = get_args(annotation)
        if annotation is None or annotation is type(None):
            return fields.none_kind(where)
        if annotation is float:
            return fields.float_kind(where)
        if annotation in (str, int, bool, bytes):
            return fields.atom(annotation, where)
        if annotation is Any or annotation is object:
            return fields.any_kind(where)
        if origin is Union or origin is types.UnionType:
            return self._union(args, where)
        if origin is Literal:
            return self._literal(args, where)
        if isinstance(origin, type):
            is_bare = origin is annotation
            found = self._container(origin, (Any, ...) if is_bare else args, where)
            found = found or self._class(annotation, where) or self._other(origin, args, where)
            if found is not None:
                return found
        text = annotation.__qualname__ if isinstance(annotation, type) else str(annotation)
        raise MessageError(
            f"{where}: {text} cannot be serialized; use str, int, float, bool, bytes, None, list, "
            f"dict, tuple, set, Enum, Literal, datetime, date, time, timedelta, UUID, Decimal, "
            f"Path, ndarray, ActorRef, a dataclass, named tuple, TypedDict or pydantic model of "
            f"these, or a union"
        )

    def _container(self, origin: type, args: tuple[Any, ...], where: str) -> FieldKind | None:
        if origin is dict:
            key, value = (str, Any) if args == (Any, ...) else args
            return containers.dict_kind(
                self.kind(key, f"{where} key"), self.kind(value, f"{where}[*]"), where
            )
        if origin is tuple and args[1:] != (...,):
            items = [self.kind(arg, f"{where}[{i}]") for i, arg in enumerate(args)]
            return containers.fixed_tuple_kind(items, where)
        if origin is list or origin is tuple or origin is set or origin is frozenset:
            item = self.kind(args[0], f"{where}[*]")
            if origin is list:
                return containers.list_kind(item, where)
            if origin is tuple:
                return containers.tuple_kind(item, where)
            return containers.set_kind(origin, item, where)
        return None

    def _other(self, cls: type, args: tuple[Any, ...], where: str) -> FieldKind | None:
        if cls is deque:
            return containers.deque_kind(self.kind(args[0] if args else Any, f"{where}[*]"), where)
        if cls in (Mapping, MutableMapping, OrderedDict, Counter, frozendict):
            args = (*(args or (str,)), int) if cls is Counter else args or (str, Any)
            plain = self.kind(types.GenericAlias(dict, args), where)
            return containers.mapping_kind(dict if cls in (Mapping, MutableMapping) else cls, plain)
        return text_kind(cls, where) or numpy_kind(cls, args, where)

    def _class(self, annotation: Any, where: str) -> FieldKind | None:
        cls = get_origin(annotation) or annotation
        record = annotation if get_args(annotation) else cls
        scalar = SCALARS.get(f"{cls.__module__}.{cls.__qualname__}")
        if scalar is not None:
            return scalar(where)
        if issubclass(cls, Extension):
            return fields.extension_kind(cls, where)
        if issubclass(cls, enum.Enum):
            return enum_kind(cls, where)
        if is_record(cls):
            return self._nested(record, where)
        return self._typed_dict(record, where) if is_typed_dict(cls) else None

    def _typed_dict(self, record: Any, where: str) -> FieldKind:
        cls = get_origin(record) or record
        outer = reversed(self._in_progress)
        if record in takewhile(lambda each: is_typed_dict(get_origin(each) or each), outer):
            raise MessageError(f"{where}: {cls.__name__} contains itself; make it a dataclass")
        check_no_extra_items(cls, where)
        self._enter(record)
        try:
            hints = _hints(cls, self._scope)
            bindings = self._bindings(record)
            keys = {key: unqualified(cls, key, hint) for key, hint in hints.items()}
            kinds = {
                key: self.kind(self._expand(of, bindings[key]), f"{cls.__name__}.{key}")
                for key, (of, _) in keys.items()
            }
        finally:
            self._in_progress.pop()
        required = frozenset(key for key, (_, is_required) in keys.items() if is_required)
        return typed_dict_kind(cls.__name__, kinds, required, where)

    def _nested(self, cls: Any, where: str) -> FieldKind:
        name = wire_name(get_origin(cls) or cls)
        if self._only_checks and cls not in self._checked and cls not in self._in_progress:
            self.field_kinds(cls)
            self._checked.add(cls)  # a class that has failed must fail again
        if self._only_checks or cls in self._in_progress:  # its functions do not exist yet
            return fields.class_kind(
                cls,
                name,
                where,
                lambda value, depth: schema_of(cls).check(value, depth),
                lambda value, depth: schema_of(cls).pack(value, depth),
                lambda value, depth: schema_of(cls).pack_with_large(value, depth),
                lambda value, depth: schema_of(cls).unpack(value, depth),
            )
        result: Any = self.schema(cls)
        large = None if result.pack_with_large is result.pack else result.pack_with_large
        return fields.class_kind(cls, name, where, result.check, result.pack, large, result.unpack)

    def _literal(self, values: tuple[Any, ...], where: str) -> FieldKind:
        return literal_kind(values, lambda cls: self.kind(cls, where), where)

    def _union(self, args: tuple[Any, ...], where: str) -> FieldKind:
        members = _members(args)
        if Any in members or object in members:
            return fields.any_kind(where)
        literals = [arg for arg in members if get_origin(arg) is Literal]
        found = [self.kind(arg, where) for arg in members if arg not in literals]
        if literals:
            values = [value for literal in literals for value in get_args(literal)]
            found.append(self._literal(tuple(values), where))
        return union_kind(found, where)


class _Unresolved:
    """Stands for a type argument of a base class whose name is not defined."""


class _FormerCompiler(_Compiler):
    """Refuses the annotations that the format leaves to pydantic in a model's field."""

    def _expand(self, annotation: Any, bindings: Bindings) -> Any:
        return annotation

    def _other(self, cls: type, args: tuple[Any, ...], where: str) -> None:
        return None

    def _model_field_kind(self, cls: type, name: str, annotation: Any) -> FieldKind:
        return fields.any_kind(name)  # a nested model chooses the forms of its own fields


def _compilers(scope: Mapping[str, object] | None, model: type) -> Compilers:
    return Compilers(
        model,
        lambda of, where: _value_schema(_ExactCompiler(scope, model).kind(of, where), where),
        lambda of, where: _NativeCompiler(scope, model).kind(of, where),
        lambda of, where: _value_schema(_NativeCompiler(scope, model).kind(of, where), where),
        schema_of,
    )


class _ExactCompiler(_Compiler):
    """Compiles the exact form of a field of `model`; see `node.serialization.adapted`."""

    def __init__(self, scope: Mapping[str, object] | None, model: type) -> None:
        super().__init__(scope)
        self._model = model

    def kind(self, annotation: Any, where: str) -> FieldKind:
        origin = get_origin(annotation)
        args = get_args(annotation)
        if origin in (Sequence, MutableSequence, Mapping, MutableMapping):
            annotation = types.GenericAlias(list if len(args) == 1 else dict, args)
        try:
            kind = super().kind(annotation, where)
        except MessageError:
            return self._left_to_pydantic(annotation, where)
        if origin is Mapping:
            kind = containers.mapping_kind(dict, kind)
        is_plain = not holds_enum_values(self._model, kind)
        return kind if is_plain else self._left_to_pydantic(annotation, where)

    def _left_to_pydantic(self, annotation: Any, where: str) -> FieldKind:
        return json_kind(_compilers(self._scope, self._model), annotation, where)

    def _other(self, cls: type, args: tuple[Any, ...], where: str) -> FieldKind | None:
        return None

    def _nested(self, cls: Any, where: str) -> FieldKind:
        kind = _Compiler(self._scope).kind(cls, where)
        return dataclasses.replace(kind, tag=kind.tag or kind.name)


class _NativeCompiler(_ExactCompiler):
    """Compiles the native kind of a field of `model`, with more types than the exact form."""

    def __init__(self, scope: Mapping[str, object] | None, model: type) -> None:
        super().__init__(scope, model)
        self._within: list[Any] = []

    def kind(self, annotation: Any, where: str) -> FieldKind:
        if annotation in self._within or len(self._within) >= DEPTH_MAX:  # a recursive alias
            return self._left_to_pydantic(annotation, where)
        if get_origin(annotation) is Annotated and not records_in(annotation):
            leaf = self._left_to_pydantic(annotation, where)
            if leaf.adapted.has_serializers or leaf.adapted.has_validators:
                return leaf
        self._within.append(annotation)
        try:
            return super().kind(bare(annotation), where)
        finally:
            self._within.pop()

    def _union(self, args: tuple[Any, ...], where: str) -> FieldKind:
        return super()._union(_bare_members(args), where)

    def _other(self, cls: type, args: tuple[Any, ...], where: str) -> FieldKind | None:
        return _Compiler._other(self, cls, args, where)


def _bare_members(args: tuple[Any, ...], depth: int = 0) -> tuple[Any, ...]:
    """Flatten the unions that aliases hide."""
    found: list[Any] = []
    for arg in args:
        is_union = get_origin(bare(arg)) in (Union, types.UnionType) and depth < DEPTH_MAX
        found += _bare_members(get_args(bare(arg)), depth + 1) if is_union else [arg]
    return tuple(found)


def _underlying(annotation: Any) -> Any:
    """Return the type that underlies a `NewType` or `Annotated`."""
    while True:
        if isinstance(annotation, typing.NewType):
            annotation = annotation.__supertype__
        elif get_origin(annotation) is Annotated:
            annotation = annotation.__origin__
        else:
            return annotation


def _members(args: tuple[Any, ...]) -> list[Any]:
    """Return the distinct members of a union, flattening nested unions."""
    found: dict[Any, None] = {}
    for arg in map(_underlying, args):
        inner = get_origin(arg) in (Union, types.UnionType)
        found.update(dict.fromkeys(_members(get_args(arg)) if inner else [arg]))
    return list(found)
