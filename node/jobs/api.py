"""What the code of a job sees: the `@job` decorator, its `Run`, and the `JobEnded` message."""

from __future__ import annotations

import functools
import inspect
import math
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from contextlib import (
    AbstractAsyncContextManager,
    AbstractContextManager,
    AsyncContextDecorator,
    ContextDecorator,
)
from dataclasses import dataclass
from datetime import datetime
from typing import (
    TYPE_CHECKING,
    Any,
    Concatenate,
    Literal,
    NamedTuple,
    NoReturn,
    Protocol,
    overload,
)

from lease.delays import Delay, seconds
from node.actors.calls.addressed import Addressed, Uncalled, check_work
from node.actors.calls.execution import EXECUTION
from node.actors.ref import ActorRef
from node.errors import TenureError
from node.jobs.replay.optional_steps import OptionalSteps
from node.serialization.freezing import frozen
from node.serialization.registry import Ask
from node.serialization.schema import CHECKS
from node.serialization.signatures import signature_of
from node.storage.errors import PersistError
from node.storage.work.life_cycle import DELAYS_S, Rules

if TYPE_CHECKING:  # a client that declares jobs must not load what runs them
    from node.actors.cell import Cell
    from node.jobs.attempt import Attempt
    from node.jobs.waiting.permits import Issuer


JobOutcome = Literal["done", "cancelled", "failed"]
Until = datetime | Callable[[], datetime | None]
JOB_RULES = Rules(lost_max=3, stored_from_s=10.0)
SECONDS_MAX = 1e9


@dataclass(frozen=True, slots=True)
class JobEnded:
    """Tells an entity or singleton that one of its jobs has ended. Handling it is optional.

    The handler may change the state like a command, and takes effect once per end::

        class Export(Entity[str], name="export"):
            @command
            def begin(self) -> None:
                self.copy.start("copy")

            @job
            async def copy(self, run: Run) -> int:
                return 7

            @on(JobEnded)
            def ended(self, ended: JobEnded) -> None:
                self.state = f"{ended.outcome}: {ended.result}"

            @query
            def status(self) -> str:
                return self.state

        export = client.entities(Export)["may"]
        await export.begin()
        await export.copy.result("copy")
        assert await export.status() == "done: 7"
    """

    key: str
    """The key under which the job was started."""
    request: Any
    """Its arguments, as attributes. `self.JOB.matches(request)` tells which job it was."""
    outcome: JobOutcome
    """Whether it is "done", has "failed" or was "cancelled"."""
    result: Any = None
    """What a job that is done has returned."""
    error: TenureError | None = None
    """Why it has failed: its `DomainError`, or an `ActorFailedError` for its last attempt."""


class Declared(NamedTuple):
    """The arguments of `@job`, and the method that it decorates."""

    request: type
    rules: Rules
    drain_s: float
    timeout_s: float | None
    running_max: int | None
    is_blocking: bool
    stand_in: bool
    optional: OptionalSteps
    name: str = ""


def job[M, A, R](
    request: type[M],
    *,
    attempts: int | None = 10,
    drain_s: Delay = 5.0,
    backoff_s: Delay | Sequence[Delay] = 1.0,
    timeout_s: Delay | None = None,
    running_max: int | None = None,
    stand_in: bool = False,
    optional: Sequence[str] = (),
) -> Callable[[Callable[[A, M, Run], R]], Callable[[A, M, Run], R]]:
    """Register a method `(self, request, run)` as the job for a `@message` class.

    `node.job` calls this, and documents the arguments.
    """
    if not isinstance(request, type):
        raise TypeError("@job takes the class of its request, as in @job(Generate)")
    if attempts is not None and (type(attempts) is not int or attempts < 1):
        raise ValueError(f"invalid attempts={attempts!r}: expected 1 or more, or None for no limit")
    if running_max is not None and (type(running_max) is not int or running_max < 1):
        raise ValueError(
            f"invalid running_max={running_max!r}: expected 1 or more, or None for no limit"
        )
    if type(stand_in) is not bool:
        raise ValueError(f"invalid stand_in={stand_in!r:.80}: expected True or False")
    drain_s = seconds(drain_s)
    if type(drain_s) not in (int, float) or not 0 <= drain_s <= math.inf:
        raise ValueError(f"invalid drain_s={drain_s!r}: expected 0 or more seconds")
    rules = JOB_RULES._replace(attempts=attempts, delays_s=_delays_s(backoff_s))
    optional_steps = OptionalSteps.of(optional)
    limit_s = None if timeout_s is None else _positive_s("timeout_s", timeout_s)

    def mark(method: Callable[[A, M, Run], R]) -> Callable[[A, M, Run], R]:
        layers = method, inspect.unwrap(method)
        if any(inspect.isasyncgenfunction(f) or inspect.isgeneratorfunction(f) for f in layers):
            raise TypeError(
                f"{method.__qualname__} is a generator; use run.commit instead of yield"
            )
        try:
            signature_of(method, follow_wrapped=False).bind(None, None, None)
        except TypeError:
            raise TypeError(
                f"{method.__qualname__} has the wrong signature for a job: write "
                f"def {method.__name__}(self, request, run)"
            ) from None
        is_blocking = not any(map(inspect.iscoroutinefunction, layers))
        vars(method)["__job__"] = Declared(
            request, rules, drain_s, limit_s, running_max, is_blocking, stand_in, optional_steps
        )
        return method

    return mark


