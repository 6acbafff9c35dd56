"""The function of `tenure state repair`, which runs in the command's own process."""

from __future__ import annotations

import inspect
import typing
from base64 import b64decode, b64encode
from typing import Any

from node.actors.supervision import describe
from node.cli.application import ApplicationError, import_application
from node.errors import MessageError, SettingsError
from node.journal.store import Kind
from node.monitoring.inspection.differences import differences, first_of
from node.persistence.formats.state_forms import CHANGED, StateForm
from node.persistence.formats.upgrades import Upgrades
from node.serialization.signatures import signature_of

Json = dict[str, Any]


class RepairFunction:
    """The constructor raises `SettingsError`."""

    def __init__(self, spec: str, *, has_time: bool) -> None:
        module, _, name = spec.partition(":")
        if not (module and name):
            raise SettingsError(f"invalid function {spec!r}: expected MODULE:FUNCTION")
        try:
            self._function = getattr(import_application(spec), name)
            hints = typing.get_type_hints(self._function, include_extras=True)
            names = list(signature_of(self._function).parameters)
        except (ApplicationError, AttributeError, NameError, TypeError) as error:
            raise SettingsError(f"cannot use {spec}: {error}") from None
        self._takes_id = "entity_id" in names[1:]
        given = [hints.get(each) for each in names if each != "entity_id"]
        if (
            len(given) != 1 + has_time
            or None in given
            or inspect.iscoroutinefunction(self._function)
        ):
            earlier = ", earlier: State" if has_time else ""
            raise SettingsError(
                f"{spec} has the wrong signature: with{'' if has_time else 'out'} --at, write "
                f"def {name}(state: State{earlier}) -> State"
            )
        self._names = [each for each in names if each != "entity_id"]
        self._takes_none = has_time and type(None) in typing.get_args(given[1])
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

    def apply(self, entity_id: str, row: Json, page: Json) -> tuple[str, list[Json]] | None:
        """Return a new state and its differences, or None for no change. Raises `MessageError`."""
        form = self.form(page["version"])
        kind = Kind(CHANGED, b64decode(row.get("shape") or page["shape"]))
        stored = kind, b64decode(row["state"])
        states = [form.load(stored)]
        if "earlier" in row:
            states.append(form.load((kind, b64decode(row["earlier"]))))
        elif self._takes_none:
            states.append(None)
        elif len(self._names) > 1:
            return None
        given = dict(zip(self._names, states, strict=True))
        before = form.dump(states[0])  # the function may change it in place
        try:
            new = self._function(**given, **({"entity_id": entity_id} if self._takes_id else {}))
        except (Exception, SystemExit) as error:  # noqa: BLE001 - user code
            raise MessageError(f"the function raised {describe(error)}") from None
        data = form.dump(new)
        if new is None and data != before:
            raise MessageError("the function returned None; it must return the state")
        form.check(new, data)
        if data == before:
            return None
        return b64encode(data).decode(), first_of(differences(form.load(stored), new, "state"))
