"""The I/O driver of `DiscoveryMachine`: it runs the store requests and arms one timer."""

import asyncio
import logging
import math
from collections.abc import Callable

from gossip.events import Exit
from gossip.membership import MembershipView
from lease.connections.redaction import redact_text
from lease.errors import LeaseUnavailableError, WriteConflict
from lease.record import LeaseRecord
from lease.store import LeaseStore
from node.control.discovery.machine import (
    DiscoveryMachine,
    DiscoverySettings,
    FormerRecordFound,
    ReadFormerRecord,
    ReadRecord,
    RecordFound,
    RecordWritten,
    RefuseName,
    Request,
    StoreFailed,
    WriteRecord,
)

logger = logging.getLogger(__name__)

REQUEST_TIMEOUT_MIN_S, REQUEST_TIMEOUT_MAX_S = 2.0, 5.0
CLOSE_TIMEOUT_S = 2.0
CLOSE_ATTEMPTS = 4


class StoreDiscovery:
    """Runs discovery on the current event loop, and passes the machine's events to `feed`."""

    def __init__(
        self,
        settings: DiscoverySettings,
        store: Callable[[], LeaseStore],
        *,
        nonce: str,
        clock: Callable[[], float],
        may_bootstrap: Callable[[float], bool],
        may_be_downed: Callable[[], bool],
        feed: Callable[[object], None],
        refuse_name: Callable[[], None],
    ) -> None:
        self._machine = DiscoveryMachine(settings, nonce, may_bootstrap, may_be_downed)
        self._name = settings.name
        self._timeout_s = min(
            max(settings.period_s / 3, REQUEST_TIMEOUT_MIN_S), REQUEST_TIMEOUT_MAX_S
        )
        self._store = store  # it may raise during a shortage
        self._identity = "the discovery store"
        self._clock = clock
        self._feed = feed
        self._refuse_name = refuse_name
        self._loop = asyncio.get_running_loop()
        self._timer: asyncio.TimerHandle | None = None
        self._request: asyncio.Task[None] | None = None
        self._is_stopped = False
        self._was_expelled = False
        self.problem = ""  # why the store is unavailable; empty while it works
        self._period_s = settings.period_s
        self._failed_at = 0.0
        self._failed: type | None = None  # the kind of request whose failure has been logged
        self._rearm()

    def view_changed(self, view: MembershipView) -> None:
        """Follow the membership. The effects are deferred, so that `feed` is not re-entered."""
        self._loop.call_soon(self._perform, self._machine.handle(view, self._clock()))

    def exited(self, exit_: Exit) -> None:
        """Stop reading and renewing. A member that is exiting must not speak for its cluster."""
        self._was_expelled |= exit_.code != 0
        self._stop()

    def _stop(self) -> None:
        self._is_stopped = True
        for pending in (self._timer, self._request):
            if pending is not None:
                pending.cancel()

    async def close(self, *, has_stopped_actors: bool) -> None:
        """Stop, and mark the cluster as stopped if this was its last member."""
        self._stop()
        if self._was_expelled or not has_stopped_actors or not self._machine.may_be_last:
            return
        try:
            async with asyncio.timeout(CLOSE_TIMEOUT_S):
                await mark_stopped(self._store(), self._name, self._machine.last_write)
        except Exception as error:  # noqa: BLE001 - a custom store may raise anything
            logger.warning(
                "cannot record that the cluster has stopped; its next start has to wait",
                extra={"error": _describe(error)},
            )

    def _perform(self, effects: list[object]) -> None:
        for effect in effects:
            if self._is_stopped:
                return
            if isinstance(effect, Request):
                self._request = self._loop.create_task(self._run(effect), name="discovery")
            elif isinstance(effect, RefuseName):
                self._refuse_name()
            else:
                self._feed(effect)
        self._rearm()

    def _rearm(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        due = self._machine.deadline
        if due < math.inf and not self._is_stopped:
            self._timer = self._loop.call_later(max(0.0, due - self._clock()), self._tick, due)

    def _tick(self, due: float) -> None:
        self._perform(self._machine.tick(max(due, self._clock())))  # a timer may fire early

    async def _run(self, request: Request) -> None:
        reply: object
        try:
            store = self._store()
            self._identity = redact_text(store.identity)
            async with asyncio.timeout(self._timeout_s):
                if isinstance(request, ReadRecord):
                    reply = RecordFound(await store.read(self._name))
                elif isinstance(request, ReadFormerRecord):
                    reply = FormerRecordFound(await store.read(request.name) is not None)
                else:
                    stored = await store.write(request.record, if_version=request.if_version)
                    reply = RecordWritten(stored)
        except WriteConflict as conflict:
            reply = RecordFound(conflict.current)
        except Exception as error:  # noqa: BLE001 - a custom store may raise anything
            wait_s = error.retry_after_s if isinstance(error, LeaseUnavailableError) else None
            reply = StoreFailed(_describe(error), wait_s or 0.0)
        self._log_health(request, reply)
        self._request = None
        self._perform(self._machine.handle(reply, self._clock()))

    def _log_health(self, request: object, reply: object) -> None:
        """Log each outage once. A store that rejects writes has not recovered with a read."""
        if isinstance(reply, StoreFailed):
            self.problem = f"{self._identity}: {reply.why}"
            self._failed_at = self._clock()
            if self._failed is None:
                self._failed = type(request)
                logger.warning("the discovery store is unavailable", extra={"error": reply.why})
        elif self._failed is type(request):
            self._failed = None
            self.problem = ""
            logger.info("the discovery store has recovered")
        elif self._clock() - self._failed_at > 2 * self._period_s:
            self.problem = ""  # this member no longer makes the kind of request that failed


async def mark_stopped(
    store: LeaseStore, name: str, last_write: Callable[[LeaseRecord | None], WriteRecord | None]
) -> None:
    """Perform the write that `last_write` returns for the current record, until it returns None."""
    stored = await store.read(name)
    for _ in range(CLOSE_ATTEMPTS):
        write = last_write(stored)
        if write is None:
            return
        try:
            stored = await store.write(write.record, if_version=write.if_version)
        except WriteConflict as conflict:
            stored = conflict.current


def _describe(error: Exception) -> str:
    if isinstance(error, TimeoutError):
        return "the request timed out"
    is_ours = isinstance(error, LeaseUnavailableError)
    return redact_text(str(error) if is_ours else f"{type(error).__name__}: {error}")
