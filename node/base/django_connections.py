"""Django closes a thread's connections only after a request, and a member has no requests."""

import contextlib
import sys


def close(*, keeps_transactions: bool = False) -> None:
    """Close this thread's Django connections, or return them to their pool.

    It neither imports Django nor loads its settings. It suppresses errors, because the thread's
    work may be committed, and a failure would repeat that work.

    `keeps_transactions` spares a connection in an atomic block, which a later call may continue.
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
            is_shared = connection.allow_thread_sharing
            if not (is_shared or (keeps_transactions and connection.in_atomic_block)):
                with contextlib.suppress(Exception):
                    connection.close()
