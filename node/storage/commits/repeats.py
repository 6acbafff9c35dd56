"""Handle a message again if a stand-in has fenced its commit, and no sender would repeat it.

That applies to tells and to asks without copies. Stored work and keyed asks come again by
themselves, and would take effect twice if they were also repeated here.

A message is repeated only with proof that its commit was not stored. FENCED is that proof, unless
an earlier attempt had no outcome. `doubts.py` has then looked for another.
"""

from collections.abc import Sequence

from node.actors.cell import Cell
from node.actors.events import Why
from node.actors.mailbox import Delivery, Signal
from node.actors.parts import State
from node.errors import AuthorityLostError
from node.serialization.freezing import frozen
from node.storage.commits.transaction import Transaction

_IN_DOUBT = "a fenced actor does not repeat a message whose commit may have been stored"


def keep_message(transaction: Transaction, message: object) -> None:
    """Prepare for a repeat. It needs a copy, because the state may take over a part of it."""
    asker = transaction.asker
    if (asker is None or asker.request is None) and not isinstance(transaction.item, Signal):
        transaction.to_repeat = frozen(message)


class Repeats:
    """The mailbox items of one actor that wait for its next instance, oldest first."""

    __slots__ = ("_items",)

    def __init__(self) -> None:
        self._items: list[object] = []

    def take(self, fenced: Sequence[Transaction], doubts: int) -> list[Transaction]:
        """Keep the messages to repeat, and return the other transactions. The first `doubts` may
        be stored."""
        others = []
        for index, each in enumerate(fenced):
            if each.to_repeat is None:
                others.append(each)
            elif index < doubts:
                each.runtime.log(_IN_DOUBT, each.cell.path)
                others.append(each)
            else:
                self._items.append(_undone(each))
        return others

    def instance_ended(self, cell: Cell) -> None:
        """Pass the messages to the next instance, here or elsewhere. All commits have settled."""
        items, self._items = self._items, []
        _put_back(cell, items)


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
    hand_over = cell.lifecycle.hand_over
    for item in items if hand_over is None else hand_over.return_messages(items, cell.path):
        cell.refuse(item, Why.STOPPED)
