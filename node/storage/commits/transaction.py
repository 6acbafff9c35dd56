"""What one message changes, and the output that is held back until those changes are durable."""

from __future__ import annotations

import functools
from dataclasses import dataclass, field
from operator import methodcaller
from typing import TYPE_CHECKING, Any

from node.actors.call import CHILDREN, Action, Call
from node.actors.events import Why
from node.actors.mailbox import Delivery, Signal
from node.errors import MailboxFullError, MessageError, TenureError
from node.journal.store import Event, Hold, Receipt, Reminder, Snapshot
from node.serialization.freezing import IMMUTABLE, frozen
from node.serialization.payloads import require_wire_name
from node.serialization.schema import CHECKS
from node.storage.commits.queue import Extras
from node.storage.errors import PersistError

if TYPE_CHECKING:
    from node.actors.ref import ActorRef
    from node.actors.reporting.tracer import EndSpan
    from node.actors.runtime import Runtime

COMMIT_BYTES_MAX = 1 << 20
AWAIT_AFTER_PERSIST = (
    "a handler awaited after persist(), so nothing of this message was written; await first and "
    "persist last, and leave what must follow the commit to outbox.send or jobs.start"
)
IN_A_QUERY = "its message has read_only=True; do that in the handler of a command"


class StoredMessage(Signal):
    """A mailbox item that is never handed over: its source sends it again to the next instance.

    A reminder, a job's progress and a message from an outbox all run in an ordinary transaction.
    The executor tells them through these methods how it ends.
    """

    __slots__ = ()

    @property
    def origin(self) -> bytes:
        """What all deliveries of this message share, and no other message; empty if nothing."""
        return b""

    def holder(self, stream: int) -> Hold | None:
        """Return the row that sends this message again, given the id of its actor's stream."""
        return None

    def open(self) -> object:
        """Return the message for the handler, or None if there is nothing to handle."""
        raise NotImplementedError

    def begin(self, transaction: Transaction) -> None:
        """Prepare the handler's transaction. With an asker, the handler's failure is its reply."""

    def end(self, transaction: Transaction, *, has_returned: bool) -> None:
        """Complete a transaction that is about to be submitted."""

    def put_back(self, transaction: Transaction | None, why: str) -> None:
        """Note that the message was not handled. Without a transaction, it has no handler."""
        raise NotImplementedError


