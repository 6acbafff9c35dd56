"""Start an instance of a persistent actor: recover it, and run its hooks as transactions."""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from node.actors.actor import Actor
from node.actors.mailbox import (
    Delivery,
)
from node.actors.parts import AfterHook, Cancellable, Hook, State
from node.actors.supervision import StopCause, StopReason, describe, failure_for_asker
from node.errors import TenureError
from node.persistence.commits.transaction import (
    Transaction,
)
from node.persistence.errors import PersistError, RecoveryError
from node.persistence.formats.state_forms import DURABLE_CLASSES
from node.persistence.instance import erasure
from node.persistence.instance.memory_reads import MemoryReads, has_memory_reads
from node.persistence.receipts.keys import first_keys
from node.persistence.state.history import Recorder, kept_for
from node.persistence.state.ownership import own_state
from node.persistence.state.policies import UNRECOVERED
from node.persistence.state.recovery import StreamErasedError, recover
from node.persistence.work.commands import apply_at_start
from node.persistence.work.due.start_guard import StartGuard, record_due_attempts
from node.persistence.work.orphans import review_schedules
from node.persistence.work.reminders import find_postponed
from node.persistence.work.rows import load_work

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor


@dataclass(slots=True, eq=False, repr=False)
class Start:
    """`node.actors.parts.Executor` documents what the cell calls."""

    _executor: PersistentExecutor
    _guard: StartGuard | None = None  # until an instance has started

    def guard_start(self) -> None:
        """Count the members that are lost before an instance has started."""
        executor = self._executor

        def is_wanted() -> bool:
            return bool(executor.cell.mailbox) or executor.name in executor.persistence.commands

        self._guard = StartGuard(executor.persistence, executor.name, executor.writer, is_wanted)

    def become_stand_in(self) -> None:
        """Must precede the start. Only a caller repeats a stand-in's start, so it has no guard."""
        self._guard = None

    def hold_start(self, start: Callable[[], None]) -> Cancellable | None:
        """Let the guard postpone a start that has ended its members."""
        return self._guard if self._guard is not None and self._guard.holds(start) else None

    def _own_state(self, actor: object, *, keeps_aliases: bool) -> None:
        """Copy what the actor's state shares, and warn where that gives wrong results."""
        diagnostics = self._executor.cell.runtime.diagnostics
        for text in own_state(actor, keeps_aliases=keeps_aliases):
            diagnostics.warn(type(actor).__name__, text)

    def _end_guard(self, then: Callable[[], None]) -> None:
        """Let the first message wait for this, or a crash in its handler would blame the start."""
        executor = self._executor
        guard, self._guard = self._guard, None
        executor.persistence.poller.suspects.discard(executor.name)
        if guard is not None and guard.end(has_started=True):
            executor.writer.when_settled(then)
        else:
            then()

    def recover(self, then: Callable[[], None]) -> None:
        """Claim the stream, and replay it into the new instance."""
        executor = self._executor
        cell, lifecycle = executor.cell, executor.lifecycle

        def recovered(error: BaseException | None) -> None:
            if error is None:
                then()
            elif isinstance(error, erasure.UnwantedError):
                erasure.passivate_unstarted(lifecycle)
            elif isinstance(error, RecoveryError | PersistError):
                self._stop_unrecoverable(error)
            elif isinstance(error, StreamErasedError):
                lifecycle.replace("its stream was erased")
            elif isinstance(error, TimeoutError) and lifecycle.stop_reason is not None:
                cell.runtime.log("a persistent actor stopped before it had recovered", cell.path)
                lifecycle.begin_stop(lifecycle.stop_reason)
            else:
                lifecycle.fail(error, None)

        executor.sequence_number = 0
        executor.is_unreliable = True
        executor.policy = UNRECOVERED
        lifecycle.run(functools.partial(self._replay, cell.actor), recovered)

    async def _replay(self, actor: Any) -> None:
        executor = self._executor
        if not executor.persistence.start_checks.has_passed:
            await executor.persistence.start_checks.admit(executor.name)
        await executor.persistence.holds.wait(executor.name)
        async with executor.persistence.recoveries:
            if type(actor) not in DURABLE_CLASSES:
                self._own_state(actor, keeps_aliases=True)
            found = await recover(
                executor.persistence.client,
                executor.name,
                actor,
                executor,
                is_simulated=executor.persistence.is_simulated,
                claimed=None if self._guard is None else self._guard.head,
                keys=first_keys(executor.cell.mailbox or ()),
            )
        if kept_for(type(actor)):
            executor.history = await Recorder.open(executor.persistence.client, found.head)
        executor.writer.open(found.head)
        if found.receipts:
            executor.admission.ensure_receipts().adopt(found.receipts)
        if found.reminders:
            load_work(executor.work, found.reminders, found.loaded_at)
        executor.has_rows = True
        executor.is_unreliable = False
        executor.policy = found.state
        if (begun := executor.admission.begun) is not None and begun.initial is not None:
            executor.policy = found.state.beginning_with(actor, begun.initial)
        executor.sequence_number = found.head.seq
        cls: type = executor.cell.cls
        if has_memory_reads(cls):
            executor.reads = MemoryReads(executor, executor.policy)
        executor.cell.runtime.count("journal: recoveries")
        commands = executor.persistence.commands.get(executor.name)
        for command in commands or ():
            command.ends_wait = self._guard is not None and self._guard.has_waited
        if commands and await apply_at_start(commands, executor.work):
            raise erasure.UnwantedError
        # Only an entity is started by its work, and can be passivated.
        starter = executor.persistence.poller.sources[executor.name.type_name].start
        if not found.reminders:
            if starter is not None:
                erasure.check_wanted(executor.writer)
        elif type(actor).pre_start is not Actor.pre_start:
            await find_postponed(executor.work)
            if starter is not None and not (starter.remembers or executor.cell.mailbox):
                has_work = await record_due_attempts(executor.work)
                if not (has_work or executor.cell.mailbox):
                    raise erasure.UnwantedError

    def _stop_unrecoverable(self, error: TenureError) -> None:
        """Stop without supervision: another instance would meet the same record."""
        executor = self._executor
        cell, lifecycle = executor.cell, executor.lifecycle
        cell.runtime.count("journal: failed recoveries")
        cell.runtime.actor_failed(cell, error, "recovery", "stop")
        for item in cell.mailbox or ():
            if isinstance(item, Delivery) and item.asker is not None:
                item.asker.fail(failure_for_asker(error))
        lifecycle.begin_stop(lifecycle.stop_reason or StopReason(StopCause.FAILED, describe(error)))

    def wrap(self, hook: Hook, then: AfterHook) -> tuple[Hook, AfterHook]:
        """Give `pre_start` a commit. Hold the output of the others if it could show unconfirmed
        state."""
        executor = self._executor
        cell, runtime = executor.cell, executor.cell.runtime
        is_start = cell.state is State.STARTING
        if executor.transaction is None:
            executor.undo_stray_change()
        if not is_start and executor.writer.claim is None and not executor.is_unreliable:

            def checked(error: BaseException | None) -> None:
                executor.undo_stray_change()
                then(error)

            return hook, checked
        transaction = cell.reply_to = executor.transaction = Transaction(
            cell, cell.current, policy=executor.policy
        )
        transaction.is_ending = not is_start

        def gated() -> object:
            thread = runtime.hold_output(transaction)
            try:
                transaction.coroutine = hook()
            finally:
                runtime.release_output(thread)
            return transaction.coroutine

        def started(error: BaseException | None) -> None:
            if error is None and executor.transaction is transaction:
                if cell.cls.pre_start is not Actor.pre_start and executor.policy.is_changed(
                    cell.actor
                ):
                    self._own_state(cell.actor, keeps_aliases=False)
                if transaction.size:
                    transaction.emit(lambda: None)  # so that a fenced start is repeated
                error = executor.running.commit(transaction, None, None)
                if error is None and executor.loaded_work is not None:
                    review_schedules(executor.loaded_work)
            if error is None:
                self._end_guard(running)
            else:
                then(error)

        def running() -> None:
            then(None)
            executor.writer.check_if_doubted()

        def ended(error: BaseException | None) -> None:
            cell.reply_to = executor.transaction = None
            executor.undo_stray_change()
            if transaction.actions and executor.is_unreliable:
                text = "dropped the messages of a hook, whose instance's state is not durable"
                runtime.log(text, cell.path, messages=len(transaction.actions))
                transaction.roll_back()
            elif transaction.actions:
                executor.writer.submit(transaction)
            then(error)

        return gated, started if is_start else ended

    def instance_ends(self) -> None:
        """Record that this member has survived a start that did not finish."""
        if self._guard is not None:
            self._guard.end(has_started=False)
