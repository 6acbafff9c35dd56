"""`DomainError`, and its serialized form.

The form is `[type name, text, wire names, shape, fields]`: the wire names of the class and its
bases, and the fields as msgpack. It starts like a plain failure.
"""

import dataclasses
import functools
import typing
from collections.abc import Sequence
from typing import Any, ClassVar, dataclass_transform

import msgpack

from node.errors import ActorFailedError, MessageError, TenureError
from node.serialization import definitions
from node.serialization.instances import set_field
from node.serialization.lazy_imports import import_if_pending
from node.serialization.messages import check_wire_name
from node.serialization.schema import schema_of
from node.serialization.shapes import SHAPES, Shape
from node.serialization.signatures import own_annotations

ENCODED_BYTES_MAX = 32 * 1024
TEXT_MAX = 2_000
_FORM = [str, str, list, bytes, bytes]

_by_name: dict[str, type[DomainError]] = {}


@dataclass_transform(eq_default=False, field_specifiers=(dataclasses.field,))
class DomainError(TenureError):
    """Raise this or a subclass to decline a call. The command has not taken effect.

    An entity's changes are undone, and the caller gets an error of the same class. In a job, it
    fails the job without another attempt, and leaves its earlier steps in place::

        class SoldOutError(DomainError, name="stock.sold-out"):
            left: int

        class Stock(Entity[int], name="stock"):
            @command
            def take(self, count: int) -> None:
                if count > self.state:
                    raise SoldOutError(left=self.state)
                self.state -= count

        try:
            await client.entities(Stock)["tea"].take(3)
        except SoldOutError as error:
            left = error.left
        assert left == 0

    Annotated attributes are fields, as in a dataclass, and cannot hold refs. `name` identifies the
    class between processes; the default is its module and name. A caller that has not imported the
    class gets its nearest known base class. An actor that stores nothing keeps its changes.

    `status`, from 400 to 499, is the HTTP status with which a router answers the class and its
    subclasses. The default is 409.
    """

    _wire_name: ClassVar[str] = ""
    _http_status: ClassVar[int] = 409
    _shows_fields: ClassVar[bool] = False

    def __init_subclass__(
        cls, name: str | None = None, status: int | None = None, **kwargs: Any
    ) -> None:
        super().__init_subclass__(**kwargs)
        if status is not None:
            # Other statuses tell a caller that the request took effect, or may be repeated.
            if not isinstance(status, int) or not 400 <= status <= 499:
                raise ValueError(
                    f"{cls.__qualname__}: a DomainError refuses a request, so its status must be "
                    f"an integer from 400 to 499, not {status!r}"
                )
            cls._http_status = int(status)
        if name is not None:
            check_wire_name(name)
        cls._wire_name = name or definitions.default_wire_name(cls)
        if "__init__" in vars(cls):
            cls._shows_fields = False
        if own_annotations(cls):
            # `dataclass` would make a missing docstring from the signature, which can be a base's.
            cls.__doc__ = cls.__doc__ or cls.__name__
            declared = dataclasses.dataclass(eq=False, repr=False, init=False)(cls)
            if "__init__" not in vars(cls) and _field_names(declared):
                dataclasses.dataclass(eq=False, repr=False)(cls)
                cls._shows_fields = True
        definitions.register(_by_name, cls._wire_name, cls)

    if typing.TYPE_CHECKING:

        def __init__(self, *args: object) -> None: ...

    def __str__(self) -> str:
        if not self._shows_fields:
            return super().__str__()
        return ", ".join(f"{name}={getattr(self, name)!r}" for name in _field_names(type(self)))

    def __reduce__(self) -> tuple[Any, ...]:
        state = object.__getstate__(self)
        slots = state[1] if isinstance(state, tuple) else {}
        return _without_constructor, (type(self), self.args), vars(self) | slots


def http_statuses() -> dict[str, int]:
    """Return the status of each class that this process has imported, by its wire name."""
    return {name: cls._http_status for name, cls in _by_name.items()}


def _without_constructor(cls: type[DomainError], args: tuple[object, ...]) -> DomainError:
    error = cls.__new__(cls)
    error.args = args
    return error


def _field_names(cls: Any) -> list[str]:
    return [each.name for each in dataclasses.fields(cls)] if dataclasses.is_dataclass(cls) else []


