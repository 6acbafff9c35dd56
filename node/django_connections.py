"""Django closes a thread's connections only after a request, and a member has no requests."""

from __future__ import annotations

import contextlib
import sys


def close() -> None:
    """Close this thread's Django connections, or return them to their pool.

    It neither imports Django nor loads its settings. It suppresses errors, because the thread's
    work may be committed, and a failure would repeat that work.
    """
    # The attribute is also missing while another thread is still importing the module.
    connections = getattr(sys.modules.get("django.db"), "connections", None)
    if connections is None:
        return
    with contextlib.suppress(Exception):
        if not sys.modules["django.conf"].settings.configured:
            return
        # Unlike `close_all`, this goes on after a failure.
        for connection in connections.all(initialized_only=True):
            # A test shares its connection so that a job can see the test's open transaction.
            if not connection.allow_thread_sharing:
                with contextlib.suppress(Exception):
                    connection.close()
