"""Start an instance of a persistent actor: recover it, and run its hooks as transactions."""

from __future__ import annotations

import functools
from collections.abc import Callable
from dataclasses import dataclass
from itertools import takewhile
from typing import TYPE_CHECKING, Any

from node.actors.actor import Actor
from node.actors.mailbox import Delivery
from node.actors.parts import AfterHook, Cancellable, Hook, State
from node.actors.supervision import StopCause, StopReason, describe, failure_for_asker
from node.errors import TenureError
from node.journal.errors import JournalDamagedError
from node.journal.reminder_pages import OutdatedHeadError, is_full, reminder_pages
from node.persistence.instance import erasure
from node.persistence.instance.memory_reads import MemoryReads, has_memory_reads
from node.persistence.work.commands import apply_at_start
from node.persistence.work.rows import load_reminders
from node.serialization.messages import READ_ONLY
from node.storage.commits.transaction import Transaction
from node.storage.due.start_guard import StartGuard, record_due_attempts
from node.storage.errors import PersistError, RecoveryError
from node.storage.formats.state_forms import DURABLE_CLASSES
from node.storage.receipts.keys import first_keys
from node.storage.state.history import Recorder, kept_for
from node.storage.state.ownership import own_state
from node.storage.state.policies import UNRECOVERED
from node.storage.state.recovery import Recovered, StreamErasedError, recover
from node.storage.work.declared import DeclaredSchedules, declared_by
from node.storage.work.orphans import review_schedules
from node.storage.work.pending import WorkItem
from node.storage.work.reminders import find_postponed

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor


