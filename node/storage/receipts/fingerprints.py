"""Recognise a repeat of a keyed message, also when its class has changed since the first one.

One hash of the whole message cannot do that, and storing the message would keep data that its
events leave out. So a receipt has a *fingerprint* with one hash per field. It is msgpack, and part
of the journal's format:

- The fingerprint is `[column of the message, ignored]`. `ignored` names the fields that the
  sender's classes had and the receiver's lacked.
- A *column* describes all values at one path, such as the price of every line of an order. It is
  `[hash, members, classes]`, or only the hash if it has no enum members and no records. In the
  hashed text a record is the index of its class, and an enum member is its value.
- `members` is `[[value, [name, alias, ...]], ...]`.
- A class is `[wire name, name, former fields, {field: [column, usage, hash of was set or nil]}]`.
"""

import dataclasses
import enum
import functools
from hashlib import blake2b
from types import MappingProxyType
from typing import Any

import msgpack

from node.actors.calls.digests import canonical, digest_of, has_digest, is_default
from node.errors import MessageError
from node.journal.store import Receipt
from node.serialization.class_fields import fields_of
from node.serialization.fields import Field, FieldKind
from node.serialization.models import FIELDS_SET, is_model
from node.serialization.registry import wire_name
from node.serialization.schema import schema_of
from node.serialization.shapes import SHAPES, field_names
from node.storage.formats.records import stored_fingerprint

FINGERPRINT_BYTES_MAX = 32 * 1024
_REQUIRED, _GIVEN, _DEFAULT = range(3)  # the usage of a field
_FIELD_ENDS = [msgpack.packb(usage) + msgpack.packb(None) for usage in range(3)]
_ATOMS = frozenset({type(None), bool, int, str, bytes})

Classes = frozenset[type]


def fingerprint_of(message: object, sender_shape: bytes | None = None) -> bytes | None:
    """Return the fingerprint, or None if it would exceed `FINGERPRINT_BYTES_MAX`.

    `sender_shape` is given if the message was converted from another version of its class.
    """
    column = _describe([message], frozenset({type(message)}))
    data: bytes = msgpack.packb([column, sorted(_ignored(message, sender_shape))])
    return data if len(data) <= FINGERPRINT_BYTES_MAX else None


def hashes_of(message: object, sender_shape: bytes | None = None) -> tuple[bytes, bytes | None]:
    """Return the results of `digest_of` and `fingerprint_of`, in a fraction of their time."""
    template = None if sender_shape is not None else _template(type(message))  # type: ignore[arg-type]
    if template is None:
        return digest_of(message), fingerprint_of(message, sender_shape)
    digest_start, start, fields = template
    given, parts = [], [start]
    for name, label, key, declared, defaults, inner in fields:
        value = getattr(message, name)
        if type(value) in _ATOMS:
            text = ascii(value)
            column = b"\xc4\x08" + blake2b(f"[{text}]".encode(), digest_size=8).digest()
        else:
            text, column = ascii(canonical(value)), msgpack.packb(_describe([value], inner))
        if declared is None or not is_default(declared, value):
            given.append(f"{label}{text})")
        usage = _REQUIRED if defaults is None else _DEFAULT if _is_in(value, defaults) else _GIVEN
        parts += (key, column, _FIELD_ENDS[usage])
    given.sort()
    digest = blake2b(f"{digest_start}{', '.join(given)}])".encode(), digest_size=16).digest()
    data = b"".join(parts) + b"\x90"
    return digest, data if len(data) <= FINGERPRINT_BYTES_MAX else None


@functools.lru_cache(maxsize=1024)
def _template(cls: type) -> tuple[str, bytes, list[tuple[Any, ...]]] | None:
    """Return the parts of both hashes that all instances of a dataclass share."""
    if not dataclasses.is_dataclass(cls) or not all(n.isascii() for n in cls.__dataclass_fields__):
        return None
    fields = []
    for declared, (field, inner) in zip(dataclasses.fields(cls), _fields(cls), strict=True):
        name, defaults = field.name, None if field.if_absent is None else _defaults(field)
        optional = declared if field.has_default else None
        fields.append(
            (name, f"({name!r}, ", msgpack.packb(name) + b"\x93", optional, defaults, inner)
        )
    described = [wire_name(cls), cls.__name__, _former(cls), None]
    start = msgpack.packb([[_hash([("record", 0)]), [], [described]], None]).removesuffix(
        b"\xc0\xc0"
    )
    return f"({wire_name(cls)!a}, [", start + msgpack.Packer().pack_map_header(len(fields)), fields


