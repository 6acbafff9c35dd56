"""Free the slots that httpcore, the connection pool of httpx, loses when a request is cancelled.

This works around https://github.com/encode/httpcore/issues/1093, and is independent of which tasks
an actor owns. It can be deleted once httpcore is fixed, as its fork httpx2 is.

httpcore 1.0 keeps a connection reserved for ever if `Task.cancel` hits a request that has been
given a new connection and has not used it yet, or a response that is closing. One cancellation
rarely does, but a loss of authority cancels all requests of a busy pool together. This module reads
httpcore's private attributes, and does nothing if a version lacks them.
"""

import asyncio
import contextlib
import contextvars
from typing import Any

from node.base import interpreter

_MODULE = "httpcore._async.connection_pool"

Interrupted = list[tuple[Any, object]]
"""Pools, each with the request that a cancellation keeps from being removed, or None."""

_closing: set[asyncio.Task[None]] = set()


def interrupted_pools(stack: list[interpreter.Call]) -> Interrupted:
    """Return the httpcore pools in which cancelling this stack could lose a connection."""
    found: Interrupted = []
    for method, owner in interpreter.methods_on(stack, _MODULE):
        if method == "AsyncConnectionPool.handle_async_request":
            found.append((owner, None))
        elif method == "PoolByteStream.aclose":
            found.append((getattr(owner, "_pool", None), getattr(owner, "_pool_request", None)))
    return found


def free_slots(interrupted: Interrupted, loop: asyncio.AbstractEventLoop) -> None:
    """Close the connections that are reserved although no request uses them."""
    for pool, finished in interrupted:
        with contextlib.suppress(AttributeError):
            if finished in pool._requests:
                pool._requests.remove(finished)
            used = [request.connection for request in pool._requests]
            lost = [each for each in pool._connections if each not in used and not each.is_idle()]
            for connection in lost:
                pool._connections.remove(connection)
            lost += pool._assign_requests_to_connections()
            if lost:
                closing = pool._close_connections(lost)
                task = asyncio.Task(closing, loop=loop, context=contextvars.Context())
                _closing.add(task)
                task.add_done_callback(_closing.discard)
