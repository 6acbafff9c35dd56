"""One attempt of a job: whether it still counts, its calls and commits, and its parts.

An `Execution` is what the runtime knows of the code that makes a call. It is the `Attempt` for the
job's code outside steps, and a `Step` (`steps.py`) inside a step's function.

The code of an attempt can outlive the attempt, so each effect is checked first. Only an attempt
that `is_current` stores anything. One that `is_superseded` cannot call commands either.
"""

from __future__ import annotations

import asyncio
import contextlib
import enum
import functools
import sys
from collections.abc import Awaitable, Callable, Coroutine, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from math import inf
from typing import TYPE_CHECKING, Any, NoReturn, cast

from node.actors.calls.addressed import Addressed
from node.actors.calls.digests import call_digest
from node.actors.calls.execution import EXECUTION, Execution, Send, cancel_caller, hash_of
from node.actors.calls.job_requests import job_request
from node.actors.ref import ActorRef
from node.actors.turns import BackgroundKey
from node.errors import ActorFailedError, MessageError, TenureError
from node.jobs.awaiting.run_result import Children, await_job
from node.jobs.ending import Ending
from node.jobs.forms import results
from node.jobs.mistakes.step_warnings import COPIES_MAX, StepWarnings
from node.jobs.replay.order import Asked, Begun, Order
from node.jobs.replay.stored_path import StoredPath
from node.jobs.replay.timers import Timers
from node.jobs.replay.undos import Undos
from node.jobs.replay.waivers import Waivers
from node.jobs.steps import gathering, transactions
from node.jobs.steps.failures import Failures, Scope
from node.jobs.steps.joins import Joins
from node.jobs.steps.parallel import ParallelBlock
from node.jobs.steps.path import run_step
from node.jobs.steps.progress import Progress
from node.jobs.steps.refusals import Refusals
from node.jobs.steps.step import Step, StepKind
from node.jobs.waiting.deadlines import Deadline
from node.jobs.waiting.open_waits import Condition
from node.jobs.waiting.permits import Issuer
from node.jobs.waiting.rest_review import RestReview
from node.jobs.waiting.waits import Waits
from node.serialization.calls import KEY_FIELD
from node.serialization.domain_errors import DomainError
from node.serialization.messages import KEYED, READ_ONLY
from node.serialization.registry import wire_name
from node.serialization.schema import ANSWERS
from node.storage.commits.transaction import Transaction
from node.storage.due.slots import Slot
from node.storage.formats.job_rows import JOB_PREFIX
from node.storage.receipts.keys import valid_key_of
from node.storage.receipts.run_keys import hold_of, run_key
from node.storage.work import payloads
from node.storage.work.pending import encode_key

if TYPE_CHECKING:
    from node.jobs.api import Until
    from node.jobs.entry import JobEntry

RECALLED_AFTER_S = 3600.0  # until then a call is sent again, for a recipient without receipts
_UNSTORABLE = b"unstorable "  # its hash with a step's name is a label; part of the journal's format

Stepping = Coroutine[Any, Any, Any]


class Fate(enum.Enum):
    """What has become of an attempt."""

    RUNNING = enum.auto()
    RETURNED = enum.auto()  # its tasks count until another job starts under its key
    CANCELLED = enum.auto()  # no attempt follows, so its clean-up may still make calls
    SUPERSEDED = enum.auto()  # it has raised, or another attempt or job follows


