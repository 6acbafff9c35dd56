"""The migrations that a class declares with `upgrades=`. Item n leads from version n to n + 1.

Each function converts either the state or one value of the map. So every stored record can be
converted by itself, and `StateForm` does that for all of its readers.
"""

import inspect
import types
import typing
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from node.actors.supervision import describe
from node.errors import MessageError
from node.serialization.signatures import signature_of
from node.serialization.source_text import source_text


@dataclass(frozen=True)
class ValueUpgrade:
    """What `DurableMap.upgrade` returns."""

    function: Callable[[Any], object]

    def __call__(self, old: Any) -> object:
        return self.function(old)


class Migration(NamedTuple):
    """A function that takes the type `old`, as it was up to `version`."""

    version: int
    function: Callable[[Any], Any]
    old: Any
    adds_entries: bool
    source: str | None

    def apply(self, old: object) -> tuple[Any, Mapping[Any, Any]]:
        """Return the new value, and the entries that it adds to the map. Raises `MessageError`."""
        name = _name_of(self.function)
        try:
            new = self.function(old)
        except (Exception, SystemExit) as error:
            raise MessageError(f"the migration {name} raised {describe(error)}") from error
        if not self.adds_entries:
            return new, {}
        if not (isinstance(new, tuple) and len(new) == 2 and isinstance(new[1], Mapping)):
            raise MessageError(f"the migration {name} must return the state and a dict of entries")
        return new[0], new[1]


class Upgrades(NamedTuple):
    """`steps` convert a record, and `value_steps` the entries that those add."""

    version: int = 1
    oldest: int = 1  # the migrations of earlier versions have been removed
    steps: tuple[Migration, ...] = ()
    value_steps: tuple[Migration, ...] = ()

    def of_values(self) -> Upgrades:
        """Return those of the map. An entry keeps its version until a step concerns it."""
        return Upgrades(self.version, 1, self.value_steps)

    def steps_from(self, version: int) -> list[Migration]:
        """Return the steps that a record needs. Raises `MessageError`."""
        if version > self.version:
            raise MessageError(
                f"it has version {version}, and this code only version {self.version}; run the "
                f"code that wrote it, and never shorten upgrades="
            )
        if version < self.oldest:
            raise MessageError(
                f"it has version {version}, whose migration was removed from upgrades=; put that "
                f"back until `tenure migrate` has rewritten all entities"
            )
        return [step for step in self.steps if step.version >= version]

    def apply(self, value: object, version: int) -> tuple[Any, dict[Any, Any]]:
        """Return the current value and the added entries. Raises `MessageError`."""
        added: dict[Any, Any] = {}
        for step in self.steps_from(version):
            value, entries = step.apply(value)
            if not added.keys().isdisjoint(entries):
                raise MessageError("two migrations add the same key to the map")
            values = self.of_values()
            added |= {key: values.apply(each, step.version)[0] for key, each in entries.items()}
        return value, added


NO_UPGRADES = Upgrades()
_UNIONS = typing.Union, types.UnionType


def upgrades_of(cls: type, state_type: Any) -> Upgrades:
    """Check that each function returns what the next one takes. Raises `MessageError`."""
    declared = getattr(cls, "_tenure_upgrades", ())
    if not isinstance(declared, list | tuple):
        raise MessageError("upgrades= must be a list of functions, oldest first")
    if not declared:
        return NO_UPGRADES
    if state_type is Any:
        raise MessageError("upgrades= needs a declared state type, as in Entity[State]")
    its_map = getattr(cls, "_tenure_map", None)
    value_type = its_map and typing.get_args(its_map.__orig_class__)[1]
    removed = [version for version, each in enumerate(declared, 1) if each is None]
    if removed != list(range(1, len(removed) + 1)):
        raise MessageError("None may replace only the oldest functions in upgrades=")
    steps: list[Migration] = []
    value_steps: list[Migration] = []
    for version in range(len(declared), len(removed), -1):
        function = declared[version - 1]
        if not isinstance(function, ValueUpgrade):
            step = _step(version, function, _resolved(state_type, cls), may_add=bool(its_map))
            steps.insert(0, step)
            state_type = step.old
        elif its_map is not None:
            step = _step(version, function.function, _resolved(value_type, cls), may_add=False)
            value_steps.insert(0, step)
            value_type = step.old
        else:
            raise MessageError("upgrades= has a DurableMap.upgrade, but the class has no map")
    return Upgrades(len(declared) + 1, len(removed) + 1, tuple(steps), tuple(value_steps))


def _step(version: int, function: Any, wanted: Any, *, may_add: bool) -> Migration:
    name = _name_of(function)
    usage = "write `def from_v1(old: StateV1) -> State`"
    if not inspect.isroutine(function) or inspect.iscoroutinefunction(function):
        raise MessageError(f"the migration {name} is not a plain function: {usage}")
    hints, parameters = _hints(function), list(signature_of(function).parameters)
    if len(parameters) != 1 or hints.keys() != {*parameters, "return"}:
        raise MessageError(f"the migration {name} needs one parameter and annotations: {usage}")
    new, parts = hints["return"], typing.get_args(hints["return"])
    is_pair = may_add and typing.get_origin(new) is tuple and len(parts) == 2
    adds = new != wanted and not _fits(new, wanted)
    if adds and not (is_pair and _fits(parts[0], wanted)):
        raise MessageError(
            f"the migration {name} returns {inspect.formatannotation(new)}, but version "
            f"{version + 1} is {inspect.formatannotation(wanted)}: list upgrades= oldest first, "
            f"and pass a function for the map's values to DurableMap.upgrade"
        )
    return Migration(version, function, hints[parameters[0]], adds, source_text(function))


def _fits(given: Any, wanted: Any) -> bool:
    """Refuse only what is evidently another type. Each result is checked too."""
    given, wanted = (type(None) if each is None else each for each in (given, wanted))
    parts, wanted_parts = typing.get_args(given), typing.get_args(wanted)
    origin, wanted_origin = (typing.get_origin(each) or each for each in (given, wanted))
    if origin in _UNIONS:
        return all(_fits(each, wanted) for each in parts)
    if wanted_origin in _UNIONS:
        return any(_fits(given, each) for each in wanted_parts)
    if not all(isinstance(each, type) and each is not Any for each in (origin, wanted_origin)):
        return origin is not tuple or wanted is Any  # such as Self, a Literal or an alias
    is_same = origin is wanted_origin or (origin, wanted_origin) == (int, float)
    is_same = is_same or (inspect.isabstract(wanted_origin) and issubclass(origin, wanted_origin))
    return is_same and all(map(_fits, parts, wanted_parts, strict=False))


def _resolved(annotation: Any, cls: type) -> Any:
    body = {"__annotations__": {"it": annotation}, "__module__": cls.__module__}
    return _hints(type(cls.__name__, (), body))["it"]


def _hints(owner: object) -> dict[str, Any]:
    try:
        return typing.get_type_hints(owner)
    except Exception as error:
        raise MessageError(
            f"cannot resolve the annotations of {_name_of(owner)} ({error}): define the classes of "
            f"a migration at the top level of their module"
        ) from error


def _name_of(function: object) -> str:
    return getattr(function, "__name__", None) or f"{function!r:.80}"
