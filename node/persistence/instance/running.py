"""Run a message of a persistent actor as a `Transaction`, and commit it or roll it back."""

from __future__ import annotations

import asyncio
import contextvars
from collections.abc import Callable
from dataclasses import dataclass
from types import CoroutineType
from typing import TYPE_CHECKING

from node.actors.call import CHILDREN, Call
from node.actors.calls.addressed import Addressed
from node.actors.calls.execution import EXECUTION
from node.actors.calls.job_requests import is_from_job
from node.actors.calls.outcomes import Repeat
from node.actors.calls.posts import Post
from node.actors.driving import Abandoned, Driven, Failed, Owner, drive
from node.actors.events import Terminated
from node.actors.figures import INTERRUPTED, OK, outcome_of
from node.actors.mailbox import (
    Delivery,
    SiblingFailed,
    Signal,
    TimerTick,
    message_of,
)
from node.actors.parts import State
from node.actors.supervision import StopCause, StopReason, describe, failure_for_asker
from node.errors import TenureError
from node.persistence.commits.repeats import keep_message
from node.persistence.commits.transaction import (
    StoredMessage,
    Transaction,
)
from node.persistence.errors import ASYNC_QUERY, PersistError
from node.persistence.instance import history
from node.persistence.instance.arguments import turns_away
from node.persistence.instance.executions import HandlerExecution
from node.persistence.receipts.inline_calls import InlineCalls
from node.persistence.receipts.keys import valid_key_of, warn_of_key
from node.persistence.state.policies import (
    EventState,
    StatePolicy,
)
from node.persistence.state.savepoints import Savepoints
from node.persistence.work.job.keys import is_about_jobs, serve
from node.persistence.work.job.progress import Progress
from node.persistence.work.job.resting_row import wake_jobs
from node.persistence.work.job.surveys import has_running_job
from node.persistence.work.pending import WorkItem
from node.serialization.domain_errors import DomainError
from node.serialization.messages import KEYED, READ_ONLY
from node.serialization.schema import ANSWERS

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

_RUNNING = State.RUNNING


