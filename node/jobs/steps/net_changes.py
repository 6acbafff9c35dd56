"""Measure what a job's own commits have changed, whatever other callers change between them.

Each leaf of a state has a pseudo-random weight, and a change is the difference of the weights. The
changes of several commits therefore add up to zero if they cancel out, and otherwise almost never.
"""

from hashlib import blake2b
from typing import Any

import msgpack

from node.errors import MessageError
from node.storage.commits.transaction import Transaction
from node.storage.formats.state_forms import form_of

_ABSENT = sentinel("_ABSENT")


def state_of(actor: object) -> bytes:
    """Serialize an actor's state. Return b"" if it has none, or that cannot be serialized."""
    state = getattr(actor, "state", None)
    cls: type = type(actor)
    state_type: type = type(state)
    try:
        return b"" if state is None else form_of(cls, state_type).dump(state)
    except MessageError:
        return b""


def change_of(transaction: Transaction, before: bytes) -> int:
    """Return the weight of what a handler has changed. `before` is an earlier `state_of`."""
    entries = transaction.policy.changed_entries()
    change = sum(_weight(repr(key), new) - _weight(repr(key), old) for key, old, new in entries)
    if not transaction.events:
        return change
    after = state_of(transaction.cell.actor)
    if not (before or after or entries):  # any event may have changed such a state
        return 1
    return change + _weight_change("", _unpacked(before), _unpacked(after))


def _unpacked(data: bytes) -> object:
    return msgpack.unpackb(data, strict_map_key=False, use_list=False) if data else _ABSENT


def _weight_change(path: str, old: Any, new: Any) -> int:
    if old == new:
        return 0
    before, after = _children(old), _children(new)
    inner = (
        _weight_change(f"{path}/{key!r}", before.get(key, _ABSENT), after.get(key, _ABSENT))
        for key in before | after
    )
    return _weight(path, new) - _weight(path, old) + sum(inner)


def _children(value: Any) -> dict[Any, Any]:
    if type(value) is tuple:
        return dict(enumerate(value))
    return value if type(value) is dict else {}


def _weight(path: str, value: object) -> int:
    """Return the pseudo-random weight of a value at `path`, without that of its items."""
    if value is _ABSENT:
        return 0
    if type(value) is int:  # linear, so that +1 and -1 cancel on a counter that others change too
        return _hash(path) * value + _hash(f"{path}#")
    return _hash(f"{path}={'' if type(value) in (tuple, dict) else repr(value)}")


def _hash(text: str) -> int:
    return int.from_bytes(blake2b(text.encode(), digest_size=8).digest()) | 1
