"""An actor's state as stored data, which evolves by the rules for events.

It is stored like an event with the one field `state`, whose kind has the name `CHANGED`. That is
part of the journal's format. From version 2 a second field, `version`, is a literal without a
default, so that every release without migrations refuses the state.
"""

import dataclasses
import functools
import typing
import weakref
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Generic, Literal, TypeVar

import msgpack

from node.errors import MessageError
from node.journal.store import Event, Kind
from node.serialization.annotations import arguments_of, substituted
from node.serialization.codegen import Schema
from node.serialization.fields import FieldKind
from node.serialization.freezing import IMMUTABLE
from node.serialization.json_form import json_form
from node.serialization.models import is_model
from node.serialization.plain_types import kinds_within
from node.serialization.restorable import Flaw, check_restorable
from node.serialization.schema import schema_of, value_schema
from node.serialization.shape_coverage import hides_classes, reads_all
from node.serialization.shape_format import adds_only_descriptions
from node.serialization.shapes import describe_stored, strict_shape
from node.serialization.value_paths import path_of_mismatch
from node.storage.formats.rewrite_marks import split_mark
from node.storage.formats.upgrades import NO_UPGRADES, Upgrades, upgrades_of

# pyright would infer that `Changed` is invariant, because a dataclass has `__replace__`.
S_co = TypeVar("S_co", covariant=True)

CHANGED = "tenure.changed"
DURABLE_CLASSES: weakref.WeakKeyDictionary[type, StateForm | None] = weakref.WeakKeyDictionary()
"""The subclasses of `DurableActor`, oldest first, with the form that an instance last used."""

_pack = msgpack.Packer().pack


@dataclass(frozen=True)
class Changed(Generic[S_co]):  # noqa: UP046
    """The event of a `DurableActor`: its whole state after a commit.

    `is_rewrite` tells a projection that it has had this state before, in an earlier form.
    """

    state: S_co
    is_rewrite: bool = dataclasses.field(default=False, kw_only=True, compare=False, repr=False)