def _delays_s(backoff_s: Delay | Sequence[Delay]) -> tuple[float, ...]:
    if isinstance(backoff_s, list | tuple) and backoff_s:
        return tuple(_positive_s("backoff_s", each) for each in backoff_s)
    first_s = _positive_s("backoff_s", backoff_s)
    return tuple(first_s * factor for factor in DELAYS_S)


def _positive_s(name: str, given: Any) -> float:
    value_s = seconds(given)
    if type(value_s) not in (int, float) or not 0 < value_s <= SECONDS_MAX:
        raise ValueError(
            f"invalid {name}={given!r:.80}: expected more than 0 and at most {SECONDS_MAX:g} "
            f"seconds, as a number or a timedelta"
        )
    return float(value_s)


def collect_jobs(cls: type) -> dict[type, Declared]:
    """Return the `@job` methods by request. Raises `TypeError` if two take the same class."""
    found: dict[type, Declared] = {}
    for base in reversed(cls.__mro__):
        own: dict[type, Declared] = {}
        for name, value in vars(base).items():
            declared = getattr(value, "__job__", None)
            if not isinstance(declared, Declared):
                continue
            if other := own.get(declared.request):
                raise TypeError(
                    f"{cls.__qualname__}: {other.name} and {name} are both the job for "
                    f"{declared.request.__name__}; keep one of them"
                )
            own[declared.request] = declared._replace(name=name)
        found |= own
    return found


def _time_limit(name: str, given: Any) -> datetime | float:
    """Validate and return a wait's time or delay. A negative delay has passed, and becomes 0."""
    if isinstance(given, datetime) and given.utcoffset() is not None:
        return given
    delay_s = seconds(given)
    if type(delay_s) not in (int, float) or not delay_s <= SECONDS_MAX:
        raise ValueError(
            f"invalid {name}={given!r:.80}: expected at most {SECONDS_MAX:g} seconds as a number "
            f"or a timedelta, or a datetime with a time zone"
        )
    return max(0.0, delay_s)


def _is_block(value: object) -> bool:
    """Some context managers can be called: decorators, and the connections of `sqlite3`."""
    is_decorator = isinstance(value, ContextDecorator | AsyncContextDecorator)
    return is_decorator or type(value).__module__ == "sqlite3"


def _check_branches(branches: Sequence[object]) -> None:
    for each in branches:
        if not inspect.isawaitable(each):
            raise TypeError(
                f"invalid branch {each!r:.80}: expected a step, a coroutine or a task; write "
                f"run.gather(run.step(…), run.step(…)), or run.gather(*steps) for a list"
            )


class _Awaited[T](Protocol):
    """A job on a proxy."""

    def result(self, key: str, *, timeout_s: float | None = None) -> Awaitable[T]: ...


class _Limit(Protocol):
    """A `node.Limit`."""

    def _issuer(self, cell: Cell, tenant: str, priority: int, key: str) -> Issuer: ...


def refuse_block(*_: object) -> NoReturn:
    """Raise the error for a limit that is used like a semaphore."""
    raise TypeError(
        "a limit applies to one step, and cannot be entered or awaited: put the code in a "
        'function, and write `await run.limited(LIMIT).step("name", function, *args)`'
    )


