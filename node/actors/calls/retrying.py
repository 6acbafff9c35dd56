"""A pending call: a query or a keyed ask, which is sent until it has an outcome or times out.

The caller keeps one `PendingCall`, which owns the deadline and is itself the first copy. Most calls
need nothing else. An error or a long wait adds its `Retries`, which send any further copies.

A copy is sent after an error that leaves the outcome open, and when the reply may never come: the
recipient has moved, the connection has ended, or a remote copy stays unanswered for longer than a
backlog explains. All copies carry one request id, by which the recipient gives them the same
outcome. The caller gets:

- the first reply, `DomainError` or handler's failure of any copy;
- an error that means "not handled" only if that is true of every copy;
- `HostLostError` once copies were in flight on `HOSTS_LOST_MAX` members that were then lost. The
  message may be the cause, and would end one member after another.

If the host does not admit a copy, `node.actors.overload.waiting` decides when the next one is sent.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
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
    Asker,
    LocalAsk,
    Presence,
    Tallies,
    invalid_timeout,
    request_id,
    uncount,
)
from node.actors.calls.dated_keys import UNASSIGNED, new_key
from node.actors.calls.execution import EXECUTION, Execution, cancel_caller
from node.actors.calls.posts import Post
from node.actors.calls.slow_replies import CHECK_S
from node.actors.gating.hook import GATED_CELL
from node.actors.mailbox import Delivery
from node.actors.overload.limit import BURST, STALL_S
from node.actors.overload.tickets import (
    FIRST_SERIES,
    SERIES_BITS,
    UNORDERED,
    NotAdmittedError,
    Recipient,
)
from node.actors.overload.waiting import FAILS_FAST
from node.errors import (
    ActorFailedError,
    AskTimeoutError,
    AuthorityLostError,
    DeadActorError,
    HostLostError,
    MessageError,
    OverloadedError,
    TenureError,
)
from node.serialization.calls import KEY_FIELD
from node.serialization.domain_errors import DomainError
from node.serialization.messages import READ_ONLY
from node.serialization.schema import ANSWERS, CHECKS

if TYPE_CHECKING:
    from node.actors.ref import ActorRef
    from node.actors.runtime import Runtime

SILENCE_S = 2.0  # the wait before an unanswered copy is repeated; it doubles each time
RETRY_S, RETRY_MAX_S = 0.01, 0.5
HOSTS_LOST_MAX = 2
# A waiting call is not sent with less time left. With less than `SPARE_S` it yields to later calls.
NEEDED_S, SPARE_S = 0.25, 2.5
# A persistent actor that cannot read its stream reports these without knowing of earlier copies.
_UNREADABLE_STREAM = frozenset({"RecoveryError", "JournalDamagedError"})
_ID_BYTES = REQUEST_BYTES + COPY_BYTES
_OF_A_JOB = b"\xffjob\x00\xff"
_OF_A_STEP = b"\xffjob\x01\xff"


def job_request(run_id: bytes) -> bytes:
    """Return the request id of a job's keyed asks, which is the same in all attempts."""
    return (_OF_A_JOB + run_id).ljust(REQUEST_BYTES)[:REQUEST_BYTES]


def step_request(of_job: bytes) -> bytes:
    """Mark a `job_request` for a call that is a whole step, whose key alone identifies it."""
    return _OF_A_STEP + of_job.removeprefix(_OF_A_JOB)


def is_whole_step(asker: Asker | None) -> bool:
    """Return whether an ask has a `step_request`."""
    return asker is not None and request_id(asker).startswith(_OF_A_STEP)


def lasting_request(asker: Asker) -> bytes:
    """Return the request id that a call keeps if a deploy turns it into a step."""
    request = request_id(asker)
    return _OF_A_JOB + request[len(_OF_A_STEP) :] if is_whole_step(asker) else request


def is_from_job(asker: Asker | None) -> bool:
    """Return whether a job has made an ask. Its later attempts must get the same refusal, but
    not the same failure, which they exist to overcome."""
    return asker is not None and lasting_request(asker).startswith(_OF_A_JOB)


