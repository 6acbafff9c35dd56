"""Adapts a four-method `LeaseBackend` to the `Lease` interface that singleton managers use.

The adapter assumes nothing about the backend's quality. Whatever is not a clear "held" closes the
gate: `check_alive` returning False or raising counts as a loss, with or without `on_lost`. A lost
lease stays lost until the next acquisition. A call that hangs is cancelled and counts as unknown.
"""

import asyncio
import contextlib
import inspect
import logging
import math
from collections import Counter
from collections.abc import Callable
from typing import Any

from lease import backoff
from lease.backend import LeaseBackend
from lease.connections.redaction import redact_text
from lease.errors import LeaseUnavailableError
from lease.events import (
    LeaseAtRisk,
    LeaseDenied,
    LeaseGranted,
    LeaseLost,
    LeaseReleased,
    LeaseRenewed,
    LeaseUnknown,
    StoreAnswers,
)
from lease.lease import Lease
from lease.machine import State
from lease.memory import MemoryStore
from lease.record import LeaseRecord
from lease.settings import LeaseSettings
from lease.store import LeaseStore

log = logging.getLogger(__name__)

POLL_S = 0.1
"""How often `check_alive` is called for an idle instance."""
CANCEL_WAIT_S = 1.0


class _NoStore(MemoryStore):
    """Stands in for a backend's storage, which tenure cannot see. Nothing is written to it."""

    @property
    def identity(self) -> str:
        """The same on all members, because their backends cannot be compared."""
        return "custom backend"


