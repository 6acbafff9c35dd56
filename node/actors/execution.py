"""The execution: one run of a handler, of a job's attempt or step, or of a projection's entry.

Code that runs again gets a new execution with the same `key`. Tasks and threads inherit it with
their context variables. Every rule about repeated code reads this one object.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Awaitable, Callable
from contextvars import ContextVar
from hashlib import blake2b
from typing import TYPE_CHECKING, Any, NoReturn, Protocol

from node.serialization.messages import READ_ONLY

if TYPE_CHECKING:
    from node.actors.diagnostics import Diagnostics

EXECUTION: ContextVar[Execution | None] = ContextVar("tenure_execution", default=None)

Send = Callable[[object, bytes], Awaitable[Any]]
"""Makes an ask with retries, given its message and its request id, or b"" for a random one."""


class Interrupter(Protocol):
    """Chooses where a test interrupts code. `is_end` is the moment before its outcome is stored."""

    def stops_handler(self, key: str, *, is_end: bool) -> bool: ...
    def stops_job(self, key: str, effects: int, *, is_end: bool) -> bool: ...
    def stops_step(self, key: str, name: str) -> bool: ...


class Execution:
    """`name` is that of the running method, for warnings."""

    __slots__ = ("_diagnostics", "_equal_calls", "name")

    def __init__(self, diagnostics: Diagnostics, name: str) -> None:
        self.name = name
        self._diagnostics = diagnostics
        self._equal_calls: dict[bytes, int] | None = None

    @property
    def key(self) -> str:
        """Identifies the work in the whole journal, and is the same whenever it runs again."""
        raise NotImplementedError

    @property
    def is_superseded(self) -> bool:
        """Whether another execution has taken its place, or will. Its calls are not sent again."""
        return False

    def counts(self, *, is_keyed: bool) -> bool:
        """Return whether the calling task may still change another actor with such a message."""
        return not self.is_superseded

    def automatic_key(self, path: str, message: object) -> str | None:
        """Return the idempotency key of a command that has none, or None for a random one."""
        return None

    async def ask(self, path: str, message: object, send: Send) -> Any:
        """Make a keyed ask or a query."""
        return await send(message, b"")

    def number(self, call: bytes) -> bytes:
        """Return an id for a call, from its digest and the number of equal calls before it.

        Equal calls are interchangeable, so the order within a `gather` does not matter.
        """
        counts = self._equal_calls = self._equal_calls or {}
        counts[call] = counts.get(call, 0) + 1
        return hash_of(call, b"%d" % counts[call])

    def warn(self, text: str) -> None:
        """Report a risk of this method, once per member."""
        self._diagnostics.warn(self.name, text)

    def drops(self, message: object, *, is_keyed: bool) -> bool:
        """Return whether a message must not be sent, and report that."""
        kind = type(message)
        if self.counts(is_keyed=is_keyed) or kind in READ_ONLY:
            return False
        if kind in self._diagnostics.internal_messages:
            return False
        self._diagnostics.count("superseded calls dropped")
        if sys.exception() is None:  # dropping the clean-up after an interruption is routine
            self.warn(
                f"no longer counted when it or one of its tasks called {kind.__name__}, so that "
                f"was dropped; await its tasks with asyncio.TaskGroup, and start one that must "
                f"outlive it inside `with self.context.detached()`"
            )
        return True


def current_key() -> str:
    """Return a key for the running handler, job, step or projection entry.

    It is unique in the journal, and is the same whenever that code runs again. Use it in
    idempotency keys. Raises `RuntimeError` in any other code.
    """
    execution = EXECUTION.get()
    if execution is None:
        raise RuntimeError(
            "current_key() has no key here: call it in a command of a persistent actor, a job, a "
            "step, or a projection's loop over its page"
        )
    return execution.key


def is_dropped(message: object) -> bool:
    """Return whether the caller may no longer send an unkeyed message to an entity or singleton."""
    execution = EXECUTION.get()
    return execution is not None and execution.drops(message, is_keyed=False)


async def cancel_caller() -> NoReturn:
    """End code that no longer counts. It yields first, so that a retry loop cannot block."""
    await asyncio.sleep(0)
    raise asyncio.CancelledError


def hash_of(*parts: bytes) -> bytes:
    """Return 16 bytes that identify a sequence. Stored keys depend on it, so it never changes."""
    return blake2b(
        b"".join(b"%d:%b" % (len(each), each) for each in parts), digest_size=16
    ).digest()
