"""Read pydantic's JSON by the local type, where the writer's is of no use: whole, or not at all.

That holds for data of release 0.5, which describes no class, and for a type that is not plain (see
`adapted`), whose classes are known but do not determine the JSON.
"""

from __future__ import annotations

import contextlib
import dataclasses
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from node.errors import MessageError
from node.serialization.class_fields import is_named_tuple
from node.serialization.fields import ABSENT, DEPTH_MAX, TYPE_KEY, FieldKind, too_deep, wrong
from node.serialization.json_differences import differences, keys_in
from node.serialization.models import EXTRA, FIELDS_SET, dumped_names, is_root_model
from node.serialization.pydantic_json import packed_from_pydantic, packed_key
from node.serialization.shape_format import SCALAR_WIRES, Definition, Untyped
from node.serialization.shape_reader import ShapeReader, UnknownFieldError, collect, is_default

if TYPE_CHECKING:
    from node.serialization.adapted import Adapted


@dataclasses.dataclass(frozen=True)
class UndescribedReader:
    """Reads one field of a model. Its methods raise only `MessageError`."""

    field: Adapted
    written: Untyped
    reader: ShapeReader

    def read(self, value: Any, kind: FieldKind, where: str, depth: int) -> Any:
        """Build a value of `kind`."""
        if depth >= DEPTH_MAX:
            too_deep(where)

        def inner(item: object, part: FieldKind) -> Any:
            return self.read(item, part, f"{where}[*]", depth + 1)

        match kind.form, value:
            case "adapted", _:
                return kind.adapted.read(value, self.written.undescribed(), self.reader, depth)
            case "class", _:
                return self._record(value, kind, where, depth + 1)
            case "union" | "tagged", _:
                return self.member(value, kind.parts, where, depth)
            case "list" | "tuple" | "set" | "frozenset", list():
                return collect(kind.types[0], [inner(e, kind.parts[0]) for e in value], where)
            case "fixed", list() if len(value) == len(kind.parts):
                return tuple(map(inner, value, kind.parts, strict=False))
            case "map" | "pairs", dict():
                keys = [self._key(key, kind.parts[0], where) for key in value]
                items = [inner(item, kind.parts[1]) for item in value.values()]
                return kind.types[0](collect(dict, [*zip(keys, items, strict=True)], where))
            case "enum", _:
                enum: Any = kind.types[0]
                with contextlib.suppress(ValueError, TypeError):
                    return enum(tuple(value) if type(value) is list else value)
            case "keys", dict():
                parts = kind.parts_by_key()
                result = {k: inner(v, parts[k]) if k in parts else v for k, v in value.items()}
                kind.check(result, depth)
                return result
        own = self.field.type_of(kind)
        return self.reader.read_as(packed_from_pydantic(value, own, where), own, kind, where, depth)

    def _key(self, key: str, kind: FieldKind, where: str) -> Any:
        enum: Any = kind.types[0] if kind.form == "enum" else ()
        for member in (each for each in enum if each.value == key):  # it may be packed by name
            return member
        own = self.field.type_of(kind)
        return self.reader.read_as(packed_key(key, own, where), own, kind, f"{where} key", 0)

    def member(self, value: Any, members: tuple[FieldKind, ...], where: str, depth: int) -> Any:
        """Take the class that the writer had, or else the first member that drops nothing.

        The writer has checked that pydantic finds the right member, and that takes the first.
        """
        members = _flattened(members)
        if type(value) is dict and TYPE_KEY in value:  # An operator's edit names its class.
            for each in members:
                if each.tag == value[TYPE_KEY]:
                    fields = {key: item for key, item in value.items() if key != TYPE_KEY}
                    return self.read(fields, each, where, depth)
        writers = self._possible_writers(value, members, where)
        if writers:
            members = self._successors(writers, members)
        readings: list[tuple[Any, FieldKind]] = []
        errors: list[str] = []
        for each in _by_preference(members, type(value)):
            try:
                readings.append((self.read(value, each, where, depth), each))
            except MessageError as error:
                if each.form != "none":
                    errors.append(str(error))
        if not readings:
            lacking = f"its type here lacks {' and '.join(sorted(writers)) or 'this value'}"
            raise MessageError(f"{where}: {'; '.join(errors) or lacking}")
        return self._best_reading(value, readings, where, has_writer=bool(writers))

    def _successors(
        self, writers: set[str], members: tuple[FieldKind, ...]
    ) -> tuple[FieldKind, ...]:
        """Return the classes with the names `writers`, or else those that may be their renames."""
        named = tuple(each for each in members if each.form == "class" and each.name in writers)
        if named:
            return named
        others = {each.name for each in self.written.classes} - writers
        return tuple(
            each
            for each in members
            if each.form in ("class", "adapted") and each.name not in others
        )

    def _best_reading(
        self, value: Any, readings: list[tuple[Any, FieldKind]], where: str, *, has_writer: bool
    ) -> Any:
        """Take the reading that drops the fewest keys. Refuse a tie that could change a class."""
        drops = [len(self._unknown(value, kind)) for _, kind in readings]
        fewest = min(drops)
        best = [each for each, count in zip(readings, drops, strict=True) if count == fewest]
        first, _ = best[0]
        if len(best) == 1:
            return first
        holds_classes = self.written.classes and type(value) is list and any(keys_in(value))
        if has_writer or holds_classes or fewest > 0:
            raise _undecided(where, [kind.name for _, kind in best])
        return next((read for read, kind in best if self._is_valid(read, kind)), first)

    def _possible_writers(self, value: Any, members: tuple[FieldKind, ...], where: str) -> set[str]:
        """Return the names of the writer's classes that give this JSON."""
        found = [each for each in self._writers(value) if _keys(each) == value.keys()]
        if len(found) < 2 or self.field.has_serializers:
            return {each.name for each in found}
        fitting = []
        for each in found:
            with contextlib.suppress(MessageError):
                packed_from_pydantic(value, each, where)
                fitting.append(each)
        # One of them may no longer hold the value, which must not hand it to the other.
        names = {each.name for each in members}
        certain = [e.name for e in fitting if e.name in names and "any" not in _forms(e)]
        if len(certain) > 1:
            raise _undecided(where, certain)
        return {each.name for each in fitting or found}

    def _is_valid(self, read: object, kind: FieldKind) -> bool:
        """Pydantic has skipped a class whose constraints refused the value."""
        if kind.form != "class":
            return False
        with contextlib.suppress(MessageError):
            whole = self.field.of_class(kind.record)
            return whole.validate(whole.dump(read)) is not None
        return False

    def _unknown(self, value: Any, kind: FieldKind) -> set[str]:
        if kind.form != "class" or type(value) is not dict or is_root_model(kind.types[0]):
            return set()
        names = [field.name for field, _ in self.reader.schema_of(kind.record).fields]
        former = getattr(kind.types[0], "__former_fields__", ())
        return value.keys() - {*names, *former, *dumped_names(kind.types[0], former)}

    def _writers(self, value: object) -> list[Definition]:
        """Return the writer's classes that have all these keys."""
        is_object = type(value) is dict
        return [each for each in self.written.classes if is_object and _keys(each) >= {*value}]  # type: ignore[misc]

    def _record(self, value: Any, kind: FieldKind, where: str, depth: int) -> Any:
        schema = self.reader.schema_of(kind.record)
        whole = self.field.of_class(kind.record)
        known = self._namesake(value, kind)
        if whole.has_serializers and (record := whole.validated(value)) is not ABSENT:
            for field, part in schema.fields:
                _check_type(known, field.name, part, f"{kind.name}.{field.name}")
            return record
        names = [field.name for field, _ in schema.fields]
        value = _by_field_name(value, kind, names, known, where)
        if known and not whole.has_serializers:
            _check_same_keys(value, known, where)
        stored = self._stored_fields(value, kind, known)
        read = self._read_fields(stored, kind, depth, has_serializers=whole.has_serializers)
        if whole.has_serializers:
            return self._reversed(kind, stored, read)
        return schema.build([read.get(name, ABSENT) for name in names])

    def _namesake(self, value: object, kind: FieldKind) -> Definition | None:
        """Return the writer's class of the same name. Among several, prefer one with these keys."""
        for each in (*self._writers(value), *self.written.classes):
            if each.name == kind.name:
                return each
        return None

    def _read_fields(
        self, stored: dict[str, Any], kind: FieldKind, depth: int, *, has_serializers: bool
    ) -> dict[str, Any]:
        """Leave out an unreadable field only if the class's validators may still reverse it."""
        fields = self.reader.schema_of(kind.record).fields
        read = {}
        # A literal comes first, because it tells the members of a union apart.
        for field, part in sorted(fields, key=lambda each: each[1].form != "literal"):
            if field.name not in stored:
                continue
            where = f"{kind.name}.{field.name}"
            try:
                read[field.name] = self.read(stored[field.name], part, where, depth)
            except MessageError:
                is_reversible = part.form != "literal" and not self.field.has_records(part)
                if not (has_serializers and is_reversible):
                    raise
        return read

    def _stored_fields(
        self, value: dict[str, Any], kind: FieldKind, known: Definition | None
    ) -> dict[str, Any]:
        """Apply the rules for changed classes, and return the JSON under the local names."""
        keys = [*value]
        types = dict(zip(known.field_names, known.parts, strict=True)) if known else {}
        written = Definition("class", (), field_names=(*keys,), is_strict=self.written.is_strict)
        if known:  # a field that it excludes is not missing
            written.former = dict.fromkeys(types.keys() - keys) | known.former
        positions, unknown = self.reader.match_fields(written, kind.record)
        for key in (keys[position] for position in unknown):
            with contextlib.suppress(MessageError):
                if known and key in types:
                    packed = packed_from_pydantic(value[key], types[key], key)
                    if is_default(packed, known, key):
                        continue
            raise UnknownFieldError(f"{kind.name}.{key[:100]}")
        stored = {}
        for at, (field, part) in zip(
            positions, self.reader.schema_of(kind.record).fields, strict=True
        ):
            if at is not None:
                stored[field.name] = value[keys[at]]
                _check_type(known, keys[at], part, f"{kind.name}.{field.name}")
        return stored

    def _reversed(self, kind: FieldKind, stored: dict[str, Any], read: dict[str, Any]) -> Any:
        """Build a class with its own serializers, which only its validators may reverse.

        The result must serialize to what was stored.
        """
        schema = self.reader.schema_of(kind.record)
        whole = self.field.of_class(kind.record)
        dumped = {name: key for key, name in dumped_names(kind.types[0]).items()}
        nested = {f.name for f, part in schema.fields if self.field.has_records(part)} & read.keys()
        raw = {dumped.get(k, k): item for k, item in stored.items() if k not in {*nested, EXTRA}}
        given = raw | stored.get(EXTRA, {}) | {dumped.get(k, k): read[k] for k in nested}
        builds: list[Callable[[], Any]] = [lambda: whole.validate(given)]
        if read.keys() == stored.keys():
            builds.append(
                lambda: schema.build([read.get(f.name, ABSENT) for f, _ in schema.fields])
            )
        for build in builds:
            with contextlib.suppress(MessageError):
                again = whole.dump(record := build())
                if all(each.is_gain for each in differences(raw, again, record)):
                    return record
        raise MessageError(f"{kind.name}: its serializers do not give back {', '.join(raw)}")