class BackendLease(Lease):
    """Drives `backend`. `settings` provides the name, the retry interval and, as `ttl_s`, the time
    limit of a call. Create it on the event loop."""

    def __init__(
        self,
        backend: LeaseBackend,
        settings: LeaseSettings,
        *,
        clock: Callable[[], float],
        store: LeaseStore | None = None,
    ) -> None:
        super().__init__(_NoStore() if store is None else store, settings, clock=clock, nonce="0")
        self.backend = backend
        self._loop = asyncio.get_running_loop()
        self._state = State.IDLE  # stays HELD after a loss, until `unwant`
        self._is_alive = False
        self._loss: str | None = None  # reported by `on_lost` since the last acquire began
        self._may_be_held = False  # by the backend
        self._is_release_wanted = False
        self._wanted_at = self._polled_at = self._allowed_at = -math.inf
        self._failures = 0
        self._status = ""
        self._counts: Counter[str] = Counter(grants=0, failures=0, losses=0)
        self._acquire_s_sum = 0.0
        self._worker: asyncio.Task[None] | None = None
        self._step: asyncio.Task[None] | None = None  # of the worker; cancelled to interrupt it
        self._is_waiting = False
        self._calls: dict[asyncio.Task[Any], None] = {}
        self._timer: asyncio.TimerHandle | None = None
        self._is_subscribed = False
        self._unsubscribe: object = None

    # -- commands

    def want(self) -> None:
        """Acquire the lease, retrying until it is held or `unwant` is called."""
        if self._state is State.IDLE:
            self._state = State.ACQUIRING
            self._wanted_at = self._clock()
        self._wake(interrupt=self._is_waiting)

    def unwant(self) -> None:
        """Stop acquiring or holding. Answered by `LeaseReleased`."""
        was_acquiring = self._state is State.ACQUIRING
        self._state = State.IDLE
        self._is_alive = False
        self._wake(interrupt=self._is_waiting or (was_acquiring and not self._is_release_wanted))
        self._is_release_wanted = True

    def watch(self, wanted: bool = True) -> None:
        """Do nothing: a backend cannot be watched."""

    async def acquire(self) -> bool:
        """Confirm a held lease with a round trip. Returns False if it is not held."""
        if self.check_alive() and not await self._call_acquire(self.settings.ttl_s):
            self._lose("its backend reports another holder")
        return self.check_alive()

    async def release(self) -> None:
        """Release the lease. Raises `LeaseUnavailableError` if the backend did not confirm it."""
        if self._closed:
            return
        released: asyncio.Future[LeaseReleased] = self._loop.create_future()

        def follow(event: object) -> None:
            if isinstance(event, LeaseReleased) and not released.done():
                released.set_result(event)

        self.follow(follow)
        self.unwant()
        if not (event := await released).confirmed:
            raise LeaseUnavailableError(f"lease {event.name!r} could not be released: {event.why}")

    async def close(self) -> None:
        """Stop calling the backend. The backend itself belongs to the application."""
        self._closed = True
        self._is_alive = False
        if self._timer is not None:
            self._timer.cancel()
        unsubscribe, self._unsubscribe = self._unsubscribe, None
        if callable(unsubscribe):
            with contextlib.suppress(LeaseUnavailableError):
                await self._call(unsubscribe, CANCEL_WAIT_S)
        tasks = [task for task in (self._worker, self._step, *self._calls) if task is not None]
        for task in tasks:
            task.cancel()
        if tasks:
            await asyncio.wait(tasks, timeout=CANCEL_WAIT_S)

    # -- whether it is held

    def check_alive(self) -> bool:
        """Ask the backend. The first answer that is not True ends the holding."""
        if not self._is_alive:
            return False
        why = self._loss or self._why_not_alive()
        if why is not None and not self._is_suspended():
            self._lose(why)
        return why is None

    def _why_not_alive(self) -> str | None:
        try:
            alive: object = self.backend.check_alive()
            if alive is True or (alive and not inspect.isawaitable(alive)):
                return None
        except (Exception, asyncio.CancelledError) as error:  # noqa: BLE001 - user code
            return redact_text(f"its backend's check_alive raised {error!r}")
        if inspect.iscoroutine(alive):
            alive.close()
        return f"its backend's check_alive returned {alive!r}"

    def _is_suspended(self) -> bool:
        """Return whether a False from `check_alive` is known to be temporary."""
        return False

    def _on_backend_loss(self, *details: object, **_: object) -> None:
        """May be called on any thread. Setting `_loss` closes the gate at once."""
        why = getattr(details[0], "why", details[0]) if details else None
        self._loss = redact_text(why) if why and isinstance(why, str) else "its backend lost it"
        with contextlib.suppress(RuntimeError):  # the loop has been closed
            self._loop.call_soon_threadsafe(self.check_alive)

    def _lose(self, why: str) -> None:
        if not self._is_alive:
            return
        self._is_alive = False
        self._status = why
        self._counts["losses"] += 1
        late_s = max(0.0, self._clock() - self._polled_at - POLL_S)
        # Deferred, because the caller may be an actor in the middle of a step.
        lost = LeaseLost(self.settings.name, why, late_s, needs_release=True)
        self._loop.call_soon_threadsafe(self._on_event, lost)

    def _poll(self) -> None:
        now = self._clock()
        if self.may_hold is None or self.may_hold():
            self._allowed_at = now
        elif now - self._allowed_at > self.settings.valid_s:
            # The backend would renew forever a lease that this node cannot use.
            self._lose("this node has no contact with enough members")
        self.check_alive()
        self._polled_at = now
        self._timer = self._loop.call_later(POLL_S, self._poll) if self._is_alive else None

    # -- calling the backend

    def _wake(self, *, interrupt: bool) -> None:
        if self._closed:
            return
        if self._worker is None or self._worker.done():
            self._worker = self._loop.create_task(self._work())
        elif interrupt and self._step is not None:
            self._step.cancel()

    async def _work(self) -> None:
        """Run one step at a time, so that an acquisition never overtakes a release."""
        while True:
            if self._is_release_wanted or (self._state is State.IDLE and self._may_be_held):
                self._step = self._loop.create_task(self._release_backend())
            elif self._state is State.ACQUIRING:
                self._step = self._loop.create_task(self._try_to_acquire())
            else:
                return
            await asyncio.wait([self._step])
            if not self._step.cancelled():
                self._step.result()

    async def _try_to_acquire(self) -> None:
        name, interval_s = self.settings.name, self.settings.acquire_retry_interval_s
        if self._state is not State.ACQUIRING or self._is_release_wanted:
            return
        if self.may_hold is not None and not self.may_hold():
            self._report(LeaseUnknown(name, "this node has no contact with enough members"))
            await self._wait(asyncio.sleep, interval_s)
            return
        try:
            is_granted = await self._ask_backend()
        except LeaseUnavailableError as error:
            self._report(LeaseUnknown(name, str(error)))
            await self._back_off(error)
            return
        self._failures = 0
        if not is_granted:
            self._status = "it is held by another contender"
            self._on_event(LeaseDenied(name, "another contender", interval_s))
            await self._wait(self._wait_for_holder, interval_s)
            return
        now = self._polled_at = self._allowed_at = self._clock()
        self._state = State.HELD
        self._is_alive = True
        self._counts["grants"] += 1
        self._acquire_s_sum += now - self._wanted_at
        if self._timer is None:
            self._timer = self._loop.call_later(POLL_S, self._poll)
        self._on_event(LeaseGranted(name, self.token or 0, self.valid_until))

    async def _ask_backend(self) -> bool:
        if not self._is_subscribed:
            self._unsubscribe = await self._call(
                lambda: self.backend.on_lost(self._on_backend_loss)
            )
            self._is_subscribed = True
        self._loss = None
        self._may_be_held = True
        if not await self._call_acquire(self._acquire_timeout_s):
            self._may_be_held = False
            return False
        why = self._loss or self._why_not_alive()
        if why is not None:
            raise LeaseUnavailableError(f"acquire succeeded, but then {why}")
        return True

    async def _call_acquire(self, timeout_s: float) -> bool:
        """Call the backend's `acquire`. After a result that is not a bool, it may hold the lock."""
        result = await self._call(self.backend.acquire, timeout_s)
        if isinstance(result, bool):
            return result
        why = (
            f"{type(self.backend).__qualname__}.acquire returned a value of type "
            f"{type(result).__name__}: return True if the lease is held and False if it is not"
        )
        if why not in self._status:
            extra = {"lease": self.settings.name, "error": why}
            log.error("a custom lease backend's acquire did not return a bool", extra=extra)
        if self._is_alive:
            self._lose(why)  # released once the instance has stopped
        else:
            with contextlib.suppress(LeaseUnavailableError):
                await self._call(self.backend.release)
        raise LeaseUnavailableError(why)

    @property
    def _acquire_timeout_s(self) -> float:
        return self.settings.ttl_s

    async def _wait_for_holder(self, within_s: float) -> None:
        await asyncio.sleep(within_s)

    async def _release_backend(self) -> None:
        failure = None
        try:
            if self._may_be_held:
                self._may_be_held = False
                await self._call(self.backend.release)
        except LeaseUnavailableError as error:
            self._may_be_held = True
            failure = error
        except asyncio.CancelledError:
            self._may_be_held = True
            raise
        if self._is_release_wanted:
            self._is_release_wanted = False
            self._on_event(LeaseReleased(self.settings.name, failure is None, str(failure or "")))
        if failure is not None and self._state is State.IDLE:
            await self._back_off(failure)  # a backend that still renews would block all others

    async def _back_off(self, error: LeaseUnavailableError) -> None:
        self._counts["failures"] += 1
        self._failures += 1
        if self._failures == 1:
            extra = {"lease": self.settings.name, "error": str(error)}
            log.warning("a custom lease backend failed", extra=extra)
        spread = backoff.jitter(f"{self.settings.owner}/{self.settings.name}/{self._failures}")
        max_s = self.settings.acquire_retry_interval_s
        delay_s = backoff.exponential_s(self._failures, backoff.FIRST_DELAY_S, max_s, spread)
        hint_s = backoff.after_hint_s(backoff.checked_retry_after(error.retry_after_s), spread)
        await self._wait(asyncio.sleep, max(delay_s, hint_s))

    async def _wait(self, wait: Callable[[float], Any], seconds: float) -> None:
        self._is_waiting = True
        try:
            await wait(seconds)
        finally:
            self._is_waiting = False

    async def _call(self, method: Callable[[], object], timeout_s: float | None = None) -> object:
        """Call a plain or async method. Any failure becomes a `LeaseUnavailableError`."""
        timeout_s = timeout_s or self.settings.ttl_s
        what = f"the lease backend's {getattr(method, '__name__', 'method')}"
        task = self._loop.create_task(_result_of(method))
        self._calls[task] = None
        is_acquire = method == self.backend.acquire
        task.add_done_callback(lambda _: self._call_ended(task, is_acquire=is_acquire))
        try:
            await asyncio.wait([task], timeout=timeout_s)
        finally:
            if timed_out := task.cancel():
                await asyncio.wait([task], timeout=CANCEL_WAIT_S)
        if timed_out:
            raise LeaseUnavailableError(f"{what} did not return within {timeout_s:g} s")
        if task.cancelled():
            raise LeaseUnavailableError(f"{what} was cancelled")
        if (error := task.exception()) is not None:
            hint = getattr(error, "retry_after_s", None)
            raise LeaseUnavailableError(f"{what} raised {error!r}", retry_after_s=hint) from error
        return task.result()

    def _call_ended(self, task: asyncio.Task[object], *, is_acquire: bool) -> None:
        """An abandoned acquire may still succeed, even after the release that followed it."""
        del self._calls[task]
        has_returned = not task.cancelled() and task.exception() is None
        if has_returned and is_acquire and task.result() is not False:
            self._may_be_held = True
            self._wake(interrupt=False)

    def _report(self, unknown: LeaseUnknown) -> None:
        self._status = f"unknown: {unknown.why}"
        self._on_event(unknown)

    # -- status

    @property
    def valid_until(self) -> float:
        """Infinity while the lease is held, because a backend has no deadline."""
        return math.inf if self._is_alive else -math.inf

    def remaining_s(self) -> float:
        """Infinity while the lease is held, otherwise 0."""
        return max(0.0, self.valid_until - self._clock()) if self.check_alive() else 0.0

    @property
    def state(self) -> State:
        return self._state

    @property
    def counts(self) -> Counter[str]:
        """Grants, failures and losses."""
        return self._counts

    @property
    def acquire_s_sum(self) -> float:
        return self._acquire_s_sum

    def explain(self) -> str:
        if self._state is State.IDLE:
            return "not requested by this process"
        return "held here, according to its backend" if self._is_alive else self._status or "asking"


