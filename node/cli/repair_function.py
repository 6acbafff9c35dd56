"""The function of `tenure state repair`, which runs in the command's own process."""

import inspect
import typing
from base64 import b64decode, b64encode
from types import SimpleNamespace
from typing import Any

from node.actors.supervision import describe
from node.cli.application import ApplicationError, import_application
from node.errors import MessageError, SettingsError
from node.journal.store import Kind
from node.operations.states.differences import differences, first_of
from node.operations.states.state_inquiries import Difference
from node.serialization.messages import message_class
from node.serialization.shape_format import Definition
from node.serialization.shape_reader import concrete
from node.serialization.shapes import strict_shape
from node.serialization.signatures import signature_of
from node.storage.formats import records
from node.storage.formats.migrating_reader import message_from
from node.storage.formats.state_forms import CHANGED, StateForm
from node.storage.formats.upgrades import Upgrades

Json = dict[str, Any]
_FORMS = (
    ("without --at or --since", ""),
    ("with --at", ", earlier: State"),
    ("with --since", ", before: State | None, after: State, call"),
)
_OF_CALL = ("call", "method", "later")
# Values of these types are stored as they are.
_PLAIN = ("none", "bool", "int", "float", "str")


class RepairFunction:
    """It takes a state and as many `others`. The constructor raises `SettingsError`."""

    def __init__(self, spec: str, *, others: int) -> None:
        module, _, name = spec.partition(":")
        if not (module and name):
            raise SettingsError(f"invalid function {spec!r}: expected MODULE:FUNCTION")
        try:
            self._function = getattr(import_application(spec), name)
            hints = typing.get_type_hints(self._function, include_extras=True)
            names = list(signature_of(self._function).parameters)
        except (ApplicationError, AttributeError, NameError, TypeError) as error:
            raise SettingsError(f"cannot use {spec}: {error}") from None
        self._names = [each for each in names if each != "entity_id"]
        # The states may have any names, so `call` counts only in addition to all of them.
        self.takes_call = others == 2 and len(self._names) > 3 and "call" in self._names
        if self.takes_call:
            self._names = [each for each in self._names if each not in _OF_CALL]
        self._optional = [each for each in names if each not in self._names]
        given = [hints.get(each) for each in self._names]
        if len(given) != 1 + others or None in given or inspect.iscoroutinefunction(self._function):
            case, more = _FORMS[others]
            raise SettingsError(
                f"{spec} has the wrong signature: {case}, annotate the states, and write "
                f"def {name}(state: State{more}) -> State"
            )
        self._takes_none = others and type(None) in typing.get_args(given[1])
        self._annotation = given[0]
        self._forms: dict[int, StateForm] = {}

    def form(self, version: int) -> StateForm:
        """Return the form of its states in the cluster's version. Raises `SettingsError`."""
        if version not in self._forms:
            module, upgrades = self._function.__module__, Upgrades(version, version)
            try:
                self._forms[version] = StateForm(self._annotation, module, upgrades)
            except MessageError as error:
                raise SettingsError(f"the function's state cannot be stored: {error}") from None
        return self._forms[version]

    def apply(self, entity_id: str, row: Json, page: Json) -> tuple[str, list[Difference]] | None:
        """Return a new state and its differences, or None for no change. Raises `MessageError`."""
        form = self.form(page["version"])
        kind = Kind(CHANGED, b64decode(row.get("shape") or page["shape"]))
        stored = kind, b64decode(row["state"])
        new = form.load(stored)
        before = form.dump(new)  # the function may change it in place
        series = row.get("series") or [[row.get("earlier")] * (len(self._names) - 1)]
        later: list[tuple[str, object]] = []
        for index, others in enumerate(series):
            if None in others and not self._takes_none:
                if "series" in row:
                    raise MessageError("one of these calls has created it; let `before` admit None")
                return None
            states = (each and form.load((kind, b64decode(each))) for each in others)
            offered: Json = {"entity_id": entity_id, "later": later}
            if self.takes_call:
                place, arguments = row["calls"][index]
                name, shape = row["call_kinds"][place]
                offered["call"] = _read_call(name, b64decode(shape), b64decode(arguments))
                offered["method"] = name.rpartition(".")[2]
            new = self._call(offered, new, *states)
            if self.takes_call:
                later.append((offered["method"], offered["call"]))
            if new is None and form.dump(new) != before:
                raise MessageError("the function returned None; it must return the state")
        data = form.dump(new)
        form.check(new, data)
        if data == before:
            return None
        return b64encode(data).decode(), first_of(differences(form.load(stored), new, "state"))

    def _call(self, offered: Json, *states: object) -> object:
        given = dict(zip(self._names, states, strict=True))
        try:
            return self._function(**given, **{each: offered[each] for each in self._optional})
        except (Exception, SystemExit) as error:  # noqa: BLE001 - user code
            raise MessageError(f"the function raised {describe(error)}") from None


def _read_call(name: str, shape: bytes, data: bytes) -> object:
    """Return an object whose attributes are a stored call's arguments. Raises `MessageError`.

    The class ignores an argument that it lacks, because the bad release may have added that.
    """
    packed = records.unpack(data)
    if message_class(name) is not None:
        return message_from(name, packed, shape, lenient=False)
    written = typing.cast(Definition, strict_shape(shape).root())
    pairs = zip(packed, written.parts, strict=True)
    if all(concrete(value, part, name)[1].form in _PLAIN for value, part in pairs):
        return SimpleNamespace(**dict(zip(written.field_names, packed, strict=True)))
    raise MessageError(
        f"the arguments of {name} cannot be read without their types; import the entity's class, "
        f"with that method, in the function's module"
    )
