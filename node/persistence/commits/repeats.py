"""Handle a message again if a stand-in has fenced its commit, and no sender would repeat it.

That applies to tells and to asks without copies. Stored work and keyed asks come again by
themselves, and would take effect twice if they were also repeated here.

A message is repeated only with proof that its commit was not stored. FENCED is that proof, unless
an earlier attempt had no outcome. For that case a stand-in marks its first commit with a receipt,
which shows that this version of the stream is not the host's.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import cast

from node.actors.cell import Cell
from node.actors.events import Why
from node.actors.lifecycle import Lifecycle
from node.actors.mailbox import Delivery, Signal
from node.actors.parts import State
from node.errors import AuthorityLostError
from node.journal.store import Head, Receipt
from node.persistence.commits.client import Claim, JournalClient
from node.persistence.commits.transaction import Transaction, frozen

_MARK = b"\xffV"  # and the version before the commit; part of the journal's format
_IN_DOUBT = "a fenced actor does not repeat tells whose commit may have been stored"


def _mark_key(version: int) -> bytes:
    return _MARK + version.to_bytes(8, "big")


def mark_first_commit(claim: Claim, transaction: Transaction) -> None:
    """Add the mark to a stand-in's transaction, if it is the first of its claim that writes."""
    if transaction.size and not claim.size and claim.version == claim.head.version:
        mark = {_mark_key(claim.version): Receipt(b"", b"")}
        transaction.receipts = (transaction.receipts or {}) | mark


def keep_message(transaction: Transaction, message: object) -> None:
    """Prepare for a repeat. It needs a copy, because the state may take over a part of it."""
    asker = transaction.asker
    if (asker is None or asker.request is None) and not isinstance(transaction.item, Signal):
        transaction.to_repeat = frozen(message)


class Repeats:
    """The mailbox items of one actor that wait for its next instance, oldest first."""

    __slots__ = ("_doubtful", "_items", "_version")

    def __init__(self) -> None:
        self._items: list[object] = []
        self._doubtful: list[object] = []  # the tells of a commit that had no outcome
        self._version = 0  # of the stream before that commit

    def take(self, claim: Claim, fenced: Sequence[Transaction], doubts: int) -> list[Transaction]:
        """Keep the messages to repeat, and return the other transactions. The first `doubts` may
        be stored, and the callers of their asks are told so."""
        others = []
        for index, each in enumerate(fenced):
            if each.to_repeat is None or (index < doubts and each.asker is not None):
                others.append(each)
            elif index < doubts:
                self._version = claim.version
                self._doubtful.append(_undone(each))
            else:
                self._items.append(_undone(each))
        return others

    def instance_ended(self, cell: Cell) -> None:
        """Pass the messages to the next instance, here or elsewhere. All commits have settled."""
        items, self._items = self._items, []
        if cell.state is State.STOPPING:
            self._drop_doubtful(cell)
        _put_back(cell, items)

    async def resolve(self, cell: Cell, client: JournalClient, head: Head) -> None:
        """Decide on the doubtful tells, given a new claim."""
        if self._doubtful and head.version != self._version:
            mark = await client.receipts.submit((head, _mark_key(self._version)))
            if not isinstance(mark, Receipt):
                self._drop_doubtful(cell)
        items, self._doubtful = self._doubtful, []
        _put_back(cell, items)

    def _drop_doubtful(self, cell: Cell) -> None:
        if self._doubtful:
            cell.runtime.log(_IN_DOUBT, cell.path, messages=len(self._doubtful))
            self._doubtful = []


def _undone(transaction: Transaction) -> object:
    """Discard a transaction without failing its ask, and return its item as it had arrived."""
    transaction.asker = None
    transaction.abandon(AuthorityLostError("its commit was fenced, and it is handled again"))
    item = transaction.item
    if type(item) is not Delivery:
        return transaction.to_repeat
    item.message = transaction.to_repeat
    return item


def _put_back(cell: Cell, items: list[object]) -> None:
    if not items:
        return
    cell.runtime.count("stand-ins: messages repeated", len(items))
    if cell.state is not State.STOPPING:
        cell.ensure_mailbox().extendleft(reversed(items))
        return
    hand_over = cast(Lifecycle, cell.lifecycle).hand_over
    for item in items if hand_over is None else hand_over.return_messages(items, cell.path):
        cell.refuse(item, Why.STOPPED)
