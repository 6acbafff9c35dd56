"""The versions of state classes, for values that are stored outside their entity's state.

The shape of such a value lists a `Stamp` for each of its classes that occurs in a state or a map.
That is part of the journal's format. Releases without migrations ignore the list.
"""

import functools
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple, get_origin

import msgpack

from node.errors import MessageError, TenureError
from node.serialization.fields import FieldKind
from node.serialization.plain_types import kinds_within, with_native
from node.serialization.schema import schema_of
from node.serialization.shape_notes import split_note, with_note
from node.serialization.shape_reader import members_of
from node.serialization.value_schemas import ValueSchema
from node.storage.formats.state_forms import (
    DURABLE_CLASSES,
    StateForm,
    form_of,
    state_annotation,
)

_LIST_NAME = "versions"
_running: dict[type, None] = {}  # the durable classes that this process has run, the latest last

Target = type | ValueSchema


class Stamp(NamedTuple):
    """`version` is the last one of `owner` that had the class, as its whole value or as a part."""

    class_name: str
    owner: str
    version: int
    is_whole: bool


class ClassHistory:
    """The classes of a type's state, or of its map's values, in each version."""

    def __init__(self, part: str, type_name: str, form: StateForm, oldest: int) -> None:
        self.owner = f"the {part} of {type_name}"
        self.type_name = type_name
        self.form = form
        self.oldest = oldest
        kinds = {each: form.at(each).field_kind for each in range(oldest, form.version + 1)}
        self.classes = {version: _classes_in([kind]) for version, kind in kinds.items()}
        self.last = {cls: version for version, found in self.classes.items() for cls in found}

    def stamp(self, cls: Any) -> Stamp:
        """Return the stamp of one of its classes."""
        version = self.last[cls]
        whole = members_of(self.form.at(version).field_kind, "class")
        is_whole = any(each.record == cls for each in whole)
        return Stamp((get_origin(cls) or cls).__name__, self.owner, version, is_whole)


class Histories:
    """Those that this process knows. For stored values, an imported class without `upgrades=` does
    not count, because it may be the mere interface of a type that has some."""

    def __init__(self) -> None:
        self._actors = list(DURABLE_CLASSES)  # kept alive, so that only a new one alters the count
        self.by_owner: dict[str, ClassHistory] = {}
        self.by_class: dict[Any, dict[str, ClassHistory]] = {}
        self.versions: dict[str, int] = {}  # the highest of each type that has migrations
        self._applied: dict[type, dict[Any, None]] = {}
        self._stamped: dict[tuple[Target, bytes], bytes] = {}
        migrated = [each for each in self._actors if getattr(each, "_tenure_upgrades", ())]
        for actor in (*migrated, *_running):
            for history in _histories_of(actor):
                self.by_owner[history.owner] = history
                if history.form.version > self.versions.get(history.type_name, 1):
                    self.versions[history.type_name] = history.form.version
                for cls in history.last:
                    self.by_class.setdefault(cls, {})[history.owner] = history
                    if origin := get_origin(cls):
                        self._applied.setdefault(origin, {})[cls] = None

    def meanings(self, cls: Any) -> list[Any]:
        """Return what a class without its type arguments may stand for, such as `Box[int]`.

        Of each history, only the last version with that class counts.
        """
        if cls in self.by_class:
            return []
        return [each for each in self._applied.get(cls, ()) if self._is_latest(each)]

    def _is_latest(self, cls: Any) -> bool:
        return any(
            history.last[cls] == max(history.last.get(e, 0) for e in self._applied[get_origin(cls)])
            for history in self.by_class[cls].values()
        )

    def versions_in(self, schema: ValueSchema) -> dict[str, int]:
        """Return the versions above 1 of the types whose state or map a value may be from."""
        if schema.takes_any:
            return self.versions
        found = (each for cls in classes_of(schema) for each in self.by_class.get(cls, {}).values())
        return {each.type_name: each.form.version for each in found if each.form.version > 1}

    @functools.cached_property
    def imported_versions(self) -> dict[str, int]:
        """The version of each imported type, which is 1 without `upgrades=`."""
        return dict.fromkeys(map(type_name_of, self._actors), 1) | self.versions

    def states_in(self, schema: ValueSchema) -> dict[str, int]:
        """Return the versions of the imported types whose whole state, or whole value of a map,
        can occur in a value."""
        names = (name for cls in classes_of(schema) for name in self._types_storing.get(cls, ()))
        return {name: self.imported_versions[name] for name in names}

    @functools.cached_property
    def _types_storing(self) -> dict[Any, list[str]]:
        found: dict[Any, list[str]] = {}
        for history in (each for actor in self._actors for each in _histories_of(actor)):
            for cls in history.last:
                if history.stamp(cls).is_whole:
                    found.setdefault(cls, []).append(history.type_name)
        return found

    def stamps(self, target: Target) -> list[Stamp]:
        """Return the stamps of a value of this type that is written now."""
        classes = (each for cls in classes_of(target) for each in self.meanings(cls) or [cls])
        owners = ((cls, self.by_class.get(cls, {})) for cls in classes)
        return [each.stamp(cls) for cls, found in owners for each in found.values()]

    def stamped(self, target: Target, shape: bytes) -> bytes:
        """Return a shape of `target` with its stamps."""
        if (found := self._stamped.get((target, shape))) is None:
            found = self._stamped[target, shape] = _with_stamps(shape, self.stamps(target))
        return found


