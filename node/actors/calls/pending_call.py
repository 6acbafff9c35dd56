"""A pending call: a query or a keyed ask, which is sent until it has an outcome or times out.

The caller keeps one `PendingCall`, which owns the deadline and is itself the first copy. Most calls
need nothing else. An error or a long wait adds its `Retries`, which send any further copies.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from math import inf
from threading import get_ident
from typing import TYPE_CHECKING, Any, ClassVar

from gossip.membership import NodeId
from node.actors.calls import dated_keys
from node.actors.calls.ask import (
    COPY_BYTES,
    REQUEST_BYTES,
    TIMEOUT_MAX_S,
    WITHDRAWN,
    LocalAsk,
    invalid_timeout,
)
from node.actors.calls.copies import Copy
from node.actors.calls.dated_keys import UNASSIGNED, new_key
from node.actors.calls.execution import EXECUTION, Execution, cancel_caller
from node.actors.calls.posts import Post
from node.actors.calls.retrying import Retries
from node.actors.gating.hook import DETACHED, GATED_CELL
from node.actors.mailbox import Delivery
from node.actors.overload.limit import BURST
from node.actors.overload.tickets import (
    FIRST_SERIES,
    SERIES_BITS,
    UNORDERED,
    NotAdmittedError,
    Recipient,
)
from node.actors.overload.waiting import FAILS_FAST
from node.errors import DeadActorError, MessageError, OverloadedError, TenureError
from node.serialization.calls import KEY_FIELD
from node.serialization.messages import READ_ONLY
from node.serialization.schema import ANSWERS, CHECKS

if TYPE_CHECKING:
    from node.actors.cell import Cell
    from node.actors.ref import ActorRef
    from node.actors.runtime import Runtime

# A waiting call is not sent with less time left. With less than `SPARE_S` it yields to later calls.
NEEDED_S, SPARE_S = 0.25, 2.5
_ID_BYTES = REQUEST_BYTES + COPY_BYTES


@dataclass(slots=True, eq=False, repr=False)
class PendingCall(Copy):
    """A call and its first copy. `future`, `value` and `error` are those of the whole call."""

    is_measured: ClassVar[bool] = True
    execution: Execution | None = None  # of the caller
    caller: Cell | None = None  # the gated actor whose code or thread calls
    own_trace: bytes | None = None  # a local handler replaces `trace`
    outer: Delivery | None = None  # the message whose handler calls, if a wait here indicates load
    number: int = 0  # among the calls of this process
    # These are set only once the call may have to wait for admission, in `WaitingCalls`.
    recipient: Recipient = ("", False)  # calls with an equal value keep their order
    deadline: float = inf
    held_by: NotAdmittedError | None = None  # the expected refusal that delays the first copy
    held_s: float = -1.0  # for how long the first copy was delayed; negative if it was not

    def ensure_retries(self) -> Retries:
        """Return the call's `Retries`, which are created on first use."""
        if self.retries is None:
            self.retries = Retries(self)
        return self.retries

    def prepare_to_wait(self, began_at: float) -> None:
        """Set `recipient` and `deadline`, which only a call that waits or is retried needs."""
        assert self.asked is not None
        self.recipient = self.asked.path, type(self.message) in READ_ONLY
        self.deadline = began_at + self.timeout_s

    @property
    def route(self) -> tuple[NodeId | None, type, str]:
        """The host, message class and actor type. Equal routes meet the same admission limit."""
        ref = self.asked
        assert ref is not None
        return ref.destination(), type(self.message), ref.path[: ref.path.rfind("/")]

    @property
    def began_at(self) -> float:
        """The time at which the caller made the call, before any wait for admission."""
        return self.sent_at - self.held_s if self.held_s > 0 else self.sent_at

    @property
    def was_refused(self) -> bool:
        """Whether the call's latest obstacle was a host's refusal to admit it."""
        error = self.held_by if self.retries is None else self.retries.last_error
        return isinstance(error, NotAdmittedError)

    def start(self, runtime: Runtime, message: object, request: bytes) -> None:
        """Send the first copy. The caller must `close`, also after a `MessageError`."""
        self.runtime = runtime
        self.message = message
        timeout_s = float(self.timeout_s)
        size = COPY_BYTES if request else _ID_BYTES
        self.request = request + runtime.rng.getrandbits(8 * size).to_bytes(size, "little")
        runtime.backlog.pending += 1
        waiting = runtime.waiting
        self.number = waiting.started = waiting.started + 1
        if not waiting.caller:
            waiting.caller = int.from_bytes(self.request[-COPY_BYTES:]) << SERIES_BITS
        if waiting.queues and self.series == FIRST_SERIES and self._hold():
            return
        check_s = runtime.backlog.check_s()
        now = runtime.ask_timers.add(self, check_s if check_s < timeout_s else timeout_s)
        self.send(now, timeout_s)

    def _hold(self) -> bool:
        """Queue the call unsent if its host would refuse it, and return whether it was queued."""
        runtime, now = self.runtime, self.runtime.clock()
        self.prepare_to_wait(now)
        if (refusal := runtime.waiting.expected_refusal(self)) is None:
            self.series = runtime.waiting.series_of(self.recipient)
            return False
        CHECKS[type(self.message)](self.message)
        self.sent_at = now
        if self.execution is not None or runtime.interrupter:  # these need checks before a send
            self.fail(refusal)
            return True
        self.held_by = refusal
        self.held_s = 0.0
        runtime.ask_timers.add(self, self.timeout_s)
        runtime.waiting.hold(self, refusal)
        return True

    def resume(self, series: int, now: float) -> None:
        """Send a call that has waited for admission, with a ticket of this `series`."""
        if self.retries is not None:
            self.retries.send_at = -inf
            self.retries.check()
            return
        timers, left_s = self.runtime.ask_timers, self.deadline - now
        self.held_by = None
        self.held_s = now - self.sent_at
        self.series = series
        timers.remove(self)
        timers.add(self, min(self.runtime.backlog.check_s(), left_s))
        try:
            self.send(now, left_s)
        except MessageError as error:  # the caller has modified a field since
            self.fail(error)

    def has_time(self, latest_deadline: float, now: float) -> bool:
        """Return whether a waiting call has enough time left to be sent. It needs more if another
        waiting call, with `latest_deadline`, has a better chance."""
        if self.retries is not None:
            self.retries.stretch(now)
        needed_s = min(SPARE_S, self.timeout_s / 2)
        if latest_deadline < self.deadline + needed_s / 2:
            needed_s = min(NEEDED_S, needed_s)
        return now + needed_s < self.deadline and not self.future.done()

    def recall(self, refusal: NotAdmittedError) -> None:
        """Refuse the latest copy if it is still buffered: its next host would not know its
        series."""
        copy = self if self.retries is None else self.retries.latest
        if copy is not None and copy.ticket and not copy.corr:
            copy.late_at = WITHDRAWN
            copy.fail(refusal)

    def abort(self) -> None:
        """End a waiting call, because its runtime closes."""
        assert self.asked is not None
        if not self.future.done():
            error = DeadActorError(f"{self.asked.address}: this client or system was closed")
            self.ensure_retries().end(error)

    def expire(self) -> None:
        """Handle the call's only timer: check the route, send another copy or time out."""
        if not self.future.done():
            self.ensure_retries().check()

    def close(self) -> None:
        """Stop waiting. After a timeout or a cancellation, the copies go on like plain asks,
        except those of a cancelled query."""
        runtime, is_cancelled = self.runtime, self.future.cancelled()
        runtime.backlog.pending -= 1
        if self.bucket is not None:
            self.bucket.pop(self, None)
        if is_cancelled and type(self.message) in READ_ONLY:
            self.ensure_retries().withdraw()
        is_cancelled |= self.future.cancel()
        if not runtime.waiting.queues:
            pass
        elif self.held_s >= 0 and self.retries is None:
            runtime.waiting.remove(self, has_given_up=is_cancelled)
        elif not is_cancelled:
            runtime.waiting.made_room(self)
        if self.retries is not None:
            self.retries.release()
            self.retries = None  # breaks a reference cycle
        elif self.corr or runtime.diversion is not None:
            self.release()


