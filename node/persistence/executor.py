"""The executor of a persistent actor: it runs each message and hook as a `Transaction`.

Before a message starts, `admit` may hold it in the mailbox: for backpressure, for its receipt, or
because an async handler must not act on events that are not durable yet. An instance ends only
after its commits have finished. A fenced instance is replaced at its next message.
"""

from __future__ import annotations

import asyncio
import functools
import inspect
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from itertools import chain
from types import CoroutineType
from typing import Any, Protocol

from node.actors.actor import Actor
from node.actors.call import CHILDREN
from node.actors.cell import Cell
from node.actors.driving import Driven, Failed, Owner, drive
from node.actors.lifecycle import Lifecycle
from node.actors.mailbox import (
    ChildFailed,
    Delivery,
    SiblingFailed,
    Signal,
    StopMark,
    TimerTick,
    message_of,
)
from node.actors.outcomes import Repeat
from node.actors.parts import AfterHook, Cancellable, Hook, State
from node.actors.pipe import Pipe
from node.actors.posts import Post
from node.actors.supervision import StopCause, StopMode, StopReason, describe, failure_for_asker
from node.errors import TenureError
from node.journal.store import Journal, Name
from node.persistence import erasure
from node.persistence.commits.empty_streams import EmptyStreams
from node.persistence.commits.repeats import keep_message
from node.persistence.commits.transaction import (
    AWAIT_AFTER_PERSIST,
    IN_A_QUERY,
    StoredMessage,
    Transaction,
)
from node.persistence.commits.writer import StreamWriter
from node.persistence.errors import ASYNC_QUERY, PersistError, RecoveryError
from node.persistence.memory_reads import NO_WORK, MemoryReads, has_memory_reads
from node.persistence.queries import QueryLane
from node.persistence.receipts.keys import Receipts
from node.persistence.records import encode_event
from node.persistence.state.event_sourced import EventSourced
from node.persistence.state.policies import (
    AWAIT_AFTER_CHANGE,
    CHANGED_ELSEWHERE,
    UNRECOVERED,
    StatePolicy,
)
from node.persistence.state.recovery import StreamErasedError, is_accepted, not_accepted, recover
from node.persistence.state.savepoints import Savepoints
from node.persistence.work.commands import Command, apply_at_start
from node.persistence.work.inbox import Inbox, keyed_content
from node.persistence.work.jobs import has_running_job
from node.persistence.work.pending import PendingWork, WorkHost, WorkItem
from node.persistence.work.poller import DuePoller
from node.persistence.work.reminders import ReminderEntry, find_postponed
from node.persistence.work.rows import load_work
from node.persistence.work.runs import Progress
from node.persistence.work.start_guard import StartGuard, record_due_attempts
from node.persistence.work.state_watch import WatchedPipe
from node.serialization.domain_errors import DomainError
from node.serialization.messages import KEYED, READ_ONLY
from node.serialization.schema import ANSWERS

_URGENT = frozenset({StopMark, ChildFailed, SiblingFailed})
_RUNNING = State.RUNNING
_FENCED_STAND_IN = StopReason(StopCause.HANDED_OVER, "it was a stand-in, and was fenced")


class ExecutorHost(WorkHost, Protocol):
    """What an executor needs of its member. `Persistence` implements and documents it."""

    commands: dict[Name, list[Command]]
    empty_streams: EmptyStreams
    poller: DuePoller
    recoveries: asyncio.Semaphore

    def unregister(self, name: Name) -> None: ...