@dataclass(slots=True, eq=False, repr=False)
class _Copy(LocalAsk):
    """One transmission of a call. It reports its outcome before any other callback can run."""

    # Assigned before `send`, because a constructor's keyword arguments are slow.
    runtime: Runtime = field(init=False)
    message: object = field(init=False)
    sent_at: float = 0.0
    retries: Retries | None = None
    link: object = None  # the connection that carried it, once that is known
    is_diverted: bool = False  # to a stand-in
    is_held_back: bool = False
    is_background: bool = False
    ticket: int = 0
    tallies: Tallies = ()
    series: int = 0  # of its ticket; 0 if it cannot be refused

    def send(self, now: float, life_s: float) -> None:
        """Route it to the recipient or to a stand-in. Raises `MessageError`."""
        runtime, ref = self.runtime, self.asked
        assert ref is not None
        self.sent_at = now
        self.life_s = life_s
        self.ticket = self.series and runtime.waiting.caller | self.series
        self.late_at = now + life_s * runtime.sweeper.late_part
        diversion = runtime.diversion
        if diversion is not None and ref.path.startswith(diversion.prefixes) and not ref.uid:
            self.is_diverted = diversion.cover(self, ref.path, self.message)
        if not self.is_diverted:
            ref.dispatch(self.message, self)
        if self.corr and self.node is not None and runtime.self_id:  # a client has no links
            self.link = runtime.remote.link_to(self.node)

    def answer(self, value: object) -> None:
        if (accept := self.schema.accept_locally) is not None:
            try:
                value = accept(value)
            except MessageError as error:
                self.fail(ActorFailedError("MessageError", str(error)))
                raise
        if not self.future.done() and self.late_at != WITHDRAWN:
            self.late_at = inf
        self.complete(value)

    def complete(self, value: object) -> None:
        if self.tallies:
            uncount(self)
        if self.future.done():
            return
        if self.node is not None:
            backlog, now = self.runtime.backlog, self.runtime.clock()
            if backlog.is_slow or now - self.sent_at >= CHECK_S:
                backlog.replied(self.node, type(self.message), now - self.sent_at, now)
        if self.retries is None:
            self.value = value
            self.future.set_result(None)
        else:
            self.retries.replied(self, value)

    def fail(self, error: TenureError) -> None:
        uncount(self)
        if not self.future.done():
            self.ensure_retries().copy_failed(self, error)

    def ensure_retries(self) -> Retries:
        """Return the retries of its call. Only the first copy can lack them."""
        if self.retries is None:
            assert isinstance(self, PendingCall)
            self.retries = Retries(self)
        return self.retries

    def release(self) -> None:
        """Stop expecting its reply."""
        if (diversion := self.runtime.diversion) is not None:
            diversion.covered.pop(self, None)
        if self.corr:
            uncount(self)  # a handler has forwarded it
            self.runtime.remote.forget(self)


@dataclass(slots=True, eq=False, repr=False)
class PendingCall(_Copy):
    """A call and its first copy. `future`, `value` and `error` are those of the whole call."""

    is_measured: ClassVar[bool] = True
    execution: Execution | None = None  # of the caller
    own_trace: bytes | None = None  # a local handler replaces `trace`
    outer: Delivery | None = None  # whose handler makes it, if its wait is a sign of load
    number: int = 0  # among the calls of this process
    # These are set once it is subject to `WaitingCalls`, by `prepare_to_wait`.
    recipient: Recipient = ("", False)  # what it shares with the calls that it must not overtake
    deadline: float = inf
    held_by: NotAdmittedError | None = None  # while its first copy has not been sent
    held_s: float = -1.0  # for how long that was, if it was

    def prepare_to_wait(self, began_at: float) -> None:
        """Set `recipient` and `deadline`."""
        assert self.asked is not None
        self.recipient = self.asked.path, type(self.message) in READ_ONLY
        self.deadline = began_at + self.timeout_s

    @property
    def route(self) -> tuple[NodeId | None, type, str]:
        """What it shares with the calls that meet the same limit of a member."""
        ref = self.asked
        assert ref is not None
        return ref.destination(), type(self.message), ref.path[: ref.path.rfind("/")]

    @property
    def began_at(self) -> float:
        """When its caller made it."""
        return self.sent_at - self.held_s if self.held_s > 0 else self.sent_at

    @property
    def was_refused(self) -> bool:
        """Whether it waits for admission, or has just done so."""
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
        """Wait without being sent if calls like it wait. Most then never need `Retries`."""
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
        """Send a waiting call."""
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
        """Return whether a waiting call is worth sending, beside one with `latest_deadline`."""
        if self.retries is not None:
            self.retries.stretch(now)
        needed_s = min(SPARE_S, self.timeout_s / 2)
        if latest_deadline < self.deadline + needed_s / 2:
            needed_s = min(NEEDED_S, needed_s)
        return now + needed_s < self.deadline and not self.future.done()

    def recall(self, refusal: NotAdmittedError) -> None:
        """Take back a copy that is buffered here. Its next host would not know its series."""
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
        """Handle the call's only timer."""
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
            self.retries = None  # which would be a cycle for the garbage collector
        elif self.corr or runtime.diversion is not None:
            self.release()


