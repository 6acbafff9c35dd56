"""Django's ORM in steps and handlers. docs/django.md is the guide."""

from __future__ import annotations

import asyncio
import os
from collections.abc import Callable
from typing import ParamSpec, TypeVar

from node import django_connections

__all__ = ["to_thread"]

_P = ParamSpec("_P")
_T = TypeVar("_T")


async def to_thread(function: Callable[_P, _T], /, *args: _P.args, **kwargs: _P.kwargs) -> _T:
    """Call `function` as `asyncio.to_thread` does, and then close the thread's Django connections.

    Without that, a thread keeps a connection that a database restart has broken.
    """

    def call() -> _T:
        pid = os.getpid()
        try:
            return function(*args, **kwargs)
        finally:
            if os.getpid() == pid:  # A forked child shares its parent's connections.
                django_connections.close()

    return await asyncio.to_thread(call)
