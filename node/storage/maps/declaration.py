"""`DurableMap`, the class attribute that gives an actor its map."""

import functools
import typing
from collections.abc import Callable
from typing import Any, Never, Self, overload

from node.errors import MessageError
from node.storage.errors import PersistError
from node.storage.formats.state_forms import DURABLE_CLASSES, form_of
from node.storage.formats.upgrades import NO_UPGRADES, Upgrades, ValueUpgrade
from node.storage.maps.entries import ATTRIBUTE, MapEntries
from node.storage.maps.form import MapForm


class DurableMap[K, V]:
    """An ordered map beside an entity's state, for a collection that keeps growing.

    A command writes only the entries that it has assigned or deleted, together with the state::

        class Diary(Entity[None], name="diary"):
            pages = DurableMap[int, str]()

            @command
            def write(self, day: int, text: str) -> None:
                self.pages[day] = text

            @query
            def latest(self) -> list[tuple[int, str]]:
                return self.pages.range(reverse=True, limit=10)

        diary = client.entities(Diary)["ann"]
        await diary.write(1, "rain")
        assert await diary.latest() == [(1, "rain")]

    Assign a value again after changing it. A class has at most one map, which is a `MapEntries` on
    an instance. docs/state.md has the guarantees and limits.
    """

    _name = ""
    _module = ""

    def __set_name__(self, owner: type, name: str) -> None:
        self._name = name
        self._module = owner.__module__

    @overload
    def __get__(self, actor: None, owner: type) -> Self: ...

    @overload
    def __get__(self, actor: object, owner: type) -> MapEntries[K, V]: ...

    def __get__(self, actor: object, owner: type) -> Self | MapEntries[K, V]:
        if actor is None:
            return self
        entries: MapEntries[K, V] | None = getattr(actor, ATTRIBUTE, None)
        if entries is not None:
            return entries
        if owner not in DURABLE_CLASSES:
            raise _not_durable(owner, self._name)
        raise PersistError(
            f"self.{self._name} has not been recovered; use it in pre_start or in a handler, and "
            f"not in the constructor"
        )

    def __set__(self, actor: object, value: Never) -> None:
        raise PersistError(f"self.{self._name} cannot be replaced; use its clear() and update()")

    @staticmethod
    def upgrade(function: Callable[[Any], object]) -> Callable[[Any], object]:
        """Return an item for `upgrades=` that converts each value of the map with `function`."""
        return ValueUpgrade(function)

    def _form(self, upgrades: Upgrades) -> MapForm:
        """Resolved late, because the types may be defined after the actor."""
        key_type, value_type = typing.get_args(vars(self)["__orig_class__"])
        return MapForm(self._name, key_type, value_type, self._module, upgrades)


def _not_durable(cls: type, name: str) -> TypeError:
    return TypeError(
        f"{cls.__qualname__}.{name} is a DurableMap, which is stored with the state of a "
        f"DurableActor: derive the class from that, or keep a dict in self.state"
    )


def collect_map(cls: type, *, is_durable: bool) -> DurableMap[Any, Any] | None:
    """Return the map that a new class declares or inherits. Raises `TypeError`."""
    members = {name: each for base in reversed(cls.__mro__) for name, each in vars(base).items()}
    members.pop("_tenure_map", None)
    found = {
        name: each
        for name, each in members.items()
        if isinstance(each, DurableMap) or (typing.get_origin(each) or each) is DurableMap
    }
    if not found:
        return None
    if len(found) > 1:
        raise TypeError(
            f"{cls.__qualname__} has the maps {', '.join(found)}, and an actor can have one: "
            f"combine them with keys such as tuple[str, int] and a union of the value types"
        )
    ((name, declared),) = found.items()
    if not is_durable:
        raise _not_durable(cls, name)
    if not isinstance(declared, DurableMap) or "__orig_class__" not in vars(declared):
        raise TypeError(f"invalid {cls.__qualname__}.{name}: write DurableMap[Key, Value]()")
    try:
        declared._form(NO_UPGRADES)
    except MessageError as error:
        if not isinstance(error.__cause__, NameError):
            raise TypeError(f"{cls.__qualname__}.{name} cannot be stored: {error}") from None
    return declared


@functools.lru_cache(maxsize=1024)
def _form_of_map(cls: Any) -> MapForm:
    upgrades = (
        form_of(cls).upgrades.of_values() if getattr(cls, "_tenure_upgrades", ()) else NO_UPGRADES
    )
    form: MapForm = cls._tenure_map._form(upgrades)
    return form


def map_form(cls: type) -> MapForm | None:
    """Return the form of a class's map, if it has one. Raises `PersistError`."""
    declared: DurableMap[Any, Any] | None = getattr(cls, "_tenure_map", None)
    try:
        return None if declared is None else _form_of_map(cls)
    except MessageError as error:
        raise PersistError(f"the map of {cls.__qualname__} cannot be stored: {error}") from None