def note_running(actor: type) -> None:
    """Let a class that is hosted or started decide the version of its type."""
    if actor in DURABLE_CLASSES and actor not in _running:
        _running[actor] = None
        _histories.cache_clear()


def note_hosted(actor: type) -> None:
    """Like `note_running`, also for a class that returns, as in a simulated rollback."""
    _running.pop(actor, None)
    note_running(actor)


class SetAside:
    """The durable classes of a simulated release while another runs, or the other's."""

    def __init__(self) -> None:
        self._forms: dict[type, StateForm | None] = {}
        self._running: dict[type, None] = {}

    def exchange(self, is_replaced: Callable[[str], bool]) -> None:
        """Take the classes of the replaced modules, and give back those that were taken before."""
        taken = [cls for cls in DURABLE_CLASSES if is_replaced(cls.__module__)]
        if not taken and not self._forms:
            return
        forms = {cls: DURABLE_CLASSES.pop(cls) for cls in taken}
        running = {cls: _running.pop(cls) for cls in list(_running) if cls in forms}
        DURABLE_CLASSES.update(self._forms)
        _running.update(self._running)
        self._forms, self._running = forms, running
        _histories.cache_clear()


def histories() -> Histories:
    """Return what the classes that are defined now declare."""
    return _histories(len(DURABLE_CLASSES))


@functools.lru_cache(maxsize=1)
def _histories(_count: int) -> Histories:
    return Histories()


def type_name_of(actor: type) -> str:
    """Return the name under which a class has its histories."""
    return getattr(getattr(actor, "_tenure_type", None), "name", None) or actor.__name__


@functools.cache
def _histories_of(actor: Any) -> list[ClassHistory]:
    if state_annotation(actor) is Any:
        return []
    name = type_name_of(actor)
    try:
        form = form_of(actor)
        found = [ClassHistory("state", name, form, form.upgrades.oldest)]
        if actor._tenure_map is not None:
            values = actor._tenure_map._form(form.upgrades.of_values()).values
            found.append(ClassHistory("map", name, values, form.upgrades.oldest))
    except TenureError:  # a member that hosts it reports that
        return []
    return found


def stamped(target: Target, shape: bytes) -> bytes:
    """Return the shape under which a value of `target` is stored."""
    return histories().stamped(target, shape) if classes_of(target) else shape


@functools.cache
def classes_of(target: Target) -> tuple[Any, ...]:
    """Return the record classes in a type, at any depth."""
    if isinstance(target, ValueSchema):
        return _classes_in([target.kind])
    kinds = (each for _, kind in schema_of(target).fields for each in with_native(kind))
    return tuple(dict.fromkeys((target, *_classes_in(kinds))))


def _classes_in(kinds: Iterable[FieldKind]) -> tuple[Any, ...]:
    within = kinds_within(kinds, schema_of)
    return tuple(dict.fromkeys(kind.record for kind in within if kind.form == "class"))


def _with_stamps(shape: bytes, stamps: list[Stamp]) -> bytes:
    """Add an enum that no type refers to. A note must remain the last definition."""
    if not stamps:
        return shape
    layout, note = split_note(shape)
    version, root, definitions = msgpack.unpackb(layout)
    definitions.append(["enum", _LIST_NAME, [[msgpack.packb(stamps), []]]])
    layout = msgpack.packb([version, root, definitions])
    return layout if note is None else with_note(layout, note)


@functools.lru_cache(maxsize=1024)
def stamps_in(shape: bytes) -> tuple[Stamp, ...]:
    """Return the stamps of a stored shape. Raises `MessageError`."""
    try:
        match msgpack.unpackb(split_note(shape)[0]):
            case [_, _, [*_, ["enum", name, [[bytes(listed), []]]]]] if name == _LIST_NAME:
                rows = msgpack.unpackb(listed)
                return tuple(Stamp(str(a), str(b), int(c), bool(d)) for a, b, c, d, *_ in rows)
    except (ValueError, TypeError, RecursionError, msgpack.UnpackException) as error:
        raise MessageError(f"the writer's shape is unreadable: {error!s:.200}") from None
    return ()
