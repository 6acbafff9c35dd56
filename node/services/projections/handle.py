"""`Projection`, the handle of a projection on any member, and the nudges that wake it."""

from __future__ import annotations

import asyncio
import math
from typing import TYPE_CHECKING, Any

from lease.delays import Delay, seconds
from node.actors.ref import ActorRef
from node.errors import AuthorityLostError, DeadActorError
from node.services.projections.errors import ProjectionError
from node.services.projections.messages import (
    GetStatus,
    Nudge,
    Rebuild,
    Retry,
    Skip,
    Status,
    describe_item,
)

if TYPE_CHECKING:
    from node.actors.runtime import Runtime

NUDGE_EVERY_S = 0.02
CHECK_EVERY_S, CHECK_EVERY_MAX_S = 0.005, 0.25


class Projection:
    """A projection, wherever it runs. `Projections.start` returns it."""

    def __init__(self, runtime: Runtime, name: str, ref: ActorRef[Any]) -> None:
        self.name = name
        self._runtime = runtime
        self._ref = ref
        self._nudged_at = -math.inf
        self._is_nudging = False
        runtime.diagnostics.internal_messages.add(Nudge)

    async def status(self, timeout_s: Delay = 5.0) -> Status:
        """Return the position, lag and error. Raises as `ActorRef.ask`."""
        return await self._ref.ask(GetStatus(), timeout_s)

    async def caught_up(self, timeout_s: Delay = 30.0) -> None:
        """Wait until the handler has committed every entry that was durable before this call.

        Raises `TimeoutError`, with the projection's error if it has one.
        """
        timeout_s = seconds(timeout_s)
        clock, why, delay_s = self._runtime.clock, "", CHECK_EVERY_S
        began_at = clock()
        while (left_s := began_at + timeout_s - clock()) > 0:
            self._nudge()
            waited_s = clock() - began_at
            try:
                status = await self.status(max(left_s, CHECK_EVERY_MAX_S))
            except (TimeoutError, DeadActorError, AuthorityLostError) as error:
                why = why or str(error)
            else:
                if status.has_caught_up and status.lag_s < waited_s:
                    return
                why = status.error or f"it is {status.lag_s:.1f} s behind"
                if status.seq:
                    why += f" (at {describe_item(status.entity_id, status.seq, status.is_erasure)})"
            await asyncio.sleep(delay_s)
            delay_s = min(1.5 * delay_s, CHECK_EVERY_MAX_S)
        raise TimeoutError(f"projection {self.name!r} has not caught up in {timeout_s:g} s: {why}")

    async def rebuild(self, timeout_s: Delay = 60.0) -> None:
        """Make the projection call its `reset` and read from the start. `caught_up` waits for that.

        Rebuilding a table also deletes the rows that refer to it with `ON DELETE CASCADE`.

        Raises `ProjectionError` if the journal no longer has the first events, a foreign key
        forbids emptying a table or a store fails, and otherwise as `ActorRef.ask`. The call can be
        repeated.
        """
        if why := await self._ref.ask(Rebuild(), timeout_s):
            raise ProjectionError(f"cannot rebuild projection {self.name!r}: {why}")

    async def retry(self, timeout_s: Delay = 60.0) -> None:
        """Make a failing or postponed projection try again now. Raises as `rebuild`."""
        if why := await self._ref.ask(Retry(), timeout_s):
            raise ProjectionError(f"cannot retry projection {self.name!r}: {why}")

    async def skip(
        self, entity_id: str, seq: int, *, is_erasure: bool = False, timeout_s: Delay = 60.0
    ) -> None:
        """Pass over the entry at which the projection is stuck, as `status` names it.

        Raises `ProjectionError` unless exactly that entry comes next, so a repeated call skips
        nothing else. Otherwise it raises as `ActorRef.ask`.
        """
        if why := await self._ref.ask(Skip(entity_id, seq, is_erasure), timeout_s):
            item = describe_item(entity_id, seq, is_erasure)
            raise ProjectionError(f"projection {self.name!r} has not skipped {item}: {why}")

    def _nudge(self) -> None:
        """Wake the projection now or, if that was done just before, a moment later."""
        if not self._is_nudging:
            self._is_nudging = True
            runtime = self._runtime
            delay_s = max(0.0, self._nudged_at + NUDGE_EVERY_S - runtime.clock())
            runtime.loop.call_later(delay_s, self._send_nudge, context=runtime.context.copy())

    def _send_nudge(self) -> None:
        runtime, path = self._runtime, self._ref.path
        self._is_nudging = False
        self._nudged_at = runtime.clock()
        router = runtime.router(path, 0)
        if (
            router and router.host_of(path) and not runtime.is_closing
        ):  # a new instance reads anyway
            self._ref.tell(Nudge())

    def __repr__(self) -> str:
        return f"<Projection {self.name}>"
