"""Answer the queries in a mailbox while an async handler is suspended.

That is safe because such a handler has changed nothing yet. A query runs as a transaction of its
own, so its reply waits for the earlier commits and for the check of the claim like any other.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Protocol

from node.actors.cell import Cell
from node.actors.mailbox import BATCH, Delivery
from node.actors.parts import State
from node.persistence.commits.transaction import Transaction
from node.persistence.commits.writer import StreamWriter
from node.persistence.errors import PersistError
from node.persistence.state.policies import CHANGED_ELSEWHERE
from node.serialization.messages import READ_ONLY

FULL_S = 0.01  # the pause while too many commits are unconfirmed
ASYNC_QUERY = (
    "handles a message with read_only=True, so it must be a plain def that only reads self.state"
)


class Runner(Protocol):
    """`node.persistence.executor` implements and documents it."""

    transaction: Transaction | None
    writer: StreamWriter

    @property
    def is_reliable(self) -> bool: ...
    def may_be_overtaken(self, transaction: Transaction) -> bool: ...
    def run(self, item: object) -> object: ...


@dataclass(slots=True, eq=False, repr=False)
class QueryLane:
    """Exists from the first query that has to wait until the mailbox is empty."""

    _cell: Cell
    _runner: Runner
    path: str = field(init=False)  # the pump logs it if a turn raises
    count: int = 0  # at least the number of queries in the mailbox
    is_overtaking: bool = False
    _is_scheduled: bool = False

    def __post_init__(self) -> None:
        self.path = self._cell.path

    def wake(self) -> None:
        """Answer the waiting queries soon, if a handler is suspended."""
        if self.count and not self._is_scheduled and self._runner.transaction is not None:
            self._is_scheduled = True
            self._cell.runtime.ready(self._turn)

    def _turn(self) -> None:
        cell, runner = self._cell, self._runner
        self._is_scheduled = False
        outer = runner.transaction
        claim = runner.writer.claim
        if outer is None or cell.state is not State.RUNNING or claim is None or claim.is_fenced:
            return
        if not outer.coroutine.cr_suspended:
            return  # it waits for all commits to finish, which more queries would put off
        if outer.error is not None or not runner.may_be_overtaken(outer):
            return
        if cell.gate is not None and not cell.gate.authority.is_open:
            self._is_scheduled = True
            cell.gate.authority.hold(self._turn)
        elif claim.is_full:
            self._is_scheduled = True
            cell.runtime.loop.call_later(FULL_S, cell.runtime.ready, self._turn)
        else:
            cell.variables.copy().run(self._overtake, outer)
            if cell.limits is not None and cell.limits.blocked:
                cell.limits.admit()
            self.wake()

    def _overtake(self, outer: Transaction) -> None:
        cell, runner, queries = self._cell, self._runner, self._take()
        current, reply_to, state = cell.current, cell.reply_to, getattr(cell.actor, "state", None)
        self.is_overtaking = True
        runner.transaction = None
        try:
            while queries:
                runner.run(queries.pop())
                if getattr(cell.actor, "state", None) is not state or not runner.is_reliable:
                    outer.error = PersistError(CHANGED_ELSEWHERE)  # it may hold the old object
                    break
                if cell.look():
                    break
        finally:
            self.is_overtaking = False
            runner.transaction = outer
            cell.current = current
            cell.reply_to = reply_to
            self.count += len(queries)
            cell.ensure_mailbox().extendleft(queries)

    def _take(self) -> list[Delivery]:
        """Remove the oldest queries, and return them newest first. They are near the end."""
        mailbox = self._cell.ensure_mailbox()
        found: list[tuple[int, Delivery]] = []
        for behind, item in enumerate(reversed(mailbox), 1):
            if len(found) == self.count:
                break
            if type(item) is Delivery and item.asker and type(item.message) in READ_ONLY:
                found.append((len(mailbox) - behind, item))
        taken = found[-BATCH:]
        self.count = len(found) - len(taken)
        for at, _ in taken:
            del mailbox[at]
        return [item for _, item in taken]
