"""Read a value that is stored outside a state, and migrate the instances of state classes in it.

The functions raise `MessageError`. So they do if it is unknown which version an instance has,
unless they are `lenient`: what another member would take on the wire is then read in that way.
"""

import functools
from collections.abc import Mapping
from typing import Any, get_origin

from node.errors import NEWER_REPLY, ActorFailedError, MessageError
from node.serialization import payloads
from node.serialization.messages import message_class
from node.serialization.schema import schema_of
from node.serialization.shape_reader import ShapeReader, concrete, corrupt, item_types
from node.serialization.shapes import SHAPES, Shape
from node.serialization.value_schemas import ValueSchema
from node.storage.formats.class_versions import (
    ClassHistory,
    Stamp,
    Target,
    histories,
    stamped,
    stamps_in,
)

_KEEP_OLD = "annotate it with the class that it was stored with, and convert it in your code"


class UnknownVersionError(MessageError):
    """No declared migration leads from a stored instance to its class."""


def has_versions(shape: bytes, target: Target) -> bool:
    """Return whether a stored value or its local type has a class that occurs in a state."""
    return bool(stamps_in(shape)) or stamped(target, SHAPES[target]) != SHAPES[target]


def read_value(shape: bytes, packed: object, schema: ValueSchema, *, lenient: bool = False) -> Any:
    """Like `Shape.read_value`."""
    if shape == stamped(schema, SHAPES[schema]):
        return schema.kind.unpack(packed, 0)
    reader = _Reader(stamps_in(shape), lenient)
    return reader.read_value(packed, _shape(shape, strict=False).root, schema, 0)


def check_unmigrated(shape: bytes, name: str, cls: type) -> None:
    """Raise unless an instance that was stored as `name` can be built from its fields alone."""
    if _Reader(stamps_in(shape), False).plan(name, cls) is not None:
        raise UnknownVersionError(
            f"{name} was stored without its type arguments, and has a migration; {_KEEP_OLD}"
        )


def try_by_name(shape: bytes, packed: object) -> None:
    """Read each stamped instance in a value as the current class with its name, if there is one."""
    stamps, known = stamps_in(shape), histories().by_owner
    named = {
        (get_origin(cls) or cls).__name__: cls
        for history in (known[each.owner] for each in stamps if each.owner in known)
        for cls in history.classes[history.form.version]
    }
    reader, pending = _Reader(stamps, False), [(packed, _shape(shape, strict=False).root())]
    while named and pending:
        value, written, _ = concrete(*pending.pop(), "the result")
        if written.form == "class" and written.name in named:
            reader.read_class(value, written, named[written.name], 0)
        elif written.form in ("class", "fixed"):
            pending += zip(value, written.parts, strict=False)
        elif written.form == "pairs":
            pending += [(item, written.parts[1]) for _, item in value]
        elif written.form in ("map", "keys"):
            pending += [(item, item_types(written, key, "it")[1]) for key, item in value.items()]
        elif type(value) is list:
            pending += [(item, written.parts[0]) for item in value]


def read_message(shape: bytes, packed: object, cls: type, *, strict: bool, lenient: bool) -> Any:
    """Like `Shape.read`."""
    root = _shape(shape, strict=strict).root()
    if root.form != "class" or type(packed) is not list:
        corrupt(cls.__name__)
    return _Reader(stamps_in(shape), lenient).read_class(packed, root, cls, 0)


def message_from(name: str, packed: object, shape: bytes, *, lenient: bool) -> object:
    """Like `node.serialization.payloads.message_from`."""
    cls = message_class(name)
    if cls is None or not has_versions(shape, cls):
        return payloads.message_from(name, packed, Shape(shape))
    return read_message(shape, packed, cls, strict=False, lenient=lenient)