class SubclassLease(BackendLease):
    """Drives a `Lease` subclass through its overridden methods.

    If they delegate to `Lease`, the token, the deadline and the store's health still apply.
    """

    def __init__(self, lease: Lease, *, clock: Callable[[], float]) -> None:
        super().__init__(lease, lease.settings, clock=clock, store=lease.store)
        self._lease = lease
        lease.may_hold = lambda: self.may_hold is None or self.may_hold()
        lease.follow(self._forward)

    def _forward(self, event: object) -> None:
        is_progress = isinstance(event, LeaseGranted | LeaseRenewed | LeaseAtRisk)
        if isinstance(event, StoreAnswers) or (is_progress and self._is_alive):
            self._on_event(event)

    def _is_suspended(self) -> bool:
        lease = self._lease
        return self._loss is None and lease.state is State.HELD and not Lease.check_alive(lease)

    @property
    def _acquire_timeout_s(self) -> float:
        return self.settings.ttl_s * 3  # `Lease.acquire` may watch a record for a whole ttl

    async def _wait_for_holder(self, within_s: float) -> None:
        await self._lease.wait_for_change(within_s)

    def watch(self, wanted: bool = True) -> None:
        self._lease.watch(wanted)

    async def close(self) -> None:
        """Close the adapter and the lease."""
        await super().close()
        await self._lease.close()

    @property
    def token(self) -> int | None:
        return self._lease.token if self._is_alive else None

    @property
    def valid_until(self) -> float:
        """The deadline of the underlying lease, if that is what is held."""
        is_native = self._is_alive and self._lease.state is State.HELD
        return self._lease.valid_until if is_native else super().valid_until

    @property
    def counts(self) -> Counter[str]:
        """The counters of the underlying lease and of the adapter."""
        own, inner = self._counts, self._lease.counts
        return Counter({name: max(own[name], inner[name]) for name in (*inner, *own)})

    @property
    def is_at_risk(self) -> bool:
        return self._lease.is_at_risk

    @property
    def record(self) -> LeaseRecord | None:
        return self._lease.record

    @property
    def seen_ago_s(self) -> float | None:
        return self._lease.seen_ago_s

    @property
    def store_answers(self) -> bool | None:
        return self._lease.store_answers


def managed(
    backend: LeaseBackend, settings: Callable[[], LeaseSettings], clock: Callable[[], float]
) -> Lease:
    """Return the `Lease` through which a singleton manager uses `backend`."""
    if not isinstance(backend, Lease) or getattr(backend, "store", None) is None:
        return BackendLease(backend, settings(), clock=clock)
    # A plain `Lease` is driven through `want` and `unwant`, which would bypass these overrides.
    for name in ("acquire", "release", "on_lost"):
        if getattr(getattr(backend, name), "__func__", None) is not getattr(Lease, name):
            return SubclassLease(backend, clock=clock)
    return backend


async def _result_of(method: Callable[[], object]) -> object:
    result = method()
    return await result if inspect.isawaitable(result) else result