@functools.lru_cache(maxsize=1024)
def blank_fingerprint(cls: type) -> bytes:
    """Return a fingerprint that ignores all fields, for a key that only one message can have."""
    column = [_hash([("record", 0)]), [], [[wire_name(cls), "", {}, {}]]]
    names = [*(field.name for field, _ in _fields(cls)), *_former(cls)]
    data: bytes = msgpack.packb([column, names])
    return data


def is_repeat(receipt: Receipt, message: object, sender_shape: bytes | None = None) -> bool:
    """Return whether the message has the content of the one that this receipt answers."""
    fingerprint = stored_fingerprint(receipt.answer)
    if fingerprint is None:
        return has_digest(message, receipt.digest)
    column, ignored = msgpack.unpackb(fingerprint)
    unseen = {*ignored, *_ignored(message, sender_shape)}
    return _matches(column, [message], frozenset({type(message)}), unseen)


def is_same_class(receipt: Receipt, message: object) -> bool:
    """Return whether a receipt is known to answer a message with this one's wire name."""
    fingerprint = stored_fingerprint(receipt.answer)
    if fingerprint is None:
        return False
    (_, _, classes), _ = msgpack.unpackb(fingerprint)
    return bool(classes[0][0] == wire_name(type(message)))


def _ignored(message: object, sender_shape: bytes | None) -> frozenset[str]:
    if sender_shape is None:
        return frozenset()
    return field_names(sender_shape) - field_names(SHAPES[type(message)])


class _Column:
    """Hashes values, and collects their records by class.

    With `stored` members, it writes each enum member as the writer of those would have.
    """

    def __init__(self, values: list[Any], declared: Classes, stored: list[Any] | None) -> None:
        self._declared = declared
        self._stored = stored
        self.records: dict[type, list[Any]] = {}
        self.members: dict[enum.Enum, list[Any]] = {}
        self.hash = _hash([self._text(value, self.records) for value in values])

    def _text(self, value: Any, records: dict[type, list[Any]]) -> object:
        cls = type(value)
        if cls in _ATOMS:
            return value
        if isinstance(value, enum.Enum):
            return self._member(value)
        # A named tuple in a field of type `tuple` is a plain tuple on another member.
        if cls in self._declared or dataclasses.is_dataclass(cls) or is_model(cls):
            records.setdefault(cls, []).append(value)
            return "record", list(records).index(cls)
        if isinstance(value, dict | MappingProxyType | frozendict):
            keys = sorted(value, key=self._order)
            return "dict", [[self._text(k, records), self._text(value[k], records)] for k in keys]
        if isinstance(value, set | frozenset):
            value = sorted(value, key=self._order)
        if isinstance(value, list | tuple):
            return [self._text(item, records) for item in value]
        return canonical(value)

    def _order(self, value: object) -> tuple[str, ...]:
        if type(value) in _ATOMS:
            return (ascii(value),)
        return ascii(self._text(value, {})), ascii(canonical(value))

    def _member(self, member: enum.Enum) -> object:
        if member not in self.members:
            names = [name for name, each in type(member).__members__.items() if each is member]
            is_plain = type(member.value) is str or (
                type(member.value) is int and abs(member.value) < 2**63
            )
            value = member.value if is_plain else member.name or ascii(member)
            if self._stored:
                known = (stored for stored, aliases in self._stored if {*names} & {*aliases})
                value = next(known, ("member", names) if names else value)
            self.members[member] = [value, names]
        return self.members[member][0]


def _hash(text: object) -> bytes:
    return blake2b(ascii(text).encode(), digest_size=8).digest()


