"""The step of `run.transaction`, whose SQL commits together with the step's outcome.

A run first locks the step's row in the application's database, so rival runs take turns, and the
later one reads the outcome. A second transaction then *settles* the run: it reads what has really
been committed, and otherwise stores the refusal, or a *fence* that stops this run and all earlier
ones. So the job learns of a failure only when no instance can commit the SQL behind its back.

The row's `outcome` is a stored result or refusal, or else a tag and the number of a run. Numbers
ascend, like those of outbox messages.
"""

from __future__ import annotations

import asyncio
import contextlib
import contextvars
import functools
import inspect
import time
from collections.abc import Awaitable, Callable, Coroutine
from typing import TYPE_CHECKING, Any, NoReturn, cast

from node.actors.calls.execution import EXECUTION
from node.actors.supervision import describe
from node.errors import MessageError
from node.jobs.forms import results
from node.jobs.replay.timers import LATE_S
from node.jobs.steps.refusals import needing_class
from node.jobs.steps.step import Step, sole_refusal
from node.serialization.domain_errors import DomainError
from node.storage.errors import PersistError
from node.storage.sql import drivers
from node.storage.sql.tables import Dialect, table_name
from node.storage.work import payloads
from node.storage.work.outbox import next_number

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt

CANCEL_S = 5.0  # for which a cancelled or late run tries to learn whether it is committed
HELD_POLL_S = 0.02
FIRST_CHECK_S = 3600.0  # after which the reader asks whether the step's job still exists
# No msgpack data starts with 0xc1. Only a function that commits by itself leaves `_BEGUN` behind.
_TAGGED = b"\xc1"
_BEGUN = _TAGGED + b"B"
_FENCE = _TAGGED + b"F"

# A step is stored as durably as the journal's commits are.
_DURABLY = (
    ", CASE WHEN current_setting('synchronous_commit') IN ('off', 'local') "
    "THEN set_config('synchronous_commit', 'on', true) END"
)
# By default, the server would keep a lost machine's locks for over two hours. A timeout for idle
# transactions would also end slow functions, and `tcp_user_timeout` slow readers of a stream.
_WHILE_REACHABLE = (
    ", CASE WHEN current_setting('tcp_user_timeout') = '0' "
    "THEN set_config('tcp_keepalives_count', '3', true) "
    "|| set_config('tcp_keepalives_idle', '2', true) "
    "|| set_config('tcp_keepalives_interval', '1', true) END"
)

type _Execute = Callable[..., Awaitable[Any]]
type _Decided = tuple[bytes | None, Exception | None]
type _Body = Callable[[Any, _Execute], Awaitable[bytes | None]]


def step_function(
    attempt: Attempt, begin: Callable[[], Any], function: Any, args: Any, kwargs: Any
) -> Callable[[], Awaitable[Any]]:
    """Return a function for `Run.step`, with the return annotation of `function`."""
    call = functools.partial(function)  # this flattens a partial

    async def step() -> Any:
        running = cast(Step, EXECUTION.get())
        # New steps could put off an expired timeout for ever. If a `World` repeats this function,
        # the timeout waits for the step instead.
        is_new = running.admits_timeout is None
        while is_new and attempt.timers.is_expiring(running.label):  # noqa: ASYNC110 - it cancels
            await asyncio.sleep(LATE_S)
        run = _Run(attempt, begin, call, args, kwargs)
        running.admits_timeout = run.admits_timeout
        try:
            return await run.result()
        finally:
            running.admits_timeout = lambda: False  # until the outcome is stored

    cast(Any, step).__wrapped__ = call.func
    return step