@dataclass(slots=True, eq=False, repr=False)
class Start:
    """Starts one actor's instances. `node.actors.parts.Executor` documents what the cell calls."""

    _executor: PersistentExecutor
    # The guard postpones a start that keeps ending members. It lasts until an instance has started.
    _guard: StartGuard | None = None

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
        if self._guard is not None and self._guard.holds(start):
            return self._guard
        return None

    def _own_state(self, actor: object, *, keeps_aliases: bool) -> None:
        """Copy what the actor's state shares, and warn where that gives wrong results."""
        diagnostics = self._executor.cell.runtime.diagnostics
        for text in own_state(actor, keeps_aliases=keeps_aliases):
            diagnostics.warn(type(actor).__name__, text)

    def _end_guard(self, then: Callable[[], None]) -> None:
        """Let the first message wait for this, or a crash in its handler would blame the start."""
        executor = self._executor
        guard = self._guard
        self._guard = None
        executor.persistence.poller.suspects.discard(executor.name)
        if guard is not None and guard.end(has_started=True):
            executor.writer.when_settled(then)
        else:
            then()

    def recover(self, then: Callable[[], None]) -> None:
        """Claim the stream, and replay it into the new instance."""
        executor = self._executor
        cell = executor.cell
        lifecycle = executor.lifecycle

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
        """Recover an instance. Raises `UnwantedError` if it has no reason to run its hooks."""
        executor = self._executor
        found, queries = await self._claim_and_load(actor)
        if kept_for(type(actor)):
            executor.history = await Recorder.open(executor.persistence.client, found.head)
        others = await self._load_reminders(found) if found.reminders else []
        executor.writer.open(found.head, queries)
        self._adopt(actor, found, others)
        executor.cell.runtime.count("journal: recoveries")
        if executor.schedules is not None:
            await executor.schedules.read_attempts()
        await self._apply_operator_commands()
        await self._check_wanted(actor, has_rows=bool(found.reminders))

    async def _claim_and_load(self, actor: Any) -> tuple[Recovered, list[object]]:
        """Also return the queries for which the claim serves as the check."""
        executor = self._executor
        persistence = executor.persistence
        if not persistence.journal_choice.start_checks.has_passed:
            await persistence.journal_choice.start_checks.admit(executor.name)
        await persistence.holds.wait(executor.name)
        async with persistence.recoveries:
            if type(actor) not in DURABLE_CLASSES:
                self._own_state(actor, keeps_aliases=True)
            claimed = None if self._guard is None else self._guard.head
            # Only a claim that is sent after a query's arrival proves that its state is current.
            mailbox = executor.cell.mailbox or ()
            queries = list(takewhile(_is_query, mailbox)) if claimed is None else []
            found = await recover(
                persistence.client,
                executor.name,
                actor,
                executor,
                is_simulated=persistence.is_simulated,
                claimed=claimed,
                keys=first_keys(mailbox),
            )
        reads_later = found.has_read_later or is_full(found.reminders)
        return found, [] if reads_later else queries

    async def _load_reminders(self, found: Recovered) -> list[WorkItem]:
        """Read the pages of rows that follow the recovery's, and return what is no reminder."""
        executor = self._executor
        load = executor.persistence.client.loads.submit_all
        pages = reminder_pages(load, found.head, found.reminders)
        try:
            return await load_reminders(executor.work, pages, found.loaded_at)
        except OutdatedHeadError:
            raise StreamErasedError from None
        except JournalDamagedError as error:
            raise RecoveryError(executor.name, error.seq, str(error)) from None

    def _adopt(self, actor: Any, found: Recovered, others: list[WorkItem]) -> None:
        """Give the executor the receipts, work and state that a recovery has found."""
        executor = self._executor
        if found.receipts:
            executor.admission.ensure_receipts().adopt(found.receipts)
        if found.reminders:
            executor.work.load(others)
        executor.has_rows = True
        executor.is_unreliable = False
        executor.policy = found.state
        begun = executor.admission.begun
        if begun is not None and begun.initial is not None:
            executor.policy = found.state.beginning_with(actor, begun.initial)
        executor.sequence_number = found.head.seq
        cls: type = executor.cell.cls
        keys = dict.fromkeys(executor.loaded_work.declared_keys if executor.loaded_work else ())
        if declared_by(cls) or keys:
            executor.schedules = DeclaredSchedules(lambda: executor.work, declared_by(cls), keys)
        if has_memory_reads(cls):
            executor.reads = MemoryReads(executor, executor.policy)

    async def _apply_operator_commands(self) -> None:
        """Change the stored work as operators have asked, before `pre_start` can fail."""
        executor = self._executor
        commands = executor.persistence.commands.get(executor.name)
        if not commands:
            return
        for command in commands:
            command.ends_wait = self._guard is not None and self._guard.has_waited
        if await apply_at_start(commands, executor.work):
            raise erasure.UnwantedError

    async def _check_wanted(self, actor: Any, *, has_rows: bool) -> None:
        """Raise `UnwantedError` for an idle entity that is erased, or whose work is postponed."""
        executor = self._executor
        # Only an entity has a starter: it is started by its work, and can be passivated.
        starter = executor.persistence.poller.sources[executor.name.type_name].start
        if not has_rows:
            if starter is not None:
                erasure.check_wanted(executor.writer)
            return
        if type(actor).pre_start is Actor.pre_start:
            return
        await find_postponed(executor.work)
        if starter is None or starter.remembers or executor.cell.mailbox:
            return
        has_work = await record_due_attempts(executor.work)
        # A message may have arrived meanwhile.
        if not (has_work or executor.cell.mailbox):
            raise erasure.UnwantedError

    def _stop_unrecoverable(self, error: TenureError) -> None:
        """Stop without supervision: another instance would meet the same record."""
        executor = self._executor
        cell = executor.cell
        lifecycle = executor.lifecycle
        cell.runtime.count("journal: failed recoveries")
        cell.runtime.actor_failed(cell, error, "recovery", "stop")
        for item in cell.mailbox or ():
            if isinstance(item, Delivery) and item.asker is not None:
                item.asker.fail(failure_for_asker(error))
        lifecycle.begin_stop(lifecycle.stop_reason or StopReason(StopCause.FAILED, describe(error)))

    def wrap(self, hook: Hook, then: AfterHook) -> tuple[Hook, AfterHook]:
        """Return what to run in place of a hook, and after it.

        `pre_start` gets a commit. The output of the others is held if it could show unconfirmed
        state.
        """
        executor = self._executor
        cell = executor.cell
        is_start = cell.state is State.STARTING
        if executor.transaction is None:
            executor.undo_stray_change()
        is_confirmed = executor.writer.claim is None and executor.is_reliable
        if is_confirmed and not is_start:
            return hook, functools.partial(self._after_unheld_hook, then)
        transaction = Transaction(cell, cell.current, policy=executor.policy)
        transaction.is_ending = not is_start
        cell.reply_to = transaction
        executor.transaction = transaction

        def gated() -> object:
            if is_start and executor.schedules is not None:
                is_singleton = not executor.name.entity_id
                executor.schedules.update(transaction, exists=is_singleton or executor.life.exists)
            thread = cell.runtime.hold_output(transaction)
            try:
                transaction.coroutine = hook()
            finally:
                cell.runtime.release_output(thread)
            return transaction.coroutine

        after = self._after_pre_start if is_start else self._after_ending_hook
        return gated, functools.partial(after, transaction, then)

    def _after_unheld_hook(self, then: AfterHook, error: BaseException | None) -> None:
        self._executor.undo_stray_change()
        then(error)

    def _after_pre_start(
        self, transaction: Transaction, then: AfterHook, error: BaseException | None
    ) -> None:
        executor = self._executor
        if error is None and executor.transaction is transaction:
            error = self._commit_pre_start(transaction)
        if error is not None:
            then(error)
            return

        def running() -> None:
            then(None)
            executor.writer.check_if_doubted()

        self._end_guard(running)

    def _commit_pre_start(self, transaction: Transaction) -> BaseException | None:
        """Submit what `pre_start` has done, or return why that has failed."""
        executor = self._executor
        cell = transaction.cell
        has_hook = cell.cls.pre_start is not Actor.pre_start
        if has_hook and executor.policy.is_changed(cell.actor):
            self._own_state(cell.actor, keeps_aliases=False)
        if transaction.size:
            # A fenced commit wakes the actor only if it has an effect. The start is then repeated.
            transaction.emit(lambda: None)
        error = executor.running.commit(transaction, None, None)
        if error is None and executor.loaded_work is not None:
            review_schedules(executor.loaded_work)
        return error

    def _after_ending_hook(
        self, transaction: Transaction, then: AfterHook, error: BaseException | None
    ) -> None:
        """Send the messages of `pre_restart` or `post_stop` behind the commits, or drop them."""
        executor = self._executor
        cell = transaction.cell
        cell.reply_to = None
        executor.transaction = None
        executor.undo_stray_change()
        if transaction.actions and executor.is_unreliable:
            text = "dropped the messages of a hook, whose instance's state is not durable"
            cell.runtime.log(text, cell.path, messages=len(transaction.actions))
            transaction.roll_back()
        elif transaction.actions:
            executor.writer.submit(transaction)
        then(error)

    def instance_ends(self) -> None:
        """Record that this member has survived a start that did not finish."""
        if self._guard is not None:
            self._guard.end(has_started=False)


def _is_query(item: object) -> bool:
    return type(item) is Delivery and type(item.message) in READ_ONLY
