"""The implementation of `async with lease:`."""

from __future__ import annotations

import asyncio
import contextlib
import math
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Protocol

from lease import backoff
from lease.errors import LeaseLostError, LeaseUnavailableError

if TYPE_CHECKING:
    from lease.settings import LeaseSettings


class _Lease(Protocol):
    """`lease.lease` implements and documents it."""

    settings: LeaseSettings

    @property
    def holder(self) -> str: ...
    @property
    def closed(self) -> bool: ...
    @property
    def token(self) -> int | None: ...
    async def acquire(self) -> bool: ...
    async def release(self) -> None: ...
    async def wait_for_change(self, within_s: float) -> None: ...
    def check_alive(self) -> bool: ...
    def on_lost(self, handler: Callable[[object], object]) -> Callable[[], None]: ...


class GuardedBlock:
    """Runs one block at a time under a lease, and cancels it when the lease is lost or given up.

    A `Lease` is one holder. Tasks that share it take turns, because otherwise the first to leave
    its block would release the lease under the others.
    """

    def __init__(self) -> None:
        self._turn = asyncio.Lock()
        self._task: asyncio.Task[Any] | None = None
        self._left = asyncio.Event()
        self._cancellations = 0  # that the task had when it entered
        self._lost: str | None = None
        self._unsubscribe: Callable[[], object] = lambda: None

    async def enter(self, lease: _Lease) -> None:
        """Wait until `lease` is held."""
        task = asyncio.current_task()
        assert task is not None
        if task is self._task:
            raise RuntimeError(
                f"this task is already inside `async with` on lease {lease.settings.name!r}, which "
                "is not reentrant: remove the inner block"
            )
        await self._turn.acquire()
        try:
            await _hold(lease)
            self._unsubscribe = lease.on_lost(self._on_lost)
        except BaseException:
            self._turn.release()
            raise
        self._task = task
        self._cancellations = task.cancelling()
        self._lost = None
        self._left.clear()

    async def exit(self, lease: _Lease, error: BaseException | None) -> None:
        """Release `lease`. Raises `LeaseLostError` if it was lost and the block raised nothing."""
        task, self._task = self._task, None
        assert task is not None
        self._left.set()
        lost = self._lost
        try:
            self._unsubscribe()
            if lost is not None:
                is_ours = task.uncancel() <= self._cancellations
                if is_ours and isinstance(error, asyncio.CancelledError):
                    error = None
            elif not lease.closed and lease.token is not None and not lease.check_alive():
                lost = "it expired while the block did not yield to the event loop"
            await lease.release()
        except LeaseUnavailableError:
            if error is None and lost is None:
                raise
        finally:
            self._turn.release()
        if lost is not None and error is None:
            raise LeaseLostError(
                f"lease {lease.settings.name!r} was lost inside `async with`: {lost}"
            )

    def interrupt(self, why: str) -> bool:
        """Cancel the block if another task is inside it, and return whether one is."""
        if self._task is None or self._task is asyncio.current_task():
            return False
        self._cancel(why)
        return True

    async def stop(self, why: str, within_s: float) -> bool:
        """Cancel another task's block and wait for it. Returns False if it is still running."""
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(within_s):
                while self.interrupt(why):  # a queued task may have entered meanwhile
                    await self._left.wait()
        return not self.interrupt(why)

    def _on_lost(self, event: object = None) -> None:
        self._cancel(getattr(event, "why", "its backend reported the loss"))

    def _cancel(self, why: str) -> None:
        if self._task is not None and self._lost is None:
            self._lost = why
            self._task.cancel()


async def _hold(lease: _Lease) -> None:
    settings, now = lease.settings, asyncio.get_running_loop().time
    interval_s = settings.acquire_retry_interval_s
    failures, give_up_at = 0, math.inf
    while True:
        try:
            # Another task may release the lease before this one resumes.
            if await lease.acquire() and lease.check_alive():
                return
        except LeaseUnavailableError as error:
            give_up_at = min(give_up_at, now() + settings.ttl_s)
            if lease.closed or now() >= give_up_at:
                raise
            failures += 1
            spread = backoff.jitter(f"{lease.holder}/{failures}")
            delay_s = backoff.exponential_s(failures, backoff.FIRST_DELAY_S, interval_s, spread)
            hint_s = backoff.checked_retry_after(error.retry_after_s)
            await asyncio.sleep(min(max(delay_s, hint_s), give_up_at - now()))
        else:
            failures, give_up_at = 0, math.inf
            await lease.wait_for_change(interval_s)
