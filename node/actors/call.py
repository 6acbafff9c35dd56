"""One message in progress, and the effects that its handler has through `Context`.

Every effect leaves through `Call.emit`, and the reply through `answer` or `fail`. Here they leave
at once. An executor's subclass holds them back, so no effect needs to know about persistence.
"""

import math
from collections.abc import Awaitable, Callable, Coroutine, Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any

from node.actors.calls.ask import Asker
from node.actors.cell import Cell
from node.actors.events import Why
from node.actors.flow.credits import cost_of
from node.actors.gating.guard import Guard
from node.actors.mailbox import Delivery, message_of
from node.actors.parts import State
from node.actors.pipe import Pipe
from node.actors.ref import ActorRef
from node.actors.reporting.diagnostics import ask_error
from node.actors.supervision import StopCause, StopMode, StopReason, failure_for_asker
from node.errors import MAY_BE_DONE, ActorFailedError, AuthorityLostError, MessageError, TenureError
from node.serialization.domain_errors import DomainError
from node.serialization.messages import READ_ONLY
from node.serialization.schema import CHECKS

PIPES_MAX = 10_000
KEPT_BYTES = 1000  # the overhead of an outcome that is kept
CHILDREN = sentinel("CHILDREN")  # the target of the effects that start children
_ALIVE = (State.RUNNING, State.STARTING)
_NOT_COMMITTED = StopReason(StopCause.STOPPED, "the message that spawned it was not committed")

Action = Callable[[], object]


