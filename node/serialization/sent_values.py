"""Protect the values that arrived for a record's fields while code of its class runs.

That code may restore what serialization loses, such as a subclass of `dict`, or the time zones of a
value that arrived with only offsets. So its value for a field is kept if it serializes like the one
that arrived, and otherwise undone.
`==` could not decide that: it confuses 1, 1.0 and True, and fails for NaN and for arrays.
"""

import contextlib
import dataclasses
import operator
import sys
from collections import deque
from collections.abc import Callable, Mapping
from types import MappingProxyType
from typing import Any

import msgpack

from node.serialization import zones
from node.serialization.fields import ABSENT, ALWAYS_VALID, FieldKind
from node.serialization.instances import attributes, set_field
from node.serialization.models import is_model

Values = dict[str, Any]
KindsOf = Callable[[Any], list[FieldKind]]
"""Returns the kinds of the fields of a nested record class."""

# Each mutable object is paired with a shallow copy of its content.
_Saved = list[tuple[Any, Any]]

ATOMS = ALWAYS_VALID | {int}
_MODEL_STATE = ("__pydantic_fields_set__", "__pydantic_extra__")


class SentValues:
    """`values` has what each field must end up with.

    `packed` has the fields as they were read, if the writer's class had the same layout. Only it
    shows that a `float` field held an int.
    """

    def __init__(
        self, values: Values, packed: Values, kinds: Mapping[str, FieldKind], kinds_of: KindsOf
    ) -> None:
        self.values = values
        self._packed = packed
        self._kinds = kinds
        self._kinds_of = kinds_of
        self._saved: dict[str, _Saved] = {}
        self._forms: dict[str, list[bytes]] = {}

    def save(self) -> None:
        """Call this before the class's code runs."""
        self._saved = {
            name: saved
            for name, value in self.values.items()
            if type(value) not in ATOMS and (saved := _save(value))
        }
        for name in self._saved:
            self._forms_of(name)

    def settle(self, found: Values) -> tuple[bool, bool]:
        """Keep or undo the values that the code has left in the fields.

        Returns whether it undid an assignment, and whether it undid a modification in place.
        """
        changed = [
            name
            for name, value in self.values.items()
            if found.get(name, ABSENT) is not value
            or (name in self._saved and any(map(_is_modified, self._saved[name])))
        ]
        kept = changed
        was_modified = False
        while refused := [
            name for name in kept if not self._is_same(name, found.get(name, ABSENT))
        ]:
            kept = [name for name in kept if name not in refused]
            modified = [e for name in refused for e in self._saved.get(name, ()) if _is_modified(e)]
            if not modified:
                break
            was_modified = True  # a kept value may share these objects, so it is compared again
            for entry in modified:
                _restore(entry)
        for name in kept:
            self.values[name] = found[name]
        was_reassigned = any(found.get(name, ABSENT) is not self.values[name] for name in changed)
        return was_reassigned, was_modified

    def _forms_of(self, name: str) -> list[bytes]:
        """Return the serialized forms that count as the value that arrived."""
        if name not in self._forms:
            forms: list[bytes] = []
            self._forms[name] = forms
            with contextlib.suppress(Exception):  # then no other value is kept
                if name in self._packed:
                    forms.append(_dumps(self._packed[name]))
                forms.append(_serialized(self.values[name], self._kinds[name]))
        return self._forms[name]

    def _is_same(self, name: str, value: object) -> bool:
        self._forms_of(name)  # with the zones that arrived
        if self._has_same_form(name, value):
            return True
        with zones.omitted():
            return self._has_same_form(name, value)

    def _has_same_form(self, name: str, value: object) -> bool:
        kind = self._kinds[name]
        try:
            kind.check(value, 1)
            data = _serialized(value, kind)
        except Exception:  # noqa: BLE001 - user code may have left anything
            return False
        return any(
            form == data
            or (len(form) == len(data) and self._ordered(form, kind) == self._ordered(data, kind))
            for form in self._forms_of(name)
        )

    def _ordered(self, data: bytes, kind: FieldKind) -> bytes:
        return _dumps(self._with_sorted_sets(msgpack.unpackb(data, strict_map_key=False), kind))

    def _with_sorted_sets(self, packed: Any, kind: FieldKind) -> Any:
        """Equal sets can be packed in different orders."""
        form = kind.form
        parts = kind.parts
        inner = self._with_sorted_sets
        if type(packed) not in (list, dict) or form in ("any", "adapted"):
            return packed
        if form == "union":
            return inner(packed, next(part for part in parts if type(packed) in part.wires))
        if form == "tagged":
            tag, content = packed
            return [tag, inner(content, next(part for part in parts if part.tag == tag))]
        if form == "keys":
            kinds = kind.parts_by_key()
            return {key: inner(item, kinds[key]) for key, item in packed.items()}
        if form == "map":
            return {key: inner(item, parts[1]) for key, item in packed.items()}
        if form == "pairs":
            return [list(map(inner, pair, parts, strict=False)) for pair in packed]
        if form in ("class", "fixed"):
            return list(
                map(
                    inner,
                    packed,
                    self._kinds_of(kind.record) if kind.record else parts,
                    strict=False,
                )
            )
        items = [inner(item, parts[0]) for item in packed]
        return sorted(items, key=_dumps) if form in ("set", "frozenset") else items


