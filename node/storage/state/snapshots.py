"""Snapshots of an actor's state. They are only a cache, unless `retention.py` has let
the journal delete the events."""

import functools

from node.errors import MessageError
from node.journal.store import Snapshot
from node.serialization.numpy_scalars import is_equal
from node.serialization.restorable import check_restorable
from node.serialization.schema import value_schema
from node.serialization.value_schemas import ValueSchema
from node.storage.commits.transaction import Transaction
from node.storage.formats import records
from node.storage.formats.state_forms import state_annotation
from node.storage.state import retention
from node.storage.state.event_sourced import EventSourced

SNAPSHOT_BYTES_MAX = 8 << 20


class Snapshots:
    """How the state of one actor class is stored."""

    def __init__(self, schema: ValueSchema, state_version: int) -> None:
        self._schema = schema
        self.shape = records.snapshot_shape(schema, state_version)

    def take(self, state: object, seq: int) -> Snapshot:
        """Serialize a state. Raises `MessageError` if it would not be restored as it is."""
        data = records.encode_state(self._schema, state)
        snapshot = Snapshot(seq, self.shape, data)
        # A state with a subclass of a collection gets no snapshot, and is replayed instead.
        check_restorable(state, restore=lambda: self.restore(snapshot))
        restored = self.restore(snapshot)
        if not is_equal(restored, state) and records.encode_state(self._schema, restored) != data:
            raise MessageError(
                "it changes when it is restored; does a descriptor or validator modify it?"
            )
        return snapshot

    def restore(self, snapshot: Snapshot) -> object:
        """Deserialize a state. Raises `MessageError`."""
        return self._schema.unpack(records.unpack(snapshot.data))


def snapshots_of(actor: EventSourced) -> Snapshots | str:
    """Return how an actor's state is stored, or why it cannot be. Empty: it wants no snapshots."""
    if actor.snapshot_every is None:
        return ""
    if not hasattr(actor, "state"):
        return "the actor has no `state` attribute"
    return _snapshots_of(type(actor), type(actor.state))  # type: ignore[arg-type]


def add_snapshot(
    transaction: Transaction, actor: EventSourced, seq: int, *, is_retained: bool
) -> bool:
    """Add a snapshot to the transaction, or log why that is not possible.

    `is_retained` tells whether the stream has released events, and so does the result.
    """
    runtime, snapshots, kept = transaction.runtime, snapshots_of(actor), type(actor).retain_events
    released = 0 if kept is None else max(0, seq - kept)
    try:
        if is_retained or released:
            snapshot = retention.take(actor, seq)
        elif isinstance(snapshots, str):
            raise MessageError(snapshots)
        else:
            snapshot = snapshots.take(actor.state, seq)
        if (size := len(snapshot.data)) > SNAPSHOT_BYTES_MAX:
            raise MessageError(f"it has {size} bytes, and the limit is {SNAPSHOT_BYTES_MAX}")
    except MessageError as error:
        runtime.count("journal: snapshots skipped")
        text = "cannot take a snapshot, so recovery replays more events"
        runtime.log(text, actor.context.path, error=str(error))
        return is_retained
    runtime.count("journal: snapshots")
    if released:
        transaction.extend(0).released = released
    transaction.snapshot = snapshot
    transaction.size += size
    return is_retained or bool(released)


@functools.lru_cache(maxsize=1024)
def _snapshots_of(cls: type[EventSourced], state_type: type) -> Snapshots | str:
    try:
        schema = value_schema(state_annotation(cls, state_type), "state", module=cls.__module__)
        return Snapshots(schema, cls.state_version)
    except MessageError as error:
        return str(error)