@functools.lru_cache(maxsize=1024)
def _fields(cls: type) -> list[tuple[Field, Classes]]:
    """Return the fields of a class, each with the record classes that its type names."""
    found: list[tuple[Field, Classes]]
    try:
        found = [(field, _classes(kind)) for field, kind in schema_of(cls).fields]
    except MessageError:  # only pydantic can serialize it
        found = [(field, frozenset()) for field in fields_of(cls)]
    return [each for each in found if each[0].name != FIELDS_SET]


def _classes(kind: FieldKind) -> Classes:
    own = {"class": kind.types, "adapted": kind.values}.get(kind.form, ())
    return frozenset(own).union(*map(_classes, kind.parts))


def _usage(field: Field, values: list[Any]) -> int:
    if field.if_absent is None:
        return _REQUIRED
    defaults = _defaults(field)
    return _DEFAULT if all(_is_in(value, defaults) for value in values) else _GIVEN


def _is_in(value: object, defaults: list[object]) -> bool:
    try:
        return value in defaults
    except ValueError:  # an array has no truth value
        return False


def _defaults(field: Field) -> list[object]:
    defaults = [field.if_absent({})] if field.if_absent and field.is_constant else []
    return defaults + ([field.default()] if field.is_default_constant else [])


def _was_set(cls: Any, name: str, records: list[Any]) -> bytes | None:
    """A model tells a default that was passed from one that was not, as in a partial update."""
    info = cls.model_fields.get(name) if is_model(cls) else None
    if info is None or info.is_required() or info.default_factory is not None:
        return None
    return _hash([name in record.model_fields_set for record in records])


def _describe(values: list[Any], declared: Classes) -> object:
    if _ATOMS.issuperset(map(type, values)):
        return _hash(values)
    column, classes = _Column(values, declared, None), []
    for cls, records in column.records.items():
        fields = {}
        for field, inner in _fields(cls):
            items = [getattr(record, field.name) for record in records]
            was_set = _was_set(cls, field.name, records)
            fields[field.name] = [_describe(items, inner), _usage(field, items), was_set]
        classes.append([wire_name(cls), cls.__name__, _former(cls), fields])
    members = list(column.members.values())
    return [column.hash, members, classes] if members or classes else column.hash


def _former(cls: type) -> dict[str, str | None]:
    return dict(getattr(cls, "__former_fields__", {}))


def _matches(stored: Any, values: list[Any], declared: Classes, unseen: set[str]) -> bool:
    digest, members, classes = (stored, [], []) if type(stored) is bytes else stored
    column = _Column(values, declared, members)
    return column.hash == digest and all(
        _is_same_class(written, cls, declared) and _fields_match(written, cls, records, unseen)
        for written, (cls, records) in zip(classes, column.records.items(), strict=True)
    )


def _is_same_class(written: list[Any], cls: type, declared: Classes) -> bool:
    tag, name = written[:2]
    if tag is not None and wire_name(cls) is not None:
        return bool(tag == wire_name(cls))
    return name == cls.__name__ or all(other.__name__ != name for other in declared)


def _fields_match(written: list[Any], cls: type, records: list[Any], unseen: set[str]) -> bool:
    """Compare the fields of both versions. One that the other lacks must not have been used."""
    their_former, unmatched, former = written[2], dict(written[3]), _former(cls)
    has_added = False
    for field, inner in _fields(cls):
        items = [getattr(record, field.name) for record in records]
        names = [field.name, *(old for old, new in former.items() if new == field.name)]
        name = next((n for n in (*names, their_former.get(field.name)) if n in unmatched), None)
        has_default = _usage(field, items) == _DEFAULT
        if name is None:
            if field.name not in their_former and field.name not in unseen:
                has_added = True
                if not has_default:
                    return False
            continue
        column, usage, was_set = unmatched.pop(name)
        if was_set and _was_set(cls, field.name, records) not in (was_set, None):
            return False
        if not (has_default and usage == _DEFAULT) and not _matches(column, items, inner, unseen):
            return False
    # Next to an added field, a required one that is missing may have been renamed.
    used = (_GIVEN, _REQUIRED) if has_added else (_GIVEN,)
    return not any(
        usage in used and name not in former and name not in unseen
        for name, (_, usage, _) in unmatched.items()
    )
