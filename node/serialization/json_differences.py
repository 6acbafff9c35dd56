"""Compare stored JSON with the JSON of the value that was read from it."""

from collections import abc
from collections.abc import Iterator
from typing import Any, NamedTuple


class Difference(NamedTuple):
    """A key that was added or dropped, or else the innermost key of a value that differs."""

    key: str
    is_gain: bool = False
    is_loss: bool = False


def differences(stored: Any, again: Any, read: Any, key: str = "") -> Iterator[Difference]:
    """`again` is the JSON of the value `read`, which shows where the items of a set may move."""
    if type(stored) is dict and type(again) is dict:
        is_mapping = isinstance(read, abc.Mapping)
        parts = dict(zip(again, read.values(), strict=False)) if is_mapping else {}
        for name, item in stored.items():
            if name in again:
                part = parts.get(name) if is_mapping else getattr(read, name, None)
                yield from differences(item, again[name], part, name)
            else:
                yield Difference(name, is_loss=True)
        yield from (Difference(name, is_gain=True) for name in again if name not in stored)
    elif type(stored) is list and type(again) is list and len(stored) == len(again):
        if isinstance(read, abc.Set):
            stored = sorted(stored, key=repr)
            again = sorted(again, key=repr)
        is_parallel = isinstance(read, abc.Sequence) and len(read) == len(stored)
        for each in zip(stored, again, read if is_parallel else [None] * len(stored), strict=True):
            yield from differences(*each, key)
    elif repr(stored) != repr(again) and (stored != again or bool in (type(stored), type(again))):
        yield Difference(key)


def keys_in(value: object) -> Iterator[str]:
    """Yield the keys of all objects in JSON data."""
    pending = [value]
    for each in pending:  # which grows meanwhile
        if type(each) is dict:
            yield from each
            pending += each.values()
        elif type(each) is list:
            pending += each