class Retries:
    """Decides when a call is sent again, and which outcome of its copies is final."""

    __slots__ = (
        "call",
        "delay_s",
        "is_in_doubt",
        "last_error",
        "latest",
        "lost",
        "message",
        "node",
        "pending",
        "ref",
        "refused_at",
        "runtime",
        "send_at",
        "silence_s",
    )

    def __init__(self, call: PendingCall) -> None:
        assert call.asked is not None
        self.call = call
        self.runtime = call.runtime
        self.ref = call.asked
        self.message = call.message
        call.prepare_to_wait(call.began_at)
        self.pending: list[_Copy] = [call]  # the copies that may still get an outcome
        self.latest: _Copy | None = call  # the one that is expected to; None during a backoff
        self.send_at = call.sent_at + SILENCE_S  # when the backoff or that copy's silence ends
        self.refused_at = inf  # for the first time
        self.delay_s = RETRY_S
        self.silence_s = SILENCE_S
        self.is_in_doubt = False  # a copy that has ended may have taken effect
        self.last_error: TenureError | None = None
        self.lost: tuple[HostLostError, ...] = ()
        self.node: NodeId | None = None  # that had the last copy to end
        if call.held_by is not None:
            self.pending.clear()
            self.latest = None
            self.send_at = inf
            self.last_error = call.held_by

    def check(self) -> None:
        """Check the route, send the next copy if it is due, or time out."""
        now, copy, execution = self.runtime.clock(), self.latest, self.call.execution
        if self._gives_up():
            return
        self.stretch(now)
        if now >= self.call.deadline:
            self._time_out()
        elif self.runtime.interrupter and copy and now >= copy.sent_at + copy.life_s:
            self.back_off(copy.timeout_error())  # it may have expired in its mailbox
        elif copy is not None and (moved_from := self._moved_from(copy)):
            self.back_off(AuthorityLostError(f"the route to {moved_from.address} changed"))
        elif now < self.send_at or self._is_queued(copy, now) or self._must_hold():
            if copy is not None and copy.corr and copy.node is not None:
                copy.link = self.runtime.remote.link_to(copy.node)
            self._wait(self.runtime.backlog.check_s(), now)
        elif execution and execution.is_superseded and type(self.message) not in READ_ONLY:
            self.withdraw()
            self.call.future.cancel()
        else:
            self.silence_s = SILENCE_S if copy is None else 2 * self.silence_s
            self._send(now)

    def stretch(self, now: float) -> None:
        """Move the deadline by the time that `World(interrupt=True)` has spent on repeats."""
        call, interrupter = self.call, self.runtime.interrupter
        if interrupter and (left_s := interrupter.left_s(now - call.sent_at, call.timeout_s)):
            self.call.deadline = max(self.call.deadline, now + left_s)

    def _send(self, now: float) -> None:
        call, runtime = self.call, self.runtime
        copy = self.latest = _Copy(
            runtime.loop.create_future(),
            call.schema,
            self.ref,
            call.timeout_s,
            trace=call.own_trace,
            request=request_id(call) + runtime.rng.randbytes(COPY_BYTES),
            retries=self,
            is_held_back=any(each._has_closed for each in self.lost),
            is_background=call.is_background,
        )
        copy.runtime = runtime
        copy.message = self.message
        copy.series = call.series
        if call.series >= FIRST_SERIES:
            copy.series = runtime.waiting.series_of(call.recipient)
        self.pending.append(copy)
        self.send_at = now + self.silence_s
        self._wait(runtime.backlog.check_s(), now)
        try:
            copy.send(now, self.call.deadline - now)
        except MessageError as error:  # the caller has modified a field since
            copy.fail(error)

    def _wait(self, delay_s: float, now: float) -> None:
        self.runtime.ask_timers.remove(self.call)
        self.runtime.ask_timers.add(self.call, max(0.0, min(delay_s, self.call.deadline - now)))

    def _is_queued(self, copy: _Copy | None, now: float) -> bool:
        """Return whether a copy waits in this process, or probably in its recipient's."""
        if copy is None:
            return False
        if not copy.corr or copy.node is None:
            return True
        waited_s = now - copy.sent_at
        return self.runtime.backlog.explains(copy.node, type(self.message), waited_s, now)

    def _moved_from(self, copy: _Copy) -> NodeId | None:
        """Return the member that a copy was sent to, if its reply is no longer expected."""
        runtime, ref = self.runtime, self.ref
        if not copy.corr or copy.node is None:
            return None  # it is in a local mailbox or buffer
        if copy.link is not None and copy.link is not runtime.remote.link_to(copy.node):
            return copy.node
        router = None if copy.is_diverted else runtime.router(ref.path, ref.uid)
        is_moved = router is not None and router.host_of(ref.path) not in (None, copy.node)
        return copy.node if is_moved else None

    def back_off(self, error: TenureError) -> None:
        """Send the next copy after a delay, which doubles each time."""
        now = self.runtime.clock()
        self.latest = None
        self.last_error = error
        self.send_at = now + self.delay_s
        self._wait(self.delay_s, now)
        self.delay_s = min(2 * self.delay_s, RETRY_MAX_S)

    def _time_out(self) -> None:
        if self.latest is not None:
            late = self.latest.timeout_error()
            if self.last_error is not None:
                late.args = (f"{late}; an earlier attempt: {self.last_error}",)
            self._finish(None, late)
            return
        if isinstance(self.last_error, NotAdmittedError) and self._is_unhandled:
            self.give_up(self.last_error)
            return
        text = f"no answer from {self.ref.address} within {self.call.timeout_s:g} s"
        if self._must_hold():
            text += "; it was not sent again, because two members fell silent while they had it"
        error = AskTimeoutError(f"{text}; the last attempt: {self.last_error}")
        error.__cause__ = self.last_error
        self._finish(None, error)

    # Admission

    @property
    def _is_unhandled(self) -> bool:
        return not (self.is_in_doubt or self.pending or self.call.future.done())

    @property
    def fails_fast(self) -> bool:
        """Whether an overload ends it now. One that may have taken effect awaits its outcome,
        and one that has waited for an outage is not failed by the backlog."""
        return (
            self.call.series == UNORDERED
            and self._is_unhandled
            and self.runtime.clock() < self.refused_at + STALL_S
        )

    def _refused(self, copy: _Copy, refusal: NotAdmittedError) -> None:
        waiting = self.runtime.waiting
        self.latest = None
        self.last_error = refusal
        self.refused_at = min(self.refused_at, self.runtime.clock())
        if refusal.is_overload:
            waiting.overloaded(refusal)
        if refusal.is_overload and self.fails_fast:
            self.give_up(refusal)
        else:
            self.send_at = inf
            self._wait(inf, self.runtime.clock())
            waiting.add(self.call, refusal, copy.series)

    def give_up(self, refusal: NotAdmittedError) -> None:
        """End a call of which no copy was admitted."""
        waited_s = self.runtime.clock() - self.call.began_at
        text = f"{self.ref.address}: the call was not handled after {waited_s:.1f} s, because"
        self._finish(None, OverloadedError(f"{text} {refusal}; it is safe to try again later"))

    # Lost members

    def _gives_up(self) -> bool:
        """Fail the ask if it was in flight on too many members that are known to be lost."""
        if len(self.lost) < HOSTS_LOST_MAX:
            return False
        presence = self._presence
        gone = {
            each.member: None
            for each in self.lost
            if each.member and (each.is_confirmed or presence(each.member) is Presence.GONE)
        }
        if len(gone) < HOSTS_LOST_MAX:
            return False
        self.runtime.count("asks that lost their hosts")
        text = (
            f"{self.ref.address}: {type(self.message).__name__} was in flight on "
            f"{' and '.join(member.address for member in gone)}, and each was then lost. It is not "
            f"sent again, because it may be the cause; check their logs for a handler that blocks "
            f"or crashes. It may have taken effect"
        )
        self.end(HostLostError(text))
        return True

    def _must_hold(self) -> bool:
        """Return whether the ask would give up if its silent members turned out to be lost."""
        if len(self.lost) + len(self.pending) < HOSTS_LOST_MAX:
            return False
        presence = self._presence
        members = [each.member for each in self.lost] + [each.node for each in self.pending]
        suspects = {each for each in members if each and presence(each) is not Presence.LIVE}
        suspects.update(each.member for each in self.lost if each.member and each.is_confirmed)
        return len(suspects) >= HOSTS_LOST_MAX

    def _presence(self, node: NodeId) -> Presence:
        diversion = self.runtime.diversion
        if diversion is None:
            return self.runtime.remote.presence(node)
        return diversion.presence(self.ref.path, node)

    # Outcomes of copies

    def replied(self, copy: _Copy, value: object) -> None:
        """Take the reply of a copy, unless that has failed before."""
        if not self.call.future.done() and copy in self.pending:
            self._remove(copy)
            self.withdraw()
            self._finish(value, None)

    def copy_failed(self, copy: _Copy, error: TenureError) -> None:
        """End the ask with the error of a copy, or go on."""
        if self.call.future.done() or copy not in self.pending:
            return
        self._remove(copy)
        if isinstance(error, NotAdmittedError):
            if copy is self.latest:
                self._refused(copy, error)
            return
        if isinstance(error, ActorFailedError) and error.type_name == dated_keys.EXPIRED:
            self._key_expired(error, is_only_copy=copy is self.latest and self._is_unhandled)
            return
        if isinstance(error, HostLostError):
            self.lost += (error,)
        runtime, ref = self.runtime, self.ref
        if isinstance(error, AuthorityLostError | DeadActorError):
            self.is_in_doubt = True
            has_successor = runtime.router(ref.path, ref.uid) is not None and not runtime.is_closing
            is_final = isinstance(error, DeadActorError) and not has_successor
        else:
            is_final = _is_outcome(error) or not (self.is_in_doubt or self.pending)
        if is_final:
            self.end(error)
        elif not self._gives_up() and copy is self.latest:
            self.back_off(error)

    def _key_expired(self, error: ActorFailedError, *, is_only_copy: bool) -> None:
        """Handle a host's view that the timeout has long passed: a clock has stopped or jumped."""
        key = getattr(self.message, KEY_FIELD, None)
        is_dated = type(key) is str and dated_keys.is_dated(key.encode(errors="replace"))
        # With another path, the recipient has handled the call and forwarded it.
        if is_only_copy and is_dated and error.text.startswith(f"{self.ref.path}: "):
            object.__setattr__(self.message, KEY_FIELD, new_key(self.runtime.rng))
            self.back_off(error)
        else:
            self.end(AskTimeoutError(f"no answer from {error.text}"))

    def _remove(self, copy: _Copy) -> None:
        self.pending.remove(copy)
        self.node = copy.node or self.node
        copy.release()
        if copy is not self.call:
            LocalAsk.complete(copy, None)

    def end(self, error: TenureError) -> None:
        self.withdraw()
        self._finish(None, error)

    def _finish(self, value: object, error: TenureError | None) -> None:
        call, node = self.call, self.node
        call.value = value
        call.error = error
        call.future.set_result(None)
        self.release()
        call.node = node or self.node  # for its metrics and its span

    def withdraw(self) -> None:
        """Keep the copies that still wait from being sent or handled."""
        for copy in self.pending:
            copy.late_at = WITHDRAWN

    def release(self) -> None:
        """Stop expecting any reply."""
        self.latest = None
        if self.runtime.waiting.queues:
            is_late = isinstance(self.call.error, AskTimeoutError) and self.call.series != UNORDERED
            self.runtime.waiting.remove(
                self.call, has_given_up=is_late or self.call.future.cancelled()
            )
        for copy in self.pending[::-1]:
            if self.call.error is None:
                copy.future.cancel()
            self._remove(copy)


