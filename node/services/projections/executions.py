"""Give each entry of a page its execution, while the handler's loop is at that entry.

Pages have other bounds when they are read again, so only an entry has a stable identity. A rebuild
must make new calls, so that identity includes a *generation*, which is a value of the
projection's own stream.

An entry stores the log of its calls only once its page has failed. Until the projection has caught
up, the reminder `HOLDER`, which is never due, keeps those logs from expiring.
"""

from __future__ import annotations

import asyncio
import contextlib
import sys
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from node.actors.calls.execution import EXECUTION, Execution
from node.errors import ChangedCallError
from node.journal.errors import JournalDamagedError
from node.journal.store import Hold, Range
from node.persistence.instance.executions import Command, Repeatable
from node.persistence.instance.stops import causes_of, note_on
from node.persistence.reader import EventEntry
from node.services.projections.errors import ProjectionError
from node.services.projections.messages import Page
from node.storage.commits.transaction import Transaction

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

_GENERATION = b"G"
HOLDER = "failed calls"


class PageInterruptedError(Exception):
    """`World(interrupt=True)` has failed a page, which is read again without a report."""


class Executions:
    """For one instance of a projection."""

    def __init__(self, executor: PersistentExecutor, name: str) -> None:
        self.executor = executor
        self.name = f"the projection {name}"
        self.generation: bytes | None = None
        self.limit: asyncio.Timeout | None = None  # of the current page
        self.has_logs = False  # the last page has failed, and has stored the log of an entry
        self.note = ""  # for the error of the last page, if that has failed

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
        except PageInterruptedError:
            raise
        except BaseException as error:
            if isinstance(error, Exception) or (self.limit is not None and self.limit.expired()):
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

    def check_calls(self) -> None:
        logged = [each for each in self._entries.values() if each.log is not None]
        for each in logged:
            try:
                each.check_calls()
            except ChangedCallError:
                self._unfinished = each
                raise
        interrupter = self._owner.executor.cell.runtime.interrupter
        if interrupter is None:
            return
        if failed := [e for e in logged if interrupter.stops_handler(e.key, 0.0, is_end=True)]:
            for each in failed:
                each.fail_for_test()
            raise PageInterruptedError

    def raised(self, error: BaseException) -> None:
        """Store the logs. Only an entry that has failed may have undone its calls."""
        causes = set(map(id, causes_of(error)))
        note = note_on(self.name, None, error)
        for each in self._entries.values():
            of_tasks = list(each.errors_of_tasks(causes))
            if (each is self._unfinished or of_tasks) and isinstance(error, Exception):
                note = each.failed(error, *of_tasks) or note
            else:
                each.lose_commit()
        self._owner.note = note
        self._owner.has_logs = any(each.log is not None for each in self._entries.values())

    def end(self) -> None:
        for each in self._entries.values():
            each.end()
        self._entries = {}
        self._unfinished = None
        self._is_running = False


class _EntryExecution(Repeatable):
    __slots__ = ("_is_lost", "_is_stored", "_page", "_tasks")

    def __init__(self, owner: Executions, page: _PageExecution, origin: bytes) -> None:
        super().__init__(owner.executor, owner.name, origin)
        self._page = page
        self._is_lost = False  # the retry makes the calls that its tasks have yet to make
        self._is_stored: asyncio.Future[bool] | None = None
        # Each of its tasks, and the last exception during which that has called a command.
        self._tasks: dict[asyncio.Task[Any], BaseException | None] = {}

    @property
    def is_superseded(self) -> bool:
        return self._is_lost or self._page.is_interrupted

    def started(self, item: Any, when: float | None) -> None:
        if when is None and not self.has_ended:
            self._tasks.setdefault(item, None)

    def _note_clean_up(self, *, is_derived: bool) -> None:
        super()._note_clean_up(is_derived=is_derived)
        if self._tasks and (error := sys.exception()) is not None:
            with contextlib.suppress(RuntimeError):  # a thread has no task
                if (task := asyncio.current_task()) in self._tasks:
                    self._tasks[task] = error

    def errors_of_tasks(self, causes: set[int]) -> Iterator[BaseException]:
        """Yield each exception that has ended a task, if it has one of these ids or the task has
        cleaned up. Any other task has undone nothing, as in a crash."""
        for task, handled in self._tasks.items():
            if task.cancelled():
                yield from (e for e in causes_of(handled) if isinstance(e, asyncio.CancelledError))
                continue
            error = task.exception() if task.done() else None
            if error is not None and (handled is not None or id(error) in causes):
                yield error

    def end(self) -> None:
        """Note the end of its page."""
        self.has_ended = True
        self._tasks = {}

    def _place_of_log(self) -> tuple[bytes, Hold | None]:
        claim = self._executor.writer.claim
        return self.key.encode(), None if claim is None else Hold(claim.head.id, HOLDER.encode())

    def _store_ahead(self, call: Command) -> None:
        """Only an entry that has failed pays a commit for a call."""
        log = self.log
        if log is not None and log.is_ahead and (log.header.failures or log.header.round_id):
            self._is_stored = self._store_log()

    async def _follow_earlier_calls(self) -> None:
        await super()._follow_earlier_calls()
        if self._is_stored is not None and not await asyncio.shield(self._is_stored):
            raise ProjectionError("another instance has claimed its stream")

    def lose_commit(self) -> None:
        """Store the log of an entry whose page has failed elsewhere."""
        self._is_lost = True
        if self.log is not None:
            self.log.lost_its_commit()
            self._store_log()

    def _request_for(self, key: str) -> bytes:
        """Not every failure can be traced to its entry, so no retry may be given it again."""
        return b""