class StateForm:
    """Serializes the states of one type. The constructor and methods raise `MessageError`."""

    def __init__(self, annotation: Any, module: str, upgrades: Upgrades = NO_UPGRADES) -> None:
        self.upgrades = upgrades
        self.version = upgrades.version
        name = value_schema(annotation, "state", module=module).name
        self.suffix = [self.version] if self.version > 1 else []
        fields = [("state", annotation), *(("version", Literal[each]) for each in self.suffix)]
        self.holder = dataclasses.make_dataclass(f"Changed[{name}]", fields)
        self.holder.__module__ = module
        self._schema: Schema[Any] = schema_of(self.holder)
        self.field_kind = self._schema.fields[0][1]
        cls = self.field_kind.types[0]
        is_plain = self.field_kind.form == "class" and dataclasses.is_dataclass(cls)
        self._width = len(dataclasses.fields(cls)) if is_plain and cls.__dictoffset__ else 0
        self.kind = Kind(CHANGED, describe_stored(self.holder))
        self._lacks_varying: dict[Kind, bool] = {}
        self._earlier: dict[int, StateForm] = {}
        for version in range(upgrades.oldest, self.version):
            steps = upgrades.steps_from(version)
            old = steps[0].old if steps else annotation
            self._earlier[version] = StateForm(old, module, Upgrades(version, version))

    def at(self, version: int) -> StateForm:
        """Return the form that reads a version as it is, without running a migration."""
        self.upgrades.steps_from(version)
        return self._earlier.get(version, self)

    def versions(self) -> list[StateForm]:
        """Return the form of each version that this one reads, oldest first."""
        return [*self._earlier.values(), self]

    def reads_all(self, kind: Kind) -> bool:
        """Return whether one readable value of a kind shows that all are, before any migration."""
        holder = self.at(version_of(kind)).holder
        return not hides_classes(holder) and reads_all(strict_shape(kind.shape), holder)

    @functools.cached_property
    def has_varying_defaults(self) -> bool:
        """Whether a field may get another default each time, as with `default_factory=uuid4`."""
        return bool(_varying_fields(self.field_kind))

    @functools.cached_property
    def accepts_any_scalar(self) -> bool:
        """Whether a scalar may be replaced by any other of its class, unlike in a `Literal`."""
        return all(map(_ignores_values, kinds_within([self.field_kind], schema_of)))

    @functools.cached_property
    def default_varies(self) -> bool:
        """Whether two results of `default` really differ."""
        try:
            return self.has_varying_defaults and self.dump(self.default()) != self.dump(
                self.default()
            )
        except MessageError:
            return True

    def needs_migration(self, kind: Kind) -> bool:
        """Return whether reading a kind runs a function of `upgrades`."""
        return bool(self.upgrades.steps_from(version_of(kind)))

    def needs_rewrite(self, kind: Kind) -> bool:
        """Return whether two reads of a kind could differ, so that the first must be stored."""
        if kind == self.kind:
            return False
        if self.needs_migration(kind):
            return True
        if kind not in self._lacks_varying:
            classes = [raw for raw in msgpack.unpackb(kind.shape)[2] if raw[0] == "class"]
            stored = {(raw[1], name) for raw in classes for name, _ in raw[3]}
            self._lacks_varying[kind] = not _varying_fields(self.field_kind) <= stored
        return self._lacks_varying[kind]

    def is_as_good(self, event: Event) -> bool:
        """Return whether release 0.5 has stored a value with these classes and all their fields.

        A rewrite would only describe its models, and a projection may take that for a change.
        """
        if not adds_only_descriptions(event[0].shape, self.kind.shape):
            return False
        return Counter(self.dump(self.load(event))) == Counter(event[1])  # a set has no order

    def check_default(self) -> None:
        """Raise unless `default` is valid. No factory runs that could use up a number."""
        fields = schema_of(self.field_kind.record).fields if self.field_kind.record else ()
        is_incomplete = any(each.is_argument and not each.has_default for each, _ in fields)
        if is_incomplete or not self.has_varying_defaults:
            state = self.default()
            self.check(state, self.dump(state))

    def default(self) -> object:
        """Return the state that its type's constructor makes without arguments."""
        try:
            (cls,) = self.field_kind.types
            return cls()
        except TypeError, ValueError:
            raise MessageError(
                "it has no initial value; give each field a default, or set self.state in __init__"
            ) from None

    def dump(self, state: object) -> bytes:
        """Serialize a state without checking it. The result is empty if that fails."""
        pack = self.field_kind.pack
        try:
            if self._width and len(vars(state)) > self._width:
                return b""  # a misspelt field must not count as no change
            data: bytes = _pack([state if pack is None else pack(state, 0), *self.suffix])
        except Exception:  # noqa: BLE001 - a field may hold anything, and `check` says what
            return b""
        return data

    def check(self, state: object, data: bytes, flaws: list[Flaw] | None = None) -> None:
        """Raise unless `data`, the result of `dump`, would be read as this state.

        Pass `flaws` if the state has been surveyed.
        """
        try:
            self.field_kind.check(state, 0)
        except (MessageError, AttributeError) as error:  # a field may have been deleted
            raise MessageError(f"{error} (at {path_of_mismatch(state, self.field_kind)})") from None
        if flaws is None or flaws:
            restore = functools.partial(self.load, (self.kind, data)) if data else None
            check_restorable(state, flaws, restore=restore, allows_subclasses=True)
        if not data:
            raise MessageError(
                "it holds a ref, or text with a lone surrogate; store the ref's address or entity "
                "id, or the text as bytes"
            )

    def reader(self, kind: Kind) -> Callable[[Any], Changed[Any]]:
        """Return the function that builds the event of a stored kind from its packed fields."""
        if (version := version_of(kind)) != self.version:
            old = self.at(version).reader(kind)
            return lambda packed: Changed(self.migrate(old(packed).state, version, self.version)[0])
        read: Callable[[Any], Any] = self._schema.unpack
        if kind.shape != self.kind.shape and split_mark(kind)[0].shape != self.kind.shape:
            read = functools.partial(strict_shape(kind.shape).read, cls=self.holder)
        return lambda packed: Changed(read(packed).state)

    def load(self, event: Event) -> Any:
        """Return a stored state, which any version of its type may have written."""
        try:
            packed = msgpack.unpackb(event[1], strict_map_key=False)
        except (ValueError, TypeError, msgpack.UnpackException) as error:
            raise MessageError(f"the stored state is not valid msgpack ({error!r})") from None
        return self.reader(event[0])(packed).state

    def upgrade(self, event: Event) -> tuple[Any, dict[Any, Any]]:
        """Like `load`, and also return the entries that its migrations move into the map."""
        version = version_of(event[0])
        state = self.at(version).load(event)
        if version == self.version:
            return state, {}
        return self.migrate(state, version, self.version)

    def migrate(self, old: object, version: int, until: int) -> tuple[Any, dict[Any, Any]]:
        """Convert a value of one version to a later one. Also return the entries for the map."""
        steps = tuple(step for step in self.upgrades.steps if step.version < until)
        state, added = self.upgrades._replace(steps=steps).apply(old, version)
        form = self.at(until)
        try:
            form.check(state, form.dump(state))
        except MessageError as error:
            raise MessageError(f"the result of its migration cannot be stored: {error}") from None
        return state, added

    def json(self, state: object, *, with_zones: bool = False) -> object:
        """Return a valid state in the forms of `json_form`."""
        packed = msgpack.unpackb(self.dump(state), strict_map_key=False)
        fields: Any = json_form(strict_shape(self.kind.shape), packed, with_zones=with_zones)
        return fields["state"]


