"""A subscribing process's asks. They call back, belong to no actor, and are not measured."""

from collections import deque
from collections.abc import Callable
from typing import Any

from node.actors.calls.ask import COPY_BYTES, REQUEST_BYTES, LocalAsk
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.actors.timer_wheel import TimerWheel
from node.errors import TenureError
from node.serialization.schema import ANSWERS
from node.services.feeds.protocol import HOSTS

TIMEOUT_S = 5.0
STALLED_S = 0.5

Replied = Callable[[Any], None]
Failed = Callable[[TenureError], None]


class Requests:
    """Sends asks. Their timers are its own, so that a leaving member does not wait for them."""

    def __init__(self, runtime: Runtime) -> None:
        self.runtime = runtime
        self.timers = TimerWheel(runtime.loop, runtime.clock)
        self.is_closed = False
        self._context = runtime.context.copy()

    def later(self, delay_s: float, callback: Callable[..., None], *args: object) -> None:
        """Call back outside the current actor's code, unless this is closed by then."""
        loop, context = self.runtime.loop, self._context
        if delay_s:
            loop.call_later(delay_s, self._call, callback, args, context=context)
        else:
            loop.call_soon(self._call, callback, args, context=context)

    def _call(self, callback: Callable[..., None], args: tuple[object, ...]) -> None:
        if not self.is_closed:
            callback(*args)

    def ask(
        self,
        ref: ActorRef[Any],
        message: object,
        replied: Replied,
        failed: Failed,
        *,
        is_watched: bool = False,
    ) -> None:
        """Send an ask. `replied` runs in the callback that brings the reply, `failed` later.

        One that `is_watched` fails early if a stand-in can take over from its silent recipient.
        """
        ask = _CallbackAsk(
            self.runtime.loop.create_future(), ANSWERS[type(message)], ref, TIMEOUT_S
        )
        ask.owner = self
        ask.replied = replied
        ask.failed = failed
        now = self.timers.add(ask, TIMEOUT_S)
        ask.life_s = TIMEOUT_S
        ask.late_at = now + TIMEOUT_S * self.runtime.sweeper.late_part
        try:
            if not (is_watched and self._divert(ref, message, ask)):
                ref.dispatch(message, ask)
        except TenureError as error:
            ask.fail(error)

    def _divert(self, ref: ActorRef[Any], message: object, ask: LocalAsk) -> bool:
        """A client's gateway does the same for any ask with a request id."""
        runtime = self.runtime
        ask.request = runtime.rng.randbytes(REQUEST_BYTES + COPY_BYTES)
        if runtime.diversion is None or runtime.stand_ins is None:
            return False
        if ref.path.startswith(runtime.diversion.prefixes):
            return runtime.diversion.cover(ask, ref.path, message)
        if ref.path.startswith(HOSTS) and (node := ref.destination()) is not None:
            runtime.stand_ins.watch_poll(node, ask)
        return False

    def close(self) -> None:
        """Give up all asks without calling back."""
        self.is_closed = True
        for ask in self.timers.entries():
            assert isinstance(ask, _CallbackAsk)
            ask.end()


class _CallbackAsk(LocalAsk):
    __slots__ = ("failed", "owner", "replied")

    owner: Requests
    replied: Replied
    failed: Failed

    def end(self) -> bool:
        """Stop waiting, and return whether it had no outcome yet."""
        if self.future.done():
            return False
        self.future.set_result(None)
        self.owner.timers.remove(self)
        if self.corr:
            self.owner.runtime.remote.forget(self)
        return True

    def complete(self, value: object) -> None:
        if self.end():
            self.replied(value)

    answer = complete

    def fail(self, error: TenureError) -> None:
        if self.end():
            self.owner.later(0.0, self.failed, error)


class RequestLimit:
    """Starts jobs with at most `limit` in progress. Each job calls `done` once.

    Jobs stop counting when none has ended for `STALLED_S`, so that a silent host does not hold up
    the other feeds. A slow host gets no more: its requests would time out and be repeated.
    """

    def __init__(self, requests: Requests, limit: int) -> None:
        self._requests = requests
        self._limit = self._free = limit
        self._jobs: deque[Callable[[], None]] = deque()
        self._new_jobs: deque[Callable[[], None]] = deque()
        self._is_due = self._is_watched = self._has_progressed = False

    def add(self, job: Callable[[], None], *, is_new: bool = False) -> None:
        """Queue a job for a later callback. Those of new subscriptions start first."""
        (self._new_jobs if is_new else self._jobs).append(job)
        self._start_soon()

    def done(self) -> None:
        """End a job."""
        self._free = min(self._limit, self._free + 1)
        self._has_progressed = True
        self._start_soon()

    def _start_soon(self) -> None:
        if not (self._jobs or self._new_jobs):
            return
        if self._free and not self._is_due:
            self._is_due = True
            self._requests.later(0.0, self._start)
        elif not self._free and not self._is_watched:
            self._is_watched = True
            self._has_progressed = False
            self._requests.later(STALLED_S, self._forget_stalled)

    def _forget_stalled(self) -> None:
        self._is_watched = False
        if not self._has_progressed:
            self._free = self._limit
        self._start_soon()

    def _start(self) -> None:
        for _ in range(min(self._free, len(self._jobs) + len(self._new_jobs))):
            self._free -= 1
            (self._new_jobs or self._jobs).popleft()()
        self._is_due = False
        self._start_soon()