@functools.cache
def _record_of(cls: Any) -> Any:
    """Return a plain dataclass with the error's fields, which has a schema and a shape."""
    try:
        hints = typing.get_type_hints(cls)
    except NameError as error:
        raise MessageError(
            f"{cls.__qualname__}: an annotation cannot be resolved ({error}); define the type at "
            f"module level"
        ) from error
    fields = [
        (
            each.name,
            hints[each.name],
            dataclasses.field(
                default=dataclasses.MISSING if isinstance(each.default, property) else each.default,
                default_factory=each.default_factory,
            ),
        )
        for each in (dataclasses.fields(cls) if dataclasses.is_dataclass(cls) else ())
    ]
    namespace = {key: getattr(cls, key, {}) for key in ("__former_fields__", "__former_defaults__")}
    return dataclasses.make_dataclass(cls.__name__, fields, namespace=namespace, kw_only=True)


def encode_error(error: DomainError) -> list[Any]:
    """Return the serialized form. Raises `MessageError` if a field cannot be sent."""
    if "_received" in vars(error):
        return list(vars(error)["_received"])
    cls: Any = type(error)
    record = _record_of(cls)
    names = _field_names(cls)
    if others := [name for name in vars(error) if name not in names and name[0] != "_"]:
        raise MessageError(f"{cls.__name__}.{others[0]} is not a field: annotate it in the class")
    schema = schema_of(record)
    try:
        fields = record(**{name: getattr(error, name) for name in names})
        schema.check(fields)
        data = msgpack.packb(schema.pack(fields))
        text = str(error)[:TEXT_MAX].encode(errors="replace").decode()
    except MessageError:
        raise
    except Exception as cause:
        raise MessageError(f"{cls.__name__} cannot be serialized ({cause})") from cause
    if (size := len(data) + len(SHAPES[record])) > ENCODED_BYTES_MAX:
        raise MessageError(
            f"{cls.__name__} has {size} bytes, and the limit of an error is {ENCODED_BYTES_MAX}; "
            f"return large data as a reply"
        )
    bases = [name for base in cls.__mro__ if (name := vars(base).get("_wire_name"))]
    return [cls.__name__, text, bases, SHAPES[record], data]


def decode_error(form: list[Any], modules: Sequence[object] = ()) -> TenureError:
    """Rebuild an error without calling its constructor. `form` starts with two strings.

    `modules` are those of its classes, which this process may have imported lazily.
    """
    type_name, text = form[:2]
    if list(map(type, form[:5])) != _FORM:
        return ActorFailedError(type_name, text)
    names, shape, data = form[2:5]
    if names and str(names[0]) not in _by_name:
        import_if_pending(type_name, [*modules, *names])  # a default name begins with its module
    error = DomainError(f"{type_name}: {text}")
    for name in names:
        cls: Any = _by_name.get(name) if type(name) is str else None
        if cls is None:
            continue
        try:
            fields = Shape(shape).read(msgpack.unpackb(data, strict_map_key=False), _record_of(cls))
            rebuilt = _without_constructor(cls, (text,))
            for field in _field_names(cls):
                set_field(rebuilt, field, getattr(fields, field))
        except ValueError, TypeError, RecursionError, msgpack.UnpackException:
            continue  # the class has changed incompatibly
        error = rebuilt
        if name == names[0]:
            return error
        break
    vars(error)["_received"] = form[:5]  # if it is raised again, the next asker may know the class
    return error


def is_misread(error: DomainError, *, was_known: bool = False) -> bool:
    """Return whether a received error lacks a class that this code has, or once had."""
    if "_received" not in vars(error) or not (names := vars(error)["_received"][2]):
        return False  # a plain `DomainError` has no names
    known = (_by_name.get(name) for name in names if type(name) is str)
    return was_known or next(filter(None, known), DomainError) is not type(error)


def has_unread_fields(error: DomainError) -> bool:
    """Return whether an error was sent with fields, but could not be read as its own class."""
    return "_received" in vars(error) and vars(error)["_received"][4] != msgpack.packb([])


def for_asker(error: DomainError) -> TenureError:
    """Return a copy for the asker, which is the same wherever the actor runs."""
    try:
        return decode_error(encode_error(error))
    except MessageError as refusal:
        return ActorFailedError("MessageError", str(refusal))
