"""The lease that decides which side of a split lives, as the downing machine's shell.

Decides nothing: it carries the question to the lease store and the answers back. Without a store
(no `--lease`) the answer is always "unknown", with the mend in words. Made by
`node.system.actor_system`, called by `node.control.driver`.

The lease lasts as long as a view must be stable before it is decided on: whoever held it and
crashed holds it no more when the others ask. A grant is passed on only after the store's list of
downed members (`node.leases.downed_list`) has shown that this member was not downed earlier.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import math
from collections.abc import Callable, Coroutine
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
from node.environment.interface import Environment

if TYPE_CHECKING:
    from lease import LeaseKeeper
    from node.leases.registry import Leases

logger = logging.getLogger(__name__)

CLOSE_TIMEOUT_S = 2.0
LIST_RETRY_S = 0.5


class LeaseArbiter:
    """Asks the lease in the system's store, if it has one. `feed` takes the answers.

    ttl_s: of the lease. The store is opened when something first becomes unreachable.
    """

    def __init__(
        self,
        leases: Leases | None,
        *,
        cluster_name: str,
        self_id: NodeId,
        ttl_s: float,
        loop: asyncio.AbstractEventLoop,
        environment: Environment,
        feed: Callable[[object], None],
    ) -> None:
        self.feed = feed
        self._leases = leases
        self._cluster_name = cluster_name
        self._self_id = self_id
        self._ttl_s = ttl_s
        self._loop = loop
        self._environment = environment
        self._attempt = 0  # the question that is open, 0 for none
        self._keeper: LeaseKeeper | None = None
        self._is_silent = False  # the store, and the log says so
        self._tasks: set[asyncio.Task[None]] = set()
        self._check: asyncio.Task[None] | None = None  # reads the list after an acquisition
        self._is_checked = False  # since the lease was last acquired
        self._valid_until = -math.inf

    def watch(self, effect: WatchArbiter) -> None:
        """Look who holds it, before it is asked."""
        keeper = self._open()
        if keeper is not None:
            keeper.watch(effect.wanted)

    def ask(self, effect: AskArbiter) -> None:
        """Acquire it for this side; answered by an event."""
        self._attempt = effect.attempt
        keeper = self._open()
        if keeper is None:
            why = "there is no lease store: start all members with --lease URL"
            self._loop.call_soon(self._answer, ArbiterUnknown(effect.attempt, why))
        else:
            keeper.want()

    def release(self, effect: ReleaseArbiter) -> None:
        """Give it back."""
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
        """Release it."""
        for task in self._tasks:
            task.cancel()
        keeper, self._keeper = self._keeper, None
        if keeper is not None:
            with contextlib.suppress(Exception):  # its ttl ends it as well
                async with asyncio.timeout(CLOSE_TIMEOUT_S):
                    await keeper.release()
            await keeper.close()

    def _spawn(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        task = self._loop.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def _is_listed(self, add: frozenset[NodeId] = frozenset()) -> bool:
        """Update the list, retrying until the store replies or this member exits."""
        from node.leases.downed_list import update_downed_list  # imports the lease package

        assert self._leases is not None
        while True:
            try:
                async with asyncio.timeout(self._ttl_s):
                    is_listed = await update_downed_list(
                        self._leases.store(), self._cluster_name, self._self_id, sorted(add)
                    )
            except Exception as error:  # noqa: BLE001 - a custom store may raise anything
                self._say(answers=False, why=f"{type(error).__name__}: {error}")
                await asyncio.sleep(LIST_RETRY_S)
            else:
                self._say(answers=True, why="")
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
        if self._keeper is None and self._leases is not None:
            from lease import LeaseKeeper, LeaseSettings  # only a split needs it

            environment = self._environment
            self._keeper = LeaseKeeper(
                self._leases.store(),
                LeaseSettings(
                    name=f"{self._cluster_name}/downing",
                    owner=self._self_id.address,
                    ttl_s=self._ttl_s,
                ),
                nonce=f"{self._self_id.uid:016x}",
                loop=self._loop,
                clock=environment.clock,
                wall_clock=environment.wall_clock,
                told=self._told,
            )
        return self._keeper

    def _answer(self, answer: ArbiterGranted | ArbiterDenied | ArbiterUnknown) -> None:
        if self._attempt and self._attempt == answer.attempt:
            self._attempt = 0
            self.feed(answer)

    def _told(self, fact: object) -> None:
        from lease import events as told

        attempt = self._attempt
        match fact:
            case told.LeaseGranted() if attempt:
                self._acquired(fact.valid_until)
            case told.StoreAnswers():
                self._say(answers=fact.answers, why=fact.why)
            case told.LeaseRenewed():
                self._valid_until = fact.valid_until
                if self._is_checked:
                    self.feed(ArbiterExtended(fact.valid_until))
            case told.LeaseDenied() if attempt:
                assert self._keeper is not None
                self._keeper.unwant()
                self._answer(ArbiterDenied(attempt, f"held by {fact.holder}"))
            case told.LeaseUnknown() if attempt:
                self._answer(ArbiterUnknown(attempt, fact.why))
            case told.LeaseAwaited() if attempt:
                why = f"{fact.holder} holds it, perhaps not any more"
                self._answer(ArbiterUnknown(attempt, why))
            case told.LeaseLost():
                logger.warning("the lease of downing was lost", extra={"why": fact.why})
                self._forget_check()
                self.feed(ArbiterExtended(-math.inf))
                self._answer(ArbiterUnknown(attempt, f"the lease was lost: {fact.why}"))

    def _say(self, *, answers: bool, why: str) -> None:
        if answers == self._is_silent:
            self._is_silent = not answers
            if answers:
                logger.info("the lease store that decides splits answers again")
            else:
                extra = {"error": why}
                logger.warning("the lease store that decides splits does not answer", extra=extra)