def _is_outcome(error: TenureError) -> bool:
    """Return whether every other copy of the request gets this error too."""
    if isinstance(error, ActorFailedError):
        return error.type_name not in _UNREADABLE_STREAM
    return isinstance(error, DomainError)


async def ask_with_retries(
    runtime: Runtime,
    ref: ActorRef[Any],
    message: object,
    timeout_s: float,
    request: bytes = b"",
    execution: Execution | None = None,
) -> Any:
    """Ask `ref` until a reply, a final error or the timeout.

    Calls that pass the same `request` and key count as copies of one ask. The caller's execution
    first decides on the call, and passes itself if it makes it.
    """
    try:
        is_bounded = 0.0 < timeout_s < TIMEOUT_MAX_S
    except TypeError:
        is_bounded = False
    if not is_bounded:
        raise invalid_timeout(timeout_s)
    if execution is None:
        if get_ident() != runtime._thread and (output := runtime.check_thread(True)):
            output.before_await(ref)
        if getattr(message, KEY_FIELD, None) is UNASSIGNED:
            now_s = runtime.key_time_s() if timeout_s <= dated_keys.TIMEOUT_MAX_S else None
            object.__setattr__(message, KEY_FIELD, new_key(runtime.rng, now_s))
        if not request and (current := EXECUTION.get()) is not None:
            return await _ask_through(current, runtime, ref, message, timeout_s)
    future, schema = runtime.loop.create_future(), ANSWERS[type(message)]
    call = ref._call_class(future, schema, ref, timeout_s)
    cell: Any = GATED_CELL.get()
    # Work in progress goes before new work, so an actor's calls can wait only if they are a bulk.
    if execution is not None:
        call.execution = execution
        execution.pending_calls += 1
        call.series = FIRST_SERIES if execution.pending_calls > BURST else 0
        call.is_background = not call.series and execution.lane is not None
    elif cell is None:
        call.series = UNORDERED if FAILS_FAST.get() else FIRST_SERIES
    is_inner = cell is not None and type(cell.current) is Delivery
    if is_inner and (execution is None or execution.is_first_call(ref.path)):
        call.outer = cell.current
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
        asks.observe(runtime.clock() - call.sent_at + max(call.held_s, 0.0))
    if call.error is not None:
        runtime.meters.ask_failed(call.error)
        if isinstance(call.error, OverloadedError):
            await asyncio.sleep(0)  # a local host refuses at once, and a retry loop must not spin
        raise call.error
    return call.value


def _ask_through(
    execution: Execution, runtime: Runtime, ref: ActorRef[Any], message: object, timeout_s: float
) -> Awaitable[Any]:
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
    if not isinstance(copy, _Copy) or copy.future.done():
        return None
    call = copy if copy.retries is None else copy.retries.call
    return call.outer if isinstance(call, PendingCall) else None


def send_again(copy: LocalAsk | None, why: str) -> None:
    """Send the next copy of an ask without waiting for this one, which may still be answered."""
    if not isinstance(copy, _Copy):
        if copy is not None:
            copy.fail(AuthorityLostError(why))  # a subscriber repeats its own asks
    elif not copy.future.done() and copy is (retries := copy.ensure_retries()).latest:
        retries.back_off(AuthorityLostError(why))


def silent_members(copy: LocalAsk | None) -> set[NodeId]:
    """Return the members that had a copy of the same ask, and are silent but not yet removed."""
    if not isinstance(copy, _Copy) or copy.future.done():
        return set()
    ask, presence = copy.ensure_retries(), copy.runtime.remote.presence
    members = [each.member for each in ask.lost if not each.is_confirmed]
    members += [each.node for each in ask.pending]
    return {each for each in members if each and presence(each) is Presence.SILENT}