def refusal_of_reply(
    schema: ValueSchema, sender: Mapping[str, int], own: Mapping[str, int] | None = None
) -> ActorFailedError | None:
    """Return the caller's error if a reply can hold a state of which its sender has a later
    version. `own` has the versions that a member has started, which override the imported ones.

    The fields cannot decide this, because a migration may change only their meaning.
    """
    for name, imported in histories().states_in(schema).items():
        version = imported if own is None else own.get(name, imported)
        if sender.get(name, version) > version:
            return ActorFailedError(
                NEWER_REPLY,
                f"the call was handled, so a command has taken effect, but its reply has version "
                f"{sender[name]} of the data of {name}, and this process can read only version "
                f"{version}; deploy the class with the new upgrades= to this caller, and then "
                f"repeat a command only with its idempotency key",
            )
    return None


def read_reply(
    schema: ValueSchema, tag: str, body: list[Any], shape: Shape, versions: Mapping[str, int]
) -> object:
    """Like `node.network.remote.replies.read_reply`, for a sender that has these versions of
    types."""
    reader = _ReplyReader(versions)
    if not tag:
        return reader.read_value(body[0] if body else None, shape.root, schema, 0)
    if (cls := message_class(tag)) is None or shape.root().form != "class":
        return payloads.message_from(tag, body, shape)  # which says what is wrong
    value = reader.read_class(body, shape.root(), cls, 0)
    if not schema.takes_any:
        schema.check(value)
    return value


@functools.lru_cache(maxsize=1024)
def _shape(data: bytes, *, strict: bool) -> Shape:
    return Shape(data, strict=strict)


class _Reader(ShapeReader):
    """`within` has the owners whose functions get the value that is being read, with its parts."""

    def __init__(self, stamps: tuple[Stamp, ...], lenient: bool, *within: str) -> None:
        super().__init__(schema_of)
        self._stamps = stamps
        self._is_lenient = lenient
        self._within = within
        self._known = histories()
        self._plans: dict[tuple[str, Any], tuple[ClassHistory, int] | None] = {}

    def read_class(self, values: list[Any], written: Any, cls: type, depth: int) -> Any:
        if (written.name, cls) not in self._plans:
            self._plans[written.name, cls] = self.plan(written.name, cls)
        if (plan := self._plans[written.name, cls]) is not None:
            return self._migrate(values, written, cls, depth, *plan)
        try:
            return super().read_class(values, written, cls, depth)
        except MessageError as error:
            for stamp in self._stamps_of(written.name):
                if stamp.is_whole and stamp.owner not in self._known.by_owner:
                    raise _lacks_migrations(stamp) from error  # a rename would be the wrong remedy
            raise

    def _migrate(
        self,
        values: list[Any],
        written: Any,
        cls: type,
        depth: int,
        history: ClassHistory,
        version: int,
    ) -> object:
        form, last = history.form, history.last[cls]
        inner = self._inside(history)
        old = inner.read_as(values, written, form.at(version).field_kind, written.name, depth)
        new = form.migrate(old, version, last)[0]
        schema: Any = schema_of(cls)
        schema.check(_instance(new, cls))
        return new

    def _inside(self, history: ClassHistory) -> _Reader:
        return _Reader(self._stamps, self._is_lenient, *self._within, _type_of(history.owner))

    def _stamps_of(self, name: str) -> list[Stamp]:
        found = (each for each in self._stamps if each.class_name == name)
        return [each for each in found if _type_of(each.owner) not in self._within]

    def plan(self, name: str, cls: type) -> tuple[ClassHistory, int] | None:
        """Return the history whose functions an instance needs, and its version in that."""
        if meanings := self._known.meanings(cls):
            if any(self.plan(name, each) for each in meanings) and not self._is_lenient:
                raise UnknownVersionError(
                    f"{name} is generic, and has a migration for some type arguments; return it "
                    f"from a function whose annotation has them"
                )
            return None
        own, stamps = self._known.by_class.get(cls, {}), self._stamps_of(name)
        plans: dict[object, tuple[ClassHistory, int]] = {}
        doubts: list[UnknownVersionError] = []
        for stamp in stamps:
            try:
                if functions := self._functions(stamp, cls):
                    plans[functions] = own[stamp.owner], stamp.version
            except UnknownVersionError as doubt:
                doubts.append(doubt)
        if len(plans) == 1:
            return plans.popitem()[1]
        if plans:
            owners = " and ".join(history.owner for history, _ in plans.values())
            raise MessageError(f"{name} has different migrations as {owners}; {_KEEP_OLD}")
        if not any(each.is_whole and each.owner in own for each in stamps):
            unstamped = own.keys() - {each.owner for each in stamps}
            doubts += [
                UnknownVersionError(
                    f"{name} was stored without its version, and {owner} has a migration to it; "
                    f"{_KEEP_OLD}"
                )
                for owner in sorted(unstamped)
                if _type_of(owner) not in self._within and _is_migrated_to(own[owner], cls)
            ]
        if doubts and not self._is_lenient:
            raise doubts[0]
        return None

    def _functions(self, stamp: Stamp, cls: type) -> tuple[object, ...]:
        """Return the migrations from a stamp to a local class. Raises `UnknownVersionError`."""
        name, owner, version, is_whole = stamp
        history = self._known.by_class.get(cls, {}).get(owner) or self._known.by_owner.get(owner)
        if history is None:
            if is_whole and version > 1:
                raise _lacks_migrations(stamp)
            return ()
        if _is_unrelated(cls, stamp, history):
            return ()
        stored = f"{name} was stored in version {version} of {owner}"
        if version > history.form.version:
            raise UnknownVersionError(f"{stored}, which this code lacks; run the code that has it")
        if version < history.oldest:
            raise UnknownVersionError(f"{stored}, whose migration was removed; put that back")
        last = history.last.get(cls, history.form.version)
        steps = [each for each in history.form.upgrades.steps_from(version) if each.version < last]
        if is_whole and cls in history.last and history.stamp(cls).is_whole and version <= last:
            return tuple(each.function for each in steps)
        if cls in history.classes[version] or (version <= last and not steps):
            return ()
        raise UnknownVersionError(f"{stored}, and no migration leads from it alone; {_KEEP_OLD}")


