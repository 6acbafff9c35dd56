"""One watch stream that serves all leases of a store.

The stream starts at the server's current revision, so compaction cannot invalidate it. The first
wait for a key therefore reads the key once, to detect a change from before the stream opened.
A watch only speeds up a takeover: no decision about who holds a lease depends on it.
"""

import asyncio
import contextlib
import logging
import math
from collections.abc import AsyncGenerator, Awaitable, Callable
from typing import Any, NamedTuple

log = logging.getLogger(__name__)

SILENCE_S = 60.0
"""A stream that is silent for this long is closed, because its server may have vanished."""
LAG_S = 2.0
"""The limit on silence when a stream is known to be behind."""
REOPEN_S = 1.0
"""The minimum interval between two streams."""
UNUSED_S = 30.0
POLL_S = 60.0
"""How long a store polls after its watch was forbidden, before it tries to watch again."""


class Write(NamedTuple):
    """A change to a key. `value` is the server's JSON for the new state, or None if unknown."""

    key: str
    revision: int
    value: dict[str, Any] | None = None


Events = AsyncGenerator[Write | None]
"""Yields None once the server has registered the watch, then each write."""


class WatchForbiddenError(Exception):
    """The credentials do not permit the watch."""


class _Stream:
    def __init__(self) -> None:
        self.opened = asyncio.Event()  # also set when the stream ends
        self.ended = False
        self.error: Exception | None = None
        self.silence: asyncio.Timeout | None = None
        self.latest: dict[str, Write] = {}  # for keys that callers asked for; revision 0: unknown
        self.waiters: dict[str, set[asyncio.Event]] = {}


class SharedWatch:
    """Opens a stream from `events` on demand, and closes it when no caller has used it lately."""

    def __init__(self, events: Callable[[], Events], open_timeout_s: float) -> None:
        self._events = events
        self._open_timeout_s = open_timeout_s
        self._stream: _Stream | None = None
        self._task: asyncio.Task[None] | None = None
        self._next_open_at = -math.inf
        self._used_at = -math.inf
        self._forbidden_at = -math.inf

    async def wait(
        self,
        key: str,
        revision: int,
        unchanged: Callable[[], Awaitable[bool]],
        poll_interval_s: float,
    ) -> dict[str, Any] | None:
        """Return when `key` is written after `revision`, or earlier if the stream ends.

        Returns the key's new value if the stream delivered it, and otherwise None.
        `unchanged` reads the key. It is called every `poll_interval_s` while watching is
        forbidden. Raises what the stream or `unchanged` raises.
        """
        loop = asyncio.get_running_loop()
        if loop.time() >= self._forbidden_at + POLL_S:
            with contextlib.suppress(WatchForbiddenError):
                return await self._watch(key, revision, unchanged)
        while loop.time() < self._forbidden_at + POLL_S and await unchanged():  # noqa: ASYNC110
            await asyncio.sleep(poll_interval_s)
        return None

    async def close(self) -> None:
        """End the current stream and wait until its connection is released."""
        if self._task is not None:
            self._task.cancel()
            await asyncio.wait([self._task])

    async def _watch(
        self, key: str, revision: int, unchanged: Callable[[], Awaitable[bool]]
    ) -> dict[str, Any] | None:
        loop = asyncio.get_running_loop()
        stream = self._current()
        woken = asyncio.Event()
        stream.waiters.setdefault(key, set()).add(woken)
        try:
            await stream.opened.wait()
            latest = stream.latest
            if not latest.setdefault(key, Write(key, 0)).revision and not stream.ended:
                if not await unchanged():
                    return None
                self._deliver(stream, Write(key, revision))
            silence = stream.silence
            if silence is not None and not silence.expired() and latest[key].revision < revision:
                # The caller has read a write that the stream has not delivered.
                silence.reschedule(min(silence.when() or math.inf, loop.time() + LAG_S))
            while not stream.ended and latest[key].revision <= revision:
                woken.clear()
                await woken.wait()
            if stream.error is not None:
                raise stream.error
            return latest[key].value if latest[key].revision > revision else None
        finally:
            self._used_at = loop.time()
            stream.waiters[key].discard(woken)
            if not stream.waiters[key]:
                del stream.waiters[key]

    def _current(self) -> _Stream:
        if self._stream is None or self._stream.ended:
            stream = self._stream = _Stream()
            self._task = asyncio.create_task(self._follow(stream))
            self._task.add_done_callback(lambda _: self._end(stream))
        return self._stream

    async def _follow(self, stream: _Stream) -> None:
        loop = asyncio.get_running_loop()
        await asyncio.sleep(max(0.0, self._next_open_at - loop.time()))
        self._next_open_at = loop.time() + REOPEN_S
        try:
            async with (
                contextlib.aclosing(self._events()) as events,
                asyncio.timeout(self._open_timeout_s) as silence,
            ):
                stream.silence = silence
                try:
                    async for event in events:
                        silence.reschedule(loop.time() + SILENCE_S)
                        stream.opened.set()
                        if event is not None:
                            self._deliver(stream, event)
                        if not stream.waiters and loop.time() > self._used_at + UNUSED_S:
                            return
                finally:
                    stream.silence = None
        except TimeoutError:
            pass
        except WatchForbiddenError as error:
            if self._forbidden_at == -math.inf:
                log.warning(
                    "the lease store does not permit a watch, so leases are polled",
                    extra={"error": str(error)},
                )
            self._forbidden_at = loop.time()
            stream.error = error
        except Exception as error:  # noqa: BLE001 - every waiter raises it
            stream.error = error

    @staticmethod
    def _deliver(stream: _Stream, write: Write) -> None:
        known = stream.latest.get(write.key)
        if known is not None and known.revision < write.revision:
            stream.latest[write.key] = write
            for woken in stream.waiters.get(write.key, ()):
                woken.set()

    @staticmethod
    def _end(stream: _Stream) -> None:
        stream.ended = True
        stream.opened.set()
        for waiters in stream.waiters.values():
            for woken in waiters:
                woken.set()