@dataclass(slots=True, eq=False, repr=False)
class PersistentExecutor:
    """Owns the stream `name`. `node.actors.parts.Executor` documents what the cell calls."""

    _lifecycle: Lifecycle
    _persistence: ExecutorHost
    name: Name
    cell: Cell = field(init=False)  # a weak proxy once it has stopped
    writer: StreamWriter = field(init=False)
    # Of the running handler or hook, until it is submitted or rolled back. While there is one, it
    # is also the cell's `reply_to`.
    transaction: Transaction | None = None
    sequence_number: int = 0  # of the last applied event, which may not be durable yet
    _is_unreliable: bool = True  # the instance's state may differ from the journal's
    _state: StatePolicy = UNRECOVERED
    _work: PendingWork | None = None
    _receipts: Receipts | None = None  # of this instance, from its first keyed message
    _queries: QueryLane | None = None
    _reads: MemoryReads | None = None  # of this instance, if its class has reads from memory
    _savepoints: Savepoints | None = None
    _guard: StartGuard | None = None  # until an instance has started

    def __post_init__(self) -> None:
        self.cell = self._lifecycle.cell
        self.writer = StreamWriter(self._persistence.client, self.cell)

    @property
    def is_settled(self) -> bool:
        work = self._work
        if work is None or not self.writer.is_settled:
            return self.writer.is_settled
        return not (work.queues and work.queues.sending) and not work.is_starting

    @property
    def is_reliable(self) -> bool:
        """Whether the instance's state is that of its submitted commits."""
        return not self._is_unreliable

    @property
    def reads_from_memory(self) -> bool:
        """Whether a query with `from_memory` needs no journal now."""
        return self._reads is not None and self._reads.is_ready

    def wake_queries(self) -> None:
        """Let the queries in the mailbox overtake, if they may."""
        if self._queries is not None:
            self._queries.wake()

    def swap_policy(self, policy: StatePolicy) -> StatePolicy:
        """Check `self.state` with another policy, and return the previous one."""
        previous = self._state
        self._state = policy
        return previous

    @property
    def journal(self) -> Journal:
        """The store of the stream."""
        return self._persistence.client.journal

    @property
    def silence(self) -> str:
        cell, location = self.cell, self._persistence.client.journal.location
        if self.writer.is_blocked:
            return f"it is waiting for the journal {location}"
        if cell.state is State.STARTING and self.writer.claim is None and cell.actor is not None:
            return f"it is recovering from the journal {location}"
        return ""

    # The API of `PersistentActor`

    def writable(self, what: str) -> Transaction:
        """Return the caller's transaction. Raises `PersistError` if it cannot do `what` in one."""
        transaction = self.transaction
        if (
            not transaction
            or transaction.is_ending
            or transaction is not self.cell.runtime.check_thread()
        ):
            raise PersistError(
                f"{self.cell.path}: cannot {what} here; do it in a handler or in pre_start, and "
                f"not in apply, another hook or another task"
            )
        if transaction.is_query:
            raise PersistError(f"{self.cell.path}: a query cannot {what}, because {IN_A_QUERY}")
        transaction.check_not_applying(what)
        return transaction

    def why_cannot_await(self, transaction: Transaction) -> str:
        """Return why a handler must not wait any more; empty if it may."""
        if transaction.events:
            return AWAIT_AFTER_PERSIST
        return AWAIT_AFTER_CHANGE if self._state.is_changed(self.cell.actor) else ""

    def may_be_overtaken(self, transaction: Transaction) -> bool:
        """Return whether a suspended handler has changed nothing that a query could see."""
        return not (transaction.events or self._state.seems_changed(self.cell.actor))

    def persist(self, actor: EventSourced, events: Sequence[object]) -> None:
        """Add events to the transaction and apply them."""
        transaction = self.transaction
        if (
            transaction is None
            or transaction is not self.cell.runtime.output
            or transaction.is_applying
            or transaction.is_ending
            or transaction.is_query
        ):
            transaction = self.writable("persist events")
        try:
            self._state.check(actor)
        except PersistError as error:
            transaction.error = error  # even if the handler catches it
            raise
        cls: type = self.cell.cls
        encoded, copies, size = [], [], 0
        for event in events:
            stored, copy = encode_event(event)
            encoded.append(stored)
            copies.append(copy)
            size += len(stored[1])
            if not is_accepted(cls, type(event)):
                raise PersistError(not_accepted(cls, type(event)))
        transaction.reserve(size)
        transaction.events += encoded
        transaction.is_applying = True
        apply: Callable[[object], object] = actor.apply
        try:
            for event in copies:  # exactly what a replay applies, sharing nothing with the state
                self.sequence_number += 1
                result = apply(event)
                if result is not None and result is not getattr(actor, "state", None):
                    raise PersistError(
                        "apply() returned a value; it must update self.state instead"
                    )
        except BaseException as error:
            transaction.error = error  # the state may be half updated, even if this is caught
            raise
        finally:
            transaction.is_applying = False
            self._state.applied(actor)

    def _undo_stray_change(self) -> None:
        """Undo and report a change of a `DurableActor`'s state that no handler has made."""
        if self.undo_change() and self.transaction is None:
            error = PersistError(CHANGED_ELSEWHERE)
            self.cell.runtime.actor_failed(self.cell, error, "task", "resume")

    def undo_change(self) -> bool:
        """Restore the state, and return whether it had changed. A waiting handler then fails,
        because it may hold the discarded object."""
        if not self._state.restore(self.cell.actor):
            return False
        if self.transaction is not None and self.transaction.error is None:
            self.transaction.error = PersistError(CHANGED_ELSEWHERE)
        return True

    def is_state_changed(self, *, is_thorough: bool) -> bool:
        """Compare the state with its copy. Only a thorough check reads all of a large state."""
        state, actor = self._state, self.cell.actor
        return state.is_changed(actor) if is_thorough else state.seems_changed(actor)

    @property
    def work(self) -> PendingWork:
        """The actor's reminders, jobs and outbox."""
        if self.transaction is not None and self.transaction.is_from_memory:
            raise PersistError(f"{self.cell.path}: {NO_WORK}")
        if self._work is None:
            self._work = PendingWork(self._persistence, self.name, self.writer)
        return self._work

    def wake(self) -> None:
        """React to the journal listing a due reminder, which another writer may have set."""
        claim, is_known = self.writer.claim, self._work and self._work.has_due(within_s=1.0)
        if self.cell.state is _RUNNING and claim is not None and (claim.is_fenced or not is_known):
            self.writer.check_claim(_nothing)

    # Start and hooks

    def guard_start(self) -> None:
        """Count the members that are lost before an instance has started."""

        def is_wanted() -> bool:
            return bool(self.cell.mailbox) or self.name in self._persistence.commands

        self._guard = StartGuard(self._persistence, self.name, self.writer, is_wanted)

    def become_stand_in(self) -> None:
        """Must precede the start. Only a caller repeats a stand-in's start, so it has no guard."""
        self.writer.is_stand_in = True
        self._guard = None

    def hold_start(self, start: Callable[[], None]) -> Cancellable | None:
        return self._guard if self._guard is not None and self._guard.holds(start) else None

    def _end_guard(self, then: Callable[[], None]) -> None:
        """Let the first message wait for this, or a crash in its handler would blame the start."""
        guard, self._guard = self._guard, None
        self._persistence.poller.suspects.discard(self.name)
        if guard is not None and guard.end(has_started=True):
            self.writer.when_settled(then)
        else:
            then()

    def recover(self, then: Callable[[], None]) -> None:
        """Claim the stream, and replay it into the new instance."""
        cell, lifecycle = self.cell, self._lifecycle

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

        self.sequence_number = 0
        self._is_unreliable = True
        self._state = UNRECOVERED
        lifecycle.run(functools.partial(self._replay, cell.actor), recovered)

    async def _replay(self, actor: Any) -> None:
        async with self._persistence.recoveries:
            found = await recover(
                self._persistence.client,
                self.name,
                actor,
                self,
                is_simulated=self._persistence.is_simulated,
                claimed=None if self._guard is None else self._guard.head,
            )
        self.writer.open(found.head)
        if found.reminders:
            load_work(self.work, found.reminders, found.loaded_at)
        self._is_unreliable = False
        self._state = found.state
        self.sequence_number = found.head.seq
        cls: type = self.cell.cls
        if has_memory_reads(cls):
            self._reads = MemoryReads(self, found.state)
        self.cell.runtime.count("journal: recoveries")
        commands = self._persistence.commands.get(self.name)
        for command in commands or ():
            command.ends_wait = self._guard is not None and self._guard.has_waited
        if commands and await apply_at_start(commands, self.work):
            raise erasure.UnwantedError
        # Only an entity is started by its work, and can be passivated.
        starter = self._persistence.poller.sources[self.name.type_name].start
        if not found.reminders:
            if starter is not None:
                erasure.check_wanted(self.writer)
        elif type(actor).pre_start is not Actor.pre_start:
            await find_postponed(self.work)
            if starter is not None and not (starter.remembers or self.cell.mailbox):
                has_work = await record_due_attempts(self.work)
                if not (has_work or self.cell.mailbox):
                    raise erasure.UnwantedError

    def _stop_unrecoverable(self, error: TenureError) -> None:
        """Stop without supervision: another instance would meet the same record."""
        cell, lifecycle = self.cell, self._lifecycle
        cell.runtime.count("journal: failed recoveries")
        cell.runtime.actor_failed(cell, error, "recovery", "stop")
        for item in cell.mailbox or ():
            if isinstance(item, Delivery) and item.asker is not None:
                item.asker.fail(failure_for_asker(error))
        lifecycle.begin_stop(lifecycle.stop_reason or StopReason(StopCause.FAILED, describe(error)))

    def wrap(self, hook: Hook, then: AfterHook) -> tuple[Hook, AfterHook]:
        """Give `pre_start` a commit. Hold the output of the others if it could show unconfirmed
        state."""
        cell, runtime = self.cell, self.cell.runtime
        is_start = cell.state is State.STARTING
        if self.transaction is None:
            self._undo_stray_change()
        if not is_start and self.writer.claim is None and not self._is_unreliable:

            def checked(error: BaseException | None) -> None:
                self._undo_stray_change()
                then(error)

            return hook, checked
        transaction = cell.reply_to = self.transaction = Transaction(cell, cell.current)
        transaction.is_ending = not is_start

        def gated() -> object:
            thread = runtime.hold_output(transaction)
            try:
                transaction.coroutine = hook()
            finally:
                runtime.release_output(thread)
            return transaction.coroutine

        def started(error: BaseException | None) -> None:
            if error is None and self.transaction is transaction:
                if transaction.size:
                    transaction.emit(_nothing)  # so that a fenced start is repeated
                error = self._commit(transaction, None, None)
            if error is None:
                self._end_guard(running)
            else:
                then(error)

        def running() -> None:
            then(None)
            self.writer.check_if_doubted()

        def ended(error: BaseException | None) -> None:
            cell.reply_to = self.transaction = None
            self._undo_stray_change()
            if transaction.actions and self._is_unreliable:
                text = "dropped the messages of a hook, whose instance's state is not durable"
                runtime.log(text, cell.path, messages=len(transaction.actions))
                transaction.roll_back()
            elif transaction.actions:
                self.writer.submit(transaction)
            then(error)

        return gated, started if is_start else ended

    # Messages

    def admit(self, item: Any) -> bool:
        writer, client, kind = self.writer, self._persistence.client, type(item)
        claim, lifecycle = writer.claim, self._lifecycle
        assert claim is not None
        if kind in _URGENT:
            return True
        if claim.is_fenced:
            if lifecycle.stop_reason is not None and lifecycle.hand_over is not None:
                lifecycle.begin_stop(lifecycle.stop_reason)  # its successor handles the rest
            elif writer.is_stand_in:
                lifecycle.begin_stop(_FENCED_STAND_IN)
            else:
                lifecycle.replace("it was fenced", writer.reclaim_delay_s())
            return False
        if self._reads is not None and self._reads.serves(item):
            return True
        message = item.message if kind is Delivery or kind is TimerTick else item
        is_waiting = bool(claim.waiting or claim.sent) and (
            claim.is_full
            or ((claim.size > 0 or writer.holds_messages) and self._may_await(type(message)))
        )
        if not is_waiting and client.queue.is_full:
            is_waiting = True
            client.when_space(writer.resume)
        mailbox: Iterable[object] = self.cell.mailbox or ()
        if not is_waiting and (type(message) is Post or kind is Progress):
            if kind is Delivery:
                inbox = self.work.inbox = self.work.inbox or Inbox(client, writer, claim.head)
                is_waiting = not inbox.prepare(message, mailbox)
            item = message = keyed_content(message) if type(message) is Post else item.message
            mailbox = chain([item], mailbox)
        if not is_waiting and type(message) in KEYED and kind is not TimerTick:
            receipts = self._receipts = self._receipts or Receipts(client, claim)
            is_waiting = not receipts.prepare(item, mailbox, writer.resume)
        if is_waiting:
            writer.pause()
            self.wake_queries()
        return not is_waiting

    def _may_await(self, kind: type) -> bool:
        if kind is Pipe or kind is WatchedPipe or kind is ReminderEntry:
            return True
        if kind is Post:
            return False  # if its handler is async, `_after_commits` delays that
        if self.cell.behaviour is not None:  # not cached, because it may refer to the instance
            return inspect.iscoroutinefunction(self.cell.behaviour)
        return _is_async(self.cell.handler_for(kind))

    def resume(self) -> None:
        self.writer.resume()

    def ask_waits(self, delivery: Delivery) -> None:
        """Let a query overtake a message that waits."""
        if type(delivery.message) in READ_ONLY:
            queries = self._queries = self._queries or QueryLane(self.cell, self)
            queries.add(type(delivery.message))

    def rest(self) -> None:
        """Free the receipts that were looked up."""
        self._queries = None
        if self._receipts is not None:
            self._receipts.trim()

    def run(self, item: object, *, is_from_memory: bool = False) -> Driven | None:
        """See `Executor`. `MemoryReads` passes `is_from_memory` once it has prepared the state."""
        if self._reads is not None and not is_from_memory and self._reads.serves(item):
            self._reads.answer(item)
            return None
        cell, stored = self.cell, None
        if type(item) is not Delivery:
            stored = item if isinstance(item, StoredMessage) else None
        elif type(item.message) is Post and item.asker is not None:
            assert self.work.inbox is not None
            if (stored := self.work.inbox.accept(item.message, item.asker)) is None:
                return None
        if stored is not None and (item := stored.open()) is None:
            return None
        runtime, receipts, result = cell.runtime, self._receipts, None
        message, handler = cell.open(item)
        if handler is None:
            if stored is not None:
                stored.put_back(None, "the actor has no handler for it")
            return None
        runtime.meters.handled += 1
        is_query = type(message) in READ_ONLY
        if not (is_query and self._state.trusts(cell.actor, type(message))):
            self._undo_stray_change()
        asker = item.asker if type(item) is Delivery else None
        transaction = Transaction(cell, item, asker, owes_reply=True)
        transaction.is_query = is_query
        transaction.is_from_memory = is_from_memory
        if self.writer.has_stand_ins and stored is None:
            keep_message(transaction, message)
        if self._savepoints is not None and not is_query:
            self._save(self._savepoints, transaction, type(message))
        cell.current = item
        cell.reply_to = self.transaction = transaction
        thread = runtime.hold_output(transaction)
        try:
            if stored is not None:
                transaction.stored = stored
                stored.begin(transaction)
            if (
                receipts
                and (stored is None or transaction.asker is not None)
                and not isinstance(item, Signal)
                and not isinstance(handler, Repeat)
                and receipts.replay(transaction, message, item)
            ):
                handler = None
            if handler is not None:
                result = handler(cell.actor, message)
        except BaseException as error:  # noqa: BLE001 - user code; supervision decides
            transaction.error = error
        finally:
            runtime.release_output(thread)
        if type(result) is CoroutineType and transaction.is_query:
            result.close()
            transaction.error = PersistError(f"{result.__qualname__} {ASYNC_QUERY}")
        elif type(result) is CoroutineType:
            transaction.coroutine = result
            claim = self.writer.claim
            is_early = self.writer.holds_messages or (claim is not None and claim.size > 0)
            return self._after_commits(result) if is_early else result
        if (failure := self._commit(transaction, message, result)) is not None:
            self._lifecycle.fail(failure, message)
        return None

    def _save(self, savepoints: Savepoints, transaction: Transaction, kind: type) -> None:
        savepoints.drop()
        if kind in savepoints.failed and has_running_job(self._work):
            savepoints.take(self.cell.actor, transaction, self.sequence_number)

    async def _after_commits(self, coroutine: Driven) -> object:
        """Delay the coroutine of a handler that `_may_await` took for a plain function."""
        try:
            settled = self.cell.runtime.loop.create_future()
            self.writer.when_settled(lambda: None if settled.done() else settled.set_result(None))
            await settled
            claim = self.writer.claim
            return None if claim is None or claim.is_fenced else await coroutine
        finally:
            coroutine.close()

    async def drive(
        self, owner: Owner, coroutine: Driven, begin: Callable[[], None], end: Callable[[], object]
    ) -> object:
        """Hold the output of each step of an async handler or hook, and commit a handler."""
        cell, runtime, transaction = self.cell, self.cell.runtime, self.transaction
        if transaction is None:
            return await drive(owner, coroutine, begin, end)
        thread = runtime.hold_output(transaction)

        def begin_step() -> None:
            nonlocal thread
            begin()
            self._undo_stray_change()
            thread = runtime.hold_output(transaction)

        def end_step() -> None:
            runtime.release_output(thread)
            end()
            if transaction.coroutine.cr_frame is None:
                return
            if why := self.why_cannot_await(transaction):
                self._state.restore(cell.actor)  # before any other task can read it
                if transaction.error is None:
                    transaction.error = PersistError(why)
                    self._lifecycle.runner.cancel_now()
                return
            if transaction.actions:
                transaction.run_now(CHILDREN)  # the handler may be waiting for one
            self.wake_queries()

        result = await drive(owner, coroutine, begin_step, end_step)
        if transaction.error is not None:
            return Failed(transaction.error)
        if (
            cell.state is _RUNNING
            and self.transaction is transaction
            and type(result) is not Failed
        ):
            failure = self._commit(transaction, message_of(transaction.item), result)
            return None if failure is None else Failed(failure)
        return result

    # The end of a transaction

    def _commit(
        self, transaction: Transaction, message: object, result: object
    ) -> BaseException | None:
        """Submit the transaction of a handler that returned, or return why it has failed."""
        if transaction.error is not None:
            return transaction.error
        actor, state = self.cell.actor, self._state
        try:
            state.change(actor, transaction, self.sequence_number)
            if transaction.asker is not None or transaction.key is not None:
                transaction.answer(result)
            if self._receipts is not None and transaction.key is not None:
                self._receipts.record(transaction, type(message))
            elif transaction.has_reply and transaction.failure is None:
                schema = ANSWERS[type(message)]
                if not schema.takes_any or (transaction.asker and transaction.asker.is_remote):
                    transaction.value = schema.accept(transaction.value)
        except (TenureError, RecursionError) as error:
            return error
        if transaction.stored is not None:
            transaction.stored.end(transaction, has_returned=True)
        if transaction.work_changes is not None:
            self.work.commit(transaction)
        self.sequence_number = state.committed(actor, transaction, self.sequence_number)
        if self._reads is not None and transaction.size:
            self._reads.follow(transaction, is_start=self.cell.state is State.STARTING)
        self.cell.reply_to = self.transaction = None
        if transaction.size or transaction.has_reply or transaction.actions:
            self.writer.submit(transaction)
        elif transaction.to_repeat is not None:
            self.writer.submit(transaction)  # a stale state may be why it has changed nothing
        return None

    def fail(self, error: BaseException, message: object, during: str) -> bool:
        """Roll back, and send the failure behind the earlier commits. See `Executor`."""
        transaction = self.transaction
        if transaction is None:
            return False
        stored = transaction.stored
        if transaction.asker is None:
            transaction.put_back(describe(error))
        transaction.stored = None
        is_dirty = self._roll_back(transaction)
        has_jobs = self.cell.state is _RUNNING and has_running_job(self._work)
        if is_dirty and has_jobs:
            self._savepoints = self._savepoints or Savepoints()
            self._savepoints.failed.add(type(message))
            if isinstance(stored, WorkItem):
                self.work.yield_to_jobs(stored)
        spares_jobs = has_jobs and not is_dirty and self._lifecycle.restarts_alone
        if transaction.asker is not None:
            transaction.owes_reply = True  # a held reply or forward has been rolled back too
            transaction.fail(failure_for_asker(error))
            if self._receipts is not None and transaction.key is not None:
                self._receipts.record(transaction, type(message))
            if stored is not None:
                stored.end(transaction, has_returned=False)
            self.writer.submit(transaction)
        elif transaction.to_repeat is not None:
            self.writer.submit(transaction)  # a stale state may be why it has failed
        if transaction.asker is not None and isinstance(error, DomainError):
            self.cell.runtime.count("domain errors")
        elif transaction.is_query or (spares_jobs and not isinstance(error, DomainError)):
            # A restart would let a reader, or one message that keeps failing, interrupt its work.
            self.cell.runtime.actor_failed(self.cell, error, type(message).__name__, "resume")
        else:
            self._lifecycle.fail(error, message, during)
        is_overtaking = self._queries is not None and self._queries.is_overtaking
        if is_dirty and self.cell.state is _RUNNING and not is_overtaking:
            self._lifecycle.replace("its handler failed after persist()")
        return True

    def discard(self) -> None:
        cell, transaction = self.cell, self.transaction
        if transaction is None:
            return
        if self._roll_back(transaction):
            # The caller may go on to stop the actor, so the restart is only queued.
            error = PersistError("its handler was interrupted after persist()")
            reason = StopReason(StopCause.RESTARTED, str(error))
            cell.ensure_mailbox().appendleft(SiblingFailed(error, 0.0, reason, cell.actor))
        cell.reply_to = transaction.asker

    def _roll_back(self, transaction: Transaction) -> bool:
        """Discard a transaction, and return whether it has left the state changed."""
        is_dirty = not self._state.roll_back(self.cell.actor, transaction)
        if is_dirty and self._savepoints is not None:
            seq = self._savepoints.restore(self.cell.actor, transaction)
            if seq is not None:
                self._state.applied(self.cell.actor)
                self.sequence_number = seq
                is_dirty = False
        self.cell.reply_to = self.transaction = None
        self._is_unreliable |= is_dirty
        transaction.put_back("its handler was interrupted")
        transaction.roll_back()
        return is_dirty

    # Stopping

    def stop(self, reason: StopReason, mode: StopMode) -> None:
        """Wait for the journal for at most the stop timeout, and from `KILL` on not at all."""
        if mode is not StopMode.ABANDON:
            self.writer.limit_waits(functools.partial(self.cell.stop, reason, StopMode.FINISH))
        if mode >= StopMode.KILL:
            self.writer.give_up()

    def settle(self, then: Callable[[], None]) -> None:
        """Wait for the instance's commits, so that its output precedes that of `post_stop`."""

        def settled() -> None:
            claim, self.writer.claim = self.writer.claim, None
            self._is_unreliable |= claim is not None and claim.is_fenced
            if claim is not None and not claim.version and self.cell.closed:
                self._persistence.empty_streams.add(claim.head)
            if self.writer.repeats is not None:
                self.writer.repeats.instance_ended(self.cell)
            then()

        if self.transaction is not None:
            self._roll_back(self.transaction)
        self._reads = None
        if self._work is not None:
            self._work.clear()
        if self._guard is not None:
            self._guard.end(has_started=False)
        if self._receipts is not None:
            self._receipts.cancel()
            self._receipts = None
        if self.cell.closed and not self.writer.is_settled:
            self.writer.limit_waits(_nothing)
        self.writer.when_settled(settled)

    def close(self) -> None:
        self.writer.close()
        self.cell = self.writer.cell
        self._state = UNRECOVERED
        self._work = self._savepoints = self._guard = None
        self._queries = None
        self._reads = None
        self._persistence.unregister(self.name)


@functools.lru_cache(maxsize=4096)
def _is_async(handler: object) -> bool:
    return inspect.iscoroutinefunction(handler)


def _nothing() -> None:
    pass
