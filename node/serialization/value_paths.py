"""Name the place of a part of a state for an error, as in `state.orders['a'].lines[2]`."""

import dataclasses
from collections import deque
from collections.abc import Iterator, Mapping
from typing import Any

from node.errors import MessageError
from node.serialization.class_fields import is_named_tuple
from node.serialization.fields import ABSENT, DEPTH_MAX, FieldKind
from node.serialization.models import is_model
from node.serialization.schema import schema_of

ROOT = "state"


def path_to(part: object, state: object) -> str:
    """Return where an object is in a state. For one that is in several places, name two."""
    found: list[str] = []
    seen: set[int] = set()
    pending = deque([(ROOT, state)])
    while pending and len(found) < 2:
        path, value = pending.popleft()
        if value is part:
            found.append(path)
        if id(value) not in seen:
            seen.add(id(value))
            pending += [(path + step, item) for step, _, item in _parts(value)]
    return " and ".join(found) or ROOT


def path_of_mismatch(state: object, kind: FieldKind) -> str:
    """Return the place of the innermost value that fails the check of its type."""
    path = ROOT
    value = state
    for _ in range(DEPTH_MAX):
        for step, item, part in _typed_parts(value, kind):
            if not _passes(item, part):
                path += step
                value = item
                kind = part
                break
        else:
            break
    return path


def _passes(value: object, kind: FieldKind) -> bool:
    try:
        kind.check(value, 1)
    except MessageError, AttributeError:
        return False
    return True


def _parts(value: Any) -> Iterator[tuple[str, Any, Any]]:
    """Yield the step to each part, its name, key or index, and the part."""
    cls = type(value)
    if isinstance(value, Mapping):
        yield from ((f"[{key!r:.100}]", key, item) for key, item in value.items())
    elif is_named_tuple(cls):
        yield from ((f".{name}", name, getattr(value, name)) for name in cls._fields)
    elif isinstance(value, list | tuple | deque):
        yield from ((f"[{index}]", index, item) for index, item in enumerate(value))
    elif isinstance(value, set | frozenset):
        yield from (("[*]", None, item) for item in value)
    elif is_model(cls) or dataclasses.is_dataclass(cls):
        names = cls.model_fields if is_model(cls) else [f.name for f in dataclasses.fields(cls)]
        yield from ((f".{name}", name, getattr(value, name, ABSENT)) for name in names)


def _typed_parts(value: Any, kind: FieldKind) -> Iterator[tuple[str, Any, FieldKind]]:
    """Yield the parts of a value whose own class is right, with their kinds."""
    if not isinstance(value, kind.types) or (
        kind.form == "class" and type(value) not in kind.types
    ):
        return
    if kind.form in ("union", "tagged"):
        member = next((part for part in kind.parts if isinstance(value, part.types)), None)
        yield from _typed_parts(value, member) if member else ()
        return
    by_key: dict[Any, FieldKind] = {}
    every = None
    if kind.form == "class":
        by_key = {field.name: part for field, part in schema_of(kind.record).fields}
    elif kind.form == "keys":
        by_key = {key: part for (key, _), part in zip(kind.values, kind.parts, strict=True)}
    elif kind.form == "fixed":
        by_key = dict(enumerate(kind.parts))
    elif kind.form != "adapted":
        every = kind if kind.form == "any" else kind.parts[-1] if kind.parts else None
    for step, key, item in _parts(value):
        if (part := every or by_key.get(key)) is not None:
            yield step, item, part
