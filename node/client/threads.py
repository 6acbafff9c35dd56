"""Threads and waits that also work where gevent has replaced those of the standard library.

An event loop needs a thread of the operating system. In a greenlet it would count as the running
loop of all other greenlets, and Django, for one, would refuse their queries.
"""

import importlib
import os
import sys
import threading
from collections.abc import Callable
from typing import Any, Protocol

WAIT_MAX_S = 1e9

_hub_ends: dict[ThreadSignal, int] = {}  # the pid of each thread that has a hub, by its end


class Signal(Protocol):
    """Set once, by any thread. Only the thread or greenlet that created it waits for it."""

    def set(self) -> None: ...
    def wait(self, timeout_s: float) -> bool: ...


class ThreadSignal:
    """A `Signal` that blocks the whole thread, so that no other greenlet runs meanwhile."""

    def __init__(self) -> None:
        self._lock = _original("allocate_lock")()
        self._lock.acquire()

    def set(self) -> None:
        """End the wait."""
        self._lock.release()

    def wait(self, timeout_s: float) -> bool:
        """Return whether it was set in time."""
        return bool(self._lock.acquire(timeout=timeout_s))


class _GreenletSignal:
    def __init__(self, gevent: Any) -> None:
        self._loop = gevent.get_hub().loop
        self._event = importlib.import_module("gevent.event").Event()

    def set(self) -> None:
        self._loop.run_callback_threadsafe(self._event.set)

    def wait(self, timeout_s: float) -> bool:
        # Without its timer, the hub would take this wait for a deadlock.
        return bool(self._event.wait(timeout_s))


def new_signal() -> Signal:
    """Return a signal whose wait lets the other greenlets of this thread run, if there are any."""
    gevent: Any = sys.modules.get("gevent")
    if hasattr(gevent, "getcurrent"):
        current = gevent.getcurrent()
        is_hub = isinstance(current, gevent.hub.Hub)  # it runs signal handlers, and cannot yield
        if not is_hub and (_is_patched() or isinstance(current, gevent.Greenlet)):
            return _GreenletSignal(gevent)
    return ThreadSignal()


def new_lock() -> threading.RLock:
    """Return a lock between threads. Do not switch greenlets while holding it."""
    lock: threading.RLock = _original("RLock")()
    return lock


def start_thread(run: Callable[[], None], name: str) -> Callable[[float], None]:
    """Start a daemon thread of the operating system, and return its `join`.

    Raises `RuntimeError` if the interpreter allows no more threads.
    """
    if _is_patched():
        _original("start_new_thread")(_run_with_hub, (run,))
        return lambda _timeout_s: None  # such a thread cannot be joined
    thread = threading.Thread(target=run, name=name, daemon=True)
    thread.start()
    return thread.join


def _run_with_hub(run: Callable[[], None]) -> None:
    hub = sys.modules["gevent"].get_hub()  # this thread's own, on which the patched selector waits
    ended = ThreadSignal()
    _hub_ends[ended] = os.getpid()
    try:
        run()
    finally:
        hub.destroy()
        del _hub_ends[ended]
        ended.set()


def hub_ends() -> list[ThreadSignal]:
    """Return the end of each thread of this process that has a hub of gevent."""
    return [ended for ended, pid in _hub_ends.copy().items() if pid == os.getpid()]


def _is_patched() -> bool:
    monkey = sys.modules.get("gevent.monkey")
    return monkey is not None and bool(monkey.is_module_patched("threading"))


def _original(name: str) -> Any:
    monkey = sys.modules.get("gevent.monkey")
    if monkey is None:
        return getattr(sys.modules["_thread"], name)
    return monkey.get_original("_thread", name)