@dataclass(slots=True, eq=False, repr=False)
class Transaction(Call):
    """The call of a persistent actor: one message or hook, with its changes and its held output.

    While the actor's code runs, it is also the runtime's `OutputGate`, which tells pass.
    """

    runtime: Runtime = field(init=False)
    policy: Any = None  # the `StatePolicy` of the state that its handler or hook runs on
    execution: Any = None  # the `HandlerExecution` of a handler that may change something
    # What it writes, as a `node.storage.commits.queue.Change`.
    events: list[Event] = field(default_factory=list)
    receipts: dict[bytes, Receipt] | None = None
    unused_key: bytes | None = None
    work_rows: dict[bytes, Reminder | None] | None = None
    snapshot: Snapshot | None = None
    superseded: int = 0
    extras: Extras | None = None
    size: int = 0
    limit: int = COMMIT_BYTES_MAX  # of `size`
    # What leaves after the commit: the arguments of `emit`, and then the value or the failure.
    actions: list[tuple[Action, Action | None, object]] | None = None
    has_reply: bool = False
    value: object = None
    failure: TenureError | None = None
    error: BaseException | None = None  # fails the message even if the handler has caught it
    is_applying: bool = False
    is_ending: bool = False  # of `pre_restart` or `post_stop`, which can only send
    is_query: bool = False  # of a read-only message, which can only send and reply
    is_from_memory: bool = False  # a query that sees only what is confirmed, so nothing is held
    to_repeat: object = None  # its message, if that is handled again after a fence
    end_span: EndSpan | None = None  # of its commit, if the ask is traced
    coroutine: Any = None  # of an async handler
    began_at: float | None = None  # when its handler was called
    call: Event | None = None  # for the history: its message, before the handler could change it
    key: tuple[bytes, bytes, bytes | None] | None = None  # with digest and fingerprint
    stored: StoredMessage | None = None  # the stored work that the message comes from
    work_changes: dict[bytes, Any] | None = None  # the `WorkItem`s of `work_rows`
    work_index: Any = None  # the `RowIndex` of `work_changes`, once that has been searched
    deferred: list[Action] | None = None  # changes that are decided when the handler returns

    def __post_init__(self) -> None:
        self.runtime = self.cell.runtime

    def reserve(self, size: int) -> None:
        """Count bytes towards the commit. Raises `PersistError` beyond the limit."""
        if self.size + size > self.limit:
            raise PersistError(
                f"this message would write {self.size + size} bytes, and the limit is "
                f"{self.limit}; store large data elsewhere and persist a reference to it"
            )
        self.size += size

    def extend(self, size: int) -> Extras:
        """Count bytes towards the commit, and return the parts of it that few messages have."""
        self.reserve(size)
        return self.ensure_extras()

    def ensure_extras(self) -> Extras:
        """Return `extras`, for what the runtime stores beside a message's limit."""
        if self.extras is None:
            self.extras = Extras()
        return self.extras

    def add_receipt(self, key: bytes, receipt: Receipt) -> None:
        """Store a receipt, which the message's limit does not include."""
        if self.receipts is None:
            self.receipts = {}
        self.receipts[key] = receipt
        self.size += len(receipt.answer) + len(receipt.digest)

    def hold_receipt(self, key: bytes, hold: Hold) -> None:
        """Keep one of this transaction's receipts for as long as a row exists."""
        self.ensure_extras().holds[key] = hold

    def put_back(self, why: str) -> None:
        """Tell the stored message, if any, that it was not handled. It is then not answered."""
        stored, self.stored = self.stored, None
        if stored is not None:
            self.asker = self.key = None
            stored.put_back(self, why)

    # As a call

    def emit(self, action: Action, undo: Action | None = None, target: object = None) -> None:
        """Hold an effect until the commit is durable, or until `run_now(target)`."""
        if target is CHILDREN:
            if self.runtime.output is not self:  # from another task, which the handler may await
                action()
                return
            if self.is_applying and undo is not None:
                undo()
            self.check_not_applying("spawn actors")
        if self.actions is None:
            self.actions = []
        self.actions.append((action, undo, target))

    def run_now(self, target: object) -> None:
        """Run the held actions for `target`. The state must be durable, and the gate released."""
        held = self.actions or []
        self.actions = [each for each in held if each[2] != target] or None
        for action, _, its_target in held:
            if its_target == target:
                self.runtime.isolate(action)

    def outgoing(self, delivery: Delivery, ref: ActorRef[Any], *, is_new: bool) -> None:
        if is_new:
            delivery.message = frozen(delivery.message)
        self.check_sendable(ref, delivery.message, delivery.sender)

    def answer(self, value: object) -> None:
        """Hold the reply."""
        if self.owes_reply:
            self.owes_reply = False
            self.has_reply = True
            self.value = value if type(value) in IMMUTABLE else frozen(value)
            if self.key is None and not self.is_query and self.asker and self.asker.request:
                self.keep(methodcaller("answer", self.value), self.value)

    reply = answer  # the journal's fencing takes the place of the check of authority

    def fail(self, error: TenureError) -> None:
        """Hold a failure, which may reveal state just as a reply does."""
        if self.owes_reply:
            self.owes_reply = False
            self.has_reply = True
            self.failure = error
            if self.key is None:
                self.keep_failure(error)

    @property
    def can_repeat(self) -> bool:
        """See `Call`. Stored work repeats its message by itself."""
        return self.stored is None

    def drop(self, why: Why) -> None:
        """See `Call`. Stored work stays due."""
        self.put_back("its handler called unhandled()")
        Call.drop(self, why)  # `super()` does not work in a dataclass with slots

    def stash(self) -> None:
        """Stash the message without using up its key. Stored work backs off instead."""
        self.to_repeat = None
        self.asker = self.key = None
        if self.stored is None:
            Call.stash(self)
        why = "its handler stashed it"
        self.put_back(why if self.execution is None else self.execution.explained(why))

    # As the output gate

    def hold(self, ref: ActorRef[Any], message: object, sender: ActorRef[Any] | None) -> None:
        """Hold a tell, but raise its errors now."""
        self.check_not_applying("send messages")
        self.check_sendable(ref, message, sender)
        self.emit(functools.partial(self._tell, ref, frozen(message), sender), target=ref)

    def before_await(self, ref: ActorRef[Any]) -> None:
        """Prepare for an ask or `send`, which leaves now. It must not reveal events that are not
        durable, nor overtake the tells to its recipient."""
        self.check_not_applying("send messages")
        executor: Any = self.cell.executor
        if why := executor.why_cannot_await(self):
            self.error = PersistError(why)
            raise self.error
        if self.actions and not self.is_ending:
            self.runtime.release_output(0)
            self.run_now(ref)
            self.runtime.hold_output(self)

    def check_not_applying(self, what: str) -> None:
        """Raise `PersistError` inside `apply`, whose effects every replay would repeat."""
        if self.is_applying:
            raise PersistError(f"apply() must not {what}; do that in the handler")

    def check_sendable(
        self, ref: ActorRef[Any], message: object, sender: ActorRef[Any] | None
    ) -> None:
        """Raise the `MessageError` that sending would raise."""
        CHECKS[type(message)](message)
        if not ref.is_local or self.runtime.router(ref.path, ref.uid) is not None:
            require_wire_name(type(message))
            self.runtime.remote.check(Delivery(message, sender, None, ref.path, ref.uid))

    def _tell(self, ref: ActorRef[Any], message: object, sender: ActorRef[Any] | None) -> None:
        try:
            ref.tell(message, sender)
        except MailboxFullError:
            pass  # it is a dead letter already
        except MessageError as error:
            self.runtime.log("cannot send a message after its commit", ref.path, error=str(error))

    # Outcomes

    def release(self) -> None:
        """Send the output."""
        if self.end_span is not None:
            self.end_span(None)
        if self.actions is not None:
            for action, _, _ in self.actions:
                self.runtime.isolate(action)
        if not self.has_reply or self.asker is None:
            return
        try:
            if self.failure is None:
                self.asker.answer(self.value)
            else:
                self.asker.fail(self.failure)
        except MessageError as error:  # the reply cannot be serialized
            self.runtime.diagnostics.actor_failed(self.cell.path, error, "answer", "resume")

    def abandon(self, error: TenureError) -> None:
        """Discard the output, and fail the ask with `error`."""
        if self.end_span is not None:
            self.end_span(error)
        self.roll_back()
        if self.asker is not None:
            self.asker.fail(error)

    def roll_back(self) -> None:
        """Discard the changes and the held messages."""
        actions, self.actions = self.actions, None
        self.events = []
        self.size = self.superseded = 0
        self.receipts = self.work_rows = self.work_changes = self.snapshot = self.extras = None
        self.work_index = None
        for _, undo, _ in actions or ():
            if undo is not None:
                self.runtime.isolate(undo)