class _ReplyReader(_Reader):
    """A reply has no stamps, because all of its classes have the versions of its sender."""

    def __init__(self, versions: Mapping[str, int]) -> None:
        super().__init__((), True)
        self._versions = versions

    def _inside(self, history: ClassHistory) -> _Reader:
        others = {name: each for name, each in self._versions.items() if name != history.type_name}
        return _ReplyReader(others)

    def plan(self, name: str, cls: type) -> tuple[ClassHistory, int] | None:
        """Only a whole state or value of a map has functions that lead to it."""
        for history in self._known.by_class.get(cls, {}).values():
            version, stamp = self._versions.get(history.type_name), history.stamp(cls)
            if version is not None and version < stamp.version and stamp.is_whole:
                steps = history.form.upgrades.steps_from(version)
                if any(each.version < stamp.version for each in steps):
                    return history, version
        return None


def _type_of(owner: str) -> str:
    return owner.partition(" of ")[2]


def _is_migrated_to(history: ClassHistory, cls: type) -> bool:
    stamp, steps = history.stamp(cls), history.form.upgrades.steps
    return stamp.is_whole and any(each.version < stamp.version for each in steps)


def _instance(value: object, cls: Any) -> object:
    if type(value) is not getattr(cls, "__origin__", cls):
        raise MessageError(
            f"a migration turns a stored {cls.__name__} into a {type(value).__name__}; {_KEEP_OLD}"
        )
    return value


def _is_unrelated(cls: type, stamp: Stamp, history: ClassHistory) -> bool:
    """Return whether the history says nothing about reading the stamped value as `cls`."""
    if cls in history.last:
        return False
    if not stamp.is_whole:
        return True
    # The history may have the same generic class, with other type arguments.
    origin = get_origin(cls)
    return origin is not None and origin in set(map(get_origin, history.last))


def _lacks_migrations(stamp: Stamp) -> UnknownVersionError:
    return UnknownVersionError(
        f"{stamp.class_name} was stored in version {stamp.version} of {stamp.owner}, whose "
        f"migrations this member lacks; import the class that declares its upgrades="
    )
