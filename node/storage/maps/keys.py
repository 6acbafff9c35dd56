"""The keys of a map as bytes that sort as the keys do. This is part of the journal's format.

An `int` is 8 bytes with an offset of 2**63, and a `UUID` its 16 bytes. `bytes`, and `str` in UTF-8,
end with `00 00`, and have `00 FF` for each zero byte. A tuple is its parts in turn.
"""

from dataclasses import dataclass
from typing import Any
from uuid import UUID

from node.errors import MessageError
from node.serialization.schema import value_schema

KEY_BYTES_MAX = 1000

_TYPES: dict[str, type] = {"int": int, "str": str, "bytes": bytes, "UUID": UUID}
_INT_OFFSET = 1 << 63


@dataclass(frozen=True, slots=True)
class KeyForm:
    """One type of keys. `parts` has the names of their types."""

    parts: tuple[str, ...]
    is_tuple: bool

    @classmethod
    def of(cls, annotation: Any, module: str) -> KeyForm:
        """Raises `MessageError` for an unsupported type."""
        kind = value_schema(annotation, "key", module=module).kind
        is_tuple = kind.form == "fixed"
        parts = tuple(each.name for each in (kind.parts if is_tuple else (kind,)))
        if not parts or not _TYPES.keys() >= set(parts):
            raise MessageError(
                f"invalid key type {kind.name}: expected int, str, bytes, UUID, or a tuple of "
                f"these such as tuple[str, int]"
            )
        return cls(parts, is_tuple)

    def __str__(self) -> str:
        return f"tuple[{', '.join(self.parts)}]" if self.is_tuple else self.parts[0]

    def encode(self, key: Any, *, is_prefix: bool = False) -> bytes:
        """Raises `TypeError` or `ValueError`. A prefix has only the first parts of a tuple."""
        values = key if self.is_tuple else (key,)
        if not isinstance(values, tuple):
            raise self._wrong_type(key)
        names = self.parts[: len(values)] if is_prefix else self.parts
        if len(values) != len(names):
            raise self._wrong_type(key)
        data = b""
        for value, name in zip(values, names, strict=True):
            if not isinstance(value, _TYPES[name]) or type(value) is bool:
                raise self._wrong_type(key)
            data += _encode_part(value)
        if len(data) > KEY_BYTES_MAX:
            raise ValueError(
                f"invalid key {key!r:.80}: it takes {len(data)} bytes, and the limit is "
                f"{KEY_BYTES_MAX}; use a hash of it"
            )
        return data

    def _wrong_type(self, key: object) -> TypeError:
        return TypeError(f"invalid key {key!r:.80}: the keys of this map are {self}")

    def decode(self, data: bytes) -> Any:
        """Reverse `encode`."""
        values: list[object] = []
        for name in self.parts:
            if name == "int":
                values.append(int.from_bytes(data[:8]) - _INT_OFFSET)
                data = data[8:]
            elif name == "UUID":
                values.append(UUID(bytes=data[:16]))
                data = data[16:]
            else:
                escaped, _, data = data.partition(b"\0\0")
                raw = escaped.replace(b"\0\xff", b"\0")
                values.append(raw.decode() if name == "str" else raw)
        return tuple(values) if self.is_tuple else values[0]


def _encode_part(value: Any) -> bytes:
    if isinstance(value, int):
        if not -_INT_OFFSET <= value < _INT_OFFSET:
            raise ValueError(f"invalid key {value!r:.80}: expected -2**63 to 2**63 - 1")
        return (value + _INT_OFFSET).to_bytes(8)
    if isinstance(value, UUID):
        return value.bytes
    raw: bytes = value.encode() if isinstance(value, str) else value
    return raw.replace(b"\0", b"\0\xff") + b"\0\0"
