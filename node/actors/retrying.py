"""Repeat an ask that has an idempotency key until it gets a reply or its timeout expires.

It is repeated after an error that leaves its outcome open, and when the reply may never come: the
recipient has moved to another member, or the connection that carried the ask has ended.
"""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING, Any

from node.actors.ask import LocalAsk
from node.errors import AskTimeoutError, AuthorityLostError, DeadActorError
from node.serialization.schema import ANSWERS

if TYPE_CHECKING:
    from node.actors.ref import ActorRef
    from node.actors.runtime import Runtime

CHECK_S = 0.25  # how often a pending ask checks its route
RETRY_S, RETRY_MAX_S = 0.01, 0.5


class _Attempt(LocalAsk):
    """One transmission of the ask. Its timer checks the route until `deadline`."""

    __slots__ = ("deadline", "link", "runtime")

    def __init__(
        self, runtime: Runtime, ref: ActorRef[Any], kind: type, timeout_s: float, deadline: float
    ) -> None:
        super().__init__(runtime.loop.create_future(), ANSWERS[kind], ref, timeout_s)
        self.runtime = runtime
        self.deadline = deadline
        self.link: object = None

    def arm(self) -> None:
        if self.corr and self.node is not None:
            self.link = self.runtime.remote.link_to(self.node)
        left_s = max(0.0, self.deadline - self.runtime.clock())
        self.runtime.ask_timers.add(self, min(CHECK_S, left_s))

    def expire(self) -> None:
        if self.runtime.clock() >= self.deadline:
            super().expire()
        elif self._is_stranded():
            self.fail(AuthorityLostError(f"the route to {self.node and self.node.address} changed"))
        else:
            self.arm()

    def _is_stranded(self) -> bool:
        if not self.corr or self.node is None or self.asked is None:
            return False  # it is in a local mailbox or buffer
        if self.link is not None and self.link is not self.runtime.remote.link_to(self.node):
            return True
        router = self.runtime.router(self.asked.path, self.asked.uid)
        return router is not None and router.host_of(self.asked.path) not in (None, self.node)


async def ask_with_retries(
    runtime: Runtime, ref: ActorRef[Any], message: object, timeout_s: float
) -> Any:
    """Ask `ref` until a reply, a final error or the timeout."""
    deadline, delay_s = runtime.clock() + timeout_s, RETRY_S
    while True:
        attempt = _Attempt(runtime, ref, type(message), timeout_s, deadline)
        try:
            ref.dispatch(message, attempt)
            attempt.arm()
            await attempt.future
        finally:
            runtime.ask_timers.remove(attempt)
            if attempt.corr:
                runtime.remote.forget(attempt)
        error = attempt.error
        if error is None:
            return attempt.value
        has_successor = runtime.router(ref.path, ref.uid) is not None and not runtime.is_closing
        if not isinstance(error, AuthorityLostError) and not (
            has_successor and isinstance(error, DeadActorError)
        ):
            raise error
        left_s = deadline - runtime.clock()
        await asyncio.sleep(min(delay_s, left_s))
        if left_s <= delay_s:
            text = f"no answer from {ref.address} within {timeout_s:g} s; the last attempt: {error}"
            raise AskTimeoutError(text) from error
        delay_s = min(2 * delay_s, RETRY_MAX_S)
