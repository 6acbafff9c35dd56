"""The cell of a persistent actor: it runs each message as a transaction and gates its output.

Before a message starts, `_is_ready` may hold it in the mailbox: for backpressure, for its receipt,
or because an async handler must not act on events that are not durable yet. An instance ends only
after its commits have finished. A fenced instance is replaced at its next message.
"""

from __future__ import annotations

import asyncio
import functools
import inspect
import logging
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Sequence
from types import CoroutineType
from typing import TYPE_CHECKING, Any, cast

from node.actors.actor import Actor, find_handler
from node.actors.cell import Cell, State
from node.actors.driving import Failed, drive
from node.actors.events import Why
from node.actors.handler_task import HandlerTask
from node.actors.mailbox import (
    BATCH,
    ChildFailed,
    Delivery,
    SiblingFailed,
    Signal,
    StopMark,
    TimerTick,
)
from node.actors.pipe import Pipe
from node.actors.ref import ActorRef
from node.actors.supervision import StopCause, StopReason, describe, failure_text
from node.errors import ActorFailedError, AuthorityLostError, MessageError, TenureError
from node.journal.errors import JournalDamagedError
from node.journal.store import Name, Receipt
from node.persistence import records
from node.persistence.commits import Stream
from node.persistence.errors import IdempotencyKeyError, PersistError, RecoveryError
from node.persistence.receipts import Receipts, digest_of, key_of
from node.persistence.recovery import (
    StreamErasedError,
    accepted_events,
    not_accepted,
    recover,
)
from node.persistence.reminders import Entry, ReminderBook, encode_key
from node.persistence.snapshots import snapshots_of
from node.persistence.transaction import AWAIT_AFTER_PERSIST, Transaction, frozen
from node.serialization.messages import KEYED
from node.serialization.schema import ANSWERS

if TYPE_CHECKING:
    from node.persistence.actor import PersistentActor
    from node.persistence.client import Claim
    from node.persistence.service import Persistence

RECLAIM_S, RECLAIM_MAX_S = 0.05, 2.0  # the backoff between claims of a contested stream
CONTESTED_S = 10.0  # fencing events closer than this count as one contest
_URGENT = (StopMark, ChildFailed, SiblingFailed)
_WAKE = Signal()  # makes a fenced actor claim its stream again without a message
_FENCED = "another writer has claimed or erased its stream"
_UNCONFIRMED = (
    "{why}, so this message may or may not have taken effect; repeat it only if it has an "
    "idempotency key or is safe to repeat"
)

AnyCoroutine = Coroutine[Any, Any, object]