class _Run:
    """One run of the step. Its transactions are written once, as coroutines for both kinds of
    driver: with a blocking one they never suspend, and run in a thread."""

    def __init__(
        self,
        attempt: Attempt,
        begin: Callable[[], Any],
        function: functools.partial[Any],
        args: tuple[Any, ...],
        kwargs: dict[str, Any],
    ) -> None:
        self._attempt = attempt
        self._step = cast(Step, EXECUTION.get())
        self._task = cast(asyncio.Task[Any], asyncio.current_task())
        self._cancels_before = self._task.cancelling()
        self._begin = begin
        self._call: Callable[[Any], Any] = lambda sql: function(sql, *args, **kwargs)
        layers = function.func, inspect.unwrap(function.func), type(function.func).__call__
        self._is_async = any(map(inspect.iscoroutinefunction, layers))
        self._schema = results.schema_of_result(function)
        self._number = next_number(attempt.work)
        self._due = attempt.work.runtime.wall_clock() + FIRST_CHECK_S
        self._thread: asyncio.Future[_Decided] | None = None
        # The loop sets one of these two and then reads the third, and the thread does the reverse.
        self._is_cancelled = False
        self._is_held = False  # until the job has reacted to a timeout
        self._is_in_function = False
        self._late_since: float | None = None  # while a timeout waits for the database's answer

    def admits_timeout(self) -> bool:
        """Hold the commit if the function runs, which shows that no earlier run has committed.

        At any other time the timeout has to wait: once it is stored, each attempt gets it.
        """
        if self._is_in_function and not self._is_held:
            self._is_held = True
            self._check_hold_soon()
        if self._is_held and self._is_in_function:
            self._late_since = None
            return True
        now = self._attempt.work.now()
        self._late_since = self._late_since or now
        if now - self._late_since >= CANCEL_S:
            why = f"the step {self._step.label!r} has timed out, but may be committed"
            self._attempt.fail_now(PersistError(why))
        return False

    def _check_hold_soon(self) -> None:
        runtime = self._attempt.work.runtime
        runtime.loop.call_later(LATE_S, self._check_hold, context=runtime.context.copy())

    def _check_hold(self) -> None:
        """A timeout need not cancel the step: its task may only poll, or await something else.

        The function may suppress a cancellation or put it off, so the hold outlasts it.
        """
        attempt, label = self._attempt, self._step.label
        if self._is_cancelled or not attempt.is_running() or label not in attempt.waits.awaited:
            self._is_cancelled = True
        elif self._is_in_function or attempt.order.is_busy or attempt.timers.is_firing(label):
            self._check_hold_soon()
        else:
            self._is_cancelled = self._task.cancelling() > self._cancels_before
            self._is_held = False

    async def _may_commit(self) -> bool:
        """Wait out a hold. A long one, as in an outage of the journal, would keep rows locked."""
        for _ in range(round(CANCEL_S / HELD_POLL_S)):
            if self._is_cancelled or not self._is_held:
                return not self._is_cancelled
            if self._is_async:
                await asyncio.sleep(HELD_POLL_S)
            else:
                time.sleep(HELD_POLL_S)  # noqa: ASYNC251 - this is in a thread
        return False

    async def result(self) -> Any:
        """Return or raise the outcome that the database has."""
        try:
            found, failure = await (self._decide() if self._is_async else self._decide_in_thread())
        except asyncio.CancelledError:
            self._is_cancelled = True
            if self._attempt.is_running() and await self._may_be_committed():
                await self._fail_attempt("was cancelled or timed out, but may be committed")
            raise
        if found is None:
            assert failure is not None
            await self._fail_attempt(f"cannot tell whether it is committed: {describe(failure)}")
        if not found.startswith(_TAGGED):
            try:
                return results.replay(found, self._schema, self._attempt.module)
            except MessageError as error:
                label = self._step.label
                await self._attempt.park(f"the stored step {label!r} cannot be read: {error}")
        if found.startswith(_BEGUN):
            await self._fail_attempt(
                "has a function that committed by itself, so its result is lost and it does not "
                "run again: remove its commit"
            )
        if failure is None:
            await self._fail_attempt(
                "was not committed: pass a function whose block commits at its end, such as "
                "Session.begin, engine.begin or transaction.atomic"
            )
        raise failure

    async def _decide(self) -> _Decided:
        """Return what the row has in the end, or None if that is unknown, and the first failure."""
        failure: Exception | None = None
        try:
            await self._transact(self._commit)
        except Exception as error:  # noqa: BLE001 - the job gets it, unless a run has committed
            self._is_in_function = False
            failure = error
        try:
            return await self._settle(failure), failure
        except Exception as error:  # noqa: BLE001 - each driver has errors of its own
            return None, failure or error

    async def _decide_in_thread(self) -> _Decided:
        """Both transactions share one call, after which Django's connections are closed."""
        if self._attempt.work.job_tables.is_simulated:  # a `World` has no threads
            return await self._decide()
        work = functools.partial(contextvars.copy_context().run, lambda: _result_of(self._decide()))
        self._thread = asyncio.get_running_loop().run_in_executor(None, work)
        return await asyncio.shield(self._thread)

    async def _may_be_committed(self) -> bool:
        """Settle a run that the job's own code has cancelled, because that code goes on."""
        if self._thread is not None and self._is_in_function:
            return False  # it has the row's lock, and will see `_is_cancelled` before it commits
        found = None
        with contextlib.suppress(Exception):  # each driver has errors of its own
            async with asyncio.timeout(CANCEL_S):
                if self._thread is None:
                    found = await self._settle(PersistError("the step was cancelled"))
                else:
                    found, _ = await asyncio.shield(self._thread)
        return found is None or not found.startswith(_FENCE)

    async def _commit(self, connection: Any, execute: _Execute) -> None:
        begun = _BEGUN + self._number
        if await self._offer(execute, begun) != begun:
            return
        self._is_in_function = True
        value = self._call(connection)
        if self._is_async:
            value = await value
        elif inspect.iscoroutine(value):
            value.close()
            raise TypeError("a function that returns a coroutine must be declared with async def")
        outcome = results.encode_step(value, self._schema)
        if not await execute(self._replacing, outcome, self._step.key, begun):
            raise PersistError(
                f"the function of the step {self._step.label!r} has rolled back its transaction: "
                f"raise an exception instead, or use a savepoint"
            )
        self._is_in_function = False
        if not await self._may_commit():  # a thread cannot be stopped, only kept from committing
            raise TimeoutError("the step was cancelled or timed out")

    async def _settle(self, failure: Exception | None) -> bytes:
        async def read(_connection: Any, execute: _Execute) -> bytes | None:
            found = await execute(self._reading, self._step.key)
            return None if found is None else bytes(found)

        # Reading needs no durable commit, which makes a run without a failure cheaper.
        found = await self._transact(read) if failure is None else None
        if found and not found.startswith(_TAGGED):
            return found
        end = _FENCE + self._number
        if failure is not None and isinstance(refusal := sole_refusal(failure), DomainError):
            end = needing_class(payloads.encode_error(refusal))
        settled = await self._transact(lambda _, execute: self._offer(execute, end))
        if settled is None:
            raise PersistError("the block of its transaction has suppressed an exception")
        return settled

    async def _offer(self, execute: _Execute, value: bytes) -> bytes:
        """Lock the row, and return what it has then: `value`, unless this run comes too late."""
        name = self._attempt.work.name
        key = self._step.key
        found = bytes(await execute(self._locking, key, *name[1:], value, self._due))
        if found.startswith(_FENCE) and found < _FENCE + self._number:
            await execute(self._replacing, value, key, found)
            return value
        return found

    def _table(self, dialect: Dialect) -> str:
        return table_name(dialect, self._attempt.work.name.cluster, "steps")

    def _locking(self, dialect: Dialect) -> str:
        return (
            f"INSERT INTO {self._table(dialect)} (key, type_name, entity_id, outcome, due) "
            f"VALUES (%s, %s, %s, %s, %s) ON CONFLICT (key) DO UPDATE "
            f"SET due = excluded.due, is_gone = false "
            f"RETURNING outcome{_DURABLY + _WHILE_REACHABLE if dialect == 'postgresql' else ''}"
        )

    def _replacing(self, dialect: Dialect) -> str:
        table = self._table(dialect)
        return f"UPDATE {table} SET outcome = %s WHERE key = %s AND outcome = %s RETURNING 1"

    def _reading(self, dialect: Dialect) -> str:
        return f"SELECT outcome FROM {self._table(dialect)} WHERE key = %s"

    async def _transact(self, body: _Body) -> bytes | None:
        """Run `body` in a transaction of the application, and return once that has ended.

        The result is None if the application's block suppresses an exception.
        """
        block = self._begin()
        if self._is_async:
            if not hasattr(block, "__aenter__"):
                raise TypeError(_mismatch(block, "an async", "`async with`", "a plain def"))
            async with block as connection:
                return await body(connection, functools.partial(drivers.execute_async, connection))
        else:
            if not hasattr(block, "__enter__"):
                raise TypeError(_mismatch(block, "a plain", "`with`", "async def"))
            with block as entered:
                connection = drivers.connection_of(block, entered)
                return await body(connection, functools.partial(_execute_blocking, connection))

    async def _fail_attempt(self, why: str) -> NoReturn:
        """The job's code must not catch this, because it would act as if nothing was committed."""
        await self._attempt.fail(PersistError(f"the step {self._step.label!r} {why}"))


async def _execute_blocking(connection: Any, *arguments: Any) -> Any:
    return drivers.execute(connection, *arguments)


def _result_of[T](coroutine: Coroutine[Any, Any, T]) -> T:
    """Run a coroutine that never suspends. Django refuses to work under an event loop."""
    try:
        coroutine.send(None)
    except StopIteration as stop:
        return cast(T, stop.value)
    raise AssertionError("a blocking transaction has awaited something")


def _mismatch(block: object, kind: str, statement: str, other: str) -> str:
    if inspect.iscoroutine(block):
        block.close()
    return (
        f"{kind} function needs a transaction for {statement}, and this is a "
        f"{type(block).__name__}: pass another `begin`, or declare the function with {other}"
    )
