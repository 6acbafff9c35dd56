"""Queries with `from_memory=True`: they see the last confirmed commit, and wait for no journal.

Such a read is an ordinary query's transaction, except for the state that it runs on, and that its
output is released at once.
"""

from __future__ import annotations

import functools
import logging
from typing import Protocol

from node.actors.cell import Cell
from node.actors.handlers import handlers_of
from node.actors.mailbox import Delivery
from node.actors.supervision import describe
from node.journal.store import Event
from node.persistence.commits.transaction import Transaction
from node.persistence.commits.writer import StreamWriter
from node.persistence.state.confirmed import Confirmed, confirmed_copy
from node.persistence.state.policies import StatePolicy
from node.serialization.messages import FROM_MEMORY

CHECK_EVERY_S = 5.0
NO_WORK = (
    "a query with from_memory=True cannot use reminders, jobs or the outbox, which may have "
    "unconfirmed changes; record what it needs in self.state, or remove from_memory"
)


class Reader(Protocol):
    """`node.persistence.executor` implements and documents it."""

    cell: Cell
    writer: StreamWriter
    sequence_number: int

    def wake_queries(self) -> None: ...
    def swap_policy(self, policy: StatePolicy) -> StatePolicy: ...
    def run(self, item: object, *, is_from_memory: bool = False) -> object: ...


@functools.lru_cache(maxsize=1024)
def has_memory_reads(cls: type) -> bool:
    """Return whether an actor class has a handler for a read from memory."""
    handled = tuple(handlers_of(cls))
    return any(issubclass(kind, handled) for kind in FROM_MEMORY)


class MemoryReads:
    """For one recovered instance. Unless `is_ready`, its reads run as ordinary queries."""

    __slots__ = ("_checked", "_copy", "_reader", "_seq", "is_ready")

    def __init__(self, reader: Reader, policy: StatePolicy) -> None:
        self.is_ready = False
        self._reader = reader
        self._seq = reader.sequence_number
        self._checked = reader.cell.runtime.clock() // CHECK_EVERY_S
        self._copy: Confirmed | None = None
        try:
            self._copy = confirmed_copy(reader.cell, policy, reader)
        except Exception as error:  # noqa: BLE001 - user code
            self._give_up(error)
        self._begin()

    def _begin(self) -> None:
        self.is_ready = self._copy is not None
        self._reader.wake_queries()

    def follow(self, transaction: Transaction, *, is_start: bool) -> None:
        """Prepare for the confirmation of a transaction that writes."""
        if transaction.events:
            seq = self._reader.sequence_number
            transaction.emit(functools.partial(self._advance, transaction.events, seq))
        if is_start:  # no handler expects the state from before `pre_start`
            self.is_ready = False
            transaction.emit(self._begin)

    def _advance(self, events: list[Event], seq: int) -> None:
        self._seq = seq
        try:
            if self._copy is not None:
                self._copy.advance(events, seq)
        except Exception as error:  # noqa: BLE001 - user code
            self._give_up(error)

    def _give_up(self, error: Exception) -> None:
        self._copy = None
        self.is_ready = False
        self._reader.cell.runtime.log(
            "cannot copy an actor's state, so its reads from memory wait for the journal",
            self._reader.cell.path,
            level=logging.ERROR,
            error=describe(error),
            hint="keep every mutable object that apply() uses in self.state",
        )

    def serves(self, item: object) -> bool:
        """Return whether a mailbox item is to be passed to `answer`."""
        return (
            type(item) is Delivery
            and type(item.message) in FROM_MEMORY
            and item.asker is not None
            and self.is_ready
        )

    def answer(self, item: object) -> None:
        """Run a read on the confirmed state."""
        reader = self._reader
        # All actors share the periods, so that their checks share batches.
        period = reader.cell.runtime.looked_at // CHECK_EVERY_S
        if period > self._checked:
            self._checked = period
            if reader.writer.is_settled:  # or else it would never learn that it was fenced
                reader.writer.submit(Transaction(reader.cell))
        if reader.sequence_number == self._seq:
            reader.run(item, is_from_memory=True)
        else:
            self._answer_from_copy(item)

    def _answer_from_copy(self, item: object) -> None:
        reader, actor, confirmed = self._reader, self._reader.cell.actor, self._copy
        assert confirmed is not None
        try:
            policy = confirmed.policy()
        except Exception as error:  # noqa: BLE001 - user code
            self._give_up(error)
            reader.run(item)
            return
        live_state, live_seq = getattr(actor, "state", None), reader.sequence_number
        live_policy = reader.swap_policy(policy)
        actor.state = confirmed.holder.state
        reader.sequence_number = self._seq
        try:
            reader.run(item, is_from_memory=True)
        finally:
            confirmed.holder.state = getattr(actor, "state", None)  # an undo replaces the object
            actor.state = live_state
            reader.sequence_number = live_seq
            reader.swap_policy(live_policy)