class Attempt(Execution):
    """One attempt of a job. `Run` is what the job's code sees of it."""

    def __init__(self, entry: JobEntry, name: str, *, is_blocking: bool) -> None:
        work, run_id = entry.work, entry.key[len(JOB_PREFIX) :]
        assert work.writer.claim is not None
        self._runtime = work.runtime
        super().__init__(self._runtime.diagnostics, name)
        self.entry = entry
        self.work = work
        self.log = entry.log
        self.is_blocking = is_blocking  # the method is a plain `def`, and runs in a thread
        self.module = work.cell.cls.__module__  # where the classes of stored outcomes are sought
        self.request = job_request(run_id)  # the request id of its calls, the same in each attempt
        self._key = run_key(work.writer.claim.head.id, run_id)
        self.slot: Slot | None = None  # held until its code ends or rests

        # What has preceded the attempt
        self.is_replay = False  # the job was resting when this attempt began
        self.earlier_commits = entry.status.commits  # digests, for the warning of a repeated commit

        # How the attempt ends. `conclusion.py` acts on these.
        self.fate = Fate.RUNNING
        self.is_aborted = False  # it has an outcome although its code may still run
        self.has_ended = False  # the job's method has returned or raised
        self.outcome: tuple[object, BaseException | None] | None = None  # the result or error
        self.blame: TenureError | None = None  # a handler's failure that the job has yet to get
        self.unreadable = ""  # why the job must be parked if this attempt fails
        self.unstorable: dict[str, TenureError] = {}  # by step that ran, but cannot be stored
        self.undone = ""  # why its error must not lead to a retry; see `undos.py`
        self._undo: tuple[BaseException, str] | None = None  # a call while an error propagated

        # Its steps
        self.scope = Scope()  # the steps that are within no other step
        self.running: dict[str, Step] = {}  # by label, until their outcomes are durable
        self._effects = 0  # how many calls and commits have passed `checkpoint`

        # Its parts, each of which has its rules at the top of its file
        self.warnings = StepWarnings(self._diagnostics, name)
        self.waivers = Waivers(entry.log)
        self.failures = Failures(self.log, self.waivers, self.module, self.warnings.lost_class)
        self.refusals = Refusals(self)
        self.undos = Undos(self)
        self.order = Order(self)
        self.timers = Timers(self)
        self.path = StoredPath(self)
        self.children = Children(entry.log)
        self.waits = Waits(self)
        self.joins = Joins(self.module)
        self.review = RestReview(self)
        self.ending = Ending(self)

    @property
    def key(self) -> str:
        return self._key

    @property
    def background_key(self) -> BackgroundKey:
        """The job's name, or None during a replay, because a command may be waiting for that."""
        return None if self.is_catching_up else self.name

    @property
    def is_current(self) -> bool:
        """Whether this is still the job's attempt, which alone may store steps and commit."""
        return self.entry.attempt is self and not self.is_aborted

    @property
    def is_superseded(self) -> bool:
        pipe = self.entry.pipe
        is_lost = self.fate is Fate.RUNNING and pipe is not None and pipe.is_lost
        return is_lost or self.fate is Fate.SUPERSEDED

    def is_running(self) -> bool:
        """Return whether the attempt is current, and its fate is still open."""
        return self.fate is Fate.RUNNING and self.is_current

    @property
    def has_returned(self) -> bool:
        """Whether the job's method has returned, so that its remaining tasks still count."""
        return self.fate is Fate.RETURNED

    def counts(self, *, is_keyed: bool) -> bool:
        if self.fate is Fate.CANCELLED and self.has_ended and not self.is_blocking:
            task = asyncio.current_task()  # `gather` does not wait for the clean-up of its tasks
            return task is not None and task.cancelling() > 0
        return not self.is_superseded

    @property
    def is_catching_up(self) -> bool:
        """Whether the attempt is a replay that has yet to reach the job's waits."""
        return self.is_replay and not self.waits.has_arrived

    def release_slot(self) -> None:
        """Give up the attempt's slot of `running_max`, if it has one."""
        slot, self.slot = self.slot, None
        if slot is not None:
            slot.release()

    def started(self, item: Any, when: float | None) -> None:
        self.waits.started(item, when, None)

    def expect(self, call: Any, name: str) -> None:
        if not self.has_ended:
            self._require_await(call, name)

    def copied(self, value: object) -> None:
        self.warnings.copies = (*self.warnings.copies[1 - COPIES_MAX :], value)

    def decide(self, fate: Fate) -> None:
        """Set the attempt's fate, unless that is already decided."""
        if self.fate is Fate.RUNNING:
            self.fate = fate

    def supersede(self) -> None:
        """Drop the attempt's calls from now on, whatever its fate was."""
        self.fate = Fate.SUPERSEDED

    # Calls

    def automatic_key(self, path: str, message: object) -> str:
        """Raise `TypeError`, because a command outside a step needs an explicit key."""
        name = type(message).__name__
        method = name.partition(".")[2]
        raise TypeError(
            f"{name} needs a key inside a job, because the job's next attempt would run it "
            f'again: pass it uncalled to run.step("NAME", PROXY.{method}, *arguments), or write '
            f'{method}.options(key=f"{{run.key}}/STEP")(…), with another STEP for each call'
        )

    async def ask(self, path: str, message: object, send: Send) -> Any:
        if self._runtime.dry_run is not None:
            send = self._runtime.dry_run.watched(send)
        try:
            if type(message) in READ_ONLY:
                return await send(message, b"")
            reply = await self._command(path, message, send)
        except DomainError as refusal:
            await self.refusals.of_call(refusal, type(message).__name__)
            raise
        await self.checkpoint()
        return reply

    async def _command(self, path: str, message: object, send: Send) -> Any:
        self._note_undo(type(message).__name__)
        self.children.reacted()
        if asyncio.get_running_loop() is self._runtime.loop:
            await self.waits.continued()
        if (label := self._log_label(path, message)) is None:
            return await send(message, self.request)
        return await self._ask_and_log(label, message, send)

    def _log_label(self, path: str, message: object) -> bytes | None:
        """Return the label under which to log a keyed call, or None if it is not to be logged. A
        call is logged if its receipt may expire before the job ends."""
        key = valid_key_of(message)
        if key is None:
            return None
        if (hold := hold_of(key)) is not None and hold.key == self.entry.key:
            return None  # the key contains `run.key`, so its receipt lasts as long as the job
        label = hash_of(call_digest(path, message))
        if self.log.is_half_full and self.log.get(label) is None:
            self.warn(
                f"has made too many calls to remember them, so an attempt after 24 hours would "
                f"repeat {type(message).__name__}; put run.key in its key=, or use several jobs"
            )
            return None
        return label

    async def _ask_and_log(self, label: bytes, message: object, send: Send) -> Any:
        """Make a call and log its outcome, or replay an outcome that was logged long ago."""
        schema, logged = ANSWERS[type(message)], self.log.get(label)
        if logged is not None and self._runtime.wall_clock() - logged.at > RECALLED_AFTER_S:
            return results.replay(logged.outcome, schema)
        try:
            reply = await send(message, self.request)
        except DomainError as refusal:
            self._log_call(label, payloads.encode_error(refusal))
            raise
        with contextlib.suppress(TenureError):  # no receipt could have such a reply either
            self._log_call(label, results.encode(reply, schema))
        return reply

    def _log_call(self, label: bytes, outcome: bytes) -> None:
        """Add an outcome to the step log, without waiting: the receipt covers a crash for now."""
        entry, writer = self.entry, self.work.writer

        def write() -> None:
            if entry.is_current and entry.log.get(label) is None:
                transaction = Transaction(writer.cell)
                entry.log.add(transaction, label, outcome)
                writer.submit(transaction)

        if asyncio.get_running_loop() is self._runtime.loop:
            writer.in_turn(write)
        else:
            self._runtime.loop.call_soon_threadsafe(writer.in_turn, write)

    async def commit(self, message: object, is_progress: bool | None) -> Any:
        """Pass a message to the job's own actor, and return the reply; see `Run.commit`."""
        self._runtime.check_thread()
        self.children.reacted()
        await self.waits.continued()
        step = EXECUTION.get()
        if not self.is_current or self.is_superseded:
            await cancel_caller()
        progress = Progress(self, message, is_progress)
        self._protect_from_repeats(progress, step)
        try:
            reply = await progress.handled()
        except ActorFailedError:
            if isinstance(step, Step) and progress.is_in_step:
                step.failed("", message)
            raise
        except DomainError as refusal:
            await self.refusals.of_call(refusal, type(message).__name__)
            raise
        await self.checkpoint()
        return reply

    def _protect_from_repeats(self, progress: Progress, step: Execution | None) -> None:
        """Give a commit the label and the keys by which a later attempt finds its outcome.

        A commit that has no key and is outside any step gets none, and runs in every attempt.
        """
        message = progress.message
        if valid_key_of(message) is not None:
            progress.label = self._log_label("", message)
        elif isinstance(step, Step) and step.attempt is self:
            self.log.check_room(len(self.running))
            progress.label = hash_of(step.automatic_key("", message).encode())
            progress.is_in_step = True
            if step.returns_commit:
                progress.step_label = hash_of(step.key.encode())
            if isinstance(message, Addressed) and KEYED.get(type(message)) == KEY_FIELD:
                progress.message = replace(cast(Any, message), **{KEY_FIELD: step.call_key})
        if isinstance(step, Step) and step.call_key and valid_key_of(progress.message):
            # The second run of a begun command stores its refusal under this id.
            progress.asker.request = job_request(hash_of(step.key.encode()))

    async def park(self, why: str) -> NoReturn:
        """Abort the attempt and park the job. Code that caught an error would take another path."""
        self.unreadable = why
        if asyncio.get_running_loop() is self._runtime.loop and self.is_running():
            self.entry.abort(self, MessageError(why), Fate.SUPERSEDED)
            await cancel_caller()
        raise MessageError(why) from None

    async def fail(self, error: TenureError) -> NoReturn:
        """Fail the attempt with an error that its code cannot catch, unless it is ending."""
        if self.is_running():
            self.fail_now(error)
            await cancel_caller()
        raise error

    def fail_now(self, error: TenureError) -> None:
        """Like `fail`, but also from outside the attempt's tasks."""
        if self.is_running():
            self.entry.abort(self, error, Fate.SUPERSEDED)

    async def refuse(self, why: str) -> NoReturn:
        """Park the job until a deploy, a move or `tenure work retry`.

        A job that is only parked runs again each minute, which repeats its unfinished steps.
        """
        self.hold(why)
        await self.park(why)

    def refuse_now(self, why: str, *, for_s: float = inf) -> None:
        """Like `refuse`, but for a running attempt, and also from outside its tasks."""
        self.hold(why, for_s)
        self.unreadable = why
        self.entry.abort(self, MessageError(why), Fate.SUPERSEDED)

    def hold(self, why: str, for_s: float = inf) -> None:
        """Keep the job from running again on this member, once it is parked."""
        self.work.job_tables.held[self.entry.key] = why, self._runtime.wall_clock() + for_s

    def _note_undo(self, name: str) -> None:
        """Remember a call that the job makes while it handles an exception, for `warn_of_undo`."""
        if (error := sys.exception()) is not None:
            step = EXECUTION.get()
            if not (isinstance(step, Step) and self.path.optional.entry_for(step.label)):
                self._undo = error, name

    # Steps

    def call(
        self, name: str, call: Callable[[], Any], asked: type | None, issuer: Issuer | None
    ) -> Stepping:
        """Return the step of `Run.step`. `asked` is its message's class if it is just one call."""
        if asked is None:
            schema = results.schema_of_result(call)
            return run_step(self, name, call, schema, StepKind.FUNCTION, issuer)
        return run_step(self, name, call, ANSWERS[asked], StepKind.CALL, issuer)

    def transacting(
        self, begin: Callable[[], Any], function: Any, args: Any, kwargs: Any
    ) -> Callable[[], Awaitable[Any]]:
        """Return the function of the step of `Run.transaction`."""
        return transactions.step_function(self, begin, function, args, kwargs)

    def wait(
        self,
        name: str,
        condition: Condition | None,
        limit: datetime | float | None,
        until: Until | None,
    ) -> Stepping:
        """Return the step of `Run.wait` or `Run.sleep`. `limit` is in seconds, or is a time."""
        deadline = Deadline(until, limit, self._runtime.wall_clock())
        call = functools.partial(self.waits.until, condition, deadline)
        return run_step(self, name, call, results.schema_of_result(condition), StepKind.WAIT)

    def await_result(self, name: str, ref: ActorRef[Any], query: Any, key: str) -> Stepping:
        """Return the step of `Run.result`. `query` is the class that asks for the job's result."""
        awaited = str(wire_name(query._tenure_job)), encode_key(key, "job")
        call = functools.partial(await_job, self, ref, *awaited)
        return run_step(self, name, call, ANSWERS[query], StepKind.WAIT)

    def gather(self, branches: Sequence[Awaitable[Any]]) -> Stepping:
        """Return the coroutine of `Run.gather`."""
        return gathering.gather(self, branches)

    def parallel(self) -> ParallelBlock:
        """Return the block of `Run.parallel`."""
        return ParallelBlock()

    @contextlib.contextmanager
    def awaiting(self, name: str, *, is_wait: bool) -> Iterator[None]:
        """Note that the job awaits a step."""
        self.order.asked[name] = Asked.AWAITED
        self.waits.add_awaited(name, is_wait=is_wait)
        self.path.asked(name)
        try:
            yield
        finally:
            self.timers.step_ends(name)
            self.waits.remove_awaited(name)
            self.order.ended(name)
            if self.waits.open:
                self.review.soon()

    def note_unstorable(self, name: str, error: TenureError) -> None:
        """Keep a step whose outcome cannot be stored from running again, in any later attempt."""
        self.unstorable[name] = error
        if self.is_superseded:
            return  # the outcome may only list the cancellations of its inner steps
        self.entry.may_repeat_unstorable = False
        self._log_call(hash_of(_UNSTORABLE + name.encode()), payloads.encode_error(error))

    def recall_unstorable(self, name: str) -> None:
        """Add a step to `unstorable` if an earlier attempt has run it and could not store it."""
        log = self.log
        if self.entry.may_repeat_unstorable or log.get(name) is not None:
            return
        if (logged := log.get(hash_of(_UNSTORABLE + name.encode()))) is not None:
            error = cast(ActorFailedError, payloads.decode_outcome(logged.outcome)[1])
            self.unstorable.setdefault(name, MessageError(error.text))

    async def store(self, fill: Callable[[Transaction], None]) -> None:
        """Commit what `fill` adds, and wait until that is durable. An attempt that is not current
        stores nothing. If the stream is fenced, the instance is replaced, which cancels the
        wait."""
        writer, stored = self.work.writer, self._runtime.loop.create_future()

        def finish() -> None:
            if not stored.done():
                stored.set_result(None)

        def write() -> None:
            if not self.is_current:
                finish()
                return
            transaction = Transaction(writer.cell)
            fill(transaction)
            transaction.emit(finish)
            writer.submit(transaction)

        writer.in_turn(write)
        await stored
        if self.is_superseded:
            await cancel_caller()

    # After a failure or an interruption

    def drop_failures(self, error: BaseException, *, is_excused: bool) -> bool:
        """Delete the stored failures that the next attempt must not replay. Return whether `error`
        was only replayed, so that this attempt is not counted."""
        # A faulty release that raises on its way must not take back what has led the job further.
        is_early = is_excused or bool(self.path.owed)
        settled = set(self.log.failed_steps).difference(self.order.begun) if is_early else set()
        is_untried = self.failures.attempt_failed(self.scope, error, settled)
        transaction = Transaction(self.work.cell)
        self.failures.store(transaction)
        self.log.attempt_failed(transaction, self.order.asked)
        if not is_excused:
            self.timers.attempt_failed(transaction, error)
            is_untried |= self.children.attempt_failed(transaction, error, self.order)
        if transaction.size:
            self.work.writer.submit(transaction)
        return is_untried

    @property
    def has_worked(self) -> bool:
        """Whether the attempt has called the function of a step that involves no wait."""
        worked = (step for step, begun in self.order.begun.items() if begun is Begun.WORK)
        return any(not self.waits.is_outer(step) for step in worked)

    def warn_of_steps(self, error: BaseException) -> None:
        """Report the steps that a failed attempt has not repeated as its author may expect."""
        replayed = [each.step for each in self.scope.failed.values() if each.is_replayed]
        if replayed and not self.scope.behind(error):
            self._runtime.log(
                "a job has failed after it went on from a failed step, which is not tried again; "
                "if it should be, raise that step's exception, or another one `from` it",
                self.work.cell.path,
                key=self.entry.label,
                step=replayed[-1],
            )

    def warn_of_interruptions(self) -> None:
        """Report a job that begins the same work again after each move."""
        self.warnings.interrupted(list(self.running))

    def warn_of_undo(self, error: BaseException) -> None:
        """Warn if the job made a call to clean up after `error`, although it is now retried."""
        undo, self._undo = self._undo, None
        if undo is not None and undo[0] is error:
            self.warn(
                f"called {undo[1]} on its way out of a failed attempt, but the next attempt does "
                f"not repeat what that has undone; undo only after a DomainError or a "
                f"cancellation, or in the handler of JobEnded"
            )

    # For `World(interrupt=True)`

    async def checkpoint(self, *, once: str = "") -> None:
        """Let a test interrupt the attempt after an effect, or the job `once` at a named point."""
        interrupter, entry = self._runtime.interrupter, self.entry
        if interrupter is None or not self.is_running():
            return

        def restart() -> None:
            if entry.attempt is self:
                entry.retry_at = entry.work.now() + interrupter.pause_s(self.key)
                entry.restart()

        if not once:
            self._effects += 1
        ran_s = entry.work.now() - entry.started_at
        if interrupter.stops_job(self.key, ran_s, self._effects, once):
            self.supersede()
            self._runtime.loop.call_soon(restart)
            await cancel_caller()
