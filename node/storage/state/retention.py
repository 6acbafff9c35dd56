"""Retention: a snapshot that lets the journal delete events is data, and is never ignored.

It has the shape `RETAINED`, and its data is the msgpack of `[shape, state]`, as in the event of a
`DurableActor`. That is part of the journal's format. Once a stream has such a snapshot, all its
later ones are of this kind too, whatever the class's policy.
"""

from typing import Any

import msgpack

from node.errors import MessageError
from node.journal.store import Event, Kind, Snapshot
from node.storage.errors import PersistError
from node.storage.formats import records
from node.storage.formats.state_forms import StateForm, form_of, state_annotation

RETAINED = b"retained"
SNAPSHOT = "tenure.snapshot"  # the name of its kind among the samples of a type


def form_for(cls: type) -> StateForm:
    """Return the form of a class's retained snapshots. Raises `MessageError`."""
    if state_annotation(cls) is Any:
        name = cls.__qualname__
        raise MessageError(f"{name} must declare its state's type: {name}(PersistentActor[State])")
    return form_of(cls)


def check_policy(actor: Any) -> None:
    """Raise `PersistError` if a new instance could never take a retained snapshot."""
    try:
        take(actor, 0)
    except MessageError as error:
        name = type(actor).__qualname__
        raise PersistError(
            f"{name}.retain_events needs a state that can be stored: {error}"
        ) from None


def take(actor: Any, seq: int) -> Snapshot:
    """Serialize an actor's state. Raises `MessageError` if it would not be restored as it is."""
    form, state = form_for(type(actor)), getattr(actor, "state", None)
    data = form.dump(state)
    form.check(state, data)
    restored = form.load((form.kind, data))
    if restored != state and form.dump(restored) != data:
        raise MessageError("it changes when it is restored; does a descriptor modify it?")
    return Snapshot(seq, RETAINED, msgpack.packb([form.kind.shape, data]))


def as_event(snapshot: Snapshot) -> Event:
    """Return the kind and data of the state in a retained snapshot. Raises `MessageError`."""
    match records.unpack(snapshot.data) if snapshot.shape == RETAINED else None:
        case [bytes(shape), bytes(data)]:
            return Kind(SNAPSHOT, shape), data
    raise MessageError(
        "release 0.2 has replaced it with one that fits only the state's former fields and "
        "state_version; run that version of the class with retain_events until its next snapshot"
    )


def restore(cls: type, snapshot: Snapshot) -> Any:
    """Return the state in a retained snapshot. Raises `MessageError`."""
    return form_for(cls).load(as_event(snapshot))