def _flattened(members: tuple[FieldKind, ...]) -> tuple[FieldKind, ...]:
    """Replace a tagged group by its members, because JSON has no tags."""
    groups = (each.parts if each.form == "tagged" else (each,) for each in members)
    return tuple(member for group in groups for member in group)


def _by_preference(members: tuple[FieldKind, ...], json_type: type) -> list[FieldKind]:
    """Try classes first. Then, like pydantic, prefer the value's own type: a list stays a list."""

    def rank(member: FieldKind) -> tuple[bool, bool, bool]:
        return member.form != "class", member.exact is not json_type, json_type not in member.types

    return sorted(members, key=rank)


def _by_field_name(
    value: Any, kind: FieldKind, names: list[str], known: Definition | None, where: str
) -> dict[str, Any]:
    """Turn the JSON of any record into an object without aliases. `names` are the local fields."""
    cls = kind.types[0]
    if is_root_model(cls):
        value = {"root": value}
    elif is_named_tuple(cls) and type(value) is list:
        keys = [*(known.field_names if known else names), *map(str, range(len(value)))]
        value = dict(zip(keys, value, strict=False))
    if type(value) is not dict:
        wrong(where, kind.name, value)
    declared = {*getattr(cls, "__former_fields__", ()), *(known.field_names if known else ())}
    aliases = dumped_names(cls, declared)
    fields: dict[Any, Any] = {aliases.get(key, key): item for key, item in value.items()}
    if EXTRA in names:
        added = {*names} if known else {*getattr(cls, "__former_defaults__", ())}
        return _with_extras(fields, {*names}, declared, added)
    return fields


