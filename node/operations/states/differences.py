"""Compare two values of the application for people. Hidden fields stay hidden, as in `preview`."""

import json
from collections import deque
from collections.abc import Iterator
from itertools import islice
from typing import Any

from node.operations.inspection.preview import CUT, DEPTH_MAX, preview, shown_fields
from node.operations.states.state_inquiries import Difference
from node.serialization.fields import ABSENT

SHOWN_MAX = 20
VALUE_BYTES = 600
KEY_BYTES = 100


def differences(old: object, new: object, path: str) -> Iterator[Difference]:
    """Yield the `path` of each difference, with its `old` and `new` value unless that is absent."""
    for where, before, after in _walk(old, new, path, 0):
        found: Difference = {"path": where}
        if before is not ABSENT:
            found["old"] = preview(before, VALUE_BYTES, is_part=True)
        if after is not ABSENT:
            found["new"] = preview(after, VALUE_BYTES, is_part=True)
        yield found


def first_of(found: Iterator[Difference]) -> list[Difference]:
    """Return the first differences, and an ellipsis if there are more."""
    shown = list(islice(found, SHOWN_MAX))
    return [*shown, {"path": CUT}] if next(found, None) else shown


def item_path(path: str, key: object) -> str:
    """Return the path of an item of a collection."""
    return f"{path}[{json.dumps(preview(key, KEY_BYTES, is_part=True), ensure_ascii=False)}]"


def _walk(old: Any, new: Any, path: str, depth: int) -> Iterator[tuple[str, object, object]]:
    old_fields = shown_fields(old, 1)
    new_fields = shown_fields(new, 1)
    if depth < DEPTH_MAX and old_fields is not None and new_fields is not None:
        if type(old) is not type(new) and old_fields.keys() == new_fields.keys():
            yield f"{path}.__class__", type(old).__name__, type(new).__name__
        for name in old_fields | new_fields:
            pair = old_fields.get(name, ABSENT), new_fields.get(name, ABSENT)
            yield from _walk(*pair, f"{path}.{name}", depth + 1)
    elif type(old) is type(new) and are_equal(old, new):
        return
    elif depth >= DEPTH_MAX or type(old) is not type(new):
        yield path, old, new
    elif isinstance(old, dict | frozendict):
        for key in old | new:
            pair = old.get(key, ABSENT), new.get(key, ABSENT)
            if not are_equal(*pair):
                yield from _walk(*pair, item_path(path, key), depth + 1)
    elif isinstance(old, list | tuple | deque):
        yield from _walk_items(list(old), list(new), path, depth + 1)
    elif isinstance(old, set | frozenset):
        yield from ((path, item, ABSENT) for item in old - new)
        yield from ((path, ABSENT, item) for item in new - old)
    else:
        yield path, old, new


def _walk_items(
    old: list[Any], new: list[Any], path: str, depth: int
) -> Iterator[tuple[str, object, object]]:
    """Leave out a common end, so that one insertion or deletion does not change every item."""
    while len(old) != len(new) and old and new and are_equal(old[-1], new[-1]):
        old.pop()
        new.pop()
    for index in range(max(len(old), len(new))):
        before, after = (each[index] if index < len(each) else ABSENT for each in (old, new))
        yield from _walk(before, after, f"{path}[{index}]", depth)


def are_equal(old: Any, new: Any) -> bool:
    """Compare like `==`, except that NaN equals itself and that nothing is raised."""
    try:
        return bool(old == new or (old != old and new != new))
    except ValueError, ArithmeticError:  # an array, or a signalling NaN
        return False