def _serialized(value: object, kind: FieldKind) -> bytes:
    return _dumps(value if kind.pack is None else kind.pack(value, 1))


def _dumps(packed: object) -> bytes:
    """Serialize a packed value, in which a ref equals only itself."""
    # The default buffer of 256 KiB would cost more than the packing.
    packer = msgpack.Packer(default=lambda ref: msgpack.ExtType(0, b"%d" % id(ref)), buf_size=256)
    data: bytes = packer.pack(packed)
    return data


def _save(root: object) -> _Saved:
    saved: _Saved = []
    pending = [root]
    while pending:
        value = pending.pop()
        content = _content(value)
        parts = content
        if content is not None:
            saved.append((value, content))
        if type(content) is dict:
            parts = content.values()
        elif isinstance(value, MappingProxyType | frozendict):
            parts = value.values()
        elif isinstance(value, tuple | frozenset):
            parts = value
        elif type(content) is not list:
            continue
        pending += [each for each in parts if type(each) not in ATOMS]
    return saved


def _content(value: Any) -> Any:
    """Return a list for a collection, a dict for a record, a copy for an array, or else None."""
    cls = type(value)
    if isinstance(value, dict):
        return [*value, *value.values()]
    if isinstance(value, list | set | deque):
        return list(value)
    if dataclasses.is_dataclass(cls):
        return {each.name: getattr(value, each.name, ABSENT) for each in dataclasses.fields(cls)}
    if is_model(cls):
        stored = attributes(value)
        return {k: stored[k] for k in (*cls.model_fields, *_MODEL_STATE) if k in stored}
    return value.copy() if cls is getattr(sys.modules.get("numpy"), "ndarray", None) else None


def _is_modified(entry: tuple[Any, Any]) -> bool:
    value, before = entry
    if type(before) not in (list, dict):
        layouts = [(each.dtype, each.shape) for each in entry]
        return bool(layouts[0] != layouts[1] or value.tobytes() != before.tobytes())
    now = _content(value)
    if type(before) is dict:
        now = now.values()
        before = before.values()
    return len(now) != len(before) or any(map(operator.is_not, now, before, strict=False))


def _restore(entry: tuple[Any, Any]) -> None:
    """Restore an object in place, because derived attributes may refer to it."""
    value, content = entry
    if type(content) is dict:
        for name, item in content.items():
            set_field(value, name, item)
    elif type(content) is not list:
        value.flags.writeable = True
        if value.dtype != content.dtype:
            value.dtype = content.dtype
        value.resize(content.shape, refcheck=False)  # it reallocates only if the hook did
        value[...] = content
    elif isinstance(value, dict):
        value.clear()
        count = len(content) // 2
        for key, item in zip(content[:count], content[count:], strict=True):
            value[key] = item
    else:
        value.clear()
        (value.update if isinstance(value, set) else value.extend)(content)
