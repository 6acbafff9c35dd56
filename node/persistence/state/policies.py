"""Notice changes of `self.state` by comparing it with a serialized copy.

A `DurableActor` commits such a change. For a `PersistentActor` it is a mistake, which only a
simulation looks for, because the comparison costs time in proportion to the state.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from node.errors import MessageError
from node.journal.store import Event
from node.persistence.errors import PersistError
from node.persistence.state_forms import (
    DURABLE_CLASSES,
    DefaultDictError,
    StateForm,
    check_restorable,
    form_of,
)
from node.serialization.numpy_scalars import try_without_numpy

WATCHED_BYTES_MAX = 64 << 10
AWAIT_AFTER_CHANGE = (
    "a handler awaited after it had changed self.state, so nothing of this message was written; "
    "await first and change the state last"
)
CHANGED_ELSEWHERE = (
    "self.state was changed outside a handler, by a task, job, query or hook, and has returned to "
    "its last committed value; send the actor a message whose handler makes the change"
)
CHANGED_OUTSIDE_APPLY = (
    "self.state was changed outside apply(), which a recovery would not repeat; change it by "
    "persisting an event, or derive the class from DurableActor"
)


@dataclass(slots=True, eq=False, repr=False)
class DurableState:
    """The state of a `DurableActor` as of its last submitted commit."""

    form: StateForm
    data: bytes

    @classmethod
    def of(cls, actor: Any, stored: Event | None) -> DurableState:
        """Give a new instance its stored or initial state.

        Raises `MessageError` if `stored` cannot be read, and otherwise `PersistError`.
        """
        actor_class: type = type(actor)
        try:
            state_type: type | None = type(actor.state) if hasattr(actor, "state") else None
            form = DURABLE_CLASSES.get(actor_class) or form_of(actor_class, state_type)
            DURABLE_CLASSES[actor_class] = form
            if stored is None:
                if not hasattr(actor, "state"):
                    actor.state = form.default()
                form.check(actor.state, form.dump(actor.state))
        except MessageError as error:
            raise _unstorable(actor, error) from None
        if stored is not None:
            actor.state = form.load(stored)
        if not (data := form.dump(actor.state)):
            form.check(actor.state, data)  # raises the reason
        return cls(form, data)

    def is_changed(self, actor: Any) -> bool:
        """Return whether the actor's state differs from this copy."""
        return self.form.dump(getattr(actor, "state", self)) != self.data

    def change(self, actor: Any) -> Event | None:
        """Return the event that stores a changed state. Raises `PersistError`."""
        state = getattr(actor, "state", self)
        data = self.form.dump(state)
        if data == self.data:
            return None
        try:
            self.form.check(state, data)
        except MessageError as error:
            if (plain := try_without_numpy(state)) is state:
                raise _unstorable(actor, error) from None
            actor.state = plain
            return self.change(actor)
        return self.form.kind, data

    def restore(self, actor: Any) -> bool:
        """Undo any change of the actor's state, and return whether there was one."""
        if not self.is_changed(actor):
            return False
        self.reset(actor)
        return True

    def reset(self, actor: Any) -> None:
        """Replace the actor's state with a new object that has this value."""
        actor.state = self.form.load((self.form.kind, self.data))
        self.data = self.form.dump(actor.state)  # the order of a set may differ


def _unstorable(actor: object, error: MessageError) -> PersistError:
    return PersistError(f"{type(actor).__qualname__}.state cannot be stored: {error}")


@dataclass(slots=True, eq=False, repr=False)
class WatchedState:
    """The state of a simulated `PersistentActor` as `apply` left it."""

    state: object = None
    _form: StateForm | None = None
    _text: bytes | str | None = None
    _is_too_large: bool = False

    def note(self, actor: Any) -> None:
        """Take the actor's current state as the correct one."""
        self.state = getattr(actor, "state", None)
        if not self._is_too_large:
            try:
                self._form = form_of(type(actor), type(self.state))  # type: ignore[arg-type]
            except MessageError:
                self._form = None
            self._text = self._describe()
            self._is_too_large = len(self._text) > WATCHED_BYTES_MAX

    def is_changed(self, actor: Any) -> bool:
        """Return whether the actor's state has been replaced or changed since `note`."""
        if getattr(actor, "state", None) is not self.state:
            return True
        if self._is_too_large or self._describe() == self._text:
            return False
        try:
            check_restorable(self.state)
        except MessageError as error:
            return not isinstance(error, DefaultDictError)  # merely reading one changes it
        return True

    def _describe(self) -> bytes | str:
        data = self._form and self._form.dump(self.state)
        return data or repr(getattr(self.state, "__dict__", self.state))
