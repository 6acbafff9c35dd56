"""A member's signal handling."""

import asyncio
import contextlib
import contextvars
import logging
import os
import signal
import socket
import threading
import time
from collections.abc import Callable, Iterator
from types import FrameType
from typing import Any, Self

logger = logging.getLogger(__name__)

HANDLED = (signal.SIGTERM, signal.SIGINT)
NUDGE_S = 0.05
# A handler may finish some work before it leaves, but Docker kills after 10 s by default.
TAKEN_AFTER_S = 8.0


class InterruptedBySignalError(BaseException):
    """A signal interrupted synchronous application code."""


class Signals:
    """Handle SIGTERM and SIGINT: the first starts a graceful shutdown, the second exits at once.

    The handlers bypass the event loop, so they also work while the application blocks it.
    """

    def __init__(self) -> None:
        self.first: signal.Signals | None = None
        self._calls = 0
        self._interrupting = False
        self._loop: asyncio.AbstractEventLoop | None = None
        self._act: Callable[[], None] | None = None
        self._is_leaving: Callable[[], bool] = lambda: False
        # A handler has the context of the code that it interrupts, which may be an actor's.
        self._context = contextvars.copy_context()
        self._before: dict[signal.Signals, Any] = {}

    def __enter__(self) -> Self:
        for number in HANDLED:
            self._before[number] = signal.signal(number, self._on_signal)
        _installed.append(self)
        return self

    def __exit__(self, *exception: object) -> None:
        if self in _installed:
            _installed.remove(self)
        for number, handler in self._before.items():
            signal.signal(number, signal.SIG_DFL if handler is None else handler)

    @contextlib.contextmanager
    def watching(self) -> Iterator[None]:
        """Make sure that the handler runs for each signal. Enter it inside the running loop.

        Python runs a handler in the main thread, between two bytecodes. If the signal arrives just
        before a blocking call, or in another thread, the handler would wait for the end of that
        call. A thread therefore interrupts the call until the handler has run.
        """
        reader, writer = socket.socketpair()
        with reader, writer:
            writer.setblocking(False)
            urgent = signal.signal(signal.SIGURG, lambda number, frame: None)
            loop_fd = signal.set_wakeup_fd(writer.fileno(), warn_on_full_buffer=False)
            done = threading.Event()
            thread = threading.Thread(target=self._watch, args=(reader, loop_fd, done), daemon=True)
            thread.start()
            try:
                yield
            finally:
                if (current := signal.set_wakeup_fd(loop_fd)) != writer.fileno():
                    signal.set_wakeup_fd(current)  # the application has installed its own
                done.set()
                writer.shutdown(socket.SHUT_WR)
                thread.join()
                signal.signal(signal.SIGURG, signal.SIG_DFL if urgent is None else urgent)

    def _watch(self, reader: socket.socket, loop_fd: int, done: threading.Event) -> None:
        main, expected_calls = threading.main_thread().ident or 0, self._calls
        while numbers := reader.recv(256):
            if loop_fd >= 0:
                with contextlib.suppress(OSError):
                    os.write(loop_fd, numbers)
            if signal.SIGTERM in numbers and (loop := self._loop) is not None:
                with contextlib.suppress(RuntimeError):  # the loop is already closed
                    loop.call_soon_threadsafe(loop.call_later, TAKEN_AFTER_S, self._warn_if_taken)
            if not any(number in HANDLED for number in numbers):
                continue
            expected_calls += 1
            # Signals may merge, or reach a handler of the application, so the wait is limited.
            until = time.monotonic() + 100 * NUDGE_S
            while not done.wait(NUDGE_S) and self._calls < expected_calls:
                if time.monotonic() > until:
                    break
                signal.pthread_kill(main, signal.SIGURG)
            expected_calls = min(expected_calls, self._calls)

    def _warn_if_taken(self) -> None:
        """Another handler may pass the signal on or leave by itself, so only the outcome counts."""
        if self.first is None and not self._is_leaving():
            logger.warning(
                "a handler of the application has taken SIGTERM, so this member is not leaving and "
                "keeps its leases; turn off the library's signal handling, or call system.leave() "
                "in the handler"
            )

    def then(
        self,
        loop: asyncio.AbstractEventLoop,
        act: Callable[[], None],
        is_leaving: Callable[[], bool] = lambda: False,
    ) -> None:
        """Call `act` in `loop` on the first signal, or now if it has already arrived.

        Warn if another handler takes a SIGTERM, unless `is_leaving` soon after it.
        """
        self._is_leaving = is_leaving
        self._loop = loop
        self._act = act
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
        self._calls += 1
        if self.first is not None:
            os._exit(128 + number)
        self.first = signal.Signals(number)
        if self._interrupting:
            raise InterruptedBySignalError
        if self._loop is not None and self._act is not None:
            with contextlib.suppress(RuntimeError):  # the loop is already closed
                self._loop.call_soon_threadsafe(self._act, context=self._context)


def _before_fork() -> None:
    # Python discards a signal that reaches the child before `_in_child` has run.
    if _installed:
        _masks[threading.get_ident()] = signal.pthread_sigmask(signal.SIG_BLOCK, HANDLED)


def _unblock() -> None:
    if (mask := _masks.pop(threading.get_ident(), None)) is not None:
        signal.pthread_sigmask(signal.SIG_SETMASK, mask)


def _in_child() -> None:
    """A forked child is no member: it ends on SIGTERM, and its signals do not wake its parent."""
    while _installed:
        signals = _installed.pop()
        signal.set_wakeup_fd(-1)
        for number, handler in signals._before.items():
            if signal.getsignal(number) == signals._on_signal:
                signal.signal(number, signal.SIG_DFL if handler is None else handler)
    _unblock()


_installed: list[Signals] = []
_masks: dict[int, set[int | signal.Signals]] = {}  # of the threads that are forking
os.register_at_fork(before=_before_fork, after_in_parent=_unblock, after_in_child=_in_child)
