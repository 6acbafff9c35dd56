"""The interface of the messages that stored work passes to an actor's handlers.

A reminder, a job's progress and a message from an outbox all run in an ordinary transaction. Each
also has to know how that transaction ends, which the executor tells it through these methods.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from node.actors.mailbox import Signal

if TYPE_CHECKING:
    from node.persistence.commits.transaction import Transaction


class StoredMessage(Signal):
    """A mailbox item that is never handed over: its source sends it again to the next instance."""

    __slots__ = ()

    def open(self) -> object:
        """Return the message for the handler, or None if there is nothing to handle."""
        raise NotImplementedError

    def begin(self, transaction: Transaction) -> None:
        """Prepare the handler's transaction. With an asker, the handler's failure is its reply."""

    def end(self, transaction: Transaction, *, has_returned: bool) -> None:
        """Complete a transaction that is about to be submitted."""

    def put_back(self, transaction: Transaction | None, why: str) -> None:
        """Note that the message was not handled. Without a transaction, it has no handler."""
        raise NotImplementedError