async def ask_with_retries(
    runtime: Runtime,
    ref: ActorRef[Any],
    message: object,
    timeout_s: float,
    request: bytes = b"",
    execution: Execution | None = None,
) -> Any:
    """Ask `ref` until a reply, a final error or the timeout.

    Calls that pass the same `request` and key count as copies of one ask. A call from within an
    `Execution` goes through its `ask` first, which comes back here with `execution` set.
    """
    try:
        is_bounded = 0.0 < timeout_s < TIMEOUT_MAX_S
    except TypeError:
        is_bounded = False
    if not is_bounded:
        raise invalid_timeout(timeout_s)

    if execution is None:  # otherwise the call has been here before
        if get_ident() != runtime._thread and (output := runtime.check_thread(True)):
            output.before_await(ref)
        if getattr(message, KEY_FIELD, None) is UNASSIGNED:
            # A dated key expires, so a call that could outlast it gets a key without a date.
            now_s = runtime.key_time_s() if timeout_s <= dated_keys.TIMEOUT_MAX_S else None
            object.__setattr__(message, KEY_FIELD, new_key(runtime.rng, now_s))
        if not request and (current := EXECUTION.get()) is not None:
            try:
                return await _ask_through(current, runtime, ref, message, timeout_s)
            except BaseException:
                current.hand_over_calls()
                raise

    future, schema = runtime.loop.create_future(), ANSWERS[type(message)]
    call = ref._call_class(future, schema, ref, timeout_s)
    cell: Any = GATED_CELL.get()
    if execution is None and cell is None:  # new work, which its host may refuse
        call.series = UNORDERED if FAILS_FAST.get() else FIRST_SERIES
    else:
        _mark_as_inner(call, ref.path, execution, cell)
    if runtime.tracer is not None:
        runtime.tracer.ask(call, message)
        call.own_trace = call.trace

    try:
        call.start(runtime, message, request)
        await future
    finally:
        call.close()
        if execution is not None:
            execution.pending_calls -= 1

    if call.is_measured:
        asks = runtime.meters.local_asks if call.node is None else runtime.meters.remote_asks
        # The latency includes the time for which the first copy was held back, if it was.
        asks.observe(runtime.clock() - call.sent_at + max(call.held_s, 0.0))
    if call.error is not None:
        runtime.meters.ask_failed(call.error)
        if isinstance(call.error, OverloadedError):
            await asyncio.sleep(0)  # a local host refuses at once, and a retry loop must not spin
        raise call.error
    return call.value