class PersistentCell(Cell):
    """A `Cell` that owns one stream of the journal. `bind` must be called before it starts."""

    __slots__ = (
        "_book",
        "_claim",
        "_coroutine",
        "_fences",
        "_is_waiting",
        "_key",
        "_on_settled",
        "_persistence",
        "_progress_at",
        "_receipts",
        "_reminder",
        "_snapshot_seq",
        "_stop_timer",
        "_transaction",
        "name",
        "sequence_number",
    )

    def bind(self, persistence_id: str | None) -> None:
        """Attach the cell to its stream. Raises `ValueError` if it has none, or that is taken."""
        self._persistence: Persistence = self.runtime.persistence()
        self.name: Name = self._persistence.register(self, persistence_id)
        self.sequence_number = self._snapshot_seq = 0
        self._claim: Claim | None = None
        self._book: ReminderBook | None = None
        self._receipts: Receipts | None = None
        self._transaction: Transaction | None = None  # of the running handler or `pre_start`
        self._coroutine: Any = None  # of that handler, if it is async
        self._key: tuple[bytes, bytes] | None = None  # the message's idempotency key and digest
        self._reminder: Entry | None = None  # the reminder being delivered
        self._is_waiting = False  # the first message in the mailbox waits for the journal
        self._on_settled: Callable[[], None] | None = None
        self._progress_at = 0.0  # the start of the current wait for the journal
        self._stop_timer: asyncio.TimerHandle | None = None
        self._fences = (0, 0.0)  # in this contest, and the time of the last one

    @property
    def _instance(self) -> PersistentActor[Any]:
        return cast("PersistentActor[Any]", self.actor)

    @property
    def is_idle(self) -> bool:
        """True if the actor has no work and no unconfirmed commit."""
        return super().is_idle and (self._claim is None or self._claim.is_settled)

    @property
    def silence(self) -> str:
        """Why an ask has no reply yet, for its timeout error."""
        location = self._persistence.client.journal.location
        if self._is_blocked:
            return f"it is waiting for the journal {location}"
        if self.state is State.STARTING and self._claim is None and self.actor is not None:
            return f"it is recovering from the journal {location}"
        return super().silence

    @property
    def _is_blocked(self) -> bool:
        return self._is_waiting or (self._claim is not None and not self._claim.is_settled)

    # The API of `PersistentActor`

    def _writable(self, what: str) -> Transaction:
        transaction = self._transaction
        if transaction is None or self.runtime.check_thread() is not transaction:
            raise PersistError(
                f"{self.path}: cannot {what} here; do it in a handler or in pre_start, and not in "
                f"apply, another hook or another task"
            )
        transaction.check_not_applying(what)
        return transaction

    def persist(self, events: Sequence[object]) -> None:
        """Add events to the transaction and apply them."""
        transaction = self._transaction
        if transaction is None or transaction is not self.runtime.output or transaction.is_applying:
            transaction = self._writable("persist events")
        actor = self._instance
        encoded, size = [], 0
        for event in events:
            encoded.append(pair := records.encode_event(event))
            size += len(pair[1])
            if not isinstance(event, accepted_events(self.cls)):  # type: ignore[arg-type]
                raise PersistError(not_accepted(self.cls, type(event)))
        transaction.reserve(size)
        transaction.events += encoded
        transaction.is_applying = True
        try:
            for event in events:
                self.sequence_number += 1
                actor.apply(event)
        except BaseException as error:
            transaction.error = error  # the state may be half updated, even if this is caught
            raise
        finally:
            transaction.is_applying = False

    def remind(self, key: str, delay_s: float, interval_s: float | None, message: object) -> None:
        """Add a reminder to the transaction."""
        transaction = self._writable("set a reminder")
        self._reminders().set(transaction, encode_key(key), delay_s, interval_s, message)

    def cancel_reminder(self, key: str) -> None:
        """Add the deletion of a reminder to the transaction."""
        self._reminders().cancel(self._writable("cancel a reminder"), encode_key(key))

    def has_reminder(self, key: str) -> bool:
        """Return whether a reminder exists, counting the changes of the current message."""
        return self._reminders().get(encode_key(key), self._transaction) is not None

    def _reminders(self) -> ReminderBook:
        if self._book is None:
            shard = self._persistence.shard_hash(self.name)
            self._book = ReminderBook(self.runtime.loop, shard, self._reminder_due)
        return self._book

    # Start

    def _pre_start(self, actor: Actor) -> None:
        self.sequence_number = 0
        self._hook(self._recover, self._recovered)

    async def _recover(self) -> None:
        async with self._persistence.recoveries:
            found = await recover(self._persistence.client, self.name, self._instance)
        if found.reminders:
            self._reminders().load(self.name, found.reminders, found.loaded_at)
        self._claim = Stream(found.head, self)
        self.sequence_number, self._snapshot_seq = found.head.seq, found.snapshot_seq
        self.runtime.count("journal: recoveries")

    def _recovered(self, error: BaseException | None) -> None:
        if isinstance(error, RecoveryError):
            self._stop_unrecoverable(error)
        elif isinstance(error, StreamErasedError):
            self._replace("its stream was erased")
        elif error is not None:
            self._fail(error, None)
        else:
            self._transaction = transaction = Transaction(self.runtime)
            self._hook(functools.partial(self._call_pre_start, transaction), self._pre_started)

    def _call_pre_start(self, transaction: Transaction) -> object:
        thread = self.runtime.hold_output(transaction)
        try:
            self._coroutine = self._instance.pre_start()
        finally:
            self.runtime.release_output(thread)
        return self._coroutine

    def _pre_started(self, error: BaseException | None) -> None:
        transaction = self._transaction
        if error is None and transaction is not None:
            if transaction.size:
                transaction.later(_nothing, self._wake_up)  # a fenced start must be repeated
            error = self._commit(transaction, None)
        self._started(error)

    def _stop_unrecoverable(self, error: RecoveryError) -> None:
        """Stop without supervision: another instance would meet the same record."""
        self.runtime.count("journal: failed recoveries")
        self.runtime.actor_failed(self, error, "recovery", "stop")
        for item in self.mailbox or ():
            if isinstance(item, Delivery) and item.asker is not None:
                item.asker.fail(_failure(error))
        self._begin_stop(self._stop_reason or StopReason(StopCause.FAILED, describe(error)))

    def _replace(self, why: str, delay_s: float = 0.0) -> None:
        """Start a new instance from the journal. Supervision does not count this."""
        self.state = State.RESTARTING
        self._rebuild(StopReason(StopCause.RESTARTED, why), delay_s)

    # Messages

    def _work(self) -> AnyCoroutine | None:
        mailbox, gate = self.mailbox, self._gate
        for _ in range(BATCH):
            if gate is not None and not self._may_begin(gate):
                return None
            if not mailbox:
                self._scheduled = False
                if self._receipts is not None:
                    self._receipts.trim()
                return None
            if not self._is_ready(mailbox[0]):
                return None
            coroutine = self._handle(mailbox.popleft())
            if coroutine is not None or self.state is not State.RUNNING:
                return coroutine
            if self.look():
                break
        self.runtime.ready(self.turn)
        return None

    def _is_ready(self, item: object) -> bool:
        """Return whether the next item may start. If not, arrange for another turn."""
        claim, client = self._claim, self._persistence.client
        assert claim is not None
        if isinstance(item, _URGENT):
            return True
        if claim.is_fenced:
            self._reclaim()
            return False
        message = item.message if isinstance(item, Delivery | TimerTick) else item
        if (claim.waiting or claim.sent) and (
            claim.is_full or (claim.size and self._may_await(message))
        ):
            pass  # `finished` resumes
        elif client.queue.is_full:
            client.when_space(self._resume)
        elif type(message) in KEYED and not isinstance(item, TimerTick):
            if self._has_receipt(claim, message):
                return True
        else:
            return True
        if claim.is_settled:
            self._progress_at = self.runtime.clock()
        self._is_waiting = True
        return False

    def _may_await(self, message: object) -> bool:
        if isinstance(message, Pipe | Entry):
            return True
        kind = type(message)
        handler = self._behaviour or self._handlers.get(kind) or find_handler(self.cls, kind)
        return _is_async(getattr(handler, "__func__", handler))

    def _has_receipt(self, claim: Claim, message: object) -> bool:
        try:
            key = key_of(message)
        except IdempotencyKeyError:
            return True  # `_replay_receipt` reports it
        if self._receipts is None:
            self._receipts = Receipts()
        if key is None or key in self._receipts:
            return True
        client = self._persistence.client
        self._receipts.look_up(client, claim.head, self.mailbox or (), self._resume)
        return False

    def _resume(self) -> None:
        if self._is_waiting:
            self._is_waiting = False
            self.runtime.ready(self.turn)

    def _wake_urgently(self) -> None:
        self._resume()
        super()._wake_urgently()

    def _handle(self, item: object) -> AnyCoroutine | None:
        """Run the handler of one item, and return its coroutine if it is async."""
        reminder = item if type(item) is Entry else None
        if reminder is not None:
            if not self._reminders().is_current(reminder):
                return None
            item = self._reminders().message_of(reminder)
        message, handler = (None, None) if item is _WAKE else self._open(item)
        if handler is None:
            if reminder is not None:
                self._reminders().failed(reminder)
            return None
        runtime = self.runtime
        transaction = self._transaction = Transaction(runtime, self._asker)
        self.current, self._asker, self._reminder = item, cast(Any, transaction), reminder
        is_keyed = type(message) in KEYED and not (reminder or isinstance(item, Signal | Pipe))
        thread = runtime.hold_output(transaction)
        try:
            result = None
            if reminder is not None:
                self._reminders().consume(transaction, reminder)
            if not (is_keyed and self._replay_receipt(transaction, message)):
                result = handler(self.actor, message)
        except BaseException as error:  # noqa: BLE001 - user code; supervision decides
            transaction.error = error
        finally:
            runtime.release_output(thread)
        if type(result) is CoroutineType:
            self._coroutine = result
            assert self._claim is not None
            return self._after_commits(result) if self._claim.size else result
        if (failure := self._commit(transaction, result)) is not None:
            self._fail(failure, message)
        return None

    async def _after_commits(self, coroutine: AnyCoroutine) -> object:
        """Delay the coroutine of a handler that `_may_await` took for a plain function."""
        try:
            settled = self.runtime.loop.create_future()
            self._on_settled = lambda: None if settled.done() else settled.set_result(None)
            if self._is_blocked:
                await settled
            return None if self._claim is None or self._claim.is_fenced else await coroutine
        finally:
            coroutine.close()

    async def _drive(  # type: ignore[override]
        self,
        runner: HandlerTask,
        coroutine: AnyCoroutine,
        begin_step: Callable[[], None],
        end_step: Callable[[], object],
    ) -> object:
        """Gate the output of each step of an async handler or `pre_start`, and commit a handler."""
        runtime, transaction = self.runtime, self._transaction
        if transaction is None:
            return await drive(runner, coroutine, begin_step, end_step)
        thread = runtime.hold_output(transaction)

        def begin() -> None:
            nonlocal thread
            begin_step()
            thread = runtime.hold_output(transaction)

        def end() -> None:
            runtime.release_output(thread)
            end_step()
            is_suspended = self._coroutine is not None and self._coroutine.cr_frame is not None
            if transaction.events and is_suspended and transaction.error is None:
                transaction.error = PersistError(AWAIT_AFTER_PERSIST)
                runtime.loop.call_soon(cancel)

        def cancel() -> None:
            if self._transaction is transaction:
                runner.cancel_now()

        result = await drive(runner, coroutine, begin, end)
        if transaction.error is not None:
            return Failed(transaction.error)
        is_handler = self.state is State.RUNNING and self._transaction is transaction
        if is_handler and type(result) is not Failed:
            failure = self._commit(transaction, result)
            return None if failure is None else Failed(failure)
        return result

    def _replay_receipt(self, transaction: Transaction, message: object) -> bool:
        """Answer a keyed message from its receipt, or return False if its handler must run."""
        try:
            key = key_of(message)
            if key is None:
                return False
            assert self._receipts is not None
            found, digest = self._receipts.get(key), digest_of(message)
            if found is None:
                self._key = key, digest
                return False
            if isinstance(found, JournalDamagedError):
                raise found
            if found.digest != digest:
                raise IdempotencyKeyError(
                    f"the idempotency key {key.decode(errors='replace')!r} was already used for a "
                    f"different message to {self.name}; use a new key for each request"
                )
            self.runtime.count("journal: repeated keys")
            self.answer(records.decode_answer(type(message), found.answer))
        except ActorFailedError as stored:
            self._asker = None
            transaction.fail(stored)
        except TenureError as error:
            self.fail_message(error)
        return True

    # Commits

    def _commit(self, transaction: Transaction, result: object) -> BaseException | None:
        """Submit the transaction of a handler that returned, or return why it has failed."""
        if transaction.error is not None:
            return transaction.error
        try:
            if self._asker is not None:
                self._asker = None
                if transaction.asker is not None or self._key is not None:
                    transaction.answer(result)
            if self._key is not None:
                self._add_receipt(transaction, *self._key)
            elif transaction.has_reply and transaction.failure is None:
                schema = ANSWERS[type(self._message())]
                if not schema.takes_any:
                    schema.check(transaction.reply)
        except (TenureError, RecursionError) as error:
            return error
        if transaction.reminded is not None:
            self._reminders().commit(transaction)
        every = self._instance.snapshot_every
        if every is not None and self.sequence_number - self._snapshot_seq >= every:
            self._add_snapshot(transaction)
        self._transaction = self._coroutine = self._key = self._reminder = None
        if transaction.size or transaction.has_reply or transaction.actions:
            self._submit(transaction)
        return None

    def _add_receipt(self, transaction: Transaction, key: bytes, digest: bytes) -> None:
        failure = transaction.failure
        if transaction.has_reply and failure is None:
            answer = records.encode_answer(type(self._message()), transaction.reply)
        elif not transaction.size:
            return  # nothing took effect here, so a repeat may run the handler
        elif isinstance(failure, ActorFailedError):
            answer = records.encode_failure(failure.type_name, failure.text)
        else:
            why = "this message took effect before, but this actor did not reply to it"
            answer = records.encode_failure(IdempotencyKeyError.__name__, why)
        transaction.reserve(len(key) + len(answer))
        transaction.receipts = {key: Receipt(digest, answer)}
        assert self._receipts is not None
        self._receipts.wrote(key, transaction.receipts[key])

    def _add_snapshot(self, transaction: Transaction) -> None:
        self._snapshot_seq = self.sequence_number
        snapshots = snapshots_of(self._instance)
        try:
            if isinstance(snapshots, str):
                raise MessageError(snapshots)
            transaction.snapshot = snapshots.take(self._instance.state, self.sequence_number)
        except MessageError as error:
            self.runtime.count("journal: snapshots skipped")
            text = "cannot take a snapshot, so recovery replays more events"
            self.runtime.log(text, self.path, error=str(error))
        else:
            self.runtime.count("journal: snapshots")
            transaction.size += len(transaction.snapshot.data)

    def _submit(self, transaction: Transaction) -> None:
        claim = self._claim
        if claim is None or claim.is_fenced:
            transaction.abandon(self._unconfirmed(_FENCED))
            return
        if not (claim.waiting or claim.sent):
            self._progress_at = self.runtime.looked_at
        self._persistence.client.commit(claim, transaction)

    def finished(self, changes: Sequence[Transaction], *, is_durable: bool) -> None:
        """Release the output of confirmed transactions, or discard that of dropped ones."""
        if is_durable:
            for transaction in changes:
                if transaction.receipts and self._receipts is not None:
                    self._receipts.confirmed(transaction.receipts)
                try:
                    transaction.release()
                except MessageError as error:
                    self.runtime.actor_failed(self, error, "answer", "resume")
        else:
            self._discard(changes, _FENCED)
        self._advance()

    def _advance(self) -> None:
        if self._is_waiting:
            self._resume()
        if self._claim is not None and not self._claim.is_settled:
            self._progress_at = self.runtime.clock()
        elif self._on_settled is not None:
            settled, self._on_settled = self._on_settled, None
            settled()

    def _discard(self, changes: Sequence[Transaction], why: str) -> None:
        if changes:
            text = f"a persistent actor dropped unconfirmed messages: {why}"
            self.runtime.log(text, self.path, level=logging.WARNING, messages=len(changes))
        for transaction in changes:
            transaction.abandon(self._unconfirmed(why))

    def _unconfirmed(self, why: str) -> TenureError:
        return AuthorityLostError(f"{self.path}: {_UNCONFIRMED.format(why=why)}")

    def _reclaim(self) -> None:
        if self._stop_reason is not None and self._hand_over is not None:
            self._begin_stop(self._stop_reason)  # its successor handles the remaining messages
            return
        now, (count, last_at) = self.runtime.clock(), self._fences
        count = count if now - last_at < CONTESTED_S else 0
        self._fences = count + 1, now
        delay_s = min(RECLAIM_S * 2.0 ** min(count - 1, 10), RECLAIM_MAX_S) if count else 0.0
        self._replace("it was fenced", delay_s * self.runtime.rng.uniform(0.5, 1.0))

    def give_up(self, why: str = "it stopped before the journal confirmed its commits") -> None:
        """Treat the claim as lost, and fail the messages whose commits are not confirmed."""
        if self._claim is not None:
            self._discard(self._persistence.client.give_up(self._claim), why)
            self._advance()

    # Failures

    def _fail(self, error: BaseException, message: object, during: str = "") -> None:
        transaction = self._transaction
        if transaction is None or self._is_loss(error):
            super()._fail(error, message, during)
            return
        self._asker = None
        is_dirty = self._roll_back(transaction, _failure(error))
        super()._fail(error, message, during)
        if is_dirty and self.state is State.RUNNING:
            self._replace("its handler failed after persist()")

    def _stopped_early(self, why: Why = Why.STOPPED_EARLY) -> None:
        transaction, is_dirty = self._transaction, False
        if transaction is not None:
            self._asker, transaction.asker = transaction.asker, None
            is_dirty = self._roll_back(transaction, None)
        super()._stopped_early(why)
        if is_dirty and self._claim is not None:
            # Earlier commits must finish, but this instance's state is ahead of them.
            self._ensure_mailbox().appendleft(
                SiblingFailed(
                    PersistError("its handler was interrupted after persist()"),
                    0.0,
                    StopReason(StopCause.RESTARTED, "its handler was interrupted after persist()"),
                    self.actor,
                )
            )

    def _put_back(self, coroutine: AnyCoroutine) -> bool:
        transaction = self._transaction
        if transaction is None or self._reminder is not None or not super()._put_back(coroutine):
            return False
        self._roll_back(transaction, None)
        return True

    def _roll_back(self, transaction: Transaction, failure: TenureError | None) -> bool:
        """Discard a transaction, and return whether it had changed the state."""
        is_dirty, reminder = bool(transaction.events), self._reminder
        self._transaction = self._coroutine = self._key = self._reminder = None
        transaction.roll_back()
        if reminder is not None:
            self._reminders().failed(reminder)
        if failure is not None and transaction.asker is not None:
            transaction.fail(failure)
            self._submit(transaction)
        return is_dirty

    # Output other than tells and replies

    def reply(self, value: object) -> None:
        """Set the reply. The journal's fencing takes the place of the check of authority."""
        self.answer(value)

    def forward(self, refs: Iterable[ActorRef[Any]], message: object | None) -> None:
        """Forward the current message once its commit is durable."""
        transaction, targets = self._transaction, tuple(refs)
        if transaction is None:
            super().forward(targets, message)
            return
        content = self._message() if message is None else frozen(message)
        sender = self.current.sender if isinstance(self.current, Delivery) else None
        for ref in targets:
            transaction.check_sendable(ref, content, sender)
        asker = transaction.asker if self._asker is not None else None
        self._asker = None
        for ref in targets:
            delivery = Delivery(content, sender, asker, ref.path, ref.uid)
            transaction.later(functools.partial(self.runtime.send, ref, delivery))

    def stash_current(self) -> None:
        """Stash the current message without using up its key. A reminder backs off instead."""
        transaction, reminder = self._transaction, self._reminder
        self._key = self._reminder = None
        if transaction is not None:
            transaction.asker = None
        if transaction is not None and reminder is not None:
            self._reminders().put_back(transaction, reminder)
        else:
            super().stash_current()

    def pipe(
        self,
        awaitable: Awaitable[Any],
        on_result: Callable[[Any], object] | None,
        on_error: Callable[[Exception], object] | None,
    ) -> None:
        """Start a pipe once the current commit is durable."""

        def discard() -> None:
            if isinstance(awaitable, Coroutine):
                awaitable.close()

        def start() -> None:
            if self.state in (State.RUNNING, State.STARTING):
                Cell.pipe(self, awaitable, on_result, on_error)
            else:
                discard()

        if self._transaction is None:
            super().pipe(awaitable, on_result, on_error)
        else:
            self._transaction.later(start, discard)

    # Reminders

    def _reminder_due(self, entry: Entry) -> None:
        """Deliver a reminder behind the commit that set it, and only if the claim still holds."""
        self._check_claim(functools.partial(self.push, entry))

    def wake(self) -> None:
        """React to the journal listing a due reminder, which another writer may have set."""
        is_known = self._book is not None and self._book.has_due(within_s=1.0)
        if self.state is State.RUNNING and self._claim and (self._claim.is_fenced or not is_known):
            self._check_claim(_nothing)

    def _check_claim(self, then: Callable[[], None]) -> None:
        check = Transaction(self.runtime)
        check.later(then, self._wake_up)
        self._submit(check)

    def _wake_up(self) -> None:
        self.push(_WAKE)

    # Stopping

    def order_stop(self, reason: StopReason, *, drain: bool = True) -> None:
        """Stop as any actor does, but wait for the journal for at most the stop timeout."""
        super().order_stop(reason, drain=drain)
        self._limit_wait()

    def kill(self, reason: StopReason) -> None:
        """Stop without waiting for the journal."""
        super().kill(reason)
        self.give_up()

    def end_now(self, reason: StopReason) -> None:
        """Stop within this call, without waiting for the journal."""
        self._is_forced = self.closed = True
        self.give_up()
        super().end_now(reason)

    def _end_dependents(self, reason: StopReason, then: Callable[[], None]) -> None:
        """End an instance, after its commits, so that its output precedes that of `post_stop`."""
        if self._transaction is not None:
            self._roll_back(self._transaction, None)
        if self._book is not None:
            self._book.clear()
        if self._receipts is not None:
            self._receipts.cancel()
        self._is_waiting, self._receipts, self._on_settled = False, None, None

        def settled() -> None:
            self._claim = None
            Cell._end_dependents(self, reason, then)

        if not self._is_blocked:
            settled()
            return
        self._on_settled = settled
        if self._is_forced:
            self.give_up()
        elif self.closed:
            self._limit_wait()

    def _limit_wait(self, delay_s: float | None = None) -> None:
        if self._stop_timer is None and self.state is not State.STOPPED:
            delay_s = delay_s or self.runtime.stop_timeout_s
            self._stop_timer = self.runtime.loop.call_later(delay_s, self._check_wait)

    def _check_wait(self) -> None:
        self._stop_timer = None
        left_s = self._progress_at + self.runtime.stop_timeout_s - self.runtime.clock()
        if not self._is_blocked or left_s > 0.001:
            self._limit_wait(left_s if self._is_blocked else None)
            return
        assert self._stop_reason is not None
        super().order_stop(self._stop_reason, drain=False)
        self.give_up()

    def _terminated(self, error: BaseException | None) -> None:
        if self._stop_timer is not None:
            self._stop_timer.cancel()
        self._persistence.unregister(self)
        super()._terminated(error)


@functools.lru_cache(maxsize=4096)
def _is_async(handler: object) -> bool:
    return inspect.iscoroutinefunction(handler)


def _failure(error: BaseException) -> ActorFailedError:
    return ActorFailedError(type(error).__name__, failure_text(error))


def _nothing() -> None:
    pass
