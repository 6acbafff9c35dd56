"""The driver for the arbiter lease, which decides between the sides of a partition.

It passes the downing machine's requests to the lease store and feeds the results back. Without a
store (no `--lease`) the result is always "unknown".

The ttl equals the time for which a view must be stable before a decision, so a crashed holder's
lease has expired when the others ask. A grant is passed on only after the store's list of downed
members (`node.control.leases.downed_list`) has shown that this member was not downed earlier.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import math
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from downing.events import (
    ArbiterDenied,
    ArbiterExtended,
    ArbiterGranted,
    ArbiterUnknown,
    AskArbiter,
    DownedListUpdated,
    ReleaseArbiter,
    UpdateDownedList,
    WatchArbiter,
)
from gossip.membership import NodeId
from lease.keeper import LeaseKeeper
from lease.settings import LeaseSettings
from node.control.environment.interface import Environment

if TYPE_CHECKING:
    from node.control.leases.registry import Leases

logger = logging.getLogger(__name__)

CLOSE_TIMEOUT_S = 2.0
LIST_RETRY_S = 0.5


@dataclass(eq=False, repr=False)
class LeaseArbiter:
    """Acquires the downing lease and passes the results to `feed`.

    The store is opened when a member first becomes unreachable.
    """

    leases: Leases | None
    cluster_name: str
    self_id: NodeId
    ttl_s: float
    loop: asyncio.AbstractEventLoop
    environment: Environment
    feed: Callable[[object], None]

    def __post_init__(self) -> None:
        self._attempt = 0  # the pending request, or 0
        self._keeper: LeaseKeeper | None = None
        self._problem = ""  # the store's failure, which has been logged
        self._is_watching = False
        self._tasks: set[asyncio.Task[None]] = set()
        self._check: asyncio.Task[None] | None = None  # reads the list after an acquisition
        self._is_checked = False  # since the lease was last acquired
        self._valid_until = -math.inf

    @property
    def problem(self) -> str:
        """Why the store is unavailable; empty if it works or is not in use."""
        return self._problem if self._is_watching or self._attempt else ""

    def watch(self, effect: WatchArbiter) -> None:
        """Start or stop watching the lease ahead of a request."""
        keeper = self._open()
        self._is_watching = effect.wanted
        if keeper is not None:
            keeper.watch(effect.wanted)

    def ask(self, effect: AskArbiter) -> None:
        """Acquire the lease for this side. The reply is an event."""
        self._attempt = effect.attempt
        keeper = self._open()
        if keeper is None:
            why = "there is no lease store: start all members with --lease URL"
            self.loop.call_soon(self._answer, ArbiterUnknown(effect.attempt, why))
        else:
            keeper.want()

    def release(self, effect: ReleaseArbiter) -> None:
        """Release the lease."""
        self._attempt = 0
        self._forget_check()
        if self._keeper is not None:
            self._keeper.unwant()

    def update_list(self, effect: UpdateDownedList) -> None:
        """Read and extend the list of downed members; the reply is an event."""

        async def update() -> None:
            self.feed(DownedListUpdated(effect, await self._is_listed(effect.add)))

        self._spawn(update())

    async def close(self) -> None:
        """Release the lease and stop."""
        for task in self._tasks:
            task.cancel()
        keeper, self._keeper = self._keeper, None
        if keeper is not None:
            with contextlib.suppress(Exception):  # otherwise it expires
                async with asyncio.timeout(CLOSE_TIMEOUT_S):
                    await keeper.release()
            await keeper.close()

    def _spawn(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        task = self.loop.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def _is_listed(self, add: frozenset[NodeId] = frozenset()) -> bool:
        """Update the list, retrying until the store replies or this member exits."""
        from node.control.leases.downed_list import update_downed_list  # imports the lease package

        assert self.leases is not None
        while True:
            try:
                async with asyncio.timeout(self.ttl_s):
                    is_listed = await update_downed_list(
                        self.leases.store(), self.cluster_name, self.self_id, sorted(add)
                    )
            except Exception as error:  # noqa: BLE001 - a custom store may raise anything
                self._log_health(answers=False, why=f"{type(error).__name__}: {error}")
                await asyncio.sleep(LIST_RETRY_S)
            else:
                self._log_health(answers=True, why="")
                return is_listed

    def _acquired(self, valid_until: float) -> None:
        self._valid_until = valid_until
        if self._check is None:
            self._check = self._spawn(self._check_list())

    async def _check_list(self) -> None:
        is_listed = await self._is_listed()
        self._check = None
        if is_listed:
            assert self._keeper is not None
            self._keeper.unwant()
            self.feed(DownedListUpdated(UpdateDownedList(), lists_us=True))
        elif self._attempt:
            self._is_checked = True
            self._answer(ArbiterGranted(self._attempt, self._valid_until))

    def _forget_check(self) -> None:
        self._is_checked = False
        if self._check is not None:
            self._check.cancel()
            self._check = None

    def _open(self) -> LeaseKeeper | None:
        if self._keeper is None and self.leases is not None:
            environment = self.environment
            self._keeper = LeaseKeeper(
                self.leases.store(),
                LeaseSettings(
                    name=f"{self.cluster_name}/downing",
                    owner=self.self_id.address,
                    ttl_s=self.ttl_s,
                ),
                nonce=f"{self.self_id.uid:016x}",
                loop=self.loop,
                clock=environment.clock,
                wall_clock=environment.wall_clock,
                told=self._on_event,
            )
        return self._keeper

    def _answer(self, answer: ArbiterGranted | ArbiterDenied | ArbiterUnknown) -> None:
        if self._attempt and self._attempt == answer.attempt:
            self._attempt = 0
            self.feed(answer)

    def _on_event(self, event: object) -> None:
        from lease import events

        attempt = self._attempt
        match event:
            case events.LeaseGranted() if attempt:
                self._acquired(event.valid_until)
            case events.StoreAnswers():
                self._log_health(answers=event.answers, why=event.why)
            case events.LeaseRenewed():
                self._valid_until = event.valid_until
                if self._is_checked:
                    self.feed(ArbiterExtended(event.valid_until))
            case events.LeaseDenied() if attempt:
                assert self._keeper is not None
                self._keeper.unwant()
                self._answer(ArbiterDenied(attempt, f"held by {event.holder}"))
            case events.LeaseUnknown() if attempt:
                self._answer(ArbiterUnknown(attempt, event.why))
            case events.LeaseAwaited() if attempt:
                why = f"{event.holder} holds it, or did until recently"
                self._answer(ArbiterUnknown(attempt, why))
            case events.LeaseLost():
                logger.warning("lost the downing lease", extra={"why": event.why})
                self._forget_check()
                self.feed(ArbiterExtended(-math.inf))
                self._answer(ArbiterUnknown(attempt, f"the lease was lost: {event.why}"))

    def _log_health(self, *, answers: bool, why: str) -> None:
        if answers == bool(self._problem):
            self._problem = "" if answers else why or "it does not answer"
            if answers:
                logger.info("the downing lease store has recovered")
            else:
                extra = {"error": why}
                logger.warning("the downing lease store is unavailable", extra=extra)
