"""Decide when a call is sent again, and which outcome of its copies the caller gets.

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

from math import inf
from typing import TYPE_CHECKING

from gossip.membership import NodeId
from node.actors.calls import dated_keys
from node.actors.calls.ask import COPY_BYTES, WITHDRAWN, LocalAsk, Presence, request_id
from node.actors.calls.copies import Copy
from node.actors.calls.dated_keys import new_key
from node.actors.gating.threads import awaits_caller
from node.actors.overload.limit import STALL_S
from node.actors.overload.tickets import FIRST_SERIES, UNORDERED, NotAdmittedError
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

if TYPE_CHECKING:
    from node.actors.calls.pending_call import PendingCall

SILENCE_S = 2.0  # the wait before an unanswered copy is repeated; it doubles each time
RETRY_S, RETRY_MAX_S = 0.01, 0.5
HOSTS_LOST_MAX = 2
# A persistent actor that cannot read its stream reports these without knowing of earlier copies.
_UNREADABLE_STREAM = frozenset({"RecoveryError", "JournalDamagedError"})
_AWAITS_CALLER = (
    "this call came from a thread of the same actor, which has stopped and waits for that thread; "
    "let the thread end. A command may have taken effect"
)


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
        self.pending: list[Copy] = [call]  # the copies that may still get an outcome
        self.latest: Copy | None = call  # the copy whose reply is expected; None in a backoff
        self.send_at = call.sent_at + SILENCE_S  # when the backoff or that copy's silence ends
        self.refused_at = inf  # when a host first refused to admit a copy
        self.delay_s = RETRY_S
        self.silence_s = SILENCE_S
        self.is_in_doubt = False  # a copy that has ended may have taken effect
        self.last_error: TenureError | None = None
        self.lost: tuple[HostLostError, ...] = ()
        self.node: NodeId | None = None  # the recipient of the copy that ended last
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
        elif self.call.caller is not None and awaits_caller(self.call.caller, self.ref.path):
            self.end(DeadActorError(f"{self.ref.address}: {_AWAITS_CALLER}"))
        elif self.runtime.interrupter and copy and now >= copy.sent_at + copy.life_s:
            self.back_off(copy.timeout_error())  # it may have expired in its mailbox
        elif copy is not None and (moved_from := self._moved_from(copy)):
            self.back_off(AuthorityLostError(f"the route to {moved_from.address} changed"))
        elif now < self.send_at or self._is_queued(copy, now) or self._must_hold():
            if copy is not None and copy.corr and copy.node is not None:
                copy.link = self.runtime.remote.link_to(copy.node)
            self._check_after(self.runtime.backlog.check_s(), now)
        elif execution and execution.is_superseded and type(self.message) not in READ_ONLY:
            self.withdraw()
            self.call.future.cancel()
        else:
            self.silence_s = SILENCE_S if copy is None else 2 * self.silence_s
            self._send_copy(now)

    def stretch(self, now: float) -> None:
        """Move the deadline by the time that `World(interrupt=True)` has spent on repeats."""
        call, interrupter = self.call, self.runtime.interrupter
        if interrupter and (left_s := interrupter.left_s(now - call.sent_at, call.timeout_s)):
            self.call.deadline = max(self.call.deadline, now + left_s)

    def _send_copy(self, now: float) -> None:
        call, runtime = self.call, self.runtime
        copy = self.latest = Copy(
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
        self._check_after(runtime.backlog.check_s(), now)
        try:
            copy.send(now, self.call.deadline - now)
        except MessageError as error:  # the caller has modified a field since
            copy.fail(error)

    def _check_after(self, delay_s: float, now: float) -> None:
        self.runtime.ask_timers.remove(self.call)
        self.runtime.ask_timers.add(self.call, max(0.0, min(delay_s, self.call.deadline - now)))

    def _is_queued(self, copy: Copy | None, now: float) -> bool:
        """Return whether a copy waits in this process, or probably in its recipient's."""
        if copy is None:
            return False
        if not copy.corr or copy.node is None:
            return True
        waited_s = now - copy.sent_at
        return self.runtime.backlog.explains(copy.node, type(self.message), waited_s, now)

    def _moved_from(self, copy: Copy) -> NodeId | None:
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
        self._check_after(self.delay_s, now)
        self.delay_s = min(2 * self.delay_s, RETRY_MAX_S)

    def _time_out(self) -> None:
        """End the call at its deadline: as overloaded if no copy was admitted, else as a
        timeout."""
        if self.latest is not None:
            late = self.latest.timeout_error()
            if self.last_error is not None:
                late.args = (f"{late}; an earlier attempt: {self.last_error}",)
            self._complete_call(None, late)
            return
        if isinstance(self.last_error, NotAdmittedError) and self._is_surely_unhandled:
            self.give_up(self.last_error)
            return
        text = f"no answer from {self.ref.address} within {self.call.timeout_s:g} s"
        if self._must_hold():
            text += "; it was not sent again, because two members fell silent while they had it"
        error = AskTimeoutError(f"{text}; the last attempt: {self.last_error}")
        error.__cause__ = self.last_error
        self._complete_call(None, error)

    # Admission

    @property
    def _is_surely_unhandled(self) -> bool:
        return not (self.is_in_doubt or self.pending or self.call.future.done())

    @property
    def fails_fast(self) -> bool:
        """Whether an overload ends the call instead of delaying it. A call that may have taken
        effect awaits its outcome, and one that has outlasted an outage is not failed by the
        backlog."""
        return (
            self.call.series == UNORDERED
            and self._is_surely_unhandled
            and self.runtime.clock() < self.refused_at + STALL_S
        )

    def _refused(self, copy: Copy, refusal: NotAdmittedError) -> None:
        """Queue the call after its host has not admitted `copy`, or end it if it `fails_fast`."""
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
            self._check_after(inf, self.runtime.clock())
            waiting.add(self.call, refusal, copy.series)

    def give_up(self, refusal: NotAdmittedError) -> None:
        """Fail the call with `OverloadedError`, because no copy was admitted."""
        waited_s = self.runtime.clock() - self.call.began_at
        text = f"{self.ref.address}: the call was not handled after {waited_s:.1f} s, because"
        self._complete_call(
            None, OverloadedError(f"{text} {refusal}; it is safe to try again later")
        )

    # Lost members

    def _gives_up(self) -> bool:
        """Fail the call and return True if too many members were lost while they had a copy."""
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
        """Return whether to send no further copy, because too many members fell silent with one."""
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

    def replied(self, copy: Copy, value: object) -> None:
        """End the call with the reply to `copy`, unless that copy or the call has already ended."""
        if not self.call.future.done() and copy in self.pending:
            self._forget_copy(copy)
            self.withdraw()
            self._complete_call(value, None)

    def copy_failed(self, copy: Copy, error: TenureError) -> None:
        """End the call if the error of `copy` is final. Otherwise arrange for the next copy."""
        if self.call.future.done() or copy not in self.pending:
            return
        self._forget_copy(copy)
        if isinstance(error, NotAdmittedError):
            if copy is self.latest:
                self._refused(copy, error)
            return
        if isinstance(error, ActorFailedError) and error.type_name == dated_keys.EXPIRED:
            self._key_expired(error, is_only_copy=copy is self.latest and self._is_surely_unhandled)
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
        """Retry with a new key if the call was surely not handled, or else time out. A host finds a
        dated key expired only if a clock has stopped or jumped."""
        key = getattr(self.message, KEY_FIELD, None)
        is_dated = type(key) is str and dated_keys.is_dated(key.encode(errors="replace"))
        # With another path, the recipient has handled the call and forwarded it.
        if is_only_copy and is_dated and error.text.startswith(f"{self.ref.path}: "):
            object.__setattr__(self.message, KEY_FIELD, new_key(self.runtime.rng))
            self.back_off(error)
        else:
            self.end(AskTimeoutError(f"no answer from {error.text}"))

    def _forget_copy(self, copy: Copy) -> None:
        self.pending.remove(copy)
        self.node = copy.node or self.node
        copy.release()
        if copy is not self.call:
            LocalAsk.complete(copy, None)

    def end(self, error: TenureError) -> None:
        """Fail the call with `error`, and withdraw its remaining copies."""
        self.withdraw()
        self._complete_call(None, error)

    def _complete_call(self, value: object, error: TenureError | None) -> None:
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
        """Stop expecting a reply to any copy, and leave the queue of the calls that wait."""
        self.latest = None
        if self.runtime.waiting.queues:
            is_late = isinstance(self.call.error, AskTimeoutError) and self.call.series != UNORDERED
            self.runtime.waiting.remove(
                self.call, has_given_up=is_late or self.call.future.cancelled()
            )
        for copy in self.pending[::-1]:
            if self.call.error is None:
                copy.future.cancel()
            self._forget_copy(copy)


def _is_outcome(error: TenureError) -> bool:
    """Return whether every other copy of the request gets this error too."""
    if isinstance(error, ActorFailedError):
        return error.type_name not in _UNREADABLE_STREAM
    return isinstance(error, DomainError)
