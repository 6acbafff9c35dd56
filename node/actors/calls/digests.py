"""The digest of a keyed message: one hash, which is all that a receipt of release 0.2 has.

A digest shows whether a repeated key came with the same content. Newer receipts have a fingerprint.
"""

import dataclasses
import datetime
import decimal
import enum
import itertools
import sys
from collections.abc import Callable
from hashlib import blake2b
from types import MappingProxyType
from typing import Any

from node.actors.ref import ActorRef
from node.serialization.models import is_model
from node.serialization.numpy_kinds import array_bytes
from node.serialization.numpy_scalars import is_equal, without_numpy
from node.serialization.registry import wire_name

SPELLINGS_MAX = 256
_EXPONENT_LIMIT = 1000  # the ratio of a `Decimal` has about as many digits as its exponent says

Spell = Callable[[type, str], str]  # the name to use for a field or a member of a class


def _current_name(_cls: type, name: str) -> str:
    return name


def digest_of(message: object, spell: Spell = _current_name) -> bytes:
    """Return a hash of a message's content that is the same in every process and release.

    It ignores refs, and fields that have their default value, so adding a field keeps it.
    """
    text = ascii((wire_name(type(message)), canonical(message, spell)))
    return blake2b(text.encode(), digest_size=16).digest()


def call_digest(path: str, message: object) -> bytes:
    """Identify a call by its recipient and content. A declared rename of a field keeps it."""
    return path.encode() + digest_of(message, _original_field_name)


def _original_field_name(cls: type, name: str) -> str:
    former: dict[str, str | None] = getattr(cls, "__former_fields__", {})
    return next((old for old, new in former.items() if new == name), name)


def has_digest(message: object, digest: bytes) -> bool:
    """Return whether the message has this digest, with its current or its former names."""
    choices: dict[tuple[type, str], list[str]] = {}

    def note_former_names(cls: Any, name: str) -> str:
        if issubclass(cls, enum.Enum):
            members = cls.__members__
            former = [old for old, each in members.items() if each.name == name != old]
        else:
            former = [
                old for old, new in getattr(cls, "__former_fields__", {}).items() if new == name
            ]
        choices[cls, name] = [name, *former]
        return name

    def spelling_with(names: tuple[str, ...]) -> Spell:
        chosen = dict(zip(choices, names, strict=True))
        return lambda cls, name: chosen[cls, name]

    if digest_of(message, note_former_names) == digest:
        return True
    others = itertools.islice(itertools.product(*choices.values()), 1, SPELLINGS_MAX)
    return any(digest_of(message, spelling_with(names)) == digest for names in others)


def canonical(value: Any, spell: Spell = _current_name) -> object:
    """Return a form of a value that leaves out what serialization may change.

    Stored digests and derived keys are hashes of this form, so no case may ever change.
    """
    cls: Any = type(value)
    if value is None or cls in (str, int, bool, bytes):
        return value
    if isinstance(value, enum.Enum):
        return spell(cls, value.name)
    if isinstance(value, float):
        return int(value) if value.is_integer() else value.hex()  # a float field accepts an int
    if dataclasses.is_dataclass(value):
        given = _given_in_dataclass(value)
        return sorted((spell(cls, name), canonical(item, spell)) for name, item in given)
    if is_model(cls):
        given = _given_in_model(value)
        return sorted((spell(cls, name), canonical(item, spell)) for name, item in given)
    if isinstance(value, dict | MappingProxyType | frozendict):
        return sorted(ascii((canonical(k, spell), canonical(v, spell))) for k, v in value.items())
    if isinstance(value, set | frozenset):
        return sorted(ascii(canonical(item, spell)) for item in value)
    if isinstance(value, list | tuple):
        return [canonical(item, spell) for item in value]
    return _canonical_leaf(value, spell)


def _given_in_dataclass(record: Any) -> list[tuple[str, object]]:
    """Return the names and values of the fields that differ from their defaults."""
    given = []
    for field in dataclasses.fields(record):
        value = getattr(record, field.name)
        if not is_default(field, value):
            given.append((field.name, value))
    return given


def _given_in_model(model: Any) -> list[tuple[str, object]]:
    """Like `_given_in_dataclass`, but a pydantic field also counts if it was set to its default."""
    defaults = {name: info.default for name, info in type(model).model_fields.items()}
    return [(k, v) for k, v in model if k in model.model_fields_set or v != defaults.get(k)]


def _canonical_leaf(value: Any, spell: Spell) -> object:
    """Return a value's text, or another form if the text does not identify the value."""
    if isinstance(value, datetime.datetime) and value.utcoffset() is not None:
        return value.astimezone(datetime.UTC).isoformat()
    if isinstance(value, decimal.Decimal) and value.is_finite():
        return value.as_integer_ratio() if abs(value.adjusted()) < _EXPONENT_LIMIT else str(value)
    if (numpy := sys.modules.get("numpy")) is not None:
        if type(value) is getattr(numpy, "ndarray", None):  # its text leaves out items
            return blake2b(array_bytes(value)).hexdigest()
        if not isinstance(value, str | bytes) and (plain := without_numpy(value)) is not value:
            return canonical(plain, spell)
    return None if isinstance(value, ActorRef) else str(value)


def is_default(field: dataclasses.Field[Any], value: object) -> bool:
    """Return whether a digest leaves out this value of a field."""
    if field.default_factory in (list, dict, set, tuple, frozenset):
        return not value
    return field.default is not dataclasses.MISSING and is_equal(value, field.default)