def _mark_as_inner(
    call: PendingCall, path: str, execution: Execution | None, cell: Cell | None
) -> None:
    """Set how admission control treats a call that an actor's code makes to `path`.

    Work in progress goes before new work, so the call keeps series 0, which no host may refuse.
    Only a bulk can wait: the calls of one execution beyond `BURST` at a time.
    """
    if execution is not None:
        call.execution = execution
        execution.pending_calls += 1
        is_bulk = execution.pending_calls > BURST
        call.series = FIRST_SERIES if is_bulk else 0
        call.is_background = not is_bulk and execution.background_key is not None
    if cell is not None and DETACHED.get() is False:
        call.caller = cell
    if cell is None or type(cell.current) is not Delivery:
        return
    # A further call to one actor may wait behind the handler's own, which is no sign of load.
    if execution is None or execution.is_first_call(path):
        call.outer = cell.current


def _ask_through(
    execution: Execution, runtime: Runtime, ref: ActorRef[Any], message: object, timeout_s: float
) -> Awaitable[Any]:
    """Let the caller's execution make a call. Cancel the caller if it no longer counts."""

    def send(sent: object, request: bytes) -> Awaitable[Any]:
        return ask_with_retries(runtime, ref, sent, timeout_s, request, execution)

    if execution.drops(message, is_keyed=True):
        return cancel_caller()
    CHECKS[type(message)](message)
    return execution.ask(ref.path, message, send)


def start_ask(
    runtime: Runtime,
    ref: ActorRef[Any],
    message: object,
    timeout_s: float,
    then: Callable[[LocalAsk], None],
) -> LocalAsk:
    """Like `ask_with_retries` without a task, metrics or a span, for the runtime's own messages.

    `then` gets the finished ask in a later callback, unless its future is cancelled.
    """
    future, schema = runtime.loop.create_future(), ANSWERS[type(message)]
    ask = ref._call_class(future, schema, ref, timeout_s)
    ask.is_background = type(message) is Post

    def done(future: asyncio.Future[None]) -> None:
        ask.close()
        if not future.cancelled():
            then(ask)

    ask.future.add_done_callback(done)
    try:
        ask.start(runtime, message, b"")
    except TenureError as error:
        LocalAsk.fail(ask, error)
    return ask


def outer_call(copy: LocalAsk) -> Delivery | None:
    """Return the message whose handler waits for this copy of a call."""
    if not isinstance(copy, Copy) or copy.future.done():
        return None
    call = copy if copy.retries is None else copy.retries.call
    return call.outer if isinstance(call, PendingCall) else None
