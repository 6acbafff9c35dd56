"""Find the call or step whose `await` an execution has forgotten.

A coroutine is *forgotten* if it has not begun and nothing else refers to it, so that it never can.
A weak reference would not do: once it is dead, it cannot tell a forgotten coroutine from one that
was closed or cancelled on purpose. Any doubt ends in silence, also when threads race here.
"""

import sys
from collections.abc import Coroutine
from inspect import CORO_CREATED, getcoroutinestate
from typing import Any

from node.base import interpreter

_Entry = tuple[Any, str]  # a coroutine, and the name of its method


class Unawaited:
    """The coroutines of one execution that may not have begun. `method` is the execution's name."""

    __slots__ = ("_entries", "_forgotten", "_handled_id", "_method")

    def __init__(self, method: str) -> None:
        self._method = method
        self._entries: list[_Entry] = []
        self._forgotten = ""  # this stays, so that code which catches the error fails anyway
        self._handled_id = id(None)  # of the exception that was being handled at the last `add`

    def add(self, call: Coroutine[Any, Any, Any], name: str) -> None:
        """Note a new coroutine. If the previous one is forgotten, close it and raise `TypeError`.

        Older ones are left to `error`, so that a call's cost does not grow with their number.
        """
        handled = sys.exception()
        if handled is not None and id(handled) != self._handled_id:
            # The exception may have skipped an `await`, which must not prevent the clean-up.
            self._entries = []
        self._handled_id = id(handled)
        while latest := self._entries[-1:]:
            if getcoroutinestate(latest[0][0]) == CORO_CREATED:
                self._check(latest[0])
                break
            del self._entries[-1:]
        if self._forgotten:
            call.close()
            raise self._error()
        self._entries.append((call, name))

    def settle(self) -> None:
        """Check all coroutines for the last time."""
        entries, self._entries = self._entries, []
        for each in entries:
            self._check(each)

    def error(self) -> TypeError | None:
        """Settle, and return the error of code that has returned and has forgotten an `await`."""
        self.settle()
        return self._error() if self._forgotten else None

    def _check(self, entry: _Entry) -> None:
        # In this order, because another thread can begin a coroutine while it has a reference.
        if interpreter.is_only_in(entry) and getcoroutinestate(entry[0]) == CORO_CREATED:
            entry[0].close()  # Python's own warning would point here
            self._forgotten = self._forgotten or entry[1]

    def _error(self) -> TypeError:
        return TypeError(
            f"{self._method} has not awaited {self._forgotten}(…), which has therefore not run; "
            f"put `await` before it, or close() it if it is not needed. To call a command without "
            f"waiting, pass its .message(…) to self.outbox.send"
        )