class Run:
    """One attempt of a `@job`, through which it stores steps and waits.

    A job can start again from its first line at any time. A step that has ended then returns its
    stored result. So make a step of each effect, and of each value that could differ next time,
    including `self.state`. Give each step its own name. To signal a job, change the state::

        class Refund(Entity[bool], name="refund"):
            @command
            def request(self, to: str, cents: int) -> None:
                self.settle.start("settle", to, cents)

            @command
            def approve(self) -> None:
                self.state = True

            @job(attempts=None)
            async def settle(self, run: Run, to: str, cents: int) -> str:
                if not await run.wait("approval", lambda: self.state, timedelta(days=3)):
                    return "expired"
                await run.step("pay", self.context.entities(Account)[to].deposit, cents)
                return "paid"

        refund = client.entities(Refund)["r-1"]
        await refund.request("ann", 500)
        await refund.approve()
        assert await refund.settle.result("settle") == "paid"
    """

    __slots__ = ("_execution", "_new_issuer", "attempt", "key")

    def __init__(self, execution: Attempt, attempt: int) -> None:
        self.key = execution.key
        """Identifies the job in the whole cluster. It is the same in all attempts, so it can be
        the idempotency key of an outside call. A job that is started again after a restore gets a
        new key, so make a payment under an id of your own."""
        self.attempt = attempt
        """1 plus the attempts that the job has used so far."""
        self._execution = execution
        self._new_issuer: Callable[[], Issuer] | None = None

    @property
    def is_cancelled(self) -> bool:
        """Whether this attempt no longer counts. A thread should then return soon."""
        # An attempt stays current until its actor's next turn, which waits for authority.
        return not self._execution.is_running()

    @overload
    def step[**P, T](
        self, name: str, function: Callable[P, Awaitable[T]], /, *args: P.args, **kwargs: P.kwargs
    ) -> Coroutine[object, None, T]: ...
    @overload
    def step[**P, T](
        self, name: str, function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs
    ) -> Coroutine[object, None, T]: ...
    def step(self, name: str, function: Any, /, *args: Any, **kwargs: Any) -> Any:
        """Call `function`, and store its result or `DomainError` under `name` before returning it.

        Later attempts get that outcome without a call. They also get any other exception that the
        job has caught and got past. A job that would begin a step before it has reached all its
        stored ones is parked.

        Inside the function, commands and `commit` need no key, and `current_key()` is that of the
        step. It may be plain or async. A crash during the step calls it again, so pass that key to
        an outside service.

        To run steps at once, use `gather`, a task group or `parallel`. A new step in any other
        task, as under `asyncio.gather`, parks the job.

        Raises:
            PersistError: This attempt has used `name` before, or a limit is exceeded.
            MessageError: The result has a type that no command could return.
        """
        if not callable(function):
            if inspect.iscoroutine(function):
                function.close()
            raise TypeError(
                f"the step {name!r:.80} needs a function, which it may not have to call: write "
                f"run.step(NAME, function, *arguments) instead of function(*arguments)"
            )
        self._check_async("store a step")
        if any(map(inspect.iscoroutine, (*args, *kwargs.values()))):
            (EXECUTION.get() or self._execution).hand_over_calls()
        call = functools.partial(function, *args, **kwargs)
        asked = call.func._message_class if isinstance(call.func, Uncalled) else None
        if call.args and getattr(call.func, "__func__", None) is Run.commit:
            asked = type(call.args[0])
        issuer = None if self._new_issuer is None else self._new_issuer()
        return self._must_await("run.step", self._execution.call(name, call, asked, issuer))

    @overload
    def transaction[C, **P, T](
        self,
        name: str,
        begin: Callable[[], AbstractAsyncContextManager[C]],
        function: Callable[Concatenate[C, P], Awaitable[T]],
        /,
        *args: P.args,
        **kwargs: P.kwargs,
    ) -> Coroutine[object, None, T]: ...
    @overload
    def transaction[**P, T](
        self,
        name: str,
        begin: Callable[[], AbstractContextManager[None]],
        function: Callable[Concatenate[Any, P], T],
        /,
        *args: P.args,
        **kwargs: P.kwargs,
    ) -> Coroutine[object, None, T]: ...
    @overload
    def transaction[C, **P, T](
        self,
        name: str,
        begin: Callable[[], AbstractContextManager[C]],
        function: Callable[Concatenate[C, P], T],
        /,
        *args: P.args,
        **kwargs: P.kwargs,
    ) -> Coroutine[object, None, T]: ...
    def transaction(
        self, name: str, begin: Any, function: Any, /, *args: Any, **kwargs: Any
    ) -> Any:
        """A step that calls `function(connection, *args)` in an SQL transaction that commits once.

        `begin()` returns the transaction's `with` block, as SQLAlchemy's `Session.begin` and
        Django's `transaction.atomic` do. The function must not commit. A plain `def` runs in a
        thread. Every attempt gets the committed result, or a `DomainError` that the function has
        raised. It gets any other exception only if nothing was committed.

        A member must host `SqlOutbox` for this database. docs/sql.md has examples.
        """
        if not (callable(begin) and callable(function)) or _is_block(begin):
            if inspect.iscoroutine(function):
                function.close()
            raise TypeError(
                f"the step {name!r:.80} needs two functions, which it may not have to call: write "
                f"run.transaction(NAME, Session.begin, function, *arguments)"
            )
        return self.step(name, self._execution.transacting(begin, function, args, kwargs))

    @overload
    def gather[T1](self, a: Awaitable[T1], /) -> Coroutine[object, None, tuple[T1]]: ...
    @overload
    def gather[T1, T2](
        self, a: Awaitable[T1], b: Awaitable[T2], /
    ) -> Coroutine[object, None, tuple[T1, T2]]: ...
    @overload
    def gather[T1, T2, T3](
        self, a: Awaitable[T1], b: Awaitable[T2], c: Awaitable[T3], /
    ) -> Coroutine[object, None, tuple[T1, T2, T3]]: ...
    @overload
    def gather[T1, T2, T3, T4](
        self, a: Awaitable[T1], b: Awaitable[T2], c: Awaitable[T3], d: Awaitable[T4], /
    ) -> Coroutine[object, None, tuple[T1, T2, T3, T4]]: ...
    @overload
    def gather[T1, T2, T3, T4, T5](
        self,
        a: Awaitable[T1],
        b: Awaitable[T2],
        c: Awaitable[T3],
        d: Awaitable[T4],
        e: Awaitable[T5],
        /,
    ) -> Coroutine[object, None, tuple[T1, T2, T3, T4, T5]]: ...
    @overload
    def gather[T1, T2, T3, T4, T5, T6](
        self,
        a: Awaitable[T1],
        b: Awaitable[T2],
        c: Awaitable[T3],
        d: Awaitable[T4],
        e: Awaitable[T5],
        f: Awaitable[T6],
        /,
    ) -> Coroutine[object, None, tuple[T1, T2, T3, T4, T5, T6]]: ...
    @overload
    def gather[T](self, *branches: Awaitable[T]) -> Coroutine[object, None, list[T]]: ...
    def gather(self, *branches: Any) -> Any:
        """Run independent steps, or coroutines with steps, at once, and list their results.

        It always waits for every branch, and only then raises the failure of the first argument
        that has one. So no clean-up runs beside a step, and a retry repeats only the failed steps.
        If it is cancelled, it cancels the branches and waits for them too.

        No branch may depend on another, because a retry skips the steps that are stored.
        """
        try:
            self._check_async("gather steps")
            _check_branches(branches)
        except PersistError, TypeError:
            for each in filter(inspect.iscoroutine, branches):
                each.close()
            raise
        (EXECUTION.get() or self._execution).hand_over_calls()
        return self._must_await("run.gather", self._execution.gather(branches))

    def parallel(self) -> AbstractAsyncContextManager[None]:
        """Allow steps in the tasks that a library starts within `async with run.parallel():`.

        The block acts like a `TaskGroup`: its exit waits for the running steps. If its body raises,
        or a step's exception ends its task, it cancels the body and those steps, and raises that
        exception. Close what the steps use only outside the block. For your own tasks, prefer
        `gather`, which repeats only the failed steps.
        """
        self._check_async("run steps in parallel")
        return self._execution.parallel()

    def limited(self, limit: _Limit, *, tenant: str = "", priority: int = 0, key: str = "") -> Run:
        """Return this run with a `step` that waits for a permit of a `Limit` before its function.

        The `tenant` with the fewest permits goes next, with its step of the highest `priority`.
        Each `key` is a separate limit with the same bounds.
        """
        if not hasattr(limit, "_issuer"):
            raise TypeError(f"invalid limit {limit!r:.80}: expected a Limit(NAME, running=…)")
        if self._new_issuer is not None:
            raise TypeError("a step has one limit: for two, put one limited step inside another")
        run, cell = Run(self._execution, self.attempt), self._execution.work.cell
        run._new_issuer = functools.partial(limit._issuer, cell, tenant, priority, key)
        return run

    def wait[T](
        self,
        name: str,
        condition: Callable[[], T],
        timeout_s: Delay | datetime | None = None,
        *,
        until: Until | None = None,
    ) -> Coroutine[object, None, T | None]:
        """A step that returns the first true value of `condition`, or None after `timeout_s`.

        The condition reads the actor's state or map, and is checked with each commit. The timeout
        counts from the step's first start; `until` is that of `sleep`. A job that only waits can
        leave memory with its entity.

        A false value keeps it waiting. For a decision that may be "no", return a word such as
        "rejected" instead of False. Read the state through `self` inside the condition.
        """
        if not callable(condition) or inspect.iscoroutinefunction(condition):
            raise TypeError(
                f"the wait {name!r:.80} needs a plain function that reads the actor's state: write "
                f"run.wait(NAME, lambda: self.state.FIELD)"
            )
        self._check_async("wait")
        limit = None if timeout_s is until is None else self._limit("timeout_s", timeout_s, until)
        return self._must_await("run.wait", self._execution.wait(name, condition, limit, until))

    def sleep(
        self, name: str, delay_s: Delay | datetime | None = None, *, until: Until | None = None
    ) -> Coroutine[object, None, None]:
        """A step that ends `delay_s` after its first start, or at `until`. It can leave memory.

        A `datetime` in `until` is stored once. A function is read with each commit, like a
        condition, so the deadline follows the state. It may return None for no deadline.
        """
        self._check_async("wait")
        limit = self._limit("delay_s", delay_s, until)
        return self._must_await("run.sleep", self._execution.wait(name, None, limit, until))

    def _limit(self, name: str, given: Any, until: object) -> datetime | float | None:
        """Validate a wait's deadline, and return it unless it is `until`."""
        if until is not None:
            if given is not None:
                raise TypeError(f"a wait has one deadline: pass either {name} or until")
            is_time = isinstance(until, datetime) and until.utcoffset() is not None
            if not (is_time or callable(until)) or inspect.iscoroutinefunction(until):
                raise ValueError(
                    f"invalid until={until!r:.80}: expected a datetime with a time zone, or a "
                    f"plain function that returns one"
                )
            return None
        if isinstance(given, datetime):
            self._execution.warn(
                f"passes a datetime as {name}, which each replay computes again, so one from the "
                f"clock never comes; write until=TIME, or until=lambda: self.state.FIELD if a "
                f"command can move it"
            )
        return _time_limit(name, given)

    def result[T](self, name: str, job: _Awaited[T], key: str) -> Coroutine[object, None, T]:
        """A step that waits until `key` has no job left, however long that takes.

        `job` is `PROXY.JOB`. It returns the result of the last job that this one has started there,
        or else of the last of all. It raises its error, `JobCancelledError` or `JobNotFoundError`.
        """
        ref, generated = getattr(job, "_ref", None), getattr(job, "_generated", None)
        query = generated and getattr(generated.cls, "_tenure_result", None)
        if not isinstance(ref, ActorRef) or query is None:
            raise TypeError(
                f"the step {name!r:.80} needs the job of a proxy: write "
                f"run.result(NAME, self.context.entities(TYPE)[id].JOB, key)"
            )
        self._check_async("wait")
        return self._must_await("run.result", self._execution.await_result(name, ref, query, key))

    @overload
    def commit[T](
        self, message: Ask[T], *, progress: bool | None = None
    ) -> Coroutine[object, None, T]: ...
    @overload
    def commit(
        self, message: object, *, progress: bool | None = None
    ) -> Coroutine[Any, Any, Any]: ...
    def commit(self, message: object, *, progress: bool | None = None) -> Coroutine[Any, Any, Any]:
        """Run a command of the job's own entity, and return its reply once it is stored.

        Write `await run.step(NAME, run.commit, self.METHOD.message(…))`. Outside a step, the next
        attempt runs the command again.

        Raises what a call would raise, but has no timeout. In an attempt that no longer counts, it
        drops the message and raises `asyncio.CancelledError`.

        `progress` tells whether this commit brings the job nearer to its end, which gives it its
        attempts back. By default it does if the attempt's commits leave a net change.
        """
        self._check_async("commit")
        check_work(message, self._execution.work.cell.path)
        CHECKS[type(message)](message)
        message = frozen(message) if isinstance(message, Addressed) else message
        return self._must_await("run.commit", self._execution.commit(message, progress))

    if not TYPE_CHECKING:  # a type checker must go on refusing these uses
        __enter__ = __exit__ = __aenter__ = __aexit__ = __await__ = refuse_block

    def _must_await[T](self, name: str, call: T) -> T:
        (EXECUTION.get() or self._execution).expect(call, name)  # the step around it, if any
        return call

    def _check_async(self, what: str) -> None:
        if self._execution.is_blocking:
            raise PersistError(
                f"a job that runs in a thread cannot {what}; return its result, which JobEnded "
                f"delivers, or declare the job with async def"
            )
