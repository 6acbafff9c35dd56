"""The counters of worker processes. A pool knows no member, so they are kept by event loop."""

from asyncio import AbstractEventLoop
from collections.abc import Mapping
from weakref import WeakKeyDictionary

CALLS = "workers: calls"
CRASHES = "workers: crashes"
KILLS = "workers: kills"

_by_loop: WeakKeyDictionary[AbstractEventLoop, dict[str, int]] = WeakKeyDictionary()


def count(loop: AbstractEventLoop, name: str) -> None:
    """Add one to a counter. The others start at zero, so that an alert sees their first rise."""
    _by_loop.setdefault(loop, {CALLS: 0, CRASHES: 0, KILLS: 0})[name] += 1


def worker_counters(loop: AbstractEventLoop) -> Mapping[str, int]:
    """Return the counters of all pools on a loop, or none if it has used no worker."""
    return _by_loop.get(loop, {})
