"""Queries with `from_memory=True`: they see the last confirmed commit, and wait for no journal.

Such a read is an ordinary query's transaction, except for the state that it runs on, and that its
output is released at once.
"""

from __future__ import annotations

import functools
import logging
from typing import TYPE_CHECKING

from node.actors.declaring.handlers import handlers_of
from node.actors.mailbox import Delivery
from node.actors.supervision import describe
from node.journal.store import Event
from node.serialization.messages import FROM_MEMORY
from node.storage.commits.transaction import Transaction
from node.storage.state.confirmed import Confirmed, confirmed_copy
from node.storage.state.policies import StatePolicy

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

CHECK_EVERY_S = 5.0
NO_WORK = (
    "a query with from_memory=True cannot use reminders, jobs or the outbox, which may have "
    "unconfirmed changes; record what it needs in self.state, or remove from_memory"
)


@functools.lru_cache(maxsize=1024)
def has_memory_reads(cls: type) -> bool:
    """Return whether an actor class has a handler for a read from memory."""
    handled = tuple(handlers_of(cls))
    return any(issubclass(kind, handled) for kind in FROM_MEMORY)


class MemoryReads:
    """Answers the reads from memory of one recovered instance."""

    __slots__ = ("_checked", "_copy", "_executor", "is_ready", "sequence_number")

    def __init__(self, executor: PersistentExecutor, policy: StatePolicy) -> None:
        # While this is false, the reads run as ordinary queries.
        self.is_ready = False
        self._executor = executor
        # This is the number of the last confirmed event.
        self.sequence_number = executor.sequence_number
        # The claim was last checked in this period of `CHECK_EVERY_S`.
        self._checked = executor.cell.runtime.clock() // CHECK_EVERY_S
        # This copy of the state follows the confirmed commits. It is None once that has failed.
        self._copy: Confirmed | None = None
        try:
            self._copy = confirmed_copy(executor.cell, policy, executor)
        except Exception as error:  # noqa: BLE001 - user code
            self._give_up(error)
        self._begin()

    def _begin(self) -> None:
        self.is_ready = self._copy is not None
        self._executor.admission.wake_queries()

    def follow(self, transaction: Transaction, *, is_start: bool) -> None:
        """Prepare for the confirmation of a transaction that writes."""
        if transaction.events:
            seq = self._executor.sequence_number
            transaction.emit(functools.partial(self._advance, transaction.events, seq))
        if is_start:
            # No handler expects the state from before `pre_start`.
            self.is_ready = False
            transaction.emit(self._begin)

    def _advance(self, events: list[Event], seq: int) -> None:
        self.sequence_number = seq
        try:
            if self._copy is not None:
                self._copy.advance(events, seq)
        except Exception as error:  # noqa: BLE001 - user code
            self._give_up(error)

    def _give_up(self, error: Exception) -> None:
        self._copy = None
        self.is_ready = False
        self._executor.cell.runtime.log(
            "cannot copy an actor's state, so its reads from memory wait for the journal",
            self._executor.cell.path,
            level=logging.ERROR,
            error=describe(error),
            hint="keep every mutable object that apply() uses in self.state",
        )

    def serves(self, item: object) -> bool:
        """Return whether a mailbox item is a read that needs no journal."""
        return (
            type(item) is Delivery
            and type(item.message) in FROM_MEMORY
            and item.asker is not None
            and self.is_ready
        )

    def answers(self, item: object) -> bool:
        """Run a read on the confirmed state. Return False if the item must run like any other."""
        if not self.serves(item):
            return False
        executor = self._executor
        self._check_claim_if_due()
        if executor.sequence_number != self.sequence_number:
            return self._answers_from_copy(item)
        executor.running.handle(item, executor.policy, item, is_from_memory=True)
        return True

    def _check_claim_if_due(self) -> None:
        """An instance that only serves these reads would never learn that it was fenced."""
        executor = self._executor
        # All actors share the periods, so that their checks share batches.
        period = executor.cell.runtime.looked_at // CHECK_EVERY_S
        if period <= self._checked:
            return
        self._checked = period
        if executor.writer.is_settled:
            executor.writer.submit(Transaction(executor.cell))

    def _answers_from_copy(self, item: object) -> bool:
        """Lend the actor the confirmed state for one read, because its own is ahead."""
        actor = self._executor.cell.actor
        confirmed = self._copy
        assert confirmed is not None
        try:
            policy = confirmed.policy()
        except Exception as error:  # noqa: BLE001 - user code
            self._give_up(error)
            return False
        live_state = getattr(actor, "state", None)
        actor.state = confirmed.holder.state
        try:
            self._executor.running.handle(item, policy, item, is_from_memory=True)
        finally:
            # If the read was undone, the state is another object now.
            confirmed.holder.state = getattr(actor, "state", None)
            actor.state = live_state
        return True
