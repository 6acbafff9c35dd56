"""Repeat an ask that has an idempotency key until it gets a reply or its timeout expires.

It is repeated after an error that leaves its outcome open, and when the reply may never come: the
recipient has moved to another member, or the connection that carried the ask has ended. A reply
can also be lost without any sign, so a remote ask that stays unanswered is sent again as well.
"""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING, Any

from node.actors.ask import LocalAsk
from node.errors import AskTimeoutError, AuthorityLostError, DeadActorError, MessageError
from node.serialization.schema import ANSWERS

if TYPE_CHECKING:
    from node.actors.ref import ActorRef
    from node.actors.runtime import Runtime

CHECK_S = 0.25  # how often a pending ask checks its route
SILENCE_S = 2.0  # the wait before the first copy; it doubles with each one
RETRY_S, RETRY_MAX_S = 0.01, 0.5


class _Attempt(LocalAsk):
    """One attempt, and the `copies` sent during its silence. Its timer checks the route."""

    __slots__ = ("copies", "copy_at", "deadline", "link", "message", "runtime")

    def __init__(
        self,
        runtime: Runtime,
        ref: ActorRef[Any],
        message: object,
        timeout_s: float,
        deadline: float,
    ) -> None:
        super().__init__(runtime.loop.create_future(), ANSWERS[type(message)], ref, timeout_s)
        self.runtime = runtime
        self.deadline = deadline
        self.message = message
        self.link: object = None
        self.copies: list[LocalAsk] = []
        self.copy_at = runtime.clock() + SILENCE_S
        self._limit(self)

    def _limit(self, ask: LocalAsk) -> None:
        """Let an attempt or a copy expire when the caller stops waiting."""
        now = self.runtime.clock()
        ask.life_s = max(self.deadline - now, 1e-6)
        ask.late_at = now + ask.life_s * self.runtime.backlogs.late_part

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
            if self.corr and self.runtime.clock() >= self.copy_at:
                self._send_copy()
            self.arm()

    def _send_copy(self) -> None:
        """Repeat the ask, but keep waiting for the first reply too: it may only be slow."""
        copy = LocalAsk(self.runtime.loop.create_future(), self.schema)
        copy.future.add_done_callback(
            lambda _: self.complete(copy.value) if copy.error is None else self.fail(copy.error)
        )
        self._limit(copy)
        copy.trace = self.trace
        self.copies.append(copy)
        self.copy_at = self.runtime.clock() + SILENCE_S * 2 ** len(self.copies)
        assert self.asked is not None
        try:
            self.asked.dispatch(self.message, copy)
        except MessageError as error:  # the caller has modified a field since
            self.fail(error)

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
    began_at = runtime.clock()
    deadline, delay_s, is_remote = began_at + timeout_s, RETRY_S, False
    while True:
        attempt = _Attempt(runtime, ref, message, timeout_s, deadline)
        if runtime.tracer is not None:
            runtime.tracer.ask(attempt, message)
        try:
            ref.dispatch(message, attempt)
            attempt.arm()
            await attempt.future
        finally:
            runtime.ask_timers.remove(attempt)
            for each in (attempt, *attempt.copies):
                if each.corr:
                    runtime.remote.forget(each)
        error, is_remote = attempt.error, is_remote or attempt.node is not None
        if error is None:
            break
        has_successor = runtime.router(ref.path, ref.uid) is not None and not runtime.is_closing
        if not isinstance(error, AuthorityLostError) and not (
            has_successor and isinstance(error, DeadActorError)
        ):
            break
        left_s = deadline - runtime.clock()
        await asyncio.sleep(min(delay_s, left_s))
        if left_s <= delay_s:
            text = f"no answer from {ref.address} within {timeout_s:g} s; the last attempt: {error}"
            last, error = error, AskTimeoutError(text)
            error.__cause__ = last
            break
        delay_s = min(2 * delay_s, RETRY_MAX_S)
    runtime.meters.ask_ended(runtime.clock() - began_at, is_remote=is_remote)
    if error is not None:
        runtime.meters.ask_failed(error)
        raise error
    return attempt.value
