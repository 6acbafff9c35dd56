"""Show a value of the application as JSON data, in bounded time and size.

Only the standard library's own types are converted to text, so no `__repr__` of the application
runs. Whatever is left out is marked with an ellipsis.
"""

import dataclasses
import datetime
import decimal
import enum
import ipaddress
import json
import math
import pathlib
import uuid
from collections import deque
from collections.abc import Iterable
from itertools import islice

from node.actors.ref import ActorRef
from node.serialization.instances import attributes
from node.serialization.models import is_model

# At most this many items of one collection are shown.
ITEMS_MAX = 100
TEXT_MAX = 500
DEPTH_MAX = 12
CUT = "…"
_AS_TEXT = (datetime.date, datetime.time, datetime.timedelta, decimal.Decimal, uuid.UUID)
_ADDRESSES = (
    ipaddress.IPv4Address,
    ipaddress.IPv6Address,
    ipaddress.IPv4Network,
    ipaddress.IPv6Network,
)
# The punctuation around an item takes at most this many bytes.
_ITEM_BYTES = 8


def preview(value: object, bytes_max: int, *, is_part: bool = False) -> object:
    """Return data whose JSON text has about `bytes_max` bytes at most.

    A part of a value, which may be a `SecretStr`, is opened only if it is a record or collection.
    """
    try:
        return _Preview(bytes_max).of(value, int(is_part))
    except Exception as error:  # noqa: BLE001 - a property or a container of the application
        return f"<{type(value).__name__}: reading it raised {type(error).__name__}>"


class _Preview:
    def __init__(self, bytes_max: int) -> None:
        self._left = bytes_max

    def of(self, value: object, depth: int) -> object:
        self._left -= _ITEM_BYTES
        if isinstance(value, enum.Enum):
            return self._text(value.name or type(value).__name__)
        if isinstance(value, int) and value.bit_length() > 53:  # a browser would round it
            return self._text(str(int(value)) if value.bit_length() < 1500 else "<a huge int>")
        if value is None or isinstance(value, int | float):
            self._left -= 24
            is_finite = not isinstance(value, float) or math.isfinite(value)
            return value if is_finite else str(value)
        if isinstance(value, str):
            return self._text(value)
        if isinstance(value, bytes | bytearray):
            return self._text(repr(bytes(value[: TEXT_MAX + 1])))
        if isinstance(value, (*_AS_TEXT, *_ADDRESSES, pathlib.PurePath)):
            return self._text(str(value))
        if isinstance(value, ActorRef):
            return self._text(value.address)
        if depth >= DEPTH_MAX:
            return CUT
        return self._opened(value, depth)

    def _opened(self, value: object, depth: int) -> object:
        """Show the parts of a record or collection, and only the class of anything else."""
        fields = value if isinstance(value, dict | frozendict) else shown_fields(value, depth)
        if fields is not None:
            return self._object(fields.items(), len(fields), depth + 1)
        if isinstance(value, list | tuple | set | frozenset | deque):
            items = [
                self.of(item, depth + 1) for item in islice(value, ITEMS_MAX) if self._left > 0
            ]
            if len(value) > len(items):
                items.append(f"{CUT} {len(value) - len(items)} more")
            return items
        return self._text(f"<{type(value).__name__}>")

    def _object(self, pairs: Iterable[tuple[object, object]], count: int, depth: int) -> object:
        shown: dict[str, object] = {}
        for key, item in islice(pairs, ITEMS_MAX):
            if self._left <= 0:
                break
            name = self.of(key, depth)
            name = name if isinstance(name, str) else json.dumps(name)
            shown[name if name not in shown else f"{name} ({len(shown)})"] = self.of(item, depth)
        return shown | ({CUT: f"{count - len(shown)} more"} if count > len(shown) else {})

    def _text(self, text: str) -> str:
        short = text[:TEXT_MAX]
        if len(text) > TEXT_MAX:
            short += CUT
        self._left -= len(json.dumps(short))
        return short


def shown_fields(value: object, depth: int) -> dict[str, object] | None:
    """Return the fields of a record. Another object is opened only if it is the value itself."""
    kind = type(value)
    if (declared := declared_fields(kind)) is not None:
        names = [name for name, is_shown in declared.items() if is_shown]
    elif isinstance(value, tuple) and hasattr(kind, "_fields"):
        names = list(getattr(kind, "_fields", ()))
    elif depth == 0 and not isinstance(value, list | tuple | set | frozenset | deque):
        return dict(attributes(value)) or None
    else:
        return None
    extra = getattr(value, "model_extra", None) if is_model(kind) else None
    return {name: getattr(value, name) for name in names} | (extra or {})


def declared_fields(kind: type) -> dict[str, bool] | None:
    """Return the fields of a dataclass or model, and whether each may be shown."""
    if dataclasses.is_dataclass(kind):
        return {field.name: field.repr for field in dataclasses.fields(kind)}
    if is_model(kind):
        return {name: field.repr for name, field in getattr(kind, "model_fields", {}).items()}
    return None
