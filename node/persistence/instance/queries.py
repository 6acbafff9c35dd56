"""Answer the queries in a mailbox while an async handler is suspended.

That is safe because such a handler has changed nothing yet. A query runs as a transaction of its
own, so its reply waits for the earlier commits and for the check of the claim like any other.
A read from memory waits for neither, so it also overtakes a message that waits for the journal.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from node.actors.cell import Cell
from node.actors.mailbox import BATCH, Delivery
from node.actors.parts import State
from node.serialization.messages import FROM_MEMORY, READ_ONLY
from node.storage.commits.transaction import Transaction
from node.storage.errors import PersistError
from node.storage.state.policies import CHANGED_ELSEWHERE

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

# Queries try again after this pause while too many commits are unconfirmed.
FULL_S = 0.01


@dataclass(slots=True, eq=False, repr=False)
class OvertakingQueries:
    """Exists from the first query that has to wait until the mailbox is empty."""

    _executor: PersistentExecutor
    _cell: Cell = field(init=False)
    # The run queue logs this path if a turn raises.
    path: str = field(init=False)
    # A query is running while a handler is suspended.
    is_overtaking: bool = False
    # The mailbox has at most this many queries.
    _count: int = 0
    # At most this many of them are reads from memory.
    _memory_count: int = 0
    # A call of `_turn` is in the run queue, or waits for the actor's authority.
    _is_scheduled: bool = False
    # The timer of `_retry` is set.
    _is_retrying: bool = False

    def __post_init__(self) -> None:
        self._cell = self._executor.cell
        self.path = self._cell.path

    def add(self, kind: type) -> None:
        """Note a query that enters the mailbox."""
        self._count += 1
        if kind in FROM_MEMORY:
            self._memory_count += 1
        self.wake()

    def wake(self) -> None:
        """Answer the waiting queries soon, if the mailbox is held up."""
        if not self._is_scheduled and self._is_held_up():
            self._is_scheduled = True
            self._cell.runtime.ready(self._turn)

    def _is_held_up(self) -> bool:
        if self._executor.transaction is not None:
            return self._count > 0
        return self._memory_count > 0 and self._executor.writer.is_paused

    def _may_overtake(self) -> bool:
        """Return whether queries are held up, and the instance's state is fit for them."""
        executor = self._executor
        claim = executor.writer.claim
        if self._cell.state is not State.RUNNING or claim is None or claim.is_fenced:
            return False
        if not self._is_held_up():
            return False
        outer = executor.transaction
        if outer is None:
            return True
        return outer.error is None and executor.may_be_overtaken(outer)

    def _turn(self) -> None:
        cell = self._cell
        outer = self._executor.transaction
        self._is_scheduled = False
        if not self._may_overtake():
            return
        if cell.gate is not None and not cell.gate.authority.is_open:
            self._is_scheduled = True
            cell.gate.authority.hold(self._turn)
            return
        queries = self._next_batch(outer)
        if queries is None:
            return
        self._overtake(outer, queries)
        if cell.limits is not None and cell.limits.blocked:
            cell.limits.admit()
        self.wake()

    def _next_batch(self, outer: Transaction | None) -> list[Delivery] | None:
        """Take the queries that may run now out of the mailbox. None means that all must wait."""
        claim = self._executor.writer.claim
        assert claim is not None
        # A handler that has not begun waits for all commits, which more queries would put off.
        is_suspended = outer is not None and outer.coroutine.cr_suspended
        if is_suspended and not claim.is_full:
            queries, self._count = self._take(READ_ONLY, self._count)
            return queries
        if self._memory_count and self._executor.reads_from_memory:
            queries, self._memory_count = self._take(FROM_MEMORY, self._memory_count)
            return queries
        if is_suspended and not self._is_retrying:
            self._is_retrying = True
            self._cell.runtime.loop.call_later(FULL_S, self._retry)
        return None

    def _retry(self) -> None:
        self._is_retrying = False
        self.wake()

    def _overtake(self, outer: Transaction | None, queries: list[Delivery]) -> None:
        """Set aside `outer`, the transaction of the suspended handler, and run the queries."""
        cell = self._cell
        executor = self._executor
        current = cell.current
        reply_to = cell.reply_to
        state = getattr(cell.actor, "state", None)
        self.is_overtaking = outer is not None
        executor.transaction = None
        try:
            while queries and cell.state is State.RUNNING:
                query = queries.pop()
                cell.variables.copy().run(executor.run, query)
                is_same = getattr(cell.actor, "state", None) is state and executor.is_reliable
                if outer is not None and not is_same:
                    # The suspended handler may hold the old state object.
                    outer.error = PersistError(CHANGED_ELSEWHERE)
                    break
                if cell.look():
                    break
        finally:
            self.is_overtaking = False
            # Without `outer`, a read may have begun a restart, whose hook now owns these.
            if outer is not None or cell.state is State.RUNNING:
                executor.transaction = outer
                cell.current = current
                cell.reply_to = reply_to
            cell.ensure_mailbox().extendleft(queries)
            for each in queries:
                self.add(type(each.message))

    def _take(self, kinds: set[type], count: int) -> tuple[list[Delivery], int]:
        """Remove the oldest of at most `count` queries, which are near the end of the mailbox.

        Return them newest first, and the number of those that remain.
        """
        mailbox = self._cell.ensure_mailbox()
        found: list[tuple[int, Delivery]] = []
        for behind, item in enumerate(reversed(mailbox), 1):
            if len(found) == count:
                break
            if type(item) is Delivery and item.asker and type(item.message) in kinds:
                found.append((len(mailbox) - behind, item))
        taken = found[-BATCH:]
        for at, _ in taken:
            del mailbox[at]
        return [item for _, item in taken], len(found) - len(taken)
