"""A step while its function runs: the keys of its calls, and the encoding of its outcome.

A crash before the outcome is stored makes the function run again. Its commands still take effect
once, because they get the same keys, and their recipients answer from receipts. A step that is just
one call has a key made from its label. In any other step, a key also depends on the call's
recipient and arguments, so a call with other arguments is a new call. If the function returns
a call, as a lambda does, the recipient also recognizes that by the step's key.
"""

from __future__ import annotations

import asyncio
import contextlib
import enum
import functools
import inspect
from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import TYPE_CHECKING, Any, cast

from node.actors.calls.addressed import Addressed
from node.actors.calls.digests import call_digest
from node.actors.calls.execution import EXECUTION, Execution, Send, hash_of
from node.actors.calls.job_requests import step_request
from node.actors.turns import BackgroundKey
from node.errors import ActorFailedError, MessageError
from node.jobs.forms import results
from node.jobs.replay.timers import Timers
from node.jobs.steps.failures import Scope
from node.jobs.steps.labels import steps_around
from node.jobs.steps.refusals import needing_class
from node.jobs.waiting.idle_tasks import Task
from node.jobs.waiting.nested_rates import Beginning, beginning_within
from node.jobs.waiting.permits import Issuer
from node.serialization.domain_errors import DomainError
from node.serialization.messages import KEYED
from node.serialization.value_schemas import ValueSchema
from node.storage.errors import PersistError
from node.storage.receipts.keys import KEY_MAX, valid_key_of
from node.storage.receipts.run_keys import DERIVED
from node.storage.work import payloads

if TYPE_CHECKING:
    from node.jobs.attempt import Attempt


class StepKind(enum.Enum):
    """What a step consists of."""

    FUNCTION = enum.auto()
    CALL = enum.auto()  # one command or commit
    WAIT = enum.auto()


