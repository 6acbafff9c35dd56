"""Serve the `Attach`es in a mailbox while an async handler is suspended, as queries are.

Attaching runs none of the actor's code and shows only committed items, so it is safe in any actor.
Behind short handlers it keeps its turn, and costs the message path nothing but its registration.
"""

from collections.abc import Callable

from node.actors.call import Call
from node.actors.cell import Cell
from node.actors.mailbox import Delivery
from node.actors.parts import State
from node.actors.runtime import Runtime
from node.services.feeds.host.reporting import executor_of, is_fenced
from node.storage.commits.transaction import Transaction

CHECK_S = 0.05
FORGET_S = 10.0  # its sender has given it up by then


class Overtaking:
    """`serve(call)` handles one request outside its actor's turn."""

    def __init__(self, runtime: Runtime, serve: Callable[[Call], None]) -> None:
        self._runtime = runtime
        self._serve = serve
        self._context = runtime.context.copy()
        self._waiting: dict[Cell, dict[Delivery, float]] = {}  # with the time of its arrival
        self._is_armed = False

    def add(self, cell: Cell, delivery: Delivery) -> None:
        """Note a request that is queued behind other work."""
        self._waiting.setdefault(cell, {})[delivery] = self._runtime.clock()
        self._check_later()

    def remove(self, cell: Cell) -> None:
        """Note that the actor's current message has had its turn."""
        if isinstance(cell.current, Delivery) and (waiting := self._waiting.get(cell)):
            waiting.pop(cell.current, None)

    def _check_later(self) -> None:
        if self._waiting and not self._is_armed:
            self._is_armed = True
            self._runtime.loop.call_later(CHECK_S, self._check, context=self._context)

    def _check(self) -> None:
        self._is_armed = False
        too_old = self._runtime.clock() - FORGET_S
        for cell, waiting in list(self._waiting.items()):
            while waiting and next(iter(waiting.values())) < too_old:
                del waiting[next(iter(waiting))]
            if not waiting or not cell.mailbox:
                del self._waiting[cell]
            elif _is_suspended(cell):
                del self._waiting[cell]
                self._runtime.isolate(self._overtake, cell, waiting)
        self._check_later()

    def _overtake(self, cell: Cell, waiting: dict[Delivery, float]) -> None:
        mailbox, found = cell.ensure_mailbox(), []
        for behind, item in enumerate(reversed(mailbox), 1):  # they are near the end
            if type(item) is Delivery and item in waiting:
                found.append((len(mailbox) - behind, item))
                if len(found) == len(waiting):
                    break
        for at, _ in found:
            del mailbox[at]
        for _, delivery in reversed(found):
            if delivery.credit is not None:
                self._runtime.windows.dequeued(delivery, 0)
            if cell.executor is None:
                self._serve(Call(cell, delivery, delivery.asker, owes_reply=True))
            else:  # the reply waits for a check of the claim
                transaction = Transaction(cell, delivery, delivery.asker, owes_reply=True)
                self._serve(transaction)
                executor_of(cell).writer.submit(transaction)
        if cell.limits is not None and cell.limits.blocked:
            cell.limits.admit()


def _is_suspended(cell: Cell) -> bool:
    """Return whether a handler is waiting, in an actor that may reply."""
    if cell.state is not State.RUNNING or cell.lifecycle.running is None:
        return False
    if cell.gate is not None and not cell.gate.authority.is_open:
        return False
    if cell.executor is None:
        return True
    # A handler that has not begun waits for all commits to finish, which more would put off.
    outer = executor_of(cell).transaction
    has_begun = outer is not None and getattr(outer.coroutine, "cr_suspended", False)
    return has_begun and not is_fenced(cell)