@dataclass(slots=True, eq=False, repr=False)
class Call:
    """What `cell` is doing for one message, or for a hook."""

    cell: Cell
    item: object = None  # as it was in the mailbox
    asker: Asker | None = None
    # Cleared by whatever settles the reply or passes it on, so an ask gets at most one. In a
    # transaction a tell owes one too, because its receipt stores it.
    owes_reply: bool = False

    @staticmethod
    def of(cell: Cell) -> Call:
        """Return the cell's current call. Without an executor, it is created on first use."""
        reply_to, item = cell.reply_to, cell.current
        if isinstance(reply_to, Call):
            return reply_to
        if reply_to is None or not isinstance(item, Delivery):
            return Call(cell, item)  # it has no state, so the cell need not keep it
        call = cell.reply_to = Call(cell, item, item.asker, owes_reply=True)
        return call

    @property
    def can_repeat(self) -> bool:
        """Whether the message may return to the mailbox if its handler has not begun."""
        return True

    # What an executor replaces

    def emit(self, action: Action, undo: Action | None = None, target: object = None) -> None:
        """Perform an effect. If it is held back and then discarded, `undo` runs instead.

        `target` names what the handler might wait for next: a ref, or `CHILDREN`.
        """
        action()

    def outgoing(self, delivery: Delivery, ref: ActorRef[Any], *, is_new: bool) -> None:
        """Prepare a delivery for `emit`, and raise `MessageError` while the handler can see it."""
        if is_new and ref._cell is None:
            CHECKS[type(delivery.message)](delivery.message)

    def answer(self, value: object) -> None:
        """Send the reply, if it is still owed. Raises `MessageError` for one of the wrong type."""
        if self.owes_reply and self.asker is not None:
            self.owes_reply = False
            self.keep(lambda call: call.answer(value), value)
            self.asker.answer(value)

    def fail(self, error: TenureError) -> None:
        """Fail the ask, if its reply is still owed."""
        if self.owes_reply and self.asker is not None:
            self.owes_reply = False
            self.keep_failure(error)
            self.asker.fail(error)

    # The outcomes of a message

    def keep(self, outcome: Callable[[Call], object], content: object) -> None:
        """Give later copies of a keyed ask the same `outcome`, which holds on to `content`."""
        asker, runtime = self.asker, self.cell.runtime
        if asker is None or asker.request is None or type(message_of(self.item)) in READ_ONLY:
            return

        def repeat(actor: Any) -> None:
            outcome(Call.of(actor.context._cell))

        path, message, size = self.cell.path, message_of(self.item), KEPT_BYTES + cost_of(content)
        forget = runtime.outcomes.keep(path, message, asker, repeat, size)
        self.emit(partial(runtime.sweeper.watch, runtime.outcomes), forget)

    def keep_failure(self, error: TenureError) -> None:
        """Like `keep`, if the error is the handler's."""
        if isinstance(error, DomainError | ActorFailedError):
            self.keep(lambda call: call.fail(error), str(error))

    def reply(self, value: object) -> None:
        """Like `answer`, but a coroutine's reply waits for authority, and fails without it."""
        cell, gate, asker = self.cell, self.cell.gate, self.asker
        if asker is None or not self.owes_reply:
            return
        self.owes_reply = False

        def send(*, is_allowed: bool) -> None:
            if not is_allowed:
                cell.runtime.count("authority: answers dropped")
                asker.fail(AuthorityLostError(f"{cell.path}: {MAY_BE_DONE}"))
                return
            self.keep(lambda call: call.answer(value), value)
            try:
                asker.answer(value)
            except MessageError as error:
                cell.runtime.actor_failed(cell, error, "answer", "resume")

        if gate is None or not gate.is_in_coroutine or gate.authority.is_open:
            send(is_allowed=True)
            return
        _, driven = cell.lifecycle.running or (None, None)
        if cell.closed or (type(driven) is Guard and driven.is_lost):
            send(is_allowed=False)
        else:
            cell.tasks.after_suspension(lambda: send(is_allowed=gate.authority.is_open))

    def reject(self, error: Exception) -> None:
        """Fail the ask without supervision. The error is reported, unless it is a refusal."""
        is_refusal = isinstance(error, DomainError) and self.owes_reply and self.asker is not None
        self.fail(failure_for_asker(error))
        runtime = self.cell.runtime
        if is_refusal:
            runtime.count("domain errors")
        else:
            runtime.actor_failed(self.cell, error, type(message_of(self.item)).__name__, "resume")

    def drop(self, why: Why) -> None:
        """Make the message a dead letter. Its ask fails, unless it was answered or passed on."""
        item, path = self.item, self.cell.path
        letter = message_of(item)
        if isinstance(item, Delivery):
            self.fail(ask_error(item.message, path, why, ""))
            letter = item.redirect(item.path, item.uid, None)
        self.owes_reply = False
        self.cell.runtime.dead_letter(letter, path, why)

    def stash(self) -> None:
        """Set the message aside, with the reply that it is owed."""
        item, limits = self.item, self.cell.ensure_limits()
        if not isinstance(item, Delivery):
            item = message_of(item)
        elif item.asker is not None:
            limits.watch()
            if not self.owes_reply:
                item.asker.late_at = math.inf  # the caller has a reply, and expects the work
        self.owes_reply = False
        limits.stash(item)

    def forward(self, refs: Iterable[ActorRef[Any]], message: object | None) -> None:
        """Pass the message, or `message` instead, on with its sender and the duty to reply."""
        cell, item, runtime = self.cell, self.item, self.cell.runtime
        asker, copies = self.asker if self.owes_reply else None, []
        content = message_of(item) if message is None else message
        for ref in refs:
            if type(item) is Delivery:
                copy = item.redirect(ref.path, ref.uid, asker)
                copy.is_backlog = False
                if content is not item.message:
                    copy.message = content
                    copy.original = None
            else:
                copy = Delivery(content, None, None, ref.path, ref.uid)
            self.outgoing(copy, ref, is_new=message is not None)
            copies.append((ref, copy))
        for ref, copy in copies:
            if ref._cell is not None and ref._cell.parent is cell:
                copy.credit = runtime.windows.reclaim(item)  # `send` waits for the child too
            undo = None if copy.credit is None else copy.credit.release
            self.emit(partial(runtime.send, ref, copy), undo)
        if self.owes_reply:  # not reached if a copy could not be serialized
            targets = [ref for ref, _ in copies]
            self.keep(lambda call: call.forward(targets, message), message)
        self.owes_reply = False

    # Other effects

    def spawn(self, cls: type[Any], args: tuple[object, ...], **options: Any) -> ActorRef[Any]:
        """Create a child, whose start is an effect. Raises `RuntimeError` in an ending instance."""
        cell = self.cell
        if cell.state not in _ALIVE:
            raise RuntimeError(
                f"{cell.path} is {cell.state.value} and cannot spawn {cls.__name__}; spawn from "
                f"its constructor, pre_start or a handler"
            )
        child = cell.runtime.create_cell(cls, args, cell, **options)
        cell.ensure_dependents().children[child.path] = child
        undo = partial(child.stop, _NOT_COMMITTED, StopMode.ABANDON)
        self.emit(partial(cell.runtime.ready, child.begin), undo, CHILDREN)
        return child.ref

    def pipe(
        self,
        awaitable: Awaitable[Any],
        on_result: Callable[[Any], object] | None,
        on_error: Callable[[Exception], object] | None,
    ) -> None:
        """Run `awaitable` in its own task; see `Context.pipe_to_self`."""
        cell = self.cell

        def discard() -> None:
            if isinstance(awaitable, Coroutine):
                awaitable.close()

        def start() -> None:
            pipes = cell.ensure_dependents().pipes
            if cell.state in _ALIVE and len(pipes) < PIPES_MAX:
                pipes[Pipe(cell, awaitable, on_result, on_error)] = None
                return
            discard()
            if cell.state in _ALIVE:
                text = f"{cell.path} already has {PIPES_MAX} pipes; wait for some to finish"
                raise RuntimeError(text)

        if cell.state not in _ALIVE:
            discard()
            raise RuntimeError(
                f"{cell.path} is {cell.state.value} and cannot start a pipe; call pipe_to_self "
                f"from its constructor, pre_start or a handler"
            )
        self.emit(start, discard)
