"""An instance's state as of its last confirmed commit, for reads from memory.

`self.state` runs ahead of the journal while commits are unconfirmed. A read from memory then gets
one of these copies in its place, with a policy of its own that finds what the read changes.
"""

import copy
import dataclasses
from collections.abc import Hashable, Sequence
from types import SimpleNamespace
from typing import Any, Protocol

from node.actors.cell import Cell
from node.journal.store import Event
from node.serialization.instances import attributes, set_field
from node.storage.commits.transaction import Transaction
from node.storage.errors import PersistError
from node.storage.formats import records
from node.storage.maps.policy import MappedState
from node.storage.state.policies import CHANGED_ELSEWHERE, DurableState, EventState, StatePolicy
from node.storage.state.recovery import Cursor


class Confirmed(Protocol):
    """The constructors and methods run the application's code, and raise what that raises."""

    holder: Any  # its attribute `state` is the copy

    def advance(self, events: Sequence[Event], seq: int) -> None:
        """Take the events of a confirmed commit, the last of which has the number `seq`."""

    def policy(self) -> StatePolicy:
        """Bring `holder` up to date, and return the policy of its state."""


class ConfirmedValue:
    """For a `DurableActor`. It is decoded at most once per commit, and only if a read needs it."""

    def __init__(self, cell: Cell, live: DurableState) -> None:
        self.holder: Any = SimpleNamespace(state=None)
        self._cell = cell
        self._live = live
        self._data = live.data
        self._policy: DurableState | None = None

    def advance(self, events: Sequence[Event], seq: int) -> None:
        """Drop the copy. This is the last chance to report what a trusted query did to it."""
        if self._policy is not None and self._policy.is_changed(self.holder):
            error = PersistError(CHANGED_ELSEWHERE)
            self._cell.runtime.actor_failed(self._cell, error, "task", "resume")
        self._data = events[-1][1]
        self._policy = None
        self.holder.state = None

    def policy(self) -> StatePolicy:
        if self._policy is None:
            self._policy = self._live.earlier(self.holder, self._data)
        return self._policy


class ConfirmedEvents:
    """For a `PersistentActor`: a twin of the instance, which applies each confirmed event.

    The twin lacks the instance's unhashable attributes. So an `apply` that changes a list outside
    the state fails here, instead of changing that list twice.
    """

    def __init__(self, cell: Cell, live: EventState, cursor: Cursor) -> None:
        self.holder: Any = object.__new__(type(cell.actor))
        for name, value in attributes(cell.actor).items():
            if isinstance(value, Hashable):
                set_field(self.holder, name, value)
        self.holder.state = copy.deepcopy(cell.actor.state)
        self._cursor = cursor
        self._gate = Transaction(cell, is_applying=True)
        self._policy = dataclasses.replace(live)
        self._policy.applied(self.holder)

    def advance(self, events: Sequence[Event], seq: int) -> None:
        """Apply the events as a replay would."""
        cursor, runtime = self._cursor, self._gate.runtime
        live_seq = cursor.sequence_number
        thread = runtime.hold_output(self._gate)
        try:
            for number, (kind, data) in enumerate(events, seq - len(events) + 1):
                cursor.sequence_number = number
                self.holder.apply(records.reader_of(kind)[1](records.unpack(data)))
        finally:
            runtime.release_output(thread)
            cursor.sequence_number = live_seq
        self._policy.applied(self.holder)

    def policy(self) -> StatePolicy:
        return self._policy


def confirmed_copy(cell: Cell, live: StatePolicy, cursor: Cursor) -> Confirmed:
    """Copy the present state of a recovered instance."""
    if isinstance(live, MappedState):
        live.contents.keep_confirmed()
    if isinstance(live, DurableState):
        return ConfirmedValue(cell, live)
    assert isinstance(live, EventState)
    return ConfirmedEvents(cell, live, cursor)
