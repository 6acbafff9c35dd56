"""Decide which calls of a page enter the outbox, and which are held in the table. It does no I/O.

An actor without a waiting call always gets its next one, so no actor can stop another. Otherwise a
call is held, and with it all later ones for that actor, if its actor fails or has its share. Held
calls are read again when their actor's queue is empty, so they cost a poll nothing.
"""

import itertools
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from node.storage.sql.tables import PAGE_CALLS, Call


class Load(NamedTuple):
    """The calls that wait in the outbox, for one actor or for all."""

    calls: int = 0
    size: int = 0
    is_failing: bool = False


SHARE = Load(1000, 4 << 20)
CROWDED = Load(10_000, 16 << 20)
"""Beyond this total, each actor has only the `SMALL_SHARE`."""
SMALL_SHARE = Load(8, 8 << 10)


class Intake:
    """`load_of` tells what the outbox has for a recipient."""

    def __init__(self, load_of: Callable[[str], Load]) -> None:
        self._load_of = load_of
        self._held: set[str] = set()  # the recipients that may have held calls
        self._ready: dict[str, None] = {}  # those of them whose queues are empty, oldest first

    @property
    def has_ready(self) -> bool:
        """Whether held calls can be taken now."""
        return bool(self._ready)

    def found_held(self, paths: Iterable[str]) -> None:
        """Note recipients that have held calls."""
        for path in paths:
            self._held.add(path)
            if not self._load_of(path).calls:
                self._ready[path] = None

    def emptied(self, path: str) -> None:
        """Note that the outbox has no more calls for a recipient."""
        if path in self._held:
            self._ready[path] = None

    def to_resume(self, total: Load) -> tuple[list[str], int]:
        """Return the recipients whose held calls the next page should have, and how many each."""
        paths = [*itertools.islice(self._ready, PAGE_CALLS)]
        return paths, min(_share(total).calls, PAGE_CALLS // max(1, len(paths)))

    def split(
        self, page: Sequence[Call], resumed: Sequence[str], total: Load
    ) -> tuple[list[Call], list[Call]]:
        """Return the calls to take and those to hold. `resumed` is what the page was read for."""
        self._note_resumed(resumed, {call.recipient for call in page if call.is_held})
        share = _share(total)
        taken: list[Call] = []
        to_hold: list[Call] = []
        loads: dict[str, Load] = {}
        closed: set[str] = set()  # a call of these waits, so the later ones must wait too
        # A held call precedes all others of its recipient, whatever their numbers.
        for call in sorted(page, key=lambda each: not each.is_held):
            path = call.recipient
            load = loads.get(path) or self._load_of(path)
            is_full = load.calls >= share.calls or load.size >= share.size
            if call.is_behind or path in closed or load.is_failing or is_full:
                closed.add(path)
                if not call.is_held:
                    to_hold.append(call)
            else:
                taken.append(call)
                loads[path] = Load(load.calls + 1, load.size + len(call.data))
        self._held |= closed
        self.found_held(path for path in sorted(closed) if path not in loads)
        return taken, to_hold

    def _note_resumed(self, resumed: Sequence[str], found: set[str]) -> None:
        for path in resumed:
            self._ready.pop(path, None)
            if not found:
                self._held.discard(path)
            elif path not in found:  # the page may have ended before its calls
                self._ready[path] = None


def _share(total: Load) -> Load:
    is_crowded = total.calls >= CROWDED.calls or total.size >= CROWDED.size
    return SMALL_SHARE if is_crowded else SHARE
