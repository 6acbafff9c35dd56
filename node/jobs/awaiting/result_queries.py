"""`JOB.result(key)`: answer the callers that await a job, without holding up the mailbox."""

from __future__ import annotations

import asyncio
import functools
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from node.actors.calls.ask import Asker, time_left_s
from node.actors.calls.execution import hash_of
from node.actors.supervision import failure_for_asker
from node.errors import AuthorityLostError, TenureError
from node.jobs.awaiting import watcher_rows
from node.jobs.awaiting.outcomes import Starter, note_end, outcome_key, read_outcome
from node.jobs.forms import results
from node.journal.errors import JournalDamagedError
from node.journal.store import Hold, Kind, Receipt
from node.serialization.messages import message_class
from node.serialization.registry import wire_name
from node.serialization.schema import ANSWERS
from node.serialization.value_schemas import ValueSchema
from node.storage.commits.transaction import Transaction
from node.storage.errors import JobNotFoundError
from node.storage.receipts.keys import Found
from node.storage.work.life_cycle import Phase, Status

if TYPE_CHECKING:
    from node.jobs.actor_work import ActorWork

CHECK_S = 5.0  # finds expired asks, and queues that were cleared between two jobs
EXPLAIN_PART = 0.1  # of a caller's timeout that is left when it is told its job's error

Waiter = tuple[Any, Asker]  # the query, and its caller


def schema_of_job(kind: Kind) -> ValueSchema | None:
    """Return the schema of a job's result, unless its request is a hand-written message class."""
    query = getattr(message_class(kind.name), "_tenure_result", None)
    return None if query is None else ANSWERS[query]


def store_outcome(
    work: ActorWork,
    transaction: Transaction,
    name: bytes,
    receipt: Receipt,
    starter: Starter,
    *,
    is_last: bool,
) -> None:
    """Store a job's outcome. If it `is_last` in its queue, tell those who await its key."""
    transaction.add_receipt(outcome_key(work, name), receipt)
    note_end(transaction, name, starter, receipt)
    if isinstance(starter, Hold):
        transaction.hold_receipt(outcome_key(work, name), starter)
    if is_last:
        watcher_rows.notify(work, transaction, name, receipt)
    if is_last and work.waiters is not None:
        work.waiters.ended(transaction, name, receipt)


class ResultWaiters:
    """The waiting callers of one instance. `is_pending` tells whether a key has a job to end, and
    `status_of` returns the status of its current job."""

    def __init__(
        self,
        work: ActorWork,
        is_pending: Callable[[bytes], bool],
        status_of: Callable[[bytes], Status | None],
    ) -> None:
        self._work = work
        self._is_pending = is_pending
        self._status_of = status_of
        self._waiting: dict[bytes, list[Waiter]] = {}
        self._timer: asyncio.TimerHandle | None = None

    @property
    def is_empty(self) -> bool:
        """Whether no caller waits."""
        return not self._waiting

    def callers_of(self, name: bytes) -> list[Asker]:
        """Return the callers that await the key `name`."""
        return [asker for _, asker in self._waiting.get(name, ())]

    def add(self, query: Any, asker: Asker) -> None:
        """Answer a query now, or once its key has no job left."""
        name = query.key.encode("utf-8", "surrogatepass")
        if not self._is_pending(name):
            waiters = [(query, asker)]
            answer = functools.partial(_answer, waiters)
            read_outcome(self._work, name, answer, functools.partial(_fail_as_moved, waiters))
            return
        self._waiting.setdefault(name, []).append((query, asker))
        if self._timer is None:
            self._timer = self._work.runtime.loop.call_later(CHECK_S, self._check)
        explain_s = time_left_s(asker, self._work.runtime.clock()) - EXPLAIN_PART * asker.life_s
        if explain_s < CHECK_S:  # otherwise a check comes first
            self._work.runtime.loop.call_later(
                max(0.0, explain_s), self._explain, name, query, asker
            )

    def _explain(self, name: bytes, query: Any, asker: Asker) -> None:
        """Tell a caller that will soon time out which error its job has, if any.

        The caller may be in another process, and of any release. A proxy repeats the query after an
        `AuthorityLostError`, and adds its text to the timeout. `tenure ask` prints it and ends.
        """
        waiters = self._waiting.get(name, [])
        others = [waiter for waiter in waiters if waiter[1] is not asker]
        if len(others) == len(waiters) or not (status := self._status_of(name)) or not status.error:
            return
        if others:
            self._waiting[name] = others
        else:
            del self._waiting[name]
        how = "parked" if status.phase is Phase.PARKED else "being retried"
        asker.fail(AuthorityLostError(f"the job {query.key!r:.300} is {how}: {status.error}"))

    def _check(self) -> None:
        """Drop the callers that have timed out, and answer those whose key has no job left."""
        self._timer = None
        now = self._work.runtime.clock()
        for query, asker in self._take_all():
            if time_left_s(asker, now) > 0:
                self.add(query, asker)

    def _take_all(self) -> list[Waiter]:
        waiting, self._waiting = self._waiting, {}
        return [waiter for waiters in waiting.values() for waiter in waiters]

    def ended(self, transaction: Transaction, name: bytes, receipt: Receipt) -> None:
        """Give the callers of the key `name` the outcome in `receipt`, once that is durable."""
        if waiters := self._waiting.pop(name, None):
            answer = functools.partial(_answer, waiters, receipt)
            transaction.emit(answer, functools.partial(_fail_as_moved, waiters))

    def close(self) -> None:
        """Have the callers ask the next instance."""
        if self._timer is not None:
            self._timer.cancel()
        _fail_as_moved(self._take_all())


def _fail_as_moved(waiters: list[Waiter]) -> None:
    for _, asker in waiters:
        asker.fail(AuthorityLostError("the job's actor has moved or stopped"))


def _answer(waiters: list[Waiter], found: Found) -> None:
    for query, asker in waiters:
        try:
            value, error = _decode_outcome(query, found)
            if error is None:
                asker.answer(value)
            else:
                asker.fail(error)
        except TenureError as problem:
            asker.fail(failure_for_asker(problem))


def _decode_outcome(query: Any, found: Found) -> tuple[object, TenureError | None]:
    if isinstance(found, JournalDamagedError):
        raise found
    if found is None or found.digest != hash_of(str(wire_name(query._tenure_job)).encode()):
        raise JobNotFoundError(
            f"{query._tenure_job.__name__} has no job under the key {query.key!r:.300}; pass the "
            f"key that it was started with. A result is kept for 24 hours, or until an erasure"
        )
    return results.decode(found.answer, ANSWERS[type(query)])