def _check_same_keys(value: dict[str, Any], known: Definition, where: str) -> None:
    if odd := (value.keys() - {EXTRA}) ^ _keys(known):
        raise MessageError(f"{where}: a stored {known.name} would differ in {sorted(odd)!r:.200}")


def _check_type(known: Definition | None, name: str, kind: FieldKind, where: str) -> None:
    """JSON does not tell text from a `Decimal`, for example."""
    if known and name in known.field_names:
        forms = {known.parts[known.field_names.index(name)].form, kind.form}
        if len(forms) > 1 and forms <= SCALAR_WIRES.keys() and forms != {"int", "float"}:
            raise MessageError(f"{where}: it was stored with another type")


def _undecided(where: str, names: list[str]) -> MessageError:
    return MessageError(
        f"{where}: the value fits {' and '.join(names)}, and its class is not stored; keep these "
        f"classes as they were, and convert the value in a migration"
    )


def _forms(written: Definition) -> set[str]:
    return {part.form for part in written.parts}


def _keys(written: Definition) -> set[str]:
    return {*written.field_names} - {FIELDS_SET, EXTRA}


def _with_extras(
    value: dict[str, Any], names: set[str], declared: set[str], added: set[str]
) -> dict[str, Any]:
    """Move the other keys into `EXTRA`, unless one could be the former name of a missing field."""
    extras = {key: item for key, item in value.items() if key not in names | declared}
    fields = {key: item for key, item in value.items() if key not in extras}
    missing = names - {FIELDS_SET, EXTRA, *added, *fields}
    if extras and len(missing) > len(fields.keys() - names):
        return value | {EXTRA: {}}
    return fields | {EXTRA: extras}
