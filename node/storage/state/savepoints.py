"""Undo a failed `persist` without a recovery, which would interrupt the actor's running jobs.

That takes a copy of the state before the handler runs. It costs time in proportion to the state, so
it is made only while jobs run, and only for message classes that have failed this way before.
"""

import contextlib
from dataclasses import dataclass, field

from node.errors import MessageError
from node.journal.store import Snapshot
from node.storage.commits.transaction import Transaction
from node.storage.state.event_sourced import EventSourced
from node.storage.state.snapshots import snapshots_of


@dataclass(slots=True, eq=False, repr=False)
class Savepoints:
    """The copies of one `PersistentActor`. `failed` has the message classes that need one."""

    failed: set[type] = field(default_factory=set)
    _copy: tuple[Transaction, Snapshot] | None = None

    def take(self, actor: EventSourced, transaction: Transaction, seq: int) -> None:
        """Copy the state after event `seq`, unless the actor cannot have snapshots."""
        if not isinstance(snapshots := snapshots_of(actor), str):
            with contextlib.suppress(MessageError):
                self._copy = transaction, snapshots.take(actor.state, seq)

    def drop(self) -> None:
        """Free the copy."""
        self._copy = None

    def restore(self, actor: EventSourced, transaction: Transaction) -> int | None:
        """Put back the state from before a transaction, and return its sequence number."""
        copy, self._copy = self._copy, None
        if copy is None or copy[0] is not transaction:
            return None
        if isinstance(snapshots := snapshots_of(actor), str):
            return None
        actor.state = snapshots.restore(copy[1])
        return copy[1].seq
