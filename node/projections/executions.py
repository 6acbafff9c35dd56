"""Give each entry of a page its execution, while the handler's loop is at that entry.

Pages have other bounds when they are read again, so only an entry has a stable identity. A rebuild
must make new calls, so that identity includes a *generation*, which is a value of the
projection's own stream.
"""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from node.actors.calls.execution import EXECUTION, Execution
from node.journal.errors import JournalDamagedError
from node.journal.store import Range
from node.persistence.commits.transaction import Transaction
from node.persistence.instance.executions import Repeatable
from node.persistence.reader import EventEntry
from node.projections.errors import ProjectionError
from node.projections.messages import Page

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

_GENERATION = b"G"


class Executions:
    """For one instance of a projection."""

    def __init__(self, executor: PersistentExecutor, name: str) -> None:
        self.executor = executor
        self.name = f"the projection {name}"
        self.generation: bytes | None = None
        self.limit: asyncio.Timeout | None = None  # of the current page

    async def load(self) -> bytes:
        """Return the generation, which is read unless it is known."""
        if self.generation is not None:
            return self.generation
        claim = self.executor.writer.claim
        assert claim is not None
        wanted = Range(claim.head, _GENERATION, _GENERATION + b"\0")
        (rows,) = await self.executor.journal.values([wanted])
        if isinstance(rows, JournalDamagedError):
            raise rows
        self.generation = rows[0][1] if rows else b""
        return self.generation

    async def renew(self) -> None:
        """Store a new generation, before the projection starts from its first entry."""
        transaction = Transaction(self.executor.cell)
        generation = transaction.runtime.rng.randbytes(16)
        transaction.extend(len(generation)).values[_GENERATION] = generation
        self.generation = None
        if not await asyncio.shield(self.executor.writer.confirm(transaction)):
            raise ProjectionError("another instance has claimed its stream")
        self.generation = generation

    @contextlib.contextmanager
    def handling(self, page: Page[Any]) -> Iterator[None]:
        """Run the block as the handler of `page`."""
        execution = _PageExecution(self)
        token = EXECUTION.set(execution)
        page._visit = execution.visit
        try:
            yield
        except Exception as error:
            execution.raised(error)
            raise
        finally:
            page._visit = None
            execution.end()
            with contextlib.suppress(ValueError):  # an abandoned coroutine is closed from outside
                EXECUTION.reset(token)


class _PageExecution(Execution):
    """The part of a handler that is outside its loop, and has no stable identity."""

    def __init__(self, owner: Executions) -> None:
        super().__init__(owner.executor.persistence.client.runtime.diagnostics, owner.name)
        self._owner = owner
        self._entries: dict[tuple[str, int], _EntryExecution] = {}
        self._unfinished: _EntryExecution | None = None
        self._is_running = True

    @property
    def key(self) -> str:
        raise RuntimeError(
            "a page has no key, because its bounds change when it is read again: call "
            "current_key() inside `for entry in page`"
        )

    @property
    def is_interrupted(self) -> bool:
        """Whether a stop or the page's timeout is cancelling the handler."""
        executor, limit = self._owner.executor, self._owner.limit
        is_late = limit is not None and limit.expired()
        return self._is_running and (is_late or executor.lifecycle.runner.is_interrupting)

    def automatic_key(self, path: str, message: object) -> None:
        self.warn(
            f"calls {type(message).__name__} outside `for entry in page`, so a repeated page "
            f"repeats that call; make it in that loop, or pass a key= made of the entry's "
            f"entity_id and seq"
        )

    def visit(self, entries: Iterator[Any]) -> Iterator[Any]:
        outer, current = EXECUTION.get(), None
        try:
            for entry in entries:
                current = self._unfinished = self._execution_of(entry)
                EXECUTION.set(current or outer)
                yield entry
            self._unfinished = None
        finally:
            if current is not None and EXECUTION.get() is current:  # else another task collects it
                EXECUTION.set(outer)

    def _execution_of(self, entry: object) -> _EntryExecution | None:
        if not isinstance(entry, EventEntry):  # the handler has changed the list
            return None
        owner, identity = self._owner, (entry.entity_id, entry.seq)
        if identity not in self._entries:
            origin = b"%b/%d/%b" % (owner.generation or b"", entry.seq, entry.entity_id.encode())
            self._entries[identity] = _EntryExecution(owner, self, origin)
        return self._entries[identity]

    def raised(self, error: Exception) -> None:
        """Only the entry that has raised may have undone its calls."""
        if self._unfinished is not None and not self._unfinished.is_left_in_doubt(error):
            self._unfinished.end_round(is_retried=True)

    def end(self) -> None:
        for each in self._entries.values():
            each.has_ended = True
        self._entries = {}
        self._unfinished = None
        self._is_running = False


class _EntryExecution(Repeatable):
    __slots__ = ("_page",)

    def __init__(self, owner: Executions, page: _PageExecution, origin: bytes) -> None:
        super().__init__(owner.executor, owner.name, origin)
        self._page = page

    @property
    def is_superseded(self) -> bool:
        return self._page.is_interrupted

    def _request_for(self, key: str) -> bytes:
        """A task's failure cannot be traced to its entry, so no retry may be given it again."""
        return b""
