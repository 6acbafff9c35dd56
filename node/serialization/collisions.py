"""Refuse keys from outside that would take quadratic time to put into a set or dict.

Python salts no hash of a number or a UUID, so thousands of them can collide, and so can the tuples
and records that contain them. The same readers open stored data, which must never be refused. So
they check only within `read_from_outside`.
"""

import collections
from collections.abc import Callable
from contextvars import ContextVar
from typing import Any

from node.errors import MessageError
from node.serialization.fields import FieldKind

COLLISIONS_MAX = 16
IS_FROM_OUTSIDE = ContextVar("tenure_is_from_outside", default=False)


class CollisionError(MessageError):
    """Too many keys of a set or dict have the same hash."""


def check_hashes(keys: Any) -> Any:
    """Return the keys for a set or dict. Raises `ValueError` if too many have the same hash."""
    if len(keys) <= COLLISIONS_MAX or len(keys) - len({*map(hash, keys)}) < COLLISIONS_MAX:
        return keys
    by_hash = collections.defaultdict[int, set[Any]](set)
    for key in keys:
        alike = by_hash[hash(key)]
        alike.add(key)
        if len(alike) > COLLISIONS_MAX:
            raise ValueError(
                f"more than {COLLISIONS_MAX} of its keys have the same hash; use a list, or "
                "strings as keys"
            )
    return keys


def read_from_outside[*A, R](read: Callable[[*A], R], *arguments: *A) -> R:
    """Call a reader, which then refuses colliding keys. It must start no task."""
    token = IS_FROM_OUTSIDE.set(True)
    try:
        return read(*arguments)
    finally:
        IS_FROM_OUTSIDE.reset(token)


def check_outside(value: Any, where: str, check: Callable[[Any], object] = check_hashes) -> None:
    """Within `read_from_outside`, raise `CollisionError` if `check` refuses the value."""
    if IS_FROM_OUTSIDE.get():
        try:
            check(value)
        except ValueError as error:
            raise CollisionError(f"{where}: {error}") from None


def may_collide(key: FieldKind) -> bool:
    """Text has a salted hash, and fewer than `COLLISIONS_MAX` integers of 64 bits share one."""
    return key.exact not in (str, bytes, int)
