"""Observe and occupy the thread of an SQLite store."""

from __future__ import annotations

import contextlib
import sqlite3
import threading
from collections.abc import Callable, Iterator

import pytest

from lease import SqliteStore
from lease import sqlite as module


def listen_to(
    store: SqliteStore, monkeypatch: pytest.MonkeyPatch, told: Callable[[str], object]
) -> None:
    """Report each statement of newly opened connections before it runs."""
    prepare = module.prepare

    def listen(connection: sqlite3.Connection) -> None:
        prepare(connection)
        connection.set_trace_callback(told)

    monkeypatch.setattr(module, "prepare", listen)


@contextlib.contextmanager
def thread_busy(store: SqliteStore) -> Iterator[None]:
    """Block the store's thread, so that requests queue up and form one batch."""
    go, blocked = threading.Event(), threading.Event()
    store._executor.submit(lambda: (blocked.set(), go.wait()))
    try:
        assert blocked.wait(20.0)  # until then, a job of an earlier batch could serve requests
        yield
    finally:
        go.set()
