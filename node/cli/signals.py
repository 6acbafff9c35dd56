"""A member's signal handling."""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
from collections.abc import Callable, Iterator
from types import FrameType
from typing import Any, Self


class InterruptedBySignalError(BaseException):
    """A signal interrupted synchronous application code."""


class Signals:
    """Handle SIGTERM and SIGINT: the first starts a graceful shutdown, the second exits at once.

    The handlers bypass the event loop, so they also work while the application blocks it.
    """

    def __init__(self) -> None:
        self.first: signal.Signals | None = None
        self._interrupting = False
        self._loop: asyncio.AbstractEventLoop | None = None
        self._act: Callable[[], None] | None = None
        self._before: dict[signal.Signals, Any] = {}

    def __enter__(self) -> Self:
        for number in (signal.SIGTERM, signal.SIGINT):
            self._before[number] = signal.signal(number, self._on_signal)
        return self

    def __exit__(self, *exception: object) -> None:
        for number, handler in self._before.items():
            signal.signal(number, signal.SIG_DFL if handler is None else handler)

    def then(self, loop: asyncio.AbstractEventLoop, act: Callable[[], None]) -> None:
        """Call `act` in `loop` on the first signal, or now if it has already arrived."""
        self._loop, self._act = loop, act
        if self.first is not None:
            act()

    @contextlib.contextmanager
    def interrupting(self) -> Iterator[None]:
        """Let the first signal raise `InterruptedBySignalError` inside synchronous code.

        Once a signal has arrived, entering or leaving the block also raises it.
        """
        if self.first is not None:
            raise InterruptedBySignalError
        self._interrupting = True
        try:
            yield
        finally:
            self._interrupting = False
            if self.first is not None:
                raise InterruptedBySignalError

    def _on_signal(self, number: int, frame: FrameType | None) -> None:
        if self.first is not None:
            os._exit(128 + number)
        self.first = signal.Signals(number)
        if self._interrupting:
            raise InterruptedBySignalError
        if self._loop is not None and self._act is not None:
            with contextlib.suppress(RuntimeError):  # the loop is already closed
                self._loop.call_soon_threadsafe(self._act)
