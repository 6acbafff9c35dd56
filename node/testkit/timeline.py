"""Virtual time, the event queue and the trace of a simulated world.

Events run in order of time, then of insertion, so a run depends only on its seed.
"""

import heapq
import math
import sys
import zlib
from asyncio import events
from collections.abc import Callable
from hashlib import blake2b
from itertools import count
from typing import Any, Never

import msgpack

INSTANT_ENTRIES_MAX = 1_000_000


class WorldError(AssertionError):
    """An expectation about the simulated world failed. The message ends with the trace."""


class LivelockError(WorldError):
    """The nodes keep running without virtual time advancing."""


class Trace:
    """A running hash of all events, and the most recent ones as text.

    Details are numbers and strings only, so the hash is the same under any PYTHONHASHSEED.
    """

    __slots__ = ("_hash", "_hashed", "_keep", "_notes", "_pack")

    def __init__(self, keep: int = 200) -> None:
        self._keep = keep
        self._notes: list[tuple[float | int | str, ...]] = []
        self._hashed = 0
        self._hash = blake2b(digest_size=16)
        self._pack: Callable[[object], bytes] = msgpack.Packer().pack

    def note(self, now: float, node: str, kind: str, *details: float | int | str) -> None:
        """Record an event. `node` is `""` for the world itself."""
        notes = self._notes
        notes.append((now, node, kind, *details))
        if len(notes) >= self._keep + 1024:
            self._absorb()

    def frame(self, now: float, node: str, kind: str, peer: str, lane: str, frame: bytes) -> None:
        """Record a frame by its length and CRC-32."""
        notes = self._notes
        notes.append((now, node, kind, peer, lane, len(frame), zlib.crc32(frame)))
        if len(notes) >= self._keep + 1024:
            self._absorb()

    def digest(self) -> str:
        """Return the hash of all events so far, in hex."""
        self._absorb()
        return self._hash.hexdigest()

    def lines(self, last: int = 40) -> list[str]:
        """Format the most recent events, oldest first."""
        return [
            f"{now:12.6f}  {node or '-':<4} {kind:<10} {' '.join(map(str, details))}"
            for now, node, kind, *details in self._notes[-last:]
        ]

    def _absorb(self) -> None:
        fresh = self._notes[self._hashed :]
        if fresh:
            # Packing is faster than formatting and keeps every bit of a float.
            self._hash.update(b"".join(map(self._pack, fresh)))
        del self._notes[: -self._keep]
        self._hashed = len(self._notes)


class Timeline:
    """Virtual time and the queue of scheduled actions.

    `now` is the world's time in seconds. After each action, `run` raises the first of the loops'
    `errors` and calls the `watchers`.
    """

    def __init__(self, trace: Trace | None = None) -> None:
        self.now = 0.0
        self.trace = trace if trace is not None else Trace()
        self.errors: list[BaseException] = []
        self.watchers: list[Callable[[], object]] = []
        self._agenda: list[tuple[float, int, Callable[..., object], tuple[Any, ...]]] = []
        self._order = count()

    def at(self, when: float, action: Callable[..., object], *args: Any) -> None:
        """Schedule `action(*args)` at `when`, or now if that has passed."""
        now = self.now
        entry = (when if when > now else now, next(self._order), action, args)
        heapq.heappush(self._agenda, entry)

    def next_at(self, *, ignoring: Callable[[object], bool]) -> float:
        """Return the time of the next action that is not ignored, or `math.inf`."""
        times = (when for when, _, action, _ in self._agenda if not ignoring(action))
        return min(times, default=math.inf)

    def run(self, until: float, done: Callable[[], bool] | None = None) -> bool:
        """Run the actions due by `until`. Return True as soon as `done()` holds, otherwise False.

        `done` is checked first and after each action. On False, `now` is `until` if that is finite.
        Raises the errors of loops and watchers, `LivelockError` after too many actions at one
        instant, and `RuntimeError` inside a running event loop.
        """
        if events._get_running_loop() is not None:
            raise RuntimeError(
                "a world cannot run inside a running event loop: "
                "write the test as a plain def and use world.run(coroutine)"
            )
        hooks = sys.get_asyncgen_hooks()
        try:
            return self._run(until, done)
        finally:
            sys.set_asyncgen_hooks(*hooks)

    def _run(self, until: float, done: Callable[[], bool] | None) -> bool:
        agenda, pop, errors, watchers = self._agenda, heapq.heappop, self.errors, self.watchers
        if errors:
            self._raise()
        if done is not None and done():
            return True
        entries = 0
        while agenda and agenda[0][0] <= until:
            when, _, action, args = pop(agenda)
            if when > self.now:
                self.now = when
                entries = 0
            entries += 1
            if entries > INSTANT_ENTRIES_MAX:
                raise LivelockError(self.report(f"{INSTANT_ENTRIES_MAX} entries at one instant"))
            action(*args)
            if errors:
                self._raise()
            for watcher in watchers:
                watcher()
            if done is not None and done():
                return True
        if self.now < until < math.inf:
            self.now = until
        return False

    def report(self, what: str, last: int = 40) -> str:
        """Build a failure message from `what`, the virtual time and the last trace lines."""
        where = f"{what} (at {self.now:.6f} virtual s)"
        return "\n".join([f"{where}; the last steps:", *self.trace.lines(last)]) if last else where

    def _raise(self) -> Never:
        error = self.errors.pop(0)
        error.add_note(self.report("raised in the simulated world"))
        self.errors.clear()
        raise error
