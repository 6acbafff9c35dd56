"""The stored form of jobs, outbox entries and their outcomes. It is part of the journal's format.

A row's kind is that of its message. Its data is a msgpack array: a few items that depend on
the kind of row, and then the packed message as bytes. An outcome is stored like a receipt's answer.
"""

from typing import Any

import msgpack

from node.errors import ActorFailedError, MessageError, TenureError
from node.journal.store import Kind
from node.serialization.domain_errors import DomainError
from node.storage.formats import records

RESULT_RULE = "a result must have a type that a command can return"
_UNKNOWN_FORM = "the stored data has an unknown form; a later release may have written it"
_pack = msgpack.Packer().pack


class _Untyped:
    """Stands for a message whose reply may have any type."""


def decode_message(kind: Kind, payload: bytes) -> object:
    """Reverse `records.encode_message`. Raises `MessageError`."""
    return records.read_work(kind, records.unpack(payload))


def join(*parts: str | bytes | int | list[Any]) -> bytes:
    """Pack `parts` as a msgpack array, which is the form of a row's data."""
    data: bytes = _pack(parts)
    return data


def split(data: bytes, *types: type) -> list[Any]:
    """Reverse `join`. Raises `MessageError` unless the parts have these types."""
    parts = records.unpack(data)
    if type(parts) is not list or tuple(map(type, parts)) != types:
        raise MessageError(_UNKNOWN_FORM)
    return parts


def first_part[T](data: bytes, default: T) -> T:
    """Return the name or path that a row's data starts with, even if the rest is unknown."""
    try:
        parts = records.unpack(data)
    except MessageError:
        return default
    first: T = parts[0] if type(parts) is list and parts else default
    return first if type(first) is type(default) else default


def encode_result(value: object) -> bytes:
    """Serialize what a job has returned. Raises `MessageError`."""
    try:
        return records.encode_answer(_Untyped, value)
    except MessageError as error:
        why = str(error).removeprefix(f"answer to {_Untyped.__name__}: ")
        raise MessageError(f"{RESULT_RULE}: {why}") from None


def encode_error(error: TenureError) -> bytes:
    """Serialize an error that an asker could get."""
    if isinstance(error, DomainError):
        return records.encode_domain_error(error)
    if isinstance(error, ActorFailedError):
        return records.encode_failure(error.type_name, error.text)
    return records.encode_failure(type(error).__name__, str(error))


def decode_outcome(data: bytes) -> tuple[Any, TenureError | None]:
    """Return a stored result or error. Raises `MessageError`."""
    try:
        return records.decode_answer(_Untyped, data, lenient=False), None
    except (ActorFailedError, DomainError) as error:
        return None, error.with_traceback(None)


def last_part(data: bytes) -> bytes:
    """Return the serialized message of a row. Raises `MessageError`."""
    parts = records.unpack(data)
    if type(parts) is not list or not parts or type(parts[-1]) is not bytes:
        raise MessageError(_UNKNOWN_FORM)
    return parts[-1]