@functools.lru_cache(maxsize=1024)
def version_of(kind: Kind) -> int:
    """Return the version of a stored state or map value. Raises `MessageError`."""
    root: Any = strict_shape(kind.shape).root()
    if getattr(root, "field_names", ()) != ("state", "version"):
        return 1
    ((_, version),) = root.parts[1].choices
    return int(version)


def _ignores_values(kind: FieldKind) -> bool:
    """Return whether a kind, apart from its parts, judges a scalar by its class alone."""
    takes_none = IMMUTABLE.isdisjoint(kind.types)
    return takes_none or kind.exact is not None or kind.form in ("any", "union", "tagged")


def _varying_fields(root: FieldKind) -> set[tuple[str, str]]:
    """Return the class and name of each field whose default is not evidently constant."""
    return {
        (kind.record.__name__, field.name)
        for kind in kinds_within([root], schema_of)
        if kind.record is not None
        for field, _ in schema_of(kind.record).fields
        if field.has_default and not field.is_default_constant
    }


def state_annotation(cls: type, state_type: type | None = None) -> Any:
    """Return the `S` of an actor class. Without one, `state_type` if that is a record, or `Any`."""
    defaults = dict(zip(getattr(cls, "__parameters__", ()), arguments_of(cls), strict=False))
    declared = substituted(_argument(cls), defaults)
    if isinstance(declared, TypeVar) or declared is Any:
        is_record = state_type and (dataclasses.is_dataclass(state_type) or is_model(state_type))
        return state_type if is_record else Any
    return declared


def _argument(cls: type) -> Any:
    if "_tenure_is_persistent" in vars(cls):
        return vars(cls)["__parameters__"][0]
    for base in vars(cls).get("__orig_bases__", cls.__bases__):
        origin: Any = typing.get_origin(base) or base
        if hasattr(origin, "_tenure_is_persistent"):
            found = _argument(origin)
            given = dict(zip(origin.__parameters__, arguments_of(base), strict=False))
            if isinstance(found, TypeVar):
                return given.get(found, Any)
            free = getattr(found, "__parameters__", ()) if typing.get_origin(found) else ()
            return found[tuple(given.get(each, Any) for each in free)] if free else found
    return Any


@functools.lru_cache(maxsize=1024)
def form_of(cls: type, state_type: type | None = None) -> StateForm:
    """Return the form of an actor class's state. Raises `MessageError`."""
    upgrades = upgrades_of(cls, state_annotation(cls))
    return StateForm(state_annotation(cls, state_type), cls.__module__, upgrades)


def known_form(cls: type) -> StateForm | None:
    """Return the form of a class's state, if that is known without an instance and is valid."""
    try:
        is_declared = state_annotation(cls) is not Any
        return form_of(cls) if is_declared else DURABLE_CLASSES.get(cls)
    except MessageError:
        return None


def changed_reader(kind: Kind, actor: type | None) -> Callable[[Any], Changed[Any]]:
    """Return the reader of a stored state. Raises `MessageError`.

    `actor` is the class of the stream's type, if this system knows it. Otherwise the state's type
    is found among all durable actors: by its shape, or else by its name.
    """
    if actor is not None and actor in DURABLE_CLASSES and (own := known_form(actor)):
        return own.reader(kind)
    name = _type_name(kind)
    forms = [form for cls in reversed(list(DURABLE_CLASSES)) if (form := known_form(cls))]
    found = [form for form in forms if form.kind == split_mark(kind)[0]]
    found = found or [form for form in forms if _type_name(form.kind) == name]
    if not found:
        raise MessageError(f"unknown state type in {name}; import the class of its DurableActor")
    return found[0].reader(kind)


def _type_name(kind: Kind) -> str:
    return getattr(strict_shape(kind.shape).root(), "name", "")