class Step(Execution):
    """One run of a step's function. It counts while its attempt does."""

    __slots__ = (
        "_commits",
        "_is_in_function",
        "_last_call",
        "_last_key",
        "_returned_key",
        "admits_timeout",
        "attempt",
        "began_at",
        "beginning",
        "call_key",
        "has_begun",
        "inner",
        "issuer",
        "kind",
        "label",
        "returns_commit",
        "since",
        "tasks",
    )

    def __init__(self, attempt: Attempt, label: str, kind: StepKind, issuer: Issuer | None) -> None:
        super().__init__(attempt._diagnostics, attempt.name)
        self.attempt = attempt
        self.label = label
        self.kind = kind
        self.issuer = issuer  # of the permit that a limited step needs
        self.since = attempt.work.runtime.wall_clock()  # for operators
        self.began_at = attempt.work.now()  # or when it got its permit; for `timeout_s`
        self.has_begun = False  # it has called its function, or has asked for its permit
        # Set by an SQL step, which a timeout around it may end only while nothing is committed
        self.admits_timeout: Callable[[], bool] | None = None
        self._is_in_function = False
        self._last_key: str | None = None  # the latest derived key
        self._last_call: int | None = None  # its coroutine's id; a reference would count as a use
        self._returned_key: str | None = None  # of the command that its function has returned
        self._commits: list[int] = []  # the ids of the first two coroutines of `run.commit`
        self.returns_commit = False  # its function has only returned a `run.commit`
        outer = EXECUTION.get()
        # Set if its function is the first code under a rate: its own, or that of an outer step
        self.beginning: Beginning | None = (
            beginning_within(outer) if isinstance(outer, Step) else None
        )
        self.tasks: set[Task] = set()  # the running tasks that its function has started
        self.inner = Scope()  # the steps directly within it
        self.call_key: str | None = None  # of the one call that it consists of
        if kind is StepKind.CALL:
            # The key that a job without steps would write, so that running jobs can be rewritten.
            named = f"{attempt.key}/{label}"
            self.call_key = named if len(named) <= KEY_MAX else self.key

    @property
    def key(self) -> str:
        return f"{self.attempt.key}-{hash_of(self.label.encode())[:10].hex()}"

    @property
    def background_key(self) -> BackgroundKey:
        return self.attempt.background_key

    @property
    def timers(self) -> Timers:
        """The timers of the step's attempt."""
        return self.attempt.timers

    @property
    def is_superseded(self) -> bool:
        return self.attempt.is_superseded

    def counts(self, *, is_keyed: bool) -> bool:
        return self.attempt.counts(is_keyed=is_keyed)

    def automatic_key(self, path: str, message: object) -> str:
        if self.call_key is not None:
            return self.call_key
        number = self.number(call_digest(path, message), type(message))
        self._last_call = None
        self._last_key = f"{self.key}{DERIVED}{number.hex()}"
        return self._last_key

    def started(self, item: Any, when: float | None) -> None:
        self.attempt.waits.started(item, when, self)
        if when is None and self.beginning is not None and self.beginning.take():
            self.beginning.continue_in(item)

    def expect(self, call: Any, name: str) -> None:
        if name == "run.commit":
            self._commits = [*self._commits[:1], id(call)]
        elif self._last_call is None and self._last_key is not None:
            self._last_call = id(call)
        if self._is_in_function:
            self._require_await(call, name)

    def copied(self, value: object) -> None:
        if self.kind is not StepKind.WAIT:
            self.attempt.copied(value)

    @property
    def is_queued(self) -> bool:
        """Whether the step waits for a permit."""
        return self.label in self.attempt.waits.queued

    @is_queued.setter
    def is_queued(self, is_queued: bool) -> None:
        waits = self.attempt.waits
        if is_queued:
            waits.queued.add(self.label)
        else:
            waits.queued.discard(self.label)
        waits.step_changed(self)

    @property
    def has_waited(self) -> bool:
        """Whether this step is a wait, has a wait within it, or waits for a permit."""
        return (
            self.kind is StepKind.WAIT or self.is_queued or self.attempt.waits.is_outer(self.label)
        )

    @property
    def completes_outer_step(self) -> bool:
        """Whether an ending attempt may still begin this step, so that the step around it can
        finish. An outer step that has outlasted `drain_s` stops between its inner steps instead."""
        attempt = self.attempt
        outer = attempt.running.get(next(steps_around(self.label), ""))
        may_wait = self.kind is StepKind.WAIT or self.issuer is not None
        if outer is None or may_wait or attempt.waits.is_resting:
            return False
        return attempt.work.now() < outer.began_at + attempt.entry.drain_s

    @property
    def is_working(self) -> bool:
        """Whether the step's function runs, and awaits no wait, permit or held step."""
        if not self.has_begun:
            return self.completes_outer_step
        if self.kind is StepKind.WAIT or self.is_queued:
            return False
        inner = filter(None, map(self.attempt.running.get, self.inner.names))
        return all(each.is_working for each in inner)

    def promises_once(self, *, is_awaited: bool) -> bool:
        return True

    def failed(self, path: str, message: object) -> None:
        """Give a retry the key of a call that has failed. That failure is not stored, so the
        next attempt's first try would otherwise take effect beside this attempt's second."""
        if self._equal_calls and self._equal_calls.get(call := call_digest(path, message)) == 1:
            del self._equal_calls[call]

    async def ask(self, path: str, message: object, send: Send) -> Any:
        def send_as_step(message: object, request: bytes) -> Awaitable[Any]:
            return send(message, step_request(request))

        whole_key = self.call_key or self._returned_key
        is_whole = whole_key is not None and valid_key_of(message) == whole_key.encode()
        try:
            return await self.attempt.ask(path, message, send_as_step if is_whole else send)
        except ActorFailedError:
            if (valid_key_of(message) or b"").startswith(f"{self.key}{DERIVED}".encode()):
                self.failed(path, replace(cast(Any, message), **{KEYED[type(message)]: None}))
            raise

    async def outcome_of(self, call: Callable[[], Any], schema: ValueSchema | None) -> bytes:
        """Run the step's function, and return its result or refusal in stored form."""
        self._equal_calls = None
        self.inner = Scope()
        self.attempt.timers.function_begins(self.label)
        self.attempt.path.enter(self.label)
        if self.beginning is not None:
            self.beginning.continue_in(asyncio.current_task())
        token = EXECUTION.set(self)
        self._is_in_function = True
        try:
            self._commits = []
            value = call()
            if self.kind is StepKind.FUNCTION:
                self._returned_key = self._last_key if id(value) == self._last_call else None
                self.returns_commit = self._commits == [id(value)]
            if inspect.isawaitable(value):
                value = await value
            self.check_awaited()  # a stored step would not make its forgotten call in a retry
        except Exception as error:
            await self.attempt.path.check_end(error, self)
            if not isinstance(refusal := sole_refusal(error), DomainError):
                raise
            return self._encoded(lambda: needing_class(payloads.encode_error(refusal)))
        finally:
            self._is_in_function = False
            self.unawaited = None
            with contextlib.suppress(ValueError):  # an abandoned coroutine is closed from outside
                EXECUTION.reset(token)
        await self.attempt.path.check_end(None, self)
        if (logged := self.attempt.log.get(self.label)) is not None:
            return logged.outcome  # a commit or a watcher has ended its wait
        if isinstance(value, Addressed):
            raise TypeError(
                f"the step {self.label!r} has only built a message: write "
                f"run.step(NAME, run.commit, self.METHOD.message(…))"
            )
        return self._encoded(functools.partial(results.encode_step, value, schema))

    def _encoded(self, encode: Callable[[], bytes]) -> bytes:
        """Return `encode()`. If that fails, keep the step from running again, and raise."""
        try:
            return encode()
        except Exception as cause:  # noqa: BLE001 - a field's own code may raise anything
            cls = PersistError if isinstance(cause, PersistError) else MessageError
            error = cls(
                f"the step {self.label!r} cannot be stored: {cause}. It has run, and runs again "
                f"only after `tenure work retry`"
            )
            self.attempt.note_unstorable(self.label, error)
            raise error from None


def sole_refusal(error: BaseException) -> BaseException:
    """Return the first `DomainError` of a group that has only those, or else `error` itself."""
    if isinstance(error, BaseExceptionGroup) and error.split(DomainError)[1] is None:
        return sole_refusal(error.exceptions[0])
    return error