@dataclass(slots=True, eq=False, repr=False)
class Running:
    """`node.actors.parts.Executor` documents what the cell calls."""

    _executor: PersistentExecutor
    _savepoints: Savepoints | None = None

    def run(self, item: object) -> Driven | None:
        """Handle a dequeued item, or return the coroutine of its async handler."""
        executor, stored = self._executor, None
        if type(item) is not Delivery:
            stored = item if isinstance(item, StoredMessage) else None
        elif type(item.message) in READ_ONLY and item.asker is not None:
            if executor.reads is not None and executor.reads.answers(item):
                return None
            if is_about_jobs(item.message):
                serve(executor.work, item.message, item.asker)
                return None
        elif type(item.message) is Post and item.asker is not None:
            assert executor.work.inbox is not None
            if (stored := executor.work.inbox.accept(item.message, item.asker)) is None:
                return None
        if stored is None:
            return self.handle(item, executor.policy, item)
        content = stored.open()
        return None if content is None else self.handle(content, executor.policy, item, stored)

    def handle(
        self,
        item: object,
        policy: StatePolicy,
        queued: object,
        stored: StoredMessage | None = None,
        is_from_memory: bool = False,
    ) -> Driven | None:
        """Run `item`, the content of `queued`. `policy` is that of the actor's current state."""
        executor = self._executor
        cell, asker, result = executor.cell, None, None
        runtime = cell.runtime
        if type(item) is Delivery:
            if item.original and turns_away(cell, item, runtime.diagnostics):
                return None
            asker = item.asker
        message, handler = cell.open(item)
        if handler is None:
            if stored is not None:
                stored.put_back(None, "the actor has no handler for it")
            return None
        runtime.meters.handled += 1
        is_query = type(message) in READ_ONLY
        is_trusted = is_query and policy.trusts(cell.actor, type(message))
        if not is_trusted and policy.restore(cell.actor):
            executor.report_stray_change()
        transaction = Transaction(cell, item, asker, True, policy)
        if is_query:
            transaction.is_query = True
            transaction.is_from_memory = is_from_memory
        elif self._savepoints is not None:
            self._save(self._savepoints, transaction, type(message))
        if executor.writer.has_stand_ins and stored is None:
            keep_message(transaction, message)
        if executor.history is not None and not is_query:
            transaction.call = history.call_of(message)
        cell.current = item
        cell.reply_to = executor.transaction = transaction
        thread = runtime.hold_output(transaction)
        try:
            if stored is not None:
                transaction.stored = stored
                stored.begin(transaction)
            if is_query or self._begin_command(transaction, message, handler, queued):
                transaction.began_at = runtime.clock()
                result = handler(cell.actor, message)
        except BaseException as error:  # noqa: BLE001 - user code; supervision decides
            transaction.error = error
        finally:
            runtime.release_output(thread)
            if transaction.execution is not None:
                EXECUTION.set(None)
        if type(result) is CoroutineType:
            if not is_query:
                transaction.coroutine = result
                if transaction.execution is not None:
                    transaction.execution.keep(message)
                claim = executor.writer.claim
                is_early = executor.writer.holds_messages or (claim is not None and claim.size > 0)
                return self._after_commits(result) if is_early else result
            result.close()
            transaction.error = PersistError(f"{result.__qualname__} {ASYNC_QUERY}")
        execution = transaction.execution
        if execution is not None and execution.inline and _has_doubts(transaction):
            # `drive` awaits the lookup.
            returning = transaction.coroutine = _returning(result)
            return returning
        failure = self.commit(transaction, message, result)
        if failure is not None or transaction.failure or (execution and execution.must_repeat):
            self._count_run(transaction, failure)
        elif transaction.began_at is not None:  # the same, inlined to save two calls
            now = runtime.clock()
            took_s = now - transaction.began_at
            runtime.figures.handled(executor.type_label, type(message), OK, cell.path, took_s, now)
        if failure is not None:
            executor.lifecycle.fail(failure, message)
        return None

    def _count_run(self, transaction: Transaction, failure: BaseException | None) -> None:
        """Add a handler that has ended to the figures. Hooks and repeated keys have none."""
        if transaction.began_at is None:
            return
        executor, runtime, execution = self._executor, transaction.runtime, transaction.execution
        outcome = outcome_of(failure or transaction.failure)
        if execution and execution.must_repeat:
            outcome = INTERRUPTED
        label, kind = executor.type_label, type(message_of(transaction.item))
        path, now = executor.cell.path, runtime.clock()
        runtime.figures.handled(label, kind, outcome, path, now - transaction.began_at, now)

    def _is_own_repeat(self, transaction: Transaction, message: object) -> bool:
        """Skip a repeated key. A reminder or a timer has one only in the call of a method."""
        item, receipts = transaction.item, self._executor.admission.receipts
        if not isinstance(message, Addressed) or valid_key_of(message) is None:
            return False
        if receipts is None or (transaction.stored is None and type(item) is not TimerTick):
            warn_of_key(transaction, message, "it came from pipe_to_self; use a job and run.commit")
            return False
        is_repeat = receipts.replay(transaction, message, item, True)
        if is_repeat:
            transaction.runtime.diagnostics.warn(
                type(message).__name__,
                "was due from a reminder or timer, and was skipped because its key= had been used; "
                "if it must run each time, schedule a command without a key",
            )
        return is_repeat

    def _begin_command(
        self, transaction: Transaction, message: object, handler: object, queued: object
    ) -> bool:
        """Give a command its execution, or return False if its receipt has dealt with it."""
        executor, kind, item = self._executor, type(message), transaction.item
        is_stored = transaction.stored is not None
        if kind in KEYED and type(handler) is not Repeat:
            receipts = executor.admission.receipts
            if transaction.asker is None and (is_stored or isinstance(item, Signal)):
                if self._is_own_repeat(transaction, message):
                    return False
            elif receipts is not None and receipts.replay(transaction, message, item):
                return False
        # A timer tick, a pipe or a `Terminated` has been unwrapped, which must not happen twice.
        is_intact = is_stored or (type(queued) is Delivery and kind is not Terminated)
        execution = HandlerExecution(executor, transaction, kind, queued if is_intact else message)
        if executor.writer.returned:
            execution.follow(executor.writer.returned, message)
        transaction.execution = execution
        EXECUTION.set(execution)
        return True

    def inline(self, message: object, body: Callable[[], object]) -> object:
        """Run a keyed command as part of the current handler, unless its key was used."""
        executor = self._executor
        transaction = executor.transaction
        is_handler = transaction is executor.cell.runtime.output
        if transaction is None or not is_handler or transaction.execution is None:
            why = "inline was used outside a command; send its message through the outbox"
            warn_of_key(Call(executor.cell), message, why)
            return body()
        calls = transaction.execution.inline = transaction.execution.inline or InlineCalls({})
        return calls.call(executor.admission.ensure_receipts(), transaction, message, body)

    def _save(self, savepoints: Savepoints, transaction: Transaction, kind: type) -> None:
        executor = self._executor
        savepoints.drop()
        if kind in savepoints.failed and has_running_job(executor.loaded_work):
            savepoints.take(executor.cell.actor, transaction, executor.sequence_number)

    async def _after_commits(self, coroutine: Driven) -> object:
        """Delay the coroutine of a handler that admission took for a plain function."""
        executor = self._executor
        try:
            await executor.writer.settled()
            if executor.transaction is not None:
                executor.transaction.began_at = executor.cell.runtime.clock()
            claim = executor.writer.claim
            return None if claim is None or claim.is_fenced else await coroutine
        finally:
            coroutine.close()

    async def drive(
        self,
        owner: Owner,
        coroutine: Driven,
        begin: Callable[[], None],
        end: Callable[[], object],
        variables: contextvars.Context | None,
    ) -> object:
        """Hold the output of an async handler or hook while it runs, and commit a handler."""
        executor = self._executor
        cell, runtime, transaction = executor.cell, executor.cell.runtime, executor.transaction
        if transaction is None:
            return await drive(owner, coroutine, begin, end, variables)
        thread = runtime.hold_output(transaction)

        def on_resume() -> None:
            nonlocal thread
            begin()
            executor.undo_stray_change()
            thread = runtime.hold_output(transaction)

        def on_yield() -> None:
            runtime.release_output(thread)
            end()
            if transaction.coroutine.cr_frame is None:
                return
            if why := executor.why_cannot_await(transaction):
                executor.policy.restore(cell.actor)  # before any other task can read it
                if transaction.error is None:
                    transaction.error = PersistError(why)
                    executor.lifecycle.runner.cancel_now()
                return
            if transaction.actions:
                transaction.run_now(CHILDREN)  # the handler may be waiting for one
            executor.admission.wake_queries()

        if variables is not None:
            variables.run(EXECUTION.set, transaction.execution)
        result = await drive(owner, coroutine, on_resume, on_yield, variables)
        is_open = cell.state is _RUNNING and executor.transaction is transaction
        is_cancelled = type(result) is Failed and not isinstance(result.error, Exception)
        if is_open and not is_cancelled and _has_doubts(transaction):
            await self._verify_inline_keys(transaction)
            if owner.driven is not coroutine:
                raise Abandoned
            begin()
        if type(result) is Failed:
            transaction.error = transaction.error or result.error
        message = message_of(transaction.item)
        failure = self.commit(transaction, message, result) if is_open else transaction.error
        self._count_run(transaction, failure)
        if failure is not None:
            return Failed(failure)
        return None if is_open else result

    async def _verify_inline_keys(self, transaction: Transaction) -> None:
        execution, receipts = transaction.execution, self._executor.admission.ensure_receipts()
        try:
            execution.must_repeat |= not await execution.inline.verify(receipts, transaction)
        except asyncio.CancelledError as cancellation:  # it ends the handler, not this task
            transaction.error = cancellation

    # The end of a transaction

    def _repeat(self, transaction: Transaction) -> None:
        executor, execution = self._executor, transaction.execution
        executor.cell.ensure_mailbox().appendleft(execution.item)
        executor.writer.note_return(message_of(transaction.item), execution)
        transaction.stored = None  # it has not failed
        interrupter = executor.persistence.client.runtime.interrupter
        pause_s = 0.0 if interrupter is None else interrupter.pause_s(execution.key)
        # A test gets a new instance, as in a failover, unless that could keep a job from ending.
        if self.roll_back(transaction) or (pause_s and not has_running_job(executor.loaded_work)):
            executor.lifecycle.replace("its handler runs again", pause_s)
        elif pause_s:
            executor.admission.pause_for(pause_s)

    def _end_execution(self, transaction: Transaction) -> None:
        """For a handler that has returned. A message that it has stashed or refused comes again."""
        execution = transaction.execution
        if (begun := self._executor.admission.begun) is not None:
            begun.delete(transaction)
        if execution.called and _is_declined(transaction):
            execution.end_round(is_retried=False)
        if execution.inline is not None:
            execution.inline.record(self._executor.admission.ensure_receipts(), transaction)
        execution.end(is_interrupted=False)

    def commit(
        self, transaction: Transaction, message: object, result: object
    ) -> BaseException | None:
        """Submit the transaction of a handler that has ended, or have it run again.

        Returns why it has failed. Stages 1 to 3 may refuse the transaction, so `roll_back` must
        be able to undo what they do. Stages 4 to 9 must not fail. The stages are written inline,
        because every message passes through them.
        """
        executor, execution = self._executor, transaction.execution

        # 1. Verdict. A run that is repeated or has raised must add nothing to the transaction.
        if execution is not None:
            if executor.persistence.client.runtime.interrupter and _may_interrupt(transaction):
                execution.is_stopped_by_test(is_end=True)
            if execution.must_repeat:
                self._repeat(transaction)
                return None
        if transaction.error is not None:
            return transaction.error

        actor, state = executor.cell.actor, transaction.policy
        try:
            # 2. Changes. They precede the receipt, which depends on whether anything has changed.
            for decide in transaction.deferred or ():
                decide()
            state.change(actor, transaction, executor.sequence_number)

            # 3. Reply and receipt. Encoding the reply is the last thing that can fail.
            if transaction.asker is not None or transaction.key is not None:
                transaction.answer(result)
            if executor.admission.receipts is not None and transaction.key is not None:
                executor.admission.receipts.record(transaction, type(message))
            elif transaction.has_reply and transaction.failure is None:
                schema = ANSWERS[type(message)]
                if not schema.takes_any or (transaction.asker and transaction.asker.is_remote):
                    transaction.value = schema.accept(transaction.value)
        except (TenureError, RecursionError) as error:
            return error

        # 4. The message is used up. This writes rows, so it precedes an erasure and stage 6.
        if transaction.execution is not None:
            self._end_execution(transaction)
        if transaction.stored is not None:
            transaction.stored.end(transaction, has_returned=True)

        # 5. Erasure. It turns the changes of work into deletions, before any of them is applied.
        if transaction.extras is not None and transaction.extras.erases:
            executor.life.end(transaction)

        # 6. Stored work. Its rows are final now, and the next message must see them.
        if transaction.work_changes is not None:
            executor.work.commit(transaction)

        # 7. The state in memory. Reads from memory follow it, so they need its new number.
        # The history needs the state that is replaced.
        if executor.history is not None:
            history.record(executor.history, transaction, message)
        executor.sequence_number = state.committed(actor, transaction, executor.sequence_number)
        if executor.reads is not None and transaction.size:
            executor.reads.follow(transaction, is_start=executor.cell.state is State.STARTING)

        # 8. Waiting jobs. Their conditions run on the committed state, which shows any change that
        # they make. What they have found is stored with its cause.
        if transaction.size and (work := executor.loaded_work) is not None and work.with_waits:
            wake_jobs(work, transaction)

        # 9. Submission. It may release the output at once, so the transaction is closed first.
        executor.cell.reply_to = executor.transaction = None
        if transaction.size or transaction.has_reply or transaction.actions:
            executor.writer.submit(transaction)
        elif transaction.to_repeat is not None:
            executor.writer.submit(transaction)  # a stale state may be why it has changed nothing
        return None

    def fail(self, error: BaseException, message: object, during: str) -> bool:
        """Roll back, and send the failure behind the earlier commits. See `Executor`."""
        executor = self._executor
        transaction = executor.transaction
        if transaction is None:
            return False
        stored = transaction.stored
        execution, transaction.execution = transaction.execution, None
        if execution is not None:
            is_refusal = isinstance(error, DomainError) and transaction.asker is not None
            is_work = stored is not None or is_from_job(transaction.asker)
            # The row goes first: with a new round, its command would make all its calls again.
            if (begun := executor.admission.begun) is not None:
                begun.delete(None)
            if not execution.is_left_in_doubt(error):
                execution.end_round(is_retried=is_work and not is_refusal)
            execution.end(is_interrupted=False)
        if transaction.asker is None:
            transaction.put_back(describe(error))
        transaction.stored = None
        is_dirty = self.roll_back(transaction)
        has_jobs = executor.cell.state is _RUNNING and has_running_job(executor.loaded_work)
        if is_dirty and has_jobs:
            self._savepoints = self._savepoints or Savepoints()
            self._savepoints.failed.add(type(message))
            if isinstance(stored, WorkItem):
                executor.work.yield_to_jobs(stored)
        spares_jobs = has_jobs and not is_dirty and executor.lifecycle.restarts_alone
        if transaction.asker is not None:
            transaction.owes_reply = True  # a held reply or forward has been rolled back too
            transaction.fail(failure_for_asker(error))
            if executor.admission.receipts is not None and transaction.key is not None:
                executor.admission.receipts.record(transaction, type(message))
            if stored is not None:
                stored.end(transaction, has_returned=False)
            executor.writer.submit(transaction)
        elif transaction.to_repeat is not None:
            executor.writer.submit(transaction)  # a stale state may be why it has failed
        if transaction.asker is not None and isinstance(error, DomainError):
            executor.cell.runtime.count("domain errors")
        elif transaction.is_query or (spares_jobs and not isinstance(error, DomainError)):
            # A restart would let a reader, or one message that keeps failing, interrupt its work.
            executor.cell.runtime.actor_failed(
                executor.cell, error, type(message).__name__, "resume"
            )
        else:
            executor.lifecycle.fail(error, message, during)
        is_overtaking = executor.admission.is_overtaking
        if is_dirty and executor.cell.state is _RUNNING and not is_overtaking:
            executor.lifecycle.replace("its handler failed after persist()")
        return True

    def discard(self) -> None:
        """Undo the transaction of an interrupted handler."""
        executor = self._executor
        cell, transaction = executor.cell, executor.transaction
        if transaction is None:
            return
        if self.roll_back(transaction):
            # The caller may go on to stop the actor, so the restart is only queued.
            error = PersistError("its handler was interrupted after persist()")
            reason = StopReason(StopCause.RESTARTED, str(error))
            cell.ensure_mailbox().appendleft(SiblingFailed(error, 0.0, reason, cell.actor))
        cell.reply_to = transaction.asker

    def roll_back(self, transaction: Transaction) -> bool:
        """Discard a transaction, and return whether it has left the state changed."""
        executor = self._executor
        is_dirty = not transaction.policy.roll_back(executor.cell.actor, transaction)
        if is_dirty and self._savepoints is not None:
            seq = self._savepoints.restore(executor.cell.actor, transaction)
            if seq is not None:
                executor.policy.applied(executor.cell.actor)
                executor.sequence_number = seq
                is_dirty = False
        executor.cell.reply_to = executor.transaction = None
        executor.is_unreliable |= is_dirty
        if transaction.execution is not None:
            transaction.execution.end(is_interrupted=True)
            if (begun := executor.admission.begun) is not None:
                begun.interrupted()
        transaction.put_back("its handler was interrupted")
        transaction.roll_back()
        return is_dirty


def _may_interrupt(transaction: Transaction) -> bool:
    """Undoing events can restart the actor, and so the job that would send them again."""
    has_job_events = type(transaction.stored) is Progress and isinstance(
        transaction.policy, EventState
    )
    return isinstance(transaction.error, DomainError | None) and not has_job_events


def _is_declined(transaction: Transaction) -> bool:
    """Return whether it has stashed or refused its message. A forwarded one has succeeded, although
    it may lack a receipt and so come again."""
    is_stashed = transaction.key is None and transaction.stored is None
    return is_stashed or transaction.failure is not None


def _has_doubts(transaction: Transaction) -> bool:
    inline = transaction.execution and transaction.execution.inline
    return inline is not None and inline.has_doubts


async def _returning(result: object) -> object:
    return result
